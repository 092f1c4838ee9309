//! Writes the site directory: pages, chapter data, and the 404 page.

pub mod data;
pub mod headers;
pub mod licenses;
pub mod offline;

use std::fs;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Result, bail};
use hb_book::{Book, Contents, WorkedDesign, add_link_notes};
use hb_components::dom::worker_handle::WORKER_META;
use hb_components::site::lab_loader::{
    LABS_SCRIPT_HASH_META, LABS_SCRIPT_META, LABS_WASM_HASH_META,
};
use hb_pages::app::App;
use hb_pages::frame::search::SEARCH_WORKER;
use hb_pages::shared::head::{PageMeta, all_pages};
use hb_pages::shared::library::{Library, SharedBook};
use hb_pages::shared::report::REPOSITORY_META;
use hydration_context::SsrSharedContext;
use leptos::prelude::*;
use leptos_router::location::RequestUrl;
use maud::{Markup, PreEscaped};

use self::data::{page_data, write_data};
use self::headers::headers;
use self::offline::{BuildMode, page_files, workbench_files};
use crate::bundles;
use crate::bundles::chunks::ChunkFiles;
use crate::bundles::dependencies::{self, Dependency};
use crate::content::labs::RenderCache;
use crate::exports::{anki, pdf, whole_book};
use crate::previews::preview_images::PreviewImages;
use crate::previews::site_url::{REPOSITORY_VAR, SITE_VAR, SiteUrl, preview_tags, robots_txt};
use crate::shell::csp::with_csp;
use crate::shell::document::{Parts, Shell, with_meta};
use crate::shell::email::escape_addresses;
use crate::shell::style::{self, Styles};
use crate::shell::{bootstrap, embed, head_script, reload_script, text_only, web_manifest};
use crate::support::files::write_atomic;
use crate::support::parallel::par_try_for_each;
use hb_route::Route;

/// The 404 page. It is self-contained because a host may serve it at any path depth.
const NOT_FOUND: &str = include_str!("not_found.html");

/// The number of pages that one job writes. Watch mode can stop between jobs.
const PAGES_PER_JOB: usize = 16;

/// The output directory and the content-independent state shared by all pages.
pub struct Site<'a> {
    dir: &'a Path,
    mode: BuildMode,
    /// The contents of index.html, without its styles.
    shell: Shell,
    /// The paths of the stylesheets that the shell linked, in order.
    sheets: Vec<String>,
    /// The bundles, or `None` if they aren't built.
    bundles: Option<LinkedBundles>,
    /// The public URL, if known.
    site_url: Option<SiteUrl>,
    repository: Option<SiteUrl>,
    /// The size of the PDF, if the site has one.
    pdf_bytes: Option<u32>,
    render_cache: RenderCache,
}

/// What pages need to know about the bundles, once those have their final names.
struct LinkedBundles {
    /// The `<script>` element that starts the page bundle.
    bootstrap: Markup,
    /// The files that the page bundle loads on demand.
    page_chunks: ChunkFiles,
    /// The script that starts the labs bundle.
    labs: bundles::Script,
    /// The libraries from npm that the site includes.
    npm_libraries: Vec<Dependency>,
}

/// A book that is ready to be written to a [`Site`].
pub struct Pages<'a> {
    site: &'a Site<'a>,
    /// The book as originally built.
    source: &'a Book,
    /// The book with links numbered for print, labs rendered, and data files named.
    book: Book,
    shared_book: SharedBook,
    heads: Vec<PageMeta>,
    styles: Styles,
    /// The link preview images.
    previews: PreviewImages,
}

/// A job that writes some of the files.
type Job<'a> = Box<dyn Fn() -> Result<()> + Send + 'a>;

