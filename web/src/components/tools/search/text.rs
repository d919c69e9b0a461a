//! Describes the bounds of a search, and its work. Its verdict comes from the service.

use playground_engine::explore::Bounds;
use playground_scene::words::grouped;
use playground_service::explore::{Progress, Verdict};
use playground_service::text::counted;

/// Formats a limit: `no crash`, `1 crash`, `2 crashes`, `any number of crashes`.
fn limit_text(limit: Option<u8>, one: &str, many: &str) -> String {
    match limit {
        None => format!("any number of {many}"),
        Some(0) => format!("no {one}"),
        Some(1) => format!("1 {one}"),
        Some(count) => format!("{count} {many}"),
    }
}

/// Describes the bounds: `At most 1 command, 2 timeouts, 1 crash, no loss, no duplicate, 500,000 states.`
pub(super) fn describe_bounds(bounds: &Bounds) -> String {
    let mut parts = vec![
        limit_text(Some(bounds.commands), "command", "commands"),
        limit_text(bounds.timers, "timeout", "timeouts"),
        limit_text(Some(bounds.crashes), "crash", "crashes"),
        limit_text(bounds.drops, "loss", "losses"),
        limit_text(Some(bounds.duplicates), "duplicate", "duplicates"),
    ];
    if bounds.depth_max != u32::MAX {
        parts.push(format!("{} steps", grouped(u64::from(bounds.depth_max))));
    }
    parts.push(format!("{} {}", grouped(bounds.states_max), unit(bounds)));
    let orbits = if bounds.symmetry { ORBITS } else { "" };
    format!("At most {}.{orbits}", parts.join(", "))
}

/// The definition of an orbit.
const ORBITS: &str = " An orbit is a set of states that differ only by renaming interchangeable nodes.";

/// Returns what the search counts.
fn unit(bounds: &Bounds) -> &'static str {
    if bounds.symmetry { "orbits" } else { "states" }
}

/// Why a path to a failure may be no counterexample.
const DISCARD_REASON: &str =
    "the events cannot happen in that order once time passes, or they violate an assumption of the property";

/// Describes the work of a search without a counterexample.
pub(super) fn describe_work(progress: &Progress, searched: &Bounds) -> String {
    let mut text = format!("Reached {} {}", grouped(progress.states), unit(searched));
    text += &match progress.frontier {
        0 => ".".into(),
        left => format!(", of which {} were not explored further.", grouped(left)),
    };
    if progress.discarded_paths > 0 {
        let paths = counted(progress.discarded_paths.into(), "path");
        text += &format!(" Discarded {paths} to a failure: {DISCARD_REASON}.");
    }
    if progress.random_runs > 0 {
        let runs = counted(progress.random_runs.into(), "random run");
        text += &format!(" Then tried {runs}, with crashes, partitions, slow links and clock faults.");
    }
    text
}

/// Describes how much was searched before a counterexample was found.
pub(super) fn describe_effort(progress: &Progress, searched: &Bounds) -> String {
    let (states, unit) = (grouped(progress.states), unit(searched));
    match progress.random_runs {
        0 if progress.states == 1 => "Found in the first state.".into(),
        0 => format!("Found after {states} {unit}."),
        nth => format!(
            "After {states} {unit}, the counterexample was found in random run {nth}, and then shortened."
        ),
    }
}

/// Returns what a reader must know beside the verdict of a search that found nothing.
pub(super) fn caveat(verdict: &Verdict, searched: &Bounds) -> Option<String> {
    let proof =
        [Verdict::PROOF_CAVEAT, "More commands, timeouts or crashes could still lead to a violation."];
    let mut sentences = if *verdict == Verdict::Proved { proof.to_vec() } else { vec![] };
    sentences.extend(
        (searched.commands == 0)
            .then_some("No client requests were explored. Raise “Commands” to include them."),
    );
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::components::tools::search::form::DEFAULT_BOUNDS;
    use playground_service::explore::NoProof;

    /// The bounds for a protocol without interchangeable nodes.
    const PLAIN: Bounds = Bounds { symmetry: false, ..DEFAULT_BOUNDS };

    #[test]
    fn random_runs_are_reported_apart_from_the_exhaustive_search() {
        let states = Progress { states: 4_426, ..Progress::default() };
        assert_eq!(describe_work(&states, &PLAIN), "Reached 4,426 states.");
        assert_eq!(
            describe_work(
                &Progress { frontier: 1_400, discarded_paths: 2, random_runs: 1_500, ..states },
                &PLAIN
            ),
            format!(
                "Reached 4,426 states, of which 1,400 were not explored further. Discarded 2 paths to a failure: \
                 {DISCARD_REASON}. Then tried 1,500 random runs, with crashes, partitions, slow links and clock faults."
            )
        );
        assert_eq!(describe_effort(&states, &PLAIN), "Found after 4,426 states.");
        assert!(
            describe_effort(&Progress { random_runs: 26, ..states }, &PLAIN)
                .contains("found in random run 26")
        );
    }

    #[test]
    fn bounds_are_listed_with_their_units() {
        assert_eq!(
            describe_bounds(&PLAIN),
            "At most 1 command, 2 timeouts, 1 crash, no loss, no duplicate, 500,000 states."
        );
        let wide = Bounds { commands: 0, timers: None, drops: Some(2), depth_max: 12, ..PLAIN };
        assert_eq!(
            describe_bounds(&wide),
            "At most no command, any number of timeouts, 1 crash, 2 losses, no duplicate, 12 steps, 500,000 states."
        );
    }

    #[test]
    fn symmetry_reduction_counts_orbits() {
        assert!(describe_bounds(&DEFAULT_BOUNDS).contains("500,000 orbits. An orbit is a set of states"));
        assert_eq!(
            describe_work(&Progress { states: 12, ..Progress::default() }, &DEFAULT_BOUNDS),
            "Reached 12 orbits."
        );
    }

    #[test]
    fn only_a_proof_gets_the_caveat_of_one() {
        assert!(caveat(&Verdict::Proved, &PLAIN).unwrap().starts_with(Verdict::PROOF_CAVEAT));
        let no_proof = Verdict::NoProof(NoProof::NoEvents);
        assert_eq!(caveat(&no_proof, &PLAIN), None);
        assert!(
            caveat(&no_proof, &Bounds { commands: 0, ..PLAIN }).unwrap().starts_with("No client requests")
        );
    }
}
