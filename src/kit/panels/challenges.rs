//! Challenges: goals that users try to reach in their own runs, checked by the engine.

use leptos::prelude::*;

use crate::player::playback::Playback;
use crate::site::study_store;
use crate::widgets::collapsible::Collapsible;
use hb_sim::Challenge;

/// A collapsible panel with the lab's challenges. Renders nothing if the lab has none.
#[component]
pub fn Challenges(
    /// The playback state.
    playback: Playback,
) -> impl IntoView {
    let all = playback.lab.challenges;
    let first = all.first()?;
    let state = ChallengeState::new(playback, first);
    let solved_count = move || state.solved.with(Vec::len);
    let summary = move || format!("Challenges {}/{}", solved_count(), all.len());
    Some(view! {
        <Collapsible class="lab-collapsible lab-tasks lab-challenges needs-wasm" summary=move || summary>
            <ChallengeTask state />
        </Collapsible>
    })
}

/// The selected challenge, with a menu for switching to another.
#[component]
fn ChallengeTask(state: ChallengeState) -> impl IntoView {
    let all = state.playback.lab.challenges.iter();
    let items = all
        .map(|challenge| view! { <ChallengeItem state challenge /> })
        .collect_view();
    view! {
        <label>
            "Challenge "
            <select data-set="challenge" on:change=move |event| state.select(&event_target_value(&event))>
                {items}
            </select>
        </label>
        <p class="task">{move || state.selected.get().0.task}</p>
        <div class="lab-tools">
            <button type="button" data-command="challenge-start" on:click=move |_| state.start()>"Start challenge"</button>
            <button
                type="button"
                data-command="challenge-hint"
                aria-expanded=move || state.show_hint.get().to_string()
                on:click=move |_| state.show_hint.update(|show_hint| *show_hint = !*show_hint)
            >
                "Hint"
            </button>
            <button type="button" data-command="challenge-solution" on:click=move |_| state.show_solution()>"Show solution"</button>
        </div>
        <p class="task-hint" hidden=move || !state.show_hint.get()>{move || state.selected.get().0.hint}</p>
        <p class="task-verdict" role="status" data-state=move || state.status_id()>{move || state.status_text()}</p>
        <Lesson state />
    }
}

/// The takeaway from a solved or revealed challenge, with a button that opens its follow-up
/// scenario.
#[component]
fn Lesson(state: ChallengeState) -> impl IntoView {
    let visible = Memo::new(move |_| {
        let task = state.selected.get();
        let is_revealed = matches!(
            state.progress.get(),
            Progress::SolutionShown | Progress::FollowUp
        );
        (!task.0.lesson.is_empty() && (is_revealed || state.is_solved(task.0))).then_some(task)
    });
    move || {
        let ChallengeRef(challenge) = visible.get()?;
        let follow_up = state.playback.lab.scenario(challenge.follow_up).map(|scenario| {
            let open = move |_| {
                state.progress.set(Progress::FollowUp);
                state.playback.open_scenario(scenario.id);
            };
            view! {
                <button type="button" data-command="challenge-beyond" on:click=open>{format!("Open scenario: {}", scenario.name)}</button>
            }
        });
        Some(view! { <p class="task-lesson">{challenge.lesson}</p> {follow_up} })
    }
}

#[component]
fn ChallengeItem(state: ChallengeState, challenge: &'static Challenge) -> impl IntoView {
    let is_selected = move || state.selected.get() == ChallengeRef(challenge);
    let name = move || {
        let prefix = if state.is_solved(challenge) {
            "✓ Solved: "
        } else {
            ""
        };
        format!("{prefix}{}", challenge.name)
    };
    view! {
        <option value=challenge.id selected=untrack(is_selected) prop:selected=is_selected>
            {name}
        </option>
    }
}

/// A challenge reference that compares by ID.
#[derive(Clone, Copy, Debug)]
struct ChallengeRef(&'static Challenge);

impl PartialEq for ChallengeRef {
    fn eq(&self, other: &Self) -> bool {
        self.0.id == other.0.id
    }
}

/// The user's progress on the selected challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    /// Not started. The current run may be unrelated.
    NotStarted,
    /// The run is checked whenever it changes.
    Started,
    /// The solution has been revealed.
    SolutionShown,
    /// The follow-up scenario is open.
    FollowUp,
}

/// The state of the challenge panel. Only the set of solved challenges is persisted.
#[derive(Clone, Copy, Debug)]
struct ChallengeState {
    playback: Playback,
    selected: RwSignal<ChallengeRef>,
    progress: RwSignal<Progress>,
    show_hint: RwSignal<bool>,
    /// The IDs of challenges solved without revealing the solution, in this session or an earlier
    /// one.
    solved: RwSignal<Vec<&'static str>>,
    /// The engine's verdict on the current run, or `None` if no attempt is in progress.
    verdict: Memo<Option<Result<(), String>>>,
}

impl ChallengeState {
    fn new(playback: Playback, first: &'static Challenge) -> Self {
        let selected = RwSignal::new(ChallengeRef(first));
        let progress = RwSignal::new(Progress::NotStarted);
        let solved = RwSignal::new(Vec::new());
        let verdict = Memo::new(move |_| {
            (progress.get() == Progress::Started)
                .then(|| (playback.lab.engine.check_challenge)(&playback.spec(), selected.get().0))
        });
        Effect::new(move |_| {
            study_store::open();
            let all = playback.lab.challenges.iter().map(|challenge| challenge.id);
            let was_solved =
                |id: &&str| study_store::with(|saved| saved.is_solved(playback.lab.id, id));
            solved.set(all.filter(was_solved).collect());
        });
        Effect::new(move |_| {
            if verdict.get() == Some(Ok(())) {
                let id = selected.get_untracked().0.id;
                study_store::update(|saved, now| saved.solve_challenge(playback.lab.id, id, now));
            }
        });
        Self {
            playback,
            selected,
            progress,
            show_hint: RwSignal::new(false),
            solved,
            verdict,
        }
    }

    fn select(&self, id: &str) {
        let found = self
            .playback
            .lab
            .challenges
            .iter()
            .find(|task| task.id == id);
        if let Some(challenge) = found {
            self.progress.set(Progress::NotStarted);
            self.show_hint.set(false);
            self.selected.set(ChallengeRef(challenge));
        }
    }

    fn start(&self) {
        self.playback
            .open_link(self.selected.get_untracked().0.start);
        self.progress.set(Progress::Started);
    }

    fn show_solution(&self) {
        self.progress.set(Progress::SolutionShown);
        self.playback
            .open_link(self.selected.get_untracked().0.solution);
    }

    fn is_solved(&self, challenge: &Challenge) -> bool {
        self.solved.with(|solved| solved.contains(&challenge.id))
    }

    /// Returns a status keyword for CSS: looking, missing, met, or shown.
    fn status_id(&self) -> &'static str {
        match (self.progress.get(), self.verdict.get()) {
            (Progress::SolutionShown, _) => "shown",
            (_, Some(Ok(()))) => "met",
            (_, Some(Err(_))) => "missing",
            (_, None) => "looking",
        }
    }

    fn status_text(&self) -> String {
        match (self.progress.get(), self.verdict.get()) {
            (Progress::SolutionShown, _) => {
                "This run is one solution. To try it yourself, restart the challenge.".to_owned()
            }
            (_, Some(Ok(()))) => "Solved. This run meets the goal.".to_owned(),
            (_, Some(Err(reason))) => format!("Not yet. {reason}"),
            (_, None) => String::new(),
        }
    }
}
