//! The messages of PBFT (OSDI '99, §4), and the certificates they are collected in.

use super::machine::{Answer, Call, Machine};
use super::signing::{Digest, Signed, Wire};
use super::state::{Seq, View};
use playground_engine::id::NodeId;
use playground_engine::messages;
use playground_engine::protocol::Payload;
use std::sync::Arc;

messages! { list MESSAGES;
    /// The messages of the nodes. All of them are signed, or made of what is signed.
    pub enum Msg;
    /// A client asks for an operation (§4.1).
    Request(request: Signed<Request>): D "REQ" "Request";
    /// The primary gives a request its sequence number (§4.2).
    PrePrepare(proposal: Proposal): A "PP" "Pre-prepare";
    /// A replica agrees to the sequence number, or commits to it (§4.2).
    Vote(vote: Signed<Vote>): B "P" "Prepare" or if (vote.phase == Phase::Commit) C "C" "Commit";
    /// A replica answers a client (§4.1).
    Reply(reply: Signed<Reply>): D reply "REP" "Reply";
    /// A replica says what its state is at a sequence number (§4.3).
    Checkpoint(checkpoint: Signed<Checkpoint>): E "CP" "Checkpoint";
    /// A replica gives up a view (§4.4).
    ViewChange(change: Signed<ViewChange>): E reply "VC" "View-change";
    /// The primary of the next view begins it (§4.4).
    NewView(new_view: Signed<NewView>): E "NV" "New-view";
    /// A replica reports its progress, so that other replicas resend what it lacks (Castro and Liskov 2002).
    Status(status: Signed<Status>): E "ST" "Status";
    /// A stable checkpoint with its proof, for a replica that fell behind it (§4.4 of OSDI '99).
    State(state: Arc<Transfer>): E reply "SNAP" "State";
    /// A request with the proof that it is committed at its sequence number, for a replica that missed it.
    Committed(certificate: CommittedCert): E reply "CERT" "commit certificate";
}

// Checking a signature needs the keys, which `Pbft` holds, so `Pbft` describes these payloads itself.
impl<T> Payload for Signed<T> {}
impl Payload for Proposal {}
impl Payload for Transfer {}
impl Payload for CommittedCert {}

/// `⟨REQUEST, o, t, c⟩`: its signer is the client c.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Request {
    /// t: the client's timestamps rise, so that each request takes effect once.
    pub timestamp: u32,
    /// o: the operation to execute.
    pub call: Call,
}

/// `⟨PRE-PREPARE, v, n, d⟩`, signed by the primary of v.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct PrePrepare {
    /// v: the view in which the request is proposed.
    pub view: View,
    /// n: the sequence number assigned to the request.
    pub seq: Seq,
    /// d: the request's digest.
    pub digest: Digest,
}

/// A pre-prepare with the request that is piggybacked on it: `⟨⟨PRE-PREPARE, v, n, d⟩, m⟩`.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Proposal {
    /// The part that the primary signed.
    pub pre_prepare: Signed<PrePrepare>,
    /// m: the client's request; `None` for the null request, which fills a gap in a new view.
    pub request: Option<Signed<Request>>,
}

/// The voting phase that a vote belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Agree on the order within a view.
    Prepare,
    /// Make the order last across views.
    Commit,
}

/// `⟨PREPARE, v, n, d, i⟩` or `⟨COMMIT, v, n, d, i⟩`: its signer is the replica i.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Vote {
    /// Prepare or commit.
    pub phase: Phase,
    /// v: the view in which the vote is cast.
    pub view: View,
    /// n: the sequence number that the vote is for.
    pub seq: Seq,
    /// d: the request's digest.
    pub digest: Digest,
}

/// `⟨REPLY, v, t, c, i, r⟩`: its signer is the replica i.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Reply {
    /// v: the replica's view, from which the client learns the current primary.
    pub view: View,
    /// t: the request's timestamp.
    pub timestamp: u32,
    /// c: the client that sent the request.
    pub client: NodeId,
    /// r: the result of the operation.
    pub answer: Answer,
}

/// `⟨CHECKPOINT, n, d, i⟩`: its signer is the replica i.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    /// n: the sequence number of the last request reflected in the state.
    pub seq: Seq,
    /// d: the state's digest.
    pub digest: Digest,
}

/// `⟨VIEW-CHANGE, v+1, n, C, P, i⟩`: its signer is the replica i.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct ViewChange {
    /// v+1: the view to move to.
    pub view: View,
    /// n: the replica's last stable checkpoint.
    pub stable: Seq,
    /// C: the checkpoint messages that prove checkpoint n; empty if n is 0.
    pub checkpoints: Arc<[Signed<Checkpoint>]>,
    /// P: the replica's prepared certificates for sequence numbers above n.
    pub prepared: Arc<[PreparedCert]>,
}

/// `⟨NEW-VIEW, v+1, V, O⟩`, signed by the primary of v+1.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct NewView {
    /// v+1: the view that starts.
    pub view: View,
    /// V: the quorum of view-change messages that justifies the new view.
    pub view_changes: Arc<[Signed<ViewChange>]>,
    /// O: the pre-prepares that follow from V.
    pub proposals: Arc<[Proposal]>,
}

