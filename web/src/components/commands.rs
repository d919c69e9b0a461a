//! The commands that are offered for a selected node, message or link. The stage, the inspector and the keyboard share them.

use crate::state::{Scene, Selection};
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::{MessageId, NodeId};
use playground_core::protocol::{AT, ArgSpec, OperationSpec, TO};
use playground_core::session::Forecast;
use playground_core::view::{MemberKind, NodeFrame, Status};

/// A verb and what it does.
#[derive(Debug, Clone, PartialEq)]
pub struct OfferedCommand {
    /// On the button: `Crash`.
    pub label: String,
    /// For a screen reader, where the label alone is too short: `Crash n2`.
    pub description: String,
    /// The command it gives.
    pub command: Command,
}

/// Timers of a node that can be fired beside it.
pub const TIMERS_ON_STAGE: usize = 2;

/// How much later a message arrives that is told to, in microseconds: enough to be overtaken.
const DELAY_US: u64 = 20_000;

/// The verbs that apply to what is selected, in the order of their use.
pub fn for_selection(scene: &Scene) -> Vec<OfferedCommand> {
    let mut all = of_selected(scene);
    // Each letter is that of the first verb it could be meant for.
    for at in 0..all.len() {
        let own = shortcut(&all[at].command);
        if all[..at].iter().all(|verb| shortcut(&verb.command) != own) {
            all[at].description += &[" (", own, ")"].concat();
        }
    }
    all
}

/// The key that does a verb while its thing is selected.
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

fn of_selected(scene: &Scene) -> Vec<OfferedCommand> {
    match scene.selection {
        Selection::Node(id) => {
            scene.frame.nodes.get(id.index()).map_or_else(Vec::new, |node| node_verbs(scene, node))
        }
        Selection::Message(id) => message_verbs(scene, id),
        Selection::Link(from, to) => link_verbs(scene, from, to),
        Selection::Nothing | Selection::Step(_) => Vec::new(),
    }
}

fn node_verbs(scene: &Scene, node: &NodeFrame) -> Vec<OfferedCommand> {
    let is_up = node.status == Status::Up;
    let mut verbs = if is_up { requests(scene, node) } else { vec![] };
    // Where others ask a node for what it is there for, its own operations are seldom wanted: the inspector has them.
    if is_up && verbs.is_empty() {
        for (operation, spec) in operations(scene).filter(|(_, spec)| spec.on == node.kind) {
            let offered = match spec.args {
                // Of a few ways to steer each is offered.
                [only] if !spec.is_command() && (2..=3).contains(&only.words.len()) => {
                    (0..=only.max).map(|value| vec![value]).collect()
                }
                _ => vec![default_commands(scene, node, spec)],
            };
            for args in offered {
                let label = in_words(spec, &args);
                verbs.extend(asking(
                    scene,
                    label,
                    &node.name,
                    Command::Operate { node: node.id, operation, args },
                ));
            }
        }
    }
    let asked = verbs.len();
    verbs.extend(fault_commands(scene, node, TIMERS_ON_STAGE));
    // A server's first verb crashes it: on a phone only the first few are in sight.
    if node.kind == MemberKind::Server {
        let crash = verbs.remove(asked);
        verbs.insert(0, crash);
    }
    verbs
}

/// The faults of a node and their repairs. At most `timers_max` of its timers can be fired.
pub fn fault_commands(scene: &Scene, node: &NodeFrame, timers_max: usize) -> Vec<OfferedCommand> {
    let id = node.id;
    let verb = |label: &str, rest: &str, command: Command| {
        let description = [label, " ", &node.name, rest].concat();
        OfferedCommand { label: label.into(), description, command }
    };
    let crash = || verb("Crash", ": only its disk is left", Command::Crash(id));
    let mut verbs = match node.status {
        Status::Crashed => vec![verb("Restart", " from its disk", Command::Restart(id))],
        Status::Paused => vec![verb("Resume", "", Command::Resume(id)), crash()],
        Status::Up => vec![crash(), verb("Pause", ": messages wait at its door", Command::Pause(id))],
    };
    let others: Vec<NodeId> =
        scene.frame.nodes.iter().map(|other| other.id).filter(|other| *other != id).collect();
    let cut = scene.frame.cuts.iter().filter(|cut| cut.from == id || cut.to == id).count();
    let (from, ways) = (vec![id], Ways::Both);
    if node.status != Status::Crashed && cut < others.len() * 2 {
        let command = Command::Cut { from: from.clone(), to: others.clone(), ways, fate: CutFate::Lose };
        verbs.push(verb("Isolate", ": cut it off from all others", command));
    }
    if cut > 0 {
        verbs.push(verb("Rejoin", ": heal all its links", Command::Heal { from, to: others, ways }));
    }
    if node.status == Status::Up {
        for (timer, frame) in (0u8..).zip(&node.timers).take(timers_max) {
            let command = Command::Fire { node: id, timer };
            let label = ["Fire “", frame.label, "”"].concat();
            verbs.push(OfferedCommand {
                description: [&label, " of ", &node.name, " now"].concat(),
                label,
                command,
            });
        }
    }
    verbs
}

/// The operations of the protocol with their positions.
fn operations(scene: &Scene) -> impl Iterator<Item = (u8, &'static OperationSpec)> {
    (0u8..).zip(scene.meta.operations)
}

