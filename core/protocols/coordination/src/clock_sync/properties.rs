//! The properties of the clocks, checked after every step against the true time.

use super::figure::tenths;
use super::ghost::{Ghost, error_us};
use super::judging::STEP_US;
use super::state::{Reading, State};
use super::{Algorithm, ClockSync, Manner};
use playground_engine::prelude::*;
use playground_engine::toolkit::intersection::{Interval, intersection};

properties! { ClockSync;
    // The properties that the model checker cannot prove. They depend on message delays and running clocks, which it does not model.
    #[unprovable]
    "half-delay" = "A node’s estimate of another clock is off by at most half the round-trip delay, plus any drift or jump of the clocks during the round (Cristian 1989, RFC 5905 §8).",
        beyond_half_delay,
        "{me}’s estimate of {other}’s clock is off by {wrong}, but half the delay is only {bound}" (other, wrong, bound);
    #[unprovable]
    "outvoted" = "The time that a node takes from its servers is off by no more than the longest delay to a correct server, however wrong the falsetickers are (RFC 5905 §11.2.1).",
        beyond_right_servers,
        "{me} takes a time that is off by {wrong}; the true time is in {right} of its {all} intervals" (wrong, right, all);
    #[unprovable]
    "no-step-back" = "A clock never goes back while it is slewed. A node sets its clock back only where a step is allowed: never with slew, and with slew-or-step only to correct more than 125 ms.",
        goes_back;
    goal "clocks-agree" = "Once faults have ended, all clocks are within 50 ms of what most servers show, or the master. This needs regular rounds and fast links, and does not apply while no majority of servers agrees.",
        within 30 * S, clocks_agree;
}

pub(super) const ASSUMPTIONS: &[Assumption<ClockSync>] = &[
    Assumption {
        id: "selection",
        text: "the algorithm is ntp, which compares several servers",
        properties: &["outvoted"],
        violated: |step| {
            let algorithm = step.protocol.algorithm;
            (algorithm != Algorithm::Ntp).then(|| step.say(("it is ", algorithm)))
        },
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "right-majority",
        text: "in each round, a majority of the servers that reply give an interval that contains the true time",
        properties: &["outvoted"],
        violated: |step| {
            let node = step.actor?;
            let Vote { right, all, .. } = vote(step.protocol, step.ghost, step.nodes, node)?;
            let text = ("the true time was in ", right, " of the ", all, " intervals that ", node, " got");
            (2 * right <= all).then(|| step.say(text))
        },
        is_of_fault_model: false,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "undisturbed-slew",
        text: "nobody else sets back a clock that is being slewed",
        properties: &["no-step-back"],
        violated: |step| match *step.command? {
            Command::ClockJump { node, by_us: ..0 } if step.ghost.is_slewed(node) => {
                Some(step.say(("the clock of ", node, " was made to jump back")))
            }
            _ => None,
        },
        is_of_fault_model: false,
        ..Assumption::DEFAULT
    },
];

/// Maximum distance between a clock and the servers' time that the goal `clocks-agree` accepts, in microseconds.
const CLOSE_US: u64 = 50 * MS;

/// Maximum difference between two servers' clocks at which the goal `clocks-agree` counts them as agreeing, in microseconds.
const SAME_US: u64 = 4 * MS;

/// Returns how far a clock with error `other_error_us` was ahead of `actor`'s clock before this step's correction, in microseconds.
fn true_offset(nodes: &Nodes<ClockSync>, actor: NodeId, state: &State, other_error_us: i64) -> i64 {
    other_error_us - (error_us(nodes, actor) - state.effects.moved_us)
}

/// The state of a node that just ended a round, and its readings of the clocks.
fn ended<'a>(
    ghost: &Ghost,
    nodes: &'a Nodes<ClockSync>,
    actor: NodeId,
) -> Option<(&'a State, &'a [Reading])> {
    let is_now = ghost.ends_round() || nodes.now().is_none();
    let state = nodes.state(actor).filter(|state| state.effects.ends && is_now)?;
    Some((state, &state.round.as_ref()?.readings))
}

