//! Follows the advice that failed designs get, and expects it to work.

use std::{collections::BTreeSet, fs};

use hb_service_sim::Design;
use serde::Deserialize;

use super::{challenge, directory, fixture, grade};
use crate::{Action, Changes, DesignChallenge, Evidence, Remedy};

/// Fixing one bottleneck can expose another, but advice must not go on forever.
const MAX_ROUNDS: usize = 4;

#[derive(Deserialize)]
struct Cases {
    cases: Vec<Case>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    challenge: String,
    stage: String,
    extends: Option<String>,
    #[serde(default)]
    changes: Changes,
    /// Part of the label of the requirement that it fails.
    fails: String,
    /// Part of the first sentence of the explanation.
    cause: String,
    /// Part of each remedy's advice, in order.
    advice: Vec<String>,
}

impl Case {
    /// Returns its design, and its challenge with only the requirement that it fails.
    fn load(&self) -> (DesignChallenge, Design) {
        let mut challenge = challenge(&self.challenge);
        let design = challenge.variant(self.extends.as_deref(), &self.changes).unwrap();

        challenge.stages.retain(|stage| stage.id == self.stage);
        let stage = &mut challenge.stages[0];
        stage.survives.clear();
        stage.requirements.retain(|requirement| requirement.label.contains(&self.fails));
        assert_eq!(stage.requirements.len(), 1, "{}", self.name);
        (challenge, design)
    }

    /// Checks the explanation and the advice, follows each remedy, and says what was wrong.
    fn check(&self) -> Result<(), String> {
        let (challenge, design) = self.load();
        let evidence = failure(&challenge, &design).ok_or("it passes")?;
        let text = format!("{} {:?}", evidence.explanation, evidence.advice());

        let sentences: Vec<_> = evidence.explanation.trim_end_matches('.').split(". ").collect();
        if !sentences[0].contains(&self.cause) {
            return Err(format!("the cause isn't first: {text}"));
        }
        if BTreeSet::from_iter(&sentences).len() < sentences.len() {
            return Err(format!("a sentence repeats: {text}"));
        }

        let mut pairs = evidence.remedies.iter().zip(&self.advice);
        let is_expected = pairs.all(|(remedy, part)| remedy.advice.contains(part));
        if !is_expected || evidence.remedies.len() != self.advice.len() {
            return Err(format!("unexpected advice: {text}"));
        }
        evidence.remedies.iter().try_for_each(|remedy| follow(&challenge, &design, remedy))
    }
}

/// Returns the evidence against a design, if it fails the challenge's only requirement.
fn failure(challenge: &DesignChallenge, design: &Design) -> Option<Evidence> {
    grade(challenge, 0, design).verdicts.swap_remove(0).evidence
}

/// Applies a remedy, and then the first remedy of each new failure, until the design passes.
fn follow(challenge: &DesignChallenge, design: &Design, remedy: &Remedy) -> Result<(), String> {
    let mut design = challenge.prepare(design).unwrap();
    let mut remedy = remedy.clone();
    let mut history = Vec::new();

    for _ in 0..MAX_ROUNDS {
        assert_section_exists(remedy.action);
        let changed = remedy.action.apply(&remedy.component, &design).unwrap();
        design = challenge.prepare(&changed).unwrap();
        history.push(remedy.advice);

        let Some(evidence) = failure(challenge, &design) else { return Ok(()) };
        history.push(evidence.explanation);
        let Some(next) = evidence.remedies.into_iter().next() else { break };
        remedy = next;
    }
    Err(format!("it still fails: {history:?}"))
}

fn assert_section_exists(action: Action) {
    let (chapter, anchor) = action.link().section.split_once('#').unwrap();
    let text = fs::read_to_string(directory().join(format!("../chapters/{chapter}.md"))).unwrap();
    let has_anchor = ["}", " "].iter().any(|end| text.contains(&format!("{{#{anchor}{end}")));
    assert!(has_anchor, "{action:?}");
}

#[test]
#[ignore = "slow: make ci"]
fn the_cause_comes_first_and_following_the_advice_meets_the_requirement() {
    let text = fs::read_to_string(fixture("advice.toml")).unwrap();
    let cases = toml::from_str::<Cases>(&text).unwrap().cases;

    let complain = |case: &Case| Some(format!("{}: {}", case.name, case.check().err()?));
    let complaints: Vec<_> = cases.iter().filter_map(complain).collect();
    assert!(complaints.is_empty(), "{complaints:#?}");
}
