//! Draws gateway D's clients on their way through the login queue to the other gateways.

mod layout;
mod state;

use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Dot, Fault, Group, Icon, Label, Link, Pill, Point, Route, Scene,
    Stat, Tone,
};
use hb_sim::prose::format_thousands;
use hb_sim::{History, Micros, cast};

use self::layout::{Layout, PHONES, QUEUE_CAPACITY, SURVIVORS};
use self::state::Storm;
use super::{CLIENT, GATEWAY, seconds};
use crate::presence::Presence;
use crate::presence::reconnect::CLIENTS_PER_GATEWAY;

/// The number of clients that a phone stands for, and of logins that a dot does.
const SCALE: u64 = CLIENTS_PER_GATEWAY / PHONES as u64;
const CONTACTS: Tone = Tone::Gold;
const LINE_HEIGHT: f64 = 17.0;

pub(super) fn draw(history: &History<Presence>, at: Micros, canvas: Canvas) -> Scene {
    let storm = Storm::new(history, at);
    let layout = Layout::new(canvas);
    let mut scene = Scene::new(canvas, storm.description());

    draw_crashed_gateway(&mut scene, layout);
    draw_clients(&mut scene, layout, &storm);
    draw_queue(&mut scene, layout, &storm);
    label_queue(&mut scene, layout, &storm);
    draw_survivors(&mut scene, layout, &storm);

    // These share the space beside the queue.
    if storm.abandoned() > 0 {
        draw_retries(&mut scene, layout, &storm);
    } else if storm.params.grace_period > Micros::ZERO {
        draw_contacts(&mut scene, layout, &storm);
    } else {
        draw_capacity(&mut scene, layout, &storm);
    }

    let width = canvas.bounds().width() - 4.0;
    scene.add("reason", Callout::new(&storm.reason(), layout.callout, width));
    scene
}

pub(super) fn stats(history: &History<Presence>, at: Micros) -> Vec<Stat> {
    let storm = Storm::new(history, at);
    vec![
        Stat::new("Since the crash", seconds(storm.at), Tone::Ink),
        Stat::new("Reconnected", format_thousands(storm.counts.reconnected), Tone::Green),
        Stat::new("Presence updates", format_thousands(storm.presence_updates), Tone::Ink),
    ]
}

fn draw_crashed_gateway(scene: &mut Scene, layout: Layout) {
    let bounds = layout.crashed;
    scene.add("D", Actor::new(Icon::Server, bounds, GATEWAY).fault(Some(Fault::Crashed)));
    scene.add("D/name", Label::name("Gateway D", bounds));
    scene.add("D/status", Label::new("crashed", bounds.below(26.0), Tone::Red));

    let start = bounds.right_center().offset(4.0, 0.0);
    scene.add("D/link", Link::idle(Route::straight(start, Point::new(layout.crowd.left, start.y))));
}

fn draw_clients(scene: &mut Scene, layout: Layout, storm: &Storm) {
    let disconnected = format_thousands(storm.disconnected());
    let (title, tone) = if storm.recovered_at.is_some() {
        (format!("✓ All {} clients are back", format_thousands(CLIENTS_PER_GATEWAY)), Tone::Green)
    } else if storm.abandoned() > 0 {
        (format!("✗ {disconnected} clients can’t get in"), Tone::Red)
    } else {
        (format!("{disconnected} clients are disconnected"), CLIENT)
    };
    scene.add("crowd", Group { bounds: layout.crowd, tone });

    let anchor = match storm.recovered_at {
        Some(_) => layout.crowd.center(),
        None => layout.crowd.top_center().offset(0.0, 17.0),
    };
    scene.add("crowd/title", Label::new(title, anchor, tone).size(layout.canvas.pick(14.0, 16.0)));

    // A phone keeps its key, so it glides to its new gateway.
    let connected: usize = cast(storm.counts.reconnected / SCALE);
    for index in 0..PHONES {
        let phone = if index < connected {
            Actor::new(Icon::Phone, layout.connected_phone(index, connected), Tone::Green)
        } else {
            Actor::new(
                Icon::Phone,
                layout.waiting_phone(index - connected, PHONES - connected),
                tone,
            )
        };
        scene.add(format!("phone/{index}"), phone);
    }
}

