//! The courses and single meetings that the reader has saved, and what a link or a backup may do to
//! them. Every table is keyed by [`GroupPlan::id`].

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use super::lineage::Descent;
use super::link_text::short_id;
use super::{BookTitles, GroupPlan, Meeting, ReaderClock};
use crate::Document;
use crate::document::limits::is_url_text;
use crate::document::{Table, split_key};
use crate::time::{DAY_SECS, parse_iso_date};

/// Each course and single meeting.
pub(crate) const PLANS: Table<SavedPlan> = Table::limited("groups", |plan| is_url_text(&plan.link));
/// Whether the reader has started or edited it.
pub(crate) const LEADS: Table<bool> = Table::new("group-leads");
/// The revision whose link was last copied or received.
pub(crate) const SHARED: Table<u32> = Table::new("group-shared");

/// A plan in the form of its link, which every later release can read.
#[derive(Serialize, Deserialize, Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SavedPlan {
    /// Its [`GroupPlan::fragment`].
    pub link: String,
    /// Its [`super::Schedule::course_weeks`]. A lab needs them to list the meetings.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub course_weeks: Vec<String>,
    #[serde(default)]
    pub titles: BookTitles,
}

impl SavedPlan {
    pub fn new(plan: &GroupPlan) -> Self {
        let course_weeks = plan.schedule().map(|schedule| schedule.course_weeks.clone());
        Self {
            link: plan.fragment(),
            course_weeks: course_weeks.unwrap_or_default(),
            titles: plan.titles.clone(),
        }
    }

    fn open(&self) -> Option<GroupPlan> {
        let (mut plan, _) = GroupPlan::parse(&self.link)?.ok()?;
        plan.titles.clone_from(&self.titles);
        if let Some(schedule) = plan.schedule_mut() {
            schedule.course_weeks.clone_from(&self.course_weeks);
        }
        Some(plan)
    }
}

/// What a version of a plan, from a link or a backup, is to the saved one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// It can take the saved one's place without losing anything, or none is saved.
    Current,
    /// The saved one was made from it.
    Outdated,
    /// Each has edits that the other lacks, so the reader has to choose.
    Diverged,
}

impl Document {
    /// Returns whether the reader has a course or a single meeting. It parses neither, so that
    /// every page can ask without downloading the parsers.
    #[must_use]
    pub fn has_group(&self) -> bool {
        self.records_under(PLANS.name, "").any(|(_, plan)| !plan.is_deleted())
    }

    /// Returns the reader's plans: first those that meet soonest, and then those that have ended,
    /// latest first. On one day, a course comes before a single meeting.
    #[must_use]
    pub fn group_plans(&self, clock: &ReaderClock) -> Vec<GroupPlan> {
        let mut plans: Vec<_> = self.all_plans().collect();
        plans.sort_by_cached_key(|plan| {
            let next = plan.current_meeting(clock).map(|next| next.reader_time(clock));
            let last = plan.meetings().pop().map(|last| last.reader_time(clock));
            let day = next.flatten().map(|time| time.div_euclid(DAY_SECS));
            (next.is_none(), day, plan.schedule().is_none(), next, Reverse(last))
        });
        plans
    }

    pub(super) fn all_plans(&self) -> impl Iterator<Item = GroupPlan> {
        PLANS.iter(self).filter_map(|(_, saved)| saved.value.open())
    }

    /// Returns the course or the single meeting with this [`GroupPlan::id`].
    #[must_use]
    pub fn group_plan(&self, id: &str) -> Option<GroupPlan> {
        PLANS.get(self, id)?.open()
    }

    /// Returns the meeting with this [`Meeting::key`], and its plan.
    #[must_use]
    pub fn find_meeting(&self, key: &str) -> Option<(GroupPlan, Meeting)> {
        self.all_plans().find_map(|plan| {
            let meeting = plan.meetings().into_iter().find(|meeting| meeting.key == key)?;
            Some((plan, meeting))
        })
    }

