//! The session guarantees, which constrain what a single client sees (Terry, Demers, Petersen, Spreitzer, Theimer, Welch,
//! *Session Guarantees for Weakly Consistent Replicated Data*, 1994).
//!
//! The paper defines them by the writes that each server holds, which a history does not record. So this module checks the
//! observable effect: a client reads a version that is *older* than one it must see. One version is older than another if its
//! write returned before the other's began, or if the same process wrote it earlier. The initial value is older than every
//! write. Each read must identify its write, so a value may be written to a key only once.
//!
//! A client that reads a newer version and then an older one of the same key violates *monotonic reads*. A history cannot show
//! whether the client switched to a lagging server or its server applied the writes in the wrong order.

use super::model::{Misfit, ModelKind, Spec};
use super::objects::{has_keys, keys_ignoring_nil, split};
use super::transactions::plain;
use crate::history::{End, History, Operation, Value};
use std::collections::HashMap;

/// The four guarantees.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum GuaranteeKind {
    /// A client sees its own writes.
    ReadYourWrites,
    /// A client that saw a version never sees an older one.
    MonotonicReads,
    /// If a client's write is seen, so is what that client wrote before.
    MonotonicWrites,
    /// If a client's write is seen, so is what that client had read before it.
    WritesFollowReads,
}

impl GuaranteeKind {
    /// All four guarantees.
    pub const ALL: [Self; 4] =
        [Self::ReadYourWrites, Self::MonotonicReads, Self::MonotonicWrites, Self::WritesFollowReads];

    /// Returns the stable name, such as `read-your-writes`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::ReadYourWrites => "read-your-writes",
            Self::MonotonicReads => "monotonic-reads",
            Self::MonotonicWrites => "monotonic-writes",
            Self::WritesFollowReads => "writes-follow-reads",
        }
    }

    /// Returns a one-sentence definition.
    pub const fn text(self) -> &'static str {
        match self {
            Self::ReadYourWrites => "A client sees its own writes.",
            Self::MonotonicReads => "A client that saw a version never sees an older one.",
            Self::MonotonicWrites => "Who sees a client's write sees what that client wrote before it.",
            Self::WritesFollowReads => "Who sees a client's write sees what that client had read before it.",
        }
    }
}

/// The result of checking one guarantee.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Guarantee {
    /// The guarantee that was checked.
    pub kind: GuaranteeKind,
    /// The first violation found, if any.
    pub broken: Option<Broken>,
}

/// A violation of a guarantee.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Broken {
    /// Indices in [`History::operations`] of the operations involved. The last is the stale read.
    pub witness: Vec<u32>,
    /// A sentence that describes the violation.
    pub sentence: String,
}

/// Checks the four guarantees on a history of registers. The results are in the order of [`GuaranteeKind::ALL`].
///
/// # Errors
/// Fails if the model is not a register, or if an operation is not a read, a write or a compare-and-swap. Also fails if a
/// read's write cannot be identified: a value is written twice, or is read but never written.
pub fn guarantees(history: &History, spec: &Spec) -> Result<[Guarantee; 4], Misfit> {
    let history = plain(history, spec.model)?;
    let mut checker = SessionChecker::new(&history, spec)?;
    checker.check_all();
    Ok(GuaranteeKind::ALL.map(|kind| Guarantee { kind, broken: checker.broken.remove(&kind) }))
}

/// A version, identified by the operation that wrote it. `None` is the initial value.
type Version = Option<u32>;

/// A read or a write in a process's session.
#[derive(Debug, Clone, Copy)]
struct Access<'a> {
    operation: u32,
    key: &'a Value,
    kind: AccessKind,
}

#[derive(Debug, Clone, Copy)]
enum AccessKind {
    Read(Version),
    /// Holds whether the write was acknowledged.
    Write(bool),
}

/// The oldest versions that a read may return. Each entry is a key, the write of that version, and the operation that imposes
/// the limit.
type Floor<'a> = Vec<(&'a Value, u32, u32)>;

