//! Imports the members' responses, from pasted links, from files, or from a link that was opened.

use std::collections::BTreeSet;

use leptos::html::Input;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::state::Group;
use hb_components::dom::{files, focus, tab, url_codec};
use hb_components::site::{clock, study_store};
use hb_route::Route;
use hb_study::groups::{Receipt, Start};
use hb_study::{Corruption, Document, MAX_DOCUMENT_BYTES, parse_document};

/// A form for importing links and files, on the page of the meeting with this key.
#[component]
pub fn ImportForm(group: Group, meeting: String) -> impl IntoView {
    let status = RwSignal::new(None::<Report>);
    let files = NodeRef::<Input>::new();
    let pasted = tab::draft("answer-links");

    let on_submit = move |event: leptos::ev::SubmitEvent| {
        event.prevent_default();
        let text = pasted.get_untracked();
        spawn_local(async move {
            let texts = decode_links(&text).await;
            status.try_set(Some(import_texts(&texts)));

            // Text that couldn't be read stays, so that the leader can see whose link it is.
            let is_read = |text: &Option<String>| parse_responses(text.as_deref()).is_some();
            if !texts.is_empty() && texts.iter().all(is_read) {
                pasted.try_set(String::new());
            }
        });
    };

    let on_files = move |_| {
        let Some(input) = files.get_untracked() else {
            return;
        };
        let selected = selected_files(&input);

        // Reset the input so the same files can be selected again.
        input.set_value("");
        spawn_local(async move {
            let mut texts = Vec::new();
            for file in selected {
                texts.push(read_file(&file).await);
            }
            status.try_set(Some(import_texts(&texts)));
        });
    };

    view! {
        <form on:submit=on_submit autocomplete="off">
            <label class="field">
                <span>"Paste everyone’s answer links"</span>
                <textarea
                    rows="3"
                    data-set="answers"
                    prop:value=move || pasted.get()
                    on:input=move |event| pasted.set(event_target_value(&event))
                ></textarea>
            </label>
            <p class="row buttons">
                <button
                    type="submit"
                    data-command="take"
                    data-press="once"
                    disabled=move || pasted.with(String::is_empty)
                >
                    "Import answers"
                </button>
                <label class="file-field">
                    "Open files"
                    <input
                        type="file"
                        multiple
                        data-command="import-files"
                        accept=".json,application/json"
                        node_ref=files
                        on:change=on_files
                    />
                </label>
            </p>
        </form>
        <p class="group-status" role="status">
            {move || status.get().map(|report| report.view(group, &meeting))}
        </p>
    }
}

fn selected_files(input: &web_sys::HtmlInputElement) -> Vec<web_sys::File> {
    let Some(list) = input.files() else {
        return Vec::new();
    };
    (0..list.length()).filter_map(|index| list.get(index)).collect()
}

/// Returns a file's text, unless it's too large or can't be read.
async fn read_file(file: &web_sys::File) -> Option<String> {
    #[expect(clippy::cast_precision_loss, reason = "the limit is exactly representable")]
    let is_within_limit = file.size() <= MAX_DOCUMENT_BYTES as f64;
    if is_within_limit { files::read_lossy(file).await } else { None }
}

/// Decodes every link in `text`, yielding `None` for each corrupted one.
async fn decode_links(text: &str) -> Vec<Option<String>> {
    let mut texts = Vec::new();
    for payload in url_codec::find_payloads(text) {
        texts.push(url_codec::decode(&payload).await);
    }
    texts
}

/// Saves the responses in `texts`.
fn import_texts(texts: &[Option<String>]) -> Report {
    let parsed: Vec<_> = texts.iter().filter_map(|text| parse_responses(text.as_deref())).collect();
    Report { unreadable: texts.len() - parsed.len(), ..import(&Document::from_iter(parsed)) }
}

fn import(responses: &Document) -> Report {
    let (delta, receipts) = study_store::with_untracked(|doc| doc.import_responses(responses));
    study_store::update(|_, _| delta);
    Report { receipts, unreadable: 0 }
}

/// Parses the responses in `text`. Returns `None` if it is unreadable or contains none.
fn parse_responses(text: Option<&str>) -> Option<Document> {
    let parsed = parse_document(text?);
    if matches!(parsed.corruption, Some(Corruption::Unreadable(_))) {
        return None;
    }

    let responses = parsed.document.only_responses();
    (!responses.answered_meetings().is_empty()).then_some(responses)
}

