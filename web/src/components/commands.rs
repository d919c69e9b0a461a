//! The commands that are offered for a selected node, message or link. The toolbar and the keyboard share them.

use crate::playback::lesson::Permissions;
use crate::state::{Scene, Selection};
use playground_course::arguments::{default_arguments, story_operation, task_arguments};
use playground_course::offers::{CLOCK_JUMPS_MS, DELAYS_MS, TIMERS_MAX};
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::{MessageId, NodeId};
use playground_engine::internal::schedule_operations;
use playground_engine::protocol::{AT, OperationSpec, TO};
use playground_engine::session::Forecast;
use playground_engine::time::MS;
use playground_engine::toolkit::sliders::CLOCK_SPEED;
use playground_engine::view::{MemberKind, NodeFrame, Status};
use playground_scene::words::capitalised;

/// A command with the texts of its button.
#[derive(Debug, Clone, PartialEq)]
pub struct OfferedCommand {
    /// The text on the button: `Crash`.
    pub label: String,
    /// A fuller text, for the tooltip and for screen readers: `Crash n2`.
    pub description: String,
    /// The command that the button applies.
    pub command: Command,
}

/// How many of a program's requests get a button outside a task. Every request has a form.
const REQUESTS_MAX: usize = 4;
/// How many keys get buttons for reading and writing in a transaction.
const KEYS_MAX: usize = 3;

/// Returns the commands for the selection, most useful first. A description ends with its shortcut, if it has one.
pub fn for_selection(scene: &Scene) -> Vec<OfferedCommand> {
    let mut offers = selection_commands(scene);
    // Where commands share a letter, that key applies the first command.
    for index in 0..offers.len() {
        let letter = shortcut(&offers[index].command);
        if !letter.is_empty() && offers[..index].iter().all(|earlier| shortcut(&earlier.command) != letter) {
            offers[index].description += &format!(" ({letter})");
        }
    }
    offers
}

/// Like [`for_selection`], without the commands that a lesson forbids.
pub fn permitted_for_selection(scene: &Scene) -> Vec<OfferedCommand> {
    for_selection(scene).into_iter().filter(|offer| scene.permissions.allows(&offer.command)).collect()
}

/// Returns the letter that applies a command to the selection; empty if there is none.
pub const fn shortcut(command: &Command) -> &'static str {
    match command {
        Command::Crash(_) | Command::Restart(_) => "c",
        Command::Pause(_) | Command::Resume(_) => "z",
        Command::Cut { .. } => "i",
        Command::Heal { .. } | Command::HealAll => "r",
        Command::Fire { .. } => "f",
        Command::Operate { .. } => "o",
        Command::Drop(_) => "d",
        Command::Deliver(_) => "g",
        Command::Duplicate(_) => "u",
        Command::Delay { .. } => "y",
        _ => "",
    }
}

fn selection_commands(scene: &Scene) -> Vec<OfferedCommand> {
    match scene.selection {
        Selection::Node(id) => {
            scene.frame.nodes.get(id.index()).map_or_else(Vec::new, |node| node_commands(scene, node))
        }
        Selection::Message(id) => message_commands(scene, id),
        Selection::Link(from, to) => link_commands(scene, from, to),
        Selection::Nothing | Selection::Step => Vec::new(),
    }
}

fn node_commands(scene: &Scene, node: &NodeFrame) -> Vec<OfferedCommand> {
    let is_up = node.status == Status::Up;
    let is_task = scene.permissions.is_task();
    let mut offers = match statement_operations(scene) {
        _ if !is_up => vec![],
        Some(operations) => statements(scene, node, operations),
        None => requests(scene, node),
    };
    // If the node serves requests, its own operations are seldom wanted, and outside a task have only their forms.
    if is_task || (is_up && offers.is_empty()) {
        let story = story_operation(operations(scene), &scene.frame).filter(|_| !is_task);
        for (operation, spec) in (0..).zip(operations(scene)).filter(|(_, spec)| spec.on == node.kind) {
            if story.is_some_and(|story| story != operation) {
                continue;
            }
            if !is_task && scene.meta.is_program() && offers.len() >= REQUESTS_MAX {
                break;
            }
            let argument_lists = match spec.args {
                _ if is_task || story.is_some() => {
                    task_arguments(&scene.session.borrow(), node.id, operation)
                }
                // A control operation with two or three choices gets a button for each.
                [only] if !spec.is_command() && (2..=3).contains(&only.words.len()) => {
                    (0..=only.max).map(|value| vec![value]).collect()
                }
                _ => vec![default_arguments(&scene.session.borrow(), node.id, operation)],
            };
            for args in argument_lists {
                let label = operation_label(spec, &args);
                offers.extend(offer_operation(
                    scene,
                    label,
                    &node.name,
                    Command::Operate { node: node.id, operation, args },
                ));
            }
        }
    }
    let first_fault = offers.len();
    offers.extend(fault_commands(scene, node));
    if is_task {
        if !scene.frame.cuts.is_empty() {
            offers.push(OfferedCommand {
                label: "Heal all".into(),
                description: "Heal all links".into(),
                command: Command::HealAll,
            });
        }
        offers.extend(clock_jumps(node));
        // A protocol that depends on clock speed lists this slider.
        if scene.meta.sliders.iter().any(|slider| slider.id == CLOCK_SPEED.id) {
            offers.extend(clock_speeds(node));
        }
    }
    // Crashing or restarting a server comes first.
    if node.kind == MemberKind::Server {
        let crash = offers.remove(first_fault);
        offers.insert(0, crash);
    }
    offers
}