fn beyond_half_delay(
    _: &ClockSync,
    ghost: &Ghost,
    nodes: &Nodes<ClockSync>,
    actor: NodeId,
) -> Option<(NodeId, Duration, Duration)> {
    let (state, readings) = ended(ghost, nodes, actor)?;
    readings.iter().find_map(|reading| {
        let truth = true_offset(nodes, actor, state, error_us(nodes, reading.node));
        let (wrong_us, bound_us) = (truth.abs_diff(reading.sample.offset.0), reading.sample.bound_us());
        let is_beyond = wrong_us > bound_us + ghost.moved_us(actor) + 1;
        let [wrong, bound] = [wrong_us, bound_us].map(Duration::from_micros);
        is_beyond.then_some((reading.node, wrong, bound))
    })
}

/// A round of NTP, compared with the true time.
struct Vote {
    /// The number of servers whose intervals contain the true time.
    right: usize,
    /// The number of servers that replied.
    all: usize,
    /// The longest delay to a server whose interval contains the true time or, if there is none, to any server, in microseconds.
    delay_us: u64,
    /// The error of the time that the node took, if it took one. Microseconds.
    wrong_us: Option<u64>,
}

/// Returns the round of NTP that a node has just ended, if any server answered in it.
fn vote(protocol: &ClockSync, ghost: &Ghost, nodes: &Nodes<ClockSync>, actor: NodeId) -> Option<Vote> {
    let (state, readings) = ended(ghost, nodes, actor).filter(|_| protocol.algorithm == Algorithm::Ntp)?;
    let truth = true_offset(nodes, actor, state, 0);
    let right = || readings.iter().filter(|reading| reading.interval().has(truth));
    let delay_us = |reading: &Reading| reading.sample.delay_us;
    Some(Vote {
        right: right().count(),
        all: readings.len(),
        delay_us: right().map(delay_us).max().or_else(|| readings.iter().map(delay_us).max())?,
        wrong_us: state.round.as_ref()?.offset.map(|offset| truth.abs_diff(offset.0)),
    })
}

fn beyond_right_servers(
    protocol: &ClockSync,
    ghost: &Ghost,
    nodes: &Nodes<ClockSync>,
    actor: NodeId,
) -> Option<(Duration, usize, usize)> {
    let Vote { right, all, delay_us, wrong_us } = vote(protocol, ghost, nodes, actor)?;
    // The model checker does not check assumptions, so a round without a correct majority must be excluded here.
    let counts = 2 * right > all || nodes.now().is_some();
    let wrong_us = wrong_us.filter(|wrong_us| counts && *wrong_us > delay_us + 2)?;
    Some((Duration::from_micros(tenths(wrong_us).us()), right, all))
}

fn goes_back(protocol: &ClockSync, ghost: &Ghost, nodes: &Nodes<ClockSync>, actor: NodeId) -> Verdict {
    if let Some((node, back_us)) = ghost.went_back() {
        return Err(nodes.say((
            "the clock of ",
            node,
            " went back by ",
            Time(back_us),
            " while it was slewed",
        )));
    }
    let Some(state) = nodes.state(actor).filter(|state| state.effects.moved_us < 0) else { return Ok(()) };
    let may_step = match protocol.manner {
        Manner::ByDistance => {
            state.correction.is_some_and(|correction| correction.by.0.unsigned_abs() > STEP_US)
        }
        Manner::Slew => false,
        Manner::Step => true,
    };
    if may_step {
        return Ok(());
    }
    let back = Time(state.effects.moved_us.unsigned_abs());
    Err(nodes.say((actor, " set its clock back by ", back, ", and should have slewed it")))
}

fn clocks_agree(protocol: &ClockSync, nodes: &Nodes<ClockSync>) -> bool {
    let shows = |id: NodeId, or_near_us: u64| Interval::around(nodes.clock_error_us(id), or_near_us);
    let shown: Vec<Interval> = protocol.servers().map(|id| shows(id, SAME_US / 2)).collect();
    // Where no majority of servers agrees, nobody can know the time.
    let Some(right) = intersection(&shown) else { return true };
    let is_near = |clock: Interval| clock.low <= right.high && right.low <= clock.high;
    protocol.cast().of(super::NODE).all(|id| is_near(shows(id, CLOSE_US)))
}
