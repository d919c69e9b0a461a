//! The properties and assumptions that are listed for a reader, with their titles and citations.

use crate::{catalogue, load, play, play_system, with_handler};
use playground_program::listing::{
    GoalState, cited_text, counted_findings, goal_name, goal_state, listed_findings, lists_assumption,
    repeats_goal_name,
};

#[test]
fn a_built_in_program_lists_no_errors_only_after_an_error() {
    let sound = play_system("chord").findings();
    let failed = play(&with_handler("", "throw 1"), "run 10 ms").findings();
    for (slug, findings, expected) in
        [("chord", &sound, false), ("chord", &failed, true), ("js-0", &sound, true)]
    {
        assert_eq!(listed_findings(slug, findings).property("no-errors").is_some(), expected);
    }
}

#[test]
fn only_a_system_with_data_on_disk_lists_the_assumption_about_disks() {
    for (slug, expected) in [("gfs", true), ("chord", false), ("spanner", false)] {
        let findings = play_system(slug).findings();
        let disks = findings.properties[1].assumptions.iter().find(|own| own.id == "working-disks").unwrap();
        assert_eq!(lists_assumption(catalogue().find(slug).unwrap(), disks), expected, "{slug}");
    }
}

#[test]
fn a_property_can_have_a_title_and_a_citation() {
    let about = "about: { titles: { safe: 'One owner' }, citations: { safe: 'Paper §2' } }";
    let program = load(&format!("export default {{ always: {{ safe: () => true }}, {about} }}")).unwrap();
    assert_eq!(program.property_name("safe"), Some("One owner"));
    assert_eq!(cited_text(&program.entry, "safe", "A key has one owner."), "A key has one owner (Paper §2).");
    let error = load(&format!("export default {{ {about} }}")).err().unwrap();
    assert_eq!(error.text, "“about” needs a property “safe” under “always”");
}

#[test]
fn a_named_condition_is_defined_in_words() {
    let session = play_system("cache-leases");
    let named =
        session.vocabulary().situations.into_iter().find(|own| own.names[0] == "a set is refused").unwrap();
    assert_eq!(named.meaning, "The cache refuses a set whose token is no longer valid.");
}

#[test]
fn a_built_in_program_lists_valid_replies_only_if_a_workload_checks_their_content() {
    for (system, slug, expected) in [("gfs", "gfs", false), ("gfs", "js-0", true), ("chain", "chain", true)] {
        let listed = listed_findings(slug, &play_system(system).findings());
        assert_eq!(listed.property("valid-replies").is_some(), expected, "{slug}");
    }
}

#[test]
fn liveness_is_a_goal_outside_the_count_of_properties() {
    let source = "export default { nodes: 2, state: { done: false },
        start(node) { node.setTimer('go', 50) },
        timers: { go(node) { node.state.done = true } },
        eventually: { 'all are done': (nodes) => nodes.every((node) => node.state.done) } }";
    for (lines, expected) in [("step", GoalState::NotYet), ("run 1 s", GoalState::Reached)] {
        let session = play(source, lines);
        let findings = session.findings();
        let states = Vec::from_iter(findings.properties.iter().map(|own| goal_state(&session, own)));
        assert_eq!(states, [None, Some(expected)]);
        assert_eq!(counted_findings("js-0", &findings).properties.len(), 1);
    }
}

#[test]
fn a_goal_is_named_after_its_properties_or_its_workload() {
    let declared = "export default { nodes: 1, on: { ping() {} }, eventually: { 'all agree': () => true, 'all stop': () => true } }";
    for (source, expected) in [
        (declared, "all agree; all stop"),
        (crate::ECHO, "requests are answered"),
        (crate::BROADCAST, "reads converge"),
    ] {
        let session = play(source, "");
        let findings = session.findings();
        let names = findings.properties.iter().filter_map(|own| goal_name(&session, own));
        assert_eq!(Vec::from_iter(names), [expected]);
    }
}

#[test]
fn the_text_of_liveness_repeats_its_name_unless_a_workload_adds_a_promise() {
    for (slug, expected) in [("mapreduce", true), ("chord", false)] {
        let session = play_system(slug);
        let findings = session.findings();
        let liveness = findings.property("liveness").unwrap();
        assert_eq!(repeats_goal_name(liveness.text, &goal_name(&session, liveness).unwrap()), expected);
    }
}
