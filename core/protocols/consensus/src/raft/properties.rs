//! Figure 3 of the paper, checked after every step, and what pre-vote and check-quorum promise.
//!
//! Each check looks only at what the step changed: if all held before, only that can be wrong now.

use super::ghost::{Ghost, LogChange, Standing};
use super::message::Entry;
use super::reads::fresh_reads;
use super::state::{Index, Role, Server};
use super::{Raft, server_of};
use playground_engine::id::NodeId;
use playground_engine::properties;
use playground_engine::protocol::{Assumption, Nodes, Observation};
use playground_engine::time::S;
use playground_engine::toolkit::client::anomalies::{durable_client_disks, durable_server_disks};
use playground_engine::toolkit::log::Log;

type Verdict = Result<(), String>;

properties! { Raft;
    "election-safety" = "At most one leader is elected in a term (Raft Figure 3, §5.2).", election_safety;
    "leader-append-only" = "A leader never overwrites or deletes entries in its log; it only appends (Raft Figure 3, §5.3).",
        leader_append_only;
    "log-matching" = "If two logs contain an entry with the same index and term, they are identical up to that index (Raft Figure \
         3, §5.3).", log_matching;
    "leader-completeness" = "An entry committed in a term is in the logs of the leaders of all later terms (Raft Figure 3, §5.4).",
        leader_completeness;
    "state-machine-safety" = "If a server has applied an entry at an index, no server ever applies a different entry there (Raft \
         Figure 3, §5.4.3).", state_machine_safety;
    "leader-not-deposed" = "With pre-vote and check-quorum, no server deposes a leader by beginning a new term if a majority, \
         the leader included, has heard that leader ever since the server first asked for pre-votes, unless the leader handed over \
         to it. A server hears a leader until its “leader heard” timer or its election timeout fires (Raft thesis §9.6, §4.2.3, \
         §3.10).", leader_not_deposed;
    "fresh-reads" = "A read sees everything that was committed before it began (Raft §8; thesis §6.4).", fresh_reads;
    "linearizable-history" = "The clients’ history is linearizable: each command appears to take effect once, on a single copy, between its first \
               request and its reply (Raft §8; Herlihy and Wing 1990). A register is no longer checked once crashed clients have left \
               more than 8 writes open on it, or it has more than 1,024 possible states.", linearizable;
    goal "logs-agree" = "Once faults have ended, one server leads, all members’ logs become equal, and every entry is committed \
         (Raft §5.6: elections need a broadcast time well below the election timeout).",
        within 20 * S, logs_agree;
}

/// No property depends on clocks or timers, and a leader only appends whatever its disk does.
pub(super) const ASSUMPTIONS: &[Assumption<Raft>] = &[
    Assumption {
        id: "pre-vote-and-check-quorum",
        text: "pre-vote and check-quorum are on",
        properties: &["leader-not-deposed"],
        violated: missing_extensions,
        ..Assumption::DEFAULT
    },
    durable_server_disks(&[
        "election-safety",
        "log-matching",
        "leader-completeness",
        "state-machine-safety",
        "leader-not-deposed",
        "fresh-reads",
        "linearizable-history",
    ]),
    durable_client_disks(&["fresh-reads", "linearizable-history"]),
];

/// Plain Raft is the default, so the missing extensions are reported only once a leader is deposed for want of them.
fn missing_extensions(step: &Observation<'_, Raft>) -> Option<String> {
    let missing = match (step.protocol.pre_vote, step.protocol.check_quorum) {
        (true, true) => return None,
        (true, false) => "check-quorum is off",
        (false, true) => "pre-vote is off",
        (false, false) => "both are off",
    };
    Some(format!("{missing}, and {}", disruption(step.ghost, step.nodes, step.actor?)?))
}

fn logs_agree(raft: &Raft, nodes: &Nodes<Raft>) -> bool {
    let servers = || (0..raft.n).map(|at| server_of(nodes, NodeId::at(at)));
    if servers().any(|server| server.is_none()) {
        return false;
    }
    let leads = |server: &&Server| matches!(server.role, Role::Leader { .. });
    let mut leaders = servers().flatten().filter(leads);
    let (Some(leader), None) = (leaders.next(), leaders.next()) else { return false };
    let log = &leader.disk.log;
    // Servers outside the configuration receive no entries, so their logs need not match.
    let members = leader.config.members();
    let is_settled = leader.config_index <= leader.commit_index && !leader.config.is_joint();
    let member = |at: &usize| members.has(NodeId::at(*at));
    is_settled
        && (0..raft.n).filter(member).filter_map(|at| server_of(nodes, NodeId::at(at))).all(|server| {
            server.disk.current_term == leader.disk.current_term
                && server.disk.log == *log
                && server.disk.last_term() == leader.disk.last_term()
                && server.commit_index == log.last_index()
        })
}

fn election_safety(_: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>, actor: NodeId) -> Verdict {
    if !ghost.news(actor).is_some_and(|news| news.elected) {
        return Ok(());
    }
    let Some(server) = server_of(nodes, actor) else { return Ok(()) };
    let term = server.disk.current_term;
    match ghost.leader_of(term) {
        Some(first) if first != actor => Err(format!("{first} and {actor} were both elected in term {term}")),
        _ => Ok(()),
    }
}

