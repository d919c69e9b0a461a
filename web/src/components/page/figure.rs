//! The main column: the stage, with what stands over, beside and under it.

use super::compact::CompactStage;
use super::guide::LessonReturn;
use super::lesson::{NodeRow, figure_lacks_goal_nodes};
use super::related::exercise_button;
use super::side_panel::is_folded;
use crate::components::actions::Toolbar;
use crate::components::charts::Chart;
use crate::components::controls::{PictureChoice, Switches, shown_picture};
use crate::components::figures::{FigureList, needs_topology, use_typical_figures};
use crate::components::inspector::{OverviewFacts, OverviewPanels};
use crate::components::large_cluster::{self, LargeCluster};
use crate::components::lazy::Lazy;
use crate::components::narration::{Announcer, Finding, PhaseRibbon, StepSummary, variant_label};
use crate::components::pair::PairStage;
use crate::components::question::Question;
use crate::components::spacetime::{FullDiagram, Timeline};
use crate::components::stage::Stage;
use crate::components::tools::program::DebuggerPicture;
use crate::navigation::query::Controls;
use crate::playback::lesson::Mode;
use crate::state::{
    Layout, LayoutAction, MainPicture, RunState, SidePanel, Tool, is_plain_simulator, use_dispatcher,
    use_layout, use_query, use_run, use_scene, use_settings,
};
use crate::ui::dom;
use crate::ui::focus::STAGE_ID;
use crate::ui::hooks::use_change;
use playground_engine::internal::schedule_operations;
use playground_engine::view::Panel;
use playground_scene::stage::Division;
use yew::prelude::*;

/// The main column. A tour has only its picture.
#[component]
pub(super) fn Figure() -> Html {
    let (run, query) = (use_run(), use_query());
    // In one column the user may have opened the run from far below. The fields of Setup and the editor stay where they are.
    let layout = use_layout();
    let panel = layout.panel;
    let is_editing = run.shown_lab().is_some()
        || panel == SidePanel::Tool(Tool::Program)
        || panel == SidePanel::Setup && run.scenario.is_none();
    // A lesson sets its own scroll position when the page turns.
    let is_reading = run.shown_lesson().is_some_and(|state| state.active_task().is_none());
    use_change(run.id, move |_| {
        if !is_editing && !is_reading {
            dom::scroll_page_to(0.0);
        }
    });
    use_topology_for_goal();
    let is_tour = run.tour.is_some();
    let is_free = !is_tour && run.shown_lesson().is_none();
    let has_task = run.shown_lesson().is_some_and(|state| state.active_task().is_some());
    html! {
        <main class="figure">
            <LessonReturn />
            if query.question.is_some() && is_free {
                <Question />
            }
            if !is_tour {
                <OverviewLine />
            }
            <div class="picture">
                if query.embed && run.shown_lesson().is_some() && run.shown_lab().is_none() {
                    <CompactStage />
                } else {
                    <StageBox />
                }
                <div class="picture-foot">
                    <div class="node-bar">
                        if has_task && !shows_topology(&run, &layout) {
                            <NodeRow />
                        }
                        <Toolbar />
                    </div>
                    // The debugger shows the failure itself.
                    if !is_tour && shown_picture(&run, &layout) != MainPicture::Debugger {
                        <Finding />
                    }
                </div>
            </div>
            if !is_tour {
                <StepSummary />
                <Timeline />
            }
        </main>
    }
}

/// The main column of a pair. Each side has its own sentence and findings.
#[component]
pub(super) fn PairFigure() -> Html {
    let (run, query) = (use_run(), use_query());
    html! {
        <main class="figure">
            <LessonReturn />
            if query.question.is_some() && run.shown_lesson().is_none() {
                <Question />
            }
            <div class="picture">
                <Lazy<PairStage> />
                <div class="picture-foot"><div class="node-bar"><Toolbar /></div></div>
            </div>
        </main>
    }
}

/// Shows the topology throughout a task, if the figure would otherwise be the only picture and lacks a node that the
/// goal names.
#[hook]
fn use_topology_for_goal() {
    let run = use_run();
    let layout = use_layout();
    let dispatcher = use_dispatcher();
    let has_switched = use_mut_ref(|| false);
    let state = run
        .shown_lesson()
        .filter(|state| layout.is_narrow && state.task.is_some() && state.mode != Mode::Arriving);
    let page = state.map(|state| (state.lesson.title.clone(), state.shown_index()));
    let checked_page = use_mut_ref(|| None);
    use_effect_with((page, run.pending_seek.is_some()), move |(page, is_seeking)| {
        // During a seek the figure shows an earlier step. A later seek on the same page must not undo the student's choice.
        if *is_seeking || checked_page.replace(page.clone()) == *page {
            return;
        }
        let is_needed = page.is_some() && !needs_topology(&run.figures) && figure_lacks_goal_nodes(&run);
        let was_needed = has_switched.replace(is_needed);
        if is_needed || was_needed {
            let picture = if is_needed { MainPicture::Topology } else { MainPicture::Figure };
            dispatcher.send_background(LayoutAction::ShowPicture(picture));
        }
    });
}

