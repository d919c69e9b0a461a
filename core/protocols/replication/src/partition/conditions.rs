//! What conditions can say about a partitioned store: the values that its nodes show, and its named situations.

use super::properties::{Ghost, disk_of};
use super::state::Server;
use super::writes::{Dot, Writes};
use super::{Part, Partition, Policy, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{ActionSpec, Nodes, Reads, Situation, ValueSpec};

const DISH: &str = "pizza|sushi|soup|salad|tacos|curry";

pub(super) const VALUES: &[ValueSpec] = &[
    // Servers, the witness and the storage.
    ValueSpec::fact("lunch", "nothing|pizza|sushi|soup|salad|tacos|curry|{text}, {text}"),
    ValueSpec::fact("epoch", "{number}.{node}"),
    ValueSpec::fact("hears", "{text}"),
    ValueSpec::fact("leader", "{node}|none"),
    ValueSpec::column("leader", DISH, "{node}"),
    ValueSpec::column("timestamp", DISH, "{time}"),
    ValueSpec::column("status", DISH, "kept|in conflict|lost|replaced"),
    // Each client shows the writes of all clients.
    ValueSpec::fact("wants", DISH),
    ValueSpec::fact("accepted", "{number}").reads(Reads::AllNodes),
    ValueSpec::fact("refused", "{number}").reads(Reads::AllNodes),
    ValueSpec::fact("lost", "{number}").reads(Reads::AllNodes),
    ValueSpec::fact("in conflict", "{number}").reads(Reads::AllNodes),
    ValueSpec::fact("no answer", "{number}").reads(Reads::AllNodes),
    ValueSpec::fact("aims to be", "available|consistent"),
    ValueSpec::column("write", DISH, DISH).reads(Reads::AllNodes),
    ValueSpec::column("by", DISH, "{node}").reads(Reads::AllNodes),
    ValueSpec::column("answer", DISH, "accepted|refused|no answer").reads(Reads::AllNodes),
    ValueSpec::column("outcome", DISH, "kept|in conflict|lost|replaced|nobody can say|never written")
        .reads(Reads::AllNodes),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Route { from: "cn", to: "n", kinds: &["put"] },
    ActionSpec::Route { from: "n", to: "cn", kinds: &["accepted", "refused"] },
    ActionSpec::Route { from: "nws", to: "nws", kinds: &["heartbeat", "claim", "store", "yes", "no"] },
];

pub(super) const SITUATIONS: &[Situation<Partition>] = &[
    Situation::state(
        &[
            "there are conflicting writes",
            "concurrent writes",
            "a write conflict",
            "two writes conflict",
            "both sides accept conflicting writes",
        ],
        "Two servers have each accepted a write without knowing of the other’s, or a server keeps several writes as siblings.",
        has_conflict,
    ),
    Situation::state(
        &[
            "the servers disagree",
            "the replicas disagree",
            "the replicas diverge",
            "the copies diverge",
            "the copies differ",
            "divergence",
        ],
        "Two servers, running or crashed, store different values for lunch.",
        servers_disagree,
    ),
    Situation::rule(
        &["a write is refused", "a write is rejected", "a request is refused", "a request is rejected"],
        "A client learns that its write was refused.",
        |why| why.is(&rules::HEARS_NO),
    ),
    Situation::rule(
        &["a write times out", "a client times out", "a request times out", "a client gets no reply in time"],
        "A client stops waiting for a reply, and cannot tell whether its write took effect.",
        |why| why.is(&rules::HEARS_NOTHING),
    ),
    Situation::state(
        &[
            "a server that hears only a minority accepts a write",
            "the minority side accepts a write",
            "the minority accepts a write",
            "the minority partition accepts a write",
        ],
        "A server accepts a write while, by their heartbeats, fewer than half of the servers are on its side.",
        minority_accepts,
    ),
    Situation::state(
        &[
            "no side has a majority",
            "no partition has a majority",
            "nobody has a majority",
            "no server hears a majority",
        ],
        "By their heartbeats, no running server has more than half of the servers on its side; a witness counts if it has a vote.",
        has_no_majority,
    ),
    Situation::rule(
        &[
            "a leader loses its quorum",
            "the leader loses quorum",
            "the leader loses its majority",
            "a leader steps down for lack of a quorum",
        ],
        "A leader steps down, because it reaches fewer voters than it needs.",
        |why| why.is(&rules::TOO_FEW),
    ),
    Situation::rule(
        &[
            "an old leader is fenced off",
            "fencing",
            "an old leader is fenced",
            "a stale leader is fenced off",
            "a fencing token is rejected",
        ],
        "A voter or the storage refuses a leader’s write, because it has seen a newer epoch.",
        |why| why.is(&rules::FENCES_OFF),
    ),
    Situation::rule(
        &["a write is accepted", "a write succeeds", "a request succeeds"],
        "A server accepts a write.",
        |why| {
            why.is(&rules::ACCEPTS)
                || why.is(&rules::ACCEPTS_ALONE)
                || why.is(&rules::ACCEPTS_LOCALLY)
                || why.is(&rules::ACCEPTS_STORED)
        },
    ),
    Situation::rule(
        &["a conflict is resolved", "last writer wins", "last write wins"],
        "A server drops one of two conflicting writes.",
        |why| why.is(&rules::DROPS),
    ),
];

/// Returns the running servers, without the witness or the storage.
fn running<'a>(
    protocol: &Partition,
    nodes: &'a Nodes<Partition>,
) -> impl Iterator<Item = &'a Server> + use<'a> {
    let servers = protocol.servers();
    nodes.up().filter_map(move |(id, part)| match part {
        Part::Server(server) if servers.has(id) => Some(&**server),
        _ => None,
    })
}

