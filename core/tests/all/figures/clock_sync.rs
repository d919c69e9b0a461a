//! The figure of `clock-sync`.

use super::{cards_at, figures_at};
use playground_core::view::figure::FigureBody;

#[test]
fn the_offset_is_computed_from_the_timestamps_on_the_arrows() {
    let figure = &figures_at("clock-sync", "one-asks", 5)[0];
    assert_eq!(
        figure.body.describe(),
        [
            "n1 T1: 408.7 ms",
            "s1 T2: 22.5 ms",
            "s1 T3: 22.5 ms",
            "n1 T4: 437.5 ms",
            "request, 13.9 ms from n1 T1 to s1 T2",
            "reply, 14.3 ms from s1 T3 to n1 T4",
            "round trip δ = T4 − T1 = 28.8 ms",
            "offset θ = T3 + δ/2 − T4 = about −400.7 ms",
        ]
    );
    assert_eq!(
        figure.conclusion,
        "n1's sample says that s1 was 400.7 ms behind, give or take δ/2 = 14.4 ms. \
         It measured δ on its own clock: the messages really took 28.2 ms."
    );
}

#[test]
fn the_plot_says_whether_the_falseticker_was_outvoted_or_followed() {
    let outvoted = &figures_at("clock-sync", "falseticker", 18)[1];
    assert_eq!(outvoted.conclusion, "n1 is 900 µs behind true time. The majority of servers outvoted s1.");
    let followed = &figures_at("clock-sync", "twin-one-server", 18)[1];
    assert!(followed.is_harmful && followed.conclusion.ends_with("It took a wrong time from s1."));
}

#[test]
fn the_interval_of_a_falseticker_lies_apart() {
    let figure = &figures_at("clock-sync", "falseticker", 18)[0];
    assert_eq!(
        figure.body.describe(),
        [
            "s1: from 138.898 ms to 167.424 ms (outvoted)",
            "s2: from −261.253 ms to −238.807 ms (majority)",
            "s3: from −268.986 ms to −239.806 ms (majority)",
            "s4: from −261.474 ms to −235.9 ms (majority)",
            "overlap: from −261.253 ms to −239.806 ms (took −250.9 ms)",
            "true offset then: −250 ms"
        ]
    );
    assert!(!figure.is_harmful);
}

#[test]
fn slow_samples_pull_the_mean_away_from_the_true_offset() {
    let figure = &figures_at("clock-sync", "twin-mean", 11)[0];
    assert_eq!(
        figure.body.describe(),
        [
            "sample 1: from −14.322 ms to 163.924 ms (averaged)",
            "sample 2: from −16.432 ms to 165.316 ms (averaged)",
            "sample 3: from −10.065 ms to 13.585 ms (averaged)",
            "sample 4: from −18.49 ms to 14.332 ms (averaged)",
            "result: from 25.406 ms to 49.056 ms (+37.2 ms)",
            "true offset then: 0 µs"
        ]
    );
    assert!(figure.is_harmful);
}

#[test]
fn cards_show_each_error_and_the_samples_of_an_open_round() {
    let cards = cards_at("clock-sync", "falseticker", 17);
    assert_eq!([0, 1, 2].map(|at| &cards[at].value), ["250 ms ahead", "400 ms ahead", "on true time"]);
    assert_eq!(cards[0].counters[0].to_string(), "samples 7 of 8");
    assert_eq!(cards_at("clock-sync", "falseticker", 18)[0].counters, []);
}

#[test]
fn a_card_says_that_its_clock_slews() {
    assert_eq!(super::cards_at("clock-sync", "one-asks", 8)[0].role, "slows its clock");
}

#[test]
fn the_error_bound_is_labelled_only_once_its_band_is_visible() {
    let labels = |scenario, step| match figures_at("clock-sync", scenario, step).remove(1).body {
        FigureBody::Plot(plot) => Vec::from_iter(plot.bands.into_iter().map(|band| band.label)),
        _ => panic!("the second figure is not a plot"),
    };
    assert!(labels("twin-mean", 11).is_empty());
    assert_eq!(labels("one-asks", 8), ["bound of the last correction"]);
}

#[test]
fn the_plot_gives_the_rest_of_a_slew_unless_it_rounds_to_zero() {
    assert_eq!(
        figures_at("clock-sync", "one-asks", 9)[1].conclusion,
        "n1 is 5.3 ms ahead of true time, and is slewing, with 500 µs to go: its timer fired early."
    );
    assert_eq!(figures_at("clock-sync", "asymmetry", 52)[1].conclusion, "n1 is 49 ms ahead of true time.");
}

#[test]
fn the_line_of_true_time_names_the_correct_servers() {
    let FigureBody::Plot(plot) = figures_at("clock-sync", "wrong-majority", 14).remove(1).body else {
        panic!("a plot")
    };
    assert_eq!(
        Vec::from_iter(plot.lines.iter().map(|line| &line.label)),
        ["n1", "s1", "s2", "true time, s3"]
    );
}

#[test]
fn a_result_is_approximate_if_the_rounded_timestamps_give_another() {
    let lines = figures_at("clock-sync", "slew", 15)[0].body.describe();
    assert_eq!(lines[6], "round trip δ = T4 − T1 = about 28.1 ms");
}
