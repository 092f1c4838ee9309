//! Reads format 1, which was one document of fourteen maps with string keys and packed values.
//!
//! Every record keeps the timestamp of the entry that it comes from. So reading the same data again
//! changes nothing, and never replaces what was written or deleted since. Nothing else in the crate
//! knows this format.

use std::collections::BTreeMap;

use serde::de::DeserializeOwned;

use super::file::Entry;
use crate::activity::CHECK_MARKS;
use crate::document::limits::{is_note, is_url_text};
use crate::document::record::Value;
use crate::document::{CARDS, CURRENT, Table, child_key, split_key};
use crate::groups::link_text::url_decode;
use crate::groups::plan::WEEK_SEPARATOR;
use crate::groups::responses::{MY_ANSWERS, MY_NAME, RESPONSES};
use crate::groups::saved_plans::{LEADS, PLANS, SHARED, SavedPlan};
use crate::groups::{
    COURSE_PREFIX, MEETING_PREFIX, Participant, QuestionResponse, parse_assignment,
};
use crate::interviews::attempt::{ATTEMPTS, BUILT_DESIGNS, FLAGS, LISTS, NOTES, PHASES};
use crate::interviews::clock::{ABSENCES, CLOCKS};
use crate::interviews::drawing::DRAWINGS;
use crate::interviews::grades::{RECORDED, Recorded};
use crate::interviews::{AttemptId, Settings};
use crate::practice::Goal;
use crate::practice::check::{CHECK_CARDS, CHECKED_CARD};
use crate::practice::goal::{CALENDAR_DAYS, GOAL, PRACTICE_LEVEL, SWAPS};
use crate::practice::problems::WRITTEN_ANSWERS;
use crate::reading::code::{CODE, PASSED_CODE};
use crate::reading::designs::{DESIGNS, PASSED_STAGES, SELF_CHECKS, SPARE_DESIGNS};
use crate::reading::labs::{LAST_RUNS, LESSONS, PREDICTIONS, SOLVED};
use crate::reading::marks::{CHAPTERS, POSITIONS, SECTIONS};
use crate::time::parse_iso_date;
use crate::{Answer, Answers, Document, Grade, Points};

/// The JSON of each entry that has no meaning in format 1, by `<map>/<key>`.
pub(super) const UNKNOWN: Table<String> = Table::new("unknown");

/// Key points were one number, `covered * RADIX + total`.
const POINTS_RADIX: usize = 1_000;

/// The entries of one map, each with its timestamp.
type Map<T> = BTreeMap<String, (u64, T)>;

/// Converts entries as they come, except those that make a record only together with others.
#[derive(Default)]
pub(super) struct Reader {
    document: Document,
    /// By `points/<card>/<time>` or `added/<card>/<time>`.
    annotations: Map<i64>,
    cards: Map<Answers>,
    plan: Map<String>,
    group: Map<String>,
    interviews: Map<String>,
    /// The designs that interviews once built in the editor, by problem.
    interview_designs: Map<String>,
}

impl Reader {
    /// Reads an entry of a map. Returns `None` if it isn't valid.
    pub fn add(&mut self, map: &str, key: &str, entry: &Entry<'_>) -> Option<()> {
        let url_text = || parse::<String>(entry).filter(|text| is_url_text(text));
        let record = match (map, split_key(key)) {
            ("places", _) => convert(&POSITIONS, key, entry),
            ("sections", _) => convert(&SECTIONS, key, entry),
            ("chapters", _) => convert(&CHAPTERS, key, entry),
            ("runs", _) => convert(&LAST_RUNS, key, entry),
            ("code", _) => convert(&CODE, key, entry),
            ("exercises", _) => convert(&WRITTEN_ANSWERS, key, entry),
            ("drawings", _) => convert(&DRAWINGS, key, entry),

            ("designs", (id, "")) => match id.strip_prefix("interview-") {
                Some(problem) => hold(&mut self.interview_designs, problem, entry, url_text()?),
                None => convert(&DESIGNS, key, entry),
            },
            ("designs", _) => convert(&SPARE_DESIGNS, key, entry),

            ("met", ("task", activity)) => convert(&CHECK_MARKS, activity, entry),
            ("met", ("lesson", slug)) => convert(&LESSONS, slug, entry),
            ("met", ("design", stage)) => convert(&PASSED_STAGES, stage, entry),
            ("met", ("code", stage)) => convert(&PASSED_CODE, stage, entry),
            ("met", _) => convert(&SOLVED, key, entry),

            ("answers", ("points" | "added", _)) => {
                hold(&mut self.annotations, key, entry, parse(entry)?)
            }
            ("answers", ("design", item)) => {
                SELF_CHECKS.dated(item, &(parse::<i64>(entry)? == 1), entry.at)
            }
            ("answers", _) => convert(&PREDICTIONS, key, entry),

            ("cards", _) => {
                hold(&mut self.cards, key, entry, parse_answers(&parse::<String>(entry)?)?)
            }
            ("plan", _) => hold(&mut self.plan, key, entry, url_text()?),
            ("group", _) => hold(&mut self.group, key, entry, url_text()?),
            ("interviews", _) => {
                let note = parse::<String>(entry).filter(|text| is_note(text))?;
                hold(&mut self.interviews, key, entry, note)
            }
            _ => unknown(map, key, entry.value.get(), entry.at),
        };
        self.document.merge(&record?);
        Some(())
    }

