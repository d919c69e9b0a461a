//! The actions on the selection: a few buttons, and a menu with all others. In a task, every allowed action is a button or a named form.
//!
//! The toolbar stands in a row under the picture. Where there is room, the stage moves it beside the selected thing.

mod lies;
mod more;
mod operations;
mod schedule;
mod slider;
mod task_forms;

pub use schedule::schedule_form;
pub use slider::{Slider, SliderProps};

use crate::components::commands::{self, OfferedCommand};
use crate::navigation::query::PanelName;
use crate::playback::lesson::Permissions;
use crate::state::{NoticeAction, RunAction, Scene, Selection, use_layout, use_query, use_run, use_scene};
use crate::ui::focus::{SIDE_ID, focus_in_place};
use crate::ui::{Menu, dom};
use more::MoreActions;
use playground_engine::action::Command;
use playground_engine::view::MemberKind;
use yew::prelude::*;

/// Maximum number of one-click actions on a node or a link, outside a task.
const QUICK_MAX: usize = 3;

/// The permitted actions on the selection. A tour has none: its card has the action that it waits for.
#[component]
pub fn Toolbar() -> Html {
    let (run, scene) = (use_run(), use_scene());
    let name = match scene.selection {
        _ if run.tour.is_some() || matches!(scene.permissions, Permissions::Nothing) => {
            return Html::default();
        }
        Selection::Node(id) => scene.node_name(id),
        Selection::Message(id) => format!("message {id}"),
        Selection::Link(from, to) => format!("link {} – {}", scene.node_name(from), scene.node_name(to)),
        Selection::Nothing | Selection::Step => return Html::default(),
    };
    let lies = lies::lie_menu(&scene);
    let is_task = scene.permissions.is_task();
    let room = if is_task { usize::MAX } else { QUICK_MAX - usize::from(lies.is_some()) };
    let offers = commands::permitted_for_selection(&scene);
    let has_statements = commands::statement_operations(&scene).is_some();
    let (quick, others): (Vec<_>, Vec<_>) = if has_statements {
        offers.into_iter().partition(|offer| matches!(offer.command, Command::Operate { .. }))
    } else {
        split_quick(&scene, offers, room)
    };
    let is_node = matches!(scene.selection, Selection::Node(_));
    let has_more = !others.is_empty() || (is_node && !is_task);
    let forms = if is_task { task_forms::task_forms(&scene, &quick) } else { vec![] };
    let is_empty = !has_more && quick.is_empty() && forms.is_empty() && lies.is_none();
    let button = |(index, OfferedCommand { label, description, command }): (usize, _)| {
        let reason = commands::why_unavailable(&scene, &command);
        let disabled = reason.is_some().then_some("true");
        // As in a schedule, a statement ends before the next statement begins.
        let action =
            if has_statements { RunAction::ApplyAndSettle(command) } else { RunAction::command(command) };
        let onclick: Callback<MouseEvent> = match reason {
            Some(reason) => scene.dispatcher.reform(move |_: MouseEvent| NoticeAction::hint(reason.clone())),
            None => scene.dispatcher.callback(action),
        };
        html! {
            <button key={index} type="button" class="quiet" title={description.clone()} aria-label={description}
                aria-disabled={disabled} {onclick}>
                { label }
            </button>
        }
    };
    let mut buttons = quick.into_iter().enumerate().map(button);
    let first = buttons.next();
    html! {
        if is_node || !is_empty {
            <div class="toolbar" role="toolbar" aria-label={format!("Actions for {name}")} data-name={name.clone()}>
                // Restart takes the place of Crash, and keeps its focus.
                { first.unwrap_or_default() }
                { lies.unwrap_or_default() }
                { buttons.collect::<Html>() }
                { Html::from_iter(forms) }
                if is_empty {
                    <p class="fine">{ why_no_action(&scene, &name) }</p>
                }
                if has_more {
                    <Menu id="more-actions" label={html! { "More" }} title={format!("More actions for {name}")}>
                        <MoreActions key={name.as_str()} {others} />
                    </Menu>
                }
                <DetailsButton />
            </div>
        }
    }
}

/// Returns the text that explains why the task offers no action on the node `name`.
fn why_no_action(scene: &Scene, name: &str) -> String {
    match &scene.permissions {
        Permissions::Task(task, _)
            if task.faults_max != Some(0) && scene.permissions.faults_left() == Some(0) =>
        {
            "The task allows no further fault.".into()
        }
        _ => format!("The task allows no action on {name} now."),
    }
}

/// In one column, where the side panel is out of sight, a button that scrolls to the selected node's details and focuses them.
#[component]
fn DetailsButton() -> Html {
    let run = use_run();
    let layout = use_layout();
    let query = use_query();
    let has_details = layout.shows_selection()
        && run.shown_lesson().is_none()
        && run.shown_lab().is_none()
        && query.shows(PanelName::State, true);
    let onclick = |_: MouseEvent| {
        if let Some(details) = dom::by_id(SIDE_ID) {
            focus_in_place(&details);
            details.scroll_into_view();
        }
    };
    html! {
        if has_details && layout.is_column() && matches!(layout.selection, Selection::Node(_)) {
            <button type="button" class="quiet" {onclick}>{ "Details" }</button>
        }
    }
}

/// Splits `offers` into the `room` most commonly used commands and the rest, preserving their order.
/// If a message is selected, all commands go in the first list.
fn split_quick(
    scene: &Scene,
    mut offers: Vec<OfferedCommand>,
    room: usize,
) -> (Vec<OfferedCommand>, Vec<OfferedCommand>) {
    let node = match scene.selection {
        Selection::Node(id) => scene.frame.nodes.get(id.index()),
        Selection::Message(_) => return (offers, Vec::new()),
        _ => None,
    };
    let Some(node) = node else {
        let others = offers.split_off(room.min(offers.len()));
        return (offers, others);
    };
    // The first two of the node's own operations are common, or else the first request to it.
    let operations = offers.iter().filter(|offer| matches!(offer.command, Command::Operate { .. }));
    let is_own = |offer: &OfferedCommand| matches!(offer.command, Command::Operate { node: performer, .. } if performer == node.id);
    let common: Vec<_> = operations.take(if offers.iter().any(is_own) { 2 } else { 1 }).collect();
    let mut ranked = offers.clone();
    ranked.sort_by_key(|offer| match offer.command {
        Command::Restart(_) | Command::Resume(_) | Command::Heal { .. } => 0,
        Command::Crash(_) if node.kind == MemberKind::Server => 0,
        _ if common.contains(&offer) => 1,
        Command::Cut { .. } => 2,
        _ => 3,
    });
    ranked.truncate(room);
    offers.into_iter().partition(|offer| ranked.contains(offer))
}
