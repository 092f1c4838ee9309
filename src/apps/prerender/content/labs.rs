//! Renders the content that needs lab views, which the book crate can't access: inline figures,
//! workbenches, the lab index, and the home page's figures.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Result, bail, ensure};
use hb_book::{Book, Chapter, ChapterCard, LiveFigure, Markup, Page, PageCard, Segment, html};
use hb_components::layout::lesson::LessonStart;
use hb_components::panels::guide::LabContent;
use hb_components::player::figure_config::Figure;
use hb_lab_runtime::render;
use hb_labs::LABS;
use hb_pages::shared::text;
use hb_sim::Lab;
use hb_sim::lesson::{Script, Tasks};
use maud::PreEscaped;

use super::{
    experiments, figure_links, home, home_pictures, home_stops, lab_index, lessons, places, tasks,
    week_pictures, worked_designs,
};
use crate::support::parallel::par_try_for_each;
use hb_pages::shared::library::PICTURES_SLUG;
use hb_route::Route;

/// Rendered lab HTML, keyed by its inputs so that watch mode never renders the same lab twice.
#[derive(Debug, Default)]
pub struct RenderCache {
    results: Mutex<BTreeMap<String, Arc<Result<String>>>>,
}

impl RenderCache {
    /// Renders every lab in the book in the initial state of its run.
    ///
    /// # Errors
    /// Returns an error if a figure requests a visualization that its lab doesn't have, or a
    /// run contradicts its lesson, task, or worked design.
    pub fn render_labs(&self, book: &mut Book) -> Result<()> {
        self.link_figures(book)?;
        self.render_worked_designs(book)?;
        self.render_experiments(book)?;
        self.render_chapter_figures(book)?;
        self.render_home_figures(book)?;
        self.render_answers(book)?;
        book.courses.pictures = week_pictures::render(&book.courses.courses, self)?;

        // `super::build` has already reported any file that doesn't parse.
        let tasks = tasks::parse(book).unwrap_or_default();
        let scripts = lessons::parse(book).unwrap_or_default();
        self.render_workbenches(book, &tasks, &scripts)?;
        self.render_lessons(book, &scripts)?;

        crate::curriculum::add(book, &scripts);
        let index = self.render_index(book, &tasks, &scripts)?;
        book.pages.insert(0, index);
        Ok(())
    }

    /// Checks what each page's text says about its figures, and colors the names of their parts.
    fn link_figures(&self, book: &mut Book) -> Result<()> {
        let chapters = book.chapters.iter_mut();
        let designs = book.worked_designs.iter_mut();
        let experiments = book.experiments.iter_mut();
        let pages = chapters
            .map(|chapter| (Route::Chapter(&chapter.card.slug).url(), &mut chapter.segments))
            .chain(designs.map(|design| (design.url(), &mut design.segments)))
            .chain(experiments.map(|experiment| (experiment.url(), &mut experiment.segments)));

        let problems = Mutex::new(Vec::new());
        par_try_for_each(pages, |(url, segments)| {
            let found = figure_links::link(segments, self);
            let mut problems = problems.lock().unwrap_or_else(PoisonError::into_inner);
            problems.extend(found.into_iter().map(|problem| format!("{url}#{problem}")));
            Ok(())
        })?;

        let mut problems = problems.into_inner().unwrap_or_else(PoisonError::into_inner);
        problems.sort();
        ensure!(problems.is_empty(), "{}", problems.join("\n"));
        Ok(())
    }

    fn render_chapter_figures(&self, book: &mut Book) -> Result<()> {
        let figures = book.chapters.iter_mut().flat_map(|chapter| {
            let page = Route::Chapter(&chapter.card.slug).url();
            let segments = chapter.segments.iter_mut();
            segments.filter_map(move |segment| match segment {
                Segment::Live(figure) => Some((figure, page.clone())),
                _ => None,
            })
        });
        par_try_for_each(figures, |(figure, page)| self.render_figure(figure, &page))
    }