    /// Returns everything that was read.
    pub fn finish(self) -> Document {
        let cards =
            self.cards.iter().filter_map(|(card, (at, answers))| self.card(card, answers, *at));
        let designs = self.interview_designs.iter().filter_map(|(problem, (at, design))| {
            let attempt = self.latest_attempt(problem).filter(|attempt| attempt.started_at <= *at);
            let built = attempt.and_then(|id| BUILT_DESIGNS.dated(&id.to_string(), design, *at));
            built.or_else(|| unknown("designs", problem, design, *at))
        });

        let mut document: Document = cards.chain(designs).collect();
        type Convert = fn(&Reader, &str, &str, u64) -> Option<Document>;
        let maps: [(_, _, Convert); 3] = [
            ("plan", &self.plan, Self::plan_entry),
            ("group", &self.group, Self::group_entry),
            ("interviews", &self.interviews, Self::interview_entry),
        ];
        for (name, map, convert) in maps {
            for (key, (at, text)) in map {
                let records =
                    convert(&self, key, text, *at).or_else(|| unknown(name, key, text, *at));
                document.merge(&records.unwrap_or_default());
            }
        }
        document.merged(&self.document)
    }

    /// Converts a card, with what was saved beside each of its answers.
    fn card(&self, card: &str, answers: &Answers, at: u64) -> Option<Document> {
        let mut annotated = answers.clone();
        for answer in answers.iter() {
            let number = |prefix| {
                let (_, number) =
                    self.annotations.get(&format!("{prefix}/{card}/{}", answer.at))?;
                usize::try_from(*number).ok()
            };

            if number("added").is_some() && answer.grade == Grade::Missed {
                annotated = annotated.merged(&Answers::adding(answer.at));
            } else if let Some(number) = number("points") {
                let points =
                    Points { covered: number / POINTS_RADIX, total: number % POINTS_RADIX };
                annotated = annotated.merged(&Answers::answering(answer, Some(points)));
            }
        }
        CARDS.dated(card, &annotated, at)
    }

    fn plan_entry(&self, key: &str, text: &str, at: u64) -> Option<Document> {
        let other = |key: &str| self.plan.get(key).map_or("", |(_, text)| text);
        match split_key(key) {
            ("level", "") => {
                let minutes = other("minutes").parse().unwrap_or(Goal::DEFAULT_MINUTES);
                GOAL.dated(CURRENT, &Goal::new(other("day"), text, minutes), at)
            }
            ("practice-level", "") => PRACTICE_LEVEL.dated(CURRENT, &text.to_owned(), at),
            ("calendar", "") => {
                let days = text.split(',').filter_map(|day| day.parse().ok());
                CALENDAR_DAYS.dated(CURRENT, &days.collect(), at)
            }
            ("swap", design) => SWAPS.dated(design, &text.to_owned(), at),
            ("check", "") => CHECK_CARDS.dated(CURRENT, &split(text, ','), at),
            ("checked", "") => CHECKED_CARD.dated(CURRENT, &text.to_owned(), at),
            ("course", "") if !text.is_empty() => {
                let course_weeks = split(other("course-weeks"), ',');
                let plan = SavedPlan {
                    link: format!("{COURSE_PREFIX}{text}"),
                    course_weeks,
                    ..SavedPlan::default()
                };
                PLANS.dated(self.course_id()?, &plan, at)
            }
            // These are parts of the records above. A course that was left doesn't say which it was.
            ("day" | "minutes" | "course" | "course-weeks", "") => Some(Document::default()),
            _ => None,
        }
    }

