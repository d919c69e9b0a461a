//! Conditions that are worth searching for in a system.

use playground_engine::script::Predicate;
use playground_engine::session::Session;
use playground_engine::view::Lens;

/// A condition to offer to a user.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Suggestion {
    /// The condition, in the run language.
    pub condition: String,
    /// An explanation, or the statement of the property. Empty if the condition says enough.
    pub meaning: &'static str,
}

/// Returns conditions for a session's system that are not yet true: its anomalies, its situations, and each property's failure.
pub fn suggestions(session: &Session) -> Vec<Suggestion> {
    let anomalies = session.anomaly_specs().into_iter().map(|spec| (spec.condition().to_owned(), ""));
    let situations =
        session.vocabulary().situations.into_iter().map(|own| (own.names[0].to_owned(), own.meaning));
    let properties = session
        .frame(&Lens::BARE)
        .verdicts
        .into_iter()
        .map(|own| (format!("{} has failed", own.id), own.text));
    let is_open = |condition: &str| {
        Predicate::parse(session, condition).is_ok_and(|own| !own.holds(session, session.present()))
    };
    let all = anomalies.chain(situations).chain(properties).filter(|(condition, _)| is_open(condition));
    all.map(|(condition, meaning)| Suggestion { condition, meaning }).collect()
}
