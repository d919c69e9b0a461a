//! The measures of the built-in programs, beside their formulas. Whole numbers are in thousandths.

use crate::{play_system, thousandths};
use playground_core::view::MeasureView;

/// Plays `text` with `seed`, and returns the result of the measure `id`. `text` has the form `SLUG; SETTINGS: LINE; LINE; …`.
fn measure(text: &str, id: &str, seed: u64) -> MeasureView {
    let (header, lines) = text.split_once(": ").unwrap();
    play_system(&format!("{header}; seed {seed}; {lines}"))
        .measures()
        .values
        .into_iter()
        .find(|own| own.id == id)
        .unwrap()
}

/// Returns the mean of the measure `id` over the seeds `0..seeds`, and its theoretical value if it has one. Both are in thousandths.
fn measured(text: &str, id: &str, seeds: u64) -> (u64, Option<u64>) {
    let views = Vec::from_iter((0..seeds).map(|seed| measure(text, id, seed)));
    (
        views.iter().map(|own| thousandths(own.value.unwrap())).sum::<u64>() / seeds,
        views[0].theory.map(thousandths),
    )
}

#[test]
fn counts_and_waits_equal_their_formulas() {
    const PER_BROADCAST: &str = "messages-per-broadcast";
    for (text, id, count) in [
        ("snapshot; with n 5: p1 snapshots; run 1 s", "markers", 20),
        ("byzantine-generals; with n 7, m 2: run 1 s", "orders", 156),
        ("chain; with n 4: s2 writes 0 1; s1 writes 1 2; run 1 s", "messages-per-update", 6),
        ("chain; with n 4: run 10 ms", "tolerated-crashes", 3),
        ("swim; with n 16: run 2500 ms", "load", 2),
        ("transactions: c1 transfers x; run 1 s", "commit-messages", 4),
        ("transactions: c1 transfers x; run 1 s", "timestamps", 0),
        ("transactions; with mode snapshot: c1 transfers x; run 1 s", "timestamps", 2),
        // In microseconds.
        ("spanner: c1 writes x; run 1 s", "commit-time", 101_000),
        ("spanner; with paxos 150: c1 writes both; run 1 s", "commit-time", 150_000),
        ("broadcast; with n 4, mode best-effort: n2 adds; run 1 s", PER_BROADCAST, 3),
        ("broadcast; with n 4, mode reliable: n2 adds; run 1 s", PER_BROADCAST, 12),
        ("broadcast; with n 4, mode sequencer: n2 adds; run 1 s", PER_BROADCAST, 4),
        ("broadcast; with n 4, mode lamport: n2 adds; run 1 s", PER_BROADCAST, 12),
        ("mapreduce: run 1 s", "fetches", 8),
    ] {
        assert_eq!(measured(text, id, 1), (count * 1_000, Some(count * 1_000)), "{text}");
    }
}

#[test]
fn means_over_seeds_are_near_their_formulas_which_show_only_where_they_hold() {
    let means = [
        measured("hash-ring; with tokens 4: s4 joins; run 1 s", "moved", 100),
        measured("hash-ring; with tokens 4: ", "imbalance", 100),
        measured("hash-ring; with modulo on: s4 joins; run 1 s", "moved", 20),
        measured("swim; with n 3, targets random: crash n1; run 9 s", "detection", 100),
        measured("swim: crash n1; run 9 s", "detection", 1),
        measured("swim: cut n1 | n2; run 3500 ms", "load", 1),
    ];
    assert_eq!(
        format!("{means:?}"),
        "[(276, Some(250)), (150, Some(154)), (785, None), (1390, Some(1333)), (3000, None), (3167, None)]"
    );
}

