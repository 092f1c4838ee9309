//! The scene with regions. A client has one line to each region instead of one to each replica.

use hb_diagram::Kind;
use hb_diagram::scene::{
    self, Actor, Align, Callout, Canvas, Edge, Group, Icon, Label, Link, Mark, Person, Pill, Point,
    Rect, Route, Scene, Target, Tone,
};
use hb_sim::protocol::{Cluster, NodeId, Status};
use hb_sim::{History, Micros};

use super::region_layout::RegionLayout;
use super::stats::{format_latency, millis};
use super::{READ, SHARED, WRITE, fitting, wording};
use crate::quorum::explanation::moment::{self, Replica, shows_reader};
use crate::quorum::explanation::narration::message_label;
use crate::quorum::explanation::outage;
use crate::quorum::explanation::outcome::is_blocked;
use crate::quorum::model::nodes::{CLIENTS, Client, Phase, clients};
use crate::quorum::model::operations::{Focus, Operation};
use crate::quorum::model::regions::{Region, Regions};
use crate::quorum::model::{Message, Quorum, READER, READER_2, WRITER, price};

/// Draws the latest read as of `at`, and the write that it should see.
pub(super) fn draw(
    history: &History<Cluster<Quorum>>,
    at: Micros,
    canvas: Canvas,
    regions: Regions,
) -> Scene {
    let world = history.world_at(at);
    let explanation = outage::explain(history, at);
    let focus = Focus::new(&world);
    let replicas = moment::replicas(&world, focus);
    let has_second_reader = shows_reader(&world, history.last(), READER_2);

    let mut painter = Painter {
        scene: Scene::new(canvas, wording::description(explanation.headline, &world, &replicas)),
        layout: RegionLayout { canvas, regions, has_second_reader },
        world: &world,
        focus,
        replicas: &replicas,
    };
    for (node, client) in clients(&world) {
        if node == WRITER || shows_reader(&world, history.last(), node) {
            let is_stuck = client.pending().is_some_and(|pending| is_blocked(history, at, pending));
            painter.client(node, client, is_stuck);
        }
    }
    for (number, replica) in (1..).zip(&replicas) {
        painter.replica(number, replica);
    }
    for region in regions.all() {
        painter.region(region);
    }
    painter.quorums();
    painter.distances();

    if let Some(text) = explanation.callout {
        let bounds = canvas.bounds();
        painter.scene.add("callout", Callout::new(&text, bounds.below(-15.0), bounds.width()));
    }
    painter.messages(at);
    painter.scene
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: RegionLayout,
    world: &'a Cluster<Quorum>,
    focus: Focus<'a>,
    replicas: &'a [Replica],
}

