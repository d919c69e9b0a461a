//! The random runs that searches and tests share. A random run continues a given run until it reaches a [`Goal`], or has used up its
//! actions.

mod corpus;
mod coverage;
mod declared;
mod dense;
mod goal;
mod interruption;
mod race;
mod stress;
mod swarm;
mod takeover;
mod uneven;

pub use corpus::Discoveries;
pub(crate) use corpus::{Checkpoint, Corpus, Spent};
pub(crate) use goal::Goal;
pub(crate) use stress::Stress;

use super::FaultKind;
use crate::faults::{Draw, Generator, is_leading, nodes_where};
use corpus::Novelty;
use coverage::{Coverage, Feature, is_routine};
use playground_engine::action::Command;
use playground_engine::id::{MessageId, NodeId};
use playground_engine::internal::Stream;
use playground_engine::protocol::OperationKind;
use playground_engine::recipe::Recipe;
use playground_engine::session::{Forecast, Session};
use playground_engine::time::MS;
use playground_engine::trace::Why;
use playground_engine::view::{Frame, MarkKind, MemberKind, Status};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;
use swarm::{Swarm, bad_links};

/// Maximum number of steps that a run waits for an event of interest, such as an election, before its next action.
const WAIT_STEPS_MAX: u64 = 200;
/// Maximum number of attempts to generate a random operation that would have an effect.
const OPERATION_DRAWS: usize = 4;

/// Settings shared by all random runs that begin at the same step.
pub(crate) struct Start {
    /// The step at which the search begins.
    pub(crate) since: u64,
    /// The step at which a run is stopped at the latest.
    pub(crate) last: u64,
    /// The indices of the operations that may be used.
    pub(crate) operations: Vec<u8>,
    /// Values mentioned in the search condition, used as candidate arguments for random operations.
    pub(crate) values: Vec<String>,
}

/// The parameters of a single random run.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Plan {
    /// The run's number, used as its random seed. In a search, run 0 injects no faults or operations.
    pub(crate) number: u64,
    pub(crate) budget: Spent,
    pub(crate) kinds: Arc<[FaultKind]>,
    pub(crate) mix: Mix,
    /// A checkpoint of an earlier run to continue from, or `None` to begin at the search's starting step.
    pub(crate) parent: Option<Checkpoint>,
    pub(crate) style: Style,
}

/// How a run chooses its actions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Style {
    /// Injects a limited number of faults and operations (`Plan::budget`), separated by random waits.
    Sparse,
    /// Issues a few competing requests and may inject a fault after every step, ignoring `Plan::budget`. See [`dense`].
    Dense,
    /// Delays one message of an operation so that a second operation overtakes it, then issues a third to see the result. See [`race`].
    Race,
    /// Cuts off one leader after another, and sends requests to old and new leaders, ignoring `Plan::budget`. See [`takeover`].
    /// All requests are of this operation, if one is given.
    Takeover(Option<u8>),
    /// Follows a fixed pattern, such as a burst of requests or a long outage, ignoring `Plan::budget`. See [`stress`].
    Stress(Stress),
}

/// Selects which concrete faults a run may use for each allowed `FaultKind`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Mix {
    /// Basic faults of every allowed kind, without immediate restarts after crashes. See [`Swarm::plain`].
    Plain,
    /// A small random selection of fault types, each of which affects a single node, partition or message.
    Bounded,
    /// Like `Bounded`, but the run may also fire timers early, and make links slow or lossy.
    Wider,
    /// For testing programs: like `Wider`, but fires no timers early, uses only the faults that the program [declares](declared),
    /// and does not steer request arguments towards a search condition.
    Test,
}

/// The result of a random run.
#[derive(Serialize, Deserialize)]
pub(crate) enum Played {
    /// The run reached the goal. The recipe ends at the step where it did.
    Reached(Recipe),
    Missed(Discoveries),
}

#[derive(Clone, Copy, PartialEq)]
enum Action {
    Fault,
    Operation,
    Repair,
}

