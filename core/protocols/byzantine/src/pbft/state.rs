//! The state of a node: on disk and in memory.

use super::machine::Machine;
use super::message::{
    Checkpoint, CommittedCert, NewView, Phase, PreparedCert, Proposal, Request, ViewChange, Vote, digest_of,
};
use super::signing::{Digest, Signed};
use playground_engine::id::NodeId;
use playground_engine::timers;
pub use playground_engine::toolkit::client::Doubter as Client;
use playground_engine::value::Value;
use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;

/// A sequence number, from 1; 0 is before the first.
pub type Seq = u64;

/// A view number. The primary of view v is replica v mod n (§4).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct View(pub u64);

impl View {
    /// The view after this one.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl From<View> for Value {
    fn from(view: View) -> Self {
        view.0.into()
    }
}

impl fmt::Display for View {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

impl fmt::Debug for View {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "v{}", self.0)
    }
}

timers! { Timer;
    /// When it fires, a request was not executed in time, or a new-view did not come: move to the next view.
    ViewChange = "view change";
    /// When it fires, a replica sends a status message with its progress.
    Status = "status";
    /// When it fires, a client has no answer: ask every replica.
    Request = "request timeout";
    /// When it fires, a client that generates load issues its next request.
    Load = "next request";
}

/// One node.
#[derive(Debug, Clone, Hash)]
pub enum Node {
    /// A replica.
    Replica(Box<Replica>),
    /// A client.
    Client(Client),
}

impl Node {
    /// Returns the replica's state; `None` if this node is a client.
    pub fn replica(&self) -> Option<&Replica> {
        match self {
            Self::Replica(replica) => Some(replica),
            Self::Client(_) => None,
        }
    }

    /// Returns the client's state; `None` if this node is a replica.
    pub const fn client(&self) -> Option<&Client> {
        match self {
            Self::Client(client) => Some(client),
            Self::Replica(_) => None,
        }
    }
}

/// A node's durable state, which survives a crash.
#[derive(Debug, Clone, Default, Hash)]
pub enum Disk {
    /// Nothing was ever written.
    #[default]
    Empty,
    /// A replica's durable state.
    Replica(Box<ReplicaDisk>),
    /// A client's durable state.
    Client {
        /// Timestamp of the client's last request. Reusing a timestamp would return the result of an old request.
        timestamp: u32,
    },
}

/// The state that a replica must not forget: everything it signed may stand in somebody's certificate.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct ReplicaDisk {
    /// The replica's view.
    pub view: View,
    /// The replica's view-change message for `view`, while the replica waits for the new-view message.
    pub moving: Option<Signed<ViewChange>>,
    /// The new-view that began its view; `None` in view 0 and while it waits for one.
    pub new_view: Option<Signed<NewView>>,
    /// The replica's last stable checkpoint.
    pub stable: Stable,
    /// The log above the stable checkpoint, by sequence number.
    pub slots: Vec<Arc<Slot>>,
    /// Checkpoint messages above the stable checkpoint, one for each replica and sequence number.
    pub checkpoints: Vec<Signed<Checkpoint>>,
    /// Snapshots of the replica's state machine at checkpoints that are not yet stable.
    pub snapshots: Vec<(Seq, Machine)>,
    /// The last sequence number that the replica executed. Below the stable checkpoint only while the replica lacks that state.
    pub executed: Seq,
    /// The state machine, with each client's last reply.
    pub machine: Machine,
    /// The newest requests executed, for readers and properties: no handler looks at it.
    pub done: VecDeque<Done>,
}

/// A stable checkpoint (§4.3).
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Stable {
    /// The checkpoint's sequence number: the low watermark h.
    pub seq: Seq,
    /// The state's digest.
    pub digest: Digest,
    /// The quorum of checkpoint messages that proves the checkpoint; empty for the initial state, at sequence number 0.
    pub proof: Arc<[Signed<Checkpoint>]>,
    /// The state, unless the replica lacks it.
    pub machine: Option<Machine>,
}

