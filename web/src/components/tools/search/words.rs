//! Results of the search, in words.

use playground_core::chaos::Far;
use playground_core::explore::{Bounds, Ending, Progress};

/// A number with its thousands set apart: `41,210`.
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// So many of something: `no crash`, `1 crash`, `2 crashes`, `any number of crashes`.
fn so_many(limit: Option<u8>, one: &str, many: &str) -> String {
    match limit {
        None => format!("any number of {many}"),
        Some(0) => format!("no {one}"),
        Some(1) => format!("1 {one}"),
        Some(count) => format!("{count} {many}"),
    }
}

/// The event budgets of a search: `1 command, 2 timeouts, 1 crash, no loss, no double`.
fn budgets(bounds: &Bounds) -> [String; 5] {
    [
        so_many(Some(bounds.commands), "command", "commands"),
        so_many(bounds.timers, "timeout", "timeouts"),
        so_many(Some(bounds.crashes), "crash", "crashes"),
        so_many(bounds.drops, "loss", "losses"),
        so_many(Some(bounds.duplicates), "double", "doubles"),
    ]
}

/// The bounds: `At most 1 command, 2 timeouts, 1 crash, no loss, no double, 500,000 states.`
pub(super) fn bounds(bounds: &Bounds) -> String {
    let mut parts = budgets(bounds).to_vec();
    if bounds.depth_max != u32::MAX {
        parts.push(format!("{} steps", grouped(u64::from(bounds.depth_max))));
    }
    parts.push(format!("{} {}", grouped(bounds.states_max), counted(bounds)));
    let orbits = if bounds.symmetry { ORBITS } else { "" };
    format!("At most {}.{orbits}", parts.join(", "))
}

/// The definition of an orbit.
const ORBITS: &str = " An orbit is all states that differ only in who is who among interchangeable nodes.";

/// The unit of the count.
fn counted(bounds: &Bounds) -> &'static str {
    if bounds.symmetry { "orbits" } else { "states" }
}

/// How the search ended: whether everything was looked at, or what was not.
pub(super) fn ending(progress: &Progress, searched: &Bounds, was_cancelled: bool) -> String {
    let (states, left) = (grouped(progress.distinct), grouped(progress.frontier));
    let (counted, budgets) = (counted(searched), budgets(searched).join(", "));
    match progress.ended {
        Some(Ending::Complete) => {
            format!("Every future with at most {budgets} was searched: {states} {counted}. Nothing breaks.")
        }
        Some(Ending::States) => {
            format!(
                "Stopped at {states} {counted}; {left} known ones not looked at. Nothing breaks in the others."
            )
        }
        Some(Ending::Depth) => {
            let depth = grouped(u64::from(progress.depth));
            format!(
                "Every future of up to {depth} steps with at most {budgets} was searched: {states} {counted}. Nothing breaks; \
                 there are longer ones."
            )
        }
        Some(Ending::Violation) => format!("Stopped at {states} {counted}."),
        None if was_cancelled => {
            format!(
                "Cancelled at {states} {counted}; {left} known ones not looked at. Nothing breaks in the others."
            )
        }
        None => format!("{states} {counted} so far."),
    }
}

const WHY_PASSED_OVER: &str =
    "the events cannot happen in that order once time passes, or they violate an assumption of the property";

/// The result of random futures, shown after that of the exploration. Empty if there were none.
pub(super) fn beyond(far: Far) -> String {
    let impossible = match far.passed_over {
        0 => String::new(),
        1 => format!(
            "One path to a failure is no counterexample: {WHY_PASSED_OVER}. What follows it was not searched. "
        ),
        many => {
            format!(
                "{many} paths to a failure are no counterexamples: in each, {WHY_PASSED_OVER}. What follows them was not searched. "
            )
        }
    };
    match far.futures {
        0 => impossible,
        nth if far.is_shrinking => format!(
            "{impossible}Random future {nth} breaks a property. The search was ended before it was made shorter: search again to \
             see it."
        ),
        many => format!(
            "{impossible}Then {} random futures were played, with crashes, cuts, slow links and wrong clocks. None breaks a \
             property while its assumptions are met.",
            grouped(many.into())
        ),
    }
}

