//! Chooses what the figure follows: one sequence number, and the views in which it is agreed on.

use crate::pbft::Pbft;
use crate::pbft::message::{Msg, Proposal, Request};
use crate::pbft::signing::Signed;
use crate::pbft::state::{Client, Disk, Ending, Node, ReplicaDisk, Seq, View};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Past, PastStep};
use playground_engine::trace::MarkKind;

/// A request's client and timestamp.
pub(super) type RequestId = (NodeId, u32);

/// The ids of the rules by which a client accepts a result.
const ACCEPT_RULES: [&str; 2] = ["accept", "accept-first"];
/// The id of the rule by which a client sends a new request.
const REQUEST_RULE: &str = "request";

/// The agreement on one sequence number.
pub(super) struct Round<'a> {
    pub(super) pbft: &'a Pbft,
    pub(super) past: &'a Past<'a, Pbft>,
    /// The sequence number; `None` until the request has one.
    pub(super) seq: Option<Seq>,
    /// The requests proposed for it, oldest first; `None` is the null request.
    pub(super) requests: Vec<Option<&'a Signed<Request>>>,
    /// The clients' requests among those, or the one that has no sequence number yet.
    pub(super) asked: Vec<RequestId>,
    /// The first view that is shown.
    pub(super) view: View,
    /// The later view that replicas are moving to, or have moved to.
    pub(super) change: Option<View>,
    /// Whether a correct replica has entered that view.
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

fn disk_in(cell: &Cell<Node, Disk>) -> Option<&ReplicaDisk> {
    match cell {
        Cell::Up(Node::Replica(replica)) => Some(&replica.disk),
        Cell::Down(Disk::Replica(disk)) => Some(&**disk),
        _ => None,
    }
}

impl<'a> Round<'a> {
    /// Follows a violation if a client's latest request is part of one, and otherwise the request that is next to finish.
    pub(super) fn choose(pbft: &'a Pbft, past: &'a Past<'a, Pbft>) -> Self {
        let (requests, asked) = (vec![], vec![]);
        let mut round =
            Self { pbft, past, seq: None, requests, asked, view: View(0), change: None, has_begun: false };
        let latest = |id| Some((id, round.client(id)?.asks.sequence)).filter(|(_, timestamp)| *timestamp > 0);
        let mut placed: Vec<_> =
            round.clients().filter_map(latest).map(|request| (round.position(request), request)).collect();
        placed.sort_unstable_by_key(|(seq, request)| (seq.unwrap_or(Seq::MAX), *request));
        let seqs = || placed.iter().filter_map(|(seq, _)| *seq);
        let violated = seqs().find(|seq| round.disagreement(*seq).is_some());
        let violated = violated.or_else(|| seqs().find(|seq| round.is_violated(*seq)));
        match (violated, round.followed(&placed)) {
            (Some(seq), _) | (None, Some((Some(seq), _))) => round.follow(seq),
            (None, Some((None, request))) => round.asked.push(request),
            (None, None) => {}
        }
        round.choose_views();
        round
    }

    /// Picks one of the clients' latest requests, which are sorted by sequence number.
    fn followed(&self, placed: &[(Option<Seq>, RequestId)]) -> Option<(Option<Seq>, RequestId)> {
        let of_actor = |step: &PastStep<Pbft>| {
            let actor = step.change.as_ref()?.node;
            placed.iter().copied().find(|(_, (client, _))| *client == actor)
        };
        let accepts = |step: &&PastStep<Pbft>| step.rules.iter().any(|rule| ACCEPT_RULES.contains(rule));
        let is_open = |client| self.client(client).is_some_and(|client| client.asks.outstanding.is_some());
        let just_answered = self.past.steps.last().filter(accepts).and_then(of_actor);
        let open = placed.iter().copied().find(|(seq, (client, _))| seq.is_some() && is_open(*client));
        let last_active =
            self.past.steps.iter().rfind(|step| accepts(step) || step.rules.contains(&REQUEST_RULE));
        just_answered.or(open).or(last_active.and_then(of_actor)).or(placed.last().copied())
    }

    /// Returns the lowest sequence number at which a request was executed, or else at which it still may be.
    fn position(&self, id: RequestId) -> Option<Seq> {
        let is_it = |request: &Option<Signed<Request>>| request.as_ref().map(id_of) == Some(id);
        let done = self.disks().flat_map(|(_, disk)| &disk.done);
        let done = done.filter(|done| matches!(&done.what, Ending::Executed(_, request) if is_it(request)));
        done.map(|done| done.seq).min().or_else(|| {
            let passed = self.correct_disks().map(|(_, disk)| disk.executed).max().unwrap_or(0);
            let open = self.disks().flat_map(|(_, disk)| &disk.slots).filter(|slot| slot.seq > passed);
            let holding = open.filter(|slot| slot.proposal.as_ref().is_some_and(|held| is_it(&held.request)));
            holding.map(|slot| slot.seq).min()
        })
    }

    fn follow(&mut self, seq: Seq) {
        self.seq = Some(seq);
        let proposed = self.proposals().into_iter().map(|proposal| proposal.request.as_ref());
        let done: Vec<_> = self.disks().filter_map(|(_, disk)| Some(executed(disk, seq)?.1)).collect();
        for request in proposed.chain(done) {
            if !self.requests.contains(&request) {
                self.requests.push(request);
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

    /// Shows a view change that is under way, or else the last one if it happened during this round.
    fn choose_views(&mut self) {
        let views = || self.correct_disks().map(|(_, disk)| (disk.view, disk.is_active()));
        let (newest, has_begun) = views().max().unwrap_or((View(0), true));
        let start = self.first_request_step().unwrap_or(0);
        let is_recent = |step: &PastStep<Pbft>| step.step >= start && step.marks.contains(&MarkKind::Elected);
        let is_part = self.is_carried_over(newest) || self.past.steps.iter().any(is_recent);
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

    /// Returns whether the new-view message of a view proposes something for the sequence number.
    pub(super) fn is_carried_over(&self, view: View) -> bool {
        let new_view =
            self.correct_disks().find_map(|(_, disk)| disk.new_view.as_ref().filter(|new| new.view == view));
        new_view.is_some_and(|new| {
            new.proposals.iter().any(|proposal| Some(proposal.pre_prepare.seq) == self.seq)
        })
    }

    /// Returns the last view whose phases are shown.
    pub(super) fn current_view(&self) -> View {
        self.change.filter(|_| self.has_begun).unwrap_or(self.view)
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
