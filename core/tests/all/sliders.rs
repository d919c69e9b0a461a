//! Sliders beside a node: each value can be given and is read back, and is a command like any other. And advice on parameters.

use crate::support::{LoopBound, open_scenario, play_to_end};
use all_systems::open;
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::NodeId;
use playground_core::protocol::Slider;
use playground_core::recipe::Recipe;
use playground_core::registry::catalogue;
use playground_core::session::Session;
use playground_core::time::{MS, S, Time};
use playground_core::view::{Lens, NodeFrame, Rank};

fn node(session: &Session, id: NodeId) -> NodeFrame {
    session.node(id, &Lens::default()).unwrap()
}

fn read(session: &Session, slider: &Slider, id: NodeId) -> Option<u64> {
    (slider.value)(session, &node(session, id))
}

fn turn(session: &mut Session, slider: &Slider, id: NodeId, value: u64) {
    let command = (slider.command)(session, &node(session, id), value);
    session.command(command).unwrap();
}

#[test]
fn every_value_of_a_slider_is_read_back_and_can_be_undone() {
    let mut seen = 0;
    for entry in catalogue() {
        for slider in entry.meta.sliders {
            let mut session = open(&Recipe::of(entry.meta)).unwrap();
            let before = read(&session, slider, NodeId(0)).unwrap();
            for value in (slider.range.0..=slider.range.1).step_by(slider.step as usize) {
                turn(&mut session, slider, NodeId(0), value);
                assert_eq!(
                    read(&session, slider, NodeId(0)),
                    Some(value),
                    "{} {}",
                    entry.meta.slug,
                    slider.id
                );
                seen += 1;
            }
            session.seek(0);
            assert_eq!(read(&session, slider, NodeId(0)), Some(before), "{} {}", entry.meta.slug, slider.id);
        }
    }
    assert!(seen > 60, "{seen}");
}

/// A slider shows no value if the network's latency settings match none of its positions.
#[test]
fn a_slider_does_not_speak_of_links_that_it_can_not_make() {
    let value = |session: &Session| read(session, &session.meta().sliders[0], NodeId(0));
    let jitter = "protocol failure-detector\nlinks take 10 to 70 ms\n";
    assert_eq!(value(&play_to_end(jitter)), Some(60));
    assert_eq!(value(&play_to_end(&[jitter, "links from n2 to n1 take 5 ms\n"].concat())), None);
    let sync = "protocol clock-sync\nwith n 1, servers 1, falsetickers 0\nlinks from s1 to n1 take 10 ms\n";
    assert_eq!(value(&play_to_end(&[sync, "links from n1 to s1 take 60 ms\n"].concat())), Some(50));
    assert_eq!(value(&play_to_end(&[sync, "links from n1 to s1 take 10 to 60 ms\n"].concat())), None);
}

/// Returns the maximum number of simultaneous leaders in a five-second run in which the first leader's clock runs at `percent` % speed.
/// Message latency is low, so that the result depends little on the seed.
fn leaders_at_most(percent: u64, is_cut_off: bool, seed: u64) -> usize {
    let text = format!(
        "protocol leader-election\nseed {seed}\nlinks take 1 to 2 ms\nfire n1 ask again\nuntil n1 is leader\n"
    );
    let mut session = play_to_end(&text);
    let slider = &session.meta().sliders[0];
    turn(&mut session, slider, NodeId(0), percent);
    if is_cut_off {
        // Between two renewals, so that no message of one is lost at the cut.
        let mut bound = LoopBound::default();
        while session.now() < Time(1_300 * MS) && session.step() {
            bound.count();
        }
        let (from, to) = (vec![NodeId(0)], vec![NodeId(3)]);
        session.command(Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }).unwrap();
    }
    let mut most = 0;
    let mut bound = LoopBound::default();
    while session.now() < Time(5 * S) && session.step() {
        bound.count();
        let frame = session.frame(&Lens::default());
        most = most.max(frame.nodes.iter().filter(|node| node.view.rank == Rank::Leads).count());
    }
    most
}

/// The page draws these two bounds, and a reader turns the clock to see them.
#[test]
fn below_the_drift_bound_there_are_two_leaders_and_above_it_never() {
    for seed in 1..=10 {
        for percent in (0..=200).step_by(5) {
            let expected = |bound| if percent < bound { 2 } else { 1 };
            assert_eq!(leaders_at_most(percent, false, seed), expected(70), "{percent} %, seed {seed}");
        }
        for percent in (70..=100).step_by(5) {
            let expected = if percent < 80 { 2 } else { 1 };
            assert_eq!(leaders_at_most(percent, true, seed), expected, "cut off, {percent} %, seed {seed}");
        }
    }
}

/// The caption of the scenario is true.
#[test]
fn a_clock_goes_wrong_by_half_of_what_one_way_takes_longer() {
    let mut session = open_scenario("clock-sync", "asymmetry");
    let recipe = session.recipe();
    // Before each turn: both ways alike, 40 ms longer, 100 ms longer. Latencies vary by 10 ms.
    for ((step, _), expected_ms) in recipe.commands.iter().zip([0, 20, 50]) {
        session.seek(*step);
        let error_ms = node(&session, NodeId(0)).clock_error_us / MS.cast_signed();
        assert!(error_ms.abs_diff(expected_ms) <= 6, "{error_ms} ms, not about {expected_ms}");
    }
}

#[test]
fn advice_stands_beside_a_parameter_as_long_as_it_is_true() {
    let advice = |text: &str, param: &str| {
        play_to_end(&["protocol ", text, "\n"].concat()).advice(param).unwrap_or_default()
    };
    for entry in catalogue() {
        let session = open(&Recipe::of(entry.meta)).unwrap();
        for own in entry.meta.advice {
            assert!(entry.meta.params.iter().any(|spec| spec.id == own.param), "{}", own.param);
            assert_eq!(session.advice(own.param), None, "{} makes sense as it is", entry.meta.slug);
        }
    }
    for (text, param, expected) in [
        ("leader-election\nwith lease-ms 30", "lease-ms", "no node ever becomes leader"),
        ("leader-election\nwith lease-ms 200", "lease-ms", "briefly steps down at every renewal"),
        ("leader-election\nlinks take 500 ms", "lease-ms", "no node ever becomes leader"),
        (
            "leader-election\nwith algorithm bully, patience-ms 20",
            "patience-ms",
            "assumes that the others have crashed",
        ),
        ("failure-detector\nwith timeout-ms 100", "timeout-ms", "suspected between two of them"),
        ("clock-sync\nwith falsetickers 2", "falsetickers", "can’t outvote"),
        ("clock-sync\nlinks take 100 ms", "patience-ms", "no clock is ever set"),
        ("circuit-breaker\nwith failures 11", "failures", "never opens"),
        ("circuit-breaker\nwith patience-ms 50", "patience-ms", "every attempt times out"),
        ("retry\nwith base-ms 2000", "cap-ms", "waits never grow"),
        ("retry\nwith work-ms 100", "work-ms", "queue stays long"),
        ("retry\nwith work-ms 100, load closed", "work-ms", ""),
        ("lock\nwith lease-ms 20", "lease-ms", "before its client learns of it"),
        ("partition\nwith patience-ms 20", "patience-ms", "in time"),
    ] {
        let told = advice(text, param);
        assert!(told.contains(expected) && told.is_empty() == expected.is_empty(), "{text}: {told}");
    }
}
