//! Decides whether some order of a few transactions explains their reads.
//!
//! A transaction has two events: its snapshot, at which it reads, and its commit. In a serial order the two events coincide.
//! If A and B write the same key, the search must choose which is first. If A is first, A commits before B's snapshot, and
//! every reader of A's write takes its snapshot before B commits. The search makes the forced choices, and backtracks over
//! the remaining choices.

use crate::infer::ReadsFrom;
use crate::transaction::{Access, Outcome, Transactions};
use crate::{Kind, Order};
use std::collections::BTreeMap;

/// Maximum number of transactions in one search. Each transaction needs two bits of [`Events`].
pub(super) const MEMBERS_MAX: usize = 64;
/// Maximum search effort for one `Polygraph`, in the units of [`Polygraph::work`].
const WORK_MAX: usize = 1_000_000;
/// The cost added to `Polygraph::work` for adding a set of edges or looking up a key.
const STEP_WORK: usize = 16;

/// A bit set of snapshot and commit events. Bit `i` is the snapshot of the search's `i`th transaction.
type Events = u128;
/// Edges with a common target: the set of source events, and the index of the target event.
type Edges = (Events, usize);
/// The two possible orders of two transactions that write the same key, each given as the edges that the order implies.
type Choice = [[Edges; 2]; 2];

/// Constraints on the order of snapshot and commit events: required edges, plus either-or choices between two sets of edges.
pub(super) struct Polygraph {
    event_count: usize,
    known: Vec<Edges>,
    choices: Vec<Choice>,
    /// The amount of search work done so far. Examining one [`Choice`] counts as one unit.
    pub work: usize,
}

impl Polygraph {
    /// Builds the ordering constraints on the transactions `members` (sorted ids). If no order meets them, they show the anomaly `kind`.
    ///
    /// A transaction of unknown outcome counts as committed: if nobody read its writes, it can be ordered last.
    pub(super) fn new(all: &Transactions, reads_from: &ReadsFrom, members: &[u32], kind: Kind) -> Self {
        let count = members.len();
        let offset = if matches!(kind, Kind::NoSnapshotOrder(_)) { count } else { 0 };
        let mut work = count * STEP_WORK;
        // Sets of members have the bits of their snapshots, and a shift by `offset` gives their commits.
        let mut writers = BTreeMap::<Access, Events>::new();
        for (member, &id) in members.iter().enumerate() {
            for key in reads_from.written_keys(id) {
                *writers.entry(key).or_default() |= 1 << member;
                work += STEP_WORK;
            }
        }
        let (mut known, mut choices) = (vec![], vec![]);
        // For each pair of writers, the transactions that read the first writer's version of a key that both wrote.
        let mut readers: Vec<Events> = vec![0; count * count];
        // For each writer, the transactions that read the initial state of a key that the writer wrote.
        let mut initial_readers: Vec<Events> = vec![0; count];
        for (reader, &id) in members.iter().enumerate() {
            let mut earlier = predecessors(all, members, id, kind.order());
            for (key, source) in reads_from.sources(id) {
                work += STEP_WORK;
                let by_writer = match source.map(|source| members.binary_search(&source)) {
                    None => &mut initial_readers[..],
                    Some(Ok(source)) => {
                        earlier |= 1 << source;
                        &mut readers[source * count..]
                    }
                    Some(Err(_)) => continue,
                };
                for writer in indices(writers.get(&key).map_or(0, |own| own & !(1 << reader))) {
                    by_writer[writer] |= 1 << reader;
                }
            }
            known.push((earlier << offset, reader));
        }
        let in_order = |a: usize, b: usize| [(1 << (a + offset), b), (readers[a * count + b], b + offset)];
        for (member, &id) in members.iter().enumerate() {
            known.push((initial_readers[member] | (Events::from(offset > 0) << member), member + offset));
            let rivals = reads_from.written_keys(id).fold(0, |rivals, key| rivals | writers[&key]);
            for rival in indices(rivals).take_while(|&rival| rival < member) {
                choices.push([in_order(rival, member), in_order(member, rival)]);
            }
        }
        Self { event_count: count + offset, known, choices, work }
    }

    /// Returns whether some order of the events meets all constraints, or `None` if the search ran out of budget.
    pub(super) fn has_order(&mut self) -> Option<bool> {
        let mut order = PartialOrder((0..self.event_count).map(|event| 1 << event).collect());
        for &edges in &self.known {
            if !order.allows(edges) {
                return Some(false);
            }
            order.add(edges);
        }
        self.search(order, 0)
    }

    /// Returns whether `order`, which satisfies `choices[..made]`, can be extended to satisfy all choices; `None` if `WORK_MAX` is exceeded.
    fn search(&mut self, mut order: PartialOrder, mut made: usize) -> Option<bool> {
        while made < self.choices.len() {
            self.work += self.choices.len() - made;
            if self.work > WORK_MAX {
                return None;
            }
            let first_open = made;
            for index in first_open..self.choices.len() {
                let choice = self.choices[index];
                match choice.map(|side| side.iter().all(|&edges| order.allows(edges))) {
                    [true, true] => continue,
                    [false, false] => return Some(false),
                    [_, is_second] => self.choose(&mut order, choice[usize::from(is_second)]),
                }
                self.choices.swap(made, index);
                made += 1;
            }
            if made == first_open {
                let ([first, second], mut guess) = (self.choices[made], order.clone());
                made += 1;
                self.choose(&mut guess, first);
                if self.search(guess, made)? {
                    break;
                }
                self.choose(&mut order, second);
            }
        }
        Some(true)
    }

    fn choose(&mut self, order: &mut PartialOrder, side: [Edges; 2]) {
        self.work += STEP_WORK;
        for edges in side {
            order.add(edges);
        }
    }
}

/// A transitively closed order of events. Element `i` is a bit set that contains event `i` and every event that must follow it.
#[derive(Clone)]
struct PartialOrder(Vec<Events>);

impl PartialOrder {
    fn allows(&self, (from, to): Edges) -> bool {
        self.0[to] & from == 0
    }

    fn add(&mut self, (from, to): Edges) {
        if indices(from).any(|event| self.0[event] & (1 << to) == 0) {
            let later = self.0[to];
            self.0.iter_mut().filter(|own| **own & from != 0).for_each(|own| *own |= later);
        }
    }
}

/// Returns the set of transactions in `members` that must precede transaction `id` under `order`.
fn predecessors(all: &Transactions, members: &[u32], id: u32, order: Order) -> Events {
    let own = all.get(id);
    members.iter().enumerate().fold(0, |set, (member, &other)| {
        let other = all.get(other);
        let needed = if other.process == own.process { Order::Process } else { Order::RealTime };
        let has_ended = matches!(other.outcome, Outcome::Committed(end) if end < own.invoked);
        set | (Events::from(has_ended && needed <= order) << member)
    })
}

fn indices(mut set: Events) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let index = set.trailing_zeros() as usize;
        set &= set.checked_sub(1)?;
        Some(index)
    })
}
