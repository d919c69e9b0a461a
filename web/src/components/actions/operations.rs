//! Forms for the operations of a protocol, generated from their descriptions.

use crate::components::commands::{operation_label, operations, requester, statement_operations};
use crate::state::{NoticeAction, RunAction, Scene};
use crate::ui::{Button, Select, SelectOption};
use playground_course::arguments::{choices, default_arguments};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::protocol::{ArgSpec, OperationSpec};
use playground_engine::session::Forecast;
use playground_engine::view::{MemberKind, NodeFrame, Status};
use std::collections::BTreeMap;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Maximum number of forms that a client shows unfolded. More would push its state out of view.
const UNFOLDED_MAX: usize = 8;

/// Properties of [`Operations`].
#[derive(Properties, PartialEq)]
pub(super) struct OperationsProps {
    pub scene: Scene,
    pub node: NodeId,
}

/// The permitted operations that other nodes can request from a node, and those that it performs.
#[component]
pub(super) fn Operations(OperationsProps { scene, node }: &OperationsProps) -> Html {
    let Some(node) = scene.frame.nodes.get(node.index()) else { return Html::default() };
    let (mut own, mut requests) = (Vec::new(), Vec::new());
    for (operation, spec) in (0u8..).zip(scene.meta.operations) {
        // In a task, an operation without arguments always has a button, and needs no form.
        if scene.permissions.is_task() && spec.args.is_empty() {
            continue;
        }
        let form = |command: Command, fixed_argument: Option<usize>| {
            // The key keeps entered arguments from passing to another node, protocol or operation.
            let key = format!("{}-{}-{operation}", scene.meta.slug, node.id.0);
            html! { <OperationForm {key} scene={scene.clone()} {command} {fixed_argument} /> }
        };
        if spec.on == node.kind {
            let command = Command::Operate {
                node: node.id,
                operation,
                args: default_arguments(&scene.session.borrow(), node.id, operation),
            };
            // The run's parameters may exclude the operation.
            if scene.permissions.allows(&command) && scene.session.borrow().misfit(&command).is_none() {
                own.push(form(command, None));
            }
        } else if node.status != Status::Crashed
            && let Some((_, command)) = requester(scene, node, operation, spec)
            && scene.permissions.allows(&command)
        {
            requests.push(form(command, spec.at(&scene.original_name(node.id)).map(|(index, _)| index)));
        }
    }
    if scene.permissions.is_task() {
        requests.append(&mut own);
        if requests.is_empty() {
            return html! { <p class="fine">{ format!("No operation can start at {} now.", node.name) }</p> };
        }
        return html! { <div class="operations">{ Html::from_iter(requests) }</div> };
    }
    html! {
        <div class="operations">
            if !requests.is_empty() {
                <details>
                    <summary>{ "Client requests" }</summary>
                    { Html::from_iter(requests) }
                </details>
            }
            // A server's operations are for administrators.
            if own.len() > UNFOLDED_MAX || (node.kind == MemberKind::Server && own.len() > 1) {
                <details open={statement_operations(scene).is_some()}>
                    <summary>{ "Operations" }</summary>
                    { Html::from_iter(own) }
                </details>
            } else {
                { Html::from_iter(own) }
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct OperationFormProps {
    scene: Scene,
    /// The [`Command::Operate`] with the initial arguments.
    command: Command,
    /// The index of the argument that names the selected node. It gets no field.
    fixed_argument: Option<usize>,
}

/// A button that starts an operation, and a field for each of its arguments.
#[component]
fn OperationForm(OperationFormProps { scene, command, fixed_argument }: &OperationFormProps) -> Html {
    // The texts of the fields that the user has changed, by the index of their argument.
    let entered = use_state(BTreeMap::<usize, String>::new);
    let Command::Operate { node, operation, args } = command else { return Html::default() };
    let Some(performer) = scene.frame.nodes.get(node.index()) else { return Html::default() };
    let Some(spec) = operations(scene).get(usize::from(*operation)) else { return Html::default() };

    let (mut args, mut fields) = (args.clone(), Vec::new());
    for (index, (arg, value)) in spec.args.iter().zip(&mut args).enumerate() {
        if Some(index) == *fixed_argument {
            continue;
        }
        let text = entered.get(&index).cloned().unwrap_or_else(|| value.to_string());
        // Unreadable text becomes a number out of bounds, so that the refusal says what is allowed.
        *value = arg.read(text.trim()).unwrap_or(u64::MAX);
        let entered = entered.clone();
        let on_change = Callback::from(move |text| {
            let mut texts = (*entered).clone();
            texts.insert(index, text);
            entered.set(texts);
        });
        fields.push(argument_field(scene, performer, spec, arg, text, on_change));
    }

    // If an argument names a node, another choice may succeed: the button stays enabled, and the forecast follows the fields.
    let has_node_argument =
        spec.args.iter().any(|arg| arg.words.contains(&scene.original_name(performer.id).as_str()));
    let may_succeed = performer.status == Status::Up && has_node_argument;
    let label = match fixed_argument {
        // A typed argument may be out of bounds, so only chosen arguments appear in a label.
        None if may_succeed
            && scene.permissions.is_task()
            && !spec.args.iter().any(|arg| arg.is_written()) =>
        {
            scene.with_story_names(operation_label(spec, &args))
        }
        None => spec.title.to_owned(),
        Some(_) => format!("{} asks: {}", performer.name, spec.title),
    };
    let operate = Command::Operate { node: *node, operation: *operation, args };
    let tried = if may_succeed { &operate } else { command };
    let (disabled_reason, note) = match scene.session.forecast(tried, scene.playing) {
        Forecast::Acts => (None, None),
        Forecast::Waits(reason) => (None, Some(reason)),
        Forecast::Fails(reason) => ((!may_succeed).then(|| AttrValue::from(reason.clone())), Some(reason)),
    };
    let is_prediction = note.is_some() && scene.session.refusal(tried).is_none();
    let condition = if is_prediction { "If sent now: " } else { "" };
    let (start, is_enabled) =
        (scene.dispatcher.callback(RunAction::command(operate.clone())), disabled_reason.is_none());
    let onkeydown = move |event: KeyboardEvent| {
        if is_enabled && event.key() == "Enter" && event.target_dyn_into::<HtmlInputElement>().is_some() {
            start.emit(());
        }
    };
    html! {
        <div class="operation">
            <Button
                {label}
                {disabled_reason}
                onclick={scene.dispatcher.callback(RunAction::command(operate))}
                on_disabled_click={scene.dispatcher.reform(|reason: String| NoticeAction::hint(reason))}
            />
            <span class="arguments" {onkeydown}>{ for fields }</span>
            if let Some(note) = note {
                <p class="fine">{ format!("{condition}{note}.") }</p>
            }
        </div>
    }
}

/// Renders the labelled input or drop-down list of an argument. `text` is its current content.
fn argument_field(
    scene: &Scene,
    performer: &NodeFrame,
    spec: &'static OperationSpec,
    arg: &'static ArgSpec,
    text: String,
    on_change: Callback<String>,
) -> Html {
    let label = AttrValue::from(format!("{}: {}", spec.verb.unwrap_or(spec.id), arg.id));
    let field = if arg.is_written() {
        let oninput =
            on_change.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
        html! {
            <input
                class="arg"
                type={if arg.words.is_empty() { "number" } else { "text" }}
                min="0"
                max={arg.max.to_string()}
                value={text}
                aria-label={&label}
                title={&label}
                {oninput}
            />
        }
    } else {
        let choices = choices(scene.session.borrow().members(), performer.id, arg).into_iter();
        let options: Vec<_> = choices
            .map(|value| SelectOption::new(value.to_string(), scene.with_story_names(arg.show(value))))
            .collect();
        html! { <Select {label} class="arg" {options} value={text} {on_change} /> }
    };
    html! { <label><span class="fine">{ arg.id }</span>{ field }</label> }
}
