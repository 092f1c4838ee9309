//! The lab's scene: Ana writes to the leader, and reloads while the followers are catching up.

#[cfg(test)]
mod tests;

use hb_diagram::scene::{Canvas, Scene, Stat, Tone};
use hb_sim::leader_follower::{
    CommitLevel, LeaderFollower, LeaderFollowerLab, NAMES, Node, Page, Stage, Step, Store, Write,
    rounded_interval,
};
use hb_sim::{History, Micros};

use super::ReplicationLag;
use super::params::LAST_WRITE;
use crate::follower_scene::{self, Captions, FIRST_LEADER, FOLLOWERS, Holding, Moment};

/// Draws the servers as of `at`. Once Ana's page has loaded, it keeps showing that moment, because
/// the followers go on to catch up and would no longer explain her page.
pub fn draw(
    history: &History<LeaderFollower<ReplicationLag>>,
    at: Micros,
    canvas: Canvas,
) -> Scene {
    let loaded_at = history.last().store.pages.first().map(|page| page.responded_at);
    let moment = Moment::new(history, at.min(loaded_at.unwrap_or(history.end())), 0);

    let store = &moment.store;
    let has_orders = store.plan.script.iter().any(|(_, step)| matches!(step, Step::Fail(_)));
    let captions = Captions {
        description: description(&moment),
        noun: if has_orders { "order" } else { "post" },
        read_note: reload_delay(&moment),
        verdict: verdict(&moment),
        callout: callout(&moment),
        ..Captions::default()
    };
    // A failover can lose more than the newest write, so orders get more rows.
    let max_posts = if has_orders { canvas.pick(2, LAST_WRITE + 1) } else { 1 };
    follower_scene::draw(&moment, &captions, max_posts, canvas)
}

/// Returns how long Ana's last write took to be acknowledged, and to be applied on each follower
/// that is drawn.
pub fn stats(history: &History<LeaderFollower<ReplicationLag>>, at: Micros) -> Vec<Stat> {
    let moment = Moment::new(history, at.min(history.end()), 0);
    let write = moment.store.log.get(LAST_WRITE);
    let interval = |start: Option<Micros>, end: Option<Micros>| match (start, end) {
        (Some(start), Some(end)) => rounded_interval(start, end).to_string(),
        (Some(start), None) if at < history.end() => {
            format!("{} ms so far", rounded_interval(start, at).0 / 1_000)
        }
        _ => "–".to_owned(),
    };

    let sent_at = write.map(|write| write.sent_at);
    let acked_at = write.and_then(|write| write.acked_at);
    let mut stats = vec![Stat::new("Time to save", interval(sent_at, acked_at), Tone::Ink)];

    let reached_at = |node, stage| write.and_then(|write| write.reached_at(node, stage));
    for node in FOLLOWERS.into_iter().filter(|node| moment.involves(*node)) {
        let lag = interval(reached_at(FIRST_LEADER, Stage::Disk), reached_at(node, Stage::Applied));
        stats.push(Stat::new(format!("Lag of {}", NAMES[node]), lag, Tone::Ink));
    }
    stats
}

fn description(moment: &Moment) -> String {
    let written = moment.writes().count();
    let mut text = format!("Ana has sent {written} of her three writes to the leader.");
    for node in FOLLOWERS {
        let is_visible =
            |(index, _): &(usize, &Write)| moment.holding(node, *index) == Holding::Visible;
        let applied = moment.writes().filter(is_visible).count();
        text += &format!(" {} has {applied}.", NAMES[node]);
    }
    format!("{text} {}", ReplicationLag::outcome(&moment.store))
}

/// Says how soon after "saved" Ana reloaded, unless a failure came in between.
fn reload_delay(moment: &Moment) -> Option<String> {
    let page = moment.page().filter(|_| moment.store.outage.is_none())?;
    Some(match rounded_interval(moment.last_write()?.acked_at?, page.requested_at) {
        Micros::ZERO => "right away".to_owned(),
        delay => format!("{delay} later"),
    })
}

fn verdict(moment: &Moment) -> Option<(String, Tone)> {
    let (text, tone) = match moment.page()?.missing() {
        missing if missing.is_empty() => ("✓ Nothing missing", Tone::Green),
        _ if moment.store.outage.is_some() => ("✗ Saved, but lost", Tone::Red),
        _ => ("✗ Saved, but missing", Tone::Red),
    };
    Some((text.to_owned(), tone))
}

fn callout(moment: &Moment) -> Option<String> {
    let store = &moment.store;
    let last = store.log.get(LAST_WRITE)?;
    if let Some(leader) = store.new_leader() {
        return Some(explain_failover(store, leader));
    }
    if let Some(page) = moment.page() {
        return Some(explain_page(moment, page, last));
    }

    if store.outage.is_some() {
        return Some("There is no leader, so replication has stopped.".to_owned());
    }

    let waits_for_follower = matches!(store.plan.level, CommitLevel::Remote(_));
    let text = match last.acked_at {
        None if !waits_for_follower => return None,
        None if store.is_partitioned => "The leader waits for a follower that it can’t reach.",
        None => "The leader waits for a follower to confirm.",
        Some(_) if last.acked_by.is_some() => "One follower has confirmed, so it’s saved.",
        Some(_) if waits_for_follower => "The leader gave up waiting, and said “saved.”",
        Some(_) => "“Saved” doesn’t wait for the followers.",
    };
    Some(text.to_owned())
}

fn explain_page(moment: &Moment, page: &Page, last: &Write) -> String {
    if page.from == FIRST_LEADER {
        return "The leader always has her latest comment.".to_owned();
    }

    let name = NAMES[page.from];
    let is_confirmed_elsewhere = last.acked_by.is_some_and(|node| node != page.from);
    let waits_for_apply = moment.store.plan.level == CommitLevel::Remote(Stage::Applied);
    match moment.holding(page.from, LAST_WRITE) {
        Holding::Visible if last.acked_by == Some(page.from) && waits_for_apply => {
            format!("“Saved” waited until {name} applied her comment.")
        }
        Holding::Visible => format!("{name} applied her comment before she reloaded."),
        _ if is_confirmed_elsewhere => "The leader waited only for the other follower.".to_owned(),
        Holding::NotApplied => "The follower hadn’t applied her comment yet.".to_owned(),
        _ => "The follower answered before it got her comment.".to_owned(),
    }
}

fn explain_failover(store: &Store, leader: Node) -> String {
    let name = NAMES[leader];
    match store.lost() {
        lost if lost.is_empty() => format!("{name} has every saved order, so none is lost."),
        _ if leader == FIRST_LEADER => {
            "The leader said “saved” before writing to its disk.".to_owned()
        }
        lost if lost.indices().count() == 1 => {
            format!("{name} took over without Ana’s last order.")
        }
        lost => format!("{name} took over without {} saved orders.", lost.indices().count()),
    }
}
