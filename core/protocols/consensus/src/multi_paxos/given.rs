//! A given state: what each server has promised, and has accepted in each slot. No server knows of a chosen slot.

use super::MultiPaxos;
use super::message::{Command, Name};
use super::state::{Accepted, Ballot, Disk, ServerDisk};
use playground_engine::protocol::given::{Given, Row};
use playground_engine::protocol::{GivenError, RowSpec};

pub(super) const ROWS: RowSpec = RowSpec {
    prefix: "n",
    holds: "a server’s promised ballot, its accepted ballot and command or “-” for each slot, both, or “empty”",
    example: "promised 3, accepted (1, add) - (2, ret)",
};

pub(super) fn read(paxos: &MultiPaxos, rows: &[String]) -> Result<Given<MultiPaxos>, GivenError> {
    let mut disks = Row::read_all(rows, paxos.n, disk)?;
    disks.resize(paxos.n, ServerDisk::default());
    let mut votes = Vec::from_iter(disks.iter().flat_map(|disk| disk.votes_from(1)));
    votes.sort_by_key(|vote| (vote.slot, vote.ballot));
    for [one, other] in votes.array_windows() {
        if (one.slot, one.ballot) == (other.slot, other.ballot) && one.command != other.command {
            let why = format!(
                "a ballot has one command in each slot, but ballot {} has {} and {} in slot {}",
                one.ballot, one.command, other.command, one.slot
            );
            return Err(GivenError { row: None, why });
        }
    }
    // The rows do not say which ballots a server has used, so each begins above them all.
    let used = disks.iter().map(|disk| disk.promised).max().unwrap_or_default();
    let disks = disks.into_iter().map(|disk| Disk::Server(ServerDisk { used, ..disk }));
    Ok(Given { disks: paxos.servers().zip(disks).collect(), ..Given::default() })
}

fn disk(row: &mut Row<'_>) -> Result<ServerDisk, String> {
    let mut disk = ServerDisk::default();
    let has_promise = row.takes("promised");
    if has_promise {
        disk.promised = ballot(row)?;
        if !row.continues()? {
            return Ok(disk);
        }
    }
    if !row.takes("accepted") {
        return Err(row.wanted(if has_promise {
            "“accepted”"
        } else {
            "“promised” or “accepted”"
        }));
    }
    for slot in 1.. {
        if !row.takes("-") {
            let Accepted { ballot, command } = accepted(row)?;
            disk.accept(slot, ballot, command);
            disk.promised = disk.promised.max(ballot);
        }
        if row.is_at_end() {
            break;
        }
    }
    Ok(disk)
}

fn accepted(row: &mut Row<'_>) -> Result<Accepted, String> {
    row.expect("(")?;
    let ballot = ballot(row)?;
    row.expect(",")?;
    let command =
        if row.takes("no-op") { Command::NoOp } else { Command::Given(Name::new(row.name("a command")?)) };
    row.expect(")")?;
    Ok(Accepted { ballot, command })
}

fn ballot(row: &mut Row<'_>) -> Result<Ballot, String> {
    Ok(Ballot(row.number("a ballot")?.into()))
}
