//! A lab that a leader shows at a meeting, with their own words about it.

use super::link_text::{Fields, escape, store, unescape, url_decode};
use crate::document::limits::{is_url_text, is_valid_id};

/// One of a meeting's demos. Its words are plain text, and empty if the leader hasn't written them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Demo {
    /// A run without its note, such as `quorum;scenario=stale`, or a lab's ID alone for its lesson.
    run: String,
    /// Its title on the agenda and the slides.
    pub title: String,
    /// The question for the room.
    pub question: String,
    /// The answer.
    pub answer: String,
}

impl Demo {
    /// Reads a run's link, whose note becomes the question. Returns `None` unless it names a lab
    /// and can be part of a group's link.
    #[must_use]
    pub fn from_run(link: &str) -> Option<Self> {
        let mut question = String::new();
        let mut fields = Vec::new();
        for field in link.split(';') {
            match field.split_once('=') {
                Some(("note", note)) => question = url_decode(note).trim().to_owned(),
                // This is where a group's link of format 1 has the note.
                Some(("ask", note)) => question = unescape(note)?,
                // A meeting decides how its demos play.
                Some(("watch", _)) => {}
                _ => fields.push(field),
            }
        }

        let demo = Self { run: fields.join(";"), question, ..Self::default() };
        let is_valid = is_valid_id(demo.lab()) && is_url_text(&demo.run) && !demo.run.contains('/');
        is_valid.then_some(demo)
    }

    /// Returns its run as a link, without a note.
    #[must_use]
    pub fn run(&self) -> &str {
        &self.run
    }

    /// Returns whether it's a lab's first lesson, and not a run.
    #[must_use]
    pub fn is_lesson(&self) -> bool {
        !self.run.contains(';')
    }

    /// Returns its lab's ID.
    #[must_use]
    pub fn lab(&self) -> &str {
        self.run.split(';').next().unwrap_or_default()
    }

    /// Returns the ID of the visualization that it names.
    #[must_use]
    pub fn visualization(&self) -> Option<&str> {
        self.run.split(';').find_map(|field| field.strip_prefix("view="))
    }

    /// Returns its run where the leader paused it, or at its start if that would show the outcome.
    #[must_use]
    pub fn question_run(&self) -> String {
        let pause = self.run.split(';').find_map(|field| field.strip_prefix("at="));
        self.run_at(pause.filter(|at| *at != "end").unwrap_or("0ms"))
    }

    /// Returns its run at the end.
    #[must_use]
    pub fn outcome_run(&self) -> String {
        self.run_at("end")
    }

    fn run_at(&self, time: &str) -> String {
        let fields = self.run.split(';').filter(|field| !field.starts_with("at="));
        format!("{};at={time}", Vec::from_iter(fields).join(";"))
    }

    /// Adds its fields to a link.
    pub(super) fn write(&self, fields: &mut Fields) {
        fields.add("try", &self.run);
        fields.add("try-title", &escape(&self.title));
        fields.add("try-ask", &escape(&self.question));
        fields.add("try-answer", &escape(&self.answer));
    }

    /// Reads one of the fields that follow its run in a link. Returns `false` if it's invalid.
    pub(super) fn read(&mut self, name: &str, value: &str) -> bool {
        let text = match name {
            "try-title" => &mut self.title,
            "try-ask" => &mut self.question,
            "try-answer" => &mut self.answer,
            _ => return false,
        };
        store(text, unescape(value))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_runs_note_becomes_the_question() {
        for note in ["note=Who%20pays%3F", "ask=_57ho.pays_3f"] {
            let demo =
                Demo::from_run(&format!("saga;seed=1;{note};watch=together;at=5ms")).unwrap();
            assert_eq!((demo.run(), &*demo.question), ("saga;seed=1;at=5ms", "Who pays?"));
        }
    }

    #[test]
    fn the_question_is_never_beside_the_outcome() {
        for (run, paused) in [
            ("saga;at=5ms", "saga;at=5ms"),
            ("saga;at=end", "saga;at=0ms"),
            ("saga", "saga;at=0ms"),
        ] {
            let demo = Demo::from_run(run).unwrap();
            assert_eq!(demo.question_run(), paused);
            assert_eq!(demo.outcome_run(), "saga;at=end");
        }
    }
}
