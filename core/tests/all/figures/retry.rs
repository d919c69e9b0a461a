//! The figures of retries: the queue, and load against goodput.

use super::{figures_at, frame_at};
use crate::support::{open_scenario, play_to_end};
use playground_core::view::Lens;

#[test]
fn the_queue_is_empty_at_the_start() {
    let figures = figures_at("retry", "storm", 0);
    assert_eq!(figures[0].conclusion, "The queue is empty: s1 is idle.");
    assert!(figures.iter().all(|figure| !figure.is_harmful));
}

#[test]
fn in_a_storm_the_queue_is_full_of_retries_and_the_goodput_is_zero() {
    let figures = figures_at("retry", "storm", 330);
    assert_eq!(
        figures[0].body.describe(),
        [
            "s1: healthy, 50 ms each",
            "18 of 20 places taken",
            "first attempts: 4, retries: 14, client no longer waits: 11",
            "after place 8: wait exceeds the 400 ms timeout",
        ]
    );
    assert_eq!(
        figures[1].body.describe()[1..3],
        [
            "goodput: starts with 2 at 250 ms, highest 4 at 500 ms, ends with 0 at 2.5 s",
            "load: starts with 4 at 250 ms, highest 53 at 2.25 s, ends with 51 at 2.5 s",
        ]
    );
    assert_eq!(
        figures[1].conclusion,
        "Overload: s1 runs at full speed, but its load is 51 and its goodput 0."
    );
    assert!(figures.iter().all(|figure| !figure.is_harmful), "a storm violates no property");
}

#[test]
fn without_jitter_each_burst_overflows_the_queue() {
    assert_eq!(
        figures_at("retry", "no-jitter", 301)[1].conclusion,
        "The queue has room for 5. Requests rejected in the time shown: 70. Orders given up: 10."
    );
}

#[test]
fn the_defence_that_ends_a_storm_is_marked() {
    let last_line = |scenario, step| figures_at("retry", scenario, step)[1].body.describe().pop().unwrap();
    assert_eq!(last_line("storm", 575), "retry budget on: at 2.5 s");
    assert_eq!(last_line("shedding", 432), "load shedding on: at 2.75 s");
}

#[test]
fn an_order_that_is_sent_twice_has_one_key_and_one_sale() {
    assert_eq!(
        figures_at("retry", "lost-answer", 10)[0].body.describe(),
        [
            "c1 1: orders",
            "s1 1: sells",
            "c1 1: timeout",
            "c1 2: retries",
            "s1 2: known key, no sale",
            "c1 2: has ticket",
            "key 1 from c1 1 to s1 1",
            "done from s1 1 to c1, lost",
            "key 1 from c1 2 to s1 2",
            "done from s1 2 to c1 2",
            "tickets sold for this order = 1"
        ]
    );
}

#[test]
fn the_attempts_show_a_key_only_if_the_server_checks_keys() {
    assert_eq!(
        figures_at("retry", "lost-answer", 10)[0].title,
        "c1’s attempts (circled) with idempotency key 1"
    );
    let figures = figures_at("retry", "twin-no-key", 10);
    assert_eq!(figures[0].title, "c1’s attempts (circled) at order 1");
    let mut requests = figures[0].body.describe();
    requests.retain(|line| line.contains(" from c1 "));
    assert_eq!(requests, ["order 1 from c1 1 to s1 1", "order 1 from c1 2 to s1 2"]);
}

#[test]
fn a_retry_is_labelled_as_the_same_order() {
    let frame = frame_at("retry", "lost-answer", 7);
    assert_eq!(
        Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.as_deref())),
        ["order 1 again"]
    );
    assert_eq!(frame.nodes[1].card().value, "attempt 2…");
}

#[test]
fn the_queue_names_an_order_only_if_it_holds_it() {
    let note = |scenario, step| {
        figures_at("retry", scenario, step)[0].body.describe().into_iter().find(|it| it.contains("order"))
    };
    assert_eq!(note("storm", 15), None);
    assert_eq!(note("longer-waits", 275).unwrap(), "c2’s order 4: 1 queued");
}

#[test]
fn a_client_backs_off_on_its_card_exactly_when_it_does_in_the_inspector() {
    let mut session = open_scenario("retry", "longer-waits");
    for step in 0..=275 {
        session.seek(step);
        let mut frame = session.frame(&Lens::BARE);
        session.illustrate(&mut frame);
        for (node, card) in frame.nodes.iter().zip(frame.cards()) {
            assert_eq!(
                card.value.ends_with("backing off…"),
                node.view.role == "backs off",
                "{}@{step}",
                node.name
            );
        }
    }
}

#[test]
fn the_load_agrees_with_a_slowdown() {
    assert!(figures_at("retry", "storm", 15)[1].conclusion.ends_with("s1 is slow now."));
    assert_eq!(
        figures_at("retry", "storm", 330)[1].body.describe()[4],
        "server slow: from 268.268 ms to 1.268 s"
    );
}

#[test]
fn the_tour_ends_with_goodput_in_its_chart() {
    let entry = all_systems::find("retry").unwrap();
    let tour = entry.meta.tour.unwrap();
    let (_, mut session) = crate::tours::tell(entry, tour, tour.seed, &mut |_| ());
    expect_test::expect!["At the last measurement, the load was 10 and the goodput 1."]
        .assert_eq(&session.figures()[1].conclusion);
}

#[test]
fn a_server_is_shown_as_cut_off_only_if_no_client_can_reach_it() {
    for (cut, state, conclusion) in [
        ("isolate s1", "s1: cut off, 50 ms each", "s1 is cut off. Clients asking: 1 of 2."),
        ("isolate c1", "s1: healthy, 50 ms each", "The queue is empty: s1 is idle."),
    ] {
        let text = format!("protocol retry\nwith n 2, lookups on\n{cut}\nfire c1 next request");
        let figure = play_to_end(&text).figures().remove(0);
        assert_eq!(figure.body.describe()[0], state);
        assert_eq!(figure.conclusion, conclusion);
    }
}

#[test]
fn the_band_and_the_capacity_use_the_real_times_of_a_slowdown() {
    let described = figures_at("retry", "budget", 137)[1].body.describe();
    expect_test::expect![[r#"
        goodput: starts with 1 at 250 ms, highest 7 at 750 ms, ends with 0 at 2 s
        load: starts with 3 at 250 ms, ends with 20 at 2 s
        capacity: starts with 5 at 250 ms, lowest 3.718 at 1.5 s, highest 12.718 at 1 s, ends with 9.283 at 2 s
        server slow: from 595.441 ms to 1.595 s"#]]
    .assert_eq(&described[1..].join("\n"));
}
