//! The agenda items that follow from what a leader chose, and the order of a meeting's questions.

use super::{Meeting, Participant};
use crate::Grade;

/// The usual length of a meeting, in minutes.
const MEETING_MINUTES: u16 = 60;
/// The minutes to predict a run, watch it, and try the fixes.
const DEMO_MINUTES: u16 = 10;
/// The minutes for one of the leader's own questions.
const QUESTION_MINUTES: u16 = 5;
/// The minutes spent comparing designs.
const DESIGN_MINUTES: u16 = 15;
/// The minutes for a short mock interview and its feedback.
const MOCK_MINUTES: u16 = 25;
/// The least time worth giving to a discussion.
const MIN_DISCUSSION_MINUTES: u16 = 10;

/// An agenda item that follows from what a meeting lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChosenItem {
    /// A demo, by index into the meeting's demos.
    Demo(usize),
    /// One of the leader's own questions, by its index.
    Question(usize),
    /// The meeting's questions, or else its reading.
    Discussion,
    /// Comparing everyone's designs for the meeting's challenge.
    Designs,
    /// Mock interviews in pairs.
    Mock,
}

impl ChosenItem {
    /// Returns the ID by which a link reorders it.
    #[must_use]
    pub fn id(self) -> String {
        match self {
            Self::Demo(index) => format!("demo.{}", index + 1),
            Self::Question(index) => format!("ask.{}", index + 1),
            Self::Discussion => "discussion".to_owned(),
            Self::Designs => "designs".to_owned(),
            Self::Mock => "mock".to_owned(),
        }
    }
}

impl Meeting {
    /// Deletes the leader's own demo or question with this [`ChosenItem::id`], so that the link no
    /// longer carries it. Returns `false`, and changes nothing, for any other item.
    pub fn delete_own_item(&mut self, id: &str) -> bool {
        let ids_of = |item: fn(usize) -> ChosenItem, count: usize| {
            Vec::from_iter((0..count).map(|index| item(index).id()))
        };
        let demos = ids_of(ChosenItem::Demo, self.demos.len());
        let questions = ids_of(ChosenItem::Question, self.own_questions.len());

        let later = if let Some(index) = demos.iter().position(|other| other == id) {
            self.demos.remove(index);
            &demos[index..]
        } else if let Some(index) = questions.iter().position(|other| other == id) {
            self.own_questions.remove(index);
            &questions[index..]
        } else {
            return false;
        };

        // An ID is a position, so each later item takes the ID of the one before it.
        self.agenda.forget(id);
        self.minutes.remove(id);
        for (new, old) in later.iter().zip(later.iter().skip(1)) {
            self.agenda.rename(old, new);
            if let Some(minutes) = self.minutes.remove(old) {
                self.minutes.insert(new.clone(), minutes);
            }
        }
        true
    }
}

/// Returns the topics with their lengths in minutes. Demos come first. A template has its own
/// discussions, and any other meeting gets one for what is left of an hour. Nothing is dropped to
/// save time, since the leader can do that.
#[must_use]
pub fn agenda(meeting: &Meeting) -> Vec<(u16, ChosenItem)> {
    let demos = (0..meeting.demos.len()).map(|index| (DEMO_MINUTES, ChosenItem::Demo(index)));
    let questions = (0..meeting.own_questions.len())
        .map(|index| (QUESTION_MINUTES, ChosenItem::Question(index)));
    let designs = meeting.challenge.is_some().then_some((DESIGN_MINUTES, ChosenItem::Designs));
    let mock = meeting.mock.is_some().then_some((MOCK_MINUTES, ChosenItem::Mock));
    let mut items: Vec<_> = demos.chain(questions).chain(designs).chain(mock).collect();
    if meeting.template.is_some() {
        return items;
    }

    let planned: u16 = items.iter().map(|(minutes, _)| minutes).sum();
    let remaining = MEETING_MINUTES.saturating_sub(planned);
    if remaining >= MIN_DISCUSSION_MINUTES || !meeting.questions.is_empty() {
        let minutes = remaining.max(MIN_DISCUSSION_MINUTES);
        items.insert(meeting.demos.len(), (minutes, ChosenItem::Discussion));
    }
    items
}

