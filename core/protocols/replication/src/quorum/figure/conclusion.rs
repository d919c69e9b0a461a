//! Says what the comparison of two quorums shows.

use super::super::Quorum;
use super::super::state::{Held, TOMBSTONE};
use super::pair::{Harm, Pair};
use super::rounds::PastRound;
use super::values;
use playground_engine::id::NodeId;
use playground_engine::protocol::Past;
use playground_engine::toolkit::servers::ServerSet;

impl Pair<'_> {
    /// Returns the sentence under the figure. `r` and `w` are the quorum sizes that the figure shows.
    pub(super) fn conclusion(
        &self,
        quorum: &Quorum,
        past: &Past<'_, Quorum>,
        rounds: &[PastRound],
        [r, w]: [u8; 2],
    ) -> String {
        if let Some((first, second)) = self.write.zip(self.sibling) {
            return compare_writes(first, second, &quorum.newest(past));
        }
        let r = quorum.replies_awaited(r);
        match (self.write, self.read) {
            (Some(write), Some(read))
                if write.is_write() && read.is_of_read && !read.is_complete && !write.precedes(read) =>
            {
                concurrency(past, rounds, read, write)
            }
            (_, Some(read)) if self.is_read_in_focus => self.read_conclusion(quorum, past, rounds, read),
            (Some(write), _) => self.write_conclusion(quorum, past, rounds, write, r),
            _ if quorum.stand_ins().next().is_some() => {
                format!(
                    "A write waits for {w} of the replicas and stand-ins to acknowledge it, and a read for {r} to reply."
                )
            }
            _ => format!(
                "A write waits for {w} of the {} replicas to acknowledge it, and a read for {r} to reply.",
                quorum.n
            ),
        }
    }

    fn write_conclusion(
        &self,
        quorum: &Quorum,
        past: &Past<'_, Quorum>,
        rounds: &[PastRound],
        write: &PastRound,
        r: u8,
    ) -> String {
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
        let n = quorum.n;
        let holders = |held: &Held| {
            (0..n).filter(|index| quorum.store(past.nodes, NodeId::at(*index)).covers(held)).count()
        };
        // A read that meets this write is still stale if it misses a newer one.
        let is_newer_and_missable = |other: &&PastRound| {
            other.is_write()
                && other.is_complete
                && !write.held.covers(&other.held)
                && holders(&other.held) + usize::from(r) <= n
        };
        if let Some(newer) = rounds.iter().rfind(is_newer_and_missable) {
            let newer = write_name(newer.held.shown());
            return format!(
                "{client} has completed {name}, but {newer} is newer and also complete. A read from {r} of the {n} replicas can miss that write."
            );
        }
        let read = match holders(&write.held) {
            // A purged tombstone is no loss: a read then finds nothing, as it should.
            holders if holders < replicas && holders + usize::from(r) <= n && !write.held.is_deleted() => {
                format!("But replicas have lost it since, so a read from {r} of the {n} can miss it.")
            }
            _ if replicas + usize::from(r) > n => {
                format!("A read from {r} of the {n} replicas must overlap it.")
            }
            holders if holders + usize::from(r) <= n => {
                format!("A read from {r} of the {n} replicas can miss it.")
            }
            holders => format!(
                "It or a newer version is on {holders} of the {n} replicas, so every new read meets one of them."
            ),
        };
        format!("{client} has completed {name} on {kind}. {read}")
    }

    fn read_conclusion(
        &self,
        quorum: &Quorum,
        past: &Past<'_, Quorum>,
        rounds: &[PastRound],
        read: &PastRound,
    ) -> String {
        let (client, value) = (past.name(read.client), result(&read.held));
        if !read.is_complete && read.is_of_read && quorum.replies_awaited(read.needed) < read.needed {
            return format!("{client} is waiting for its first reply, and will not wait for a read quorum.");
        }
        if !read.is_complete {
            return format!(
                "{client} is waiting for a read quorum: it has {} of {} replies.",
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
        let outcome = match self.write_back {
            Some(round) if round.is_complete => format!("It has written {value} back, and returns it."),
            Some(round) => format!(
                "Before returning, it writes {value} back: {} of {} acknowledged.",
                round.replies.len(),
                round.needed
            ),
            None if read.has_returned => format!("It reads {value}."),
            None => format!("It found {value}."),
        };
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
                // After the example's step, the warning names the earlier reader only if the topology marks that reader.
                let is_later = past.example().is_some_and(|example| example.step < past.step);
                let is_named = !is_later || past.is_marked(other.client);
                let newer = result(&other.held);
                let other = if is_named { past.name(other.client) } else { "another client".into() };
                format!(
                    "Not linearizable: {client} returns {value} after {other} has already read {newer}, which is newer."
                )
            }
            (_, Some(write)) if !write.precedes(read) => concurrency(past, rounds, read, write),
            (_, Some(write)) if read.held.covers(&write.held) && shared.is_empty() => {
                format!("The quorums do not overlap, but {client} finds {value} outside this write quorum.")
            }
            (_, Some(write)) if read.held.covers(&write.held) => {
                let name = if write.is_of_read {
                    format!("the write-back of {}", past.name(write.client))
                } else {
                    write_name(write.held.shown())
                };
                format!("The quorums overlap in {names}, so {client} does not miss {name}. {outcome}")
            }
            _ => format!("{client} has {} of {} replies. {outcome}", read.replies.len(), read.needed),
        }
    }
}

