//! Stress runs: what random actions would almost never do. They make counts large and faults long.

use super::swarm::bad_links;
use super::{RandomRun, with_default_key};
use crate::faults::{Generator, is_leading, nodes_where};
use crate::search::FaultKind;
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::NodeId;
use playground_engine::internal::Stream;
use playground_engine::kernel::{LATENCY_MAX_US, LinkProfile};
use playground_engine::protocol::OperationKind;
use playground_engine::time::{MS, S};
use playground_engine::view::{Frame, MarkKind, MemberKind, Status};
use serde::{Deserialize, Serialize};

/// A small count of requests or restarts. It has two digits, to expose programs that compare numbers as strings (`"13" < "2"`).
pub(super) const FEW: u16 = 13;
/// Maximum duration of a partition in a non-stress run, in seconds.
const ORDINARY_SECONDS: u16 = 4;
/// Maximum number of steps in a `Stress::Outage` fault. The outage is cut short when it reaches this limit.
const OUTAGE_STEPS_MAX: u64 = 12_000;
/// Maximum number of steps in a `Stress::Outage` fault, not counting background activity such as heartbeats.
const OUTAGE_NOTABLE_STEPS_MAX: u64 = 3_500;
/// Maximum number of steps to simulate each time a stress run lets time pass, except during a `Stress::Outage` fault.
pub(super) const WAIT_STEPS_MAX: u64 = 1_000;
/// A stress run stops sending updates to a node once its state reaches this many bytes, well below the size limit for programs.
const STATE_BYTES_MAX: usize = 24 << 10;

/// A fixed pattern of heavy load or long faults. All requests go to the same node and use the same key, unless a variant says otherwise.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Stress {
    /// Submits `count` updates at once. A `fault` of `Cut` first isolates another server; any other fault makes the links slow or lossy.
    Burst { count: u16, fault: Option<FaultKind> },
    /// Submits `count` updates sequentially, with a read at a random node after every sixth.
    Series { count: u16 },
    /// Submits `count` updates sequentially, then restarts a server repeatedly, with a growing number of updates between restarts.
    Restarts { count: u16 },
    /// Sends three rounds of updates to every node. Before the third, sets one server's clock back to the time of the first.
    ClockSetBack,
    /// Injects one fault that lasts for about `seconds`. Every node gets an update before it, and an update and a read during it.
    /// If clock faults are allowed, a partition also sets the isolated server's clock back.
    Outage { kind: FaultKind, seconds: u16 },
    /// Two updates compete, and one reaches only a minority: see [`interruption`](super::interruption).
    /// `is_reversed` reverses the order of the servers, because programs often break ties by node name.
    Interruption { is_late: bool, is_reversed: bool },
    /// A fault of `kind` makes a minority of the servers miss `count` updates: see [`uneven`](super::uneven).
    MissedUpdates { kind: FaultKind, count: u16 },
    /// A minority of the servers is partitioned away while an update is retried `count` times, for at most `seconds`.
    MissedRetries { count: u16, seconds: u16 },
}

impl Stress {
    /// Default number of updates in a `Stress::Burst` or `Stress::Series`.
    pub(crate) const REQUESTS: u16 = 120;
    /// Default duration of a `Stress::Outage`, in seconds.
    pub(crate) const OUTAGE_SECONDS: u16 = 120;

