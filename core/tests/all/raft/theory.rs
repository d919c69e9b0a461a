//! How often votes split and how long elections take, beside the closed forms of Ongaro's thesis (§9.2, §9.3): of s servers that
//! time out evenly within a range, the vote splits if the first c of them do so within l of each other, where
//! c = s − ⌊n / 2⌋ + 1.

use crate::support::{LoopBound, measure_of, recipe_with};
use all_systems::open;
use playground_core::action::Command;
use playground_core::kernel::{Latency, LinkProfile, Shape};
use playground_core::recipe::Recipe;
use playground_core::time::{MS, S, Time};
use playground_core::view::{Lens, Rank};

/// Runs of each kind.
const RUNS: u64 = 1_000;

/// The probability that the first `c` of `s` servers time out within `l` tenths of the range of each other: the
/// sum over k from c − 1 to s of C(s, k) lᵏ (1 − l)ˢ⁻ᵏ.
fn closed_form(c: u32, s: u32, l_tenths: u64) -> f64 {
    let choose = |k: u32| (0..k).fold(1, |product, i| product * u64::from(s - i) / u64::from(i + 1));
    let term = |k: u32| choose(k) * l_tenths.pow(k) * (10 - l_tenths).pow(s - k);
    (c - 1..=s).map(term).sum::<u64>() as f64 / 10_f64.powi(s as i32)
}

/// Whether the first election of a cluster splits: all time out within 100 ms, and each message takes `delay_ms`. And what
/// the measure says of theory, in thousandths.
fn splits(n: u64, delay_ms: u32, seed: u64) -> (bool, u64) {
    let params =
        [("n", n), ("clients", 0), ("election-timeout-min-ms", 200), ("election-timeout-max-ms", 300)];
    let mut session = open(&Recipe { seed, ..recipe_with("raft", &params) }).unwrap();
    let delay = Shape::Constant { us: delay_ms * MS as u32 };
    let profile = LinkProfile { latency: Latency(vec![(1, delay)]), ..LinkProfile::default() };
    session.command(Command::Link { from: None, to: None, profile }).unwrap();
    let leads = |session: &playground_core::session::Session| {
        session.frame(&Lens::default()).nodes.iter().any(|node| node.view.rank == Rank::Leads)
    };
    let mut bound = LoopBound::default();
    while !leads(&session) {
        bound.count();
        assert!(session.step() && session.present() < 5_000);
    }
    let measure = measure_of(&session, "split-votes");
    (measure.value.unwrap() > 0.0, crate::support::thousandths(measure.theory.unwrap()))
}

#[test]
fn the_closed_form_is_the_thesis() {
    // The example of the thesis: five servers, of which four are up.
    for (l_tenths, percent) in [(1, "5.2"), (2, "18.1")] {
        assert_eq!(format!("{:.1}", 100.0 * closed_form(3, 4, l_tenths)), percent);
    }
}

#[test]
fn votes_split_as_often_as_theory_says() {
    for (n, delay_ms, counted) in [(2, 20, 352), (3, 20, 103), (4, 20, 170), (5, 20, 62), (5, 40, 289)] {
        let split = (0..RUNS).filter(|seed| splits(n, delay_ms, *seed).0).count();
        let c = n as u32 - n as u32 / 2 + 1;
        let expected = RUNS as f64 * closed_form(c, n as u32, u64::from(delay_ms) / 10);
        // The mean of j / (j + 1) over a geometric number j of split terms.
        let p = expected / RUNS as f64;
        let share = 1.0 + (1.0 - p) * (1.0 - p).ln() / p;
        assert!(
            (1_000.0 * share - splits(n, delay_ms, 0).1 as f64).abs() <= 1.0,
            "what is shown follows from the closed form"
        );
        let deviation = (expected * (1.0 - expected / RUNS as f64)).sqrt();
        assert!(
            (split as f64 - expected).abs() < 3.0 * deviation,
            "{n} servers: {split}, expected {expected}"
        );
        assert_eq!(split, counted, "n = {n}, {delay_ms} ms");
    }
}

/// From the crash of the leader of five until there is another, and what the measure says of theory. Microseconds. The crash comes
/// at the same time in every run, and elections don't: so it comes at any moment between two heartbeats.
fn time_to_elect(timeout_max_ms: u64, seed: u64) -> (u64, Option<u64>) {
    let params =
        [("clients", 0), ("election-timeout-min-ms", 150), ("election-timeout-max-ms", timeout_max_ms)];
    let mut session = open(&Recipe { seed, ..recipe_with("raft", &params) }).unwrap();
    session
        .command(Command::Link { from: None, to: None, profile: LinkProfile::constant(DELAY_US) })
        .unwrap();
    session.run_until(Time(2 * S), u64::MAX);
    session.command(Command::Wait { by_us: Time(2 * S).since(session.now()) }).unwrap();
    let nodes = session.frame(&Lens::default()).nodes;
    let leader = nodes.iter().find(|node| node.view.rank == Rank::Leads).expect("somebody leads by then");
    let old = leader.id;
    session.command(Command::Crash(old)).unwrap();
    let mut bound = LoopBound::default();
    loop {
        bound.count();
        session.run_until(session.now().after(S), u64::MAX);
        let measure = measure_of(&session, "takeover");
        let has_leader = session
            .frame(&Lens::BARE)
            .nodes
            .iter()
            .any(|node| node.id != old && node.view.rank == Rank::Leads);
        if let Some(took) = measure.value.filter(|_| has_leader) {
            return (took as u64, measure.theory.map(|theory| theory as u64));
        }
    }
}

/// The delay of every message in `time_to_elect`.
const DELAY_US: u32 = 15 * MS as u32;

/// Elections for each range.
const ELECTIONS: u64 = 200;

/// A narrow range splits the votes again and again, a wide one makes everybody wait: the best lies between. For very narrow ones
/// no theory is shown: who stood a little earlier the first time does so again, and in the end early enough.
#[test]
fn elections_take_as_long_as_theory_says_for_any_range_of_timeouts() {
    let mean_and_theory = |timeout_max_ms: u64| {
        let all: Vec<_> = (0..ELECTIONS).map(|seed| time_to_elect(timeout_max_ms, seed)).collect();
        let mean = all.iter().map(|(took_us, _)| took_us).sum::<u64>() / ELECTIONS;
        (timeout_max_ms, mean, all[0].1)
    };
    let found = [180, 200, 225, 300, 450].map(mean_and_theory);
    assert_eq!(
        found,
        [
            (180, 417_423, None),
            (200, 269_136, Some(261_028)),
            (225, 232_914, Some(212_226)),
            (300, 202_207, Some(198_261)),
            (450, 217_091, Some(220_699))
        ],
        "longest timeout in ms, mean, theory"
    );
}
