//! The address of every page.

use std::fmt;

/// Defines [`Route`] from the first segment of each path, so that printing and parsing agree.
macro_rules! routes {
    (
        single { $($(#[$single_doc:meta])* $single:ident = $single_segment:literal,)* }
        by_slug { $($(#[$family_doc:meta])* $family:ident = $family_segment:literal,)* }
    ) => {
        /// A page of the site. It displays as its [URL](Self::url).
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Route<'a> {
            /// The home page.
            Home,
            /// The page of `content/pages/` with this slug.
            Reference(&'a str),
            $($(#[$single_doc])* $single,)*
            $($(#[$family_doc])* $family(&'a str),)*
        }

        impl<'a> Route<'a> {
            /// Returns the page whose path has only this segment.
            pub fn top_level(segment: &'a str) -> Self {
                match segment {
                    "" | "." => Self::Home,
                    $($single_segment => Self::$single,)*
                    slug => Self::Reference(slug),
                }
            }

            fn nested(segment: &str, slug: &'a str) -> Option<Self> {
                match segment {
                    $($family_segment => Some(Self::$family(slug)),)*
                    _ => None,
                }
            }

            /// Returns the first segment of its path. The home page's is `.`.
            pub const fn segment(self) -> &'a str {
                match self {
                    Self::Home => ".",
                    Self::Reference(slug) => slug,
                    $(Self::$single => $single_segment,)*
                    $(Self::$family(_) => $family_segment,)*
                }
            }

            /// Returns the second segment of its path, such as `raft` in `lab/raft/`.
            pub const fn slug(self) -> Option<&'a str> {
                match self {
                    $(Self::$family(slug))|* => Some(slug),
                    _ => None,
                }
            }
        }

        #[cfg(test)]
        const EXAMPLES: &[Route<'_>] =
            &[Route::Home, Route::CHEAT_SHEETS, $(Route::$single,)* $(Route::$family("x"),)*];
    };
}

routes! {
    single {
        /// The list of labs.
        Labs = "labs",
        /// The list of worked designs and design challenges.
        Designs = "design",
        /// The list of coding exercises.
        CodingExercises = "code",
        /// The list of interview questions.
        Questions = "questions",
        /// The glossary.
        Glossary = "glossary",
        /// Today's part of the study plan, and the reader's topics.
        Practice = "practice",
        /// The short check.
        Check = "check",
        /// The whole study plan.
        Plan = "plan",
        /// The question drill.
        Drill = "drill",
        /// The chapters' problems.
        Problems = "problems",
        /// The flashcards.
        Flashcards = "review",
        /// The mock interview.
        Interview = "interview",
        /// A study group's course and meetings.
        Group = "group",
        /// The reader's highlights, notes, saved runs, designs, and mock interviews.
        Notebook = "notebook",
        /// The reader's saved data.
        YourData = "your-data",
        /// The ways to download or print the book.
        Offline = "offline",
        /// The whole book on one page.
        WholeBook = "book",
        /// The page about the book.
        About = "about",
        /// The licenses of the book and its dependencies.
        Licenses = "licenses",
    }
    by_slug {
        /// A chapter.
        Chapter = "chapter",
        /// An interview question.
        Question = "question",
        /// A lab's workbench.
        Lab = "lab",
        /// A lab on its own, for another site to frame.
        Embed = "embed",
        /// A lesson. A lab's first lesson has the lab's ID.
        Lesson = "lesson",
        /// A design challenge, or the sandbox.
        DesignChallenge = "design",
        /// A worked design.
        WorkedDesign = "walkthrough",
        /// A coding exercise.
        CodingExercise = "code",
        /// An experiment on a real system.
        Experiment = "experiment",
    }
}

impl<'a> Route<'a> {
    /// The cheat sheets.
    pub const CHEAT_SHEETS: Self = Self::Reference("cheat-sheets");
    /// The learning paths.
    pub const LEARNING_PATHS: Self = Self::Reference("paths");

    /// Returns the page at a [URL](Self::url) or a [path](Self::path), whatever its query and
    /// fragment. The book may have nothing with that slug.
    pub fn parse(url: &'a str) -> Option<Self> {
        let path = url.split(['?', '#']).next()?;
        let mut segments = path.split('/').filter(|segment| !segment.is_empty());

        let first = segments.next().unwrap_or_default();
        match (segments.next(), segments.next()) {
            (None, _) => Some(Self::top_level(first)),
            (Some(slug), None) => Self::nested(first, slug),
            (Some(_), Some(_)) => None,
        }
    }

    /// Returns its URL relative to the site root, as links have it: `chapter/caching/`, or `./`.
    pub fn url(self) -> String {
        self.to_string()
    }

    /// Returns its [URL](Self::url) with a fragment, which is given without its `#`.
    pub fn at(self, fragment: &str) -> String {
        format!("{self}#{fragment}")
    }

    /// Returns its path from the site root: `/chapter/caching/`, or `/`.
    pub fn path(self) -> String {
        if self == Self::Home { "/".to_owned() } else { format!("/{self}") }
    }

    /// Returns whether it ends a browser's path, which starts with wherever the site is served.
    pub fn is_end_of(self, path: &str) -> bool {
        path.trim_end_matches('/').ends_with(self.path().trim_end_matches('/'))
    }
}

impl fmt::Display for Route<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}/", self.segment())?;
        self.slug().map_or(Ok(()), |slug| write!(formatter, "{slug}/"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_route_parses_from_what_it_prints() {
        for &route in EXAMPLES {
            let without_slash = route.path().trim_end_matches('/').to_owned();
            let with_query = format!("{route}?only=run/raft/a#b");
            for url in [route.url(), route.path(), route.at("run=a/b?c"), without_slash, with_query]
            {
                assert_eq!(Route::parse(&url), Some(route), "{url}");
            }
        }
    }

    #[test]
    fn published_urls_stay() {
        let published = "./ cheat-sheets/ labs/ design/ code/ questions/ glossary/ practice/ check/ \
            plan/ drill/ problems/ review/ interview/ group/ your-data/ offline/ book/ about/ \
            licenses/ chapter/x/ question/x/ lab/x/ embed/x/ lesson/x/ design/x/ walkthrough/x/ \
            code/x/ experiment/x/ notebook/";

        for url in published.split(' ') {
            assert!(EXAMPLES.iter().any(|route| route.url() == url), "{url}");
        }
    }

    #[test]
    fn other_addresses_are_not_routes() {
        for url in ["chapter/x/y/", "data/contents.json", "https://example.com/chapter/x/"] {
            assert_eq!(Route::parse(url), None, "{url}");
        }
    }

    #[test]
    fn a_route_ends_a_path_only_at_a_slash() {
        assert!(Route::Lab("raft").is_end_of("/a/b/lab/raft"));
        assert!(!Route::Drill.is_end_of("/fire-drill/"));
    }
}