impl Painter<'_> {
    /// Draws a person, with what they do and its result.
    fn client(&mut self, node: NodeId, client: &Client, is_blocked: bool) {
        let bounds = self.layout.client(node);
        let name = self.world.protocol().node_name(node);
        let tone = match node {
            WRITER => WRITE,
            READER => READ,
            _ => Person::CLEO.tone,
        };
        self.scene.add(&name, Actor::new(Icon::Person, bounds, tone).fault(self.world.fault(node)));
        self.scene.add_target(Target::node(node, &name, bounds));

        let result = self.result(node, client, is_blocked);
        let pill = |(text, tone): &(String, Tone), anchor| Pill::new(text, anchor, *tone);
        let pill_width =
            result.as_ref().map_or(0.0, |result| pill(result, bounds.center()).bounds().width());

        let placed = self.activities(node, &name, client).into_iter().find_map(|text| {
            let width = Label::new(&text, bounds.center(), Tone::Ink).bounds().width();
            Some((text, beside(bounds, width, pill_width, self.layout.canvas)?))
        });
        let Some((text, [label_start, pill_start])) = placed else { return };

        let label = Label::new(text, label_start, Tone::Ink).align(Align::Start).with_halo();
        self.scene.add(format!("{name}/activity"), label);
        if let Some(result) = &result {
            let pill = pill(result, pill_start).align(Align::Start);
            let is_answer = node != WRITER && client.pending().is_none();
            self.scene.add(format!("{name}/result"), if is_answer { pill.filled() } else { pill });
        }
    }

    /// Says what a client is doing or last did, longest first.
    fn activities(&self, node: NodeId, name: &str, client: &Client) -> [String; 3] {
        let level = self.layout.regions.client(node).level.label();
        let activity = match (client.log.last(), self.focus.write) {
            (None, _) if node == WRITER => name.to_owned(),
            (None, _) => format!("{name} hasn’t read yet"),
            (Some(write), _) if write.is_write => format!("{name} writes {}", price(write.version)),
            (Some(read), Some(write)) if write.precedes(read) => format!("Then {name} reads"),
            (Some(read), Some(write)) if read.precedes(write) => format!("Earlier, {name} read"),
            (Some(_), Some(_)) => format!("Meanwhile, {name} reads"),
            (Some(_), None) => format!("{name} reads"),
        };

        let shows_level = self.layout.canvas == Canvas::Wide && !client.log.is_empty();
        let longest = if shows_level { format!("{activity} at {level}") } else { activity.clone() };
        [longest, activity, name.to_owned()]
    }

    /// Returns the state of a client's latest operation, with its progress or its latency.
    fn result(&self, node: NodeId, client: &Client, is_blocked: bool) -> Option<(String, Tone)> {
        let params = self.world.protocol().params();
        let operation = client.log.last()?;
        if client.pending().is_some() && self.world.status(node) != Status::Crashed {
            let (tally, threshold) = match &client.phase {
                Phase::WriteBack(_, confirmed) => (confirmed, params.write_threshold()),
                _ => (&operation.quorum, self.layout.regions.threshold(node)),
            };
            let (state, tone) =
                if is_blocked { ("✗ Blocked", Tone::Red) } else { ("Waiting", Tone::Gray) };
            return Some((format!("{state}: {} of {}", tally.count(), threshold.size()), tone));
        }

        let (text, tone) = wording::result(self.world, client)?;
        Some(match operation.latency().filter(|_| operation.is_write) {
            Some(latency) => (format!("{text} in {}", format_latency(millis(latency))), tone),
            None => (text, tone),
        })
    }

    /// Draws a replica, with its name.
    fn replica(&mut self, number: u8, replica: &Replica) {
        let name = &replica.name;
        let bounds = self.layout.cylinder(number);
        let actor =
            Actor::new(Icon::Component(Kind::Database), bounds, self.tone_of(replica.version));
        self.scene
            .add(name, actor.value(price(replica.version)).fault(self.world.fault(replica.id)));

        let anchor = bounds.below(self.layout.canvas.pick(10.0, 13.0));
        let slot = self.layout.slot(number);
        let detail = match replica.read_version {
            Some(answer) if answer != replica.version => format!("{name} had {}", price(answer)),
            _ if replica.is_slow => format!("{name} slow"),
            _ => name.clone(),
        };
        let names = [detail, name.clone()].map(|text| Label::note(text, anchor));
        if let Some(label) = fitting(slot.width(), names) {
            self.scene.add(format!("{name}/name"), label);
        }

        let full_name = self.world.protocol().node_name(replica.id);
        self.scene.add_target(Target::node(replica.id, full_name, slot));
    }

    /// Draws a region's outline and name, and its lines to the writer and to any reader.
    fn region(&mut self, region: Region) {
        let name = region.label();
        let outline = Mark::path(rounded_outline(self.layout.region(region)), Tone::Gray);
        self.scene.add(format!("{name}/outline"), outline.width(1.0).dashed());

        let anchor = self.layout.region_name(region);
        let label = if self.members(region).all(|(_, replica)| replica.status == Status::Crashed) {
            Label::new(format!("{name} is down"), anchor, Tone::Red)
        } else {
            Label::new(name, anchor, Tone::Ink)
        };
        self.scene.add(name, label);

        let has_acked = self.members(region).any(|(_, replica)| replica.in_write_quorum);
        self.link(WRITER, region, has_acked);
        if let Some(read) = self.focus.read.filter(|read| read.client != WRITER) {
            let has_answered = self.members(region).any(|(_, each)| each.read_version.is_some());
            let threshold = self.layout.regions.threshold(read.client);
            let is_asked = self.members(region).any(|(number, _)| threshold.includes(number));
            if has_answered || (is_asked && !read.has_returned()) {
                self.link(read.client, region, has_answered);
            }
        }
    }

    /// Draws a solid line if the region has a member of the client's quorum, or else a faint one.
    fn link(&mut self, client: NodeId, region: Region, has_member: bool) {
        const SOLID_WIDTH: f64 = 1.8;

        let network = self.world.network();
        let is_connected = self.members(region).any(|(_, replica)| {
            network.can_reach(client, replica.id) && network.can_reach(replica.id, client)
        });
        let route = self.layout.link(client, region);
        let arrow = self.layout.arrow(client, region);
        let tone = if client == WRITER { WRITE } else { READ };
        let key = |kind| format!("{}/{client}/{kind}", region.label());

        if !is_connected {
            self.scene.add(key("cut"), Link::cut(route));
        } else if has_member {
            self.scene.add(key("solid"), Mark::path(route.path_data(), tone).width(SOLID_WIDTH));
            self.scene.add(key("arrow"), Link::arrow(arrow, tone));
        } else {
            self.scene.add(key("idle"), Link::idle(route));
            self.scene.add(key("stem"), Link::idle(arrow));
        }
    }

    /// Draws both quorums, and highlights the replicas that they share.
    fn quorums(&mut self) {
        let has_acked = |replica: &Replica| replica.in_write_quorum;
        let has_answered = |replica: &Replica| replica.read_version.is_some();
        if let Some(write) = self.focus.write {
            self.quorum(write, &self.runs(has_acked), Edge::Top, WRITE);
        }
        if let Some(read) = self.focus.read {
            self.quorum(read, &self.runs(has_answered), Edge::Bottom, READ);
        }

        for (first, last) in self.runs(|replica| has_acked(replica) && has_answered(replica)) {
            let bounds = Rect { right: self.layout.slot(last).right, ..self.layout.slot(first) };
            self.scene.add(format!("overlap/{first}"), Group { bounds, tone: SHARED });
        }
    }

    /// Draws a titled box around each run of an operation's members.
    fn quorum(&mut self, operation: &Operation, runs: &[(u8, u8)], edge: Edge, tone: Tone) {
        let name = self.world.protocol().node_name(operation.client);
        let size = self.layout.regions.threshold(operation.client).size();
        let mut titles = vec![format!("{name}’s quorum"), name.clone()];
        if runs.len() == 1 && operation.has_returned() {
            titles.insert(0, format!("{name} waits for {size}"));
        }

        for (index, &(first, last)) in runs.iter().enumerate() {
            let bounds = self.layout.quorum(first, last, edge);
            let key = format!("quorum/{}/{index}", tone.id());
            self.scene.add(&key, Group { bounds, tone });

            let anchor = self.layout.title(bounds, edge);
            // A lone member of a larger quorum gets only the name.
            let skipped = if first == last && runs.len() > 1 { titles.len() - 1 } else { 0 };
            let labels = titles.iter().skip(skipped).map(|text| Label::new(text, anchor, tone));
            let fits = |label: &Label| label.bounds().width() + 2.0 <= bounds.width();
            self.scene.add_first_that_fits(format!("{key}/title"), labels.filter(fits));
        }
    }

    /// Returns the first and last of each run of neighbors in a region that pass a test.
    fn runs(&self, is_member: impl Fn(&Replica) -> bool) -> Vec<(u8, u8)> {
        let mut runs: Vec<(u8, u8)> = Vec::new();
        for (number, _) in (1..).zip(self.replicas).filter(|(_, replica)| is_member(replica)) {
            let starts_region = self.layout.regions.position_of(number) == 0;
            match runs.last_mut() {
                Some((_, last)) if *last + 1 == number && !starts_region => *last = number,
                _ => runs.push((number, number)),
            }
        }
        runs
    }

    /// Labels each gap between two regions with the delay. A phone has room only under the gap.
    fn distances(&mut self) {
        let layout = self.layout;
        let delay = layout.regions.delay.to_string();
        for region in layout.regions.all().skip(1) {
            let key = format!("{}/distance", region.label());
            let bounds = layout.region(region);
            let x = bounds.left - layout.gap() / 2.0;

            if layout.canvas == Canvas::Narrow {
                let pills = [format!("{delay} one way"), delay.clone()]
                    .map(|text| Pill::new(text, Point::new(x, bounds.bottom), Tone::Gray));
                let fits = |pill: &Pill| pill.bounds().width() < 0.8 * bounds.width();
                self.scene.add_first_that_fits(key, pills.into_iter().filter(fits));
                continue;
            }

            let middle = Point::new(x, bounds.center().y);
            for (side, direction) in [("left", -1.0), ("right", 1.0)] {
                let tip = middle.offset(direction * (layout.gap() / 2.0 - 5.0), 0.0);
                let arrow = Link::arrow(Route::straight(middle, tip), Tone::Gray);
                self.scene.add(format!("{key}/{side}"), arrow);
            }
            let note = |text, down| [Label::note(text, middle.offset(0.0, down))];
            self.scene.add_first_that_fits(&key, note(delay.as_str(), -16.0));
            self.scene.add_first_that_fits(format!("{key}/note"), note("one way", 16.0));
        }
    }

    /// Draws the messages in flight, oldest first.
    fn messages(&mut self, at: Micros) {
        /// The part of a route that a message travels. It stays clear of the client's labels.
        const SPAN: (f64, f64) = (0.4, 0.9);

        let is_awaited = |client, op| {
            self.focus.read.is_some_and(|read| {
                read.client == client && read.number == op && !read.has_returned()
            })
        };
        let mut in_flight = Vec::from_iter(self.world.in_flight());
        in_flight.sort_by_key(|(_, envelope)| envelope.id);

        let mut messages = Vec::new();
        for (arrives_at, envelope) in in_flight {
            let label = message_label(&envelope.message);
            let (text, tone) = match envelope.message {
                // Only the read that is shown has lines, and only until it returns.
                Message::ReadResponse { op, .. } if !is_awaited(envelope.to, op) => continue,
                Message::Read { op } if !is_awaited(envelope.from, op) => continue,
                Message::ReadResponse { version, .. } | Message::Write { version, .. } => {
                    (price(version), self.tone_of(version))
                }
                Message::Read { .. } => (label.text, READ),
                _ => (label.text, WRITE),
            };

            let elapsed = at.progress(envelope.sent, arrives_at);
            let is_to_client = envelope.to <= CLIENTS;
            let Some(route) = self.route(envelope.from, envelope.to) else { continue };
            let outward = if is_to_client { 1.0 - elapsed } else { elapsed };
            let center = route.point_at(SPAN.0 + outward * (SPAN.1 - SPAN.0));

            let message = scene::Message::at(text, center, tone).selectable(envelope.id);
            messages.push((envelope.id, if label.reply { message.reply() } else { message }));
        }
        for (id, message) in messages {
            self.scene.add_message(format!("message/{id}"), message);
        }
    }

    /// Returns the path between two nodes, starting at the client if there is one.
    fn route(&self, from: NodeId, to: NodeId) -> Option<Route> {
        let layout = self.layout;
        let to_replica = |client, replica| layout.link(client, layout.regions.region_of(replica));
        match [from, to].map(|node| self.world.protocol().replica_number(node)) {
            [None, None] => None,
            [None, Some(replica)] => Some(to_replica(from, replica)),
            [Some(replica), None] => Some(to_replica(to, replica)),
            [Some(source), Some(target)] => {
                let [start, end] = [source, target].map(|each| layout.cylinder(each).top_center());
                Some(Route::arch(start, end, layout.canvas.pick(42.0, 62.0)))
            }
        }
    }

    /// Returns a region's replicas, each with its number.
    fn members(&self, region: Region) -> impl Iterator<Item = (u8, &Replica)> {
        let regions = self.layout.regions;
        (1..).zip(self.replicas).filter(move |(number, _)| regions.region_of(*number) == region)
    }

    /// Returns the writer's color for her value, and gray for an older one.
    fn tone_of(&self, version: u32) -> Tone {
        let is_current = self.focus.write.is_some_and(|write| version >= write.version);
        if is_current { WRITE } else { Tone::Gray }
    }
}

