//! The lab's scene: two replicas, each above its Merkle tree and its row of keys.

mod layout;
#[cfg(test)]
mod tests;
mod wording;

use std::ops::Range;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Callout, Canvas, Cell, Dot, Icon, Label, Link, Mark, Pill, Point, Rect, Route, Scene,
    Stat, Tone,
};
use hb_sim::prose::format_thousands;
use hb_sim::{History, Micros};

use self::layout::{LAST_DRAWN_LEVEL, Layout};
use super::MerkleSync;
use super::replicas::{KEYS, ROOT, Side, key_range};
use super::world::{format_bytes, format_keys};

/// The keys sent per stale key beyond which a repair is marked as wasteful.
const WASTEFUL_RATIO: u32 = 10;

/// Draws the comparison as of `at`. The hashes are those from before the repair.
pub fn draw(history: &History<MerkleSync>, at: Micros, canvas: Canvas) -> Scene {
    let world = history.world_at(at);
    let mut scene = Scene::new(canvas, wording::description(&world));

    for side in [Side::Fresh, Side::Stale] {
        let mut painter =
            Painter { scene: &mut scene, layout: Layout { canvas, side }, world: &world };
        painter.replica();
        painter.hashes();
        painter.branches();
        painter.keys();
        painter.skipped_subtrees();
    }
    add_messages(&mut scene, canvas, &world);

    let center = canvas.bounds().below(-22.0);
    let callout = Callout::new(&wording::callout(&world), center, canvas.bounds().width());
    scene.add("callout", callout);
    scene
}

/// Returns what the comparison has cost as of `at`.
pub fn stats(history: &History<MerkleSync>, at: Micros) -> Vec<Stat> {
    let world = history.world_at(at);
    let hashes = world.hashes_compared();
    let hashes_tone = if hashes > KEYS { Tone::Red } else { Tone::Ink };
    vec![
        Stat::new("Hashes compared", format_thousands(hashes.into()), hashes_tone),
        Stat::new("Round trips", world.rounds().to_string(), Tone::Ink),
        Stat::new("Data sent", format_bytes(world.bytes_sent()), Tone::Ink),
    ]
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

/// Draws the comparison of the roots, and the keys that are sent.
fn add_messages(scene: &mut Scene, canvas: Canvas, world: &MerkleSync) {
    let [fresh, stale] = [Side::Fresh, Side::Stale].map(|side| Layout { canvas, side });

    let route = Route::between(fresh.cell(ROOT), stale.cell(ROOT));
    let (text, tone) = match Finding::of(ROOT, world) {
        Finding::Matches => ("✓ Same hash", Tone::Green),
        Finding::Differs => ("Hashes differ", Tone::Red),
        Finding::Pending | Finding::Skipped => ("Root hashes", Tone::Gray),
    };
    scene.add("roots/link", Link::idle(route));
    scene.add("roots", Pill::new(text, route.point_at(0.5), tone));

    let sent = world.keys_sent();
    if sent > 0 {
        let route = Route::between(fresh.database(), stale.database());
        let verb = canvas.pick("", "Send ");
        let (text, tone) = match sent {
            1 => (format!("Send key {}", world.params().selected_key), Tone::Blue),
            _ if sent > WASTEFUL_RATIO * world.params().differences => {
                (format!("✗ {verb}{}", format_keys(sent)), Tone::Red)
            }
            _ => (format!("{verb}{}", format_keys(sent)), Tone::Blue),
        };
        scene.add("sent/arrow", Link::arrow(route, tone));
        scene.add("sent", Pill::new(text, route.point_at(0.48), tone).filled());
    }
}

/// Adds one replica's half of the scene.
struct Painter<'a> {
    scene: &'a mut Scene,
    layout: Layout,
    world: &'a MerkleSync,
}

