//! The instances of the service that has the chapter's hot key, side by side.

use hb_diagram::scene::{
    Actor, Align, Canvas, Dot, Group, Icon, Label, Link, Mark, Meter, Pill, Point, Queue, Rect,
    Route, Scene, Tone,
};
use hb_service_sim::Scope;
use hb_service_views::format::{self, number, percent};

use crate::trace_detective::incident::{INSTANCES, WINDOW, ZONES};
use crate::trace_detective::params::{HEATMAP, METRICS, Suspect};
use crate::trace_detective::{Incident, Investigation, Telemetry};

/// An instance is overloaded if more than this share of its calls are slow.
const MOSTLY_SLOW: f64 = 0.5;
/// How many waiting calls a queue has room to show.
const QUEUE_SLOTS: f64 = 4.0;

/// One instance's averages over the incident.
#[derive(Clone, Copy, Debug)]
struct Load {
    queued: f64,
    utilization: f64,
    is_overloaded: bool,
}

/// What the instances' measurements show.
pub(super) struct CloseUp {
    /// Each instance's load, or nothing until the measurements are in.
    loads: Vec<Load>,
    /// Whether it's about utilization instead of queues.
    is_dashboard: bool,
}

impl CloseUp {
    pub const SERVICE: Suspect = Incident::CHAPTER.service;
    /// The rows of the waterfall that stay above it.
    pub const PATH: [Suspect; 3] = [Suspect::Gateway, Suspect::Checkout, Self::SERVICE];

    /// Returns `None` unless the reader has opened the evidence for it.
    pub fn read(
        investigation: &Investigation,
        telemetry: &Telemetry<'_>,
        is_measured: bool,
    ) -> Option<Self> {
        let is_dashboard = investigation.config.get(METRICS);
        let is_open = is_dashboard || investigation.config.get(HEATMAP);
        if !is_open || !investigation.is_from_chapter() {
            return None;
        }

        let report = &telemetry.recording.report;
        let component = report.topology.component(Self::SERVICE.id())?;
        let load = |(index, slow_share): (usize, f64)| {
            let stats = report.summary(Scope::Instance(component, index), WINDOW);
            Load {
                queued: stats.average(stats.queued),
                // Each instance has one worker.
                utilization: stats.average(stats.busy),
                is_overloaded: slow_share > MOSTLY_SLOW,
            }
        };
        let heatmap = is_measured.then(|| telemetry.heatmap(Self::SERVICE));
        let loads = heatmap.into_iter().flatten().enumerate().map(load).collect();
        Some(Self { loads, is_dashboard })
    }

    /// Adds the instances in a box that hangs from `service`, grouped by zone.
    pub fn draw(&self, scene: &mut Scene, canvas: Canvas, service: Rect) {
        let bounds =
            canvas.pick(Rect::new(1.0, 120.0, 334.0, 137.0), Rect::new(8.0, 180.0, 644.0, 204.0));
        let stem = Route::straight(service.below(1.0), Point::new(service.center().x, bounds.top));
        scene.add("instances", Group { bounds, tone: Tone::Blue });
        scene.add("instances/stem", Link::wire(stem));
        self.heading(scene, canvas, bounds);

        let columns = bounds.expanded(-canvas.pick(3.0, 12.0));
        let mut position = 0;
        for (zone, zone_name) in ZONES.iter().enumerate() {
            let left = columns.column(position, INSTANCES).left;
            for index in (zone..INSTANCES).step_by(ZONES.len()) {
                self.instance(scene, canvas, index, columns.column(position, INSTANCES));
                position += 1;
            }
            let right = columns.column(position, INSTANCES).left;

            let y = bounds.bottom - canvas.pick(20.0, 27.0);
            let bracket = format!("M{:.1} {:.1}v4H{:.1}v-4", left + 4.0, y - 4.0, right - 4.0);
            let anchor = Point::new(left.midpoint(right), y.midpoint(bounds.bottom));
            scene.add(format!("zone/{zone_name}"), Mark::path(bracket, Tone::Gray).width(1.0));
            scene.add(
                format!("zone/{zone_name}/name"),
                Label::note(format!("Zone {zone_name}"), anchor),
            );
        }
    }

    fn heading(&self, scene: &mut Scene, canvas: Canvas, bounds: Rect) {
        let y = bounds.top + canvas.pick(14.0, 18.0);
        let title = if self.loads.is_empty() {
            "Stock’s eight instances"
        } else if self.is_dashboard {
            canvas.pick("Stock’s instances", "How busy Stock’s eight instances are")
        } else {
            "Calls waiting at Stock’s eight instances"
        };
        let title = Label::new(title, Point::new(bounds.left + 10.0, y), Tone::Blue);
        scene.add("instances/title", title.align(Align::Start));

        if let Some(average) = self.average_utilization().filter(|_| self.is_dashboard) {
            let text = format!("Dashboard: {} busy", percent(average));
            let pill = Pill::new(text, Point::new(bounds.right - 6.0, y), Tone::Blue);
            scene.add("dashboard", pill.filled().align(Align::End));
        }
    }