    /// Renders a lab's scene as the picture on a card.
    pub(crate) fn thumbnail(&self, lab: &str) -> Result<String> {
        self.get_or_render(format!("thumbnail {lab}"), || {
            let scene = html::remove(&small_scene(lab, ""), ".scene-stats");
            Ok(maud::html! { div.lab.lab-thumbnail inert { (PreEscaped(scene)) } }.into_string())
        })
    }

    /// Renders the lab index page.
    fn render_index(
        &self,
        book: &Book,
        tasks: &BTreeMap<String, Tasks>,
        scripts: &[Script],
    ) -> Result<Page> {
        let mut cards = Vec::new();
        for lab in LABS {
            cards.push(lab_index::LabCard {
                lab,
                thumbnail: self.thumbnail(lab.id)?,
                part: part_title(lab.id, book),
                challenges: tasks.get(lab.id).map_or(&[], |tasks| &tasks.challenges),
                lessons: scripts.iter().filter(|script| script.lesson.lab == lab.id).collect(),
            });
        }

        let html = lab_index::html(&cards, &book.experiments);
        Ok(page(lab_index::SLUG, lab_index::TITLE, lab_index::DESCRIPTION, html))
    }

    /// Renders each of the home page's figures as its own page, so that it can load separately. The
    /// pictures on its cards are one more.
    fn render_home_figures(&self, book: &mut Book) -> Result<()> {
        for (index, tab) in home::TABS.iter().enumerate() {
            let mut figure = tab.figure();
            let config = Figure { goal: Some(tab.goal()), ..text::figure_config(&figure) };
            self.render_figure_as(&mut figure, config.clone(), "")?;
            if index == 0 {
                book.home_stops = home_stops::render(tab, &config, self)?;
            }
            let html = text::live_figure(&figure, &config).into_string();
            book.home_figures.push(page(tab.lab, tab.title, "", html));
        }

        let pictures = home_pictures::render(book, self)?;
        book.home_figures.push(page(PICTURES_SLUG, "", "", pictures));
        Ok(())
    }

    /// Copies each chapter's questions into [`Book::answers`], and draws their scenes.
    fn render_answers(&self, book: &mut Book) -> Result<()> {
        book.answers = book.chapters.iter().map(|chapter| chapter.questions.clone()).collect();

        par_try_for_each(book.answers.iter_mut().flatten(), |question| {
            if let Some(link) = &question.scene {
                let html = self.get_or_render(format!("answer {link}"), || Ok(answer_scene(link)));
                question.figure = Markup(Some(html?));
            }
            Ok(())
        })
    }

    /// Renders the lessons' pages. The workbenches must have been rendered.
    fn render_lessons(&self, book: &mut Book, scripts: &[Script]) -> Result<()> {
        let mut pages: Vec<Page> = scripts.iter().map(lessons::blank_page).collect();
        par_try_for_each(pages.iter_mut().zip(scripts), |(page, script)| {
            let lab = &script.lesson.lab;
            let Some(workbench) = book.labs.iter().find(|page| page.card.slug == *lab) else {
                bail!("a lesson is about the unknown lab `{lab}`");
            };

            let experiments = experiments::links_from(&script.slug, book);
            let start = LessonStart { script: script.clone(), experiments };
            let html = self.get_or_render(format!("{start:?}"), || {
                lessons::page(start, workbench.text.as_str())
            })?;
            page.text = Markup(Some(html));
            Ok(())
        })?;
        book.lessons = pages;
        Ok(())
    }

    /// Renders the experiments' figures, and then their pages.
    fn render_experiments(&self, book: &mut Book) -> Result<()> {
        par_try_for_each(book.experiments.iter_mut(), |experiment| {
            let url = experiment.url();
            for segment in &mut experiment.segments {
                if let Segment::Live(figure) = segment {
                    self.render_figure(figure, &url)?;
                }
            }
            experiment.page.text = Markup(Some(experiments::text(experiment)));
            Ok(())
        })
    }

