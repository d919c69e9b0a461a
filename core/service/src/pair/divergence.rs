//! Finds the first difference that matters: an anomaly, a failed property, a change of leader or an outage that only one side has.
//!
//! The first event that differs comes much earlier, and is usually only another message.

use super::have_same_clients;
use playground_course::pair::{Follower, titles};
use playground_course::stops::sentence;
use playground_engine::measure::PATIENCE_US;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::figure::plot;
use playground_engine::view::{MarkKind, Occurrence};

/// The first difference that matters.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Divergence {
    /// Its simulated time.
    pub at: Time,
    /// The sentences that name the side, and say what happens only there.
    pub text: String,
}

/// What identifies an incident on both sides, whenever it happens.
#[derive(PartialEq)]
enum Key {
    Anomaly(&'static str),
    Property(&'static str),
    /// A mark, and the number of earlier marks of its kind.
    Mark(MarkKind, usize),
    /// The first outage of the client with this label.
    Outage(String),
}

struct Incident {
    key: Key,
    at: Time,
    /// What happened, without a full stop.
    text: String,
}

/// Returns the first difference in the whole run, or up to `time` if that is later. Leaves both sessions at the end.
pub fn divergence(
    first: &mut Session,
    second: &mut Session,
    follower: &mut Follower,
    time: Time,
) -> Option<Divergence> {
    first.seek(first.length());
    follower.follow(first, second, time.max(first.now()));
    let is_same_system = first.meta().slug == second.meta().slug;
    let titles = titles([first, second]);
    let compares_outages = have_same_clients([first, second]);
    let incidents = [first, second].map(|session| {
        let mut all = incidents(session, is_same_system);
        all.retain(|own| compares_outages || !matches!(own.key, Key::Outage(_)));
        all
    });
    let only_on = |side: usize| {
        let is_shared = |own: &Incident| incidents[1 - side].iter().any(|other| other.key == own.key);
        let own = incidents[side].iter().filter(|own| !is_shared(own)).min_by_key(|own| own.at)?;
        Some(Divergence {
            at: own.at, text: format!("Only on the side “{}”: {}.", titles[side], own.text)
        })
    };
    [0, 1].into_iter().filter_map(only_on).min_by_key(|own| own.at)
}

/// Lists a side's incidents up to its current step. Two systems are compared only by what their clients experience.
fn incidents(session: &mut Session, is_same_system: bool) -> Vec<Incident> {
    let findings = session.findings();
    let found =
        |key, own: &Occurrence| Incident { key, at: session.time_of(own.step), text: own.text.clone() };
    let anomalies = findings.anomalies.iter().filter(|own| is_same_system || own.spec.is_harmful());
    let mut all = Vec::from_iter(anomalies.map(|own| found(Key::Anomaly(own.spec.id()), &own.first)));
    all.extend(
        findings
            .properties
            .iter()
            .filter_map(|own| Some(found(Key::Property(own.id), own.failure.as_ref()?))),
    );
    if let Some(chart) = session.latency_chart() {
        all.extend(chart.curves.iter().filter_map(|curve| {
            let (start, _) = curve.points.iter().find(|(_, level)| Some(*level) == chart.outage_level)?;
            // A wait becomes an outage only once it has lasted too long.
            let at = Time((start / plot::count(1)) as u64 + PATIENCE_US + 1).min(chart.now);
            Some(Incident {
                key: Key::Outage(curve.label.clone()),
                at,
                text: format!("{} has no service", curve.label),
            })
        }));
    }
    for kind in [MarkKind::Elected, MarkKind::Lost].into_iter().filter(|_| is_same_system) {
        let marks = session.marks().iter().filter(|mark| mark.kind == kind && mark.step <= session.present());
        for (count, (step, at)) in
            Vec::from_iter(marks.map(|mark| (mark.step, mark.at))).into_iter().enumerate()
        {
            let text =
                session.steps(step..step + 1).pop().map(|step| sentence(&step).plain()).unwrap_or_default();
            all.push(Incident { key: Key::Mark(kind, count), at, text });
        }
    }
    all
}
