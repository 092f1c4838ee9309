//! Worked designs (`worked-designs/*.md`). `docs/worked-designs.md` describes the format.
//!
//! The front matter holds the interview as data. It's rendered as the sections before and after the
//! text, so every worked design has the same structure.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::RangeInclusive,
};

use super::questions::{check_concept, parse_follow_up};
use crate::compile::figures::architecture;
use crate::compile::index::context::BuildContext;
use crate::compile::index::front_matter;
use crate::compile::index::record::ChapterRecord;
use crate::compile::input::source_text::{Location, SourceFile, SourceText};
use crate::compile::input::suggest::hint;
use crate::compile::input::toml_table::{TomlDocument, TomlTable};
use crate::compile::markup::html::is_kebab_case;
use crate::compile::render::figure;
use crate::compile::render::writer::Writer;
use crate::{
    Estimate, FollowUp, Heading, Interview, Level, Markup, Measure, Page, PageCard, Prerequisite,
    RubricPoint, ScriptQuestion, Segment, word_count,
};
use hb_diagram::{Detail, Fit};
use hb_route::Route;

/// The IDs of the text's sections, in order. There are two or three deep dives.
const SECTIONS: [&str; 7] = [
    "whiteboard",
    "requirements",
    "estimates",
    "api",
    "high-level-design",
    DEEP_DIVE,
    "in-practice",
];
/// What the ID of a deep dive starts with.
const DEEP_DIVE: &str = "deep-dive-";

/// How many deep dives a design can have.
const DEEP_DIVE_COUNT: RangeInclusive<usize> = 2..=3;

/// The values that a worked design's `order` can have.
const ORDERS: RangeInclusive<i64> = 1..=999;

/// The fewest questions that each of the interview's lists can have.
const MIN_QUESTIONS: usize = 3;

/// The fewest key estimates that a design can have.
const MIN_ESTIMATES: usize = 2;

/// The key and the name of each level, in the order of [`Interview::levels`].
const LEVELS: [(&str, &str); 3] = [("mid", "Mid-level"), ("senior", "Senior"), ("staff", "Staff")];

/// A worked design.
#[derive(Clone, Debug, PartialEq)]
pub struct WorkedDesign {
    /// Its page. The prerenderer fills in the text from `segments`.
    pub page: Page,
    /// Its position in the list.
    pub order: i64,
    /// The problem's short name, such as “File sync.”
    pub name: String,
    /// Well-known products of this kind.
    pub products: Vec<String>,
    /// Other names that people search for.
    pub aliases: Vec<String>,
    /// How hard it is in an interview.
    pub difficulty: Difficulty,
    /// The ID of the challenge in which to build it.
    pub challenge: Option<String>,
    /// The chapters that it relies on.
    pub prerequisites: Vec<Prerequisite>,
    /// The complete design's shapes and names, as SVG.
    pub thumbnail: String,
    /// The number of words, including those of the interview.
    pub words: usize,
    /// The estimated reading time, in minutes.
    pub minutes: u16,
    /// What an interviewer says and looks for.
    pub interview: Interview,
    /// The concept that each of the interviewer's questions tests, if a chapter teaches one. The
    /// keys are the questions' IDs, and [`RubricPoint::CHANGE`].
    pub question_concepts: BTreeMap<String, String>,
    /// The text segments and figures, in order.
    pub segments: Vec<Segment>,
    /// The text of its simulations file, if it has one.
    pub simulations: Option<String>,
}

/// How hard a problem is in an interview.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difficulty {
    /// One main idea.
    Easy,
    /// A few ideas that interact.
    Medium,
    /// Correctness depends on details.
    Hard,
}

impl Difficulty {
    const ALL: [Self; 3] = [Self::Easy, Self::Medium, Self::Hard];

    /// Returns its name in a content file.
    const fn key(self) -> &'static str {
        match self {
            Self::Easy => "easy",
            Self::Medium => "medium",
            Self::Hard => "hard",
        }
    }

    /// Returns its capitalized name.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Easy => "Easy",
            Self::Medium => "Medium",
            Self::Hard => "Hard",
        }
    }
}

impl WorkedDesign {
    /// The anchor of the section with the complete diagram.
    pub const COMPLETE_DESIGN_ID: &str = "complete-design";

