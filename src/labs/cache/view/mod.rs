//! The picture of the lab `cache`: two shelves side by side, and under each the requests, filled where the
//! book was there.

use leptos::prelude::*;

use super::requests::name;
use super::{Book, Cache, Policy, Turn};
use hb_kit::controls::drag_handle::FIGURE_WIDTH;
use hb_kit::draw::drawing::{label, path, push_command};
use hb_kit::draw::shape::svg;
use hb_kit::layout::shell::Shell;
use hb_kit::player::playback::Player;
use hb_kit::widgets::visualizations::Visualization;
use hb_sim::{History, Micros};

/// How wide a shelf is, and how many books or requests stand in a row.
const SHELF: f64 = 172.0;
const ROW: usize = 10;
/// The upper edge of the first row of books, how high a book is, and from one row to the next.
const BOOKS: f64 = 66.0;
const HEIGHT: f64 = 26.0;
const NEXT: f64 = 56.0;
/// Where the two shelves begin.
const SIDES: [f64; 2] = [0.0, FIGURE_WIDTH - SHELF];
/// The width and the height of a request.
const CELL: f64 = SHELF / 10.0;
const LINE: f64 = 19.0;
/// A book that is narrower has no room for a name of more than two letters.
const NARROWEST: f64 = 42.0;

/// The lab, opened with a run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Cache>::open(run);
    let pictures = vec![
        Visualization::new("shelves", "Caches", move || {
            view! { <Shelves player /> }.into_any()
        })
        .with_legend(signs),
    ];
    view! { <Shell playback=player.playback caption visualizations=pictures /> }.into_any()
}

/// What there is to see at a moment.
#[derive(Clone, Debug, PartialEq)]
struct Seen {
    shelves: [Side; 2],
    /// How many books have room, and how many requests there will be.
    room: usize,
    requests: usize,
}

/// One of the shelves.
#[derive(Clone, Debug, PartialEq)]
struct Side {
    policy: Policy,
    books: Vec<Book>,
    /// The place of the book that has to go next.
    next_out: Option<usize>,
    /// Each request so far, and whether its book was there.
    asked: Vec<(u32, bool)>,
}

impl Side {
    fn hits(&self) -> usize {
        self.asked.iter().filter(|(_, hit)| *hit).count()
    }
}

impl Seen {
    fn at(history: &History<Cache>, at: Micros) -> Self {
        let world = history.world_at(at);
        let entries = history.entries().iter();
        let past = entries.take_while(|entry| entry.at <= at);
        let events: Vec<_> = past.map(|entry| entry.event).collect();
        let [left, right] = world.shelves();
        let side = |shelf: &super::Shelf, ctx: fn(&[Turn; 2]) -> Turn| Side {
            policy: shelf.policy(),
            books: shelf.books().to_vec(),
            next_out: shelf.next_out(world.ahead()),
            asked: events
                .iter()
                .map(|event| (event.book, ctx(&event.turns) == Turn::Hit))
                .collect(),
        };
        Self {
            shelves: [side(left, |[ctx, _]| *ctx), side(right, |[_, ctx]| *ctx)],
            room: left.room(),
            requests: history.entries().len(),
        }
    }

    /// The books that were asked for so far.
    fn asked(&self) -> Vec<u32> {
        let [side, _] = &self.shelves;
        side.asked.iter().map(|(book, _)| *book).collect()
    }

    /// Where the requests begin.
    fn table(&self) -> f64 {
        BOOKS + NEXT * whole(self.room.div_ceil(ROW)) + 12.0
    }
}

/// Both shelves, up to the cursor.
#[component]
fn Shelves(player: Player<Cache>) -> impl IntoView {
    let at = player.playback.at_on_event();
    let seen = Memo::new(move |_| player.history.with(|history| Seen::at(history, at())));
    // They are most of the drawing, and the same whatever the shelves are like.
    let asked = Memo::new(move |_| seen.with(Seen::asked));
    let size = move || {
        seen.with(|seen| {
            let rows = whole(seen.requests.div_ceil(ROW));
            format!("0 0 {FIGURE_WIDTH} {}", seen.table() + LINE * rows + 2.0)
        })
    };
    view! {
        <figure class="panel">
            <svg
                translate="no"
                class="drawing shelves"
                role="img"
                aria-label=move || seen.with(in_words)
                viewBox=size
            >
                {move || seen.with(|seen| {
                    let sides = seen.shelves.iter().zip(SIDES);
                    sides.map(|(side, x)| draw(seen, side, x)).collect_view()
                })}
                <g transform=move || format!("translate(0 {})", seen.with(Seen::table))>
                    {move || asked.with(|asked| names(asked))}
                </g>
            </svg>
        </figure>
    }
}

/// What the signs of the picture mean.
fn signs() -> AnyView {
    view! {
        <ul>
            <li><b class="legend-lost">"▼"</b>" The next key to be evicted."</li>
            <li><b>"5"</b>" LFU’s request count for the key above it."</li>
            <li><b>"✓"</b>" The visited mark that SIEVE and CLOCK set on a hit."</li>
        </ul>
    }
    .into_any()
}

