//! What the figure follows: the step's sequence number, and the views in which it is agreed on.

use super::subject::{CLIENT, REQUEST, SEQ, VIEW};
use crate::pbft::Pbft;
use crate::pbft::machine::{Call, KEYS};
use crate::pbft::message::{Msg, NewView, Proposal, Request};
use crate::pbft::signing::Signed;
use crate::pbft::state::{Client, Disk, Ending, Node, ReplicaDisk, Seq, View};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Past, PastStep};
use playground_engine::toolkit::registers::value_text;
use playground_engine::trace::{MarkKind, Why};
use playground_engine::value::Value;

/// A request's client and timestamp.
pub(super) type RequestId = (NodeId, u32);

/// The agreement on one sequence number.
pub(super) struct Round<'a> {
    pub(super) pbft: &'a Pbft,
    pub(super) past: &'a Past<'a, Pbft>,
    /// The sequence number; `None` until the request has one.
    pub(super) seq: Option<Seq>,
    /// The requests proposed for this sequence number, sorted by client; `None` is the null request.
    pub(super) requests: Vec<Option<&'a Signed<Request>>>,
    /// The ids of the client requests in `requests`, or the id of the request that has no sequence number yet.
    pub(super) asked: Vec<RequestId>,
    /// The first view that is shown.
    pub(super) view: View,
    /// The later view that replicas are moving to, or have moved to.
    pub(super) change: Option<View>,
    /// Whether a correct replica has entered the view in `change`.
    pub(super) has_begun: bool,
}

pub(super) fn id_of(request: &Signed<Request>) -> RequestId {
    (request.signer(), request.timestamp)
}

/// Returns what a replica executed at a sequence number and the view that committed it, if it did and still remembers.
pub(super) fn executed(disk: &ReplicaDisk, seq: Seq) -> Option<(View, Option<&Signed<Request>>)> {
    match &disk.done.iter().rev().find(|done| done.seq == seq)?.what {
        Ending::Executed(view, request) => Some((*view, request.as_ref())),
        Ending::Fetched => None,
    }
}

/// Formats a client operation, such as `x ← 5` or `read x`.
pub(super) fn call_words(call: Call) -> String {
    match (call, KEYS.get(usize::from(call.key()))) {
        (Call::Get { .. }, Some(key)) => format!("read {key}"),
        _ => call.to_string(),
    }
}

/// Formats the operation in `request`, or returns `null` for the null request.
pub(super) fn call_text(request: Option<&Signed<Request>>) -> String {
    request.map_or_else(|| "null".to_owned(), |request| call_words(request.call))
}

/// Formats a replica's registers, such as `x = 5` or `x=5 z=1`. Registers other than the first are omitted if they are 0.
pub(super) fn state_text(disk: &ReplicaDisk) -> String {
    let used = || disk.machine.values().filter(|(key, value)| *key == KEYS[0] || *value != 0);
    let sign = if used().count() == 1 { " = " } else { "=" };
    used().map(|(key, value)| format!("{key}{sign}{}", value_text(value))).collect::<Vec<_>>().join(" ")
}

fn disk_in(cell: &Cell<Node, Disk>) -> Option<&ReplicaDisk> {
    match cell {
        Cell::Up(Node::Replica(replica)) => Some(&replica.disk),
        Cell::Down(Disk::Replica(disk)) => Some(&**disk),
        _ => None,
    }
}

impl<'a> Round<'a> {
    /// Creates a `Round` with no sequence number or request selected.
    pub(super) const fn empty(pbft: &'a Pbft, past: &'a Past<'a, Pbft>) -> Self {
        Self {
            pbft,
            past,
            seq: None,
            requests: vec![],
            asked: vec![],
            view: View(0),
            change: None,
            has_begun: false,
        }
    }

    /// Creates the `Round` for the sequence number or request that the current step concerns.
    pub(super) fn of_step(pbft: &'a Pbft, past: &'a Past<'a, Pbft>) -> Self {
        let (mut round, subject) = (Self::empty(pbft, past), &past.subject);
        if let Some(seq) = subject.number(SEQ) {
            round.follow(seq);
        } else if let (Some(Value::Node(client)), Some(timestamp)) =
            (subject.value(CLIENT), subject.number(REQUEST))
        {
            round.asked.push((client, timestamp as u32));
        }
        round.choose_views();
        round
    }

