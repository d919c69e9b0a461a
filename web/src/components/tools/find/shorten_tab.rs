//! The tab that removes the actions that a run does not need for its outcome.

use super::answer::{VerdictKind, other_run_note, run_buttons, run_text, verdict_box};
use super::condition_field::{ConditionField, FIELD_ID, parse_condition};
use super::progress::{Activity, refusal, task_status};
use super::{Subject, TabContext, use_tab};
use crate::state::{Dispatcher, Phase, RunAction, RunState, TaskHandle, use_dispatcher, use_run};
use crate::ui::{Checkbox, focus};
use crate::worker::jobs::Shorten;
use playground_analysis::search::{Outcome, SearchError};
use playground_scene::words::grouped;
use playground_service::shorten::{Report, Request};
use yew::prelude::*;

const INTRODUCTION: &str = "Removes faults, repairs and operations from this run for as long as it still goes wrong. \
    Without a condition, it keeps the run's violation or its worst anomaly.";
const NOTHING_BAD: &str = "nothing goes wrong in this run so far: no property fails, and it has no anomaly. \
    Play it further, or type a condition that the shorter run must reach";

/// What the user has entered in the tab that shortens a run.
#[derive(Clone, PartialEq, Default)]
pub(in crate::components::tools) struct ShortenForm {
    /// The slug of the protocol for which the condition was typed.
    slug: &'static str,
    /// The condition to keep; empty for the worst thing in the run.
    condition: String,
    /// Whether the condition must hold at the run's last step.
    at_end: bool,
}

impl ShortenForm {
    fn outcome(&self) -> Option<Outcome> {
        let condition = self.condition.trim();
        (!condition.is_empty()).then(|| Outcome { condition: condition.into(), at_end: self.at_end })
    }
}

/// The removal of actions that the run's outcome does not need.
#[component]
pub fn ShortenTab() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let slug = run.entry.meta.slug;
    let tab = use_tab::<ShortenForm, Shorten>(slug);
    let stored = tab.form.clone();
    let form =
        if stored.slug == slug { (*stored).clone() } else { ShortenForm { slug, ..ShortenForm::default() } };
    // Suggestions leave out what is true already, so they are taken at step 0.
    let problem = use_memo((run.id, form.condition.clone()), |(_, condition)| {
        parse_condition(&run.session.borrow(), condition, &run.aliases).err().map(AttrValue::from)
    });

    let (set_form, at_end, condition) =
        (Callback::from(stored.setter()), form.at_end, form.condition.clone());
    let on_condition = set_form.reform(move |condition| ShortenForm { slug, condition, at_end });
    let on_at_end = set_form.reform(move |at_end| ShortenForm { slug, condition: condition.clone(), at_end });
    let onsubmit = {
        let (tab, run, dispatcher) = (tab.clone(), run.clone(), dispatcher.clone());
        let (outcome, is_valid) = (form.outcome(), problem.is_none());
        move |event: SubmitEvent| {
            event.prevent_default();
            if !is_valid {
                return focus::focus_id(FIELD_ID);
            }
            let (recipe, aliases) = (run.session.borrow().recipe(), (*run.aliases).clone());
            tab.start(Request { run: recipe, outcome: outcome.clone(), aliases }, &run);
            dispatcher.send(RunAction::Pause);
        }
    };
    html! {
        <div class="find">
            <p class="fine">{ INTRODUCTION }</p>
            <form {onsubmit}>
                <ConditionField label="The shorter run must still reach" placeholder="the worst thing in this run"
                    submit_label="Shorten" value={form.condition.clone()} problem={(*problem).clone()}
                    on_change={on_condition} />
                if form.outcome().is_some() {
                    <Checkbox label="It must be true when the run ends" checked={at_end} on_change={on_at_end} />
                }
            </form>
            <div>{ status(&tab.task) }</div>
            <div class="find-answers" aria-live="polite">{ answer(&tab, &run, &dispatcher) }</div>
        </div>
    }
}

fn status(task: &TaskHandle<Shorten>) -> Html {
    if task.phase() == Phase::Refused(SearchError::NothingBad.to_string()) {
        return refusal(NOTHING_BAD);
    }
    let counts =
        task.progress().map(|own| format!("Actions left: {} of {}.", own.actions, own.actions_before));
    task_status(task, counts.map(|counts| Activity { title: "Removing actions", counts, bar: None }))
}

fn answer(
    TabContext { task, subject, .. }: &TabContext<ShortenForm, Shorten>,
    run: &RunState,
    dispatcher: &Dispatcher,
) -> Html {
    match (subject.as_ref(), task.result(), task.phase()) {
        (Some(subject), Some(report), _) => html! {
            <>
                { other_run_note(subject, [&report.recipe], run) }
                { shortened_box(subject, &report, dispatcher) }
            </>
        },
        (Some(subject), _, Phase::Refused(_)) => other_run_note(subject, [], run),
        (.., Phase::Cancelled) => html! { <p>{ "Cancelled. Your run is unchanged." }</p> },
        _ => Html::default(),
    }
}

fn shortened_box(subject: &Subject, report: &Report, dispatcher: &Dispatcher) -> Html {
    let Report { headline, sentence, recipe, text, progress, .. } = report;
    let change = |before: u64, after: u64| format!("{} → {}", grouped(before), grouped(after));
    let details = html! {
        <>
            <p>{ sentence }</p>
            <dl class="facts">
                <div><dt>{ "Actions" }</dt><dd>{ change(progress.actions_before as u64, progress.actions as u64) }</dd></div>
                <div><dt>{ "Steps" }</dt><dd>{ change(subject.run.length, recipe.length) }</dd></div>
            </dl>
            { run_buttons(recipe, dispatcher, Html::default()) }
            { run_text(text) }
        </>
    };
    verdict_box(VerdictKind::Found, headline, details)
}
