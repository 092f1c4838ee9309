//! The lab's scene: one example at a time, from the post to the page that should show it.

pub mod overview;
#[cfg(test)]
mod tests;

use hb_diagram::scene::{Canvas, Scene, Stat, Tone};
use hb_sim::leader_follower::{
    Guarantee, LeaderFollower, NAMES, Node, Page, ReadPolicy, Store, quote_writes, rounded_interval,
};
use hb_sim::{History, Micros};

use super::SessionGuarantees;
use super::narration::{GUARANTEES, last_page};
use super::params::APPLY_TIME;
use crate::follower_scene::{self, Captions, FIRST_LEADER, Moment};

/// Draws the example that is playing at `at`, or once the run is over, its first anomaly.
pub fn draw(
    history: &History<LeaderFollower<SessionGuarantees>>,
    at: Micros,
    canvas: Canvas,
) -> Scene {
    let (example, shown_at) = focus(history, at);
    let moment = Moment::new(history, shown_at, example);

    let captions = Captions {
        description: description(&moment),
        noun: "post",
        verdict: verdict(&moment),
        callout: callout(&moment),
        ..token_captions(&moment)
    };
    let writes = history.last().store.log.iter();
    let posts = writes.filter(|write| write.post.topic == example).count();
    follower_scene::draw(&moment, &captions, posts, canvas)
}

/// Returns how many pages have missed a post so far, and the longest that a read has waited.
pub fn stats(history: &History<LeaderFollower<SessionGuarantees>>, at: Micros) -> Vec<Stat> {
    let pages = history.world_at(at).store.pages;
    let wrong = pages.iter().filter(|page| !page.missing().is_empty()).count();
    let tone = if wrong > 0 { Tone::Red } else { Tone::Ink };

    let wait = pages.iter().map(Page::waited).max();
    let wait = wait.map_or("–".to_owned(), |wait| format!("{} ms", wait.0 / 1_000));
    vec![
        Stat::new("Pages missing a post", wrong.to_string(), tone),
        Stat::new("Longest wait for a page", wait, Tone::Ink),
    ]
}

/// Chooses the example to draw, and the time to draw it at. An example stops at its last page,
/// because the followers go on to catch up and would no longer explain that page.
fn focus(history: &History<LeaderFollower<SessionGuarantees>>, at: Micros) -> (usize, Micros) {
    let store = &history.last().store;
    let write = if at >= history.end() {
        let anomaly = store.pages.iter().find(|page| !page.missing().is_empty());
        anomaly.and_then(|page| store.log.get(page.missing().indices().next()?))
    } else {
        store.log.iter().rfind(|write| write.sent_at <= at)
    };

    let example = write.or(store.log.first()).map_or(0, |write| write.post.topic);
    let loaded_at = last_page(store, example).map_or(at, |page| page.responded_at);
    (example, at.min(loaded_at))
}

/// Returns the entry numbers that a token depends on. Without tokens, they don't matter.
fn token_captions(moment: &Moment) -> Captions {
    if moment.store.plan.read_policy != ReadPolicy::Token {
        return Captions::default();
    }

    let entry = token_entry(moment);
    let backlog = |node| Some(format!("only at #{}", position(moment, node)?));
    Captions {
        saved: entry.map(|entry| format!("saved: #{entry}")),
        read_note: Some(entry.map_or("no token".to_owned(), |entry| format!("needs #{entry}"))),
        backlogs: std::array::from_fn(|node| entry.and(backlog(node))),
        ..Captions::default()
    }
}

/// Returns the last entry that `node` has applied, while a post is in its backlog.
fn position(moment: &Moment, node: Node) -> Option<u64> {
    let (index, due) =
        moment.writes().find_map(|(index, _)| Some((index, moment.arrival(index, node)?)))?;

    // The backlog isn't simulated entry by entry, so count back from when this write is due.
    let remaining = rounded_interval(moment.at, due).0.div_ceil(APPLY_TIME.0).max(1);
    Some(entry_number(&moment.store, index)?.saturating_sub(remaining))
}

fn entry_number(store: &Store, index: usize) -> Option<u64> {
    store.plan.post(index).map(|(_, position)| position)
}

/// Returns the newest entry that the reader's session has written, or saw on an earlier page.
fn token_entry(moment: &Moment) -> Option<u64> {
    let reader = moment.reader()?;
    let written = moment.writes().filter(|(_, write)| write.post.author == reader);
    let seen = moment.earlier_page().into_iter().flat_map(|page| page.shown.indices());
    entry_number(&moment.store, written.map(|(index, _)| index).chain(seen).max()?)
}

/// The guarantee that an example is about, and the page that tests it.
struct Tested<'a> {
    guarantee: Guarantee,
    name: &'static str,
    page: &'a Page,
}

/// Returns what the current example tests, once its last page has been served.
fn tested(moment: &Moment) -> Option<Tested<'_>> {
    let &(guarantee, name) = GUARANTEES.get(moment.topic)?;
    let page = last_page(&moment.store, moment.topic)?;
    Some(Tested { guarantee, name, page })
}

fn description(moment: &Moment) -> String {
    let mut sentences = vec!["A leader copies posts to two followers.".to_owned()];
    for (_, write) in moment.writes() {
        sentences.push(format!("{} posts “{}”.", write.post.author.name, write.post.text));
    }
    for page in moment.pages() {
        let reader = page.request.user.name;
        let shown = quote_writes(&moment.store, page.shown);
        sentences.push(format!("{reader} reads from {} and sees {shown}.", NAMES[page.from]));
    }
    sentences.extend(callout(moment));
    sentences.join(" ")
}

fn verdict(moment: &Moment) -> Option<(String, Tone)> {
    let Tested { guarantee, name, page } = tested(moment)?;
    Some(if page.missing_for(guarantee).is_empty() {
        (format!("✓ Keeps “{name}”"), Tone::Green)
    } else {
        (format!("✗ Breaks “{name}”"), Tone::Red)
    })
}

fn callout(moment: &Moment) -> Option<String> {
    if let Some(request) = moment.blocked_read {
        return Some(format!("The read waits until {} has the post.", NAMES[request.routed_to]));
    }

    let Tested { guarantee, page, .. } = tested(moment)?;
    Some(if page.missing().is_empty() {
        explain_success(moment, page)
    } else {
        explain_anomaly(moment, guarantee).to_owned()
    })
}

fn explain_anomaly(moment: &Moment, guarantee: Guarantee) -> &'static str {
    match guarantee {
        Guarantee::ReadYourWrites if moment.store.plan.read_policy == ReadPolicy::Token => {
            "Without a token, the follower doesn’t wait."
        }
        Guarantee::ReadYourWrites => "The follower answered before Ana’s post got there.",
        Guarantee::MonotonicReads => "This follower is behind, so the post vanishes.",
        Guarantee::MonotonicWrites => "Ana’s second post overtook her first.",
        Guarantee::WritesFollowReads => "The reply overtook the question.",
    }
}

fn explain_success(moment: &Moment, page: &Page) -> String {
    if page.waited() > Micros::ZERO {
        return format!("The follower waited {} for the post to arrive.", page.waited());
    }

    let is_behind = moment.writes().any(|(index, _)| !page.shown.contains(index));
    let has_stayed = moment.earlier_page().is_some_and(|earlier| earlier.from == page.from);
    let text = if page.from == FIRST_LEADER {
        "The leader always has the latest post."
    } else if is_behind {
        "The follower is behind, but this page makes sense."
    } else if has_stayed {
        "Both reads go to one follower, so nothing vanishes."
    } else {
        "The follower happened to catch up in time."
    };
    text.to_owned()
}
