//! What conditions can say about Raft: the values that its nodes show, and its named situations.

use super::ghost::Ghost;
use super::state::{Role, Server, ServerDisk, ServerSet};
use super::{Raft, rules, server_of};
use playground_engine::id::NodeId;
use playground_engine::protocol::{ActionSpec, Nodes, Reads, Situation, ValueSpec};

pub(super) const VALUES: &[ValueSpec] = &[
    // Servers.
    ValueSpec::fact("term", "{number}"),
    ValueSpec::fact("currentTerm", "{number}"),
    ValueSpec::fact("votedFor", "{node}|nobody"),
    ValueSpec::fact("leader", "{node}|unknown"),
    ValueSpec::fact("commitIndex", "{number}"),
    ValueSpec::fact("lastApplied", "{number}"),
    ValueSpec::fact("hears a leader", "yes|no"),
    ValueSpec::fact("reads waiting", "{text}"),
    ValueSpec::column("key", "x|y|z", "x|y|z"),
    ValueSpec::column("value", "x|y|z", "{number}|cat|dog|fish|bird|fox|owl|bee|ant"),
    // Leaders.
    ValueSpec::fact("handing over to", "{node}"),
    ValueSpec::fact("catching up", "{node}, round {number} to entry {number}"),
    ValueSpec::fact("lease until, own clock", "{time}").reads(Reads::History),
    ValueSpec::fact("round", "{number}"),
    ValueSpec::column("follower", "{node}", "{node}"),
    ValueSpec::column("nextIndex", "{node}", "{number}"),
    ValueSpec::column("matchIndex", "{node}", "{number}"),
    ValueSpec::column("round", "{node}", "{number}"),
    ValueSpec::column("heard", "{node}", "yes|no"),
    // Configurations. A snapshot shows its members under the first label, too.
    ValueSpec::fact("configuration", "committed|not known to be committed|{text}"),
    ValueSpec::fact("voters", "{text}"),
    ValueSpec::fact("learners", "{text}"),
    ValueSpec::fact("C_old", "{text}"),
    ValueSpec::fact("C_new", "{text}"),
    ValueSpec::fact("from", "entry {number}|the beginning").ordered(),
    // Snapshots.
    ValueSpec::fact("lastIncludedIndex", "{number}"),
    ValueSpec::fact("lastIncludedTerm", "{number}"),
    ValueSpec::fact("stale entry", "index {number}, term {number}"),
    ValueSpec::fact("state", "{text}"),
    ValueSpec::fact("snapshot coming in", "{number} of {number} pieces, up to {number}"),
    // Clients.
    ValueSpec::fact("outstanding", "{text}"),
    ValueSpec::fact("presumed leader", "{node}"),
    ValueSpec::fact("last answer", "{text}"),
    ValueSpec::fact("waiting", "{number}"),
    ValueSpec::fact("sequenceNum", "{number}"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Implied {
        phrase: "votes for {me}",
        rules: &["stand", "stand-unasked", "pre-elected", "pre-elected-joint", "timeout-now"],
    },
    ActionSpec::Implied {
        phrase: "hears from its leader",
        rules: &["accept", "refuse-short", "refuse-conflict"],
    },
    ActionSpec::Implied {
        phrase: "learns of a new term from {sender}",
        rules: &["step-down", "stand-down", "stop-asking"],
    },
    ActionSpec::Advances {
        phrase: "commits entry {}",
        rules: &[
            "commit",
            "commit-old",
            "commit-joint",
            "commit-old-joint",
            "learn-commit",
            "install-retain",
            "install-discard",
            "install-stale",
        ],
        stage: "committed",
    },
    ActionSpec::Advances {
        phrase: "learns that entry {} is committed",
        rules: &["learn-commit", "install-retain", "install-discard", "install-stale"],
        stage: "committed",
    },
    ActionSpec::Route {
        from: "n",
        to: "n",
        kinds: &["RequestVote", "vote granted", "vote refused", "AppendEntries", "heartbeat"],
    },
    ActionSpec::Route { from: "c", to: "n", kinds: &["ClientRequest"] },
    ActionSpec::Route { from: "n", to: "c", kinds: &["ClientReply", "not the leader"] },
];

pub(super) const SITUATIONS: &[Situation<Raft>] = &[
    Situation::state(
        &[
            "there is a split vote",
            "the vote is split",
            "the votes are split",
            "the vote splits",
            "a split election",
            "a tied election",
            "an election ends in a tie",
        ],
        "A majority has voted in a candidate’s term, but the votes are so divided that nobody can win that term, even \
         with the votes of all running servers that may still vote in it.",
        has_split_vote,
    ),
    Situation::state(
        &[
            "there are two leaders in one term",
            "two leaders in the same term",
            "two leaders in a single term",
            "two leaders with the same term",
            "two leaders are elected in one term",
            "two leaders are elected in the same term",
            "two servers win the same election",
        ],
        "A server leads a term in which another server was elected before it.",
        has_second_leader,
    ),
    Situation::rule(
        &[
            "a server votes twice in one term",
            "a server votes twice in the same term",
            "a node votes twice in one term",
            "a node votes twice in the same term",
            "a server votes for two candidates in one term",
            "a double vote",
            "a server forgets its vote",
        ],
        "A server votes for a second candidate in a term, because it did not write its first vote to disk; a vote that a \
         faulty disk lost is not counted.",
        |why| why.is(&rules::GRANT_VOTE_FORGOTTEN) || (why.is(&rules::GRANT_VOTE_UNCHECKED) && !why.held(0)),
    ),
    Situation::rule(
        &[
            "a candidate loses an election",
            "a candidate loses",
            "a candidate loses to another candidate",
            "a server loses an election",
            "a node loses an election",
        ],
        "A candidate becomes a follower because it hears from the server that has won its term.",
        |why| why.is(&rules::YIELD),
    ),
    Situation::rule(
        &[
            "a vote is refused because of an outdated log",
            "a vote is denied because of an outdated log",
            "a vote is refused because of a stale log",
            "a candidate fails the up-to-date check",
            "the election restriction applies",
            "a vote is refused because the log is out of date",
        ],
        "A server refuses a candidate its vote because its own log is more up to date.",
        |why| why.is(&rules::REFUSE_OUTDATED),
    ),
    Situation::state(
        &[
            "a follower has a higher term than the leader",
            "a follower has a greater term than the leader",
            "a follower has a later term than the leader",
            "a follower's term is higher than the leader's",
        ],
        "A running follower is in a later term than the running leader with the highest term.",
        has_follower_in_later_term,
    ),
    Situation::state(
        &[
            "a follower has a longer log than the leader",
            "a follower's log is longer than the leader's",
            "a follower has more entries than the leader",
            "the leader has a shorter log than a follower",
        ],
        "The log of a running follower ends at a higher index than that of the running leader with the highest term.",
        has_follower_with_longer_log,
    ),
    Situation::<Raft>::state(
        &[
            "the leader has an uncommitted entry",
            "the leader has uncommitted entries",
            "the leader has an uncommitted log entry",
            "an uncommitted entry at the leader",
        ],
        "A running leader has an entry above its commitIndex, which may be the no-op that begins its term.",
        |raft, _, nodes| {
            running(raft, nodes).any(|(_, s)| s.leads() && s.commit_index < s.disk.log.last_index())
        },
    ),
    Situation::state(
        &[
            "the logs diverge",
            "two logs diverge",
            "the logs conflict",
            "conflicting logs",
            "divergent logs",
            "conflicting entries",
            "conflicting log entries",
            "the logs of two servers conflict",
            "log divergence",
        ],
        "Two servers, running or crashed, have different entries at the same index.",
        has_conflicting_logs,
    ),
    Situation::rule(
        &[
            "the consistency check fails",
            "a follower fails the consistency check",
            "the log consistency check fails",
            "the AppendEntries consistency check fails",
            "a log mismatch",
        ],
        "A server rejects an AppendEntries because it lacks the preceding entry, or has one of another term there.",
        |why| why.is(&rules::REFUSE_SHORT) || why.is(&rules::REFUSE_CONFLICT),
    ),
    Situation::rule(
        &[
            "an entry is overwritten",
            "a log entry is overwritten",
            "entries are overwritten",
            "a log is overwritten",
            "a follower truncates its log",
            "a conflicting entry is deleted",
            "a conflicting entry is replaced",
            "a follower's log is overwritten",
            "a follower's log is truncated",
            "a log is truncated",
        ],
        "A server deletes an entry, and all after it, because the leader’s AppendEntries has an entry of another term at \
         that index.",
        |why| why.is(&rules::TRUNCATE),
    ),
    Situation::rule(
        &[
            "a leader does not commit an old entry by counting",
            "a leader does not commit an entry from a previous term by counting",
            "a leader holds back an entry from an earlier term",
            "a leader holds back an entry from a previous term",
        ],
        "A leader knows that an entry above its commitIndex is on a majority, and does not commit it because it is from \
         an earlier term.",
        |why| why.is(&rules::HOLD_COMMIT) || why.is(&rules::HOLD_COMMIT_JOINT),
    ),
    Situation::state(
        &[
            "a committed entry is lost",
            "a committed log entry is lost",
            "committed entries are lost",
            "committed data is lost",
            "a committed entry disappears",
        ],
        "An entry that was once committed is in no server’s log or snapshot any more, or a running server has applied its \
         index and does not have that entry there.",
        has_lost_committed_entry,
    ),
    Situation::rule(
        &[
            "a snapshot is installed",
            "a follower installs a snapshot",
            "a server installs a snapshot",
            "a node installs a snapshot",
            "a follower catches up from a snapshot",
        ],
        "A server has received the whole of the leader’s snapshot, and replaces its state machine with it.",
        |why| {
            why.is(&rules::INSTALL_RETAIN)
                || why.is(&rules::INSTALL_DISCARD)
                || why.is(&rules::INSTALL_STALE)
                || why.is(&rules::INSTALL_AGAIN)
        },
    ),
    Situation::rule(
        &["a server times out", "an election timeout fires"],
        "A server’s election timeout fires, and it asks for votes or pre-votes.",
        |why| why.is(&rules::STAND) || why.is(&rules::STAND_UNASKED) || why.is(&rules::ASK_PRE_VOTES),
    ),
    Situation::rule(
        &[
            "a server refuses a vote",
            "a vote is refused",
            "a server refuses to vote",
            "a server rejects RequestVote",
        ],
        "A server answers a candidate with no, for any reason.",
        |why| why.is(&rules::REFUSE_OUTDATED) || why.is(&rules::REFUSE_VOTED) || why.is(&rules::REFUSE_STALE),
    ),
    Situation::rule(
        &["a server rejects AppendEntries", "AppendEntries is rejected"],
        "A server rejects an AppendEntries, because of its term or because the consistency check fails.",
        |why| {
            why.is(&rules::REFUSE_LEADER) || why.is(&rules::REFUSE_SHORT) || why.is(&rules::REFUSE_CONFLICT)
        },
    ),
    Situation::rule(
        &["an entry is committed", "something is committed", "a log entry is committed"],
        "A leader advances its commitIndex, perhaps only to the no-op that begins its term.",
        |why| {
            why.is(&rules::COMMIT)
                || why.is(&rules::COMMIT_OLD)
                || why.is(&rules::COMMIT_JOINT)
                || why.is(&rules::COMMIT_OLD_JOINT)
        },
    ),
    Situation::rule(
        &["a client is redirected", "a request is redirected"],
        "A server that does not lead tells a client which server does.",
        |why| why.is(&rules::REDIRECT),
    ),
    Situation::condition(
        &[
            "two servers apply different commands at the same index",
            "two servers apply different entries at the same index",
            "two servers commit different entries at the same index",
            "the state machines diverge",
        ],
        "The property state-machine-safety fails.",
        "state-machine-safety has failed",
    ),
    Situation::condition(
        &[
            "a leader lacks a committed entry",
            "a new leader lacks a committed entry",
            "a leader is missing a committed entry",
            "a new leader is missing a committed entry",
        ],
        "The property leader-completeness fails.",
        "leader-completeness has failed",
    ),
    Situation::rule(
        &["a server votes", "a server casts a vote"],
        "A server grants a vote, perhaps again to the same candidate, or votes for itself as it becomes a \
         candidate.",
        |why| {
            why.is(&rules::GRANT_VOTE)
                || why.is(&rules::GRANT_VOTE_UNCHECKED)
                || why.is(&rules::GRANT_VOTE_FORGOTTEN)
                || why.is(&rules::STAND)
                || why.is(&rules::STAND_UNASKED)
                || why.is(&rules::PRE_ELECTED)
                || why.is(&rules::PRE_ELECTED_JOINT)
                || why.is(&rules::TIMEOUT_NOW)
        },
    ),
    Situation::rule(
        &["a server commits", "a server commits an entry"],
        "A leader advances its commitIndex, perhaps only to its no-op, or a follower learns of that.",
        |why| {
            why.is(&rules::COMMIT)
                || why.is(&rules::COMMIT_OLD)
                || why.is(&rules::COMMIT_JOINT)
                || why.is(&rules::COMMIT_OLD_JOINT)
                || why.is(&rules::LEARN_COMMIT)
        },
    ),
    Situation::rule(
        &["a command is committed", "a command commits"],
        "A leader has applied a client’s command, which may be a read, and replies.",
        |why| why.is(&rules::REPLY_APPLIED),
    ),
    Situation::rule(
        &["a server starts an election", "an election starts"],
        "A server asks for votes or pre-votes, because its election timeout fires or the leader hands over to it.",
        |why| {
            why.is(&rules::STAND)
                || why.is(&rules::STAND_UNASKED)
                || why.is(&rules::ASK_PRE_VOTES)
                || why.is(&rules::TIMEOUT_NOW)
        },
    ),
    Situation::rule(
        &["a snapshot is reinstalled", "the same snapshot is installed again", "a snapshot loop"],
        "A server installs the snapshot that it already has, because it has kept a stale entry. Only a faulty variant does so.",
        |why| why.is(&rules::INSTALL_AGAIN),
    ),
];

/// Returns the servers that are not crashed.
fn running<'a>(raft: &Raft, nodes: &'a Nodes<Raft>) -> impl Iterator<Item = (NodeId, &'a Server)> + use<'a> {
    raft.servers().filter_map(move |id| Some((id, server_of(nodes, id)?)))
}

/// Returns the running followers, without learners and servers that are not members.
fn followers<'a>(raft: &Raft, nodes: &'a Nodes<Raft>) -> impl Iterator<Item = &'a Server> + use<'a> {
    running(raft, nodes)
        .filter(|(id, s)| s.role == Role::Follower && s.config.electorate().has(*id))
        .map(|(_, s)| s)
}

