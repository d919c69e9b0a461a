//! Random fault injection. A chaos run applies seeded faults and operations, then repairs every fault and waits for the protocol's
//! goals. A failing run is an ordinary recipe, so it opens in the page; [`shorten()`] removes the commands it does not need.
//!
//! As in TigerBeetle's simulator there are two phases. Safety is checked throughout, liveness only after the faults have ended,
//! because no protocol guarantees progress under arbitrary faults.
//!
//! [`run`] plays one run by a fixed [`Plan`]. [`Search`] and [`shorten()`] use the random search and the shortener of [`crate::search`].

mod mix;
mod shorten;

pub use crate::search::explore::{Counterexample, Search, SearchProgress};
pub use mix::ExtraFaults;
pub use shorten::{Shortened, shorten};

use crate::faults::heal;
use crate::search::broken::first_broken;
use playground_engine::action::Command;
use playground_engine::entry::Entry;
use playground_engine::entry::OpenError;
use playground_engine::history::Value;
use playground_engine::internal::Stream;
use playground_engine::kernel::{Latency, LinkProfile, Shape};
use playground_engine::linearizability::{Checker, Spec, Verdict};
use playground_engine::recipe::Recipe;
use playground_engine::session::{Ran, Session};
use playground_engine::time::{MS, Time};

/// The faults that a chaos run may have, and its length.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Plan {
    /// Number of random faults and operations.
    pub commands: u32,
    /// Maximum time between two faults or operations, in microseconds.
    pub gap_max_us: u64,
    /// Maximum number of servers that are down or paused at once; `None` for a minority.
    pub down_max: Option<usize>,
    /// Whether the network may be partitioned.
    pub cuts: bool,
    /// Whether links lose, duplicate, reorder and delay messages.
    pub links: bool,
    /// Whether clocks drift and jump.
    pub clocks: bool,
    /// Maximum size of a clock jump in either direction, in microseconds.
    pub jump_max_us: u64,
    /// Maximum number of Byzantine servers.
    pub byzantine_max: usize,
    /// Whether Byzantine servers become correct when the faults end. Turn it off to check that a protocol reaches its goals while
    /// they stay faulty.
    pub repairs_byzantine: bool,
    /// Maximum number of steps between two faults or operations, and after the last one.
    pub steps_max: u64,
}

impl Default for Plan {
    fn default() -> Self {
        Self {
            commands: 40,
            gap_max_us: 400 * MS,
            down_max: None,
            cuts: true,
            links: true,
            clocks: true,
            jump_max_us: 200 * MS,
            byzantine_max: 0,
            repairs_byzantine: true,
            steps_max: 200_000,
        }
    }
}

/// The outcome of a chaos run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Report {
    /// The complete run.
    pub recipe: Recipe,
    /// The first property that failed: its id and the step. A failure after a fault that violated one of the property's assumptions
    /// does not count.
    pub broken: Option<(&'static str, u64)>,
    /// Ids of the goals that were not reached in time after all faults were repaired.
    pub missed: Vec<&'static str>,
    /// The operation that cannot be linearized, if the client history is not linearizable.
    pub unexplained: Option<String>,
    /// Whether the linearizability check gave up after [`CHECK_STEPS_MAX`] steps.
    pub is_unjudged: bool,
}

impl Report {
    /// Returns whether no property failed, every goal was reached, and the linearizability check, if any, passed.
    pub fn is_clean(&self) -> bool {
        self.broken.is_none() && self.missed.is_empty() && self.unexplained.is_none() && !self.is_unjudged
    }
}

/// Runs a protocol under random faults, then repairs them and waits for its goals.
///
/// # Errors
/// Fails if the parameters are invalid.
pub fn run(entry: &Entry, params: &[(&str, u64)], seed: u64, plan: &Plan) -> Result<Report, OpenError> {
    run_with(entry, params, seed, plan, ExtraFaults::None)
}

/// Like [`run`], with more kinds of faults. Only [`Report::broken`] allows for violated assumptions: a run that has lost a disk
/// may rightly miss its goals or have a history that is not linearizable.
///
/// # Errors
/// Fails if the parameters are invalid.
pub fn run_with(
    entry: &Entry,
    params: &[(&str, u64)],
    seed: u64,
    plan: &Plan,
    extra: ExtraFaults,
) -> Result<Report, OpenError> {
    let recipe = Recipe {
        params: params.iter().map(|(id, value)| ((*id).into(), *value)).collect(),
        seed,
        ..Recipe::of(entry.meta)
    };
    let mut session = entry.open(&recipe)?;
    let session = &mut session;
    let mut random = Stream::new(seed, 0xc4a0_5000);
    if let Some(broken) = inject_faults(session, plan, extra, &mut random) {
        return Ok(Report {
            recipe: session.recipe(),
            broken: Some(broken),
            missed: vec![],
            unexplained: None,
            is_unjudged: false,
        });
    }
    heal(session, plan.repairs_byzantine);
    let (broken, missed) = await_goals(session, plan.steps_max);
    let (unexplained, is_unjudged) = match check_history(session) {
        HistoryCheck::Passed => (None, false),
        HistoryCheck::Unexplained(operation) => (Some(operation), false),
        HistoryCheck::CutShort => (None, true),
    };
    Ok(Report { recipe: session.recipe(), broken, missed, unexplained, is_unjudged })
}

