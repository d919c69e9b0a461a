//! Memoises the outcomes of handlers.

use super::model::{Call, Model, Returned};
use super::network;
use super::operations::Invocations;
use super::parts::{EnvelopeId, Keyed, LocalId, Parts};
use super::report::Omissions;
use crate::base::id::NodeId;
use crate::base::operation::Operation;
use crate::base::self_check::HAS_SELF_CHECKS;
use crate::run::meta::Meta;

/// An event at a node, as part of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Event {
    Message(EnvelopeId),
    Timer(u32),
    Crash,
    Restart,
    /// A client operation: its index in the [`Invocations`], and the number invoked before it on the path.
    Ask(u16, u8),
}

impl Event {
    fn key(self) -> u64 {
        match self {
            Self::Message(id) => u64::from(id),
            Self::Timer(at) => 1 << 31 | u64::from(at),
            Self::Crash => 1 << 30 | 1 << 31,
            Self::Restart => 1 << 30 | 1 << 31 | 1,
            Self::Ask(operation, nth) => 1 << 29 | 1 << 31 | u64::from(operation) << 8 | u64::from(nth),
        }
    }
}

/// The result of a handler for one combination of choices.
#[derive(Debug, Clone)]
pub(super) struct Outcome {
    pub(super) local: LocalId,
    /// The messages that the handler sends, in order.
    pub(super) sent: Box<[EnvelopeId]>,
    /// Sum of the shares of the sent messages.
    pub(super) sent_share: u64,
    /// Whether the handler changes nothing and sends nothing.
    pub(super) is_idle: bool,
    /// Whether the handler's previous outcome has the same effect, as when a choice only sets a timer's delay.
    pub(super) is_repeated: bool,
    /// The option taken at each of the handler's nondeterministic choices.
    pub(super) answers: Box<[u32]>,
}

/// Maximum number of choice combinations tried for one handler. Further ones are not explored.
pub(super) const ANSWERS_MAX: usize = 256;

/// The interned parts, and the memoised outcomes of handlers.
pub(super) struct Table {
    pub(super) meta: &'static Meta,
    pub(super) model: Box<dyn Model>,
    pub(super) parts: Parts,
    pub(super) invocations: Invocations,
    /// Id of the first client operation that the search invokes.
    operation_first: u64,
    outcomes: Vec<Outcome>,
    /// By local state and event: the start and length of its range in `outcomes`.
    known: Keyed<(u32, u32)>,
    /// What the search has left out. `choices` and `clocks` are set as handlers run, the others at the start.
    pub(super) omissions: Omissions,
}

impl Table {
    /// Creates an empty table and reserves ids for `commands` client operations.
    pub(super) fn new(
        meta: &'static Meta,
        mut model: Box<dyn Model>,
        parts: Parts,
        invocations: Invocations,
        commands: u8,
    ) -> Self {
        let operation_first = model.operation_next();
        model.count_operations_from(operation_first + u64::from(commands));
        Self {
            meta,
            model,
            parts,
            invocations,
            operation_first,
            outcomes: vec![],
            known: Keyed::default(),
            omissions: Omissions::default(),
        }
    }

    /// Returns a handler's outcomes as a range of indices for [`Table::outcome`], or `None` if it has not been run.
    pub(super) fn outcomes(&self, local: LocalId, event: Event) -> Option<std::ops::Range<u32>> {
        let (start, count) = self.known.get(&key(local, event))?;
        Some(*start..start + count)
    }

    /// Runs a handler and stores its outcomes, unless they are already known.
    pub(super) fn learn(&mut self, node: NodeId, local: LocalId, event: Event) {
        let key = key(local, event);
        if !self.known.contains_key(&key) {
            let operation_first = self.model.operation_next();
            let known = self.attempt_all(node, local, event);
            self.known.insert(key, known);
            if HAS_SELF_CHECKS && self.parts.renamed.is_enabled() {
                self.assert_equivariant((node, local, event), known, operation_first);
            }
        }
    }

    /// Returns the client operation that an event invokes, if any.
    pub(super) fn command(&self, event: Event) -> Option<Operation> {
        let Event::Ask(operation, nth) = event else { return None };
        Some(self.invocations.operation(operation, nth, self.operation_first))
    }

    pub(super) fn outcome(&self, at: u32) -> &Outcome {
        &self.outcomes[at as usize]
    }

    /// Runs a handler once for each combination of choices. Returns the start and length of the range of outcomes.
    fn attempt_all(&mut self, node: NodeId, local: LocalId, event: Event) -> (u32, u32) {
        let start = self.outcomes.len() as u32;
        let mut answers: Vec<u32> = vec![];
        let command = self.command(event);
        loop {
            let call = Call { node, local, event, command: command.as_ref(), answers: &answers };
            let Returned { local: after, sent, asked, has_read_clock } =
                self.model.call(call, &mut self.parts);
            self.omissions.clocks |= has_read_clock;
            let share = |sum: u64, id: &EnvelopeId| sum.wrapping_add(network::share(*id, &self.parts));
            let sent_share = sent.iter().fold(0, share);
            answers.resize(asked.len(), 0);
            let is_idle = after == local && sent.is_empty();
            let given = answers.clone().into_boxed_slice();
            let previous = self.outcomes[start as usize..].last();
            let is_repeated = previous.is_some_and(|own| own.local == after && own.sent == sent);
            self.outcomes.push(Outcome {
                local: after,
                sent,
                sent_share,
                is_idle,
                is_repeated,
                answers: given,
            });
            let tried = self.outcomes.len() - start as usize;
            let has_more = next_answers(&mut answers, &asked);
            if !has_more || tried >= ANSWERS_MAX {
                self.omissions.choices |= has_more;
                return (start, tried as u32);
            }
        }
    }
}

fn key(local: LocalId, event: Event) -> u64 {
    u64::from(local) << 32 | event.key()
}

/// Advances to the next combination of choices, varying the last fastest. Returns `false` after the last combination.
pub(super) fn next_answers(answers: &mut Vec<u32>, asked: &[u32]) -> bool {
    while let Some(last) = answers.pop() {
        if last + 1 < asked[answers.len()] {
            answers.push(last + 1);
            return true;
        }
    }
    false
}
