//! A replicated state machine of a few named registers. Client sessions make a command that is decided twice take effect once
//! (Ongaro's thesis §6.3; van Renesse and Altinbuken 2015 §2; Castro and Liskov 1999 §4.1).

use super::describe;
use crate::base::register::value_phrase;
use crate::base::value::Phrase;

pub use crate::base::register::{Answer, Call, KEYS, WORDS, WORDS_FROM, value_text};

/// Maximum number of clients in a cluster.
pub const CLIENTS_MAX: usize = 5;

/// Number of pieces in a snapshot: one per register and one per session.
pub const PIECES: usize = KEYS.len() + CLIENTS_MAX;

/// Parses a register value, which is a number or a word.
pub fn value_of(text: &str) -> Option<u64> {
    describe::value("value", 0).read(text)
}

/// The state machine. Every register holds 0 at first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Machine {
    values: [u32; KEYS.len()],
    sessions: [Session; CLIENTS_MAX],
}

/// A client's last serial number and its answer. One is enough, because a client has one command outstanding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Session {
    sequence: u32,
    answer: Answer,
}

impl Machine {
    /// Applies a client's command at most once and returns its answer. Returns `None` for an unknown client, or for a command older
    /// than the client's last one, whose answer is no longer stored or awaited.
    pub fn apply(&mut self, client: usize, sequence: u32, call: Call) -> Option<Answer> {
        let session = *self.sessions.get(client)?;
        if sequence <= session.sequence {
            return self.answered(client, sequence);
        }
        let answer = self.perform(call);
        self.sessions[client] = Session { sequence, answer };
        Some(answer)
    }

    /// Returns the stored answer if `sequence` is the client's last applied command.
    pub fn answered(&self, client: usize, sequence: u32) -> Option<Answer> {
        self.sessions.get(client).filter(|s| s.sequence == sequence && sequence > 0).map(|s| s.answer)
    }

    /// Returns the serial number of a client's last applied command, or 0 if there is none.
    pub fn last_sequence(&self, client: usize) -> u32 {
        self.sessions.get(client).map_or(0, |session| session.sequence)
    }

    /// Returns the serial number and answer of a client's last applied command. The number is 0 if there is none.
    pub fn last_reply(&self, client: usize) -> (u32, Answer) {
        self.sessions.get(client).map_or((0, Answer::Done), |session| (session.sequence, session.answer))
    }

    /// Returns each register's name and value.
    pub fn values(&self) -> impl Iterator<Item = (&'static str, u32)> {
        KEYS.into_iter().zip(self.values)
    }

    /// Returns the registers as table rows: the name, and the value as a word or number.
    pub fn rows(&self) -> impl Iterator<Item = (&'static str, Phrase)> {
        self.values().map(|(key, value)| (key, value_phrase(value)))
    }

    /// Copies a range of pieces from `other`, as one chunk of a snapshot does (Raft §7). Registers come first, then sessions.
    pub fn take_pieces(&mut self, other: &Self, pieces: std::ops::Range<usize>) {
        for at in pieces {
            match at.checked_sub(KEYS.len()) {
                None => self.values[at] = other.values[at],
                Some(session) if session < CLIENTS_MAX => self.sessions[session] = other.sessions[session],
                Some(_) => {}
            }
        }
    }

    /// Returns the answer that a call would get, without changing the original machine.
    pub fn read(mut self, call: Call) -> Answer {
        self.perform(call)
    }

    fn perform(&mut self, call: Call) -> Answer {
        let Some(register) = self.values.get_mut(usize::from(call.key())) else { return Answer::Done };
        let (value, answer) = call.on(*register);
        *register = value;
        answer
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_retried_command_takes_effect_once_and_answers_the_same() {
        let mut machine = Machine::default();
        let add = Call::Add { key: 0, by: 5 };
        assert_eq!(machine.apply(0, 1, add), Some(Answer::Value(5)));
        assert_eq!(machine.apply(0, 1, add), Some(Answer::Value(5)));
        assert_eq!(machine.values().next(), Some(("x", 5)));
    }

    #[test]
    fn a_word_counts_as_zero_in_an_addition() {
        let dog = WORDS_FROM + 1;
        assert_eq!(Call::Put { key: 0, value: dog }.to_string(), "x ← dog");
        assert_eq!(Call::Cas { key: 0, expected: 999, value: dog }.to_string(), "x 999 → dog");
        assert_eq!(Call::Get { key: 0 }.on(dog).1.to_string(), "dog");
        assert_eq!(Call::Add { key: 0, by: 3 }.on(dog), (3, Answer::Value(3)));
        assert_eq!(Call::Add { key: 0, by: 3 }.on(999), (1_002, Answer::Value(1_002)), "a sum is no word");
    }

    #[test]
    fn each_client_has_its_own_session() {
        let mut machine = Machine::default();
        machine.apply(0, 1, Call::Put { key: 1, value: 7 });
        assert_eq!(machine.apply(1, 1, Call::Get { key: 1 }), Some(Answer::Value(7)));
        assert_eq!(machine.answered(2, 1), None);
    }

    #[test]
    fn a_command_older_than_the_last_is_neither_applied_nor_answered() {
        let mut machine = Machine::default();
        machine.apply(0, 2, Call::Put { key: 0, value: 2 });
        assert_eq!(machine.apply(0, 1, Call::Put { key: 0, value: 1 }), None);
        assert_eq!(machine.values().next(), Some(("x", 2)));
    }

    #[test]
    fn compare_and_swap_writes_only_over_what_it_expects() {
        let mut machine = Machine::default();
        let cas = |expected, value| Call::Cas { key: 2, expected, value };
        assert_eq!(machine.apply(0, 1, cas(0, 4)), Some(Answer::Swapped(true)));
        assert_eq!(machine.apply(0, 2, cas(0, 9)), Some(Answer::Swapped(false)));
        assert_eq!(machine.values().nth(2), Some(("z", 4)));
    }
}
