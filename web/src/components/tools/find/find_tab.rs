//! The tab that finds a run in which a condition becomes true.

use super::answer::{VerdictKind, other_run_note, run_card, verdict_box};
use super::bounds::FindBounds;
use super::completion::Vocabulary;
use super::condition_field::{ConditionField, FIELD_ID, parse_condition};
use super::progress::{Activity, effort, task_status};
use super::start::use_start_session;
use super::{TabContext, use_tab};
use crate::state::{Dispatcher, Phase, RunAction, RunState, TaskHandle, use_dispatcher, use_run};
use crate::ui::focus;
use crate::worker::jobs::Find;
use playground_core::script::{Aliases, Predicate};
use playground_core::session::Session;
use playground_scene::words::counted;
use playground_service::find::{Bounds, FoundRun, Report, Request, Verdict};
use std::rc::Rc;
use yew::prelude::*;

/// The most suggestions that get a button under the empty field.
const EXAMPLES_MAX: usize = 4;

/// What the user has entered.
#[derive(Clone, Default, PartialEq)]
pub(super) struct FindForm {
    /// The slug of the protocol for which the condition was typed.
    slug: &'static str,
    condition: String,
    bounds: Bounds,
    is_from_present: bool,
}

impl FindForm {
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
    let TabContext { form: stored, task, .. } = &tab;
    let form = stored.for_protocol(run.entry.meta.slug);
    let origin =
        Origin { start: use_start_session(&run), run: run.clone(), is_present: form.is_from_present };
    // Reading the session at every step would slow playback.
    let version =
        (run.id, origin.is_present.then_some((run.branch, (!run.playing).then_some(run.frame.step))));
    let vocabulary = use_memo(version, |_| origin.read(|session| Vocabulary::of(session, &run.aliases)));
    let condition = form.condition.clone();
    let problem = use_memo((version, condition.clone()), |(_, condition)| {
        origin.read(|session| problem_with(session, condition, &run.aliases))
    });
    let correction = use_memo((version, (*problem).clone()), |_| {
        origin.read(|session| correction_of(session, &condition, &run.aliases))
    });