/// Returns the operations read, write, commit and abort, if the selected node runs transactions that the user may freely enter.
///
/// Returns `None` while the picture uses the names of an example, such as the doctors on call, because a statement would name
/// keys that the picture does not show. A run that already has statements still offers the operations, because the statements reuse the run's keys.
pub fn statement_operations(scene: &Scene) -> Option<[u8; 4]> {
    let Selection::Node(id) = scene.selection else { return None };
    let all = operations(scene);
    let operations = schedule_operations(all)?;
    let node = scene.frame.nodes.get(id.index())?;
    let is_performer =
        node.status == Status::Up && scene.meta.operations[usize::from(operations[0])].on == node.kind;
    let has_statements = || {
        let commands = scene.session.borrow().recipe_here().commands;
        commands.iter().any(
            |(_, command)| matches!(command, Command::Operate { operation, .. } if operations.contains(operation)),
        )
    };
    let has_story = story_operation(all, &scene.frame).is_some() && !has_statements();
    (is_performer && !has_story && matches!(scene.permissions, Permissions::All)).then_some(operations)
}

/// Returns a transaction's statements. They read and write the keys that the run has used, and a write has a new value.
fn statements(scene: &Scene, node: &NodeFrame, [read, write, commit, abort]: [u8; 4]) -> Vec<OfferedCommand> {
    let spec = |operation: u8| &operations(scene)[usize::from(operation)];
    let mut keys = vec![];
    let mut largest_value = 0;
    for (_, command) in scene.session.borrow().recipe_here().commands {
        if let Command::Operate { operation, args, .. } = command
            && [read, write].contains(&operation)
        {
            keys.extend(args.first().copied());
            largest_value = args.get(1).copied().unwrap_or(0).max(largest_value);
        }
    }
    // The key after the first is offered too, so that there are two.
    let first = keys.iter().copied().min().unwrap_or(0);
    if keys.iter().all(|key| *key == first) {
        keys = vec![first, spec(read).args[0].max.min(first + 1)];
    }
    keys.sort_unstable();
    keys.dedup();
    keys.truncate(KEYS_MAX);
    let value = spec(write).args[1].max.min(largest_value + 10);
    let offer = |operation: u8, args: Vec<u64>| {
        let label = operation_label(spec(operation), &args);
        let description = format!("{label}: {}", node.name);
        OfferedCommand { label, description, command: Command::Operate { node: node.id, operation, args } }
    };
    let reads = keys.iter().map(|key| offer(read, vec![*key]));
    let writes = keys.iter().map(|key| offer(write, vec![*key, value]));
    reads.chain(writes).chain([offer(commit, vec![]), offer(abort, vec![])]).collect()
}

