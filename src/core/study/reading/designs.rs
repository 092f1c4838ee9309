//! Progress in the design challenges.
//!
//! The latest design wins a merge. Each passed stage has its own flag, so a merge keeps the
//! furthest progress.

use crate::document::{Table, child_key};
use crate::{Document, Saved};

/// The reader's latest design, encoded as in a link, by its challenge.
pub(crate) const DESIGNS: Table<String> = Table::of_url_text("designs");
/// The designs that were set aside, by `<challenge>/<time saved>`.
pub(crate) const SPARE_DESIGNS: Table<String> = Table::of_url_text("spare-designs");
/// Whether each stage has been passed, by `<challenge>/<index>`.
pub(crate) const PASSED_STAGES: Table<bool> = Table::new("passed-stages");
/// Whether each item of a self-check is checked, by `<challenge>/<ID>`.
pub(crate) const SELF_CHECKS: Table<bool> = Table::new("self-checks");

impl Document {
    /// Returns a delta that saves an encoded design. The delta is empty if the design is unchanged
    /// or longer than [`MAX_TEXT_LEN`](crate::MAX_TEXT_LEN).
    #[must_use]
    pub fn save_design(&self, challenge: &str, design: &str, now: u64) -> Self {
        DESIGNS.set_if_changed(self, challenge, &design.to_owned(), now)
    }

    /// Returns the encoded design that was last saved for a challenge.
    #[must_use]
    pub fn design(&self, challenge: &str) -> Option<&str> {
        Some(self.saved_design(challenge)?.value)
    }

    /// Like [`Self::design`], with when it was saved.
    #[must_use]
    pub fn saved_design(&self, challenge: &str) -> Option<Saved<'_, str>> {
        DESIGNS.saved(self, challenge).map(Saved::into_str)
    }

    /// Returns a delta that keeps a copy of the saved design, which saving another won't replace.
    #[must_use]
    pub fn set_design_aside(&self, challenge: &str, now: u64) -> Self {
        let Some(design) = DESIGNS.saved(self, challenge) else { return Self::default() };
        SPARE_DESIGNS.set_once(self, &format!("{challenge}/{}", design.at), design.value, now)
    }

    /// Returns the designs that were [set aside](Self::set_design_aside), oldest first, each with
    /// the time at which the reader saved it.
    #[must_use]
    pub fn designs_set_aside(&self, challenge: &str) -> Vec<(u64, String)> {
        let copies = SPARE_DESIGNS.children(self, challenge);
        copies.filter_map(|(at, design)| Some((at.parse().ok()?, design.value.clone()))).collect()
    }

    /// Returns the ID and the payload of the design that the editor `id` should open from this
    /// document: its own, or else the only one.
    #[must_use]
    pub fn design_to_open(&self, id: &str) -> Option<(&str, &str)> {
        let designs = DESIGNS.iter(self).map(|(id, design)| (id, design.value.as_str()));
        let designs: Vec<_> = designs.filter(|(_, payload)| !payload.is_empty()).collect();

        match designs.as_slice() {
            [only] => Some(*only),
            all => all.iter().copied().find(|(other, _)| *other == id),
        }
    }

    /// Returns a delta that marks the first `count` stages as passed.
    #[must_use]
    pub fn pass_stages(&self, challenge: &str, count: usize, now: u64) -> Self {
        let pass = |stage| PASSED_STAGES.set_once(self, &stage_id(challenge, stage), &true, now);
        (0..count).map(pass).collect()
    }

    /// Returns how many stages of a challenge have been passed.
    #[must_use]
    pub fn passed_stages(&self, challenge: &str) -> usize {
        (0..).take_while(|&stage| PASSED_STAGES.is_set(self, &stage_id(challenge, stage))).count()
    }

    /// Returns when a challenge's first stage was passed, in milliseconds since the Unix epoch.
    #[must_use]
    pub fn first_stage_passed_at(&self, challenge: &str) -> Option<u64> {
        PASSED_STAGES.set_at(self, &stage_id(challenge, 0))
    }

    /// Returns a delta that checks or clears an item of a challenge's self-check.
    #[must_use]
    pub fn set_self_check(&self, challenge: &str, id: &str, is_checked: bool, now: u64) -> Self {
        SELF_CHECKS.set(self, &child_key(challenge, id), &is_checked, now)
    }

    /// Returns whether an item of a challenge's self-check is checked.
    #[must_use]
    pub fn is_self_checked(&self, challenge: &str, id: &str) -> bool {
        SELF_CHECKS.is_set(self, &child_key(challenge, id))
    }
}

fn stage_id(challenge: &str, index: usize) -> String {
    format!("{challenge}/{index}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::groups::testing::plan;
    use crate::parse_document;
    use hb_book::Courses;

    fn progress(design: &str, stages: usize, is_checked: bool, now: u64) -> Document {
        let empty = Document::default();
        empty
            .save_design("chat", design, now)
            .merged(&empty.pass_stages("chat", stages, now))
            .merged(&empty.set_self_check("chat", "1", is_checked, now))
    }

    #[test]
    fn merge_keeps_latest_design_and_furthest_stage() {
        let laptop = parse_document(&progress("old", 2, true, 1).to_text()).document;
        assert!(laptop.is_self_checked("chat", "1"));

        let merged = progress("new", 1, false, 2).merged(&laptop);
        assert_eq!(merged.design("chat"), Some("new"));
        assert_eq!(merged.passed_stages("chat"), 2);
        assert_eq!(merged.passed_stages("feed"), 0);
        assert!(!merged.is_self_checked("chat", "1"));
    }

    #[test]
    fn a_design_that_was_set_aside_outlasts_the_next_edit() {
        let doc = progress("unreadable", 0, false, 1);
        let doc = doc.merged(&doc.set_design_aside("chat", 2));
        assert!(doc.set_design_aside("chat", 3).is_empty());

        let doc = doc.merged(&doc.save_design("chat", "edited", 4));
        let doc = parse_document(&doc.to_text()).document;

        assert_eq!(doc.design("chat"), Some("edited"));
        assert_eq!(doc.designs_set_aside("chat"), [(1, "unreadable".to_owned())]);
        assert_eq!(doc.designs_set_aside("cha"), []);
    }

    #[test]
    fn saving_unchanged_progress_writes_nothing() {
        let doc = progress("same", 2, true, 1);
        assert!(doc.save_design("chat", "same", 9).is_empty());
        assert!(doc.pass_stages("chat", 2, 9).is_empty());
    }

    #[test]
    fn responses_carry_a_design_without_replacing_the_recipients() {
        let meeting = plan("meeting=1/2027-01-14/design=chat/end").meetings().remove(0);

        let ada = progress("hers", 3, true, 5);
        let ada = ada.merged(&ada.set_my_name("Ada", 5)).merged(&ada.ensure_member_id(1, 5));
        let sent = ada.merged(&ada.export_responses(&meeting, &Courses::default(), 5));

        let leader = progress("mine", 1, false, 1).merged(&sent.only_responses());
        let participants = leader.participants(&meeting.key);

        assert_eq!(participants[0].designs["chat"], "hers");
        assert!(participants[0].answers.is_empty());
        assert_eq!(leader.design("chat"), Some("mine"));
        assert_eq!(leader.passed_stages("chat"), 1);
    }
}
