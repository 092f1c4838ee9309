//! Tests for moving a document of format 1 into records.

use std::cell::RefCell;

use super::store::{FakeStorage, marks, open, saved};
use crate::groups::testing::clock;
use crate::interviews::{Flag, List};
use crate::saved::{DOCUMENT_KEY, Migration, OldCopy, Storage, Store, TOMBSTONE_KEY};
use crate::{Document, parse_document};

/// A reader's export after using every feature of the release.
const OLD: &str = include_str!("../../../../../tests/fixtures/format-1/export.json");

/// A browser's stores.
#[derive(Default)]
struct Profile {
    local: FakeStorage,
    session: FakeStorage,
    drawings: RefCell<Document>,
    waiting: RefCell<Option<String>>,
}

impl Profile {
    fn with(text: &str) -> Self {
        let profile = Self::default();
        (&profile.local).write(DOCUMENT_KEY, text);
        profile
    }

    /// Loads a page, which migrates if it needs to.
    fn visit(&self) -> Store<&FakeStorage> {
        let mut store = open(&self.local, &self.session);
        if store.needs_migration() {
            let waiting =
                self.waiting.borrow().clone().filter(|_| Migration::has_waiting_copy(&store));
            let mut migration = Migration::start(&mut store, waiting.as_deref(), 9);
            self.move_drawings(&mut store);

            if let OldCopy::InTheWay(text) = migration.finish(&mut store, 9) {
                self.waiting.replace(Some(text));
                migration.make_room(&mut store, 9);
                migration.finish(&mut store, 9);
            }
        }
        self.move_drawings(&mut store);
        store
    }

    fn move_drawings(&self, store: &mut Store<&FakeStorage>) {
        self.drawings.borrow_mut().merge(&store.drawings_to_move());
        store.receive_drawings(&self.drawings.borrow(), 9);
    }

    fn stored(&self) -> Document {
        saved(&self.local).merged(&self.drawings.borrow())
    }
}

fn old() -> Document {
    parse_document(OLD).document
}

#[test]
fn every_record_is_stored_and_then_the_old_copy_goes() {
    assert_eq!(parse_document(OLD).corruption, None);
    assert!(old().keys().all(|key| !key.starts_with("unknown/")));

    let profile = Profile::with(OLD);
    assert!(!profile.visit().needs_migration());
    assert_eq!(profile.stored(), old());
    assert_eq!(parse_document(&old().to_text()).document, old());
}

#[test]
fn a_migration_that_stops_at_any_write_loses_nothing() {
    for changes in (0..old().len() + 9).step_by(3) {
        let profile = Profile::with(OLD);
        profile.local.changes_left.set(Some(changes));
        profile.visit();

        profile.local.changes_left.set(None);
        profile.session.entries.take();
        assert!(!profile.visit().needs_migration(), "{changes}");
        assert_eq!(profile.stored(), old(), "{changes}");
    }
}

#[test]
fn a_document_that_fills_the_quota_makes_room_for_its_records() {
    let profile = Profile::with(OLD);
    profile.local.quota.set(Some(profile.local.size()));

    let store = profile.visit();
    assert!(!store.needs_migration() && !store.health().has_unsaved_changes);
    assert_eq!(profile.stored(), old());
}

