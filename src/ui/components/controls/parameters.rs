//! Sliders, switches, and menus generated from a lab's parameter declarations.

use leptos::prelude::*;

use super::drag::{self, Drag};
use super::value_field::ValueField;
use crate::hydrate::control_group::until_hydrated;
use crate::hydrate::hydration_boundary::HydrationBoundary;
use crate::kit::icon::Icon;
use crate::player::figure_config::Figure;
use crate::player::playback::Playback;
use crate::player::start::RunStart;
use crate::reactive::memo::distinct_memo;
use hb_sim::{Choice, Kind, Lab, Parameter, ParameterOverride, Scale, cast, value_entry};

/// The controls of a figure or a lesson's step, shown next to the visualization they affect.
///
/// Its sliders can be moved while the lab loads, and the bootstrap script then applies their
/// values. Its other controls are disabled until they are hydrated.
#[component]
pub fn InlineControls(
    /// The playback state.
    playback: Playback,
    /// The parameter IDs, in display order.
    ids: Vec<String>,
) -> impl IntoView {
    let lab = playback.lab;
    let control = |parameter| view! { <Control playback parameter location=Location::Main /> };
    let controls: Vec<_> = ids.iter().filter_map(|id| lab.parameter(id)).map(control).collect();
    let name = format!("Main controls for {}", lab.title);
    (!controls.is_empty()).then(|| {
        view! {
            <fieldset class="lab-key-controls control-group needs-wasm" aria-label=name>
                {controls}
            </fieldset>
        }
    })
}

/// All of the lab's parameters, in groups that fold.
#[component]
pub fn Parameters(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let lab = playback.lab;
    let groups = group_parameters(lab.parameters.iter())
        .into_iter()
        .enumerate()
        .map(|(index, (name, parameters))| {
            let open = index == 0;
            view! {
                <HydrationBoundary>
                    <Group playback name parameters open />
                </HydrationBoundary>
            }
        })
        .collect_view();

    view! {
        <form
            class="lab-parameters needs-wasm"
            aria-label=format!("Settings for {}", lab.title)
            on:submit=|event| event.prevent_default()
        >
            {groups}
            {lab.uses_seed.then(|| view! { <Seed playback /> })}
        </form>
    }
}

/// A collapsible group of controls. It is hidden while none of them has an effect.
#[component]
fn Group(
    playback: Playback,
    name: Option<&'static str>,
    parameters: Vec<&'static Parameter>,
    open: bool,
) -> impl IntoView {
    let controls = parameters
        .iter()
        .map(|parameter| view! { <Control playback parameter location=Location::AllSettings /> })
        .collect_view();

    let is_unused =
        move || !parameters.iter().any(|parameter| playback.is_parameter_active(parameter));
    let name = name.unwrap_or("General");
    view! {
        <details class="lab-group fold" open=open hidden=is_unused>
            <summary>{name}</summary>
            {controls}
        </details>
    }
}

/// Groups parameters in declaration order.
fn group_parameters(
    parameters: impl Iterator<Item = &'static Parameter>,
) -> Vec<(Option<&'static str>, Vec<&'static Parameter>)> {
    let mut groups: Vec<(Option<&str>, Vec<&Parameter>)> = Vec::new();
    for parameter in parameters {
        match groups.iter_mut().find(|(name, _)| *name == parameter.group) {
            Some((_, members)) => members.push(parameter),
            None => groups.push((parameter.group, vec![parameter])),
        }
    }
    groups
}

/// Where a control is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Location {
    /// Beside the picture. It's hidden while its setting has no effect.
    Main,
    /// Like [`Self::Main`], but it's disabled instead of hidden, so that the controls after it
    /// don't move.
    Reserved,
    /// In the list of all settings.
    AllSettings,
}

