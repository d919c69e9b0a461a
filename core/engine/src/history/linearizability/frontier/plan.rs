//! A register's operations as the breadth-first search needs them: numbered values, and returns in order.

use crate::history::Value;
use crate::history::linearizability::item::Item;
use crate::history::linearizability::machine::Numbers;
use crate::history::linearizability::models::{Register, RegisterCall};
use std::collections::BTreeMap;
use std::ops::Range;

/// A set of pending operations: one bit for each slot.
pub(super) type Slots = u128;

/// The number of the initial value.
pub(super) const INITIAL: u32 = 0;
/// The state that stands for every value that no later operation reads or compares.
pub(super) const UNTESTED: u32 = u32::MAX;
/// The kind of the timed-out writes whose value is [`UNTESTED`]. They can only explain a mismatch.
pub(super) const SPARE: u32 = 0;

/// What an operation requires of the register and does to it. Values are indices in [`Plan::values`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Effect {
    /// The register holds one of these. They differ only where an empty string also stands for nil.
    Read([u32; 2]),
    /// The register holds a value other than this.
    Mismatch(u32),
    Write(u32),
    Cas(u32, u32),
}

impl Effect {
    /// Returns whether this is a read or a mismatch that matches `state`.
    pub(super) fn is_satisfied_by(self, state: u32) -> bool {
        match self {
            Self::Read(values) => values.contains(&state),
            Self::Mismatch(value) => value != state,
            Self::Write(_) | Self::Cas(..) => false,
        }
    }
}

/// An operation that returned.
#[derive(Debug, Clone, Copy)]
pub(super) struct Known {
    /// Index in the history.
    pub(super) operation: u32,
    pub(super) effect: Effect,
    /// The single bit that represents this operation in a [`Slots`] bit set while it is pending.
    pub(super) slot: Slots,
}

/// A return, and the invocations since the previous one.
pub(super) struct Return {
    /// The index of the return event in the history.
    pub(super) at: u32,
    /// Indices in [`Plan::known`]: the returning operation, and those invoked since the previous return.
    pub(super) known: usize,
    pub(super) invoked: Range<usize>,
}

/// Operations of unknown outcome with the same effect.
pub(super) struct Kind {
    /// The value that a compare-and-swap expects; `None` for a write.
    pub(super) from: Option<u32>,
    pub(super) to: u32,
    /// The last event that one of them can help to explain.
    pub(super) until: u32,
    /// For each: the event from which it can be placed, its index in the history, and the value it writes. Sorted.
    pub(super) operations: Vec<(u32, u32, u32)>,
}

/// The input of the search.
pub(in crate::history::linearizability) struct Plan {
    pub(super) values: Vec<Value>,
    /// The operations that returned, in invocation order.
    pub(super) known: Vec<Known>,
    pub(super) returns: Vec<Return>,
    /// The first is [`SPARE`].
    pub(super) kinds: Vec<Kind>,
    /// For each operation of unknown outcome: the event from which it can be placed, and its kind. Sorted.
    pub(super) arrivals: Vec<(u32, u32)>,
    /// For each value: the last event whose explanation may depend on whether the register holds it.
    tested_until: Vec<u32>,
}

impl Plan {
    /// Returns `None` if an operation appends or adds, or if more operations are pending at once than there are slots.
    pub(in crate::history::linearizability) fn new(
        register: &Register,
        calls: &[RegisterCall],
        items: &[Item],
    ) -> Option<Self> {
        let (values, effects) = effects_of(register, calls)?;
        let tested_until = vec![0; values.len()];
        let mut plan =
            Self { values, known: vec![], returns: vec![], kinds: vec![], arrivals: vec![], tested_until };
        plan.add_known(items, &effects)?;
        plan.add_unknown(items, &effects);
        Some(plan)
    }

    /// Returns the state that stands for `value` at the event `now`.
    pub(super) fn state(&self, value: u32, now: u32) -> u32 {
        if self.tested_until.get(value as usize).is_some_and(|until| *until >= now) {
            value
        } else {
            UNTESTED
        }
    }

    fn add_known(&mut self, items: &[Item], effects: &[Effect]) -> Option<()> {
        let mut events = vec![];
        for item in items {
            let Some(returned) = item.returned else { continue };
            events.extend([(item.invoked, self.known.len(), false), (returned, self.known.len(), true)]);
            self.known.push(Known {
                operation: item.operation,
                effect: effects[item.call as usize],
                slot: 0,
            });
        }
        events.sort_unstable();
        let (mut taken, mut invoked): (Slots, _) = (0, 0..0);
        for (at, known, is_return) in events {
            if is_return {
                let next = invoked.end..invoked.end;
                self.returns.push(Return { at, known, invoked: std::mem::replace(&mut invoked, next) });
            } else {
                self.known[known].slot = Slots::checked_shl(1, taken.trailing_ones())?;
                invoked.end += 1;
            }
            taken ^= self.known[known].slot;
        }
        Some(())
    }

