//! The marking view: grades a list of answers against the teacher's lesson.

mod class;
mod columns;
mod files;
mod inputs;
mod lesson;
mod results;
mod state;
mod table;

pub(super) use files::read_roster;

use crate::components::manual;
use crate::components::panel::worker_failure;
use crate::state::{TaskHandle, use_task};
use crate::ui::{Button, dom, focus};
use crate::worker::jobs::{CheckVariant, Grading};
use lesson::LessonLoader;
use playground_scene::words::{capitalised, grouped};
use playground_service::grade::Progress;
use results::MarkingResults;
use state::{MarkingAction, MarkingState, Work};
use yew::prelude::*;

/// The content of the marking dialog.
#[component]
pub fn Marking() -> Html {
    let state = use_reducer(MarkingState::restored);
    let send = Callback::from(state.dispatcher());
    let (check, grading) = (use_task::<CheckVariant>(), use_task::<Grading>());
    let choices = use_mut_ref(|| 0);
    // Editing an input ends the grading too.
    let tasks = (check.clone(), grading.clone(), choices.clone());
    use_effect_with(state.work, move |work| {
        let (check, grading, choices) = tasks;
        if *work != Some(Work::Lesson) {
            *choices.borrow_mut() += 1;
            check.clear();
        }
        if *work != Some(Work::Grading) {
            grading.clear();
        }
    });
    // The form fills a small screen, so the results, or the question that grading asks, scroll to the top.
    use_effect_with((state.results.is_some(), state.choices.len()), |(has_results, _)| {
        let selector = if *has_results {
            "#marking-totals"
        } else {
            ".marking-columns fieldset:not(:has(:checked)) input"
        };
        if let Ok(Some(element)) = dom::document().query_selector(selector) {
            focus::focus_in_place(&element);
            if let Ok(Some(section)) = element.closest(".marking-results, fieldset") {
                section.scroll_into_view();
            }
        }
    });
    let loader = LessonLoader { send: send.clone(), check: check.clone(), choices };
    html! {
        <div class="marking">
            <p class="marking-intro">
                { "Each student’s link is replayed against your lesson. The answers stay in this browser." }
            </p>
            <div class="marking-inputs">
                { inputs::lesson(&state, &loader) }
                { inputs::answers(&state, &send) }
            </div>
            { columns::questions(&state, &send) }
            if check.phase().has_failed() || grading.phase().has_failed() {
                { worker_failure(&check) }
                { worker_failure(&grading) }
            } else {
                { controls(&state, &send, &grading) }
            }
            if let Some(error) = &state.error {
                <p class="marking-error" role="alert">{ error }</p>
                { manual::link_row(&[manual::HOMEWORK]) }
            }
            if let Some(results) = &state.results {
                <MarkingResults results={results.clone()} />
            }
        </div>
    }
}

/// Returns the button that starts and cancels the work, with its progress.
fn controls(state: &MarkingState, send: &Callback<MarkingAction>, grading: &TaskHandle<Grading>) -> Html {
    let (label, onclick, disabled_reason) = match (state.work, state.request()) {
        (Some(_), _) => ("Cancel", send.reform(|_| MarkingAction::Cancel), None),
        (None, Err(missing)) => ("Grade", Callback::noop(), Some(AttrValue::from(missing))),
        (None, Ok(request)) => {
            let (grading, on_end) = (grading.clone(), send.clone());
            let grade = move |_: MouseEvent| {
                let (task, on_end) = (grading.clone(), on_end.clone());
                grading.start_then(request(), move |report| {
                    on_end.emit(match report.as_deref() {
                        Ok(Ok(report)) => MarkingAction::Graded(report.results.clone().into()),
                        Ok(Err(choice)) => MarkingAction::Ask(choice.clone()),
                        // The work stays open until the user tries again.
                        Err(_) if task.phase().has_failed() => return,
                        Err(why) => MarkingAction::ShowError(format!("{}.", capitalised(why))),
                    });
                });
                MarkingAction::Grade
            };
            ("Grade", send.reform(grade), None)
        }
    };
    let status = match state.work {
        Some(Work::Lesson) => "Checking the lesson…".into(),
        Some(Work::Grading) => "Grading…".into(),
        None => disabled_reason.clone().unwrap_or_default(),
    };
    let class = classes!((state.work.is_none() && state.results.is_none()).then_some("primary"));
    html! {
        <div class="marking-controls">
            <Button {label} {class} {onclick} {disabled_reason} />
            <span class="fine" role="status">{ status }</span>
            if let Some(&Progress { done, total: total @ 1.. }) = grading.progress().as_deref() {
                <progress aria-label="Runs played" value={done.to_string()} max={total.to_string()} />
                <span class="fine">{ format!("{} of {}", grouped(done as u64), grouped(total as u64)) }</span>
            }
        </div>
    }
}
