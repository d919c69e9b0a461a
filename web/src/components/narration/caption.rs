//! The figure's caption: what to watch for, and at the end of a run its outcome and what to try next.

use super::suggestions::suggestion_buttons;
use super::terms::with_terms;
use crate::playback::summary::describe_idle;
use crate::state::{RunAction, RunState, is_plain_simulator, use_layout, use_query, use_run, use_scene};
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The heading of a story, which tells the whole scenario and not the current step.
const STORY_HEADING: &str = "In this scenario";

/// Shows the run's caption or, when the run is paused at its end, its outcome and suggestions for what to try next.
/// An embedded page suggests no other runs, because the host page's author chose this one.
#[component]
pub fn Caption() -> Html {
    let (run, scene, query) = (use_run(), use_scene(), use_query());
    // A wide page has the story beside the main actions.
    let has_story = !is_plain_simulator(&run, &use_layout());
    if !has_ended(&run) {
        let (heading, text) =
            story(&run).filter(|_| has_story).unwrap_or(("This system", run.entry.meta.summary));
        return html! {
            <div class="caption">
                <h2>{ heading }</h2>
                <p class="story">{ with_terms(&scene, text) }</p>
            </div>
        };
    }
    let dispatcher = &scene.dispatcher;
    html! {
        <div class="caption over" role="status">
            { ending(&run) }
            <div class="button-row" role="group" aria-label="What to try next">
                <button type="button" class="button" onclick={dispatcher.callback(RunAction::Replay)}>{ "Replay" }</button>
                if !query.embed {
                    { suggestion_buttons(&run, dispatcher) }
                }
            </div>
        </div>
    }
}

/// Returns whether the run is paused at the end of its story, or where nothing more can happen. A live cluster has no end.
pub fn has_ended(run: &RunState) -> bool {
    !run.is_live() && !run.playing && run.frame.step > 0 && (run.is_at_end || run.frame.idle.is_some())
}

/// The story of the open scenario as one paragraph, or else `children`.
///
/// An invisible copy of the story keeps the same room at every step and on every branch, so that the picture stays still.
#[component]
pub fn StoryLine(ChildrenProps { children }: &ChildrenProps) -> Html {
    let (run, scene) = (use_run(), use_scene());
    let paragraph = |(heading, text): (&str, &'static str)| {
        html! { <p class="story"><b>{ format!("{heading}: ") }</b>{ with_terms(&scene, text) }</p> }
    };
    html! {
        <div class="story-line">
            { story(&run).map_or_else(|| children.clone(), paragraph) }
            if let Some(scenario) = run.scenario {
                <p class="is-absent"><b>{ format!("{STORY_HEADING}: ") }</b>{ scenario.caption }</p>
            }
        </div>
    }
}

/// Returns a heading and what to watch for, if the run is a scenario or needs the user to deliver its messages.
fn story(run: &RunState) -> Option<(&'static str, &'static str)> {
    if run.frame.manual {
        return Some((
            "Manual delivery",
            "Click a message to deliver it, or hold it to inspect, drop or duplicate it. Turn this off \
            under Setup, Network.",
        ));
    }
    let scenario = run.scenario.filter(|scenario| !run.has_left_scenario && !scenario.caption.is_empty())?;
    // A pair keeps the whole width at its end, so no side panel tells its outcome.
    let has_outcome = run.pair.is_some() && run.is_at_end && !scenario.ends.is_empty();
    Some(if has_outcome { ("Outcome", scenario.ends) } else { (STORY_HEADING, scenario.caption) })
}

/// Renders the scenario's conclusion, or else why the run has ended. The line of findings and the figure tell what happened.
fn ending(run: &RunState) -> Html {
    let is_scenario_end =
        !run.has_left_scenario && run.scenario_steps.is_some_and(|steps| steps.end == run.frame.step);
    match run.scenario.map(|scenario| scenario.ends).filter(|text| is_scenario_end && !text.is_empty()) {
        Some(conclusion) => html! { <p class="scenario-conclusion">{ conclusion }</p> },
        None => {
            html! { <p>{ run.frame.idle.map_or_else(|| "The run ends here.".into(), describe_idle) }</p> }
        }
    }
}
