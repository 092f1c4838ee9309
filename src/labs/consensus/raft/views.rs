//! The lab's views.

use hb_lab_views::{Frame, View, Views};
use hb_sim::protocol::Cluster;
use hb_sim::{Micros, Run};

use super::params::{LENGTH, RUN_LENGTHS, TIMEOUT, TIMEOUT_JITTER};
use super::{Raft, logs, scene};

const SCENE_LEGEND: &[&str] = &[
    "No-op: an empty entry that a leader adds when it’s elected. Committing it also commits the \
     entries from earlier terms.",
    "A dashed entry isn’t committed yet.",
];

/// Returns the scene, the logs, and the space-time diagram.
pub fn views() -> Views {
    let cluster = View::scene("Cluster", scene::draw, scene::stats).with_legend(SCENE_LEGEND);
    let logs = View::picture("logs", "Logs", logs::draw)
        .with_options("Entries", logs::options)
        .with_hint("Select a server to inspect it or act on it.")
        .with_legend(logs::LEGEND);
    Views::for_protocol::<Raft>([cluster, logs]).with_adjustment(keep_running)
}

/// Once the reader has acted, extends the run when playback nears its end, if a slow election may
/// still follow. The length is a setting, so links still replay exactly.
fn keep_running(frame: &Frame<'_, Cluster<Raft>>) -> Option<Run> {
    /// How close playback gets to the end before the run is extended.
    const MARGIN: Micros = Micros::from_millis(500);

    let needed = frame.at.plus(MARGIN);
    let end = frame.history.end().max(frame.run.config.get(LENGTH));
    if !frame.activity.is_playing || !frame.activity.has_acted || needed <= end {
        return None;
    }

    // Any more would only add heartbeats, and crowd the actions into the start of the timeline.
    if end >= settled_by(&frame.run) {
        return None;
    }

    let mut lengths = RUN_LENGTHS.iter().copied().map(Micros::from_signed);
    Some(frame.run.with(LENGTH, lengths.find(|length| *length > needed)?))
}

/// Returns when the elections that follow the last action have had time to finish.
fn settled_by(run: &Run) -> Micros {
    /// Enough for an election and a retry after a split vote, with one to spare.
    const TIMEOUTS: u64 = 3;

    let longest_timeout = run.config.get(TIMEOUT).plus(run.config.get(TIMEOUT_JITTER));
    let last_action = run.actions.last().map_or(Micros::ZERO, |action| action.at);
    last_action.plus(Micros(TIMEOUTS * longest_timeout.0))
}

#[cfg(test)]
mod tests {
    use hb_lab_views::{Activity, Context};

    use super::*;

    hb_test_support::lab_helpers!(Cluster<Raft>);

    #[test]
    fn a_run_grows_only_near_its_end_while_it_plays_after_an_action() {
        let length = |settings, activity| {
            let mut context =
                Context::simulate(&parse_run(&format!("scenario=election;timeout=5s;{settings}")));
            context.activity = activity;
            keep_running(&context.frame().unwrap()).map(|run| run.config.get(LENGTH))
        };
        let active = Activity { is_playing: true, has_changed: true, has_acted: true };

        assert_eq!(length("at=900ms", active), Some(Micros::from_secs(2)));
        assert_eq!(length("at=900ms", Activity { is_playing: false, ..active }), None);
        assert_eq!(length("at=900ms", Activity { has_acted: false, ..active }), None);
        assert_eq!(length("length=2s;at=900ms", active), None);
        assert_eq!(length("length=10s;at=end", active), None);
    }

    #[test]
    fn a_run_stops_growing_once_an_election_has_had_time() {
        let mut context =
            Context::simulate(&parse_run("scenario=isolate;do=300ms:crash:n3;at=end"));
        context.activity = Activity { is_playing: true, has_changed: true, has_acted: true };
        assert_eq!(keep_running(&context.frame().unwrap()), None);
    }
}
