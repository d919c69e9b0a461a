//! What conditions can say about Multi-Paxos: the values that its nodes show, and its named situations.

use super::ghost::Ghost;
use super::state::Server;
use super::{MultiPaxos, rules, server_of};
use playground_engine::protocol::{ActionSpec, Nodes, Situation, ValueSpec};

/// The forms of a slot in a table. A command that waits for a slot has none.
const SLOT: &str = "{number}|–";

pub(super) const VALUES: &[ValueSpec] = &[
    // Servers.
    ValueSpec::fact("ballot", "{number}"),
    ValueSpec::fact("promised ballot", "{number}"),
    ValueSpec::fact("promised to", "{node}|nobody"),
    ValueSpec::fact("highest ballot used", "{number}"),
    ValueSpec::fact("leader", "{node}|unknown"),
    ValueSpec::fact("chosen", "{number}"),
    ValueSpec::fact("chosen beyond a gap", "{text}"),
    ValueSpec::fact("applied", "{number}"),
    ValueSpec::fact("applied over a gap", "{text}"),
    ValueSpec::column("key", "x|y|z", "x|y|z"),
    ValueSpec::column("value", "x|y|z", "{number}|cat|dog|fish|bird|fox|owl|bee|ant"),
    // Candidates and leaders.
    ValueSpec::fact("next slot", "{number}"),
    ValueSpec::fact("open slots", "{number} of {number}"),
    ValueSpec::column("slot", SLOT, SLOT),
    ValueSpec::column("ballot", "{number}", "{number}"),
    ValueSpec::column("command", SLOT, "{text}"),
    ValueSpec::column("accepted by", SLOT, "{text}"),
    ValueSpec::column("state", SLOT, "proposed|chosen|chosen, waits for a gap|to be proposed|waits"),
    // Clients. A leader shows `waiting`, too.
    ValueSpec::fact("outstanding", "{text}"),
    ValueSpec::fact("presumed leader", "{node}"),
    ValueSpec::fact("last answer", "{text}"),
    ValueSpec::fact("waiting", "{number}"),
    ValueSpec::fact("sequenceNum", "{number}"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Advances { phrase: "applies slot {}", rules: &["apply"], stage: "applied" },
    ActionSpec::Route {
        from: "n",
        to: "n",
        kinds: &["Prepare", "Promise", "Accept", "Accepted", "Refused", "heartbeat", "CatchUp", "Decision"],
    },
    ActionSpec::Route { from: "c", to: "n", kinds: &["ClientRequest"] },
    ActionSpec::Route { from: "n", to: "c", kinds: &["ClientReply", "not the leader"] },
];

pub(super) const SITUATIONS: &[Situation<MultiPaxos>] = &[
    Situation::state(
        &[
            "there is a gap in the log",
            "a hole in the log",
            "a log has a gap",
            "a log has a hole",
            "a server has a gap in its log",
            "a replica has a gap in its log",
            "a log gap",
            "a hole",
        ],
        "A running server has accepted a command in a slot, but none in an earlier slot that it does not know to be \
         chosen.",
        has_gap,
    ),
    Situation::rule(
        &[
            "a new leader fills a gap with a no-op",
            "a leader fills a gap with a no-op",
            "a new leader fills a hole with a no-op",
            "a gap is filled with a no-op",
            "a hole is filled with a no-op",
            "a leader fills a gap",
        ],
        "A new leader proposes a no-op in a slot for which the promises report no command, although they report one in a \
         later slot.",
        |why| why.is(&rules::PROPOSE_NO_OP),
    ),
    Situation::rule(
        &[
            "a new leader proposes an accepted command again",
            "a new leader re-proposes a command",
            "a new leader re-proposes a value",
            "a new leader adopts a command",
            "a new leader adopts a value",
            "a command is re-proposed",
        ],
        "A new leader proposes in a slot the command that phase 1 found accepted there.",
        |why| why.is(&rules::PROPOSE_ADOPTED),
    ),
    Situation::<MultiPaxos>::state(
        &[
            "slots are chosen out of order",
            "a slot is chosen out of order",
            "commands are chosen out of order",
            "a command is chosen out of order",
            "slots are decided out of order",
        ],
        "A command is chosen in a slot while none is chosen in an earlier slot, whether or not any server knows it.",
        |_, ghost, _| ghost.has_choice_after_gap(),
    ),
    Situation::<MultiPaxos>::state(
        &[
            "two commands are chosen for one slot",
            "two values are chosen for one slot",
            "two values are chosen for the same slot",
            "two commands are chosen for the same slot",
            "two values are chosen in one slot",
            "two commands are chosen in one slot",
            "two different values are chosen for one slot",
        ],
        "In one of the latest 256 slots, two different commands have each been accepted by a majority at one ballot.",
        |paxos, ghost, _| ghost.has_second_choice(paxos.majority()),
    ),
    Situation::state(
        &[
            "two servers accept different commands for one slot",
            "two servers accept different values for one slot",
            "two acceptors accept different values for one slot",
            "the logs conflict",
            "conflicting logs",
            "the logs diverge",
        ],
        "Two running servers hold different commands in a slot that at least one of them does not know to be chosen.",
        has_conflicting_logs,
    ),
    Situation::state(
        &[
            "an accepted command is overwritten",
            "an accepted value is overwritten",
            "an entry is overwritten",
            "a log entry is overwritten",
            "a slot is overwritten",
            "a command is overwritten",
        ],
        "In one of the latest 256 slots, a server holds another command than one that it accepted there before.",
        has_overwritten_command,
    ),
    Situation::<MultiPaxos>::state(
        &[
            "two servers compete to lead",
            "two servers compete for leadership",
            "two nodes compete for leadership",
            "competing proposers",
            "two proposers compete",
        ],
        "At least two running servers are each a candidate or a leader.",
        |paxos, _, nodes| running(paxos, nodes).filter(|s| s.ballot().is_some()).count() > 1,
    ),
    Situation::rule(
        &[
            "a leader is pre-empted",
            "a leader is preempted",
            "a leader is deposed",
            "a leader is outbid",
            "a preemption",
            "a pre-emption",
        ],
        "A leader learns of a higher ballot and steps down.",
        |why| why.is(&rules::LEADER_GIVES_WAY),
    ),
    Situation::condition(
        &[
            "the leader is replaced",
            "another server takes over",
            "another node takes over",
            "a leader failover",
        ],
        "Another server than the last leader becomes the leader.",
        "the leader changes",
    ),
    Situation::rule(
        &[
            "a proposal is rejected",
            "a proposal is refused",
            "an acceptor rejects a proposal",
            "a server rejects a proposal",
            "an accept request is rejected",
        ],
        "A server refuses a proposal in phase 2, because it has promised a higher ballot.",
        |why| why.is(&rules::REFUSE_ACCEPT),
    ),
    Situation::rule(
        &[
            "a command waits for the window",
            "the window holds back a command",
            "a command waits for a slot",
            "the pipeline stalls",
        ],
        "A leader has a command to propose, but as many slots are open as its window allows.",
        |why| why.is(&rules::WINDOW_FULL),
    ),
    Situation::rule(
        &[
            "a follower catches up",
            "a server catches up",
            "a replica catches up",
            "a node catches up",
            "a follower fetches missing commands",
        ],
        "A follower receives chosen commands that it has asked the leader for.",
        |why| why.is(&rules::TAKE_DECISIONS),
    ),
    Situation::rule(
        &["a command is chosen", "a slot is chosen", "a slot is decided", "a value is chosen"],
        "A leader sees that a majority has accepted its proposal for a slot.",
        |why| why.is(&rules::CHOSEN),
    ),
    Situation::rule(
        &["a chosen command waits for an earlier slot", "a gap blocks execution", "execution stalls"],
        "A server cannot apply a chosen slot, because it lacks an earlier one.",
        |why| why.is(&rules::WAITS_FOR_GAP),
    ),
    Situation::rule(
        &["a follower learns beyond a gap", "a follower learns a slot out of order"],
        "A follower learns that a slot is chosen, while it does not know the chosen command of an earlier slot.",
        |why| why.is(&rules::LEARN_BEYOND_GAP) || why.is(&rules::LEARN_SEVERAL_BEYOND_GAP),
    ),
];

/// Returns the servers that are not crashed.
fn running<'a>(
    paxos: &MultiPaxos,
    nodes: &'a Nodes<MultiPaxos>,
) -> impl Iterator<Item = &'a Server> + use<'a> {
    paxos.servers().filter_map(move |id| server_of(nodes, id))
}

/// Returns whether a running server's log has an empty slot after its chosen prefix. Such a slot is always followed by a command.
fn has_gap(paxos: &MultiPaxos, _: &Ghost, nodes: &Nodes<MultiPaxos>) -> bool {
    running(paxos, nodes).any(|s| s.disk.log.iter_from(s.chosen + 1).any(|(_, entry)| entry.is_none()))
}

fn has_conflicting_logs(paxos: &MultiPaxos, _: &Ghost, nodes: &Nodes<MultiPaxos>) -> bool {
    running(paxos, nodes).any(|one| {
        one.disk.votes_from(one.chosen + 1).filter(|vote| !one.knows_chosen(vote.slot)).any(|vote| {
            running(paxos, nodes)
                .filter_map(|other| other.disk.accepted(vote.slot))
                .any(|theirs| theirs.command != vote.command)
        })
    })
}

fn has_overwritten_command(paxos: &MultiPaxos, ghost: &Ghost, nodes: &Nodes<MultiPaxos>) -> bool {
    ghost.contested_votes().any(|(slot, command, by)| {
        by.iter().filter_map(|id| paxos.disk(nodes, id)?.accepted(slot)).any(|now| now.command != command)
    })
}
