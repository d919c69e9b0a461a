//! A given state: the value of x at each replica, with the number of its version.
//!
//! The rows do not say which writes were acknowledged, so none counts as acknowledged. Every later write gets a higher version.

use super::ghost::Ghost;
use super::state::{Held, Memory, Replica, Version};
use super::{CLIENT, Disk, Quorum, Versions};
use playground_engine::prelude::*;
use playground_engine::protocol::given::{Given, Row};
use playground_engine::protocol::{GivenError, RowSpec};
use playground_engine::toolkit::client_history::ClientHistory;
use playground_engine::toolkit::registers::{WORDS, value_of, value_text};
use playground_engine::toolkit::vector_clock::VectorClock;
use std::collections::BTreeMap;

pub(super) const ROWS: RowSpec = RowSpec {
    prefix: "n",
    holds: "a replica’s value and version, or “empty”",
    example: "value 20, version 2",
};

pub(super) fn read(quorum: &Quorum, rows: &[String]) -> Result<Given<Quorum>, GivenError> {
    let mut copies = Row::read_all(rows, quorum.n, |row| copy(row).map(Some))?;
    copies.resize(quorum.n, None);
    let mut writes = BTreeMap::new();
    for &(number, value) in copies.iter().flatten() {
        if let Some(other) = writes.insert(number, value).filter(|other| *other != value) {
            let [other, value] = [other, value].map(value_text);
            let why = format!("a version has one value, but version {number} has {other} and {value}");
            return Err(GivenError { row: None, why });
        }
    }
    let clients = Vec::from_iter(quorum.cast().of(CLIENT));
    let version = |number| version_of(quorum.versions, number, clients[0]);
    let held = |copy: &Option<(u32, u32)>| {
        Held(Vec::from_iter(copy.map(|(number, value)| (value, version(number)))))
    };
    let replicas =
        copies.iter().map(|copy| Disk::Replica(Replica { held: held(copy), ..Replica::default() }));
    let memory = writes.keys().last().map(|newest| memory_after(version(*newest))).unwrap_or_default();
    let clients = clients.iter().map(|id| (*id, Disk::Client(memory.clone())));
    // All replicas have at least the oldest copy. Each newer write may still be under way.
    let oldest = copies.iter().min().copied().flatten();
    let newer =
        writes.iter().filter(|(number, value)| Some((**number, **value)) > oldest).map(|(_, value)| *value);
    let history = ClientHistory::beginning_with(oldest.map_or(0, |(_, value)| value), newer);
    let disks = (0..).map(NodeId).zip(replicas).chain(clients).collect();
    Ok(Given { disks, ghost: Ghost::with_history(history), words: vec![] })
}

/// Reads a row, and returns its version's number and its value.
fn copy(row: &mut Row<'_>) -> Result<(u32, u32), String> {
    row.expect("value")?;
    let value = row.word(&format!("a number up to 999, or one of {}", WORDS.join(", ")), value_of)?;
    row.expect(",")?;
    row.expect("version")?;
    Ok((row.number("a version")?, value as u32))
}

/// Returns the version of `writer`'s write with this number. As a timestamp, the number counts milliseconds.
fn version_of(versions: Versions, number: u32, writer: NodeId) -> Version {
    match versions {
        Versions::Clocks => Version::At(LocalTime(u64::from(number) * MS), writer),
        Versions::Abd => Version::Count(number, writer),
        Versions::Vectors => {
            let mut clock = VectorClock::default();
            clock.set(writer, number);
            Version::Vector(clock)
        }
    }
}

/// Returns the disk of a client whose next write supersedes `newest`.
fn memory_after(newest: Version) -> Memory {
    match newest {
        Version::At(time, _) => Memory { stamp: time.0, ..Memory::default() },
        Version::Vector(knows) => Memory { knows, ..Memory::default() },
        other => Memory { stamp: other.count().into(), ..Memory::default() },
    }
}