impl<'a> Site<'a> {
    /// Processes index.html and the bundles in `dir`. If a dev build finds none, the site is built
    /// without bundles.
    ///
    /// # Errors
    /// Returns an error if a file can't be read or written, or the shell lacks its markers.
    pub fn open(dir: &'a Path, mode: BuildMode) -> Result<Self> {
        // Fails only if the executor is already initialized.
        let _ = any_spawner::Executor::init_futures_executor();

        let (mut shell, bundles) = match (fs::read_to_string(dir.join("index.html")), mode) {
            (Ok(shell), _) => {
                let mut shell = hb_book::html::remove(&shell, "link[rel=rust]");
                let linked = link_bundles(&mut shell, dir)?;
                (shell, Some(linked))
            }
            (Err(error), BuildMode::Dev) if error.kind() == std::io::ErrorKind::NotFound => {
                (text_only::shell()?, None)
            }
            (Err(error), _) => {
                bail!("the built index.html could not be read: {error}");
            }
        };

        let sheets = style::take_links(&mut shell);
        Ok(Self {
            dir,
            mode,
            sheets,
            bundles,
            shell: Shell::parse(&web_manifest::inline_icon(&shell)?)?,
            site_url: SiteUrl::from_env(SITE_VAR)?,
            repository: SiteUrl::from_env(REPOSITORY_VAR)?,
            pdf_bytes: pdf::copy_from_env(dir)?,
            render_cache: RenderCache::default(),
        })
    }

    /// Reads the current CSS.
    ///
    /// # Errors
    /// Returns an error if a stylesheet can't be read.
    pub fn read_css(&self) -> Result<String> {
        style::read(&self.sheets)
    }

    /// Renders a book's labs and preview images, and writes the stylesheet.
    ///
    /// # Errors
    /// Returns an error if any of them fails to render.
    pub fn prepare(&'a self, source: &'a Book) -> Result<Pages<'a>> {
        let mut book = with_notes(source);
        book.contents.pdf_bytes = self.pdf_bytes;
        self.render_cache.render_labs(&mut book)?;
        data::assign_file_names(&mut book, self.mode)?;

        Ok(Pages {
            site: self,
            source,
            shared_book: SharedBook::new(&book),
            heads: all_pages(&book.contents, &book.chapters, &book.question_list.questions),
            previews: PreviewImages::render(source),
            styles: Styles::write(&self.read_css()?, self.dir)?,
            book,
        })
    }
}

