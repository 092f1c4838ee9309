//! Parses the files in `content/courses/`. `docs/courses.md` describes the format.

use std::collections::BTreeMap;

use crate::compile::index::context::BuildContext;
use crate::compile::index::record::ChapterRecord;
use crate::compile::input::source_text::{Location, SourceFile, SourceText};
use crate::compile::input::suggest::hint;
use crate::compile::input::toml_table::{TomlDocument, TomlTable};
use crate::compile::markup::html::is_kebab_case;
use crate::compile::render::run;
use crate::compile::render::writer::Writer;
use crate::{
    Chapter, Course, ITEM_MINUTES, ItemKind, LiveScene, Markup, Poll, Round, Script, Week, WeekItem,
};
use hb_route::{Activity, ActivityKind, Route};

/// The kinds of agenda item and their names in TOML.
const ITEM_KINDS: [(&str, ItemKind); 3] = [
    ("demo", ItemKind::Demo),
    ("discussion", ItemKind::Discussion),
    ("exercise", ItemKind::GroupExercise),
];

/// What a course can assign, besides what the [`BuildContext`] lists.
#[derive(Debug)]
pub(crate) struct Assignable<'b> {
    pub(crate) chapters: &'b [Chapter],
    /// The slugs of the lessons.
    pub(crate) lessons: Vec<&'b str>,
}

/// Parses a course. The record has its links, for the whole-book checks.
pub(crate) fn parse<'a>(
    ctx: &'a BuildContext<'a>,
    id: &str,
    file: &'a SourceFile,
    assignable: &Assignable<'_>,
) -> (Option<Course>, ChapterRecord<'a>) {
    // A course's text is shown on the study group page.
    let mut writer = Writer::new(ctx, "group", Some(Vec::new()));
    writer.url = Route::Group.url();

    let mut parser = Parser { writer, assignable };
    let course = parser.course(id, file);
    (course, parser.writer.record)
}

/// The IDs that a list has used so far, and where.
type UsedIds<'a> = BTreeMap<String, Location<'a>>;

/// The state for parsing one course.
struct Parser<'a, 'b> {
    writer: Writer<'a>,
    assignable: &'b Assignable<'b>,
}

