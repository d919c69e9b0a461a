//! Formulas for parameters that are too large to simulate.

use crate::catalogue;
use playground_core::recipe::Recipe;
use playground_service::sweep::theory::{predict, with_settings};

fn theory(slug: &str, settings: &str, measure: &str) -> Result<Option<f64>, String> {
    let entry = catalogue().find(slug).unwrap();
    let readings = predict(entry, &with_settings(entry, &Recipe::new(slug), settings)?, &[])?;
    Ok(readings.iter().find(|own| own.id == measure).unwrap().theory)
}

#[test]
fn formulas_have_exact_values_beyond_the_simulated_range() {
    for (slug, settings, measure, value) in [
        ("chord", "bits 160, n 1000000", "hops", 9.966),
        ("mapreduce", "mapTasks 200000, reduceTasks 5000", "fetches", 1e9),
        ("byzantine-generals", "n 13, m 4", "orders", 108_384.0),
        ("hash-ring", "n 100, members 99", "moved", 0.01),
        ("swim", "n 1000000, targets random", "detection", 1.582),
        ("snapshot", "n 100", "markers", 9_900.0),
        ("broadcast", "n 100", "messages-per-broadcast", 9_900.0),
        ("chain", "n 100", "messages-per-update", 198.0),
        ("gfs", "n 100", "append-messages", 400.0),
        ("pbft", "n 100", "messages-per-request", 19_901.0),
        ("paxos", "n 1000, proposers 1, learners 0", "messages-per-value", 4_000.0),
        ("two-phase-commit", "n 1000", "messages-per-commit", 4_000.0),
        ("gossip", "n 1000000", "rounds-until-all-know", 33.747),
    ] {
        assert_eq!(theory(slug, settings, measure), Ok(Some(value)), "{slug}");
    }
}

#[test]
fn a_huge_result_a_faulty_variant_and_a_bounded_formula_have_no_value() {
    for (slug, settings, measure) in [
        ("byzantine-generals", "n 10000000, m 10000000", "orders"),
        ("pbft", "n 10000000", "messages-per-request"),
        ("chain", "n 100, noResend on", "messages-per-update"),
        ("gfs", "n 100", "attempts"),
    ] {
        assert_eq!(theory(slug, settings, measure), Ok(None), "{slug}");
    }
}

#[test]
fn the_nodes_of_chord_must_fit_the_ring() {
    let refusal = theory("chord", "bits 10, n 1025", "hops").unwrap_err();
    assert_eq!(refusal, "1025 nodes do not fit a ring of 10 bits: set bits to 11 or more");
}

#[test]
fn the_theory_of_chord_counts_every_node() {
    assert_eq!(theory("chord", "n 8", "distinct-fingers"), Ok(Some(3.0)));
    assert_eq!(theory("chord", "n 8", "hops"), Ok(Some(1.5)));
}

#[test]
fn a_hash_ring_has_no_more_members_than_servers() {
    assert_eq!(theory("hash-ring", "n 4, members 9", "moved"), Ok(Some(0.25)));
    assert_eq!(theory("hash-ring", "n 4, members 9", "imbalance"), Ok(Some(0.6)));
    let refusal = theory("hash-ring", "members 99", "moved").unwrap_err();
    assert_eq!(refusal, "99 members need more than 5 servers: set n to 99 or more");
}

#[test]
fn a_thousands_separator_is_not_read_as_a_list() {
    let refusal = theory("chord", "n=1,024", "hops").unwrap_err();
    assert_eq!(
        refusal,
        "“1,024” is ambiguous: write a number without commas, or a list with a space after each comma"
    );
    assert_eq!(theory("chord", "n=1,24", "hops"), Ok(Some(0.5)));
}