    /// Returns the text under a heading as block markup, up to the next heading and without running
    /// figures.
    pub fn section(&self, id: &str) -> Markup {
        let texts = self.segments.iter().filter_map(|segment| match segment {
            Segment::Html(Markup(Some(html))) => {
                Some((segment.starts_with_heading(), html.as_str()))
            }
            _ => None,
        });

        let anchor = format!(" id=\"{id}\"");
        let has_anchor =
            |html: &str| html.lines().next().is_some_and(|line| line.contains(&anchor));
        let mut texts = texts.skip_while(|&(is_heading, html)| !(is_heading && has_anchor(html)));

        // The first line is the heading itself.
        let Some((_, first)) = texts.next().and_then(|(_, html)| html.split_once('\n')) else {
            return Markup(None);
        };
        let rest = texts.take_while(|(is_heading, _)| !is_heading).map(|(_, html)| html);
        Markup(Some([first].into_iter().chain(rest).collect()))
    }

    /// Returns its URL, relative to the site root.
    pub fn url(&self) -> String {
        Route::WorkedDesign(&self.page.card.slug).url()
    }
}

/// Renders a worked design, or returns only its record if a part of it is missing.
pub(crate) fn render<'a>(
    ctx: &'a BuildContext<'a>,
    slug: &'a str,
    file: &'a SourceFile,
    simulations: Option<&SourceFile>,
) -> (Option<WorkedDesign>, ChapterRecord<'a>) {
    let mut writer =
        Writer { url: Route::WorkedDesign(slug).url(), ..Writer::new(ctx, slug, Some(Vec::new())) };
    let worked_design = parse(&mut writer, file, simulations);
    writer.record.is_complete = worked_design.is_some();
    (worked_design, writer.record)
}

fn parse<'a>(
    writer: &mut Writer<'a>,
    file: &'a SourceFile,
    simulations: Option<&SourceFile>,
) -> Option<WorkedDesign> {
    let ctx = writer.ctx;
    let source = SourceText::from_file(file);
    let (front, body) = front_matter::split(&source, ctx.diagnostics)?;
    let front = front?;
    let document = TomlDocument::parse(&front, "the front matter", ctx.diagnostics)?;

    let mut table = document.table("the front matter", source.start());
    let metadata = Metadata::read(writer, &mut table);
    let mut question_concepts = BTreeMap::new();
    let (interview, segments) = render_sections(writer, table, &body, &mut question_concepts)?;
    if !segments.iter().any(is_running_figure) {
        let help = "add a `simulation` or a `live` block";
        writer.report(source.start(), "the worked design has no figure that runs", help);
    }

    let card = PageCard {
        slug: writer.slug.to_owned(),
        title: metadata.title?.text().to_owned(),
        description: metadata.description?.text().to_owned(),
        data: String::new(),
    };
    let page = Page {
        card,
        outline: std::mem::take(&mut writer.outline),
        text: Markup(None),
        sources: super::chapter::cited_sources(ctx, &writer.record),
    };

    Some(WorkedDesign {
        page,
        order: metadata.order?,
        name: metadata.name?.text().to_owned(),
        products: metadata.products,
        aliases: metadata.aliases,
        difficulty: parse_difficulty(writer, &metadata.difficulty?)?,
        challenge: metadata.challenge.map(|id| id.text().to_owned()),
        prerequisites: super::chapter::prerequisite_titles(ctx, &metadata.needs),
        thumbnail: thumbnail(writer, &metadata.diagram?)?,
        words: writer.word_count,
        minutes: super::chapter::reading_minutes(writer.word_count),
        interview,
        question_concepts,
        segments,
        simulations: simulations.map(|file| file.text.clone()),
    })
}

/// The front matter other than the interview. A missing required value has been reported.
struct Metadata<'a> {
    title: Option<SourceText<'a>>,
    name: Option<SourceText<'a>>,
    description: Option<SourceText<'a>>,
    difficulty: Option<SourceText<'a>>,
    /// The file name of the figure that shows the complete design.
    diagram: Option<SourceText<'a>>,
    order: Option<i64>,
    products: Vec<String>,
    aliases: Vec<String>,
    /// The slugs of the chapters that the design relies on.
    needs: Vec<SourceText<'a>>,
    challenge: Option<SourceText<'a>>,
}