    /// Returns the heavy-load and outage patterns possible with the fault `kinds`, those most likely to find bugs first.
    /// Outages are omitted if `seconds` is 0, and all other patterns if `count` is 0.
    pub(crate) fn all(kinds: &[FaultKind], count: u16, seconds: u16) -> Vec<Self> {
        use FaultKind::*;
        let declared = |some: &'static [FaultKind]| some.iter().copied().filter(|kind| kinds.contains(kind));
        let mut outages =
            declared(&[Cut, Drop, Copy, Crash, Delay, Pause]).map(|kind| Self::Outage { kind, seconds });
        let mut all = Vec::from_iter(outages.next());
        all.extend([Self::Burst { count, fault: None }, Self::Series { count }]);
        all.extend(declared(&[Crash]).map(|_| Self::Restarts { count }));
        all.extend(declared(&[Clock]).map(|_| Self::ClockSetBack));
        let faults = declared(&[Drop, Delay]).take(1).chain(declared(&[Cut]));
        all.extend(faults.map(|kind| Self::Burst { count, fault: Some(kind) }));
        all.extend(outages);
        all.retain(|stress| if matches!(stress, Self::Outage { .. }) { seconds > 0 } else { count > 0 });
        all
    }

    /// Returns all four variations of `Stress::Interruption`, or none if `kinds` does not include partitions.
    pub(crate) fn interruptions(kinds: &[FaultKind]) -> impl Iterator<Item = Self> {
        let all = [true, false]
            .map(|is_late| [true, false].map(|is_reversed| Self::Interruption { is_late, is_reversed }));
        all.into_iter().flatten().filter(|_| kinds.contains(&FaultKind::Cut))
    }

    /// Returns the stress patterns in which a minority of servers misses `lag` updates or retries, and also [`FEW`] if that is less than `lag`.
    pub(crate) fn uneven(kinds: &[FaultKind], lag: u16, seconds: u16) -> Vec<Self> {
        use FaultKind::*;
        let kind = [Cut, Crash, Pause].into_iter().find(|kind| kinds.contains(kind));
        let seconds = seconds.max(ORDINARY_SECONDS);
        let counts = [(lag > FEW).then_some(FEW), (lag > 0).then_some(lag)].into_iter().flatten();
        let runs = counts.flat_map(|count| {
            let retries = (kind == Some(Cut)).then_some(Self::MissedRetries { count, seconds });
            [kind.map(|kind| Self::MissedUpdates { kind, count }), retries]
        });
        runs.flatten().collect()
    }

    /// Picks a random stress pattern that the fault `kinds` allow, usually with far fewer requests and seconds than the given maximums.
    pub(crate) fn draw(
        random: &mut Stream,
        kinds: &[FaultKind],
        count_max: u16,
        seconds_max: u16,
    ) -> Option<Self> {
        let count = if random.below(16) == 0 { count_max } else { count_max.min(FEW) };
        let all = Self::all(kinds, count, seconds_max.min(1 << random.below(5)));
        all.get(random.below(all.len() as u32) as usize).copied()
    }
}