    /// Returns the ID of the course's group, which follows the link's version and the course's ID.
    fn course_id(&self) -> Option<&str> {
        self.plan.get("course")?.1.split('/').nth(2)
    }

    fn group_entry(&self, key: &str, text: &str, at: u64) -> Option<Document> {
        let is_meeting = |key: &str| parse_iso_date(key).is_some() || key.contains(WEEK_SEPARATOR);
        let plan_id = |id| if id == "course" { self.course_id() } else { Some(id) };
        let none = Document::default();

        match split_key(key) {
            ("mine", "") => MY_NAME.dated(CURRENT, &url_decode(text), at),
            ("mine", question) => MY_ANSWERS.dated(question, &url_decode(text), at),
            // This only said whether the leader's buttons were unfolded.
            ("leads", _) => Some(none),
            ("wrote", _) if text != "true" => Some(none),
            ("wrote" | "shared", id) if plan_id(id).is_none() => Some(none),
            ("wrote", id) => LEADS.dated(plan_id(id)?, &true, at),
            ("shared", id) if text.is_empty() => Some(SHARED.remove(&none, plan_id(id)?, at)),
            ("shared", id) => SHARED.dated(plan_id(id)?, &text.parse().ok()?, at),

            (meeting, _) if !is_meeting(meeting) => None,
            (day, "") if text.is_empty() => Some(PLANS.remove(&none, day, at)),
            (day, "") => {
                let link = format!("{MEETING_PREFIX}{text}");
                PLANS.dated(day, &SavedPlan { link, ..SavedPlan::default() }, at)
            }
            (meeting, rest) => match split_key(rest) {
                (_, "") => self.response(key, text, at),
                (participant, _) => self.group.get(&child_key(meeting, participant)).map(|_| none),
            },
        }
    }

    /// Converts a profile, as in `Ada/replication,lesson:raft`, with the entries under its key.
    fn response(&self, key: &str, profile: &str, mut at: u64) -> Option<Document> {
        let mut fields = profile.split('/');
        let name = url_decode(fields.next()?);
        let done = fields.next().unwrap_or_default().split(',').filter_map(parse_assignment);
        let mut participant = Participant { name, done: done.collect(), ..Participant::default() };

        for (item, (item_at, text)) in children(&self.group, key) {
            at = at.max(*item_at);
            if let Some(challenge) = item.strip_prefix("design/") {
                participant.designs.insert(challenge.to_owned(), text.clone());
            } else {
                // The grade's digit, or 0, comes before the text.
                let (digit, words) = text.split_at_checked(1).unwrap_or_default();
                let answer =
                    QuestionResponse { grade: parse_grade(digit), text: url_decode(words) };
                participant.answers.insert(item.to_owned(), answer);
            }
        }
        RESPONSES.dated(key, &participant, at)
    }

    /// A problem had one attempt, which began when the entry with its settings was written.
    fn latest_attempt(&self, problem: &str) -> Option<AttemptId> {
        let (started_at, _) = self.interviews.get(problem)?;
        Some(AttemptId { problem: problem.to_owned(), started_at: *started_at })
    }

    fn interview_entry(&self, key: &str, text: &str, at: u64) -> Option<Document> {
        if let Some(attempt) = self.latest_attempt(key).filter(|_| !key.contains('/')) {
            let (level, minutes) = text.split_once(' ')?;
            let settings = Settings { level: level.to_owned(), minutes: minutes.parse().ok()? };
            let started = ATTEMPTS.dated(&attempt.to_string(), &settings, at)?;
            return Some(started.merged(&self.implied_fields(&attempt)));
        }

        let (attempt, field) = AttemptId::parse(key)?;
        let id = attempt.to_string();
        match field? {
            "phase" => PHASES.dated(&id, &text.parse().unwrap_or(0), at),
            "clock" => CLOCKS.dated(&id, &text.parse().unwrap_or(0), at),
            "away" => ABSENCES.dated(&id, &text.parse().unwrap_or(0), at),
            "paused" | "answered" | "finished" | "graded" => {
                FLAGS.dated(key, &!text.is_empty(), at)
            }
            "asked" | "submitted" | "challenged" | "follow-ups" | "covered" => {
                LISTS.dated(key, &split(text, ' '), at)
            }
            "recorded" => {
                RECORDED.dated(&id, &text.split(' ').filter_map(parse_recorded).collect(), at)
            }
            // The earliest debriefs listed only the cards that they recorded as missed.
            "flashcards" => {
                let missed = |card: &str| {
                    let (_, answers) = self.cards.get(card)?;
                    let Answer { at, grade } =
                        answers.iter().rfind(|answer| answer.at <= at / 1_000 + 1)?;
                    Some(Recorded { card: card.to_owned(), grade, points: Points::default(), at })
                };
                RECORDED.dated(&id, &text.split(' ').filter_map(missed).collect(), 0)
            }
            _ => NOTES.dated(key, &text.to_owned(), at),
        }
    }