/// Returns the running leader with the highest term.
fn latest_leader<'a>(raft: &Raft, nodes: &'a Nodes<Raft>) -> Option<&'a Server> {
    running(raft, nodes).map(|(_, s)| s).filter(|s| s.leads()).max_by_key(|s| s.disk.current_term)
}

/// Returns the servers, running or crashed, whose disks pass a test.
fn servers_with(raft: &Raft, nodes: &Nodes<Raft>, passes: impl Fn(&ServerDisk) -> bool) -> ServerSet {
    raft.servers()
        .filter(|id| raft.disk(nodes, *id).is_some_and(&passes))
        .fold(ServerSet::default(), ServerSet::with)
}

fn has_split_vote(raft: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>) -> bool {
    running(raft, nodes).any(|(_, s)| {
        matches!(s.role, Role::Candidate(_))
            && ghost.leader_of(s.disk.current_term).is_none()
            && is_term_split(raft, nodes, s)
    })
}

/// Returns whether a majority has voted in a candidate's term, and nobody who got a vote can still have a majority.
fn is_term_split(raft: &Raft, nodes: &Nodes<Raft>, candidate: &Server) -> bool {
    let term = candidate.disk.current_term;
    let voted = servers_with(raft, nodes, |disk| disk.current_term == term && disk.voted_for.is_some());
    if !candidate.config.has_majority(voted) {
        return false;
    }
    // SUBTLE: a server in a later term has forgotten its vote in this one, which may be in flight to any candidate.
    let moved_on = servers_with(raft, nodes, |disk| disk.current_term > term);
    let unknown = running(raft, nodes).fold(moved_on, |set, (id, _)| set.with(id)).minus(voted);
    let can_win = |id: NodeId| {
        let own = servers_with(raft, nodes, |disk| disk.current_term == term && disk.voted_for == Some(id));
        match server_of(nodes, id).filter(|s| s.disk.current_term == term) {
            Some(Server { role: Role::Candidate(votes), config, .. }) => {
                config.has_majority(own.or(votes.granted).or(unknown.minus(votes.refused)))
            }
            // If a candidate could have won but has crashed or moved on, divided votes are not the cause.
            _ => candidate.config.has_majority(own.or(unknown)),
        }
    };
    !voted.iter().filter_map(|id| raft.disk(nodes, id)?.voted_for).any(can_win)
}

