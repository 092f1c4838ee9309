//! The places of labs in a page, and the program that takes them over.
//!
//! The host has drawn each lab in its first state, as part of the text. What moves it is a
//! program of its own: it is loaded when a reader begins to scroll a page that has a lab, follows a
//! link to a run or answers a prediction, and fetches the part with a lab when they come near that. The
//! two programs share no memory; they talk by events on the element in question, and by its attributes.

use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos_router::hooks::use_location;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::edition::{Missing, why_missing};
use super::{browser, lab_wait, near, run_address};

/// The name of the `<meta>` in which a page says where the program's script is.
pub const LABS: &str = "labs";
/// The name of the `<meta>` with the script's hash.
pub const LABS_INTEGRITY: &str = "labs-integrity";
/// The name of the `<meta>` with the hash of the program itself, whose file has the script's name.
pub const LABS_PROGRAM: &str = "labs-program";
/// The property of the script's element in which the script finds the program on its way.
pub const COMING: &str = "program";

/// Attribute: the lab's name.
pub const LAB: &str = "data-lab";
/// Attribute: the run it opens with.
pub const OPENS: &str = "data-opens";
/// Attribute: what a figure shows of the lab, as JSON ([`super::figure::Figure`]); none where the lab
/// stands there as a whole.
pub const FIGURE: &str = "data-figure";
/// Attribute: the run that a link asks for, with the lab's name.
pub const ASKED: &str = "data-asked";
/// Attribute: the number of a run that a prediction is about.
pub const PROBE: &str = "data-probe";
/// Attribute: the engine's answer; empty if the run has no such number, none if the lab did not come.
pub const ANSWER: &str = "data-answer";
/// Attribute: the lab stands alone, in a page without the page's program.
pub const ALONE: &str = "data-alone";
/// Attribute: somebody is near. If that is so when the labs' script runs, it fetches the lab's part beside the
/// program.
pub const WANTED: &str = "data-wanted";
/// Attribute: the lab has been taken over.
pub const READY: &str = "data-ready";

/// The events that the page sends, and the labs' program hears.
pub mod heard {
    /// Take this place over.
    pub const OPEN: &str = "lab-open";
    /// The place goes.
    pub const CLOSE: &str = "lab-close";
    /// Show the run that the place's `data-asked` names.
    pub const SHOW: &str = "lab-show";
    /// Run what this element's attributes name, and write down the number.
    pub const PROBE: &str = "lab-probe";
}

/// What the labs' program sends when it listens.
const STARTED: &str = "labs-started";
/// What it sends to an element when it has run what that names, or cannot.
const ANSWERED: &str = "lab-answered";
/// What the page hears when the program could not be started; the prerenderer writes it into the
/// program's script.
pub const FAILED: &str = "labs-failed";

/// How far outside of the window a lab is taken over: half a window's height, for who scrolls. Who only looks at
/// a chapter's beginning needs no lab.
const NEAR: &str = "50% 0px";

/// How far the labs' program is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    /// Nobody has wanted it yet.
    NotAsked,
    /// It has been asked for.
    Coming,
    /// It listens.
    Here,
    /// It did not come.
    Failed(Missing),
}

/// The labs' program as the page sees it: one for the whole app, in its context.
#[derive(Clone, Copy, Debug)]
pub struct LabsProgram(RwSignal<Program>);

impl Default for LabsProgram {
    fn default() -> Self {
        Self::new()
    }
}

impl LabsProgram {
    /// Not asked for yet.
    #[must_use]
    pub fn new() -> Self {
        Self(RwSignal::new(Program::NotAsked))
    }

    /// How far it is.
    #[must_use]
    pub fn get(self) -> Program {
        self.0.get()
    }

    /// Asks for it, unless that has been done.
    pub fn ask(self) {
        let before = self.0.get_untracked();
        if matches!(before, Program::Coming | Program::Here) {
            return;
        }
        self.0.set(Program::Coming);
        let started = Closure::once_into_js(move || self.0.set(Program::Here));
        listen_once(&document(), STARTED, &started);
        let failed = Closure::once_into_js(move || self.fail());
        listen_once(&document(), FAILED, &failed);
        // A script that failed is asked for under another address: some browsers remember failures.
        let again = if matches!(before, Program::Failed(_)) {
            "?again"
        } else {
            ""
        };
        if load(again).is_none() {
            self.fail();
        }
    }

    /// Does what helps when it did not come.
    pub fn mend(self) {
        match self.0.get_untracked() {
            Program::Failed(Missing::OtherEdition) => browser::reload(),
            _ => self.ask(),
        }
    }

    /// Finds out why it did not come, and says so.
    fn fail(self) {
        spawn_local(async move { self.0.set(Program::Failed(why_missing().await)) });
    }
}

/// Puts the program's script into the page. None where the page names none.
fn load(again: &str) -> Option<()> {
    let source = browser::meta(LABS)?;
    let script = document().create_element("script").ok()?;
    script
        .set_attribute("src", &format!("{source}{again}"))
        .ok()?;
    script
        .set_attribute("integrity", &browser::meta(LABS_INTEGRITY)?)
        .ok()?;
    fetch_beside(&script, &source)?;
    let failed = Closure::once_into_js(|| send(FAILED, &document()));
    script
        .add_event_listener_with_callback("error", failed.unchecked_ref())
        .ok()?;
    document().body()?.append_child(&script).ok()?;
    Some(())
}

