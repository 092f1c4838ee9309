use hb_components::controls::context_actions::*;
use hb_sim::*;

use hb_labs::{clock_skew, raft};

/// Returns the context actions available at `millis`, each with its target.
fn available_actions(
    run: &str,
    millis: u64,
    on: ActionTarget,
) -> Vec<(&'static str, ActionTarget)> {
    let run = link::decode(&raft::LAB, run).run;
    let history = (run.lab.engine.history)(&run);
    let nodes = (run.lab.nodes)(&run.config);
    let can_apply = |actions: &[Action]| history.can_apply(Micros::from_millis(millis), actions);
    let actions = context_actions(run.lab, on, None, nodes, can_apply).into_iter();
    actions.map(|action| (action.kind.id, action.target)).collect()
}

#[test]
fn offers_restart_or_crash_by_status() {
    // The clients are n1 and n2, and S1 is n3.
    let node_actions = |node| {
        let actions =
            available_actions("scenario=crash", 300, ActionTarget::Node(node)).into_iter();
        let is_by_client = |(id, _): &(&str, ActionTarget)| ["write", "read"].contains(id);
        let (by_client, own): (Vec<_>, Vec<_>) = actions.partition(is_by_client);
        let targets: Vec<ActionTarget> = by_client.into_iter().map(|(_, on)| on).collect();
        assert_eq!(targets, [ActionTarget::Node(node); 2]);
        own.into_iter().map(|(id, _)| id).collect::<Vec<_>>()
    };
    assert_eq!(node_actions(3), ["restart", "partition"]);
    assert_eq!(node_actions(4), ["crash", "pause", "partition", "timeout"]);
}

#[test]
fn unavailable_actions_stay_but_faults_are_replaced() {
    let action = |id| ContextAction::new(raft::LAB.action(id).unwrap(), ActionTarget::Node(4));
    let before = ["crash", "write", "timeout"].map(action);
    let row = merge_stable(&raft::LAB, &before, vec![action("restart"), action("timeout")]);
    let row: Vec<_> = row.iter().map(|entry| (entry.kind.id, entry.is_enabled)).collect();
    assert_eq!(row, [("restart", true), ("write", false), ("timeout", true)]);
}

#[test]
fn offers_resume_and_rejoin() {
    let run = "scenario=election;do=50ms:pause:n4,60ms:partition:n5";
    let ids = |node| {
        let actions = available_actions(run, 70, ActionTarget::Node(node)).into_iter();
        actions.map(|(id, _)| id).take(3).collect::<Vec<_>>()
    };
    assert_eq!(ids(4), ["crash", "resume", "partition"]);
    assert_eq!(ids(5), ["crash", "pause", "rejoin"]);
}

#[test]
fn offers_cut_or_restore_by_link_state() {
    let run = "scenario=election;do=50ms:cut:n4-n5";
    let ids = |from, to| {
        let actions = available_actions(run, 60, ActionTarget::Link(from, to)).into_iter();
        actions.map(|(id, _)| id).collect::<Vec<_>>()
    };
    assert_eq!(ids(3, 4), ["cut"]);
    assert_eq!(ids(4, 5), ["mend"]);
}

#[test]
fn offers_drop_only_for_in_flight_messages() {
    let is_offered = |message| {
        let actions = available_actions("scenario=crash", 20, ActionTarget::Message(message));
        actions.iter().any(|(id, _)| *id == "drop")
    };
    assert!(is_offered(6));
    assert!(!is_offered(1));
}

#[test]
fn falls_back_to_a_capable_node() {
    let run = Run::scenario(&raft::LAB, "election").unwrap();
    let history = (run.lab.engine.history)(&run);
    let nodes = (run.lab.nodes)(&run.config);
    let name = |on: ActionTarget| (run.lab.node_name)(&run.config, on.node());
    let actor_for = |id: &str, preferred: &str| {
        let kind = run.lab.action(id).unwrap();
        let preferred_node = (1..=nodes).map(ActionTarget::Node).find(|on| name(*on) == preferred);
        let actor = resolve_actor(run.lab, kind, preferred_node.unwrap(), nodes, |kind, on| {
            let action = |on: &ActionTarget| ContextAction::new(kind, *on).action();
            let actions: Vec<Action> = on.iter().map(action).collect();
            history.can_apply(Micros::from_millis(1), &actions)
        });
        name(actor)
    };
    assert_eq!(actor_for("write", "S3"), "S3");
    assert_eq!(actor_for("timeout", "Ana"), "S1");
    assert_eq!(actor_for("timeout", "S4"), "S4");
    assert_eq!(actor_for("crash", "Ana"), "Ana");
}

#[test]
fn picks_the_only_capable_node() {
    let lab = &hb_labs::saga::LAB;
    let history = (lab.engine.history)(&Run::scenario(lab, "stuck-refund").unwrap());
    let orchestrator = ActionTarget::Node(2);
    let payment = ActionTarget::Node(4);
    let actor = resolve_actor(lab, lab.action("redrive").unwrap(), payment, 5, |kind, on| {
        let actions: Vec<Action> =
            on.iter().map(|on| ContextAction::new(kind, *on).action()).collect();
        history.can_apply(Micros::from_millis(600), &actions)
    });
    assert_eq!(actor, orchestrator);
}

#[test]
fn lab_without_faults_has_no_context_actions() {
    let allow_all = |actions: &[Action]| vec![true; actions.len()];
    assert_eq!(context_actions(&clock_skew::LAB, ActionTarget::Node(1), None, 3, allow_all), []);
    assert_eq!(context_actions(&raft::LAB, ActionTarget::World, None, 5, allow_all), []);
}
