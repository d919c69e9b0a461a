//! The client operations that a search invokes.
//!
//! A search is a proof only if it tries every operation that the system accepts, with all arguments. That multiplies its states, so
//! it does so only on request, and only if no operation has many combinations of arguments. Otherwise it tries a few values of each.

use crate::base::id::OperationId;
use crate::base::member::MemberKind;
use crate::base::operation::Operation;
use crate::run::any_world::AnyWorld;
use crate::spec::operation::{ArgSpec, OperationKind, OperationSpec, TO};

/// Maximum number of combinations of arguments that are tried for one operation.
const COMBINATIONS_MAX: usize = 32;
/// The ids of the arguments that hold a written value.
const WRITTEN: [&str; 2] = ["value", "word"];

/// What a caller adds to the operations of a search.
#[derive(Debug, Clone, Default)]
pub struct ExtraOperations {
    /// Whether to try every operation, and all its arguments if no operation has many. Otherwise a system with many gets only
    /// its first write and first read.
    pub is_thorough: bool,
    /// Whether operations that change a setting are tried too.
    pub settings: bool,
    /// Words and numbers to try for each argument that accepts them.
    pub values: Vec<String>,
}

/// The value of an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Argument {
    Fixed(u64),
    /// The default, plus the number of earlier operations on the path. So writes differ, whichever nodes issue them.
    Fresh,
}

/// The invocations that a search offers.
pub(super) struct Invocations {
    specs: &'static [OperationSpec],
    /// Each operation's index, with its arguments.
    all: Vec<(u8, Vec<Argument>)>,
    /// Whether these are all that the system accepts.
    pub(super) is_complete: bool,
}

impl Invocations {
    pub(super) fn new(world: &dyn AnyWorld, extra: &ExtraOperations) -> Self {
        let (specs, usable) = (world.meta().operations, world.search_operations(extra.settings));
        let names: Vec<&str> = world.roster().iter().map(|member| member.name.as_str()).collect();
        let is_tried = |(index, spec): &(u8, &OperationSpec)| {
            usable.contains(index) && world.roster().iter().any(|member| member.kind == spec.on)
        };
        let mut tried = Vec::from_iter((0..).zip(specs).filter(is_tried));
        let has_at_most = |most: usize| {
            let count = |spec: &OperationSpec| {
                spec.args.iter().map(|arg| every_value(arg).len()).fold(1, usize::saturating_mul)
            };
            tried.iter().all(|(_, spec)| count(spec) <= most)
        };
        let (is_small, is_complete) = (
            has_at_most(COMBINATIONS_MAX),
            has_at_most(if extra.is_thorough { COMBINATIONS_MAX } else { 1 }),
        );
        if !is_small && !extra.is_thorough {
            let first =
                |member, kind| tried.iter().copied().find(|(_, spec)| spec.on == member && spec.kind == kind);
            let of = |member| [first(member, OperationKind::Write), first(member, OperationKind::Read)];
            tried = [MemberKind::Server, MemberKind::Client].into_iter().flat_map(of).flatten().collect();
        }
        let values = |arg: &'static ArgSpec| {
            if is_complete { every_value(arg) } else { some_values(arg, &names, &extra.values) }
        };
        let all = tried.iter().flat_map(|(index, spec)| {
            combinations(spec.args.iter().map(values)).into_iter().map(|args| (*index, args))
        });
        let skips_manual = !extra.settings && specs.iter().any(|spec| spec.is_manual);
        Self { specs, all: all.collect(), is_complete: is_complete && !skips_manual }
    }

    /// Returns the indices of the invocations that a member of this kind accepts.
    pub(super) fn of(&self, kind: MemberKind) -> Vec<u16> {
        let all = (0..).zip(&self.all);
        all.filter(|(_, (operation, _))| self.specs[usize::from(*operation)].on == kind)
            .map(|(index, _)| index)
            .collect()
    }

    /// Builds an invocation as the `nth` operation of a path, from 0. `first` is the id of the 0th, so that the ids match those of
    /// a real run in which no other operation is invoked.
    pub(super) fn operation(&self, index: u16, nth: u8, first: u64) -> Operation {
        let (operation, args) = &self.all[usize::from(index)];
        let args = self.specs[usize::from(*operation)].args.iter().zip(args).map(|(spec, arg)| match arg {
            Argument::Fixed(value) => *value,
            Argument::Fresh => (spec.default + u64::from(nth)).min(spec.max),
        });
        Operation { id: OperationId(first + u64::from(nth)), operation: *operation, args: args.collect() }
    }
}

/// Returns the values that an argument accepts, or more than [`COMBINATIONS_MAX`] of them.
fn every_value(arg: &ArgSpec) -> Vec<Argument> {
    let words = (arg.words_from..).take(arg.words.len()).filter(|value| *value > arg.max);
    (0..=arg.max).chain(words).take(COMBINATIONS_MAX + 1).map(Argument::Fixed).collect()
}

/// Returns an argument's default and the values among `named`. One that names another node gets each node.
fn some_values(arg: &'static ArgSpec, names: &[&str], named: &[String]) -> Vec<Argument> {
    if let Some(members) = arg.naming(names).filter(|_| arg.id == TO) {
        return members.into_iter().map(Argument::Fixed).collect();
    }
    let mut values =
        vec![if WRITTEN.contains(&arg.id) { Argument::Fresh } else { Argument::Fixed(arg.default) }];
    for value in
        named.iter().filter_map(|text| arg.read(text)).filter(|value| arg.takes(*value)).map(Argument::Fixed)
    {
        if !values.contains(&value) {
            values.push(value);
        }
    }
    values
}

/// Returns the first [`COMBINATIONS_MAX`] ways to take one value from each list.
fn combinations(lists: impl Iterator<Item = Vec<Argument>>) -> Vec<Vec<Argument>> {
    lists.fold(vec![vec![]], |heads, values| {
        let longer =
            heads.iter().flat_map(|head| values.iter().map(move |value| [&head[..], &[*value]].concat()));
        longer.take(COMBINATIONS_MAX).collect()
    })
}
