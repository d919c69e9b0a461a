//! Tries the orders of the registers' writes, which finds the anomalies that no single rule of inference shows.
//!
//! The problem is NP-complete (Papadimitriou 1979), so the work is bounded, and a long history is searched in overlapping windows.
//! An order that explains a history also explains each part of it, without the reads of writes outside that part. So a window that has
//! no order rules the model out.

mod polygraph;

use crate::findings::Findings;
use crate::infer::ReadsFrom;
use crate::transaction::Transactions;
use crate::words::no_order;
use crate::{Kind, Model, Order};
use polygraph::{MEMBERS_MAX, Polygraph};

/// The models that depend on the order of writes, each with the anomaly that violates it. Stronger models come first.
const LEVELS: [(Model, Kind); 6] = [
    (Model::StrictSerializable, Kind::NoSerialOrder(Order::RealTime)),
    (Model::StrongSnapshotIsolation, Kind::NoSnapshotOrder(Order::RealTime)),
    (Model::StrongSessionSerializable, Kind::NoSerialOrder(Order::Process)),
    (Model::StrongSessionSnapshotIsolation, Kind::NoSnapshotOrder(Order::Process)),
    (Model::Serializable, Kind::NoSerialOrder(Order::Data)),
    (Model::SnapshotIsolation, Kind::NoSnapshotOrder(Order::Data)),
];
/// Maximum total search effort, in the units of [`Polygraph::work`]. Checked only between windows (batches of transactions).
const WORK_MAX: usize = 40_000_000;

/// An incremental search for an order of writes that is consistent with a history's reads. Each step checks a sliding window of transactions.
pub(crate) struct Orders {
    /// The entries of [`LEVELS`] whose models have not been ruled out yet.
    open: Vec<(Model, Kind)>,
    /// The id of the first transaction in the next window to search.
    start: u32,
    end: u32,
    work: usize,
}

impl Orders {
    /// Prepares the search for the consistency models that are not in `ruled_out`.
    pub(crate) fn new(all: &Transactions, reads_from: &ReadsFrom, ruled_out: &[Model]) -> Self {
        let mut open = LEVELS.to_vec();
        open.retain(|(model, _)| reads_from.writer_count() > 1 && !ruled_out.contains(model));
        open.retain(|(model, _)| model.order() <= all.known_order);
        Self { open, start: 0, end: all.all.len() as u32, work: 0 }
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.open.is_empty() || self.start == self.end || self.work > WORK_MAX
    }

    /// Searches the next window of transactions, and adds an anomaly to `findings` if no order explains the window under some model.
    pub(crate) fn advance(&mut self, all: &Transactions, reads_from: &ReadsFrom, findings: &mut Findings) {
        let window = self.next_window(reads_from);
        let mut has_order = |members: &[u32], kind| {
            let mut polygraph = Polygraph::new(all, reads_from, members, kind);
            let result = polygraph.has_order();
            self.work += polygraph.work;
            result
        };
        let (mut satisfied, mut violated) = (Vec::<Model>::new(), vec![]);
        for &(model, kind) in &self.open {
            if !satisfied.iter().any(|stronger| stronger.forbids(kind)) {
                match has_order(&window, kind) {
                    Some(true) => satisfied.push(model),
                    Some(false) => violated.push((model, kind)),
                    None => {}
                }
            }
        }
        while let Some((_, kind)) = violated.pop() {
            // Shrink the counterexample to the transactions that the anomaly needs.
            let mut members = window.clone();
            for index in (0..members.len()).rev() {
                let member = members.remove(index);
                if has_order(&members, kind) != Some(false) {
                    members.insert(index, member);
                }
            }
            findings.add(kind, &members, || no_order(all, kind, &members));
            violated.retain(|(model, _)| !model.forbids(kind));
            self.open.retain(|(model, _)| !model.forbids(kind));
        }
    }

    /// Advances the sliding window, and returns its sorted transaction ids: a consecutive range, plus the writers that the range read from.
    /// Successive windows overlap by half.
    fn next_window(&mut self, reads_from: &ReadsFrom) -> Vec<u32> {
        let mut members = vec![];
        for next in self.start..self.end {
            for id in [next].into_iter().chain(reads_from.sources(next).filter_map(|(_, writer)| writer)) {
                let Err(position) = members.binary_search(&id) else { continue };
                if members.len() == MEMBERS_MAX {
                    self.start += ((next - self.start) / 2).max(1);
                    return members;
                }
                members.insert(position, id);
            }
        }
        self.start = self.end;
        members
    }
}
