//! A phone that is large enough to show the page that its user loaded.

use hb_diagram::scene::{
    Actor, Cell, Icon, Label, Mark, Person, PhoneFrame, Rect, Scene, Target, Tone,
};
use hb_sim::leader_follower::{Page, Store, User};

use super::selection::reader_number;

/// The number of rows on the screen: its user's picture, and then up to three posts.
const ROWS: usize = 5;
/// The first row under the picture.
const FIRST_POST_ROW: usize = 2;

/// Returns the color of a user and their posts.
pub fn tone_of(user: User) -> Tone {
    Person::named(user.name).map_or(Tone::Gray, |person| person.tone)
}

/// Adds `user`'s phone, whose screen has the posts on `page`, and a gap for each missing one.
pub fn add_phone(
    scene: &mut Scene,
    key: &str,
    bounds: Rect,
    store: &Store,
    user: Option<User>,
    page: Option<&Page>,
) {
    let screen = Rect { top: bounds.top + 12.0, bottom: bounds.bottom - 16.0, ..bounds };
    let row = |index| screen.expanded(-4.0).row(index, ROWS).expanded(-2.0);
    scene.add(key, PhoneFrame { bounds, tone: Tone::Ink });
    if let Some((user, node)) = user.zip(user.and_then(reader_number)) {
        scene.add_target(Target::node(node, user.name, bounds));
    }

    let size = 1.4 * row(0).height();
    let picture = Rect::around(row(0).bottom_center(), size, size);
    let tone = user.map_or(Tone::Gray, tone_of);
    scene.add(format!("{key}/user"), Actor::new(Icon::Person, picture, tone));

    let expected: Vec<usize> =
        page.iter().flat_map(|page| page.shown.union(page.missing()).indices()).collect();
    for (position, area) in (FIRST_POST_ROW..ROWS).map(row).enumerate() {
        let key = format!("{key}/post/{position}");
        let post = expected.get(position).and_then(|index| Some((*index, store.log.get(*index)?)));
        let Some((page, (index, write))) = page.zip(post) else {
            if page.is_some() && position == 0 {
                scene.add(key, Label::note("No posts", area.center()));
            } else {
                scene.add(format!("{key}/blank"), Mark::area(area, 4.0, Tone::Gray));
            }
            continue;
        };

        let cell = if !page.shown.contains(index) {
            Cell::new("✗ missing", area, Tone::Red).dashed()
        } else if page.missing().is_empty() && expected.last() == Some(&index) {
            Cell::new(format!("✓ {}", write.post.text), area, Tone::Green).filled()
        } else {
            Cell::new(write.post.text, area, tone_of(write.post.author))
        };
        scene.add(key, cell);
    }
}
