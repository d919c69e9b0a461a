//! A system's own figures, with their captions and their text for screen readers.

use crate::state::{Scene, use_layout, use_run, use_scene};
use crate::ui::hooks::use_element_size;
use crate::ui::{dom, paint};
use playground_engine::view::figure::{Figure, FigureBody};
use playground_scene::figures;
use std::rc::Rc;
use yew::prelude::*;

/// The height that the figures aim at on a narrow page, where their box takes its height from them. In CSS pixels.
const NARROW_HEIGHT: f64 = 380.0;
/// The preferred height of figures under the topology, in CSS pixels.
const STACKED_HEIGHT: f64 = 240.0;
/// Maximum height of the figures in a one-column lesson, as a fraction of the window height. The question must fit on the same screen.
const LESSON_SHARE: f64 = 0.42;

/// Returns whether the topology must be shown with `figures` even on a narrow page.
/// This is the case if all the figures are logs, because logs show no messages or partitions.
pub fn needs_topology(figures: &[Figure]) -> bool {
    figures.iter().all(|figure| matches!(figure.body, FigureBody::Logs(_)))
}

/// The figures of the current step, one under the other.
#[component]
pub fn Figures() -> Html {
    let (run, scene) = (use_run(), use_scene());
    html! { <FigureList figures={run.figures.clone()} {scene} label="Figure" /> }
}

/// Properties of [`FigureList`].
#[derive(Properties, PartialEq)]
pub struct FigureListProps {
    /// The figures.
    pub figures: Rc<Vec<Figure>>,
    /// The current frame and selection of the run that the figures belong to.
    pub scene: Scene,
    /// The accessible name.
    pub label: AttrValue,
}

/// The figures of any run, one under the other.
#[component]
pub fn FigureList(FigureListProps { figures, scene, label }: &FigureListProps) -> Html {
    let node = use_node_ref();
    let is_narrow = use_layout().is_column();
    let is_in_lesson = use_run().shown_lesson().is_some();
    let size = use_element_size(&node);
    let drawn = size.map(|(width, height)| {
        let narrow_height = if needs_topology(figures) { STACKED_HEIGHT } else { NARROW_HEIGHT };
        let height = match (is_narrow, is_in_lesson) {
            // Under the topology logs get the least height that a figure can have.
            (true, true) if needs_topology(figures) => 0.0,
            (true, true) => narrow_height.min(LESSON_SHARE * dom::window_height()),
            (true, false) => narrow_height,
            (false, _) => height,
        };
        let canvas =
            figures::Canvas { width, height, meta: scene.meta, frame: &scene.frame }.shared_by(figures.len());
        figures.iter().map(|figure| render(figure, &canvas)).collect::<Html>()
    });
    html! {
        <section class={classes!("figures", needs_topology(figures).then_some("only-logs"))} ref={node} tabindex="0" aria-label={label}>{ drawn }</section>
    }
}

fn render(figure: &Figure, canvas: &figures::Canvas<'_>) -> Html {
    let drawing = paint::picture(&figures::draw(figure, canvas));
    html! {
        <figure>
            <figcaption>{ &figure.title }</figcaption>
            <div class="drawing" aria-hidden="true">{ drawing }</div>
            <ul class="hidden">
                for line in figure.describe() {
                    <li>{ line }</li>
                }
            </ul>
            <p class={classes!("conclusion", figure.is_harmful.then_some("harmful"))}>{ &figure.conclusion }</p>
        </figure>
    }
}
