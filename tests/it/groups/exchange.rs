//! A leader with two laptops and several members exchange links and backups in random orders.
//!
//! Every edit adds a question that no other has. So a version was made from another exactly if it
//! has all of that one's questions, which the code under test doesn't know.

use std::collections::BTreeSet;

use super::open;
use hb_study::groups::{Editor, GroupPlan, Relation, Stamp};
use hb_study::{Document, parse_document};
use hb_theory::Random;

const FIRST_LINK: &str = "course=2/eight-weeks/5f3a9c/2027-01-14/end";
const GROUP: &str = "5f3a9c";
const MEETING: &str = "5f3a9c.sagas";

/// The leader's two laptops, one member who edits now and then, and two who never do.
const BROWSERS: usize = 5;
const EDITORS: usize = 3;
const SEEDS: u64 = 40;
const STEPS: u64 = 80;

#[derive(Clone)]
struct Browser {
    doc: Document,
    last_edit: Option<Stamp>,
}

fn questions(plan: &GroupPlan) -> BTreeSet<String> {
    plan.meetings().into_iter().flat_map(|meeting| meeting.own_questions).collect()
}

impl Browser {
    fn new() -> Self {
        Self { doc: Document::default().adopt_link(&open(FIRST_LINK), 1), last_edit: None }
    }

    fn plan(&self) -> GroupPlan {
        self.doc.group_plan(GROUP).unwrap()
    }

    fn edit(&mut self, step: u64, now: u64) {
        let editor = Editor { last_edit: self.last_edit.take(), unused_id: format!("e{step}") };
        let ask = |plan: &mut GroupPlan| {
            plan.meeting_mut(MEETING).unwrap().own_questions.push(format!("q{step}"));
        };

        let edited = self.plan().edited(&editor, ask).unwrap();
        self.last_edit = edited.lineage.last_edit().cloned();
        self.doc.merge(&self.doc.save_group_plan(&edited, now));
    }

    /// Opens a link as the page does. Returns whether it had to ask.
    fn open_link(&mut self, link: &str, accepts: bool, now: u64) -> bool {
        let link = self.doc.identify(open(link));
        let relation = self.doc.relation_of(&link);
        if relation == Relation::Current || (relation == Relation::Diverged && accepts) {
            self.doc.merge(&self.doc.adopt_link(&link, now));
        }
        relation == Relation::Diverged
    }

    /// Merges a backup as the page does. Returns whether it had to ask.
    fn merge_backup(&mut self, backup: &Document, accepts: bool, now: u64) -> bool {
        let conflicts = self.doc.conflicts(backup);
        let accepted = if accepts { &conflicts[..] } else { &[] };
        self.doc.merge(&self.doc.import(backup, accepted, now));
        !conflicts.is_empty()
    }
}

#[test]
fn nothing_is_lost_unasked_and_only_a_divergence_asks() {
    let mut asked = 0;
    for seed in 0..SEEDS {
        let mut random = Random::from_seed(seed);
        let mut browsers = vec![Browser::new(); BROWSERS];
        let mut sent = vec![Browser::new().doc];

        for step in 0..STEPS {
            let mut below = |bound: usize| usize::try_from(random.below(bound as u64)).unwrap();
            let who = below(BROWSERS);
            // The browsers' clocks disagree, so the time of saving says nothing.
            let now = below(1_000) as u64;
            let browser = &mut browsers[who];

            if who < EDITORS && below(2) == 0 {
                browser.edit(step, now);
                sent.push(parse_document(&browser.doc.to_text()).document);
                continue;
            }

            // Recent versions are the most likely to arrive, but any can.
            let source = &sent[below(sent.len()).max(below(sent.len()))];
            let link = source.group_plan(GROUP).unwrap();
            let own = questions(&browser.plan());
            let theirs = questions(&link);
            let accepts = below(2) == 0;
            let did_ask = if who < 2 && below(2) == 0 {
                browser.merge_backup(source, accepts, now)
            } else {
                browser.open_link(&link.fragment(), accepts, now)
            };

            let has_diverged = !own.is_subset(&theirs) && !theirs.is_subset(&own);
            let takes_theirs = if has_diverged { accepts } else { own.is_subset(&theirs) };
            assert_eq!(did_ask, has_diverged, "seed {seed}, step {step}: {own:?} and {theirs:?}");
            assert_eq!(
                questions(&browser.plan()),
                if takes_theirs { theirs } else { own },
                "seed {seed}"
            );
            asked += usize::from(did_ask);
        }
    }
    assert!(asked > 100, "{asked}");
}

#[test]
fn a_link_stays_short_and_a_member_who_skipped_every_revision_is_not_asked() {
    let mut leader = Browser::new();
    leader.edit(0, 1);
    let [mut member, mut other_laptop] = [Browser::new(), leader.clone()];
    member.open_link(&leader.plan().fragment(), false, 1);

    // Each edit is from a browser that has never seen the group.
    for step in 1..100 {
        leader.last_edit = None;
        leader.edit(step, step);
    }
    let link = leader.plan().fragment();
    assert!(link.len() - leader.plan().content().len() < 150, "{link}");

    assert!(!member.open_link(&link, false, 2));
    assert_eq!(member.plan(), leader.plan());
    assert!(other_laptop.open_link(&link, false, 2), "the link can’t show that it has its edit");
}
