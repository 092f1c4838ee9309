//! The lab catalog that the book's build queries, adapting `sim` declarations to `book` types.

use super::LABS;
use hb_book::search::{LabText, RunText};
use hb_book::{Catalog, CatalogError, LabFlashcard, LabInfo};
use hb_sim::{Lab, Run, link};

/// The catalog of all labs.
#[derive(Clone, Copy, Debug)]
pub struct Labs;

impl Labs {
    /// Simulates a lab flashcard's run, and returns the result that its options are compared with.
    ///
    /// # Errors
    /// Fails if the run is invalid, or has no such result.
    pub fn answer(lab: &str, card: &LabFlashcard) -> Result<String, CatalogError> {
        let run = decode(lab, &card.run)?;
        run.lab.engine.answer(&run, &card.metric).ok_or_else(|| CatalogError {
            message: format!("the run has no value for `{}`", card.metric),
            help: "name a metric or a fact that the run has".to_owned(),
        })
    }
}

impl Catalog for Labs {
    fn names(&self) -> Vec<String> {
        LABS.iter().map(|lab| lab.id.to_owned()).collect()
    }

    fn lab(&self, name: &str) -> Option<LabInfo> {
        super::lab(name).map(lab_card)
    }

    fn check_run(&self, lab: &str, run: &str) -> Result<(), CatalogError> {
        decode(lab, run).map(|_| ())
    }

    fn check_answer(&self, lab: &str, id: &str, value: &str) -> Result<(), CatalogError> {
        let lab = find(lab)?;
        let is_metric = lab.engine.all_metrics.iter().any(|metric| metric.id == id);

        let help = match lab.fact(id) {
            Some(fact) if fact.kind.parse(value).is_some() => return Ok(()),
            Some(fact) => format!("write {}", fact.kind),
            None if !is_metric => "name one of the lab's metrics or facts".to_owned(),
            None if value.parse::<i64>().is_ok() => return Ok(()),
            None => "write an integer".to_owned(),
        };
        Err(CatalogError { message: format!("`{id}` can't be `{value}`"), help })
    }

    fn metric(&self, lab: &str, run: &str, metric: &str) -> Result<i64, CatalogError> {
        let run = decode(lab, run)?;
        run.lab.engine.metric(&run, metric).ok_or_else(|| CatalogError {
            message: format!("the run has no metric {metric:?}"),
            help: format!("the lab's metrics are: {}", lab_card(run.lab).metrics.join(", ")),
        })
    }
}

/// Returns a lab's searchable text: its description and its scenarios.
#[must_use]
pub fn search_entry(lab: &str) -> Option<LabText> {
    let lab = super::lab(lab)?;
    let text = lab.about.to_owned();
    Some(LabText { title: lab.title.to_owned(), text, runs: searchable_runs(lab) })
}

/// Returns a lab's searchable runs: its symptoms, then the remaining scenarios.
fn searchable_runs(lab: &Lab) -> Vec<RunText> {
    let scenarios = lab.scenarios.iter().map(|scenario| RunText {
        params: format!("scenario={}", scenario.id),
        title: scenario.name.to_owned(),
        text: scenario.prompt.to_owned(),
    });
    let mut remaining: Vec<RunText> = scenarios.collect();

    let mut runs = Vec::new();
    for symptom in lab.symptoms {
        let mut text = symptom.observation.to_owned();
        // Merge a scenario into the symptom with the same run, so that either text finds one
        // result.
        if let Some(index) = remaining.iter().position(|run| run.params == symptom.run) {
            let scenario = remaining.remove(index);
            text += &format!("\n{}.\n{}", scenario.title, scenario.text);
        }
        runs.push(RunText { params: symptom.run.to_owned(), title: symptom.name.to_owned(), text });
    }

    runs.extend(remaining);
    runs
}

/// Lists the scenarios, link keys, and metrics that the book's content may refer to.
fn lab_card(lab: &'static Lab) -> LabInfo {
    let input = lab.validate_input.map(|_| "input");
    let builtin_keys = ["v", "seed", "do", "at"].into_iter().chain(input).map(str::to_owned);
    let parameters = lab.parameters.iter().map(|parameter| parameter.id.to_owned());
    LabInfo {
        scenarios: lab.scenarios.iter().map(|scenario| scenario.id.to_owned()).collect(),
        keys: parameters.chain(builtin_keys).collect(),
        metrics: lab.metrics.iter().map(|metric| metric.id.to_owned()).collect(),
    }
}

fn find(lab: &str) -> Result<&'static Lab, CatalogError> {
    super::lab(lab).ok_or_else(|| CatalogError {
        message: format!("there is no lab {lab:?}"),
        help: "name one of the labs".to_owned(),
    })
}

/// Decodes a run from the book's content. It must be valid as written, so any notice is an error.
fn decode(lab: &str, run: &str) -> Result<Run, CatalogError> {
    let lab = find(lab)?;

    let decoded = link::decode(lab, run);
    match decoded.notices.first() {
        None => Ok(decoded.run),
        Some(notice) => Err(CatalogError {
            message: notice.to_string(),
            help: "fix the run so that the lab accepts it unchanged".to_owned(),
        }),
    }
}