impl<'a> Metadata<'a> {
    fn read(writer: &Writer<'a>, table: &mut TomlTable<'_, 'a>) -> Self {
        let diagnostics = writer.ctx.diagnostics;
        let metadata = Self {
            title: table.string("title", diagnostics),
            name: table.string("name", diagnostics),
            description: table.string("description", diagnostics),
            difficulty: table.string("difficulty", diagnostics),
            diagram: table.string("diagram", diagnostics),
            order: table.integer("order", ORDERS, diagnostics).map(|(order, _)| order),
            products: to_strings(&table.optional_strings("products", diagnostics)),
            aliases: to_strings(&table.optional_strings("aliases", diagnostics)),
            needs: table.strings("needs", diagnostics),
            challenge: table.optional_string("challenge", diagnostics),
        };

        front_matter::check_description(metadata.description.as_ref(), diagnostics);
        check_references(writer, &metadata.needs, metadata.challenge.as_ref());
        metadata
    }
}

fn to_strings(texts: &[SourceText<'_>]) -> Vec<String> {
    texts.iter().map(|text| text.text().to_owned()).collect()
}

/// Reads the interview from the rest of the front matter, and renders its sections around `body`.
///
/// Sources are numbered as they are cited, so everything is rendered in the page's order.
fn render_sections<'a>(
    writer: &mut Writer<'a>,
    mut table: TomlTable<'_, 'a>,
    body: &SourceText<'a>,
    concepts: &mut BTreeMap<String, String>,
) -> Option<(Interview, Vec<Segment>)> {
    let diagnostics = writer.ctx.diagnostics;
    let start = table.location();

    let prompt = writer.inline_or_empty(table.string("prompt", diagnostics));
    let clarifications = script_questions(writer, &mut table, "clarify", &mut Ids::default(), None);
    let opening = opening_html(&prompt, &clarifications);
    let mut segments =
        vec![section(writer, start, "prompt", "The prompt, and what to ask", &opening)];

    segments.extend(writer.chapter(body));
    check_sections(writer, start);
    check_deep_dives(writer, &segments);

    // The rubric can refer to the follow-ups, which aren't in the outline yet.
    let follow_ups_heading = Heading::section("follow-ups".into(), "Likely follow-ups".into());
    let mut headings = writer.outline.clone();
    headings.push(follow_ups_heading.clone());
    let mut point_ids = Ids::default();
    let mut references = Vec::new();
    let levels = LEVELS.map(|(key, _)| {
        rubric_points(writer, &mut table, key, &headings, &mut point_ids, &mut references)
    });
    let level_starts = levels.each_ref().map(|(start, _)| *start);
    let levels = levels.map(|(_, points)| points);
    let cards = level_cards(&levels);
    segments.push(section(writer, start, "levels", "What each level covers", &cards));

    let mut question_ids = Ids::default();
    let follow_ups =
        script_questions(writer, &mut table, "follow_up", &mut question_ids, Some(concepts));
    let change = table.table("change", diagnostics).and_then(|mut table| {
        concepts.extend(read_concept(writer, &mut table, RubricPoint::CHANGE));
        parse_follow_up(writer, table)
    });

    // Only a mock interview has these, so they add nothing to the reading time.
    let words = writer.word_count;
    let design_questions =
        script_questions(writer, &mut table, "design_question", &mut question_ids, Some(concepts));
    let estimates = estimates(writer, &mut table);
    writer.word_count = words;
    table.finish(diagnostics);
    check_question_references(writer, &references, &question_ids);

    let Some(change) = change else {
        let help = "add `[change]` with `ask` and `answer`";
        writer.report(start, "the interviewer has no requirement to change", help);
        return None;
    };
    let closing = closing_html(&follow_ups, &change);
    let Heading { id, text, .. } = &follow_ups_heading;
    segments.push(section(writer, start, id, text, &closing));

    let interview = Interview {
        prompt,
        clarifications,
        estimates,
        levels,
        design_questions,
        follow_ups,
        change,
    };
    check_levels_come_up(writer, &interview, level_starts);
    Some((interview, segments))
}

/// Reports the lowest level that an interview with time for only one question can't assess.
/// `starts` has the location of each level's points.
fn check_levels_come_up<'a>(writer: &Writer<'a>, interview: &Interview, starts: [Location<'a>; 3]) {
    // A level without points, and a link to no question, have been reported.
    let is_known = |id: &String| {
        id == RubricPoint::CHANGE || interview.questions().any(|question| question.id == *id)
    };
    let mut links = interview.levels.iter().flatten().filter_map(|point| point.raised_by.as_ref());
    if interview.levels.iter().any(Vec::is_empty) || !links.all(is_known) {
        return;
    }

    let mut levels = Level::ALL.into_iter().zip(LEVELS).zip(starts);
    let unreachable = levels.find(|((level, _), _)| interview.opening_question(*level).is_none());
    if let Some(((_, (key, _)), start)) = unreachable {
        let message = format!("a mock interview with one question can't reach the `{key}` level");
        let help = "use `raised_by`, so that a point of this level and of each lower one has come \
                    up after one question";
        writer.report(start, message, help);
    }
}

