//! The properties of Multi-Paxos, checked after every step against the ghost state.
//!
//! Each check looks only at what the step changed: if all held before, only that can be wrong now.

use super::ghost::Ghost;
use super::state::{Role, Server, Slot};
use super::{MultiPaxos, server_of};
use playground_engine::prelude::*;
use playground_engine::toolkit::client::anomalies::{durable_client_disks, durable_server_disks};

properties! { MultiPaxos;
    "agreement" = "Agreement: at most one command is chosen in each slot, that is, accepted by a majority at one ballot (Lamport 2001 \
         §2.1, §3). Beyond the latest 256 slots, only what servers still hold is checked.",
        |_, ghost, _, actor| ghost.news(actor)?.split, "with {me}'s acceptance a second value is chosen in slot {slot}" (slot);
    "chosen-stays" = "If a command is chosen in a slot, every command accepted there at a higher ballot is that command (Lamport \
         2001 §2.2, P2a).",
        |_, ghost, _, actor| ghost.news(actor)?.strayed.map(|(slot, ballot, first)| (slot, first, ballot)),
        "a value is chosen in slot {slot} at ballot {first}, and another is accepted there at ballot {higher}" (slot, first, higher);
    "learned-is-chosen" = "A server learns a command in a slot only if it is the value that was chosen first there (Lamport 2001 §2.1).",
        learned_is_chosen;
    "applied-in-order" = "Each server applies the chosen commands in slot order: of any two servers, one has applied a prefix of what the \
         other has (Lamport 2001 §3).", applied_in_order;
    "linearizable-history" = "Linearizability: clients get the replies that a single server would give, with each command taking effect once, \
         between its first request and its reply (Lamport 2001 §3; Herlihy and Wing 1990). A register is no longer checked \
         once crashed clients have left more than 8 writes open on it, or it has more than 1,024 possible states.", linearizable;
    goal "servers-agree" = "Once faults have ended, one server leads, no slot is open, and all servers have applied the same \
         commands (Lamport 2001 §2.4: a single distinguished proposer makes progress).",
        within 20 * S, servers_agree;
}

/// No property depends on clocks, on timers, or on there being one leader.
pub(super) const ASSUMPTIONS: &[Assumption<MultiPaxos>] = &[
    durable_server_disks(&[
        "agreement",
        "chosen-stays",
        "learned-is-chosen",
        "applied-in-order",
        "linearizable-history",
    ]),
    durable_client_disks(&["linearizable-history"]),
];

fn servers_agree(paxos: &MultiPaxos, nodes: &Nodes<MultiPaxos>) -> bool {
    let servers = || (0..paxos.n).map(|at| server_of(nodes, NodeId::at(at)));
    if servers().any(|server| server.is_none()) {
        return false;
    }
    let leads = |server: &&Server| matches!(server.role, Role::Leader(_));
    let mut leaders = servers().flatten().filter(leads);
    let (Some(leader), None) = (leaders.next(), leaders.next()) else { return false };
    let is_done = |role: &Role| match role {
        Role::Leader(leader) => leader.open.is_empty() && leader.waiting.is_empty(),
        Role::Follower => true,
        Role::Candidate(_) => false,
    };
    servers().flatten().all(|server| {
        server.disk.promised == leader.disk.promised
            && is_done(&server.role)
            && server.chosen == leader.chosen
            && server.applied == leader.applied
    })
}

fn learned_is_chosen(paxos: &MultiPaxos, ghost: &Ghost, nodes: &Nodes<MultiPaxos>, actor: NodeId) -> Verdict {
    let Some(news) = ghost.news(actor) else { return Ok(()) };
    let Some(disk) = paxos.disk(nodes, actor) else { return Ok(()) };
    let (first, last) = news.learned;
    let command = |slot| disk.accepted(slot).map(|accepted| accepted.command);
    let is_wrong = |slot: &u64| ghost.first_chosen(*slot).is_none_or(|chosen| command(*slot) != Some(chosen));
    let beyond_gap = server_of(nodes, actor).into_iter().flat_map(|server| &server.beyond_gap);
    (first..=last).chain(beyond_gap.copied()).find(is_wrong).map_or(Ok(()), |slot| {
        let taken = command(slot).map_or_else(|| "nothing".into(), |command| command.to_string());
        Err(match ghost.first_chosen(slot) {
            Some(chosen) => {
                format!(
                    "{actor} has learned “{taken}” in slot {slot}, but the value that was chosen first is “{chosen}”"
                )
            }
            None => format!("{actor} has learned “{taken}” in slot {slot}, but nothing is chosen there"),
        })
    })
}

fn linearizable(paxos: &MultiPaxos, ghost: &Ghost, _: &Nodes<MultiPaxos>, actor: NodeId) -> Verdict {
    ghost.history().verdict(actor.index().checked_sub(paxos.n))
}

fn applied_in_order(_: &MultiPaxos, ghost: &Ghost, nodes: &Nodes<MultiPaxos>, actor: NodeId) -> Verdict {
    if !ghost.news(actor).is_some_and(|news| news.applied) {
        return Ok(());
    }
    let Some(server) = server_of(nodes, actor) else { return Ok(()) };
    let (applied, chosen) = (&server.applied, ghost.chosen());
    if chosen.digest_at(applied.last_index()) == Some(applied.digest()) {
        return Ok(());
    }
    let words = |slot: Slot| {
        let accepted = server.disk.accepted(slot);
        accepted.map_or_else(|| "nothing".into(), |accepted| accepted.command.to_string())
    };
    if let Some(slot) = server.early.first() {
        let at = server.last_applied + 1;
        return Err(format!("{actor} applies “{}” of slot {slot} before slot {at}", words(*slot)));
    }
    let command = |slot: Slot| server.disk.accepted(slot).map(|accepted| accepted.command);
    let differs = |slot: &Slot| chosen.get(*slot).map(|(_, command)| *command) != command(*slot);
    Err(match (1..=server.last_applied).find(differs) {
        Some(slot) => {
            format!(
                "{actor} applies “{}” in slot {slot}, which is not the value that was chosen first",
                words(slot)
            )
        }
        None => format!("{actor} has not applied its slots in order"),
    })
}
