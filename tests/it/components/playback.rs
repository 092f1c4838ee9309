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
