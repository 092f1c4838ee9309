//! Presses every button from every scenario, lesson step, and figure. With `--nocapture`, the slow
//! test lists what each press did.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use hb_book::Segment;
use hb_diagram::scene::{Canvas, Stat};
use hb_lab_views::{Body, Context, Placement, View};
use hb_labs::{LABS, PLAYABLE};
use hb_sim::offer::Effect;
use hb_sim::protocol::faults;
use hb_sim::{
    ActionTarget, Control, DynHistory, FactValue, Micros, Offer, Run, RunSummary, first_divergence,
    link,
};

use crate::book::book;

/// How many moments after a press are compared, before it counts as having changed nothing.
const MOMENTS: usize = 8;

/// The invariant that two-phase commit is known to give up when its coordinator crashes.
const NON_BLOCKING: &str = "nobody-is-stuck";

/// The runs whose settings are meant to show that an election can fail.
const FAILING_ELECTIONS: &[&str] = &[
    // A ring without repair.
    "election scenario ring",
    "election scenario ring-broken",
    "election figure way-of-an-id",
    // Timeouts without jitter.
    "raft-elections step 3",
    "raft-elections step 4",
    "raft figure first-election",
];

/// A run that the reader can open, and the buttons that come with it.
struct Start {
    name: String,
    run: Run,
    history: Arc<dyn DynHistory>,
    view: View,
    buttons: Vec<Offer>,
}

/// What a press did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Response {
    /// It changed the headline, the picture, or a number.
    Changed,
    /// The page gave a reason instead.
    Refused,
    /// It changed a setting but no event, which the page reports.
    SameEvents,
    /// Nothing changed, and nothing says why.
    Unexplained,
}

impl Start {
    /// Opens a link in the workbench.
    fn new(lab: &str, name: &str, text: &str) -> Self {
        let playable = PLAYABLE.iter().find(|playable| playable.lab.id == lab).unwrap();
        let decoded = link::decode(playable.lab, text);
        let views = (playable.views)();
        // An editor needs a browser, so the scene stands in for it.
        let named = views.find_or_first(&decoded.visualization);
        let drawable = named.filter(|view| !matches!(view.body, Body::Editor(_)));
        let view = drawable.unwrap_or(&views.all[0]).clone();

        let run = decoded.run;
        let history = (run.lab.engine.history)(&run);
        let buttons = history.offers(&run, run.cursor, ActionTarget::World);
        let start = Self { name: name.to_owned(), run, history, view, buttons };
        start.placed(Placement::Workbench, &[], false)
    }

    fn scenario(lab: &str, id: &str) -> Self {
        Self::new(lab, &format!("{lab} scenario {id}"), &format!("scenario={id}"))
    }

    /// Adds the buttons that the view has in this place.
    fn placed(mut self, placement: Placement, controls: &[String], has_click_action: bool) -> Self {
        let mut context = Context::new(&self.run, Arc::clone(&self.history));
        context.placement = placement;
        context.controls = controls.to_vec();
        context.has_click_action = has_click_action;

        let own = self.view.buttons.as_ref().and_then(|buttons| buttons.get(&context));
        for button in own.unwrap_or_default() {
            if !self.buttons.contains(&button) {
                self.buttons.push(button);
            }
        }
        self
    }

    fn playhead(&self) -> Micros {
        self.run.cursor.min(self.history.end())
    }

    /// Presses a button. Returns what that did, and what the page says in the end.
    fn press(&self, button: &Offer) -> (Response, String) {
        let run = match accept(&self.run, self.playhead(), button) {
            Ok(run) => run,
            Err(reason) => return (Response::Refused, reason.to_owned()),
        };

        let history = (run.lab.engine.history)(&run);
        let divergence = first_divergence(self.history.as_ref(), history.as_ref());
        let events = divergence.map_or(0, |divergence| divergence.index)..history.event_count();
        let stride = events.len().div_ceil(MOMENTS).max(1);
        let times = events.step_by(stride).filter_map(|index| history.event_time(index));

        // The picture would have moved on anyway, so the two runs are compared at the same time.
        let differs =
            |at| self.shown(&run, &history, at) != self.shown(&self.run, &self.history, at);
        let before = Context::new(&self.run, Arc::clone(&self.history));
        let after = Context::new(&run, Arc::clone(&history));
        let response = if [Micros::END].into_iter().chain(times).any(differs) {
            Response::Changed
        } else if run.config != self.run.config
            && self.view.clone().compare(after.clone(), before.clone()).all(|is_alike| is_alike)
        {
            Response::SameEvents
        } else {
            Response::Unexplained
        };
        (response, history.headline(Micros::END).unwrap_or_default())
    }

    /// Returns the headline, the picture's parts and description, and the numbers.
    fn shown(
        &self,
        run: &Run,
        history: &Arc<dyn DynHistory>,
        cursor: Micros,
    ) -> (RunSummary, String, Option<Vec<Stat>>) {
        let context = Context::new(&Run { cursor, ..run.clone() }, Arc::clone(history));
        let picture = match &self.view.body {
            // Positions are left out, because a longer run alone can move things.
            Body::Picture(draw) => {
                let scene = draw.call(&context, Canvas::Wide).unwrap();
                let description = scene.description().to_owned();
                scene.into_elements().map(|(key, _)| key).chain([description]).collect()
            }
            Body::Tables(tables) => format!("{:?}", tables.get(&context)),
            Body::Editor(_) => String::new(),
        };
        let stats = self.view.stats.as_ref().and_then(|stats| stats.get(&context));
        (RunSummary::at(run.lab, history.as_ref(), context.at), picture, stats)
    }

