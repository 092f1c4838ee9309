use hb_components::player::playback::*;
use hb_sim::*;
use leptos::prelude::*;

/// This scenario ends just before a client's timer expires.
#[test]
fn action_at_end_of_run_is_visible_immediately() {
    use hb_labs::raft::{LAB, Raft};
    use hb_sim::protocol::{Cluster, Status, faults};
    Owner::new().with(|| {
        let player = Player::<Cluster<Raft>>::new(Playback::new(&LAB, "scenario=crash;at=end"));
        player.playback.act(&faults::CRASH, ActionTarget::Node(3), 0);
        let status = player.world().members()[2].status;
        assert_eq!(status, Status::Crashed);
    });
}

#[test]
fn undoing_a_new_incident_restores_the_investigation() {
    use hb_labs::trace_detective::params::{LOGS, REVEALED};
    use hb_labs::trace_detective::{LAB, views};

    Owner::new().with(|| {
        let playback = Playback::new(&LAB, "seed=53").with_restart(views().restart);
        playback.reseed(54);
        playback.set(LOGS, true);
        let investigated = playback.spec();

        playback.reseed(55);
        assert!(!playback.value(LOGS));

        playback.edit_without_undo(playback.spec().with(REVEALED, true));
        playback.undo();
        assert_eq!(playback.spec(), investigated);
    });
}