fn is_running_figure(segment: &Segment) -> bool {
    matches!(segment, Segment::Live(_) | Segment::Simulation(_))
}

/// Checks that the prerequisite chapters and the challenge exist.
fn check_references<'a>(
    writer: &Writer<'a>,
    needs: &[SourceText<'a>],
    challenge: Option<&SourceText<'a>>,
) {
    let chapters: Vec<&str> = writer.ctx.chapters.keys().copied().collect();
    for need in needs.iter().filter(|need| !chapters.contains(&need.text())) {
        let message = format!("unknown chapter `{}`", need.text());
        writer.report(need.start(), message, hint("chapters", need.text(), &chapters));
    }

    if let Some(id) = challenge {
        writer.check_challenge(id.text(), id);
    }
}

/// Checks that the text has the standard sections, in order, and the complete design.
fn check_sections<'a>(writer: &Writer<'a>, start: Location<'a>) {
    // The first heading is the prompt's, which isn't part of the text.
    let sections = writer.outline.iter().skip(1).filter(|heading| heading.is_section());
    let mut ids: Vec<&str> = sections
        .map(|heading| heading.id.as_str())
        .map(|id| if id.starts_with(DEEP_DIVE) { DEEP_DIVE } else { id })
        .collect();
    let deep_dives = ids.iter().filter(|&&id| id == DEEP_DIVE).count();
    ids.dedup();

    if ids != SECTIONS || !DEEP_DIVE_COUNT.contains(&deep_dives) {
        let help = "give the `##` headings these IDs: whiteboard, requirements, estimates, api, \
                    high-level-design, two or three that start with deep-dive-, and in-practice";
        writer.report(start, "the worked design doesn't have the standard sections", help);
    }

    if !writer.record.anchors.contains_key(WorkedDesign::COMPLETE_DESIGN_ID) {
        let help = "end the high-level design with `### The complete design {#complete-design}`";
        writer.report(start, "the worked design has no complete design", help);
    }
}

/// Reports each deep dive that has no figure, at its heading.
fn check_deep_dives(writer: &Writer<'_>, segments: &[Segment]) {
    let starts_section = |segment: &Segment| match segment {
        Segment::Html(text) => text.as_str().starts_with("<h2"),
        _ => false,
    };
    let has_figure = |segment: &Segment| match segment {
        Segment::Html(text) => text.as_str().contains(figure::START_TAG),
        _ => is_running_figure(segment),
    };

    let sections = segments.chunk_by(|_, next| !starts_section(next));
    let headings = writer.outline.iter().filter(|heading| heading.is_section());
    for (heading, section) in headings.zip(sections) {
        if heading.id.starts_with(DEEP_DIVE)
            && !section.iter().any(has_figure)
            && let Some(&location) = writer.record.anchors.get(&heading.id)
        {
            let help = "add a sequence diagram, another image, or a `live` or `simulation` block";
            writer.report(location, "the deep dive has no figure", help);
        }
    }
}

fn parse_difficulty<'a>(writer: &Writer<'a>, name: &SourceText<'a>) -> Option<Difficulty> {
    let found = Difficulty::ALL.into_iter().find(|known| known.key() == name.text());
    if found.is_none() {
        let message = format!("unknown difficulty `{}`", name.text());
        writer.report(name.start(), message, "use `easy`, `medium`, or `hard`");
    }
    found
}

/// Draws the complete design for a card, and checks that its full diagram fits the page.
fn thumbnail<'a>(writer: &Writer<'a>, name: &SourceText<'a>) -> Option<String> {
    let is_shown = writer.record.figures.contains(name.text());
    let Some(diagram) = writer.ctx.diagrams.get(name.text()).filter(|_| is_shown) else {
        let message =
            format!("`{}` isn't an architecture diagram in this worked design", name.text());
        writer.report(name.start(), message, "name the TOML figure that shows the complete design");
        return None;
    };

    if Fit::of(std::slice::from_ref(diagram), Detail::Plain).is_none() {
        let help = "shorten its labels, or remove a component from its longest path";
        writer.report(name.start(), "the diagram is wider than the page", help);
    }
    Some(architecture::thumbnail(diagram))
}