impl RandomRun<'_> {
    pub(super) fn stress(&mut self, stress: Stress) -> bool {
        // Some systems serve nothing before they have a leader.
        if self.pass(S, WAIT_STEPS_MAX, |_| false) {
            return true;
        }
        let frame = self.session.search_frame();
        let (operations, specs) = (&self.start.operations, self.session.meta().operations);
        let asked = operations.first().map_or(MemberKind::Server, |own| specs[usize::from(*own)].on);
        let up = |kind| nodes_where(&frame, &|node| node.kind == kind && node.status == Status::Up);
        let (mut servers, up) = (up(MemberKind::Server), up(asked));
        let any = self.random.below(u32::MAX) as usize;
        let choose = |nodes: &[NodeId]| {
            let leader = nodes.iter().find(|node| is_leading(&frame.nodes[node.index()]));
            leader.or(nodes.get(any.checked_rem(nodes.len())?)).copied()
        };
        // `node` and `server` are the same node, unless clients take the requests.
        let (Some(node), Some(server)) = (choose(&up), choose(&servers)) else { return false };
        match stress {
            Stress::Burst { count, fault } => self.burst(&frame, node, count, fault),
            Stress::Series { count } => self.series(&frame, node, count),
            Stress::Restarts { count } => self.restarts(&frame, node, server, count),
            Stress::ClockSetBack => self.set_clock_back(&frame, &up, server),
            Stress::Outage { kind, seconds } => {
                self.outage(&frame, &up, server, kind, u64::from(seconds) * S)
            }
            Stress::Interruption { is_late, is_reversed } => {
                if is_reversed {
                    servers.reverse();
                }
                self.interruption(&frame, &servers, is_late)
            }
            Stress::MissedUpdates { kind, count } => {
                let position = servers.iter().position(|other| *other == server).unwrap_or(0);
                servers.rotate_left(position);
                self.missed_updates(&frame, node, &servers, kind, count)
            }
            Stress::MissedRetries { count, seconds } => self.missed_retries(&frame, &servers, count, seconds),
        }
    }

    fn burst(&mut self, frame: &Frame, node: NodeId, count: u16, fault: Option<FaultKind>) -> bool {
        let kinds = Vec::from_iter(self.plan.kinds.iter().copied().filter(|kind| *kind != FaultKind::Copy));
        let others = nodes_where(frame, &|other| other.id != node && other.kind == MemberKind::Server);
        let fault = fault.and_then(|kind| match kind {
            FaultKind::Cut => {
                Some(isolation(frame, *others.get(self.random.below(others.len() as u32) as usize)?))
            }
            _ => bad_links(&mut self.random, &kinds),
        });
        fault.is_some_and(|command| self.apply(command))
            || (0..count).any(|_| self.update(frame, node))
            || self.pass(S, WAIT_STEPS_MAX, |_| false)
    }

    fn series(&mut self, frame: &Frame, node: NodeId, count: u16) -> bool {
        (1..=count).any(|number| {
            !self.is_large(node)
                && (self.ask(frame, OperationKind::Write, Some(node))
                    || self.await_reply()
                    || number % 6 == 0 && (self.ask(frame, OperationKind::Read, None) || self.await_reply()))
        })
    }

    fn restarts(&mut self, frame: &Frame, asked: NodeId, node: NodeId, count: u16) -> bool {
        self.series(frame, asked, count)
            || (0..FEW.max(count.isqrt())).any(|restarts| {
                // Half of the restarts come before the node has finished its requests.
                let gap_us = u64::from(self.random.below(2)) * 200 * MS;
                self.reboot(node)
                    || (0..2 + restarts.min(count / 32)).any(|_| self.update(frame, asked))
                    || self.pass(gap_us, WAIT_STEPS_MAX, |_| false)
            })
    }

    fn set_clock_back(&mut self, frame: &Frame, up: &[NodeId], node: NodeId) -> bool {
        let update_all = |run: &mut Self| up.iter().any(|node| run.update(frame, *node));
        let first = self.session.now();
        update_all(self)
            || self.pass(S, WAIT_STEPS_MAX, |_| false)
            || update_all(self)
            || self.pass(100 * MS, WAIT_STEPS_MAX, |_| false)
            || self.apply(Command::ClockJump { node, by_us: -self.session.now().since(first).cast_signed() })
            || update_all(self)
    }

    fn outage(
        &mut self,
        frame: &Frame,
        up: &[NodeId],
        node: NodeId,
        kind: FaultKind,
        duration_us: u64,
    ) -> bool {
        let update_all = |run: &mut Self| up.iter().any(|node| run.update(frame, *node));
        if update_all(self) {
            return true;
        }
        let flights = self.session.messages_in_flight().into_iter();
        let unordered = flights.filter(|(_, (from, to, _))| !self.session.keeps_order(*from, *to));
        let held = Vec::from_iter(unordered.map(|(id, _)| id).take(FEW.into()));
        // One command delays a message by at most `LATENCY_MAX_US`, so it takes several to outlast the outage.
        let by_us = u64::from(LATENCY_MAX_US);
        let delays = (0..duration_us / by_us + 2)
            .flat_map(|_| held.iter().map(|message| Command::Delay { message: *message, by_us }));
        let faults = match kind {
            FaultKind::Crash => vec![Command::Crash(node)],
            FaultKind::Pause => vec![Command::Pause(node)],
            FaultKind::Delay => delays.collect(),
            FaultKind::Copy => held.iter().copied().map(Command::Duplicate).chain(delays).collect(),
            FaultKind::Drop => {
                let profile = LinkProfile { loss_permille: 1_000, ..LinkProfile::default() };
                vec![Command::Link { from: None, to: None, profile }]
            }
            _ => {
                let jump = Command::ClockJump { node, by_us: -(16 * S).cast_signed() };
                [isolation(frame, node)]
                    .into_iter()
                    .chain(self.plan.kinds.contains(&FaultKind::Clock).then_some(jump))
                    .collect()
            }
        };
        let notable_max = self.notable_steps + OUTAGE_NOTABLE_STEPS_MAX;
        // The delayed messages are delivered when the outage ends, before they are due. If servers may crash, they
        // restart just before.
        let is_late = matches!(kind, FaultKind::Delay | FaultKind::Copy);
        let restarted = nodes_where(frame, &|_| is_late && self.plan.kinds.contains(&FaultKind::Crash));
        faults.into_iter().any(|command| self.apply(command))
            || self.pass(S, WAIT_STEPS_MAX, |_| false)
            || update_all(self)
            || self.pass(S, WAIT_STEPS_MAX, |_| false)
            || (0..frame.nodes.len())
                .any(|at| self.ask(frame, OperationKind::Read, Some(NodeId::at(at))) || self.await_reply())
            || self.pass(duration_us, OUTAGE_STEPS_MAX, |run| run.notable_steps >= notable_max)
            || restarted.into_iter().any(|node| self.reboot(node))
            || is_late && held.iter().any(|message| self.apply(Command::Deliver(*message)))
    }

    fn reboot(&mut self, node: NodeId) -> bool {
        self.apply(Command::Crash(node)) || self.apply(Command::Restart(node))
    }

    pub(super) fn update(&mut self, frame: &Frame, node: NodeId) -> bool {
        !self.is_large(node) && self.ask(frame, OperationKind::Write, Some(node))
    }

    /// Makes a request of this kind at `node`, or at a random node if `node` is `None`.
    pub(super) fn ask(&mut self, frame: &Frame, kind: OperationKind, node: Option<NodeId>) -> bool {
        self.draw_request(frame, kind, node).is_some_and(|request| self.apply(request))
    }

    pub(super) fn draw_request(
        &mut self,
        frame: &Frame,
        kind: OperationKind,
        node: Option<NodeId>,
    ) -> Option<Command> {
        let operations = self.operations_of(kind);
        let mut generator = Generator::new(self.session, frame, &mut self.random).with_few_small_values();
        let request = generator.pick(&operations).and_then(|operation| generator.request(operation, node));
        request.map(|request| with_default_key(self.session, request))
    }

    /// If the latest client request is pending, runs until a client gets a reply, for at most 200 ms. Then always runs for another 5 ms.
    pub(super) fn await_reply(&mut self) -> bool {
        let is_open = self.session.operations().last().is_some_and(|last| last.returned.is_none());
        is_open && self.pass(200 * MS, WAIT_STEPS_MAX, |run| run.session.is_marked(MarkKind::Operation))
            || self.pass(5 * MS, WAIT_STEPS_MAX, |_| false)
    }

    fn is_large(&self, node: NodeId) -> bool {
        self.session.program_coverage(node).is_some_and(|own| own.state_bytes > STATE_BYTES_MAX)
    }
}

/// Returns the command that cuts a server off from the other servers, or from its clients if it is the only one.
fn isolation(frame: &Frame, node: NodeId) -> Command {
    let others = nodes_where(frame, &|other| other.id != node && other.kind == MemberKind::Server);
    let others = if others.is_empty() { nodes_where(frame, &|other| other.id != node) } else { others };
    Command::Cut { from: vec![node], to: others, ways: Ways::Both, fate: CutFate::Lose }
}