impl Pages<'_> {
    /// Writes the pages that the author is most likely viewing: the chapters and worked designs
    /// that differ from `previous`. Without a previous book, it is the code or the CSS that
    /// changed, so the workbenches are written.
    ///
    /// # Errors
    /// Returns an error if a file can't be written.
    pub fn write_changed(&self, previous: Option<&Book>) -> Result<()> {
        let changed = previous.map(|previous| changed_paths(self.source, previous));
        let should_write = |head: &&PageMeta| match &changed {
            Some(paths) => paths.contains(&head.path),
            None => matches!(Route::parse(&head.path), Some(Route::Lab(_))),
        };
        par_try_for_each(self.heads.iter().filter(should_write), |head| self.write_page(head))
    }

    /// Writes everything but the bundles, stopping early if `keep_going` returns false. Returns
    /// whether it finished.
    ///
    /// # Errors
    /// Returns an error if a file can't be read or written, or the shell lacks its markers.
    pub fn write_all(&self, keep_going: impl Fn() -> bool + Sync) -> Result<bool> {
        let dir = self.site.dir;
        let slow_jobs: [Job<'_>; 6] = [
            Box::new(|| write_data(&self.book, dir)),
            Box::new(|| self.write_whole_book()),
            Box::new(|| self.write_anki_deck()),
            Box::new(|| self.write_licenses()),
            Box::new(|| self.write_embeds()),
            Box::new(|| self.write_metadata_files()),
        ];
        let pages = self.heads.chunks(PAGES_PER_JOB).map(|heads| -> Job<'_> {
            Box::new(move || heads.iter().try_for_each(|head| self.write_page(head)))
        });

        let jobs = slow_jobs.into_iter().chain(pages);
        par_try_for_each(jobs.take_while(|_| keep_going()), |job| job())?;
        Ok(keep_going())
    }

    /// Writes a page that the app hydrates.
    fn write_page(&self, head: &PageMeta) -> Result<()> {
        let Site { shell, bundles, .. } = self.site;
        let html = render(&self.shared_book, &head.path);
        let data = page_data(&self.book, head)?;

        let bootstrap = bundles.as_ref().map(|bundles| bundles.bootstrap.clone());
        let parts = Parts {
            styles: self.styles.html(),
            head_end: bootstrap.unwrap_or_default(),
            ..self.common_parts(head, &head.path, &html)
        };
        self.write_document(head, &shell.document(head, &parts, &html, &data))
    }

    fn write_whole_book(&self) -> Result<()> {
        let book =
            Book { worked_designs: self.book.worked_designs.clone(), ..with_notes(self.source) };
        let html = whole_book::html(&book, self.site.site_url.as_ref());
        self.write_static_page(&whole_book::head(), "/", &html, &whole_book::style(&book))
    }

    fn write_anki_deck(&self) -> Result<()> {
        let site_url = self.site.site_url.as_ref().map(SiteUrl::as_url);
        let notes = anki::notes(&self.book.chapters, site_url)?;
        write_atomic(self.site.dir, Contents::ANKI_FILE, notes)
    }

    fn write_licenses(&self) -> Result<()> {
        let mut libraries = dependencies::shipped()?;
        if let Some(bundles) = &self.site.bundles {
            libraries.extend_from_slice(&bundles.npm_libraries);
        }

        let head = licenses::head();
        self.write_static_page(&head, &head.path, &licenses::page(&libraries)?, "")
    }

    fn write_embeds(&self) -> Result<()> {
        let Some(LinkedBundles { labs, .. }) = &self.site.bundles else {
            return Ok(());
        };
        for page in &self.book.labs {
            let head = embed::head(page);
            let body = [self.site.shell.notices(), &embed::html(page, labs)?].concat();
            let document = self.static_document(&head, "/", &body, "");
            self.write_document(&head, &embed::with_cors(&document))?;
        }
        Ok(())
    }

    /// Writes a [`Self::static_document`].
    fn write_static_page(
        &self,
        head: &PageMeta,
        preview_path: &str,
        html: &str,
        style: &str,
    ) -> Result<()> {
        self.write_document(head, &self.static_document(head, preview_path, html, style))
    }

    /// Returns a page that doesn't run the app. It uses the preview image of the page at
    /// `preview_path`, and `style` is added after the site's styles.
    fn static_document(
        &self,
        head: &PageMeta,
        preview_path: &str,
        html: &str,
        style: &str,
    ) -> String {
        let parts = Parts {
            styles: self.styles.static_html(),
            head_end: maud::html! { @if !style.is_empty() { style { (PreEscaped(style)) } } },
            ..self.common_parts(head, preview_path, html)
        };
        self.site.shell.static_document(head, &parts, html)
    }

    /// Adds the Content-Security-Policy to a page and writes it.
    fn write_document(&self, head: &PageMeta, page: &str) -> Result<()> {
        let file = format!("{}index.html", head.path.trim_start_matches('/'));
        write_atomic(self.site.dir, &file, escape_addresses(&with_csp(page)?))
    }

    /// Returns the scripts and the link preview, which every kind of page has.
    fn common_parts(&self, head: &PageMeta, preview_path: &str, html: &str) -> Parts {
        let image = self.previews.for_path(preview_path);
        let (offline_files, body_end) = match self.site.mode {
            BuildMode::Release => {
                let mut files = data::files_for(&self.book, &head.path);
                if let Some(bundles) = &self.site.bundles {
                    files.extend(page_files(&head.path, &bundles.page_chunks));
                    files.extend(workbench_files(html, &bundles.labs.chunks));
                }
                (Some(files), Markup::default())
            }
            BuildMode::Dev => (None, reload_script::html()),
        };

        let labs = self.site.bundles.as_ref().map(|bundles| &bundles.labs);
        let lab_files = labs.map(|labs| bootstrap::lab_files(html, labs)).unwrap_or_default();
        let head_script = head_script::html(&head.path, offline_files.as_deref());

        Parts {
            head_script: maud::html! {
                (lab_files)
                @if head.path == "/" {
                    meta name=(bootstrap::STOPS_META) content=(self.book.home_stops_file);
                }
                @if let Some(repository) = &self.site.repository {
                    meta name=(REPOSITORY_META) content=(repository.join(""));
                }
                (head_script)
            },
            preview: preview_tags(head, &image.file, &image.alt, self.site.site_url.as_ref()),
            body_end,
            ..Parts::default()
        }
    }

    /// Writes the files for hosts, home screens, search engines, and link previews.
    fn write_metadata_files(&self) -> Result<()> {
        let dir = self.site.dir;
        let site_url = self.site.site_url.as_ref();

        for image in self.previews.iter() {
            write_atomic(dir, &image.file.replace(".png", ".svg"), &image.svg)?;
        }

        web_manifest::write(&self.source.contents, dir)?;
        write_atomic(dir, "404.html", with_csp(NOT_FOUND)?)?;

        let static_pages = [whole_book::head(), licenses::head()];
        let paths = || self.heads.iter().chain(&static_pages).map(|head| head.path.as_str());
        write_atomic(dir, "_headers", headers(paths()))?;
        write_atomic(dir, "robots.txt", robots_txt(site_url))?;
        match site_url {
            Some(site_url) => write_atomic(dir, "sitemap.xml", site_url.sitemap(paths())),
            None => Ok(()),
        }
    }
}