fn draw_queue(scene: &mut Scene, layout: Layout, storm: &Storm) {
    let bounds = layout.queue;
    let queued = storm.counts.queued();
    let abandoned = storm.abandoned();
    scene.add("queue", Group { bounds, tone: Tone::Gray });

    let start = Point::new(bounds.center().x, layout.crowd.bottom);
    let tone = if storm.recovered_at.is_some() { Tone::Green } else { CLIENT };
    scene.add("queue/entrance", Link::arrow(Route::straight(start, bounds.above(2.0)), tone));

    // A longer queue than fits is drawn in proportion. The abandoned logins are the oldest.
    let dots = |logins: u64| logins.div_ceil(SCALE).min(QUEUE_CAPACITY as u64);
    let dot = |position: u64, tone| {
        let slot = layout.queue_slot(cast(position));
        Dot::new(slot.center(), 0.42 * slot.width(), tone)
    };
    let abandoned_dots = (dots(queued) * abandoned).div_ceil(queued.max(1));
    for position in 0..dots(queued) {
        let tone = if position < abandoned_dots { Tone::Red } else { CLIENT };
        scene.add(format!("login/{position}"), dot(position, tone));
    }

    if storm.recovered_at.is_some() {
        for position in 0..dots(storm.peak_queue) {
            scene.add(format!("login/{position}"), dot(position, Tone::Gray).hollow());
        }
    }
}

fn label_queue(scene: &mut Scene, layout: Layout, storm: &Storm) {
    let line = |row: f64| layout.queue.left_center().offset(-10.0, row * LINE_HEIGHT);
    let mut add = |key: &str, label: Label| scene.add(key, label.align(Align::End));
    add("queue/name", Label::new("Login queue", line(-1.0), Tone::Ink));

    if storm.recovered_at.is_some() {
        let peak = format!("peaked at {}", format_thousands(storm.peak_queue));
        add("queue/peak", Label::note(peak, line(0.0)));
        return;
    }

    let abandoned = storm.abandoned();
    let waiting = format_thousands(storm.counts.queued().saturating_sub(abandoned));
    add("queue/waiting", Label::new(format!("{waiting} waiting"), line(0.0), CLIENT));
    if abandoned > 0 {
        let text = format!("{} abandoned", format_thousands(abandoned));
        add("queue/abandoned", Label::new(text, line(1.0), Tone::Red));
    }
}

fn draw_survivors(scene: &mut Scene, layout: Layout, storm: &Storm) {
    let tone = match storm.recovered_at {
        Some(_) => Tone::Green,
        None if storm.abandoned() > 0 => Tone::Red,
        None => CLIENT,
    };

    for (index, name) in SURVIVORS.into_iter().enumerate() {
        let bounds = layout.survivor(index);
        scene.add(name, Actor::new(Icon::Server, bounds, GATEWAY));
        scene.add(format!("{name}/name"), Label::name(format!("Gateway {name}"), bounds));

        let route = Route::vertical(layout.queue.bottom_center(), bounds.above(3.0));
        scene.add(format!("{name}/link"), Link::arrow(route, tone));
    }
}

fn draw_capacity(scene: &mut Scene, layout: Layout, storm: &Storm) {
    let rate = format!("{} logins", format_thousands(storm.params.capacity));
    for (row, text) in ["Gateways handle", &rate, "per second"].into_iter().enumerate() {
        let anchor = layout.queue.right_center().offset(10.0, (row as f64 - 1.0) * LINE_HEIGHT);
        scene.add(format!("capacity/{row}"), Label::new(text, anchor, GATEWAY).align(Align::Start));
    }
}

/// Draws the loop from the queue back to the clients, who try again.
fn draw_retries(scene: &mut Scene, layout: Layout, storm: &Storm) {
    let reach = layout.canvas.pick(26.0, 60.0);
    let start = layout.queue.right_center().offset(2.0, 0.0);
    let corner = start.offset(reach, 0.0);
    let end = Point::new(corner.x, layout.crowd.bottom + 3.0);
    scene.add("retries", Link::dashed_arrow(Route([start, corner, corner, end]), Tone::Red));

    let timeout = storm.params.login_timeout.unwrap_or_default();
    let lines =
        ["Clients give up".to_owned(), format!("after {timeout},"), "and try again".to_owned()];
    for (row, text) in lines.into_iter().enumerate() {
        let anchor = corner.offset(9.0, (row as f64 - 1.5) * LINE_HEIGHT);
        scene
            .add(format!("retries/{row}"), Label::new(text, anchor, Tone::Red).align(Align::Start));
    }
}

/// Draws what the crash looks like to the clients' contacts.
fn draw_contacts(scene: &mut Scene, layout: Layout, storm: &Storm) {
    let bounds = layout.contacts;
    scene.add("contacts", Actor::new(Icon::Person, bounds, CONTACTS));
    scene.add("contacts/name", Label::name("Their contacts get", bounds));

    let updates = format!("{} updates", format_thousands(storm.presence_updates));
    let pill = match (storm.presence_updates, storm.recovered_at) {
        (0, Some(_)) => Pill::status("✓ no updates", bounds, Tone::Green).filled(),
        (0, None) => Pill::status("no updates yet", bounds, CONTACTS),
        _ => Pill::status(updates, bounds, Tone::Red).filled(),
    };
    scene.add("contacts/updates", pill);
}
