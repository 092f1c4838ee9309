//! The lab's scene: two generals on their hills send messengers across the enemy's valley.

mod layout;
mod messages;
mod moment;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Callout, Canvas, Group, Icon, Label, Link, Pill, Scene, Stat, Target, Tone, Trend,
};
use hb_sim::protocol::{Cluster, NodeId, Protocol as _};
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::moment::{Moment, Stance};
use super::analysis;
use super::protocol::{A, General, Generals};

const LINE_HEIGHT: f64 = 17.0;
/// A wall with battlements and a gate.
const FORT: Icon = Icon::Pictogram(
    "M -.9 .85 L -.9 -.8 L -.54 -.8 L -.54 -.4 L -.18 -.4 L -.18 -.8 L .18 -.8 L .18 -.4 L .54 -.4 \
     L .54 -.8 L .9 -.8 L .9 .85 Z M -.3 .85 L -.3 .4 C -.3 0 .3 0 .3 .4 L .3 .85",
);

/// Draws the messages sent by `at`, and what each general will do.
pub fn draw(history: &History<Cluster<Generals>>, at: Micros, canvas: Canvas) -> Scene {
    let moment = Moment::at(history, at);
    let layout = Layout { canvas };
    let mut scene = Scene::new(canvas, wording::description(&moment));

    valley(&mut scene, layout);
    for (node, general) in moment.generals() {
        camp(&mut scene, layout, &moment, node, general);
        decision(&mut scene, layout, &moment, node);
    }
    let capture = messages::draw(&mut scene, layout, &moment);

    if let Some(text) = wording::callout(&moment) {
        let mut callout = Callout::new(&text, layout.callout(), layout.road().width() - 16.0);
        if let Some(cross) = capture.filter(|_| moment.world.protocol().threshold.is_none()) {
            callout = callout.pointing_at(cross.offset(0.0, 10.0));
        }
        scene.add("callout", callout);
    }
    scene
}

/// Counts the messengers as of `at`, and says who attacks once that is settled.
pub fn stats(history: &History<Cluster<Generals>>, at: Micros) -> Vec<Stat> {
    let moment = Moment::at(history, at);
    let world = &moment.world;
    let (attackers, tone) = match analysis::attackers(world)[..] {
        _ if !analysis::is_finished(world) => ("–".to_owned(), Tone::Ink),
        [] => ("Neither".to_owned(), Tone::Ink),
        [loner] => (format!("{} alone", world.protocol().name(loner)), Tone::Red),
        _ => ("Both".to_owned(), Tone::Green),
    };

    vec![
        Stat::new("Messengers sent", moment.messengers().count().to_string(), Tone::Ink),
        Stat::new("Captured", moment.captured().to_string(), Tone::Ink),
        Stat::new("Who attacks", attackers, tone),
    ]
}

/// Returns the color of a general and of their messages.
const fn tone_of(node: NodeId) -> Tone {
    if node == A { Tone::Blue } else { Tone::Purple }
}

/// Draws the two hills, and the enemy between them.
fn valley(scene: &mut Scene, layout: Layout) {
    const SEGMENTS: u8 = 100;

    // Where a hillside starts and ends, as shares of the canvas's width from its nearer edge.
    let hilltop = layout.canvas.pick(0.32, 0.26);
    let foot = layout.canvas.pick(0.45, 0.43);

    let bounds = layout.terrain();
    let enemy = layout.enemy();
    let depth = (enemy.bottom - bounds.top) / bounds.height();
    let ground = |index| {
        let across = f64::from(index) / f64::from(SEGMENTS);
        let descent = ((across.min(1.0 - across) - hilltop) / (foot - hilltop)).clamp(0.0, 1.0);
        let smoothed = descent * descent * (3.0 - 2.0 * descent);
        (across, 1.0 - depth * smoothed)
    };
    // A trend is a curve with a tint under it, which is all that a landscape needs.
    let points = (0..=SEGMENTS).map(ground).collect();
    scene.add("hills", Trend { bounds, points, tone: Tone::Gray });

    scene.add("enemy", Actor::new(FORT, enemy, Tone::Gold));
    scene.add("enemy/name", Label::name("Enemy", enemy));
}

/// Draws a general in their camp, with what they know.
fn camp(scene: &mut Scene, layout: Layout, moment: &Moment, node: NodeId, general: &General) {
    let protocol = moment.world.protocol();
    let name = protocol.name(node);
    let tone = tone_of(node);
    let camp = layout.camp(node);
    let bounds = layout.general(node);

    let fault = moment.world.status(node).fault();
    scene.add(format!("{name}/camp"), Group { bounds: camp, tone });
    scene.add(&name, Actor::new(Icon::Person, bounds, tone).fault(fault));
    scene.add(format!("{name}/name"), Label::name(format!("General {name}"), bounds));
    let target = Target { node, action: format!("Select {name}"), bounds: camp };
    scene.add(format!("{name}/target"), target);

    let knowledge = wording::knowledge(layout.canvas, protocol, node, general);
    for (index, line) in knowledge.into_iter().enumerate() {
        let anchor = bounds.below(36.0 + index as f64 * LINE_HEIGHT);
        scene.add(format!("{name}/knowledge/{index}"), Label::note(line, anchor));
    }
}

/// Draws what a general does at dawn.
fn decision(scene: &mut Scene, layout: Layout, moment: &Moment, node: NodeId) {
    let name = moment.world.protocol().name(node);
    let stance = moment.stance(node);
    let tone = match stance {
        Stance::Waiting | Stance::StaysInCamp => Tone::Gray,
        Stance::WillAttack => tone_of(node),
        Stance::AttacksTogether => Tone::Green,
        Stance::AttacksAlone => Tone::Red,
    };

    let mut pill = Pill::new(wording::stance(stance), layout.stance(node), tone);
    if matches!(stance, Stance::AttacksTogether | Stance::AttacksAlone) {
        scene.add(format!("{name}/attack"), Link::arrow(layout.attack(node), tone));
        pill = pill.filled();
    }
    scene.add(format!("{name}/stance"), pill);
}
