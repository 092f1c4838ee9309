//! The parts that the offers of service labs share.

use hb_sim::{ActionTarget, Offer, ParamKey, Run, offer};

use crate::actions::{SLOW, SLOWDOWN};

/// Like [`offer::standard`], but says how much slower an instance gets.
pub fn standard(run: &Run, selection: ActionTarget) -> Vec<Offer> {
    let mut offers = offer::standard(run, selection);
    if let Some(slow) = offers.iter_mut().find(|offer| offer.id == SLOW.id) {
        slow.label = format!("Make it {SLOWDOWN}× slower");
    }
    offers
}

/// Offers a rerun with a setting at its `other` value or, if it isn't at its `usual` one, back at
/// that. Each value comes with the label of the button that sets it.
pub fn toggle<K: ParamKey>(
    run: &Run,
    key: K,
    usual: (K::Value, &str),
    other: (K::Value, &str),
) -> Offer {
    let (value, label) = if run.config.get(key) == usual.0 { other } else { usual };
    Offer::rerun(key.id, label, run.with(key, value))
}
