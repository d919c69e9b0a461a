//! Plays a run under many seeds, one slice of time for each request, so that the user can watch and stop.

use super::history::session_of;
use crate::protocols;
use crate::worker::messages::{Reply, SweepBatch, SweepMeasure};
use js_sys::Date;
use playground_core::measure::Milli;
use playground_core::recipe::Recipe;
use playground_core::sweep::Interventions;
use playground_core::view::Measures;

/// Plays seeds from `first` on, at least one, until `slice_ms` have passed or `end` is reached.
pub fn run(link: &str, other: Option<(String, u64)>, (first, end): (u64, u64), slice_ms: f64) -> Reply {
    match swept(link, other, first..end, &mut time_slice(slice_ms)) {
        Ok(swept) => Reply::SweepBatch(swept),
        Err(why) => Reply::Refused(why),
    }
}

/// Returns a function that says whether the slice has time for another run.
fn time_slice(slice_ms: f64) -> impl FnMut() -> bool {
    let begun_ms = Date::now();
    move || Date::now() - begun_ms < slice_ms
}

fn swept(
    link: &str,
    other: Option<(String, u64)>,
    seeds: std::ops::Range<u64>,
    has_time: &mut dyn FnMut() -> bool,
) -> Result<SweepBatch, String> {
    let recipe = session_of(link)?.recipe();
    let entry = protocols::find(&recipe.protocol).map_err(|error| error.to_string())?;
    let interventions = match recipe.length {
        0 => Interventions::none(),
        _ => Interventions::of(entry, &recipe).map_err(|error| error.to_string())?,
    };
    let mut start = Recipe { commands: vec![], length: 0, ..recipe };
    if let Some((id, value)) = other {
        start.params.retain(|(known, _)| *known != id);
        start.params.push((id, value));
    }
    let mut swept = SweepBatch { next: seeds.start, left_out: 0, measures: vec![] };
    while swept.next < seeds.end && (swept.next == seeds.start || has_time()) {
        let start = Recipe { seed: swept.next, ..start.clone() };
        let played = interventions.play(entry, &start).map_err(|error| error.to_string())?;
        swept.left_out += played.left_out;
        add_measures(&mut swept, &entry.measure(&*played.session));
        swept.next += 1;
    }
    Ok(swept)
}

fn add_measures(swept: &mut SweepBatch, measures: &Measures) {
    for (at, measure) in measures.values.iter().enumerate() {
        if at == swept.measures.len() {
            swept.measures.push(SweepMeasure {
                id: measure.id.into(),
                title: measure.title.into(),
                text: measure.text.into(),
                unit: measure.unit,
                theory: measure.theory.map(|Milli(theory)| theory),
                values: vec![],
                seeds: vec![],
            });
        }
        if measure.value.is_some() && measure.theory.is_none() {
            swept.measures[at].theory = None;
        }
        swept.measures[at].seeds.extend(measure.value.map(|_| swept.next));
        swept.measures[at].values.extend(measure.value.map(|Milli(value)| value));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scenario_waits_for_what_it_needs_under_every_seed_and_value() {
        let values = |slug, scenario, other, id| {
            let link = protocols::find(slug).unwrap().scenario(scenario).unwrap().session.recipe().to_link();
            let swept = swept(&link, other, 0..20, &mut || true).unwrap();
            swept.measures.into_iter().find(|measure| measure.id == id).unwrap().values
        };
        assert_eq!(values("lock", "late-writer", None, "late-writes"), [1_000; 20]);
        assert_eq!(
            values("leader-election", "crash", Some(("lease-ms".into(), 2_000)), "takeover").len(),
            20
        );
    }

    #[test]
    fn a_run_is_played_under_as_many_seeds_as_there_is_time_for() {
        let entry = protocols::find("raft").expect("tests carry everything");
        let session = entry.scenario("leader-crash").expect("it is a scenario").session;
        let link = session.recipe().to_link();
        let mut left = 3;
        let mut has_time = || {
            left -= 1;
            left > 0
        };
        let some = swept(&link, None, 5..50, &mut has_time).expect("it plays");
        assert_eq!(some.next, 8, "one, and one for each time that there was time");
        let recovery =
            some.measures.iter().find(|measure| measure.id == "recovery").expect("raft measures it");
        assert_eq!(recovery.values.len(), 3);
        assert_eq!(some.left_out, 0, "whoever leads can crash");
        let other = Some(("election-timeout-min-ms".to_owned(), 1_000));
        let slow = swept(&link, other, 5..8, &mut || true).expect("it plays");
        let slower = slow.measures.iter().find(|measure| measure.id == "recovery").expect("raft measures it");
        assert!(slower.values.iter().all(|value| *value > 900_000_000), "{:?}", slower.values);
        assert!(swept("v1.x", None, 0..1, &mut || true).is_err());
    }
}
