//! Tasks: single function calls that are too slow for the main thread.
//!
//! Unlike a [`Batch`](super::Batch), a task has no partial results and never yields. The page
//! cancels one by terminating its worker.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The least progress that is worth a message.
const PROGRESS_STEP: f64 = 0.01;

/// A message from a task's worker to the page.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Message<T> {
    /// The worker has loaded and is waiting for input.
    Ready,
    /// The fraction of the work that is done, from 0 to 1.
    Progress(f64),
    /// The task's output.
    Done(T),
    /// The input could not be parsed.
    Failed,
}

impl<T: Serialize> Message<T> {
    /// Serializes the message. If `T` can't be represented in JSON, the result is empty, which the
    /// recipient can't parse.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

/// Calls `task` with the JSON `input` and a progress callback, and posts each [`Message`] as JSON.
pub fn run<I: DeserializeOwned, O: Serialize>(
    task: impl FnOnce(I, &mut dyn FnMut(f64)) -> O,
    input: &str,
    post: &mut dyn FnMut(&str),
) {
    let mut reported = 0.0;
    let mut progress = |done: f64| {
        if done - reported >= PROGRESS_STEP {
            reported = done;
            post(&Message::<O>::Progress(done).to_json());
        }
    };

    let result = match serde_json::from_str(input) {
        Ok(input) => Message::Done(task(input, &mut progress)),
        Err(_) => Message::Failed,
    };
    post(&result.to_json());
}

#[cfg(test)]
mod tests {
    use super::*;

    fn messages(input: &str) -> Vec<String> {
        let double = |number: u32, progress: &mut dyn FnMut(f64)| {
            [0.001, 0.5, 0.501].into_iter().for_each(progress);
            number * 2
        };
        let mut posted = Vec::new();
        run(double, input, &mut |text| posted.push(text.to_owned()));
        posted
    }

    #[test]
    fn posts_noticeable_progress_and_then_the_output() {
        assert_eq!(messages("21"), [r#"{"progress":0.5}"#, r#"{"done":42}"#]);
    }

    #[test]
    fn rejects_malformed_input() {
        assert_eq!(messages("[]"), [r#""failed""#]);
    }
}
