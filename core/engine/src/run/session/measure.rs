//! Computes a run's measures at its current step.

use super::Session;
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::base::operation::Outcome;
use crate::base::time::Time;
use crate::run::measure::{
    Asked, Disturbances, Evidence, Measure, PATIENCE_US, Setting, common, digits, is_per_client,
};
use crate::spec::operation::OperationKind;
use crate::view::figure::plot;
use crate::view::{Curve, GroupMeasures, LatencyChart, Lens, MeasureView, Measures, NodeFrame, Rank};
use std::collections::BTreeSet;

/// Maximum number of clients that get a column of measures each.
const GROUPS_MAX: usize = 6;
/// Maximum number of curves in the chart of latencies.
const CURVES_MAX: usize = 9;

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
        self.measures_at(self.now())
    }

    /// Like [`Session::measures`], at a `time` between the current step and the next. Clients that wait have then waited longer.
    pub fn measures_at(&self, time: Time) -> Measures {
        let (meta, disturbances) = (self.world.meta(), self.disturbances());
        self.with_evidence(|evidence, setting| {
            let evidence = &Evidence { now: time.max(evidence.now), ..*evidence };
            let view = |measure: &Measure, is_common| MeasureView {
                id: measure.id,
                title: measure.title,
                unit: measure.unit,
                text: measure.text.into(),
                value: (measure.value)(evidence),
                formula: measure.theory.map_or("", |theory| theory.formula),
                theory: (measure.theory.filter(|_| self.world.theory_applies(measure.id, &disturbances)))
                    .and_then(|theory| (theory.value)(setting)),
                is_common,
                disturbances: disturbances.names(),
            };
            let own = meta.measures.iter().map(|measure| view(measure, false));
            let mut values = Vec::from_iter(own.chain(common(meta).map(|measure| view(measure, true))));
            self.world.complete_measures(&mut values, evidence, &disturbances);
            for number in values.iter_mut().flat_map(|own| [&mut own.value, &mut own.theory]).flatten() {
                *number = rounded(*number);
            }
            Measures { values, sent: evidence.sent.to_vec() }
        })
    }

    /// Returns the latencies and outages of each region that has clients or, without regions, of each client.
    /// There are no groups if there would be only one, or more than six.
    pub fn measures_by_group(&self) -> Vec<GroupMeasures> {
        let measures = Vec::from_iter(common(self.meta()).filter(|measure| is_per_client(measure)));
        let groups = self.client_groups();
        if measures.is_empty() || !(2..=GROUPS_MAX).contains(&groups.len()) {
            return vec![];
        }
        self.with_evidence(|all, _| {
            let measure = |(name, nodes): (String, Vec<NodeId>)| {
                let operations = all.operations.iter().filter(|asked| nodes.contains(&asked.node));
                let clients = all.clients.iter().filter(|client| nodes.contains(client));
                let (operations, clients) =
                    (Vec::from_iter(operations.copied()), Vec::from_iter(clients.copied()));
                let own = Evidence { operations: &operations, clients: &clients, ..*all };
                let values = measures.iter().map(|measure| (measure.id, (measure.value)(&own).map(rounded)));
                GroupMeasures { name, values: values.collect() }
            };
            groups.into_iter().map(measure).collect()
        })
    }

    /// Returns the latency of each client up to the current step, or `None` if there is nothing to draw or there are over nine clients.
    pub fn latency_chart(&self) -> Option<LatencyChart> {
        common(self.meta()).next()?;
        self.with_evidence(|evidence, _| {
            let askers =
                Vec::from_iter(BTreeSet::from_iter(evidence.operations.iter().map(|asked| asked.node)));
            let curves = askers.iter().zip(evidence.latency_curves(&askers)).map(|(node, points)| {
                let region = self.regions().map(|map| &map.regions.0[map.region_of(*node)].name);
                let place = region.map(|name| format!(" in {name}")).unwrap_or_default();
                Curve { label: format!("{}{place}", self.name(*node)), is_theory: false, points }
            });
            let curves = Vec::from_iter(curves.filter(|curve| !curve.points.is_empty()));
            let has_outage = evidence.time_without_service().is_some_and(|us| us > 0.0);
            (1..=CURVES_MAX).contains(&curves.len()).then(|| LatencyChart {
                now: evidence.now,
                curves,
                outage_level: has_outage.then(|| plot::count(PATIENCE_US)),
                faults: evidence.fault_marks(),
            })
        })
    }

    /// Returns the name and nodes of each group of clients. In a system without clients, every region is a group.
    fn client_groups(&self) -> Vec<(String, Vec<NodeId>)> {
        let clients = self.clients();
        let Some(map) = self.regions() else {
            return clients.into_iter().map(|client| (self.name(client).to_string(), vec![client])).collect();
        };
        let regions = map.regions.0.iter().enumerate().map(|(at, own)| (own.name.clone(), map.nodes_in(at)));
        let is_group = |nodes: &[NodeId]| clients.is_empty() || clients.iter().any(|own| nodes.contains(own));
        regions.filter(|(_, nodes)| is_group(nodes)).collect()
    }

    fn clients(&self) -> Vec<NodeId> {
        let members = self.world.roster().iter().enumerate();
        members
            .filter(|(_, member)| member.kind == MemberKind::Client)
            .map(|(at, _)| NodeId::at(at))
            .collect()
    }

    /// Calls `read` with the inputs of measures and of formulas, up to the current step.
    fn with_evidence<T>(&self, read: impl FnOnce(&Evidence<'_>, &Setting<'_>) -> T) -> T {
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
            clients: &self.clients(),
            leads_first: self.leads_first(),
            gauges: &self.world.gauges(),
        };
        let is_steered = record.operations.len() > operations.len();
        read(&evidence, &Setting { is_steered, ..self.setting() })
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

fn rounded(number: f64) -> f64 {
    digits::round(number, digits::DECIMALS)
}
