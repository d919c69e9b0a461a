//! The figure of `lock`.

use super::{cards_at, figures_at};

#[test]
fn a_stale_write_is_shown_as_rejected_beside_both_leases() {
    let figure = figures_at("lock", "late-writer", 29).remove(0);
    let lines = figure.body.describe();
    assert_eq!(
        lines[0],
        "l1 grants: c1, token 1 from 13.924 ms to 1.013 s (expired); c2, token 2 since 1.013 s"
    );
    assert!(
        lines[1].ends_with("still believes it holds it since 1.013 s; paused from 27.76 ms to 1.049 s"),
        "{lines:?}"
    );
    assert_eq!(
        lines[3..],
        [
            "s1 stores: x = dog since 1.035 s",
            "c2 sent dog, token 2 at 1.024 s: accepted at 1.035 s",
            "c1 sent cat, token 1 at 1.049 s: rejected at 1.064 s",
            "2 clients claim x since 1.024 s",
        ]
    );
    assert_eq!(
        figure.conclusion,
        "Fencing: s1 rejected c1’s write of cat with token 1, having already seen token 2."
    );
    assert!(!figure.is_harmful);
}

#[test]
fn without_fencing_the_stale_write_is_harmful() {
    let figure = figures_at("lock", "twin-no-fencing", 29).remove(0);
    assert_eq!(
        figure.conclusion,
        "s1 accepted c1’s stale write of cat, which overwrote dog from the later holder c2."
    );
    assert!(figure.is_harmful);
}

#[test]
fn a_refused_request_is_explained_as_a_deadlock() {
    let figure = figures_at("lock", "deadlock", 12).remove(0);
    assert_eq!(
        figure.conclusion,
        "l1 refused c2’s request for lock x: waiting would have caused a deadlock."
    );
}

#[test]
fn a_deadlock_is_drawn_as_a_cycle() {
    assert_eq!(figures_at("lock", "deadlock", 10)[0].body.describe()[3], "from c2 to c1: c2 asks for x");
    assert_eq!(
        figures_at("lock", "deadlock", 11)[0].body.describe(),
        [
            "c1: holds x",
            "c2: holds y",
            "from c1 to c2: c1 waits for y",
            "from c2 to c1: c2 asks for x: refused"
        ]
    );
}

#[test]
fn a_client_that_has_outlived_its_lease_has_an_old_token() {
    let cards = cards_at("lock", "late-writer", 29);
    let tokens: Vec<_> =
        cards.iter().filter_map(|card| card.epoch.as_ref()).map(|it| (&*it.text, it.is_old)).collect();
    assert_eq!(tokens, [("token 1", true), ("token 2", false)]);
    assert_eq!([&cards[0].role, &cards[1].role], ["claims x", "holds x"]);
    assert_eq!([&cards[2].value, &cards[3].value], ["x granted to c2", "x = dog"]);
}

#[test]
fn a_belief_that_has_ended_is_in_the_past_tense() {
    let lines = figures_at("lock", "late-writer", 31)[0].body.describe();
    assert!(lines[1].contains("believed it held it from 1.013 s to 1.081 s"), "{lines:?}");
    assert_eq!(lines.last().unwrap(), "2 clients claimed x from 1.024 s to 1.081 s");
}

#[test]
fn redlock_tokens_that_do_not_grow_are_named() {
    let conclusions = [("redlock-numbers", 36), ("redlock-largest-number", 55)]
        .map(|(scenario, step)| figures_at("lock", scenario, step).remove(0).conclusion);
    assert_eq!(
        conclusions,
        [
            "Lock x is granted to c2 by 2 of 3 services, a majority. \
             c2’s token is 1, but c1’s was 2: these tokens cannot fence.",
            "Lock x is granted to c2 by 2 of 3 services, a majority. \
             c2’s highest token is 2, but c1’s was 4: these tokens cannot fence."
        ]
    );
}

#[test]
fn before_the_first_lease_every_row_says_something() {
    let body = figures_at("lock", "redlock", 3).remove(0).body;
    let playground_core::view::figure::FigureBody::Intervals(chart) = body else { panic!("intervals") };
    let bars = chart.rows.iter().flat_map(|row| row.bars.iter().chain(&row.conditions));
    assert_eq!(
        Vec::from_iter(bars.map(|bar| bar.label.as_str())).join(", "),
        "crashed, crashed, no lease, no lease, no lease, no lease, waits, holds no lock, no value"
    );
}

#[test]
fn a_majority_of_grants_is_not_known_before_the_grants_arrive() {
    assert_eq!(
        figures_at("lock", "redlock", 7)[0].conclusion,
        "Lock x is granted to c1 by 3 of 5 services, a majority, but c1 does not know that yet."
    );
}

#[test]
fn a_card_shows_no_single_token_for_two_locks() {
    let cards = cards_at("lock", "deadlock", 16);
    assert_eq!(cards[0].role, "holds x and y");
    assert!(cards[0].epoch.is_none());
}

#[test]
fn the_title_does_not_promise_fencing_in_the_variant_without_it() {
    assert_eq!(figures_at("lock", "twin-no-fencing", 29)[0].title, "Leases, with unchecked tokens");
    assert_eq!(
        figures_at("lock", "redlock", 12)[0].title,
        "Redlock, with unchecked tokens (real Redlock has none)"
    );
}

#[test]
fn a_client_stays_cut_off_while_it_is_crashed() {
    let text = "protocol lock\nrun 100 ms\ncut c1 from l1\nrun 100 ms\ncrash c1";
    let lines = crate::support::play_to_end(text).figures()[0].body.describe();
    assert!(lines[1].contains("crashed and cut off since"), "{lines:?}");
}

#[test]
fn a_waiting_client_does_not_know_the_holder() {
    expect_test::expect!["c2 believes: waits since 27.76 ms"]
        .assert_eq(&figures_at("lock", "twin-delete-any", 10)[0].body.describe()[2]);
}