/// Returns each question's index and weakness score, weakest first. The score is 0 if everyone
/// answered correctly.
#[must_use]
pub fn rank_by_weakness(meeting: &Meeting, participants: &[Participant]) -> Vec<(usize, usize)> {
    let weakness = |question: &String| {
        let grades = participants.iter().map(|participant| participant.grade(question));
        grades.map(weakness_score).sum::<usize>()
    };

    let mut questions: Vec<_> = meeting.questions.iter().map(weakness).enumerate().collect();
    // The sort is stable, so ties keep their listed order.
    questions.sort_by_key(|(_, weakness)| std::cmp::Reverse(*weakness));
    questions
}

/// Returns how much one participant's grade adds to a question's weakness. Having no grade ranks
/// between a miss and a partial answer.
const fn weakness_score(grade: Option<Grade>) -> usize {
    match grade {
        Some(Grade::Missed) => 3,
        None => 2,
        Some(Grade::Hard) => 1,
        Some(Grade::Known) => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::groups::{Demo, QuestionResponse};

    fn meeting(questions: usize, demos: usize) -> Meeting {
        let questions = (0..questions).map(|index| index.to_string()).collect();
        Meeting { questions, demos: vec![Demo::default(); demos], ..Meeting::default() }
    }

    /// Creates a participant with the given grade for each question, in order.
    fn participant(grades: &[Option<Grade>]) -> Participant {
        let reply = |(question, grade): (usize, &Option<Grade>)| {
            let reply = QuestionResponse { grade: *grade, text: String::new() };
            (question.to_string(), reply)
        };
        Participant {
            answers: grades.iter().enumerate().map(reply).collect(),
            ..Participant::default()
        }
    }

    #[test]
    fn starts_with_the_demo_and_fills_the_hour() {
        let meeting = Meeting { challenge: Some("chat".to_owned()), ..meeting(3, 1) };
        let expected =
            [(10, ChosenItem::Demo(0)), (35, ChosenItem::Discussion), (15, ChosenItem::Designs)];
        assert_eq!(agenda(&meeting), expected);
    }

    #[test]
    fn keeps_every_demo_and_the_questions_when_the_hour_is_full() {
        assert_eq!(agenda(&meeting(0, 7)).len(), 7);
        assert_eq!(agenda(&meeting(1, 7)).last(), Some(&(10, ChosenItem::Discussion)));
    }

    #[test]
    fn ranks_the_weakest_questions_first() {
        let known = Some(Grade::Known);
        let participants = [
            participant(&[known, Some(Grade::Hard), Some(Grade::Missed), known]),
            participant(&[known, known, Some(Grade::Missed), None]),
        ];

        let ranked = rank_by_weakness(&meeting(4, 0), &participants);
        assert_eq!(ranked, [(2, 6), (3, 2), (1, 1), (0, 0)]);
    }

    #[test]
    fn deleting_a_question_keeps_the_edits_to_the_others() {
        let own_questions = ["Why?", "How?", "When?"].map(str::to_owned).to_vec();
        let mut meeting = Meeting { own_questions, ..Meeting::default() };
        let ids = ["ask.1", "ask.2", "ask.3"].map(str::to_owned);
        meeting.agenda =
            meeting.agenda.after(crate::groups::Rearrange::MoveUp, "ask.3", &ids).unwrap();
        meeting.minutes.insert("ask.3".to_owned(), 9);

        assert!(!meeting.delete_own_item("discussion"));
        assert!(meeting.delete_own_item("ask.1"));

        assert_eq!(meeting.own_questions, ["How?", "When?"]);
        assert_eq!(meeting.agenda.kept(&ids[..2]), ["ask.2", "ask.1"]);
        assert_eq!(Vec::from_iter(meeting.minutes), [("ask.2".to_owned(), 9)]);
    }
}
