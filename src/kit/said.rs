//! What a lab answers to what the reader does. It is heard; that something was not done is also seen.

use leptos::ev;
use leptos::prelude::*;

use super::deck::Deck;

/// The last answer.
#[derive(Clone, Debug, Default)]
pub struct Answer {
    sentence: String,
    is_refusal: bool,
}

impl Deck {
    /// Says something aloud, of which the page shows enough.
    pub fn say(&self, sentence: &str) {
        self.answer(sentence, false);
    }

    /// Says and shows why nothing comes of what the reader has done.
    pub fn refuse(&self, why: &str) {
        self.answer(why, true);
    }

    /// Says the last event up to the cursor.
    pub(super) fn say_current(&self) {
        let now = self.at_untracked();
        let sentence = self.tape.with_untracked(|tape| {
            let last = tape.count_until(now).checked_sub(1)?;
            Some(format!("{}: {}", tape.when(last)?, tape.sentence(last)?))
        });
        self.say(&sentence.unwrap_or_default());
    }

    fn answer(&self, sentence: &str, is_refusal: bool) {
        self.said.set(Answer {
            sentence: sentence.to_owned(),
            is_refusal,
        });
    }
}

/// The live region. A refusal stands over the page until the reader does the next thing.
#[component]
pub fn Said(
    /// The run on the page.
    deck: Deck,
) -> impl IntoView {
    let is_refusal = Memo::new(move |_| deck.said.with(|said| said.is_refusal));
    Effect::new(move |_| {
        if is_refusal.get() {
            let pointer = window_event_listener(ev::pointerdown, move |_| deck.say(""));
            let key = window_event_listener(ev::keydown, move |_| deck.say(""));
            on_cleanup(move || {
                pointer.remove();
                key.remove();
            });
        }
    });
    view! {
        <p class="lab-said" class:visually-hidden=move || !is_refusal.get() class:is-refusal=move || is_refusal.get() role="status">
            {move || deck.said.with(|said| said.sentence.clone())}
        </p>
    }
}