fn leader_append_only(_: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>, actor: NodeId) -> Verdict {
    let Some(news) = ghost.news(actor).filter(|news| news.log == LogChange::Rewritten) else { return Ok(()) };
    let Some(server) = server_of(nodes, actor) else { return Ok(()) };
    let leads = matches!(server.role, Role::Leader(_)) && server.disk.current_term == news.before.term;
    if news.before.standing == Standing::Leader && leads {
        let (was, last) = (news.before.last_index, server.disk.log.last_index());
        return Err(format!("{actor}, leader, rewrote its log: it ended at {was} and now ends at {last}"));
    }
    Ok(())
}

fn log_matching(raft: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>, actor: NodeId) -> Verdict {
    let Some(news) = ghost.news(actor).filter(|news| news.log != LogChange::Same) else { return Ok(()) };
    let Some(mine) = raft.disk(nodes, actor).map(|disk| &disk.log) else { return Ok(()) };
    for peer in raft.peers(actor) {
        let Some(theirs) = raft.disk(nodes, peer).map(|disk| &disk.log) else { continue };
        // The logs' common prefix cannot violate the property, and unchanged entries were checked in earlier steps.
        let from = match news.log {
            LogChange::Appended(first) => first,
            _ => mine.common_prefix(theirs) + 1,
        };
        if let Some(index) = mismatch(mine, theirs, from) {
            let term = mine.get(index).map(|entry| entry.term).unwrap_or_default();
            return Err(format!(
                "the logs of {actor} and {peer} both have an entry of term {term} at index {index}, but differ before it"
            ));
        }
    }
    Ok(())
}

/// The first index from `from` on where two logs have entries of the same term and yet are not the same up to there.
/// Only what both retain can be compared; the digests stand for what was before.
fn mismatch(mine: &Log<Entry>, theirs: &Log<Entry>, from: Index) -> Option<Index> {
    let from = from.max(mine.base().max(theirs.base()) + 1);
    (from..=mine.last_index().min(theirs.last_index())).find(|index| {
        let term = |log: &Log<Entry>| log.get(*index).map(|entry| entry.term);
        term(mine) == term(theirs) && mine.digest_at(*index) != theirs.digest_at(*index)
    })
}

fn leader_completeness(_: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>, actor: NodeId) -> Verdict {
    let Some(news) = ghost.news(actor).filter(|news| news.elected || news.committed) else { return Ok(()) };
    let lacking = |leader: NodeId| {
        let server = server_of(nodes, leader)?;
        let term = server.disk.current_term;
        let log = &server.disk.log;
        // Entries that were discarded are compared by their digest.
        let until = ghost.committed_before(term).max(log.base());
        if log.digest_at(until) == ghost.committed().digest_at(until) {
            return None;
        }
        let index = log.common_prefix(ghost.committed()) + 1;
        Some(format!(
            "{leader} leads term {term} without the entry at index {index}, committed in an earlier term"
        ))
    };
    if news.elected {
        return lacking(actor).map_or(Ok(()), Err);
    }
    // A late commit in an old term: did leaders of later terms have the entry?
    let leaders = ghost.seen().filter(|(id, seen)| *id != actor && seen.standing == Standing::Leader);
    let found = leaders.map(|(id, _)| id).find_map(lacking);
    found.map_or(Ok(()), Err)
}

fn state_machine_safety(raft: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>, actor: NodeId) -> Verdict {
    let Some(news) = ghost.news(actor).filter(|news| news.applied.0 <= news.applied.1) else { return Ok(()) };
    let Some(log) = raft.disk(nodes, actor).map(|disk| &disk.log) else { return Ok(()) };
    let (first, last) = news.applied;
    if log.digest_at(last) == ghost.committed().digest_at(last) {
        return Ok(());
    }
    if first <= log.base() && log.digest_at(log.base()) != ghost.committed().digest_at(log.base()) {
        let base = log.base();
        return Err(format!(
            "{actor} installs a snapshot up to {base} of entries that were not all applied before"
        ));
    }
    let differs = (first..=last).find(|index| match (log.get(*index), ghost.committed().get(*index)) {
        (Some(mine), Some(theirs)) => mine != theirs,
        _ => false,
    });
    differs.map_or(Ok(()), |index| {
        Err(format!("{actor} applies an entry at index {index} that is not the one applied there before"))
    })
}

fn linearizable(raft: &Raft, ghost: &Ghost, _: &Nodes<Raft>, actor: NodeId) -> Verdict {
    ghost.history().verdict(actor.index().checked_sub(raft.n))
}

pub(super) fn leader_not_deposed(raft: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>, actor: NodeId) -> Verdict {
    let is_claimed = raft.pre_vote && raft.check_quorum;
    is_claimed.then(|| disruption(ghost, nodes, actor)).flatten().map_or(Ok(()), Err)
}

/// Describes how `actor` has just stepped down for a term that began while a majority heard it, if it has.
fn disruption(ghost: &Ghost, nodes: &Nodes<Raft>, actor: NodeId) -> Option<String> {
    let news = ghost.news(actor).filter(|news| news.before.standing == Standing::Leader)?;
    let (was, is) = (news.before.term, server_of(nodes, actor)?.disk.current_term);
    (is > was && ghost.disrupted_by(is) == Some(was)).then(|| {
        format!("{actor}, leader of term {was}, steps down for term {is}, begun while a majority heard it")
    })
}
