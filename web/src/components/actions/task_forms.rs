//! The forms of a task. Each form has its own named button on the selected node.

use super::more::{command_row, disk_commands};
use super::operations::Operations;
use super::slider::Slider;
use crate::components::commands::{OfferedCommand, message_commands};
use crate::components::controls::{CutForm, NetworkForm};
use crate::state::{Scene, Selection};
use crate::ui::{ByAddress, Menu};
use playground_course::arguments::choices;
use playground_course::lesson::ActionKind;
use playground_course::offers::ActionForm;
use playground_engine::action::Command;
use playground_engine::protocol;
use playground_engine::toolkit::sliders::CLOCK_SPEED;
use playground_engine::view::{NodeFrame, Status};
use yew::prelude::*;

/// Maximum number of messages listed in a node's form.
const MESSAGES_MAX: usize = 30;

/// Renders a menu for each form that the task allows on the selected node. `buttons` are the commands that take one click.
pub(super) fn task_forms(scene: &Scene, buttons: &[OfferedCommand]) -> Vec<Html> {
    let Selection::Node(id) = scene.selection else { return vec![] };
    let Some(node) = scene.frame.nodes.get(id.index()) else { return vec![] };
    ActionForm::ALL.into_iter().filter_map(|form| form_menu(scene, node, form, buttons)).collect()
}

fn form_menu(scene: &Scene, node: &NodeFrame, form: ActionForm, buttons: &[OfferedCommand]) -> Option<Html> {
    let permissions = &scene.permissions;
    let is_usable = |kind: &ActionKind| match kind {
        ActionKind::Deliver => permissions.allows_kind(*kind),
        // These faults can be adjusted or undone after the last fault is spent.
        ActionKind::Clock | ActionKind::Disk | ActionKind::Links => permissions.offers_fault(*kind),
        _ => permissions.allows_kind(*kind) && permissions.faults_left() != Some(0),
    };
    let menu = |id: &'static str, label: &str, content: Html| {
        html! {
            <Menu key={id} {id} label={Html::from(format!("{label}…"))} title={format!("{label}: {}", node.name)}>
                <div key={node.name.as_str()} class="node-actions">{ content }</div>
            </Menu>
        }
    };
    Some(match form {
        ActionForm::Operations => {
            let label = operations_label(scene, node, buttons)?;
            menu("operations-form", &label, html! { <Operations scene={scene.clone()} node={node.id} /> })
        }
        _ if !form.kinds().iter().any(is_usable) => return None,
        ActionForm::Partition => menu("partition-form", "Partition", html! { <CutForm first={node.id} /> }),
        ActionForm::Messages => menu("messages-form", "Its messages", message_list(scene, node)),
        ActionForm::ClockSpeed => menu("clock-form", "Clock speed", slider(scene, node, &CLOCK_SPEED)),
        ActionForm::Disk => menu("disk-form", "Disk", disk_commands(scene, node)),
        ActionForm::Network => menu("network-form", "Network", network_settings(scene, node)),
    })
}

/// Returns the label of the operations form, such as `Put / Get`. The label lists each allowed operation whose possible
/// arguments `buttons` does not fully cover.
///
/// Returns `None` if there is no such operation.
fn operations_label(scene: &Scene, node: &NodeFrame, buttons: &[OfferedCommand]) -> Option<String> {
    let mut titles = vec![];
    for (index, spec) in (0u8..).zip(scene.meta.operations) {
        let is_own = spec.on == node.kind;
        let is_request = node.status != Status::Crashed && spec.at(&scene.original_name(node.id)).is_some();
        if !(is_own || is_request) || !scene.permissions.allows_kind(ActionKind::Operation(index)) {
            continue;
        }
        let is_button = |offer: &&OfferedCommand| matches!(offer.command, Command::Operate { operation, .. } if operation == index);
        let count = buttons.iter().filter(is_button).count();
        let is_needed = match spec.args {
            [] => false,
            _ if count == 0 => true,
            // A request's only argument is the selected node.
            [only] => is_own && choices(scene.session.borrow().members(), node.id, only).len() != count,
            _ => true,
        };
        if is_needed {
            titles.push(spec.title);
        }
    }
    (!titles.is_empty()).then(|| if titles.len() > 2 { "Operations".into() } else { titles.join(" / ") })
}

/// Lists the messages in flight from and to a node, each with its allowed actions.
fn message_list(scene: &Scene, node: &NodeFrame) -> Html {
    let flights = scene.frame.flights.iter();
    let mut flights = flights.filter(|flight| flight.from == node.id || flight.to == node.id);
    let mut rows = vec![];
    for flight in flights.by_ref().take(MESSAGES_MAX) {
        let mut commands = message_commands(scene, flight.id);
        commands.retain(|offer| scene.permissions.allows(&offer.command));
        let from = scene.node_name(flight.from);
        let to = scene.node_name(flight.to);
        let kind = scene.meta.message_name(flight.kind);
        let label = flight.label.as_ref().unwrap_or(&kind);
        rows.push(html! {
            <div key={flight.id.to_string()} class="operation">
                <p class="listed-message">
                    <b>{ format!("{from} → {to} {label}") }</b>
                    <small>{ &flight.summary }</small>
                </p>
                { command_row(scene, commands) }
            </div>
        });
    }
    let note = if rows.is_empty() {
        format!("No message from or to {} is in flight. Step forward until one is sent.", node.name)
    } else if flights.next().is_some() {
        "Select any further message in the topology.".into()
    } else {
        String::new()
    };
    html! { <>{ Html::from_iter(rows) }<p class="fine">{ note }</p></> }
}

/// Renders the system's own sliders, and then the form for network link settings.
fn network_settings(scene: &Scene, node: &NodeFrame) -> Html {
    let sliders = scene.meta.sliders.iter().filter(|own| {
        own.id != CLOCK_SPEED.id
            && scene.permissions.allows(&(own.command)(&scene.session.borrow(), node, own.range.1))
    });
    html! { <>{ Html::from_iter(sliders.map(|own| slider(scene, node, own))) }<NetworkForm /></> }
}

fn slider(scene: &Scene, node: &NodeFrame, slider: &'static protocol::Slider) -> Html {
    html! { <Slider scene={scene.clone()} node={node.id} slider={ByAddress(slider)} /> }
}
