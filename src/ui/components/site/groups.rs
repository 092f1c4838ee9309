//! Edits to a study group's plan, from any page. Browser only.

use super::{clock, study_store};
use crate::dom::{storage, tab};
use hb_study::groups::{
    Editor, GroupPlan, Meeting, Refusal, Stamp, Start, next_thursday, short_id,
};
use hb_study::saved::KEY_PREFIX;

/// The key in session storage of the meeting that the reader has chosen on the group's page.
pub const CHOSEN_MEETING_KEY: &str = "chosen meeting";

/// Returns a number that no other browser is likely to have picked.
#[must_use]
pub fn random() -> u64 {
    js_sys::Math::random().to_bits() ^ clock::now()
}

/// Returns an ID for a new group, or a new editor.
#[must_use]
pub fn new_id() -> String {
    short_id(&random().to_le_bytes())
}

/// Returns a new plan with only this meeting. Without a date, it's on the next Thursday.
#[must_use]
pub fn plan_alone(meeting: Meeting) -> GroupPlan {
    let start = meeting.start.clone().unwrap_or_else(|| Start {
        day: next_thursday(clock::local_time_untracked().date()),
        ..Start::default()
    });
    GroupPlan::single(new_id(), start, meeting)
}

/// Saves `changed` as the next revision of `plan`, and returns it.
///
/// # Errors
/// Saves nothing if its link would be too long.
pub fn save_revision(plan: &GroupPlan, changed: GroupPlan) -> Result<GroupPlan, Refusal> {
    // This isn't part of the reader's progress, which a backup takes to other browsers.
    let key = format!("{KEY_PREFIX}group-edit.{}", plan.id);
    let last_edit = storage::read(&key).and_then(|text| Stamp::parse(&text));

    let editor = Editor { last_edit, unused_id: new_id() };
    let edited = plan.edited(&editor, |plan| *plan = changed).ok_or(Refusal::LinkTooLong)?;
    if edited.lineage != plan.lineage {
        study_store::save_setting(&key, edited.lineage.last_edit().map(Stamp::to_text).as_deref());
        study_store::update(|doc, now| doc.save_group_plan(&edited, now));
    }
    Ok(edited)
}

/// Makes the group's page open on the meeting with this [`Meeting::key`].
pub fn choose_meeting(key: &str) {
    tab::write_text(CHOSEN_MEETING_KEY, key);
}