    let on_bounds = {
        let form = form.clone();
        Callback::from(stored.setter()).reform(move |bounds| FindForm { bounds, ..form.clone() })
    };
    let on_condition = {
        let form = form.clone();
        Callback::from(stored.setter()).reform(move |condition| FindForm { condition, ..form.clone() })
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
    let activity = task.progress().map(|progress| Activity::of_search(&progress));
    html! {
        <div class="find">
            <form {onsubmit} novalidate=true>
                <ConditionField label="Find a run in which" placeholder="type a condition" submit_label="Find"
                    value={condition.clone()} vocabulary={vocabulary.clone()} on_change={&on_condition}
                    problem={(*problem).clone().map(AttrValue::from)} />
                if condition.is_empty() {
                    { suggestions(vocabulary.suggested.iter().take(EXAMPLES_MAX).map(|own| &own.text), &on_condition) }
                } else if correction.is_some() {
                    { suggestions(correction.iter(), &on_condition) }
                }
                { origin_choice(&form, run.frame.step, &Callback::from(stored.setter())) }
                <FindBounds bounds={form.bounds.clone()} on_change={on_bounds} />
            </form>
            <div>{ task_status(task, activity) }</div>
            <div class="find-answers" aria-live="polite">{ answers(&tab, &run, &dispatcher) }</div>
        </div>
    }
}

/// Where a search begins: at step 0, or at the open run's present step.
struct Origin {
    start: Rc<Box<dyn Session>>,
    run: Rc<RunState>,
    is_present: bool,
}

impl Origin {
    /// Calls `read` with a session that stands there.
    fn read<T>(&self, read: impl FnOnce(&dyn Session) -> T) -> T {
        if self.is_present { read(&*self.run.session.borrow()) } else { read(&**self.start) }
    }
}

/// Returns why a search for a condition cannot begin at a session's step, as a sentence.
fn problem_with(session: &dyn Session, condition: &str, aliases: &Aliases) -> Option<String> {
    let step = session.present();
    match parse_condition(session, condition, aliases) {
        Ok(predicate) => predicate?
            .holds(session, step)
            .then(|| format!("This is already true at step {step}, where the search would begin. Add “again” for a later time.")),
        Err(problem) => Some(problem),
    }
}

/// Returns what the error of an invalid condition suggests, if that is a whole condition and not only a word of it.
fn correction_of(session: &dyn Session, condition: &str, aliases: &Aliases) -> Option<String> {
    let error = Predicate::parse_with(session, condition, aliases).err()?;
    let is_whole = |own: &&str| own.contains(' ') && Predicate::parse_with(session, own, aliases).is_ok();
    error.suggestion().filter(is_whole).map(String::from)
}

fn suggestions<'a>(conditions: impl Iterator<Item = &'a String>, on_pick: &Callback<String>) -> Html {
    let buttons = conditions.map(|suggestion| {
        let text = suggestion.clone();
        let onclick = on_pick.reform(move |_: MouseEvent| {
            // The button is about to disappear, and Enter in the field starts the search.
            focus::focus_id(FIELD_ID);
            text.clone()
        });
        html! { <button type="button" class="button" {onclick}>{ suggestion }</button> }
    });
    html! { <div class="find-examples" role="group" aria-label="Suggested conditions">{ for buttons }</div> }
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

/// Renders the question, its verdict, and the runs found so far, of which the earlier ones are folded.
fn answers(
    TabContext { task, subject, .. }: &TabContext<FindForm, Find>,
    run: &RunState,
    dispatcher: &Dispatcher,
) -> Html {
    let has_ended = matches!(task.phase(), Phase::Finished | Phase::Cancelled);
    let (Some(subject), Some(request), Some(report)) = (subject.as_ref(), task.request(), task.report())
    else {
        return html! { if has_ended { <p>{ "Cancelled before the search began." }</p> } };
    };
    let Report { verdict, headline, sentence, meanings, advice, no_proof, found, progress, .. } = &*report;
    // Otherwise the report's verdict is the last run that it lists.
    let kind = match verdict {
        _ if !has_ended => None,
        Verdict::Impossible => Some(VerdictKind::Impossible),
        Verdict::Found | Verdict::NotFound => no_proof.map(|_| VerdictKind::Unknown),
    };
    if kind.is_none() && found.is_empty() {
        return Html::default();
    }
    let another = html! {
        if task.phase() == Phase::Finished && kind.is_none() {
            <button type="button" class="button" title="Find a run that differs in more than names and timing"
                onclick={task.callback::<MouseEvent>(TaskHandle::resume)}>
                { "Another" }
            </button>
        }
    };
    html! {
        <>
            <p class="fine">{ format!("“{}”, from step {}:", request.query.condition.trim(), request.start.length) }</p>
            if !meanings.is_empty() {
                <ul class="fine find-meanings" aria-label="What was tested">
                    for meaning in meanings {
                        <li>{ meaning }</li>
                    }
                </ul>
            }
            { other_run_note(subject, found.iter().map(|own| &own.recipe), run) }
            if let Some(kind) = kind {
                { verdict_box(kind, headline, html! {
                    <>
                        <p>{ sentence }</p>
                        if let Some(advice) = advice {
                            <p>{ advice }</p>
                        }
                        <p class="fine">{ effort(progress) }</p>
                    </>
                }) }
            }
            if let Some((latest, earlier)) = found.split_last() {
                { found_box(latest, found.len(), dispatcher, another) }
                if !earlier.is_empty() {
                    <details>
                        <summary>{ format!("Found before: {}", counted(earlier.len(), "run")) }</summary>
                        for (index, own) in earlier.iter().enumerate().rev() {
                            { found_box(own, index + 1, dispatcher, Html::default()) }
                        }
                    </details>
                }
            }
        </>
    }
}

/// Renders a run that was found. `number` counts the answers from 1.
fn found_box(found: &FoundRun, number: usize, dispatcher: &Dispatcher, another: Html) -> Html {
    let headline = if number == 1 { "Found a run".into() } else { format!("Found run {number}") };
    let details = html! { <><p>{ &found.sentence }</p>{ run_card(&found.recipe, &found.text, dispatcher, another) }</> };
    verdict_box(VerdictKind::Found, &headline, details)
}
