//! Chooses the write and the read that the figure compares, and says what the comparison shows.

use super::super::state::{Held, TOMBSTONE};
use super::super::{Quorum, Versions};
use super::rounds::{PastRound, clients};
use super::values;
use playground_engine::protocol::Past;
use playground_engine::toolkit::servers::ServerSet;

/// What is wrong with the round in focus.
#[derive(Clone, Copy)]
pub(super) enum Harm<'a> {
    /// The read missed the write of this value, which was complete before the read began.
    Missed(u32),
    /// The read returned an earlier write than the last, because that has the higher version.
    Misordered,
    /// The read returned an older version than this earlier read.
    WentBack(&'a PastRound),
    /// The write lost to this earlier one, which has the higher version.
    Lost(&'a PastRound),
}

/// A store round and a query round. The one that was active last is in focus.
#[derive(Default)]
pub(super) struct Pair<'a> {
    pub(super) write: Option<&'a PastRound>,
    pub(super) read: Option<&'a PastRound>,
    pub(super) harm: Option<Harm<'a>>,
    is_read_in_focus: bool,
}

/// Returns the round that was active last. Of two in one step, that is the one whose operation returned, or else the later.
fn latest<'a>(rounds: impl Iterator<Item = &'a PastRound>) -> Option<&'a PastRound> {
    rounds.max_by_key(|round| (round.active, round.has_returned))
}

/// Returns `the write of 20` or `the delete`.
fn write_name(value: u32) -> String {
    if value == TOMBSTONE { "the delete".into() } else { format!("the write of {value}") }
}

/// Returns what a read returns, as the object of a sentence.
fn result(held: &Held) -> String {
    match held.0.len() {
        _ if held.is_deleted() => "“deleted”".into(),
        0 | 1 => values(held, ""),
        _ => format!("the siblings {}", values(held, " and ")),
    }
}

impl<'a> Pair<'a> {
    pub(super) fn choose(quorum: &Quorum, past: &Past<'_, Quorum>, rounds: &'a [PastRound]) -> Self {
        let clients = clients(past);
        // A read with an R that its client no longer uses would contradict the formula.
        let is_current =
            |read: &PastRound| clients.iter().all(|(id, own)| *id != read.client || own.r == read.needed);
        let last = latest(rounds.iter());
        if let Some(read) = last.filter(|round| !round.stores && is_current(round)) {
            return Self::for_read(quorum, past, rounds, read);
        }
        let Some(write) = latest(rounds.iter().filter(|round| round.stores)) else { return Self::default() };
        let queries = || rounds.iter().filter(|round| !round.stores && is_current(round));
        let own = queries().find(|query| query.operation == write.operation);
        let concurrent =
            || latest(queries().filter(|query| !query.precedes(write) && !write.precedes(query)));
        let pair = own.or_else(concurrent).map(|read| Self::for_read(quorum, past, rounds, read));
        // Until its write-back is acknowledged by someone, an ABD read is compared with the write that it had to find.
        let is_new_write_back = write.is_of_read && write.replies.is_empty();
        let read = match pair {
            Some(pair) if own.is_some() && (pair.harm.is_some() || is_new_write_back) => return pair,
            Some(pair) if pair.harm.is_none() => pair.read,
            _ => None,
        };
        let wins = |earlier: &&PastRound| {
            earlier.is_write()
                && earlier.precedes(own.unwrap_or(write))
                && earlier.held.shown() != write.held.shown()
                && earlier.held.covers(&write.held)
                && quorum.stores(past.nodes).any(|store| *store == earlier.held)
        };
        let winner = rounds.iter().rfind(wins).filter(|_| write.is_write() && write.is_complete);
        Self { write: Some(write), read, harm: winner.map(Harm::Lost), is_read_in_focus: false }
    }

    /// Pairs a query with the write that it missed, else a concurrent write that it saw, else the last write before it.
    fn for_read(
        quorum: &Quorum,
        past: &Past<'_, Quorum>,
        rounds: &'a [PastRound],
        read: &'a PastRound,
    ) -> Self {
        let pair = |write, harm| Self { write, read: Some(read), harm, is_read_in_focus: true };
        let stores = || rounds.iter().filter(|round| round.stores && round.operation != read.operation);
        let earlier_writes = || stores().filter(|round| round.is_write() && round.precedes(read));
        let has_returned =
            read.is_of_read && rounds.iter().any(|own| own.operation == read.operation && own.has_returned);
        let lacks =
            |value: u32| !read.held.values().contains(&if value == TOMBSTONE { 0 } else { u64::from(value) });
        if has_returned {
            // These two cases follow the detector of stale reads.
            let last = latest(earlier_writes());
            let has_last =
                quorum.versions != Versions::Vectors && last.is_some_and(|last| last.held == read.held);
            if let Some(value) =
                past.ghost.missed_by(read.operation).filter(|value| !has_last && lacks(*value))
            {
                let missed = earlier_writes()
                    .filter(|write| write.held.shown() == value && !read.held.covers(&write.held));
                return pair(latest(missed), Some(Harm::Missed(value)));
            }
            let is_overruled = |last: &&PastRound| {
                lacks(last.held.shown())
                    && read.held.covers(&last.held)
                    && earlier_writes().any(|write| write.precedes(last) && write.held == read.held)
            };
            if let Some(last) = last.filter(is_overruled) {
                return pair(Some(last), Some(Harm::Misordered));
            }
            let saw_more = |other: &&PastRound| {
                other.is_of_read
                    && other.has_returned
                    && other.precedes(read)
                    && other.held.covers(&read.held)
                    && !read.held.covers(&other.held)
                    && lacks(other.held.shown())
            };
            if let Some(other) = rounds.iter().rfind(saw_more).filter(|_| quorum.versions == Versions::Abd) {
                return pair(
                    latest(stores().filter(|write| write.held == other.held)),
                    Some(Harm::WentBack(other)),
                );
            }
        }
        let before = latest(stores().filter(|write| write.precedes(read)));
        let is_seen = |write: &&PastRound| {
            !write.precedes(read)
                && write.held == read.held
                && before.is_none_or(|before| !before.held.covers(&write.held))
        };
        pair(latest(stores().filter(is_seen)).or(before).or_else(|| latest(stores())), None)
    }