fn has_second_leader(raft: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>) -> bool {
    running(raft, nodes)
        .any(|(id, s)| s.leads() && ghost.leader_of(s.disk.current_term).is_some_and(|first| first != id))
}

fn has_follower_in_later_term(raft: &Raft, _: &Ghost, nodes: &Nodes<Raft>) -> bool {
    let Some(leader) = latest_leader(raft, nodes) else { return false };
    followers(raft, nodes).any(|s| s.disk.current_term > leader.disk.current_term)
}

fn has_follower_with_longer_log(raft: &Raft, _: &Ghost, nodes: &Nodes<Raft>) -> bool {
    let Some(leader) = latest_leader(raft, nodes) else { return false };
    followers(raft, nodes).any(|s| s.disk.log.last_index() > leader.disk.log.last_index())
}

/// Compares the digests of each two logs where the shorter one ends, unless the other has discarded that entry.
fn has_conflicting_logs(raft: &Raft, _: &Ghost, nodes: &Nodes<Raft>) -> bool {
    let logs = || raft.servers().filter_map(|id| raft.disk(nodes, id)).map(|disk| &disk.log);
    logs().enumerate().any(|(at, one)| {
        logs().take(at).any(|other| {
            let end = one.last_index().min(other.last_index());
            one.digest_at(end).zip(other.digest_at(end)).is_some_and(|(mine, theirs)| mine != theirs)
        })
    })
}

fn has_lost_committed_entry(raft: &Raft, ghost: &Ghost, nodes: &Nodes<Raft>) -> bool {
    let committed = ghost.committed();
    let mut disks = raft.servers().filter_map(|id| raft.disk(nodes, id));
    let is_kept = committed.last_index() == 0
        || disks.any(|disk| disk.log.common_prefix(committed) == committed.last_index());
    !is_kept
        || running(raft, nodes)
            .any(|(_, s)| s.disk.log.digest_at(s.last_applied) != committed.digest_at(s.last_applied))
}
