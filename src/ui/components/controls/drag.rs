//! Groups a control's changes into steps to undo.

use hb_sim::Parameter;
use leptos::prelude::*;

use crate::player::pending::Request;
use crate::player::playback::Playback;

/// Sets a parameter from a control.
#[derive(Clone, Copy)]
pub(super) struct Drag {
    playback: Playback,
    parameter: &'static Parameter,
    /// Whether this drag has set a value. The rest are then part of the same step to undo.
    has_moved: StoredValue<bool>,
}

/// Sets a parameter as a step of its own, from a switch or a menu.
pub(super) fn choose(playback: Playback, parameter: &'static Parameter, value: i64) {
    playback.request(Request { parameter, value, continues: false, follows_pointer: false });
}

impl Drag {
    pub fn new(playback: Playback, parameter: &'static Parameter) -> Self {
        Self { playback, parameter, has_moved: StoredValue::new(false) }
    }

    /// Makes the next value a new step to undo.
    pub fn begin(self) {
        self.has_moved.set_value(false);
    }

    /// Sets a value that came from a key, a button, or a field.
    pub fn set(self, value: i64) {
        self.request(value, false);
    }

    /// Sets the value under the pointer.
    pub fn move_to(self, value: i64) {
        self.request(value, true);
    }

    fn request(self, value: i64, follows_pointer: bool) {
        let continues = self.has_moved.get_value();
        self.has_moved.set_value(true);
        self.playback.request(Request {
            parameter: self.parameter,
            value,
            continues,
            follows_pointer,
        });
    }
}