/// Returns `the write of 20` or `the delete`.
fn write_name(value: u32) -> String {
    if value == TOMBSTONE { "the delete".into() } else { format!("the write of {value}") }
}

/// Describes stored values for use after a verb such as “reads”: `25`, `the initial value 0` or `the siblings 3 and 4`.
pub(super) fn result(held: &Held) -> String {
    match held.0.len() {
        _ if held.is_deleted() => "“deleted”".into(),
        0 => "the initial value 0".into(),
        1 => values(held, ""),
        _ => format!("the siblings {}", values(held, " and ")),
    }
}

/// Says which of two concurrent writes wins. `newest` has the newest versions that the replicas hold.
fn compare_writes(first: &PastRound, second: &PastRound, newest: &Held) -> String {
    if [first, second]
        .iter()
        .all(|write| newest.0.iter().all(|own| !write.held.0.contains(own)) && newest.covers(&write.held))
    {
        return format!(
            "The two writes are concurrent, and both have lower versions than {}.",
            result(newest)
        );
    }
    let [one, other] = [first, second].map(|write| result(&write.held));
    let winner = match (first.held.covers(&second.held), second.held.covers(&first.held)) {
        (false, false) => {
            return format!(
                "Neither writer had seen the other’s write, so {one} and {other} are siblings: neither replaces the other."
            );
        }
        (true, true) => return "The two writes are concurrent, and have the same version.".into(),
        (true, false) => one,
        (false, true) => other,
    };
    format!(
        "The two writes are concurrent. A replica that gets both keeps {winner}, which has the higher version."
    )
}

/// Says whether `read` may miss `write`, with which it overlaps.
fn concurrency(past: &Past<'_, Quorum>, rounds: &[PastRound], read: &PastRound, write: &PastRound) -> String {
    let has_seen = |other: &&PastRound| {
        other.is_of_read && other.has_returned && other.precedes(read) && other.held == write.held
    };
    let consequence = match rounds.iter().rfind(has_seen) {
        Some(other) => {
            format!("but {} has already read it, so missing it is not linearizable", past.name(other.client))
        }
        None if read.is_complete => "so it is allowed to see or to miss that write".into(),
        None => "so it may or may not see that write".into(),
    };
    format!(
        "The read of {} is concurrent with {}, {consequence}.",
        past.name(read.client),
        write_name(write.held.shown())
    )
}
