//! The state of the study group page: what its link opens, and the changes that the leader makes.
//!
//! The page shows a plan as it's saved, so every tab shows the same one. Only a damaged link is
//! shown without being saved.

use std::sync::Arc;

use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate};

use super::history::{Change, History, Step};
use super::{absolute_url, offer};
use crate::shared::form;
use crate::shared::library::{Library, LoadState};
use hb_book::Courses;
use hb_components::dom::history_entry;
use hb_components::dom::tab;
use hb_components::dom::{focus, url_codec};
use hb_components::panels::share::CopyState;
use hb_components::site::run_url::normalize;
use hb_components::site::{clock, groups, study_store};
use hb_route::Route;
use hb_study::Document;
use hb_study::groups::{
    FullMeeting, GroupPlan, Meeting, Refusal, Relation, Schedule, is_question_anchor,
};

/// What the page shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The book's courses.
    Offer,
    /// A course or a meeting.
    Plan(Source),
    /// Nothing yet, because a link can't be checked until the courses have loaded.
    Waiting,
    /// The responses in this URL fragment.
    Responses(String),
}

/// Where the plan on screen comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// The saved plan with this [`GroupPlan::id`].
    Saved(String),
    /// What could be read of a damaged link.
    Damaged(Box<GroupPlan>),
}

impl Source {
    /// Returns text that tells it from any other source.
    pub fn id(&self) -> String {
        match self {
            Self::Saved(id) => id.clone(),
            Self::Damaged(plan) => plan.fragment(),
        }
    }

    /// Returns the plan, and subscribes to it.
    fn plan(&self) -> Option<GroupPlan> {
        match self {
            Self::Saved(id) => study_store::with(|doc| doc.group_plan(id)),
            Self::Damaged(plan) => Some((**plan).clone()),
        }
    }
}

/// Why a link wasn't saved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// It's damaged, as these messages explain.
    Problems(Vec<String>),
    /// It has this plan, which was edited apart from the saved one.
    Diverged(GroupPlan),
    /// It has this plan, from which the saved one was made.
    Outdated(GroupPlan),
}

/// The whole page's state.
#[derive(Clone, Copy, Debug)]
pub struct Group {
    /// Whether saved progress can be shown yet.
    pub is_hydrated: RwSignal<bool>,
    pub courses: Memo<LoadState<Courses>>,
    pub screen: Memo<Screen>,
    pub notice: RwSignal<Option<Notice>>,
    /// The [`Meeting::key`] of the meeting that the reader has chosen instead of the next one.
    pub chosen: RwSignal<Option<String>>,
    /// Whether the leader's controls are shown.
    pub is_editing: RwSignal<bool>,
    history: RwSignal<History>,
    /// It outlives the screens, because starting a course copies its link and replaces the form.
    pub copied: CopyState,
    /// What to tell the reader when the next plan appears.
    pub arrival_message: StoredValue<Option<String>>,
    /// Replaces the page's URL with another that is relative to the site root.
    replace_url: Callback<String>,
}

impl Group {
    /// Creates the state. Once the page has hydrated, it follows the URL's fragment.
    pub fn new() -> Self {
        let library = expect_context::<Library>();
        let courses = Memo::new(move |_| library.courses());
        let is_hydrated = form::hydrated();
        let notice = RwSignal::new(None);
        let is_editing = editor_state();
        let chosen = chosen_meeting();
        let history = RwSignal::new(History::default());
        Effect::new(move |_| history.set(History::load()));

        let navigate = use_navigate();
        let replace_url = Callback::new(move |url: String| {
            let options = NavigateOptions { replace: true, scroll: false, ..Default::default() };
            navigate(&format!("/{url}"), options);
        });

        // It's `None` where the URL leaves the choice to the page.
        let requested = RwSignal::new(Some(Screen::Offer));
        let fragment = use_location().hash;
        Effect::new(move |_| {
            study_store::open();
            let fragment = normalize(&fragment.get());
            let courses = courses.get();
            let (screen, problem) = untrack(|| open_link(&fragment, &courses));
            if matches!(problem, Some(Notice::Problems(_) | Notice::Diverged(_))) {
                is_editing.set(false);
            }
            requested.set(screen.or_else(|| untrack(soonest_group)));
            notice.set(problem);
        });
        let screen = Memo::new(move |_| {
            let exists = |screen: &Screen| !matches!(screen, Screen::Plan(source) if source.plan().is_none());
            requested.get().filter(exists).or_else(soonest_group).unwrap_or(Screen::Offer)
        });

        Self {
            is_hydrated,
            courses,
            screen,
            notice,
            chosen,
            is_editing,
            history,
            copied: CopyState::new(),
            arrival_message: StoredValue::new(None),
            replace_url,
        }
    }

