//! Attempts to get round a task's budget of faults, and goals that must last.

use crate::{attempt, catalogue, grade, tasks};
use playground_core::recipe::{REVISION, Recipe};
use playground_course::lesson::{Checked, GoalStatus, Grader, Problem, Severity, Task, check};

const RAFT: &str = "protocol raft\nuntil there is a leader";
const BY_HAND: &str = "by hand\nuntil there is a candidate\ncall the candidate new\n\
                       deliver all new -> followers RequestVote\ndeliver all followers -> new";

fn checked(run: &str, task: &str) -> Checked {
    check(catalogue(), &format!("# T\n```run\n{run}\n```\n```task\nquestion: Q\n{task}\n```"), &mut |_| ())
}

fn task(run: &str, fields: &str) -> Task {
    let Checked { lesson, diagnostics } = checked(run, fields);
    lesson.unwrap_or_else(|| panic!("{diagnostics:?}")).tasks().next().unwrap().clone()
}

#[test]
fn a_budget_excludes_free_actions_unless_they_are_named() {
    let cases = [
        ("raft", "by hand", "deliver"),
        ("raft", "reseed 9", "choose"),
        ("raft", "n1 transfers to n2", "transfer"),
        ("quorum", "c1 turns 1 1", "turn"),
        ("retry", "s1 slows 2", "slow"),
    ];
    for (system, line, word) in cases {
        let is_forbidden = |rules: &str| {
            let task = task(&format!("protocol {system}"), &format!("goal: c1 is crashed\n{rules}"));
            matches!(grade(&task, line).problems[..], [Problem::ForbiddenAction { .. }])
        };
        let rules = ["faults: 1", "faults: 1\nallow: operations", &format!("faults: 1\nallow: {word}"), ""];
        assert_eq!(rules.map(is_forbidden), [true, true, false, false], "{line}");
    }
}

#[test]
fn holding_a_message_by_hand_is_a_fault_and_reordering_is_not() {
    let task = task(RAFT, "goal: there are two leaders\nfaults: 0\nallow: deliver");
    let held = grade(&task, BY_HAND);
    assert!(matches!(
        (held.goal, &held.problems[..]),
        (GoalStatus::Reached(_), [Problem::TooManyFaults { .. }])
    ));
    assert_eq!(grade(&task, "by hand\ndeliver all leader -> n5\ndeliver all leader -> n1").faults, 0);
}

#[test]
fn a_task_that_starts_by_hand_allows_deliveries() {
    let task = task("protocol raft\nby hand\nfire n1 election timeout", "goal: n1 is leader\nfaults: 0");
    assert!(grade(&task, "settle").passes());
}

#[test]
fn a_lesson_whose_solution_gets_round_the_budget_opens_with_warnings() {
    let Checked { lesson, diagnostics } =
        checked(RAFT, &format!("goal: there are two leaders\nfaults: 0\nsolution:\n{BY_HAND}"));
    assert!(lesson.unwrap().tasks().all(|task| task.solution.is_some()));
    assert_eq!(Vec::from_iter(diagnostics.iter().map(|own| own.severity)), [Severity::Warning; 2]);
    assert_eq!(checked(RAFT, "goal: n1 is crashed\nfaults: 0\nsolution: crash n1").lesson, None);
}

#[test]
fn one_command_or_setting_does_not_give_several_faults() {
    let task = task(RAFT, "goal: c1 is crashed");
    let cases = [
        ("cut n1, n2 | others", 1),
        ("cut n1, n2, n3 | n1, n2, n3", 2),
        ("cut servers | servers", 4),
        ("links lose 10 %; links lose 100 %; links lose 0 %", 1),
        ("links lose 100 %; links lose 1 %; links lose 100 %; links lose 0 %; links lose 100 %", 3),
        ("links take 5 s; links take 10 ms; links take 5 s", 2),
        ("links lose 100 %; links between n1 and n2 lose 0 %; links lose 100 %", 4),
        ("clock of n1 runs at 0 %; clock of n1 runs at 100 %; clock of n1 runs at 0 %", 2),
        ("clock of n1 runs at 0 %; clock of n1 runs at 99 %; clock of n1 runs at 0 %", 2),
        ("clock of n1 runs at 0 %; clock of n1 runs at 101 %; clock of n1 runs at 0 %", 2),
        ("clock of n1 runs at 50 %; clock of n1 runs at 0 %; clock of n1 runs at 20 %", 1),
    ];
    for (lines, faults) in cases {
        assert_eq!(grade(&task, &lines.replace("; ", "\n")).faults, faults, "{lines}");
    }
}

