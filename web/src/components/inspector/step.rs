//! The details of the step that the page tells.

use super::buttons::{cause_button, seek_button};
use super::card::DetailsCard;
use super::sentence::{linked_sentence, reason};
use crate::state::Scene;
use yew::prelude::*;

/// Properties of [`StepDetails`].
#[derive(Properties, PartialEq)]
pub(super) struct StepDetailsProps {
    /// The current scene.
    pub scene: Scene,
}

/// What happened in a step, what caused it, and every rule that fired.
#[component]
pub(super) fn StepDetails(props: &StepDetailsProps) -> Html {
    let (scene, number) = (&props.scene, props.scene.narrated_frame.step);
    let dispatcher = &scene.dispatcher;
    let step = scene.session.borrow_mut().steps(number..number + 1).pop();
    // The author of a program needs the message's type, but a reader knows only the pictures.
    let is_own_program = scene.meta.is_program() && !scene.meta.is_built_in_program();
    let title = if is_own_program { None } else { scene.session.borrow_mut().labelled_title(number) };
    html! {
        <DetailsCard title={format!("Step {number}")}>
            if let Some(step) = step {
                <p>{ linked_sentence(title.as_ref().unwrap_or(&step.title), dispatcher) }{ format!(", at {}.", step.at) }</p>
                <div class="button-row">
                    if number != scene.frame.step {
                        { seek_button(dispatcher, number, "Go there".into()) }
                    }
                    if let Some(cause) = step.cause.filter(|cause| *cause > 0) {
                        { cause_button(dispatcher, cause) }
                    }
                </div>
                { step.shown_whys(scene.meta.is_built_in_program()).iter().map(|why| reason(why, scene)).collect::<Html>() }
            } else {
                <p>{ "Nothing has happened yet." }</p>
            }
        </DetailsCard>
    }
}
