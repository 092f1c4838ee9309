//! The lab's scene: a client's requests reach a limiter, which passes them to an API or rejects them.

mod layout;
mod mechanism;
mod state;
#[cfg(test)]
mod tests;
mod timeline;
mod wording;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Align, Callout, Canvas, Dot, Icon, Label, Link, Mark, Pill, Point, Scene, Stat, Tone,
};
use hb_service_views::ServiceWorld;
use hb_service_views::scene::Stage;
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::state::{Allowance, State, TRIP, Verdict};
use super::RateLimiter;
use super::params::Algorithm;

/// The color of the client, and of a request that awaits a decision.
const REQUEST: Tone = Tone::Blue;
/// The color of a limiter and its count.
const LIMITER: Tone = Tone::Purple;
const TOKEN: Tone = Tone::Gold;

/// Draws the selected algorithm at `at`, above a timeline of its decisions.
pub fn draw(history: &History<ServiceWorld<RateLimiter>>, at: Micros, canvas: Canvas) -> Scene {
    let state = State::read(history.last(), at.min(history.end()));
    let layout = Layout::new(canvas, &state);
    let mut scene = Scene::new(canvas, wording::description(&state));

    endpoints(&mut scene, &layout, &state);
    if let [allowance] = state.allowances.as_slice() {
        mechanism::draw(&mut scene, &layout, &state, allowance);
        gate(&mut scene, &layout, allowance);
    } else {
        gateways(&mut scene, &layout, &state);
    }
    results(&mut scene, &layout, &state);
    requests(&mut scene, &layout, &state);

    if let Some(text) = wording::explanation(&state) {
        scene.add("callout", Callout::new(&text, layout.callout(), canvas.bounds().width()));
    }
    timeline::draw(&mut scene, layout.timeline(), &state);
    scene
}

/// Returns what the selected algorithm has done with the requests so far.
pub fn stats(history: &History<ServiceWorld<RateLimiter>>, at: Micros) -> Vec<Stat> {
    let state = State::read(history.last(), at.min(history.end()));
    let (_, peak_tone) = wording::verdict(&state);
    let stat = |label, count: usize, tone| {
        Stat::new(label, count.to_string(), if count > 0 { tone } else { Tone::Ink })
    };
    vec![
        stat("Allowed", state.departures().count(), Tone::Green),
        stat("Rejected", state.rejected(), Tone::Red),
        stat("Most in one second", state.peak.requests, peak_tone),
    ]
}

/// Returns the color of an allowance's count, which is red while it rejects requests.
fn tone(state: &State<'_>, allowance: &Allowance) -> Tone {
    match state.algorithm {
        _ if allowance.left == 0 => Tone::Red,
        Algorithm::TokenBucket => TOKEN,
        _ => LIMITER,
    }
}

/// Adds the client, the API, and the wires between them.
fn endpoints(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    scene.add("client", Actor::new(Icon::Person, layout.client, REQUEST));
    scene.add("client/name", Label::name("Client", layout.client));

    let tone = if state.verdict() == Verdict::OverLimit { Tone::Red } else { Tone::Gray };
    scene.add("api", Actor::new(Icon::Server, layout.api, tone));
    scene.add("api/name", Label::name("API", layout.api));

    for index in 0..state.allowances.len() {
        scene.add(format!("inbound/{index}"), Link::wire(layout.inbound(index)));
        scene.add(format!("outbound/{index}"), Link::wire(layout.outbound(index)));
    }
}

/// Adds a lone limiter's gate, which is shut while it has no allowance left.
fn gate(scene: &mut Scene, layout: &Layout, allowance: &Allowance) {
    let bounds = layout.gateway(0);
    let is_shut = allowance.left == 0;
    let tone = if is_shut { Tone::Red } else { Tone::Green };

    // The gate's two halves part in the middle.
    let reach = if is_shut { 0.5 } else { 0.22 };
    let top = bounds.top_center();
    let bottom = bounds.bottom_center();
    let halves = [[top, top.toward(bottom, reach)], [bottom, bottom.toward(top, reach)]];
    scene.add("gate", Mark::lines(halves, tone).width(bounds.width()));
    scene.add("gate/name", Label::name("Rate limiter", bounds));
}

