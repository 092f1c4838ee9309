//! Draws what a queue, a log, or a topic holds, and its links to the workers.

use hb_diagram::scene::{Align, Cell, Group, Label, Link, Point, Rect, Route, Tone};

use super::layout::{NOTE_RISE, slot};
use super::state::{Activity, Partition};
use super::{Painter, wording};
use crate::queue_vs_log::Model;

impl Painter<'_> {
    pub(super) fn broker(&mut self) {
        match self.system.model() {
            Model::Queue => self.queue(),
            Model::Topic => self.topic(),
            Model::Log => {
                for (index, partition) in self.system.partitions.iter().enumerate() {
                    self.partition(index, partition);
                }
            }
        }
    }

    fn queue(&mut self) {
        let system = self.system;
        let outline = self.layout.broker;
        let queued = system.queued();
        self.add("outline", Group { bounds: outline, tone: Tone::Gray });

        let place = |position| slot(inside(outline), position, system.params.messages);
        for (position, &message) in queued.iter().enumerate() {
            let cell = self.unprocessed(message, place(position), system.hiding(message).is_some());
            self.add(&wording::message(message), cell);
        }

        for worker in 0..system.params.workers {
            let activity = system.activity(worker);
            let is_held = |&message: &usize| match activity {
                Activity::Crashed => {
                    system.hiding(message).is_some_and(|(delivery, _)| delivery.worker == worker)
                }
                _ => activity == Activity::Processing(message),
            };
            let source = queued.iter().position(is_held).map(|position| place(position).center().x);
            self.link(&format!("link/{worker}"), source, worker, activity);
        }

        if let Some(note) = wording::hidden_message(system, &queued)
            && self.layout.has_notes()
        {
            let anchor = Point::new(outline.left, outline.top - NOTE_RISE);
            self.caption("hidden", [Label::new(note, anchor, Tone::Blue).align(Align::Start)]);
        }
        if queued.is_empty() {
            self.note_inside("Empty: processed messages are deleted");
        }
    }

    fn partition(&mut self, index: usize, partition: &Partition) {
        let system = self.system;
        let outline = self.layout.partition(index, system.partitions.len());
        let is_stuck = system.is_stalled(partition) || system.is_blocked(partition);
        let tone = if is_stuck { Tone::Red } else { Tone::Gray };
        self.add(&format!("partition/{index}"), Group { bounds: outline, tone });

        let anchor = outline.above(NOTE_RISE);
        let label = |text| {
            if is_stuck { Label::new(text, anchor, Tone::Red) } else { Label::note(text, anchor) }
        };
        let names = wording::partition(system, index, partition).into_iter().map(label);
        let names = names.filter(|name| name.bounds().width() <= outline.width() + 2.0);
        if self.layout.has_notes() {
            self.caption(&format!("partition/{index}/name"), names);
        }

        // Messages behind the offset turn gray, but stay where they are.
        let place = |position| slot(inside(outline), position, partition.final_length);
        for (position, &message) in partition.messages.iter().enumerate() {
            let cell = if position < partition.offset {
                self.cell(message, place(position), Tone::Gray)
            } else {
                self.unprocessed(message, place(position), false)
            };
            self.add(&format!("record/{message}"), cell);
        }

        let Some(owner) = partition.owner else { return };
        let activity = match system.activity(owner) {
            Activity::Processing(message) if partition.next() != Some(message) => Activity::Idle,
            activity => activity,
        };
        let source = place(partition.offset).center().x.min(inside(outline).right - 3.0);
        self.link(&format!("link/{index}"), Some(source), owner, activity);
    }

    fn topic(&mut self) {
        self.add("outline", Group { bounds: self.layout.broker, tone: Tone::Gray });
        self.note_inside("Passes messages on, and stores nothing");

        for worker in 0..self.system.params.workers {
            self.link(&format!("link/{worker}"), None, worker, self.system.activity(worker));
        }
    }

    /// Creates the cell of a message that the broker still has to get processed.
    fn unprocessed(&self, message: usize, bounds: Rect, is_hidden: bool) -> Cell {
        let is_poison = self.system.has_failed_as_poison(message);
        let cell =
            self.cell(message, bounds, if is_poison { Tone::Red } else { self.tone_of(message) });

        if self.system.in_progress().any(|delivery| delivery.message == message) {
            cell.filled()
        } else if is_hidden {
            cell.dashed()
        } else {
            cell
        }
    }

    /// Connects the broker to a worker, from the x coordinate `source` or else from straight above.
    fn link(&mut self, key: &str, source: Option<f64>, worker: usize, activity: Activity) {
        let broker = self.layout.broker;
        let end = self.worker_bounds(worker).above(3.0);
        let x = source.unwrap_or(end.x.min(inside(broker).right));
        let route = Route::vertical(Point::new(x, broker.bottom), end);

        let link = match activity {
            Activity::NotStarted => return,
            Activity::Crashed if self.layout.is_alone() => Link::cut(route),
            // On a short link, a cross would crowd the worker's badge.
            Activity::Crashed => Link::idle(route),
            Activity::Processing(message) => Link::arrow(route, self.tone_of(message)),
            Activity::Idle | Activity::Unassigned => Link::wire(route),
        };
        self.add(key, link);
    }

    fn note_inside(&mut self, text: &str) {
        self.add("note", Label::note(text, self.layout.broker.center()));
    }
}

/// Returns the strip that a broker's cells go in.
fn inside(outline: Rect) -> Rect {
    outline.expanded(-0.12 * outline.height().min(outline.width()))
}
