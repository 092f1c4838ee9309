//! Runs a lesson's steps and checks what they claim.

use std::collections::BTreeSet;

use super::condition::summary;
use super::{Condition, Goal, Hint, Lesson, Prediction, Step, Trial};
use crate::{Action, DynHistory, Kind, Lab, Micros, Run, link};

/// The most characters that a step can show at once, so that a phone has room for the diagram.
const MAX_TEXT: usize = 240;
/// The most characters in a step's title or an answer's label, which is one line on a phone.
const MAX_LABEL: usize = 40;
/// The most parameters and buttons in a step.
const MAX_CONTROLS: usize = 3;

impl Lesson {
    /// Runs every step, and replaces each `{metric}` in its text with the value from its run.
    /// Returns a sentence for each problem.
    pub fn check(&mut self, lab: &'static Lab) -> Vec<String> {
        let mut problems = Vec::new();
        if !(4..=7).contains(&self.steps.len()) {
            problems.push("write four to seven steps".to_owned());
        }
        if self.steps.iter().all(|step| step.predict.is_none()) {
            problems.push("add a step with a prediction".to_owned());
        }
        if self.steps.last().is_some_and(|it| it.goal.is_some() || !it.pauses.is_empty()) {
            problems.push("the last step sums up, so it can't have pauses or a goal".to_owned());
        }
        for (number, step) in (1..).zip(&mut self.steps) {
            let found = match decode(lab, &step.run) {
                Ok(run) => {
                    let trial = Trial::new(&run);
                    for text in step.texts() {
                        *text = trial.fill_in(text);
                    }
                    let mut checker = Checker { step, run: &run, trial, problems: Vec::new() };
                    checker.all();
                    checker.problems
                }
                Err(problem) => vec![problem],
            };
            problems.extend(found.into_iter().map(|it| format!("step {number}: {it}")));
        }
        problems
    }
}

impl Step {
    fn texts(&mut self) -> impl Iterator<Item = &mut String> {
        let answers = self.predict.iter_mut().flat_map(|it| &mut it.options);
        let answers = answers.flat_map(|it| [&mut it.text, &mut it.why]);
        let pauses = self.pauses.iter_mut().map(|it| &mut it.say);
        [&mut self.title, &mut self.text].into_iter().chain(answers).chain(pauses)
    }

    /// Describes the run at the step's start and at each pause, for its author.
    pub fn transcript(&self, lab: &'static Lab) -> Vec<String> {
        let run = link::decode(lab, &self.run).run;
        let history = (lab.engine.history)(&run);
        let times = [run.cursor].into_iter().chain(self.stops(lab)).map(|at| at.min(history.end()));
        times.map(|at| format!("{at}: {}", evidence(lab, &*history, at))).collect()
    }
}

pub(super) fn decode(lab: &'static Lab, text: &str) -> Result<Run, String> {
    link::decode_strict(lab, text).map_err(|notices| format!("`{text}` is invalid. {}", notices[0]))
}

/// Returns the lab's summary at some time, and then the latest event.
fn evidence(lab: &Lab, history: &dyn DynHistory, at: Micros) -> String {
    let event = history.count_until(at).checked_sub(1).and_then(|index| history.describe(index));
    format!("{} [{}]", summary(lab, history, at), event.unwrap_or_default())
}

/// Returns the names in braces that look like metrics. Braces are also used for sets, as in `{a, b}`
/// and `{milk}`.
pub(super) fn placeholders<'a>(text: &'a str, lab: &Lab) -> impl Iterator<Item = &'a str> {
    let names = text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
    names.filter(|name| {
        name.contains('-') || lab.engine.all_metrics.iter().any(|metric| metric.id == *name)
    })
}

/// Checks that a prediction offers a choice, and that the run agrees with its one right answer.
pub(super) fn check_answers(prediction: &Prediction, trial: &Trial<'_>) -> Result<(), String> {
    if !(2..=4).contains(&prediction.options.len()) {
        return Err("offer two to four answers".to_owned());
    }

    let conditions: Vec<&Condition> =
        prediction.options.iter().filter_map(|answer| answer.right_if.as_ref()).collect();
    match conditions[..] {
        [condition] if trial.meets(condition) => Ok(()),
        [condition] => Err(trial.explain_failure(condition)),
        _ => Err("give exactly one answer a `right_if`".to_owned()),
    }
}

