//! The lab's scene: two replicas' keys, under a tree that shows where their hashes agree.
//!
//! The replicas' trees have the same shape, so they are drawn as one.

mod layout;
#[cfg(test)]
mod tests;
mod wording;

use std::ops::Range;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Cell, Dot, Icon, Label, Link, Mark, Point, Rect, Route, Scene,
    Stat, Tone,
};
use hb_sim::prose::format_thousands;
use hb_sim::{History, Micros};

use self::layout::{COLUMNS, LAST_BOXED_LEVEL, Layout};
use super::MerkleSync;
use super::replicas::{ROOT, Side};
use super::world::{format_bytes, format_keys};

/// The gap between the root and each replica's hash.
const HASH_GAP: f64 = 8.0;
/// How far under a stale key its label is.
const STALE_DROP: f64 = 11.0;

/// Draws the comparison as of `at`. The hashes and values are those from before the repair.
pub fn draw(history: &History<MerkleSync>, at: Micros, canvas: Canvas) -> Scene {
    let world = history.world_at(at);
    let mut painter = Painter {
        scene: Scene::new(canvas, wording::description(&world)),
        layout: Layout { canvas, params: *world.params() },
        world: &world,
    };

    for node in painter.boxed_nodes() {
        painter.node(node);
    }
    painter.branches();
    painter.notes();
    painter.replica(Side::Fresh, "A", Tone::Blue);
    painter.replica(Side::Stale, "B", Tone::Purple);
    painter.stale_keys();
    painter.copies();

    let center = canvas.bounds().below(canvas.pick(-22.0, -26.0));
    let callout = Callout::new(&wording::callout(&world), center, canvas.bounds().width());
    painter.scene.add("callout", callout);
    painter.scene
}

/// Returns what the comparison has cost as of `at`.
pub fn stats(history: &History<MerkleSync>, at: Micros) -> Vec<Stat> {
    let world = history.world_at(at);
    let keys = world.params().keys;
    let hashes = world.hashes_compared();
    let tone = if hashes > keys { Tone::Red } else { Tone::Ink };

    let mut stats = vec![Stat::new("Hashes compared", format_thousands(hashes.into()), tone)];
    if keys == COLUMNS {
        stats.push(Stat::new("Without a tree (one per key)", keys.to_string(), Tone::Ink));
    } else {
        stats.push(Stat::new("Round trips", world.rounds().to_string(), Tone::Ink));
        stats.push(Stat::new("Data sent", format_bytes(world.bytes_sent()), Tone::Ink));
    }
    stats
}

/// What the replicas know about a node so far.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Finding {
    /// They haven't reached it.
    Pending,
    /// They won't reach it, because an ancestor matches.
    Skipped,
    Matches,
    Differs,
}

impl Finding {
    fn of(node: u32, world: &MerkleSync) -> Self {
        let is_compared = |node| world.compared().binary_search(&node).is_ok();
        let differs = |node| world.replicas().differ_at(node);
        let mut ancestors = (1..=node.ilog2()).map(|generations| node >> generations);

        if is_compared(node) {
            if differs(node) { Self::Differs } else { Self::Matches }
        } else if ancestors.any(|ancestor| is_compared(ancestor) && !differs(ancestor)) {
            Self::Skipped
        } else {
            Self::Pending
        }
    }
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    world: &'a MerkleSync,
}

