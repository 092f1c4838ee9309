//! Which questions the list shows, and how that is written in its URL.

use leptos_router::params::ParamsMap;

use hb_book::search::{keywords, words};
use hb_book::{Level, QuestionCard, QuestionKind};
use hb_route::Route;

/// The key in the drill's query that says that the rest of it is a [`Filter`].
const DRILL_KEY: &str = "from";
const DRILL_VALUE: &str = "questions";

/// The two lists of questions, or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    Core,
    Scenarios,
    Both,
}

impl List {
    const ALL: [Self; 3] = [Self::Core, Self::Scenarios, Self::Both];

    /// Returns its name in a URL.
    const fn id(self) -> &'static str {
        match self {
            Self::Core => "core",
            Self::Scenarios => "scenarios",
            Self::Both => "all",
        }
    }

    fn has(self, card: &QuestionCard) -> bool {
        self == Self::Both || (self == Self::Core) == (card.kind == QuestionKind::Core)
    }
}

/// The reader's choices. The default shows every core question.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// The list, if the reader has chosen one. See [`Self::shown_list`].
    pub list: Option<List>,
    /// A chapter's slug.
    pub topic: Option<String>,
    pub level: Option<Level>,
    /// What the reader has typed.
    pub text: String,
}

impl Filter {
    /// Reads a URL's query. Whatever is unknown in it matches everything.
    pub fn from_query(query: &ParamsMap, is_topic: impl Fn(&str) -> bool) -> Self {
        Self {
            list: List::ALL.into_iter().find(|list| query.get_str("list") == Some(list.id())),
            topic: query.get("topic").filter(|slug| is_topic(slug)),
            level: query.get_str("level").and_then(Level::from_label),
            text: query.get("text").unwrap_or_default(),
        }
    }

    /// Returns the URL that opens the page with this filter, relative to the site root.
    pub fn url(&self) -> String {
        Route::Questions.url() + &self.to_query().to_query_string()
    }

    /// Returns the URL that drills the questions that it matches.
    pub fn drill_url(&self) -> String {
        let mut query = self.to_query();
        query.insert(DRILL_KEY, DRILL_VALUE.to_owned());
        Route::Drill.url() + &query.to_query_string()
    }

    /// Reads the query of a [`Self::drill_url`].
    pub fn from_drill_query(query: &ParamsMap, is_topic: impl Fn(&str) -> bool) -> Option<Self> {
        (query.get_str(DRILL_KEY) == Some(DRILL_VALUE)).then(|| Self::from_query(query, is_topic))
    }

    /// Returns the list that the reader chose. Otherwise, a level or text covers both.
    pub fn shown_list(&self) -> List {
        let is_narrowed = self.level.is_some() || !self.text.is_empty();
        self.list.unwrap_or(if is_narrowed { List::Both } else { List::Core })
    }

    fn to_query(&self) -> ParamsMap {
        let fields = [
            ("list", self.list.map(List::id)),
            ("topic", self.topic.as_deref()),
            ("level", self.level.map(Level::label)),
            ("text", Some(self.text.as_str()).filter(|text| !text.is_empty())),
        ];
        fields.into_iter().filter_map(|(name, value)| Some((name, value?.to_owned()))).collect()
    }

    pub fn matches(&self, card: &QuestionCard) -> bool {
        self.shown_list().has(card)
            && self.topic.as_ref().is_none_or(|topic| *topic == card.chapter)
            && self.level.is_none_or(|level| level == card.level)
            && self.matches_text(card)
    }

    /// Returns whether each keyword starts a word of the question, another wording of it, or a
    /// concept.
    fn matches_text(&self, card: &QuestionCard) -> bool {
        let keywords = keywords(&self.text);
        if keywords.is_empty() {
            return true;
        }

        let texts =
            card.also_asked.iter().chain(&card.concepts).chain([&card.title, &card.chapter]);
        let words: Vec<_> = texts.flat_map(|text| words(text)).collect();
        keywords.iter().all(|keyword| {
            // A plural finds the singular too.
            let stem = keyword.strip_suffix('s').unwrap_or(keyword);
            words.iter().any(|word| word.folded.starts_with(stem))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn card() -> QuestionCard {
        QuestionCard {
            title: "What is the difference between Paxos and Raft?".to_owned(),
            also_asked: vec!["Why is Raft easier?".to_owned()],
            chapter: "consensus".to_owned(),
            concepts: vec!["majority-quorum".to_owned()],
            kind: QuestionKind::Core,
            level: Level::Senior,
            ..QuestionCard::default()
        }
    }

    #[test]
    fn a_filter_survives_its_url() {
        let filter = Filter {
            list: Some(List::Scenarios),
            topic: Some("consensus".to_owned()),
            level: Some(Level::Mid),
            text: "W + R & N".to_owned(),
        };
        assert_eq!(Filter::from_query(&filter.to_query(), |_| true), filter);
        assert_eq!(Filter::from_query(&filter.to_query(), |_| false).topic, None);
        assert_eq!(Filter::default().url(), "questions/");
    }

    #[test]
    fn a_question_must_match_every_choice() {
        let all = Filter::default();
        assert!(all.matches(&card()));
        assert!(!Filter { list: Some(List::Scenarios), ..all.clone() }.matches(&card()));
        assert!(!Filter { topic: Some("caching".to_owned()), ..all.clone() }.matches(&card()));
        assert!(!Filter { level: Some(Level::Staff), ..all }.matches(&card()));
    }

    #[test]
    fn a_level_or_text_covers_both_lists() {
        let scenario = QuestionCard { kind: QuestionKind::Scenario, ..card() };
        assert!(!Filter::default().matches(&scenario));

        let by_level = Filter { level: Some(Level::Senior), ..Filter::default() };
        for filter in [by_level, Filter { text: "raft".to_owned(), ..Filter::default() }] {
            assert!(filter.matches(&scenario) && filter.matches(&card()));
            assert!(!Filter { list: Some(List::Core), ..filter }.matches(&scenario));
        }
    }

    #[test]
    fn text_matches_any_wording_in_any_order() {
        let matches =
            |text: &str| Filter { text: text.to_owned(), ..Filter::default() }.matches(&card());
        for text in ["Raft vs. Paxos", "pax", "raft easier", "quorums", " ?"] {
            assert!(matches(text), "{text}");
        }
        assert!(!matches("Raft vs. Zab"));
    }
}