/// Adds several gateways, each with its own count unless they share one.
fn gateways(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    let corner = Point::new(layout.canvas.pick(8.0, 30.0), layout.canvas.pick(14.0, 24.0));
    let name = Label::new(state.algorithm.label(), corner, Tone::Ink);
    let rule = Label::note(format!("{} per second", state.limit), corner.offset(0.0, 18.0));
    scene.add("limiter/name", name.size(layout.canvas.pick(13.0, 16.0)).align(Align::Start));
    scene.add("limiter/rule", rule.align(Align::Start));
    scene.add("gateways", Label::name("Gateways", layout.last_gateway()));

    let count = |allowance, owner: Point| {
        let text = wording::count(state, allowance);
        Pill::new(text, owner.offset(4.0, 0.0), tone(state, allowance)).align(Align::Start)
    };
    for (index, allowance) in state.allowances.iter().enumerate() {
        let bounds = layout.gateway(index);
        scene.add(format!("gateway/{index}"), Actor::new(Icon::Server, bounds, LIMITER));
        if layout.store.is_none() {
            scene.add(format!("gateway/{index}/count"), count(allowance, bounds.right_center()));
        }
    }

    if let Some((store, allowance)) = layout.store.zip(state.allowances.first()) {
        scene.add("store", Actor::new(Icon::Component(Kind::Database), store, LIMITER));
        let text = format!("Shared: {}", wording::count(state, allowance));
        let anchor = store.right_center().offset(6.0, 0.0);
        scene.add(
            "store/count",
            Label::new(text, anchor, tone(state, allowance)).align(Align::Start),
        );

        let bus = [store.bottom_center(), layout.last_gateway().top_center()];
        scene.add("store/link", Mark::lines([bus], LIMITER));
    }
}

/// Adds the count of rejected requests, and a warning under the API if too many have reached it.
fn results(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    if state.rejected() > 0 {
        let text = format!("{} rejected", state.rejected());
        scene.add("rejected", Pill::new(text, layout.rejected(), Tone::Red));
        if let Some(route) = layout.rejection() {
            scene.add("rejections", Link::dashed_arrow(route, Tone::Red));
        }
    }

    if state.verdict() == Verdict::OverLimit {
        let pill = |anchor| Pill::new("✗ Too many", anchor, Tone::Red).filled();
        let centered = layout.api.below(31.0);
        let edge = Point::new(layout.canvas.bounds().right - 3.0, centered.y);
        scene.add_first_that_fits("api/status", [pill(centered), pill(edge).align(Align::End)]);
    }
}

/// Adds each request that is arriving, going on to the API, or falling away.
fn requests(scene: &mut Scene, layout: &Layout, state: &State<'_>) {
    // The dots shrink as the rate rises, so that they don't merge.
    let per_wire = f64::from(state.rate) * TRIP.progress(Micros::ZERO, Micros::from_secs(1));
    let wire = layout.client.right_center().distance_to(layout.api.left_center()) / 2.0;
    let radius = (0.5 * wire / per_wire).clamp(3.0, layout.canvas.pick(6.0, 9.0));

    for attempt in &state.snapshot.attempts {
        let gateway = attempt.span.node.map_or(0, |node| node.instance);
        let (center, tone) = match attempt.stage {
            Stage::Traveling(progress) => (layout.inbound(gateway).point_at(progress), REQUEST),
            Stage::Succeeded(progress) => {
                (layout.outbound(gateway).point_at(progress), Tone::Green)
            }
            Stage::Failed(_, progress) => {
                let Some(route) = layout.rejection() else { continue };
                (route.point_at(progress), Tone::Red)
            }
            Stage::Queued | Stage::Serving(_) => continue,
        };
        scene.add(&attempt.key, Dot::new(center, radius, tone).moving());
    }
}
