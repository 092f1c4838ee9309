//! The last page of every example, side by side, to compare which guarantees a fix restores.

use hb_diagram::scene::{Canvas, Label, Point, Rect, Scene, Tone};
use hb_sim::leader_follower::{LeaderFollower, LeaderFollowerLab, Routing};
use hb_sim::prose::capitalize;
use hb_sim::{History, Micros};

use crate::follower_scene::add_phone;
use crate::session_guarantees::SessionGuarantees;
use crate::session_guarantees::world::{GUARANTEES, last_page};

/// What happens in each example, in two lines.
const STORIES: [[&str; 2]; 4] = [
    ["Ana posts", "and reloads"],
    ["Cleo reads", "and reloads"],
    ["Ana posts", "twice"],
    ["Ben replies", "to Ana"],
];
const LINE_HEIGHT: f64 = 17.0;

/// Draws one phone for each guarantee, as of `at`.
pub fn draw(
    history: &History<LeaderFollower<SessionGuarantees>>,
    at: Micros,
    canvas: Canvas,
) -> Scene {
    let store = history.world_at(at).store;
    let headline = SessionGuarantees::explain(history, at).headline;
    let mut scene = Scene::new(canvas, format!("{headline} There is one page for each guarantee."));

    for (example, ((guarantee, name), story)) in GUARANTEES.into_iter().zip(STORIES).enumerate() {
        let column = canvas.bounds().column(example, GUARANTEES.len());
        let center = column.center().offset(0.0, -15.0);
        let phone = Rect::around(center, canvas.pick(78.0, 120.0), canvas.pick(156.0, 230.0));
        let page = last_page(&store, example);
        let user = page.map(|page| page.request.user);
        add_phone(&mut scene, &format!("{example}/phone"), phone, &store, user, page);

        let was_moved = page.is_some_and(|page| matches!(page.routing, Routing::PinLost(_)));
        let story = if was_moved { ["Cleo’s sticky", "session is lost"] } else { story };
        let line = |top: Point, row: usize| top.offset(0.0, row as f64 * LINE_HEIGHT);
        for (row, text) in story.into_iter().enumerate() {
            let label = Label::note(text, line(phone.above(32.0), row));
            scene.add(format!("{example}/story/{row}"), label);
        }

        let name = capitalize(name);
        let (start, last_word) = name.rsplit_once(' ').unwrap_or((&name, ""));
        for (row, text) in [start, last_word].into_iter().enumerate() {
            let label = Label::new(text, line(phone.below(15.0), row), Tone::Ink);
            scene.add(format!("{example}/name/{row}"), label);
        }

        let Some(page) = page else { continue };
        let verdict = if page.missing_for(guarantee).is_empty() {
            Label::new("✓ Holds", phone.below(58.0), Tone::Green)
        } else {
            Label::new("✗ Violated", phone.below(58.0), Tone::Red)
        };
        scene.add(format!("{example}/verdict"), verdict);
    }
    scene
}