/// Gives the bundles content-hashed names, and adds `<meta>` tags for them to the shell.
fn link_bundles(shell: &mut String, dir: &Path) -> Result<LinkedBundles> {
    let worker = bundles::fingerprint(dir, bundles::WORKER)?;
    *shell = with_meta(shell, WORKER_META, &worker.file)?;

    let search = bundles::fingerprint(dir, bundles::SEARCH)?;
    *shell = with_meta(shell, SEARCH_WORKER, &search.file)?;

    let npm_libraries = crate::shell::scripts::link(shell, dir, &worker.file)?;

    let labs = bundles::fingerprint(dir, bundles::LABS)?;
    *shell = with_meta(shell, LABS_SCRIPT_META, &labs.file)?;
    *shell = with_meta(shell, LABS_WASM_HASH_META, &labs.wasm.integrity)?;
    *shell = with_meta(shell, LABS_SCRIPT_HASH_META, &labs.integrity)?;

    // The app tells releases apart by their bundles' names.
    let page = bundles::fingerprint(dir, bundles::PAGE)?;
    *shell = with_meta(shell, "app", &page.file)?;

    Ok(LinkedBundles {
        bootstrap: bootstrap::script(&page),
        page_chunks: page.chunks,
        labs,
        npm_libraries,
    })
}

/// Returns the paths of the chapters and worked designs of `book` that differ from `previous`.
fn changed_paths(book: &Book, previous: &Book) -> Vec<String> {
    let chapters = book
        .chapters
        .iter()
        .filter(|chapter| !previous.chapters.contains(chapter))
        .map(|chapter| Route::Chapter(&chapter.card.slug).url());
    let worked_designs = book
        .worked_designs
        .iter()
        .filter(|design| !previous.worked_designs.contains(design))
        .map(WorkedDesign::url);
    chapters.chain(worked_designs).map(|url| format!("/{url}")).collect()
}

/// Returns a copy of the book with its links numbered for print.
fn with_notes(book: &Book) -> Book {
    let mut book = book.clone();
    add_link_notes(&mut book.chapters, &book.glossary);
    book
}

/// Renders the app at `path` to HTML.
fn render(shared_book: &SharedBook, path: &str) -> String {
    let owner = Owner::new_root(Some(Arc::new(SsrSharedContext::new())));
    let html = owner.with(|| {
        provide_context(RequestUrl::new(path));
        let library = Library::from_book(shared_book);
        view! { <App library base="" /> }.to_html()
    });
    owner.cleanup();
    html
}
