//! The less common actions on the selection, outside a task.

use super::operations::Operations;
use super::slider::Slider;
use crate::components::commands::{OfferedCommand, clock_jumps};
use crate::components::controls::CutForm;
use crate::state::{NoticeAction, RunAction, Scene, Selection, use_scene};
use crate::ui::{Button, ByAddress, Fold};
use playground_engine::action::{Command, DiskAction};
use playground_engine::toolkit::sliders::CLOCK_SPEED;
use playground_engine::view::NodeFrame;
use yew::prelude::*;

/// Properties of [`MoreActions`].
#[derive(Properties, PartialEq)]
pub(super) struct MoreActionsProps {
    /// The commands for which the toolbar has no room.
    pub others: Vec<OfferedCommand>,
}

/// Renders the remaining commands and, for a node, its sliders, operations and rarer faults.
#[component]
pub(super) fn MoreActions(MoreActionsProps { others }: &MoreActionsProps) -> Html {
    let scene = use_scene();
    let node =
        if let Selection::Node(id) = scene.selection { scene.frame.nodes.get(id.index()) } else { None };
    // The node's own operations have their forms in sight.
    let commands = others.iter().filter(|offer| !matches!(offer.command, Command::Operate { node, .. } if scene.selection == Selection::Node(node)));
    html! {
        <div class="node-actions">
            { command_row(&scene, commands.cloned()) }
            if let Some(node) = node {
                { node_forms(&scene, node) }
            }
        </div>
    }
}

fn node_forms(scene: &Scene, node: &NodeFrame) -> Html {
    html! {
        <>
            for slider in scene.meta.sliders {
                <Slider scene={scene.clone()} node={node.id} slider={ByAddress(slider)} />
            }
            <Operations scene={scene.clone()} node={node.id} />
            <Fold title="Partition the network"><CutForm first={node.id} /></Fold>
            { clock_commands(scene, node) }
            <details>
                <summary>{ "Disk faults" }</summary>
                { disk_commands(scene, node) }
            </details>
        </>
    }
}

/// Renders a row with a button for each command. The button of a command that is not possible now says why.
pub(super) fn command_row(scene: &Scene, commands: impl IntoIterator<Item = OfferedCommand>) -> Html {
    html! {
        <div class="button-row">
            for offered in commands {
                <Button
                    label={offered.label}
                    description={offered.description}
                    disabled_reason={scene.session.refusal(&offered.command).map(AttrValue::from)}
                    onclick={scene.dispatcher.callback(RunAction::command(offered.command.clone()))}
                    on_disabled_click={scene.dispatcher.reform(|reason: String| NoticeAction::hint(reason))}
                />
            }
        </div>
    }
}

fn clock_commands(scene: &Scene, node: &NodeFrame) -> Html {
    // A protocol that depends on clock speed lists the slider itself, and then it is already shown above.
    let is_speed_shown = scene.meta.sliders.iter().any(|slider| slider.id == CLOCK_SPEED.id);
    html! {
        <details>
            <summary>{ "Clock faults" }</summary>
            { command_row(scene, clock_jumps(node)) }
            if !is_speed_shown {
                <Slider scene={scene.clone()} node={node.id} slider={ByAddress(&CLOCK_SPEED)} />
            }
        </details>
    }
}

/// Renders a button for each command to a node's disk.
pub(super) fn disk_commands(scene: &Scene, node: &NodeFrame) -> Html {
    let commands = [
        ("Hang", "stops completing writes, so messages that depend on them wait", DiskAction::Hang),
        ("Lose writes", "acknowledges writes from now on, but loses them in a crash", DiskAction::Forget),
        ("Repair", "works again", DiskAction::Mend),
        ("Back up", "is backed up, so that you can restore it later", DiskAction::Copy),
        ("Restore", "is restored from its backup", DiskAction::Restore),
        ("Wipe", "is replaced by an empty one", DiskAction::Wipe),
    ]
    .map(|(label, effect, action)| OfferedCommand {
        label: label.into(),
        description: format!("{label}: the disk of {} {effect}", node.name),
        command: Command::Disk { node: node.id, action },
    });
    command_row(scene, commands)
}