/// A record that a sequence number was completed, by execution or by state transfer.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Done {
    /// The completed sequence number.
    pub seq: Seq,
    /// How the sequence number was completed.
    pub what: Ending,
}

/// The ways in which a replica completes a sequence number.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Ending {
    /// A request that was committed in this view was executed; `None` for the null request.
    Executed(View, Option<Signed<Request>>),
    /// The state up to here came from another replica.
    Fetched,
}

/// All that a replica knows of one sequence number.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Slot {
    /// The sequence number.
    pub seq: Seq,
    /// The pre-prepare accepted last. It counts only in its own view.
    pub proposal: Option<Proposal>,
    /// A pre-prepare of a view that has not begun here.
    pub early: Option<Proposal>,
    /// The prepares received: for each replica, the prepare with the latest view.
    pub prepares: Vec<Signed<Vote>>,
    /// The commits received: for each replica, the commit with the latest view.
    pub commits: Vec<Signed<Vote>>,
    /// The prepared certificate from the latest view in which the replica prepared this sequence number.
    pub prepared: Option<PreparedCert>,
    /// The proof that a request is committed here.
    pub committed: Option<CommittedCert>,
    /// Whether the slot's request was executed.
    pub is_executed: bool,
}

impl Slot {
    /// The pre-prepare accepted in a view.
    pub fn proposal_in(&self, view: View) -> Option<&Proposal> {
        self.proposal.as_ref().filter(|proposal| proposal.pre_prepare.view == view)
    }

    /// Whether a request was prepared here in a view.
    pub fn is_prepared_in(&self, view: View) -> bool {
        self.prepared.as_ref().is_some_and(|cert| cert.view() == view)
    }

    /// Returns the slot's prepares or commits, depending on `phase`.
    pub fn votes(&self, phase: Phase) -> &[Signed<Vote>] {
        match phase {
            Phase::Prepare => &self.prepares,
            Phase::Commit => &self.commits,
        }
    }

    /// Stores a vote and returns `None`. If its signer already has a vote stored for this view or a later one, returns that vote instead.
    pub fn keep_vote(&mut self, vote: &Signed<Vote>) -> Option<Signed<Vote>> {
        let votes = match vote.phase {
            Phase::Prepare => &mut self.prepares,
            Phase::Commit => &mut self.commits,
        };
        match votes.binary_search_by_key(&vote.signer(), Signed::signer) {
            Ok(at) if votes[at].view < vote.view => votes[at] = vote.clone(),
            Ok(at) => return Some(votes[at].clone()),
            Err(at) => votes.insert(at, vote.clone()),
        }
        None
    }
}

/// The thing that a backup waits for (§4.4).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Awaited {
    /// A request that the backup received, identified by its client and timestamp.
    Request(NodeId, u32),
    /// The next sequence number to execute, if the backup knows of requests only through pre-prepares.
    Number(Seq),
}

/// A replica.
#[derive(Debug, Clone, Hash)]
pub struct Replica {
    /// The part that is on disk.
    pub disk: ReplicaDisk,
    /// The latest request of each client that the replica knows of and has not executed.
    pub waiting: Vec<Signed<Request>>,
    /// The latest view-change message from each replica, for this replica's view or a later one.
    pub view_changes: Vec<Signed<ViewChange>>,
    /// What the replica's view-change timer is waiting for during normal operation.
    pub awaited: Option<Awaited>,
    /// Number of view changes since the replica last executed a request. The timeout doubles with each view change after the first.
    pub view_changes_in_a_row: u8,
    /// Round-robin position, among the other replicas, of the peer that was last sent this idle replica's status.
    pub next_peer: u16,
}

impl ReplicaDisk {
    /// Returns whether the replica is in normal operation, rather than in a view change.
    pub fn is_active(&self) -> bool {
        self.moving.is_none()
    }

    /// The slot of a sequence number.
    pub fn slot(&self, seq: Seq) -> Option<&Slot> {
        let at = self.slots.binary_search_by_key(&seq, |slot| slot.seq).ok()?;
        Some(&self.slots[at])
    }

