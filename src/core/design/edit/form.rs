//! A visitor that either lists settings or changes one, so that each is declared only once.

use std::{cmp::Ordering, mem::discriminant, ops::RangeInclusive};

use hb_service_sim::Distribution;
use hb_theory::Micros;

use super::{Control, Selection, Setting, SettingId};
use crate::text::grouped;

/// The shortest nonzero duration that a setting offers, in microseconds.
const MIN_DURATION_MICROS: u64 = 100;
/// The ratio of the 99th percentile to the median in a new log-normal distribution.
const LONG_TAIL_RATIO: u64 = 10;

/// Where a setting appears.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Level {
    /// At the top of its panel.
    #[default]
    Main,
    /// Behind a disclosure.
    More,
    /// With the other settings that only the sandbox can change.
    Physics,
}

/// A number that the reader picks from a list of round values.
pub(super) trait Quantity: Copy + PartialOrd {
    /// Returns the values to offer, in any order.
    fn round_values() -> impl Iterator<Item = Self>;

    /// Formats the value for a control.
    fn label(self) -> String;
}

/// Returns zero and the integers among `tenths / 10 × 10ⁿ`, for each n below 10.
fn series(tenths: &'static [u64]) -> impl Iterator<Item = u64> {
    (0..10)
        .flat_map(move |power| tenths.iter().map(move |base| base * 10_u64.pow(power)))
        .filter(|value| value % 10 == 0)
        .map(|value| value / 10)
        .chain([0])
}

macro_rules! integer_quantities {
    ($($type:ty),*) => {$(
        impl Quantity for $type {
            fn round_values() -> impl Iterator<Item = Self> {
                let values = series(&[10, 15, 20, 30, 40, 50, 60, 80]).chain([12, 16, 32, 64]);
                values.filter_map(|value| value.try_into().ok())
            }

            fn label(self) -> String {
                grouped(self as u64)
            }
        }
    )*};
}
integer_quantities!(u8, u32, usize);

impl Quantity for Micros {
    fn round_values() -> impl Iterator<Item = Self> {
        series(&[10, 15, 20, 30, 50])
            .filter(|micros| !(1..MIN_DURATION_MICROS).contains(micros))
            .map(Self)
            .chain([Self::from_secs(60)])
    }

    fn label(self) -> String {
        self.to_string()
    }
}

impl Quantity for f64 {
    fn round_values() -> impl Iterator<Item = Self> {
        series(&[10, 12, 15, 20, 30, 50, 80]).map(|tenths| tenths as Self / 10.0)
    }

    fn label(self) -> String {
        // Only whole numbers get thousands separators.
        let text = self.to_string();
        text.parse().map_or(text, grouped)
    }
}

/// A visitor that collects settings or, if it has a `change`, applies that instead.
///
/// Each method declares one setting. Those that return a `bool` report whether it changed. IDs
/// must be unique within a form.
#[derive(Default)]
pub(super) struct Form<'a> {
    /// What the settings belong to.
    pub target: Selection,
    /// The setting to change, and its new value.
    pub change: Option<(&'a SettingId, &'a str)>,
    /// The level of the settings that follow.
    pub level: Level,
    /// The settings so far, unless there is a `change`.
    pub settings: Vec<Setting>,
}

