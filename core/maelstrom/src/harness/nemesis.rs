//! Injects and repairs faults. Each nemesis alternates between the two, at times that depend only on the options.
//!
//! Each fault, and each gap between faults, lasts 0.5 to 1.5 times the nemesis interval. The first fault begins within half an interval.
//! The interval is at most half the time limit.

use super::options::Purpose;
use super::{Harness, MS, Timer};
use playground_engine::internal::Stream;
use playground_recording::{EndpointId, Fault, FaultKind, Nemesis};

/// How many of 1,000 messages are lost or duplicated.
const CHANCE_PERMILLE: u16 = 250;
const INTERVAL_MIN_US: u64 = 10 * MS;

type Links = Vec<(EndpointId, EndpointId)>;

impl Harness {
    pub(super) fn active_faults(&self) -> impl Iterator<Item = &FaultKind> {
        self.active.values().map(|index| &self.recording.faults[*index].kind)
    }

    /// Returns the mean time between a nemesis's actions, capped so that the first fault begins and ends within the time limit.
    fn nemesis_interval_us(&self) -> u64 {
        self.options.nemesis_interval_us.min(self.options.time_limit_us / 2).max(INTERVAL_MIN_US)
    }

    pub(super) fn start_nemeses(&mut self) {
        let interval_us = self.nemesis_interval_us();
        for &nemesis in &self.options.setup.nemeses {
            let mut random = self.options.stream(Purpose::Nemesis(nemesis));
            let start_us = self.now_us + random.between(interval_us / 10, interval_us / 2);
            self.timers.insert((start_us, Timer::Nemesis(nemesis)));
            self.nemeses.insert(nemesis, random);
        }
    }

    pub(super) fn stop_nemeses(&mut self) {
        for nemesis in Nemesis::ALL {
            self.repair(nemesis);
        }
    }

    pub(super) fn on_nemesis(&mut self, nemesis: Nemesis, due_us: u64) {
        let mut random = self.nemeses.remove(&nemesis).expect("the nemesis has started");
        let interval_us = self.nemesis_interval_us();
        let next_us = due_us + random.between(interval_us / 2, interval_us * 3 / 2);
        self.timers.insert((next_us, Timer::Nemesis(nemesis)));
        if !self.repair(nemesis)
            && let Some(kind) = self.choose_fault(nemesis, &mut random)
        {
            self.inject(kind);
        }
        self.nemeses.insert(nemesis, random);
    }

    /// Injects the script's fault at `index`, after repairing any active fault of the same nemesis.
    /// A crash or pause is skipped if its node is already down or paused.
    pub(super) fn on_scripted_fault(&mut self, index: usize) {
        let kind =
            self.options.script.as_ref().expect("a script has set the timer").faults[index].kind.clone();
        self.repair(kind.nemesis());
        if !matches!(kind, FaultKind::Crash(node) | FaultKind::Pause(node) if !self.nodes[node.index()].is_running())
        {
            self.inject(kind);
        }
    }

    /// Returns a fault, unless there is no node or link to apply it to.
    fn choose_fault(&self, nemesis: Nemesis, random: &mut Stream) -> Option<FaultKind> {
        let mut nodes = Vec::from_iter(self.node_ids());
        for last in 1..nodes.len() {
            nodes.swap(last, random.below(last as u32 + 1) as usize);
        }
        let running = nodes.iter().copied().find(|node| self.nodes[node.index()].is_running());
        Some(match nemesis {
            Nemesis::Crash => FaultKind::Crash(running?),
            Nemesis::Pause => FaultKind::Pause(running?),
            _ if nodes.len() < 2 => return None,
            Nemesis::Partition => {
                let is_first = !self.recording.faults.iter().any(|fault| fault.kind.nemesis() == nemesis);
                partition(&nodes, is_first, random)
            }
            Nemesis::OneWay => {
                FaultKind::OneWay(split(&nodes, random.between(1, nodes.len() as u64 - 1) as usize))
            }
            Nemesis::Loss => FaultKind::Loss(CHANCE_PERMILLE),
            Nemesis::Duplicate => FaultKind::Duplicate(CHANCE_PERMILLE),
        })
    }

    fn inject(&mut self, kind: FaultKind) {
        let start_us = self.tick();
        match kind {
            FaultKind::Crash(node) => self.kill_node(node),
            FaultKind::Pause(node) => self.pause_node(node),
            _ => {}
        }
        self.active.insert(kind.nemesis(), self.recording.faults.len());
        self.recording.faults.push(Fault { kind, start_us, end_us: None });
    }

    /// Repairs the active fault of a nemesis, and returns whether there was such a fault.
    pub(super) fn repair(&mut self, nemesis: Nemesis) -> bool {
        let Some(index) = self.active.remove(&nemesis) else { return false };
        self.recording.faults[index].end_us = Some(self.tick());
        match self.recording.faults[index].kind {
            FaultKind::Crash(node) => self.start_node(node),
            FaultKind::Pause(node) => self.resume_node(node),
            _ => {}
        }
        true
    }
}

/// Returns a random partition of one of Jepsen's four kinds: halves, a minority third, a ring, or one isolated node.
/// Falls back to isolating one node if there are too few nodes for the chosen kind.
///
/// If `is_first`, the ring is never chosen: this may be the test's only partition, and in a ring messages can be relayed around every cut.
fn partition(nodes: &[EndpointId], is_first: bool, random: &mut Stream) -> FaultKind {
    FaultKind::Partition(match (random.below(4), nodes) {
        (0, _) => split(nodes, nodes.len() / 2),
        (1, _) if nodes.len() > 3 => split(nodes, (nodes.len() - 1) / 3),
        (2, _) if nodes.len() > 3 && !is_first => ring(nodes),
        // In a ring of three, each node hears only one other, and no pair can make a round trip.
        (2, &[a, b, c]) if !is_first => return FaultKind::OneWay(vec![(a, b), (b, c), (c, a)]),
        _ => split(nodes, 1),
    })
}

/// Returns the links from the first `count` nodes to the others.
fn split(nodes: &[EndpointId], count: usize) -> Links {
    links(nodes, |first, second| first < count && count <= second)
}

/// Returns the links to cut so that each node reaches a majority, but no two reach the same one.
fn ring(nodes: &[EndpointId]) -> Links {
    let reach = (nodes.len() / 2).div_ceil(2);
    links(nodes, |first, second| (second - first).min(nodes.len() + first - second) > reach)
}

/// Returns the pairs of nodes whose ascending positions satisfy `is_cut`.
fn links(nodes: &[EndpointId], is_cut: impl Fn(usize, usize) -> bool) -> Links {
    let positions = (0..nodes.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
    let cut = positions.filter(|(first, second)| is_cut(*first, *second));
    let mut links = Vec::from_iter(cut.map(|(first, second)| (nodes[first], nodes[second])));
    links.sort();
    links
}