/// The initial arguments of a form: each one's default, but another member where the default is the node itself.
pub fn default_commands(scene: &Scene, node: &NodeFrame, spec: &OperationSpec) -> Vec<u64> {
    let mut defaults = Vec::new();
    for arg in spec.args {
        let choices = argument_choices(scene, node, arg);
        // Each node offers a word of its own, so that one sees whose write was kept.
        if arg.id == "value" && !choices.is_empty() {
            defaults.push(choices[node.id.index() % choices.len()]);
            continue;
        }
        let is_offered = choices.is_empty() || choices.contains(&arg.default);
        defaults.push(if is_offered { arg.default } else { choices[0] });
    }
    defaults
}

/// The values that a list offers for an argument with words: of members only those there are, and another one where
/// another is wanted.
pub fn argument_choices(scene: &Scene, node: &NodeFrame, arg: &ArgSpec) -> Vec<u64> {
    let is_there = |word: &str| scene.frame.nodes.iter().any(|node| node.name == word);
    let names_members = arg.words.iter().any(|word| is_there(word));
    let mut choices = Vec::new();
    if arg.is_written() {
        return choices;
    }
    for (value, word) in (0..=arg.max).zip(arg.words) {
        let is_open = arg.id == AT && value == 0;
        let is_meant = is_there(word) && (arg.id != TO || *word != node.name);
        if !names_members || is_open || is_meant {
            choices.push(value);
        }
    }
    choices
}

/// An operation as a form begins with it: `Put x 1`.
fn in_words(operation: &OperationSpec, args: &[u64]) -> String {
    let said = operation.args.iter().zip(args).filter(|(arg, _)| arg.id != AT);
    said.fold(operation.title.to_owned(), |said, (arg, value)| said + " " + &arg.show(*value))
}

/// A verb that asks for something; none where that would be refused. It says so where it would have to wait.
fn asking(scene: &Scene, label: String, name: &str, command: Command) -> Option<OfferedCommand> {
    let description = [&label, ": ", name].concat();
    let (label, description) = match scene.session.forecast(&command, scene.playing) {
        Forecast::Acts => (label, description),
        Forecast::Waits(why) => ([&label, ", later"].concat(), [&label, ", later: ", &why].concat()),
        Forecast::Fails(_) => return None,
    };
    Some(OfferedCommand { label, description, command })
}

/// The member that asks for an operation sent to another: the first that runs and is free, or else the first that runs.
pub fn requester<'a>(
    scene: &'a Scene,
    node: &NodeFrame,
    operation: u8,
    spec: &OperationSpec,
) -> Option<(&'a NodeFrame, Command)> {
    let (at, value) = spec.at(&node.name).filter(|_| spec.on != node.kind)?;
    let mut first = None;
    for member in scene.frame.nodes.iter() {
        if member.kind == spec.on && member.status == Status::Up {
            let mut args = default_commands(scene, member, spec);
            args[at] = value;
            let command = Command::Operate { node: member.id, operation, args };
            if scene.session.forecast(&command, scene.playing) == Forecast::Acts {
                return Some((member, command));
            }
            first = first.or(Some((member, command)));
        }
    }
    first
}

/// Requests that another member can send to this node: the first two such operations.
fn requests(scene: &Scene, node: &NodeFrame) -> Vec<OfferedCommand> {
    let asked = operations(scene).filter_map(|(operation, spec)| {
        let (member, command) = requester(scene, node, operation, spec)?;
        let Command::Operate { args, .. } = &command else { return None };
        let label = [&member.name, " asks: ", &in_words(spec, args)].concat();
        asking(scene, label, &node.name, command)
    });
    asked.take(2).collect()
}

/// The verbs for a message in flight.
pub fn message_verbs(scene: &Scene, id: MessageId) -> Vec<OfferedCommand> {
    if !scene.frame.flights.iter().any(|flight| flight.id == id) {
        return Vec::new();
    }
    [
        ("Deliver", Command::Deliver(id)),
        ("Drop", Command::Drop(id)),
        ("Duplicate", Command::Duplicate(id)),
        ("Delay 20 ms", Command::Delay { message: id, by_us: DELAY_US }),
    ]
    .into_iter()
    .map(|(label, command)| {
        let description = [label, ": message ", &id.to_string()].concat();
        OfferedCommand { label: label.into(), description, command }
    })
    .collect()
}

/// The verbs for a link: each way as it stands, and both where they stand alike.
pub fn link_verbs(scene: &Scene, from: NodeId, to: NodeId) -> Vec<OfferedCommand> {
    let is_cut = |x, y| scene.frame.cuts.iter().any(|cut| (cut.from, cut.to) == (x, y));
    let verb = |label: String, command| OfferedCommand { description: label.clone(), label, command };
    let cut = |x, y, ways, fate| Command::Cut { from: vec![x], to: vec![y], ways, fate };
    let heal = |x, y, ways| Command::Heal { from: vec![x], to: vec![y], ways };
    let one = |x, y| {
        let way = [&scene.node_name(x), " → ", &scene.node_name(y)].concat();
        if is_cut(x, y) {
            verb(["Heal ", &way].concat(), heal(x, y, Ways::Forth))
        } else {
            verb(["Cut ", &way].concat(), cut(x, y, Ways::Forth, CutFate::Lose))
        }
    };
    let mut verbs = vec![one(from, to), one(to, from)];
    match (is_cut(from, to), is_cut(to, from)) {
        (false, false) => {
            verbs.push(verb("Cut both ways".into(), cut(from, to, Ways::Both, CutFate::Lose)));
            verbs.push(verb("Hold messages".into(), cut(from, to, Ways::Both, CutFate::Hold)));
        }
        // First, so that the letter heals both.
        (true, true) => verbs.insert(0, verb("Heal both ways".into(), heal(from, to, Ways::Both))),
        _ => {}
    }
    verbs
}
