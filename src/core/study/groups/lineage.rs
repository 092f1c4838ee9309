//! Which versions of a plan another was made from.
//!
//! Counting edits can't tell: five edits to a stale link outnumber three to the current one. So a
//! plan carries a version vector, with the last revision that each editor made on the way to it.

use super::link_text::{Fields, append, parse_id, store};

/// The most editors that a link names. The one whose edits are oldest is dropped first.
const MAX_EDITORS: usize = 12;

/// One revision of a plan, and who made it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stamp {
    editor: String,
    revision: u32,
}

impl Stamp {
    /// Reads what [`Self::to_text`] wrote.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (editor, revision) = text.split_once(':')?;
        Some(Self { editor: parse_id(editor)?, revision: revision.parse().ok()? })
    }

    /// Formats it as in `3fa2c1:4`.
    #[must_use]
    pub fn to_text(&self) -> String {
        format!("{}:{}", self.editor, self.revision)
    }
}

/// A browser that is about to edit a plan.
#[derive(Clone, Debug)]
pub struct Editor {
    /// The last edit that it made to this plan. This must never be copied to another browser.
    pub last_edit: Option<Stamp>,
    /// An ID that nobody has used. It takes this one unless the plan has its last edit, so that
    /// each ID's edits form one line.
    pub unused_id: String,
}

/// The edits that led to one version of a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lineage {
    /// The number of edits.
    revision: u32,
    /// Each editor's last edit, oldest first.
    stamps: Vec<Stamp>,
    /// The first revision from which on the stamps cover every edit.
    since: u32,
}

/// Whether one version was made from another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Descent {
    /// It was.
    Certain,
    /// The other is from before anything that this one remembers.
    Possible,
    /// It wasn't.
    Impossible,
}

impl Lineage {
    /// Returns the number of edits.
    #[must_use]
    pub const fn revision(&self) -> u32 {
        self.revision
    }

    /// Returns the last edit, if its editor is known.
    #[must_use]
    pub fn last_edit(&self) -> Option<&Stamp> {
        self.stamps.last()
    }

    /// Returns the lineage after one more edit.
    pub(super) fn after_edit(&self, editor: &Editor) -> Self {
        let known = editor.last_edit.as_ref().filter(|stamp| self.stamps.contains(stamp));
        let id = known.map_or(&editor.unused_id, |stamp| &stamp.editor);
        let revision = self.revision.saturating_add(1);

        let mut stamps = self.stamps.clone();
        stamps.retain(|stamp| stamp.editor != *id);
        stamps.push(Stamp { editor: id.clone(), revision });

        let mut since = self.since;
        if stamps.len() > MAX_EDITORS {
            since = since.max(stamps.remove(0).revision.saturating_add(1));
        }
        Self { revision, stamps, since }
    }

    /// Names a version that has no stamp, as in a link of format 1, after its content. Later
    /// versions can then show that they were made from it.
    pub(super) fn stamp_with_digest(&mut self, digest: String) {
        if self.stamps.is_empty() {
            self.stamps.push(Stamp { editor: digest, revision: self.revision });
            self.since = self.revision;
        }
    }

    /// Returns whether this is a later version that was made from `other`.
    pub(super) fn descent_from(&self, other: &Self) -> Descent {
        if self.revision <= other.revision {
            return Descent::Impossible;
        }
        let Some(theirs) = other.last_edit() else { return Descent::Certain };

        match self.stamps.iter().find(|ours| ours.editor == theirs.editor) {
            Some(ours) if ours.revision >= theirs.revision => Descent::Certain,
            None if other.revision < self.since => Descent::Possible,
            _ => Descent::Impossible,
        }
    }

    /// Adds its fields to a link.
    pub(super) fn write(&self, fields: &mut Fields) {
        fields.add_list("edit", (self.revision > 0).then_some(self.revision));
        fields.add_list("by", self.stamps.iter().map(Stamp::to_text));
        fields.add_list("since", (self.since > 0).then_some(self.since));
    }

    /// Reads one field of a link. Returns whether it's valid, or `None` if it isn't one of these.
    pub(super) fn read(&mut self, name: &str, value: &str) -> Option<bool> {
        Some(match name {
            "edit" => store(&mut self.revision, value.parse().ok()),
            "by" => append(&mut self.stamps, value.split(',').map(Stamp::parse), MAX_EDITORS),
            "since" => store(&mut self.since, value.parse().ok()),
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A browser, which remembers its last edit.
    #[derive(Default)]
    struct Laptop {
        name: &'static str,
        last_edit: Option<Stamp>,
        edits: usize,
    }

    impl Laptop {
        fn named(name: &'static str) -> Self {
            Self { name, ..Self::default() }
        }

        fn edit(&mut self, lineage: &Lineage, count: usize) -> Lineage {
            (0..count).fold(lineage.clone(), |lineage, _| {
                self.edits += 1;
                let unused_id = format!("{}{}", self.name, self.edits);
                let next =
                    lineage.after_edit(&Editor { last_edit: self.last_edit.take(), unused_id });
                self.last_edit = next.last_edit().cloned();
                next
            })
        }
    }

    #[test]
    fn more_edits_to_a_stale_version_are_not_a_later_version() {
        let first = Laptop::named("a").edit(&Lineage::default(), 1);
        let current = Laptop::named("b").edit(&first, 3);
        let stale = Laptop::named("c").edit(&first, 5);

        assert_eq!(stale.descent_from(&first), Descent::Certain);
        assert_eq!(stale.descent_from(&current), Descent::Impossible);
    }

    #[test]
    fn an_editor_who_goes_back_to_an_earlier_version_starts_a_new_line() {
        let mut laptop = Laptop::named("a");
        let first = laptop.edit(&Lineage::default(), 1);
        let abandoned = laptop.edit(&first, 1);

        assert_eq!(laptop.edit(&first, 5).descent_from(&abandoned), Descent::Impossible);
    }

    #[test]
    fn two_laptops_that_take_turns_need_two_stamps() {
        let mut laptops = [Laptop::named("a"), Laptop::named("b")];
        let first = laptops[0].edit(&Lineage::default(), 1);
        let last =
            (0..100).fold(first.clone(), |lineage, turn| laptops[turn % 2].edit(&lineage, 3));

        assert_eq!(last.stamps.len(), 2);
        assert_eq!(last.descent_from(&first), Descent::Certain);
    }

    #[test]
    fn a_long_history_forgets_its_first_editors() {
        let mut versions = vec![Lineage::default()];
        for editor in 0..3 * MAX_EDITORS {
            let editor = Editor { last_edit: None, unused_id: editor.to_string() };
            versions.push(versions.last().unwrap().after_edit(&editor));
        }

        let last = versions.pop().unwrap();
        assert_eq!(last.stamps.len(), MAX_EDITORS);
        assert_eq!(last.descent_from(&versions[1]), Descent::Possible);
        assert!(versions.iter().all(|earlier| last.descent_from(earlier) != Descent::Impossible));
    }
}
