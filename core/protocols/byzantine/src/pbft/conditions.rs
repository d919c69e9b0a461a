//! What conditions can say about PBFT: the values that its nodes show, and its named situations.

use super::ghost::Ghost;
use super::state::{Node, ReplicaDisk};
use super::{Pbft, rules};
use playground_engine::protocol::{ActionSpec, Nodes, Reads, Situation, ValueSpec};

pub(super) const VALUES: &[ValueSpec] = &[
    // Replicas.
    ValueSpec::fact("view", "{number}|{number}, active|{number}, waits for its new-view"),
    ValueSpec::fact("primary", "{node}"),
    ValueSpec::fact("last executed", "{number}"),
    ValueSpec::fact("watermarks", "h = {number}, H = {number}").ordered(),
    ValueSpec::fact("other prepare", "{text}"),
    ValueSpec::fact("other commit", "{text}"),
    ValueSpec::fact("requests waiting", "{text}"),
    ValueSpec::fact("view-change timeout", "{time}"),
    ValueSpec::fact("waits for", "nothing|the new-view|request {number} of {node}|sequence number {number}"),
    ValueSpec::column("key", "x|y|z", "x|y|z"),
    ValueSpec::column("value", "x|y|z", "{number}|cat|dog|fish|bird|fox|owl|bee|ant"),
    // The size of a quorum.
    ValueSpec::fact("replicas", "{text}"),
    ValueSpec::fact("Byzantine replicas", "{text}").reads(Reads::History),
    ValueSpec::fact("a certificate needs", "{text}"),
    ValueSpec::fact("two certificates share", "{text}").reads(Reads::History),
    ValueSpec::fact("with f silent", "{text}"),
    // Checkpoints.
    ValueSpec::column("number", "{number}", "{number}"),
    ValueSpec::column("digest", "{number}", "{text}"),
    ValueSpec::column("signed by", "{number}", "{text}"),
    ValueSpec::column("state", "{number}", "stable|stable, state missing|collecting"),
    // Clients.
    ValueSpec::fact("outstanding", "{text}"),
    ValueSpec::fact("believes in", "view {number}, primary {node}").ordered(),
    ValueSpec::fact("last answer", "{text}"),
    ValueSpec::fact("waiting", "{number}"),
    ValueSpec::fact("timestamp", "{number}"),
    ValueSpec::column("replica", "{node}", "{node}"),
    ValueSpec::column("view", "{node}", "{number}"),
    ValueSpec::column("answer", "{node}", "{text}"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Implied { phrase: "proposes number {seq}", rules: &["pre-prepare"] },
    ActionSpec::Implied { phrase: "commits sequence number {seq}", rules: &["take-committed"] },
    ActionSpec::Implied { phrase: "accepts the result", rules: &["accept-first"] },
    ActionSpec::Route { from: "cn", to: "n", kinds: &["Request"] },
    ActionSpec::Route { from: "n", to: "c", kinds: &["Reply"] },
    ActionSpec::Route {
        from: "n",
        to: "n",
        kinds: &[
            "Pre-prepare",
            "Prepare",
            "Commit",
            "Checkpoint",
            "View-change",
            "New-view",
            "Status",
            "State",
        ],
    },
];

pub(super) const SITUATIONS: &[Situation<Pbft>] = &[
    Situation::<Pbft>::state(
        &[
            "there is a view change",
            "a view change begins",
            "a view change starts",
            "a view change is triggered",
            "a replica starts a view change",
            "a view change is in progress",
        ],
        "A running replica has left its view and waits for a later one to start.",
        |_, _, nodes| running(nodes).any(|disk| !disk.is_active()),
    ),
    Situation::rule(
        &[
            "a view change completes",
            "a view change succeeds",
            "a view change is completed",
            "a new view starts",
            "a new view begins",
            "the view changes",
        ],
        "The primary of a later view has a quorum of view-change messages, and starts that view.",
        |why| why.is(&rules::NEW_VIEW),
    ),
    Situation::condition(
        &[
            "the primary is replaced",
            "a new primary takes over",
            "another replica becomes the primary",
            "the leader is replaced",
        ],
        "Another replica than the last primary becomes the primary.",
        "the leader changes",
    ),
    Situation::rule(
        &[
            "a prepared request is carried into a new view",
            "a prepared request survives a view change",
            "a new primary re-proposes a request",
            "a request is re-proposed",
        ],
        "A new primary proposes a sequence number again with what a view-change message proves to be prepared there.",
        |why| why.is(&rules::CHOOSE),
    ),
    Situation::rule(
        &[
            "a gap is filled with a null request",
            "a new primary fills a gap with a null request",
            "a new primary fills a gap",
            "a gap is filled with a no-op",
            "a hole is filled with a null request",
            "a null request",
        ],
        "A new primary proposes a null request at a sequence number for which no view-change message has a certificate.",
        |why| why.is(&rules::CHOOSE_NULL),
    ),
    Situation::rule(
        &[
            "the primary equivocates",
            "an equivocating primary",
            "the leader equivocates",
            "the primary sends different orders",
            "the primary sends conflicting pre-prepares",
            "two requests get the same sequence number",
            "equivocation",
        ],
        "A Byzantine replica sends a pre-prepare with another sequence number than it tells the other half of the \
         replicas.",
        |why| why.is(&rules::LIE_ORDER),
    ),
    Situation::condition(
        &[
            "two correct replicas execute different requests",
            "two replicas execute different requests",
            "two honest replicas execute different requests",
            "two nodes execute different requests",
            "correct replicas disagree",
            "honest replicas disagree",
            "correct replicas execute different requests",
        ],
        "Two replicas that were not Byzantine have executed different requests at the same sequence number.",
        "agreement has failed",
    ),
    Situation::condition(
        &[
            "two correct replicas prepare different requests",
            "two replicas prepare different requests",
            "two honest replicas prepare different requests",
            "conflicting prepared certificates",
        ],
        "Two replicas that were not Byzantine have prepared different requests at the same sequence number in the same \
         view.",
        "one-certificate has failed",
    ),
    Situation::condition(
        &[
            "a client accepts a false result",
            "a client accepts a wrong result",
            "a client accepts a false reply",
            "a client accepts a wrong reply",
            "a client accepts a wrong answer",
        ],
        "A client has accepted a result that no correct replica computed.",
        "true-replies has failed",
    ),
    Situation::rule(
        &[
            "a forged message is rejected",
            "a forgery is rejected",
            "a forged signature is rejected",
            "an invalid signature is detected",
            "a replica rejects a forged message",
        ],
        "A node rejects a message because its signature is not that of the node that it names.",
        |why| why.is(&rules::REJECT_SIGNATURE),
    ),
    Situation::rule(
        &[
            "a client broadcasts its request",
            "a client times out",
            "a client retransmits its request",
            "a client retries",
            "a client sends its request to all replicas",
        ],
        "A client’s request timeout fires before it has accepted a result, and it sends its request to all replicas.",
        |why| why.is(&rules::RETRY),
    ),
    Situation::rule(
        &[
            "a checkpoint becomes stable",
            "a stable checkpoint",
            "a checkpoint is stable",
            "the log is garbage collected",
            "the watermarks advance",
        ],
        "A replica has a quorum of matching checkpoint messages, and discards its log up to that checkpoint.",
        |why| why.is(&rules::STABLE),
    ),
    Situation::state(
        &[
            "a replica falls behind",
            "a replica lags behind",
            "a replica is behind",
            "a lagging replica",
            "a node falls behind",
            "a server falls behind",
        ],
        "A running replica has executed up to a lower sequence number than another running replica, however briefly.",
        has_lagging_replica,
    ),
    Situation::rule(
        &[
            "there is a state transfer",
            "a replica catches up by state transfer",
            "a replica fetches a checkpoint",
            "a replica installs a checkpoint",
            "the state is transferred",
        ],
        "A replica installs another replica’s state at a stable checkpoint that it has not reached itself.",
        |why| why.is(&rules::FETCH_STATE),
    ),
    Situation::rule(
        &[
            "a replica prepares",
            "a replica prepares a request",
            "a request is prepared",
            "a prepared certificate",
        ],
        "A replica has a prepared certificate, and sends its commit.",
        |why| why.is(&rules::PREPARED) || why.is(&rules::PREPARED_UNMATCHED),
    ),
    Situation::rule(
        &[
            "a replica commits",
            "a replica commits a request",
            "a request commits",
            "a request is committed",
            "a commit certificate",
        ],
        "A replica has enough matching commits, or receives a certificate of them.",
        |why| why.is(&rules::COMMITTED) || why.is(&rules::TAKE_COMMITTED),
    ),
    Situation::rule(
        &["a replica stays silent", "a replica goes silent"],
        "A Byzantine replica withholds a message.",
        |why| why.is(&rules::LIE_SILENT),
    ),
    Situation::rule(
        &["a replica lies"],
        "A Byzantine replica sends a false order, vote, digest, result or proof.",
        |why| {
            why.is(&rules::LIE_ORDER)
                || why.is(&rules::VOTES_BOTH_WAYS)
                || why.is(&rules::LIE_DIGEST)
                || why.is(&rules::LIE_ANSWER)
                || why.is(&rules::LIE_FORGE)
                || why.is(&rules::LIE_PROOF)
        },
    ),
];

/// Returns the disks of the replicas that are not crashed.
fn running(nodes: &Nodes<Pbft>) -> impl Iterator<Item = &ReplicaDisk> {
    nodes.up().map(|(_, node)| node).filter_map(Node::replica).map(|replica| &replica.disk)
}

fn has_lagging_replica(_: &Pbft, _: &Ghost, nodes: &Nodes<Pbft>) -> bool {
    let mut executed = running(nodes).map(|disk| disk.executed);
    let Some(first) = executed.next() else { return false };
    executed.any(|other| other != first)
}
