//! Built-in programs are shown in words, and a run text accepts those words.

use crate::{play, play_system};
use all_systems::find;
use playground_core::registry::Systems as _;
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_course::difference::Aligner;
use playground_course::stops;

fn last_title(session: &Session) -> String {
    session.frame(&Lens::BARE).last.unwrap().title.plain()
}

#[test]
fn a_message_or_timer_is_shown_in_words_and_can_be_typed_in_either_form() {
    for (text, names, title) in [
        (
            "cache-leases; c2 writes; until s1 -> c2 NAME; drop s1 -> c2 NAME",
            ["update_ok", "update ok"],
            "Update ok from s1 to c2 is lost",
        ),
        ("spanner; c2 reads; drop c2 -> s1 NAME", ["readAt", "read at"], "Read at from c2 to s1 is lost"),
        (
            "spanner; c2 reads; until s1 receives NAME from c2",
            ["readAt", "read at"],
            "s1 receives read at from c2",
        ),
        (
            "spanner; c1 writes x; deliver c1 -> s1 commit; fire s1 paxos; fire s1 NAME",
            ["commitWait", "commit wait"],
            "The timer “commit wait” of s1 fires (forced to go next)",
        ),
    ] {
        for name in names {
            assert_eq!(last_title(&play_system(&text.replace("NAME", name))), title, "{name}");
        }
    }
}

#[test]
fn a_program_of_the_user_keeps_its_identifiers() {
    let source = "export default { nodes: 1, start: (node) => node.setTimer('commitWait', 5), timers: { commitWait() {} } }";
    assert_eq!(last_title(&play(source, "step")), "The timer “commitWait” of n1 fires");
}

#[test]
fn a_described_value_of_a_parameter_can_be_typed() {
    let params = |slug: &str| find(slug).unwrap().meta.params;
    for (slug, id, text) in
        [("partition", "policy", "every side"), ("crdt", "type", "OR-set"), ("chord", "spare", "none")]
    {
        let spec = params(slug).iter().find(|spec| spec.id == id).unwrap();
        assert_eq!(spec.describe(spec.default_value()), text);
    }
    for spec in all_systems::catalogue().names().iter().flat_map(|(slug, _)| params(slug)) {
        let (min, max) = spec.bounds();
        for value in (min..max).take(10).chain([max]) {
            assert_eq!(spec.parse(&spec.describe(value)), Ok(value));
        }
    }
}

#[test]
fn a_sentence_is_not_mistaken_for_a_field_with_a_similar_name() {
    for condition in ["s1 holds the write back", "s1 holds the write back for c1"] {
        let run = play_system(&format!("cache-leases; c1 reads; run 100 ms; c2 writes; until {condition}"));
        assert_eq!(run.length(), 6, "{condition}");
    }
}

#[test]
fn a_difference_in_state_names_the_value_of_the_inspector_that_the_event_changed() {
    let mut runs = [50, 60].map(|epsilon| {
        play_system(&format!("spanner; with epsilon {epsilon}; links take 10 ms; c1 writes x; run 15 ms"))
    });
    let alignment = Aligner::new(&mut runs).unwrap().advance(&mut runs, 100).unwrap().unwrap();
    let kind = alignment.difference.unwrap().kind;
    assert_eq!(kind.effect(0), Some("At s1, “commit timestamp” is then 100"));
    assert_eq!(kind.effect(1), Some("At s1, “commit timestamp” is then 110"));
}

#[test]
fn a_stop_names_another_node_only_if_its_sentence_had_the_same_values() {
    let mut checked = 0;
    for slug in ["pbft", "clocks", "snapshot", "broadcast", "byzantine-generals"] {
        let entry = find(slug).unwrap();
        let session = &mut entry.scenario(entry.scenarios[0].id).unwrap().session;
        let end = session.length();
        while session.present() < end && stops::next(session, Some(end)) {
            let steps = session.steps(1..session.present() + 1);
            let sentences = Vec::from_iter(steps.iter().map(|step| stops::sentence(step).plain()));
            for other in stops::others(session) {
                let (_, action) = sentences.last().unwrap().split_once(' ').unwrap();
                assert!(sentences.contains(&format!("{other} {action}")), "{slug}: {other} {action}");
                checked += 1;
            }
        }
    }
    assert!(checked > 0);
}