/// A replica's report of its progress.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Status {
    /// The sender's view.
    pub view: View,
    /// Whether the sender is active in its view, rather than waiting for the new-view message.
    pub is_active: bool,
    /// The sequence number of the sender's last stable checkpoint.
    pub stable: Seq,
    /// The sequence number of the last request that the sender executed.
    pub executed: Seq,
}

/// A pre-prepare and matching prepares from enough different backups to form a quorum with the primary. A replica that holds this
/// certificate has *prepared* the request (§4.2).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct PreparedCert {
    /// The pre-prepare with its request. The paper leaves the request out and lets replicas fetch it.
    pub proposal: Proposal,
    /// The prepares.
    pub prepares: Arc<[Signed<Vote>]>,
}

/// A quorum of matching commits: the request is *committed* (§4.2).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct CommittedCert {
    /// The request; `None` for the null request.
    pub request: Option<Signed<Request>>,
    /// The commits.
    pub commits: Arc<[Signed<Vote>]>,
}

/// A stable checkpoint: a quorum of matching checkpoint messages, and the state they speak of.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Transfer {
    /// The quorum of checkpoint messages that proves `machine`.
    pub checkpoints: Arc<[Signed<Checkpoint>]>,
    /// The state.
    pub machine: Machine,
}

/// The digest of a request, or of the null request.
pub fn digest_of(request: Option<&Signed<Request>>) -> Digest {
    request.map_or(Digest::NULL, Signed::digest)
}

impl CommittedCert {
    /// The view it was committed in; `None` without any commit.
    pub fn view(&self) -> Option<View> {
        self.commits.first().map(|commit| commit.view)
    }
}

impl PreparedCert {
    /// The view it was prepared in.
    pub fn view(&self) -> View {
        self.proposal.pre_prepare.view
    }

    /// Returns the certificate's sequence number.
    pub fn seq(&self) -> Seq {
        self.proposal.pre_prepare.seq
    }

    /// The request's digest.
    pub fn digest(&self) -> Digest {
        self.proposal.pre_prepare.digest
    }
}

fn put_numbers(bytes: &mut Vec<u8>, tag: u8, numbers: [u64; 2]) {
    bytes.push(tag);
    numbers.iter().for_each(|number| bytes.extend_from_slice(&number.to_le_bytes()));
}

impl Wire for Request {
    fn put(&self, bytes: &mut Vec<u8>) {
        put_numbers(bytes, 1, [self.timestamp.into(), 0]);
        self.call.put(bytes);
    }
}

impl Wire for PrePrepare {
    fn put(&self, bytes: &mut Vec<u8>) {
        put_numbers(bytes, 2, [self.view.0, self.seq]);
        bytes.extend_from_slice(&self.digest.0);
    }
}

impl Wire for Vote {
    fn put(&self, bytes: &mut Vec<u8>) {
        let tag = if self.phase == Phase::Prepare { 3 } else { 4 };
        put_numbers(bytes, tag, [self.view.0, self.seq]);
        bytes.extend_from_slice(&self.digest.0);
    }
}

impl Wire for Reply {
    fn put(&self, bytes: &mut Vec<u8>) {
        put_numbers(bytes, 5, [self.view.0, self.timestamp.into()]);
        bytes.extend_from_slice(&self.client.0.to_le_bytes());
        self.answer.put(bytes);
    }
}

impl Wire for Checkpoint {
    fn put(&self, bytes: &mut Vec<u8>) {
        put_numbers(bytes, 6, [self.seq, 0]);
        bytes.extend_from_slice(&self.digest.0);
    }
}

impl Wire for ViewChange {
    fn put(&self, bytes: &mut Vec<u8>) {
        put_numbers(bytes, 7, [self.view.0, self.stable]);
        put_numbers(bytes, 7, [self.checkpoints.len() as u64, self.prepared.len() as u64]);
        self.checkpoints.iter().for_each(|checkpoint| checkpoint.put_reference(bytes));
        for cert in self.prepared.iter() {
            cert.proposal.pre_prepare.put_reference(bytes);
            put_numbers(bytes, 7, [cert.prepares.len() as u64, 0]);
            cert.prepares.iter().for_each(|prepare| prepare.put_reference(bytes));
        }
    }
}

impl Wire for NewView {
    fn put(&self, bytes: &mut Vec<u8>) {
        put_numbers(bytes, 8, [self.view.0, self.view_changes.len() as u64]);
        self.view_changes.iter().for_each(|change| change.put_reference(bytes));
        self.proposals.iter().for_each(|proposal| proposal.pre_prepare.put_reference(bytes));
    }
}

impl Wire for Status {
    fn put(&self, bytes: &mut Vec<u8>) {
        put_numbers(bytes, 9, [self.view.0, self.executed]);
        put_numbers(bytes, 9, [self.stable, 0]);
        bytes.push(u8::from(self.is_active));
    }
}
