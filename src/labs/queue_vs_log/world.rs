//! The world: the three courses are worked out at the beginning, and told side by side, a second at a time.

use std::sync::Arc;

use serde::Serialize;

use super::Metric;
use super::broker::Step;
use super::declaration::LAB;
use super::invariants::PROMISES;
use super::params::{LAST, Model, Params, name, order, says, sent_at};
use super::shop::Course;
use super::tally::{Tally, called};
use hb_sim::{Config, EventClass, History, Importance, Lab, Micros, Property, Queue, World};

/// The world of the lab.
#[derive(Clone, Debug)]
pub struct QueueVsLog {
    params: Params,
    courses: Arc<[Course]>,
    /// The seconds in which something happens.
    queue: Queue<u32>,
}

/// What happened in one second.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Event {
    /// In which.
    pub second: u32,
    /// What, and where.
    pub steps: Vec<(Model, Step)>,
}

/// The whole seconds of a moment, up to the last of a run.
pub fn second(at: Micros) -> u32 {
    u32::try_from(at.0 / 1_000_000).map_or(LAST, |second| second.min(LAST))
}

impl QueueVsLog {
    /// What the run is set to.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// All that happens in each model, also what is to come.
    pub fn courses(&self) -> &[Course] {
        &self.courses
    }

    pub(super) fn now(&self) -> u32 {
        second(self.queue.now())
    }

    fn tallies(&self) -> impl Iterator<Item = (Model, Tally)> {
        let tally = |course: &Course| (course.model, Tally::of(course, &self.params, self.now()));
        self.courses.iter().map(tally)
    }

    /// What comes from outside in a second, the same for all models.
    fn news(&self, second: u32) -> Vec<String> {
        let params = &self.params;
        let sent = (0..params.messages).filter(|one| sent_at(*one) == second);
        let mut news: Vec<_> = sent
            .map(|one| {
                format!(
                    "The producer sends {}: order {} {}.",
                    called(one),
                    order(one),
                    says(one)
                )
            })
            .collect();
        match params.crash {
            Some((who, at)) if at == second => news.push(format!("{} crashes.", name(who))),
            Some((who, _)) if params.back == Some(second) => {
                news.push(format!("{} restarts.", name(who)));
            }
            _ => {}
        }
        if second == LAST && self.courses.iter().any(|course| course.is_endless) {
            news.push("The run ends here with work remaining.".to_owned());
        }
        news
    }

    pub(super) fn told(&self, step: Step) -> String {
        let Params {
            timeout, session, ..
        } = self.params;
        match step {
            Step::Takes(who, what) => format!("{} receives {}", name(who), called(what)),
            Step::Done(who, what) => format!("{} finishes {}", name(who), called(what)),
            Step::Fails(who, what) => format!("{} fails on {}", name(who), called(what)),
            Step::Outdated(who, what) => {
                format!(
                    "{}’s receipt handle for {} is stale, so the delete has no effect",
                    name(who),
                    called(what)
                )
            }
            Step::Visible(what) => {
                format!("{} becomes visible again after {timeout} s", called(what))
            }
            Step::Aside(what) => {
                format!("{} is dead-lettered after its last attempt", called(what))
            }
            Step::Lost(who, what) => format!("{} loses {}", name(who), called(what)),
            Step::GivesUp(who) => format!(
                "after {session} s without a heartbeat, {}’s session expires and the group rebalances",
                name(who)
            ),
            Step::Replay(0) => {
                "a replay is requested, but no processed messages are stored".to_owned()
            }
            Step::Replay(count) => {
                format!("a replay is requested, so the group rewinds its offsets by {count}")
            }
        }
    }
}

impl World for QueueVsLog {
    type Scheduled = u32;
    type Event = Event;
    type Metric = Metric;

    fn lab() -> &'static Lab {
        &LAB
    }

    fn start(config: &Config, _seed: u64) -> Self {
        let params = Params::of(config);
        let courses = params
            .models
            .iter()
            .map(|model| Course::of(*model, &params))
            .collect();
        let mut world = Self {
            params,
            courses,
            queue: Queue::new(),
        };
        for second in 0..=LAST {
            let has_step = |course: &Course| {
                course
                    .steps
                    .binary_search_by_key(&second, |(at, _)| *at)
                    .is_ok()
            };
            if world.courses.iter().any(has_step) || !world.news(second).is_empty() {
                world
                    .queue
                    .schedule(Micros::from_secs(second.into()), second);
            }
        }
        world
    }

    fn queue(&self) -> &Queue<u32> {
        &self.queue
    }

    fn queue_mut(&mut self) -> &mut Queue<u32> {
        &mut self.queue
    }

    fn handle(&mut self, second: u32, _class: EventClass) -> Option<Event> {
        let steps = self.courses.iter().flat_map(|course| {
            let due = course.steps.iter().filter(move |(at, _)| *at == second);
            due.map(|(_, step)| (course.model, *step))
        });
        Some(Event {
            second,
            steps: steps.collect(),
        })
    }

    fn describe(&self, event: &Event) -> String {
        let mut parts = self.news(event.second);
        for model in self.params.models {
            let own = event.steps.iter().filter(|(of, _)| of == model);
            let told: Vec<_> = own.map(|(_, step)| self.told(*step)).collect();
            if !told.is_empty() {
                parts.push(format!("{}: {}.", model.name(), told.join(", ")));
            }
        }
        parts.join(" ")
    }

    fn importance(&self, event: &Event) -> Importance {
        if self.params.crash.is_some_and(|(_, at)| at == event.second) {
            return Importance::Fault;
        }
        let weight = event.steps.iter().find_map(|(_, step)| match step {
            Step::Visible(_) | Step::GivesUp(_) | Step::Replay(_) => Some(Importance::Milestone),
            Step::Aside(_) | Step::Outdated(..) => Some(Importance::Setback),
            _ => None,
        });
        weight.unwrap_or_default()
    }

    fn outcome(&self) -> Option<String> {
        let said = |(model, tally): (Model, Tally)| {
            format!("{}: {}.", model.name(), tally.in_words(model, self.now()))
        };
        Some(self.tallies().map(said).collect::<Vec<_>>().join(" "))
    }

    fn properties() -> &'static [Property<Self>] {
        PROMISES
    }

    fn explained_violations(history: &History<Self>, at: Micros) -> &'static [&'static str] {
        match history
            .verdicts()
            .iter()
            .any(|verdict| verdict.violation_by(at).is_some())
        {
            true => &["in-order", "once", "nothing-lost"],
            false => &[],
        }
    }

    fn metric(history: &History<Self>, metric: Metric) -> Option<f64> {
        let world = history.last();
        let finished = |wanted| {
            world
                .tallies()
                .find(|(model, _)| *model == wanted)?
                .1
                .finished
        };
        let sum = |count: fn(&Tally) -> usize| {
            world
                .tallies()
                .map(|(_, tally)| count(&tally))
                .sum::<usize>() as f64
        };
        Some(match metric {
            Metric::QueueDone => finished(Model::Queue)? as f64,
            Metric::LogDone => finished(Model::Log)? as f64,
            Metric::FirstDone => world.courses.first()?.done_at(0, 0, LAST)? as f64,
            Metric::Repeated => sum(|tally| tally.repeated),
            Metric::Lost => sum(|tally| tally.lost.len()),
        })
    }
}
