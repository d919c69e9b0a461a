//! Draws random faults, repairs and operations. Each tool states its mix of them as a [`Draw`], a tree of weighted choices.

mod operations;

use playground_engine::action::{Command, CutFate, DiskAction, Ways};
use playground_engine::id::{MessageId, NodeId};
use playground_engine::internal::Stream;
use playground_engine::kernel::{Latency, LinkProfile, Shape};
use playground_engine::protocol::{Meta, OperationSpec};
use playground_engine::session::Session;
use playground_engine::time::{MS, Time};
use playground_engine::view::{DiskState, Frame, MemberKind, NodeFrame, Rank, Status};

/// What to draw. A variant without a description is the command of that name, aimed at the generator's node or message.
#[derive(Clone, Copy)]
pub(super) enum Draw<'a> {
    /// A weighted random choice among these `(weight, draw)` pairs.
    OneOf(&'a [(u32, Draw<'a>)]),
    /// Aims a draw at one of these nodes.
    AtNode(&'a [NodeId], &'a Draw<'a>),
    /// Aims a draw at any message in flight.
    AtMessage(&'a Draw<'a>),
    Crash,
    /// Crashes the node and restarts it at once.
    Reboot,
    Pause,
    /// Restarts or resumes the node.
    Recover,
    Disk(DiskAction),
    /// Crashes the node, changes its disk, and restarts it.
    DiskWhileDown(DiskAction),
    Byzantine,
    Fire,
    /// A drift of up to 2 %.
    ClockDrift,
    /// A drift of up to 25 %.
    LargeClockDrift,
    /// One of these speeds, in percent.
    ClockSpeed(&'a [u8]),
    /// One of this many offsets around zero, a microsecond apart.
    ClockJump(u64),
    /// A jump by a power of two from 64 ms to 16 s, in either direction.
    LongClockJump,
    /// A partition with the node on one side, alone or with some others. Half the time, clients still reach both sides.
    Isolate,
    /// A partition into any two sides. It may cut one direction only, or hold messages.
    Split,
    /// Cuts the link between the target node and a random other node. Half the time, messages are held back instead of dropped.
    CutLink,
    HealAll,
    Drop,
    Duplicate,
    Deliver,
    /// A delay of up to 200 ms.
    Delay,
    /// A delay by a power of two from 16 ms to 4 s.
    LongDelay,
    /// Duplicates a message and delays the original as [`Draw::LongDelay`] does, so that much can happen between the two deliveries.
    LateCopy,
    /// Sets the latency from the target node to a random other node to one of 32, 64, …, 1024 ms.
    SlowLink,
    /// Makes the link from the target node to a random other node drop all messages.
    LossyLink,
    /// Any operation at any node, with arguments from their whole range.
    AnyOperation,
}

/// Draws commands for one step of a run.
pub(super) struct Generator<'a> {
    pub(super) meta: &'static Meta,
    operations: &'static [OperationSpec],
    frame: &'a Frame,
    random: &'a mut Stream,
    /// The targets of the next draw.
    node: Option<NodeId>,
    message: Option<MessageId>,
    /// A random operation argument is limited to a small value with probability `1 / small_value_period`.
    small_value_period: u32,
}

impl<'a> Generator<'a> {
    pub(super) fn new(session: &Session, frame: &'a Frame, random: &'a mut Stream) -> Self {
        let (meta, operations) = (session.meta(), session.meta().operations);
        Self { meta, operations, frame, random, node: None, message: None, small_value_period: 2 }
    }

    /// Makes small operation arguments rarer (1 in 8 instead of 1 in 2), so that arguments with a wide range are mostly distinct.
    pub(super) const fn with_few_small_values(self) -> Self {
        Self { small_value_period: 8, ..self }
    }