/// Asks for the program together with its script: to wait for that would cost a slow line a round trip and more.
fn fetch_beside(script: &web_sys::Element, source: &str) -> Option<()> {
    let options = web_sys::RequestInit::new();
    options.set_integrity(&browser::meta(LABS_PROGRAM)?);
    let file = format!("{}.wasm", source.strip_suffix(".js")?);
    let coming = window().fetch_with_str_and_init(&file, &options);
    js_sys::Reflect::set(script, &COMING.into(), &coming).ok()?;
    // If it fails the script says so, and the browser need not.
    spawn_local(async move { drop(JsFuture::from(coming).await) });
    Some(())
}

fn listen_once(to: &web_sys::EventTarget, event: &str, heard: &JsValue) {
    let options = web_sys::AddEventListenerOptions::new();
    options.set_once(true);
    let _ = to.add_event_listener_with_callback_and_add_event_listener_options(
        event,
        heard.unchecked_ref(),
        &options,
    );
}

/// Says that the labs' program listens. Called by that program.
pub fn say_started() {
    send(STARTED, &document());
}

/// Says that an element has its answer, or that there is none to be had. Called by that program.
pub fn say_answered(element: &web_sys::Element) {
    send(ANSWERED, element);
}

fn send(event: &str, to: &web_sys::EventTarget) {
    let options = web_sys::EventInit::new();
    options.set_bubbles(true);
    if let Ok(event) = web_sys::Event::new_with_event_init_dict(event, &options) {
        let _ = to.dispatch_event(&event);
    }
}

/// Has the place of a lab taken over as soon as somebody comes near, and shows the runs that
/// addresses and links in the text name; for as long as the calling view or effect lives. What it
/// returns says whether somebody has come near; whoever notices it otherwise calls [`near::come`].
pub fn attend(place: web_sys::Element, lab: &str) -> RwSignal<bool> {
    let near = RwSignal::new(false);
    let program = expect_context::<LabsProgram>();
    let is_reading = watch(place.clone(), near);
    // Who reads on is going to come here: what all labs have in common is fetched meanwhile.
    let is_expected = Memo::new(move |_| is_reading.get() && !browser::saves_data());
    Effect::new(move |_| {
        if near.get() || is_expected.get() {
            untrack(|| program.ask());
        }
    });
    let taken = place.clone();
    Effect::new(move |_| {
        if !near.get() {
            return;
        }
        let _ = taken.set_attribute(WANTED, "");
        match program.get() {
            Program::NotAsked => {}
            Program::Coming => lab_wait::say_coming(&taken),
            Program::Failed(why) => lab_wait::say_missing(&taken, why, move || program.mend()),
            Program::Here => {
                send(heard::OPEN, &taken);
                let taken = taken.clone();
                on_cleanup(move || send(heard::CLOSE, &taken));
            }
        }
    });
    // Runs are shown where there is room for all of them.
    if !place.has_attribute(FIGURE) {
        follow_links(place, lab.to_owned(), near);
    }
    near
}

/// Sets `near` when the place is in the window and, once the reader has begun to scroll, before it is. What it
/// returns says whether they have begun.
fn watch(place: web_sys::Element, near: RwSignal<bool>) -> RwSignal<bool> {
    let is_reading = RwSignal::new(false);
    let scroll = window_event_listener(leptos::ev::scroll, move |_| near::come(is_reading));
    on_cleanup(move || scroll.remove());
    Effect::new(move |_| near::watch(&place, if is_reading.get() { NEAR } else { "0px" }, near));
    is_reading
}

/// Shows a run in a lab's place; `run` begins with the lab's name.
pub fn show_run(place: &web_sys::Element, run: &str) {
    let _ = place.set_attribute(ASKED, run);
    send(heard::SHOW, place);
}

/// Opens the runs that addresses and links in the text name.
fn follow_links(place: web_sys::Element, lab: String, near: RwSignal<bool>) {
    let kept = StoredValue::new_local((place, lab));
    let show = move |address: &str| {
        kept.with_value(|(place, lab)| {
            let Some(run) = run_address::run_of(address, lab) else {
                return;
            };
            near::come(near);
            show_run(place, run);
            let id = format!("lab-{lab}");
            request_animation_frame(move || browser::scroll_to_id(&id));
        });
    };
    let fragment = use_location().hash;
    Effect::new(move |_| show(&fragment.get()));
    // A click on the link of the run that is open already changes no address, and still means it.
    Effect::new(move |_| {
        let clicks = window_event_listener(leptos::ev::click, move |event| {
            if let Some(address) = run_address::clicked(&event) {
                show(&address);
            }
        });
        on_cleanup(move || clicks.remove());
    });
}

/// What the engine says of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The number that came out.
    Number(i64),
    /// The run has no such number.
    None,
}

/// Lets the labs' program, which has to be here, run what the element's attributes name.
///
/// # Errors
/// Why the lab did not come.
pub async fn ask_engine(element: &web_sys::Element) -> Result<Answer, Missing> {
    let _ = element.remove_attribute(ANSWER);
    let answered = js_sys::Promise::new(&mut |heard, _| listen_once(element, ANSWERED, &heard));
    send(heard::PROBE, element);
    let _ = JsFuture::from(answered).await;
    match element.get_attribute(ANSWER) {
        Some(text) => Ok(text.parse().map_or(Answer::None, Answer::Number)),
        None => Err(why_missing().await),
    }
}
