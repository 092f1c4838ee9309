//! The lab's scene: one member probes another, and the rest of the group helps or hears the verdict.

mod arrows;
mod layout;
mod moment;
mod story;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Group, Icon, Label, Pill, Point, Rect, Scene, Stat, Target,
    Timer, Tone,
};
use hb_sim::protocol::{Cluster, NodeId, Status};
use hb_sim::{History, Micros};

use self::arrows::Arrows;
use self::layout::{Layout, Place};
use self::moment::Moment;
use super::Swim;
use super::membership::Health;

/// The color of pings and of requests for them.
const PING: Tone = Tone::Blue;
const ACK: Tone = Tone::Green;
const GOSSIP: Tone = Tone::Purple;
const SUSPICION: Tone = Tone::Gold;

/// Draws the group as of `at`.
pub fn draw(history: &History<Cluster<Swim>>, at: Micros, canvas: Canvas) -> Scene {
    let moment = Moment::new(history, at);
    let layout = Layout::new(canvas, &moment);
    let mut scene = Scene::new(canvas, wording::description(&moment));

    principal(&mut scene, &layout, &moment, Place::Target);
    principal(&mut scene, &layout, &moment, Place::Prober);
    row(&mut scene, &layout, &moment);
    Arrows { scene: &mut scene, layout: &layout, moment: &moment }.draw();

    let text = wording::callout(&moment);
    scene.add("callout", Callout::new(&text, layout.callout(), canvas.bounds().width()));
    scene
}

/// Returns how many members are really running, and how many the group has wrongly given up on.
pub fn stats(history: &History<Cluster<Swim>>, at: Micros) -> Vec<Stat> {
    let moment = Moment::new(history, at);
    let members = moment.world.members();
    let running = members.iter().filter(|member| member.status == Status::Up).count();
    let evicted = moment.evicted().count();
    let evicted_tone = if evicted == 0 { Tone::Ink } else { Tone::Red };

    vec![
        Stat::new("Servers running", format!("{running} of {}", members.len()), Tone::Ink),
        Stat::new("Wrongly declared dead", evicted.to_string(), evicted_tone),
    ]
}

/// Draws the prober or the target, with its name and condition above it.
fn principal(scene: &mut Scene, layout: &Layout, moment: &Moment, place: Place) {
    let (member, inward, align) = match place {
        Place::Prober => (moment.prober, 1.0, Align::Start),
        _ => (moment.target, -1.0, Align::End),
    };
    let bounds = layout.bounds(place);
    let name = bounds.above(layout.canvas.pick(17.0, 20.0));
    server(scene, moment, member, bounds, Tone::Blue);
    scene.add(
        format!("n{member}/name"),
        Label::new(format!("n{member}"), name, Tone::Ink).size(15.0),
    );

    if let Some((text, tone)) = wording::condition(moment, member) {
        let pill = Pill::new(text, name.offset(18.0 * inward, 0.0), tone).align(align);
        let pill = if tone == Tone::Green { pill } else { pill.filled() };
        scene.add_first_that_fits(format!("n{member}/status"), [pill]);
    }
    suspicion_timer(scene, moment, member, name.offset(22.0, 0.0));
}

/// Draws the rest of the group, and what it's doing or believes.
fn row(scene: &mut Scene, layout: &Layout, moment: &Moment) {
    let helpers = moment.helpers();
    let (caption, tone) = wording::caption(moment);
    let anchor = layout.others.below(-layout.canvas.pick(14.0, 20.0));
    scene.add("others", Group { bounds: layout.others, tone });
    let caption = Label::new(caption, anchor, tone).size(layout.canvas.pick(13.0, 15.0));
    scene.add("others/caption", caption);

    for &(member, bounds) in &layout.row {
        let tone = if moment.has_left(member) {
            Tone::Red
        } else if helpers.is_empty() || helpers.contains(&member) {
            Tone::Blue
        } else {
            Tone::Gray
        };
        server(scene, moment, member, bounds, tone);

        let name = Label::note(format!("n{member}"), bounds.below(11.0));
        let is_bystander = !helpers.is_empty() && !helpers.contains(&member);
        if !is_bystander && name.bounds().width() <= bounds.width() {
            scene.add(format!("n{member}/name"), name);
        }
    }
    // The timers come last, because a crowded row has no room for them.
    for &(member, bounds) in &layout.row {
        suspicion_timer(scene, moment, member, bounds.right_center().offset(10.0, 0.0));
    }
}

fn server(scene: &mut Scene, moment: &Moment, member: NodeId, bounds: Rect, tone: Tone) {
    let name = format!("n{member}");
    let fault = moment.world.status(member).fault();
    scene.add(&name, Actor::new(Icon::Server, bounds, tone).fault(fault));

    let target =
        Target { node: member, action: format!("Select {name}"), bounds: bounds.expanded(4.0) };
    scene.add(format!("{name}/target"), target);
}

/// Draws the time that a member still gives the subject, if it suspects it.
fn suspicion_timer(scene: &mut Scene, moment: &Moment, member: NodeId, center: Point) {
    let Some(change) = moment.story.change(member) else { return };
    if moment.belief(member) != Some(Health::Suspect) {
        return;
    }

    let deadline = change.at.plus(moment.world.protocol().suspicion_timeout());
    let remaining = 1.0 - moment.now.progress(change.at, deadline);
    let timer = Timer { center, radius: 7.0, remaining, tone: SUSPICION };
    scene.add_first_that_fits(format!("n{member}/timer"), [timer]);
}
