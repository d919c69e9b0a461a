//! Maps Raft to Ongaro's `raft.tla`. `tla/RaftMapping.tla` compares the two.

use super::{System, cluster_size};
use crate::replay::{Observed, OutOfScope, params, replay};
use crate::trace::{Step, Trace};
use crate::value::{Value, record};
use anyhow::{Result, bail, ensure};
use playground_consensus::raft::Raft;
use playground_consensus::raft::message::{AppendOutcome, Command, Entry, Msg};
use playground_consensus::raft::state::{Disk, Index, Node, Role, ServerDisk, Term};
use playground_core::id::{MessageId, NodeId};
use playground_core::nodes::{Cell, Nodes};
use playground_core::recipe::Recipe;
use playground_core::time::MS;
use playground_core::world::InFlight;

pub(super) const SYSTEM: System = System {
    slug: "raft",
    module: "CheckRaft",
    actions: &[
        "Restart",
        "Timeout",
        "RequestVote",
        "BecomeLeader",
        "ClientRequest",
        "AdvanceCommitIndex",
        "AppendEntries",
        "DuplicateMessage",
        "DropMessage",
        "UpdateTerm",
        "DropStaleResponse",
        "HandleRequestVoteRequest",
        "HandleRequestVoteResponse",
        "HandleAppendEntriesResponse",
        "HandleAppendEntriesRequest",
        // The cases of HandleAppendEntriesRequest that do not reply.
        "ReturnToFollower",
        "RemoveEntry",
        "AppendEntry",
    ],
    traces,
    faulty_steps: &[("figure-8-twin", 95), ("twin-no-up-to-date-check", 32), ("twin-forget-vote", 9)],
    scenario_to_change: "figure-8",
    random_params: |seed| {
        let entries_max = if seed.is_multiple_of(5) { 64 } else { 1 };
        vec![("n", cluster_size(seed)), ("clients", 3), ("entries-max", entries_max), ("reads", seed % 3)]
    },
    operations: &["put", "get", "add", "cas", "turn"],
    commands: 120,
    gap_max_us: 150 * MS,
};

/// The switches that take a run out of scope. A faulty read changes no variable, so TLC would accept it.
const OUT_OF_SCOPE: [(&str, &str); 5] = [
    ("twin-local-read", "reads"),
    ("twin-early-read", "reads"),
    ("twin-lease-read", "reads"),
    ("pre-vote", "pre-vote"),
    ("check-quorum", "check-quorum"),
];

/// Maximum number of log entries in a trace, which lists every log at every step.
const ENTRIES_MAX: usize = 500_000;

const CONFIG: &str = r#"PROPERTY OnlyRaftSteps
CONSTANTS Nil = 0 Follower = "follower" Candidate = "candidate" Leader = "leader"
RequestVoteRequest = "RequestVoteRequest" RequestVoteResponse = "RequestVoteResponse"
AppendEntriesRequest = "AppendEntriesRequest" AppendEntriesResponse = "AppendEntriesResponse""#;

fn traces(recipe: &Recipe) -> Result<Vec<Trace>> {
    let params = params(recipe)?;
    for (switch, feature) in OUT_OF_SCOPE {
        ensure!(!params.is_on(switch), OutOfScope(feature));
    }
    ensure!([0, params.get("n")].contains(&params.get("members")), OutOfScope("membership changes"));
    let mut mapping = Mapping { commands: vec![Command::NoOp], entry_count: 0, trace: Trace::default() };
    replay(recipe, |observed| mapping.push(observed))?;
    // Rounded up, because runs with the same configuration share one start of TLC.
    let values = Value::set(0..mapping.commands.len().next_multiple_of(16) as u64);
    let config = format!("{CONFIG}\nServer = {} Value = {values}", Value::set(1..=params.get("n")));
    Ok(vec![Trace { config, ..mapping.trace }])
}

struct Mapping {
    /// The distinct commands so far. A command's position is its value in the specification.
    commands: Vec<Command>,
    /// The number of log entries mapped so far, in states and messages.
    entry_count: usize,
    trace: Trace,
}

