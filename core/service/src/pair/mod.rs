//! What has happened on each side of a [pair](playground_course::pair), and where the sides first differ in a way that matters.

mod divergence;
mod numbers;

pub use divergence::{Divergence, divergence};

use crate::text::{counted, grouped, property_name};
use playground_course::pair::{Follower, STEPS_MAX, guarantee, titles};
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Findings, Frame, MemberKind, Standing};

/// The outcome of one side so far.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outcome {
    /// How this side differs from the other.
    pub title: String,
    /// The sentence that says which data was lost or wrong, or else which property has failed.
    pub harm: Option<String>,
    /// The name and value of the few numbers that differ. Both sides have the same names.
    pub numbers: Vec<(String, String)>,
    /// Sentences on what else sets this side apart: its guarantee, its harmless anomalies, and the commands that did not apply to it.
    pub remarks: Vec<String>,
}

/// Returns the outcome of each side at `time`. The second side must have [followed](Follower::follow) the first to that time.
pub fn outcomes(sessions: [&Session; 2], follower: &Follower, time: Time) -> [Outcome; 2] {
    let findings = sessions.map(Session::findings);
    let guarantees = sessions.map(guarantee);
    let is_same_system = sessions[0].meta().slug == sessions[1].meta().slug;
    let (titles, numbers) = (titles(sessions), numbers::differing(sessions, time));
    [0, 1].map(|side| {
        let (own, other) = (sessions[side], sessions[1 - side]);
        let promise = guarantees[side].filter(|_| !is_same_system || guarantees[0] != guarantees[1]);
        let mut remarks = Vec::from_iter(promise.map(String::from));
        remarks.extend(harmless_anomalies(&findings[side], &findings[1 - side]));
        if !has_clients(own) && has_clients(other) {
            remarks.push("It has no clients that retry, so latencies and outages are not compared.".into());
        }
        if side == 1 {
            remarks.extend(skipped_commands(follower, other.present()));
            remarks.extend(
                (own.present() >= STEPS_MAX)
                    .then(|| format!("It has stopped after {} steps.", grouped(STEPS_MAX))),
            );
        }
        Outcome {
            title: titles[side].clone(),
            harm: harm(own, &findings[side]),
            numbers: numbers.iter().map(|(name, values)| (name.clone(), values[side].clone())).collect(),
            remarks,
        }
    })
}

impl Outcome {
    /// Returns the numbers and the remarks as sentences, for a file or a terminal.
    pub fn details(&self) -> Vec<String> {
        let numbers = self.numbers.iter().map(|(name, value)| format!("{name}: {value}."));
        numbers.chain(self.remarks.iter().cloned()).collect()
    }
}

/// Returns the sentence about the state that an illustrated frame and its figures show. It may be empty.
pub fn conclusion<'a>(frame: &'a Frame, figures: &'a [Figure]) -> &'a str {
    figures.first().map_or(&frame.annotations.conclusion, |figure| &figure.conclusion)
}

fn harm(session: &Session, findings: &Findings) -> Option<String> {
    let harms = Vec::from_iter(findings.harms().map(|anomaly| anomaly.spec.title()));
    if !harms.is_empty() {
        return Some(format!("Harm so far: {}.", harms.join(", ")));
    }
    let failed = findings.properties.iter().filter_map(|own| Some((own.failure.as_ref()?.step, own)));
    let (_, property) = failed.min_by_key(|(step, own)| (own.standing() != Standing::Broken, *step))?;
    let verdict =
        if property.standing() == Standing::Broken { "is violated" } else { "was not guaranteed, and fails" };
    Some(format!("The property {} {verdict}.", property_name(session.meta(), property.id)))
}

/// Names the anomalies that the design allows, and that only one side has had.
fn harmless_anomalies(own: &Findings, other: &Findings) -> Option<String> {
    let specs = own.anomalies.iter().map(|anomaly| anomaly.spec);
    let only_here = specs
        .filter(|spec| !spec.is_harmful() && other.anomalies.iter().all(|anomaly| anomaly.spec != *spec));
    let titles = Vec::from_iter(only_here.map(|spec| spec.title()));
    (!titles.is_empty())
        .then(|| format!("Only here so far, and not unsafe in itself: {}.", titles.join(", ")))
}

fn has_clients(session: &Session) -> bool {
    session.members().iter().any(|member| member.kind == MemberKind::Client)
}

/// Returns whether latencies and outages mean the same on both sides. Only a client sends a request over the network and retries it.
fn have_same_clients(sessions: [&Session; 2]) -> bool {
    has_clients(sessions[0]) == has_clients(sessions[1])
}

fn skipped_commands(follower: &Follower, step: u64) -> Option<String> {
    let skipped = follower.skipped(step);
    let (last, earlier) = skipped.split_last()?;
    let others = match earlier.len() as u64 {
        0 => String::new(),
        count => format!(" Neither did {}.", counted(count, "earlier action")),
    };
    Some(format!("The action at {} did not apply to this side: {}.{others}", last.at.short(), last.why))
}