#[test]
fn probabilities_and_means_are_within_three_standard_errors_of_their_formulas() {
    let losses = "links between s1 and s2 lose 20 %";
    let appends = "c1 appends A; until c1 completes; ".repeat(3);
    let race = "nakamoto; with n 1, q 20, z 1, patience 5: a1 attacks; until a1 publishes or a1 gives up";
    for (text, id, seeds) in [
        ("two-generals: links lose 30 %; run 1 s", "disagreement", 600),
        ("two-generals; with strategy repeat: links lose 50 %; run 1 s", "disagreement", 600),
        ("two-generals; with strategy random: links lose 30 %; run 1 s", "disagreement", 600),
        (&format!("{race}; run 100 ms"), "reversed", 60),
        (&format!("gfs; with n 2, leaseMs 2000: {losses}; {appends}"), "attempts", 30),
        ("cache-leases; with readRate 8: run 20 s", "misses", 6),
    ] {
        let views = Vec::from_iter((0..seeds).map(|seed| measure(text, id, seed)));
        let values = Vec::from_iter(views.iter().map(|own| own.value.unwrap()));
        let (count, theory) = (seeds as f64, views[0].theory.unwrap());
        let mean = values.iter().sum::<f64>() / count;
        let variance = values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (count - 1.0);
        assert!((mean - theory).abs() < 3.0 * (variance / count).sqrt(), "{text}: {mean} and {theory}");
    }
}

#[test]
fn approximate_formulas_are_near_their_measures() {
    let pairs = [
        measured("mapreduce: run 1 s", "time", 5),
        measured("mapreduce; with n 1: run 2 s", "time", 5),
        measured("chord; with n 11: run 1 ms", "hops", 1),
    ];
    expect_test::expect![
        "[(787623400, Some(780000000)), (1566834200, Some(1560000000)), (1502, Some(1661))]"
    ]
    .assert_eq(&format!("{pairs:?}"));
}

/// The second number in each pair of `risks` is from the table in §11 of the Bitcoin paper.
#[test]
fn the_risk_of_a_reversal_is_above_the_papers_estimate() {
    for (q, z, risks) in [(10, 2, [56, 51]), (10, 5, [2, 1]), (30, 5, [198, 177]), (30, 10, [65, 42])] {
        let text = format!("nakamoto; with q {q}, z {z}: ");
        assert_eq!(
            ["reversed", "reversed-paper"].map(|id| thousandths(measure(&text, id, 1).theory.unwrap())),
            risks
        );
    }
}

#[test]
fn a_formula_for_lossy_links_is_hidden_after_any_other_change_of_a_link() {
    for lines in ["links take 1 s, lose 30 %", "step; links lose 30 %", "links from g1 to g2 lose 30 %"] {
        assert_eq!(measure(&format!("two-generals: {lines}"), "disagreement", 1).theory, None, "{lines}");
    }
    assert_eq!(measure("mapreduce: links lose 30 %", "time", 1).theory, None);
}

/// The expected probabilities were computed from the formulas of `reversed` and `reversed-paper` with 60-digit precision.
#[test]
fn a_small_risk_keeps_its_significant_digits() {
    for (q, z, risks) in
        [(10, 6, [5.914e-4, 2.428e-4]), (10, 10, [7.860e-6, 1.241e-6]), (2, 10, [1.604e-12, 1.318e-13])]
    {
        let text = format!("nakamoto; with q {q}, z {z}, height 200: ");
        assert_eq!(["reversed", "reversed-paper"].map(|id| measure(&text, id, 1).theory), risks.map(Some));
    }
}

#[test]
fn a_small_residue_of_a_system_in_rust_keeps_its_significant_digits() {
    assert_eq!(
        measure("gossip; with n 200, mode rumour mongering, rebuffs 10: ", "residue", 1).theory,
        Some(1.670e-5)
    );
}

#[test]
fn a_formula_that_does_not_apply_names_the_faults_of_the_run() {
    let reason = |text| measure(text, "catch-up", 1).why_no_theory();
    assert_eq!(reason("nakamoto: run 1 ms"), None);
    assert_eq!(
        reason("nakamoto: pause m1").unwrap(),
        "The formula does not cover a run with these parameters and a pause."
    );
}
