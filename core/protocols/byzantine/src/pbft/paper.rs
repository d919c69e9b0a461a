//! The paper's rules, regardless of which rule a faulty variant has switched off. Explanations of steps use these rules, so that a
//! check that a variant skips is shown as skipped, and a condition that fails is never shown as holding.

use super::Pbft;
use super::message::{Checkpoint, Phase, Proposal, ViewChange};
use super::signing::Signed;
use super::state::{Slot, View};

impl Pbft {
    /// Returns the quorum size that the paper requires, so that any two quorums share a correct replica.
    pub(super) const fn quorum_due(&self) -> usize {
        (self.n + self.faulty_max() + 2) / 2
    }

    /// Returns the number of votes that the paper requires in `phase`.
    pub(super) fn due(&self, phase: Phase) -> usize {
        self.needed(phase) + self.quorum_due() - self.quorum()
    }

    /// Returns this configuration with the paper's rules for certificates restored; `None` if it already follows those rules.
    fn paper(&self) -> Option<Self> {
        let is_lax = self.quorum() < self.quorum_due() || self.ignores_digests || self.believes_signatures;
        is_lax.then(|| Self {
            needs_f_plus_1: false,
            needs_2f_plus_1: false,
            ignores_digests: false,
            believes_signatures: false,
            ..self.clone()
        })
    }

    /// Returns whether a check that passed in this configuration also passes under the paper's rules.
    pub(super) fn holds_by_the_paper(&self, holds: impl Fn(&Self) -> bool) -> bool {
        self.paper().is_none_or(|paper| holds(&paper))
    }

    /// Returns the number of votes for `proposal` that are valid under the paper's rules.
    pub(super) fn count_due(&self, slot: &Slot, proposal: &Proposal, phase: Phase) -> usize {
        let Some(paper) = self.paper() else { return self.counting(slot, proposal, phase).count() };
        paper.counting(slot, proposal, phase).filter(|vote| vote.is_genuine(&self.keys)).count()
    }

    /// Returns whether the slot's request is prepared in `view` under the paper's rules.
    pub(super) fn is_prepared_due(&self, slot: &Slot, view: View) -> bool {
        let is_cert = |paper: &Self| slot.prepared.as_ref().is_some_and(|cert| paper.is_prepared_cert(cert));
        slot.is_prepared_in(view) && self.holds_by_the_paper(is_cert)
    }

    /// Returns the number of checkpoint messages in `all` that have a valid signature.
    pub(super) fn checkpoints_due<'a>(&self, all: impl Iterator<Item = &'a Signed<Checkpoint>>) -> usize {
        all.filter(|checkpoint| checkpoint.is_genuine(&self.keys)).count()
    }

    /// Returns the number of view-change messages in `all` that are valid under the paper's rules.
    pub(super) fn changes_due<'a>(&self, all: impl Iterator<Item = &'a Signed<ViewChange>>) -> usize {
        let Some(paper) = self.paper() else { return all.count() };
        let is_valid = |change: &&Signed<ViewChange>| {
            let flaws = paper.flaws(change);
            flaws.checkpoint && flaws.certificates && paper.is_genuine(change)
        };
        all.filter(is_valid).count()
    }
}