impl Location {
    /// Returns the element ID of a parameter's control here.
    pub(crate) fn control_id(self, playback: Playback, parameter: &Parameter) -> String {
        playback.id(parameter.id) + if self == Self::AllSettings { "-setting" } else { "" }
    }
}

/// A labeled slider, switch, or menu, whichever suits a parameter's kind.
#[component]
pub(crate) fn Control(
    playback: Playback,
    parameter: &'static Parameter,
    location: Location,
) -> impl IntoView {
    let start = use_context::<RunStart>();
    // With a memo that notifies only of changes, it does no work while another one is dragged.
    let state = distinct_memo(move || ParameterState::read(playback, start, parameter));

    let id = location.control_id(playback, parameter);
    let figure_override = find_override(playback.lab, parameter);
    let label = figure_override.map_or(parameter.label, |entry| entry.label);
    let input = Input { playback, parameter, state, label, id: id.clone() };
    let caption = if figure_override.is_none() && parameter.label_source.is_some() {
        let name = distinct_memo(move || parameter.label_in(&playback.spec().config));
        (move || name.get()).into_any()
    } else {
        label.into_any()
    };

    let (kind, control) = match parameter.kind {
        Kind::Number { min, max, scale, .. } => {
            let slider =
                SliderScale { min, max, scale, is_zero_unlimited: parameter.is_zero_unlimited };
            ("slider", input.slider(slider, figure_override, location))
        }
        Kind::Switch { .. } => ("switch", input.switch()),
        Kind::Choice { options, .. } => ("choice", input.menu(options)),
    };

    let help = move || {
        let ParameterState { value, earlier, .. } = state.get();
        let option = match parameter.kind {
            Kind::Choice { options, .. } => options.get(cast::<usize>(value)),
            Kind::Number { .. } | Kind::Switch { .. } => None,
        };
        let change = earlier.map(|earlier| {
            let text = match parameter.value_source {
                Some(_) => parameter.display_in(&playback.spec().config, earlier),
                None => parameter.display(earlier),
            };
            format!("Changed from {text}.")
        });
        let sentences = [Some(parameter.help), option.map(|option| option.help), change.as_deref()];
        Vec::from_iter(sentences.into_iter().flatten()).join(" ")
    };

    view! {
        <div
            class=format!("parameter parameter-{kind}")
            data-changed=move || state.get().earlier.is_some()
            hidden=move || !state.get().is_relevant && location != Location::Reserved
        >
            <label for=id.clone()>{caption}</label>
            {control}
            <p class="parameter-help" id=help_id(&id)>
                {help}
            </p>
        </div>
    }
}

fn help_id(control_id: &str) -> String {
    format!("{control_id}-help")
}

/// The state of a parameter in the current run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ParameterState {
    /// The latest value, even if the simulation is behind.
    value: i64,
    /// In the workbench, the value that it has been changed from.
    earlier: Option<i64>,
    /// The limit that other parameters put on this one.
    upper_bound: Option<i64>,
    is_relevant: bool,
}

impl ParameterState {
    fn read(playback: Playback, start: Option<RunStart>, parameter: &Parameter) -> Self {
        Self {
            value: playback.pending_value(parameter).unwrap_or_else(|| playback.value(parameter)),
            earlier: start.and_then(|start| start.earlier_value(parameter)),
            upper_bound: playback.upper_bound(parameter),
            is_relevant: playback.is_parameter_active(parameter),
        }
    }
}

/// A finger can't hit each position of a slider with more steps than this, so it also has buttons.
const FINE_STEP_THRESHOLD: i64 = 7;
/// In an inline figure, the buttons of a slider with more positions than this take coarse steps.
const COARSE_STEP_THRESHOLD: i64 = 50;
/// The number of slider steps in a coarse step.
const COARSE_STEP_SIZE: i64 = 10;