/// What became of the links or files in one import.
#[derive(Clone)]
struct Report {
    receipts: Vec<Receipt>,
    unreadable: usize,
}

impl Report {
    /// Describes it to a reader who is looking at the meeting with the key `shown`. `describe` names
    /// any other meeting by its key.
    fn sentences(&self, shown: &str, describe: impl Fn(&str) -> String) -> Vec<String> {
        let names = |includes: &dyn Fn(&Receipt) -> bool| {
            let included = self.receipts.iter().filter(|receipt| includes(receipt));
            let names = Vec::from_iter(included.map(|receipt| receipt.name.as_str())).join(", ");
            (!names.is_empty()).then(|| names.trim_end_matches('.').to_owned())
        };

        let mut sentences = Vec::new();
        for key in [shown].into_iter().chain(self.other_meetings(shown)) {
            let Some(names) = names(&|receipt| receipt.meeting == key && !receipt.is_outdated)
            else {
                continue;
            };
            let place =
                if key == shown { String::new() } else { format!(" for {}", describe(key)) };
            sentences.push(format!("Imported{place}: {names}."));
        }

        let outdated = names(&|receipt| receipt.is_outdated);
        sentences.extend(
            outdated
                .map(|names| format!("Left out, because you have later answers from: {names}.")),
        );
        if self.unreadable > 0 || self.receipts.is_empty() {
            sentences.push(describe_unreadable(self.unreadable));
        }
        sentences
    }

    /// Returns the keys of the meetings that it has responses for, apart from `shown`.
    fn other_meetings(&self, shown: &str) -> BTreeSet<&str> {
        let keys = self.receipts.iter().map(|receipt| receipt.meeting.as_str());
        keys.filter(|key| *key != shown).collect()
    }

    /// Renders its sentences, and a button for each other meeting that got answers.
    fn view(&self, group: Group, shown: &str) -> AnyView {
        let text =
            self.sentences(shown, |key| describe_meeting(&Document::default(), key)).join(" ");
        let buttons = self.other_meetings(shown).into_iter().filter_map(|key| {
            let (plan, meeting) = study_store::with_untracked(|doc| doc.find_meeting(key))?;
            let label =
                format!("Open “{}”", plan.title_of(&meeting).unwrap_or_else(|| plan.name()));
            let show = move |_| group.show(&plan, Some(meeting.key.clone()));
            Some(view! {
                " "
                <button
                    type="button"
                    class="link-button"
                    data-command="show-answered"
                    on:click=show
                >
                    {label}
                </button>
            })
        });
        (text, buttons.collect_view()).into_any()
    }
}

fn describe_unreadable(count: usize) -> String {
    match count {
        0 => "No answer link found. An answer link starts with the book’s URL and contains \
            “#with=”."
            .to_owned(),
        1 => "One couldn’t be read: it’s truncated, was altered, or doesn’t contain answers. \
            Ask the sender to resend it as a file."
            .to_owned(),
        _ => format!(
            "{count} couldn’t be read: they’re truncated, were altered, or don’t contain \
             answers. Ask the senders to resend them as files."
        ),
    }
}

/// Names the meeting with this key, which is saved here or comes with `responses`.
fn describe_meeting(responses: &Document, key: &str) -> String {
    let saved = study_store::with_untracked(|doc| doc.find_meeting(key));
    let Some((plan, meeting)) = saved.or_else(|| responses.find_meeting(key)) else {
        return "a meeting that isn’t saved here (open its group’s link to see them)".to_owned();
    };

    let start =
        meeting.start.clone().unwrap_or_default().for_reader(&clock::reader_clock_untracked());
    let day = Start { time: None, ..start };
    let names = plan.title_of(&meeting).into_iter().chain(plan.schedule().map(|_| plan.name()));
    match Vec::from_iter(names).join(" · ") {
        names if names.is_empty() => day.to_string(),
        names => format!("{day} ({names})"),
    }
}

/// What a response link turns out to contain.
#[derive(Clone)]
enum LinkContent {
    /// The link is still being decoded.
    Pending,
    /// The link is damaged, or has no responses.
    Unreadable,
    Responses(Box<Document>),
    /// The responses are saved, as this message says, but their meeting isn't.
    Imported(String),
}

