//! The lab's views.

use hb_lab_views::{Frame, View, Views};
use hb_sim::protocol::Cluster;
use hb_sim::{Micros, Run};

use super::params::{LENGTH, RUN_LENGTHS};
use super::{Raft, logs, scene};

/// Returns the scene, the logs, and the space-time diagram.
pub fn views() -> Views {
    let logs = View::picture("logs", "Logs", logs::draw)
        .with_options("Entries", logs::options)
        .with_hint("Select a server to inspect it or act on it.")
        .with_legend(logs::LEGEND);
    Views::for_protocol::<Raft>([View::scene("Cluster", scene::draw, scene::stats), logs])
        .with_adjustment(keep_running)
}

/// Once the reader has acted, extends the run whenever playback nears its end, up to the maximum
/// length. The length is a setting, so links still replay exactly.
fn keep_running(frame: &Frame<'_, Cluster<Raft>>) -> Option<Run> {
    /// How close playback gets to the end before the run is extended.
    const MARGIN: Micros = Micros::from_millis(500);

    let needed = frame.at.plus(MARGIN);
    let end = frame.history.end().max(frame.run.config.get(LENGTH));
    if !frame.activity.is_playing || !frame.activity.has_acted || needed <= end {
        return None;
    }

    let mut lengths = RUN_LENGTHS.iter().copied().map(Micros::from_signed);
    Some(frame.run.with(LENGTH, lengths.find(|length| *length > needed)?))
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
                Context::simulate(&parse_run(&format!("scenario=election;{settings}")));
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
}
