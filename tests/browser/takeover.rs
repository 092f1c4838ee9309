//! The moment when the program takes over a page that is there already: nothing of it may be seen.

use crate::lab::{self, NAME};
use crate::reader::visit;
use crate::walk::{Sight, nowhere};

/// Presses *To the start* as soon as the second take-over, which is the lab's, has begun.
const HASTY: &str = "const listen = window.addEventListener;
    let begun = 0;
    window.addEventListener = (type, heard, first) => {
        if (type === 'toggle' && first === true && ++begun === 2)
            setTimeout(() => document.querySelector('[data-do=start]').click());
        listen.call(window, type, heard, first);
    };";

#[test]
fn what_is_pressed_while_a_lab_is_taken_over_is_done() {
    visit().with_script(HASTY).read(|reader| async move {
        reader.go_to(&reader.address(&lab::page(NAME))).await;
        let said = "document.querySelector('.lab-place[data-ready]')?.textContent";
        let done = format!("{said}.includes('The beginning of the run.')");
        reader.until("the run is at its start", &done).await;
    });
}

#[test]
fn the_text_stays_as_the_file_gave_it() {
    nowhere(Sight::Retold);
}

#[test]
fn nothing_on_the_page_moves() {
    nowhere(Sight::Moved);
}

#[test]
fn the_elements_of_the_file_are_kept_and_not_made_anew() {
    nowhere(Sight::MadeAnew);
}
