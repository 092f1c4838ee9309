//! One request from above to below, while the service fails: each layer repeats what the one below it has
//! tried.

use leptos::prelude::*;

use crate::retry_storm::params;
use hb_kit::controls::drag_handle::FIGURE_WIDTH;
use hb_kit::draw::shape::svg;
use hb_kit::player::playback::Playback;
use hb_sim::prose::format_thousands;

/// A row's height, and that of the blocks in it.
const ROW: f64 = 46.0;
const BLOCK: f64 = 24.0;
/// Where the blocks end; beside them stands how many there are.
const RIGHT: f64 = 278.0;
const LEFT: f64 = 4.0;

/// How many requests there are at the customer and below each layer.
fn rows(tries: u32, layers: u32) -> Vec<u32> {
    (0..=layers).map(|layer| tries.pow(layer)).collect()
}

fn set_to(playback: Playback) -> (u32, u32) {
    (
        playback.value(params::TRIES),
        playback.value(params::LAYERS),
    )
}

/// What comes of one request, in a sentence.
pub fn in_words(playback: Playback) -> String {
    let (tries, layers) = set_to(playback);
    sentence(tries, layers)
}

fn sentence(tries: u32, layers: u32) -> String {
    let all = rows(tries, layers).pop().unwrap_or(1);
    let sum: Vec<String> = (0..layers).map(|_| tries.to_string()).collect();
    match all {
        1 => "There are no retries: a failed request is sent only once.".to_owned(),
        all => format!(
            "While the service is failing, one request reaches it {} times{}.",
            format_thousands(all.into()),
            match layers {
                1 => String::new(),
                _ => format!(": {}", sum.join(" × ")),
            }
        ),
    }
}

/// The figure.
#[component]
pub fn Layers(
    /// The run on the page.
    playback: Playback,
) -> impl IntoView {
    let counts = Memo::new(move |_| {
        let (tries, layers) = set_to(playback);
        rows(tries, layers)
    });
    let size = move || {
        let rows = counts.with(|counts| u32::try_from(counts.len()).unwrap_or(1));
        format!("0 0 {FIGURE_WIDTH} {}", ROW * f64::from(rows))
    };
    view! {
        <figure class="panel">
            <svg translate="no" class="drawing load" role="img" aria-label=move || in_words(playback) viewBox=size>
                {move || counts.with(|counts| (0_u32..).zip(counts).map(|(row, count)| blocks(row, *count, counts.len())).collect_view())}
            </svg>
        </figure>
    }
}

fn blocks(row: u32, count: u32, rows: usize) -> impl IntoView + use<> {
    let top = ROW * f64::from(row);
    let stride = (RIGHT - LEFT) / f64::from(count.max(1));
    let gap = (stride / 4.0).min(3.0);
    let path: String = (0..count)
        .map(|place| {
            let (x, width) = (LEFT + stride * f64::from(place), stride - gap);
            format!("M{x:.2} {:.1}h{width:.2}v{BLOCK}h-{width:.2}z", top + 18.0)
        })
        .collect();
    let last = u32::try_from(rows).unwrap_or(1).saturating_sub(1);
    let is_last = row == last;
    let name = match (row, last) {
        (0, _) => "the user clicks once",
        _ if is_last => "the failing service gets",
        (1, _) => "the app sends",
        _ => "the gateway sends",
    };
    svg! {
        <g class={if is_last { "layer is-last" } else { "layer" }}>
            <text x=LEFT y={top + 13.0}>{name}</text>
            <path d=path />
            <text class="layer-count" x={RIGHT + 8.0} y={top + 35.0}>{format_thousands(count.into())}</text>
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_product_is_told_only_where_there_is_one() {
        assert!(sentence(3, 1).ends_with("reaches it 3 times."));
        assert!(sentence(3, 2).ends_with("reaches it 9 times: 3 × 3."));
    }

    #[test]
    fn each_layer_multiplies_what_comes_from_above() {
        assert_eq!(rows(3, 3), [1, 3, 9, 27]);
        assert_eq!(rows(1, 2), [1, 1, 1]);
    }
}
