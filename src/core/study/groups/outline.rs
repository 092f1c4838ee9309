//! A plan in words, for a reader who has to choose between two versions of it.

use super::plan::words_of;
use super::{ChosenItem, GroupPlan, Meeting};
use hb_book::Courses;
use hb_route::Activity;
use hb_theory::prose;

/// One fact about a plan.
#[derive(PartialEq)]
struct Line {
    text: String,
    /// What the fact also depends on, but isn't fit to read: a demo's settings.
    detail: String,
}

impl From<String> for Line {
    fn from(text: String) -> Self {
        Self { text, detail: String::new() }
    }
}

impl GroupPlan {
    /// Describes its dates and the leader's changes, one on each line. What `courses` lacks is
    /// named after its ID.
    #[must_use]
    pub fn outline(&self, courses: &Courses) -> Vec<String> {
        self.lines(courses).into_iter().map(|line| line.text).collect()
    }

    /// Returns the lines of its [outline](Self::outline) that `other` doesn't have.
    #[must_use]
    pub fn differences_from(&self, other: &Self, courses: &Courses) -> Vec<String> {
        let theirs = other.lines(courses);
        let ours = self.lines(courses).into_iter().filter(|line| !theirs.contains(line));
        let describe = |line: Line| {
            let reads_the_same = theirs.iter().any(|other| other.text == line.text);
            line.text + if reads_the_same { ", with its own settings" } else { "" }
        };
        ours.map(describe).collect()
    }

    fn lines(&self, courses: &Courses) -> Vec<Line> {
        let name = self.schedule().map_or("", |schedule| &schedule.name);
        let mut lines = Vec::from_iter(quoted("Named", name).map(Line::from));
        lines.extend(quoted("The note", &self.note).map(Line::from));

        let held = self.meetings().into_iter().map(|meeting| (meeting, true));
        let skipped = self.skipped_meetings().into_iter().map(|meeting| (meeting, false));
        for (meeting, is_held) in held.chain(skipped) {
            let when = meeting.start.as_ref().filter(|_| is_held);
            let when = when.map_or_else(|| "skipped".to_owned(), ToString::to_string);
            let facts = [when.into()].into_iter().chain(changes(&meeting, courses));

            // The book's title stays the same when the leader changes theirs.
            let topic = self.title_of(&Meeting { title: String::new(), ..meeting.clone() });
            let topic = topic.unwrap_or_else(|| "The meeting".to_owned());
            lines
                .extend(facts.map(|line| Line { text: format!("{topic}: {}", line.text), ..line }));
        }
        lines
    }
}

/// Describes what the leader has added to a meeting, and changed in it.
fn changes(meeting: &Meeting, courses: &Courses) -> Vec<Line> {
    let activity = |activity: &Activity| {
        courses.card(activity).map_or_else(|| words_of(&activity.id), |card| card.title.clone())
    };
    let item = |id: &String| item_title(meeting, id, courses);

    let mut facts = Vec::from_iter(quoted("the title", &meeting.title));
    facts.extend(meeting.reading.iter().map(|reading| {
        quoted("the reading", reading).unwrap_or_else(|| "no outside reading".to_owned())
    }));
    facts.extend(meeting.assigned().iter().map(|added| format!("prepare “{}”", activity(added))));
    facts.extend(meeting.dropped.iter().map(|dropped| format!("without “{}”", activity(dropped))));
    facts.extend(meeting.own_questions.iter().filter_map(|text| quoted("the question", text)));
    facts.extend(meeting.challenge.iter().filter_map(|id| quoted("the challenge", &words_of(id))));
    facts.extend(meeting.mock.iter().filter_map(|id| quoted("interviews on", &words_of(id))));
    facts.extend(quoted("pairs from", &meeting.members.join(", ")));

    facts.extend(meeting.agenda.removed().iter().map(|id| format!("without “{}”", item(id))));
    facts.extend(meeting.minutes.iter().map(|(id, minutes)| {
        format!("{} for “{}”", prose::count(usize::from(*minutes), "minute"), item(id))
    }));
    let order = Vec::from_iter(meeting.agenda.order().iter().map(item));
    facts.extend(quoted("the order", &order.join("”, “")));

    let demos = meeting.demos.iter().map(|demo| {
        let title = if demo.title.is_empty() { words_of(demo.lab()) } else { demo.title.clone() };
        let parts = [("the demo", &title), ("asking", &demo.question), ("answering", &demo.answer)];
        let parts = parts.into_iter().filter_map(|(label, text)| quoted(label, text));
        Line { text: Vec::from_iter(parts).join(", "), detail: demo.run().to_owned() }
    });
    facts.into_iter().map(Line::from).chain(demos).collect()
}

/// Returns the title of the agenda item with this ID.
fn item_title(meeting: &Meeting, id: &str, courses: &Courses) -> String {
    let week =
        meeting.template.as_ref().and_then(|(course, week)| courses.course(course)?.week(week));
    let written = week.and_then(|week| week.items.iter().find(|item| item.id == id));

    let mut demos = meeting.demos.iter().enumerate();
    let demo = demos.find(|(index, _)| ChosenItem::Demo(*index).id() == id);
    let mut questions = meeting.own_questions.iter().enumerate();
    let question = questions.find(|(index, _)| ChosenItem::Question(*index).id() == id);

    let title = written.map(|item| &item.title);
    let title = title.or(demo.map(|(_, demo)| &demo.title)).or(question.map(|(_, text)| text));
    title.filter(|title| !title.is_empty()).cloned().unwrap_or_else(|| words_of(id))
}

/// Returns `text` in quotes after a label, unless it's empty.
fn quoted(label: &str, text: &str) -> Option<String> {
    (!text.is_empty()).then(|| format!("{label} “{text}”"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::groups::testing::plan;

    fn differences(ours: &str, theirs: &str) -> Vec<String> {
        let course = |fields| plan(&format!("course=1/basics/a/2027-03-01{fields}/end"));
        course(ours).differences_from(&course(theirs), &Courses::default())
    }

    #[test]
    fn lists_only_the_dates_and_the_items_that_differ() {
        let ours = "/break=3/week=b/ask=why/assign=lesson:raft";
        let theirs = "/skip=d/week=b/ask=why";

        assert_eq!(differences(ours, theirs), ["b: prepare “raft”", "d: Monday, March 29, 2027"]);
        assert_eq!(differences(theirs, ours), ["d: skipped"]);
    }

    #[test]
    fn tells_demos_apart_by_their_settings() {
        assert_eq!(
            differences("/week=a/try=saga;seed=1", "/week=a/try=saga;seed=2"),
            ["a: the demo “saga”, with its own settings"]
        );
    }
}