    /// Returns the commands of a draw, or `None` if it has no target.
    pub(super) fn draw(&mut self, draw: Draw<'_>) -> Option<Vec<Command>> {
        let (node, message) = (self.node, self.message);
        let command = match draw {
            Draw::OneOf(weights) => {
                let all = weights.iter().flat_map(|(weight, draw)| (0..*weight).map(|_| *draw));
                return self.pick(&all.collect::<Vec<_>>()).and_then(|draw| self.draw(draw));
            }
            Draw::AtNode(nodes, draw) => {
                self.node = Some(self.pick(nodes)?);
                return self.draw(*draw);
            }
            Draw::AtMessage(draw) => return self.aim_at_message().and_then(|_| self.draw(*draw)),
            Draw::DiskWhileDown(action) => {
                let node = node?;
                return Some(vec![
                    Command::Crash(node),
                    Command::Disk { node, action },
                    Command::Restart(node),
                ]);
            }
            Draw::Reboot => return Some(vec![Command::Crash(node?), Command::Restart(node?)]),
            Draw::LateCopy => {
                return Some([self.draw(Draw::Duplicate)?, self.draw(Draw::LongDelay)?].concat());
            }
            Draw::Crash => Command::Crash(node?),
            Draw::Pause => Command::Pause(node?),
            Draw::Recover => recovery(&self.frame.nodes[node?.index()])?,
            Draw::Disk(action) => Command::Disk { node: node?, action },
            Draw::Byzantine => {
                Command::Byzantine { node: node?, behaviour: 1 + self.index(self.meta.behaviours) as u8 }
            }
            Draw::Fire => Command::Fire {
                node: node?,
                timer: self.index(&self.frame.nodes[node?.index()].timers) as u8,
            },
            Draw::ClockDrift => Command::ClockDrift { node: node?, ppm: self.around_zero(40_000) as i32 },
            Draw::LargeClockDrift => {
                Command::ClockDrift { node: node?, ppm: self.around_zero(500_000) as i32 }
            }
            Draw::ClockSpeed(percents) => Command::ClockSpeed { node: node?, percent: self.pick(percents)? },
            Draw::ClockJump(offsets) => Command::ClockJump { node: node?, by_us: self.around_zero(offsets) },
            Draw::LongClockJump => {
                let by_us = self.pick(&[-1, 1])? * (MS << self.random.between(6, 14)).cast_signed();
                Command::ClockJump { node: node?, by_us }
            }
            Draw::Isolate => {
                let (has_clients, is_alone) = (self.one_in(2), self.one_in(2));
                let is_cut =
                    |own: &NodeFrame| has_clients || own.kind == MemberKind::Server || Some(own.id) == node;
                let ids = nodes_where(self.frame, &is_cut).into_iter();
                let (from, to) = ids.partition(|id| Some(*id) == node || !is_alone && self.one_in(3));
                Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }
            }
            Draw::Split => {
                let (from, to) = self.frame.nodes.iter().map(|node| node.id).partition(|_| self.one_in(2));
                let ways = if self.one_in(3) { Ways::Forth } else { Ways::Both };
                let fate = if self.one_in(3) { CutFate::Hold } else { CutFate::Lose };
                Command::Cut { from, to, ways, fate }
            }
            Draw::CutLink => {
                let other = self.other_node()?;
                let fate = if self.one_in(2) { CutFate::Hold } else { CutFate::Lose };
                Command::Cut { from: vec![node?], to: vec![other], ways: Ways::Both, fate }
            }
            Draw::HealAll => Command::HealAll,
            Draw::Drop => Command::Drop(message?),
            Draw::Duplicate => Command::Duplicate(message?),
            Draw::Deliver => Command::Deliver(message?),
            Draw::Delay => Command::Delay { message: message?, by_us: self.random.between(MS, 200 * MS) },
            Draw::LongDelay => Command::Delay { message: message?, by_us: MS << self.random.between(4, 12) },
            Draw::SlowLink => {
                let latency = Latency(vec![(1, Shape::Constant { us: 32_000 << self.random.below(6) })]);
                self.link(LinkProfile { latency, ..LinkProfile::default() })?
            }
            Draw::LossyLink => self.link(LinkProfile { loss_permille: 1_000, ..LinkProfile::default() })?,
            Draw::AnyOperation => {
                let operations = random_operations(self.operations);
                let operation = self.pick(&operations)?;
                self.request(operation, None)?
            }
        };
        Some(vec![command])
    }

    /// Picks one of `nodes` at random as the target of subsequently generated commands, and returns it.
    /// Half the time, the choice is limited to the nodes that satisfy `is_preferred`, if there are any.
    pub(super) fn aim_at_node(
        &mut self,
        nodes: &[NodeId],
        is_preferred: fn(&NodeFrame) -> bool,
    ) -> Option<&'a NodeFrame> {
        let preferred = nodes_where(self.frame, &|node| is_preferred(node) && nodes.contains(&node.id));
        let first_choice = if self.one_in(2) { self.pick(&preferred) } else { None };
        self.node = first_choice.or_else(|| self.pick(nodes));
        self.frame.nodes.get(self.node?.index())
    }

    /// Aims later draws at any message in flight.
    pub(super) fn aim_at_message(&mut self) -> Option<MessageId> {
        self.message = self.frame.flights.get(self.index(&self.frame.flights)).map(|flight| flight.id);
        self.message
    }

    /// Picks a random in-flight message as the target of subsequently generated commands, preferring those sent after `step`.
    pub(super) fn aim_at_message_sent_after(&mut self, step: u64) {
        let recent: Vec<MessageId> =
            self.frame.flights.iter().filter(|own| own.sent_step > step).map(|own| own.id).collect();
        self.message = self.pick(&recent).or_else(|| self.aim_at_message());
    }

    /// Returns any repair that is possible: of a node that is down, or of all partitions.
    pub(super) fn repair(&mut self) -> Option<Command> {
        let mut repairs: Vec<_> = self.frame.nodes.iter().filter_map(recovery).collect();
        repairs.extend((!self.frame.cuts.is_empty()).then_some(Command::HealAll));
        self.pick(&repairs)
    }

    pub(super) fn one_in(&mut self, count: u32) -> bool {
        self.random.below(count) == 0
    }

    fn other_node(&mut self) -> Option<NodeId> {
        self.pick(&nodes_where(self.frame, &|own| Some(own.id) != self.node))
    }

    fn link(&mut self, profile: LinkProfile) -> Option<Command> {
        Some(Command::Link { from: Some(self.node?), to: Some(self.other_node()?), profile })
    }

    /// Returns a random index of `items`, or 0 if `items` is empty.
    fn index<T>(&mut self, items: &[T]) -> usize {
        self.random.below(items.len() as u32) as usize
    }

    pub(super) fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.index(items)).cloned()
    }

    fn around_zero(&mut self, count: u64) -> i64 {
        let count = u32::try_from(count).unwrap_or(u32::MAX);
        i64::from(self.random.below(count)) - i64::from(count / 2)
    }
}

