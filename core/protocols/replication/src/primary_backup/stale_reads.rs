//! Finds stale reads from what clients ask and are answered.
//!
//! A write is *superseded* once another write to its key, which began after it was acknowledged, is acknowledged too. A read is stale
//! if a write to its key was acknowledged before it began, and it returns a value that only superseded writes or the initial state
//! can explain.

use playground_engine::toolkit::client_history::ClientSeen;
use playground_engine::toolkit::registers::{Answer, CLIENTS_MAX, Call, KEYS};

/// Maximum number of writes remembered for one key or one read. Beyond that, any value is taken to be fresh.
const WRITES_MAX: usize = 64;

/// The writes that are not superseded, and the commands in progress.
#[derive(Debug, Clone, Default)]
pub(super) struct StaleReads {
    /// Counts the beginnings and ends of commands, to order them.
    clock: u64,
    keys: [Key; KEYS.len()],
    open: [Option<Open>; CLIENTS_MAX],
}

/// A command that has been answered.
pub(super) struct Ended {
    pub(super) sequence: u32,
    pub(super) call: Call,
    /// For a stale read: its answer, and the write that it missed.
    pub(super) stale: Option<(Answer, Call)>,
}

#[derive(Debug, Clone, Default)]
struct Key {
    writes: Vec<Write>,
    last_acknowledged: Option<Call>,
}

#[derive(Debug, Clone, Copy)]
struct Write {
    began: u64,
    acknowledged: Option<u64>,
    /// The key's value after this write; `None` while it is unknown, for example for an `add` that has no reply yet.
    value: Option<u32>,
}

#[derive(Debug, Clone)]
struct Open {
    sequence: u32,
    call: Call,
    began: u64,
    /// For a read: the last write acknowledged before it began.
    after: Option<Call>,
    /// For a read: the values that it may return. `None` stands for any.
    fresh: Vec<Option<u32>>,
}

impl StaleReads {
    /// Records the state of a client after its step; `None` if it is down. Returns the command that the step answered.
    pub(super) fn observe(&mut self, client: usize, seen: Option<ClientSeen>) -> Option<Ended> {
        let ClientSeen { waits, answer } = seen.unwrap_or_default();
        if self.open[client].as_ref().map(|open| (open.sequence, open.call)) == waits {
            return None;
        }
        let ended = self.open[client].take().zip(answer).map(|(open, answer)| self.end(&open, answer));
        self.open[client] = waits.map(|(sequence, call)| self.begin(sequence, call));
        ended
    }

    fn begin(&mut self, sequence: u32, call: Call) -> Open {
        self.clock += 1;
        let key = &mut self.keys[usize::from(call.key())];
        let open = Open { sequence, call, began: self.clock, after: None, fresh: vec![] };
        let value = match call {
            Call::Get { .. } => {
                let fresh = key.writes.iter().map(|write| write.value).collect();
                return Open { after: key.last_acknowledged, fresh, ..open };
            }
            Call::Put { value, .. } | Call::Cas { value, .. } => Some(value),
            Call::Add { .. } => None,
        };
        if key.writes.len() == WRITES_MAX {
            key.writes = vec![Write { began: 0, acknowledged: None, value: None }];
        }
        key.writes.push(Write { began: self.clock, acknowledged: None, value });
        for read in self.open.iter_mut().flatten().filter(|other| other.call == Call::Get { key: call.key() })
        {
            if read.fresh.len() >= WRITES_MAX {
                read.fresh = vec![None];
            }
            read.fresh.push(value);
        }
        open
    }

    fn end(&mut self, open: &Open, answer: Answer) -> Ended {
        self.clock += 1;
        let key = &mut self.keys[usize::from(open.call.key())];
        let mut ended = Ended { sequence: open.sequence, call: open.call, stale: None };
        match (open.call, answer) {
            (Call::Get { .. }, Answer::Value(value)) => {
                let is_fresh = open.fresh.iter().any(|fresh| fresh.is_none_or(|fresh| fresh == value));
                ended.stale = open.after.filter(|_| !is_fresh).map(|missed| (answer, missed));
            }
            (Call::Get { .. }, _) => {}
            (_, Answer::Swapped(false)) => key.writes.retain(|write| write.began != open.began),
            _ => {
                key.writes.retain(|write| write.acknowledged.is_none_or(|at| at > open.began));
                key.last_acknowledged = Some(open.call);
                if let Some(write) = key.writes.iter_mut().find(|write| write.began == open.began) {
                    write.acknowledged = Some(self.clock);
                    if let (None, Answer::Value(sum)) = (write.value, answer) {
                        write.value = Some(sum);
                    }
                }
            }
        }
        ended
    }
}
