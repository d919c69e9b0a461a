//! Sliders for numbers of the run, to be turned while time goes on: those that a protocol names, and the speed of a clock.

use crate::dom;
use crate::scene::{Intent, Scene};
use crate::tag::{div, tag, words};
use gloo_timers::callback::Timeout;
use playground_core::protocol::Dial;
use playground_core::view::{Lens, NodeFrame};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A slider rests for so long before it gives its command: keys turn it notch by notch, and all notches are one turn.
const SETTLES_MS: u32 = 400;
/// An attribute of a slider that has not come to rest: its value.
const TURNED: &str = "data-turned";

/// A slider beside a node.
pub(crate) fn draw(scene: &Scene, node: &NodeFrame, dial: &'static Dial) -> Html {
    let value = (dial.value)(&**scene.session.look(), node);
    let told = value.map_or("of this scenario".into(), |value| [&value.to_string(), " ", dial.unit].concat());
    let id = ["dial-", dial.id].concat();
    // Whoever is turning it keeps it; so does whoever holds it while time runs.
    let is_turned = scene.playing || dom::by_id(&id).is_some_and(|field| field.has_attribute(TURNED));
    let held = if is_turned { dom::typed_in(&id) } else { None };
    let shown = held.unwrap_or_else(|| value.unwrap_or(dial.range.0).to_string());
    let field = tag("input").set("id", id).set("type", "range").number("step", dial.step);
    let field = field.number("min", dial.range.0).number("max", dial.range.1).value(shown.into());
    // Another node's slider is another slider.
    div("label", "dial")
        .key(node.id.0.into())
        .set("title", dial.help)
        .put(words("span", dial.title))
        .put(field.on_change(turned(scene, node, dial)))
        .put(div("span", "value").text(told))
        .done()
}

/// Gives the command of a slider once it has come to rest.
fn turned(scene: &Scene, node: &NodeFrame, dial: &'static Dial) -> Callback<Event> {
    let (session, intent, id) = (scene.session.clone(), scene.intent.clone(), node.id);
    Callback::from(move |event: Event| {
        let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let text = field.value();
        let _ = field.set_attribute(TURNED, &text);
        let (session, intent) = (session.clone(), intent.clone());
        let settle = move || {
            // It was turned on since: that has a time of its own.
            if field.get_attribute(TURNED).as_ref() != Some(&text) {
                return;
            }
            let _ = field.remove_attribute(TURNED);
            let command =
                session.node(id, &Lens::default()).zip(text.parse().ok()).and_then(|(node, value)| {
                    let session = session.look();
                    let is_new = (dial.value)(&**session, &node) != Some(value);
                    is_new.then(|| (dial.command)(&**session, &node, value))
                });
            if let Some(command) = command {
                intent.emit(Intent::Command(command));
            }
        };
        Timeout::new(SETTLES_MS, settle).forget();
    })
}