    /// Renders the worked designs' figures, and then their pages.
    fn render_worked_designs(&self, book: &mut Book) -> Result<()> {
        par_try_for_each(book.worked_designs.iter_mut(), |worked_design| {
            let url = worked_design.url();
            let slug = &worked_design.page.card.slug;
            // `worked_designs::validate` ensures that a text without a file shows no simulations.
            let file = worked_design.simulations.as_deref().unwrap_or_default();

            for segment in &mut worked_design.segments {
                match segment {
                    Segment::Live(figure) => self.render_figure(figure, &url)?,
                    Segment::Simulation(figure) => {
                        let key = format!("{url} {} {file}", figure.id);
                        let html = self
                            .get_or_render(key, || worked_designs::figure(slug, file, &figure.id));
                        figure.html = Markup(Some(html?));
                    }
                    _ => {}
                }
            }
            Ok(())
        })?;

        for worked_design in &mut book.worked_designs {
            worked_design.page.text = Markup(Some(worked_designs::text(worked_design)));
        }
        Ok(())
    }

    fn render_figure(&self, figure: &mut LiveFigure, page: &str) -> Result<()> {
        let config = text::figure_config(figure);
        self.render_figure_as(figure, config, page)
    }

    fn render_figure_as(&self, figure: &mut LiveFigure, config: Figure, page: &str) -> Result<()> {
        let caption = figure.caption.as_str();
        let html = self.get_or_render(format!("{page} {figure:?}"), || {
            Ok(render::figure_html(&figure.lab, &figure.run, config, page, caption))
        })?;

        let attribute = format!("data-view=\"{}\"", figure.visualization);
        if !figure.visualization.is_empty() && !html.contains(&attribute) {
            bail!(
                "{page}#{}: lab `{}` has no view `{}`",
                figure.id,
                figure.lab,
                figure.visualization
            );
        }

        figure.html = Markup(Some(html));
        Ok(())
    }

    /// Checks each lab's tasks, and renders its workbench's page.
    fn render_workbenches(
        &self,
        book: &mut Book,
        all_tasks: &BTreeMap<String, Tasks>,
        scripts: &[Script],
    ) -> Result<()> {
        let no_tasks = Tasks::default();
        let mut pages = vec![Page::default(); LABS.len()];

        par_try_for_each(pages.iter_mut().zip(LABS), |(workbench, &lab)| {
            let tasks = all_tasks.get(lab.id).unwrap_or(&no_tasks);
            let places = places::of_lab(lab.id, book, scripts)?;
            let json = crate::support::compact::json(&LabContent { tasks: tasks.clone(), places })?;
            let url = Route::Lab(lab.id).url();
            let caption = caption(lab, &book.chapters);

            let html = self.get_or_render(format!("{url} {caption} {json}"), || {
                tasks::check(lab, tasks)?;
                Ok(render::workbench_html(lab.id, &json, &url, &caption))
            })?;
            let html = text::workbench(lab.id, &json, &Markup(Some(html)));
            *workbench = page(lab.id, lab.title, lab.about, html);
            Ok(())
        })?;
        book.labs = pages;
        Ok(())
    }

    /// Returns the cached result for `key`, which must cover all of `render`'s inputs.
    pub(crate) fn get_or_render(
        &self,
        key: String,
        render: impl FnOnce() -> Result<String>,
    ) -> Result<String> {
        let cache = || self.results.lock().unwrap_or_else(PoisonError::into_inner);
        let cached = cache().get(&key).cloned();
        let result = cached.unwrap_or_else(|| {
            let result = Arc::new(render());
            cache().insert(key, Arc::clone(&result));
            result
        });

        match &*result {
            Ok(html) => Ok(html.clone()),
            Err(error) => bail!("{error:#}"),
        }
    }
}

/// Draws a moment of a run, such as `raft;scenario=election;at=900ms`, as a static picture.
fn answer_scene(link: &str) -> String {
    let (lab, run) = link.split_once(';').unwrap_or((link, ""));
    maud::html! { div.lab.answer-scene { (PreEscaped(small_scene(lab, run))) } }.into_string()
}

