//! The editor's fields for when and where a group meets.

use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use web_sys::HtmlInputElement;

use super::editor::text_field;
use super::state::{OpenPlan, count_past};
use crate::shared::form;
use hb_components::site::clock;
use hb_study::groups::{GroupPlan, Interval, ReaderClock, Schedule, TimeOfDay};
use hb_study::time::{format_iso_day, parse_iso_date};

const IN_THE_PAST: &str = "That puts a meeting in the past. To use it anyway, leave the field.";

/// Puts a field's text in a plan, unless it isn't valid.
type Apply = fn(&mut GroupPlan, &str, &ReaderClock);

/// The group's name, date, time, zone, and note. In a course, the meetings that are past keep their
/// dates.
#[component]
pub fn DateForm(open: OpenPlan) -> impl IntoView {
    let is_course = open.plan.read_untracked().schedule().is_some();
    let has_begun = is_course && count_past(&open.plan.read_untracked()) > 0;
    let (heading, day_label) = match (is_course, has_begun) {
        (false, _) => ("When and where", "Date"),
        (true, false) => ("For every meeting", "Start date"),
        (true, true) => ("For the meetings to come", "Continue from"),
    };
    let start = Memo::new(move |_| open.plan.read().editable_start(&clock::reader_clock()));

    let day = Memo::new(move |_| format_iso_day(start.read().day));
    let day = start_field(open, day_label, "start", "date", day, |plan, text, clock| {
        if let Some(day) = parse_iso_date(text) {
            plan.set_day(day, clock);
        }
    });
    let time =
        Memo::new(move |_| start.read().time.map(|time| time.to_string()).unwrap_or_default());
    let time =
        start_field(open, "Time (optional)", "start-time", "time", time, |plan, text, clock| {
            plan.set_time(TimeOfDay::parse(text), clock);
        });

    let has_zone =
        Memo::new(move |_| start.with(|start| start.time.is_some() || !start.zone.is_empty()));
    let zone = Signal::derive(move || start.read().zone.clone());
    let zones = move || has_zone.get().then(|| untrack(|| zone_field(open, zone)));

    let note = text_field(
        open,
        "Note, such as where to meet",
        "group-note",
        Memo::new(move |_| open.plan.read().note.clone()),
        Callback::new(move |note| open.edit(|plan| plan.note = note)),
    );

    view! {
        <section class="card">
            <h3>{heading}</h3>
            {is_course.then(|| name_field(open))}
            <div class="field-row">{day}{time}</div>
            {is_course.then(|| interval_field(open))}
            {zones}
            {note}
        </section>
    }
}

fn name_field(open: OpenPlan) -> AnyView {
    let name = Memo::new(move |_| open.plan.read().name());
    let rename = Callback::new(move |name| open.edit_schedule(|schedule| schedule.name = name));
    text_field(open, "The group’s name", "group-name", name, rename)
}

fn interval_field(open: OpenPlan) -> AnyView {
    let interval = move || open.plan.read().schedule().map(Schedule::interval).unwrap_or_default();
    let set = Callback::new(move |interval| {
        let clock = clock::reader_clock_untracked();
        open.edit_schedule(|schedule| schedule.set_interval(interval, &clock));
    });
    interval_choices(Signal::derive(interval), set)
}

fn save(open: OpenPlan, apply: Apply, text: &str) {
    open.edit(|plan| apply(plan, text, &clock::reader_clock_untracked()));
}

/// Saves a value that the leader may only be passing through, and returns whether it did.
///
/// A browser reports each value on the way to the one that is being typed. One of those must not put
/// a course's meeting in the past, where the next couldn't reach it, so such a value waits until the
/// leader has finished.
fn save_if_harmless(open: OpenPlan, apply: Apply, text: &str) -> bool {
    let Some(before) = open.plan.try_get_untracked() else { return false };
    let mut after = before.clone();
    apply(&mut after, text, &clock::reader_clock_untracked());

    let is_harmless = before.schedule().is_none() || count_past(&after) <= count_past(&before);
    if is_harmless {
        save(open, apply, text);
    } else {
        open.status.set(IN_THE_PAST.to_owned());
    }
    is_harmless
}

fn zone_field(open: OpenPlan, zone: Signal<String>) -> AnyView {
    let apply: Apply = |plan, zone, clock| plan.set_zone(zone.to_owned(), clock);
    let waiting = StoredValue::new(None::<String>);
    let choose = Callback::new(move |zone: String| {
        waiting.set_value((!save_if_harmless(open, apply, &zone)).then_some(zone));
    });
    let finish = move |_| {
        if let Some(zone) = waiting.try_update_value(Option::take).flatten() {
            save(open, apply, &zone);
        }
    };
    view! { <div on:focusout=finish>{zone_menu(zone, choose)}</div> }.into_any()
}

/// Renders a field for a date or a time, as `kind` says, which is saved as soon as it's complete.
fn start_field(
    open: OpenPlan,
    label: &'static str,
    name: &'static str,
    kind: &'static str,
    value: Memo<String>,
    apply: Apply,
) -> AnyView {
    let input = form::field_showing(value.into());
    let change = move |event| _ = save_if_harmless(open, apply, &event_target_value(&event));
    let finish = move |field: HtmlInputElement| {
        if value.try_get_untracked().is_some_and(|saved| saved != field.value()) {
            save(open, apply, &field.value());
        }
        // A date that was left incomplete would look saved.
        if let Some(saved) = value.try_get_untracked() {
            field.set_value(&saved);
        }
    };
    let on_key = move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            finish(event_target(&event));
        }
    };

    view! {
        <label class="field">
            <span>{label}</span>
            <input
                type=kind
                data-set=name
                node_ref=input
                on:change=change
                on:keydown=on_key
                on:blur=move |event| finish(event_target(&event))
            />
        </label>
    }
    .into_any()
}

/// Renders the choice of how often a group meets.
pub fn interval_choices(selected: Signal<Interval>, select: Callback<Interval>) -> AnyView {
    let options = [
        (Interval::OneWeek, "Week"),
        (Interval::TwoWeeks, "2 weeks"),
        (Interval::FourWeeks, "4 weeks"),
    ];
    form::choices_with("Meet every", options, selected, select)
}

/// Renders the menu of time zones. It has the one that is selected now, whatever that is.
pub fn zone_menu(selected: Signal<String>, select: Callback<String>) -> AnyView {
    let mut zones = clock::time_zones();
    zones.extend(["UTC".to_owned(), selected.get_untracked()]);
    zones.sort();
    zones.dedup();

    let option = |zone: String| {
        let label = if zone.is_empty() { "Each member’s own" } else { &zone }.replace('_', " ");
        (zone, label)
    };
    let menu = form::select("Time zone", zones.into_iter().map(option).collect(), selected, select);
    view! { <div data-part="zone">{menu}</div> }.into_any()
}
