//! What a study plan or a course can ask a reader to do.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use crate::Route;

/// Separates the chapter from the anchor in the ID of a section.
const SECTION_SEPARATOR: char = '.';

/// Defines [`ActivityKind`] from lines of the form `Kind = ("name", "Label", prominence)`.
macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident = ($name:literal, $label:literal, $rank:literal),)*) => {
        /// What an [`Activity`] asks for.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum ActivityKind {
            $($(#[$doc])* $kind,)*
        }

        impl ActivityKind {
            /// Every kind, in the order that menus list them.
            pub const ALL: &[Self] = &[$(Self::$kind),*];

            /// Returns its name in saved progress, in a group's link, and in a course's file.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$kind => $name,)*
                }
            }

            /// Returns its capitalized name for the reader.
            pub const fn label(self) -> &'static str {
                match self {
                    $(Self::$kind => $label,)*
                }
            }

            /// Ranks it among the tasks of one day of a study plan. The highest names the day.
            pub const fn prominence(self) -> u8 {
                match self {
                    $(Self::$kind => $rank,)*
                }
            }
        }
    };
}

kinds! {
    /// Reading a chapter's main text.
    Chapter = ("read", "Chapter", 6),
    /// Reading one section of a chapter. See [`Activity::section`].
    Section = ("read", "Section", 4),
    /// Finishing a lab's lesson.
    Lesson = ("lesson", "Lesson", 5),
    /// Answering an interview question.
    Question = ("question", "Question", 1),
    /// Reading a worked design.
    WorkedDesign = ("design", "Worked design", 8),
    /// Attempting a design challenge.
    DesignChallenge = ("build", "Design challenge", 7),
    /// Solving a coding exercise.
    CodingExercise = ("code", "Coding exercise", 7),
    /// A mock interview, whose ID is its worked design's.
    MockInterview = ("mock", "Mock interview", 9),
    /// A drill on a chapter's questions.
    Drill = ("answer", "Question drill", 1),
    /// Solving some of a chapter's problems.
    Problems = ("problems", "Problems", 3),
    /// Trying a chapter's missed problem again. Its part is the time of the miss.
    Retry = ("retry", "Problems", 3),
    /// Reading the section of a chapter or a worked design that teaches a missed point. Its part is
    /// the section's anchor and the day of the miss.
    Rereading = ("learn", "Section", 4),
    /// A drill on the whole book. Its ID is the day of the reader's interview.
    FinalDrill = ("final-drill", "Question drill", 1),
    /// Reading the cheat sheets. Its ID is the day of the reader's interview.
    CheatSheets = ("cheat-sheets", "Cheat sheets", 2),
    /// See [`Activity::FLASHCARDS`].
    Flashcards = ("review", "Flashcards", 0),
    /// Installing the software for a meeting. Its ID is `<course>.<week>`.
    Installation = ("install", "Installation", 0),
}

impl ActivityKind {
    /// Returns whether a course or a group's leader can assign it.
    pub const fn is_assignable(self) -> bool {
        match self {
            Self::Chapter
            | Self::Section
            | Self::Lesson
            | Self::Question
            | Self::WorkedDesign
            | Self::DesignChallenge
            | Self::CodingExercise => true,
            Self::MockInterview
            | Self::Drill
            | Self::Problems
            | Self::Retry
            | Self::Rereading
            | Self::FinalDrill
            | Self::CheatSheets
            | Self::Flashcards
            | Self::Installation => false,
        }
    }
}

/// One thing for a reader to do. It's serialized as its [key](Self::key).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Activity {
    /// What it asks for.
    pub kind: ActivityKind,
    /// The ID of the chapter, lesson, question, or the like. It has no slash.
    pub id: String,
    /// What tells it from others with that ID, such as its [sections](Self::sections).
    pub part: Option<String>,
}

impl Activity {
    /// The day's session of flashcards.
    pub const FLASHCARDS: Self =
        Self { kind: ActivityKind::Flashcards, id: String::new(), part: None };

    /// Creates an activity without a part. For a section, use [`Self::section`].
    pub fn new(kind: ActivityKind, id: &str) -> Self {
        Self { kind, id: id.to_owned(), part: None }
    }

    /// Creates the reading of one section of a chapter.
    pub fn section(chapter: &str, anchor: &str) -> Self {
        Self::new(ActivityKind::Section, &format!("{chapter}{SECTION_SEPARATOR}{anchor}"))
    }

    /// Returns the chapter and the anchor, if this is the reading of one section.
    pub fn as_section(&self) -> Option<(&str, &str)> {
        self.id.split_once(SECTION_SEPARATOR).filter(|_| self.kind == ActivityKind::Section)
    }

    /// Returns the part of this reading from one section through another, by their anchors.
    #[must_use]
    pub fn sections(&self, first: &str, last: &str) -> Self {
        Self { part: Some(format!("{first}/{last}")), ..self.clone() }
    }

    /// Returns the anchors that were given to [`Self::sections`].
    pub fn as_sections(&self) -> Option<(&str, &str)> {
        self.part.as_ref()?.split_once('/')
    }

