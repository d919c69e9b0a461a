//! Finds the shortest cycles of each class, from the narrowest class to the widest.
//!
//! Whether a model has a forbidden cycle follows from strongly connected components, in linear time. Only the search for the shortest
//! is bounded. A component yields a cycle only if that is shorter than its cycles of narrower classes, so one fault is not reported
//! again with recovery_steps.

mod class;
mod components;
mod shortest;

use crate::graph::{Graph, Hop};
use crate::transaction::Transactions;
use crate::words::cycle_anomaly;
use crate::{Anomaly, Kind};
use class::Class;
use components::Components;
use shortest::Finder;

/// The edges examined in one slice.
const SLICE_WORK: usize = 500_000;
/// The edges that the search of a component may examine.
const COMPONENT_WORK_MAX: usize = 1_000_000;
/// What each of its vertices adds to that.
const VERTEX_WORK_MAX: usize = 200;
/// No cycle is shorter.
const LENGTH_MIN: usize = 2;

/// The search of a complete graph.
pub(crate) struct Search {
    /// The components of the widest class. No cycle leaves them.
    widest: Components,
    pub classes_done: usize,
    current: Option<(Finder, Vec<ComponentSearch>)>,
    /// Each cycle begins with its earliest transaction.
    cycles: Vec<(Class, Vec<Hop>)>,
    /// The classes in which a component reached its limit.
    cut_short: Vec<Class>,
}

/// The search of one component, from each of its members in turn.
struct ComponentSearch {
    component: usize,
    next_member: usize,
    work: usize,
    /// The length of the shortest known cycle, also of a narrower class.
    length: usize,
    best: Option<Vec<Hop>>,
    is_cut_short: bool,
}

impl Search {
    pub(crate) fn class_count() -> usize {
        Class::all().count()
    }

    pub(crate) fn new(graph: &Graph) -> Self {
        let widest = Components::find(graph, Class::WIDEST, |_| true);
        let classes_done = if widest.members.is_empty() { Self::class_count() } else { 0 };
        Self { widest, classes_done, current: None, cycles: vec![], cut_short: vec![] }
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.classes_done == Self::class_count()
    }

    /// Finds the components of the next class, or does a slice of their searches.
    pub(crate) fn advance(&mut self, graph: &Graph) {
        let Some((finder, pending)) = &mut self.current else {
            self.current = Class::all().nth(self.classes_done).map(|class| self.begin(graph, class));
            return;
        };
        let slice_end = finder.work + SLICE_WORK;
        while let Some(search) = pending.last_mut() {
            if finder.work >= slice_end {
                return;
            }
            if search.advance(graph, finder) {
                self.cut_short.extend(search.is_cut_short.then_some(finder.class));
                if let Some(mut cycle) = search.best.take() {
                    let earliest = (0..cycle.len()).min_by_key(|&index| cycle[index].from);
                    cycle.rotate_left(earliest.unwrap_or(0));
                    self.cycles.push((Class::of(&cycle, graph), cycle));
                }
                pending.pop();
            }
        }
        self.current = None;
        self.classes_done += 1;
    }

    /// Returns the shortest cycle so far of each class that has one.
    pub(crate) fn anomalies(&self, transactions: &Transactions) -> impl Iterator<Item = Anomaly> {
        Class::all().filter_map(|class| {
            let cycles = self.cycles.iter().filter(|(own, _)| *own == class).map(|(_, cycle)| cycle);
            let shortest = cycles.clone().min_by_key(|cycle| (cycle.len(), cycle[0].from))?;
            let is_open = !self.is_finished() || self.cut_short.iter().any(|wider| wider.includes(class));
            let kind = Kind::Cycle(class.order, class.shape);
            Some(cycle_anomaly(
                transactions,
                kind,
                cycles.count(),
                shortest,
                is_open && shortest.len() > LENGTH_MIN,
            ))
        })
    }

    fn begin(&self, graph: &Graph, class: Class) -> (Finder, Vec<ComponentSearch>) {
        let components =
            Components::find(graph, class, |node| self.widest.of(class.vertex(node, false)).is_some());
        let mut searches: Vec<_> = (0..components.members.len()).map(ComponentSearch::new).collect();
        for (_, cycle) in self.cycles.iter().filter(|(narrower, _)| class.includes(*narrower)) {
            if let Some(component) =
                components.of(class.vertex(cycle[1].from.transaction, cycle[0].is_anti()))
            {
                searches[component].length = searches[component].length.min(cycle.len());
            }
        }
        (Finder::new(graph, class, components), searches)
    }
}

/// Finds one short cycle in each strongly connected component of `graph`, using edges of any kind. Returns each cycle's transaction ids.
pub(crate) fn short_cycles(graph: &Graph) -> Vec<Vec<u32>> {
    let mut finder = Finder::new(graph, Class::WIDEST, Components::find(graph, Class::WIDEST, |_| true));
    let cycles = (0..finder.components.members.len()).filter_map(|component| {
        let mut search = ComponentSearch::new(component);
        while !search.advance(graph, &mut finder) {}
        Some(search.best?.iter().map(|hop| hop.from.transaction).collect())
    });
    cycles.collect()
}

impl ComponentSearch {
    fn new(component: usize) -> Self {
        Self { component, next_member: 0, work: 0, length: usize::MAX, best: None, is_cut_short: false }
    }

    /// Searches from the next member. Returns whether the component is done.
    fn advance(&mut self, graph: &Graph, finder: &mut Finder) -> bool {
        let members = &finder.components.members[self.component];
        let last = members.len() - 1;
        if self.next_member < last && self.work > COMPONENT_WORK_MAX + VERTEX_WORK_MAX * members.len() {
            // The search from the latest member covers the whole component, so the limit changes no verdict.
            (self.next_member, self.is_cut_short) = (last, true);
        }
        let (start, work_before) = (members[self.next_member], finder.work);
        if let Some(cycle) = finder.cycle(graph, start, self.length - 1) {
            self.length = cycle.len();
            self.best = Some(cycle);
        }
        self.work += finder.work - work_before;
        self.next_member += 1;
        self.next_member > last || self.length == LENGTH_MIN
    }
}