impl Form<'_> {
    /// Declares a setting, and returns whether it changed. `options` includes the current value.
    fn field<T: PartialEq>(
        &mut self,
        control: Control,
        id: SettingId,
        help: &'static str,
        value: &mut T,
        options: Vec<T>,
        name: &dyn Fn(&T) -> String,
    ) -> bool {
        let Some((setting, chosen)) = self.change else {
            self.settings.push(Setting {
                id,
                help,
                control,
                value: name(value),
                options: options.iter().map(name).collect(),
                target: self.target.clone(),
                level: self.level,
            });
            return false;
        };

        if *setting != id {
            return false;
        }
        let Some(option) =
            options.into_iter().find(|option| option != value && name(option) == chosen)
        else {
            return false;
        };

        *value = option;
        true
    }

    /// Declares a setting with ordered options, to which it adds the current value.
    fn scale<T: Copy + PartialOrd>(
        &mut self,
        control: Control,
        id: SettingId,
        help: &'static str,
        value: &mut T,
        mut options: Vec<T>,
        name: &dyn Fn(&T) -> String,
    ) -> bool {
        options.push(*value);
        options.sort_by(|a, b| a.partial_cmp(b).unwrap_or(Ordering::Equal));
        options.dedup();
        self.field(control, id, help, value, options, name)
    }

    /// Declares a choice among unordered options, to which it adds the current value.
    pub fn menu<T: Clone + PartialEq>(
        &mut self,
        id: SettingId,
        help: &'static str,
        value: &mut T,
        mut options: Vec<T>,
        name: &dyn Fn(&T) -> String,
    ) -> bool {
        if !options.contains(value) {
            options.push(value.clone());
        }
        self.field(Control::Menu, id, help, value, options, name)
    }

    /// Declares a choice among an enum's variants. The current variant keeps its fields.
    pub fn variant<T: Clone>(
        &mut self,
        id: SettingId,
        help: &'static str,
        value: &mut T,
        variants: &[(T, &str)],
    ) {
        let mut index =
            variants.iter().position(|(variant, _)| discriminant(variant) == discriminant(value));
        let options = (0..variants.len()).map(Some).collect();
        // An imported design can use a variant that the menu doesn't offer.
        let name = |index: &Option<usize>| {
            index.map_or("As imported", |index| variants[index].1).to_owned()
        };

        let changed = self.menu(id, help, &mut index, options, &name);
        if changed && let Some(index) = index {
            value.clone_from(&variants[index].0);
        }
    }

    /// Declares a setting that is either on or off.
    pub fn switch(&mut self, id: SettingId, help: &'static str, value: &mut bool) -> bool {
        let name = |&on: &bool| if on { Setting::ON } else { Setting::OFF }.to_owned();
        self.field(Control::Switch, id, help, value, vec![false, true], &name)
    }

    /// Declares a switch for a feature, and returns the feature's settings while it's on.
    pub fn feature<'v, T>(
        &mut self,
        id: SettingId,
        help: &'static str,
        value: &'v mut Option<T>,
        initial: T,
    ) -> Option<&'v mut T> {
        let mut is_on = value.is_some();
        let changed = self.switch(id, help, &mut is_on);
        if changed {
            *value = is_on.then_some(initial);
        }
        value.as_mut()
    }

    /// Declares a small number that changes one at a time.
    pub fn count(
        &mut self,
        id: SettingId,
        help: &'static str,
        value: &mut usize,
        range: RangeInclusive<usize>,
    ) -> bool {
        self.scale(Control::Stepper, id, help, value, range.collect(), &|count| count.label())
    }

    /// Declares a number whose options are the round values in `range`.
    pub fn number<T: Quantity>(
        &mut self,
        id: SettingId,
        help: &'static str,
        value: &mut T,
        range: RangeInclusive<T>,
    ) -> bool {
        let options = T::round_values().filter(|number| range.contains(number)).collect();
        self.scale(Control::Scale, id, help, value, options, &|number| number.label())
    }

    /// Declares a number that can be off.
    pub fn optional<T: Quantity>(
        &mut self,
        id: SettingId,
        help: &'static str,
        value: &mut Option<T>,
        range: RangeInclusive<T>,
    ) -> bool {
        let options =
            T::round_values().filter(|number| range.contains(number)).map(Some).chain([None]);
        let name = |number: &Option<T>| number.map_or_else(|| Setting::OFF.to_owned(), T::label);
        self.scale(Control::Scale, id, help, value, options.collect(), &name)
    }

    /// Declares a fraction from 0 to 1, which is shown as a percentage.
    pub fn percent(&mut self, id: SettingId, help: &'static str, value: &mut f64) {
        let options = vec![0.0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5, 0.8, 1.0];
        // Round to six decimal places to hide floating-point error.
        let name = |fraction: &f64| format!("{}%", (fraction * 1e8).round() / 1e6);
        self.scale(Control::Scale, id, help, value, options, &name);
    }

    /// Declares a distribution's typical value and its shape, each of which preserves the other.
    pub fn time(&mut self, id: SettingId, help: &'static str, value: &mut Distribution) {
        let mut time = typical(*value);
        let changed =
            self.number(id.clone(), help, &mut time, Micros::ZERO..=Micros::from_secs(10));
        if changed {
            *value = rescale(*value, time);
        }

        if time > Micros::ZERO {
            let p99 = Micros(time.0.saturating_mul(LONG_TAIL_RATIO));
            let shapes = [
                (Distribution::Constant(time), "Constant"),
                (Distribution::Exponential(time), "Exponential"),
                (Distribution::LogNormal { median: time, p99 }, "Log-normal"),
            ];
            self.variant(
                SettingId::Distribution(Box::new(id)),
                "More variation means a longer tail.",
                value,
                &shapes,
            );
        }
    }
}

/// Returns a distribution's mean, median, or usual value, whichever defines it.
pub(super) fn typical(distribution: Distribution) -> Micros {
    use Distribution::{Bimodal, Constant, Exponential, LogNormal, Normal, Uniform};
    match distribution {
        Constant(time)
        | Exponential(time)
        | Normal { mean: time, .. }
        | LogNormal { median: time, .. }
        | Bimodal { fast: time, .. } => time,
        Uniform { min, max } => Micros(min.0.midpoint(max.0)),
    }
}

/// Changes a distribution's typical value, and keeps its shape unless either value is zero.
fn rescale(distribution: Distribution, to: Micros) -> Distribution {
    use Distribution::{Bimodal, Constant, Exponential, LogNormal, Normal, Uniform};

    let from = typical(distribution);
    if from.min(to) == Micros::ZERO {
        return Constant(to);
    }

    let scale = |time: Micros| Micros(time.0.saturating_mul(to.0) / from.0).min(Micros::LATEST);
    match distribution {
        Constant(_) => Constant(to),
        Exponential(_) => Exponential(to),
        Uniform { min, .. } => Uniform { min: scale(min), max: to.plus(to).minus(scale(min)) },
        Normal { deviation, .. } => Normal { mean: to, deviation: scale(deviation) },
        LogNormal { p99, .. } => LogNormal { median: to, p99: scale(p99) },
        Bimodal { slow, slow_share, .. } => Bimodal { fast: to, slow: scale(slow), slow_share },
    }
}