/// The IDs that a list has used so far.
#[derive(Default)]
struct Ids(BTreeSet<String>);

impl Ids {
    /// Reads an entry's `id`, and reports one that is missing, invalid, or already used.
    fn read<'a>(&mut self, writer: &Writer<'a>, table: &mut TomlTable<'_, 'a>) -> Option<String> {
        let source = table.string("id", writer.ctx.diagnostics)?;
        let id = source.text();

        if !is_kebab_case(id) {
            let help = "use lowercase letters, digits, and single hyphens: `hot-key`";
            writer.report(source.start(), format!("`{id}` is not a valid ID"), help);
        }

        let is_new = self.0.insert(id.to_owned());
        if !is_new {
            let help = "give the newer entry an ID that has never been used";
            writer.report(source.start(), format!("ID `{id}` is used twice"), help);
        }
        Some(id.to_owned())
    }
}

/// Checks that each rubric point's `raised_by` names a question.
fn check_question_references<'a>(writer: &Writer<'a>, references: &[SourceText<'a>], ids: &Ids) {
    let known: Vec<_> = ids.0.iter().map(String::as_str).chain([RubricPoint::CHANGE]).collect();
    for id in references.iter().filter(|id| !known.contains(&id.text())) {
        let message = format!("unknown question `{}`", id.text());
        writer.report(id.start(), message, hint("questions", id.text(), &known));
    }
}

/// Reads a question's optional `concept`, and returns it after the question's ID.
fn read_concept<'a>(
    writer: &Writer<'a>,
    table: &mut TomlTable<'_, 'a>,
    question: &str,
) -> Option<(String, String)> {
    let concept = table.optional_string("concept", writer.ctx.diagnostics)?;
    check_concept(writer, &concept);
    Some((question.to_owned(), concept.text().to_owned()))
}

/// Reads a list of at least three questions that each have an ID. They can name a concept only if
/// there is a map of `concepts` to add it to.
fn script_questions<'a>(
    writer: &mut Writer<'a>,
    table: &mut TomlTable<'_, 'a>,
    key: &'static str,
    ids: &mut Ids,
    mut concepts: Option<&mut BTreeMap<String, String>>,
) -> Vec<ScriptQuestion> {
    let tables = table.tables(key, writer.ctx.diagnostics);
    if tables.len() < MIN_QUESTIONS {
        let help = format!("write at least three, each under `[[{key}]]`");
        writer.report(table.location(), format!("there are too few `{key}` questions"), help);
    }

    let parse = |mut table: TomlTable<'_, 'a>| {
        let id = ids.read(writer, &mut table);
        if let Some(concepts) = &mut concepts {
            concepts.extend(read_concept(writer, &mut table, id.as_deref().unwrap_or_default()));
        }

        let exchange = parse_follow_up(writer, table)?;
        Some(ScriptQuestion { id: id?, exchange })
    };
    tables.into_iter().filter_map(parse).collect()
}

/// Reads the key estimates.
fn estimates<'a>(writer: &mut Writer<'a>, table: &mut TomlTable<'_, 'a>) -> Vec<Estimate> {
    let diagnostics = writer.ctx.diagnostics;
    let tables = table.tables("estimate", diagnostics);
    if tables.len() < MIN_ESTIMATES {
        let help = "write at least two, each under `[[estimate]]` \
                    with `id`, `ask`, `value`, `measure`, and `working`";
        writer.report(table.location(), "there are too few key estimates", help);
    }

    let mut ids = Ids::default();
    let parse = |mut table: TomlTable<'_, 'a>| {
        let id = ids.read(writer, &mut table);
        let [ask, measure, working] =
            ["ask", "measure", "working"].map(|key| table.string(key, diagnostics));
        let value = table.positive_number("value", diagnostics);
        table.finish(diagnostics);

        Some(Estimate {
            measure: parse_measure(writer, &measure?)?,
            prompt: writer.inline(&ask?),
            working: writer.inline(&working?),
            value: value?,
            id: id?,
        })
    };
    tables.into_iter().filter_map(parse).collect()
}

fn parse_measure<'a>(writer: &Writer<'a>, name: &SourceText<'a>) -> Option<Measure> {
    let found = Measure::NAMED.into_iter().find(|(known, _)| *known == name.text());
    if found.is_none() {
        let message = format!("unknown measure `{}`", name.text());
        writer.report(name.start(), message, "use `rate`, `size`, `bandwidth`, or `count`");
    }
    found.map(|(_, measure)| measure)
}

