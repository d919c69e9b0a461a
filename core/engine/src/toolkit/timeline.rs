//! The state of all nodes after each of the last steps, and the periods in which something holds. Figures of the form
//! [`Intervals`](crate::view::figure::intervals::Intervals) are built from it.

use crate::base::action::{Command, Ways};
use crate::base::id::NodeId;
use crate::base::time::{LocalTime, Time};
use crate::protocol::{Cell, Past, PastStep, Protocol};
use crate::view::Status;
use crate::view::figure::intervals::{Bar, BarKind};

/// One node at one time.
pub struct NodeAt<'a, P: Protocol> {
    /// The node's state, or its disk while it is crashed.
    pub cell: &'a Cell<P::State, P::Durable>,
    /// Whether the node is running, paused or crashed.
    pub status: Status,
    /// The reading of the node's local clock if the protocol sets [`Checks::sees_clocks`](crate::protocol::Checks::sees_clocks); otherwise the global simulated time.
    pub clock: LocalTime,
    /// A bit for each node whose link to this one is cut.
    cut_senders: u64,
}

impl<P: Protocol> Clone for NodeAt<'_, P> {
    fn clone(&self) -> Self {
        Self { cell: self.cell, status: self.status, clock: self.clock, cut_senders: self.cut_senders }
    }
}

/// All nodes at one time.
pub struct Snapshot<'a, P: Protocol> {
    /// The true time.
    pub at: Time,
    /// The step that led to it, if there is one.
    pub step: Option<&'a PastStep<P>>,
    /// The nodes, by index.
    pub nodes: Vec<NodeAt<'a, P>>,
}

impl<'a, P: Protocol> Snapshot<'a, P> {
    /// Returns a node.
    pub fn node(&self, id: NodeId) -> &NodeAt<'a, P> {
        &self.nodes[id.index()]
    }

    /// Returns a node's state, or `None` while it is crashed.
    pub fn state(&self, id: NodeId) -> Option<&'a P::State> {
        match self.node(id).cell {
            Cell::Up(state) => Some(state),
            Cell::Down(_) => None,
        }
    }

    /// Returns whether the link from one node to another is cut.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.node(to).cut_senders & bit(from) != 0
    }

    /// Returns whether either link between two nodes is cut.
    pub fn are_apart(&self, one: NodeId, other: NodeId) -> bool {
        self.is_cut(one, other) || self.is_cut(other, one)
    }

    /// Returns whether a rule fired in the step that led to it.
    pub fn has_fired(&self, rule: &str) -> bool {
        self.step.is_some_and(|step| step.rules.contains(&rule))
    }
}

/// A period in which a value stayed the same.
pub struct Period<'t, 'a, P: Protocol, V> {
    /// The value.
    pub value: V,
    /// When the period began.
    pub from: Time,
    /// The first snapshot after it; `None` if it still lasts.
    pub end: Option<&'t Snapshot<'a, P>>,
}

impl<P: Protocol, V> Period<'_, '_, P, V> {
    /// Returns when the period ended, if it has.
    pub fn to(&self) -> Option<Time> {
        self.end.map(|end| end.at)
    }

    /// Returns a bar that covers it.
    pub fn bar(&self, kind: BarKind, label: impl Into<String>) -> Bar {
        Bar::new(self.from, self.to(), kind, label)
    }
}

/// Snapshots in the order of time. There is always at least one, and the last is the present.
pub struct Timeline<'a, P: Protocol>(pub Vec<Snapshot<'a, P>>);

impl<'a, P: Protocol> Timeline<'a, P> {
    /// Returns a snapshot from before the first known step, one after each step, and one for the present if time has passed since.
    pub fn of(past: &Past<'a, P>) -> Self {
        let mut nodes = first_nodes(past);
        let mut snapshots = vec![Snapshot { at: past.since(), step: None, nodes: nodes.clone() }];
        for step in past.steps {
            if let Some(change) = &step.change {
                nodes[change.node.index()].cell = &*change.after;
            }
            if let Some(command) = &step.command {
                apply(&mut nodes, command);
            }
            set_clocks_after(&mut nodes, step);
            snapshots.push(Snapshot { at: step.at, step: Some(step), nodes: nodes.clone() });
        }
        if past.steps.last().map_or(past.since(), |step| step.at) < past.now {
            set_clocks(&mut nodes, past.now, |id| past.nodes.clock_error_us(id));
            snapshots.push(Snapshot { at: past.now, step: None, nodes });
        }
        Self(snapshots)
    }

    /// Drops what lies before a time.
    pub fn forget_before(&mut self, time: Time) {
        let earlier = self.0.partition_point(|snapshot| snapshot.at < time);
        if earlier > 0 {
            self.0.drain(..earlier - 1);
            (self.0[0].at, self.0[0].step) = (time, None);
        }
    }

    /// Returns the time of the first snapshot.
    pub fn start(&self) -> Time {
        self.0[0].at
    }

