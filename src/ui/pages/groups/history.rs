//! The changes to courses and meetings that this tab can undo.
//!
//! A step applies only while the plan is still as that step left it. So one history serves every
//! plan, and Undo never discards an edit from another tab.

use serde::{Deserialize, Serialize};

use hb_components::dom::tab;
use hb_study::groups::GroupPlan;

/// The history's key in session storage.
const KEY: &str = "group history";
/// The most steps that are kept.
const MAX_STEPS: usize = 100;

/// What the reader did to a plan.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// They edited it, with the meeting that has this key on screen. `past_count` of its meetings
    /// were then past.
    Edit { meeting: Option<String>, past_count: usize },
    /// They left it, or replaced it with a link's. `copy` is the text of
    /// [`hb_study::Document::copy_group_plan`].
    Discard { copy: String },
}

/// One change, and the plan on either side of it.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub change: Change,
    /// The earlier plan's URL fragment.
    before: String,
    /// The later plan's [state](state_of), unless the change left none.
    after: Option<String>,
}

impl Step {
    /// Returns the plan as it was, without its course's weeks.
    pub fn before(&self) -> Option<GroupPlan> {
        let (plan, _) = GroupPlan::parse(&self.before)?.ok()?;
        Some(plan)
    }
}

/// The steps, oldest first.
#[derive(Serialize, Deserialize, Clone, Debug, Default)]
pub struct History(Vec<Step>);

impl History {
    /// Returns what this tab has saved.
    pub fn load() -> Self {
        let saved = tab::read_text(KEY).and_then(|text| serde_json::from_str(&text).ok());
        saved.unwrap_or_default()
    }

    /// Keeps the history through Back and a reload.
    pub fn save(&self) {
        let text = serde_json::to_string(self).ok().filter(|_| !self.0.is_empty());
        tab::write_text(KEY, &text.unwrap_or_default());
    }

    /// Adds a step, unless it changed nothing.
    pub fn record(&mut self, change: Change, before: &GroupPlan, after: Option<&GroupPlan>) {
        let after = after.map(state_of);
        if after == Some(state_of(before)) {
            return;
        }

        self.0.push(Step { change, before: before.fragment(), after });
        if self.0.len() > MAX_STEPS {
            self.0.remove(0);
        }
    }

    /// Returns the step that led to `shown`.
    pub fn last(&self, shown: &GroupPlan) -> Option<&Step> {
        let state = Some(state_of(shown));
        self.0.iter().rfind(|step| step.after == state)
    }

    /// Returns the last step, if the reader left a group in it.
    pub fn last_departure(&self) -> Option<&Step> {
        self.0.last().filter(|step| step.after.is_none())
    }

    /// Removes a step that has been undone.
    pub fn forget(&mut self, undone: &Step) {
        if let Some(index) = self.0.iter().rposition(|step| step == undone) {
            self.0.remove(index);
        }
    }
}

/// Returns text that two versions of a plan share if only their lineages differ, as after Undo.
fn state_of(plan: &GroupPlan) -> String {
    format!("{} {}", plan.id, plan.content())
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_study::groups::Editor;

    const EDIT: Change = Change::Edit { meeting: None, past_count: 0 };

    fn meeting(day: u8, fields: &str) -> GroupPlan {
        let fragment = format!("meeting=1/2027-01-{day}/{fields}/end");
        GroupPlan::parse(&fragment).unwrap().unwrap().0
    }

    #[test]
    fn edits_are_undone_in_reverse_although_each_undo_is_a_new_revision() {
        let plans = ["ask=a,b", "ask=b/edit=1", "ask=c/edit=2"].map(|text| meeting(14, text));
        let mut history = History::default();
        history.record(EDIT, &plans[0], Some(&plans[1]));
        history.record(EDIT, &plans[1], Some(&plans[2]));

        let mut shown = plans[2].clone();
        for (editor, expected) in [("x", "ask=b"), ("y", "ask=a,b")] {
            let editor = Editor { last_edit: None, unused_id: editor.to_owned() };
            let step = history.last(&shown).unwrap().clone();
            shown = shown.edited(&editor, |plan| *plan = step.before().unwrap()).unwrap();
            history.forget(&step);
            assert_eq!(shown.content(), meeting(14, expected).content());
        }
        assert_eq!(history.last(&shown), None);
    }

    #[test]
    fn a_step_applies_only_to_the_plan_that_it_left() {
        let mut history = History::default();
        history.record(EDIT, &meeting(14, "ask=a"), Some(&meeting(14, "ask=b")));
        history.record(EDIT, &meeting(21, "ask=a"), Some(&meeting(21, "ask=a/edit=1")));

        assert!(history.last(&meeting(14, "ask=b")).is_some());
        assert_eq!(history.last(&meeting(14, "ask=b,c")), None);
        assert_eq!(history.last(&meeting(21, "ask=a")), None);
        assert_eq!(history.last_departure(), None);
    }
}