#[test]
fn healing_the_cut_does_not_solve_the_cap_task() {
    let task = &tasks("cap.md")[0];
    let momentary = &Task { lasts: None, ..task.clone() };
    let healed = "cut n3 | n4, n5\nrun 200 ms\nheal\nrun 3 s";
    assert_eq!((grade(momentary, healed).passes(), grade(task, healed).passes()), (true, false));
    // A link that ends at the goal passes, without the time for which the goal must last.
    let kept = "cut n3 | n4, n5\nrun 1 s";
    assert_eq!((grade(task, kept).passes(), grade(task, kept).goal), (true, grade(momentary, kept).goal));
}

#[test]
fn a_goal_that_would_end_by_itself_is_not_reached() {
    let task = task(RAFT, "goal: there is no leader\nlasts: 2 s");
    assert_eq!(
        grade(&task, "crash leader").missing.unwrap(),
        "The goal holds now, but it would not last for 2 s."
    );
    assert!(!grade(&task, "by hand\ncrash leader").passes());
    assert!(grade(&task, "crash n1, n3, n4, n5, n2").passes());

    let run = attempt(&task, "crash leader\nrun 1 s\ncrash n1\ncrash leader").recipe();
    let mut grader = Grader::new(catalogue(), &task).unwrap();
    let first = (task.start.length..=run.length)
        .find(|&length| grader.grade(&Recipe { length, ..run.clone() }).passes());
    assert_eq!(first, Some(run.length));
}

#[test]
fn only_a_state_can_last() {
    let error = &checked(RAFT, "goal: a read is stale\nlasts: 2 s").diagnostics[0];
    assert!(error.line == 9 && error.text.contains("needs a state"), "{error}");
}

#[test]
fn a_memcache_answer_from_before_misses_waited_has_the_settings_of_its_task() {
    const STORED: &str =
        "v1.DGNhY2hlLWxlYXNlcwIEbW9kZQEGYW55U2V0AQEGABECAAAFAwXwkwkGEQMBAAwUm_cBDREDAAAQFPrbBxGm0A";
    let answer = Recipe::from_link(STORED).unwrap();
    let passes = |more: &str| {
        let run = format!("protocol cache-leases\nwith mode memcache, anySet on{more}");
        let task = task(&run, "goal: a read is stale");
        Grader::new(catalogue(), &task).unwrap().grade(&answer).passes()
    };
    assert_eq!(["", ", missesWait off", ", termMs 600"].map(passes), [true, true, false]);
}

#[test]
fn a_rule_may_be_off_only_in_an_old_link_and_then_must_change_no_step() {
    let run = "protocol cache-leases\nwith n 2, mode memcache";
    let (on, off) =
        (task(run, "goal: c2 has read"), task(&format!("{run}, missesWait off"), "goal: c2 has read"));
    let problems = |lines: &str, revision| {
        let answer = crate::attempt(&off, &format!("{lines}\nuntil c2 has read")).recipe();
        let answer = Recipe::from_link(&Recipe { revision, ..answer }.to_link()).unwrap();
        Grader::new(catalogue(), &on).unwrap().grade(&answer).problems
    };
    assert_eq!(problems("c2 reads", 0), []);
    assert_eq!(problems("c1 reads\nc2 reads", 0), [Problem::OlderRevision]);
    let changed = Problem::ChangedSettings(vec!["missesWait is off, not on".into()]);
    assert_eq!(problems("c2 reads", REVISION), [changed]);
}
