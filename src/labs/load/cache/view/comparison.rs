//! Every eviction policy on one long trace, which can be the reader's own file.
//!
//! The work is done in short slices, so the page stays responsive.

use std::sync::Arc;

use futures::future::{AbortHandle, abortable};
use hb_components::dom::browser::{now_ms, read_file_text};
use hb_components::hydrate::hydration::yield_to_browser;
use hb_service_sim::eviction::{Access, KeyCache, Lookahead};
use hb_service_sim::key_trace::{self, Layout};
use hb_service_sim::limits;
use hb_sim::Random;
use hb_sim::prose::format_thousands;
use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::cache::params::{Baseline, Policy};

const MAX_FILE_MB: f64 = 32.0;
const MAX_COLUMNS: usize = 50;
const SLICE_MS: f64 = 12.0;

#[derive(Clone, Copy, Debug)]
pub(super) struct Comparison {
    /// The contents of the reader's file, or why it can't be read.
    file: RwSignal<Option<Result<Arc<str>, String>>>,
    /// Where its keys are.
    layout: RwSignal<Layout>,
    /// The text of the capacity field.
    capacity: RwSignal<String>,
    /// The misses and hit ratio of each policy that has finished.
    results: RwSignal<Vec<(u64, f64)>>,
    status: RwSignal<String>,
    task: RwSignal<Option<AbortHandle>>,
}

impl Comparison {
    pub(super) fn new() -> Self {
        Self {
            file: RwSignal::new(None),
            layout: RwSignal::default(),
            capacity: RwSignal::new("1000".to_owned()),
            results: RwSignal::default(),
            status: RwSignal::default(),
            task: RwSignal::new(None),
        }
    }

    pub(super) fn view(self) -> AnyView {
        Effect::new(move |_| self.start());
        on_cleanup(move || self.stop());
        let open = move |event| {
            if let Some(file) = event_target::<web_sys::HtmlInputElement>(&event)
                .files()
                .and_then(|files| files.get(0))
            {
                spawn_local(async move {
                    let text = read(&file).await;
                    self.layout.set(Layout::default());
                    self.file.set(Some(text));
                });
            }
        };
        let cancel = move |_| {
            self.stop();
            self.status.set("Canceled. Change the cache size to start again.".to_owned());
        };
        let rows = move || {
            let results = self.results.get();
            (0..)
                .zip(Baseline::ALL)
                .map(|(index, policy): (usize, _)| row(policy, results.get(index)))
                .collect::<Vec<_>>()
        };
        view! {
            <div class="panel cache-comparison">
                <div class="cache-inputs needs-wasm">
                    <label>"Your trace (keys or CSV, never uploaded)" <input type="file" data-set="trace-file" on:change=open /></label>
                    {move || self.layout_inputs()}
                    <label>
                        "Cache size"
                        <input type="number" min="1" data-set="trace-capacity" value=self.capacity.get_untracked() on:input=move |event| self.capacity.set(event_target_value(&event)) />
                    </label>
                    <button type="button" disabled=move || self.task.with(Option::is_none) on:click=cancel>"Cancel"</button>
                </div>
                <p role="status">{self.status}</p>
                <table translate="no">
                    <thead><tr><th scope="col">"Policy"</th><th scope="col" colspan="2">"Hit ratio"</th><th scope="col">"Misses"</th></tr></thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        }.into_any()
    }

    /// Renders the choice of a column, if the file has several.
    fn layout_inputs(self) -> Option<AnyView> {
        let text = self.file.get()?.ok()?;
        let row = Some(key_trace::first_row(&text)).filter(|row| row.len() > 1)?;
        let options = row.iter().enumerate().take(MAX_COLUMNS).map(|(index, field)| view! { <option value=index>{format!("{}: {field:.20}", index + 1)}</option> });
        let options = options.collect_view();
        let inputs = view! {
            <label>
                "Key column"
                <select data-set="trace-column" on:change=move |event| self.layout.write().column = event_target_value(&event).parse().ok()>
                    <option value="">"Choose…"</option>{options}
                </select>
            </label>
            <label>"Skip a header row" <input type="checkbox" data-set="trace-header" on:change=move |event| self.layout.write().has_header = event_target_checked(&event) /></label>
        };
        Some(inputs.into_any())
    }

    pub(super) fn summary(self) -> String {
        let results = self.results.get();
        let online = Policy::ALL.into_iter().zip(&results);
        match (
            online.min_by_key(|(_, (misses, _))| *misses),
            results.get(Baseline::Belady as usize),
        ) {
            (Some((policy, (_, best))), Some((_, optimal))) => format!(
                "{} leads with a hit ratio of {:.1}%. The optimum is {:.1}%.",
                policy.label(),
                100.0 * best,
                100.0 * optimal
            ),
            _ => "Which eviction policy comes closest to the optimum?".to_owned(),
        }
    }