    fn add_unknown(&mut self, items: &[Item], effects: &[Effect]) {
        let mut mismatch_until = vec![0; self.values.len()];
        for Return { at, known, .. } in &self.returns {
            match self.known[*known].effect {
                Effect::Read(values) => {
                    values.iter().for_each(|value| self.tested_until[*value as usize] = *at)
                }
                Effect::Cas(old, _) => self.tested_until[old as usize] = *at,
                Effect::Mismatch(old) => {
                    (self.tested_until[old as usize], mismatch_until[old as usize]) = (*at, *at);
                }
                Effect::Write(_) => {}
            }
        }
        let mut alike: BTreeMap<(u32, Option<u32>), Vec<_>> = BTreeMap::new();
        for item in items.iter().filter(|item| item.returned.is_none()) {
            let (to, from) = match effects[item.call as usize] {
                Effect::Write(to) => (to, None),
                Effect::Cas(from, to) => (to, Some(from)),
                Effect::Read(_) | Effect::Mismatch(_) => continue,
            };
            alike.entry((to, from)).or_default().push((item.invoked, item.operation, to));
        }
        self.extend_tests(&alike.keys().copied().collect::<Vec<_>>());
        let until = mismatch_until.iter().copied().max().unwrap_or(0);
        self.kinds.push(Kind { from: None, to: UNTESTED, until, operations: vec![] });
        for ((to, from), operations) in alike {
            let until =
                self.tested_until[to as usize].max(from.map_or(0, |old| mismatch_until[old as usize]));
            if from.is_none() {
                let spare = operations.iter().map(|(invoked, at, to)| (until.max(*invoked), *at, *to));
                self.kinds[SPARE as usize].operations.extend(spare);
            }
            self.kinds.push(Kind { from, to, until, operations });
        }
        self.kinds[SPARE as usize].operations.sort_unstable();
        for (number, kind) in self.kinds.iter().enumerate() {
            self.arrivals.extend(kind.operations.iter().map(|(since, ..)| (*since, number as u32)));
        }
        self.arrivals.sort_unstable();
    }

    /// Extends `tested_until`: a compare-and-swap of unknown outcome tests its old value for as long as its new value is
    /// tested. `swaps` holds the sorted pairs of a new and an old value.
    fn extend_tests(&mut self, swaps: &[(u32, Option<u32>)]) {
        let mut values: Vec<u32> = swaps.iter().map(|(to, _)| *to).collect();
        // The latest is taken first, so no value is raised twice.
        values.sort_by_key(|value| self.tested_until[*value as usize]);
        values.dedup();
        while let Some(value) = values.pop() {
            let until = self.tested_until[value as usize];
            let into = swaps[swaps.partition_point(|(to, _)| *to < value)..].iter();
            for old in into.take_while(|(to, _)| *to == value).filter_map(|(_, old)| *old) {
                if self.tested_until[old as usize] < until {
                    self.tested_until[old as usize] = until;
                    values.push(old);
                }
            }
        }
    }
}

/// Returns the values, the initial one first, and the effect of each call.
fn effects_of(register: &Register, calls: &[RegisterCall]) -> Option<(Vec<Value>, Vec<Effect>)> {
    let (mut values, mut numbers) = (vec![], Numbers::default());
    let mut number = |value: &Value| {
        *numbers.entry(value.clone()).or_insert_with(|| {
            values.push(value.clone());
            values.len() as u32 - 1
        })
    };
    number(register.initial.as_ref().unwrap_or(&Value::Nil));
    let mut effects = vec![];
    for call in calls {
        effects.push(match call {
            RegisterCall::Read(value) if register.means_nil(value) => Effect::Read([number(value), INITIAL]),
            RegisterCall::Read(value) => Effect::Read([number(value); 2]),
            RegisterCall::Cas { old, new } if old == new => Effect::Read([number(old); 2]),
            RegisterCall::Cas { old, new } => Effect::Cas(number(old), number(new)),
            RegisterCall::Write(value) => Effect::Write(number(value)),
            RegisterCall::Mismatch(old) => Effect::Mismatch(number(old)),
            RegisterCall::Append(_) | RegisterCall::Add { .. } => return None,
        });
    }
    Some((values, effects))
}