    /// Returns the meetings of every group that aren't over, with their plans, soonest first.
    #[must_use]
    pub fn coming_meetings(&self, clock: &ReaderClock) -> Vec<(GroupPlan, Meeting)> {
        let mut coming = Vec::new();
        for plan in self.all_plans() {
            let meetings = plan.meetings().into_iter().filter(|meeting| !meeting.is_over(clock));
            coming.extend(meetings.map(|meeting| (plan.clone(), meeting)));
        }
        coming.sort_by_cached_key(|(_, meeting)| meeting.reader_time(clock));
        coming
    }

    /// Returns a delta that deletes a course or a single meeting.
    #[must_use]
    pub fn leave_group(&self, plan: &GroupPlan, now: u64) -> Self {
        PLANS.remove(self, &plan.id, now)
    }

    /// Returns a delta that saves a plan that the reader has started or edited.
    #[must_use]
    pub fn save_group_plan(&self, plan: &GroupPlan, now: u64) -> Self {
        self.store_plan(plan, now).merged(&LEADS.set_if_changed(self, &plan.id, &true, now))
    }

    /// Returns a document with nothing but the plan that has this ID, and who leads and has seen
    /// it. [`Self::overwrite`] puts it back.
    #[must_use]
    pub fn copy_group_plan(&self, id: &str) -> Self {
        let tables = [PLANS.name, LEADS.name, SHARED.name];
        self.filter(|key, _| tables.iter().any(|table| split_key(key) == (*table, id)))
    }

    fn store_plan(&self, plan: &GroupPlan, now: u64) -> Self {
        PLANS.set_if_changed(self, &plan.id, &SavedPlan::new(plan), now)
    }

    /// Returns a link's plan with the ID that it has here.
    ///
    /// A single meeting of format 1 has only its date for an ID, which another group's can have
    /// too. If the saved meeting with that date is on another topic, and neither was made from the
    /// other, the link's gets an ID of its own.
    #[must_use]
    pub fn identify(&self, mut link: GroupPlan) -> GroupPlan {
        let topic = |plan: &GroupPlan| {
            let meeting = plan.meetings().pop().unwrap_or_default();
            format!("{}/{}", meeting.week().unwrap_or_default(), meeting.title)
        };
        let is_related = |saved: &GroupPlan| {
            let descends = |later: &GroupPlan, earlier: &GroupPlan| {
                later.lineage.descent_from(&earlier.lineage) == Descent::Certain
            };
            topic(saved) == topic(&link) || descends(saved, &link) || descends(&link, saved)
        };
        if parse_iso_date(&link.id).is_none() {
            return link;
        }

        let on_date =
            Vec::from_iter(self.all_plans().filter(|saved| saved.id.starts_with(&link.id)));
        link.id = match on_date.iter().find(|saved| is_related(saved)) {
            Some(saved) => saved.id.clone(),
            None if on_date.iter().all(|saved| saved.id != link.id) => link.id,
            None => format!("{}-{}", link.id, short_id(topic(&link).as_bytes())),
        };
        link
    }

    /// Returns what a link's plan is to the saved one.
    #[must_use]
    pub fn relation_of(&self, link: &GroupPlan) -> Relation {
        self.relation(link, false)
    }

    /// Returns what a backup's version of the plan with this ID is to the saved one, if both exist.
    pub(crate) fn relation_in(&self, backup: &Self, id: &str) -> Option<Relation> {
        PLANS.get(self, id)?;
        Some(self.relation(&backup.group_plan(id)?, LEADS.is_set(backup, id)))
    }

    /// Where the lineages are too short to tell, the version with more edits wins only against one
    /// whose holder has written nothing. `is_led` says whether the other version's holder has.
    fn relation(&self, other: &GroupPlan, is_led: bool) -> Relation {
        let Some(saved) = self.group_plan(&other.id) else { return Relation::Current };
        let replaces = |later: &GroupPlan, earlier: &GroupPlan, is_earlier_led: bool| match later
            .lineage
            .descent_from(&earlier.lineage)
        {
            Descent::Certain => true,
            Descent::Possible => !is_earlier_led,
            Descent::Impossible => false,
        };

        if replaces(&saved, other, is_led) {
            Relation::Outdated
        } else if replaces(other, &saved, self.leads(&saved)) || other.content() == saved.content()
        {
            Relation::Current
        } else {
            Relation::Diverged
        }
    }