impl<'a> Parser<'a, '_> {
    fn course(&mut self, id: &str, file: &'a SourceFile) -> Option<Course> {
        let diagnostics = self.writer.ctx.diagnostics;
        let text = SourceText::from_file(file);
        let document = TomlDocument::parse(&text, "the course", diagnostics)?;

        let mut table = document.table("the course", text.start());
        let title = table.string("title", diagnostics);
        let short_title = table.optional_string("short_title", diagnostics);
        let description = table.string("description", diagnostics);
        let weeks = table.tables("week", diagnostics);
        table.finish(diagnostics);
        if weeks.is_empty() {
            diagnostics.report(text.start(), "the course has no weeks", "add a `[[week]]`");
        }

        let mut ids = UsedIds::new();
        let weeks = weeks.into_iter().filter_map(|week| self.week(week, &mut ids)).collect();
        let title = title?.text().to_owned();
        Some(Course {
            id: id.to_owned(),
            short_title: short_title.map_or_else(|| title.clone(), |short| short.text().to_owned()),
            title,
            description: description?.text().to_owned(),
            weeks,
        })
    }

    fn week(&mut self, mut table: TomlTable<'_, 'a>, week_ids: &mut UsedIds<'a>) -> Option<Week> {
        let diagnostics = self.writer.ctx.diagnostics;
        let id = self.id(&mut table, week_ids);
        let title = table.string("title", diagnostics);
        let about = table.string("about", diagnostics);
        let reading = table.optional_string("reading", diagnostics);
        let picture = table.optional_string("picture", diagnostics);
        let picture = picture.and_then(|name| self.figure(&name));
        let notes = self.writer.block_or_empty(table.string("notes", diagnostics));
        let prepare = self.preparation(table.tables("prepare", diagnostics));

        let needs = table.optional_string("needs", diagnostics);
        let install = table.optional_string("install", diagnostics);
        if needs.is_some() != install.is_some() {
            let help = "name the software in `needs`, and say how to get it in `install`";
            diagnostics.report(table.location(), "`needs` and `install` go together", help);
        }

        let items = table.tables("item", diagnostics);
        if items.is_empty() {
            diagnostics.report(table.location(), "the week has no agenda", "add a `[[week.item]]`");
        }
        table.finish(diagnostics);

        let mut ids = UsedIds::new();
        let items = items.into_iter().filter_map(|item| self.item(item, &mut ids)).collect();
        Some(Week {
            id: id?,
            title: title?.text().to_owned(),
            about: about?.text().to_owned(),
            reading: reading.map(|reading| reading.text().to_owned()).unwrap_or_default(),
            picture,
            prepare,
            needs: needs.map(|needs| needs.text().to_owned()),
            install: install.map(|install| self.writer.block(&install)),
            notes,
            items,
        })
    }

    /// Returns the drawing of a file in `content/figures/`.
    fn figure(&self, name: &SourceText<'a>) -> Option<Markup> {
        let figures = &self.writer.ctx.figures;
        self.find("figure", name, &Vec::from_iter(figures.keys().copied()))?;
        Some(Markup(figures.get(name.text()).cloned()))
    }

    fn item(
        &mut self,
        mut table: TomlTable<'_, 'a>,
        item_ids: &mut UsedIds<'a>,
    ) -> Option<WeekItem> {
        let diagnostics = self.writer.ctx.diagnostics;
        let id = self.id(&mut table, item_ids);
        let kind = table.string("kind", diagnostics).and_then(|name| self.item_kind(&name));
        let title = table.string("title", diagnostics);
        let range = i64::from(*ITEM_MINUTES.start())..=i64::from(*ITEM_MINUTES.end());
        let minutes = table.integer("minutes", range, diagnostics).map(|(minutes, _)| minutes);

        let mut script = Script {
            ask: self.writer.block_or_empty(table.string("ask", diagnostics)),
            poll: self.poll(&mut table),
            answer: self.writer.block_or_empty(table.string("answer", diagnostics)),
            notes: self.writer.block_or_empty(table.string("notes", diagnostics)),
            ..Script::default()
        };
        // The other keys depend on the kind, so without one they can't be checked.
        let kind = kind?;
        if kind == ItemKind::Demo {
            let controls = table.optional_strings("controls", diagnostics);
            let mut scene = |key| self.scene(&table.string(key, diagnostics)?, &controls);
            script.scene = scene("run");
            script.answer_scene = scene("answer_run");

            let changes = table.tables("changes", diagnostics).into_iter();
            script.changes = changes.map(|change| self.change(change, &controls)).collect();
        }
        table.finish(diagnostics);

        Some(WeekItem {
            id: id?,
            kind,
            title: title?.text().to_owned(),
            minutes: u16::try_from(minutes?).ok()?,
            script,
        })
    }

    /// Parses an entry of a demo's `changes`.
    fn change(&mut self, mut table: TomlTable<'_, 'a>, controls: &[SourceText<'a>]) -> Round {
        let diagnostics = self.writer.ctx.diagnostics;
        let mut round = Round {
            ask: table.optional_string("ask", diagnostics).map(|ask| self.writer.block(&ask)),
            answer: self.writer.block_or_empty(table.string("text", diagnostics)),
            notes: self.writer.block_or_empty(table.string("notes", diagnostics)),
            ..Round::default()
        };

        let mut scene = |key| self.scene(&table.string(key, diagnostics)?, controls);
        round.answer_scene = scene("answer_run");
        if round.ask.is_some() {
            round.scene = scene("run");
            round.poll = self.poll(&mut table);
        }
        table.finish(diagnostics);
        round
    }

    /// Parses a question's `choices` and `correct`, if it has them.
    fn poll(&self, table: &mut TomlTable<'_, 'a>) -> Option<Poll> {
        let diagnostics = self.writer.ctx.diagnostics;
        let choices = table.optional_strings("choices", diagnostics);
        let first = choices.first()?;
        let correct = table.string("correct", diagnostics)?;

        let Some(letters) = Poll::LETTERS.get(..choices.len()).filter(|letters| letters.len() > 1)
        else {
            let help = format!("give it 2 to {} choices", Poll::LETTERS.len());
            self.writer.report(first.start(), "the vote has too few or too many choices", help);
            return None;
        };
        Some(Poll {
            correct: self.find("letter", &correct, letters)?,
            choices: choices.iter().map(|choice| choice.text().to_owned()).collect(),
        })
    }

    /// Reads the ID of a week or an agenda item, and reports one that is invalid or in `used`.
    fn id(&self, table: &mut TomlTable<'_, 'a>, used: &mut UsedIds<'a>) -> Option<String> {
        let source = table.string("id", self.writer.ctx.diagnostics)?;
        let id = source.text();

        if !is_kebab_case(id) {
            let help = "use lowercase letters, digits, and single hyphens: `zone-fails`";
            self.writer.report(source.start(), format!("`{id}` is not a valid ID"), help);
        }

        let earlier = used.insert(id.to_owned(), source.start());
        if let Some(first) = earlier {
            let help = format!("rename it; first used at {}", first.file_and_line());
            self.writer.report(source.start(), format!("ID `{id}` is used twice"), help);
        }
        Some(id.to_owned())
    }

    fn item_kind(&self, name: &SourceText<'a>) -> Option<ItemKind> {
        let index = self.find("kind", name, &ITEM_KINDS.map(|(name, _)| name))?;
        ITEM_KINDS.get(index).map(|(_, kind)| *kind)
    }

    /// Validates a run, such as `saga;scenario=late;at=35ms`, and the controls to show with it.
    fn scene(&self, run: &SourceText<'a>, controls: &[SourceText<'a>]) -> Option<LiveScene> {
        let ctx = self.writer.ctx;
        run::resolve_url(ctx, run)?;
        let (lab, settings) = run.text().split_once(';').unwrap_or((run.text(), ""));

        let keys = ctx.catalog.lab(lab)?.keys;
        let parameters: Vec<&str> =
            keys.iter().map(String::as_str).filter(|key| !run::COMMON_KEYS.contains(key)).collect();
        let mut known_controls = Vec::new();
        for control in controls {
            let index = self.find("control", control, &parameters);
            if index.is_some() {
                known_controls.push(control.text().to_owned());
            }
        }

        Some(LiveScene {
            lab: lab.to_owned(),
            run: settings.to_owned(),
            visualization: None,
            controls: known_controls,
        })
    }

    fn preparation(&self, entries: Vec<TomlTable<'_, 'a>>) -> Vec<Activity> {
        let mut assignments = Vec::new();
        for entry in entries {
            let location = entry.location();
            match self.assignment(entry) {
                Some(assignment) if assignments.contains(&assignment) => {
                    self.writer.report(location, "the week already assigns this", "remove it");
                }
                assignment => assignments.extend(assignment),
            }
        }
        assignments
    }

    /// Parses an entry such as `{ lesson = "raft" }`.
    fn assignment(&self, mut entry: TomlTable<'_, 'a>) -> Option<Activity> {
        let diagnostics = self.writer.ctx.diagnostics;
        let location = entry.location();

        // A section has its chapter's key, with an anchor in the value.
        let kinds = ActivityKind::ALL.iter().copied();
        let kinds = kinds.filter(|&kind| kind.is_assignable() && kind != ActivityKind::Section);
        let read_key =
            |kind: ActivityKind| Some((kind, entry.optional_string(kind.name(), diagnostics)?));
        let values: Vec<_> = kinds.clone().filter_map(read_key).collect();
        entry.finish(diagnostics);

        let [(kind, id)] = values.as_slice() else {
            let keys: Vec<_> = kinds.map(|kind| format!("`{}`", kind.name())).collect();
            let help = format!("give it one of {}", keys.join(", "));
            diagnostics.report(location, "the entry must assign exactly one thing", help);
            return None;
        };

        if *kind == ActivityKind::Chapter {
            return self.reading(id);
        }

        let activity = Activity::new(*kind, id.text());
        self.find(&kind.label().to_lowercase(), id, &self.slugs_like(activity.route()))?;
        Some(activity)
    }

    /// Returns the slugs of the book's pages of the same sort as `route`.
    fn slugs_like(&self, route: Route<'_>) -> Vec<&str> {
        let ctx = self.writer.ctx;
        match route {
            Route::Lesson(_) => self.assignable.lessons.clone(),
            Route::WorkedDesign(_) => ctx.worked_designs.iter().copied().collect(),
            Route::DesignChallenge(_) => ctx.design_challenges.clone(),
            Route::CodingExercise(_) => ctx.exercises.clone(),
            Route::Experiment(_) => ctx.experiments.iter().copied().collect(),
            Route::Reference(_) => ctx.pages.iter().copied().collect(),
            // A lab's first lesson has the lab's ID.
            Route::Lab(_) => {
                let lessons = self.assignable.lessons.iter().copied();
                lessons.filter(|slug| ctx.catalog.lab(slug).is_some()).collect()
            }
            Route::Question(_) => {
                let questions =
                    self.assignable.chapters.iter().flat_map(|chapter| &chapter.questions);
                questions.map(|question| question.id.as_str()).collect()
            }
            // On a page without a slug, such as the drill, an activity's ID names a chapter.
            _ => ctx.chapters.keys().copied().collect(),
        }
    }

    /// Parses `replication` or `replication#lag`.
    fn reading(&self, target: &SourceText<'a>) -> Option<Activity> {
        let text = target.text();
        let slug_end = text.find('#').unwrap_or(text.len());

        let chapters = self.assignable.chapters;
        let slugs: Vec<&str> = chapters.iter().map(|chapter| chapter.card.slug.as_str()).collect();
        let index = self.find("chapter", &target.slice(0..slug_end), &slugs)?;
        let chapter = chapters.get(index)?;
        if slug_end == text.len() {
            return Some(Activity::new(ActivityKind::Chapter, text));
        }

        // The reader's progress has only whole sections.
        let sections = chapter.outline.iter().filter(|heading| heading.is_section());
        let anchors: Vec<&str> = sections.map(|heading| heading.id.as_str()).collect();
        let anchor = target.slice(slug_end + 1..text.len());
        self.find("section", &anchor, &anchors)?;
        Some(Activity::section(&chapter.card.slug, anchor.text()))
    }

    /// Returns the index of `name` in `known`, or reports that there is no such `noun`.
    fn find(&self, noun: &str, name: &SourceText<'a>, known: &[&str]) -> Option<usize> {
        let index = known.iter().position(|known| *known == name.text());
        if index.is_none() {
            let help = hint(&format!("{noun}s"), name.text(), known);
            self.writer.report(name.start(), format!("unknown {noun} `{}`", name.text()), help);
        }
        index
    }
}