impl Painter<'_> {
    const fn name(&self) -> &'static str {
        match self.layout.side {
            Side::Fresh => "A",
            Side::Stale => "B",
        }
    }

    const fn tone(&self) -> Tone {
        match self.layout.side {
            Side::Fresh => Tone::Blue,
            Side::Stale => Tone::Purple,
        }
    }

    fn key(&self, part: &str) -> String {
        format!("{}/{part}", self.name())
    }

    /// Returns the nodes from the root down to `level`, or to the leaves if those come first.
    fn nodes_through(&self, level: u32) -> Range<u32> {
        ROOT..2 << level.min(self.world.params().levels)
    }

    fn replica(&mut self) {
        let bounds = self.layout.database();
        self.scene
            .add(self.name(), Actor::new(Icon::Component(Kind::Database), bounds, self.tone()));
        self.scene.add(self.key("name"), Label::name(format!("Replica {}", self.name()), bounds));
    }

    /// Draws the top levels, where there is room for the start of each hash.
    fn hashes(&mut self) {
        for node in self.nodes_through(self.layout.last_labeled_level()) {
            let key = self.key(&node.to_string());
            let hash = self.world.replicas().hash(self.layout.side, node).unwrap_or_default();
            let text = wording::short_hash(hash);
            let bounds = self.layout.cell(node);
            let cell = match Finding::of(node, self.world) {
                Finding::Pending => Cell::new(text, bounds, self.tone()),
                Finding::Skipped => {
                    self.scene.add(key, Dot::new(bounds.center(), 5.0, Tone::Gray).hollow());
                    continue;
                }
                Finding::Matches => Cell::new(text, bounds, Tone::Green).filled(),
                Finding::Differs => Cell::new(text, bounds, Tone::Red).filled(),
            };
            self.scene.add(key, cell);
        }
    }

    /// Draws the line up from each node, and down from the lowest ones to their keys.
    fn branches(&mut self) {
        let layout = self.layout;
        let nodes = self.nodes_through(LAST_DRAWN_LEVEL);
        let first_lowest = nodes.end / 2;

        let mut unvisited = Vec::new();
        let mut matching = Vec::new();
        let mut differing = Vec::new();
        for node in nodes.skip(1) {
            let finding = Finding::of(node, self.world);
            let lines = match finding {
                // Leave room for the subtree's label.
                Finding::Skipped if node.ilog2() > layout.last_labeled_level() => continue,
                Finding::Pending | Finding::Skipped => &mut unvisited,
                Finding::Matches => &mut matching,
                Finding::Differs => &mut differing,
            };

            let center = layout.node(node);
            lines.push([layout.node(node / 2), center]);
            if node >= first_lowest && matches!(finding, Finding::Pending | Finding::Differs) {
                lines.push([center, self.foot(node, finding)]);
            }
        }

        self.scene.add(self.key("unvisited"), Mark::lines(unvisited, Tone::Gray).width(0.6));
        self.scene.add(self.key("matching"), Mark::lines(matching, Tone::Green).width(1.2));
        // Many thick lines would run together.
        let width = if differing.len() > 20 { 1.0 } else { 2.2 };
        self.scene.add(self.key("differing"), Mark::lines(differing, Tone::Red).width(width));
    }

    /// Returns where the line down from a node meets the keys: at a stale key, if it has just one.
    fn foot(&self, node: u32, finding: Finding) -> Point {
        let keys = key_range(node);
        let mut stale = self.world.replicas().stale_keys.iter().filter(|key| keys.contains(key));
        match (finding, stale.next(), stale.next()) {
            (Finding::Differs, Some(&key), None) => self.layout.span(key..key + 1).top_center(),
            _ => self.layout.span(keys).top_center(),
        }
    }

    /// Draws the row of keys, with the ones that A sends or the ones that are stale on B.
    fn keys(&mut self) {
        let layout = self.layout;
        let row = layout.keys();
        let (marked, tone): (Vec<_>, _) = match layout.side {
            Side::Fresh => {
                (self.world.sent_leaves().iter().map(|leaf| key_range(*leaf)).collect(), Tone::Blue)
            }
            Side::Stale => {
                let stale = self.world.replicas().stale_keys.iter();
                (stale.map(|key| *key..key + 1).collect(), Tone::Red)
            }
        };

        // A single key would be too thin to see.
        let min_width = if marked.len() > 50 { 0.0 } else { 2.5 };
        let segments = marked.into_iter().map(|keys| {
            let span = layout.span(keys);
            let span = Rect::around(span.center(), span.width().max(min_width), span.height());
            [span.left_center(), span.right_center()]
        });

        // Notches suggest that the row is made of many small things.
        let notches = (0..KEYS).step_by(16).map(|first| {
            let span = layout.span(first..first + 16);
            [span.top_center(), span.bottom_center()]
        });

        self.scene.add(self.key("keys"), Mark::area(row, 2.0, self.tone()));
        self.scene.add(self.key("notches"), Mark::lines(notches, self.tone()).width(1.0).faint());
        self.scene.add(self.key("marked"), Mark::lines(segments, tone).width(row.height()));
        let label = Label::note(wording::keys(self.world, layout.side), row.below(13.0));
        self.scene.add(self.key("keys/label"), label);
    }

    /// Tints everything under a matching hash, and labels the areas that are wide enough.
    fn skipped_subtrees(&mut self) {
        let layout = self.layout;
        for node in self.nodes_through(LAST_DRAWN_LEVEL) {
            if Finding::of(node, self.world) != Finding::Matches {
                continue;
            }

            let area = layout.subtree(node);
            self.scene
                .add(self.key(&format!("{node}/skipped")), Mark::area(area, 4.0, Tone::Green));

            let count = format_keys(KEYS >> node.ilog2());
            let labels = [format!("✓ Skip {count}"), "✓ Skip".to_owned(), "✓".to_owned()]
                .map(|text| Label::new(text, area.below(-22.0), Tone::Green));
            let fitting = labels.into_iter().filter(|label| area.contains(label.bounds()));
            self.scene.add_first_that_fits(self.key(&format!("{node}/label")), fitting);
        }
    }
}