/// Reads a level's points, each of which names one of `headings`. Adds the questions that they
/// name to `references`. Also returns the location of the first point.
fn rubric_points<'a>(
    writer: &mut Writer<'a>,
    table: &mut TomlTable<'_, 'a>,
    key: &'static str,
    headings: &[Heading],
    ids: &mut Ids,
    references: &mut Vec<SourceText<'a>>,
) -> (Location<'a>, Vec<RubricPoint>) {
    let diagnostics = writer.ctx.diagnostics;
    let tables = table.tables(key, diagnostics);
    if tables.is_empty() {
        let help = format!("add `{key} = [{{ id = …, point = …, see = … }}]`");
        writer.report(table.location(), format!("the rubric has no `{key}` points"), help);
    }
    let start = tables.first().map_or(table.location(), TomlTable::location);

    let parse = |mut table: TomlTable<'_, 'a>| {
        let id = ids.read(writer, &mut table);
        let [point, see] = ["point", "see"].map(|key| table.string(key, diagnostics));
        let question = table.optional_string("raised_by", diagnostics);
        table.finish(diagnostics);

        let raised_by = question.as_ref().map(|id| id.text().to_owned());
        references.extend(question);

        let text = writer.inline(&point?);
        let see = see?;
        let section = headings.iter().find(|heading| heading.id == see.text()).cloned();
        if section.is_none() {
            let known: Vec<_> = headings.iter().map(|heading| heading.id.as_str()).collect();
            let message = format!("unknown section `{}`", see.text());
            writer.report(see.start(), message, hint("sections", see.text(), &known));
        }
        Some(RubricPoint { id: id?, text, section: section?, raised_by })
    };
    (start, tables.into_iter().filter_map(parse).collect())
}

/// Renders a generated section, and adds it to the anchors, the outline, and the word count.
fn section<'a>(
    writer: &mut Writer<'a>,
    location: Location<'a>,
    id: &str,
    title: &str,
    body: &str,
) -> Segment {
    writer.add_anchor(id, location);
    writer.outline.push(Heading::section(id.to_owned(), title.to_owned()));
    writer.word_count += word_count(body);

    let url = &writer.url;
    Segment::Html(Markup(Some(format!(
        "<h2 id=\"{id}\"><a class=\"anchor\" href=\"{url}#{id}\">{title}</a></h2>\n{body}"
    ))))
}

/// Renders the interviewer's prompt, followed by the clarifying questions and their answers.
fn opening_html(prompt: &Markup, clarifications: &[ScriptQuestion]) -> String {
    let entry = |question: &ScriptQuestion| {
        let FollowUp { prompt, answer } = &question.exchange;
        format!("<dt>{}</dt>\n<dd>{}</dd>\n", prompt.as_str(), answer.as_str())
    };
    let entries: String = clarifications.iter().map(entry).collect();

    let prompt = prompt.as_str();
    format!(
        "<blockquote class=\"interview-prompt\"><p>{prompt}</p></blockquote>\n\
         <dl class=\"interview-dialog\">{entries}</dl>\n"
    )
}

/// Renders the follow-up questions, and then the change of requirements.
fn closing_html(follow_ups: &[ScriptQuestion], change: &FollowUp) -> String {
    let exchanges = follow_ups.iter().map(|question| &question.exchange);
    let questions: String = exchanges.chain([change]).map(folded).collect();
    format!("<p>Answer out loud, then expand to check.</p>\n{questions}")
}

/// Renders a question whose answer is hidden until the reader expands it.
fn folded(exchange: &FollowUp) -> String {
    let prompt = exchange.prompt.as_str();
    let answer = exchange.answer.as_str();
    format!(
        "<details class=\"question\"><summary><div>{prompt}</div></summary>\n\
         <p>{answer}</p></details>\n"
    )
}

/// Renders the rubric as a card for each level.
fn level_cards(levels: &[Vec<RubricPoint>; 3]) -> String {
    let cards = LEVELS.iter().zip(levels).map(|((_, name), points)| {
        let points: String =
            points.iter().map(|point| format!("<li>{}</li>\n", point.text.as_str())).collect();
        format!("<div><p class=\"block-title\">{name}</p>\n<ul>{points}</ul></div>")
    });
    let cards: String = cards.collect();

    format!(
        "<p>Each level also covers what the one before it does.</p>\n\
         <div class=\"interview-levels\">{cards}</div>\n"
    )
}
