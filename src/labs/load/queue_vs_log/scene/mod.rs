//! The lab's scene: a queue, a log, or a topic hands messages to workers, and a panel lists the
//! sequence in which they were processed.

mod broker;
mod layout;
mod results;
mod state;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Fault, Icon, Label, Link, Mark, Part, Point, Rect, Route,
    Scene, Stat, Target, Tone,
};
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::state::{Activity, System};
use super::QueueVsLog;
use super::world::DURATION;

/// The colors of the orders' messages. With more orders than this, all have the first color.
const ORDER_TONES: [Tone; 2] = [Tone::Blue, Tone::Purple];
/// The color of the producer and the workers.
const MACHINE: Tone = Tone::Gold;
const TITLE_SIZE: f64 = 16.0;

/// Draws each system as of `at`.
pub fn draw(history: &History<QueueVsLog>, at: Micros, canvas: Canvas) -> Scene {
    let systems = systems(history, at);
    let descriptions: Vec<String> = systems.iter().map(wording::description).collect();
    let mut scene = Scene::new(canvas, descriptions.join(" "));

    let mut captions = Vec::new();
    for (index, system) in systems.iter().enumerate() {
        let layout = Layout::new(canvas, index, systems.len());
        let mut painter = Painter { scene: &mut scene, captions: &mut captions, layout, system };
        painter.heading(canvas);
        painter.producer();
        painter.workers();
        painter.broker();
        painter.results();

        if index > 0 {
            let band = canvas.bounds().row(index, systems.len());
            let ends = [band.left, band.right].map(|x| Point::new(x, band.top - 1.0));
            painter.add("divider", Mark::lines([ends], Tone::Gray).faint());
        }
    }

    for Caption { key, wordings } in captions {
        scene.add_first_that_fits(key, wordings);
    }
    scene
}

/// Returns how far each system has come, and the time if there is room for it.
pub fn stats(history: &History<QueueVsLog>, at: Micros) -> Vec<Stat> {
    let systems = systems(history, at);
    let mut stats = Vec::new();
    if systems.len() < 3 {
        let seconds = at.min(DURATION).0 / 1_000_000;
        stats.push(Stat::new("Time", format!("{seconds} s"), Tone::Ink));
    }

    for system in &systems {
        let value = match system.progress.finished_at() {
            Some(finished) => format!("all by {finished}"),
            None => format!("{} of {}", system.progress.processed(), system.params.messages),
        };
        stats.push(Stat::new(format!("{} processed", system.model().name()), value, Tone::Ink));
    }
    stats
}

fn systems(history: &History<QueueVsLog>, at: Micros) -> Vec<System<'_>> {
    // Every world of a run has the same recordings.
    let world = history.last();

    // At the very instant that one delivery ends and the next starts, a worker would look idle.
    let at = at.min(DURATION).next();
    let models = world.params.models.iter().zip(world.recordings().iter());
    models.map(|(&model, recording)| System::new(&world.params, model, recording, at)).collect()
}

/// Text that is added after everything else, in the first of its wordings that has room.
struct Caption {
    key: String,
    wordings: Vec<Label>,
}

/// Adds the parts of one system to a scene.
struct Painter<'a> {
    scene: &'a mut Scene,
    captions: &'a mut Vec<Caption>,
    layout: Layout,
    system: &'a System<'a>,
}

