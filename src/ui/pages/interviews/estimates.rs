//! The key estimates, and the interviewer's response to each.

use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::{Mock, inline};
use crate::shared::form;
use hb_book::{Estimate, Markup};
use hb_components::dom::{focus, scroll};
use hb_study::interviews::{EstimateError, Flag, List, Note, Verdict, judge_estimate, units};

/// The longest amount that can be typed, in characters.
const MAX_AMOUNT_LEN: usize = 30;

fn all(mock: Mock) -> Vec<Estimate> {
    mock.content.read_value().script.estimates.clone()
}

fn amount(mock: Mock, estimate: &Estimate) -> String {
    mock.note(&Note::Amount(estimate.id.clone()))
}

fn unit(mock: Mock, estimate: &Estimate) -> String {
    mock.note(&Note::Unit(estimate.id.clone()))
}

fn judge(mock: Mock, estimate: &Estimate) -> Result<Verdict, EstimateError> {
    judge_estimate(estimate, &amount(mock, estimate), &unit(mock, estimate))
}

/// Returns what the reader is told about an estimate. While a partner interviews them, that is no
/// verdict, because a challenge gives away the working and its facts.
fn shown_verdict(mock: Mock, estimate: &Estimate) -> Result<Option<Verdict>, EstimateError> {
    let is_held_back = mock.is(Flag::Partner) && !mock.is(Flag::Finished);
    judge(mock, estimate).map(|verdict| (!is_held_back).then_some(verdict))
}

fn is_submitted(mock: Mock, estimate: &Estimate) -> bool {
    mock.has(List::Submitted, &estimate.id)
}

fn submit(mock: Mock, estimate: &Estimate) {
    mock.toggle(List::Submitted, &estimate.id, true);
    if matches!(shown_verdict(mock, estimate), Ok(Some(Verdict::TooHigh | Verdict::TooLow))) {
        mock.toggle(List::Challenged, &estimate.id, true);
    }
}

/// Submits every estimate that was typed but not submitted. Returns whether the interviewer has
/// something to say about one, and if so, moves the focus to it.
pub fn submit_remaining(mock: Mock) -> bool {
    let is_pending = |estimate: &Estimate| {
        !is_submitted(mock, estimate) && !amount(mock, estimate).trim().is_empty()
    };
    let pending: Vec<_> = all(mock).into_iter().filter(is_pending).collect();
    pending.iter().for_each(|estimate| submit(mock, estimate));

    let is_accepted = |estimate: &Estimate| {
        matches!(shown_verdict(mock, estimate), Ok(None | Some(Verdict::Sensible)))
    };
    let questioned = pending.iter().find(|estimate| !is_accepted(estimate));
    if let Some(Estimate { id, .. }) = questioned {
        scroll::to_id(&format!("estimate-{id}"));
        focus::move_to_selector(&format!("#estimate-{id} input"));
    }
    questioned.is_some()
}

/// Renders a form for each estimate.
pub fn forms(mock: Mock) -> AnyView {
    all(mock).into_iter().map(|estimate| one_form(mock, estimate)).collect_view().into_any()
}