    /// Adds a server, under its queue or its utilization.
    fn instance(&self, scene: &mut Scene, canvas: Canvas, index: usize, column: Rect) {
        let key = format!("instance/{index}");
        let load = self.loads.get(index);
        let tone = match load {
            None => Tone::Blue,
            Some(load) if load.is_overloaded => Tone::Red,
            Some(_) => Tone::Green,
        };

        let size = canvas.pick(26.0, 44.0);
        let server = Rect::around(column.below(-canvas.pick(50.0, 63.0)), size, size);
        scene.add(&key, Actor::new(Icon::Server, server, tone));
        if canvas == Canvas::Wide || load.is_some_and(|load| load.is_overloaded) {
            scene.add(format!("{key}/name"), Label::name(Self::name(index), server));
        }

        let slot = canvas.pick(10.5, 16.0);
        let height = QUEUE_SLOTS * slot;
        let gauge = Rect::around(server.above(2.0 + height / 2.0), slot, height);
        let Some(load) = load else {
            let unknown = Label::new("?", gauge.center(), Tone::Gray).size(canvas.pick(18.0, 24.0));
            return scene.add(format!("{key}/unknown"), unknown);
        };

        if self.is_dashboard {
            Self::utilization(scene, &key, gauge, load, tone);
        } else {
            Self::queue(scene, &key, canvas, Queue { bounds: gauge, tone }, load);
        }
    }

    /// Adds a meter in place of a queue that fills `gauge`.
    fn utilization(scene: &mut Scene, key: &str, gauge: Rect, load: &Load, tone: Tone) {
        const LABEL_HEIGHT: f64 = 16.0;
        let center = gauge.center().offset(0.0, LABEL_HEIGHT / 2.0);
        let bounds = Rect::around(center, 1.5 * gauge.width(), gauge.height() - LABEL_HEIGHT);
        scene.add(format!("{key}/meter"), Meter { bounds, fraction: load.utilization, tone });

        let anchor = bounds.above(LABEL_HEIGHT / 2.0);
        scene.add(format!("{key}/busy"), Label::new(percent(load.utilization), anchor, tone));
    }

    fn queue(scene: &mut Scene, key: &str, canvas: Canvas, queue: Queue, load: &Load) {
        scene.add(format!("{key}/queue"), queue);
        let is_taken = |position: &usize| (*position as f64) < load.queued.round();
        for position in (0..queue.capacity()).filter(is_taken) {
            let dot = Dot::new(queue.slot(position), 1.15 * queue.item_radius(), queue.tone);
            scene.add(format!("{key}/waiting/{position}"), dot);
        }

        if load.is_overloaded {
            let text = number(load.queued) + canvas.pick("", " calls");
            let anchor = Point::new(queue.bounds.right + 3.0, queue.bounds.top + 10.0);
            let label = Label::new(text, anchor, queue.tone).align(Align::Start);
            scene.add(format!("{key}/queued"), label);
        }
    }

    fn name(index: usize) -> String {
        format::instance(Self::SERVICE.id(), Some(index))
    }

    fn average_utilization(&self) -> Option<f64> {
        let total: f64 = self.loads.iter().map(|load| load.utilization).sum();
        (!self.loads.is_empty()).then(|| total / self.loads.len() as f64)
    }

    /// Says what the measurements mean, once they are in.
    pub fn explanation(&self) -> Option<&'static str> {
        let has_overload = self.loads.iter().any(|load| load.is_overloaded);
        let text = if !has_overload {
            "The hot key is split, so no instance falls behind."
        } else if self.is_dashboard {
            "The average hides one overloaded instance."
        } else {
            "The gap is time in one overloaded instance’s queue."
        };
        (!self.loads.is_empty()).then_some(text)
    }

    pub fn description(&self) -> String {
        let Some(average) = self.average_utilization() else {
            return "Stock has eight instances in three zones, which aren’t measured yet."
                .to_owned();
        };

        let overloaded = self.loads.iter().enumerate().find(|(_, load)| load.is_overloaded);
        let finding = overloaded.map_or_else(
            || "None is overloaded.".to_owned(),
            |(index, load)| {
                format!(
                    "{} is overloaded, with {} calls waiting.",
                    Self::name(index),
                    number(load.queued)
                )
            },
        );
        format!("Stock’s eight instances are {} busy on average. {finding}", percent(average))
    }
}
