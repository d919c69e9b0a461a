//! The quality of each detector (Chen, Toueg and Aguilera 2002): detection time, mistake rate and mistake duration.

use super::FailureDetector;
use super::state::Detector;
use super::watching::about;
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::measure::{Evidence, Measure, PATIENCE_US, Setting, Theory, Unit, ratio};
use playground_engine::time::{S, Time};
use playground_engine::toolkit::delay_range::delay_range_us;
use playground_engine::toolkit::phi::Phi;
use playground_engine::trace::{Mark, MarkKind};

pub(super) const MEASURES: &[Measure] = &[
    Measure {
        theory: Some(Theory {
            formula: "timeout + delay − heartbeat / 2 + check interval / 2",
            value: |setting| noticed_in_theory(setting, FailureDetector::read(setting).timeout_us),
        }),
        ..time("detection-by-timeout", "Detection time, timeout", NOTICED, |run| {
            noticed(run, Detector::Timeout)
        })
    },
    Measure {
        theory: Some(Theory {
            formula: "silence at the phi threshold + delay − heartbeat / 2 + check interval / 2",
            value: phi_in_theory,
        }),
        ..time("detection-by-phi", "Detection time, phi", NOTICED_BY_PHI, |run| noticed(run, Detector::Phi))
    },
    rate("mistakes-by-timeout", "Mistakes per minute, timeout", |run| mistakes(run, Detector::Timeout)),
    rate("mistakes-by-phi", "Mistakes per minute, phi", |run| mistakes(run, Detector::Phi)),
    time("mistake-duration-by-timeout", "Mistake duration, timeout", WRONG_FOR, |run| {
        wrong_for(run, Detector::Timeout)
    }),
    time("mistake-duration-by-phi", "Mistake duration, phi", WRONG_FOR, |run| wrong_for(run, Detector::Phi)),
];
const NOTICED: &str = "The mean time from a crash until a node that was running then suspected it. The theory holds until a mistake makes the timeout longer.";
const NOTICED_BY_PHI: &str = "The mean time from a crash until a node that was running then suspected it. The theory holds for heartbeats so regular that phi uses its minimum deviation.";
const WRONG_FOR: &str = "The mean time from a suspicion until a heartbeat from the same incarnation ended it. After 500 ms, a wrong suspicion that still lasts counts too.";

type Value = fn(&Evidence<'_>) -> Option<f64>;

const fn time(id: &'static str, title: &'static str, text: &'static str, value: Value) -> Measure {
    Measure { id, title, unit: Unit::Micros, text, value, theory: None }
}

const fn rate(id: &'static str, title: &'static str, value: Value) -> Measure {
    let text = "How many suspicions per minute were withdrawn because a heartbeat from the same incarnation arrived, or are wrong and have lasted over 500 ms. Compare detectors only at equal detection time.";
    Measure { id, title, unit: Unit::Count, text, value, theory: None }
}

/// Returns the expected detection time, in microseconds, of a detector that tolerates a silence of `silence_us`. It allows for the
/// last heartbeat's delay, for that heartbeat being sent before the crash, and for the wait until the next check. Returns `None` if
/// a running node can be silent that long: the node may then be suspected before it crashes, and the timeout grows.
fn noticed_in_theory(setting: &Setting<'_>, silence_us: u64) -> Option<f64> {
    let FailureDetector { beat_us, look_us, .. } = FailureDetector::read(setting);
    let (_, delay_max_us) = delay_range_us(setting)?;
    let latest_us = silence_us + setting.delay_us()? + look_us / 2;
    (beat_us + delay_max_us <= silence_us).then(|| (latest_us - beat_us / 2) as f64)
}

/// Returns the expected detection time of phi, in microseconds. Returns `None` unless phi learns from every interval and the
/// intervals vary by at most the minimum deviation. This includes phi's two initial intervals, which differ from the heartbeat
/// interval by a quarter.
fn phi_in_theory(setting: &Setting<'_>) -> Option<f64> {
    let FailureDetector { beat_us, deviation_us, longest_us, pause_us, threshold, .. } =
        FailureDetector::read(setting);
    let jitter_us = delay_range_us(setting).map(|(min_us, max_us)| max_us - min_us)?;
    if jitter_us > deviation_us || beat_us > 5 * deviation_us || beat_us + jitter_us > longest_us {
        return None;
    }
    noticed_in_theory(setting, Phi::whole(threshold).silence_us(beat_us + pause_us, deviation_us))
}

/// Returns the mean of `times_us`, in microseconds; `None` if there are no times.
fn mean(times_us: impl Iterator<Item = u64>) -> Option<f64> {
    let (count, sum) = times_us.fold((0, 0), |(count, sum), us| (count + 1, sum + us));
    ratio(sum, count)
}

/// Returns the marks of `kind` that the detector `by` made, each with the peer that it concerns.
fn made<'a>(run: &Evidence<'a>, kind: MarkKind, by: Detector) -> impl Iterator<Item = (&'a Mark, NodeId)> {
    let marks = run.marks.iter().filter(move |mark| mark.kind == kind);
    marks
        .map(|mark| (mark, NodeId((mark.number / 2) as u16)))
        .filter(move |(mark, node)| mark.number == about(*node, by))
}

