//! The buttons for the commands that apply to the selection.
//!
//! They are HTML buttons, so that labels wrap and targets grow on touch screens.
//! [`ToolbarPosition`](super::toolbar_position::ToolbarPosition) places them.

use super::input::Input;
use crate::components::commands;
use crate::components::highlight::Subject;
use crate::state::{Action, RunAction, Scene, Selection, TourAction};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// Draws the toolbar. While a tour waits for the user, it has only the tour's button.
pub(super) fn draw_toolbar(scene: &Scene, input: &Rc<RefCell<Input>>) -> Html {
    let fallback = focus_fallback(scene);
    let send = |action: Action| {
        let input = input.clone();
        scene.dispatcher.reform(move |_: MouseEvent| {
            input.borrow_mut().focus_fallback = fallback;
            action.clone()
        })
    };
    if let Some(label) = &scene.tour_action {
        return html! {
            <div class="toolbar is-turn">
                <button type="button" data-command="0" onclick={send(TourAction::Act.into())}>{ label }</button>
            </div>
        };
    }
    let offered = commands::permitted_for_selection(scene);
    if offered.is_empty() {
        return Html::default();
    }
    let name = match scene.selection {
        Selection::Node(id) => scene.node_name(id),
        Selection::Message(id) => format!("message {id}"),
        Selection::Link(from, to) => format!("link {} – {}", scene.node_name(from), scene.node_name(to)),
        Selection::Nothing | Selection::Step(_) => String::new(),
    };
    let buttons = offered.into_iter().enumerate().map(|(index, offer)| {
        let onclick = send(RunAction::command(offer.command).into());
        html! {
            <button key={offer.label.as_str()} type="button" aria-label={offer.description} data-command={index.to_string()} {onclick}>
                { &offer.label }
            </button>
        }
    });
    let label = format!("Actions for {name}");
    html! { <div class="toolbar" role="toolbar" aria-label={label} data-of={name}>{ for buttons }</div> }
}

/// Returns what gets the focus if a button disappears because it was pressed.
fn focus_fallback(scene: &Scene) -> Option<Subject> {
    match scene.selection {
        Selection::Node(id) => Some(Subject::Node(id)),
        Selection::Link(from, to) => Some(Subject::Link(from, to)),
        Selection::Message(id) => {
            scene.frame.flights.iter().find(|flight| flight.id == id).map(|flight| Subject::Node(flight.to))
        }
        Selection::Nothing | Selection::Step(_) => None,
    }
}
