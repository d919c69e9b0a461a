//! An online linearizability check for clients of [`super::registers`] (Herlihy and Wing 1990). After each answer there must be an
//! order of the commands, each taking effect between its first request and its answer, in which a single state machine gives the
//! same answers.
//!
//! For each register it keeps every state that some order can reach: the value, and the results of commands that have taken effect
//! but are not answered yet (just-in-time linearization, Lowe 2017 §4). An answer removes the states that contradict it. The check
//! is exact because registers can be checked separately (Herlihy and Wing 1990 §3.3), and cheap because each client has one command
//! outstanding. A crashed client's command may take effect at any later time, or never.

use super::registers::{Answer, CLIENTS_MAX, Call, KEYS};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// Maximum number of states per register. Beyond it the register is no longer checked.
const STATES_MAX: usize = 1_024;
/// Maximum number of unresolved commands of crashed clients per register. Beyond it the register is no longer checked.
const LOST_MAX: usize = 8;
/// Maximum number of expected answers that a failure message lists.
const NAMED_MAX: usize = 4;

/// Each client's outstanding call, if it is on the register being checked.
type Waiting = [Option<Call>; CLIENTS_MAX];

/// The history of a cluster's clients, kept in a ghost. Clones share their memory until they differ.
#[derive(Debug, Clone, Default)]
pub struct ClientHistory {
    seen: Arc<Seen>,
    /// The violation found in the last step. Every step resets it, so it is not hashed.
    news: Option<Unexplained>,
}

impl Hash for ClientHistory {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.seen.hash(hasher);
    }
}

/// The part of a client's state that the check observes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct ClientSeen {
    /// The serial number and call of its outstanding command.
    pub waits: Option<(u32, Call)>,
    /// The last answer the client received.
    pub answer: Option<Answer>,
}

/// An answer that is not linearizable.
#[derive(Debug, Clone, Copy)]
struct Unexplained {
    client: usize,
    call: Call,
    answer: Answer,
    expected: Expected,
}

/// The answers that would have been linearizable: the first few, and their number.
#[derive(Debug, Clone, Copy, Default)]
struct Expected {
    first: [Answer; NAMED_MAX],
    count: usize,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
struct Seen {
    /// The serial number and call of each client's outstanding command.
    waits: [Option<(u32, Call)>; CLIENTS_MAX],
    registers: [Register; KEYS.len()],
}

/// The possible states of one register.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Register {
    /// Every possible state, sorted. Empty once the register is no longer checked.
    states: Vec<State>,
    /// Commands of crashed clients that may still take effect.
    lost: Vec<Call>,
}

/// A state that a register may have.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
struct State {
    value: u32,
    /// Bit set of the commands in [`Register::lost`] that have taken effect.
    lost: u8,
    /// For each waiting client, the result of its command if that has taken effect.
    given: [PackedAnswer; CLIENTS_MAX],
}

/// An `Option<Answer>` packed into an integer, because states are compared often.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
struct PackedAnswer(u64);

impl PackedAnswer {
    const NONE: Self = Self(0);

    const fn of(answer: Answer) -> Self {
        Self(match answer {
            Answer::Done => 1,
            Answer::Swapped(swapped) => 2 + swapped as u64,
            Answer::Value(value) => 4 | (value as u64) << 8,
        })
    }

    const fn answer(self) -> Option<Answer> {
        match self.0 {
            0 => None,
            1 => Some(Answer::Done),
            2 | 3 => Some(Answer::Swapped(self.0 == 3)),
            value => Some(Answer::Value((value >> 8) as u32)),
        }
    }
}

impl ClientHistory {
    /// Creates the history of a first register that holds `value`. Writes of the `pending` values may take effect at any time, or never.
    pub fn beginning_with(value: u32, pending: impl Iterator<Item = u32>) -> Self {
        let mut seen = Seen::default();
        seen.registers[0].states[0].value = value;
        pending.for_each(|value| seen.registers[0].lose(0, Call::Put { key: 0, value }));
        Self { seen: Arc::new(seen), news: None }
    }

    /// Observes a client that has just acted. `state` is `None` if the client is down.
    pub fn observe(&mut self, client: usize, state: Option<ClientSeen>) {
        self.news = None;
        let ClientSeen { waits, answer } = state.unwrap_or_default();
        if self.seen.waits.get(client).is_none_or(|waited| *waited == waits) {
            return;
        }
        let seen = Arc::make_mut(&mut self.seen);
        let Some((_, call)) = std::mem::replace(&mut seen.waits[client], waits) else { return };
        let Some(register) = seen.registers.get_mut(usize::from(call.key())) else { return };
        let Some(answer) = answer else { return register.lose(client, call) };
        let others =
            |at: usize| seen.waits[at].map(|(_, other)| other).filter(|other| other.key() == call.key());
        let waiting = std::array::from_fn(|at| if at == client { Some(call) } else { others(at) });
        let expected = register.answer(client, answer, &waiting);
        self.news = expected.map(|expected| Unexplained { client, call, answer, expected });
    }

