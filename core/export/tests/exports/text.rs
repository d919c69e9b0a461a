//! Mermaid and ShiViz.

use crate::pictures::texts;
use crate::{FAULTS, export, first_scenario, play, text_of};
use expect_test::expect;
use playground_core::registry::catalogue;
use playground_core::view::Cone;
use playground_export::{Format, Options, Subject};
use std::collections::{BTreeMap, BTreeSet};

fn diagram(format: Format) -> Options {
    Options::new(Subject::SpaceTime, format)
}

/// Returns the step, host and clock of each event of a ShiViz log.
fn events(log: &str) -> Vec<(u64, &str, BTreeMap<&str, u32>)> {
    let lines: Vec<&str> = log.lines().skip(2).collect();
    let events = lines.chunks(2).map(|pair| {
        let step = pair[0].split([' ', ':']).nth(1).unwrap().parse().unwrap();
        let (host, clock) = pair[1].split_once(' ').unwrap();
        let counts = clock.trim_matches(['{', '}']).split(',').map(|count| count.split_once(':').unwrap());
        (step, host, counts.map(|(host, count)| (host.trim_matches('"'), count.parse().unwrap())).collect())
    });
    events.collect()
}

#[test]
fn mermaid_marks_a_send_whose_arrow_would_misplace_it() {
    expect![[r#"
        sequenceDiagram
            title Two-phase commit
            participant t1
            participant r1
            participant r2
            Note over t1,r2: Steps 1 to 9 of 9. Numbers are steps. An<br>arrow stands where its message arrives or is<br>lost. A dotted one was sent earlier, at its<br>note.
            Note over t1: 1. Begin at t1
            Note over t1,r2: 2. Prepare from t1 to r1 is duplicated
            t1-xr2: 3. prepare (transaction 1), dropped on<br>purpose
            t1->>r1: 4. prepare (transaction 1)
            Note over r1: 4. sends yes to t1
            t1->>r1: 5. prepare (duplicate · transaction 1)
            Note over r1: 5. sends yes (transaction 1) to t1, in<br>flight at the end
            Note over r1: 6. r1 crashes: it loses its memory and keeps<br>its disk
            Note over t1,r2: 7. Messages between t1 and r2 are lost from<br>now on
            r1-->>t1: 8. yes (transaction 1), sent in step 4
            Note over r1: 9. r1 restarts from the state on its disk
            Note over r1: 9. r1 is in doubt, and asks for the outcome
            Note over r1: 9. sends ask (transaction 1) to t1, in<br>flight at the end
    "#]].assert_eq(&text_of(&play(FAULTS), diagram(Format::Mermaid)));
}

#[test]
fn shiviz_clocks_count_duplicates_and_survive_a_crash() {
    expect![[r#"
        (?<event>.*)\n(?<host>\S*) (?<clock>{.*})

        step 1 at 0 µs: Begin at t1; sends prepare (transaction 1) to r1; sends prepare (transaction 1) to r2, dropped on purpose; sends prepare (duplicate · transaction 1) to r1
        t1 {"t1":1}
        step 4 at 13.924 ms: r1 receives prepare from t1; transaction 1; sends yes (transaction 1) to t1
        r1 {"t1":1,"r1":1}
        step 5 at 13.924 ms: r1 receives prepare from t1; duplicate · transaction 1; sends yes (transaction 1) to t1
        r1 {"t1":1,"r1":2}
        step 6 at 13.924 ms: r1 crashes: it loses its memory and keeps its disk
        r1 {"t1":1,"r1":3}
        step 8 at 28.246 ms: t1 receives yes from r1; transaction 1
        t1 {"t1":2,"r1":1}
        step 9 at 28.246 ms: r1 restarts from the state on its disk; r1 is in doubt, and asks for the outcome; sends ask (transaction 1) to t1
        r1 {"t1":1,"r1":4}
    "#]].assert_eq(&text_of(&play(FAULTS), diagram(Format::Shiviz)));
}

#[test]
fn a_shiviz_clock_counts_the_causal_past_of_its_event() {
    for entry in catalogue() {
        let mut session = first_scenario(entry.meta.slug);
        let log = text_of(&session, diagram(Format::Shiviz));
        let events = events(&log);
        let engine_events = session.events();
        for (step, _, clock) in events.iter().filter(|(step, ..)| *step > 0).step_by(7) {
            let cone = Cone::over(&engine_events, *step).unwrap();
            let is_past = |other: u64| {
                let index = engine_events.binary_search_by_key(&other, |event| event.step);
                index.is_ok_and(|index| other <= cone.last_cause(engine_events[index].node))
            };
            let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
            for (_, host, _) in events.iter().filter(|(other, ..)| other == step || is_past(*other)) {
                *counts.entry(*host).or_default() += 1;
            }
            // The engine has no step for the start of a node.
            for (_, host, _) in events.iter().filter(|(step, host, _)| *step == 0 && clock.contains_key(host))
            {
                *counts.entry(*host).or_default() += 1;
            }
            assert_eq!(*clock, counts, "{}, step {step}", entry.meta.slug);
        }
    }
}

#[test]
fn every_first_scenario_is_exported_whole_and_in_part() {
    for entry in catalogue() {
        let session = first_scenario(entry.meta.slug);
        let length = session.length();
        for (first, last) in [(1, length), (length / 2, length - 1)] {
            for format in [Format::Svg, Format::Mermaid, Format::Shiviz] {
                let text =
                    text_of(&session, Options { first: Some(first), last: Some(last), ..diagram(format) });
                assert!(!text.contains("NaN"), "{} {format:?}", entry.meta.slug);
                if format == Format::Svg {
                    let numbers: BTreeSet<u64> =
                        texts(&text).iter().filter_map(|label| label.parse().ok()).collect();
                    assert_eq!(
                        (first..=last).find(|step| !numbers.contains(step)),
                        None,
                        "{}",
                        entry.meta.slug
                    );
                }
            }
        }
    }
}

#[test]
fn limits_are_reported() {
    let mut session = first_scenario("raft");
    session.seek(2_500);
    let mermaid = |first, last| export(&session, Options { first, last, ..diagram(Format::Mermaid) });
    let errors = [(None, None), (Some(9), Some(8)), (None, Some(2_501))];
    let errors = errors.map(|(first, last)| mermaid(first, last).unwrap_err());
    expect![[r#"
        these are 2500 steps, and an export holds at most 2000: choose a range, such as steps 1 to 2000
        the first step, 9, is after the last, 8
        there is no step 2501: the run ends at step 2500"#]]
    .assert_eq(&errors.join("\n"));
    assert!(mermaid(Some(501), None).unwrap().warning.unwrap().contains("maxTextSize"));
    assert_eq!(mermaid(None, Some(100)).unwrap().warning, None);
}
