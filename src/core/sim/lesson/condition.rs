//! Claims about a finished run, which `docs/lessons.md` lists.

use std::cell::OnceCell;
use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::prose::format_thousands;
use crate::{DynHistory, InvariantStatus, Lab, Micros, Run, RunSummary};

/// How many seeds `METRIC varies` tries.
const SEEDS: u64 = 20;

/// A claim about a run, such as `stale-reads > 0` or `setting n = 3 or setting n = 5`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Condition {
    /// The claim as it's written.
    text: String,
    /// At least one of these must pass.
    alternatives: Vec<Test>,
}

/// A claim without `or`.
#[derive(Clone, Debug, PartialEq)]
enum Test {
    /// `stale-reads > 0` or `left-mean < right-mean`. It fails if a metric has no value in the run.
    Metric { id: String, operator: Operator, other: Operand },
    /// `outcome is compensated` or `leader is not none`.
    Fact { id: String, value: String, is_negated: bool },
    /// `setting timeout <= 50ms`, with the value as in a link.
    Setting { id: String, operator: Operator, value: String },
    /// `actions crash,pause = 0`. Without any kinds, it counts all of the run's actions.
    Actions { kinds: Vec<String>, operator: Operator, count: usize },
    /// `violates one-leader` or `keeps one-leader`. Without an ID, it's about all the invariants.
    Invariant { id: Option<String>, is_violated: bool },
    /// `last-read varies`: the metric with this ID depends on the seed.
    Varies(String),
    /// `shows No update is lost`: the lab's summary of the whole run contains this text.
    Shows(String),
}

/// What a metric is compared with.
#[derive(Clone, Debug, PartialEq)]
enum Operand {
    Number(f64),
    Metric(String),
}

/// A comparison, as the orderings that it accepts.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Operator(&'static [Ordering]);

impl Operator {
    fn parse(symbol: &str) -> Option<Self> {
        use Ordering::{Equal, Greater, Less};
        Some(Self(match symbol {
            "=" => &[Equal],
            "!=" => &[Less, Greater],
            "<" => &[Less],
            ">" => &[Greater],
            "<=" => &[Less, Equal],
            ">=" => &[Greater, Equal],
            _ => return None,
        }))
    }

    fn accepts<T: PartialOrd>(self, left: T, right: T) -> bool {
        left.partial_cmp(&right).is_some_and(|ordering| self.0.contains(&ordering))
    }
}

/// A run that conditions are checked against. It's simulated at most once, when a condition needs
/// its results.
#[derive(Debug)]
pub struct Trial<'a> {
    run: &'a Run,
    history: OnceCell<Arc<dyn DynHistory>>,
}

impl<'a> Trial<'a> {
    /// Wraps a run without simulating it.
    pub const fn new(run: &'a Run) -> Self {
        Self { run, history: OnceCell::new() }
    }

    /// Returns whether a claim holds. One that names something that the lab lacks never does.
    pub fn meets(&self, condition: &Condition) -> bool {
        let tests = &condition.alternatives;
        tests.iter().all(|test| test.unknown_name(self.run.lab).is_none())
            && tests.iter().any(|test| self.passes(test))
    }

    /// Replaces each `{metric}` in a text with its value, rounded to an integer.
    pub fn fill_in(&self, text: &str) -> String {
        let mut text = text.to_owned();
        for metric in self.run.lab.engine.all_metrics {
            let placeholder = format!("{{{}}}", metric.id);
            if text.contains(&placeholder)
                && let Some(value) = self.history().metric(metric.id)
            {
                let value = crate::lab::round(value);
                let sign = if value < 0 { "−" } else { "" };
                let number = format!("{sign}{}", format_thousands(value.unsigned_abs()));
                text = text.replace(&placeholder, &number);
            }
        }
        text
    }

