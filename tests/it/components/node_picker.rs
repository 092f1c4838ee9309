use hb_components::controls::node_picker::*;
use leptos::prelude::*;

use hb_labs::raft::LAB;

#[test]
fn ignores_nonexistent_nodes() {
    // Two clients, then five servers starting at n3.
    let kind = |id| LAB.action(id).unwrap();
    assert_eq!(clamp_to_nodes(kind("members"), 123_456_789, 7), 12_345);
    assert_eq!(clamp_to_nodes(kind("members"), 789, 7), 0);
    assert_eq!(clamp_to_nodes(kind("transfer"), 7, 7), 5);
    assert_eq!(clamp_to_nodes(kind("write"), 0, 7), 0);
}

#[test]
fn lists_servers_and_spares_but_not_clients() {
    use hb_components::player::playback::Playback;
    let html = Owner::new().with(|| {
        let run = "scenario=election;servers=7;spares=2";
        let playback = Playback::new(&LAB, run);
        let kind = LAB.action("members").unwrap();
        let digits = kind.node_digits.unwrap();
        let amount = RwSignal::new(12);
        let is_open = RwSignal::new(true);
        view! { <NodePicker playback kind digits amount is_open /> }.to_html()
    });
    assert_eq!(html.matches("type=\"checkbox\"").count(), 9, "{html}");
    assert!(html.contains("Change members: New members: S1 and S2"), "{html}");
    assert!(html.contains("2 of 9") && html.contains("S9"), "{html}");
    assert!(!html.contains("Ana"), "{html}");
}
