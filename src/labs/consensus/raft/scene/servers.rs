//! The servers, each with its role, its term, and its election timer.

use hb_diagram::scene::{Actor, Icon, Label, Pill, Rect, Scene, Sign, Symbol, Target, Timer, Tone};
use hb_sim::Micros;

use super::layout::Layout;
use super::moment::{Moment, Replica};
use super::{CANDIDATE, FOLLOWER, LEADER, wording};
use crate::raft::inspector::election_timer;

/// The font size in a narrow column.
const SMALL_TEXT: f64 = 12.0;

/// Adds every server to the scene.
pub fn draw(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>) {
    for replica in &moment.replicas {
        machine(scene, layout, replica);
        labels(scene, layout, moment, replica);
    }

    for replica in moment.replicas.iter().filter(|replica| replica.is_up()) {
        // Beside a log, a timer that heartbeats keep resetting is only a distraction.
        if !moment.contents.has_logs || !moment.hears_leader(replica) {
            timer(scene, layout, moment, replica);
        }
        if !moment.contents.has_logs {
            election_caption(scene, layout, moment, replica);
        }
    }
}

fn tone_of(replica: &Replica<'_>) -> Tone {
    if replica.is_leader() {
        LEADER
    } else if replica.votes().is_some() {
        CANDIDATE
    } else if replica.is_up() && replica.server.members.all().contains(replica.node) {
        FOLLOWER
    } else {
        Tone::Gray
    }
}

fn machine(scene: &mut Scene, layout: &Layout, replica: &Replica<'_>) {
    let name = replica.name();
    let bounds = layout.server(replica.column);
    let actor = Actor::new(Icon::Server, bounds, tone_of(replica));
    scene.add(&name, actor.fault(replica.status.fault()));

    if replica.is_leader() {
        let place = layout.crown(replica.column);
        let crown =
            Symbol { sign: Sign::Crown, center: place.center(), size: place.width(), tone: LEADER };
        scene.add(format!("{name}/crown"), crown);
    }

    let area = Rect {
        top: layout.crown(replica.column).top,
        bottom: layout.caption(replica.column).y - Pill::HEIGHT / 2.0,
        ..layout.column(replica.column)
    };
    let target = Target { node: replica.node, action: format!("Select {name}"), bounds: area };
    scene.add(format!("{name}/target"), target);
}

/// Adds a server's name and term, and its role under them.
fn labels(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>, replica: &Replica<'_>) {
    let name = replica.name();
    let label = |text: String, line, tone| {
        let label = Label::new(text, layout.line(replica.column, line), tone);
        if layout.is_roomy() { label } else { label.size(SMALL_TEXT) }
    };

    // In a narrow column, the term appears only on a leader or a lone candidate.
    let term = replica.server.current_term;
    let is_contender =
        replica.is_leader() || (replica.votes().is_some() && moment.candidates().len() == 1);
    let shows_term = term > 0 && (layout.is_roomy() || is_contender);
    let names =
        shows_term.then(|| format!("{name}, term {term}")).into_iter().chain([name.clone()]);
    if let Some(label) = layout.fitting(names.map(|text| label(text, 0, Tone::Ink))) {
        scene.add(format!("{name}/name"), label);
    }

    let tone = if replica.is_up() { tone_of(replica) } else { Tone::Red };
    let roles = wording::roles(moment, replica).into_iter().map(|text| {
        if tone == FOLLOWER && !layout.is_roomy() {
            Label::note(text, layout.line(replica.column, 1)).size(SMALL_TEXT)
        } else {
            label(text, 1, tone)
        }
    });
    if let Some(label) = layout.fitting(roles) {
        scene.add(format!("{name}/role"), label);
    }
}

fn timer(scene: &mut Scene, layout: &Layout, moment: &Moment<'_>, replica: &Replica<'_>) {
    let Some((deadline, longest)) = election_timer(moment.world, replica.node) else { return };
    let place = layout.timer(replica.column);

    // Every face has the same scale, so the emptiest one runs out first.
    let timer = Timer {
        center: place.center(),
        radius: place.width() / 2.0,
        remaining: deadline.minus(moment.at).progress(Micros::ZERO, longest),
        tone: tone_of(replica),
    };
    scene.add_first_that_fits(format!("{}/timer", replica.name()), [timer]);
}

/// Adds a contender's votes, or the time that a follower has left.
fn election_caption(
    scene: &mut Scene,
    layout: &Layout,
    moment: &Moment<'_>,
    replica: &Replica<'_>,
) {
    let key = format!("{}/caption", replica.name());
    let anchor = layout.caption(replica.column);

    if let Some(votes) = replica.votes() {
        let members = replica.server.members.all().count();
        let count = votes.yes.count();
        let texts = [format!("{count} of {members} votes"), wording::votes(count)];
        let pills = texts.map(|text| Pill::new(text, anchor, CANDIDATE));
        let narrow_enough = pills.into_iter().filter(|pill| pill.bounds().width() < layout.pitch());
        scene.add_first_that_fits(key, narrow_enough);
    } else if replica.is_leader() {
        let anchor = layout.timer(replica.column).center();
        let pills =
            ["✓ elected", "✓ won"].map(|text| Pill::new(text, anchor, Tone::Green).filled());
        let narrow_enough = pills.into_iter().filter(|pill| pill.bounds().width() < layout.pitch());
        scene.add_first_that_fits(key, narrow_enough);
    } else if let Some((deadline, _)) = election_timer(moment.world, replica.node) {
        let left = deadline.minus(moment.at).0.div_ceil(1_000);
        let texts = [format!("timeout in {left} ms"), format!("{left} ms")];
        scene.add_first_that_fits(key, layout.fitting(texts.map(|text| Label::note(text, anchor))));
    }
}
