//! Ghost state: the history that the properties need. Handlers cannot read it.

use super::Paxos;
use super::message::{Ballot, Proposal, Word};
use super::state::{AcceptorDisk, Proposer};
use playground_engine::prelude::*;
use playground_engine::protocol::DiskLoss;
use playground_engine::toolkit::role_set::RoleSet;
use playground_engine::toolkit::shown::Shown;
use std::sync::Arc;

/// Maximum number of proposals kept. Beyond it, the ghost first drops proposals that no acceptor has accepted, or whose value is
/// known to be chosen. Neither loses information: a later acceptance restores the first kind, and the second kind is settled.
const PROPOSALS_MAX: usize = 1_024;

/// The history of a cluster that the properties need.
///
/// Only the ghost always knows whether a value is *chosen*, since that depends on what all the acceptors have ever accepted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// Values somebody asked for: bit `i` for value `i`.
    wished: u8,
    /// Every proposal that was made, in order, and who has ever accepted it.
    proposals: Arc<Vec<(Proposal, RoleSet)>>,
    /// For each chosen value, the lowest ballot known to have chosen it; in the order in which it happened. At most one, if Paxos is
    /// right.
    pub(super) chosen: Vec<Proposal>,
    /// For each value proposed, the highest ballot it was proposed in, in the order of values.
    highest: Vec<(Word, Ballot)>,
    /// Two proposals of the same ballot with different values, if there were any.
    pub(super) clash: Option<(Proposal, Proposal)>,
    /// Values that a proposer has seen chosen: bit `i` for value `i`. Only anomalies need them.
    acknowledged: Shown<u8>,
    /// Acceptors whose disks have lost confirmed writes. It is read only when a disk loses data, which no exploration tries.
    lost_data: Shown<RoleSet>,
    /// The acceptors at step 0, if the run began from a given state. Only the figure needs them.
    pub(super) given: Shown<Option<Arc<[AcceptorDisk]>>>,
}

impl Ghost {
    /// Creates the ghost of a given state. Somebody has asked for the accepted values before the run.
    pub(super) fn of_given(acceptors: &[AcceptorDisk]) -> Self {
        let values = acceptors.iter().filter_map(|acceptor| Some(acceptor.accepted?.value));
        let wished = values.fold(0, |wished, value| wished | 1 << value as u8);
        Self { wished, given: Shown(Some(acceptors.into())), ..Self::default() }
    }

    /// Records what `actor` did in the step that just ended.
    pub(super) fn observe(&mut self, paxos: &Paxos, nodes: &Nodes<Paxos>, actor: NodeId) {
        if let Some(proposer) = nodes.playing::<Proposer>(actor) {
            if let Some(wish) = proposer.wish {
                self.wished |= 1 << wish.value as u8;
            }
            if let Some(chosen) = proposer.chosen {
                self.acknowledged.0 |= 1 << chosen as u8;
            }
            if let Some(proposal) = proposer.phase.proposal() {
                self.propose(proposal);
            }
        }
        let accepted = nodes.playing::<AcceptorDisk>(actor).and_then(|acceptor| acceptor.accepted);
        if let (Some(accepted), Some(number)) = (accepted, paxos.acceptor_number(actor)) {
            self.accept(accepted, number, paxos.majority());
        }
        if let Some((_, loss)) = nodes.disk_loss()
            && let Some(number) = paxos.acceptor_number(actor)
        {
            // After the loss of confirmed writes the disk no longer tells which acceptances were sent, so all stay.
            if loss != DiskLoss::Unwritten {
                self.lost_data.0.insert(number);
            } else if !self.lost_data.0.has(number) {
                let written = paxos.acceptor_of(nodes, actor).and_then(|acceptor| acceptor.accepted);
                self.take_back(number, written.map(|proposal| proposal.ballot), paxos.majority());
            }
        }
    }

