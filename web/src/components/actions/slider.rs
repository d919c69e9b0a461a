//! Sliders for numbers that can be changed while a run plays, such as the speed of a clock.

use crate::playback::SharedSession;
use crate::state::{RunAction, Scene};
use crate::ui::{ByAddress, focus};
use gloo_timers::callback::Timeout;
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::protocol;
use playground_engine::view::Lens;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How long a slider must rest before its command is sent, so that several presses of an arrow key make one command.
const DEBOUNCE_MS: u32 = 400;

/// Properties of [`Slider`].
#[derive(Properties, PartialEq, Clone)]
pub struct SliderProps {
    /// The current scene.
    pub scene: Scene,
    /// The node whose value is shown and changed.
    pub node: NodeId,
    /// The slider's description.
    pub slider: ByAddress<protocol::Slider>,
}

/// A labelled slider that changes the run by a command.
#[component]
pub fn Slider(props: &SliderProps) -> Html {
    // The key keeps a position that the user has set from passing to another node, protocol or slider.
    let key = format!("{}-{}-{}", props.scene.meta.slug, props.node.0, props.slider.id);
    html! { <SliderField {key} ..props.clone() /> }
}

#[component]
fn SliderField(SliderProps { scene, node, slider }: &SliderProps) -> Html {
    let input = use_node_ref();
    let unsent_value = use_mut_ref(|| None::<u64>);
    let rerender = use_force_update();
    let onchange = {
        let (scene, node, slider, unsent_value) = (scene.clone(), *node, *slider, unsent_value.clone());
        move |event: Event| {
            let Ok(value) = event.target_unchecked_into::<HtmlInputElement>().value().parse() else { return };
            unsent_value.replace(Some(value));
            let (scene, unsent_value, rerender) = (scene.clone(), unsent_value.clone(), rerender.clone());
            let send = move || {
                // A later change has its own timeout.
                if unsent_value.borrow_mut().take_if(|latest| *latest == value).is_none() {
                    return;
                }
                if let Some(command) = command_for(&scene.session, node, &slider, value) {
                    scene.dispatcher.send(RunAction::command(command));
                }
                // If the command is refused, the slider must return to the run's value.
                rerender.force_update();
            };
            // The command is sent even if the user selects something else in the meantime.
            Timeout::new(DEBOUNCE_MS, send).forget();
        }
    };

    let Some(node) = scene.frame.nodes.get(node.index()) else { return Html::default() };
    let value = (slider.value)(&scene.session.borrow(), node);
    // A playing run renders at every step, which must not move a slider that the user is dragging.
    let dragged = input
        .cast::<HtmlInputElement>()
        .filter(|input| scene.playing && focus::active_element().as_ref() == Some(input));
    let position = match dragged {
        Some(input) => input.value(),
        None => unsent_value.borrow().or(value).unwrap_or(slider.range.0).to_string(),
    };
    html! {
        <label class="slider" title={slider.help}>
            <span>{ slider.title }</span>
            <input
                ref={input}
                id={format!("slider-{}", slider.id)}
                type="range"
                step={slider.step.to_string()}
                min={slider.range.0.to_string()}
                max={slider.range.1.to_string()}
                value={position}
                {onchange}
            />
            <span class="value">
                { value.map_or("set by the scenario".to_owned(), |value| format!("{value} {}", slider.unit)) }
            </span>
        </label>
    }
}

/// Returns the command that sets a slider's value; `None` if it has that value already.
fn command_for(
    session: &SharedSession,
    node: NodeId,
    slider: &protocol::Slider,
    value: u64,
) -> Option<Command> {
    let session = session.borrow();
    let node = session.node(node, &Lens::default())?;
    ((slider.value)(&session, &node) != Some(value)).then(|| (slider.command)(&session, &node, value))
}