/// Returns where a client's label and pill start: both after its icon, one on each side, or both
/// before it. Returns `None` if the row has no room.
fn beside(icon: Rect, label: f64, pill: f64, canvas: Canvas) -> Option<[Point; 2]> {
    let gap = canvas.pick(5.0, 8.0);
    let after = icon.right + gap;
    let before = icon.left - gap;

    let starts = [
        [after, after + label + gap],
        [before - label, after],
        [before - pill - gap - label, before - pill],
    ];
    let fits = |[first, second]: &[f64; 2]| *first >= 0.0 && second + pill <= canvas.bounds().right;
    Some(starts.into_iter().find(fits)?.map(|x| Point::new(x, icon.center().y)))
}

/// Returns the path data of a rectangle with round corners.
fn rounded_outline(bounds: Rect) -> String {
    const RADIUS: f64 = 8.0;
    let width = bounds.width() - 2.0 * RADIUS;
    let height = bounds.height() - 2.0 * RADIUS;
    let corner = |x: f64, y: f64| format!("a{RADIUS} {RADIUS} 0 0 1 {} {}", x * RADIUS, y * RADIUS);
    format!(
        "M{:.1} {:.1}h{width:.1}{}v{height:.1}{}h-{width:.1}{}v-{height:.1}{}Z",
        bounds.left + RADIUS,
        bounds.top,
        corner(1.0, 1.0),
        corner(-1.0, 1.0),
        corner(-1.0, -1.0),
        corner(1.0, -1.0),
    )
}
