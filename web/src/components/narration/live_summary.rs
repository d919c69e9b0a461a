//! Tells what is happening in a live cluster, and which steps have led there.

use super::step_summary::{summary_sentence, why_button};
use super::terms::{with_names, with_terms};
use crate::playback::summary::live_status;
use crate::state::{RunAction, RunState, use_layout, use_query, use_run, use_scene};
use playground_course::live::{CAUSES_MAX, Cause, suggestion};
use yew::prelude::*;

/// One sentence about the displayed time, above the last causes. Choosing a cause goes to its step.
#[component]
pub(super) fn LiveSummary() -> Html {
    let (run, scene, layout, query) = (use_run(), use_scene(), use_layout(), use_query());
    let Some(live) = &run.live else { return Html::default() };
    let narration = &live.narration;
    let status = || live_status(run.entry, &run.frame, run.playing);
    let present = if narration.present.is_empty() { status() } else { narration.present.clone() };
    // A frame has no room for the suggestion, and its host page says what to try.
    let goal = suggestion(run.entry, &run.recipe).filter(|_| !query.embed);
    let is_waiting = live.waits_for_user && run.frame.next_at.is_some();
    let lines = if is_waiting { vec![] } else { cause_lines(&run, &narration.causes) };
    html! {
        <section class="why" aria-label="What is happening, and why">
            <p class={classes!("why-sentence", narration.is_harmful.then_some("is-harmful"))}>{ with_terms(&scene, &present) }</p>
            { why_button(&scene, run.frame.last.is_some()) }
            if is_waiting {
                <p class="why-note">{ "The run waits for you to press a button." }</p>
            } else if lines.is_empty() && goal.is_none() && !narration.present.is_empty() {
                <p class="why-note">{ status() }</p>
            }
            // A wide page has the suggestion beside the main actions.
            if let Some(text) = goal.filter(|_| layout.is_column()) {
                <p class="why-note"><b>{ "Try this: " }</b>{ text }</p>
            }
            <ol class="why-causes" aria-label="Causes, the latest first">
                // The lines have no keys, so that a button keeps the focus when its cause is replaced.
                for (step, sentence) in lines {
                    <li>
                        <button type="button" title={format!("Go to step {step}")} onclick={scene.dispatcher.callback(RunAction::Seek(step))}>
                            <b>{ if step == run.frame.step { "Just now" } else { "Earlier" } }</b>
                            <span>{ with_names(&scene, &sentence) }</span>
                        </button>
                    </li>
                }
            </ol>
        </section>
    }
}

/// Returns the step and the sentence of each line. While time stands still, the displayed step comes first, even if it is routine.
fn cause_lines(run: &RunState, causes: &[Cause]) -> Vec<(u64, String)> {
    let displayed = run.frame.last.as_ref().filter(|_| !run.playing && run.frame.next_at.is_some());
    let displayed = displayed.map(|step| (step.step, summary_sentence(&run.frame).plain()));
    let is_other = |cause: &&Cause| displayed.as_ref().is_none_or(|(step, _)| *step != cause.step);
    let others = causes.iter().filter(is_other).map(|cause| (cause.step, format!("{}.", cause.sentence)));
    displayed.clone().into_iter().chain(others).take(CAUSES_MAX).collect()
}
