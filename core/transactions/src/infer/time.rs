//! Process order and real-time order.

use crate::Order;
use crate::graph::{Cause, Graph, Targets};
use crate::transaction::{Access, Outcome, Transactions};
use std::collections::BTreeMap;

/// Some transactions in the order of their invocations, together and by process.
pub(super) struct Schedule<'a> {
    transactions: &'a Transactions,
    pub all: Targets,
    by_process: BTreeMap<u32, Targets>,
}

impl<'a> Schedule<'a> {
    pub(super) fn new(transactions: &'a Transactions, members: &[u32], graph: &mut Graph) -> Self {
        let mut by_process: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
        for &member in members {
            by_process.entry(transactions.get(member).process).or_default().push(member);
        }
        let by_process = by_process.iter().map(|(&process, own)| (process, graph.add_targets(own))).collect();
        Self { transactions, all: graph.add_targets(members), by_process }
    }

    /// Adds edges to the members that began after the member `earlier` had committed.
    pub(super) fn add_edges_after(
        &self,
        earlier: u32,
        from: Access,
        cause: fn(Order) -> Cause,
        graph: &mut Graph,
    ) {
        let earlier = self.transactions.get(earlier);
        let Outcome::Committed(returned) = earlier.outcome else { return };
        for (order, targets) in
            [(Order::Process, &self.by_process[&earlier.process]), (Order::RealTime, &self.all)]
        {
            let begun =
                targets.transactions().partition_point(|&id| self.transactions.get(id).invoked < returned);
            graph.add_edges(from, cause(order), targets, begun);
        }
    }
}

/// Adds edges from each committed transaction to all that began after it had ended.
pub(crate) fn infer(transactions: &Transactions, graph: &mut Graph) {
    let members: Vec<u32> = (0..transactions.all.len() as u32).collect();
    let schedule = Schedule::new(transactions, &members, graph);
    for transaction in members {
        schedule.add_edges_after(transaction, Access { transaction, step: 0 }, Cause::Later, graph);
    }
}
