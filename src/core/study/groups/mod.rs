//! Study groups: courses and meetings, their links and agendas, and the members' responses.

mod agenda;
mod arrangement;
mod assignment;
mod bookmark;
mod demo;
mod full_meeting;
mod lineage;
pub(crate) mod link_text;
mod meeting;
mod outline;
pub(crate) mod plan;
mod plan_link;
mod preparation;
pub(crate) mod responses;
pub(crate) mod saved_plans;
mod schedule;
mod start;
#[cfg(test)]
pub(crate) mod testing;

pub use agenda::{ChosenItem, agenda, rank_by_weakness};
pub use arrangement::{Arrangement, Rearrange};
pub use assignment::{format_assignment, parse_assignment};
pub use bookmark::Bookmark;
pub use demo::Demo;
pub use full_meeting::{
    AgendaItem, FullMeeting, Installation, Prompt, Slide, Subject, describe_missing,
};
pub use lineage::{Editor, Lineage, Stamp};
pub use link_text::short_id;
pub use meeting::{Addition, Meeting, Refusal, next_thursday};
pub use plan::{BookTitles, GroupPlan, Program};
pub use plan_link::{COURSE_PREFIX, MEETING_PREFIX};
pub use preparation::{is_question_anchor, question_anchor};
pub use responses::{MAX_NAME_CHARS, MAX_RESPONSE_CHARS, Participant, QuestionResponse, Receipt};
pub use saved_plans::Relation;
pub use schedule::{Interval, Schedule};
pub use start::{ReaderClock, Start, TimeOfDay, ZoneOffset};