    /// Saves a new plan as one that the reader leads, and shows it.
    pub fn start(self, plan: &GroupPlan) {
        let plan = match self.courses.get_untracked() {
            LoadState::Ready(courses) => plan.clone().completed(&courses),
            _ => plan.clone(),
        };
        study_store::update(|doc, now| doc.save_group_plan(&plan, now));
        self.show(&plan, None);
    }

    /// Starts a plan with only this meeting, and opens it in the editor.
    pub fn start_alone(self, meeting: Meeting) {
        self.start(&groups::plan_alone(meeting));
        self.is_editing.set(true);
    }

    /// Saves a link's plan in place of the one that it has diverged from.
    pub fn adopt(self, link: &GroupPlan) {
        self.record_discard(&link.id, Some(link));
        study_store::update(|doc, now| doc.adopt_link(link, now));
        self.notice.set(None);
        self.show(link, None);
    }

    /// Goes back to an earlier version of a plan. That's a new revision, so members follow it.
    pub fn revert_to(self, earlier: &GroupPlan) {
        let saved = study_store::with_untracked(|doc| doc.group_plan(&earlier.id));
        let Some(saved) = saved else { return };

        match groups::save_revision(&saved, earlier.clone()) {
            Ok(plan) => {
                let change = Change::Edit { meeting: None, past_count: count_past(&plan) };
                self.update_history(|history| history.record(change, &saved, Some(&plan)));
                self.show(&plan, None);
            }
            Err(refusal) => self.notice.set(Some(Notice::Problems(vec![refusal.to_string()]))),
        }
    }

    /// Returns the step that led to the plan on screen, and subscribes to it.
    pub fn last_step(self) -> Option<Step> {
        let Screen::Plan(source @ Source::Saved(_)) = self.screen.get() else { return None };
        self.history.read().last(&source.plan()?).cloned()
    }

    /// Returns the step in which the reader left a group, if that's the last thing they did and they
    /// haven't joined it again. Subscribes to it.
    pub fn last_departure(self) -> Option<Step> {
        let step = self.history.read().last_departure().cloned()?;
        let id = step.before()?.id;
        study_store::with(|doc| doc.group_plan(&id).is_none()).then_some(step)
    }

    /// Brings back the plan that a [`Change::Discard`] removed.
    pub fn restore(self, step: &Step) {
        let (Change::Discard { copy }, Some(plan)) = (&step.change, step.before()) else { return };
        let copy = Document::from_lines(copy);
        study_store::update(|doc, now| doc.overwrite(&copy, now));
        self.update_history(|history| history.forget(step));

        let restored = study_store::with_untracked(|doc| doc.group_plan(&plan.id));
        self.show(&restored.unwrap_or(plan), None);
    }

    /// Keeps a copy of the saved plan with this ID, which is about to give way to `successor`, or to
    /// none.
    fn record_discard(self, id: &str, successor: Option<&GroupPlan>) {
        let Some(plan) = study_store::with_untracked(|doc| doc.group_plan(id)) else { return };
        let copy = study_store::with_untracked(|doc| doc.copy_group_plan(id).to_lines());
        self.update_history(|history| history.record(Change::Discard { copy }, &plan, successor));
    }

    fn update_history(self, change: impl FnOnce(&mut History)) {
        self.history.update(|history| {
            change(history);
            history.save();
        });
    }

    /// Shows a saved plan, at the meeting with this [`Meeting::key`] or else at the next one.
    pub fn show(self, plan: &GroupPlan, key: Option<String>) {
        self.is_editing.set(false);
        self.replace_url.run(plan.url());
        self.choose(key);
    }

    /// Shows the group that meets soonest, or else the book's courses.
    pub fn show_home(self) {
        self.is_editing.set(false);
        self.replace_url.run(Route::Group.url());
        self.choose(None);
    }