/// Returns the commands that inject or repair a fault of a node, and those that fire its timers.
fn fault_commands(scene: &Scene, node: &NodeFrame) -> Vec<OfferedCommand> {
    let id = node.id;
    let offer = |label: &str, suffix: &str, command: Command| {
        let description = format!("{label} {}{suffix}", node.name);
        OfferedCommand { label: label.into(), description, command }
    };
    let crash = || offer("Crash", ": it loses all state that is not durable", Command::Crash(id));
    let mut offers = match node.status {
        Status::Crashed => vec![offer("Restart", " with its durable state", Command::Restart(id))],
        Status::Paused => vec![offer("Resume", "", Command::Resume(id)), crash()],
        Status::Up => {
            vec![crash(), offer("Pause", ": incoming messages queue until it resumes", Command::Pause(id))]
        }
    };
    let others: Vec<NodeId> =
        scene.frame.nodes.iter().map(|other| other.id).filter(|other| *other != id).collect();
    let cut_links = scene.frame.cuts.iter().filter(|cut| cut.from == id || cut.to == id).count();
    let (from, ways) = (vec![id], Ways::Both);
    if node.status != Status::Crashed && cut_links < others.len() * 2 {
        let command = Command::Cut { from: from.clone(), to: others.clone(), ways, fate: CutFate::Lose };
        offers.push(offer("Isolate", ": partition it from all other nodes", command));
    }
    if cut_links > 0 {
        offers.push(offer("Rejoin", ": heal all its links", Command::Heal { from, to: others, ways }));
    }
    if node.status == Status::Up {
        for (timer, frame) in (0u8..).zip(&node.timers).take(TIMERS_MAX) {
            let command = Command::Fire { node: id, timer };
            let label = format!("Fire “{}” timer", scene.meta.shown_name(frame.label));
            offers.push(OfferedCommand {
                description: format!("{label} at {} now", node.name),
                label,
                command,
            });
        }
    }
    offers
}

/// Returns the commands that set a node's clock ahead and back.
pub fn clock_jumps(node: &NodeFrame) -> [OfferedCommand; 2] {
    CLOCK_JUMPS_MS.map(|by_ms| {
        let label = format!("Clock {}{} ms", if by_ms < 0 { "−" } else { "+" }, by_ms.abs());
        let command = Command::ClockJump { node: node.id, by_us: by_ms * MS as i64 };
        OfferedCommand { description: format!("{label}: {}", node.name), label, command }
    })
}

/// Returns the commands that make a node's clock slow and fast.
fn clock_speeds(node: &NodeFrame) -> [OfferedCommand; 2] {
    [("Half speed", 50), ("Double speed", 200)].map(|(label, percent)| OfferedCommand {
        label: label.into(),
        description: format!("{label}: the clock of {}", node.name),
        command: Command::ClockSpeed { node: node.id, percent },
    })
}

/// Returns the protocol's operations.
pub fn operations(scene: &Scene) -> &'static [OperationSpec] {
    scene.session.borrow().meta().operations
}

/// Returns a label such as `Put x 1`: the operation's title and its arguments, omitting the destination node.
/// If the key is numeric, the label includes the argument names: `Write key 0, value 1`.
/// A recipient follows the other arguments: `Pay 1 to p2`.
pub fn operation_label(operation: &'static OperationSpec, args: &[u64]) -> String {
    if let Some(phrase) = operation.verb.and_then(|_| operation.declared_phrase(args)) {
        return capitalised(&phrase);
    }
    if let ([to, what], [recipient, value]) = (operation.args, args)
        && to.id == TO
        && what.id != AT
    {
        return format!(
            "{} {} to {}",
            operation.title,
            operation.args[1].show(*value),
            operation.args[0].show(*recipient)
        );
    }
    let are_named = operation.args.iter().any(|arg| arg.id == "key" && arg.words.is_empty());
    let shown = operation.args.iter().zip(args).filter(|(arg, _)| arg.id != AT);
    let label = shown.fold(operation.title.to_owned(), |label, (arg, value)| {
        let value = arg.show(*value);
        if are_named { format!("{label} {} {value},", arg.id) } else { format!("{label} {value}") }
    });
    label.trim_end_matches(',').to_owned()
}

/// Returns why an operation that a task offers cannot start now. The operation keeps its button, which gives this reason.
pub fn why_unavailable(scene: &Scene, command: &Command) -> Option<String> {
    if !scene.permissions.is_task() || !matches!(command, Command::Operate { .. }) {
        return None;
    }
    match scene.session.forecast(command, scene.playing) {
        Forecast::Fails(reason) => Some(reason),
        Forecast::Acts | Forecast::Waits(_) => None,
    }
}