/// The view for a response link. Shows whose responses it contains before importing them.
#[component]
pub fn ImportPrompt(group: Group, link: String) -> impl IntoView {
    let content = RwSignal::new(LinkContent::Pending);
    spawn_local(async move {
        let texts = decode_links(&link).await;
        let text = texts.into_iter().next().flatten();
        let responses = parse_responses(text.as_deref()).map(Box::new);
        content.try_set(responses.map_or(LinkContent::Unreadable, LinkContent::Responses));
    });

    let on_import = move |_| {
        let LinkContent::Responses(responses) = content.get_untracked() else {
            return;
        };
        let report = import(&responses);
        let key = responses.answered_meetings().pop_last().unwrap_or_default().to_owned();
        let summary = report.sentences(&key, |key| describe_meeting(&responses, key)).join(" ");
        let meeting = study_store::with_untracked(|doc| doc.find_meeting(&key));

        match meeting {
            Some((plan, _)) => {
                let message = format!(
                    "{summary} To read their answers, open the comparison at the end of this page."
                );
                group.arrival_message.set_value(Some(message));
                group.show(&plan, Some(key));
            }
            None => {
                let message = format!("{summary} To read the answers, open the group’s link.");
                content.set(LinkContent::Imported(message));
                request_animation_frame(|| focus::move_to_selector(".group-screen .lead"));
            }
        }
    };

    move || match content.get() {
        LinkContent::Pending => view! { <p class="muted">"Loading answers…"</p> }.into_any(),
        LinkContent::Unreadable => view! {
            <p class="notice storage-status" role="alert">
                {describe_unreadable(1)}
            </p>
            <p>
                <a href=Route::Group.url()>"Continue without them"</a>
            </p>
        }
        .into_any(),
        LinkContent::Imported(message) => view! {
            <p class="lead" tabindex="-1">
                {message}
            </p>
            <button type="button" on:click=move |_| group.show_home()>
                "Continue"
            </button>
        }
        .into_any(),
        LinkContent::Responses(responses) => {
            let message = describe_link(&responses);
            view! {
                <p class="lead">{message}</p>
                <p class="row buttons">
                    <button
                        type="button"
                        class="primary"
                        data-command="take"
                        data-press="once"
                        on:click=on_import
                    >
                        "Import answers"
                    </button>
                </p>
            }
            .into_any()
        }
    }
}

/// Says whose responses a link contains, and for which meeting.
fn describe_link(responses: &Document) -> String {
    let parts = responses.answered_meetings().into_iter().map(|key| {
        let names = responses.participants(key).into_iter().map(|participant| participant.name);
        format!(
            "from {} for {}",
            Vec::from_iter(names).join(", "),
            describe_meeting(responses, key)
        )
    });
    format!("This link contains answers {}.", Vec::from_iter(parts).join(", and "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use hb_study::groups::Meeting;

    fn receipt(name: &str, meeting: &str, is_outdated: bool) -> Receipt {
        Receipt { name: name.to_owned(), meeting: meeting.to_owned(), is_outdated }
    }

    #[test]
    fn rejects_documents_without_responses() {
        let ada = Document::default().set_my_name("Ada", 1);
        let ada = ada.merged(&ada.ensure_member_id(7, 1));
        let meeting = Meeting { key: "a".to_owned(), ..Meeting::default() };
        let text = ada.export_responses(&meeting, &hb_book::Courses::default(), 1).to_text();
        assert!(parse_responses(Some(&text)).is_some());

        // A full progress export doesn't count as responses.
        for text in [None, Some("{"), Some(&*ada.to_text())] {
            assert_eq!(parse_responses(text), None);
        }
    }

    #[test]
    fn says_where_each_response_went() {
        let receipts = vec![
            receipt("Ada", "first", false),
            receipt("Ben", "second", false),
            receipt("Cleo", "first", false),
            receipt("Dan", "first", true),
        ];
        let report = Report { receipts, unreadable: 0 };

        assert_eq!(
            report.sentences("first", |key| format!("the {key} meeting")),
            [
                "Imported: Ada, Cleo.",
                "Imported for the second meeting: Ben.",
                "Left out, because you have later answers from: Dan.",
            ]
        );
    }

    #[test]
    fn says_what_could_not_be_read() {
        let sentences =
            |unreadable| Report { receipts: Vec::new(), unreadable }.sentences("", str::to_owned);
        assert!(sentences(1)[0].ends_with("as a file."));
        assert!(sentences(0)[0].contains("#with="));
    }
}
