//! The lab's scene: Ana writes to the leader, and reloads while the followers are catching up.

#[cfg(test)]
mod tests;

use hb_diagram::scene::{Canvas, Scene, Stat, Tone};
use hb_sim::leader_follower::{
    LeaderFollower, LeaderFollowerLab, NAMES, Stage, Write, rounded_interval,
};
use hb_sim::prose::machine_letter;
use hb_sim::{History, Micros};

use super::ReplicationLag;
use super::params::{LAST_WRITE, has_failure};
use crate::follower_scene::{self, Captions, FIRST_LEADER, FOLLOWERS, Holding, Moment};

/// Draws the servers as of `at`, or once the run is over, as of Ana's reload. After a failure
/// the leader serves her, so there is no lag to look back to.
pub fn draw(
    history: &History<LeaderFollower<ReplicationLag>>,
    at: Micros,
    canvas: Canvas,
) -> Scene {
    let store = &history.last().store;
    let loaded_at =
        store.pages.first().filter(|_| store.outage.is_none()).map(|page| page.responded_at);
    let moment = Moment::to_draw(history, at, 0, loaded_at);

    let explanation = ReplicationLag::explain(history, at);
    let has_orders = has_failure(&moment.store.plan);
    let captions = Captions {
        description: description(&explanation.headline, &moment),
        noun: if has_orders { "order" } else { "post" },
        read_note: reload_delay(&moment),
        verdict: verdict(&moment),
        callout: explanation.callout,
        ..Captions::default()
    };
    // A failover can lose more than the newest write, so orders get more rows.
    let max_posts = if has_orders { canvas.pick(2, LAST_WRITE + 1) } else { 1 };
    follower_scene::draw(&moment, &captions, max_posts, canvas)
}

/// Returns how long Ana's last write took to be acknowledged, and to be applied on each follower
/// that is drawn.
pub fn stats(history: &History<LeaderFollower<ReplicationLag>>, at: Micros) -> Vec<Stat> {
    let moment = Moment::new(history, at, 0);
    let write = moment.store.log.get(LAST_WRITE);
    let interval = |start: Option<Micros>, end: Option<Micros>| match (start, end) {
        (Some(start), Some(end)) => rounded_interval(start, end).to_string(),
        (Some(start), None) if at < history.end() && moment.store.outage.is_none() => {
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
        stats.push(Stat::new(format!("Total lag of {}", machine_letter(node - 1)), lag, Tone::Ink));
    }
    stats
}

fn description(headline: &str, moment: &Moment) -> String {
    let written = moment.writes().count();
    let mut text = format!("{headline} Ana has sent {written} of her 3 writes to the leader.");
    for node in FOLLOWERS {
        let is_visible =
            |(index, _): &(usize, &Write)| moment.holding(node, *index) == Holding::Visible;
        let applied = moment.writes().filter(is_visible).count();
        let verb = if moment.is_recap { "had" } else { "has" };
        text += &format!(" {} {verb} {applied} of them.", NAMES[node]);
    }

    if moment.store.is_partitioned {
        text += " A partition has cut off the followers.";
    }
    if FOLLOWERS.into_iter().all(|node| moment.store.is_down(node)) {
        text += " All three servers are down.";
    } else if moment.store.is_down(FIRST_LEADER) {
        let role = if moment.store.new_leader().is_some() { "old leader" } else { "leader" };
        text += &format!(" The {role} is down.");
    }
    text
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
