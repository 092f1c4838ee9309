//! Draws a server, its queue, and the requests in them.

use hb_diagram::scene::{
    Actor, Align, Dot, Icon, Mark, Pill, Point, Queue, Rect, Scene, Target, Tone,
};
use hb_sim::prose::format_thousands;

use super::{Attempt, Instance};

/// The color of a request, and of a server that is working on one.
const REQUEST: Tone = Tone::Blue;
/// The margins that keep a crowd inside a tube's round ends, as shares of the tube's thickness.
const SIDE_MARGIN: f64 = 0.1;
const END_MARGIN: f64 = 0.22;

/// The place of a server and its queue. Its name is a separate part, because that place varies.
#[derive(Clone, Debug)]
pub struct Station {
    /// The start of its parts' keys.
    pub key: String,
    /// The server's icon.
    pub server: Rect,
    /// The tube, to the left of the server or above it. Leave a gap of a little more than a slot
    /// between them, for the request that is being served.
    pub queue: Rect,
    /// How many requests wait side by side. With 1, each is a dot that glides. With more, they are
    /// a crowd of small dots, which is a single part however long the queue is.
    pub abreast: usize,
}

impl Station {
    /// Shortens the tube, so that it looks full with `limit` requests.
    #[must_use]
    pub fn limited_to(mut self, limit: usize) -> Self {
        let spare_rows = self.lane(0).capacity().saturating_sub(limit.div_ceil(self.lanes()));
        let slot_size = self.lane(0).slot(0).distance_to(self.lane(0).slot(1));
        let excess = spare_rows as f64 * slot_size;

        // The tube must stay longer than it's thick, or it would change direction.
        let tube = self.queue;
        if self.is_upright() {
            self.queue.top = (tube.top + excess).min(tube.bottom - tube.width() - 1.0);
        } else {
            self.queue.left = (tube.left + excess).min(tube.right - tube.height());
        }
        self
    }

    /// Returns how many waiting requests the tube can show.
    pub fn capacity(&self) -> usize {
        self.lane(0).capacity() * self.lanes()
    }

    /// Returns the center of a place in the queue. The head is position 0.
    pub fn slot(&self, position: usize) -> Point {
        self.lane(position % self.lanes()).slot(position / self.lanes())
    }

    /// Returns the radius of a waiting request.
    pub fn dot_radius(&self) -> f64 {
        self.lane(0).item_radius()
    }

    /// Returns the tail of the tube, where a wire ends.
    pub fn entrance(&self) -> Point {
        if self.is_upright() { self.queue.top_center() } else { self.queue.left_center() }
    }

    /// Creates a target over the server. `node` is from [`Targets`](crate::actions::Targets).
    pub fn target(&self, node: u16, name: &str) -> Target {
        Target::node(node, name, self.server.expanded(3.0))
    }

    /// Adds the server and its queue, whose requests are red if it `is_backed_up`.
    pub fn draw(&self, scene: &mut Scene, instance: &Instance, is_backed_up: bool) {
        self.draw_queue(scene, instance, is_backed_up);
        self.draw_server(scene, instance);
    }

    /// Adds only the tube, the requests in it, and a "+N" for the rest, if there is room for that.
    pub fn draw_queue(&self, scene: &mut Scene, instance: &Instance, is_backed_up: bool) {
        let outline = if is_backed_up { Tone::Red } else { Tone::Gray };
        scene.add(format!("{}/queue", self.key), Queue { bounds: self.queue, tone: outline });

        let tone = if is_backed_up { Tone::Red } else { REQUEST };
        let shown = instance.queued.min(self.capacity());
        if self.abreast > 1 {
            scene.add(format!("{}/crowd", self.key), self.crowd(shown, tone));
        } else {
            let mut waiting = instance.waiting();
            for position in 0..shown {
                let dot = Dot::new(self.slot(position), self.dot_radius(), tone);
                self.add_request(scene, waiting.next(), &position.to_string(), dot);
            }
        }

        if instance.queued > shown {
            let text = format!("+{}", format_thousands((instance.queued - shown) as u64));
            let corner = Point::new(self.queue.left, self.queue.top - Pill::HEIGHT / 2.0 - 2.0);
            let pill = if self.is_upright() {
                Pill::new(text, Point::new(self.entrance().x, corner.y), tone)
            } else {
                Pill::new(text, corner, tone).align(Align::Start)
            };
            scene.add_first_that_fits(format!("{}/overflow", self.key), [pill]);
        }
    }