    /// The slot of a sequence number, made if there is none.
    pub fn slot_mut(&mut self, seq: Seq) -> &mut Slot {
        let at = match self.slots.binary_search_by_key(&seq, |slot| slot.seq) {
            Ok(at) => at,
            Err(at) => {
                self.slots.insert(at, Arc::new(Slot { seq, ..Slot::default() }));
                at
            }
        };
        Arc::make_mut(&mut self.slots[at])
    }

    /// Returns the sequence number at which `request` is proposed in the current view, if that number is not yet executed.
    pub fn proposed_at(&self, request: &Signed<Request>) -> Option<Seq> {
        let is_it = |slot: &&Arc<Slot>| {
            slot.seq > self.executed
                && slot
                    .proposal_in(self.view)
                    .is_some_and(|proposal| proposal.request.as_ref() == Some(request))
        };
        self.slots.iter().find(is_it).map(|slot| slot.seq)
    }

    /// Returns the sequence number that a primary assigns next: one above every number that is proposed in this view, committed,
    /// executed, or covered by the stable checkpoint.
    pub fn next_seq(&self) -> Seq {
        let is_taken = |slot: &&Arc<Slot>| slot.committed.is_some() || slot.proposal_in(self.view).is_some();
        let taken = self.slots.iter().rev().find(is_taken);
        taken.map_or(0, |slot| slot.seq).max(self.executed).max(self.stable.seq) + 1
    }

    /// Returns whether the replica has not executed up to its stable checkpoint, and so needs a state transfer.
    pub fn lacks_state(&self) -> bool {
        self.executed < self.stable.seq
    }
}

impl Replica {
    /// A replica with what is on its disk.
    pub fn new(disk: ReplicaDisk) -> Self {
        Self {
            disk,
            waiting: vec![],
            view_changes: vec![],
            awaited: None,
            view_changes_in_a_row: 0,
            next_peer: 0,
        }
    }

    /// Returns whether the replica knows of a request that it has not executed, which §4.4 calls “waiting”.
    pub fn has_work(&self) -> bool {
        let view = self.disk.view;
        let open = |slot: &Arc<Slot>| slot.seq > self.disk.executed && slot.proposal_in(view).is_some();
        !self.waiting.is_empty() || self.disk.slots.iter().any(open)
    }

    /// Keeps a request to be executed, in place of an earlier one of its client.
    pub fn keep_waiting(&mut self, request: &Signed<Request>) {
        match self.waiting.binary_search_by_key(&request.signer(), Signed::signer) {
            Ok(at) if self.waiting[at].timestamp < request.timestamp => self.waiting[at] = request.clone(),
            Ok(_) => {}
            Err(at) => self.waiting.insert(at, request.clone()),
        }
    }
}

/// Why a prepare or commit does not count towards a certificate for a view, sequence number and digest, if it does not.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mismatch {
    /// The vote is for a different view.
    View,
    /// The vote is for another digest.
    Digest,
    /// The vote comes from the primary, whose pre-prepare is its vote.
    Primary,
}

/// Checks whether a prepare counts for the proposal `of` (§4.2). A faulty variant passes `false` for `matches_digests`.
pub fn prepare_counts(vote: &Signed<Vote>, of: &Proposal, matches_digests: bool) -> Result<(), Mismatch> {
    let pre_prepare = &of.pre_prepare;
    if vote.view != pre_prepare.view {
        Err(Mismatch::View)
    } else if vote.signer() == pre_prepare.signer() {
        Err(Mismatch::Primary)
    } else if matches_digests && vote.digest != pre_prepare.digest {
        Err(Mismatch::Digest)
    } else {
        Ok(())
    }
}

/// Whether a proposal carries the request it names.
pub fn carries_its_request(proposal: &Proposal) -> bool {
    digest_of(proposal.request.as_ref()) == proposal.pre_prepare.digest
}
