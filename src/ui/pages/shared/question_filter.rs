//! Which questions the list shows, and how that is written in its URL.

use leptos_router::params::ParamsMap;

use hb_book::search::{keywords, words};
use hb_book::{Level, QuestionCard, QuestionKind};
use hb_route::Route;

/// The two lists of questions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum List {
    #[default]
    Core,
    Scenarios,
}

impl List {
    fn of(card: &QuestionCard) -> Self {
        match card.kind {
            QuestionKind::Core => Self::Core,
            QuestionKind::Scenario | QuestionKind::Specialist => Self::Scenarios,
        }
    }
}

/// The reader's choices. The default shows every core question.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    pub list: List,
    /// A chapter's slug.
    pub topic: Option<String>,
    pub level: Option<Level>,
    /// What the reader has typed.
    pub text: String,
}

impl Filter {
    /// Reads a URL's query. Whatever is unknown in it matches everything.
    pub fn from_query(query: &ParamsMap, is_topic: impl Fn(&str) -> bool) -> Self {
        let has_scenarios = query.get_str("list") == Some("scenarios");
        Self {
            list: if has_scenarios { List::Scenarios } else { List::Core },
            topic: query.get("topic").filter(|slug| is_topic(slug)),
            level: query.get_str("level").and_then(Level::from_label),
            text: query.get("text").unwrap_or_default(),
        }
    }

    /// Returns the URL that opens the page with this filter, relative to the site root.
    pub fn url(&self) -> String {
        Route::Questions.url() + &self.to_query().to_query_string()
    }

    fn to_query(&self) -> ParamsMap {
        let fields = [
            ("list", (self.list == List::Scenarios).then_some("scenarios")),
            ("topic", self.topic.as_deref()),
            ("level", self.level.map(Level::label)),
            ("text", Some(self.text.as_str()).filter(|text| !text.is_empty())),
        ];
        fields.into_iter().filter_map(|(name, value)| Some((name, value?.to_owned()))).collect()
    }

    pub fn matches(&self, card: &QuestionCard) -> bool {
        self.list == List::of(card)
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
            list: List::Scenarios,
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
        assert!(!Filter { list: List::Scenarios, ..all.clone() }.matches(&card()));
        assert!(!Filter { topic: Some("caching".to_owned()), ..all.clone() }.matches(&card()));
        assert!(!Filter { level: Some(Level::Staff), ..all }.matches(&card()));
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
