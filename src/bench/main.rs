//! Simulation benchmarks for native and WebAssembly builds. Run them with `make bench`.
//!
//! The native binary prints one JSON line per case. The WebAssembly build exports `measure`,
//! which `index.html` calls in a real browser. Nothing is asserted.

mod cases;
mod clock;
mod replicate;

#[cfg(not(target_arch = "wasm32"))]
#[expect(clippy::print_stdout, reason = "the results are written to stdout")]
fn main() {
    for case in cases::ALL {
        for size in case.sizes {
            println!("{}", cases::measure(case, *size));
        }
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {}

/// Runs the case and size with the given indices and returns a JSON line, or `None` if either is
/// out of range.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
#[must_use]
pub fn measure(case: usize, size: usize) -> Option<String> {
    let case = cases::ALL.get(case)?;
    Some(cases::measure(case, *case.sizes.get(size)?))
}
