//! The plan of a senior or staff candidate who has passed the check: scenarios, problems, the harder
//! designs, and a mock interview each week. A miss in any of them brings in what teaches it.

use super::builder::{Builder, Candidate};
use super::{SECOND_MS, is_before_today};
use crate::practice::Priority::{Optional, Required};
use hb_book::{Level, METHOD_CHAPTER, WorkedDesignCard};

/// The problems for its mock interviews, as [`super::builder::MOCKS`] are for other plans.
pub(super) const HARD_MOCKS: [&str; 6] =
    ["ride-hailing", "job-scheduler", "ad-clicks", "online-store", "key-value-store", "payments"];

/// The hard designs that only some teams ask about, which so come after the others.
const AI_DESIGNS: [&str; 3] = ["llm-serving", "rag", "agent-platform"];

/// The fewest topics that a reader must have passed.
const MIN_PASSED_TOPICS: usize = 9;
/// The least share of the checked topics that they must have passed.
const MIN_PASSED_PERCENT: usize = 75;

const WEEK_DAYS: i64 = 7;
/// How long after its day a week's mock interview stays on the plan.
const OVERDUE_DAYS: i64 = 3;

impl<'a> Builder<'a> {
    /// Returns whether the reader gets this plan.
    pub(super) fn is_advanced(&self) -> bool {
        let passed = self.checked.iter().filter(|(_, has_passed)| *has_passed).count();
        self.level >= Level::Senior
            && passed >= MIN_PASSED_TOPICS
            && 100 * passed >= MIN_PASSED_PERCENT * self.checked.len()
    }

    /// Adds everything between the misses and the end. Each round has a topic that the check didn't
    /// reach, a design, and a topic that it did.
    pub(super) fn add_advanced(
        &mut self,
        mut designs: Vec<&'a WorkedDesignCard>,
        mocks: &[&'a WorkedDesignCard],
        first_day: i64,
    ) {
        self.add_weekly_mocks(mocks, first_day);

        // Each level's own topics are its hardest, and its list adds to those of the levels below.
        let lists = self.contents.interview.iter().take(self.level as usize + 1);
        let topics = lists.rev().flatten().map(String::as_str);
        let (reached, unreached): (Vec<_>, Vec<_>) =
            topics.partition(|chapter| self.checked.iter().any(|(checked, _)| checked == chapter));

        // What the reader has read still counts toward their plan.
        for chapter in reached.iter().chain(&unreached) {
            if self.has_read(chapter) {
                self.add_reading(chapter, Optional);
            }
        }

        // A senior candidate is asked the common designs too, so theirs start with one.
        designs.sort_by_key(|design| {
            (mocks.contains(design), !design.is_hard, AI_DESIGNS.contains(&design.slug.as_str()))
        });
        let common = designs.iter().position(|design| !design.is_hard);
        if let Some(common) = common.filter(|_| self.level == Level::Senior) {
            designs[..=common].rotate_right(1);
        }

        for round in 0..designs.len().max(reached.len()).max(unreached.len()) {
            if let Some(chapter) = reached.get(round) {
                self.add_drill(chapter, &[], Optional);
            }
            if let Some(design) = designs.get(round) {
                self.add_design(design, if round == 0 { Required } else { Optional });
            }
            if let Some(chapter) = unreached.get(round) {
                self.add_drill(chapter, &[], Required);
            }
            if let Some(chapter) = reached.get(round) {
                self.add_problems(chapter, &[], Optional);
            }
            if let Some(design) = designs.get(round) {
                self.add_challenge(design);
            }
        }

        self.add_reading(METHOD_CHAPTER, Optional);
        for chapter in unreached {
            self.add_problems(chapter, &[], Optional);
        }
    }

    /// Ends each week with a mock interview, except the last, which has the plan's final one.
    fn add_weekly_mocks(&mut self, mocks: &[&'a WorkedDesignCard], first_day: i64) {
        let is_in_plan = |at: &u64| {
            self.time.review_day_of(at / SECOND_MS) >= first_day
                && is_before_today(Some(*at), self.time)
        };
        let designs = self.curriculum.worked_designs.iter();
        let done =
            designs.filter_map(|design| self.mock_done_at(design)).filter(is_in_plan).count();

        let interview = self.goal.day.unwrap_or(i64::MAX);
        let today = self.time.today();
        let week_ends = (1..).map(|week| first_day + week * WEEK_DAYS - 1);
        let week_ends = week_ends.take_while(|day| day + WEEK_DAYS <= interview).skip(done);

        for (problem, day) in mocks.iter().zip(week_ends.filter(|day| day + OVERDUE_DAYS >= today))
        {
            self.add(Candidate { due_on: Some(day), ..self.mock_candidate(problem, Required) });
        }
    }
}