/// Returns the position after a button press. `direction` is 1 to increase and −1 to decrease.
///
/// If `is_coarse` is set, the slider moves to the next multiple of a coarse step, except that
/// reversing direction moves a single step. This lets a user who has just passed a threshold
/// locate it.
fn nudged_position(
    position: i64,
    step: i64,
    direction: i64,
    last_direction: Option<i64>,
    is_coarse: bool,
) -> i64 {
    if !is_coarse || last_direction == Some(-direction) {
        return position.saturating_add(step.saturating_mul(direction));
    }

    let coarse_step = step.saturating_mul(COARSE_STEP_SIZE).max(1);
    let oriented = position.saturating_mul(direction);
    direction * (oriented.div_euclid(coarse_step) + 1).saturating_mul(coarse_step)
}

/// The positions that a slider's thumb can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Positions {
    min: i64,
    max: i64,
    step: i64,
}

/// The mapping between slider positions and parameter values.
#[derive(Clone, Copy, Debug)]
struct SliderScale {
    min: i64,
    max: i64,
    scale: Scale,
    is_zero_unlimited: bool,
}

impl SliderScale {
    /// Returns this scale with a new range, widened if necessary to include `value`.
    fn with_range(self, (min, max): (i64, i64), value: i64) -> Self {
        Self { min: min.min(value), max: max.max(value), ..self }
    }

    fn positions(self) -> Positions {
        let step = match self.scale {
            Scale::Linear { step } => step,
            Scale::Stops(_) => 1,
        };

        // Moving zero to the end frees the first position, and takes one after the last.
        let shift = if self.ends_with_zero() { step } else { 0 };
        Positions { min: self.nearest(self.min) + shift, max: self.nearest(self.max) + shift, step }
    }

    fn ends_with_zero(self) -> bool {
        self.is_zero_unlimited && self.min == 0
    }

    /// Returns the parameter value at a slider position, or the minimum if it has no such stop.
    fn value(self, position: i64) -> i64 {
        match self.scale {
            _ if self.ends_with_zero() && position > self.nearest(self.max) => 0,
            Scale::Linear { .. } => position.clamp(self.min, self.max),
            Scale::Stops(stops) => usize::try_from(position)
                .ok()
                .and_then(|index| stops.get(index).copied())
                .unwrap_or(self.min),
        }
    }

    /// Returns the position of the thumb for `value`.
    fn position(self, value: i64) -> i64 {
        let Positions { min, max, .. } = self.positions();
        if self.is_zero_unlimited && value == 0 { max } else { self.nearest(value).max(min) }
    }

    /// Returns the position of the stop nearest to `value`, with the stops in ascending order.
    fn nearest(self, value: i64) -> i64 {
        match self.scale {
            Scale::Linear { .. } => value,
            Scale::Stops(stops) => {
                let nearest = (0_i64..).zip(stops).min_by_key(|(_, stop)| stop.abs_diff(value));
                nearest.map_or(0, |(position, _)| position)
            }
        }
    }
}

