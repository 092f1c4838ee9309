//! What one would like of a policy. No policy can keep both.

use super::requests::name;
use super::shelf::{Book, Turn};
use super::world::Cache;
use hb_sim::{Property, Violation, violated};

/// All promises, in the order of the page.
pub(super) const ALL: &[Property<Cache>] = &[
    Property::new("recent-stays", "Recently used keys stay")
        .description("A key is never evicted while a less recently used key stays. LRU guarantees this, which makes it vulnerable to scans.")
        .check(|world| {
            check(world, "was used more recently", |goes, stays| goes.used > stays.used)
        }),
    Property::new("popular-stays", "Frequently used keys stay")
        .description("A key is never evicted while a key with fewer requests since insertion stays. LFU guarantees this, so it holds on to keys that are no longer popular.")
        .check(|world| {
            check(world, "was used more often", |goes, stays| goes.uses > stays.uses)
        }),
];

/// Looks for a book that had to go although it was better than one that was there already and stays.
fn check(world: &Cache, how: &str, is_better: fn(&Book, &Book) -> bool) -> Result<(), Violation> {
    let Some(event) = world.last() else {
        return Ok(());
    };
    for (shelf, ctx) in world.shelves().iter().zip(event.turns) {
        let Turn::Replaced(goes) = ctx else {
            continue;
        };
        let mut others = shelf.books().iter().filter(|book| book.key != event.book);
        if let Some(stays) = others.find(|stays| is_better(&goes, stays)) {
            let (policy, goes) = (shelf.policy().name(), name(goes.key));
            return violated(format!(
                "{policy} evicts {goes} and keeps {}, even though {goes} {how}.",
                name(stays.key)
            ));
        }
    }
    Ok(())
}
