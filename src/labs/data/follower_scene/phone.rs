//! A phone that is large enough to show the page that its user loaded.

use hb_diagram::scene::{Cell, Group, Label, Mark, Rect, Scene, Tone};
use hb_sim::leader_follower::{Page, Store, User};

/// Returns the color of a user and their posts.
pub fn tone_of(user: User) -> Tone {
    match user.name {
        "Ann" => Tone::Blue,
        "Ben" => Tone::Purple,
        _ => Tone::Gold,
    }
}

/// Adds a phone whose screen has the posts on `page`, and a gap for each one that is missing.
pub fn add_phone(scene: &mut Scene, key: &str, bounds: Rect, store: &Store, page: Option<&Page>) {
    const SCREEN_MARGIN: f64 = 5.0;

    // `Icon::Phone` leaves no room for other parts on its screen.
    scene.add(key, Group { bounds, tone: Tone::Ink });
    let bars = [(bounds.above(-8.0), 8.0), (bounds.below(-7.0), 13.0)]
        .map(|(center, reach)| [center.offset(-reach, 0.0), center.offset(reach, 0.0)]);
    scene.add(format!("{key}/bars"), Mark::lines(bars, Tone::Ink).width(2.2));

    let Some(page) = page else { return };
    let expected = page.shown.union(page.missing());
    if expected.is_empty() {
        scene.add(format!("{key}/empty"), Label::note("No posts", bounds.center()));
    }

    let screen = Rect { top: bounds.top + 18.0, ..bounds.expanded(-SCREEN_MARGIN) };
    let newest = expected.indices().last();
    let writes = store.log.iter().enumerate().filter(|(index, _)| expected.contains(*index));
    for (row, (index, write)) in writes.enumerate() {
        let slot = screen.row(row, 4);
        let area = Rect { bottom: slot.top + 0.85 * slot.height(), ..slot };
        let post = Cell::new(write.post.text, area, tone_of(write.post.author));
        let cell = if !page.shown.contains(index) {
            Cell::new("✗ missing", area, Tone::Red).dashed()
        } else if Some(index) == newest {
            post.filled()
        } else {
            post
        };
        scene.add(format!("{key}/post/{index}"), cell);
    }
}
