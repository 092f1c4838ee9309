//! The picture of the lab `cache`: two shelves side by side, and under each the requests, filled where the
//! book was there.

use leptos::prelude::*;

use super::requests::name;
use super::{Book, Cache, Policy, Turn};
use crate::kit::deck::Player;
use crate::kit::grip::WIDTH;
use crate::kit::pictures::Picture;
use crate::kit::shape::svg;
use crate::kit::shell::Shell;
use crate::sim::{History, Micros};

/// How wide a shelf is, and how many books or requests stand in a row.
const SHELF: f64 = 172.0;
const ROW: usize = 10;
/// The upper edge of the first row of books, how high a book is, and from one row to the next.
const BOOKS: f64 = 66.0;
const HEIGHT: f64 = 26.0;
const NEXT: f64 = 56.0;
/// The height of a row of requests.
const LINE: f64 = 19.0;
/// A book that is narrower has no room for a name of more than two letters.
const NARROWEST: f64 = 42.0;

/// The lab, opened with a run.
#[must_use]
pub fn view(run: &str, caption: AnyView) -> AnyView {
    let player = Player::<Cache>::open(run);
    let pictures = vec![
        Picture::new("shelves", "Two shelves", move || {
            view! { <Shelves player /> }.into_any()
        })
        .explained(signs),
    ];
    view! { <Shell deck=player.deck caption pictures /> }.into_any()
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
        let side = |shelf: &super::Shelf, turn: fn(&[Turn; 2]) -> Turn| Side {
            policy: shelf.policy(),
            books: shelf.books().to_vec(),
            next_out: shelf.next_out(world.ahead()),
            asked: events
                .iter()
                .map(|event| (event.book, turn(&event.turns) == Turn::Hit))
                .collect(),
        };
        Self {
            shelves: [
                side(left, |[turn, _]| *turn),
                side(right, |[_, turn]| *turn),
            ],
            room: left.room(),
            requests: history.entries().len(),
        }
    }

    /// Where the requests begin.
    fn table(&self) -> f64 {
        BOOKS + NEXT * whole(self.room.div_ceil(ROW)) + 12.0
    }
}

/// Both shelves, up to the cursor.
#[component]
fn Shelves(player: Player<Cache>) -> impl IntoView {
    let at = player.deck.at_events();
    let seen = Memo::new(move |_| player.history.with(|history| Seen::at(history, at())));
    let size = move || {
        seen.with(|seen| {
            let rows = whole(seen.requests.div_ceil(ROW));
            format!("0 0 {WIDTH} {}", seen.table() + LINE * rows + 2.0)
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
                    let sides = seen.shelves.iter().zip([0.0, WIDTH - SHELF]);
                    sides.map(|(side, x)| draw(seen, side, x)).collect_view()
                })}
            </svg>
        </figure>
    }
}

/// What the signs of the picture mean.
fn signs() -> AnyView {
    view! {
        <ul>
            <li><b class="sign-lost">"▼"</b>" This book goes next."</li>
            <li><b>"5"</b>" Below LFU’s shelf: how often the book was asked for."</li>
            <li><b>"✓"</b>" SIEVE and CLOCK have marked it at a hit."</li>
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
    let cell = SHELF / whole(ROW);
    let requests = side.asked.iter().enumerate().map(|(place, (book, hit))| {
        let (x, y) = (cell * whole(place % ROW), table + LINE * whole(place / ROW));
        svg! {
            <g transform={format!("translate({x:.1} {y:.1})")} data-hit={hit.to_string()}>
                <rect x="0.75" y="0.75" width={cell - 1.5} height={LINE - 1.5} class="shelf-request" />
                <text class="shelf-asked" x={cell / 2.0} y="14" text-anchor="middle">{short(*book, 0.0)}</text>
            </g>
        }
    });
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
            <text class="tick-label" y={table - 5.0}>"requests; hits are filled"</text>
            {requests.collect_view()}
        </g>
    }
    .into_any()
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
        let goes = goes.map_or(String::new(), |book| format!("; {book} goes next"));
        let books = if books.is_empty() {
            "nothing".to_owned()
        } else {
            books.join(", ")
        };
        format!(
            "{}: the book was there for {} of {} requests; on the shelf: {books}{goes}.",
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
    use crate::labs::cache::LAB;
    use crate::sim::Run;

    #[test]
    fn the_picture_in_words_says_what_was_there_and_who_goes_next() {
        let run = Run::scenario(&LAB, "shop").unwrap();
        let history: History<Cache> = History::of(&run);
        let expected = "LRU: the book was there for 10 of 19 requests; on the shelf: desk, sledge, skates; desk goes next. \
            LFU: the book was there for 8 of 19 requests; on the shelf: lamp, desk, skates; skates goes next.";
        assert_eq!(in_words(&Seen::at(&history, Micros::END)), expected);
        let nothing = in_words(&Seen::at(&history, Micros::ZERO));
        assert!(
            nothing
                .starts_with("LRU: the book was there for 0 of 0 requests; on the shelf: nothing."),
            "{nothing}"
        );
    }
}