/// Returns the copy of each server that has one, running or not.
fn copies<'a>(
    protocol: &Partition,
    nodes: &'a Nodes<Partition>,
) -> impl Iterator<Item = (NodeId, &'a Writes)> + use<'a> {
    (0..protocol.servers).map(NodeId::at).filter_map(move |id| Some((id, &disk_of(nodes, id)?.writes)))
}

fn has_conflict(protocol: &Partition, ghost: &Ghost, nodes: &Nodes<Partition>) -> bool {
    // Only its author's copy identifies a write: the number of a write that was never accepted may be used again.
    let own_write = |(id, copy): (NodeId, &Writes)| -> Option<Dot> {
        copy.kept().map(|write| write.dot).find(|dot| dot.by == id && ghost.accepted.contains(dot))
    };
    copies(protocol, nodes).any(|(id, copy)| {
        copy.kept().count() > 1
            || own_write((id, copy)).is_some_and(|dot| {
                copies(protocol, nodes).any(|(other, theirs)| {
                    !theirs.knows(dot) && own_write((other, theirs)).is_some_and(|rival| !copy.knows(rival))
                })
            })
    })
}

fn servers_disagree(protocol: &Partition, _: &Ghost, nodes: &Nodes<Partition>) -> bool {
    let dishes = |id: NodeId| {
        let kept = disk_of(nodes, id).into_iter().flat_map(|disk| disk.writes.kept());
        kept.fold(0_u8, |set, write| set | (1 << write.dish as u8))
    };
    let first = dishes(NodeId(0));
    protocol.servers().iter().any(|id| dishes(id) != first)
}

fn minority_accepts(protocol: &Partition, _: &Ghost, nodes: &Nodes<Partition>) -> bool {
    running(protocol, nodes).any(|server| {
        !server.accepted.is_empty() && 2 * server.side.and(protocol.servers()).count() < protocol.servers
    })
}

fn has_no_majority(protocol: &Partition, _: &Ghost, nodes: &Nodes<Partition>) -> bool {
    let counted = if protocol.policy == Policy::Witness { protocol.voters() } else { protocol.servers() };
    running(protocol, nodes).all(|server| server.side.and(counted).count() < counted.majority())
}