    /// Returns the snapshot of the current step.
    pub fn current(&self) -> &Snapshot<'a, P> {
        &self.0[self.0.len() - 1]
    }

    /// Returns the periods in which `value_of` gives one and the same value, oldest first.
    pub fn periods<V: PartialEq>(
        &self,
        value_of: impl Fn(&Snapshot<'a, P>) -> Option<V>,
    ) -> Vec<Period<'_, 'a, P, V>> {
        let mut periods: Vec<Period<'_, 'a, P, V>> = vec![];
        for snapshot in &self.0 {
            let value = value_of(snapshot);
            if let Some(open) = periods.last_mut().filter(|period| period.end.is_none()) {
                if value.as_ref() == Some(&open.value) {
                    continue;
                }
                open.end = Some(snapshot);
            }
            periods.extend(value.map(|value| Period { value, from: snapshot.at, end: None }));
        }
        periods
    }

    /// Returns bars for the periods in which a node was crashed, paused or cut off. A partition outlasts a crash or a pause,
    /// so the bar then names both faults.
    pub fn faults(&self, id: NodeId, is_cut_off: impl Fn(&Snapshot<'a, P>) -> bool) -> Vec<Bar> {
        let periods = self.periods(|snapshot| match (snapshot.node(id).status, is_cut_off(snapshot)) {
            (Status::Crashed, false) => Some((BarKind::Crashed, "crashed", "crashed")),
            (Status::Crashed, true) => Some((BarKind::Crashed, "crashed and cut off", "crashed")),
            (Status::Paused, false) => Some((BarKind::Paused, "paused", "paused")),
            (Status::Paused, true) => Some((BarKind::Paused, "paused and cut off", "paused")),
            (Status::Up, true) => Some((BarKind::CutOff, "cut off", "cut off")),
            (Status::Up, false) => None,
        });
        let bar = |period: &Period<'_, 'a, P, _>| {
            let (kind, label, short_label) = period.value;
            let bar = period.bar(kind, label);
            if label == short_label { bar } else { bar.or_short(short_label) }
        };
        periods.iter().map(bar).collect()
    }
}

/// Returns the nodes before the first known step, by undoing the steps. A cut or a pause from before these steps is missed if they
/// end it by a heal or a crash, since neither says what it ended.
fn first_nodes<'a, P: Protocol>(past: &Past<'a, P>) -> Vec<NodeAt<'a, P>> {
    let clock = LocalTime(past.since().us());
    let cells = past.nodes.iter().zip(&past.statuses);
    let mut nodes: Vec<NodeAt<'a, P>> =
        cells.map(|((_, cell), &status)| NodeAt { cell, status, clock, cut_senders: 0 }).collect();
    for cut in past.cuts.iter() {
        nodes[cut.to.index()].cut_senders |= bit(cut.from);
    }
    for step in past.steps.iter().rev() {
        if let Some(change) = &step.change {
            nodes[change.node.index()].cell = &*change.before;
        }
        match &step.command {
            Some(Command::Crash(id) | Command::Pause(id)) => nodes[id.index()].status = Status::Up,
            Some(Command::Restart(id)) => nodes[id.index()].status = Status::Crashed,
            Some(Command::Resume(id)) => nodes[id.index()].status = Status::Paused,
            Some(Command::Cut { from, to, ways, .. }) => set_cut(&mut nodes, from, to, *ways, false),
            _ => {}
        }
    }
    if let Some(first) = past.steps.first().filter(|_| !past.is_whole_run()) {
        set_clocks_after(&mut nodes, first);
    }
    nodes
}

fn apply<P: Protocol>(nodes: &mut [NodeAt<'_, P>], command: &Command) {
    match command {
        Command::Crash(id) => nodes[id.index()].status = Status::Crashed,
        Command::Pause(id) => nodes[id.index()].status = Status::Paused,
        Command::Restart(id) | Command::Resume(id) => nodes[id.index()].status = Status::Up,
        Command::Cut { from, to, ways, .. } => set_cut(nodes, from, to, *ways, true),
        Command::Heal { from, to, ways } => set_cut(nodes, from, to, *ways, false),
        Command::HealAll => nodes.iter_mut().for_each(|node| node.cut_senders = 0),
        _ => {}
    }
}

fn set_cut<P: Protocol>(
    nodes: &mut [NodeAt<'_, P>],
    from: &[NodeId],
    to: &[NodeId],
    ways: Ways,
    is_cut: bool,
) {
    let mut set = |senders: &[NodeId], receivers: &[NodeId]| {
        let bits = senders.iter().fold(0, |bits, id| bits | bit(*id));
        for receiver in receivers {
            let cut = &mut nodes[receiver.index()].cut_senders;
            *cut = if is_cut { *cut | (bits & !bit(*receiver)) } else { *cut & !bits };
        }
    };
    set(from, to);
    if ways == Ways::Both {
        set(to, from);
    }
}

fn set_clocks_after<P: Protocol>(nodes: &mut [NodeAt<'_, P>], step: &PastStep<P>) {
    set_clocks(nodes, step.at, |id| step.clock_errors_us.get(id.index()).copied().unwrap_or(0));
}

fn set_clocks<P: Protocol>(nodes: &mut [NodeAt<'_, P>], at: Time, error_us: impl Fn(NodeId) -> i64) {
    for (index, node) in nodes.iter_mut().enumerate() {
        node.clock = LocalTime(at.us().saturating_add_signed(error_us(NodeId::at(index))));
    }
}

/// Returns the bit of a node; 0 from the 65th node on, whose cuts are not tracked.
fn bit(id: NodeId) -> u64 {
    1u64.checked_shl(u32::from(id.0)).unwrap_or(0)
}

/// Joins names as a sentence does: `c1`, `c1 and c2`, `c1, c2 and c3`.
pub fn names<P: Protocol>(past: &Past<'_, P>, ids: &[NodeId]) -> String {
    let names: Vec<String> = ids.iter().map(|id| past.name(*id)).collect();
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}

/// Rounds a length of time for a label: to milliseconds from 10 ms on, and to hundredths of a second from 1 s on.
pub const fn rounded(us: u64) -> Time {
    let unit = match us {
        0..10_000 => 1,
        10_000..1_000_000 => 1_000,
        _ => 10_000,
    };
    Time(us).after(unit / 2).cut_to(unit)
}