/// Returns the parameter's slider override, if the lab is rendered as an inline figure and declares
/// one.
fn find_override(lab: &'static Lab, parameter: &Parameter) -> Option<&'static ParameterOverride> {
    use_context::<Figure>()?;
    let mut all = lab.inline_overrides.iter();
    all.find(|entry| entry.parameter == parameter.id)
}

/// The part of a [`Control`] that the reader works.
struct Input {
    playback: Playback,
    parameter: &'static Parameter,
    state: Memo<ParameterState>,
    label: &'static str,
    id: String,
}

impl Input {
    /// Renders a slider and its value. A fine one beside a picture also has a button on each side.
    fn slider(
        self,
        slider: SliderScale,
        figure_override: Option<&ParameterOverride>,
        location: Location,
    ) -> AnyView {
        let Self { playback, parameter, state, label, .. } = self;
        let id = self.id.clone();
        let initial = untrack(|| playback.value(parameter));
        let slider =
            figure_override.map_or(slider, |entry| slider.with_range(entry.range, initial));
        let Positions { min: min_position, max: max_position, step } = slider.positions();

        let upper_position = move |state: ParameterState| match state.upper_bound {
            Some(bound) => slider.position(bound).clamp(min_position, max_position),
            None => max_position,
        };
        // A typed or linked value can be between two stops. Only the thumb snaps to one of them.
        let value = move |state: ParameterState| match state.upper_bound {
            Some(bound) if state.value > bound => slider.value(upper_position(state)),
            _ => state.value,
        };

        let drag = Drag::new(playback, parameter);
        let is_pressed = StoredValue::new(false);
        let shown = move || value(state.get());
        let value_text = move || parameter.display(shown());
        let position = move || slider.position(shown()).to_string();
        let on_input = move |event: leptos::ev::Event| {
            let Ok(position) = event_target_value(&event).parse() else {
                return;
            };
            if is_pressed.get_value() {
                drag.move_to(slider.value(position));
            } else {
                drag.set(slider.value(position));
            }
        };

        // A touch that scrolls the page across the slider first changes its value, so save the value to
        // restore it.
        let value_before_touch = StoredValue::new(None::<i64>);
        let on_pointer_down = move |_| {
            is_pressed.set_value(true);
            drag.begin();
            value_before_touch.set_value(Some(state.get_untracked().value));
        };
        let on_pointer_cancel = move |event: leptos::ev::PointerEvent| {
            is_pressed.set_value(false);
            if let Some(original) = value_before_touch.get_value() {
                drag.set(original);
            }
            // The memo never sees a change that is reverted immediately, so reset the input directly.
            event_target::<web_sys::HtmlInputElement>(&event).set_value(&untrack(position));
        };

        // On a phone, one slider pixel spans many steps, so the buttons move by one step. In a figure,
        // they move far enough to have a visible effect.
        let step_count = (max_position - min_position) / step.max(1);
        let is_coarse = figure_override.is_some() && step_count > COARSE_STEP_THRESHOLD;
        let last_direction = StoredValue::new(None::<i64>);
        let nudge = move |name: &'static str, icon: Icon, direction: i64| {
            let on_click = move |_| {
                let current = untrack(|| ParameterState::read(playback, None, parameter));
                let position = slider.position(value(current));
                let position = nudged_position(
                    position,
                    step,
                    direction,
                    last_direction.get_value(),
                    is_coarse,
                );
                last_direction.set_value(Some(direction));
                drag.begin();
                drag.set(slider.value(position.clamp(min_position, upper_position(current))));
            };
            view! {
                <button
                    type="button"
                    class="stepper quiet"
                    data-icon=icon.name()
                    data-nudge=name
                    data-press="repeat"
                    aria-label=format!("{label}: {name}")
                    disabled=disabled(state)
                    on:click=on_click
                ></button>
            }
        };
        let has_buttons = location != Location::AllSettings && step_count > FINE_STEP_THRESHOLD;
        let less_button = has_buttons.then(|| nudge("less", Icon::Minus, -1));
        let more_button = has_buttons.then(|| nudge("more", Icon::Plus, 1));

        let field = self.value_field(slider, drag, Signal::derive(shown));

        let tick = move || {
            let state = state.get();
            let steps = slider.position(state.earlier?) - min_position;
            let length = upper_position(state) - min_position;
            (steps <= length).then(|| format!("--tick:calc({steps}/{})", length.max(1)))
        };

        view! {
            // The slider speaks its own value.
            <output for=id.clone() aria-hidden="true">
                <span>{value_text}</span>
            </output>
            {less_button}
            <input
                type="range"
                aria-describedby=help_id(&id)
                id=id
                data-parameter=parameter.id
                min=min_position.to_string()
                max=move || upper_position(state.get()).to_string()
                step=step.to_string()
                value=untrack(position)
                prop:value=position
                aria-valuetext=value_text
                style=tick
                disabled=move || !state.get().is_relevant
                on:input=on_input
                on:focus=move |_| drag.begin()
                on:pointerdown=on_pointer_down
                on:pointerup=move |_| is_pressed.set_value(false)
                on:pointercancel=on_pointer_cancel
            />
            {more_button}
            {field}
        }
        .into_any()
    }

    /// Renders the field for typing a slider's value, which is now `shown`.
    fn value_field(self, slider: SliderScale, drag: Drag, shown: Signal<i64>) -> AnyView {
        let Self { parameter, state, label, id, .. } = self;
        let text = Signal::derive(move || parameter.display(shown.get()));
        let is_disabled = Signal::derive(disabled(state));
        let apply = Callback::new(move |typed: String| -> Result<(), String> {
            let current = shown.get_untracked();
            let bound = state.get_untracked().upper_bound;
            let max = bound.map_or(slider.max, |bound| bound.min(slider.max));
            let value = value_entry::parse(parameter, &typed, current, (slider.min, max))?;
            if value != current {
                drag.begin();
                drag.set(value);
            }
            Ok(())
        });

        view! { <ValueField slider_id=id label text is_disabled apply /> }.into_any()
    }

    fn switch(self) -> AnyView {
        let Self { playback, parameter, state, id, .. } = self;
        let is_on = move || state.get().value != 0;
        let on_change = move |event: leptos::ev::Event| {
            drag::choose(playback, parameter, i64::from(event_target_checked(&event)));
        };

        view! {
            <input
                type="checkbox"
                role="switch"
                aria-describedby=help_id(&id)
                id=id
                data-parameter=parameter.id
                checked=untrack(is_on)
                prop:checked=is_on
                disabled=disabled(state)
                on:change=on_change
            />
        }
        .into_any()
    }

    /// Renders a menu. Options above the parameter's upper bound are hidden.
    fn menu(self, options: &'static [Choice]) -> AnyView {
        let Self { playback, parameter, state, id, .. } = self;
        let selected = move || cast::<usize>(state.get().value);
        let labels = distinct_memo(move || {
            let config = playback.spec().config;
            Vec::from_iter((0..).zip(options).map(|(value, option)| {
                let label = (playback.lab.option_label)(&config, parameter, option)?;
                Some(parameter.value_name(&config, value).unwrap_or_else(|| label.to_owned()))
            }))
        });

        let items = options
            .iter()
            .enumerate()
            .map(|(index, option)| {
                let is_selected = move || selected() == index;
                let last = move || usize::try_from(state.get().upper_bound?).ok();
                let label = move || labels.read().get(index).cloned().flatten();
                let is_out_of_range = move || {
                    !is_selected() && (label().is_none() || last().is_some_and(|last| index > last))
                };
                view! {
                    <option
                        value=option.id
                        hidden=is_out_of_range
                        disabled=is_out_of_range
                        selected=untrack(is_selected)
                        prop:selected=is_selected
                    >
                        {move || label().unwrap_or_else(|| option.label.to_owned())}
                    </option>
                }
            })
            .collect_view();

        let on_change = move |event: leptos::ev::Event| {
            let option_id = event_target_value(&event);
            let index = options.iter().position(|option| option.id == option_id);
            if let Some(index) = index.and_then(|index| i64::try_from(index).ok()) {
                drag::choose(playback, parameter, index);
            }
        };

        view! {
            <select
                aria-describedby=help_id(&id)
                id=id
                data-parameter=parameter.id
                disabled=disabled(state)
                on:change=on_change
            >
                {items}
            </select>
        }
        .into_any()
    }
}

