//! Where a candidate starts an interview with a partner. The link decides its settings, so that
//! they match the partner's script.

use leptos::prelude::*;

use super::Mock;
use hb_components::site::study_store;
use hb_study::interviews::{Attempt, Flag, Settings, attempt_url, interview_url, setup_url};

/// Renders the interview's settings, and the links that start it or return to it.
pub fn view(mock: Mock) -> AnyView {
    let title = format!("Interview with a partner: {}", mock.problem.read_value().name);
    let facts = format!("A {} candidate · {} minutes", mock.level.label(), mock.minutes);

    let unfinished = Memo::new(move |_| unfinished_url(mock));
    let is_new = move || unfinished.read().is_none();
    let start = move |_| {
        study_store::update(|doc, now| {
            doc.start_with_partner(&mock.slug(), mock.level.label(), mock.minutes, now)
        });
    };

    view! {
        <div class="page practice mock-candidate">
            <h1 tabindex="-1">{title}</h1>
            <p class="note mock-facts">{facts}</p>
            <p>
                "Your partner has the script. You get the same questions here, with a clock, your \
                 notes, and a whiteboard. Ask your partner for the facts that you need."
            </p>
            <p class="row buttons">
                <a class="button primary" data-command="continue" hidden=is_new href=unfinished>
                    "Continue"
                </a>
                <a
                    class="button"
                    class:primary=is_new
                    data-command="begin"
                    href=interview_url(&mock.slug(), mock.minutes)
                    on:click=start
                >
                    {move || if is_new() { "Start" } else { "Start again" }}
                </a>
                <a href=setup_url(&mock.slug(), mock.minutes)>"Practice alone instead"</a>
            </p>
        </div>
    }
    .into_any()
}

/// Returns the URL of the latest unfinished interview with a partner that has these settings.
fn unfinished_url(mock: Mock) -> Option<String> {
    let settings = Settings { level: mock.level.label().to_owned(), minutes: mock.minutes };
    let is_match = |attempt: &Attempt<'_>| {
        attempt.is(Flag::Partner)
            && !attempt.is(Flag::Finished)
            && attempt.settings() == Some(&settings)
    };

    study_store::with(|doc| {
        let attempt = doc.attempts(&mock.slug()).into_iter().find(is_match)?;
        Some(attempt_url(&attempt.id))
    })
}