    /// Returns it without its part.
    #[must_use]
    pub fn whole(&self) -> Self {
        Self::new(self.kind, &self.id)
    }

    /// Returns the activity with this ID whose kind has this [name](ActivityKind::name).
    pub fn named(name: &str, id: &str) -> Option<Self> {
        let kind = match *ActivityKind::ALL.iter().find(|kind| kind.name() == name)? {
            ActivityKind::Chapter if id.contains(SECTION_SEPARATOR) => ActivityKind::Section,
            kind => kind,
        };
        Some(Self::new(kind, id))
    }

    /// Returns its key in saved progress: its kind's name, its ID, and its part, as in
    /// `lesson/raft`.
    pub fn key(&self) -> String {
        let mut key = self.kind.name().to_owned();
        for segment in [&self.id].into_iter().chain(&self.part).filter(|text| !text.is_empty()) {
            key.push('/');
            key.push_str(segment);
        }
        key
    }

    /// Parses a [key](Self::key).
    pub fn from_key(key: &str) -> Option<Self> {
        let mut segments = key.splitn(3, '/');
        let whole = Self::named(segments.next()?, segments.next().unwrap_or_default())?;
        Some(Self { part: segments.next().map(str::to_owned), ..whole })
    }

    /// Returns the page on which to do it.
    pub fn route(&self) -> Route<'_> {
        let id = self.id.as_str();
        match self.kind {
            ActivityKind::Chapter | ActivityKind::Section => {
                Route::Chapter(self.as_section().map_or(id, |(chapter, _)| chapter))
            }
            ActivityKind::Lesson => Route::Lesson(id),
            ActivityKind::Question => Route::Question(id),
            ActivityKind::WorkedDesign => Route::WorkedDesign(id),
            ActivityKind::DesignChallenge => Route::DesignChallenge(id),
            ActivityKind::CodingExercise => Route::CodingExercise(id),
            ActivityKind::MockInterview => Route::Interview,
            ActivityKind::Drill | ActivityKind::FinalDrill => Route::Drill,
            ActivityKind::Problems | ActivityKind::Retry => Route::Problems,
            // Its ID may be a chapter's or a worked design's, so only the plan can link to it.
            ActivityKind::Rereading => Route::Plan,
            ActivityKind::CheatSheets => Route::CHEAT_SHEETS,
            ActivityKind::Flashcards => Route::Flashcards,
            ActivityKind::Installation => Route::Group,
        }
    }

    /// Returns the URL of its [route](Self::route), with the anchor of a section.
    pub fn url(&self) -> String {
        match self.as_section() {
            Some((_, anchor)) => self.route().at(anchor),
            None => self.route().url(),
        }
    }
}

impl Serialize for Activity {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.key())
    }
}

impl<'de> Deserialize<'de> for Activity {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let key = String::deserialize(deserializer)?;
        Self::from_key(&key).ok_or_else(|| de::Error::custom("unknown kind of activity"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saved_keys_keep_their_meaning() {
        for (key, kind, url) in [
            ("read/caching", ActivityKind::Chapter, "chapter/caching/"),
            ("read/caching/hits/stampedes", ActivityKind::Chapter, "chapter/caching/"),
            ("read/caching.hits", ActivityKind::Section, "chapter/caching/#hits"),
            ("lesson/raft", ActivityKind::Lesson, "lesson/raft/"),
            ("question/quorum", ActivityKind::Question, "question/quorum/"),
            ("design/chat", ActivityKind::WorkedDesign, "walkthrough/chat/"),
            ("build/chat", ActivityKind::DesignChallenge, "design/chat/"),
            ("code/echo", ActivityKind::CodingExercise, "code/echo/"),
            ("mock/chat", ActivityKind::MockInterview, "interview/"),
            ("answer/caching", ActivityKind::Drill, "drill/"),
            ("problems/caching", ActivityKind::Problems, "problems/"),
            ("retry/caching/1799053200", ActivityKind::Retry, "problems/"),
            ("learn/caching/hits/20822", ActivityKind::Rereading, "plan/"),
            ("final-drill/20840", ActivityKind::FinalDrill, "drill/"),
            ("cheat-sheets/0", ActivityKind::CheatSheets, "cheat-sheets/"),
            ("review", ActivityKind::Flashcards, "review/"),
            ("install/eight-weeks.locks", ActivityKind::Installation, "group/"),
        ] {
            let activity = Activity::from_key(key).unwrap();
            assert_eq!((activity.kind, &*activity.key(), &*activity.url()), (kind, key, url));
        }
        assert_eq!(Activity::from_key("video/raft"), None);
    }

    #[test]
    fn every_kind_has_a_key_of_its_own() {
        for &kind in ActivityKind::ALL {
            let activity = match kind {
                ActivityKind::Section => Activity::section("caching", "hits"),
                kind => Activity::new(kind, "caching"),
            };
            assert_eq!(Activity::from_key(&activity.key()), Some(activity));
        }
    }
}
