//! Replays an answer until it reaches a task's goal.

use super::TASK_STEPS_MAX;
use super::grader::{GoalStatus, Problem};
use super::task::Task;
use playground_engine::action::Command;
use playground_engine::id::MessageId;
use playground_engine::recipe::Recipe;
use playground_engine::script::{Evaluator, Predicate};
use playground_engine::session::Session;
use playground_engine::view::{FlightFate, Lens};
use std::collections::BTreeSet;

/// Maximum total number of extra steps simulated for one answer, to check that the goal stays true as long as `lasts:` requires.
const LOOKAHEAD_STEPS_MAX: u64 = 10 * TASK_STEPS_MAX;
/// Held messages are counted up to this many beyond the budget. Looking for them costs a frame for each step.
const EXCESS_MESSAGES_MAX: usize = 100;

/// A run that has been replayed up to the goal, or to where it ended.
pub(super) struct Replay {
    pub(super) session: Session,
    /// The step from which the goal counts.
    pub(super) since: u64,
    /// Whether the goal's condition holds at the current step, even if it will not last.
    pub(super) holds: bool,
    /// The messages that the student has held by hand beyond their time of arrival. Each is a fault, as a delay is.
    pub(super) held: BTreeSet<MessageId>,
    held_max: usize,
    /// Whether the student has switched to delivery by hand.
    is_manual: bool,
    starts_manual: bool,
    pub(super) goal: Evaluator,
    /// The conditions of the task's [`losses`](Task::losses), until one of them has held.
    losses: Vec<Option<Evaluator>>,
    /// The index of the first of those conditions that has held.
    pub(super) loss: Option<usize>,
    lasting: Option<Lasting>,
    is_reached: bool,
}

/// The check of a goal that must last.
struct Lasting {
    /// The condition that the goal has held for long enough.
    condition: Evaluator,
    /// The step at which the goal is known to end unless the student acts.
    ends_at: u64,
    steps_left: u64,
}

impl Replay {
    /// Starts a replay at the session's current step, which must be `since`. Returns `None` if the task's goal is not a valid condition there.
    pub(super) fn new(session: Session, since: u64, task: &Task) -> Option<Self> {
        let evaluator = |text: &str| {
            Predicate::parse_stored(&session, text, &task.aliases, true)
                .ok()?
                .0
                .map(|own| own.evaluator(&session, since))
        };
        let lasting = if task.lasts.is_some() { Some(evaluator(&task.whole_goal())?) } else { None };
        Some(Self {
            goal: evaluator(&task.goal)?,
            losses: task.losses.iter().map(|loss| evaluator(&loss.condition)).collect(),
            loss: None,
            lasting: lasting.map(|condition| Lasting {
                condition,
                ends_at: 0,
                steps_left: LOOKAHEAD_STEPS_MAX,
            }),
            starts_manual: session.frame(&Lens::BARE).manual,
            session,
            since,
            holds: false,
            held: BTreeSet::new(),
            held_max: EXCESS_MESSAGES_MAX.saturating_add(task.faults_max.unwrap_or(0) as usize),
            is_manual: false,
            is_reached: false,
        })
    }

    /// Takes the steps of `run` that follow, until the goal is reached or the run ends.
    pub(super) fn advance(&mut self, run: &Recipe) -> Result<GoalStatus, Problem> {
        let first = self.session.present();
        let mut commands = run.commands.iter().skip_while(|(step, _)| *step < first).peekable();
        while !self.is_reached && self.session.present() < run.length {
            let (present, before) = (self.session.present(), self.session.now());
            if present >= self.since + TASK_STEPS_MAX {
                return Err(Problem::TooLong);
            }
            if let Some((_, command)) = commands.next_if(|(step, _)| *step == present) {
                self.apply(command)?;
            } else if !self.session.step() {
                break;
            }
            if self.session.now() > before {
                self.note_held_messages();
            }
            self.holds = self.goal.observe(&self.session);
            let has_held =
                |own: &mut Option<Evaluator>| own.as_mut().is_some_and(|own| own.observe(&self.session));
            self.loss = self.loss.or_else(|| self.losses.iter_mut().position(has_held));
            self.is_reached = self.lasts()?;
        }
        Ok(if self.is_reached { GoalStatus::Reached(self.session.present()) } else { GoalStatus::NotReached })
    }

    fn apply(&mut self, command: &Command) -> Result<(), Problem> {
        let step = self.session.present() + 1;
        let refused = |refusal| Problem::Unplayable(format!("step {step} is refused: {refusal}"));
        self.session.command(command.clone()).map_err(refused)?;
        if let Command::Manual(is_manual) = command {
            self.is_manual = *is_manual && !self.starts_manual;
        }
        if let Some(lasting) = &mut self.lasting {
            lasting.ends_at = 0;
        }
        Ok(())
    }

    fn note_held_messages(&mut self) {
        if self.is_manual && self.held.len() < self.held_max {
            let frame = self.session.frame(&Lens::BARE);
            let overdue = frame
                .flights
                .iter()
                .filter(|own| own.fate == FlightFate::HeldByHand && own.arrives_at < frame.now);
            self.held.extend(overdue.map(|flight| flight.id));
        }
    }

    /// Returns whether the goal holds, and goes on holding for as long as the task asks if the student does nothing more.
    fn lasts(&mut self) -> Result<bool, Problem> {
        let Some(lasting) = &mut self.lasting else { return Ok(self.holds) };
        let (here, session) = (self.session.present(), &mut self.session);
        let has_lasted = lasting.condition.observe(session);
        if has_lasted || !self.holds || here < lasting.ends_at {
            return Ok(has_lasted);
        }
        let (mut goal, mut condition) = (self.goal.clone(), lasting.condition.clone());
        // Messages that wait for the student would be a partition at no cost.
        if self.is_manual {
            session
                .command(Command::Manual(false))
                .map_err(|refusal| Problem::Unplayable(refusal.to_string()))?;
        }
        let has_lasted = loop {
            lasting.steps_left = lasting.steps_left.checked_sub(1).ok_or(Problem::TooLong)?;
            if !session.step() || condition.observe(session) {
                break true;
            }
            if !goal.observe(session) {
                break false;
            }
        };
        lasting.ends_at = session.present();
        session.rewind(here);
        Ok(has_lasted)
    }
}