    /// Returns the target view if the current step concerns a view change.
    pub(super) fn discussed_change(&self) -> Option<View> {
        self.past.subject.number(VIEW).map(View)
    }

    /// Returns the latest view in which a replica is active.
    pub(super) fn latest_view(&self) -> View {
        self.disks().filter(|(_, disk)| disk.is_active()).map(|(_, disk)| disk.view).max().unwrap_or_default()
    }

    /// Returns the highest last-executed sequence number among the correct replicas.
    pub(super) fn last_executed(&self) -> Seq {
        self.correct_disks().map(|(_, disk)| disk.executed).max().unwrap_or(0)
    }

    /// Returns the rules that fired at a node in the current step.
    pub(super) fn reasons_of(&self, id: NodeId) -> &'a [Why] {
        self.past.steps.last().filter(|_| self.past.actor() == Some(id)).map_or(&[], |step| &step.reasons)
    }

    fn follow(&mut self, seq: Seq) {
        self.seq = Some(seq);
        let proposed = self.proposals().into_iter().map(|proposal| proposal.request.as_ref());
        let done: Vec<_> = self.disks().filter_map(|(_, disk)| Some(executed(disk, seq)?.1)).collect();
        for request in proposed.chain(done) {
            if !self.requests.contains(&request) {
                let place = self.requests.partition_point(|other| other.map(id_of) < request.map(id_of));
                self.requests.insert(place, request);
                self.asked.extend(request.map(id_of));
            }
        }
    }

    /// Returns the pre-prepares for the sequence number: those in recent messages, and then those that replicas hold.
    fn proposals(&self) -> Vec<&'a Proposal> {
        let (Some(seq), past) = (self.seq, self.past) else { return vec![] };
        let mut all: Vec<&'a Proposal> = vec![];
        for message in &past.messages {
            match &*message.msg {
                Msg::PrePrepare(proposal) => all.push(proposal),
                Msg::NewView(new_view) => all.extend(new_view.proposals.iter()),
                _ => {}
            }
        }
        for slot in self.disks().filter_map(|(_, disk)| disk.slot(seq)) {
            all.extend(slot.prepared.as_ref().map(|certificate| &certificate.proposal));
            all.extend(slot.proposal.as_ref());
        }
        all.retain(|proposal| proposal.pre_prepare.seq == seq);
        all
    }

    /// Selects the views to draw. Includes a view change if the current step concerns it, it is in progress, or it happened during this round.
    fn choose_views(&mut self) {
        let views = || self.correct_disks().map(|(_, disk)| (disk.view, disk.is_active()));
        let discussed = self.discussed_change().map(|view| (view, views().any(|own| own == (view, true))));
        let (newest, has_begun) = discussed.or_else(|| views().max()).unwrap_or((View(0), true));
        let start = self.first_request_step().unwrap_or(0);
        let is_recent = |step: &PastStep<Pbft>| step.step >= start && step.marks.contains(&MarkKind::Elected);
        let is_part =
            discussed.is_some() || self.is_carried_over(newest) || self.past.steps.iter().any(is_recent);
        if newest == View(0) || (has_begun && !is_part) {
            let committed_in = |disk| Some(executed(disk, self.seq?)?.0);
            let view = self.correct_disks().filter_map(|(_, disk)| committed_in(disk)).max();
            self.view = view.unwrap_or(newest);
            return;
        }
        let proposed = self.proposals().into_iter().map(|proposal| proposal.pre_prepare.view);
        let proposed = proposed.filter(|view| *view < newest).max();
        let active =
            views().filter(|(view, is_active)| *is_active && *view < newest).map(|(view, _)| view).max();
        let recent = self.past.messages.iter().filter(|message| message.sent_step >= start);
        let first_target = recent.filter_map(|message| match &*message.msg {
            Msg::ViewChange(change) => Some(change.view),
            _ => None,
        });
        let left = View(first_target.fold(newest, View::min).0.saturating_sub(1));
        let view = if has_begun { proposed.or(active) } else { proposed.max(active) };
        (self.view, self.change, self.has_begun) = (view.unwrap_or(left), Some(newest), has_begun);
    }

    /// Returns the first recent step in which a client sent one of the round's requests.
    fn first_request_step(&self) -> Option<u64> {
        let is_asked =
            |msg: &Msg| matches!(msg, Msg::Request(request) if self.asked.contains(&id_of(request)));
        self.past.messages.iter().find(|message| is_asked(&message.msg)).map(|message| message.sent_step)
    }

    /// Returns whether the round may have begun before the recent steps.
    pub(super) fn is_partly_inferred(&self) -> bool {
        !self.past.is_whole_run() && self.seq.is_some() && self.first_request_step().is_none()
    }

    /// Returns the new-view message with which a correct replica has entered a view.
    pub(super) fn new_view(&self, view: View) -> Option<&'a NewView> {
        self.correct_disks().find_map(|(_, disk)| disk.new_view.as_deref().filter(|new| new.view == view))
    }

    /// Returns whether the new-view message of a view proposes something for the sequence number.
    pub(super) fn is_carried_over(&self, view: View) -> bool {
        self.new_view(view).is_some_and(|new| {
            new.proposals.iter().any(|proposal| Some(proposal.pre_prepare.seq) == self.seq)
        })
    }

    /// Returns the last view whose phases are shown.
    pub(super) fn current_view(&self) -> View {
        self.change.filter(|_| self.has_begun).unwrap_or(self.view)
    }

    /// Maps the `view` of a reply to the displayed view under which the reply is drawn.
    pub(super) fn shown_in(&self, view: View) -> View {
        if view > self.view { self.current_view() } else { self.view }
    }

    pub(super) fn clients(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.pbft.n..self.pbft.n + self.pbft.clients).map(NodeId::at)
    }

    pub(super) fn client(&self, id: NodeId) -> Option<&'a Client> {
        self.past.nodes.state(id).and_then(Node::client)
    }

    pub(super) fn disk(&self, id: NodeId) -> Option<&'a ReplicaDisk> {
        disk_in(self.past.nodes.cell(id))
    }

    /// Returns the replicas' disks, including those of crashed replicas.
    pub(super) fn disks(&self) -> impl Iterator<Item = (NodeId, &'a ReplicaDisk)> + use<'a> {
        let nodes = self.past.nodes;
        self.pbft.replicas().filter_map(move |id| Some((id, disk_in(nodes.cell(id))?)))
    }

    /// Returns the disks of the replicas that were never Byzantine.
    pub(super) fn correct_disks(&self) -> impl Iterator<Item = (NodeId, &'a ReplicaDisk)> + use<'a> {
        let nodes = self.past.nodes;
        self.disks().filter(move |(id, _)| nodes.is_correct(*id))
    }

    /// Returns a replica's disk as it was before it left a view or discarded the sequence number, since both erase votes.
    /// Returns the current disk if that was before the recent steps.
    pub(super) fn disk_during(&self, id: NodeId, view: View) -> Option<&'a ReplicaDisk> {
        let (past, current) = (self.past, self.disk(id)?);
        let is_intact =
            |disk: &&ReplicaDisk| disk.view <= view && self.seq.is_none_or(|seq| disk.stable.seq < seq);
        if is_intact(&current) {
            return Some(current);
        }
        let earlier = past.states(id).into_iter().rev().filter_map(|(_, cell)| disk_in(cell)).find(is_intact);
        earlier.or(Some(current))
    }

    /// Returns the pre-prepare that a replica accepted for the sequence number in a view.
    pub(super) fn accepted(&self, id: NodeId, view: View) -> Option<&'a Proposal> {
        self.disk_during(id, view)?.slot(self.seq?)?.proposal_in(view)
    }

    /// Returns whether a replica executed a request at the sequence number.
    pub(super) fn has_executed(&self, id: NodeId, request: RequestId) -> bool {
        let done = self.disk(id).zip(self.seq).and_then(|(disk, seq)| executed(disk, seq)?.1);
        done.map(id_of) == Some(request)
    }
}
