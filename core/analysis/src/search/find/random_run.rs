//! One random continuation of a run, within a budget of faults and operations.

use super::FaultKind;
use super::corpus::{Checkpoint, Corpus, Novelty, Spent};
use super::coverage::{Coverage, Feature};
use super::swarm::{Swarm, bad_links};
use crate::faults::{Draw, Generator, is_leading, nodes_where};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::internal::Stream;
use playground_engine::recipe::Recipe;
use playground_engine::script::Evaluator;
use playground_engine::session::{Forecast, Session};
use playground_engine::timeline::Timeline;
use playground_engine::view::{Lens, MarkKind, MemberKind, Status};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The most steps that a run waits for something notable before an action.
const WAIT_STEPS_MAX: u64 = 200;
/// An operation is drawn this many times, and the first that would have an effect is taken.
const OPERATION_DRAWS: usize = 4;

/// What all random runs from one start share.
pub(super) struct Start {
    /// The step at which the search begins.
    pub(super) since: u64,
    /// The last step to run to.
    pub(super) last: u64,
    /// The indices of the operations that may be used.
    pub(super) operations: Vec<u8>,
    /// The values that the condition names.
    pub(super) values: Vec<String>,
}

/// What distinguishes one random run.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Plan {
    /// The seed. Run 0 is the run as it would go on by itself.
    pub(super) number: u64,
    pub(super) budget: Spent,
    pub(super) kinds: Arc<[FaultKind]>,
    /// Whether it may fire timers early, and make all links slow or lossy.
    pub(super) is_wider: bool,
    /// Whether it has the mix of [`Swarm::plain`], rather than one of its own.
    pub(super) is_plain: bool,
    /// The step of an earlier run to continue from; `None` for the start.
    pub(super) parent: Option<Checkpoint>,
}

/// The result of a random run.
#[derive(Serialize, Deserialize)]
pub(super) enum Played {
    /// The condition holds at this run's last step.
    Reached(Recipe),
    /// The run's commands after the start, and what it has reached that the corpus lacked.
    Missed(Arc<[(u64, Command)]>, Vec<Novelty>),
}

#[derive(Clone, Copy, PartialEq)]
enum Action {
    Fault,
    Operation,
    Repair,
}

/// Plays a run on a timeline that holds the start of the search. `evaluator` has observed that start. `corpus` only keeps known
/// features out of the result.
pub(super) fn play(
    timeline: &mut Timeline,
    start: &Start,
    mut evaluator: Evaluator,
    corpus: &Corpus,
    plan: &Plan,
) -> Played {
    timeline.rewind(start.since);
    if let Some(parent) = &plan.parent {
        follow(timeline, &mut evaluator, parent);
    }
    let mut random = Stream::new(plan.number, 0xf1_0d00);
    let operations = (&start.operations[..], timeline.meta().operations);
    let swarm = if plan.is_plain {
        Swarm::plain(&plan.kinds, operations)
    } else {
        Swarm::draw(&mut random, &plan.kinds, plan.is_wider, operations)
    };
    let mut run = RandomRun {
        swarm,
        coverage: Coverage::new(timeline),
        spent: plan.parent.as_ref().map(|parent| parent.spent).unwrap_or_default(),
        last_new_step: timeline.present(),
        features: BTreeSet::new(),
        novelties: vec![],
        notable_steps: 0,
        victim: plan.parent.as_ref().and_then(|parent| {
            parent
                .commands
                .iter()
                .filter(|(step, _)| *step < parent.step)
                .rev()
                .find_map(|(_, command)| victim_of(command))
        }),
        timeline,
        start,
        evaluator,
        corpus,
        plan,
        random,
    };
    let is_reached = run.play();
    let mut recipe = run.timeline.recipe_here();
    if is_reached {
        return Played::Reached(recipe);
    }
    recipe.commands.retain(|(step, _)| *step >= start.since);
    Played::Missed(recipe.commands.into(), run.novelties)
}

