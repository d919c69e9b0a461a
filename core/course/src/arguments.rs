//! Chooses the arguments with which a button offers an operation, so that pressing it has a visible effect.
//!
//! A write gets a new value, a removal something that is there, and a setting another value than its current one. Arguments are
//! recognised by their ids, which never change.

use crate::values::{self, Labelled};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::internal::schedule_operations;
use playground_engine::protocol::{AT, ArgSpec, Member, OperationSpec, TO};
use playground_engine::session::{Forecast, Session};
use playground_engine::view::{Frame, Lens, MemberKind, NodeFrame, Rank, Status};
use std::collections::BTreeMap;

/// When suggesting arguments, only the first this many nodes, and the operation's own node, are inspected for stored values.
const SERVERS_MAX: usize = 16;
/// Longest run, in steps, whose full client history is scanned when suggesting an unused value to write.
/// In longer runs, only the user's own writes and the currently stored values count as used.
const LISTED_STEPS_MAX: u64 = 10_000;
/// Maximum number of choices of an operation that each get a button in a task.
const BUTTONS_MAX: usize = 4;
/// Panels without log entries.
const LENS: Lens = Lens { panels: true, ..Lens::BARE };

/// Returns useful arguments for an operation at a node, at the current step. Empty if there is no such operation.
pub fn default_arguments(session: &Session, node: NodeId, operation: u8) -> Vec<u64> {
    let Some(spec) = session.meta().operations.get(usize::from(operation)) else { return vec![] };
    let mut draft = Draft { session, node, operation, spec, args: vec![] };
    draft.args =
        spec.args.iter().map(|arg| draft.candidates(arg).first().copied().unwrap_or(arg.default)).collect();
    for index in 0..spec.args.len() {
        if let Some(value) = draft.choose(index) {
            draft.args[index] = value;
        }
    }
    draft.args
}

/// Returns the arguments of each button that a task shows for an operation at a node.
///
/// An operation whose only argument has a few choices gets a button for each choice. Any other has its [`default_arguments`].
pub fn task_arguments(session: &Session, node: NodeId, operation: u8) -> Vec<Vec<u64>> {
    let values = match session.meta().operations.get(usize::from(operation)).map(|spec| spec.args) {
        Some([only]) if only.id != AT => choices(session.members(), node, only),
        _ => vec![],
    };
    if (2..=BUTTONS_MAX).contains(&values.len()) {
        values.into_iter().map(|value| vec![value]).collect()
    } else {
        vec![default_arguments(session, node, operation)]
    }
}

/// Returns the operation to offer instead of a transaction's statements when the cards use the names of an example, such as
/// the doctors on call. The result is the first operation whose declared words appear on a card.
///
/// Returns `None` if the system has no statements, or if no card shows such a word.
pub fn story_operation(operations: &'static [OperationSpec], frame: &Frame) -> Option<u8> {
    let statements = schedule_operations(operations)?;
    let is_shown = |word: &str| {
        frame.cards().any(|card| card.nickname == word || values::words(&card.value).any(|own| own == word))
    };
    let is_in_story =
        |spec: &OperationSpec| spec.args.iter().flat_map(|arg| arg.declared_words).copied().any(is_shown);
    let operation = operations.iter().position(is_in_story)? as u8;
    // Statements that declare the story's words need no replacement.
    (!statements.contains(&operation)).then_some(operation)
}

/// Returns the values to list for an argument; empty if it is typed in.
///
/// If the values name nodes, only existing nodes are listed, and `node` is not listed as its own recipient.
pub fn choices(roster: &[Member], node: NodeId, arg: &ArgSpec) -> Vec<u64> {
    if arg.is_written() {
        return vec![];
    }
    let position = |word: &str| roster.iter().position(|member| member.name == word);
    let names_nodes = arg.words.iter().any(|word| position(word).is_some());
    let is_listed = |(value, word): &(u64, &&str)| {
        !names_nodes
            || arg.id == AT && *value == 0
            || position(word).is_some_and(|at| arg.id != TO || at != node.index())
    };
    (0..=arg.max).zip(arg.words).filter(is_listed).map(|(value, _)| value).collect()
}