    /// Adds only the server, and in front of it one request that it's serving, in a progress ring.
    pub fn draw_server(&self, scene: &mut Scene, instance: &Instance) {
        let tone = if instance.condition().is_some() { Tone::Red } else { REQUEST };
        let server = Actor::new(Icon::Server, self.server, tone).fault(instance.fault());
        scene.add(&self.key, server);
        if instance.busy == 0 {
            return;
        }

        let head = self.queue.edge_toward(self.server.center());
        let door = self.server.edge_toward(self.queue.center());
        let center = head.toward(door, 0.5);
        let radius = (0.33 * head.distance_to(door)).min(2.0 * self.dot_radius());

        let serving = instance.serving().next();
        let dot = Dot::new(center, 0.8 * radius, REQUEST);
        self.add_request(scene, serving.map(|(attempt, _)| attempt), "serving", dot);
        // Beside a crowd, the ring would be too small to read.
        if let Some((_, progress)) = serving.filter(|_| self.abreast <= 1) {
            let ring = |turns| Mark::arcs(center, radius, [[0.0, turns]], REQUEST).width(2.0);
            scene.add(format!("{}/ring", self.key), ring(1.0).faint());
            scene.add(format!("{}/progress", self.key), ring(progress));
        }
    }

    /// Adds a dot under its attempt's key, or under the name of its `place` if it isn't traced.
    fn add_request(&self, scene: &mut Scene, attempt: Option<&Attempt>, place: &str, dot: Dot) {
        match attempt {
            Some(attempt) if attempt.is_abandoned => scene.add(&attempt.key, dot.hollow()),
            Some(attempt) => scene.add(&attempt.key, dot),
            None => scene.add(format!("{}/request/{place}", self.key), dot),
        }
    }

    /// Draws the first `count` places as one part.
    fn crowd(&self, count: usize, tone: Tone) -> Mark {
        crowd((0..count).map(|position| self.slot(position)), 1.1 * self.dot_radius(), tone)
    }

    fn is_upright(&self) -> bool {
        self.queue.height() > self.queue.width()
    }

    fn lanes(&self) -> usize {
        self.abreast.max(1)
    }

    /// Returns one of the single files that the tube is divided into.
    fn lane(&self, index: usize) -> Queue {
        let tube = self.queue;
        let inset = |across: f64, down: f64| {
            Rect::around(tube.center(), tube.width() - 2.0 * across, tube.height() - 2.0 * down)
        };
        let thickness = tube.width().min(tube.height());
        let side = SIDE_MARGIN * thickness;
        let end = END_MARGIN * thickness;

        let bounds = match self.lanes() {
            1 => tube,
            lanes if self.is_upright() => inset(side, end).column(index, lanes),
            lanes => inset(end, side).row(index, lanes),
        };
        Queue { bounds, tone: Tone::Gray }
    }
}

/// Draws any number of dots as one path of circles, whose strokes are wide enough to fill them.
pub fn crowd(centers: impl IntoIterator<Item = Point>, dot_radius: f64, tone: Tone) -> Mark {
    let radius = dot_radius / 2.0;
    let half = format!("a{radius:.2} {radius:.2} 0 0 1");
    let outline = format!("{half} {dot_radius:.2} 0{half} -{dot_radius:.2} 0Z");

    let circle = |center: Point| format!("M{:.1} {:.1}{outline}", center.x - radius, center.y);
    Mark::path(centers.into_iter().map(circle).collect(), tone).width(dot_radius)
}

/// Draws any number of crosses as one path, to mark failures among a [`crowd`] of the same radius.
pub fn crosses(centers: impl IntoIterator<Item = Point>, dot_radius: f64, tone: Tone) -> Mark {
    let arm = 0.75 * dot_radius;
    let cross = |center: Point| {
        [arm, -arm].map(|rise| [center.offset(-arm, -rise), center.offset(arm, rise)])
    };
    Mark::lines(centers.into_iter().flat_map(cross), tone).width(0.45 * dot_radius)
}
