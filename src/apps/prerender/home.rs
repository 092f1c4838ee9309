//! The figures in the home page's tabs.

use hb_book::{LiveFigure, Markup};
use hb_components::site::run_url::lesson_url;
use maud::html;

/// A tab of the home page. Its run is the one that a chapter uses to introduce the lab's scene.
#[derive(Debug)]
pub struct Tab {
    /// The tab's label.
    pub title: &'static str,
    /// The lab's ID.
    pub lab: &'static str,
    run: &'static str,
    /// The parameters that get controls. The card has room for two rows of them.
    controls: &'static [&'static str],
    /// What to try, in at most two lines on a phone.
    prompt: &'static str,
}

/// The tabs, in order. The first one's lab counts toward the home page's size budget.
pub const TABS: [Tab; 4] = [
    Tab {
        title: "Clock skew",
        lab: "clock-skew",
        run: "scenario=fast-clock;at=end",
        controls: &["offset"],
        prompt: "Turn Server A’s clock back until Ben’s write survives.",
    },
    Tab {
        title: "Quorums",
        lab: "quorum",
        run: "scenario=unlucky;at=end",
        controls: &["w", "r"],
        prompt: "Raise W or R until Ben can’t miss the new price.",
    },
    Tab {
        title: "Consistent hashing",
        lab: "hash-ring",
        run: "scenario=one-point;at=end",
        controls: &["scheme"],
        prompt: "Add a server and see which keys move. Then try Modulo.",
    },
    Tab {
        title: "Sagas",
        lab: "saga",
        run: "scenario=rejected-step;at=end",
        controls: &["rejected-step"],
        prompt: "Select a service to make it fail. What has to be undone?",
    },
];

impl Tab {
    /// Returns the tab's figure, before it is rendered.
    pub fn figure(&self) -> LiveFigure {
        let caption = html! {
            span.demo-prompt { (self.prompt) } " "
            a.demo-lesson href=(lesson_url(self.lab)) { "Take the lesson" }
        };
        LiveFigure {
            id: format!("demo-{}", self.lab),
            lab: self.lab.to_owned(),
            run: self.run.to_owned(),
            visualization: "scene".to_owned(),
            controls: self.controls.iter().map(|&id| id.to_owned()).collect(),
            has_playback: false,
            can_reseed: false,
            click_action: String::new(),
            caption: Markup(Some(caption.into_string())),
            html: Markup(None),
        }
    }
}

#[cfg(test)]
mod tests {
    use hb_sim::link;

    use super::*;

    #[test]
    fn a_control_of_each_tab_changes_its_outcome() {
        let changes: [_; TABS.len()] = [
            ("offset", "0ms", "lost-updates"),
            ("r", "4", "stale-reads"),
            ("scheme", "modulo", "moved-permille"),
            ("rejected-step", "0", "compensations"),
        ];
        for (tab, (control, value, metric)) in TABS.iter().zip(changes) {
            let lab = hb_labs::lab(tab.lab).unwrap();
            let measure = |run: &str| {
                let run = link::decode_strict(lab, run).unwrap();
                lab.engine.metric(&run, metric).unwrap()
            };
            let changed = link::with_field(tab.run, control, value);

            assert!(tab.controls.contains(&control), "{}", tab.title);
            assert_ne!(measure(tab.run), measure(&changed), "{}", tab.title);
        }
    }
}
