//! Notes on lines that play but do less than they seem to say, such as a `wait 2 s` that ends at the next event.

use super::resolve::bare_frame;
use super::statement::{Arg, Stop};
use crate::base::action::Command;
use crate::base::duration::time_text;
use crate::base::id::NodeId;
use crate::base::link::LATENCY_MAX_US;
use crate::base::time::Time;
use crate::run::session::{Forecast, Session};
use crate::spec::operation::{AT, OperationSpec};
use std::fmt;

/// Maximum clock drift that the kernel applies, in parts per million.
const DRIFT_MAX_PPM: u32 = 500_000;

/// A remark on a line that was played but did less, or something other, than it seems to say.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Note {
    /// The line, from 1.
    pub line: u32,
    /// What the line did: a sentence without its full stop.
    pub text: String,
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.text)
    }
}

/// Returns a note if a command, applied now, will do less than it says.
pub(super) fn before_command(session: &Session, command: &Command) -> Option<String> {
    match command {
        Command::Wait { by_us } => {
            let passes_us = session.next_at()?.since(session.now());
            let (passes, asked) = (time_text(passes_us), time_text(*by_us));
            (passes_us < *by_us).then(|| {
                format!("only {passes} of {asked} passed: “wait” stops at the next event. For all of it, write “run {asked}”")
            })
        }
        Command::Cut { from, to, .. } => {
            let has_link = from.iter().any(|from| to.iter().any(|to| from != to));
            (!has_link).then(|| "no link was cut: there is none between these sides".into())
        }
        Command::HealAll if bare_frame(session).cuts.is_empty() => Some(
            "no link was cut, so nothing changed. For nodes there are “restart” and “resume”, for slow or lossy links “links behave as usual”"
                .into(),
        ),
        Command::Heal { from, to, ways } => {
            let joins = |a: &NodeId, b: &NodeId| from.contains(a) && to.contains(b);
            let is_both = *ways == crate::base::action::Ways::Both;
            let cuts = bare_frame(session).cuts;
            let heals = cuts.iter().any(|cut| joins(&cut.from, &cut.to) || (is_both && joins(&cut.to, &cut.from)));
            (!heals).then(|| "none of these links was cut, so nothing changed".into())
        }
        Command::Delay { by_us, .. } if *by_us > u64::from(LATENCY_MAX_US) => {
            Some(format!("the delay is {}, the longest there is", time_text(LATENCY_MAX_US.into())))
        }
        Command::ClockDrift { ppm, .. } if ppm.unsigned_abs() > DRIFT_MAX_PPM => {
            Some(format!("the drift is {DRIFT_MAX_PPM} ppm, the largest there is"))
        }
        Command::Operate { .. } => match session.forecast(command) {
            Forecast::Fails(why) => Some(match why.strip_prefix("The request would fail: ") {
Some(answer) => format!("the request is answered with an error: {answer}"),
None => format!("the operation was refused: {why}"),
}),
            Forecast::Acts | Forecast::Waits(_) => {
                session.misfit(command).map(|why| format!("the operation does not fit the parameters: {why}"))
            }
        },
        _ => None,
    }
}

/// Returns a note if an operation lacks an argument that matters, or names a node that the run does not have.
pub(super) fn on_arguments(session: &Session, spec: &'static OperationSpec, args: &[Arg]) -> Option<String> {
    let roster = session.any_world().roster();
    let names: Vec<&str> = roster.iter().map(|member| member.name.as_str()).collect();
    for (arg, given) in spec.args.iter().zip(args) {
        if let Arg::Value(value) = given
            && arg.naming(&names).is_some_and(|members| !members.contains(value))
        {
            return Some(format!("this run has no {}", arg.show(*value)));
        }
    }
    let missing = spec.args.iter().skip(args.len()).find(|arg| arg.id != AT && arg.max > 0)?;
    Some(format!("“{}” is not given, so it is {}", missing.id, missing.show(missing.default)))
}

/// Returns a note if a line that began at `began` and was to run until `until` stopped far from that time.
pub(super) fn after_running(began: Time, until: Time, now: Time, stop: Stop) -> Option<String> {
    if until < began {
        let (now, until) = (time_text(now.us()), time_text(until.us()));
        return Some(format!(
            "it is {now} already, so nothing ran: “until” counts from the start of the run. To go on, write “run {until}”"
        ));
    }
    let (passed_us, asked_us) = (now.since(began), until.since(began));
    (stop == Stop::AtMost && passed_us < asked_us / 2).then(|| {
        let (passed, asked) = (time_text(passed_us), time_text(asked_us));
        format!("only {passed} of {asked} passed: “at most” stops at the last event")
    })
}

/// Returns a note that names the node used where a line selects several and one is needed.
pub(super) fn on_first_of(session: &Session, group: &[NodeId]) -> Option<String> {
    let [first, _, ..] = group else { return None };
    Some(format!("one node is needed here, so {} stands for these {}", session.name(*first), group.len()))
}
