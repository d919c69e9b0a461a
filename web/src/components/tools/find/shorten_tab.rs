//! The tab that removes the actions that a run does not need for its outcome.

use super::TabContext;
use super::answer::{VerdictKind, other_run_note, run_card, verdict_box};
use super::completion::Vocabulary;
use super::condition_field::{ConditionField, FIELD_ID, parse_condition};
use super::job::{Job, Question, Status, use_job_of_protocol};
use super::progress::job_status;
use super::start::use_start_session;
use crate::components::tools::side_by_side::{RunPair, use_side_by_side};
use crate::state::{Dispatcher, RunAction, RunState, use_dispatcher, use_run};
use crate::ui::text::{counted, grouped};
use crate::ui::{Checkbox, focus};
use crate::worker::jobs::find::{Reply, Request};
use playground_core::search::{Outcome, Shortened};
use yew::prelude::*;

const INTRODUCTION: &str = "Removes faults, repairs and operations from this run for as long as it still goes wrong. \
    Without a condition, it keeps the run's violation or its worst anomaly.";

/// What the user has entered.
#[derive(Clone, PartialEq, Default)]
pub(super) struct ShortenForm {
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
    let TabContext { form: stored, job } =
        use_context::<TabContext<ShortenForm>>().expect("the tab is inside a FindProvider");
    let (run, dispatcher, on_compare) = (use_run(), use_dispatcher(), use_side_by_side());
    let slug = run.entry.meta.slug;
    use_job_of_protocol(&job, slug);
    let form =
        if stored.slug == slug { (*stored).clone() } else { ShortenForm { slug, ..ShortenForm::default() } };
    // Suggestions leave out what is true already, so they are taken at step 0.
    let start = use_start_session(&run);
    let vocabulary = use_memo(run.id, |_| Vocabulary::of(&**start));
    let problem = use_memo((run.id, form.condition.clone()), |(_, condition)| {
        parse_condition(&*run.session.borrow(), condition).err().map(AttrValue::from)
    });

    let (set_form, at_end, condition) =
        (Callback::from(stored.setter()), form.at_end, form.condition.clone());
    let on_condition = set_form.reform(move |condition| ShortenForm { slug, condition, at_end });
    let on_at_end = set_form.reform(move |at_end| ShortenForm { slug, condition: condition.clone(), at_end });
    let onsubmit = {
        let (job, run, dispatcher) = (job.clone(), run.clone(), dispatcher.clone());
        let (outcome, is_valid) = (form.outcome(), problem.is_none());
        move |event: SubmitEvent| {
            event.prevent_default();
            if !is_valid {
                return focus::focus_id(FIELD_ID);
            }
            let link = run.session.borrow().recipe().to_link();
            job.start(Request::Shorten { link, outcome: outcome.clone() }, &run);
            dispatcher.send(RunAction::Pause);
        }
    };
    html! {
        <div class="find">
            <p class="fine">{ INTRODUCTION }</p>
            <form {onsubmit}>
                <ConditionField label="The shorter run must still reach" placeholder="the worst thing in this run"
                    submit_label="Shorten" value={form.condition.clone()} {vocabulary} problem={(*problem).clone()}
                    on_change={on_condition} />
                if form.outcome().is_some() {
                    <Checkbox label="It must be true when the run ends" checked={at_end} on_change={on_at_end} />
                }
            </form>
            <div>{ job_status(&job) }</div>
            <div class="find-answers" aria-live="polite">{ answer(&job, &run, &dispatcher, &on_compare) }</div>
        </div>
    }
}

fn answer(job: &Job, run: &RunState, dispatcher: &Dispatcher, on_compare: &Callback<RunPair>) -> Html {
    match (&job.state.question, job.reply()) {
        (Some(question), Some(Reply::Shortened(shortened, text))) => html! {
            <>
                { other_run_note(question, [&shortened.recipe], run) }
                { shortened_box(question, shortened, text, dispatcher, on_compare) }
            </>
        },
        (Some(question), Some(_)) => other_run_note(question, [], run),
        _ if job.state.status == Status::Cancelled => {
            html! { <p>{ "Cancelled. Your run is unchanged." }</p> }
        }
        _ => Html::default(),
    }
}

fn shortened_box(
    question: &Question,
    Shortened { recipe, outcome, progress, .. }: &Shortened,
    text: &str,
    dispatcher: &Dispatcher,
    on_compare: &Callback<RunPair>,
) -> Html {
    let headline = if progress.actions < progress.actions_before {
        format!("Shortened from {} to {}", counted(progress.actions_before, "action"), progress.actions)
    } else {
        "No action can be removed".into()
    };
    let kept = format!("“{}”{}", outcome.condition, if outcome.at_end { " at the end" } else { "" });
    let conclusion = if progress.actions == 0 {
        format!("The run needs no action to reach {kept}.")
    } else {
        format!("Without any single one of these actions, the run no longer reaches {kept}.")
    };
    let change = |before: u64, after: u64| format!("{} → {}", grouped(before), grouped(after));
    let runs = [("Original".into(), question.run.to_link()), ("Shortened".into(), recipe.to_link())];
    let onclick = on_compare.reform(move |_: MouseEvent| RunPair { runs: runs.clone(), step: None });
    let compare = html! { <button type="button" class="button" {onclick}>{ "Side by side" }</button> };
    let details = html! {
        <>
            <p>{ conclusion }</p>
            <dl class="facts">
                <div><dt>{ "Actions" }</dt><dd>{ change(progress.actions_before as u64, progress.actions as u64) }</dd></div>
                <div><dt>{ "Steps" }</dt><dd>{ change(question.run.length, recipe.length) }</dd></div>
            </dl>
            { run_card(recipe, text, dispatcher, compare) }
        </>
    };
    verdict_box(VerdictKind::Found, &headline, details)
}
