//! Renders headings as self-links and adds them to the outline.

use super::{
    html::slugify,
    markdown::{MarkdownKind, OpenElement, Renderer},
};
use crate::{Heading, Priority};
use pulldown_cmark::HeadingLevel;
use std::ops::Range;

/// The level of a `####` heading, the deepest allowed.
const MAX_LEVEL: u8 = 4;

impl Renderer<'_, '_, '_> {
    /// Starts a heading. `marks` holds the classes and attributes that follow its ID.
    pub(super) fn heading(
        &mut self,
        level: HeadingLevel,
        id: Option<&str>,
        marks: &[String],
        range: &Range<usize>,
    ) {
        if self.kind != MarkdownKind::Chapter || !self.open.is_empty() {
            let help = "use a bold line instead; headings belong at the top level of a chapter";
            self.report(range, "a heading is not allowed here", help);
            self.element("<p><strong>", "</strong></p>\n");
            return;
        }

        let level = self.heading_level(level, range);
        let priority = self.priority(level, marks, range);
        if level <= Heading::SUBSECTION_LEVEL {
            self.flush();
            self.priority = priority;
        }

        let text = self.plain_text(self.position..self.end_of_element());
        let id = id.map_or_else(|| slugify(&text), str::to_owned);
        if id.is_empty() {
            let help = "add text, or set an ID: `## … {#id}`";
            self.report(range, "the heading has no text to derive an ID from", help);
        } else {
            self.writer.add_anchor(&id, self.location(range));
        }

        let class = if priority == Priority::Optional { " class=\"optional\"" } else { "" };
        let url = &self.writer.url;
        self.html.push_str(&format!(
            "<h{level} id=\"{id}\"{class}><a class=\"anchor\" href=\"{url}#{id}\">"
        ));
        self.open.push(OpenElement::Heading(match level {
            2 => "</a></h2>\n",
            3 => "</a></h3>\n",
            _ => "</a></h4>\n",
        }));

        self.writer.outline.push(Heading { level, id, text, priority: self.priority });
    }

    /// Reads a heading's priority from what follows its ID: `.essential`, `.optional`, or nothing.
    fn priority(&self, level: u8, marks: &[String], range: &Range<usize>) -> Priority {
        let can_have_priority = level <= Heading::SUBSECTION_LEVEL;
        let priority = match marks {
            [] => Priority::Standard,
            [mark] if mark == ".essential" && can_have_priority => Priority::Essential,
            [mark] if mark == ".optional" && can_have_priority => Priority::Optional,
            _ => {
                let help =
                    "use `{#id}`; a `##` or `###` heading can add `.essential` or `.optional`";
                self.report(range, "the heading has an unknown attribute", help);
                Priority::Standard
            }
        };

        let parent = self.writer.outline.iter().rfind(|heading| heading.is_section());
        if level == Heading::SUBSECTION_LEVEL
            && priority == Priority::Essential
            && parent.is_some_and(|parent| parent.priority != Priority::Essential)
        {
            let message = "an essential subsection must be in an essential section";
            self.report(range, message, "add `.essential` to the `##` heading above it");
        }
        priority
    }

    /// Validates a heading's level and clamps it to the allowed range.
    fn heading_level(&mut self, level: HeadingLevel, range: &Range<usize>) -> u8 {
        let level = level as u8;
        if level < Heading::SECTION_LEVEL {
            let message = "the `#` heading is reserved for the chapter title";
            self.report(range, message, "start with `##`");
        } else if level > MAX_LEVEL {
            let message = "headings cannot be deeper than `####`";
            self.report(range, message, "use a bold line instead");
        } else if level > self.level + 1 {
            let expected = "#".repeat(usize::from(self.level + 1));
            let message = format!("the heading skips a level: `{expected}` should come next");
            self.report(range, message, &format!("use `{expected}`"));
        }

        self.level = level.clamp(Heading::SECTION_LEVEL, MAX_LEVEL);
        self.level
    }
}
