//! Liveness goals: what a run must reach once all faults have ended.

use crate::components::verdict_icon::readable_id;
use playground_engine::time::Time;
use playground_engine::view::GoalView;
use playground_program::listing::GoalState;
use yew::prelude::*;

/// Renders a goal as an item of the property list. A goal that is not reached yet is no failure, so nothing is red.
pub(super) fn goal_row(goal: &GoalView) -> Html {
    let state = if goal.reached { GoalState::Reached } else { GoalState::NotYet };
    html! {
        <li class={classes!("goal", goal.reached.then_some("reached"))}>
            { goal_icon(goal.reached) }
            <div>
                <b>{ readable_id(goal.id) }</b>
                <span class="goal-state">{ state.label() }</span>
                <p>{ format!("{} Expected within {} after all faults have healed.", goal.text, Time(goal.within_us)) }</p>
            </div>
        </li>
    }
}

/// Renders a ring, whose shape differs from a property's disc.
pub(super) fn goal_icon(is_reached: bool) -> Html {
    html! {
        <svg class="verdict-icon aim" viewBox="0 0 14 14" width="14" height="14" aria-hidden="true" focusable="false">
            <circle cx="7" cy="7" r="5.500" />
            if is_reached {
                <circle class="hit" cx="7" cy="7" r="2.500" />
            }
        </svg>
    }
}