    /// Clears the last step's result. Call it when a node other than a client acts.
    pub fn forget_news(&mut self) {
        self.news = None;
    }

    /// Checks that the answer which a client has just received is linearizable.
    ///
    /// # Errors
    /// Describes the answer and the expected ones if it is not.
    pub fn verdict(&self, client: Option<usize>) -> Result<(), String> {
        let Some(news) = self.news.as_ref().filter(|news| Some(news.client) == client) else { return Ok(()) };
        let Unexplained { client, call, answer, expected } = *news;
        let right: Vec<String> = expected.first.iter().take(expected.count).map(Answer::to_string).collect();
        let more = if expected.count > NAMED_MAX { " or something else" } else { "" };
        Err(format!(
            "c{} gets “{answer}” for “{}”, but a single server would have answered {}{more}",
            client + 1,
            call.verb_phrase(),
            right.join(" or "),
        ))
    }
}

impl Default for Register {
    fn default() -> Self {
        Self { states: vec![State::default()], lost: vec![] }
    }
}

impl Register {
    /// Records that a waiting client has crashed. Its command may take effect at any later time; a read is dropped.
    fn lose(&mut self, client: usize, call: Call) {
        let mut bit = 0;
        if !matches!(call, Call::Get { .. }) {
            if self.lost.len() == LOST_MAX {
                return self.states.clear();
            }
            bit = 1 << self.lost.len();
            self.lost.push(call);
        }
        for state in &mut self.states {
            if std::mem::take(&mut state.given[client]) != PackedAnswer::NONE {
                state.lost |= bit;
            }
        }
        self.normalize();
    }

    /// Records a client's answer. Returns the expected answers if it is not linearizable.
    fn answer(&mut self, client: usize, answer: Answer, waiting: &Waiting) -> Option<Expected> {
        self.reach(client, waiting);
        let own = PackedAnswer::of(answer);
        let explains = |state: &State| state.given[client] == own;
        let is_explained = self.states.is_empty() || self.states.iter().any(explains);
        let expected = (!is_explained).then(|| self.expected(client));
        // After a violation, assume that the command took effect with any result, so that checking can continue.
        self.states.retain_mut(|state| {
            let given = std::mem::take(&mut state.given[client]);
            if is_explained { given == own } else { given != PackedAnswer::NONE }
        });
        self.normalize();
        expected
    }

    /// Returns the results that a client's command has in the states where it has taken effect.
    fn expected(&self, client: usize) -> Expected {
        let mut all = Expected::default();
        for answer in self.states.iter().filter_map(|state| state.given[client].answer()) {
            if !all.first[..all.count.min(NAMED_MAX)].contains(&answer) {
                if let Some(place) = all.first.get_mut(all.count) {
                    *place = answer;
                }
                all.count += 1;
            }
        }
        all
    }

    /// Adds every state reachable by applying pending commands, up to and including that of client `last`. Later commands are
    /// deferred until an answer needs them. Clears the states if there are too many.
    fn reach(&mut self, last: usize, waiting: &Waiting) {
        let mut at = 0;
        while let Some(state) = self.states.get(at).copied() {
            at += 1;
            if state.given[last] != PackedAnswer::NONE {
                continue;
            }
            for (client, call) in waiting.iter().enumerate() {
                if let (Some(call), PackedAnswer::NONE) = (call, state.given[client]) {
                    let (value, answer) = call.on(state.value);
                    let mut next = State { value, ..state };
                    next.given[client] = PackedAnswer::of(answer);
                    self.add(next);
                }
            }
            for bit in 0..self.lost.len() {
                if state.lost >> bit & 1 == 0 {
                    self.add(State {
                        value: self.lost[bit].on(state.value).0,
                        lost: state.lost | 1 << bit,
                        ..state
                    });
                }
            }
            if self.states.len() > STATES_MAX {
                return self.states.clear();
            }
        }
    }

    fn add(&mut self, state: State) {
        if !self.states.contains(&state) {
            self.states.push(state);
        }
    }

    /// Sorts and deduplicates the states, and drops each command in `lost` that has taken effect in all of them.
    fn normalize(&mut self) {
        for bit in (0..self.lost.len()).rev() {
            if self.states.iter().all(|state| state.lost >> bit & 1 == 1) {
                self.lost.remove(bit);
                let below = (1 << bit) - 1;
                self.states.iter_mut().for_each(|s| s.lost = s.lost & below | s.lost >> 1 & !below);
            }
        }
        self.states.sort_unstable();
        self.states.dedup();
    }
}