    /// Takes back an acceptor's acceptances above a ballot: its hanging disk never wrote them, so they were never sent.
    fn take_back(&mut self, acceptor: usize, written: Option<Ballot>, majority: usize) {
        let proposals = Arc::make_mut(&mut self.proposals);
        let unwritten = proposals.iter_mut().filter(|(proposal, _)| Some(proposal.ballot) > written);
        unwritten.for_each(|(_, accepted)| accepted.remove(acceptor));
        self.chosen.retain_mut(|chosen| {
            // A proposal that was dropped from `proposals` was chosen long ago, so it stays chosen.
            if !proposals.iter().any(|(proposal, _)| proposal == chosen) {
                return true;
            }
            let chooses = |(own, accepted): &&(Proposal, RoleSet)| {
                own.value == chosen.value && accepted.count() >= majority
            };
            let Some((lowest, _)) = proposals.iter().find(chooses) else { return false };
            *chosen = *lowest;
            true
        });
    }

    fn propose(&mut self, proposal: Proposal) {
        if let Err(at) = self.find(proposal) {
            self.remember(proposal, at);
        }
    }

    fn remember(&mut self, proposal: Proposal, at: usize) {
        let near = [at.checked_sub(1), Some(at)].into_iter().flatten();
        let same =
            near.filter_map(|at| self.proposals.get(at)).find(|(own, _)| own.ballot == proposal.ballot);
        if let (Some((other, _)), None) = (same, self.clash) {
            self.clash = Some((*other, proposal));
        }
        match self.highest.binary_search_by_key(&proposal.value, |(value, _)| *value) {
            Ok(at) => self.highest[at].1 = self.highest[at].1.max(proposal.ballot),
            Err(at) => self.highest.insert(at, (proposal.value, proposal.ballot)),
        }
        let proposals = Arc::make_mut(&mut self.proposals);
        if proposals.len() < PROPOSALS_MAX {
            return proposals.insert(at, (proposal, RoleSet::default()));
        }
        let is_known =
            |own: &Proposal| self.chosen.iter().any(|c| c.value == own.value && c.ballot <= own.ballot);
        let is_idle = |(own, accepted): &(Proposal, RoleSet)| accepted.count() == 0 || is_known(own);
        let gone = proposals.iter().position(is_idle).unwrap_or(0);
        proposals.remove(gone);
        proposals.insert(at - usize::from(gone < at), (proposal, RoleSet::default()));
    }

    fn accept(&mut self, proposal: Proposal, acceptor: usize, majority: usize) {
        self.propose(proposal);
        let Ok(at) = self.find(proposal) else { return };
        if self.proposals[at].1.has(acceptor) {
            return;
        }
        let accepted = &mut Arc::make_mut(&mut self.proposals)[at].1;
        accepted.insert(acceptor);
        if accepted.count() < majority {
            return;
        }
        match self.chosen.iter_mut().find(|chosen| chosen.value == proposal.value) {
            Some(chosen) => chosen.ballot = chosen.ballot.min(proposal.ballot),
            None => self.chosen.push(proposal),
        }
    }

    fn find(&self, proposal: Proposal) -> Result<usize, usize> {
        self.proposals.binary_search_by_key(&proposal, |(own, _)| *own)
    }

    /// The values that a proposer has seen chosen.
    pub(super) fn acknowledged(&self) -> impl Iterator<Item = Word> {
        Word::ALL.iter().copied().filter(|value| self.acknowledged.0 >> *value as u8 & 1 == 1)
    }

    /// Returns the remembered proposals in order, each with the acceptors that have ever accepted it.
    #[doc(hidden)]
    pub fn proposals(&self) -> &[(Proposal, RoleSet)] {
        &self.proposals
    }

    /// Whether somebody asked for a value.
    pub(super) const fn is_wished(&self, value: Word) -> bool {
        self.wished >> value as u8 & 1 == 1
    }

    /// Returns a chosen proposal and a proposal of a different value in a higher ballot, if there is such a pair (a violation of P2b).
    pub(super) fn strayed(&self) -> Option<(Proposal, Proposal)> {
        self.chosen.iter().find_map(|chosen| {
            let strays =
                |(value, ballot): &&(Word, Ballot)| *value != chosen.value && *ballot > chosen.ballot;
            let (value, ballot) = *self.highest.iter().find(strays)?;
            Some((*chosen, Proposal { ballot, value }))
        })
    }

    /// Returns each proposal's set of acceptors, mutably, so that symmetry reduction can rename them.
    pub(super) fn accepted_mut(&mut self) -> impl Iterator<Item = &mut RoleSet> {
        Arc::make_mut(&mut self.proposals).iter_mut().map(|(_, accepted)| accepted)
    }
}
