//! The figure of `paxos`.

use super::figures_at;
use super::raft::cards;
use crate::support::{play_to_end, scenario_at_end};
use expect_test::expect;
use playground_core::protocol::Tone;
use playground_core::view::figure::FigureBody;

#[test]
fn a_later_ballot_adopts_the_value_that_promises_report() {
    let figure = figures_at("paxos", "rediscovered", 26).remove(0);
    let described = figure.body.describe();
    for line in [
        "ballot 1.p1 (phase 2, apple): a1 apple (accepted); a2 apple (accepted); chosen (2 accepted)",
        "ballot 1.p2 (phase 1): a1 promised (had apple, 1.p1); a2 promised (had apple, 1.p1); a3 promised; 3 promised (2 needed)",
    ] {
        assert!(described.iter().any(|own| own == line), "“{line}” is not among {described:#?}");
    }
    assert_eq!(
        figure.conclusion,
        "Ballot 1.p1 chose apple. Ballot 1.p2 found it in a promise, and had to propose it too."
    );
    assert!(!figure.is_harmful);
}

#[test]
fn a_second_chosen_value_is_harm() {
    let figure = figures_at("paxos", "twin-ignore-accepted", 26).remove(0);
    let described = figure.body.describe();
    for line in [
        "ballot 1.p1 (phase 2, apple): a1 apple (accepted); a2 apple (accepted); chosen (2 accepted)",
        "ballot 1.p2 (phase 2, banana): a1 banana (accepted); a3 banana (accepted); chosen too (2 accepted)",
    ] {
        assert!(described.iter().any(|own| own == line), "“{line}” is not among {described:#?}");
    }
    assert_eq!(figure.conclusion, "Two values are chosen: apple in ballot 1.p1 and banana in ballot 1.p2.");
    assert!(figure.is_harmful);
}

#[test]
fn promises_and_refusals_do_not_have_the_tone_of_a_value() {
    let mut tones = std::collections::BTreeMap::new();
    for scenario in all_systems::find("paxos").unwrap().scenarios {
        let FigureBody::Grid(grid) = scenario_at_end("paxos", scenario.id).figures().remove(0).body else {
            panic!("a grid")
        };
        tones.extend(grid.rows.into_iter().flat_map(|row| row.cells).map(|(_, cell)| (cell.text, cell.tone)));
    }
    assert_eq!([tones["promised"], tones["refused"]], [Some(Tone::E), None]);
}

#[test]
fn different_values_have_different_tones() {
    let FigureBody::Grid(grid) = figures_at("paxos", "twin-ignore-accepted", 26).remove(0).body else {
        panic!("a grid")
    };
    let cells = || grid.rows.iter().flat_map(|row| &row.cells);
    let tone = |value| cells().find(|(_, cell)| cell.text == value).unwrap().1.tone;
    assert_eq!(["apple", "banana"].map(tone), [Some(Tone::B), Some(Tone::C)]);
}

#[test]
fn a_livelock_shows_the_last_refusals_and_the_ballot_that_caused_them() {
    let text = "protocol paxos\nwith propose-within-ms 0, ask-ms 60000, back-off off, ballot-timeout-ms 25\nlinks take 10 ms\n\
                p1 proposes apple\nuntil promised of a3 is 1.p1\np2 proposes banana\nrun 200 ms";
    let mut session = play_to_end(text);
    let described = session.figures()[0].body.describe();
    for start in [
        "ballot 8.p1 (phase 2, apple): a1 refused (saw 8.p2)",
        "ballot 8.p2 (phase 1): a1 promised",
        "ballot 9.p1 (phase 1): a1 promised",
    ] {
        assert!(described.iter().any(|own| own.starts_with(start)), "“{start}” is not among {described:#?}");
    }
}

#[test]
fn a_duel_shows_the_live_ballot() {
    expect![[r#"
        ballot 2.p1 (phase 1): a1 promised; a2 promised; a3 promised; 3 promised (2 needed)
        ballot 2.p1 (phase 2, apple): a1 refused (saw 2.p2); a2 refused (saw 2.p2); a3 refused (saw 2.p2); 0 accepted (2 needed)
        ballot 2.p2 (phase 1): a1 promised; a2 promised; a3 promised; 3 promised (2 needed)
        ballot 2.p2 (phase 2, banana): 0 accepted (2 needed)
        ballot 3.p1 (phase 1): 0 promised (p1 has 0 of 2)
        ballot 3.p2 (phase 1): 0 promised (p2 has 0 of 2)
        Other ballots are not shown."#]].assert_eq(&figures_at("paxos", "duel", 46)[0].body.describe().join("\n"));
    expect![[r#"
        proposer; ballot 3.p1; wants apple; promises 0 of 2
        proposer; ballot 3.p2; wants banana; promises 0 of 2
        acceptor; ballot 2.p2
        acceptor; ballot 2.p2
        acceptor; ballot 2.p2
        learner"#]]
    .assert_eq(&cards("paxos", "duel", 46));
}

#[test]
fn a_learned_value_that_is_not_chosen_is_harm() {
    let mut session = scenario_at_end("paxos", "twin-learn-first");
    let figure = session.figures().remove(0);
    assert_eq!(
        (&*figure.conclusion, figure.is_harmful),
        ("l1 has learned apple, which is not chosen.", true)
    );
}

#[test]
fn an_acceptance_against_a_forgotten_promise_is_marked() {
    expect![[r#"
        ballot 1.p1 (phase 1): a1 promised; a2 promised; 2 promised (2 needed)
        ballot 1.p1 (phase 2, apple): a1 apple (accepted); a2 apple (broke promise); chosen (2 accepted)
        ballot 1.p2 (phase 1): a2 promised; a3 promised; 2 promised (2 needed)
        ballot 1.p2 (phase 2, banana): 0 accepted (p2 has 0 of 2)"#]]
    .assert_eq(&figures_at("paxos", "twin-forget-promise", 24)[0].body.describe().join("\n"));
}

#[test]
fn the_two_uses_of_a_ballot_have_separate_rows_and_phases() {
    expect![[r#"
        ballot 1.p1 (phase 1): a1 promised; a2 promised; 2 promised (2 needed)
        ballot 1.p1 (phase 2, apple): a1 apple (accepted); 1 accepted (2 needed)
        ballot 1.p1 (phase 1 again): a3 promised; 1 promised (p1 has 0 of 2)"#]]
    .assert_eq(&figures_at("paxos", "twin-forget-round", 19)[0].body.describe().join("\n"));
    let track = super::frame_at("paxos", "twin-forget-round", 17).annotations.phases.unwrap();
    assert_eq!((&*track.title, track.current), ("ballot 1.p1 (reused)", Some(0)));
    assert_eq!(
        figures_at("paxos", "twin-forget-round", 30)[0].conclusion,
        "Two values are chosen in ballot 1.p1: banana and apple."
    );
}

#[test]
fn a_card_names_the_ballot_of_an_acceptance_below_the_promise() {
    let cards = super::cards_at("paxos", "rediscovered", 20);
    assert_eq!([&*cards[2].value, &*cards[3].value], ["apple in 1.p1", "accepted apple"]);
}

#[test]
fn the_strip_says_that_a_ballot_is_no_longer_under_way() {
    let title =
        |step| super::frame_at("paxos", "accepted-not-chosen", step).annotations.phases.unwrap().title;
    assert_eq!([10, 11].map(title), ["ballot 1.p1", "ballot 1.p1 (abandoned)"]);
}
