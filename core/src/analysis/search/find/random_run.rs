//! A random continuation of a run within a budget of faults and operations.

use super::{FaultKind, FindQuery};
use crate::action::{Command, CutFate, Ways};
use crate::analysis::search::actions::flights;
use crate::id::NodeId;
use crate::protocol::{ArgSpec, OperationKind, TO};
use crate::script::Predicate;
use crate::session::Session;
use crate::time::MS;
use crate::view::MemberKind;
use crate::view::{Frame, Lens, MarkKind, NodeFrame, Rank, Status};
use playground_engine::internal::Stream;

#[derive(Clone, Copy)]
enum Kind {
    Fault,
    Operation,
    Repair,
}

/// Plays random run `number` from the session's head, and returns whether it has reached the condition. Run 0 is the run as it
/// would go on by itself.
pub(super) fn play(session: &mut dyn Session, query: &FindQuery, predicate: &Predicate, number: u32) -> bool {
    let since = session.present();
    let mut run = RandomRun {
        session,
        predicate,
        kinds: &query.kinds,
        since,
        last: since + query.steps,
        random: Stream::new(number.into(), 0xf1_0d00),
        operations: 0,
    };
    let is_manual = run.session.timeline().holds_messages();
    let mut first = is_manual
        .then_some(Command::Manual(false))
        .into_iter()
        .chain((number > 0).then(|| Command::reseed(number.into())));
    if first.any(|command| run.apply(command)) {
        return true;
    }
    let kinds = if number == 0 { vec![] } else { run.plan(query) };
    kinds.into_iter().any(|kind| run.pause() || run.act(kind)) || run.run_on(u64::MAX, |_| false)
}

/// Each method that takes steps returns whether the condition holds after one of them, and stops there.
struct RandomRun<'a> {
    session: &'a mut dyn Session,
    predicate: &'a Predicate,
    kinds: &'a [FaultKind],
    since: u64,
    /// The last step to run to.
    last: u64,
    random: Stream,
    /// The number of operations so far.
    operations: u64,
}

