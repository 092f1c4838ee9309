//! One way to look at a run.

use hb_diagram::scene::{Canvas, Scene, Stat};
use hb_sim::{ActionTarget, History, Micros, Offer, World, first_divergence};

use crate::{Context, Editor, Frame, Handle, InputForm, LookupField, Query, Table};

/// What a view shows.
#[derive(Clone, Debug)]
pub enum Body {
    /// A scene, a chart, or another drawing.
    Picture(Query<Scene, Canvas>),
    /// Tables, one above another.
    Tables(Query<Vec<Table>>),
    /// The editor's pane that has the view's ID.
    Editor(Editor),
}

/// A step of [`View::compare`].
enum Comparison {
    Events,
    AtCursor,
    AtEnd,
}

/// One way to look at a run. Each optional field is described on the method that sets it.
#[derive(Clone, Debug)]
#[must_use]
pub struct View {
    /// The ID that content and links use.
    pub id: &'static str,
    /// Its name in the menu, in one to three words.
    pub name: &'static str,
    /// What it shows.
    pub body: Body,
    /// The numbers under a picture.
    pub stats: Option<Query<Vec<Stat>>>,
    /// The sentence that replaces the run's headline.
    pub summary: Option<Query<Option<String>>>,
    /// A verb, and what a selection does at once.
    pub shortcut: Option<(&'static str, Query<Option<Offer>, ActionTarget>)>,
    /// Its own buttons.
    pub buttons: Option<Query<Vec<Offer>>>,
    /// The parts of a picture that can be dragged.
    pub handles: Option<Query<Vec<Handle>, Canvas>>,
    /// The label and the items of its menu.
    pub options: Option<(&'static str, Query<Vec<String>>)>,
    /// Its text field.
    pub lookup: Option<Query<Option<LookupField>>>,
    /// Its form for the run's input.
    pub input_form: Option<InputForm>,
    /// How to use it.
    pub hint: Option<&'static str>,
    /// What its symbols mean.
    pub legend: &'static [&'static str],
    /// The IDs of the main controls that it hides.
    pub hidden_controls: &'static [&'static str],
}

impl View {
    /// The ID of every lab's first view.
    pub const SCENE: &'static str = "scene";

    const fn new(id: &'static str, name: &'static str, body: Body) -> Self {
        Self {
            id,
            name,
            body,
            stats: None,
            summary: None,
            shortcut: None,
            buttons: None,
            handles: None,
            options: None,
            lookup: None,
            input_form: None,
            hint: None,
            legend: &[],
            hidden_controls: &[],
        }
    }

    /// Creates a lab's first view. Neither function gets a time after the end of the run.
    pub fn scene<W: World>(
        name: &'static str,
        draw: fn(&History<W>, Micros, Canvas) -> Scene,
        stats: fn(&History<W>, Micros) -> Vec<Stat>,
    ) -> Self {
        Self::picture(Self::SCENE, name, move |frame, canvas| draw(frame.history, frame.at, canvas))
            .with_stats(move |frame| stats(frame.history, frame.at))
    }

