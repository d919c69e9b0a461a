//! A program's custom anomalies, its further names, and conditions on the properties of other modes.

use crate::{load, play, play_from, start};
use playground_core::recipe::Recipe;
use playground_core::script::Predicate;
use playground_core::session::Session;

/// `x` is the number of the step.
const COUNTING: &str = "const at = (x) => ([{ state }]) => state.x === x && `x is ${x}`;
export default { nodes: { g: 1 }, state: { x: 0 }, params: { mode: ['weak', 'strong', 'strict'] },
    start: (node) => node.setTimer('tick', 5), timers: { tick(node) { node.state.x++; node.setTimer('tick', 5) } },
    always: { serializability: () => true, order: () => true },
    sometimes: { 'there is a deadlock': ([{ state }]) => state.x === 4 },
    anomalies: {
        gap: { title: 'gap', detect: at(1) },
        fork: { title: 'fork', harmless: 'safe', detect: at(1) },
        'write-skew': { title: 'write skew', condition: 'there is write skew', violates: 'serializability', detect: at(2) },
        'stale-read': { detect: at(3) } },
    only: { serializability: { mode: ['strong', 'strict'] }, order: { mode: ['strict'] }, gap: { mode: ['strict'] } },
    about: { conditions: { 'the job finishes': 'x of g1 is 5' }, names: {
        fork: ['there are two primaries', 'the replicas differ'],
        'write-skew': ['g1 attacks alone', 'an update is lost', 'a double spend'],
        'stale-read': ['a lookup is wrong'],
        'there is a deadlock': ['everybody waits'],
        'the job finishes': ['the output is complete'] } } }";

fn found(session: &Session) -> Vec<(&'static str, u64, bool)> {
    let anomalies = session.findings().anomalies;
    anomalies.iter().map(|own| (own.spec.id(), own.first.step, own.spec.is_harmful())).collect()
}

#[test]
fn custom_anomalies_are_reported_in_their_modes() {
    let expected = [("fork", 1, false), ("write-skew", 2, true), ("stale-read", 3, true)];
    assert_eq!(found(&play(COUNTING, "run 30 ms")), expected);
    let strict = Recipe { params: vec![("mode".into(), 2)], ..start(COUNTING) };
    assert_eq!(found(&play_from(&strict, "until a gap")), [("gap", 1, true), ("fork", 1, false)]);
}

#[test]
fn every_name_is_a_condition_alone_and_in_compounds() {
    for (step, names) in [
        (1, "there is a fork; a fork; there are two primaries; the replicas differ"),
        (2, "write skew; another write skew; g1 attacks alone; an update is lost; double spend"),
        (3, "a read is stale; stale read; a lookup is wrong"),
        (4, "a deadlock; everybody waits"),
        (5, "the job finishes; the output is complete"),
    ] {
        for name in names.split("; ") {
            for condition in [name.into(), format!("{name} and {name}"), format!("not (not {name})")] {
                assert_eq!(play(COUNTING, &format!("until {condition}")).present(), step, "{condition}");
            }
        }
    }
}

#[test]
fn the_failure_of_another_modes_property_means_the_anomaly_that_violates_it() {
    let session = play(COUNTING, "until serializability has failed");
    assert_eq!(session.present(), 2);
    assert_eq!(
        Predicate::parse(&session, "serializability has failed").unwrap().meanings(),
        ["Only the anomaly “write skew” counts as a failure here: serializability \
          is checked only with mode strong or strict."]
    );
}

#[test]
fn a_check_of_another_mode_is_refused_with_its_modes() {
    let session = play(COUNTING, "");
    for (condition, expected) in [
        ("not order has failed", "order is checked only with mode strict"),
        ("a gap", "this mode does not detect the anomaly “gap”, which is detected with mode strict"),
    ] {
        assert_eq!(Predicate::read(&session, condition, &Default::default()).unwrap_err().text, expected);
    }
}

#[test]
fn a_detector_that_throws_does_not_affect_the_others() {
    let source = "export default { anomalies: {
        bad: { title: 'bad', detect() { throw new Error('no') } }, good: { title: 'good', detect() {} } } }";
    assert_eq!(found(&play(source, "")), [("bad", 0, true)]);
}

#[test]
fn a_name_with_two_meanings_is_refused() {
    let error = load(&COUNTING.replace("everybody waits", "write skew")).err().unwrap();
    assert_eq!(error.text, "“about” needs another name than “write skew”, which has two meanings");
}

#[test]
fn a_property_that_the_mode_lacks_is_listed_with_the_modes_that_have_it() {
    assert_eq!(
        playground_service::text::unpromised_properties(&play(COUNTING, "run 1 ms"), &[]),
        [
            "The property “serializability” is checked only with mode strong or strict.",
            "The property “order” is checked only with mode strict.",
        ]
    );
}