impl Painter<'_> {
    fn boxed_nodes(&self) -> Range<u32> {
        ROOT..2 << self.layout.params.levels.min(LAST_BOXED_LEVEL)
    }

    /// Returns whether each cell is one key, instead of a range of them.
    fn shows_values(&self) -> bool {
        self.layout.params.keys == COLUMNS
    }

    /// Draws a node as the result of comparing the replicas' hashes there.
    fn node(&mut self, node: u32) {
        let key = format!("node/{node}");
        let bounds = self.layout.node_box(node);
        let finding = Finding::of(node, self.world);
        let text = wording::finding(finding, bounds.width());

        match finding {
            Finding::Pending => self.scene.add(key, Cell::new(text, bounds, Tone::Gray)),
            Finding::Matches => self.scene.add(key, Cell::new(text, bounds, Tone::Green)),
            Finding::Differs => self.scene.add(key, Cell::new(text, bounds, Tone::Red)),
            Finding::Skipped => {
                self.scene.add(key, Dot::new(bounds.center(), 4.5, Tone::Gray).hollow());
            }
        }
    }

    /// Draws the tree's lines, with the trail of differing hashes in red.
    fn branches(&mut self) {
        let layout = self.layout;
        let differs = |node: &u32| Finding::of(*node, self.world) == Finding::Differs;
        let line_to = |node: u32| [layout.node(node / 2), layout.node(node)];

        let boxed = self.boxed_nodes();
        let (trail, others): (Vec<u32>, Vec<u32>) = boxed.clone().skip(1).partition(differs);
        let deep_trail = self.world.compared().iter().copied().filter(|node| *node >= boxed.end);
        let deep_trail = deep_trail.filter(|node| self.world.replicas().differ_at(*node));

        // Each of the lowest boxes covers the cells under it.
        let covers = (0..COLUMNS).map(|column| {
            let generations = LAST_BOXED_LEVEL.saturating_sub(layout.params.levels);
            let node = (COLUMNS + column) >> generations;
            [layout.node(node), layout.cell(Side::Fresh, column).top_center()]
        });

        let plain = others.into_iter().map(line_to).chain(covers);
        self.scene.add("branches", Mark::lines(plain, Tone::Gray).width(0.7));
        self.scene.add("trail", Mark::lines(trail.into_iter().map(line_to), Tone::Red).width(2.2));
        self.scene.add("trail/deep", Mark::lines(deep_trail.map(line_to), Tone::Red).width(1.4));
    }

    /// Says what each level's hashes cover, and where the search stops.
    fn notes(&mut self) {
        let layout = self.layout;
        let levels = self.boxed_nodes().end.ilog2();
        let is_wide = layout.canvas == Canvas::Wide;
        // A phone labels only the top and the bottom.
        for level in (0..levels).filter(|level| is_wide || [0, levels - 1].contains(level)) {
            let anchor = Point::new(layout.canvas.pick(9.0, 20.0), layout.level(level));
            let keys = format_keys(layout.params.keys >> level);
            let texts = is_wide.then(|| format!("Hash of {keys}")).into_iter().chain([keys]);
            let labels = texts.map(|text| Label::note(text, anchor).align(Align::Start));
            self.scene.add_first_that_fits(format!("level/{level}"), labels);
        }

        for node in ROOT..self.boxed_nodes().end / 2 {
            let [left, right] = [2 * node, 2 * node + 1].map(|child| layout.node(child));
            let label = Label::new("skipped", left.toward(right, 0.5), Tone::Green);
            let has_room = label.bounds().width() + 12.0 < left.distance_to(right);
            if has_room && Finding::of(node, self.world) == Finding::Matches {
                self.scene.add(format!("node/{node}/skipped"), label);
            }
        }

        let root = layout.node_box(ROOT);
        let hash =
            |side, anchor, tone| Label::new(wording::root_hash(self.world, side), anchor, tone);
        let fresh = hash(Side::Fresh, root.left_center().offset(-HASH_GAP, 0.0), Tone::Blue);
        let stale = hash(Side::Stale, root.right_center().offset(HASH_GAP, 0.0), Tone::Purple);
        self.scene.add("A/hash", fresh.align(Align::End));
        self.scene.add("B/hash", stale.align(Align::Start));
    }

    /// Draws a replica and its row of keys.
    fn replica(&mut self, side: Side, name: &str, tone: Tone) {
        let bounds = self.layout.database(side);
        self.scene.add(name, Actor::new(Icon::Component(Kind::Database), bounds, tone));
        self.scene.add(format!("{name}/name"), Label::name(format!("Replica {name}"), bounds));

        if !self.shows_values() {
            self.scene.add(format!("{name}/keys"), Mark::area(self.layout.row(side), 4.0, tone));
            return;
        }
        for (column, price) in (0..COLUMNS).zip(wording::PRICES) {
            let key = format!("{name}/{column}");
            let bounds = self.layout.cell(side, column);
            let stale = &self.world.replicas().stale_keys;
            let differs = stale.contains(&column);
            // The keys that agree recede behind those that don't.
            let tone = if differs || stale.is_empty() { tone } else { Tone::Gray };

            if differs && matches!(side, Side::Stale) {
                let old_price = price - wording::PRICE_RISE;
                self.scene.add(key, Cell::new(format!("${old_price}"), bounds, Tone::Red).filled());
            } else {
                self.scene.add(key, Cell::new(format!("${price}"), bounds, tone));
            }
        }
    }

    /// Marks the keys that are stale on B.
    fn stale_keys(&mut self) {
        let layout = self.layout;
        let stale = &self.world.replicas().stale_keys;

        if self.shows_values() {
            // Neighbors share a label, because theirs would run together.
            let columns: Vec<u32> = (0..COLUMNS).filter(|key| stale.contains(key)).collect();
            for keys in columns.chunk_by(|left, right| left + 1 == *right) {
                let (Some(&first), Some(&last)) = (keys.first(), keys.last()) else { continue };
                let anchor = layout.span(Side::Stale, first..last + 1).below(STALE_DROP);
                self.scene.add(format!("stale/{first}"), Label::new("stale", anchor, Tone::Red));
            }
        } else {
            // Many thick lines would run together.
            let width = if stale.len() > 50 { 0.4 } else { 2.5 };
            let spans = stale.iter().map(|key| layout.span(Side::Stale, *key..key + 1));
            let ticks = spans.map(|span| [span.top_center(), span.bottom_center()]);
            self.scene.add("stale/keys", Mark::lines(ticks, Tone::Red).width(width));

            let total = Label::new(
                format_keys(layout.params.keys),
                layout.row(Side::Fresh).center(),
                Tone::Blue,
            );
            self.scene.add("total", total);

            let anchor = layout.row(Side::Stale).below(12.0);
            self.scene.add("stale", Label::note(wording::stale_keys(self.world), anchor));
        }
    }

    /// Draws an arrow from A to B in each column that has had keys copied.
    fn copies(&mut self) {
        let layout = self.layout;
        let sent = self.world.sent_leaves().iter().flat_map(|leaf| layout.params.key_range(*leaf));
        let sent: Vec<u32> = sent.collect();
        let column_of = |key: &u32| key * COLUMNS / layout.params.keys;

        let mut arrows: Vec<Rect> = Vec::new();
        for keys in sent.chunk_by(|left, right| column_of(left) == column_of(right)) {
            let key = keys[keys.len() / 2];
            let [from, to] = [Side::Fresh, Side::Stale].map(|side| layout.span(side, key..key + 1));
            let route = Route::between(from, to);
            self.scene.add(format!("copy/{key}"), Link::arrow(route, Tone::Blue));
            arrows.push(Rect::around(route.point_at(0.5), 14.0, 1.0));
        }

        let row = layout.row(Side::Fresh);
        let label = |anchor| Label::new(wording::copy(self.world), anchor, Tone::Blue);
        let beside = arrows.iter().flat_map(|arrow| {
            [
                label(arrow.right_center().offset(1.0, 0.0)).align(Align::Start),
                label(arrow.left_center().offset(-1.0, 0.0)).align(Align::End),
            ]
        });
        let is_clear = |area: Rect| {
            let is_in_row = row.left < area.left && area.right < row.right;
            is_in_row && !arrows.iter().any(|arrow| arrow.overlaps(area))
        };
        self.scene.add_first_that_fits("copy", beside.filter(|label| is_clear(label.bounds())));
    }
}
