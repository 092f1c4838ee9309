//! The lab's scene: one example at a time, from the post to the page that should show it.

pub mod overview;
#[cfg(test)]
mod tests;

use hb_diagram::scene::{Canvas, Scene, Stat, Tone};
use hb_sim::leader_follower::{
    Guarantee, LeaderFollower, NAMES, Node, Page, ReadPolicy, Scheduled, Stage, Store,
    quote_writes, rounded_interval,
};
use hb_sim::{History, Micros};

use super::SessionGuarantees;
use super::narration::{GUARANTEES, last_page, violated_names};
use super::params::APPLY_TIME;
use crate::follower_scene::{self, Captions, FIRST_LEADER, Moment, tone_of};

/// The most posts in one example.
const MAX_POSTS: usize = 2;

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
        author: author(&moment),
        reader: reader(&moment),
        notes: notes(&moment),
        token: token(&moment),
        verdict: verdict(&moment),
        callout: callout(&moment),
    };
    follower_scene::draw(&moment, captions, MAX_POSTS, canvas)
}

/// Returns the violations and the longest wait of any read so far.
pub fn stats(history: &History<LeaderFollower<SessionGuarantees>>, at: Micros) -> Vec<Stat> {
    let store = history.world_at(at).store;
    let violated = violated_names(&store).len();
    let tone = if violated > 0 { Tone::Red } else { Tone::Ink };

    let wait = store.pages.iter().map(Page::waited).max();
    let wait = wait.map_or("–".to_owned(), |wait| format!("{} ms", wait.0 / 1_000));
    vec![
        Stat::new("Guarantees violated", violated.to_string(), tone),
        Stat::new("Longest wait for a read", wait, Tone::Ink),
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

/// Gives each server's log position, in the examples that are about lag rather than order.
fn notes(moment: &Moment) -> [Option<String>; 3] {
    match GUARANTEES.get(moment.topic) {
        Some((Guarantee::ReadYourWrites | Guarantee::MonotonicReads, _)) => {
            std::array::from_fn(|node| Some(format!("at entry {}", position(moment, node)?)))
        }
        _ => Default::default(),
    }
}

/// Returns the number of the last entry before the first one that `node` hasn't applied.
fn position(moment: &Moment, node: Node) -> Option<u64> {
    let entry = |index| entry_number(&moment.store, index);
    let (newest, _) = moment.writes().last()?;

    let unapplied = moment.pending.iter().filter_map(|&(due, event)| match event {
        Scheduled::Reach(index, server, Stage::Applied) if server == node => Some((index, due)),
        _ => None,
    });
    match unapplied.min() {
        // The backlog isn't simulated entry by entry, so count back from when this write is due.
        Some((index, due)) => {
            let remaining = rounded_interval(moment.at, due).0.div_ceil(APPLY_TIME.0).max(1);
            Some(entry(index)?.saturating_sub(remaining))
        }
        None if node == FIRST_LEADER => entry(newest),
        // For the microseconds before a write reaches the backlog, there is nothing to count from.
        None => moment.last_write()?.reached_at(node, Stage::Applied).and(entry(newest)),
    }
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

fn token(moment: &Moment) -> Option<(String, Tone)> {
    if moment.store.plan.read_policy != ReadPolicy::Token {
        return None;
    }
    Some(match token_entry(moment) {
        Some(entry) => (format!("Token: {entry}"), tone_of(moment.reader()?)),
        None => ("No token".to_owned(), Tone::Gray),
    })
}

/// Returns the guarantee that the example is about, its name, and the page that tests it.
fn tested(moment: &Moment) -> Option<(Guarantee, &'static str, &Page)> {
    let (guarantee, name) = GUARANTEES.get(moment.topic)?;
    Some((*guarantee, name, last_page(&moment.store, moment.topic)?))
}

fn description(moment: &Moment) -> String {
    let mut sentences = vec!["A leader, p1, copies posts to two followers, r1 and r2.".to_owned()];
    for (_, write) in moment.writes() {
        sentences.push(format!("{} posts “{}”.", write.post.author.name, write.post.text));
    }
    for page in moment.pages() {
        let reader = page.request.user.name;
        let shown = quote_writes(&moment.store, page.shown);
        sentences.push(format!("{reader} reads from {} and sees {shown}.", NAMES[page.from]));
    }
    sentences.extend(callout(moment).map(|(text, _)| text));
    sentences.join(" ")
}

fn author(moment: &Moment) -> String {
    let name = moment.author().map_or("", |user| user.name);
    let is_reply = moment.last_write().is_some_and(|write| !write.prior_reads.is_empty());
    format!("{name} {}", if is_reply { "replies" } else { "posts" })
}

fn reader(moment: &Moment) -> String {
    let Some(user) = moment.reader() else { return String::new() };
    let name = user.name;
    let is_reading = moment.page().is_some() || moment.blocked_read.is_some();
    let is_first_author = moment.writes().take(1).any(|(_, write)| write.post.author == user);

    if user.device > 0 {
        format!("{name}’s other device")
    } else if !is_reading {
        format!("{name}’s phone")
    } else if is_first_author || moment.earlier_page().is_some() {
        format!("{name} reloads")
    } else {
        format!("{name} reads")
    }
}

fn verdict(moment: &Moment) -> Option<(String, Tone)> {
    let (guarantee, name, page) = tested(moment)?;
    let name = hb_sim::prose::capitalize(name);
    Some(if page.missing_for(guarantee).is_empty() {
        (format!("✓ {name}"), Tone::Green)
    } else {
        (format!("✗ {name}"), Tone::Red)
    })
}

fn callout(moment: &Moment) -> Option<(String, Node)> {
    if let Some(request) = moment.blocked_read {
        let name = NAMES[request.routed_to];
        let entry = token_entry(moment)?;
        return Some((
            format!("{name} holds the read until it has entry {entry}."),
            request.routed_to,
        ));
    }

    let (guarantee, _, page) = tested(moment)?;
    let text = if page.missing().is_empty() {
        explain_success(moment, page)
    } else {
        explain_anomaly(moment, guarantee, page)
    };
    Some((text, page.from))
}

fn explain_anomaly(moment: &Moment, guarantee: Guarantee, page: &Page) -> String {
    let name = NAMES[page.from];
    match guarantee {
        Guarantee::ReadYourWrites if moment.store.plan.read_policy == ReadPolicy::Token => {
            format!("This device has no token, so {name} doesn’t wait.")
        }
        Guarantee::ReadYourWrites => format!("{name} is behind, so Ann can’t see her own post."),
        Guarantee::MonotonicReads => format!("{name} is behind, so the post she saw vanishes."),
        Guarantee::MonotonicWrites => format!("{name} applied Ann’s second post before her first."),
        Guarantee::WritesFollowReads => format!("{name} applied the reply before the question."),
    }
}

fn explain_success(moment: &Moment, page: &Page) -> String {
    let name = NAMES[page.from];
    let is_behind = moment.writes().any(|(index, _)| !page.shown.contains(index));
    let has_stayed = moment.earlier_page().is_some_and(|earlier| earlier.from == page.from);

    match token_entry(moment) {
        Some(entry) if page.waited() > Micros::ZERO => {
            format!("{name} held the read {}, until it had entry {entry}.", page.waited())
        }
        _ if page.from == FIRST_LEADER => "The leader always has the latest post.".to_owned(),
        _ if is_behind => format!("{name} is behind, but never out of order."),
        _ if has_stayed => format!("Both reads go to {name}, so nothing vanishes."),
        _ => format!("{name} happened to catch up before the read."),
    }
}