/// Draws a run's scene for a small space, where nothing would handle its controls.
fn small_scene(lab: &str, run: &str) -> String {
    let unused = "[data-canvas=wide], .scene-target, .needs-wasm, button";
    html::strip_ids(&html::remove(&render::still(lab, run), unused))
}

/// Creates a page from prerendered HTML.
pub fn page(slug: &str, title: &str, description: &str, html: String) -> Page {
    Page {
        card: PageCard {
            slug: slug.to_owned(),
            title: title.to_owned(),
            description: description.to_owned(),
            data: String::new(),
        },
        text: Markup(Some(html)),
        ..Page::default()
    }
}

/// Returns the lab's description, with a link to the chapter that explains it.
pub fn caption(lab: &Lab, chapters: &[Chapter]) -> String {
    let caption = maud::html! {
        (lab.about)
        @if let Some(card) = home_chapter(lab.id, chapters) {
            " " a href=(Route::Chapter(&card.slug)) { "Chapter " (card.number) } " explains it."
        }
    };
    caption.into_string()
}

/// Returns the first chapter that links to `lab`.
pub fn home_chapter<'a>(lab: &str, chapters: &'a [Chapter]) -> Option<&'a ChapterCard> {
    let links_to_lab =
        |segment: &Segment| matches!(segment, Segment::Lab(block) if block.lab == lab);
    let mut chapters = chapters.iter();
    let home = chapters.find(|chapter| chapter.segments.iter().any(links_to_lab))?;
    Some(&home.card)
}

/// Returns the title of the part containing the lab's home chapter, or an empty string if no
/// chapter links to it.
fn part_title(lab: &str, book: &Book) -> String {
    let number = home_chapter(lab, &book.chapters).map(|card| card.part);
    let mut parts = book.contents.parts.iter();
    let part = parts.find(|part| Some(part.number) == number);
    part.map(|part| part.title.clone()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use hb_book::LabBlock;
    use hb_labs as labs;

    use super::*;

    #[test]
    fn caption_links_to_chapter() {
        let lab = labs::lab("quorum").unwrap();
        assert!(!caption(lab, &[]).contains("Chapter"));

        let mut chapter = Chapter::default();
        chapter.card.slug = "replication".into();
        chapter.card.number = 7;
        chapter.segments.push(Segment::Lab(LabBlock {
            lab: "quorum".into(),
            run: String::new(),
            caption: Markup(None),
        }));

        let caption = caption(lab, &[chapter]);
        assert!(caption.contains("<a href=\"chapter/replication/\">Chapter 7</a>"), "{caption}");
    }

    #[test]
    fn an_answer_scene_shows_its_moment_without_controls() {
        let scene = answer_scene("two-phase-commit;scenario=in-doubt;at=end");
        assert_eq!(html::attributes(&scene, ".scene-canvas", "data-canvas"), ["narrow"]);
        assert!(!scene.contains("tabindex"), "{scene}");
        assert_ne!(scene, answer_scene("two-phase-commit;scenario=in-doubt;at=0ms"));
    }

    #[test]
    fn rerenders_changed_figure() {
        let cache = RenderCache::default();
        let render = |run: &str| {
            let mut figure = LiveFigure { run: run.to_owned(), ..home::TABS[0].figure() };
            cache.render_figure(&mut figure, "").unwrap();
            figure.html
        };

        let first = render("scenario=two-writes");
        assert_ne!(render("scenario=two-writes;offset=3ms"), first);
        assert_eq!(render("scenario=two-writes"), first);
    }

    #[test]
    fn rejects_unknown_visualization() {
        let mut figure = LiveFigure { visualization: "nothing".into(), ..home::TABS[0].figure() };
        let error = RenderCache::default()
            .render_figure(&mut figure, "chapter/x/")
            .unwrap_err()
            .to_string();
        assert!(error.contains("no view `nothing`"), "{error}");
    }
}
