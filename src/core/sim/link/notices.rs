//! User-facing warnings about invalid parts of a link.

use std::fmt;

/// The maximum number of notices shown in full. The rest are only counted.
pub const MAX_NOTICES: usize = 8;

/// One sentence telling the user what was wrong with a link and how it was handled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice(pub String);

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Collects the first few notices and counts the rest.
#[derive(Debug, Default)]
pub(super) struct Notices {
    notices: Vec<Notice>,
    omitted: usize,
}

impl Notices {
    /// Adds a notice, or only counts it if there are already [`MAX_NOTICES`].
    pub(super) fn push(&mut self, message: String) {
        if self.notices.len() < MAX_NOTICES {
            self.notices.push(Notice(message));
        } else {
            self.omitted += 1;
        }
    }

    /// Adds a notice that explains the others.
    pub(super) fn push_first(&mut self, message: String) {
        self.notices.insert(0, Notice(message));
        if self.notices.len() > MAX_NOTICES {
            self.notices.pop();
            self.omitted += 1;
        }
    }

    /// Returns the notices, followed by one that counts any that were omitted.
    pub(super) fn finish(mut self) -> Vec<Notice> {
        let summary = match self.omitted {
            0 => return self.notices,
            1 => "Another part of the link was ignored or changed.".to_owned(),
            count => format!("Another {count} parts of the link were ignored or changed."),
        };
        self.notices.push(Notice(summary));
        self.notices
    }
}