fn one_form(mock: Mock, estimate: Estimate) -> AnyView {
    let form_id = format!("estimate-{}", estimate.id);
    let prompt = inline(&estimate.prompt);
    let units = units(estimate.measure);
    let estimate = StoredValue::new(estimate);
    let id = move || estimate.read_value().id.clone();

    let edit = move |field: Note, text: String| {
        mock.set_note(&field, &text);
        mock.toggle(List::Submitted, &id(), false);
    };
    let amount = Memo::new(move |_| amount(mock, &estimate.read_value()));
    let on_input = move |event| edit(Note::Amount(id()), event_target_value(&event));
    let on_submit = move |event: SubmitEvent| {
        event.prevent_default();
        submit(mock, &estimate.read_value());
    };

    let unit_menu = (!units.is_empty()).then(|| {
        let options =
            [("", "Choose…")].into_iter().chain(units.iter().map(|unit| (unit.id, unit.label)));
        let options = options.map(|(id, label)| (id.to_owned(), label.to_owned())).collect();
        let selected = Memo::new(move |_| unit(mock, &estimate.read_value()));
        let select = Callback::new(move |unit| edit(Note::Unit(id()), unit));
        form::select("Unit", options, selected.into(), select)
    });

    let outcome = Memo::new(move |_| {
        let estimate = estimate.read_value();
        is_submitted(mock, &estimate).then(|| shown_verdict(mock, &estimate))
    });
    let reply = move || outcome.get().map(|outcome| response(&estimate.read_value(), outcome));

    view! {
        <form class="mock-estimate" id=form_id on:submit=on_submit>
            <fieldset>
                <legend>{prompt}</legend>
                <div class="field-row">
                    <label class="field">
                        <span>"Number"</span>
                        <input
                            type="text"
                            autocomplete="off"
                            maxlength=MAX_AMOUNT_LEN
                            prop:value=amount
                            on:input=on_input
                        />
                    </label>
                    {unit_menu}
                    <button type="submit">"Answer"</button>
                </div>
            </fieldset>
            <div role="status">{reply}</div>
        </form>
    }
    .into_any()
}

/// Renders what the interviewer says about a submitted estimate.
fn response(estimate: &Estimate, outcome: Result<Option<Verdict>, EstimateError>) -> AnyView {
    let challenge = |direction: &'static str| {
        view! {
            <p class="interviewer is-challenge">
                <strong>"That seems more than 10 times too "{direction}"."</strong>
                " Here’s how I get there: "
                {inline(&estimate.working)}
            </p>
        }
        .into_any()
    };

    match outcome {
        Ok(None) => view! { <p class="muted">"Saved. Tell your partner."</p> }.into_any(),
        Ok(Some(Verdict::Sensible)) => {
            view! { <p class="interviewer">"That’s close enough to design with."</p> }.into_any()
        }
        Ok(Some(Verdict::TooHigh)) => challenge("high"),
        Ok(Some(Verdict::TooLow)) => challenge("low"),
        Err(error) => view! { <p class="mock-error">{error.to_string()}</p> }.into_any(),
    }
}

/// Returns the ID of each estimate that could be checked, and whether it was close enough. One that
/// was corrected after the interviewer showed the working was not.
pub fn outcomes(mock: Mock) -> Vec<(String, bool)> {
    let outcome = |estimate: Estimate| {
        if mock.has(List::Challenged, &estimate.id) {
            return Some((estimate.id, false));
        }

        let is_close = judge(mock, &estimate).ok()? == Verdict::Sensible;
        Some((estimate.id, is_close))
    };
    all(mock).into_iter().filter_map(outcome).collect()
}

/// Says why an estimate doesn't count as close enough.
pub fn shortfall(mock: Mock, estimate: &Estimate) -> &'static str {
    if mock.has(List::Challenged, &estimate.id) || judge(mock, estimate).is_ok() {
        "Too far off"
    } else if amount(mock, estimate).trim().is_empty() {
        "Skipped"
    } else {
        "Couldn’t be checked"
    }
}

/// Returns each question that the reader answered, with their number, its unit, and a verdict.
pub fn answers(mock: Mock) -> Vec<(Markup, String)> {
    let answer = |estimate: &Estimate| {
        let amount = Some(amount(mock, estimate)).filter(|text| !text.trim().is_empty())?;
        let chosen = unit(mock, estimate);
        let unit = units(estimate.measure).iter().find(|unit| unit.id == chosen);
        let unit = unit.map(|unit| format!(" {}", unit.label)).unwrap_or_default();
        let remark = match shown_verdict(mock, estimate) {
            Ok(None) => "",
            Ok(Some(Verdict::TooHigh)) => " (more than 10 times too high)",
            Ok(Some(Verdict::TooLow)) => " (more than 10 times too low)",
            Ok(Some(Verdict::Sensible)) => " (close enough to design with)",
            Err(_) => " (couldn’t be checked)",
        };
        Some((estimate.prompt.clone(), format!("{amount}{unit}{remark}")))
    };
    all(mock).iter().filter_map(answer).collect()
}
