//! Gossip: how it spreads, how it ends, and what a thousand nodes take.

use crate::support::{LoopBound, measure_of, open_scenario, play_to_end, recipe_with, thousandths};
use all_systems::{find, open};
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::session::Session;
use playground_core::time::{S, Time};
use playground_core::view::{Curve, Lens, Panel, SeriesView};
use playground_replication::gossip::Gossip;
use std::sync::Arc;

/// Of a thousand nodes, how many never hear a rumour, on the mean of a few runs; and what theory says.
fn residue(rebuffs: u64, interest: u64) -> (u64, Option<u64>) {
    const RUNS: u64 = 6;
    let params = [("n", 1_000), ("mode", 3), ("rebuffs", rebuffs), ("interest", interest)];
    let ended = |seed: u64| {
        let mut session = open(&Recipe { seed, ..recipe_with("gossip", &params) }).unwrap();
        let mut bound = LoopBound::default();
        loop {
            bound.count();
            session.run_until(session.now().after(S / 2), u64::MAX);
            let found = measure_of(&session, "residue");
            if let Some(value) = found.value.map(thousandths) {
                return (value, found.theory.map(thousandths));
            }
            assert!(session.now() < Time(60 * S), "a rumour ends");
        }
    };
    let all: Vec<(u64, Option<u64>)> = (0..RUNS).map(ended).collect();
    (all.iter().map(|(value, _)| value).sum::<u64>() / RUNS, all[0].1)
}

/// Demers et al. 1987 §1.4: with feedback equation (1) tells how many; whoever tells blindly must do so about once more for the same.
#[test]
fn as_many_never_hear_a_rumour_as_the_paper_says() {
    let found = [0, 1, 2, 3].map(|interest| [1, 2, 3].map(|rebuffs| residue(rebuffs, interest)));
    assert_eq!(found[1].map(|(_, theory)| theory), [203, 60, 20].map(Some), "equation (1)");
    assert_eq!(
        found.map(|row| row.map(|(mean, _)| mean)),
        [[199, 61, 21], [199, 60, 17], [983, 211, 63], [983, 340, 63]],
        "feedback and counter, feedback and coin, blind and counter, blind and coin"
    );
}

#[test]
fn a_curve_of_theory_stands_beside_that_of_the_run() {
    let entry = find("gossip").unwrap();
    let recipe = entry.scenario("thousand").unwrap().session.recipe();
    let gauges = entry.gauges(&recipe).unwrap();
    let [run, theory] = &gauges[0].curves[..] else { panic!("{} curves", gauges[0].curves.len()) };
    assert!(theory.is_theory && !run.is_theory);
    let half =
        |curve: &Curve| curve.points.iter().find(|(_, value)| *value >= 500_000).unwrap().0 / 1_000_000;
    assert_eq!((half(run), half(theory)), (822, 791), "in milliseconds");
}

fn played(lines: &str) -> Session {
    play_to_end(&format!("protocol gossip\n{lines}"))
}

fn chart(lines: &str) -> SeriesView {
    let overview = played(lines).frame(&Lens::default()).overview;
    let Some(Panel::Series(series)) = overview.into_iter().last() else { panic!("no chart") };
    series
}

#[test]
fn the_residue_has_the_formula_of_its_setting_or_none() {
    let theory = |setting: &str| {
        let session = played(&format!("with n 200, mode rumour mongering, {setting}"));
        measure_of(&session, "residue").theory.map(thousandths)
    };
    for interest in ["blind, counter", "blind, coin"] {
        let found = [1, 2, 3].map(|rebuffs| theory(&format!("interest \"{interest}\", rebuffs {rebuffs}")));
        assert_eq!(found, [None, Some(203), Some(60)], "{interest}");
    }
    assert_eq!(["rebuffs 1", "rebuffs 1, fanout 2"].map(theory), [Some(203), None]);
}

#[test]
fn the_chart_shows_theory_only_where_it_holds() {
    let theory = |lines| {
        let chart = chart(lines);
        (chart.curves.iter().any(|curve| curve.is_theory), chart.limits.get(1).map(|limit| limit.1))
    };
    assert_eq!(theory(""), (true, None));
    assert_eq!(theory("with mode rumour mongering, rebuffs 1"), (false, Some(12_748)));
    for lines in [
        "with mode pull",
        "with mode push-pull",
        "with fanout 2",
        "with n 2",
        "with round-ms 10",
        "with twin-take-older on",
        "crash g2",
        "links take 100 ms",
        "with mode rumour mongering\nlinks lose 20 %",
        "with mode rumour mongering, twin-tell-once on",
    ] {
        assert_eq!(theory(lines), (false, None), "{lines}");
    }
}

#[test]
fn the_curve_of_push_agrees_with_the_mean_of_runs() {
    const RUNS: i64 = 12;
    let charts: Vec<_> =
        (1..=RUNS).map(|seed| chart(&format!("with n 64\nseed {seed}\nrun 1.5 s"))).collect();
    for informed in [16_000, 32_000, 48_000, 60_000] {
        let time = |curve: &Curve| curve.points.iter().find(|(_, value)| *value >= informed).unwrap().0;
        let mean = charts.iter().map(|chart| time(&chart.curves[0])).sum::<i64>() / RUNS;
        let theory = time(&charts[0].curves[1]);
        assert!(
            (mean - theory).abs() <= 50_000_000,
            "{informed}: {mean} and {theory} differ by more than half a round"
        );
    }
}

#[test]
fn a_snapshot_of_a_thousand_nodes_takes_less_than_two_megabytes_and_a_cut_is_listed_once() {
    let mut session = open_scenario("gossip", "thousand");
    let bytes = |session: &Session| session.world::<Gossip>().unwrap().bytes();
    session.seek(session.length() / 2);
    assert!(!session.frame(&Lens::default()).flights.is_empty());
    assert!(bytes(&session) < 2_000_000, "{}", bytes(&session));
    let [one, other] = [0..500, 500..1_000].map(|half| half.map(NodeId).collect::<Vec<_>>());
    session.command(Command::Cut { from: one, to: other, ways: Ways::Both, fate: CutFate::Lose }).unwrap();
    assert!(bytes(&session) < 2_000_000, "cut in halves: {}", bytes(&session));
    let before = session.frame(&Lens::default()).cuts;
    assert_eq!(before.len(), 2 * 500 * 500);
    session.step();
    assert!(Arc::ptr_eq(&before, &session.frame(&Lens::default()).cuts), "no frame copies the list");
}
