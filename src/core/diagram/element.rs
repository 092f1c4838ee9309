//! A tree of SVG elements, which the page can render and a file can hold.

use std::fmt;

/// The theme's colors on a white background, for a file that has no stylesheet.
const PALETTE: [(&str, &str); 11] = [
    ("var(--ink)", "#1c1a17"),
    ("var(--muted)", "#4c453d"),
    ("var(--line)", "#8d8577"),
    ("var(--control)", "#ffffff"),
    ("var(--accent)", "#0b5cad"),
    ("var(--error)", "#b04600"),
    ("var(--success)", "#007457"),
    ("var(--c1)", "#006fad"),
    ("var(--c4)", "#9c4a80"),
    ("var(--c5)", "#8a5d00"),
    ("var(--c8)", "#55504a"),
];

/// An SVG element. It's displayed as markup, with its text and attribute values escaped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Element {
    /// Its name, such as `path`.
    pub tag: &'static str,
    /// Its attributes' names and values.
    pub attributes: Vec<(&'static str, String)>,
    /// Its text, if it's an element that has any.
    pub text: Option<String>,
    /// Its child elements.
    pub children: Vec<Self>,
}

impl Element {
    pub(crate) const fn new(tag: &'static str) -> Self {
        Self { tag, attributes: Vec::new(), text: None, children: Vec::new() }
    }

    /// Sets an attribute.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl ToString) -> Self {
        self.attributes.retain(|(other, _)| *other != name);
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Sets an attribute to a length, rounded to one decimal place.
    pub(crate) fn at(self, name: &'static str, length: f64) -> Self {
        self.with(name, (length * 10.0).round() / 10.0)
    }

    /// Appends child elements.
    pub(crate) fn containing(mut self, children: impl IntoIterator<Item = Self>) -> Self {
        self.children.extend(children);
        self
    }

    /// Formats a drawing as an SVG file, in the light theme.
    pub fn into_file(mut self) -> String {
        let background = Self::new("rect").with("width", "100%").with("height", "100%");
        self.children.insert(0, background.with("fill", "var(--control)"));
        self.resolve_colors();

        let root = self.with("xmlns", "http://www.w3.org/2000/svg");
        root.with("font-family", "Helvetica, Arial, sans-serif").to_string()
    }

    /// Replaces theme variables with their values in [`PALETTE`], here and in all descendants.
    fn resolve_colors(&mut self) {
        for (_, value) in &mut self.attributes {
            if let Some((_, color)) = PALETTE.iter().find(|(name, _)| name == value) {
                (*color).clone_into(value);
            }
        }
        self.children.iter_mut().for_each(Self::resolve_colors);
    }

    /// Returns whether the element draws nothing. A live drawing keeps such elements, so that its
    /// structure doesn't change between frames.
    fn is_blank(&self) -> bool {
        self.text.as_ref().is_some_and(String::is_empty)
            || self.attributes.iter().any(|(name, value)| *name == "d" && value.is_empty())
    }
}

impl fmt::Display for Element {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "<{}", self.tag)?;
        for (name, value) in &self.attributes {
            write!(f, " {name}=\"{}\"", escape(value))?;
        }

        write!(f, ">{}", escape(self.text.as_deref().unwrap_or_default()))?;
        for child in self.children.iter().filter(|child| !child.is_blank()) {
            child.fmt(f)?;
        }
        write!(f, "</{}>", self.tag)
    }
}

/// Escapes text for XML. Control characters become spaces, because XML can't represent most of
/// them.
fn escape(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    text.replace('"', "&quot;").replace(char::is_control, " ")
}
