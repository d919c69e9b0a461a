//! A cycle of transactions, drawn and told.

use crate::ui::hooks::use_element_size;
use crate::ui::paint;
use playground_scene::cycle::{badge, draw, term};
use playground_scene::words::grouped;
use playground_transactions::Cycle;
use yew::prelude::*;

/// The most transactions that are drawn, and the most reasons that are listed.
pub const STEPS_MAX: usize = 100;

/// Properties of [`CycleFigure`].
#[derive(Properties, PartialEq)]
pub struct CycleFigureProps {
    /// The cycle.
    pub cycle: Cycle,
}

/// A cycle's picture, within the parent's width, and the reason for each of its arrows.
#[component]
pub fn CycleFigure(CycleFigureProps { cycle }: &CycleFigureProps) -> Html {
    let node = use_node_ref();
    // An element of its own is measured, because drawing must not resize what is observed.
    let size = use_element_size(&node);
    let steps = &cycle.steps[..cycle.steps.len().min(STEPS_MAX)];
    let Some(first) = steps.first() else { return Html::default() };
    html! {
        <figure class="cycle">
            <div class="cycle-width" ref={node} />
            if steps.len() < cycle.steps.len() {
                <p>
                    { format!("The cycle has {} transactions, too many to draw. These are its first {STEPS_MAX} dependencies.",
                        grouped(cycle.steps.len() as u64)) }
                </p>
            } else if let Some((width, _)) = size {
                <div class="cycle-drawing" aria-hidden="true">{ paint::picture(&draw(cycle, width)) }</div>
            }
            <ul class="hidden">
                for step in steps {
                    <li>{ format!("{}: {}.", step.name, step.micro_operations.join("; ")) }</li>
                }
            </ul>
            <ol class="cycle-reasons">
                for (index, step) in steps.iter().enumerate() {
                    <li>
                        <span aria-hidden="true">{ paint::picture(&badge(index, step.dependency)) }</span>
                        <p><b>{ term(step.dependency) }{ ". " }</b>{ &step.reason }</p>
                    </li>
                }
            </ol>
            <figcaption>
                { format!("No serial order fits these arrows: {} would have to precede itself.", first.name) }
            </figcaption>
        </figure>
    }
}