/// After how much searching something was found.
pub(super) fn found_after(progress: &Progress, far: Far, searched: &Bounds) -> String {
    let (states, counted) = (grouped(progress.distinct), counted(searched));
    match far.futures {
        0 => format!("Found after {states} {counted}."),
        nth => format!(
            "Nothing broke in {states} {counted}. It was found in random future {nth}, and made shorter."
        ),
    }
}

/// A caveat for a search that found nothing.
pub(super) fn doubt(searched: &Bounds) -> String {
    if searched.commands == 0 {
        return "Nobody asked for anything: allow commands to see what comes of them.".into();
    }
    "With more commands, timeouts or crashes something else could happen.".into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::desk::explore::BOUNDS;

    /// Those of a protocol without interchangeable nodes.
    const PLAIN: Bounds = Bounds { symmetry: false, ..BOUNDS };

    #[test]
    fn random_futures_are_told_apart_from_what_was_proved() {
        let far = |futures, passed_over| Far { futures, passed_over, is_shrinking: false };
        assert_eq!(beyond(far(0, 0)), "");
        assert!(beyond(far(0, 2)).starts_with("2 paths to a failure are no counterexamples"));
        assert!(beyond(far(1_500, 0)).starts_with("Then 1,500 random futures were played"));
        let ended_too_soon = beyond(Far { is_shrinking: true, ..far(26, 0) });
        assert!(ended_too_soon.starts_with("Random future 26 breaks a property."), "{ended_too_soon}");
        let progress = Progress { distinct: 4_426, ..Progress::default() };
        assert_eq!(found_after(&progress, far(0, 0), &PLAIN), "Found after 4,426 states.");
        assert!(found_after(&progress, far(26, 0), &PLAIN).contains("found in random future 26"));
    }

    #[test]
    fn thousands_are_set_apart() {
        let shown = [0, 12, 999, 1_000, 41_210, 1_000_000].map(grouped);
        assert_eq!(shown, ["0", "12", "999", "1,000", "41,210", "1,000,000"]);
    }

    #[test]
    fn bounds_are_plain_words() {
        assert_eq!(
            bounds(&PLAIN),
            "At most 1 command, 2 timeouts, 1 crash, no loss, no double, 500,000 states."
        );
        let wide = Bounds { commands: 0, timers: None, drops: Some(2), depth_max: 12, ..PLAIN };
        assert_eq!(
            bounds(&wide),
            "At most no command, any number of timeouts, 1 crash, 2 losses, no double, 12 steps, 500,000 states."
        );
    }

    #[test]
    fn by_symmetry_orbits_are_counted() {
        let bounds_by_orbit = BOUNDS;
        assert!(bounds(&bounds_by_orbit).contains("500,000 orbits. An orbit is all states"));
        let done = Progress { distinct: 12, ended: Some(Ending::Complete), ..Progress::default() };
        assert!(ending(&done, &bounds_by_orbit, false).contains(": 12 orbits. Nothing breaks."));
    }

    #[test]
    fn it_is_always_said_whether_everything_was_searched() {
        let at = |ended| Progress { distinct: 41_210, frontier: 14_000, depth: 9, transitions: 0, ended };
        assert_eq!(
            ending(&at(Some(Ending::Complete)), &PLAIN, false),
            "Every future with at most 1 command, 2 timeouts, 1 crash, no loss, no double was searched: 41,210 states. \
             Nothing breaks."
        );
        assert_eq!(
            ending(&at(Some(Ending::States)), &PLAIN, false),
            "Stopped at 41,210 states; 14,000 known ones not looked at. Nothing breaks in the others."
        );
        assert_eq!(
            ending(&at(Some(Ending::Depth)), &PLAIN, false),
            "Every future of up to 9 steps with at most 1 command, 2 timeouts, 1 crash, no loss, no double was searched: \
             41,210 states. Nothing breaks; there are longer ones."
        );
        assert!(ending(&at(None), &PLAIN, true).starts_with("Cancelled at 41,210 states; 14,000 known"));
    }
}