struct SessionChecker<'a> {
    history: &'a History,
    /// The accesses of each process, in order.
    sessions: Vec<Vec<Access<'a>>>,
    /// For each write: what its process had written, and had read, before it.
    wrote_before: HashMap<u32, Floor<'a>>,
    read_before: HashMap<u32, Floor<'a>>,
    broken: HashMap<GuaranteeKind, Broken>,
}

impl<'a> SessionChecker<'a> {
    fn new(history: &'a History, spec: &Spec) -> Result<Self, Misfit> {
        let keyed = has_keys(history, spec.model);
        let first = spec.initial.clone().unwrap_or_default();
        let parts = |operation: &'a Operation| match split(&operation.input) {
            Some(parts) if keyed => parts,
            _ => (&Value::Nil, &operation.input),
        };
        let mut writes: HashMap<(&Value, &Value), u32> = HashMap::new();
        for (at, operation) in history.operations().iter().enumerate() {
            let (key, input) = parts(operation);
            let misfit = |wanted: String| Misfit::of(at, operation, wanted);
            let value = match (&*operation.f, input.pair()) {
                _ if !spec.model.may_have_keys() => {
                    return Err(misfit("session guarantees are judged of registers only".into()));
                }
                ("read" | "get" | "r", _) => continue,
                ("write" | "put" | "w", _) => input,
                ("cas", Some((_, new))) if spec.model != ModelKind::Register => new,
                (other, _) => return Err(misfit(format!("wanted a read, a write or a cas, found {other}"))),
            };
            if matches!(operation.end, End::Fail { .. }) {
                continue;
            }
            let is_again = writes.insert((key, value), at as u32).is_some() || *value == first;
            if is_again {
                return Err(misfit(format!("wanted every value to be written once, found {value} again")));
            }
        }
        let ignoring_nil = keys_ignoring_nil(history, spec)?;
        let mut sessions = vec![vec![]; history.processes().len()];
        for (at, operation) in history.operations().iter().enumerate() {
            let (key, input) = parts(operation);
            let session = &mut sessions[operation.process as usize];
            let mut access = |kind| session.push(Access { operation: at as u32, key, kind });
            let version = |value: &Value| match writes.get(&(key, value)) {
                Some(write) => Ok(Some(*write)),
                None if *value == first || (spec.initial.is_none() && *value == Value::text("")) => Ok(None),
                None => {
                    let wanted =
                        format!("wanted a value that was written, found {value}, which nobody wrote");
                    Err(Misfit::of(at, operation, wanted))
                }
            };
            match (&*operation.f, &operation.end) {
                (_, End::Fail { .. }) => {}
                ("read" | "get" | "r", End::Ok { value, .. }) => {
                    let value = if keyed { split(value).map_or(value, |(_, value)| value) } else { value };
                    if *value != Value::Nil || !ignoring_nil.contains(key) {
                        access(AccessKind::Read(version(value)?));
                    }
                }
                ("read" | "get" | "r", _) => {}
                ("cas", End::Ok { .. }) => {
                    if let Some((old, _)) = input.pair() {
                        access(AccessKind::Read(version(old)?));
                    }
                    access(AccessKind::Write(true));
                }
                (_, end) => access(AccessKind::Write(matches!(end, End::Ok { .. }))),
            }
        }
        let none = HashMap::new;
        Ok(Self { history, sessions, wrote_before: none(), read_before: none(), broken: HashMap::new() })
    }

    fn check_all(&mut self) {
        for session in &self.sessions {
            let (mut wrote, mut read) = (Floor::new(), Floor::new());
            for access in session {
                match access.kind {
                    AccessKind::Read(Some(version)) => {
                        raise(&mut read, access.key, version, access.operation)
                    }
                    AccessKind::Read(None) => {}
                    AccessKind::Write(is_known) => {
                        self.wrote_before.insert(access.operation, wrote.clone());
                        self.read_before.insert(access.operation, read.clone());
                        if is_known {
                            raise(&mut wrote, access.key, access.operation, access.operation);
                        }
                    }
                }
            }
        }
        for process in 0..self.sessions.len() {
            self.check_session(process);
        }
    }

    /// Checks one process's reads against the floors set by its own writes, its earlier reads, and the writes that it saw.
    fn check_session(&mut self, process: usize) {
        use GuaranteeKind::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};
        let session = self.sessions[process].clone();
        let mut own = Floor::new();
        let mut seen: Vec<(&Value, Version, u32)> = vec![];
        let (mut by_writes, mut by_reads) = (Floor::new(), Floor::new());
        for access in &session {
            let version = match access.kind {
                AccessKind::Write(true) => {
                    raise(&mut own, access.key, access.operation, access.operation);
                    continue;
                }
                AccessKind::Write(false) => continue,
                AccessKind::Read(version) => version,
            };
            for (kind, floor) in
                [(ReadYourWrites, &own), (MonotonicWrites, &by_writes), (WritesFollowReads, &by_reads)]
            {
                let broken =
                    floor.iter().find(|(key, must, _)| *key == access.key && self.is_older(version, *must));
                if let Some((_, must, by)) = broken.copied() {
                    self.note(kind, &[must, by], access);
                }
            }
            let here = seen.iter().filter(|(key, ..)| *key == access.key);
            // A violation is a version older than one already read, or a return to a version after reading another.
            let mut back =
                here.clone().find(|(_, other, _)| other.is_some_and(|other| self.is_older(version, other)));
            let last = here.clone().next_back().filter(|(_, last, _)| *last != version);
            let is_again = here.clone().any(|(_, other, _)| *other == version);
            back = back.or(last.filter(|_| is_again));
            if let Some((_, other, read)) = back.copied() {
                let writes: Vec<u32> = other.into_iter().chain([read]).collect();
                self.note(MonotonicReads, &writes, access);
            }
            seen.push((access.key, version, access.operation));
            if let Some(write) = version.filter(|write| self.process(*write) != process) {
                self.raise_all(&mut by_writes, self.wrote_before.get(&write), write);
                self.raise_all(&mut by_reads, self.read_before.get(&write), write);
            }
        }
    }

    /// Merges into `floor` the limits that follow from seeing `write`, keeping only the newest versions.
    fn raise_all(&self, floor: &mut Floor<'a>, more: Option<&Floor<'a>>, write: u32) {
        for (key, must, _) in more.into_iter().flatten() {
            let is_less = |less: u32, than: u32| less == than || self.is_older(Some(less), than);
            if !floor.iter().any(|(other, known, _)| other == key && is_less(*must, *known)) {
                floor.retain(|(other, known, _)| other != key || !is_less(*known, *must));
                floor.push((key, *must, write));
            }
        }
    }

    fn process(&self, operation: u32) -> usize {
        self.history.operations()[operation as usize].process as usize
    }

    /// Returns whether `version` is known to be older than `write`.
    fn is_older(&self, version: Version, write: u32) -> bool {
        let Some(version) = version else { return true };
        let operation = |at: u32| &self.history.operations()[at as usize];
        let (version, write) = (operation(version), operation(write));
        let is_earlier = version.returned().is_some_and(|returned| returned < write.invoked);
        is_earlier || (version.process == write.process && version.invoked < write.invoked)
    }

    fn note(&mut self, kind: GuaranteeKind, because: &[u32], access: &Access<'_>) {
        let mut witness = because.to_vec();
        witness.push(access.operation);
        witness.dedup();
        let describe = |operation: &u32| {
            let operation = &self.history.operations()[*operation as usize];
            let process = &self.history.processes()[operation.process as usize];
            format!("{operation} by {process}")
        };
        let earlier: Vec<String> = witness[..witness.len() - 1].iter().map(describe).collect();
        let sentence =
            format!("After {}: {}, which is older.", earlier.join(", "), describe(&access.operation));
        self.broken.entry(kind).or_insert(Broken { witness, sentence });
    }
}

/// Replaces the floor of `key`. A process's last operation on a key subsumes the earlier ones: a version older than one of them
/// is also older than the last.
fn raise<'a>(floor: &mut Floor<'a>, key: &'a Value, must: u32, by: u32) {
    floor.retain(|(other, ..)| *other != key);
    floor.push((key, must, by));
}
