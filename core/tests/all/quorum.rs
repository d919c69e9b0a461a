//! Quorum storage, judged by what its clients saw.

use crate::support::{
    fact, measure_of, open_scenario, open_text, open_with, play_to_end, scenario_at_end, thousandths,
};
use all_systems::{find, open};
use playground_core::action::Command;
use playground_core::history::Value;
use playground_core::id::NodeId;
use playground_core::kernel::{Latency, Shape};
use playground_core::linearizability::{Checker, ModelKind, Spec, Verdict};
use playground_core::recipe::Recipe;
use playground_core::session::{Ran, Session};
use playground_core::time::{S, Time};
use playground_core::toolkit::pbs::missed_after;
use playground_core::view::Lens;

/// The operation that no order explains, if there is one.
fn unexplained(session: &Session) -> Option<String> {
    let history = session.history();
    let spec = Spec { initial: Some(Value::Int(0)), ..Spec::new(ModelKind::Kv) };
    match Checker::check(&history, &spec, 2_000_000).expect("a history of a store") {
        Verdict::Explained(_) => None,
        Verdict::Unexplained(stuck) => Some(history.operations()[stuck.operation as usize].to_string()),
        Verdict::CutShort => panic!("it took too long"),
    }
}

#[test]
fn an_old_read_is_not_linearizable_and_the_abd_register_is() {
    let of = |scenario: &str| {
        let session = scenario_at_end("quorum", scenario);
        unexplained(&session)
    };
    assert_eq!(of("one-in-common"), None);
    assert_eq!(of("old-read").as_deref(), Some("get x → 20"), "R + W ≤ N");
    assert_eq!(of("abd"), None);
    assert_eq!(of("twin-no-write-back").as_deref(), Some("get x → 20"));
}

/// Plays a run text, and returns how `linearizable` failed.
fn failure(params: &str, lines: &str) -> Option<String> {
    let text = format!("protocol quorum\nwith load-ms 0, read-repair off, {params}\n{lines}");
    let session = play_to_end(&text);
    let findings = session.findings();
    findings.property("linearizable").unwrap().failure.as_ref().map(|failure| failure.text.clone())
}

/// The change reaches n3 alone. c2 reads from n2 and n3, and then from n1 and n2.
fn half_done(before: &str, change: &str) -> String {
    format!(
        "{before}
        run 100 ms
        cut c1 | n1, n2
        {change}
        run 50 ms
        cut c2 | n1
        c2 gets x
        until c2 is answered
        heal c2 | n1
        cut c2 | n3
        c2 gets x
        until c2 is answered"
    )
}

#[test]
fn the_new_value_and_then_the_old_one_is_not_linearizable_unless_readers_write_back() {
    let cases = [
        ("c1 puts x 7", "c1 puts x 8", 7, 8),
        ("c1 puts x 7", "c1 deletes x", 7, 0),
        ("c1 gets x", "c1 puts x 8", 0, 8),
    ];
    for (before, change, old, new) in cases {
        let lines = half_done(before, change);
        let expected = format!("c2 gets “{old}” for “read x”, but a single server would have answered {new}");
        let inverted = format!("{lines}\nuntil a read returns the new value and a later read the old one");
        for versions in ["versions newest-clock", "versions version-vectors"] {
            assert_eq!(failure(versions, &inverted), Some(expected.clone()), "{versions}: {change}");
        }
    }
    // An ABD writer needs a quorum for its query, so it is cut off only once it stores.
    let lines = half_done("c1 puts x 7", "run 1 ms")
        .replace("cut c1 |", "c1 puts x 8\nuntil c1 -> n3 write\ncut c1 |");
    assert_eq!(failure("versions abd", &lines), None);
    assert!(failure("versions abd, twin-no-write-back on", &lines).is_some());
}

#[test]
fn the_old_value_and_then_the_new_one_is_linearizable() {
    let lines = "cut c1 | n1, n2
        c1 puts x 8
        run 50 ms
        cut c2 | n3
        c2 gets x
        until c2 is answered
        heal c2 | n3
        cut c2 | n1
        c2 gets x
        until read of c2 is 8";
    assert_eq!(failure("versions newest-clock", lines), None);
}

#[test]
fn a_read_of_siblings_is_left_out_of_the_check() {
    let lines = "c1 puts x 9\nrun 100 ms\nc2 puts x 4\nrun 100 ms\nc1 gets x\nuntil c1 is answered";
    assert_eq!(failure("versions version-vectors", lines), None);
}

