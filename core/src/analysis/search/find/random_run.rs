//! A random continuation of a run within a budget of faults and operations.

use super::{FaultKind, FindQuery};
use crate::action::Command;
use crate::analysis::faults::{Draw, Generator, is_leading, nodes_where};
use crate::script::Predicate;
use crate::session::Session;
use crate::view::{Frame, Lens, MarkKind, MemberKind, Status};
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
        let mut generator = Generator::new(self.session.meta(), &frame, &mut self.random);
        let commands = match kind {
            Kind::Fault => {
                fault(&mut generator, &frame, self.kinds, !self.session.meta().behaviours.is_empty())
            }
            Kind::Operation => {
                generator.draw(Draw::ReadOrWrite(self.operations)).inspect(|_| self.operations += 1)
            }
            Kind::Repair => generator.repair().map(|command| vec![command]),
        };
        commands.into_iter().flatten().any(|command| self.apply(command))
    }
}

/// Draws a fault of one of these kinds. Its node is up, usually a server, and often a leader.
fn fault(
    generator: &mut Generator<'_>,
    frame: &Frame,
    kinds: &[FaultKind],
    may_lie: bool,
) -> Option<Vec<Command>> {
    let is_any = generator.one_in(4);
    let nodes =
        nodes_where(frame, &|node| node.status == Status::Up && (is_any || node.kind == MemberKind::Server));
    generator.aim_at_node(&nodes, is_leading)?;
    let on_message = u32::from(generator.aim_at_message().is_some());
    let weights = kinds.iter().map(|kind| match kind {
        FaultKind::Crash => (4, Draw::Crash),
        FaultKind::Cut => (4, Draw::Isolate),
        FaultKind::Pause => (2, Draw::Pause),
        FaultKind::Drop => (2 * on_message, Draw::Drop),
        FaultKind::Delay => (on_message, Draw::LongDelay),
        FaultKind::Copy => (on_message, Draw::Duplicate),
        FaultKind::Clock => {
            (2, Draw::OneOf(&[(1, Draw::ClockSpeed(&[25, 50, 200])), (1, Draw::LongClockJump)]))
        }
        FaultKind::Byzantine => (4 * u32::from(may_lie), Draw::Byzantine),
    });
    generator.draw(Draw::OneOf(&weights.collect::<Vec<_>>()))
}
