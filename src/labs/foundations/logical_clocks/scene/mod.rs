//! The lab's scene: a timeline for each process, with its events, their timestamps, and the
//! messages between them.

mod focus;
mod layout;
#[cfg(test)]
mod tests;
mod wording;

use std::ops::Range;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Icon, Label, Link, Mark, Message, Pill, Point, Rect,
    Route, Scene, Stat, Target, Tone,
};
use hb_sim::{History, Micros, cast};

use self::focus::{Focus, Hop};
use self::layout::{Layout, crosses};
use super::event::event_name;
use super::{ClockKind, LogicalClocks, analysis, params};

/// The color of each process, and of its counter in every vector.
const TONES: [Tone; 6] = [Tone::Blue, Tone::Purple, Tone::Gold, Tone::Navy, Tone::Olive, Tone::Ink];

/// With more events than this, each is named only by its letter.
const MAX_LONG_NAMES: usize = 10;

/// Draws the events up to `at`. The target of an event is its value of [`params::EVENT`].
pub fn draw(history: &History<LogicalClocks>, at: Micros, canvas: Canvas) -> Scene {
    let at = at.min(history.end());
    let world = history.world_at(at);
    let layout = Layout::new(canvas, history.last(), world.selected_event().unwrap_or(0));
    let focus = Focus::of(&world, layout.shown.clone());

    let is_shown = |hop: &Hop| {
        let has_end_shown = layout.shown.contains(&hop.from) || layout.shown.contains(&hop.to);
        has_end_shown && hop.from < world.events().len()
    };
    let messages = focus::messages(history.last()).into_iter().filter(is_shown);
    let messages: Vec<(Hop, Route)> = messages.map(|hop| (hop, layout.route(hop))).collect();

    let mut painter = Painter {
        scene: Scene::new(canvas, wording::description(&world, focus)),
        lines: messages.iter().map(|(_, route)| *route).collect(),
        world: &world,
        focus,
        layout,
    };
    painter.heading();
    painter.processes();
    painter.callout();
    for event in painter.events() {
        painter.timestamp(event);
    }
    painter.paths(&messages);
    painter.comparison();
    for event in painter.events() {
        painter.name(event);
    }
    for &(hop, route) in &messages {
        let events = history.last().events();
        painter.message(hop, route, at.progress(events[hop.from].at, events[hop.to].at));
    }
    painter.label_arrows(&messages);
    painter.scene
}

/// Counts the events up to `at`, and the numbers that a timestamp takes.
pub fn stats(history: &History<LogicalClocks>, at: Micros) -> Vec<Stat> {
    let world = history.world_at(at.min(history.end()));
    let pairs =
        analysis::computation(&world).map(|events| events.pair_counts()).unwrap_or_default();
    let size = match world.clock_kind() {
        ClockKind::Lamport => 1,
        ClockKind::Total | ClockKind::Hybrid => 2,
        ClockKind::Vector => world.names().len(),
    };

    vec![
        Stat::new("Events", world.events().len().to_string(), Tone::Ink),
        Stat::new("Concurrent pairs", pairs.concurrent.to_string(), Tone::Ink),
        Stat::new("Numbers per timestamp", size.to_string(), Tone::Ink),
    ]
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    /// The lines between events, which labels stay clear of.
    lines: Vec<Route>,
    world: &'a LogicalClocks,
    focus: Focus,
    layout: Layout<'a>,
}

