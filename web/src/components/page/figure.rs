//! The main column: the stage, with what stands over, beside and under it.

use super::margin::Notes;
use crate::components::controls::Switches;
use crate::components::inspector::{OverviewFacts, OverviewPanels};
use crate::components::large_cluster::{self, LargeCluster};
use crate::components::narration::StepSummary;
use crate::components::spacetime::Timeline;
use crate::components::stage::Stage;
use crate::state::{
    LayoutAction, Tool, use_dispatcher, use_layout, use_query, use_run, use_scene, use_settings,
};
use crate::ui::focus::STAGE_ID;
use playground_core::drawing;
use playground_core::view::Panel;
use yew::prelude::*;

/// The main column.
#[component]
pub(super) fn Figure() -> Html {
    let (run, layout, query) = (use_run(), use_layout(), use_query());
    let has_panels = !run.frame.overview.iter().all(is_facts);
    html! {
        <main class="figure">
            if query.embed {
                <h1 class="hidden">{ run.title() }</h1>
            }
            <OverviewLine />
            <StageBox side_panels={has_panels.then(|| html! { <OverviewPanels /> })} />
            if !layout.has_margin() {
                <Notes />
            }
            <StepSummary />
            <Timeline />
        </main>
    }
}

/// Properties of [`StageBox`].
#[derive(Properties, PartialEq)]
pub(super) struct StageBoxProps {
    /// Panels about the whole run, shown beside the stage.
    pub side_panels: Option<Html>,
}

/// The stage, or the large-cluster view if there are too many nodes for it.
#[component]
pub(super) fn StageBox(StageBoxProps { side_panels }: &StageBoxProps) -> Html {
    let (scene, settings) = (use_scene(), use_settings());
    let (layout, run) = (use_layout(), use_run());
    html! {
        <div class="stage-box" id={STAGE_ID} tabindex="-1">
            if large_cluster::is_needed(&scene.frame) {
                <LargeCluster {scene} />
            } else {
                <Stage {scene} placement={settings.placement} has_margin={layout.has_margin() && run.tour.is_none()} />
            }
            if let Some(panels) = side_panels {
                <div class="overview" tabindex="0">
                    <h2 class="hidden">{ "The run as a whole" }</h2>
                    { panels.clone() }
                </div>
            }
        </div>
    }
}

/// The protocol's switches and the run's facts, in a line over the stage.
#[component]
fn OverviewLine() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let has_switches = !query.embed && !run.entry.meta.switches.is_empty();
    let has_sketch = !query.embed && run.entry.meta.slug == drawing::SLUG;
    let has_facts = run
        .frame
        .overview
        .iter()
        .any(|panel| matches!(panel, Panel::Facts { facts, .. } if !facts.is_empty()));
    if !(has_switches || has_sketch || has_facts) {
        return Html::default();
    }
    html! {
        <div class="overview-line">
            <div class="switches">
                if has_switches {
                    <Switches />
                }
                if has_sketch {
                    <button type="button" class="press" onclick={dispatcher.callback(LayoutAction::ToggleTool(Tool::Sketch))}>
                        { "Draw a run on the lanes, or fill in its clocks" }
                    </button>
                }
            </div>
            <OverviewFacts />
        </div>
    }
}

fn is_facts(panel: &Panel) -> bool {
    matches!(panel, Panel::Facts { .. })
}