    fn stop(self) {
        if let Some(task) = self.task.try_update(Option::take).flatten() {
            task.abort();
        }
    }

    fn start(self) {
        self.stop();
        self.results.set(Vec::new());
        self.status.set("Replaying the trace…".to_owned());
        let (task, handle) =
            abortable(self.run(self.file.get(), self.layout.get(), self.capacity.get()));
        self.task.set(Some(handle));
        spawn_local(async move {
            if let Ok(Ok(status) | Err(status)) = task.await {
                self.status.set(status);
                self.task.set(None);
            }
        });
    }

    /// Fills in the results, and returns a description of the trace.
    async fn run(
        self,
        file: Option<Result<Arc<str>, String>>,
        layout: Layout,
        capacity: String,
    ) -> Result<String, String> {
        let capacity = capacity.parse().ok().filter(|size| (1..=limits::KEYS).contains(size));
        let capacity = capacity.ok_or_else(|| {
            format!("Enter a cache size from 1 to {}.", format_thousands(limits::KEYS as u64))
        })?;
        let (source, keys) = match file {
            Some(text) => (
                "from your file",
                parse(&text?, layout)
                    .await
                    .map_err(|error| format!("Can’t read the trace: {error}."))?,
            ),
            None => ("for 10,000 Zipf-distributed keys", sample().await),
        };
        for policy in Baseline::ALL {
            let misses = misses(policy, capacity, &keys).await;
            self.results
                .update(|results| results.push((misses, 1.0 - misses as f64 / keys.len() as f64)));
        }
        Ok(format!(
            "{} requests {source}, starting with an empty cache. Belady is optimal.",
            format_thousands(keys.len() as u64)
        ))
    }
}

fn row(policy: Baseline, result: Option<&(u64, f64)>) -> AnyView {
    let (misses, percent, ratio) = match result {
        Some(&(misses, ratio)) => {
            (format_thousands(misses), format!("{:.1}%", 100.0 * ratio), ratio)
        }
        None => ("–".to_owned(), "–".to_owned(), 0.0),
    };
    view! { <tr data-policy=policy.id()><th scope="row">{policy.label()}</th><td>{bar(ratio)}</td><td>{percent}</td><td>{misses}</td></tr> }.into_any()
}

/// Draws a hit ratio from 0 to 1.
fn bar(ratio: f64) -> AnyView {
    view! { <div class="cache-bar" style=format!("--ratio:{ratio:.3}")></div> }.into_any()
}

async fn read(file: &web_sys::File) -> Result<Arc<str>, String> {
    if file.size() > MAX_FILE_MB * 1e6 {
        return Err(format!("The file is larger than {MAX_FILE_MB} MB. Use a shorter trace."));
    }
    read_file_text(file)
        .await
        .map(Arc::from)
        .ok_or_else(|| "Can’t read the file. Choose it again.".to_owned())
}

async fn parse(text: &str, layout: Layout) -> Result<Vec<u64>, key_trace::TraceError> {
    let (mut parser, mut result) = (key_trace::Parser::new(layout), Ok(()));
    in_slices(text.lines(), |line| {
        result = result.and_then(|()| parser.push(line));
    })
    .await;
    result.and(parser.finish())
}

async fn sample() -> Vec<u64> {
    let (mut random, mut keys) = (Random::from_seed(1), Vec::new());
    in_slices(0..100_000, |_| {
        keys.push(hb_service_sim::zipf(10_000, 1.0, &mut random));
    })
    .await;
    keys
}

async fn misses(policy: Baseline, capacity: usize, keys: &[u64]) -> u64 {
    let mut misses = 0;
    let count = |access| misses += u64::from(access != Access::Hit);
    if let Some(eviction) = policy.eviction() {
        let mut cache = KeyCache::new(eviction, capacity);
        in_slices(keys.iter().map(|&key| cache.access(key)), count).await;
    } else {
        let mut lookahead = Lookahead::default();
        in_slices(keys.iter(), |&key| lookahead.extend([key])).await;
        in_slices(lookahead.belady(capacity), count).await;
    }
    misses
}

/// Like `for_each`, but yields to the browser every [`SLICE_MS`].
async fn in_slices<T>(items: impl Iterator<Item = T>, mut visit: impl FnMut(T)) {
    let mut deadline = 0.0;
    for (index, item) in items.enumerate() {
        if index.is_multiple_of(1_024) && now_ms() >= deadline {
            yield_to_browser().await;
            deadline = now_ms() + SLICE_MS;
        }
        visit(item);
    }
}
