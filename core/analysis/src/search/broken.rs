//! Decides which failures of properties are counterexamples.

use playground_engine::session::Session;

/// Returns the id and failure step of each property that failed after step `from`, where the search began.
///
/// Omits failures that are not counterexamples because the search had violated an assumption of the property. Violations up to
/// `from` are the user's choice and are ignored, unless the assumption is one of the protocol's `algorithm_assumptions`.
pub(super) fn broken_after(session: &Session, from: u64) -> impl Iterator<Item = (&'static str, u64)> {
    session.findings().properties.into_iter().filter_map(move |property| {
        let step = property.failure.as_ref()?.step;
        let mut violations = property.assumptions.iter().filter_map(|own| own.violation.as_ref());
        let is_excused = violations.any(|violation| from < violation.step && violation.step <= step);
        let is_other_algorithm = property.assumptions.iter().any(|assumption| {
            assumption.violation.is_some()
                && session.vocabulary().algorithm_assumptions.contains(&assumption.id)
        });
        (step > from && !is_excused && !is_other_algorithm).then_some((property.id, step))
    })
}

/// Returns the id and step of the earliest property failure that [`broken_after`] yields.
pub(crate) fn first_broken(session: &Session, from: u64) -> Option<(&'static str, u64)> {
    broken_after(session, from).min_by_key(|(_, step)| *step)
}