    /// Shows the meeting with this [`Meeting::key`], or else the next one, and focuses its heading.
    pub fn choose(self, key: Option<String>) {
        self.chosen.set(key);
        request_animation_frame(|| {
            window().scroll_to_with_x_and_y(0.0, 0.0);
            focus::move_to_selector(".group-screen h2");
        });
    }

    /// Copies a plan's link.
    pub fn copy_link(self, plan: &GroupPlan) {
        self.copied.copy(absolute_url(plan));
        study_store::update(|doc, now| doc.mark_shared(plan, now));
    }

    /// Leaves a group, and shows another or offers the book's courses again.
    pub fn leave(self, plan: &GroupPlan) {
        self.record_discard(&plan.id, None);

        // Its link would save it again on the next reload.
        self.show_home();
        study_store::update(|doc, now| doc.leave_group(plan, now));
    }
}

/// Returns the reader's choice of meeting. The group's link doesn't name one, so the tab keeps it
/// through Back and a reload.
fn chosen_meeting() -> RwSignal<Option<String>> {
    let chosen = RwSignal::new(None);
    Effect::new(move |previous: Option<()>| {
        if previous.is_none() {
            chosen.set(tab::read_text(groups::CHOSEN_MEETING_KEY));
        }
        tab::write_text(groups::CHOSEN_MEETING_KEY, &chosen.get().unwrap_or_default());
    });
    chosen
}

/// Returns whether the editor is open. Each history entry has its own answer, so Back and a reload
/// keep the editor, and a link opens without it.
fn editor_state() -> RwSignal<bool> {
    let is_editing = RwSignal::new(false);
    let key = || format!("editing {}", history_entry::id().unwrap_or_default());
    let restore = move || {
        let was_open = tab::read_text(&key()).is_some();
        if is_editing.try_get_untracked() == Some(!was_open) {
            is_editing.set(was_open);
        }
    };

    Effect::new(move |previous: Option<()>| {
        if previous.is_none() {
            restore();
        }
        tab::write_text(&key(), if is_editing.get() { "yes" } else { "" });
    });

    // The router changes its location before it adds the entry.
    let fragment = use_location().hash;
    Effect::watch(
        move || fragment.track(),
        move |(), _, _| request_animation_frame(restore),
        false,
    );
    is_editing
}

/// Returns how many of a plan's meetings are past.
pub fn count_past(plan: &GroupPlan) -> usize {
    plan.past_meetings(&clock::reader_clock_untracked()).len()
}

/// Returns the screen of the group that meets soonest, and subscribes to the reader's groups.
fn soonest_group() -> Option<Screen> {
    let plans = study_store::with(|doc| doc.group_plans(&clock::reader_clock_untracked()));
    Some(Screen::Plan(Source::Saved(plans.into_iter().next()?.id)))
}

/// Saves the plan in a URL fragment if that's safe. Returns what to show, unless the fragment
/// doesn't say.
fn open_link(fragment: &str, courses: &LoadState<Courses>) -> (Option<Screen>, Option<Notice>) {
    let (link, mut warnings) = match GroupPlan::parse(fragment) {
        Some(Ok(parsed)) => parsed,
        Some(Err(error)) => return (None, Some(Notice::Problems(vec![error]))),
        None => return (screen_at(fragment, courses), None),
    };

    let LoadState::Ready(courses) = courses else {
        return (Some(Screen::Waiting), None);
    };
    match link.check(courses) {
        Ok(unknown_weeks) => warnings.extend(unknown_weeks),
        Err(error) => return (None, Some(Notice::Problems(vec![error]))),
    }

    // A damaged link must not replace the saved plan, or pass for a complete one later.
    let link = link.completed(courses);
    if !warnings.is_empty() {
        let screen = Screen::Plan(Source::Damaged(Box::new(link)));
        return (Some(screen), Some(Notice::Problems(warnings)));
    }

    let link = study_store::with(|doc| doc.identify(link));
    let screen = Screen::Plan(Source::Saved(link.id.clone()));
    let notice = match study_store::with(|doc| doc.relation_of(&link)) {
        Relation::Current => {
            study_store::update(|doc, now| doc.adopt_link(&link, now));
            None
        }
        // A member's old links, as in their calendar, just lead to the group.
        Relation::Outdated if !study_store::with(|doc| doc.leads(&link)) => None,
        Relation::Outdated => Some(Notice::Outdated(link)),
        Relation::Diverged => Some(Notice::Diverged(link)),
    };
    (Some(screen), notice)
}