/// A shelf with its name, its hits, its books and its requests.
fn draw(seen: &Seen, side: &Side, x: f64) -> AnyView {
    let hits = side.hits();
    let all = side.asked.len().max(1);
    let bar = SHELF * whole(hits) / whole(all);
    let columns = seen.room.min(ROW);
    let width = SHELF / whole(columns);
    let books = side.books.iter().enumerate().map(|(place, book)| {
        let goes = side.next_out == Some(place);
        let at = (
            width * whole(place % ROW),
            BOOKS + NEXT * whole(place / ROW),
        );
        spine(side.policy, book, goes, at, width)
    });
    let boards = (0..seen.room.div_ceil(ROW)).map(|row| {
        let places = (seen.room - row * ROW).min(ROW);
        let (y, end) = (
            BOOKS + NEXT * whole(row) + HEIGHT + 1.5,
            width * whole(places),
        );
        svg! { <path class="shelf-board" d={format!("M0 {y}H{end:.1}")} /> }
    });
    let table = seen.table();
    svg! {
        <g transform={format!("translate({x} 0)")}>
            <text class="shelf-name" y="16">{side.policy.name()}</text>
            <text class="shelf-hits" x=SHELF y="16" text-anchor="end">
                {format!("{hits} of {} hits", side.asked.len())}
            </text>
            <rect class="shelf-all" y="24" width=SHELF height="12" />
            <rect class="shelf-part" y="24" width=bar height="12" />
            {boards.collect_view()}
            {books.collect_view()}
            <text class="tick-label" y={table - 5.0}>"requests (filled = hit)"</text>
            <g transform={format!("translate(0 {table})")}>
                {path("shelf-request", cells(side, false))}
                {path("shelf-request is-hit", cells(side, true))}
            </g>
        </g>
    }
    .into_any()
}

/// The upper left corner of a request, in its table.
fn corner(place: usize) -> (f64, f64) {
    (CELL * whole(place % ROW), LINE * whole(place / ROW))
}

/// The boxes of the hits, or of the misses, as one path.
fn cells(side: &Side, hits: bool) -> String {
    let mut cells = String::new();
    let asked = side.asked.iter().enumerate();
    for (place, _) in asked.filter(|(_, (_, hit))| *hit == hits) {
        let (x, y) = corner(place);
        push_command(&mut cells, 'M', &[x + 0.75, y + 0.75]);
        push_command(&mut cells, 'h', &[CELL - 1.5]);
        push_command(&mut cells, 'v', &[LINE - 1.5]);
        push_command(&mut cells, 'h', &[1.5 - CELL]);
        cells.push('z');
    }
    cells
}

/// What was asked for, in the boxes of both tables.
fn names(asked: &[u32]) -> impl IntoView + use<> {
    let both = asked.iter().enumerate().flat_map(|(place, book)| {
        let (x, y) = corner(place);
        let at = |side| (side + x + CELL / 2.0, y + 14.0);
        SIDES.map(|side| label("shelf-asked", at(side), "middle", short(*book, 0.0)))
    });
    both.collect_view()
}

/// A book, and below the shelf what the policy has noted of it: a count or a mark.
fn spine(policy: Policy, book: &Book, goes: bool, (x, y): (f64, f64), width: f64) -> AnyView {
    let sign = match policy {
        Policy::Lfu => book.uses.to_string(),
        Policy::Sieve | Policy::Clock if book.marked => "✓".to_owned(),
        _ => String::new(),
    };
    let middle = width / 2.0;
    let arrow = format!("M{:.1} -11h10l-5 8z", middle - 5.0);
    svg! {
        <g transform={format!("translate({x:.1} {y})")} data-goes={goes.to_string()}>
            {goes.then(|| svg! { <path class="shelf-goes" d=arrow /> })}
            <rect x="0.75" width={width - 1.5} height=HEIGHT class="shelf-book" />
            <text x=middle y="18" text-anchor="middle">{short(book.key, width)}</text>
            <text class="shelf-sign" x=middle y="42" text-anchor="middle">{sign}</text>
        </g>
    }
    .into_any()
}

/// A book's name, or its beginning where there is no room.
fn short(book: u32, width: f64) -> String {
    let name = name(book);
    if width < NARROWEST {
        return name.chars().take(2).collect();
    }
    name
}

/// The picture for those who cannot see it.
fn in_words(seen: &Seen) -> String {
    let sides = seen.shelves.iter().map(|side| {
        let books: Vec<String> = side.books.iter().map(|book| name(book.key)).collect();
        let goes = side.next_out.and_then(|place| books.get(place));
        let goes = goes.map_or(String::new(), |book| format!("; next eviction: {book}"));
        let books = if books.is_empty() {
            "none".to_owned()
        } else {
            books.join(", ")
        };
        format!(
            "{}: {} of {} requests hit; cached keys: {books}{goes}.",
            side.policy.name(),
            side.hits(),
            side.asked.len()
        )
    });
    sides.collect::<Vec<_>>().join(" ")
}

/// A small number as a length.
fn whole(count: usize) -> f64 {
    u32::try_from(count).map_or(f64::MAX, f64::from)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cache::LAB;
    use hb_sim::Run;

    #[test]
    fn the_picture_in_words_says_what_was_there_and_who_goes_next() {
        let run = Run::scenario(&LAB, "shop").unwrap();
        let history: History<Cache> = History::simulate(&run);
        let expected = "LRU: 10 of 19 requests hit; cached keys: desk, sled, skates; next eviction: desk. \
            LFU: 8 of 19 requests hit; cached keys: lamp, desk, skates; next eviction: skates.";
        assert_eq!(in_words(&Seen::at(&history, Micros::END)), expected);
        let nothing = in_words(&Seen::at(&history, Micros::ZERO));
        assert!(
            nothing.starts_with("LRU: 0 of 0 requests hit; cached keys: none."),
            "{nothing}"
        );
    }
}