/// Tracks whether a control can't be used: before it's hydrated, or while its setting has no effect.
fn disabled(state: Memo<ParameterState>) -> impl Fn() -> bool + Copy {
    let is_loading = until_hydrated();
    move || is_loading() || !state.get().is_relevant
}

/// The seed input. A different seed gives a different execution with the same parameters.
#[component]
fn Seed(playback: Playback) -> impl IntoView {
    let id = playback.id("seed");
    let seed = move || playback.seed().to_string();
    let field = NodeRef::<leptos::html::Input>::new();

    let on_change = move |event: leptos::ev::Event| {
        let text = event_target_value(&event);
        if let Ok(new_seed) = text.trim().parse() {
            playback.reseed(new_seed);
        } else {
            playback.reject("The seed must be a non-negative integer, so it wasn’t changed.");
            if let Some(field) = field.get_untracked() {
                field.set_value(&seed());
            }
        }
    };
    let next_seed = move |_| playback.reseed(untrack(|| playback.seed()).wrapping_add(1));

    view! {
        <div class="parameter parameter-seed">
            <label for=id.clone()>"Seed"</label>
            <input
                type="text"
                inputmode="numeric"
                id=id
                node_ref=field
                data-parameter="seed"
                value=untrack(seed)
                prop:value=seed
                on:change=on_change
            />
            <button type="button" data-command="reseed" data-press="repeat" on:click=next_seed>
                "New seed"
            </button>
            <p class="parameter-help">
                "The seed determines every random choice, so the same seed replays the same run."
            </p>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STOPS: SliderScale = SliderScale {
        min: 0,
        max: 1000,
        scale: Scale::Stops(&[0, 10, 100, 1000]),
        is_zero_unlimited: false,
    };

    #[test]
    fn unlimited_comes_after_the_maximum() {
        let values = |slider: SliderScale| {
            let Positions { min, max, step } = slider.positions();
            let positions = (min..=max).filter(|position| position % step == 0);
            Vec::from_iter(positions.map(|position| slider.value(position)))
        };
        let stops = SliderScale { is_zero_unlimited: true, ..STOPS };
        let linear = SliderScale { scale: Scale::Linear { step: 500 }, ..stops };

        assert_eq!(values(stops), [10, 100, 1000, 0]);
        assert_eq!(values(linear), [500, 1000, 0]);
        assert_eq!(values(stops.with_range((10, 100), 0)), [10, 100, 0]);
        assert_eq!(values(stops.with_range((10, 100), 10)), [10, 100]);
        assert_eq!([0, 1, 1000].map(|value| stops.position(value)), [4, 1, 3]);
    }

    #[test]
    fn maps_between_positions_and_nearest_stops() {
        assert_eq!(STOPS.positions(), Positions { min: 0, max: 3, step: 1 });
        assert_eq!(STOPS.value(2), 100);
        assert_eq!(STOPS.position(60), 2);
        assert_eq!(STOPS.position(12), 1);
    }

    #[test]
    fn narrowed_range_includes_current_value() {
        let positions = |value| STOPS.with_range((10, 100), value).positions();

        assert_eq!(positions(10), Positions { min: 1, max: 2, step: 1 });
        assert_eq!(positions(1000), Positions { min: 1, max: 3, step: 1 });
    }

    #[test]
    fn nudges_coarsely_then_finely_on_reversal() {
        let mut position = 0;
        let mut last_direction = None;
        let mut seen = Vec::new();

        for direction in [1, 1, 1, 1, -1, 1, 1, -1, -1] {
            position = nudged_position(position, 1_000, direction, last_direction, true);
            last_direction = Some(direction);
            seen.push(position / 1_000);
        }

        assert_eq!(seen, [10, 20, 30, 40, 39, 40, 50, 49, 40]);
    }

    #[test]
    fn nudges_single_steps_on_short_sliders() {
        assert_eq!(nudged_position(3, 1, 1, Some(1), false), 4);
        assert_eq!(nudged_position(3, 1, -1, Some(-1), false), 2);
    }

    #[test]
    fn out_of_range_position_maps_to_min() {
        assert_eq!(STOPS.value(-1), 0);
        assert_eq!(STOPS.value(99), 0);
    }
}