    /// Creates a view of any drawing.
    pub fn picture<W: World>(
        id: &'static str,
        name: &'static str,
        draw: impl Fn(&Frame<'_, W>, Canvas) -> Scene + Send + Sync + 'static,
    ) -> Self {
        Self::new(id, name, Body::Picture(Query::new(draw)))
    }

    /// Creates a view of tables.
    pub fn tables<W: World>(
        id: &'static str,
        name: &'static str,
        tables: fn(&Frame<'_, W>) -> Vec<Table>,
    ) -> Self {
        Self::new(id, name, Body::Tables(Query::of_frame(tables)))
    }

    /// Creates a view that an editor draws.
    pub const fn editor(id: &'static str, name: &'static str, editor: Editor) -> Self {
        Self::new(id, name, Body::Editor(editor))
    }

    /// Puts up to four numbers under a picture.
    pub fn with_stats<W: World>(
        self,
        stats: impl Fn(&Frame<'_, W>) -> Vec<Stat> + Send + Sync + 'static,
    ) -> Self {
        Self { stats: Some(Query::of_frame(stats)), ..self }
    }

    /// Replaces the run's headline whenever `summary` returns a sentence, for a view that is about
    /// something else.
    pub fn with_summary<W: World>(self, summary: fn(&Frame<'_, W>) -> Option<String>) -> Self {
        Self { summary: Some(Query::of_frame(summary)), ..self }
    }

    /// Makes selecting a target take an offer at once. `verb` goes before the target's name in its
    /// label. A target with no offer opens its menu in the workbench, and is inert elsewhere.
    pub fn with_shortcut<W: World>(
        self,
        verb: &'static str,
        offer: fn(&Frame<'_, W>, ActionTarget) -> Option<Offer>,
    ) -> Self {
        Self { shortcut: Some((verb, Query::new(offer))), ..self }
    }

    /// Adds buttons to the other controls. Refuse an offer instead of removing it, so that no
    /// button moves during playback.
    pub fn with_buttons<W: World>(self, buttons: fn(&Frame<'_, W>) -> Vec<Offer>) -> Self {
        Self { buttons: Some(Query::of_frame(buttons)), ..self }
    }

    /// Lets the reader drag parts of a picture.
    pub fn with_handles<W: World>(self, handles: fn(&Frame<'_, W>, Canvas) -> Vec<Handle>) -> Self {
        Self { handles: Some(Query::new(handles)), ..self }
    }

    /// Adds a menu that sets [`Context::option`](crate::Context::option), such as a zoom level. It's
    /// shown while there are at least two items.
    pub fn with_options<W: World>(
        self,
        label: &'static str,
        items: impl Fn(&Frame<'_, W>) -> Vec<String> + Send + Sync + 'static,
    ) -> Self {
        Self { options: Some((label, Query::of_frame(items))), ..self }
    }

    /// Adds a text field that sets [`Context::lookup`](crate::Context::lookup).
    pub fn with_lookup<W: World>(self, field: fn(&Frame<'_, W>) -> Option<LookupField>) -> Self {
        Self { lookup: Some(Query::of_frame(field)), ..self }
    }

    /// Adds a button to the workbench that opens a form for the run's input.
    pub fn with_input_form(self, form: InputForm) -> Self {
        Self { input_form: Some(form), ..self }
    }

    /// Says how to use the view in the workbench, in one sentence.
    pub fn with_hint(self, hint: &'static str) -> Self {
        Self { hint: Some(hint), ..self }
    }

    /// Explains symbols that can't be labeled directly, in a list that the workbench can unfold.
    pub fn with_legend(self, legend: &'static [&'static str]) -> Self {
        Self { legend, ..self }
    }

    /// Compares two runs in a few steps, which a page can paint between. Every step is `true` if
    /// the runs have the same events and metrics, and this view is a picture that shows them alike,
    /// both at the time of `shown` and at the end.
    pub fn compare(self, shown: Context, other: Context) -> impl Iterator<Item = bool> {
        let mut ended = shown.clone();
        ended.at = shown.dyn_history().end();

        [Comparison::Events, Comparison::AtCursor, Comparison::AtEnd].into_iter().map(
            move |comparison| match comparison {
                Comparison::Events => {
                    ended.at == other.dyn_history().end()
                        && first_divergence(shown.dyn_history(), other.dyn_history()).is_none()
                }
                Comparison::AtCursor => self.shows_alike(&shown, &other),
                Comparison::AtEnd => shown.at == ended.at || self.shows_alike(&ended, &other),
            },
        )
    }

    /// Returns whether the view shows the other run just as it shows `moment`.
    fn shows_alike(&self, moment: &Context, other: &Context) -> bool {
        let Body::Picture(draw) = &self.body else { return false };
        let appearance = |context: &Context| {
            let history = context.dyn_history();
            let scene = draw.call(context, Canvas::Wide);
            (
                Vec::from_iter(context.run.lab.metrics.iter().map(|each| history.metric(each.id))),
                history.explain(context.at),
                self.stats.as_ref().and_then(|stats| stats.get(context)),
                Vec::from_iter(scene.into_iter().flat_map(Scene::into_elements)),
            )
        };
        appearance(moment) == appearance(&other.following(moment))
    }

    /// Hides the main controls that have no effect on the view.
    pub fn without_controls(self, hidden_controls: &'static [&'static str]) -> Self {
        Self { hidden_controls, ..self }
    }
}