/// Applies random faults and operations until the plan ends or a property newly fails. Returns that property's id and the step.
fn inject_faults(
    session: &mut Session,
    plan: &Plan,
    extra: ExtraFaults,
    random: &mut Stream,
) -> Option<(&'static str, u64)> {
    degrade_links(session, plan, random);
    for _ in 0..plan.commands {
        let gap = random.between(0, plan.gap_max_us);
        if let Some(broken) = run_for(session, gap, plan.steps_max) {
            return Some(broken);
        }
        for command in mix::draw(session, plan, extra, random) {
            if session.command(command).is_ok()
                && let Some(broken) = first_broken(session, 0)
            {
                return Some(broken);
            }
        }
    }
    None
}

/// Maximum number of steps for one linearizability check. Beyond it, [`Report::is_unjudged`] is set.
pub const CHECK_STEPS_MAX: u64 = 2_000_000;

/// The outcome of a linearizability check.
enum HistoryCheck {
    /// The history is linearizable, or the protocol declares no model to check it against.
    Passed,
    /// Describes the operation that cannot be linearized, or why the history does not fit the model.
    Unexplained(String),
    /// The check reached its step limit.
    CutShort,
}

/// Checks the client history for linearizability, if the protocol declares a model.
fn check_history(session: &Session) -> HistoryCheck {
    let Some(objects) = session.meta().objects else { return HistoryCheck::Passed };
    let spec = Spec { initial: Some(Value::Int(objects.initial)), ..Spec::new(objects.model) };
    let history = session.history();
    match Checker::check(&history, &spec, CHECK_STEPS_MAX) {
        Ok(Verdict::Unexplained(stuck)) => {
            HistoryCheck::Unexplained(history.operations()[stuck.operation as usize].to_string())
        }
        Ok(Verdict::Explained(_)) => HistoryCheck::Passed,
        Ok(Verdict::CutShort) => HistoryCheck::CutShort,
        Err(error) => HistoryCheck::Unexplained(error.to_string()),
    }
}

fn run_for(session: &mut Session, us: u64, steps_max: u64) -> Option<(&'static str, u64)> {
    let until = session.now().after(us);
    match session.run_until(until, steps_max) {
        Ran::Violated => first_broken(session, 0),
        Ran::Reached | Ran::Idle | Ran::OutOfSteps => None,
    }
}

/// Gives all links a long latency tail and random rates of loss and duplication, if the plan allows link faults.
fn degrade_links(session: &mut Session, plan: &Plan, random: &mut Stream) {
    if !plan.links {
        return;
    }
    let parts = vec![
        (8, Shape::Uniform { min_us: 1_000, max_us: 20_000 }),
        (2, Shape::Exponential { floor_us: 5_000, mean_us: random.between(1_000, 80_000) as u32 }),
    ];
    let profile = LinkProfile {
        latency: Latency(parts),
        loss_permille: random.between(0, 150) as u16,
        duplicate_permille: random.between(0, 80) as u16,
        fifo: random.below(4) == 0,
        spacing_us: 0,
    };
    session.command(Command::Link { from: None, to: None, profile }).ok();
}

/// Runs until all goals hold at once or the longest goal deadline has passed. Returns the first failed property, if any, and the
/// goals that were missed.
fn await_goals(session: &mut Session, steps_max: u64) -> (Option<(&'static str, u64)>, Vec<&'static str>) {
    let start = session.now();
    let within_us = session.goals().iter().map(|goal| goal.within_us).max().unwrap_or(0);
    let mut steps_left = steps_max;
    loop {
        let missed: Vec<_> =
            session.goals().into_iter().filter(|goal| !goal.reached).map(|goal| goal.id).collect();
        let now = session.now();
        if missed.is_empty() || now.since(start) >= within_us || steps_left == 0 {
            return (first_broken(session, 0), missed);
        }
        let before = session.present();
        let ran = session.run_until(Time(now.us() + 20 * MS), steps_left);
        steps_left = steps_left.saturating_sub(session.present() - before);
        match ran {
            Ran::Violated => {
                if let Some(broken) = first_broken(session, 0) {
                    return (Some(broken), vec![]);
                }
            }
            Ran::Idle => steps_left = 0,
            Ran::Reached | Ran::OutOfSteps if session.present() == before => {
                // No event was due in this interval: skip to the next one.
                if session.next_at().is_none_or(|at| at.since(start) > within_us) || !session.step() {
                    steps_left = 0;
                }
            }
            Ran::Reached | Ran::OutOfSteps => {}
        }
    }
}