    /// Says that a claim doesn't hold, and what the run has instead, for the claim's author.
    #[cfg(not(target_arch = "wasm32"))]
    pub(super) fn explain_failure(&self, condition: &Condition) -> String {
        let observe = |test: &Test| match (test.unknown_name(self.run.lab), test) {
            (Some(name), _) => format!("no such value as `{name}`"),
            (None, Test::Metric { id, .. } | Test::Varies(id)) => {
                self.history().metric(id).map_or("no value".to_owned(), |value| value.to_string())
            }
            (None, Test::Fact { id, .. }) => {
                self.history().fact(id).map_or("no value".to_owned(), |value| format!("`{value}`"))
            }
            (None, Test::Shows(_)) => format!("“{}”", self.summary()),
            (None, Test::Invariant { .. }) => {
                format!("the violations {:?}", self.violations().collect::<Vec<_>>())
            }
            (None, Test::Setting { .. } | Test::Actions { .. }) => {
                format!("the link `{}`", crate::link::encode(self.run))
            }
        };

        let observations: Vec<String> = condition.alternatives.iter().map(observe).collect();
        format!("`{condition}` doesn't hold; the run has {}", observations.join(" and "))
    }

    fn passes(&self, test: &Test) -> bool {
        let run = self.run;
        match test {
            Test::Metric { id, operator, other } => {
                let other = self.evaluate(other);
                let values = self.history().metric(id).zip(other);
                values.is_some_and(|(value, other)| operator.accepts(value, other))
            }
            Test::Fact { id, value, is_negated } => {
                let expected = run.lab.fact(id).and_then(|fact| fact.kind.parse(value));
                let is_equal = self.history().fact(id) == expected;
                is_equal != *is_negated
            }
            Test::Setting { id, operator, value } => run.lab.parameter(id).is_some_and(|setting| {
                let actual = run.lab.effective_value(&run.config, setting);
                setting.parse(value).is_ok_and(|value| operator.accepts(actual, value))
            }),
            Test::Actions { kinds, operator, count } => {
                operator.accepts(self.count_actions(kinds), *count)
            }
            Test::Invariant { id: Some(id), is_violated: false } => {
                let verdict = self.history().verdicts().iter().find(|verdict| verdict.id == id);
                verdict.map(|verdict| verdict.status_at(Micros::END))
                    == Some(InvariantStatus::Holds)
            }
            Test::Invariant { id, is_violated } => {
                let is_meant = |violated| id.as_deref().is_none_or(|id| id == violated);
                self.violations().any(is_meant) == *is_violated
            }
            Test::Varies(id) => self.varies_with_seed(id),
            Test::Shows(text) => self.summary().contains(text),
        }
    }

    /// Returns an operand's value, or `None` for a metric that has none in this run.
    fn evaluate(&self, operand: &Operand) -> Option<f64> {
        match operand {
            Operand::Number(number) => Some(*number),
            Operand::Metric(id) => self.history().metric(id),
        }
    }

    /// Counts the run's actions of these kinds, or all of them if `kinds` is empty.
    fn count_actions(&self, kinds: &[String]) -> usize {
        let is_counted = |kind: &str| kinds.is_empty() || kinds.iter().any(|id| id == kind);
        self.run.actions.iter().filter(|action| is_counted(action.kind)).count()
    }

    /// Returns whether any of the first [`SEEDS`] seeds gives a metric a different value.
    fn varies_with_seed(&self, metric: &str) -> bool {
        let run = self.run;
        let own = self.history().metric(metric);
        let with_seed = |seed| (run.lab.engine.history)(&Run { seed, ..run.clone() });
        (1..=SEEDS).any(|seed| with_seed(seed).metric(metric) != own)
    }

    /// Returns the history, simulating the run on the first call.
    pub(super) fn history(&self) -> &dyn DynHistory {
        &**self.history.get_or_init(|| (self.run.lab.engine.history)(self.run))
    }

    /// Returns the IDs of the invariants that the run violates.
    fn violations(&self) -> impl Iterator<Item = &'static str> {
        let verdicts = self.history().verdicts().iter();
        verdicts.filter(|verdict| verdict.violation.is_some()).map(|verdict| verdict.id)
    }

    fn summary(&self) -> String {
        summary(self.run.lab, self.history(), self.history().end())
    }
}