impl RandomRun<'_> {
    /// Returns the kinds of the run's actions. It usually spends the whole budget, because shortening removes what is not needed.
    fn plan(&mut self, query: &FindQuery) -> Vec<Kind> {
        let mut count = |budget: u8| {
            if self.random.below(4) == 0 { self.random.below(u32::from(budget) + 1) } else { budget.into() }
        };
        let (faults, operations) = (count(query.faults), count(query.operations));
        let mut kinds = vec![Kind::Fault; faults as usize];
        for _ in 0..operations {
            kinds.insert(self.random.below(kinds.len() as u32 + 1) as usize, Kind::Operation);
        }
        // The run may have begun with something to repair.
        for _ in 0..self.random.below(faults + 3) {
            kinds.insert(self.random.below(kinds.len() as u32 + 1) as usize, Kind::Repair);
        }
        kinds
    }

    /// Lets the run go on before an action: until something notable happens, or for a number of steps of a random magnitude.
    fn pause(&mut self) -> bool {
        let awaited = [MarkKind::Operation, MarkKind::Elected, MarkKind::Decided]
            .get(self.random.below(6) as usize)
            .copied();
        let magnitude = self.random.below(9);
        let steps = if awaited.is_some() { 150 } else { self.random.below(1 << magnitude).into() };
        self.run_on(steps, |session| awaited.is_some_and(|kind| session.timeline().is_marked(kind)))
    }

    fn run_on(&mut self, steps_max: u64, stops: impl Fn(&dyn Session) -> bool) -> bool {
        for _ in 0..steps_max.min(self.last.saturating_sub(self.session.present())) {
            if !self.session.step() {
                break;
            }
            if self.predicate.holds(self.session, self.since) {
                return true;
            }
            if stops(self.session) {
                break;
            }
        }
        false
    }

    fn apply(&mut self, command: Command) -> bool {
        self.session.command(command).is_ok() && self.predicate.holds(self.session, self.since)
    }

    fn act(&mut self, kind: Kind) -> bool {
        let frame = self.session.frame(&Lens::BARE);
        let command = match kind {
            Kind::Fault => self.fault(&frame),
            Kind::Operation => self.operation(&frame),
            Kind::Repair => self.repair(&frame),
        };
        command.is_some_and(|command| self.apply(command))
    }

    fn pick<T>(&mut self, from: impl IntoIterator<Item = T>) -> Option<T> {
        let from: Vec<T> = from.into_iter().collect();
        let index = self.random.below(from.len() as u32);
        from.into_iter().nth(index as usize)
    }

    /// Picks a running node, of a kind if one is given. Half the time it is a leader, if there is one.
    fn node<'f>(&mut self, frame: &'f Frame, kind: Option<MemberKind>) -> Option<&'f NodeFrame> {
        let able = || {
            frame
                .nodes
                .iter()
                .filter(|node| node.status == Status::Up && kind.is_none_or(|kind| node.kind == kind))
        };
        let leader = if self.random.below(2) == 0 {
            self.pick(able().filter(|node| node.view.rank == Rank::Leads))
        } else {
            None
        };
        leader.or_else(|| self.pick(able()))
    }

    fn fault(&mut self, frame: &Frame) -> Option<Command> {
        let member = (self.random.below(4) > 0).then_some(MemberKind::Server);
        let node = self.node(frame, member)?.id;
        let behaviours = self.session.meta().behaviours.len() as u32;
        let message = self.pick(flights(self.session)).map(|(id, _)| id);
        let weight = |kind: FaultKind| match kind {
            FaultKind::Drop | FaultKind::Delay | FaultKind::Copy if message.is_none() => 0,
            FaultKind::Byzantine if behaviours == 0 => 0,
            FaultKind::Crash | FaultKind::Cut | FaultKind::Byzantine => 4,
            FaultKind::Pause | FaultKind::Drop | FaultKind::Clock => 2,
            FaultKind::Delay | FaultKind::Copy => 1,
        };
        let kinds = self.kinds.iter().flat_map(|kind| std::iter::repeat_n(*kind, weight(*kind)));
        Some(match self.pick(kinds)? {
            FaultKind::Crash => Command::Crash(node),
            FaultKind::Cut => self.cut(frame, node),
            FaultKind::Pause => Command::Pause(node),
            FaultKind::Drop => Command::Drop(message?),
            FaultKind::Delay => Command::Delay { message: message?, by_us: MS << self.random.between(4, 12) },
            FaultKind::Copy => Command::Duplicate(message?),
            FaultKind::Clock if self.random.below(2) == 0 => {
                Command::ClockSpeed { node, percent: self.pick([25, 50, 200])? }
            }
            FaultKind::Clock => Command::ClockJump {
                node,
                by_us: self.pick([-1, 1])? * (MS << self.random.between(6, 14)).cast_signed(),
            },
            FaultKind::Byzantine => {
                Command::Byzantine { node, behaviour: 1 + self.random.below(behaviours) as u8 }
            }
        })
    }

    /// Returns a partition that has `node` on one side: alone, or with a random part of the others.
    fn cut(&mut self, frame: &Frame, node: NodeId) -> Command {
        let is_alone = self.random.below(3) == 0;
        let (from, to) = frame
            .nodes
            .iter()
            .map(|own| own.id)
            .partition(|id| *id == node || !is_alone && self.random.below(3) == 0);
        Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }
    }

    fn repair(&mut self, frame: &Frame) -> Option<Command> {
        let of_nodes = frame.nodes.iter().filter_map(|node| match node.status {
            Status::Crashed => Some(Command::Restart(node.id)),
            Status::Paused => Some(Command::Resume(node.id)),
            Status::Up => None,
        });
        self.pick(of_nodes.chain((!frame.cuts.is_empty()).then_some(Command::HealAll)))
    }

    /// Returns an operation. The first is usually a write, and most others are a read or a write, since anomalies need those.
    fn operation(&mut self, frame: &Frame) -> Option<Command> {
        let all = (0..=u8::MAX).zip(self.session.meta().operations);
        let wanted = match self.random.below(8) {
            0 | 1 => None,
            2..=4 if self.operations > 0 => Some(OperationKind::Read),
            _ => Some(OperationKind::Write),
        };
        let (operation, spec) =
            all.clone().find(|(_, spec)| Some(spec.kind) == wanted).or_else(|| self.pick(all))?;
        let node = self.node(frame, Some(spec.on))?;
        self.operations += 1;
        let args = spec.args.iter().map(|arg| self.argument(frame, node, arg)).collect();
        Some(Command::Operate { node: node.id, operation, args })
    }

    /// Returns an argument. It is usually the default, so that operations meet on one key, and each write has its own value.
    fn argument(&mut self, frame: &Frame, asked: &NodeFrame, arg: &ArgSpec) -> u64 {
        let others = frame.nodes.iter().filter(|node| arg.id != TO || node.id != asked.id);
        let names: Vec<&str> = others.map(|node| node.name.as_str()).collect();
        match arg.naming(&names) {
            Some(named) if arg.id == TO || self.random.below(2) == 0 => {
                self.pick(named).unwrap_or(arg.default)
            }
            None if arg.id == "value" && arg.takes(arg.default + self.operations) => {
                arg.default + self.operations
            }
            None if self.random.below(8) == 0 => self.random.between(0, arg.max),
            _ => arg.default,
        }
    }
}