impl Painter<'_> {
    /// Returns the events that have happened and that there is room for.
    fn events(&self) -> Range<usize> {
        self.layout.shown.start..self.layout.shown.end.min(self.world.events().len())
    }

    fn tone_of(&self, event: usize) -> Tone {
        TONES[self.world.events()[event].process]
    }

    fn heading(&mut self) {
        let canvas = self.layout.canvas;
        let start = canvas.pick(Point::new(6.0, 11.0), Point::new(22.0, 18.0));
        let heading = Label::new(wording::heading(self.world), start, Tone::Ink);
        self.scene.add("heading", heading.align(Align::Start).size(canvas.pick(13.0, 15.0)));

        let end = Point::new(self.layout.right(), start.y);
        self.scene.add("time", Label::note("time →", end).align(Align::End));
    }

    fn processes(&mut self) {
        for (process, (name, tone)) in self.world.names().iter().zip(TONES).enumerate() {
            let bounds = self.layout.process(process);
            let text = self.layout.canvas.pick(name.clone(), format!("Process {name}"));

            self.scene.add(name, Actor::new(Icon::Server, bounds, tone));
            self.scene.add(format!("{name}/name"), Label::name(text, bounds));
            self.scene.add(format!("{name}/line"), Link::wire(self.layout.timeline(process)));
        }
    }

    fn callout(&mut self) {
        let canvas = self.layout.canvas;
        let text = wording::callout(self.world, self.focus);
        let text = canvas.pick(text.clone(), text.replace('\n', " "));

        let area = canvas.bounds();
        let center = Point::new(area.center().x, canvas.pick(265.0, 394.0));
        self.scene.add("callout", Callout::new(&text, center, area.width()));
    }

    /// Draws an event as its timestamp. The numbers that the callout is about are filled.
    fn timestamp(&mut self, index: usize) {
        let events = self.world.events();
        let name = event_name(index);
        let bounds = self.layout.event(index);
        let counterpart = self.focus.counterpart(index);
        let is_subject = self.world.selected_event() == Some(index);
        let emphasize = |cell: Cell, is_filled| if is_filled { cell.filled() } else { cell };

        if self.world.clock_kind() == ClockKind::Vector {
            let counters = &events[index].stamps.vector.0;
            for (process, (counter, tone)) in counters.iter().zip(TONES).enumerate() {
                let counter_of = |event: usize| events[event].stamps.vector.0[process];
                let is_filled = match counterpart {
                    Some(other) => *counter > counter_of(other),
                    None if self.focus == Focus::Latest(index) => {
                        *counter > events[index].previous.map_or(0, counter_of)
                    }
                    None => is_subject,
                };
                // A sliver between the cells keeps both of their borders visible.
                let area = bounds.column(process, counters.len()).expanded(-0.7);
                let cell = Cell::new(counter.to_string(), area, tone);
                self.scene.add(format!("event/{name}/{process}"), emphasize(cell, is_filled));
            }
        } else {
            let cell =
                Cell::new(wording::timestamp(self.world, index), bounds, self.tone_of(index));
            let is_filled = is_subject || counterpart.is_some();
            self.scene.add(format!("event/{name}"), emphasize(cell, is_filled));
        }

        // The parameter's first option is "last".
        let node = cast::<u16>(index + 1);
        if i64::from(node) <= params::EVENT.range().1 {
            let action = format!("Select {name}");
            let target = Target { node, action, bounds: bounds.expanded(8.0) };
            self.scene.add(format!("event/{name}/target"), target);
        }
    }

    /// Highlights every path into and out of the selected event.
    fn paths(&mut self, messages: &[(Hop, Route)]) {
        let Some(selected) = self.focus.selected() else { return };
        let events = self.world.events();

        let steps = self.events().filter_map(|to| {
            let from = events[to].previous?;
            let route =
                Route::straight(self.layout.event(from).center(), self.layout.event(to).center());
            Some((Hop { from, to }, route))
        });
        let outline: String = steps
            .chain(messages.iter().copied())
            .filter(|(hop, _)| hop.is_on_path_through(selected, events))
            .map(|(_, route)| route.path_data())
            .collect();

        let band = Mark::path(outline, self.tone_of(selected));
        self.scene.add("paths", band.faint().width(self.layout.canvas.pick(12.0, 16.0)));
    }

    /// Joins two concurrent events with a dashed line, and says what their timestamps suggest.
    fn comparison(&mut self) {
        let Focus::Concurrent { selected, other } = self.focus else { return };
        let (text, tone) = wording::verdict(self.world, selected, other);
        let route = self.layout.route(Hop { from: selected.min(other), to: selected.max(other) });
        self.scene.add("comparison", Mark::path(route.path_data(), tone).dashed().width(3.0));

        let pill_at = |progress: f64| {
            let point = route.point_at(progress);
            let pill = |shift, align| Pill::new(text, point.offset(shift, 0.0), tone).align(align);
            [pill(0.0, Align::Middle), pill(14.0, Align::End), pill(-14.0, Align::Start)]
        };
        let mut pills: Vec<Pill> = [0.5, 0.7, 0.3].into_iter().flat_map(pill_at).collect();
        pills.sort_by_cached_key(|pill| self.is_crossed(pill.bounds().expanded(7.0)));
        self.scene.add_first_that_fits("verdict", pills.into_iter().map(Pill::filled));
        self.lines.push(route);
    }

    /// Puts an event's letter above or below it, wherever no line passes.
    fn name(&mut self, index: usize) {
        let events = self.world.events();
        let canvas = self.layout.canvas;
        let long_name = match self.focus.selected() {
            Some(selected) => {
                let relation = focus::relation(&events[index], &events[selected]);
                wording::related_name(index, relation, selected)
            }
            None => wording::described_name(index, &events[index]),
        };

        let bounds = self.layout.event(index);
        let distance = canvas.pick(10.0, 13.0);
        let mut anchors = [bounds.above(distance), bounds.below(distance)];
        // Messages rarely pass on the side that faces away from the middle.
        if 2 * events[index].process + 1 >= self.world.names().len() {
            anchors.reverse();
        }
        let corners = anchors.map(|anchor| Point::new(bounds.left + 4.0, anchor.y));

        let has_long_names = canvas == Canvas::Wide && self.layout.shown.len() <= MAX_LONG_NAMES;
        let texts = has_long_names.then_some(long_name).into_iter().chain([event_name(index)]);
        let mut labels: Vec<Label> = texts
            .flat_map(|text| anchors.map(|anchor| Label::new(&text, anchor, Tone::Ink)))
            .collect();
        labels.extend(corners.map(|anchor| Label::new(event_name(index), anchor, Tone::Ink)));
        labels.sort_by_cached_key(|label| self.is_crossed(label.bounds()));
        self.scene.add_first_that_fits(format!("event/{}/name", event_name(index)), labels);
    }

    fn is_crossed(&self, area: Rect) -> bool {
        self.lines.iter().any(|line| crosses(*line, &[area]))
    }

    /// Draws a message. It shows its timestamp in flight, and while the callout is about it.
    fn message(&mut self, hop: Hop, route: Route, progress: f64) {
        let key = format!("message/{}/{}", event_name(hop.from), event_name(hop.to));
        let tone = self.tone_of(hop.from);
        let timestamp = wording::timestamp(self.world, hop.from);
        let is_long = self.world.clock_kind() != ClockKind::Lamport;
        let text = match self.layout.canvas {
            Canvas::Narrow if is_long => timestamp,
            _ => format!("carries {timestamp}"),
        };

        if hop.to >= self.world.events().len() {
            // The receive doesn't exist yet, so the line goes on to the process's timeline.
            let mut whole = route;
            whole.0[3] = self.layout.event(hop.to).center();
            self.scene.add(&key, Link::idle(whole));
            self.scene
                .add_message(format!("{key}/label"), Message::new(text, route, progress, tone));
            return;
        }

        self.scene.add(&key, Link::arrow(route, tone));
        if self.focus == Focus::Latest(hop.to) {
            let pills = [0.5, 0.7, 0.3]
                .map(|progress| Pill::new(&text, route.point_at(progress), tone).filled());
            self.scene.add_first_that_fits(format!("{key}/label"), pills);
        }
    }

    /// Says what the arrows are, beside the first one that has room.
    fn label_arrows(&mut self, messages: &[(Hop, Route)]) {
        const GAP: f64 = 18.0;
        let beside = |route: &Route| {
            let middle = route.point_at(0.5);
            [
                Label::note("message", middle.offset(-GAP, 0.0)).align(Align::End),
                Label::note("message", middle.offset(GAP, 0.0)).align(Align::Start),
            ]
        };

        let arrows = messages.iter().filter(|(hop, _)| hop.to < self.world.events().len());
        let mut labels: Vec<Label> = arrows.flat_map(|(_, route)| beside(route)).collect();
        let timelines = (0..self.world.names().len()).map(|process| self.layout.timeline(process));
        self.lines.extend(timelines);
        labels.retain(|label| {
            !self.is_crossed(label.bounds())
                && self.scene.has_room_for(label.bounds().expanded(12.0))
        });
        self.scene.add_first_that_fits("arrows", labels);
    }
}
