//! The tab that finds a run in which a condition becomes true.

use super::answer::{later_actions_note, other_run_note};
use super::bounds::FindBounds;
use super::condition_field::{ConditionField, FIELD_ID};
use super::find_answer::find_answer;
use super::start::use_start_session;
use super::{TabContext, use_tab};
use crate::state::{RunAction, RunState, use_dispatcher, use_run};
use crate::ui::{edit, focus};
use crate::worker::jobs::Find;
use playground_engine::script::{Aliases, Correction, Predicate};
use playground_engine::session::Session;
use playground_scene::words::capitalised;
use playground_service::find::{Bounds, Request};
use std::rc::Rc;
use yew::prelude::*;

/// What the user has entered in the tab that finds a run.
#[derive(Clone, Default, PartialEq)]
pub(in crate::components::tools) struct FindForm {
    /// The slug of the protocol for which the condition was typed.
    slug: &'static str,
    condition: String,
    bounds: Bounds,
    is_from_present: bool,
    /// Whether to focus the condition field after the next render, because the button that opened this tab no longer exists.
    wants_focus: bool,
}

impl FindForm {
    /// Returns a form with a condition and the default bounds.
    pub(super) fn new(slug: &'static str, condition: String) -> Self {
        Self { slug, condition, wants_focus: true, ..Self::default() }
    }

    /// Returns this form with the wish to focus its condition.
    pub(super) fn focused(&self) -> Self {
        Self { wants_focus: true, ..self.clone() }
    }

    /// Returns the form for a protocol. The condition of another protocol is dropped.
    fn for_protocol(&self, slug: &'static str) -> Self {
        let condition = if self.slug == slug { self.condition.clone() } else { String::new() };
        Self { slug, condition, ..self.clone() }
    }
}

/// The search for a run in which a condition becomes true.
#[component]
pub fn FindTab() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let tab = use_tab::<FindForm, Find>(run.entry.meta.slug);
    let TabContext { form: stored, task, subject } = &tab;
    let form = stored.for_protocol(run.entry.meta.slug);
    let origin =
        Origin { start: use_start_session(&run), run: run.clone(), is_present: form.is_from_present };
    // Reading the session at every step would slow playback.
    let version =
        (run.id, origin.is_present.then_some((run.branch, (!run.playing).then_some(run.frame.step))));
    let condition = form.condition.clone();
    let checked = use_memo((version, condition.clone()), |(_, condition)| {
        origin.read(|session| problem_with(session, condition, &run.aliases))
    });
    let (problem, suggestions) = (*checked).clone().unzip();
    use_effect_with(stored.clone(), |stored| {
        if stored.wants_focus {
            focus::focus_id(FIELD_ID);
            stored.set(FindForm { wants_focus: false, ..(**stored).clone() });
        }
    });

    let on_bounds =
        edit(&form, &Callback::from(stored.setter()), |form, bounds: Bounds| form.bounds = bounds);
    let on_condition = {
        let (form, task) = (form.clone(), task.clone());
        Callback::from(stored.setter()).reform(move |condition| {
            // An answer must not stay under another condition.
            task.clear();
            FindForm { condition, ..form.clone() }
        })
    };
    let onsubmit = {
        let (tab, form, dispatcher) = (tab.clone(), form.clone(), dispatcher.clone());
        let is_valid = problem.is_none() && !condition.trim().is_empty();
        move |event: SubmitEvent| {
            event.prevent_default();
            if !is_valid {
                return focus::focus_id(FIELD_ID);
            }
            let start = origin.read(|session| session.recipe_here());
            let request = Request::within(start, &form.condition, &form.bounds);
            tab.start(Request { aliases: (*origin.run.aliases).clone(), ..request }, &origin.run);
            dispatcher.send(RunAction::Pause);
        }
    };
    html! {
        <div class="find">
            <form {onsubmit} novalidate=true>
                <ConditionField label="Find a run in which" placeholder="pick words, or type" submit_label="Find"
                    value={condition.clone()} on_change={&on_condition}
                    problem={problem.map(AttrValue::from)} />
                { corrections(&suggestions.unwrap_or_default(), &on_condition) }
                { origin_choice(&form, run.frame.step, &Callback::from(stored.setter())) }
                { later_actions_note(&run, if form.is_from_present { run.frame.step } else { 0 }) }
                <details class="find-options">
                    <summary>{ "Options" }</summary>
                    <FindBounds bounds={form.bounds.clone()} on_change={on_bounds} />
                </details>
            </form>
            if let (Some(subject), Some(report)) = (subject.as_ref(), task.report()) {
                { other_run_note(subject, report.found.iter().map(|own| &own.recipe), &run) }
            }
            { find_answer(task, &run, &dispatcher) }
        </div>
    }
}

/// Where a search begins: at step 0, or at the open run's present step.
struct Origin {
    start: Rc<Session>,
    run: Rc<RunState>,
    is_present: bool,
}

impl Origin {
    /// Calls `read` with a session that stands there.
    fn read<T>(&self, read: impl FnOnce(&Session) -> T) -> T {
        if self.is_present { read(&self.run.session.borrow()) } else { read(&self.start) }
    }
}

/// Returns an error message and any suggested corrections if `condition` is invalid, or is already true at the current step of `session`.
fn problem_with(session: &Session, condition: &str, aliases: &Aliases) -> Option<(String, Vec<Correction>)> {
    let step = session.present();
    match Predicate::read(session, condition, aliases) {
        _ if condition.trim().is_empty() => None,
        Ok(predicate) => predicate.holds(session, step).then(|| {
            let advice = "Add “again” for a later time.";
            (format!("This is already true at step {step}, where the search would begin. {advice}"), vec![])
        }),
        Err(error) => Some((format!("{}.", capitalised(&error.text)), error.suggestions)),
    }
}

/// Renders a button for each suggested correction of the condition, with a warning about any words that it drops or weakens.
fn corrections(corrections: &[Correction], on_pick: &Callback<String>) -> Html {
    let buttons = corrections.iter().map(|Correction { condition, left_out, .. }| {
        let text = condition.clone();
        let onclick = on_pick.reform(move |_: MouseEvent| {
            // The button is about to disappear, and Enter in the field starts the search.
            focus::focus_id(FIELD_ID);
            text.clone()
        });
        html! {
            <button type="button" class="button" {onclick}>
                <span>{ condition }</span>
                if !left_out.is_empty() {
                    <b>{ format!("Another question: it drops or weakens “{}”.", left_out.join("”, “")) }</b>
                }
            </button>
        }
    });
    html! {
        if !corrections.is_empty() {
            <div class="find-examples" role="group" aria-label="Suggested conditions">{ for buttons }</div>
        }
    }
}

fn origin_choice(form: &FindForm, step: u64, on_change: &Callback<FindForm>) -> Html {
    let choice = |is_from_present: bool, label: String| {
        let chosen = FindForm { is_from_present, ..form.clone() };
        html! {
            <label class="check">
                <input type="radio" name="find-origin" checked={form.is_from_present == is_from_present}
                    onchange={on_change.reform(move |_| chosen.clone())} />
                { label }
            </label>
        }
    };
    html! {
        <div class="find-origin" role="radiogroup" aria-label="Where the search begins">
            { choice(false, "From the start".into()) }
            { choice(true, format!("From this step ({step})")) }
        </div>
    }
}
