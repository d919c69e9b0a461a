//! A system's own figures, with their captions and their text for screen readers.

mod choice;
mod fitted;
mod selectable;
mod typical;

pub use fitted::FittedFigure;
pub use typical::use_typical_figures;

use crate::state::{Scene, Selection, use_layout, use_run};
use crate::ui::hooks::{use_element_size_with, use_is_settled};
use crate::ui::{dom, paint};
use choice::use_choice;
use playground_engine::view::figure::{Figure, FigureBody};
use playground_scene::figures;
use playground_scene::stage::{Arrangement, Magnified};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The height that the figures aim at on a narrow page, where their box takes its height from them. In CSS pixels.
const NARROW_HEIGHT: f64 = 380.0;
/// The height that a chosen figure leaves in one column for the header, a finding, the step's sentence and the playback row.
const RESERVED_HEIGHT: f64 = 320.0;
/// The preferred height of figures under the topology, in CSS pixels.
const STACKED_HEIGHT: f64 = 240.0;
/// Maximum height of the figures in a one-column lesson, as a fraction of the window height. The question must fit on the same screen.
const LESSON_SHARE: f64 = 0.42;

/// Returns whether the topology must be shown with `figures` even on a narrow page.
/// This is the case if all the figures are logs, because logs show no messages or partitions.
pub fn needs_topology(figures: &[Figure]) -> bool {
    figures.iter().all(|figure| matches!(figure.body, FigureBody::Logs(_)))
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
    /// The figures for which the room is arranged. Without them, the figures are stacked at their plain size.
    #[prop_or_default]
    pub typical: Option<Rc<Vec<Figure>>>,
}

/// The figures of any run.
#[component]
pub fn FigureList(FigureListProps { figures, scene, label, typical }: &FigureListProps) -> Html {
    let run = use_run();
    let inputs = Inputs {
        figures: figures.clone(),
        typical: typical.clone(),
        label: label.clone(),
        run_id: run.id,
        subject: (scene.meta.slug, run.scenario.map(|scenario| scenario.id)),
        is_in_lesson: run.shown_lesson().is_some(),
        // The selection refers to the open run.
        selection: Rc::ptr_eq(&run.frame, &scene.frame).then_some(scene.selection),
        nicknames: scene.frame.cards().map(|card| card.nickname.clone()).collect(),
    };
    html! { <DrawnFigures {inputs} scene={scene.clone()} /> }
}

/// Everything that the drawn figures depend on. Of a frame they use only the nodes' names, which stay the same throughout a run.
#[derive(PartialEq)]
struct Inputs {
    figures: Rc<Vec<Figure>>,
    typical: Option<Rc<Vec<Figure>>>,
    label: AttrValue,
    run_id: u32,
    /// The slug of the system, and the id of the scenario.
    subject: (&'static str, Option<&'static str>),
    is_in_lesson: bool,
    /// `None` if the nodes cannot be selected.
    selection: Option<Selection>,
    nicknames: Vec<String>,
}

#[derive(Properties)]
struct DrawnFiguresProps {
    inputs: Inputs,
    scene: Scene,
}

/// Most steps change no figure, and then cause no layout.
impl PartialEq for DrawnFiguresProps {
    fn eq(&self, other: &Self) -> bool {
        self.inputs == other.inputs
    }
}

