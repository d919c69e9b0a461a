//! One side of a pair.

use crate::components::large_cluster::{self, LargeCluster};
use crate::components::stage::{Stage, StillStage};
use crate::components::verdict_icon::{Verdict, VerdictIcon};
use crate::state::{Scene, use_settings};
use crate::ui::hooks::use_element_size;
use crate::ui::paint;
use playground_engine::view::figure::Figure;
use playground_scene::figures::Canvas;
use playground_scene::stage::compact::{fit, main_figure};
use playground_scene::topology::concerned_nodes;
use playground_service::pair::{Outcome, conclusion};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct SideProps {
    pub(super) scene: Scene,
    pub(super) figures: Rc<Vec<Figure>>,
    pub(super) outcome: Outcome,
    /// Whether this is the side on which the user acts.
    pub(super) is_first: bool,
    pub(super) has_topology: bool,
    pub(super) has_figure: bool,
}

#[component]
pub(super) fn Side(props: &SideProps) -> Html {
    let SideProps { scene, figures, outcome, .. } = props;
    let placement = use_settings().placement;
    let has_figure = props.has_figure && !figures.is_empty();
    html! {
        <section class="pair-side" aria-label={format!("{} side", if props.is_first { "First" } else { "Second" })}>
            <h2>{ &outcome.title }</h2>
            <div class="pair-picture">
                if props.has_topology || !has_figure {
                    if large_cluster::is_needed(&scene.frame) {
                        // A click on the second side would select a node of the first.
                        <div class="pair-cluster" inert={!props.is_first}><LargeCluster scene={scene.clone()} /></div>
                    } else if props.is_first {
                        <Stage scene={scene.clone()} {placement} is_compact=true />
                    } else {
                        <StillStage scene={scene.clone()} marked={concerned_nodes(&scene.session.borrow().findings(), &scene.frame)} />
                    }
                }
                if has_figure {
                    <SideFigure scene={scene.clone()} figures={figures.clone()} />
                }
            </div>
            <div class="pair-outcome">
                <p class="pair-sentence">{ conclusion(&scene.frame, figures) }</p>
                if let Some(harm) = &outcome.harm {
                    <p class="pair-harm"><VerdictIcon verdict={Verdict::Anomaly} />{ harm }</p>
                }
                if !outcome.numbers.is_empty() {
                    <dl>
                        for (name, value) in &outcome.numbers {
                            <div><dt>{ name }</dt><dd>{ value }</dd></div>
                        }
                    </dl>
                }
                if !outcome.remarks.is_empty() {
                    <p class="pair-remarks">{ outcome.remarks.join(" ") }</p>
                }
            </div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct SideFigureProps {
    scene: Scene,
    figures: Rc<Vec<Figure>>,
}

/// A side's main figure, scaled down if necessary. There must be at least one figure.
#[component]
fn SideFigure(SideFigureProps { scene, figures }: &SideFigureProps) -> Html {
    let room = use_node_ref();
    let figure = &figures[main_figure(figures)];
    let drawing = use_element_size(&room).map(|(width, height)| {
        let drawn = fit(figure, &Canvas { width, height, meta: scene.meta, frame: &scene.frame }, 1.0);
        html! { <div class="drawing" aria-hidden="true">{ paint::magnified(&drawn.picture, drawn.zoom) }</div> }
    });
    html! {
        <figure class="pair-figure">
            <figcaption>{ &figure.title }</figcaption>
            <div class="figure-room" ref={room}>{ for drawing }</div>
            <ul class="hidden">
                for line in figure.describe() {
                    <li>{ line }</li>
                }
            </ul>
        </figure>
    }
}