/// Plays the random run `plan` from the current step of `session`. `corpus` is used only to omit already known coverage from the result.
pub(crate) fn play(
    session: &mut Session,
    start: &Start,
    mut goal: Goal,
    corpus: &Corpus,
    plan: &Plan,
) -> Played {
    if let Some(parent) = &plan.parent {
        follow(session, &mut goal, parent);
    }
    let mut random = Stream::new(plan.number, 0xf1_0d00);
    let operations = (&start.operations[..], session.meta().operations);
    let swarm = if plan.mix == Mix::Plain {
        Swarm::plain(&plan.kinds, operations)
    } else {
        Swarm::draw(&mut random, &plan.kinds, plan.mix, operations)
    };
    let mut run = RandomRun {
        swarm,
        coverage: Coverage::new(session),
        spent: plan.parent.as_ref().map(|parent| parent.spent).unwrap_or_default(),
        last_new_step: session.present(),
        features: BTreeSet::new(),
        novelties: vec![],
        faulty_operations: BTreeSet::new(),
        notable_steps: 0,
        copies: vec![],
        victim: plan.parent.as_ref().and_then(|parent| {
            parent
                .commands
                .iter()
                .filter(|(step, _)| *step < parent.step)
                .rev()
                .find_map(|(_, command)| victim_of(command))
        }),
        session,
        start,
        goal,
        corpus,
        plan,
        random,
    };
    let is_reached = run.play() && run.goal.is_reached(run.session);
    let mut recipe = run.session.recipe_here();
    if is_reached {
        return Played::Reached(recipe);
    }
    recipe.commands.retain(|(step, _)| *step >= start.since);
    Played::Missed(Discoveries {
        seed: recipe.seed,
        commands: recipe.commands.into(),
        novelties: run.novelties,
        faulty_operations: run.faulty_operations,
    })
}

/// Repeats an earlier run up to a checkpoint.
fn follow(session: &mut Session, goal: &mut Goal, checkpoint: &Checkpoint) {
    let mut commands = checkpoint.commands.iter().peekable();
    while session.present() < checkpoint.step {
        let has_stepped = match commands.next_if(|(step, _)| *step == session.present()) {
            Some((_, command)) => session.command(command.clone()).is_ok(),
            None => session.step(),
        };
        assert!(has_stepped, "the search has played this run");
        goal.observe(session);
    }
}

/// A random run in progress. Methods that advance the run return `true` if it must stop because the goal is reached or has become unreachable.
struct RandomRun<'a> {
    session: &'a mut Session,
    start: &'a Start,
    goal: Goal,
    corpus: &'a Corpus,
    plan: &'a Plan,
    random: Stream,
    swarm: Swarm,
    spent: Spent,
    coverage: Coverage,
    /// The coverage hashes seen so far in this run.
    features: BTreeSet<Feature>,
    last_new_step: u64,
    /// Number of steps so far, not counting background activity such as heartbeats.
    notable_steps: u64,
    novelties: Vec<Novelty>,
    faulty_operations: BTreeSet<u8>,
    /// The node affected by the most recent fault. Later actions favour it, because many bugs need several actions at the same node.
    victim: Option<NodeId>,
    /// The `(original, duplicate)` ids of duplicated messages. Tracked in tests without delay faults, so that only duplicates arrive late.
    copies: Vec<(MessageId, MessageId)>,
}