#[test]
fn an_abd_register_whose_quorums_need_not_overlap_is_checked_too() {
    let lines =
        "cut c1 | n2, n3\nc1 puts x 8\nuntil c1 is answered\ncut c2 | n1\nc2 gets x\nuntil c2 is answered";
    assert_eq!(
        failure("versions abd, r 1, w 1", lines).as_deref(),
        Some("c2 gets “0” for “read x”, but a single server would have answered 8")
    );
}

/// Three clients read and write by themselves, and read before anybody has written.
#[test]
fn busy_clients_of_the_abd_register_see_one_copy() {
    for seed in 0..12 {
        let params = [("versions", 2), ("clients", 3), ("load-ms", 40)].map(|(id, value)| (id.into(), value));
        let mut session = open(&Recipe { params: params.to_vec(), seed, ..Recipe::new("quorum") }).unwrap();
        session.run_until(Time(4 * S), u64::MAX);
        assert!(session.history().operations().len() > 100);
        assert_eq!(unexplained(&session), None, "seed {seed}");
    }
}

/// The simulated rate of stale reads matches the WARS model's prediction, and falls as the delay between write and read grows.
#[test]
fn reads_soon_after_a_write_are_as_old_as_the_wars_model_says() {
    let shares = [1, 5, 20, 60].map(|after_ms| {
        let mut recipe = open_scenario("quorum", "how-soon").recipe();
        recipe.params.retain(|(id, _)| id != "read-after-ms");
        recipe.params.push(("read-after-ms".into(), after_ms));
        // Only the links stay as they are there.
        (recipe.length, recipe.commands) = (1, vec![recipe.commands.swap_remove(0)]);
        let mut session = open(&recipe).unwrap();
        // The first stale read makes `linearizable` fail, which stops the run once.
        if matches!(session.run_until(Time(400 * S), u64::MAX), Ran::Violated) {
            session.run_until(Time(400 * S), u64::MAX);
        }
        let old = measure_of(&session, "old-reads");
        let [measured, theory] = [old.value, old.theory].map(|share| share.map(thousandths).unwrap());
        assert!(measured.abs_diff(theory) < 25, "{after_ms} ms: {measured} and {theory} thousandths");
        theory
    });
    assert!(shares.is_sorted_by(|a, b| a > b) && shares[0] > 150 && shares[3] < 20, "{shares:?}");
}

/// Bailis et al. 2012 §5.3: of three replicas one confirms and one answers, and legs take 1 ms on the mean. If a write takes 0.25 ms, 94 % of
/// the reads right after it see it, and 99.9 % of those a millisecond later. If it takes 10 ms, 41 % do, and 99.9 % only after 65 ms.
#[test]
fn the_wars_model_says_what_the_paper_says() {
    let leg = |mean_us: u32| Latency(vec![(1, Shape::Exponential { floor_us: 0, mean_us })]);
    let (usual, quick, slow) = (leg(1_000), leg(250), leg(10_000));
    let seen = |write: &Latency, after_us: u64| {
        let missed = missed_after([3, 1, 1], after_us, [write, &usual, &usual, &usual], 20_000);
        ((1.0 - missed) * 1_000.0).round() as u32
    };
    let found = [seen(&quick, 0), seen(&quick, 1_000), seen(&slow, 0), seen(&slow, 65_000)];
    assert_eq!(found, [945, 999, 416, 999], "in thousandths");
    assert_eq!(missed_after([3, 2, 2], 0, [&slow; 4], 500).to_string(), "0", "they meet");
}

/// A read must meet what the others write, too: c1 turns to W = 1, and that is what c2 has to reckon with.
#[test]
fn whether_a_read_meets_each_write_depends_on_all_clients() {
    let mut session = open_with("quorum", &[("load-ms", 0)]);
    let told = |session: &Session| fact(&session.frame(&Lens::default()), 4, "quorums overlap");
    assert_eq!(told(&session), "yes: 2 + 2 > 3");
    session.command(Command::Operate { node: NodeId(3), operation: 2, args: vec![3, 1] }).unwrap();
    assert_eq!(told(&session), "no: 2 + 1 ≤ 3");
}

#[test]
fn replicas_come_to_agree_only_by_read_repair() {
    let entry = find("quorum").unwrap();
    let scenario = entry.scenarios.iter().find(|own| own.id == "no-repair").unwrap();
    let agree = ["off", "on"].map(|repair| {
        let text =
            format!("protocol quorum\nwith load-ms 0, read-repair {repair}\n{}\nopen here", scenario.text);
        open_text(&text).goals()[0].reached
    });
    assert_eq!(agree, [false, true]);
}
