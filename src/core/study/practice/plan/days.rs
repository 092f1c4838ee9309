//! Gives a plan's candidates their days.

use super::SECOND_MS;
use super::builder::Candidate;
use crate::practice::{Goal, Priority, Schedulable};
use crate::time::LocalTime;
use hb_route::{Activity, ActivityKind};

/// How many times to give the time of a reading that doesn't fit to other tasks.
const MAX_REFILLS: usize = 3;

/// Returns each candidate's day, or `None` if there is no time for it. A reading in several parts is
/// planned whole or not at all, unless the reader has begun it.
pub(super) fn assign(
    candidates: &[Candidate],
    goal: &Goal,
    first_day: i64,
    time: LocalTime,
) -> Vec<Option<i64>> {
    let today = time.today();
    let mut tasks: Vec<_> =
        (0..candidates.len()).map(|index| describe(candidates, index, time)).collect();

    let mut refills = 0;
    loop {
        let mut days = goal.plan_days(&tasks, first_day, today);
        let unfinishable = unfinishable_parts(candidates, &days, today);
        for &index in &unfinishable {
            tasks[index].is_left_out = true;
            days[index] = None;
        }

        if unfinishable.is_empty() || refills == MAX_REFILLS {
            return days;
        }
        refills += 1;
    }
}

/// Returns the indices of the parts that have a day, of each reading that isn't begun and has a part
/// without one.
fn unfinishable_parts(candidates: &[Candidate], days: &[Option<i64>], today: i64) -> Vec<usize> {
    let is_part = |activity: &Activity| {
        matches!(activity.kind, ActivityKind::Chapter | ActivityKind::WorkedDesign)
            && activity.part.is_some()
    };
    let parts = candidates.iter().map(|candidate| &candidate.task.activity).enumerate();
    let parts: Vec<_> = parts.filter(|(_, activity)| is_part(activity)).collect();

    let mut unfinishable = Vec::new();
    for reading in parts.chunk_by(|(_, first), (_, second)| first.whole() == second.whole()) {
        let indices = reading.iter().map(|(index, _)| *index);
        let is_begun = indices.clone().any(|index| days[index].is_some_and(|day| day < today));
        if !is_begun && indices.clone().any(|index| days[index].is_none()) {
            unfinishable.extend(indices.filter(|&index| days[index].is_some()));
        }
    }
    unfinishable
}

/// Returns what the schedule needs to know about a candidate.
fn describe(candidates: &[Candidate], index: usize, time: LocalTime) -> Schedulable {
    let candidate = &candidates[index];
    let Candidate { task, priority, .. } = candidate;
    let position = |need: &Activity| {
        candidates[..index].iter().position(|earlier| earlier.task.activity == *need)
    };

    Schedulable {
        minutes: task.minutes,
        priority: *priority,
        needs: candidate.needs.iter().filter_map(position).collect(),
        stands_alone: candidate.stands_alone,
        is_review: task.missed.is_some()
            || (*priority == Priority::Final && task.activity.kind != ActivityKind::MockInterview),
        is_late: candidate.is_late,
        due_on: candidate.due_on,
        is_left_out: false,
        done_on: task.finished_at().map(|at| time.review_day_of(at / SECOND_MS)),
    }
}
