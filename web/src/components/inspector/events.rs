//! The list of steps. Only the rows near the visible ones are rendered, so that a run of any length scrolls.

use crate::playback::summary::{sentence, start_hint};
use crate::state::{RunAction, Scene, use_layout, use_scene};
use crate::ui::rows::{EventRow, ROWS_MAX, spacer, use_rendered_rows};
use playground_course::failure::failure_reason;
use playground_engine::view::{OperationView, StepKind, StepView};
use std::ops::Range;
use yew::prelude::*;

/// The steps of the run. The list scrolls to the current step whenever that changes.
#[component]
pub fn EventList() -> Html {
    let scene = use_scene();
    let list = use_node_ref();
    let (row_count, first_step) = (scene.frame.head.min(ROWS_MAX), first_listed_step(scene.frame.head));
    let (current, reason) = (scene.frame.step.saturating_sub(first_step), (scene.clone(), use_layout()));
    let (Range { start, end }, onscroll) =
        use_rendered_rows(&list, current, row_count, scene.playing, reason);
    let rows = first_step + start..first_step + end;
    // Labels need a replay, and answers call the interpreter. Both are too slow for every frame of a playback.
    let (steps, operations) = if scene.playing {
        (scene.session.borrow_mut().steps(rows), Vec::new())
    } else {
        let mut session = scene.session.borrow_mut();
        (session.labelled_steps(rows), session.operations())
    };
    html! {
        <section class="events" aria-label="Events">
            <div ref={list} class="event-list" id="event-list" tabindex="0" role="group"
                aria-label="Steps of the run" {onscroll}>
                { spacer(start) }
                <ol start={(first_step + start).to_string()}>
                    { for steps.iter().map(|step| event_row(&scene, step, &operations).render(scene.frame.step)) }
                </ol>
                { spacer(row_count - end) }
                if row_count == 0 {
                    <p class="fine">
                        { start_hint(&scene.frame).unwrap_or("No events yet. Press Step or Play to begin.") }
                    </p>
                }
            </div>
        </section>
    }
}

/// Returns the step in the first row, for a branch whose last step is `head`. Of a long run only the last steps are listed.
fn first_listed_step(head: u64) -> u64 {
    head.saturating_sub(ROWS_MAX) + 1
}

/// Returns the row of a step. If the step invoked one of `operations`, the row ends with the answer or the reason for its failure.
fn event_row(scene: &Scene, step: &StepView, operations: &[OperationView]) -> EventRow {
    // What a node does with an operation, such as queueing it, need not say what was asked.
    let text = if step.kind == StepKind::Operated { &step.title } else { sentence(step) };
    let invoked = operations.iter().find(|operation| operation.invoked_step == step.step);
    let answer = invoked.and_then(|operation| {
        let mut session = scene.session.borrow_mut();
        match session.worded_answer(operation.id) {
            Some(answer) => Some(format!("answer: {answer}")),
            None => failure_reason(&mut session, operation).map(|reason| format!("failed: {reason}")),
        }
    });
    EventRow {
        step: step.step,
        label: step.step.to_string(),
        text: answer.map_or_else(|| text.plain(), |answer| format!("{} ({answer})", text.plain())),
        tooltip: Some(format!("At {}: {}", step.at, step.title.plain())),
        is_marked: !step.marks.is_empty(),
        onclick: scene.dispatcher.callback(RunAction::Seek(step.step)),
    }
}
