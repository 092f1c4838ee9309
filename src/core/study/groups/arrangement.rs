//! A leader's changes to a list, such as a course's weeks or a meeting's agenda.
//!
//! Only the differences are kept. Each method takes `defaults`, the list's IDs in their original
//! order.

use super::link_text::{Fields, MAX_LISTED, append, parse_id};

/// The order of a list, and what has been removed from it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Arrangement {
    /// The IDs in the leader's order. It's empty if that is the original order.
    order: Vec<String>,
    removed: Vec<String>,
}

/// A change to one entry of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rearrange {
    /// Swap it with the entry before it.
    MoveUp,
    /// Swap it with the entry after it.
    MoveDown,
    /// Leave it out. It keeps its place, so that it can be restored.
    Remove,
    /// Undo [`Self::Remove`].
    Restore,
}

impl Arrangement {
    /// Returns every ID in order, including the removed ones. Those added since the list was
    /// reordered come last.
    #[must_use]
    pub fn all(&self, defaults: &[String]) -> Vec<String> {
        let ordered = self.order.iter().filter(|id| defaults.contains(id));
        let rest = defaults.iter().filter(|id| !self.order.contains(id));
        ordered.chain(rest).cloned().collect()
    }

    /// Returns the IDs that haven't been removed, in order. A link that removes them all removes
    /// none.
    #[must_use]
    pub fn kept(&self, defaults: &[String]) -> Vec<String> {
        let mut ids = self.all(defaults);
        if ids.iter().any(|id| !self.removed.contains(id)) {
            ids.retain(|id| !self.removed.contains(id));
        }
        ids
    }

    /// Returns the arrangement after a change, or `None` if the entry doesn't exist, can't move
    /// that way, or would be removed when only one is left.
    #[must_use]
    pub fn after(&self, change: Rearrange, id: &str, defaults: &[String]) -> Option<Self> {
        let mut order = self.all(defaults);
        let mut removed = self.removed.clone();
        let index = order.iter().position(|other| other == id)?;

        match change {
            Rearrange::MoveUp => order.swap(index, index.checked_sub(1)?),
            Rearrange::MoveDown if index + 1 < order.len() => order.swap(index, index + 1),
            Rearrange::Remove if self.kept(defaults).len() > 1 => {
                if !self.is_removed(id) {
                    removed.push(id.to_owned());
                }
            }
            Rearrange::Restore => removed.retain(|other| other != id),
            Rearrange::MoveDown | Rearrange::Remove => return None,
        }

        let mut arrangement = Self { order: Vec::new(), removed };
        arrangement.set_order(order, defaults);
        Some(arrangement)
    }

    /// Puts the IDs in this order.
    pub(super) fn set_order(&mut self, order: Vec<String>, defaults: &[String]) {
        self.order = if order == defaults { Vec::new() } else { order };
    }

    /// Returns the leader's order, which is empty if it's the original one.
    pub(super) fn order(&self) -> &[String] {
        &self.order
    }

    /// Returns the IDs that the leader has removed.
    pub(super) fn removed(&self) -> &[String] {
        &self.removed
    }

    /// Puts `new` in the place of `old`, which can still be restored, or else at the end.
    pub(super) fn place(&mut self, new: &str, old: Option<&str>, defaults: &[String]) {
        let mut order = self.all(defaults);
        order.retain(|id| id != new);

        let index = order.iter().position(|id| Some(id.as_str()) == old);
        self.removed.extend(index.and_then(|index| order.get(index)).cloned());
        order.insert(index.unwrap_or(order.len()), new.to_owned());
        self.set_order(order, defaults);
    }

    /// Iterates over the IDs that it mentions.
    pub fn ids(&self) -> impl Iterator<Item = &String> {
        self.order.iter().chain(&self.removed)
    }

    /// Forgets the IDs that the list no longer has.
    pub fn retain(&mut self, defaults: &[String]) {
        self.order.retain(|id| defaults.contains(id));
        self.removed.retain(|id| defaults.contains(id));
    }

    /// Forgets one ID.
    pub(super) fn forget(&mut self, id: &str) {
        self.order.retain(|other| other != id);
        self.removed.retain(|other| other != id);
    }

    /// Gives an entry an ID that it doesn't mention yet.
    pub(super) fn rename(&mut self, old: &str, new: &str) {
        for id in self.order.iter_mut().chain(&mut self.removed).filter(|id| *id == old) {
            new.clone_into(id);
        }
    }

    /// Returns whether the leader has removed an entry.
    #[must_use]
    pub fn is_removed(&self, id: &str) -> bool {
        self.removed.iter().any(|other| other == id)
    }

    /// Adds its fields to a link.
    pub(crate) fn write(&self, fields: &mut Fields) {
        fields.add_list("order", &self.order);
        fields.add_list("skip", &self.removed);
    }

    /// Reads one field of a link. Returns `false` if any of it is invalid.
    pub(crate) fn read(&mut self, name: &str, value: &str) -> bool {
        let ids = value.split(',').map(parse_id);
        match name {
            "order" => append(&mut self.order, ids, MAX_LISTED),
            "skip" => append(&mut self.removed, ids, MAX_LISTED),
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Rearrange::{MoveDown, MoveUp, Remove, Restore};
    use super::*;

    fn ids(letters: &str) -> Vec<String> {
        letters.chars().map(String::from).collect()
    }

    fn arrange(changes: &[(Rearrange, &str)]) -> Option<Arrangement> {
        changes.iter().try_fold(Arrangement::default(), |arrangement, (change, id)| {
            arrangement.after(*change, id, &ids("abc"))
        })
    }

    #[test]
    fn an_entry_that_is_added_later_is_kept() {
        let arrangement = arrange(&[(MoveUp, "c"), (Remove, "a")]).unwrap();
        assert_eq!(arrangement.kept(&ids("abcd")), ids("cbd"));
    }

    #[test]
    fn undoing_the_changes_leaves_no_difference() {
        let changes = [(MoveDown, "a"), (Remove, "b"), (MoveUp, "a"), (Restore, "b")];
        assert_eq!(arrange(&changes), Some(Arrangement::default()));
    }

    #[test]
    fn removing_an_entry_again_changes_nothing() {
        assert_eq!(arrange(&[(Remove, "a"), (Remove, "a")]), arrange(&[(Remove, "a")]));
    }

    #[test]
    fn refuses_to_move_past_an_end_or_to_empty_the_list() {
        assert_eq!(arrange(&[(MoveUp, "a")]), None);
        assert_eq!(arrange(&[(MoveDown, "c")]), None);
        assert_eq!(arrange(&[(Remove, "a"), (Remove, "b"), (Remove, "c")]), None);
    }
}