/// Returns an operation with its button's label and description. Both texts say if the operation would be queued.
///
/// Outside a task, returns `None` for an operation that would be refused. The operation is then available only through
/// its form.
fn offer_operation(
    scene: &Scene,
    label: String,
    node_name: &str,
    command: Command,
) -> Option<OfferedCommand> {
    let label = scene.with_story_names(label);
    let description = format!("{label}: {node_name}");
    let (label, description) = match scene.session.forecast(&command, scene.playing) {
        Forecast::Acts => (label, description),
        Forecast::Waits(reason) => (format!("{label} (queued)"), format!("{label} (queued): {reason}")),
        Forecast::Fails(_)
            if scene.permissions.is_task() && scene.session.borrow().misfit(&command).is_none() =>
        {
            (label, description)
        }
        Forecast::Fails(_) => return None,
    };
    Some(OfferedCommand { label, description, command })
}

/// Returns the member that would send an operation to `node`, and its command.
///
/// That is the first running member that can send it at once, or else the first running member.
pub fn requester<'a>(
    scene: &'a Scene,
    node: &NodeFrame,
    operation: u8,
    spec: &OperationSpec,
) -> Option<(&'a NodeFrame, Command)> {
    let (target_index, target) = spec.at(&scene.original_name(node.id)).filter(|_| spec.on != node.kind)?;
    let mut fallback = None;
    for member in scene.frame.nodes.iter() {
        if member.kind == spec.on && member.status == Status::Up {
            let mut args = default_arguments(&scene.session.borrow(), member.id, operation);
            args[target_index] = target;
            let command = Command::Operate { node: member.id, operation, args };
            if scene.session.forecast(&command, scene.playing) == Forecast::Acts {
                return Some((member, command));
            }
            fallback = fallback.or(Some((member, command)));
        }
    }
    fallback
}

/// Returns the first two operations that another member can send to this node, or all such operations in a task.
fn requests(scene: &Scene, node: &NodeFrame) -> Vec<OfferedCommand> {
    let offers = (0..).zip(operations(scene)).filter_map(|(operation, spec)| {
        let (member, command) = requester(scene, node, operation, spec)?;
        let Command::Operate { args, .. } = &command else { return None };
        let label = format!("{} asks: {}", member.name, operation_label(spec, args));
        offer_operation(scene, label, &node.name, command)
    });
    offers.take(if scene.permissions.is_task() { usize::MAX } else { 2 }).collect()
}

/// Returns the commands for a message; empty unless it is in flight.
pub fn message_commands(scene: &Scene, id: MessageId) -> Vec<OfferedCommand> {
    if !scene.frame.flights.iter().any(|flight| flight.id == id) {
        return Vec::new();
    }
    let offer = |label: &str, command| OfferedCommand {
        label: label.into(),
        description: format!("{label}: message {id}"),
        command,
    };
    let mut offers = vec![
        offer("Deliver", Command::Deliver(id)),
        offer("Drop", Command::Drop(id)),
        offer("Duplicate", Command::Duplicate(id)),
    ];
    for ms in DELAYS_MS {
        offers.push(offer(&format!("Delay {ms} ms"), Command::Delay { message: id, by_us: ms * MS }));
    }
    offers
}

/// Returns the commands that cut or heal each direction of a link, and both at once if they are in the same state.
pub fn link_commands(scene: &Scene, from: NodeId, to: NodeId) -> Vec<OfferedCommand> {
    let is_cut = |x, y| scene.frame.cuts.iter().any(|cut| (cut.from, cut.to) == (x, y));
    let offer = |label: String, command| OfferedCommand { description: label.clone(), label, command };
    let cut = |x, y, ways, fate| Command::Cut { from: vec![x], to: vec![y], ways, fate };
    let heal = |x, y, ways| Command::Heal { from: vec![x], to: vec![y], ways };
    let toggle = |x, y| {
        let direction = format!("{} → {}", scene.node_name(x), scene.node_name(y));
        if is_cut(x, y) {
            offer(format!("Heal {direction}"), heal(x, y, Ways::Forth))
        } else {
            offer(format!("Cut {direction}"), cut(x, y, Ways::Forth, CutFate::Lose))
        }
    };
    let mut offers = vec![toggle(from, to), toggle(to, from)];
    match (is_cut(from, to), is_cut(to, from)) {
        (false, false) => {
            offers.push(offer("Cut both ways".into(), cut(from, to, Ways::Both, CutFate::Lose)));
            offers.push(offer("Hold messages".into(), cut(from, to, Ways::Both, CutFate::Hold)));
        }
        // First, so that the shortcut heals both directions.
        (true, true) => offers.insert(0, offer("Heal both ways".into(), heal(from, to, Ways::Both))),
        _ => {}
    }
    offers
}