/// Returns the mean detection time: from a crash to each other node's suspicion, if neither node has restarted in between.
fn noticed(run: &Evidence<'_>, by: Detector) -> Option<f64> {
    let crashed_at = |node: NodeId, suspicion: &Mark| -> Option<Time> {
        let matters = |command: &Command| match command {
            Command::Crash(id) => *id == node,
            Command::Restart(id) => *id == node || Some(*id) == suspicion.node,
            _ => false,
        };
        let (after, command) =
            run.commands.iter().rfind(|(after, command)| *after < suspicion.step && matters(command))?;
        let fault = run.marks.iter().find(|mark| mark.step == after + 1)?;
        matches!(command, Command::Crash(_)).then_some(fault.at)
    };
    mean(
        made(run, MarkKind::Lost, by).filter_map(|(mark, node)| Some(mark.at.since(crashed_at(node, mark)?))),
    )
}

fn mistakes(run: &Evidence<'_>, by: Detector) -> Option<f64> {
    let count = (made(run, MarkKind::NewTerm, by).count() + lasting_mistakes_us(run, by).len()) as u64;
    ratio(count * 60 * S, run.now.us())
}

fn wrong_for(run: &Evidence<'_>, by: Detector) -> Option<f64> {
    let began = |end: &Mark| {
        let mut begins =
            run.marks.iter().rev().filter(|mark| mark.kind == MarkKind::Lost && mark.step < end.step);
        begins.find(|mark| mark.node == end.node && mark.number == end.number)
    };
    let ended = made(run, MarkKind::NewTerm, by).filter_map(|(end, _)| Some(end.at.since(began(end)?.at)));
    mean(ended.chain(lasting_mistakes_us(run, by)))
}

/// Returns the durations so far of the late suspicions that still last, although neither node has ever crashed.
fn lasting_mistakes_us(run: &Evidence<'_>, by: Detector) -> Vec<u64> {
    let is_lasting_mistake = |(begin, suspect): &(&Mark, NodeId)| {
        let is_end = |(end, node): (&Mark, NodeId)| {
            end.step > begin.step && (end.node, node) == (begin.node, *suspect)
        };
        let is_crash = |(after, command): &(u64, Command)| {
            let has_happened = run.marks.last().is_some_and(|last| *after < last.step);
            has_happened
                && matches!(command, Command::Crash(node) if node == suspect || Some(*node) == begin.node)
        };
        !made(run, MarkKind::NewTerm, by).any(is_end) && !run.commands.iter().any(is_crash)
    };
    let lasting =
        made(run, MarkKind::Lost, by).filter(is_lasting_mistake).map(|(begin, _)| run.now.since(begin.at));
    lasting.filter(|us| *us > PATIENCE_US).collect()
}