/// Repeats an earlier run up to a checkpoint.
fn follow(timeline: &mut Timeline, evaluator: &mut Evaluator, checkpoint: &Checkpoint) {
    let mut commands = checkpoint.commands.iter().peekable();
    while timeline.present() < checkpoint.step {
        let has_stepped = match commands.next_if(|(step, _)| *step == timeline.present()) {
            Some((_, command)) => timeline.command(command.clone()).is_ok(),
            None => timeline.step(),
        };
        assert!(has_stepped, "the search has played this run");
        evaluator.observe(timeline);
    }
}

/// Each method that takes steps returns whether the condition holds after one of them, and stops there.
struct RandomRun<'a> {
    timeline: &'a mut Timeline,
    start: &'a Start,
    evaluator: Evaluator,
    corpus: &'a Corpus,
    plan: &'a Plan,
    random: Stream,
    swarm: Swarm,
    spent: Spent,
    coverage: Coverage,
    /// The features of this run so far, and the last step that added one.
    features: BTreeSet<Feature>,
    last_new_step: u64,
    /// The number of steps that had a feature.
    notable_steps: u64,
    novelties: Vec<Novelty>,
    /// The node that the last fault has hit. Many failures need several actions at one node.
    victim: Option<NodeId>,
}

impl RandomRun<'_> {
    fn play(&mut self) -> bool {
        let number = self.plan.number;
        let release = self.timeline.holds_messages().then_some(Command::Manual(false));
        let reseed = (number > 0).then(|| Command::reseed(number));
        let may_degrade = self.plan.is_wider && self.plan.parent.is_none();
        let links = may_degrade.then(|| bad_links(&mut self.random, &self.plan.kinds)).flatten();
        if release.into_iter().chain(reseed).chain(links).any(|command| self.apply(command)) {
            return true;
        }
        let actions = if number == 0 { vec![] } else { self.actions() };
        // A checkpoint is itself a moment of change.
        let starts_at_once = self.plan.parent.is_some() && self.random.below(2) == 0;
        for (index, action) in actions.into_iter().enumerate() {
            if (index > 0 || !starts_at_once) && self.wait() || self.act(action) {
                return true;
            }
        }
        // Some conditions need nothing but time.
        let is_long = number == 0 || self.random.below(16) == 0;
        self.last_new_step = self.timeline.present();
        self.run_on(u64::MAX, |run| {
            !is_long && run.quiet_steps() >= 2 * run.swarm.patience && !run.evaluator.is_timing(run.timeline)
        })
    }

    /// Returns the run's actions in order. A run from the start usually spends its whole budget, because shortening removes what is
    /// not needed. One from a checkpoint adds a few actions.
    fn actions(&mut self) -> Vec<Action> {
        let (budget, is_continued) = (self.plan.budget, self.plan.parent.is_some());
        let mut count = |left: u8| match u32::from(left) {
            left if is_continued => self.random.below(left.min(4) + 1),
            left if self.random.below(4) == 0 => self.random.below(left + 1),
            left => left,
        };
        let faults = count(budget.faults.saturating_sub(self.spent.faults));
        let operations = count(budget.operations.saturating_sub(self.spent.operations));
        let mut actions = vec![Action::Fault; faults as usize];
        // The run may have begun with something to repair.
        for (action, count) in
            [(Action::Operation, operations), (Action::Repair, self.random.below(faults + 3))]
        {
            for _ in 0..count {
                actions.insert(self.random.below(actions.len() as u32 + 1) as usize, action);
            }
        }
        actions
    }

    /// Lets the run go on before an action: to a moment of change, or for a number of steps of a random magnitude.
    fn wait(&mut self) -> bool {
        self.last_new_step = self.timeline.present();
        let is_quiet = |run: &Self| run.quiet_steps() >= run.swarm.patience;
        let steps = 1 << self.random.below(self.swarm.tempo + 1);
        let steps = u64::from(self.random.below(steps));
        match self.random.below(8) {
            0 | 1 => {
                let awaited = [MarkKind::Operation, MarkKind::Elected, MarkKind::Decided]
                    [self.random.below(3) as usize];
                self.run_on(WAIT_STEPS_MAX, |run| run.timeline.is_marked(awaited) || is_quiet(run))
            }
            2..=4 => {
                let wanted = self.notable_steps + 1 + steps % 16;
                self.run_on(WAIT_STEPS_MAX, |run| run.notable_steps >= wanted || is_quiet(run))
            }
            _ => self.run_on(steps, |_| false),
        }
    }

    fn quiet_steps(&self) -> u64 {
        self.timeline.present() - self.last_new_step
    }

    fn run_on(&mut self, steps_max: u64, stops: impl Fn(&Self) -> bool) -> bool {
        for _ in 0..steps_max.min(self.start.last.saturating_sub(self.timeline.present())) {
            if !self.evaluator.step(self.timeline) {
                break;
            }
            if self.evaluator.holds() {
                return true;
            }
            self.note_feature(false);
            if stops(self) {
                break;
            }
        }
        false
    }

    fn note_feature(&mut self, is_command: bool) {
        let Some(feature) = self.coverage.feature(self.timeline, is_command) else { return };
        self.notable_steps += 1;
        if self.features.insert(feature) {
            self.last_new_step = self.timeline.present();
            if self.corpus.is_new(feature, self.spent) {
                self.novelties.push(Novelty { feature, step: self.last_new_step, spent: self.spent });
            }
        }
    }

    fn apply(&mut self, command: Command) -> bool {
        let (is_fault, is_operation) = (command.injects_fault(), matches!(command, Command::Operate { .. }));
        self.victim = victim_of(&command).or(self.victim);
        if is_fault && self.spent.faults >= self.plan.budget.faults || self.timeline.command(command).is_err()
        {
            return false;
        }
        self.spent.faults += u8::from(is_fault);
        self.spent.operations += u8::from(is_operation);
        self.note_feature(true);
        self.evaluator.observe(self.timeline)
    }

    fn act(&mut self, action: Action) -> bool {
        let (frame, actor) = (self.timeline.frame(&Lens::BARE), self.timeline.actor());
        let is_up = |node: &NodeId| frame.nodes[node.index()].status == Status::Up;
        let mut generator = Generator::new(self.timeline.meta(), &frame, &mut self.random);
        let victim = self.victim.filter(|node| is_up(node) && generator.one_in(2));
        let commands = match action {
            Action::Fault => {
                // Half of the faults hit the node that has just acted, or what it has sent. The others often hit a leader.
                let (is_aimed, is_any) = (generator.one_in(2), generator.one_in(4));
                let nodes = match actor.filter(|actor| is_aimed && is_up(actor)).or(victim) {
                    Some(node) => vec![node],
                    None => nodes_where(&frame, &|node| {
                        is_up(&node.id) && (is_any || node.kind == MemberKind::Server)
                    }),
                };
                generator.aim_at_node(&nodes, is_leading);
                generator.aim_at_message_sent_after(if is_aimed { frame.step.saturating_sub(1) } else { 0 });
                generator.draw(Draw::OneOf(&self.swarm.faults))
            }
            Action::Operation => {
                let (operations, values, earlier) =
                    (&self.swarm.operations, &self.start.values, self.spent.operations.into());
                let draws: Vec<Command> = (0..OPERATION_DRAWS)
                    .filter_map(|_| generator.operation_among(operations, values, earlier, victim))
                    .collect();
                let session: &dyn Session = self.timeline;
                let useful = draws.iter().find(|command| session.forecast(command) == Forecast::Acts);
                useful.or(draws.first()).map(|command| vec![command.clone()])
            }
            Action::Repair => generator.repair().map(|command| vec![command]),
        };
        commands.into_iter().flatten().any(|command| self.apply(command))
    }
}

/// Returns the node that a fault hits.
fn victim_of(command: &Command) -> Option<NodeId> {
    match command {
        Command::Crash(node)
        | Command::Pause(node)
        | Command::ClockJump { node, .. }
        | Command::ClockDrift { node, .. }
        | Command::ClockSpeed { node, .. }
        | Command::Byzantine { node, .. } => Some(*node),
        Command::Cut { from, .. } => from.first().copied(),
        _ => None,
    }
}
