//! What conditions can say about quorum storage: the values that its nodes show, and its named situations.

use super::ghost::Ghost;
use super::state::{Client, Round};
use super::{Part, Quorum, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{ActionSpec, Nodes, Reads, Situation, ValueSpec};
use playground_engine::toolkit::registers::Call;

/// The pattern for the value of one version of x.
const VALUE: &str = "{number}|deleted";
/// The pattern for a copy of x, which may have siblings.
const COPY: &str = "{number}|deleted|{text} and {text}";
/// The pattern for the fact that says whether an operation can complete.
const AVAILABILITY: &str = "works: {text}|works, with stand-ins: {text}|must wait: {text}";

pub(super) const VALUES: &[ValueSpec] = &[
    ValueSpec::fact("x", COPY),
    ValueSpec::fact("x", "{text} · R {number}, W {number}"),
    ValueSpec::column("x", VALUE, VALUE),
    ValueSpec::column("version", VALUE, "{text}"),
    ValueSpec::fact("holds a hint for", "{text}"),
    ValueSpec::fact("a read", AVAILABILITY).reads(Reads::AllNodes),
    ValueSpec::fact("a write", AVAILABILITY).reads(Reads::AllNodes),
    // This fact depends on the W of stored versions, which is not hashed.
    ValueSpec::fact(
        "quorums overlap",
        "yes: {text}|no: {text}|not if a stand-in is counted, although {text}",
    )
    .reads(Reads::History),
    ValueSpec::fact("read", COPY),
    ValueSpec::fact("wrote", VALUE),
    ValueSpec::fact("replicas that answered", "{number}"),
    ValueSpec::fact("operation", "{number}"),
    ValueSpec::fact("rounds", "{number}"),
    ValueSpec::fact("version vector", "{text}"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Implied {
        phrase: "reads {value}",
        rules: &["takes-newer", "takes-only", "trusts-first", "says-at-once"],
    },
    ActionSpec::Implied { phrase: "returns {value} without writing it back", rules: &["says-at-once"] },
    ActionSpec::Implied { phrase: "reads 0", rules: &["reads-deleted"] },
    ActionSpec::Implied { phrase: "stores {value}", rules: &["takes-any"] },
    ActionSpec::Route { from: "c", to: "ns", kinds: &["read", "write", "repair"] },
    ActionSpec::Route { from: "ns", to: "c", kinds: &["value", "written"] },
    ActionSpec::Route { from: "s", to: "n", kinds: &["hint"] },
    ActionSpec::Route { from: "n", to: "s", kinds: &["taken"] },
];

pub(super) const SITUATIONS: &[Situation<Quorum>] = &[
    Situation::<Quorum>::state(
        &[
            "a read returns the new value and a later read the old one",
            "a new-old inversion",
            "a new/old inversion",
            "a read inversion",
            "a read goes back in time",
            "a later read returns an older value",
        ],
        "A read returns a lower version than a read that had ended before it began, and no order of the operations on a single copy explains it.",
        |_, ghost, _| ghost.answers.is_inversion,
    ),
    Situation::state(
        &[
            "the replicas disagree",
            "the replicas diverge",
            "the replicas differ",
            "the replicas are inconsistent",
            "two replicas have different values",
            "divergence",
        ],
        "Two of the N replicas, running or crashed, would answer a read with different values.",
        replicas_disagree,
    ),
    Situation::rule(
        &[
            "there is a read repair",
            "a reader repairs a replica",
            "a read repairs a replica",
            "read repair is triggered",
        ],
        "A reader sends the newest version to a replica that replied without it.",
        |why| why.is(&rules::REPAIRS) || why.is(&rules::REPAIRS_DELETE),
    ),
    Situation::state(
        &[
            "there are siblings",
            "a sibling",
            "conflicting versions",
            "concurrent versions",
            "a version conflict",
        ],
        "A replica stores several values with concurrent version vectors, or a client’s last operation has read such values.",
        has_siblings,
    ),
    Situation::state(
        &[
            "a write completes on a sloppy quorum",
            "a sloppy write",
            "a sloppy write quorum",
            "a write counts a stand-in",
            "a sloppy quorum",
        ],
        "A client’s last completed operation is a write or a delete whose quorum included a stand-in.",
        has_sloppy_write,
    ),
    Situation::rule(
        &["a hint is handed off", "hinted handoff", "a hint is handed over", "a handoff completes"],
        "A stand-in learns that the replicas have everything that it kept for them, and discards its copy.",
        |why| why.is(&rules::IS_FREE),
    ),
    Situation::rule(
        &[
            "a tombstone is purged",
            "a tombstone expires",
            "a tombstone is garbage-collected",
            "a replica purges a tombstone",
        ],
        "A replica removes its tombstones at the end of their grace period.",
        |why| why.is(&rules::PURGES),
    ),
    Situation::state(
        &[
            "too few replicas are up for a quorum",
            "too few replicas are up",
            "too many replicas are down",
            "not enough replicas are alive",
        ],
        "Fewer of the N replicas are up than the R or the W of a running client, whatever links are cut or stand-ins are up.",
        lacks_replicas,
    ),
    Situation::rule(
        &["a write completes", "a write succeeds", "a write is acknowledged"],
        "A client has W acknowledgements of its write.",
        |why| why.is(&rules::WRITTEN) || why.is(&rules::WRITTEN_ELSEWHERE),
    ),
    Situation::rule(
        &[
            "a client times out",
            "an operation times out",
            "a request times out",
            "a client cannot reach a quorum",
        ],
        "A client has too few replies in time, and asks again or asks stand-ins.",
        |why| why.is(&rules::ASKS_AGAIN) || why.is(&rules::ASKS_STAND_INS),
    ),
    Situation::rule(
        &["a read returns siblings", "a read returns conflicting versions"],
        "A client reads several values that were written concurrently.",
        |why| why.is(&rules::SIBLINGS),
    ),
];

fn clients(nodes: &Nodes<Quorum>) -> impl Iterator<Item = &Client> {
    nodes.up().filter_map(|(_, part)| if let Part::Client(client) = part { Some(&**client) } else { None })
}

/// Returns the last completed operation of each running client.
fn completed(nodes: &Nodes<Quorum>) -> impl Iterator<Item = &Round> {
    clients(nodes).filter_map(|client| client.done.as_ref())
}

fn replicas_disagree(quorum: &Quorum, _: &Ghost, nodes: &Nodes<Quorum>) -> bool {
    let first = quorum.store(nodes, NodeId(0));
    quorum.homes(nodes).any(|other| other != first && other.values() != first.values())
}

fn has_siblings(quorum: &Quorum, _: &Ghost, nodes: &Nodes<Quorum>) -> bool {
    quorum.homes(nodes).any(|held| held.0.len() > 1) || completed(nodes).any(|done| done.held.0.len() > 1)
}

fn has_sloppy_write(quorum: &Quorum, _: &Ghost, nodes: &Nodes<Quorum>) -> bool {
    completed(nodes).any(|done| {
        matches!(done.wish.1, Call::Put { .. }) && done.answers.iter().any(|(from, _)| !quorum.is_home(*from))
    })
}

fn lacks_replicas(quorum: &Quorum, _: &Ghost, nodes: &Nodes<Quorum>) -> bool {
    let up = nodes.up().filter(|(id, _)| quorum.is_home(*id)).count();
    clients(nodes).any(|client| up < usize::from(client.r.max(client.w)))
}
