//! Renders a chapter for the single-page book, with its collapsed content expanded below it.

use hb_book::Catalog as _;
use hb_book::{
    Chapter, Exercise, LabBlock, LiveFigure, Predict, Question, Quiz, Segment, WorkedDesign,
};
use hb_components::site::run_url::lab_url;
use hb_lab_runtime::render;
use hb_labs::catalog::Labs;
use hb_pages::layout::chapter_url;
use hb_pages::questions::level_label;
use hb_pages::text;

use super::escape;
use super::single_page::{SinglePage, id, link, without_controls};

/// Renders a chapter, with `preamble` above its title.
pub fn html(page: &SinglePage, chapter: &Chapter, preamble: &str) -> String {
    let card = &chapter.card;
    let url = chapter_url(&card.slug);
    let mut renderer =
        SegmentRenderer { number: Some(card.number), slug: &card.slug, url, answers: Vec::new() };
    let text: String = chapter.segments.iter().map(|segment| renderer.segment(segment)).collect();
    let questions: String = chapter.questions.iter().map(question_html).collect();

    let body = format!(
        "{text}<aside class=\"callout callout-insight\">\
         <p class=\"callout-title\">Key takeaway</p><p>{}</p></aside>\
         {}<section class=\"questions\"><h3 id=\"questions\">Interview questions</h3>\
         {questions}</section>\
         <div class=\"notes\">{}</div>",
        chapter.insight.as_str(),
        renderer.answers(),
        chapter.notes.as_str().replace("<h2>", "<h3>").replace("</h2>", "</h3>"),
    );

    format!(
        "<article class=\"book-chapter chapter-text\" id=\"{}\">{preamble}\
         <header class=\"chapter-head\"><p class=\"chapter-number\">Chapter {}</p>\
         <h2>{}</h2><p class=\"lead\">{}</p></header>{}</article>",
        card.slug,
        card.number,
        escape(&card.title),
        escape(&card.question),
        page.rewrite(&card.slug, &body)
    )
}

/// Renders a worked design whose figures have been rendered, with `preamble` above its title.
pub fn worked_design(page: &SinglePage, worked_design: &WorkedDesign, preamble: &str) -> String {
    let card = &worked_design.page.card;
    let mut renderer = SegmentRenderer {
        number: None,
        slug: &card.slug,
        url: worked_design.url(),
        answers: Vec::new(),
    };
    let text: String =
        worked_design.segments.iter().map(|segment| renderer.segment(segment)).collect();

    format!(
        "<article class=\"book-chapter chapter-text\" id=\"{}\">{preamble}\
         <header class=\"chapter-head\"><h2>{}</h2><p class=\"lead\">{}</p></header>{}</article>",
        card.slug,
        escape(&card.title),
        escape(&card.description),
        page.rewrite(&card.slug, &text.replace("<details ", "<details open "))
    )
}

/// Renders a link to a lab, which can't be shown in print.
fn lab_html(block: &LabBlock) -> String {
    let url = lab_url(&block.lab);
    format!(
        "<p id=\"lab-{}\" class=\"print-summary-link\">Lab: \
         <a href=\"{url}\"><span class=\"address\">{url}</span></a></p>",
        block.lab
    )
}

/// Renders segments in order. It numbers the quizzes and predictions, and collects their answers
/// for the end of the chapter.
struct SegmentRenderer<'a> {
    /// The chapter number. A worked design has none.
    number: Option<u8>,
    slug: &'a str,
    /// The URL of the interactive page.
    url: String,
    /// The HTML of each answer.
    answers: Vec<String>,
}

