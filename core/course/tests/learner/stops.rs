//! Where Next event and Previous stop.

use all_systems::find;
use expect_test::expect_file;
use playground_core::registry::catalogue;
use playground_core::script::play_on;
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_course::stops::{StepSummary, has_event_between, next, others, previous, sentence};
use std::collections::BTreeSet;
use std::fmt::Write;

const SCENARIOS: [(&str, &str); 11] = [
    ("pbft", "normal-request"),
    ("pbft", "silent-primary"),
    ("paxos", "normal-case"),
    ("paxos", "rediscovered"),
    ("multi-paxos", "normal-case"),
    ("two-phase-commit", "normal-case"),
    ("two-phase-commit", "three-phases-cut"),
    ("raft", "first-election"),
    ("quorum", "one-in-common"),
    ("quorum", "abd"),
    ("primary-backup", "ok-and-kept"),
];

/// Returns the stops of a scenario up to its end.
fn stops(session: &mut Session) -> Vec<u64> {
    let end = session.length();
    std::iter::from_fn(|| (session.present() < end && next(session, Some(end))).then(|| session.present()))
        .collect()
}

fn summary(session: &mut Session, step: u64) -> Option<StepSummary> {
    session.steps(step..step + 1).first().map(|step| StepSummary::of(step, None))
}

#[test]
fn each_phase_has_a_stop_with_its_sentence() {
    let mut text = String::new();
    for (slug, id) in SCENARIOS {
        let session = &mut find(slug).unwrap().scenario(id).unwrap().session;
        writeln!(text, "# {slug}/{id}").unwrap();
        for stop in stops(session) {
            session.seek(stop);
            let frame = session.frame(&Lens::BARE);
            let phases: Vec<_> = frame.phases.iter().filter_map(|own| own.current_phase()).collect();
            let step = frame.last.unwrap();
            let sentence = sentence(&step).plain();
            let others: String = others(session).iter().flat_map(|name| [" +", name]).collect();
            writeln!(text, "{stop} [{}] {sentence}{others}", phases.join(", ")).unwrap();
        }
    }
    expect_file!["stops.txt"].assert_eq(&text);
}

/// Returns the current phase of each instance at these steps.
fn phases_at(session: &mut Session, steps: impl Iterator<Item = u64>) -> BTreeSet<String> {
    let tracks = steps.flat_map(|step| {
        session.seek(step);
        session.frame(&Lens::BARE).phases
    });
    tracks.filter_map(|track| Some(track.current_phase()?.to_owned())).collect()
}

#[test]
fn no_scenario_has_a_phase_without_a_stop() {
    let mut skipped = vec![];
    for entry in catalogue() {
        for scenario in entry.scenarios {
            let session = &mut entry.scenario(scenario.id).unwrap().session;
            let (start, end) = (session.present(), session.length());
            if session.members().len() > 100 {
                continue;
            }
            let stops = stops(session);
            let shown = phases_at(session, stops.into_iter().chain([start]));
            let all = phases_at(session, start..=end);
            skipped.extend(all.difference(&shown).map(|phase| (entry.meta.slug, scenario.id, phase.clone())));
        }
    }
    assert_eq!(skipped, []);
}

#[test]
fn a_clicker_finds_the_phases_between_two_marks() {
    let session = &mut find("pbft").unwrap().scenario("normal-request").unwrap().session;
    assert_eq!(stops(session), [2, 5, 10, 23, 28, 30]);
    assert_eq!([2, 5].map(|step| has_event_between(session, 1, step)), [false, true]);
}

#[test]
fn a_live_run_ends_at_the_phase_that_is_shown() {
    let session = &mut crate::open("pbft");
    play_on(session, "c1 puts x 5").unwrap();
    for phase in ["pre-prepare", "prepare", "commit", "reply"] {
        assert!(next(session, None));
        let frame = session.frame(&Lens::BARE);
        let track = &frame.phases[0];
        assert_eq!((track.current_phase().unwrap(), session.length()), (phase, frame.step));
    }
}

#[test]
fn four_replicas_that_settle_two_requests_at_once_are_two_stops() {
    let entry = find("pbft").unwrap();
    let session = &mut entry.scenario("equivocating-primary").unwrap().session;
    let mut settled = vec![];
    for stop in stops(session) {
        session.seek(stop);
        if summary(session, stop).unwrap().action.contains("commits sequence") {
            settled.push(others(session).len());
        }
    }
    assert_eq!(settled, [3, 3]);
}

#[test]
fn nobody_passes_on_news_before_it_is_told_to_have_heard_it() {
    let entry = find("gossip").unwrap();
    let session = &mut entry.scenario(entry.scenarios[0].id).unwrap().session;
    let mut knowing = vec!["g1".to_owned()];
    for stop in stops(session) {
        session.seek(stop);
        let narrated = summary(session, stop).unwrap();
        let Some((_, rest)) = narrated.action.split_once("is infected by ") else { continue };
        let from: String = rest.chars().take_while(char::is_ascii_alphanumeric).collect();
        assert!(knowing.contains(&from), "{from} at step {stop}");
        knowing.extend(others(session).into_iter().chain([narrated.node]));
    }
    assert!(knowing.len() > 10);
}

#[test]
fn previous_stops_where_next_did() {
    let firsts = catalogue().iter().map(|entry| (entry.meta.slug, entry.scenarios[0].id));
    for (slug, id) in firsts.chain(SCENARIOS).chain([("paxos", "duel")]) {
        let session = &mut find(slug).unwrap().scenario(id).unwrap().session;
        for stop in stops(session).into_iter().rev().skip(1) {
            assert!(previous(session));
            assert_eq!(session.present(), stop, "{slug}/{id}");
        }
    }
}

#[test]
fn a_backup_that_accepted_another_digest_is_not_named_with_the_others() {
    let session = &mut find("pbft").unwrap().scenario("equivocating-primary").unwrap().session;
    session.seek(10);
    assert_eq!(others(session), ["n2"]);
}

#[test]
fn a_transaction_is_not_done_while_a_participant_is_in_doubt() {
    let session = &mut find("two-phase-commit").unwrap().scenario("worst-moment").unwrap().session;
    assert_eq!(phases_at(session, 22..=27), ["decision".into()].into());
    assert_eq!(phases_at(session, 28..=28), ["done".into()].into());
}
