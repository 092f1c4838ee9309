//! Chooses what the reader does after an activity, from their study plan and their course.

use super::Document;

/// A list of activities that the reader follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The study plan.
    Plan,
    /// The preparation for the course's next meeting.
    Course,
}

/// The change to the reader's progress that marks an activity as done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Completion {
    /// Marks the chapter with this slug as read.
    Chapter(String),
    /// Marks a section as read.
    Section {
        /// The chapter's slug.
        chapter: String,
        /// The section's anchor.
        section: String,
    },
    /// Checks off the task with this key.
    Task(String),
}

/// A task of a plan or a course.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Activity {
    /// Its name, as plain text.
    pub title: String,
    /// Where to do it, relative to the site root.
    pub url: String,
    /// Whether the reader has done it.
    pub is_done: bool,
    /// Whether it's planned for a day after today.
    pub is_ahead: bool,
    /// How to mark it as done, if the reader can do that by hand.
    pub completion: Option<Completion>,
}

impl Activity {
    /// Returns whether it's done on `page`, which is a path and a query relative to the site root.
    fn is_on(&self, page: &str) -> bool {
        let url = self.url.split_once('#').map_or(self.url.as_str(), |(url, _)| url);
        // A query tells one drill from another, but other pages ignore any that an app has added.
        let path = page.split_once('?').map_or(page, |(path, _)| path);
        url == page || url == path
    }
}

/// What follows the activity on a page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Next {
    /// The list that it comes from.
    pub source: Source,
    /// The activity, or `None` if the page has the last one that was left.
    pub activity: Option<Activity>,
    /// What marks the page's own unfinished activities as done, when the reader moves on.
    pub completions: Vec<Completion>,
}

impl Next {
    /// Chooses the first unfinished activity that isn't on `page`, which is a path and a query
    /// relative to the site root. It prefers the list that contains the page, and then the plan.
    ///
    /// Returns `None` if nothing is left and the page is in neither list.
    #[must_use]
    pub fn after(page: &str, plan: &[Activity], course: &[Activity]) -> Option<Self> {
        let has_page = |list: &[Activity]| list.iter().any(|activity| activity.is_on(page));
        let mut lists = [(Source::Plan, plan), (Source::Course, course)];
        if has_page(course) && !has_page(plan) {
            lists.reverse();
        }

        let completions = (plan.iter().chain(course))
            .filter(|activity| !activity.is_done && activity.is_on(page))
            .filter_map(|activity| activity.completion.clone())
            .collect();

        for (source, list) in lists {
            let next = list.iter().find(|activity| !activity.is_done && !activity.is_on(page));
            if let Some(next) = next {
                return Some(Self { source, activity: Some(next.clone()), completions });
            }
        }

        let [(source, preferred), _] = lists;
        has_page(preferred).then_some(Self { source, activity: None, completions })
    }
}

impl Document {
    /// Returns a delta that marks an activity as done.
    #[must_use]
    pub fn complete(&self, completion: &Completion, now: u64) -> Self {
        match completion {
            Completion::Chapter(chapter) => self.mark_chapter(chapter, true, now),
            Completion::Section { chapter, section } => {
                self.mark_section_read(chapter, section, now)
            }
            Completion::Task(key) => self.check_task(key, true, now),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Source::{Course, Plan};
    use super::*;

    fn pending(url: &str) -> Activity {
        Activity {
            title: String::new(),
            url: url.to_owned(),
            is_done: false,
            is_ahead: false,
            completion: Some(Completion::Task(url.to_owned())),
        }
    }

    fn done(url: &str) -> Activity {
        Activity { is_done: true, ..pending(url) }
    }

    fn assert_next(next: Option<Next>, source: Source, url: Option<&str>) {
        let next = next.unwrap();
        assert_eq!(next.source, source);
        assert_eq!(next.activity.map(|activity| activity.url).as_deref(), url);
    }

    #[test]
    fn offers_the_first_unfinished_activity_on_another_page() {
        let plan = [done("a/"), pending("b/"), pending("c/")];

        assert_next(Next::after("b/", &plan, &[]), Plan, Some("c/"));
        assert_next(Next::after("c/", &plan, &[]), Plan, Some("b/"));
        assert_next(Next::after("other/", &plan, &[]), Plan, Some("b/"));
    }

    #[test]
    fn prefers_the_list_with_the_page_and_then_the_plan() {
        let plan = [pending("plan/"), pending("both/")];
        let course = [done("first/"), pending("course/"), pending("both/")];

        assert_next(Next::after("first/", &plan, &course), Course, Some("course/"));
        assert_next(Next::after("both/", &plan, &course), Plan, Some("plan/"));
        assert_next(Next::after("other/", &plan, &course), Plan, Some("plan/"));
        assert_next(Next::after("other/", &[], &course), Course, Some("course/"));
    }

    #[test]
    fn a_finished_list_gives_way_to_the_other_or_says_that_it_has_ended() {
        let course = [done("a/"), pending("b/")];

        assert_next(Next::after("b/", &[pending("c/")], &course), Plan, Some("c/"));
        assert_next(Next::after("b/", &[], &course), Course, None);
        assert_eq!(Next::after("other/", &[done("c/")], &[]), None);
    }

    #[test]
    fn a_query_matters_only_to_an_activity_that_has_one() {
        let drills = [pending("drill/?chapter=a"), pending("drill/?chapter=b")];
        assert_next(Next::after("drill/?chapter=a", &drills, &[]), Plan, Some("drill/?chapter=b"));

        let chapters = [pending("a/"), pending("b/")];
        assert_next(Next::after("a/?from=chat", &chapters, &[]), Plan, Some("b/"));
    }

    #[test]
    fn moving_on_completes_what_is_unfinished_on_the_page_in_both_lists() {
        let plan = [pending("a/"), pending("b/")];
        let course = [done("a/#one"), pending("a/#two")];

        let completions = Next::after("a/", &plan, &course).unwrap().completions;
        assert_eq!(completions, ["a/", "a/#two"].map(|key| Completion::Task(key.to_owned())));
    }
}