impl SegmentRenderer<'_> {
    fn segment(&mut self, segment: &Segment) -> String {
        match segment {
            Segment::Html(text) => format!("<div class=\"prose\">{}</div>", text.as_str()),
            Segment::Lab(lab) => lab_html(lab),
            Segment::Live(figure) => self.live(figure),
            Segment::Simulation(figure) => format!(
                "<figure class=\"simulation\" id=\"{}\"><figcaption>{}</figcaption>{}</figure>",
                figure.id,
                figure.caption.as_str(),
                without_controls(figure.html.as_str())
            ),
            Segment::Quiz(quiz) => self.quiz(quiz),
            Segment::Predict(predict) => self.predict(predict),
            Segment::Exercise(exercise) => exercise_html(exercise),
        }
    }

    fn live(&self, figure: &LiveFigure) -> String {
        let config = text::figure_config(figure);
        let caption = figure.caption.as_str();
        let html = render::to_print_html(&figure.lab, &figure.run, config, &self.url, caption);
        format!("<div id=\"{}\">{}</div>", figure.id, without_controls(&html))
    }

    /// Records an answer and returns the task's number, such as `2.3`.
    fn add_answer(&mut self, task: &str, answer: &str) -> String {
        let position = self.answers.len() + 1;
        let name = match self.number {
            Some(chapter) => format!("{chapter}.{position}"),
            None => position.to_string(),
        };

        let back = link(&id(self.slug, task));
        self.answers.push(format!(
            "<div class=\"book-answer\" id=\"{task}-answer\">\
             <p class=\"block-title\"><a href=\"{back}\">{name}</a></p>{answer}</div>"
        ));
        name
    }

    fn quiz(&mut self, quiz: &Quiz) -> String {
        let explanations = quiz.options.iter().zip('a'..).map(|(option, letter)| {
            let verdict = if option.is_correct { "Correct." } else { "Not quite." };
            let class = if option.is_correct { " class=\"is-right\"" } else { "" };
            let explanation = option.explanation.as_str();
            format!("<li{class}><p><strong>{letter}) {verdict}</strong></p> {explanation}</li>")
        });
        let answer = format!("<ul>{}</ul>", explanations.collect::<String>());

        let task = Task {
            class: "quiz",
            title: "Check your understanding",
            id: &quiz.id,
            prompt: quiz.prompt.as_str(),
            options: quiz.options.iter().map(|option| option.text.as_str()).collect(),
        };
        let name = self.add_answer(task.id, &answer);
        task.html(self.slug, &name)
    }

    fn predict(&mut self, predict: &Predict) -> String {
        // Compiling the chapter has already reported a metric that can't be measured.
        let measured = Labs.metric(&predict.lab, &predict.run, &predict.metric);
        let options = predict.options.iter().zip('a'..);
        let correct: String = options
            .filter(|(option, _)| measured.as_ref().is_ok_and(|value| option.value == *value))
            .map(|(_, letter)| {
                format!("<p><strong>{letter})</strong> This is what happens in the simulation.</p>")
            })
            .collect();
        let run = match predict.url.as_str() {
            "" => String::new(),
            url => run_link("Watch the run", url),
        };
        let answer = format!("{correct}{}{run}", predict.explanation.as_str());

        let task = Task {
            class: "predict",
            title: "Predict, then run",
            id: &predict.id,
            prompt: predict.prompt.as_str(),
            options: predict.options.iter().map(|option| option.text.as_str()).collect(),
        };
        let name = self.add_answer(task.id, &answer);
        task.html(self.slug, &name)
    }

    fn answers(&self) -> String {
        if self.answers.is_empty() {
            return String::new();
        }
        format!(
            "<section class=\"book-answers\"><h3 id=\"answers\">Answers</h3>{}</section>",
            self.answers.concat()
        )
    }
}

/// A quiz or a prediction, without its answer.
struct Task<'a> {
    class: &'static str,
    title: &'static str,
    id: &'a str,
    /// The HTML of the question.
    prompt: &'a str,
    /// The HTML of each option.
    options: Vec<&'a str>,
}

impl Task<'_> {
    /// Renders the task in the chapter `slug`. Its `name`, such as `2.3`, links to the answer.
    fn html(&self, slug: &str, name: &str) -> String {
        let Self { class, title, id: task, prompt, options } = self;
        let options: String = options.iter().map(|text| format!("<li>{text}</li>")).collect();
        let answer = link(&id(slug, &format!("{task}-answer")));

        format!(
            "<section class=\"{class}\" id=\"{task}\" aria-label=\"{title}\">\
             <p class=\"block-title\">{title} <a href=\"{answer}\">{name}</a></p>\
             {prompt}<ol class=\"book-options\">{options}</ol></section>"
        )
    }
}

/// Renders a link to a run, with its URL spelled out for print.
fn run_link(label: &str, url: &str) -> String {
    let url = escape(url);
    format!(
        "<p class=\"print-summary-link\">{label}: \
         <a class=\"run-link\" href=\"{url}\"><span class=\"address\">{url}</span></a></p>"
    )
}

fn exercise_html(exercise: &Exercise) -> String {
    format!(
        "<section class=\"exercise\" id=\"{}\" aria-label=\"Exercise\">\
         <p class=\"block-title\">Exercise</p><div class=\"prose\">{}</div>\
         <div class=\"prose book-solution\"><p class=\"block-title\">Solution</p>{}</div>\
         </section>",
        exercise.id,
        exercise.task.as_str(),
        exercise.solution.as_str()
    )
}

fn question_html(question: &Question) -> String {
    let follow_ups: String = question
        .follow_ups
        .iter()
        .map(|follow_up| {
            format!(
                "<li><p><em>{}</em></p><p>{}</p></li>",
                follow_up.prompt.as_str(),
                follow_up.answer.as_str()
            )
        })
        .collect();
    let details: String = question
        .details()
        .map(|(heading, text)| format!("<h4>{heading}</h4>{}", text.as_str()))
        .collect();
    let demo = question.demo.as_ref().map(|url| run_link("See it in the lab", url));

    format!(
        "<div class=\"question\" id=\"{}\"><div class=\"question-text\">\
         <p class=\"block-title\">{}</p>{}</div>\
         <div class=\"answer\"><h4>Short answer</h4>{}{}{details}\
         <h4>Follow-up questions</h4><ul>{follow_ups}</ul>{}</div></div>",
        question.id,
        level_label(question.level),
        question.prompt.as_str(),
        question.short.as_str(),
        question.table.as_str(),
        demo.unwrap_or_default()
    )
}