#[test]
fn records_that_do_not_fit_still_open_on_every_visit() {
    let damaged = Profile::with(&OLD.replace(r#""places":{"#, r#""places":{"x":7,"#));
    damaged.local.quota.set(Some(damaged.local.size() + 2_000));
    check_opens_without_room(&damaged);

    let intact = Profile::with(OLD);
    intact.local.quota.set(Some(2_000));
    check_opens_without_room(&intact);
}

fn check_opens_without_room(profile: &Profile) {
    for _ in 0..2 {
        let store = profile.visit();
        assert!(store.health().has_unsaved_changes);
        assert_eq!(store.document(), &old());
        profile.session.entries.take();
    }

    profile.local.quota.set(None);
    assert!(!profile.visit().needs_migration());
    assert_eq!(profile.stored(), old());
}

#[test]
fn a_rerun_restores_nothing_that_was_deleted_and_replaces_nothing_newer() {
    let profile = Profile::with(OLD);
    let mut store = profile.visit();

    // The clock is far behind the old data's.
    let doc = store.document();
    let changes = Document::from_iter([
        doc.leave_group(&doc.group_plans(&clock("2027-01-01 00:00", "UTC"))[0], 1),
        doc.save_code("echo/reply", "newer", 1),
        doc.latest_attempt("ticket-sale").unwrap().save_drawing("", 1),
        doc.undo_review("design/ticket-sale/change", 1),
    ]);
    assert_eq!(changes.len(), 4);
    store.save(&changes, 1);
    profile.move_drawings(&mut store);

    // The old release's tab writes its whole document, with one more chapter.
    let rewritten = OLD.replace(r#""chapters":{"#, r#""chapters":{"a":{"at":1,"value":true},"#);
    (&profile.local).write(DOCUMENT_KEY, &rewritten);
    profile.visit();

    assert_eq!(profile.stored(), old().merged(&changes).merged(&marks(&["a"])));
}

#[test]
fn deleting_everything_in_the_old_release_deletes_the_records() {
    let profile = Profile::with(OLD);
    profile.visit();

    (&profile.local).write(TOMBSTONE_KEY, "5");
    assert!(saved(&profile.local).is_empty());
}

#[test]
fn a_document_that_the_tab_could_not_save_is_migrated_unless_it_was_deleted() {
    for (deleted_at, expected) in [("4", old()), ("6", Document::default())] {
        let profile = Profile::default();
        (&profile.local).write(TOMBSTONE_KEY, deleted_at);
        (&profile.session).write("happens-before.unsaved", &format!("5 {OLD}"));

        assert!(!profile.visit().needs_migration());
        assert_eq!(profile.stored(), expected);
    }
}

#[test]
fn a_corrupt_document_is_set_aside_and_its_readable_part_is_saved() {
    let edited = OLD.replace(r#""places":{"#, r#""places":{"x":7,"#);
    for (text, recovered) in [(&OLD[..99], Document::default()), (&edited, old())] {
        let profile = Profile::with(text);
        let store = profile.visit();

        assert!(store.health().has_new_corruption && !store.needs_migration());
        assert_eq!(store.raw_text(Some(9)).unwrap(), text);
        assert_eq!(profile.stored(), recovered);
    }
}

#[test]
fn changes_stay_unsaved_while_a_newer_version_is_stored() {
    let newer = r#"{"book":"happens-before","version":999}"#;
    let profile = Profile::with(newer);
    let mut store = profile.visit();

    store.save(&marks(&["a"]), 2);
    assert!(store.health().has_unsaved_changes);
    assert_eq!(store.raw_text(None).unwrap(), newer);
}

#[test]
fn the_earliest_interviews_get_the_fields_that_they_lacked() {
    let entry = |value: &str| serde_json::json!({ "at": 5_000, "value": value });
    let text = serde_json::json!({
        "book": "happens-before",
        "version": 1,
        "designs": { "interview-chat": entry("payload") },
        "interviews": {
            "chat": entry("senior 45"),
            "chat/5000/asked": entry("0 1"),
            "chat/5000/flashcards": entry("design/chat/change"),
            "chat/5000/follow-up-2": entry("Retry."),
        },
    });

    let doc = parse_document(&text.to_string()).document;
    let attempt = doc.latest_attempt("chat").unwrap();
    assert!(attempt.is(Flag::Answered) && attempt.is(Flag::Graded));
    assert_eq!(attempt.list(List::FollowUps), ["2"]);
    assert_eq!(attempt.built_design(), Some("payload"));
}
