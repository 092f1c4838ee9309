//! The sections that the header names, and the pages that belong to each.

use super::head::{DESIGNS_TITLE, GROUP_TITLE, PRACTICE_TITLE, QUESTIONS_TITLE};
use hb_route::Route;

/// A section of the site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SiteSection {
    /// The book's chapters.
    Chapters,
    /// The interview questions.
    Questions,
    /// The labs, their lessons, and the experiments on real systems.
    Labs,
    /// The worked designs, the design challenges, and the design sandbox.
    Designs,
    /// The coding exercises.
    Coding,
    /// The study plan, mock interviews, the question drill, problems, and flashcards.
    Practice,
    /// A study group's course and meetings.
    StudyGroup,
}

impl SiteSection {
    /// Every section, in the header's order.
    pub const ALL: [Self; 7] = [
        Self::Chapters,
        Self::Questions,
        Self::Labs,
        Self::Designs,
        Self::Coding,
        Self::Practice,
        Self::StudyGroup,
    ];

    /// Returns the section of the page at `path`, which starts at the site root. The home page and
    /// the reference pages are in no section.
    #[must_use]
    pub fn of_path(path: &str) -> Option<Self> {
        match Route::parse(path)? {
            Route::Chapter(_) => Some(Self::Chapters),
            Route::Questions | Route::Question(_) => Some(Self::Questions),
            Route::Labs | Route::Lab(_) | Route::Lesson(_) | Route::Experiment(_) => {
                Some(Self::Labs)
            }
            Route::Designs | Route::DesignChallenge(_) | Route::WorkedDesign(_) => {
                Some(Self::Designs)
            }
            Route::CodingExercises | Route::CodingExercise(_) => Some(Self::Coding),
            Route::Practice
            | Route::Check
            | Route::Plan
            | Route::Interview
            | Route::Drill
            | Route::Problems
            | Route::Flashcards => Some(Self::Practice),
            Route::Group => Some(Self::StudyGroup),
            Route::Home
            | Route::Reference(_)
            | Route::Glossary
            | Route::Notebook
            | Route::YourData
            | Route::Offline
            | Route::WholeBook
            | Route::About
            | Route::Licenses
            | Route::Embed(_) => None,
        }
    }

    /// Returns its name in the header.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Chapters => "Chapters",
            Self::Questions => QUESTIONS_TITLE,
            Self::Labs => "Labs",
            Self::Designs => DESIGNS_TITLE,
            Self::Coding => "Coding",
            Self::Practice => PRACTICE_TITLE,
            Self::StudyGroup => GROUP_TITLE,
        }
    }

    /// Returns the URL of its first page, relative to the site root.
    #[must_use]
    pub fn url(self) -> String {
        match self {
            Self::Chapters => Route::Home.at("chapters"),
            Self::Questions => Route::Questions.url(),
            Self::Labs => Route::Labs.url(),
            Self::Designs => Route::Designs.url(),
            Self::Coding => Route::CodingExercises.url(),
            Self::Practice => Route::Practice.url(),
            Self::StudyGroup => Route::Group.url(),
        }
    }

    /// Returns whether a narrow header that has no menu leaves out its link, for lack of room.
    #[must_use]
    pub const fn is_wide_only(self) -> bool {
        !matches!(self, Self::Chapters | Self::Questions)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_section_contains_its_own_first_page() {
        // The list of chapters is part of the home page.
        let with_own_page = SiteSection::ALL.into_iter().skip(1);
        for section in with_own_page {
            assert_eq!(SiteSection::of_path(&section.url()), Some(section));
        }
    }

    #[test]
    fn only_the_first_segment_decides_the_section() {
        assert_eq!(SiteSection::of_path("/lesson/design/"), Some(SiteSection::Labs));
        assert_eq!(SiteSection::of_path("/code-of-conduct/"), None);
        assert_eq!(SiteSection::of_path("/"), None);
    }
}
