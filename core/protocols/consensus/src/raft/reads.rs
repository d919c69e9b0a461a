//! The writes that a read must see: the property behind linearizable reads, and what it remembers.

use super::Raft;
use super::ghost::Ghost;
use super::machine::{Answer, Call, KEYS, Machine};
use super::message::{Command, Entry};
use super::state::{Client, Index};
use playground_engine::id::NodeId;
use playground_engine::protocol::Nodes;
use playground_engine::toolkit::log::Log;
use playground_engine::toolkit::registers::value_text;

/// Tracks pending client reads in order to detect stale results.
#[derive(Debug, Clone, Default)]
pub(super) struct Reads {
    /// For each client: the number of the read it waits for, and up to which index entries were committed when it asked.
    pub(super) asked: Vec<Option<(u32, Index)>>,
    /// The most recent stale read. After the step in which it occurs only the figure uses it, so it is excluded from the state hash.
    pub(super) stale: Option<StaleRead>,
    /// Whether the read in `stale` completed in the current step.
    is_new: bool,
}

/// A read whose result does not reflect a write that was committed before the read began.
#[derive(Debug, Clone, Copy)]
pub(super) struct StaleRead {
    client: NodeId,
    key: u8,
    value: u32,
    /// The highest committed index when the read began.
    since: Index,
    /// The register's committed value when the read began, at log index `since`.
    fresh: u32,
}

impl StaleRead {
    /// Returns a sentence of the form “c1 `verb` x = 1, but …” that explains why the read is stale.
    pub(super) fn describe(self, raft: &Raft, verb: &str) -> String {
        let name = KEYS.get(usize::from(self.key)).copied().unwrap_or("?");
        let (value, fresh, since) = (value_text(self.value), value_text(self.fresh), self.since);
        let client = self.client.index() + 1 - raft.n;
        format!(
            "c{client} {verb} {name} = {value}, but entries up to {since} were committed before the read began, and {name} was {fresh}"
        )
    }
}

impl Reads {
    /// Records a read that `client` has just begun, and checks one that it has just completed for staleness. `log` holds the committed entries.
    pub(super) fn observe(&mut self, raft: &Raft, client: NodeId, state: Option<&Client>, log: &Log<Entry>) {
        let committed = log.last_index();
        self.is_new = false;
        self.asked.resize(raft.clients, None);
        let asked = &mut self.asked[raft.client_position(client)];
        let Some(state) = state else {
            *asked = None;
            return;
        };
        let reads = |call: Call| matches!(call, Call::Get { .. });
        let waits_for = state.outstanding.filter(|pending| reads(pending.call)).map(|_| state.sequence);
        if asked.is_some_and(|(sequence, _)| waits_for == Some(sequence)) {
            // A read counts from when it was first asked for, not from when it is sent again.
            return;
        }
        let (Some((_, since)), Some(answered)) = (*asked, state.answered) else {
            *asked = waits_for.map(|sequence| (sequence, committed));
            return;
        };
        if let (Call::Get { key }, Answer::Value(value)) = (answered.call, answered.answer) {
            let values = values_since(raft, log, key, since);
            if !values.contains(&value) {
                let fresh = values.first().copied().unwrap_or(0);
                self.stale = Some(StaleRead { client, key, value, since, fresh });
                self.is_new = true;
            }
        }
        *asked = waits_for.map(|sequence| (sequence, committed));
    }

    pub(super) fn forget_news(&mut self) {
        self.is_new = false;
    }
}

/// Checks that a read reflects every write committed before it began. It may or may not reflect writes committed while it ran.
pub(super) fn fresh_reads(raft: &Raft, ghost: &Ghost, _: &Nodes<Raft>, actor: NodeId) -> Result<(), String> {
    let reads = ghost.reads();
    let stale = reads.stale.filter(|read| reads.is_new && read.client == actor);
    stale.map_or(Ok(()), |read| Err(read.describe(raft, "reads")))
}

/// The values a register had from an index on.
fn values_since(raft: &Raft, committed: &Log<Entry>, key: u8, since: Index) -> Vec<u32> {
    let mut machine = Machine::default();
    let value = |machine: &Machine| machine.values().nth(usize::from(key)).map_or(0, |(_, value)| value);
    let mut values = vec![];
    if since == 0 {
        values.push(0);
    }
    for (index, entry) in committed.iter_from(1) {
        if let Command::Client { client, sequence, call } = entry.command {
            machine.apply(raft.client_position(client), sequence, call);
        }
        if index >= since {
            values.push(value(&machine));
        }
    }
    values
}