/// Returns whether the run has tables or charts about itself as a whole.
pub(super) fn has_overview(run: &RunState) -> bool {
    !run.frame.overview.iter().all(|panel| matches!(panel, Panel::Facts { .. }))
}

/// Returns whether there is room for the overview's tables and charts beside the topology. If not, they go in the side panel.
pub(super) fn has_room_for_overview(run: &RunState, layout: &Layout) -> bool {
    !layout.is_narrow && shown_picture(run, layout) == MainPicture::Topology
}

/// Renders the tables and charts that belong beside the topology, if there are any.
fn overview(run: &RunState) -> Option<Html> {
    if run.tour.is_none() {
        return has_overview(run).then(|| html! { <OverviewPanels /> });
    }
    // The room for a tour's charts is there from the start, so that the stage does not move when they appear.
    let tour = run.entry.meta.tour.filter(|tour| !tour.charts.is_empty())?;
    Some(tour.charts_in(&run.frame).map(|panel| html! { <Chart panel={panel.clone()} /> }).collect())
}

/// Returns whether the main area shows the topology, either alone or together with the protocol's figure.
fn shows_topology(run: &RunState, layout: &Layout) -> bool {
    let picture = shown_picture(run, layout);
    let has_room_for_both =
        !layout.is_narrow && !matches!(layout.panel, SidePanel::Tool(tool) if tool != Tool::Program);
    picture == MainPicture::Topology
        || picture == MainPicture::Figure && (has_room_for_both || needs_topology(&run.figures))
}

/// The main area: the chosen picture. The topology is the stage, or the large-cluster view if there are too many nodes for that.
#[component]
pub(super) fn StageBox() -> Html {
    let (scene, settings) = (use_scene(), use_settings());
    let (layout, run) = (use_layout(), use_run());
    let picture = shown_picture(&run, &layout);
    let typical = use_typical_figures();
    let has_both = picture == MainPicture::Figure && shows_topology(&run, &layout);
    let division = typical.as_ref().filter(|_| has_both).map(|figures| {
        Division::choose(run.frame.annotations.topology_place, run.frame.nodes.len(), figures)
    });
    // The nodes are laid out for the place that the topology gets, whatever the system has asked for.
    let mut placed = scene.clone();
    if let Some(division) = division {
        placed.topology_place = division.place();
    }
    let division = division.map(|division| match division {
        Division::Beside => "beside",
        Division::Narrow => "narrow",
        Division::Above => "above",
    });
    html! {
        <div class="stage-box" data-topology={division} id={STAGE_ID} tabindex="-1">
            if !shows_topology(&run, &layout) {
                // The stage has its own announcer.
                <Announcer scene={scene.clone()} />
            } else if large_cluster::is_needed(&scene.frame) {
                <LargeCluster scene={scene.clone()} />
            } else {
                <Stage scene={placed} placement={settings.placement} />
            }
            if picture == MainPicture::Figure {
                <FigureList figures={run.figures.clone()} {scene} {typical} label="Figure" />
            } else if picture == MainPicture::SpaceTime {
                <Lazy<FullDiagram> />
            } else if picture == MainPicture::Debugger {
                <Lazy<DebuggerPicture> />
            } else if let Some(panels) = overview(&run).filter(|_| has_room_for_overview(&run, &layout)) {
                <div class="overview" tabindex="0">
                    <h2 class="hidden">{ "The run as a whole" }</h2>
                    { panels }
                </div>
            }
        </div>
    }
}

/// The bar above the main picture, with the protocol's parameter switches, facts about the run, the phases and the picture selector.
#[component]
fn OverviewLine() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    // A switch would replace a lesson's run.
    let is_free = run.shown_lesson().is_none();
    let has_switches =
        is_free && query.controls != Some(Controls::None) && !run.entry.meta.switches.is_empty();
    let layout = use_layout();
    let is_editor_open = layout.shows(Tool::Program) || run.shown_lab().is_some();
    // A narrow page has the phases in its side panel.
    let has_phases = !layout.is_narrow && !query.embed && !is_editor_open;
    let offers_schedule =
        is_folded(&run, &layout) && schedule_operations(run.entry.meta.operations).is_some();
    html! {
        <div class="overview-line">
            if let Some(label) = variant_label(&run.frame.twins) {
                <p class="why-twin">{ label }</p>
            }
            <div class="switches">
                if has_switches {
                    <Switches />
                }
                if is_free && !query.embed {
                    { exercise_button(&run) }
                }
                if offers_schedule {
                    <button type="button" class="button" onclick={dispatcher.callback(LayoutAction::ShowPanel(SidePanel::Run))}>
                        { "Type a schedule" }
                    </button>
                }
            </div>
            // Where there is a side panel, it has the facts.
            if !is_free || query.embed {
                <OverviewFacts />
            }
            if has_phases {
                <PhaseRibbon />
            }
            if query.controls != Some(Controls::None) && !is_plain_simulator(&run, &layout) {
                <PictureChoice />
            }
        </div>
    }
}
