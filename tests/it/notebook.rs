//! The notebook in a backup, in a merge, and in a member's answers.

use hb_book::Courses;
use hb_study::groups::{GroupPlan, Meeting};
use hb_study::notebook::{Entry, PageText, Passage, Subject, TooLarge};
use hb_study::saved::Writing;
use hb_study::{Document, parse_document};

const TEXT: &str = "A lease expires. A fencing token outlasts it.";

fn highlight(words: &str, note: &str) -> Entry {
    let start = TEXT.find(words).unwrap();
    let passage = Passage {
        page: "chapter/leases/".to_owned(),
        section: "fencing".to_owned(),
        heading: "Fencing".to_owned(),
        quote: PageText::new(TEXT.to_owned()).quote(start..start + words.len()),
    };
    Entry::new(Subject::Passage(passage), note, 1)
}

fn run(link: &str) -> Entry {
    let entry = Entry::new(Subject::Run(link.to_owned()), "Our cluster", 1);
    Entry { headline: "Ben’s read is stale.".to_owned(), ..entry }
}

fn with(doc: &Document, entries: &[Entry], now: u64) -> Document {
    entries.iter().fold(doc.clone(), |doc, entry| doc.merged(&doc.save_entry(entry, now)))
}

fn through_a_file(doc: &Document) -> Document {
    let parsed = parse_document(&doc.to_text());
    assert_eq!(parsed.corruption, None);
    parsed.document
}

fn texts(doc: &Document) -> Vec<&str> {
    let mut texts = Vec::from_iter(doc.entries().map(|(_, entry)| entry.text.as_str()));
    texts.sort_unstable();
    texts
}

fn meeting() -> Meeting {
    GroupPlan::parse("meeting=1/2027-01-14/end").unwrap().unwrap().0.meetings().remove(0)
}

#[test]
fn two_devices_merge_to_one_notebook_in_either_direction() {
    let shared = with(&Document::default(), &[highlight("token", ""), highlight("it.", "")], 1);
    let laptop = with(&shared, &[highlight("lease", "How long?"), run("quorum;n=5")], 2);
    let phone = with(&shared, &[highlight("lease", "How long?"), highlight("expires", "Ask")], 3);
    let phone = phone.merged(&phone.remove_entry(&highlight("token", "").id(), 4));

    let merge = |own: &Document, other: &Document| {
        let other = through_a_file(other);
        assert_eq!(own.conflicts(&other), []);
        own.merged(&own.import(&other, &[], 5))
    };
    assert_eq!(merge(&laptop, &phone), merge(&phone, &laptop));
    assert_eq!(texts(&merge(&laptop, &phone)), ["", "Ask", "How long?", "Our cluster"]);
}

#[test]
fn a_merge_asks_before_it_replaces_or_deletes_a_note() {
    let earlier = with(&Document::default(), &[highlight("lease", "Mine")], 1);
    let rewritten = with(&Document::default(), &[highlight("lease", "Other")], 2);
    let id = highlight("lease", "").id();
    let deleted = rewritten.merged(&rewritten.remove_entry(&id, 3));

    for later in [&rewritten, &deleted] {
        let conflicts = earlier.conflicts(later);
        assert_eq!(
            Vec::from_iter(conflicts.iter().map(|one| &one.writing)),
            [&Writing::Note(id.clone())]
        );
        assert_eq!(texts(&earlier.merged(&earlier.import(later, &[], 9))), ["Mine"]);

        let taken = later.merged(&later.import(&earlier, &later.conflicts(&earlier), 9));
        assert_eq!(texts(&taken), ["Mine"]);
    }
}

#[test]
fn highlighting_again_keeps_the_note_and_a_deletion_can_be_undone() {
    let noted = highlight("lease", "Mine");
    let doc = with(&Document::default(), std::slice::from_ref(&noted), 5);
    assert!(doc.add_entry(&highlight("lease", ""), 6).unwrap().is_empty());

    let deleted = doc.merged(&doc.remove_entry(&noted.id(), 5));
    assert!(!deleted.has_notebook());
    assert_eq!(texts(&with(&deleted, &[noted], 5)), ["Mine"]);
}

#[test]
fn answers_include_only_the_entries_that_were_chosen_for_that_meeting() {
    let entries = ["lease", "token", "expires", "fencing"].map(|word| highlight(word, word));
    let meeting = meeting();
    let mut member = with(&Document::default(), &entries, 1);
    member.merge(&member.set_my_name("Ada", 1).merged(&member.ensure_member_id(7, 1)));
    for (key, entry, is_sent) in [
        (meeting.key.as_str(), &entries[0], true),
        (meeting.key.as_str(), &entries[1], true),
        (meeting.key.as_str(), &entries[1], false),
        ("another", &entries[2], true),
    ] {
        member.merge(&member.set_sent(key, &entry.id(), is_sent, 2));
    }

    let sent = through_a_file(&member.export_responses(&meeting, &Courses::default(), 3));
    let leader = sent.only_responses();
    assert_eq!(leader.participants(&meeting.key)[0].notebook, entries[..1]);
    assert!(!sent.has_notebook());

    let deleted = member.merged(&member.remove_entry(&entries[0].id(), 4));
    let private = with(&deleted, &[Entry { added_at: 5, ..highlight("lease", "Private") }], 5);
    assert!(private.entries_for(&meeting.key).all(|(_, is_sent)| !is_sent));
}

#[test]
fn an_entry_that_is_too_long_or_leads_out_of_the_book_is_refused() {
    let on_page = |page: &str| {
        let mut entry = highlight("lease", "");
        if let Subject::Passage(passage) = &mut entry.subject {
            page.clone_into(&mut passage.page);
        }
        entry
    };

    for entry in [
        run(&format!("quorum;do={}", "x".repeat(hb_study::MAX_TEXT_LEN))),
        run("../your-data;n=5"),
        run(""),
        on_page("https://example.org/chapter/leases/"),
        on_page("your-data/"),
        highlight("lease", &"x".repeat(hb_study::MAX_NOTE_LEN + 1)),
    ] {
        assert_eq!(Document::default().add_entry(&entry, 1), Err(TooLarge), "{entry:?}");
    }
}
