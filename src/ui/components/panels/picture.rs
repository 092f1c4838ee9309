//! A picture of the run, to copy or download: its note, its headline, the selected view, and its
//! settings.

use hb_diagram::Element;
use hb_sim::export::file_stem;
use hb_sim::{Control, Run};
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};

use crate::dom::picture::{self, ImageFormat};
use crate::dom::query;
use crate::player::playback::Playback;
use crate::widgets::visualizations::Stage;

/// The status while a picture is made. It also makes a second copy noticeable.
const DRAWING: &str = "Drawing the picture…";
/// Matches the fields, whose values aren't text on the page.
const FIELDS: &str = "input, select, textarea";

/// Makes pictures of the workbench's run.
#[derive(Clone, Copy)]
pub(super) struct RunPicture {
    playback: Playback,
    stage: Stage,
    /// The owner whose context the lab's views need.
    owner: StoredValue<Option<WeakOwner>>,
    status: RwSignal<String>,
}

impl RunPicture {
    pub fn new(playback: Playback, stage: Stage) -> Self {
        let owner = StoredValue::new(Owner::current().map(|owner| owner.downgrade()));
        let status = RwSignal::new(String::new());
        // The status is about a picture with the old note.
        Effect::watch(move || playback.note.track(), move |(), _, _| status.write().clear(), false);
        Self { playback, stage, owner, status }
    }

    /// Renders the button that copies the picture.
    pub fn copy_button(self) -> impl IntoView {
        let copy = move |_| {
            self.status.set(DRAWING.to_owned());
            let copying = picture::copy(move || self.draw());
            spawn_local(async move {
                self.status.try_set(copying.await.to_owned());
            });
        };

        view! {
            <button type="button" data-command="copy-picture" on:click=copy>
                "Copy picture"
            </button>
        }
    }

    /// Renders a button for each file format, and the result of the last copy or download.
    pub fn downloads(self) -> impl IntoView {
        let button = move |format: ImageFormat, label: &'static str| {
            view! {
                <button
                    type="button"
                    data-command=format!("export-{}", format.extension())
                    data-press="once"
                    on:click=move |_| self.save(format)
                >
                    {label}
                </button>
            }
        };

        view! {
            <div class="share-picture">
                <div class="row">
                    {button(ImageFormat::Png, "Save as PNG")}
                    {button(ImageFormat::Svg, "Save as SVG")}
                </div>
                <p role="status">{self.status}</p>
            </div>
        }
    }

    fn save(self, format: ImageFormat) {
        let Some(drawing) = self.draw() else {
            return self.status.set(picture::NOT_DRAWN.to_owned());
        };

        self.status.set(DRAWING.to_owned());
        let stem = file_stem(&self.playback.whole_run_untracked());
        spawn_local(async move {
            self.status.try_set(picture::save(&stem, format, drawing).await);
        });
    }

    /// Lays the picture out off the screen, and traces it. So it's the same in any window and theme.
    fn draw(self) -> Option<Element> {
        let owner = self.owner.try_get_value()??.upgrade()?.child();
        let drawing = owner.with(|| untrack(|| self.trace_sheet()));
        owner.cleanup();
        drawing
    }

    fn trace_sheet(self) -> Option<Element> {
        let playback = self.playback;
        let body = document().body()?;
        let shown = self.stage.selected()?;
        let on_page = |selector| query::all(selector).into_iter().next();
        let headline = on_page(".workbench .lab-outcome")?.text_content();
        // An editor has state of its own, so only the one on the page has the reader's work.
        let editor = match on_page(".workbench .lab-view:not([hidden])") {
            Some(view) if shown.keep_mounted => still_copy(&view),
            _ => None,
        };

        let sheet = view! {
            <div class="lab picture-sheet" data-lab=playback.lab.id inert>
                <p class="picture-note">{playback.note.get()}</p>
                <p class="picture-headline">{headline}</p>
                <div class="lab-stage">{editor.is_none().then(|| shown.draw())}</div>
                <p class="picture-source">{caption(playback)}</p>
            </div>
        };
        let mut sheet = sheet.into_any().build();
        sheet.mount(&body, None);

        if let Some((editor, stage)) = editor.zip(on_page(".picture-sheet > .lab-stage")) {
            let _ = stage.append_child(&editor);
        }
        let drawing = on_page(".picture-sheet").and_then(|sheet| {
            widen_for_tables(&sheet);
            picture::trace(&sheet)
        });
        sheet.unmount();
        drawing
    }
}

/// Makes room for the columns that a table would otherwise scroll to.
fn widen_for_tables(sheet: &web_sys::Element) {
    let tables = query::all_in(sheet, ".table").into_iter();
    if let Some(hidden) = tables.map(|table| table.scroll_width() - table.client_width()).max() {
        let _ = sheet.set_attribute("style", &format!("--extra-width:{hidden}px"));
    }
}

/// Names the lab, the moment that is shown, and the settings.
fn caption(playback: Playback) -> String {
    let lab = playback.lab;
    let is_midway = lab.has_timeline && !playback.shows_result();
    let moment =
        if is_midway { format!(", at {}", playback.at().rounded()) } else { String::new() };

    let mut parts = vec![format!("Happens Before: {}{moment}", lab.title)];
    parts.extend(settings(&playback.spec()));
    parts.join(" · ")
}

/// Lists the lab's main settings, and any others that aren't at their defaults.
fn settings(run: &Run) -> Vec<String> {
    let lab = run.lab;
    let changed = run.settings_changed_from(&Run::defaults(lab));
    let opening_controls = lab.opening_scenario().map_or(&[][..], |scenario| scenario.controls);
    let listed = lab.parameters.iter().filter(|setting| {
        let is_main = lab.key_parameters.contains(&setting.id)
            || opening_controls.contains(&Control::Setting(setting.id));
        changed.contains(setting) || (is_main && lab.is_parameter_active(&run.config, setting))
    });

    let describe = |setting: &'static hb_sim::Parameter| {
        let value = setting.display_in(&run.config, lab.effective_value(&run.config, setting));
        format!("{} {value}", setting.label_in(&run.config)).replace(' ', "\u{a0}")
    };
    listed.map(describe).collect()
}

/// Clones a view, with text in place of its fields, and without what is folded away.
fn still_copy(view: &web_sys::Element) -> Option<web_sys::Element> {
    let copy: web_sys::Element = view.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
    for (field, copied) in query::all_in(view, FIELDS).iter().zip(query::all_in(&copy, FIELDS)) {
        let text = document().create_element("span").ok()?;
        text.set_class_name("picture-field");
        text.set_text_content(field_text(field).as_deref());
        copied.replace_with_with_node_1(&text).ok()?;
    }

    for fold in query::all_in(&copy, "details:not([open])") {
        fold.remove();
    }
    Some(copy)
}

/// Returns what a field shows, if that can be said in text.
fn field_text(field: &web_sys::Element) -> Option<String> {
    if let Some(area) = field.dyn_ref::<HtmlTextAreaElement>() {
        return Some(area.value());
    }
    let Some(input) = field.dyn_ref::<HtmlInputElement>() else {
        return query::all_in(field, "option:checked").first()?.text_content();
    };

    match input.type_().as_str() {
        "checkbox" | "radio" => Some(if input.checked() { "☑" } else { "☐" }.to_owned()),
        "range" | "file" => None,
        _ => Some(input.value()),
    }
}