    /// Returns the sentence under the figure. `r` and `w` are the numbers in force.
    pub(super) fn conclusion(&self, quorum: &Quorum, past: &Past<'_, Quorum>, [r, w]: [u8; 2]) -> String {
        match (self.write, self.read) {
            (_, Some(read)) if self.is_read_in_focus => self.read_conclusion(past, read),
            (Some(write), _) => self.write_conclusion(quorum, past, write, r),
            _ => format!(
                "A write waits for {w} of the {} replicas to acknowledge it, and a read for {r} to reply.",
                quorum.n
            ),
        }
    }

    fn write_conclusion(&self, quorum: &Quorum, past: &Past<'_, Quorum>, write: &PastRound, r: u8) -> String {
        let (client, name) = (past.name(write.client), write_name(write.held.shown()));
        let (count, needed) = (write.replies.len(), write.needed);
        if let Some(Harm::Lost(winner)) = self.harm {
            let winner = write_name(winner.held.shown());
            return format!(
                "Lost write: {name} is acknowledged, but {winner} came earlier and has the higher version."
            );
        }
        let value = result(&write.held);
        match (write.is_of_read, write.is_complete) {
            (true, false) => {
                return format!(
                    "{client} found {value}, and writes it back to a write quorum before returning it."
                );
            }
            (true, true) => {
                return format!(
                    "{client} returns {value} now that a write quorum has acknowledged the write-back."
                );
            }
            (false, false) => {
                return format!(
                    "{client} is waiting for a write quorum: {count} of {needed} acknowledged so far."
                );
            }
            (false, true) => {}
        }
        let replicas = write.replies.iter().filter(|(from, _)| quorum.is_home(*from)).count();
        let kind =
            if replicas < count { "a sloppy quorum, which includes a stand-in" } else { "a write quorum" };
        let reach = if replicas + usize::from(r) > quorum.n { "must overlap it" } else { "can miss it" };
        let read = format!("A read from {r} of the {} replicas {reach}.", quorum.n);
        format!("{client} has completed {name} on {kind}. {read}")
    }

    fn read_conclusion(&self, past: &Past<'_, Quorum>, read: &PastRound) -> String {
        let (client, value) = (past.name(read.client), result(&read.held));
        if !read.is_complete {
            return format!(
                "{client} is waiting for a read quorum: {} of {} replied so far.",
                read.replies.len(),
                read.needed
            );
        }
        let shared = read
            .replies
            .iter()
            .map(|(from, _)| *from)
            .filter(|from| self.write.is_some_and(|write| write.has(*from)));
        let shared = shared.fold(ServerSet::default(), ServerSet::with);
        let names = past.nodes.say(shared);
        match (self.harm, self.write) {
            (Some(Harm::Missed(missed)), write) => {
                let cause = match write {
                    None => String::new(),
                    Some(_) if !shared.is_empty() => {
                        format!(" {names} acknowledged it, but no longer had it.")
                    }
                    Some(_) if read.replies.len() < usize::from(read.needed) => {
                        " It did not wait for a read quorum.".into()
                    }
                    Some(_) => " The quorums do not overlap.".into(),
                };
                format!("Stale read: {client} returns {value} after {} completed.{cause}", write_name(missed))
            }
            (Some(Harm::Misordered), Some(write)) => {
                let name = write_name(write.held.shown());
                format!(
                    "Stale read: {client} returns {value}, because {name} came later but has a lower version."
                )
            }
            (Some(Harm::WentBack(other)), _) => {
                let (other, newer) = (past.name(other.client), result(&other.held));
                format!(
                    "Not linearizable: {client} returns {value} after {other} has already read {newer}, which is newer."
                )
            }
            (_, Some(write)) if !write.precedes(read) => {
                let name = write_name(write.held.shown());
                format!(
                    "{client} reads {value}. The read is concurrent with {name}, so it may or may not see that write."
                )
            }
            (_, Some(write)) if read.held.covers(&write.held) && shared.is_empty() => {
                format!(
                    "The quorums do not overlap. {client} reads {value} only because it had spread beyond this write quorum."
                )
            }
            (_, Some(write)) if read.held.covers(&write.held) => {
                format!(
                    "The quorums overlap in {names}, so {client} does not miss {}. It reads {value}.",
                    write_name(write.held.shown())
                )
            }
            _ => format!("{client} has a read quorum, and reads {value}."),
        }
    }
}
