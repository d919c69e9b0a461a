//! The playback controls and view settings that are folded at first.

use super::branch::BranchSelect;
use super::playback_row::{ThemeButton, rewind_buttons};
use super::regions::three_regions;
use super::{PictureChoice, ScenarioList};
use crate::playback::LARGE_CLUSTER_NODES;
use crate::playback::speed::Speed;
use crate::state::{
    DialogKind, Dispatcher, LayoutAction, Placement, RunAction, RunState, SettingsAction, is_compact,
    is_plain_simulator, use_dispatcher, use_layout, use_query, use_run, use_settings,
};
use crate::ui::{Button, Icon, Menu, Select, SelectProps};
use playground_engine::recipe::Recipe;
use playground_engine::regions::Regions;
use playground_engine::tour::Tour;
use yew::prelude::*;

/// Properties of [`MoreControls`].
#[derive(Properties, PartialEq)]
pub(super) struct MoreControlsProps {
    /// Whether there is more than the speed.
    pub is_full: bool,
}

/// The second row of controls. A frame has no header, so its scenarios and Share are here.
#[component]
pub(super) fn MoreControls(&MoreControlsProps { is_full }: &MoreControlsProps) -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let layout = use_layout();
    let may_replace_run = is_full && run.shown_lesson().is_none();
    html! {
        <>
            if !run.is_live() {
                <SpeedSelect speed={run.speed} />
            }
            if is_full {
                { rewind_buttons(dispatcher.callback(RunAction::Seek(0)), dispatcher.callback(RunAction::PreviousEvent)) }
            }
            if run.is_live() {
                <Button class="next" icon={Icon::Next} label="Next event" description="skip to the next key event (Shift →)"
                    onclick={dispatcher.callback(RunAction::NextEvent)} />
            }
            if let Some(live) = run.live.as_ref().filter(|_| run.pair.is_none() && run.entry.meta.tour.is_some_and(Tour::has_fine_notation)) {
                <button type="button" class="button notation" aria-pressed={live.shows_notation.to_string()}
                    onclick={dispatcher.callback(RunAction::ShowNotation(!live.shows_notation))}>
                    { "All notation" }
                </button>
            }
            if run.is_live() && may_replace_run && !run.entry.meta.timeouts.is_empty() {
                { regions_toggle(&run, &dispatcher) }
            }
            if is_full {
                <BranchSelect />
            }
            if may_replace_run {
                <Button class="seed" icon={Icon::NewSeed} label={format!("Seed {}", run.recipe.seed)}
                    description="start a new run with a random seed" onclick={dispatcher.callback(RunAction::RestartWithRandomSeed)} />
            }
            if is_compact(&run, &layout) && run.pair.is_none() {
                <PictureChoice />
            }
            if !query.embed {
                <ViewSettings />
            } else if may_replace_run {
                <Menu id="scenarios" label={html! { "Scenario" }} title="Choose a scenario"><ScenarioList /></Menu>
                <Button class="share" icon={Icon::Share} label="Share" description="get a link to this step (l copies it)"
                    onclick={dispatcher.callback(LayoutAction::OpenDialog(DialogKind::Share))} />
            }
        </>
    }
}

/// Renders the button that places a live cluster in three regions, or in one data centre again. Setup has the details.
fn regions_toggle(run: &RunState, dispatcher: &Dispatcher) -> Html {
    let has_regions = run.frame.regions.is_some();
    let regions = if has_regions { Regions::default() } else { three_regions() };
    html! {
        <button type="button" class="button" aria-pressed={has_regions.to_string()}
            onclick={dispatcher.callback(RunAction::Rerun(Recipe { regions, ..run.recipe.start() }))}>
            { "Regions" }
        </button>
    }
}

/// The buttons for the main picture, the space-time diagram under the picture, the placement of the nodes, and the theme.
#[component]
fn ViewSettings() -> Html {
    let (run, layout, settings, dispatcher) = (use_run(), use_layout(), use_settings(), use_dispatcher());
    let (placement, other_placement) = match settings.placement {
        Placement::Ring => ("Layout: ring", Placement::Line),
        Placement::Line => ("Layout: line", Placement::Ring),
    };
    html! {
        <>
            if is_plain_simulator(&run, &layout) {
                <PictureChoice />
            }
            if run.frame.nodes.len() <= LARGE_CLUSTER_NODES && run.pair.is_none() {
                <button type="button" class="button spacetime-fold" aria-expanded={layout.is_spacetime_open.to_string()}
                    onclick={dispatcher.callback(LayoutAction::ToggleSpacetime)}>
                    { "Space-time below" }
                </button>
                if run.frame.regions.is_none() {
                    <Button class="placement" icon={Icon::Placement} label={placement}
                        onclick={dispatcher.callback(SettingsAction::SetPlacement(other_placement))} />
                }
            }
            <ThemeButton />
        </>
    }
}

#[derive(Properties, PartialEq)]
struct SpeedSelectProps {
    speed: Speed,
}

/// The list of playback speeds.
#[component]
fn SpeedSelect(SpeedSelectProps { speed }: &SpeedSelectProps) -> Html {
    let speeds = Speed::listed(*speed).into_iter().map(|own| (own, own.label()));
    let label = "Speed: a guided speed pauses at each explanation, a clock speed runs evenly";
    let props = SelectProps::of(label, speeds, *speed, use_dispatcher().reform(RunAction::SetSpeed));
    html! { <Select class="speed-pick" ..props /> }
}
