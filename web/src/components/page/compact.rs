//! A run in a frame, as a figure: a title, the topology, the system's figure and one sentence.

use super::figure::StageBox;
use crate::components::actions::Toolbar;
use crate::components::controls::{FullPageLink, Switches, shown_picture};
use crate::components::figures::FittedFigure;
use crate::components::large_cluster::{self, LargeCluster};
use crate::components::narration::{Announcer, Finding, StepSummary, variant_label};
use crate::components::question::Question;
use crate::components::spacetime::Timeline;
use crate::components::stage::Stage;
use crate::navigation::query::{Controls, Query};
use crate::state::{MainPicture, RunState, use_layout, use_query, use_run, use_scene, use_settings};
use crate::ui::focus::STAGE_ID;
use crate::ui::hooks::use_element_size;
use playground_scene::stage::compact;
use yew::prelude::*;

/// The title, the faulty variant, and the link to the full page.
#[component]
pub(super) fn TitleRow() -> Html {
    let (run, query) = (use_run(), use_query());
    html! {
        <header class="title-row">
            <h1>{ title(&run, &query) }</h1>
            if let Some(label) = variant_label(&run.frame.twins) {
                <p class="why-twin">{ label }</p>
            }
            if !query.hides_links {
                <FullPageLink />
            }
        </header>
    }
}

/// Returns the title of an embedded run or lesson.
pub(super) fn title(run: &RunState, query: &Query) -> String {
    match (&query.label, run.guide()) {
        // The author's title may be false of a changed run, or of another run.
        (Some(label), _) if run.branch == 0 && !run.has_left_first_run => label.clone(),
        (_, Some(guide)) => guide.title.to_string(),
        _ => run.title(),
    }
}

/// The main column of an embedded run: the question, the pictures, the finding and the sentence.
#[component]
pub(super) fn CompactFigure() -> Html {
    let (run, query) = (use_run(), use_query());
    let has_switches = query.controls.map_or(run.is_live(), |controls| controls == Controls::Full);
    html! {
        <main class="figure">
            if query.question.is_some() {
                <Question />
            }
            if has_switches && !run.entry.meta.switches.is_empty() {
                <div class="overview-line"><div class="switches"><Switches /></div></div>
            }
            <div class="picture">
                <CompactStage />
                <div class="picture-foot">
                    <Toolbar />
                    <Finding />
                </div>
            </div>
            <StepSummary />
            <Timeline />
        </main>
    }
}

/// The topology and the system's figure, or only the part that `panel` names. A system without a figure always shows its topology.
#[component]
pub(super) fn CompactStage() -> Html {
    let (run, query, layout) = (use_run(), use_query(), use_layout());
    let (scene, settings, node) = (use_scene(), use_settings(), use_node_ref());
    let width = use_element_size(&node).map_or(0.0, |(width, _)| width);
    // With all controls, or in a lesson, the reader can choose another picture.
    if !matches!(shown_picture(&run, &layout), MainPicture::Figure | MainPicture::Topology) {
        return html! { <StageBox /> };
    }
    let [wants_topology, wants_figure] = query.stage_parts();
    let has_figure = wants_figure && shown_picture(&run, &layout) == MainPicture::Figure;
    let mut placed = scene.clone();
    if has_figure {
        placed.topology_place = compact::topology_place(width + 2.0 * compact::GAP);
    }
    html! {
        <div class="stage-box" id={STAGE_ID} tabindex="-1" ref={node}>
            if has_figure && !wants_topology {
                // The stage has its own announcer.
                <Announcer {scene} />
            } else if large_cluster::is_needed(&scene.frame) {
                <LargeCluster {scene} />
            } else {
                <Stage scene={placed} placement={settings.placement} is_compact=true />
            }
            if has_figure {
                <FittedFigure />
            }
        </div>
    }
}
