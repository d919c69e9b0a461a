//! The less common commands for a node. The common ones are beside the node on the stage, and are not repeated here.

use super::buttons::command_row;
use super::node::NodeProps;
use super::operations::Operations;
use super::slider::Slider;
use crate::components::commands::{OfferedCommand, TIMERS_ON_STAGE, fault_commands};
use crate::components::large_cluster;
use crate::playback::lesson::Permissions;
use crate::state::{RunAction, Scene};
use crate::ui::ByAddress;
use playground_core::action::{Command, DiskDeed};
use playground_core::time::MS;
use playground_core::toolkit::sliders::CLOCK_SPEED;
use playground_core::view::{MemberKind, NodeFrame};
use playground_course::lesson::ActionKind;
use yew::prelude::*;

/// How many of a node's timers get a button that fires them.
const TIMERS_MAX: usize = 8;

/// The sliders, faults and operations of a node.
#[component]
pub(super) fn NodeCommands(NodeProps { scene, node }: &NodeProps) -> Html {
    if matches!(scene.permissions, Permissions::Nothing) {
        return Html::default();
    }
    let mut faults = fault_commands(scene, node, TIMERS_MAX);
    // The large-cluster view has no buttons beside its nodes.
    if !large_cluster::is_needed(&scene.frame) {
        faults.drain(..fault_commands(scene, node, TIMERS_ON_STAGE).len());
    }
    faults.retain(|offer| scene.permissions.allows(&offer.command));
    let allows = |kind| scene.permissions.allows_kind(kind);
    html! {
        <section class="node-actions" aria-label={format!("More actions for {}", node.name)}>
            for slider in scene.meta.dials {
                <Slider scene={scene.clone()} node={node.id} slider={ByAddress(slider)} />
            }
            if !faults.is_empty() {
                { command_row(scene, faults) }
            }
            if node.kind == MemberKind::Server && !scene.meta.behaviours.is_empty() && allows(ActionKind::Byzantine) {
                { byzantine_behaviours(scene, node) }
            }
            <Operations scene={scene.clone()} node={node.clone()} />
            if allows(ActionKind::Clock) {
                { clock_commands(scene, node) }
            }
            if allows(ActionKind::Disk) {
                { disk_commands(scene, node) }
            }
        </section>
    }
}

/// Renders the choice between honesty and each Byzantine behaviour of the protocol.
fn byzantine_behaviours(scene: &Scene, node: &NodeFrame) -> Html {
    let choice = |behaviour: u8, name: &'static str, description: &'static str, is_active: bool| {
        let onclick =
            scene.dispatcher.callback(RunAction::command(Command::Byzantine { node: node.id, behaviour }));
        html! {
            <li>
                <button class="button" type="button" aria-pressed={is_active.to_string()} {onclick}>{ name }</button>
                <p class="fine">{ description }</p>
            </li>
        }
    };
    html! {
        <details class="lies">
            <summary>{ "Byzantine behaviour" }</summary>
            <ul>
                { choice(0, "honest", "It follows the protocol.", node.behaviour.is_none()) }
                for (number, behaviour) in (1..).zip(scene.meta.behaviours) {
                    { choice(number, behaviour.name, behaviour.text, node.behaviour == Some(behaviour.name)) }
                }
            </ul>
        </details>
    }
}

fn clock_commands(scene: &Scene, node: &NodeFrame) -> Html {
    let jumps = [("Clock +100 ms", 100), ("Clock −100 ms", -100)].map(|(label, by_ms)| OfferedCommand {
        label: label.into(),
        description: label.into(),
        command: Command::ClockJump { node: node.id, by_us: by_ms * MS as i64 },
    });
    // A protocol that depends on clock speed lists the slider itself, and then it is already shown above.
    let is_speed_shown = scene.meta.dials.iter().any(|slider| slider.id == CLOCK_SPEED.id);
    html! {
        <details>
            <summary>{ "Clock faults" }</summary>
            { command_row(scene, jumps) }
            if !is_speed_shown {
                <Slider scene={scene.clone()} node={node.id} slider={ByAddress(&CLOCK_SPEED)} />
            }
        </details>
    }
}

fn disk_commands(scene: &Scene, node: &NodeFrame) -> Html {
    let commands = [
        ("Hang", "stops completing writes, so messages that depend on them wait", DiskDeed::Hang),
        ("Lose writes", "acknowledges writes from now on, but loses them in a crash", DiskDeed::Forget),
        ("Repair", "works again", DiskDeed::Mend),
        ("Back up", "is backed up, so that you can restore it later", DiskDeed::Copy),
        ("Restore", "is restored from its backup", DiskDeed::Restore),
        ("Wipe", "is replaced by an empty one", DiskDeed::Wipe),
    ]
    .map(|(label, effect, deed)| OfferedCommand {
        label: label.into(),
        description: format!("{label}: the disk of {} {effect}", node.name),
        command: Command::Disk { node: node.id, deed },
    });
    html! {
        <details>
            <summary>{ "Disk faults" }</summary>
            { command_row(scene, commands) }
        </details>
    }
}
