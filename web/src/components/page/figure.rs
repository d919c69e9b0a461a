//! The main column: the stage, with what stands over, beside and under it.

use super::guide::LessonReturn;
use super::margin::Notes;
use crate::components::controls::Switches;
use crate::components::figures::Figures;
use crate::components::inspector::{OverviewFacts, OverviewPanels};
use crate::components::large_cluster::{self, LargeCluster};
use crate::components::narration::{Announcer, StepSummary};
use crate::components::spacetime::{FullDiagram, Timeline};
use crate::components::stage::Stage;
use crate::navigation::query::Controls;
use crate::state::{
    LayoutAction, MainPicture, RunState, Tool, use_dispatcher, use_layout, use_query, use_run, use_scene,
    use_settings,
};
use crate::ui::focus::STAGE_ID;
use playground_core::drawing;
use playground_core::view::Panel;
use yew::prelude::*;

/// The main column.
#[component]
pub(super) fn Figure() -> Html {
    let (run, layout, query) = (use_run(), use_layout(), use_query());
    html! {
        <main class="figure">
            if query.embed {
                <h1 class="hidden">{ run.title() }</h1>
            }
            <LessonReturn />
            <OverviewLine />
            <StageBox side_panels={side_panels(&run)} />
            if !layout.has_margin() {
                <Notes />
            }
            <StepSummary />
            <Timeline />
        </main>
    }
}

/// Returns the panels about the whole run that belong beside the stage, if it has any.
pub(super) fn side_panels(run: &RunState) -> Option<Html> {
    (!run.frame.overview.iter().all(is_facts)).then(|| html! { <OverviewPanels /> })
}

/// Properties of [`StageBox`].
#[derive(Properties, PartialEq)]
pub(super) struct StageBoxProps {
    /// Panels about the whole run, shown beside the stage.
    pub side_panels: Option<Html>,
}

/// The main area: the chosen picture. The topology is the stage, or the large-cluster view if there are too many nodes for that.
#[component]
pub(super) fn StageBox(StageBoxProps { side_panels }: &StageBoxProps) -> Html {
    let (scene, settings) = (use_scene(), use_settings());
    let (layout, run) = (use_layout(), use_run());
    let picture = shown_picture(layout.picture, !run.figures.is_empty());
    let shows_topology =
        picture == MainPicture::Topology || picture == MainPicture::Figure && !layout.is_narrow;
    html! {
        <div class="stage-box" id={STAGE_ID} tabindex="-1">
            if !shows_topology {
                // The stage has its own.
                <Announcer {scene} />
            } else if large_cluster::is_needed(&scene.frame) {
                <LargeCluster {scene} />
            } else {
                <Stage {scene} placement={settings.placement} has_margin={layout.has_margin() && run.guide().is_none()} />
            }
            if picture == MainPicture::Figure {
                <Figures />
            } else if picture == MainPicture::SpaceTime {
                <FullDiagram />
            } else if let Some(panels) = side_panels {
                <div class="overview" tabindex="0">
                    <h2 class="hidden">{ "The run as a whole" }</h2>
                    { panels.clone() }
                </div>
            }
        </div>
    }
}

/// The protocol's switches, the run's facts and the choice of picture, in a line over the stage.
#[component]
pub(super) fn OverviewLine() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    // A switch would replace a lesson's run.
    let is_free = run.shown_lesson().is_none();
    let has_switches =
        is_free && query.controls != Some(Controls::None) && !run.entry.meta.switches.is_empty();
    let has_sketch = is_free && !query.embed && run.entry.meta.slug == drawing::SLUG;
    let has_facts = run
        .frame
        .overview
        .iter()
        .any(|panel| matches!(panel, Panel::Facts { facts, .. } if !facts.is_empty()));
    let is_bare = !(has_switches || has_sketch || has_facts) && run.figures.is_empty();
    html! {
        <div class={classes!("overview-line", is_bare.then_some("is-bare"))}>
            <div class="switches">
                if has_switches {
                    <Switches />
                }
                if has_sketch {
                    <button type="button" class="button" onclick={dispatcher.callback(LayoutAction::ToggleTool(Tool::Sketch))}>
                        { "Draw a run, or practise clocks" }
                    </button>
                }
            </div>
            <OverviewFacts />
            if query.controls != Some(Controls::None) {
                <PictureChoice />
            }
        </div>
    }
}

/// The buttons that choose what the main area shows.
#[component]
fn PictureChoice() -> Html {
    let (run, layout, dispatcher) = (use_run(), use_layout(), use_dispatcher());
    let has_figures = !run.figures.is_empty();
    let shown = shown_picture(layout.picture, has_figures);
    let choices = [
        (MainPicture::Figure, "Figure", has_figures),
        (MainPicture::Topology, "Topology", true),
        (MainPicture::SpaceTime, "Space-time", !large_cluster::is_needed(&run.frame)),
    ];
    html! {
        <div class="picture-choice" role="group" aria-label="Main picture">
            for (picture, label, _) in choices.into_iter().filter(|(.., is_offered)| *is_offered) {
                <button
                    type="button"
                    class="quiet"
                    data-picture={label.to_lowercase()}
                    aria-pressed={(picture == shown).to_string()}
                    onclick={dispatcher.callback(LayoutAction::ShowPicture(picture))}
                >
                    { label }
                </button>
            }
        </div>
    }
}

/// Returns the picture to show for the user's choice. A system without figures has the topology in their place.
fn shown_picture(chosen: MainPicture, has_figures: bool) -> MainPicture {
    if chosen == MainPicture::Figure && !has_figures { MainPicture::Topology } else { chosen }
}

fn is_facts(panel: &Panel) -> bool {
    matches!(panel, Panel::Facts { .. })
}