    /// Returns whether the protocol survives its crash button with these settings, and no other
    /// fault. Returns `None` if it has no such button, or a safety rule is off.
    fn survives_a_crash(&self) -> Option<bool> {
        let is_crash = |button: &Offer| button.id == faults::CRASH.id;
        let is_unsafe = self.run.config.iter().any(|(rule, value)| rule.is_unsafe(value));
        if is_unsafe || !self.buttons.iter().any(is_crash) {
            return None;
        }

        let mut run = self.run.clone();
        run.actions.retain(|action| !faults::is_fault(action.kind));
        let before = (run.lab.engine.history)(&run);
        let crashed = [before.end(), self.playhead()].into_iter().find_map(|at| {
            let buttons = before.offers(&run, at, ActionTarget::World);
            accept(&run, at, &buttons.into_iter().find(is_crash)?).ok()
        })?;

        let after = (run.lab.engine.history)(&crashed);
        let mut verdicts = before.verdicts().iter().zip(after.verdicts());
        let is_safe = verdicts.all(|(old, new)| {
            old.violation.is_some() || new.violation.is_none() || new.id == NON_BLOCKING
        });
        Some(is_safe && after.fact("leader") != Some(FactValue::None))
    }
}

/// Returns the run after a press at time `at`, or why the press is refused.
fn accept(run: &Run, at: Micros, button: &Offer) -> Result<Run, &'static str> {
    match &button.effect {
        Effect::Refuse(reason) => Err(reason),
        Effect::Rerun(other) | Effect::Continue(other) | Effect::Show(other) => {
            Ok(other.as_ref().clone())
        }
        Effect::Act { .. } => {
            let mut changed = run.clone();
            assert!(changed.add_action(button.action(at.next()).unwrap()));
            Ok(changed)
        }
    }
}

/// Visits every scenario, lesson step, and figure.
fn for_each_start(mut visit: impl FnMut(Start)) {
    for lab in LABS {
        for scenario in lab.scenarios {
            visit(Start::scenario(lab.id, scenario.id));
        }
    }

    let book = book();
    for script in hb_prerender::lessons::parse(&book).unwrap() {
        for (number, step) in (1..).zip(&script.lesson.steps) {
            let name = format!("{} step {number}", script.slug);
            let text = format!("view={};{}", step.view, step.run);
            let mut start = Start::new(&script.lesson.lab, &name, &text);
            for button in &step.buttons {
                let action = step.action(start.run.lab, button).unwrap();
                let effect = Effect::Act { on: action.on, amount: action.amount };
                start.buttons.push(Offer { id: action.kind, label: button.label.clone(), effect });
            }
            visit(start.placed(Placement::Lesson, &step.controls, step.on_select.is_some()));
        }
    }

    let chapters = book.chapters.iter().flat_map(|chapter| &chapter.segments);
    let designs = book.worked_designs.iter().flat_map(|design| &design.segments);
    let experiments = book.experiments.iter().flat_map(|experiment| &experiment.segments);
    for segment in chapters.chain(designs).chain(experiments) {
        let Segment::Live(figure) = segment else { continue };
        let name = format!("{} figure {}", figure.lab, figure.id);
        let text = format!("view={};{}", figure.visualization, figure.run);
        let start = Start::new(&figure.lab, &name, &text);
        visit(start.placed(Placement::Figure, &figure.controls, !figure.click_action.is_empty()));
    }
}

#[test]
fn a_lab_opens_with_buttons_that_work() {
    for lab in LABS {
        let start = Start::scenario(lab.id, Run::initial(lab).scenario_id().unwrap());
        let mut has_working_button = false;
        for button in &start.buttons {
            let (response, _) = start.press(button);
            let is_deliberate = matches!(response, Response::Changed | Response::Refused);
            assert!(is_deliberate, "{}: {}: {response:?}", start.name, button.label);
            has_working_button |= response == Response::Changed;
        }

        assert!(has_working_button || start.buttons.is_empty(), "{}", start.name);
        assert_ne!(start.survives_a_crash(), Some(false), "{}", start.name);
    }
}

#[test]
#[ignore = "slow: make ci"]
fn every_button_changes_something_or_says_why_not() {
    let mut counts = BTreeMap::<Response, usize>::new();
    let mut unexplained = Vec::new();
    let mut failed_crashes = Vec::new();

    for_each_start(|start| {
        for button in &start.buttons {
            let (response, result) = start.press(button);
            let line = format!("{}: {}: {response:?}: {result}", start.name, button.label);
            println!("{line}");

            *counts.entry(response).or_default() += 1;
            if response == Response::Unexplained {
                unexplained.push(line);
            }
        }
        if start.survives_a_crash() == Some(false) {
            failed_crashes.push(start.name);
        }
    });

    println!("{counts:?}");
    assert!(unexplained.is_empty(), "{unexplained:#?}");
    let failed_crashes: BTreeSet<&str> = failed_crashes.iter().map(String::as_str).collect();
    assert_eq!(failed_crashes, FAILING_ELECTIONS.iter().copied().collect());
}

#[test]
fn every_control_that_a_scenario_asks_for_exists() {
    let mut missing = Vec::new();
    for lab in LABS {
        for scenario in lab.scenarios.iter().filter(|scenario| !scenario.controls.is_empty()) {
            let start = || Start::scenario(lab.id, scenario.id);
            let exists = |control: &&Control| match **control {
                Control::Setting(id) => lab.parameter(id).is_some(),
                Control::Button(id) => start().buttons.iter().any(|button| button.id == id),
            };

            let absent = scenario.controls.iter().filter(|control| !exists(control));
            missing
                .extend(absent.map(|control| format!("{} {}: {control:?}", lab.id, scenario.id)));
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}