#[component]
fn DrawnFigures(DrawnFiguresProps { inputs, scene }: &DrawnFiguresProps) -> Html {
    let &Inputs { ref figures, ref typical, ref label, run_id, is_in_lesson, .. } = inputs;
    let (node, layout) = (use_node_ref(), use_layout());
    let open_scene = inputs.selection.and(Some(scene));
    let size = use_element_size_with(&node, (run_id, layout.clone()));
    let is_measured = use_is_settled(inputs.subject);
    let has_choice = figures.len() > 1 && !needs_topology(figures);
    let room = size.map(|(width, height)| {
        let narrow_height = if needs_topology(figures) { STACKED_HEIGHT } else { NARROW_HEIGHT };
        let height = match (layout.is_column(), is_in_lesson) {
            // Under the topology logs get the least height that a figure can have.
            (true, true) if needs_topology(figures) => 0.0,
            (true, true) => narrow_height.min(LESSON_SHARE * dom::window_height()),
            (true, false) if has_choice => {
                (dom::window_height() - RESERVED_HEIGHT).clamp(STACKED_HEIGHT, NARROW_HEIGHT)
            }
            (true, false) => narrow_height,
            (false, _) => height,
        };
        figures::Canvas { width, height, meta: scene.meta, frame: &scene.frame }
    });
    let choice = use_choice(run_id, figures.clone(), has_choice);
    let fitting = use_memo((size, layout.is_narrow, typical.clone()), |(_, is_narrow, typical)| {
        RefCell::new(Fitting { typical: typical.clone(), is_crowded: *is_narrow, arranged: None })
    });
    let mut fitting = fitting.borrow_mut();
    let chosen = choice.as_ref().map(|choice| choice.index);
    let drawings = room.map(|room| fitting.draw(figures, chosen, &room)).unwrap_or_default();
    let shown = select(figures, chosen.filter(|_| fitting.is_crowded));
    let arrangement = fitting.arranged.as_ref().map(|(_, arrangement)| arrangement);
    let class = classes!(
        "figures",
        (!is_measured).then_some("is-unmeasured"),
        needs_topology(figures).then_some("only-logs"),
        arrangement.is_some_and(|arrangement| arrangement.is_side_by_side).then_some("in-row"),
        arrangement.is_some_and(|arrangement| arrangement.has_large_captions).then_some("large-captions"),
    );
    let switch = choice.filter(|_| fitting.is_crowded).map(|choice| choice.switch).unwrap_or_default();
    let drawn: Html = shown
        .iter()
        .zip(drawings)
        .map(|(figure, drawing)| render(figure, drawing, switch.clone(), open_scene))
        .collect();
    html! { <section {class} ref={node} tabindex="0" aria-label={label}>{ drawn }</section> }
}

/// Fits the figures of one run into a room of one size.
struct Fitting {
    typical: Option<Rc<Vec<Figure>>>,
    /// Whether the figures are shown one at a time. It is never reset, so that the stage stays still.
    is_crowded: bool,
    /// The latest arrangement, after the index of its only figure, or `None` for all figures.
    arranged: Option<(Option<usize>, Arrangement)>,
}

impl Fitting {
    /// Lays out all figures, or only the `chosen` figure once the figures have outgrown their room.
    fn draw(&mut self, all: &[Figure], chosen: Option<usize>, room: &figures::Canvas<'_>) -> Vec<Magnified> {
        let index = chosen.filter(|_| self.is_crowded);
        let shown = select(all, index);
        let Some(typical) = &self.typical else { return draw_plain(shown, room) };
        self.arranged.take_if(|(arranged_index, _)| *arranged_index != index);
        let (_, arrangement) =
            self.arranged.get_or_insert_with(|| (index, Arrangement::new(select(typical, index), room)));
        if self.is_crowded || chosen.is_none() {
            return arrangement.draw(shown, room);
        }
        if let Some(drawn) = arrangement.draw_if_fitting(shown, room) {
            return drawn;
        }
        self.is_crowded = true;
        self.draw(all, chosen, room)
    }
}

/// Returns only the figure at `index`, or all figures if there is no such figure.
fn select(all: &[Figure], index: Option<usize>) -> &[Figure] {
    index.and_then(|index| all.get(index)).map_or(all, std::slice::from_ref)
}

fn draw_plain(all: &[Figure], room: &figures::Canvas<'_>) -> Vec<Magnified> {
    let pictures = all.iter().map(|figure| figures::draw(figure, &room.for_figure(figure, all.len())));
    pictures.map(|picture| Magnified { picture, zoom: 1.0 }).collect()
}

fn render(figure: &Figure, drawing: Magnified, switch: Html, open_scene: Option<&Scene>) -> Html {
    let drawing = match open_scene {
        Some(scene) => selectable::selectable(drawing, scene),
        None => {
            html! { <div class="drawing" aria-hidden="true">{ paint::magnified(&drawing.picture, drawing.zoom) }</div> }
        }
    };
    html! {
        <figure class={classes!(figure.strip.is_some().then_some("has-strip"))}>
            <figcaption>{ switch }{ &figure.title }</figcaption>
            { drawing }
            <ul class="hidden">
                for line in figure.describe() {
                    <li>{ line }</li>
                }
            </ul>
            <p class={classes!("conclusion", figure.is_harmful.then_some("harmful"))}>{ &figure.conclusion }</p>
        </figure>
    }
}
