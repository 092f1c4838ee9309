use hb_kit::panels::compare::Variation;
use hb_labs::{LABS, fencing, two_phase_commit};
use hb_sim::{Run, link};

#[test]
fn old_ids_decode_to_same_run() {
    let lab = &two_phase_commit::LAB;
    // `checkout` was renamed as a policy but not as a node.
    let old = link::decode(lab, "who=checkout;doubt=checkout");
    let current = link::decode(lab, "crash-node=checkout;in-doubt-policy=ask-coordinator");
    assert_eq!(old, current);
    assert_eq!(old.notices, []);
    assert_ne!(old.run, Run::new(lab));
}

#[test]
fn alias_counts_as_duplicate_of_current_id() {
    let decoded = link::decode(&fencing::LAB, "look=on;check-expiry=off");
    assert!(link::encode(&decoded.run).contains(";check-expiry=on;"));
    assert_eq!(decoded.notices.len(), 1);
}

#[test]
fn saved_run_accepts_old_ids() {
    let file = r#"{"happens-before-run": 1, "link": "fencing;v=1;pace=2s;at=end"}"#;
    let decoded = link::file::decode(&fencing::LAB, file, |_| true).unwrap();
    assert!(link::encode(&decoded.run).contains(";c2-step=2s;"));
}

#[test]
fn comparison_accepts_old_ids() {
    assert_eq!(
        Variation::decode(&fencing::LAB, "parameter:look:1"),
        Some(Variation::Parameter("check-expiry", 1))
    );
}

#[test]
fn aliases_map_unused_ids_to_existing_ones() {
    for lab in LABS {
        for (old, current) in lab.aliases.parameters {
            assert!(lab.parameter(old).is_none(), "{}: {old}", lab.id);
            assert!(lab.parameter(current).is_some(), "{}: {current}", lab.id);
        }
        for (old, current) in lab.aliases.options {
            let mut ids = lab.parameters.iter().map(|parameter| parameter.id);
            let resolves = ids.any(|id| lab.resolve_aliases(id, old) == (id, *current));
            assert!(resolves, "{}: {old}", lab.id);
        }
    }
}

#[test]
fn declarations_use_current_ids() {
    for lab in LABS {
        let mut runs: Vec<&str> = lab.scenarios.iter().map(|scenario| scenario.run).collect();
        runs.extend(lab.symptoms.iter().map(|symptom| symptom.run));
        runs.extend(lab.predictions.iter().map(|prediction| prediction.run));
        runs.extend(lab.drills.iter().map(|drill| drill.run));
        runs.extend(
            lab.challenges
                .iter()
                .flat_map(|task| [task.start, task.solution]),
        );
        let parts = runs.iter().flat_map(|run| run.split(';'));
        for (key, value) in parts.filter_map(|part| part.split_once('=')) {
            assert_eq!(lab.resolve_aliases(key, value), (key, value), "{}", lab.id);
        }
    }
}
