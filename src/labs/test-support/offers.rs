//! Takes a lab's offers as a reader would.

use hb_sim::offer::Effect;
use hb_sim::{ActionTarget, Micros, Offer, Run};

/// Returns what a selection offers at the run's cursor.
pub fn offers_at(run: &Run, selection: ActionTarget) -> Vec<Offer> {
    (run.lab.engine.history)(run).offers(run, run.cursor, selection)
}

/// Returns the labels of [`offers_at`].
pub fn labels(run: &Run, selection: ActionTarget) -> Vec<String> {
    offers_at(run, selection).into_iter().map(|offer| offer.label).collect()
}

/// Takes the offer with this label at the run's cursor, and returns the new run, at its end.
///
/// # Panics
/// Panics if there is no such offer, or if it's refused.
pub fn accept(run: &Run, selection: ActionTarget, label: &str) -> Run {
    let history = (run.lab.engine.history)(run);
    let at = run.cursor.min(history.end());
    let mut offers = history.offers(run, at, selection);
    offers.retain(|offer| offer.label == label && !matches!(offer.effect, Effect::Refuse(_)));
    assert_eq!(offers.len(), 1, "“{label}” isn't available in {:?}", labels(run, selection));

    let mut changed = match &offers[0].effect {
        Effect::Rerun(other) | Effect::Continue(other) | Effect::Show(other) => {
            other.as_ref().clone()
        }
        Effect::Act { .. } | Effect::Refuse(_) => run.clone(),
    };
    if let Some(action) = offers[0].action(at.next()) {
        changed.add_action(action);
    }
    Run { cursor: Micros::END, ..changed }
}