/// Explains each condition that doesn't hold of a run.
fn failures<'a>(
    trial: &Trial<'_>,
    conditions: impl IntoIterator<Item = &'a Condition>,
) -> Vec<String> {
    let unmet = conditions.into_iter().filter(|condition| !trial.meets(condition));
    unmet.map(|condition| trial.explain_failure(condition)).collect()
}

struct Checker<'a> {
    step: &'a Step,
    run: &'a Run,
    trial: Trial<'a>,
    problems: Vec<String>,
}

impl Checker<'_> {
    fn require(&mut self, condition: bool, problem: impl Into<String>) {
        self.problems.extend((!condition).then(|| problem.into()));
    }

    fn all(&mut self) {
        let step = self.step;
        self.require(
            ![&step.title, &step.text, &step.view].contains(&&String::new()),
            "set `title`, `text`, and `view`",
        );
        self.text(&step.title, MAX_LABEL);
        self.text(&step.text, MAX_TEXT);
        self.require(
            !(step.expect.is_empty() && step.pauses.is_empty() && step.predict.is_none()),
            "add `expect`, so that the text is checked",
        );
        self.problems.extend(failures(&self.trial, &step.expect));
        self.controls();
        self.pauses();
        step.predict.iter().for_each(|prediction| self.prediction(prediction));
        step.goal.iter().for_each(|goal| self.goal(goal));
    }

    /// Checks the length of a text, and that its numbers have been filled in.
    fn text(&mut self, text: &str, limit: usize) {
        let length = text.replace("**", "").chars().count();
        self.require(
            length <= limit,
            format!("“{text:.30}…” has {length} characters; the limit is {limit}"),
        );
        for name in placeholders(text, self.run.lab) {
            self.problems.push(format!("`{{{name}}}` has no value here"));
        }
    }

    fn controls(&mut self) {
        let (step, lab) = (self.step, self.run.lab);
        let count = step.controls.len() + step.buttons.len();
        self.require(
            count <= MAX_CONTROLS,
            format!("use at most {MAX_CONTROLS} controls and buttons"),
        );
        self.require(
            step.pauses.is_empty() || !step.is_hands_on(),
            "a step with pauses can't have controls, buttons, or a goal, because they would move its events",
        );
        for id in &step.controls {
            let is_active =
                lab.parameter(id).is_some_and(|it| lab.is_parameter_active(&self.run.config, it));
            self.require(is_active, format!("`{id}` isn't a parameter that affects this run"));
        }
        if let Some(id) = &step.on_select {
            self.require(lab.action(id).is_some(), format!("`{id}` isn't an action of this lab"));
        }
        for button in &step.buttons {
            self.require(
                step.action(lab, button).is_some(),
                format!("`{}` isn't an action of this lab", button.action),
            );
        }
    }

    fn pauses(&mut self) {
        let (step, lab) = (self.step, self.run.lab);
        let end = self.trial.history().end();
        let mut previous = self.run.cursor.min(end);
        for (pause, at) in step.pauses.iter().zip(step.stops(lab)) {
            let at = at.min(end);
            self.problems.extend(decode(lab, &format!("at={}", pause.at)).err());
            self.require(
                at > previous,
                format!(
                    "the pause at {} must come after the start and the earlier pauses",
                    pause.at
                ),
            );
            self.text(&pause.say, MAX_TEXT);
            let actual = evidence(lab, self.trial.history(), at);
            self.require(
                !pause.shows.is_empty() && actual.contains(&pause.shows),
                format!("the pause at {} must have a `shows` from “{actual}”", pause.at),
            );
            previous = at;
        }
    }

    fn prediction(&mut self, prediction: &Prediction) {
        self.text(&format!("{} {}", self.step.text, prediction.ask), MAX_TEXT);
        self.require(!self.step.is_hands_on(), "a prediction can't have controls or buttons");
        for answer in &prediction.options {
            self.text(&answer.text, MAX_LABEL);
            self.text(&answer.why, MAX_TEXT);
        }
        self.problems.extend(check_answers(prediction, &self.trial).err());
    }

    fn goal(&mut self, goal: &Goal) {
        let step = self.step;
        self.text(&goal.say, MAX_TEXT);
        self.require(
            goal.first_unmet(&self.trial).is_some(),
            "the goal is met before the reader does anything",
        );
        for requirement in &goal.when {
            self.require(requirement.test.suits_a_goal(), "a goal can't use `varies` or `shows`");
            self.require(requirement.otherwise.is_empty(), "use `hints` instead of `otherwise`");
        }
        for (key, _) in goal.solution.split(';').filter_map(|field| field.split_once('=')) {
            let is_offered =
                ["do", "input", "at"].contains(&key) || step.controls.iter().any(|id| id == key);
            self.require(
                is_offered,
                format!("the solution sets `{key}`, which the step has no control for"),
            );
        }
        match decode(self.run.lab, &step.link_with(&goal.solution)) {
            Ok(run) => {
                self.reachable(&run);
                let tests = goal.when.iter().map(|requirement| &requirement.test);
                for failure in failures(&Trial::new(&run), tests) {
                    self.problems.push(format!("with the solution, {failure}"));
                }
            }
            Err(problem) => self.problems.push(problem),
        }
        goal.hints.iter().for_each(|hint| self.hint(goal, hint));
        self.menu(goal);
    }

    fn hint(&mut self, goal: &Goal, hint: &Hint) {
        let (step, (id, ends)) = (self.step, hint.range());
        self.text(&hint.say, MAX_TEXT);
        self.require(
            step.controls.iter().any(|control| control == id) && !hint.expect.is_empty(),
            format!(
                "the hint for `{}` needs one of the step's controls, and `expect`",
                hint.setting
            ),
        );
        for setting in BTreeSet::from(ends.map(|value| format!("{id}={value}"))) {
            let run = match decode(self.run.lab, &step.link_with(&setting)) {
                Ok(run) => run,
                Err(problem) => return self.problems.push(problem),
            };
            self.require(hint.applies_to(&run), format!("`{}` is an empty range", hint.setting));

            let trial = Trial::new(&run);
            self.require(
                goal.first_unmet(&trial).is_some(),
                format!("`{setting}` meets the goal, but has a hint"),
            );
            for failure in failures(&trial, &hint.expect) {
                self.problems.push(format!("with `{setting}`, {failure}"));
            }
        }
    }

    /// Checks that every option gets an explanation, if a menu is the step's only control.
    fn menu(&mut self, goal: &Goal) {
        let (step, lab) = (self.step, self.run.lab);
        let ([id], []) = (&step.controls[..], &step.buttons[..]) else { return };
        let Some(Kind::Choice { options, .. }) = lab.parameter(id).map(|it| it.kind) else {
            return;
        };
        for setting in options.iter().map(|option| format!("{id}={}", option.id)) {
            let run = link::decode(lab, &step.link_with(&setting)).run;
            let has_hint = goal.hints.iter().any(|hint| hint.applies_to(&run));
            self.require(
                run.config == self.run.config || has_hint || goal.is_met(&run),
                format!("`{setting}` misses the goal; say why in `hints`"),
            );
        }
    }

    /// Checks that the step's buttons and sliders can turn its run into `solved`.
    fn reachable(&mut self, solved: &Run) {
        let (step, lab) = (self.step, self.run.lab);
        let scripted = self.run.actions.clone();
        self.require(
            scripted.iter().all(|action| solved.actions.contains(action)),
            "the solution must keep the step's own actions",
        );
        let buttons: Vec<_> = step.buttons.iter().filter_map(|it| step.action(lab, it)).collect();
        let is_offered = |action: &Action| {
            step.on_select.as_deref() == Some(action.kind)
                || buttons.contains(&Action { at: Micros::ZERO, ..*action })
        };
        self.require(
            solved.actions.iter().all(|it| scripted.contains(it) || is_offered(it)),
            "the solution has an action that the step has no button for",
        );
        for slider in lab
            .inline_overrides
            .iter()
            .filter(|it| step.controls.contains(&it.parameter.to_owned()))
        {
            let value = lab.parameter(slider.parameter).map(|it| solved.config.get(it));
            self.require(
                value.is_some_and(|it| (slider.range.0..=slider.range.1).contains(&it)),
                format!("the solution's `{}` is outside its slider's range", slider.parameter),
            );
        }
    }
}