impl RandomRun<'_> {
    fn play(&mut self) -> bool {
        let number = self.plan.number;
        let release = self.session.holds_messages().then_some(Command::Manual(false));
        let (is_test, is_continued) = (self.plan.mix == Mix::Test, self.plan.parent.is_some());
        // Each run of a test begins with a seed of its own.
        let reseed = (if is_test { is_continued } else { number > 0 }).then_some(Command::Reseed(number));
        if release.into_iter().chain(reseed).any(|command| self.apply(command)) {
            return true;
        }
        match self.plan.style {
            Style::Sparse => self.sparse(),
            Style::Dense => self.dense(),
            Style::Race => self.race(),
            Style::Takeover(operation) => self.takeover(operation),
            Style::Stress(stress) => self.stress(stress),
        }
    }

    fn sparse(&mut self) -> bool {
        let (is_test, is_continued) = (self.plan.mix == Mix::Test, self.plan.parent.is_some());
        if self.plan.mix >= Mix::Wider && !is_continued && self.random.below(2) == 0 {
            let kinds = Vec::from_iter(self.plan.kinds.iter().copied().filter(|_| self.random.below(4) > 0));
            if bad_links(&mut self.random, &kinds).is_some_and(|command| self.apply(command)) {
                return true;
            }
        }
        let is_undisturbed = self.plan.number == 0 && !is_test;
        let actions = if is_undisturbed { vec![] } else { self.actions() };
        // A checkpoint is itself a moment of change.
        let starts_at_once = is_continued && self.random.below(2) == 0;
        for (index, action) in actions.into_iter().enumerate() {
            if (index > 0 || !starts_at_once) && self.wait() || self.act(action) {
                return true;
            }
        }
        // Some conditions need nothing but time.
        let is_long = is_undisturbed || !is_test && self.random.below(16) == 0;
        self.last_new_step = self.session.present();
        self.run_on(if is_test { WAIT_STEPS_MAX } else { u64::MAX }, |run| {
            !is_long && run.quiet_steps() >= 2 * run.swarm.patience && !run.goal.is_timing(run.session)
        })
    }

    /// Generates a random sequence of faults, operations and repairs. A fresh run usually uses all of `Plan::budget`, because shortening
    /// later removes unnecessary actions. A run that continues from a checkpoint adds only a few.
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

    /// Advances the run before its next action: until an event of interest such as an election, or by a random duration or number of steps.
    fn wait(&mut self) -> bool {
        self.last_new_step = self.session.present();
        let is_quiet = |run: &Self| run.quiet_steps() >= run.swarm.patience;
        let steps = 1 << self.random.below(self.swarm.tempo + 1);
        let steps = u64::from(self.random.below(steps));
        if self.plan.mix == Mix::Test && self.random.below(4) == 0 {
            let magnitude = self.random.between(0, 12);
            let duration_us = self.random.between(0, MS << magnitude);
            return self.pass(duration_us, 2 * WAIT_STEPS_MAX, |_| false);
        }
        match self.random.below(8) {
            0 | 1 => {
                let awaited = [MarkKind::Operation, MarkKind::Elected, MarkKind::Decided]
                    [self.random.below(3) as usize];
                self.run_on(WAIT_STEPS_MAX, |run| run.session.is_marked(awaited) || is_quiet(run))
            }
            2..=4 => {
                let wanted = self.notable_steps + 1 + steps % 16;
                self.run_on(WAIT_STEPS_MAX, |run| run.notable_steps >= wanted || is_quiet(run))
            }
            _ => self.run_on(steps, |_| false),
        }
    }

    fn quiet_steps(&self) -> u64 {
        self.session.present() - self.last_new_step
    }

    fn run_on(&mut self, steps_max: u64, stops: impl Fn(&Self) -> bool) -> bool {
        for _ in 0..steps_max.min(self.start.last.saturating_sub(self.session.present())) {
            if !self.goal.step(self.session) {
                break;
            }
            if self.goal.is_reached(self.session) || self.goal.is_out_of_reach(self.session) {
                return true;
            }
            self.note_feature(false);
            if stops(self) {
                break;
            }
        }
        false
    }

    /// Advances time by `duration_us`, even if nothing happens. Ends early after `steps_max` steps, or when `stops` returns `true`.
    fn pass(&mut self, duration_us: u64, steps_max: u64, stops: impl Fn(&Self) -> bool) -> bool {
        let end = self.session.now().after(duration_us);
        let is_over = |run: &Self| run.session.next_at().is_none_or(|next| next > end);
        if !is_over(self) && self.run_on(steps_max, |run| is_over(run) || stops(run)) {
            return true;
        }
        let by_us = end.since(self.session.now());
        by_us > 0 && is_over(self) && self.apply(Command::Wait { by_us })
    }

    fn note_feature(&mut self, is_command: bool) {
        // A stress run stays out of the corpus, because each continuation would have to replay the whole run.
        if matches!(self.plan.style, Style::Stress(_)) {
            self.notable_steps += u64::from(!is_routine(self.session));
            return;
        }
        let features = self.coverage.features(self.session, is_command);
        self.notable_steps += u64::from(!features.is_empty());
        for feature in features {
            if self.features.insert(feature) {
                self.last_new_step = self.session.present();
                if self.corpus.is_new(feature, self.spent) {
                    self.novelties.push(Novelty { feature, step: self.last_new_step, spent: self.spent });
                }
            }
        }
    }

    fn apply(&mut self, command: Command) -> bool {
        let command = match self.plan.mix {
            Mix::Test => declared::confined(self.session, &self.plan.kinds, &self.copies, command),
            _ => Some(command),
        };
        let Some(command) = command else { return false };
        let is_fault = command.injects_fault();
        let operation = if let Command::Operate { operation, .. } = command { Some(operation) } else { None };
        self.victim = victim_of(&command).or(self.victim);
        let copied = if let Command::Duplicate(message) = command { Some(message) } else { None };
        let is_spent = self.plan.style == Style::Sparse && self.spent.faults >= self.plan.budget.faults;
        if is_fault && is_spent || self.session.command(command).is_err() {
            return false;
        }
        // A fault that puts the goal out of reach would waste the run.
        if is_fault && self.goal.is_out_of_reach(self.session) {
            self.session.rewind(self.session.present() - 1);
            return false;
        }
        if self.plan.mix == Mix::Test && !self.plan.kinds.contains(&FaultKind::Delay) {
            self.copies.extend(copied.and_then(|message| Some((message, self.newest_message()?))));
        }
        self.spent.faults = self.spent.faults.saturating_add(is_fault.into());
        self.spent.operations = self.spent.operations.saturating_add(operation.is_some().into());
        let ignores_guard = |_: &u8| self.session.fired_rules().iter().any(Why::ignores_guard);
        self.faulty_operations.extend(operation.filter(ignores_guard));
        self.note_feature(true);
        self.goal.observe(self.session)
    }

    fn newest_message(&self) -> Option<MessageId> {
        self.session.messages_in_flight().last().map(|(id, _)| *id)
    }

    /// Returns the indices of the allowed operations of `kind`. If writes are requested but there are none, returns all allowed operations.
    fn operations_of(&self, kind: OperationKind) -> Vec<u8> {
        let (all, specs) = (&self.start.operations, self.session.meta().operations);
        let of_kind = Vec::from_iter(all.iter().copied().filter(|own| specs[usize::from(*own)].kind == kind));
        if of_kind.is_empty() && kind == OperationKind::Write { all.clone() } else { of_kind }
    }

    fn act(&mut self, action: Action) -> bool {
        let (frame, actor) = (self.session.search_frame(), self.session.actor());
        let is_up = |node: &NodeId| frame.nodes[node.index()].status == Status::Up;
        let mut generator = Generator::new(self.session, &frame, &mut self.random);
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
            Action::Operation if self.plan.mix == Mix::Test => {
                let request =
                    generator.pick(&self.swarm.operations).and_then(|own| generator.request(own, victim));
                request.map(|own| {
                    vec![if self.swarm.has_one_key { with_default_key(self.session, own) } else { own }]
                })
            }
            Action::Operation => return self.operate(&frame, victim),
            Action::Repair => generator.repair().map(|command| vec![command]),
        };
        commands.into_iter().flatten().any(|command| self.apply(command))
    }

    /// Invokes a random operation of the swarm, at or via `favourite` if possible. Prefers an operation that has an effect.
    fn operate(&mut self, frame: &Frame, favourite: Option<NodeId>) -> bool {
        let mut generator = Generator::new(self.session, frame, &mut self.random);
        let (operations, values, earlier) =
            (&self.swarm.operations, &self.start.values, self.spent.operations.into());
        let draws: Vec<Command> = (0..OPERATION_DRAWS)
            .filter_map(|_| generator.operation_among(operations, values, earlier, favourite))
            .collect();
        let session: &Session = self.session;
        let useful = draws.iter().find(|command| session.forecast(command) == Forecast::Acts);
        useful.or(draws.first()).cloned().is_some_and(|command| self.apply(command))
    }
}

/// Returns `request` with its `key` argument, if any, set to the default value.
fn with_default_key(session: &Session, mut request: Command) -> Command {
    if let Command::Operate { operation, args, .. } = &mut request {
        let specs = session.meta().operations[usize::from(*operation)].args;
        specs
            .iter()
            .zip(args)
            .filter(|(spec, _)| spec.id == "key")
            .for_each(|(spec, arg)| *arg = spec.default);
    }
    request
}

/// Returns the node that the fault `command` targets, if any. For a partition, this is the first node of its `from` side.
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
