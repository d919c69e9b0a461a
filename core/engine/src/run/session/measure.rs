//! Computes a run's measures at its current step.

use super::Session;
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::base::operation::Outcome;
use crate::run::measure::{Asked, Disturbances, Evidence, Measure, Setting, common, digits};
use crate::spec::operation::OperationKind;
use crate::view::{Lens, MeasureView, Measures, NodeFrame, Rank};

impl Session {
    /// Returns the number of messages of each kind that have been sent.
    #[doc(hidden)]
    pub fn sent_by_kind(&self) -> Vec<u64> {
        self.world
            .kernel()
            .sent()
            .iter()
            .take(self.world.meta().messages.len())
            .copied()
            .map(u64::from)
            .collect()
    }

    /// Returns the number of messages of each kind that have been sent after step `since`, up to the current step.
    ///
    /// The counts are in the order of [`Meta::messages`](crate::protocol::Meta::messages). From step 0, they include the messages
    /// that the nodes send when they start.
    pub fn sent_since(&self, since: u64) -> Vec<u64> {
        let mut sent = self.sent_by_kind();
        if since > 0 {
            let earlier = self.world_at(since.min(self.world.step()), false);
            for (count, before) in sent.iter_mut().zip(earlier.kernel().sent()) {
                *count = count.saturating_sub(u64::from(*before));
            }
        }
        sent
    }

    /// Returns the measures of the run up to the current step: the protocol's own, and then the common ones.
    pub fn measures(&self) -> Measures {
        let (branch, present) = (self.current_branch(), self.world.step());
        let meta = self.world.meta();
        let sent = self.sent_by_kind();
        let record = self.complete_record();
        let asked = record.operations.iter();
        // Only client commands are measured. Other operations are filtered out here and nowhere else.
        let kind_of = |at: u8| meta.operations.get(usize::from(at)).filter(|spec| spec.is_command());
        let served_failures = self.world.served_failures();
        let operations: Vec<Asked> = asked
            .filter_map(|entry| {
                let operation = entry.operation.operation;
                let reads = kind_of(operation)?.kind == OperationKind::Read;
                let returned = entry.returned.as_ref().filter(|(_, step, _)| *step <= present);
                let is_served =
                    |outcome| outcome != &Outcome::Fail || served_failures.contains(&entry.operation.id);
                let ended = returned.map(|(at, _, outcome)| (*at, is_served(outcome)));
                Some(Asked { node: entry.node, operation, reads, at: entry.at, ended })
            })
            .collect();
        let evidence = Evidence {
            params: &self.params,
            now: self.world.now(),
            sent: &sent,
            marks: &record.marks,
            milestones: &record.milestones,
            operations: &operations,
            commands: &branch.commands,
            roster: self.world.roster(),
            leads_first: self.leads_first(),
            gauges: &self.world.gauges(),
        };
        let is_steered = record.operations.len() > operations.len();
        let setting = Setting { is_steered, ..self.setting() };
        let disturbances = self.disturbances();
        let view = |measure: &Measure| MeasureView {
            id: measure.id,
            title: measure.title,
            unit: measure.unit,
            text: measure.text.into(),
            value: (measure.value)(&evidence),
            formula: measure.theory.map_or("", |theory| theory.formula),
            theory: (measure.theory.filter(|_| self.world.theory_applies(measure.id, &disturbances)))
                .and_then(|theory| (theory.value)(&setting)),
            disturbances: disturbances.names(),
        };
        let mut values = Vec::from_iter(meta.measures.iter().chain(common(meta)).map(view));
        self.world.complete_measures(&mut values, &evidence, &disturbances);
        for number in values.iter_mut().flat_map(|own| [&mut own.value, &mut own.theory]).flatten() {
            *number = digits::round(*number, digits::DECIMALS);
        }
        Measures { values, sent }
    }

    /// Returns the twins and faults of the run up to the current step.
    pub(crate) fn disturbances(&self) -> Disturbances {
        let commands = &self.current_branch().commands;
        let done = commands.partition_point(|(step, _)| *step < self.world.step());
        Disturbances::of(&self.params, &commands[..done], self.world.kernel().sent())
    }

    /// Returns the inputs of formulas and advice at the current step.
    pub(crate) fn setting(&self) -> Setting<'_> {
        Setting { params: &self.params, latency: self.world.kernel().latency(), is_steered: false }
    }

    /// Returns the server that is the leader at step 0, if any.
    fn leads_first(&self) -> Option<NodeId> {
        let first = self.current_branch().before(0);
        let frames = first.node_frames(&Lens::BARE);
        let leads = |node: &&NodeFrame| node.kind == MemberKind::Server && node.view.rank == Rank::Leads;
        frames.iter().find(leads).filter(|_| first.step() == 0).map(|node| node.id)
    }

    /// Returns a warning if a parameter's value is unwise, given the other parameters and the network.
    pub fn advice(&self, param: &str) -> Option<&'static str> {
        let setting = self.setting();
        let found = self.meta().advice.iter().find(|own| own.param == param && (own.is_so)(&setting));
        found.map(|own| own.text)
    }
}