impl Mapping {
    /// Appends a step for the node that acted, and one for each message that the network duplicated or lost.
    fn push(&mut self, observed: &Observed<'_, Raft>) -> Result<()> {
        let state = self.state(observed.after)?;
        ensure!(
            self.entry_count <= ENTRIES_MAX,
            "the logs are too long: end the run before step {}",
            observed.number
        );
        // If no server acts, the step is attributed to the first server, and must change nothing.
        let me = observed.actor.filter(|id| server(observed.after, *id).is_some()).unwrap_or(NodeId(0));
        let step = |kind: &'static str, subject: Option<MessageId>, ids: Vec<u64>, sent| {
            let message = subject.map_or(0, |id| id.0);
            let event =
                record! { kind: kind, server: number(me), message: message, ids: Value::sequence(ids) };
            Step { number: observed.number, event, state: state.clone(), sent }
        };
        let (ids, sent) =
            self.messages(&observed.sent)?.into_iter().map(|(flight, sent)| (flight.id.0, sent)).unzip();
        let term = |nodes| server(nodes, me).map(|(disk, ..)| disk.current_term);
        if let Some((flight, _)) = self.messages(observed.delivered.as_slice())?.pop() {
            self.trace.steps.push(step("deliver", Some(flight.id), ids, sent));
        } else if observed.before.state(me).is_some() && observed.after.state(me).is_none() {
            self.trace.steps.push(step("crash", None, ids, sent));
        } else if term(observed.after) > term(observed.before) {
            self.trace.steps.push(step("timeout", None, ids, sent));
        } else {
            self.trace.push_unless_stuttering(step("other", None, ids, sent));
        }
        for (flight, _) in self.messages(&observed.duplicates)? {
            self.trace.steps.push(step("duplicate", flight.copy_of, vec![flight.id.0], vec![]));
        }
        for (flight, _) in self.messages(&observed.lost)? {
            self.trace.steps.push(step("lose", Some(flight.id), vec![], vec![]));
        }
        Ok(())
    }

    fn state(&mut self, nodes: &Nodes<Raft>) -> Result<Value> {
        let mut servers = vec![];
        for (id, _) in nodes.iter() {
            let Some((disk, role, commit_index)) = server(nodes, id) else { continue };
            ensure!(disk.snapshot.is_none(), OutOfScope("snapshots"));
            let common = record! {
                currentTerm: term(disk.current_term),
                state: role.word(),
                votedFor: disk.voted_for.map_or(0, number),
                log: self.entries(disk.log.iter_from(1).map(|(_, entry)| entry))?,
                commitIndex: commit_index,
            };
            servers.push(match role {
                Role::Follower | Role::PreCandidate(_) => common,
                Role::Candidate(votes) => record! {
                    votesGranted: Value::set(votes.granted.iter().map(number)),
                    votesResponded: Value::set(votes.granted.iter().chain(votes.refused.iter()).map(number)),
                    ..common
                },
                Role::Leader(leader) => {
                    let peers = (1..).zip(&leader.progress).filter(|(peer, _)| *peer != number(id));
                    let (next, matched) = peers.map(|(j, peer)| ((j, peer.next_index.into()), (j, peer.match_index.into()))).unzip();
                    record! { nextIndex: Value::Function(next), matchIndex: Value::Function(matched), ..common }
                }
            });
        }
        Ok(Value::Sequence(servers))
    }

    /// Maps the messages that the specification has. The specification has no clients and no reads.
    fn messages<'a>(&mut self, flights: &[&'a InFlight<Msg>]) -> Result<Vec<(&'a InFlight<Msg>, Value)>> {
        let mut messages = vec![];
        for flight in flights {
            let fields = match &flight.msg {
                Msg::RequestVote(request) => record! {
                    mtype: "RequestVoteRequest",
                    msource: number(request.candidate),
                    mterm: term(request.term),
                    mlastLogIndex: request.last_log_index,
                    mlastLogTerm: entry_term(request.last_log_term),
                },
                Msg::RequestVoteReply(reply) => record! {
                    mtype: "RequestVoteResponse",
                    msource: number(flight.from),
                    mterm: term(reply.term),
                    mvoteGranted: reply.granted,
                },
                Msg::AppendEntries(request) => record! {
                    mtype: "AppendEntriesRequest",
                    msource: number(request.leader),
                    mterm: term(request.term),
                    mprevLogIndex: request.prev_log_index,
                    mprevLogTerm: entry_term(request.prev_log_term),
                    mentries: self.entries(request.entries.iter())?,
                    mcommitIndex: request.leader_commit,
                },
                Msg::AppendEntriesReply(reply) => record! {
                    mtype: "AppendEntriesResponse",
                    msource: number(flight.from),
                    mterm: term(reply.term),
                    msuccess: reply.is_success(),
                    mmatchIndex: if let AppendOutcome::Success { match_index } = reply.outcome { match_index } else { 0 },
                },
                Msg::TimeoutNow { .. } => bail!(OutOfScope("leadership transfer")),
                Msg::PreVote(_) | Msg::PreVoteReply(_) => bail!(OutOfScope("pre-vote")),
                Msg::InstallSnapshot(_) | Msg::InstallSnapshotReply { .. } => bail!(OutOfScope("snapshots")),
                Msg::ClientRequest(_) | Msg::ClientReply(_) | Msg::ReadIndex(_) | Msg::ReadIndexReply(_) => {
                    continue;
                }
            };
            messages.push((*flight, record! { mdest: number(flight.to), ..fields }));
        }
        Ok(messages)
    }

    fn entries<'a>(&mut self, entries: impl Iterator<Item = &'a Entry>) -> Result<Value> {
        let mut mapped = vec![];
        for entry in entries {
            ensure!(!matches!(entry.command, Command::Config(_)), OutOfScope("membership changes"));
            let value = self.commands.iter().position(|known| *known == entry.command).unwrap_or_else(|| {
                self.commands.push(entry.command);
                self.commands.len() - 1
            });
            mapped.push(record! { term: term(entry.term), value: value as u64 });
        }
        self.entry_count += mapped.len();
        Ok(Value::Sequence(mapped))
    }
}

/// Returns a server's disk, role and commit index. A crash is the specification's Restart, which leaves only the disk.
fn server(nodes: &Nodes<Raft>, id: NodeId) -> Option<(&ServerDisk, &Role, Index)> {
    match nodes.cell(id) {
        Cell::Up(Node::Server(server)) => Some((&server.disk, &server.role, server.commit_index)),
        Cell::Down(Disk::Server(disk)) => Some((disk, &Role::Follower, 0)),
        _ => None,
    }
}

fn number(server: NodeId) -> u64 {
    u64::from(server.0) + 1
}

/// The paper starts at term 0, and the specification at term 1.
fn term(term: Term) -> u64 {
    term.0 + 1
}

/// Like [`term`], but 0 means “no entry” in both the playground and the specification.
fn entry_term(of_entry: Term) -> u64 {
    if of_entry.0 == 0 { 0 } else { term(of_entry) }
}
