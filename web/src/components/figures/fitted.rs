//! One figure that is scaled to fit its room, for an embedded run.

use super::choice::use_choice;
use super::selectable::selectable;
use super::use_typical_figures;
use crate::state::{use_run, use_scene};
use crate::ui::hooks::use_element_size_with;
use playground_scene::figures::Canvas;
use playground_scene::stage::compact::fit;
use std::cell::Cell;
use yew::prelude::*;

/// A figure of the open run, with its title. Only screen readers get its conclusion, because an embedded run shows one sentence.
#[component]
pub fn FittedFigure() -> Html {
    let (run, scene, room) = (use_run(), use_scene(), use_node_ref());
    let (choice, typical) =
        (use_choice(run.id, run.figures.clone(), run.figures.len() > 1), use_typical_figures());
    let index = choice.as_ref().map_or(0, |choice| choice.index);
    let figure = run.figures.get(index);
    let size = use_element_size_with(&room, figure.map(|figure| figure.title.clone()));
    let canvas = size.map(|(width, height)| Canvas { width, height, meta: scene.meta, frame: &scene.frame });
    // The zoom starts at that of the scenario's end and never rises, so that the figure stays still.
    let zoom = use_memo((run.id, index, size), |_| {
        let typical = typical.as_ref().and_then(|all| all.get(index)).zip(canvas.as_ref());
        Cell::new(typical.map_or(f64::MAX, |(figure, canvas)| fit(figure, canvas, f64::MAX).zoom))
    });
    let Some(figure) = figure else { return Html::default() };
    let drawing = canvas.map(|canvas| {
        let drawn = fit(figure, &canvas, zoom.get());
        zoom.set(drawn.zoom);
        selectable(drawn, &scene)
    });
    html! {
        <figure class="figures fitted">
            <figcaption>{ for choice.map(|choice| choice.switch) }{ &figure.title }</figcaption>
            <div class="figure-room" ref={room}>{ for drawing }</div>
            <ul class="hidden">
                for line in figure.describe() {
                    <li>{ line }</li>
                }
                <li class={classes!("conclusion", figure.is_harmful.then_some("harmful"))}>{ &figure.conclusion }</li>
            </ul>
        </figure>
    }
}