impl Painter<'_> {
    /// Draws the system's name, how it works, and why its results are what they are.
    fn heading(&mut self, canvas: Canvas) {
        let model = self.system.model();
        let title = Label::new(model.name(), self.layout.title, Tone::Ink);
        let title = title.size(TITLE_SIZE).align(Align::Start);
        let rule =
            Label::note(wording::rule(model), title.bounds().right_center().offset(8.0, 0.0));
        self.add("title", title);
        if self.layout.results.is_some() {
            self.caption("rule", [rule.align(Align::Start)]);
        }

        let Some((reason, anchor)) = wording::reason(self.system).zip(self.layout.reason) else {
            return;
        };
        if self.layout.is_alone() {
            self.add("reason", Callout::new(&reason, anchor, canvas.bounds().width()));
        } else {
            self.add("reason", Label::new(reason, anchor, Tone::Ink).align(Align::Start));
        }
    }

    fn producer(&mut self) {
        let Some(bounds) = self.layout.producer else { return };
        self.add("producer", Actor::new(Icon::Server, bounds, MACHINE));
        self.add("producer/name", Label::name("Producer", bounds));
        self.add("producer/link", Link::arrow(Route::between(bounds, self.layout.broker), MACHINE));
    }

    fn workers(&mut self) {
        for (node, worker) in (1..).zip(0..self.system.params.workers) {
            let name = wording::worker(worker);
            let bounds = self.worker_bounds(worker);
            let activity = self.system.activity(worker);

            let tone = if activity == Activity::NotStarted { Tone::Gray } else { MACHINE };
            let fault = (activity == Activity::Crashed).then_some(Fault::Crashed);
            self.add(name, Actor::new(Icon::Server, bounds, tone).fault(fault));

            let action = format!("Select {name}");
            self.add(
                &format!("{name}/target"),
                Target { node, action, bounds: bounds.expanded(4.0) },
            );

            if self.layout.has_side_captions(self.system.params.workers) {
                self.describe_worker(name, bounds, activity);
            } else {
                self.caption(&format!("{name}/name"), [Label::name(name, bounds)]);
            }
        }
    }

    /// Writes a worker's name and activity beside it, and connects it to any results under it.
    fn describe_worker(&mut self, name: &str, bounds: Rect, activity: Activity) {
        let upper = bounds.right_center().offset(7.0, -7.5);
        // Without room to spare, the longer wordings would fit beside only some of the workers.
        let is_roomy = self.layout.has_long_captions(self.system.params.workers);
        let title = if is_roomy { format!("Worker {name}") } else { name.to_owned() };
        self.caption(
            &format!("{name}/name"),
            [Label::new(title, upper, Tone::Ink).align(Align::Start)],
        );

        let lower = upper.offset(0.0, 15.0);
        let text = wording::activity(activity, is_roomy);
        let label = match activity {
            Activity::Crashed => Label::new(text, lower, Tone::Red),
            _ => Label::note(text, lower),
        };
        self.caption(&format!("{name}/activity"), [label.align(Align::Start)]);

        let is_running = !matches!(activity, Activity::Crashed | Activity::NotStarted);
        if let Some(results) = self.layout.results.filter(|_| is_running && self.layout.is_alone())
        {
            let end = Point::new(bounds.center().x, results.top - 2.0);
            let route = Route::straight(bounds.below(3.0), end);
            self.add(&format!("{name}/output"), Link::arrow(route, Tone::Gray));
        }
    }

    fn worker_bounds(&self, worker: usize) -> Rect {
        self.layout.worker(worker, self.system.params.workers)
    }

    /// Creates a message's cell, with as much of its name as fits.
    fn cell(&self, message: usize, bounds: Rect, tone: Tone) -> Cell {
        /// The widths of “m3 change,” “m60,” and “60.”
        const PURPOSE_WIDTH: f64 = 70.0;
        const NAME_WIDTH: f64 = 26.0;
        const NUMBER_WIDTH: f64 = 14.5;

        // Deciding by the size of the cell, and not by the name, labels a whole strip alike.
        let name = match bounds.width() {
            PURPOSE_WIDTH.. => wording::message_with_purpose(self.system.params, message),
            NAME_WIDTH.. => wording::message(message),
            NUMBER_WIDTH.. => (message + 1).to_string(),
            _ => String::new(),
        };
        Cell::new(name, bounds, tone)
    }

    /// Returns the color of a message's order.
    fn tone_of(&self, message: usize) -> Tone {
        let orders = self.system.params.orders;
        let tone = ORDER_TONES.get(message % orders).filter(|_| orders <= ORDER_TONES.len());
        tone.copied().unwrap_or(Tone::Blue)
    }

    /// Keeps one system's keys apart from another's.
    fn key(&self, key: &str) -> String {
        format!("{}/{key}", self.system.model().name())
    }

    fn add(&mut self, key: &str, part: impl Into<Part>) {
        self.scene.add(self.key(key), part);
    }

    fn caption(&mut self, key: &str, wordings: impl IntoIterator<Item = Label>) {
        self.captions.push(Caption { key: self.key(key), wordings: Vec::from_iter(wordings) });
    }
}
