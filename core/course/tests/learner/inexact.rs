//! Lessons keep opening if they have a condition that a search refuses.

use crate::attempt;
use crate::catalogue;
use playground_course::homework::{Assignment, Input, Plan, Verdict};
use playground_course::lesson::{Grader, Lesson, check};
use playground_course::progress::Progress;

const RAFT: &str = "run; protocol raft; until there is a leader";
const CRASH: &str = "task; question: Q; goal: n3 is crashed";
const LIST: &str = "voters of n1 is at least 2";
const NEVER: &str = "entry 1 chosen at n1";

fn markdown(blocks: &[&str]) -> String {
    format!("# T\n```{}\n```\n", blocks.join("\n```\n```").replace("; ", "\n"))
}

/// Builds a lesson from `blocks`, and returns it with the line numbers of its warnings.
fn opened(blocks: &[&str]) -> (Lesson, Vec<u32>) {
    let checked = check(catalogue(), &markdown(blocks), &mut |_| ());
    let lesson = checked.lesson.unwrap_or_else(|| panic!("{:?}", checked.diagnostics));
    (lesson, checked.diagnostics.iter().map(|own| own.line).collect())
}

#[test]
fn a_goal_that_cannot_be_used_gives_no_pass_and_no_fail() {
    for goal in [
        LIST,
        "catching up of n1 increases",
        NEVER,
        "n3 is crashed without entry 1 chosen at n1",
        "n2 is crashed or (n3 is crashed and not entry 1 chosen at n1)",
    ] {
        let blocks = [RAFT, &format!("task; question: Q; goal: {goal}"), CRASH];
        let (lesson, warnings) = opened(&blocks);
        assert_eq!(warnings, [8], "{goal}");
        let task = lesson.tasks().next().unwrap();
        let link = |lines| attempt(task, lines).recipe().to_link();
        let list = Input::of_file("a.csv", &*format!("{}\n{}", link("crash n3"), link("crash n4")));
        let assignment = Assignment::new(&lesson, &markdown(&blocks));
        assert_eq!(assignment.warnings.len(), 1);
        let results = Plan::new(catalogue(), assignment, &list).unwrap().grade();
        assert_eq!(
            Vec::from_iter(results.marks.iter().map(|own| &own.points[..])),
            [[None, Some(1.into())], [None, Some(0.into())]]
        );
        for answer in results.answers.iter().filter(|own| own.verdict == Verdict::NotGraded) {
            assert_eq!(answer.problems, [task.ungraded.clone().unwrap().text]);
        }
        let (sound, _) = opened(&[RAFT, CRASH, CRASH]);
        assert_eq!(Progress::new(&lesson).pages[1], Progress::new(&sound).pages[1]);
    }
}

#[test]
fn a_task_is_graded_despite_a_needless_alternative_or_an_inexact_solution() {
    for (run, task, line) in [
        (RAFT.into(), format!("{CRASH} or {NEVER}"), 8),
        (format!("{RAFT} or {NEVER}"), CRASH.into(), 4),
        (format!("{RAFT}; expect: {LIST}"), CRASH.into(), 5),
        (RAFT.into(), format!("{CRASH}; solution:; until catching up of n1 increases"), 10),
    ] {
        let (lesson, warnings) = opened(&[&run, &task]);
        assert_eq!(warnings, [line]);
        let task = lesson.tasks().next().unwrap();
        let passes =
            |lines| Grader::new(catalogue(), task).unwrap().grade(&attempt(task, lines).recipe()).passes();
        assert_eq!(["crash n3", "crash n4"].map(passes), [true, false]);
    }
}

#[test]
fn an_inexact_wait_stops_only_its_own_run() {
    let stop = format!("stop; until not {LIST}");
    let (lesson, warnings) = opened(&[RAFT, CRASH, &stop, "stop; run 1 s", CRASH, RAFT, CRASH]);
    assert_eq!(warnings, [11, 18]);
    let graded = Vec::from_iter(lesson.tasks().map(|own| (&own.id[..], own.ungraded.is_none())));
    assert_eq!(graded, [("1", true), ("2", false), ("3", true)]);
    assert!(lesson.pages[1].prose[0].plain_text().contains("line 11, column 36: the run stops here"));
}

#[test]
fn a_prediction_is_asked_only_if_its_answer_is_known() {
    for (first, second, correct) in
        [(NEVER, "otherwise", Some(1)), (LIST, "n1 is up", Some(1)), (LIST, "otherwise", None)]
    {
        let block = format!("predict; question: Q; option: A => {first}; option: B => {second}; run 10 ms");
        let (lesson, warnings) = opened(&[RAFT, &block]);
        assert_eq!((lesson.predictions().next().map(|own| own.correct), warnings), (correct, vec![8]));
    }
}

#[test]
fn other_mistakes_in_a_goal_are_errors() {
    for goal in ["n9 is leader", "term of n1 is three", "a deleted key comes back"] {
        let text = markdown(&[RAFT, &format!("task; question: Q; goal: {goal}")]);
        assert_eq!(check(catalogue(), &text, &mut |_| ()).first_error().map(|own| own.line), Some(8));
    }
}

#[test]
fn a_goal_on_a_field_that_becomes_a_list_is_not_graded() {
    let source = "export default { nodes: 1, state: { x: null }, start(node) { node.setTimer('tick', 5) },
        timers: { tick(node) { node.state.x = [7] } } }";
    let slug = playground_quickjs::catalogue(&[]).load(source).unwrap().entry.meta.slug;
    let task = "task; question: Q; goal: n1 is paused and x of n1 > 1; solution:; run 10 ms; pause n1";
    let (lesson, warnings) = opened(&[&format!("run; protocol {slug}"), task]);
    assert_eq!(warnings, [7]);
    assert!(lesson.tasks().next().unwrap().ungraded.is_some());
}