    /// Returns the fields that the earliest interviews lacked, from those that they had. These have
    /// timestamp 0, so a saved one wins.
    fn implied_fields(&self, attempt: &AttemptId) -> Document {
        let id = attempt.to_string();
        let has = |field| {
            self.interviews.get(&child_key(&id, field)).is_some_and(|(_, text)| !text.is_empty())
        };
        let flag = |name, source| has(source).then(|| FLAGS.dated(&child_key(&id, name), &true, 0));

        let fields = children(&self.interviews, &id).map(|(field, _)| field);
        let answered = fields.filter_map(|field| field.strip_prefix("follow-up-"));
        let answered: Vec<_> = answered.map(str::to_owned).collect();
        let follow_ups = (!answered.is_empty())
            .then(|| LISTS.dated(&child_key(&id, "follow-ups"), &answered, 0));

        let implied = [flag("answered", "asked"), flag("graded", "flashcards"), follow_ups];
        implied.into_iter().flatten().flatten().collect()
    }
}

fn parse<T: DeserializeOwned>(entry: &Entry<'_>) -> Option<T> {
    serde_json::from_str(entry.value.get()).ok()
}

/// Converts an entry whose value keeps its type.
fn convert<T: Value>(table: &Table<T>, id: &str, entry: &Entry<'_>) -> Option<Document> {
    table.dated(id, &parse(entry)?, entry.at)
}

/// Keeps an entry for [`Reader::finish`], and returns that it has no record yet.
fn hold<T>(map: &mut Map<T>, key: &str, entry: &Entry<'_>, value: T) -> Option<Document> {
    map.insert(key.to_owned(), (entry.at, value));
    Some(Document::default())
}

fn unknown(map: &str, key: &str, text: &str, at: u64) -> Option<Document> {
    UNKNOWN.dated(&child_key(map, key), &text.to_owned(), at)
}

/// Iterates over the entries whose keys are `<parent>/<child>`, by `child`.
fn children<'a>(
    map: &'a Map<String>,
    parent: &str,
) -> impl Iterator<Item = (&'a str, &'a (u64, String))> + use<'a> {
    let prefix = child_key(parent, "");
    let from_prefix = map.range(prefix.clone()..);
    from_prefix.map_while(move |(key, entry)| Some((key.strip_prefix(&prefix)?, entry)))
}

fn split(list: &str, separator: char) -> Vec<String> {
    list.split(separator).filter(|item| !item.is_empty()).map(str::to_owned).collect()
}

fn parse_grade(digit: &str) -> Option<Grade> {
    match digit {
        "1" => Some(Grade::Missed),
        "2" => Some(Grade::Hard),
        "3" => Some(Grade::Known),
        _ => None,
    }
}

/// Parses `1795000000:3,1795086400:1`. The digit 0 undoes an answer.
fn parse_answers(text: &str) -> Option<Answers> {
    text.split(',').try_fold(Answers::default(), |all, answer| {
        let (at, digit) = answer.split_once(':')?;
        let at = at.parse().ok().filter(|at| *at <= crate::MAX_TIMESTAMP / 1_000)?;
        Some(all.merged(&match digit {
            "0" => Answers::undoing(at),
            _ => Answers::new([Answer { at, grade: parse_grade(digit)? }]),
        }))
    })
}

/// Parses `CARD:GRADE:COVERED/TOTAL@TIME`.
fn parse_recorded(text: &str) -> Option<Recorded> {
    let (result, at) = text.split_once('@')?;
    let mut fields = result.split(':');
    let (card, grade) = (fields.next()?.to_owned(), parse_grade(fields.next()?)?);
    let (covered, total) = fields.next()?.split_once('/')?;
    let points = Points { covered: covered.parse().ok()?, total: total.parse().ok()? };
    Some(Recorded { card, grade, points, at: at.parse().ok()? })
}