/// An operation whose arguments are being chosen, from the first to the last.
struct Draft<'a> {
    session: &'a Session,
    node: NodeId,
    operation: u8,
    spec: &'static OperationSpec,
    args: Vec<u64>,
}

impl Draft<'_> {
    /// Returns the best value of an argument; `None` if the declared default is as good as any.
    fn choose(&self, index: usize) -> Option<u64> {
        let arg = &self.spec.args[index];
        let first = |is_useful: &dyn Fn(u64) -> bool| {
            self.candidates(arg).into_iter().find(|value| is_useful(*value))
        };
        let own = |label, row: Option<&str>| values::find(&self.session.node(self.node, &LENS)?, label, row);
        match (self.spec.id, arg.id) {
            ("removes", "word") => values::words(&own("value", None)?).find_map(|word| arg.read(word)),
            ("deletes", "key") => {
                first(&|key| own("value", Some(&arg.show(key))).is_some_and(|text| text != "deleted"))
            }
            // Each client signs off its own doctor.
            ("leave", "key") => {
                let earlier = &self.session.members()[..self.node.index()];
                let clients = earlier.iter().filter(|member| member.kind == MemberKind::Client).count();
                self.candidates(arg).get(clients).copied()
            }
            (_, "value" | "word" | "dish" | "news" | "order" | "record") => self.new_value(index),
            (_, "expected") => {
                let key = self.key(index);
                let mut servers: Vec<_> = self.servers().collect();
                servers.sort_by_key(|server| (server.status != Status::Up, server.view.rank != Rank::Leads));
                servers.iter().find_map(|server| arg.read(&values::find(server, "value", key.as_deref())?))
            }
            ("turn", "server") => {
                let current = own("presumed leader", None)?;
                first(&|server| arg.show(server) != current && self.is_running(&arg.show(server)))
            }
            (_, TO) => first(&|peer| self.is_running(&arg.show(peer))),
            (_, "server" | "last" | "lock") => self.least_refused(index),
            (_, "r" | "w") => {
                let current = self.last_given(index).or_else(|| self.param(arg.id))?;
                Some(if current == 1 { self.param("n")? / 2 + 1 } else { 1 })
            }
            (_, "defence") => {
                let current = self
                    .last_given(index)
                    .or_else(|| self.param("breaker"))
                    .or_else(|| self.param("budget"))?;
                Some(if current == 0 { arg.max } else { 0 })
            }
            _ => None,
        }
    }

    /// Returns an argument's possible values, rotated so that the default comes first.
    fn candidates(&self, arg: &ArgSpec) -> Vec<u64> {
        let mut all = if arg.is_written() {
            (0..=arg.max).collect()
        } else {
            choices(self.session.members(), self.node, arg)
        };
        let first = all.iter().position(|value| *value == arg.default).unwrap_or(0);
        all.rotate_left(first);
        all
    }

    /// Suggests a value for argument `index` that is not stored on a server and has not been written before.
    /// If all values are used, prefers one not stored under the operation's key or on its node, then the least recently written.
    fn new_value(&self, index: usize) -> Option<u64> {
        let (arg, key) = (&self.spec.args[index], self.key(index));
        // For each stored value: whether the key holds it, and whether the node does.
        let mut stored = BTreeMap::<u64, (bool, bool)>::new();
        for server in self.servers() {
            // Other numbers, such as terms, are no data.
            let is_data = |own: &Labelled| {
                !arg.is_written() || own.label == "value" || Some(&own.label) == key.as_ref()
            };
            for own in values::of(&server).into_iter().filter(is_data) {
                for value in values_in(arg, &own.text) {
                    let (at_key, at_node) = stored.entry(value).or_default();
                    *at_key |= key.is_some() && own.row == key;
                    *at_node |= server.id == self.node;
                }
            }
        }
        let written: BTreeMap<u64, usize> = self.written(arg).into_iter().zip(0..).collect();
        let mut candidates = self.candidates(arg);
        // Each node starts at its own word, as in the scenarios: p1 proposes apple, and p2 banana.
        if arg.id == "value" && !arg.is_written() {
            let own = self.node.index().checked_rem(candidates.len())?;
            candidates.rotate_left(own);
        }
        candidates.into_iter().min_by_key(|value| (stored.get(value), written.get(value)))
    }

    /// Returns the values of an argument in earlier operations, answered or not, oldest first.
    fn written(&self, arg: &ArgSpec) -> Vec<u64> {
        let specs = self.session.meta().operations;
        let position = |spec: &OperationSpec| spec.args.iter().position(|own| own.id == arg.id);
        if self.session.present() > LISTED_STEPS_MAX {
            let value = |(_, operation, args): (_, u8, Vec<u64>)| {
                args.get(position(specs.get(usize::from(operation))?)?).copied()
            };
            return self.given().filter_map(value).collect();
        }
        let value = |call: &str| {
            let (id, args) = call.split_once(' ')?;
            arg.read(args.split(' ').nth(position(specs.iter().find(|spec| spec.id == id)?)?)?)
        };
        self.session.operations().iter().filter_map(|operation| value(&operation.call)).collect()
    }

    /// Returns the node, index and arguments of each operation that the user has invoked, oldest first.
    fn given(&self) -> impl DoubleEndedIterator<Item = (NodeId, u8, Vec<u64>)> {
        self.session.recipe_here().commands.into_iter().filter_map(|(_, command)| match command {
            Command::Operate { node, operation, args } => Some((node, operation, args)),
            _ => None,
        })
    }

    /// Returns an argument of the last use of this operation at this node.
    fn last_given(&self, index: usize) -> Option<u64> {
        let (.., args) =
            self.given().rfind(|(node, operation, _)| (*node, *operation) == (self.node, self.operation))?;
        args.get(index).copied()
    }

    fn param(&self, id: &str) -> Option<u64> {
        let spec = self.session.meta().params.iter().find(|spec| spec.id == id)?;
        let set = self.session.recipe_here().params.into_iter().rfind(|(own, _)| own == id);
        Some(set.map_or(spec.default_value(), |(_, value)| value))
    }

    /// Returns the operation's first argument as text, taken as the key that argument `index` applies to. Returns `None` if `index` is 0.
    fn key(&self, index: usize) -> Option<String> {
        (index > 0).then(|| self.spec.args[0].show(self.args[0]))
    }

    /// Returns the servers among the first [`SERVERS_MAX`] nodes, and the operation's node if it is a server.
    fn servers(&self) -> impl Iterator<Item = NodeFrame> {
        let members = self.session.members().iter().enumerate();
        members
            .filter(|(at, member)| {
                member.kind == MemberKind::Server && (*at < SERVERS_MAX || *at == self.node.index())
            })
            .filter_map(|(at, _)| self.session.node(NodeId::at(at), &LENS))
    }

    fn is_running(&self, name: &str) -> bool {
        let position = self.session.members().iter().position(|member| member.name == name);
        position.is_some_and(|at| self.session.summary(NodeId::at(at)).0 == Status::Up)
    }

    /// Returns the first value of argument `index` that is not refused, or else the first that fails the fewest guards.
    fn least_refused(&self, index: usize) -> Option<u64> {
        let (mut best, mut fewest) = (None, usize::MAX);
        for value in self.candidates(&self.spec.args[index]) {
            let mut args = self.args.clone();
            args[index] = value;
            let command = Command::Operate { node: self.node, operation: self.operation, args };
            let (forecast, failed) = self.session.forecast_with_failed_guards(&command);
            if !matches!(forecast, Forecast::Fails(_)) {
                return Some(value);
            }
            if failed < fewest {
                (best, fewest) = (Some(value), failed);
            }
        }
        best
    }
}

/// Returns the values of an argument that a text names. A number does not name the word with that index.
fn values_in(arg: &ArgSpec, text: &str) -> impl Iterator<Item = u64> {
    values::words(text)
        .filter(|word| arg.is_written() || arg.words.contains(word))
        .filter_map(|word| arg.read(word))
}