pub(super) fn nodes_where(frame: &Frame, is_wanted: &dyn Fn(&NodeFrame) -> bool) -> Vec<NodeId> {
    frame.nodes.iter().filter(|node| is_wanted(node)).map(|node| node.id).collect()
}

/// Returns the command that restarts or resumes a node, unless it is up.
pub(super) fn recovery(node: &NodeFrame) -> Option<Command> {
    match node.status {
        Status::Up => None,
        Status::Paused => Some(Command::Resume(node.id)),
        Status::Crashed => Some(Command::Restart(node.id)),
    }
}

/// Returns whether a node is up and has a leading role.
pub(super) fn is_leading(node: &NodeFrame) -> bool {
    node.status == Status::Up && node.view.rank == Rank::Leads
}

/// Repairs links, disks and clock rates, and restarts or resumes every node. Byzantine nodes become correct if `heals_byzantine`.
pub(super) fn heal(session: &mut Session, heals_byzantine: bool) {
    let frame = session.search_frame();
    let mut commands = vec![
        Command::Manual(false),
        Command::HealAll,
        Command::Link { from: None, to: None, profile: LinkProfile::default() },
    ];
    for node in &frame.nodes {
        let id = node.id;
        if node.timers.iter().any(|timer| timer.due >= Time::NEVER) {
            commands.push(Command::ClockSpeed { node: id, percent: 100 });
        }
        commands.push(Command::ClockDrift { node: id, ppm: 0 });
        if node.disk != DiskState::Works {
            commands.push(Command::Disk { node: id, action: DiskAction::Mend });
        }
        if heals_byzantine && node.behaviour.is_some() {
            commands.push(Command::Byzantine { node: id, behaviour: 0 });
        }
        commands.extend(recovery(node));
    }
    for command in commands {
        session.command(command).ok();
    }
}

/// Returns the indices of the operations that random tests may invoke.
pub(super) fn random_operations(operations: &'static [OperationSpec]) -> Vec<u8> {
    (0..).zip(operations).filter(|(_, spec)| !spec.is_manual).map(|(index, _)| index).collect()
}

/// Returns whether `operations` are the custom request types of a program.
pub(super) fn has_custom_requests(operations: &'static [OperationSpec]) -> bool {
    operations.first().is_some_and(|spec| spec.is_custom)
}
