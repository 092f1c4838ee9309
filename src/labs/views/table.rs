//! A table of text, for numbers that the reader compares exactly.

/// A titled table. The first cell of each row is its header.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// What it shows. It must be unique in its view.
    pub title: String,
    /// The columns' headers.
    pub columns: Vec<String>,
    /// The rows, each with one cell for each column.
    pub rows: Vec<Vec<String>>,
    /// A sentence under the table, such as why it's empty, or nothing.
    pub note: String,
}

impl Table {
    /// Creates a table with no note.
    pub fn new<const N: usize>(
        title: impl Into<String>,
        columns: [&str; N],
        rows: impl IntoIterator<Item = [String; N]>,
    ) -> Self {
        Self {
            title: title.into(),
            columns: columns.map(str::to_owned).into(),
            rows: rows.into_iter().map(Vec::from).collect(),
            note: String::new(),
        }
    }
}