/// Returns the screen that a fragment other than a group's link asks for.
fn screen_at(fragment: &str, courses: &LoadState<Courses>) -> Option<Screen> {
    if fragment.starts_with(url_codec::FRAGMENT_PREFIX) {
        return Some(Screen::Responses(fragment.to_owned()));
    }
    let is_in_offer = match courses {
        LoadState::Ready(courses) => offer::has_anchor(courses, fragment),
        _ => !fragment.is_empty() && !is_question_anchor(fragment),
    };
    is_in_offer.then_some(Screen::Offer)
}

/// The plan on screen.
#[derive(Clone, Copy, Debug)]
pub struct OpenPlan {
    pub group: Group,
    pub courses: StoredValue<Arc<Courses>>,
    pub plan: Memo<GroupPlan>,
    /// Whether the plan is saved. A preview, or one from a damaged link, can't be edited or passed
    /// on.
    pub is_saved: bool,
    /// Every meeting, in order.
    pub full_meetings: Memo<Vec<FullMeeting>>,
    /// The meeting on screen.
    pub full_meeting: Memo<FullMeeting>,
    /// A message about the last thing that the reader did, or empty.
    pub status: RwSignal<String>,
}

impl OpenPlan {
    /// Returns the state for the plan that the page shows now, if it shows one.
    pub fn new(group: Group, courses: Arc<Courses>) -> Option<Self> {
        let Screen::Plan(source) = group.screen.get_untracked() else {
            return None;
        };
        let initial = untrack(|| source.plan())?;
        let is_saved = !matches!(source, Source::Damaged(_));
        let courses = StoredValue::new(courses);

        // The views can run once more after the plan is deleted, before they are removed.
        let plan = Memo::new(move |_| {
            let plan = source.plan();
            plan.unwrap_or_else(|| initial.clone()).completed(&courses.read_value())
        });
        Some(Self::from_plan(group, courses, plan, is_saved))
    }

    /// Returns the state for previewing a course's slides. It has no dates, and isn't saved.
    pub fn preview(group: Group, courses: Arc<Courses>, course: &str) -> Option<Self> {
        let preview = GroupPlan::preview(&courses.course(course)?.id).completed(&courses);
        let plan = Memo::new(move |_| preview.clone());
        Some(Self::from_plan(group, StoredValue::new(courses), plan, false))
    }

    /// Derives the rest of the state from the plan.
    fn from_plan(
        group: Group,
        courses: StoredValue<Arc<Courses>>,
        plan: Memo<GroupPlan>,
        is_saved: bool,
    ) -> Self {
        let full_meetings = Memo::new(move |_| plan.read().full_meetings(&courses.read_value()));
        let full_meeting = Memo::new(move |_| {
            let full_meetings = full_meetings.read();
            let key = group.chosen.get();
            let clock = clock::reader_clock();

            let chosen = full_meetings
                .iter()
                .find(|full_meeting| Some(&full_meeting.meeting.key) == key.as_ref());
            let next = full_meetings.iter().find(|next| !next.meeting.is_over(&clock));
            chosen.or(next).or(full_meetings.last()).cloned().unwrap_or_default()
        });

        let status = RwSignal::new(String::new());
        Self { group, courses, plan, is_saved, full_meetings, full_meeting, status }
    }

    /// Returns the name of a draft that belongs to the meeting on screen.
    pub fn draft_name(self, field: &str) -> String {
        let meeting =
            self.full_meeting.try_with_untracked(|full_meeting| full_meeting.meeting.key.clone());
        format!("meeting/{}/{field}", meeting.unwrap_or_default())
    }

    /// Returns whether it has the meeting with this [`Meeting::key`].
    pub fn has_meeting(self, key: &str) -> bool {
        self.full_meetings
            .read_untracked()
            .iter()
            .any(|full_meeting| full_meeting.meeting.key == key)
    }

