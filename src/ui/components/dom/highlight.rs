//! Colors ranges of text with the CSS Custom Highlight API, which leaves the DOM as it is.
//!
//! It uses reflection, because this API is unstable in web-sys. A browser without it shows nothing.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use super::root_flags;

/// Gives `ranges` the style `::highlight(name)`, in place of those that had it.
///
/// While there are any, the root element has the attribute `data-highlights-<name>`. Put the style
/// behind that, since the browser computes it for every element.
pub fn set(name: &str, ranges: &Array) {
    let is_set = register(name, ranges).is_ok();
    root_flags::set(&format!("data-highlights-{name}"), is_set && ranges.length() > 0);
}

/// Removes a highlight from every range.
pub fn clear(name: &str) {
    set(name, &Array::new());
}

fn register(name: &str, ranges: &Array) -> Result<JsValue, JsValue> {
    let constructor: Function = Reflect::get(&js_sys::global(), &"Highlight".into())?.dyn_into()?;
    let highlight = Reflect::construct(&constructor, &Array::new())?;
    let add: Function = Reflect::get(&highlight, &"add".into())?.dyn_into()?;
    for range in ranges.iter() {
        add.call1(&highlight, &range)?;
    }

    let css = Reflect::get(&js_sys::global(), &"CSS".into())?;
    let registry = Reflect::get(&css, &"highlights".into())?;
    let set: Function = Reflect::get(&registry, &"set".into())?.dyn_into()?;
    set.call2(&registry, &name.into(), &highlight)
}