/// Returns what a lab says about a run as of some time.
pub(super) fn summary(lab: &Lab, history: &dyn DynHistory, at: Micros) -> String {
    let RunSummary { status, violation } = RunSummary::at(lab, history, at);
    status.into_iter().chain(violation).collect::<Vec<_>>().join(" ")
}

impl Condition {
    /// Returns whether a goal may use it. Checking other seeds is too slow for a drag, and a
    /// summary's wording is too easy to change.
    pub fn suits_a_goal(&self) -> bool {
        !self.alternatives.iter().any(|test| matches!(test, Test::Varies(_) | Test::Shows(_)))
    }
}

impl Test {
    fn parse(text: &str) -> Option<Self> {
        if let Some((id, rest)) = text.split_once(" is ") {
            let negated = rest.strip_prefix("not ");
            let value = negated.unwrap_or(rest).to_owned();
            return Some(Self::Fact { id: id.to_owned(), value, is_negated: negated.is_some() });
        }

        let words: Vec<&str> = text.split(' ').collect();
        Some(match words[..] {
            [verb @ ("violates" | "keeps"), ref id @ ..] if id.len() <= 1 => Self::Invariant {
                id: id.first().map(|id| (*id).to_owned()),
                is_violated: verb == "violates",
            },
            ["setting", id, symbol, value] => Self::Setting {
                id: id.to_owned(),
                operator: Operator::parse(symbol)?,
                value: value.to_owned(),
            },
            ["actions", ref kinds @ .., symbol, count] if kinds.len() <= 1 => Self::Actions {
                kinds: kinds.iter().flat_map(|list| list.split(',')).map(str::to_owned).collect(),
                operator: Operator::parse(symbol)?,
                count: count.parse().ok()?,
            },
            [id, "varies"] => Self::Varies(id.to_owned()),
            [id, symbol, other] => Self::Metric {
                id: id.to_owned(),
                operator: Operator::parse(symbol)?,
                // A lesson already loads the JSON parser, but not the standard float parser.
                other: serde_json::from_str::<f64>(other)
                    .map_or(Operand::Metric(other.to_owned()), Operand::Number),
            },
            _ => return None,
        })
    }

    /// Returns a name or a value in it that the lab doesn't have.
    fn unknown_name(&self, lab: &Lab) -> Option<&str> {
        let lacks_metric =
            |id: &&String| lab.engine.all_metrics.iter().all(|metric| metric.id != *id);
        let unknown = match self {
            Self::Metric { id, other: Operand::Metric(other), .. } => {
                [id, other].into_iter().find(lacks_metric)
            }
            Self::Metric { id, .. } | Self::Varies(id) => Some(id).filter(lacks_metric),
            Self::Fact { id, value, .. } => match lab.fact(id) {
                Some(fact) => fact.kind.parse(value).is_none().then_some(value),
                None => Some(id),
            },
            Self::Setting { id, value, .. } => match lab.parameter(id) {
                Some(setting) => setting.parse(value).is_err().then_some(value),
                None => Some(id),
            },
            Self::Actions { kinds, .. } => kinds.iter().find(|kind| lab.action(kind).is_none()),
            Self::Invariant { id, .. } => id
                .as_ref()
                .filter(|id| (lab.engine.properties)().iter().all(|invariant| invariant.id != *id)),
            Self::Shows(_) => None,
        };
        unknown.map(String::as_str)
    }
}

impl TryFrom<String> for Condition {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        // A quoted summary can contain the word "or."
        let alternatives = match text.strip_prefix("shows ") {
            Some("") => None,
            Some(quote) => Some(vec![Test::Shows(quote.to_owned())]),
            None => text.split(" or ").map(Test::parse).collect(),
        };

        match alternatives {
            Some(alternatives) => Ok(Self { text, alternatives }),
            None => Err(format!(
                "`{text}` isn't a condition; write one such as `METRIC > 0`, `FACT is VALUE`, \
                 `setting ID = VALUE`, `actions KIND = 0`, or `violates INVARIANT`"
            )),
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl From<Condition> for String {
    fn from(condition: Condition) -> Self {
        condition.text
    }
}