    /// Returns a meeting's place in its course, as in `Week 2 of 8`.
    pub fn week_label(self, full_meeting: &FullMeeting) -> Option<String> {
        let full_meetings = self.full_meetings.read();
        let Meeting { key, interval, .. } = &full_meeting.meeting;
        let index = full_meetings.iter().position(|other| other.meeting.key == *key)?;
        Some(format!("{} of {}", interval.as_ref()?.name_meeting(index + 1), full_meetings.len()))
    }

    /// Changes the plan, and saves it as a step that can be undone. The same meeting stays on
    /// screen, unless it's removed.
    pub fn edit(self, change: impl FnOnce(&mut GroupPlan)) {
        self.try_edit(|plan| {
            change(plan);
            Ok(())
        });
    }

    /// Like [`Self::edit`], for a change that can be refused.
    fn try_edit(self, change: impl FnOnce(&mut GroupPlan) -> Result<(), Refusal>) {
        // A field that is removed with its page reports a change.
        let Some(before) = self.plan.try_get_untracked() else { return };
        let meeting = Some(self.full_meeting.read_untracked().meeting.key.clone());

        let mut changed = before.clone();
        if self.save(change(&mut changed).map(|()| changed)) {
            let after = self.plan.get_untracked();
            let change = Change::Edit { meeting, past_count: count_past(&after) };
            self.group.update_history(|history| history.record(change, &before, Some(&after)));
        }
    }

    /// Returns the edit that led to the plan on screen, and subscribes to it.
    pub fn last_edit(self) -> Option<Step> {
        let step = self.group.last_step()?;
        let Change::Edit { past_count, .. } = step.change else { return None };

        // Undo must not move a meeting that has been held since.
        let clock = clock::reader_clock();
        let before = step.before()?.completed(&self.courses.read_value()).past_meetings(&clock);
        let past = self.plan.read().past_meetings(&clock);
        past.iter().skip(past_count).all(|held| before.contains(held)).then_some(step)
    }

    /// Reverses the [last edit](Self::last_edit), and shows the meeting in which it was made.
    pub fn undo_edit(self) {
        let Some(step) = untrack(|| self.last_edit()) else { return };
        let (Change::Edit { meeting, .. }, Some(before)) = (&step.change, step.before()) else {
            return;
        };
        let before = before.completed(&self.courses.read_value());

        if self.save(Ok(before)) {
            self.group.update_history(|history| history.forget(&step));
            self.group.chosen.set(meeting.clone());
            self.status.set("Undone.".to_owned());
        }
    }

    /// Saves a changed plan as the next revision. Returns `false`, and says why, if it can't.
    fn save(self, changed: Result<GroupPlan, Refusal>) -> bool {
        let shown = self.full_meeting.read_untracked().meeting.key.clone();
        self.group.chosen.set(Some(shown.clone()));

        let saved =
            changed.and_then(|changed| groups::save_revision(&self.plan.get_untracked(), changed));
        match saved {
            Ok(plan) => self.group.replace_url.run(plan.url()),
            Err(refusal) => {
                self.status.set(refusal.to_string());
                return false;
            }
        }

        let Meeting { key, title, .. } = self.full_meeting.get_untracked().meeting;
        let has_changed = key != shown;
        self.status.set(if has_changed {
            format!("Now editing “{title}.”")
        } else {
            String::new()
        });
        true
    }

    /// Shows `message` and returns `true`, unless the last edit was refused.
    pub fn confirm(self, message: &str) -> bool {
        let is_saved = self.status.read_untracked().is_empty();
        if is_saved {
            self.status.set(message.to_owned());
        }
        is_saved
    }

    /// Changes the course's schedule, and saves the plan.
    pub fn edit_schedule(self, change: impl FnOnce(&mut Schedule)) {
        self.edit(|plan| plan.schedule_mut().map_or((), change));
    }

    /// Changes the meeting on screen, and saves the plan.
    pub fn edit_meeting(self, change: impl FnOnce(&mut Meeting)) {
        self.try_edit_meeting(|meeting| {
            change(meeting);
            Ok(())
        });
    }

    /// Like [`Self::edit_meeting`], for a change that can be refused.
    pub fn try_edit_meeting(self, change: impl FnOnce(&mut Meeting) -> Result<(), Refusal>) {
        self.try_edit(|plan| {
            let key = self.full_meeting.read_untracked().meeting.key.clone();
            plan.meeting_mut(&key).map_or(Ok(()), change)
        });
    }
}