    /// Returns a delta that saves a link's plan, whatever its [relation](Self::relation_of).
    #[must_use]
    pub fn adopt_link(&self, link: &GroupPlan, now: u64) -> Self {
        // The leader's own address bar has their link, and reloading it tells no one.
        let is_saved = self.group_plan(&link.id).is_some_and(|saved| saved.lineage == link.lineage);
        let shared = if is_saved { Self::default() } else { self.mark_shared(link, now) };
        self.store_plan(link, now).merged(&shared)
    }

    /// Returns a delta that records that the group has this revision's link.
    #[must_use]
    pub fn mark_shared(&self, plan: &GroupPlan, now: u64) -> Self {
        SHARED.set(self, &plan.id, &plan.lineage.revision(), now)
    }

    /// Returns whether the reader has started or edited a plan.
    #[must_use]
    pub fn leads(&self, plan: &GroupPlan) -> bool {
        LEADS.is_set(self, &plan.id)
    }

    /// Returns whether the reader has edited a plan since its link was last copied or received.
    #[must_use]
    pub fn needs_new_link(&self, plan: &GroupPlan) -> bool {
        // With no record of a shared link, any edit is unshared.
        let shared = SHARED.get(self, &plan.id).copied().unwrap_or(0);
        self.leads(plan) && plan.lineage.revision() > shared
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::groups::Editor;
    use crate::groups::testing::{TOKYO, clock, edited_by, plan};
    use crate::parse_document;

    const COURSE: &str = "course=2/basics/5f3a9c/2027-01-14/end";
    const MEETING: &str = "meeting=2/77aa01/2027-01-21/read=caching/end";

    fn member(plan: &GroupPlan) -> Document {
        Document::default().adopt_link(plan, 1)
    }

    fn leader(plan: &GroupPlan) -> Document {
        Document::default().save_group_plan(plan, 1)
    }

    #[test]
    fn a_link_replaces_only_the_version_that_it_was_made_from() {
        for link in [COURSE, MEETING] {
            let first = edited_by(&plan(link), "a");
            let current = edited_by(&first, "b");
            let from_stale = ["c", "d", "e"]
                .into_iter()
                .fold(first.clone(), |plan, editor| edited_by(&plan, editor));

            for doc in [member(&current), leader(&current)] {
                assert_eq!(doc.relation_of(&current), Relation::Current);
                assert_eq!(doc.relation_of(&edited_by(&current, "f")), Relation::Current);
                assert_eq!(doc.relation_of(&first), Relation::Outdated);
                assert_eq!(doc.relation_of(&from_stale), Relation::Diverged);
            }
        }
    }

    #[test]
    fn more_edits_in_format_1_replace_only_a_members_version() {
        let version = |fields| plan(&format!("course=1/basics/5f3a9c/2027-01-14/{fields}/end"));
        let saved = version("edit=2/skip=a");
        let later = version("edit=5/skip=b");

        assert_eq!(member(&saved).relation_of(&later), Relation::Current);
        assert_eq!(leader(&saved).relation_of(&later), Relation::Diverged);
        assert_eq!(leader(&saved).relation_of(&edited_by(&saved, "a")), Relation::Current);
        assert_eq!(member(&saved).relation_of(&version("edit=2/skip=b")), Relation::Diverged);
    }

    #[test]
    fn two_groups_that_meet_on_one_day_stay_apart() {
        let of_format_1 = |fields| plan(&format!("meeting=1/2027-01-21/{fields}/end"));
        for (ours, theirs) in [
            (plan(MEETING), plan("meeting=2/0b12ff/2027-01-21/end")),
            (of_format_1("title=ours/edit=2"), of_format_1("title=theirs/edit=5")),
        ] {
            let doc = member(&ours);
            let doc = doc.merged(&doc.adopt_link(&doc.identify(theirs.clone()), 2));
            assert_eq!(doc.all_plans().count(), 2);

            let [ours, theirs] = [ours, theirs].map(|plan| doc.identify(edited_by(&plan, "a")));
            assert_ne!(ours.id, theirs.id);
            assert!([ours, theirs].iter().all(|plan| doc.group_plan(&plan.id).is_some()));
        }
    }

    #[test]
    fn a_single_meeting_of_format_1_is_known_by_its_content() {
        let ours = plan("meeting=1/2027-01-21/from=basics:a/ask=ours/end");
        let theirs = plan("meeting=1/2027-01-21/from=basics:a/edit=1/end");
        assert_eq!(leader(&ours).relation_of(&theirs), Relation::Diverged);

        let editor = Editor { last_edit: None, unused_id: "a".to_owned() };
        let retitle =
            |plan: &mut GroupPlan| plan.meeting_mut("2027-01-21").unwrap().title.push('A');
        let retitled = member(&ours).identify(ours.edited(&editor, retitle).unwrap());
        assert_eq!(retitled.id, ours.id);
        assert_eq!(leader(&ours).relation_of(&retitled), Relation::Current);
    }

    #[test]
    fn the_group_that_meets_soonest_is_first() {
        let doc = member(&plan(COURSE)).merged(&member(&plan(MEETING)));
        let doc = doc.merged(&member(&plan("meeting=2/early/2027-01-02/end")));
        let ids = |now| {
            Vec::from_iter(doc.group_plans(&clock(now, TOKYO)).into_iter().map(|plan| plan.id))
        };

        assert_eq!(ids("2027-01-01 12:00"), ["early", "5f3a9c", "77aa01"]);
        assert_eq!(ids("2027-01-22 12:00"), ["5f3a9c", "77aa01", "early"]);
    }

    #[test]
    fn a_backup_follows_the_lineage_and_not_the_time_of_saving() {
        let stale = plan(COURSE);
        let current = edited_by(&stale, "a");
        let new_laptop = Document::default().adopt_link(&stale, 9);
        let backup = leader(&current);

        for (own, imported) in [(&new_laptop, &backup), (&backup, &new_laptop)] {
            assert_eq!(own.conflicts(imported), []);
            let merged = own.merged(&own.import(imported, &[], 10));
            assert_eq!(merged.group_plan(&stale.id).unwrap(), current);
            assert!(merged.leads(&current));
        }
    }

    #[test]
    fn a_plan_that_a_link_replaced_comes_back_with_its_unshared_edits() {
        let edited = edited_by(&plan(COURSE), "a");
        let doc = leader(&edited);
        let copy = doc.copy_group_plan(&edited.id);

        let doc = doc.merged(&doc.adopt_link(&plan(COURSE), 3));
        let doc = doc.merged(&doc.overwrite(&copy, 4));
        assert_eq!(doc.group_plan(&edited.id).unwrap(), edited);
        assert!(doc.needs_new_link(&edited));
    }

    #[test]
    fn members_need_a_new_link_until_it_is_copied() {
        let edited = edited_by(&plan(COURSE), "a");
        let doc = leader(&edited);

        assert!(doc.merged(&doc.adopt_link(&edited, 3)).needs_new_link(&edited));
        assert!(!doc.merged(&doc.mark_shared(&edited, 3)).needs_new_link(&edited));
    }

    #[test]
    fn a_course_survives_an_export_until_the_reader_leaves() {
        let doc = parse_document(&member(&plan(COURSE)).to_text()).document;
        assert_eq!(doc.group_plan("5f3a9c"), Some(plan(COURSE)));
        assert!(doc.has_group() && !doc.leads(&plan(COURSE)));
        assert!(!doc.merged(&doc.leave_group(&plan(COURSE), 2)).has_group());
    }
}
