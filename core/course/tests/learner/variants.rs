//! A variant of a lesson for each student.

use crate::catalogue;
use expect_test::expect;
use playground_course::lesson::{Grader, StudentId, Task, VariantCheck, check, check_for, without_solutions};

const EXAMPLE: &str = include_str!("../../../../docs/examples/variants.md");

fn tasks(markdown: &str, id: &str) -> Vec<Task> {
    let checked = check_for(catalogue(), markdown, Some(&StudentId::parse(id).unwrap()), &mut |_| ());
    checked.lesson.unwrap().tasks().cloned().collect()
}

fn lesson(run: &str, task: &str) -> String {
    format!("# T\n```run\nprotocol raft\n{run}\n```\n```task\nquestion: Q\n{task}\n```")
}

fn findings(markdown: &str) -> String {
    let mut check = VariantCheck::new(catalogue(), markdown);
    VariantCheck::sample_students()[..20].iter().for_each(|student| check.add(student));
    let tasks = check.tasks().into_iter().map(|task| format!("{task:?}\n"));
    tasks.chain(check.diagnostics().iter().map(|own| format!("{:?} at {own}\n", own.severity))).collect()
}

#[test]
fn an_id_is_the_same_however_it_is_typed() {
    for text in ["4711", " 0047 11\n", "４７１１", "\u{200e}٤٧١١"] {
        assert_eq!(StudentId::parse(text).unwrap().as_str(), "4711");
    }
    assert_eq!(StudentId::parse("S01@Example.org").unwrap().as_str(), "s01@example.org");
    assert_eq!(StudentId::parse("000").unwrap().as_str(), "0");
    assert!(["", " - ", &"a".repeat(101)].iter().all(|text| StudentId::parse(text).is_err()));
}

/// Links that were handed in depend on these values.
#[test]
fn an_id_keeps_its_values() {
    let markdown =
        lesson("vary: s from 1 to 1000000000\nvary: x among n1, n2, n3\nseed {s}", "goal: {x} is crashed");
    let values = ["4711", "4712", "s01@example.org"]
        .map(|id| tasks(&markdown, id).remove(0))
        .map(|task| (task.start.seed, task.goal));
    expect![[
        r#"[(168755912, "n2 is crashed"), (583988741, "n2 is crashed"), (864165467, "n3 is crashed")]"#
    ]]
    .assert_eq(&format!("{values:?}"));
}

#[test]
fn a_solution_passes_only_for_its_student_also_in_the_handout() {
    let handout = without_solutions(EXAMPLE).unwrap();
    for (index, task) in tasks(EXAMPLE, "4711").iter().enumerate() {
        let run = &task.solution.as_ref().unwrap().run;
        let passes = |id| Grader::new(catalogue(), &tasks(&handout, id)[index]).unwrap().grade(run).passes();
        assert_eq!(["4711", "4712"].map(passes), [true, false]);
    }
}

#[test]
fn the_check_finds_variants_that_are_unsolved_or_shared() {
    let unsolved = lesson("vary: x among n1, n2", "goal: {x} is crashed\nsolution: crash n1");
    let lessons = [
        EXAMPLE,
        &unsolved,
        &lesson("vary: unused from 1 to 999", "goal: n1 is crashed\nhint: {unused}\nsolution: crash n1"),
        &lesson("vary: s from 1 to 999999\nseed {s}", "goal: n1 is crashed"),
    ];
    expect![[r#"
        TaskVariants { task: "lose-write", solved: 20, shared: 0 }
        TaskVariants { task: "two-leaders", solved: 20, shared: 0 }

        TaskVariants { task: "1", solved: 11, shared: 10 }
        Error at line 9, column 11: for 9 of 20 ids, such as “2”: the sample solution does not reach the goal, even 2000 steps after its last line
        Warning at line 6, column 1: for 10 of 20 ids, another student's link passes: vary the seed, over a wide range

        TaskVariants { task: "1", solved: 20, shared: 19 }
        Warning at line 6, column 1: for 19 of 20 ids, another student's link passes: vary the seed, over a wide range

        TaskVariants { task: "1", solved: 0, shared: 0 }
        Warning at line 7, column 1: no sample solution shows that all these variants can be solved
    "#]].assert_eq(&lessons.map(findings).join("\n"));
    // Such a student can still solve the task, and is graded.
    assert!((1..20).any(|id| tasks(&unsolved, &id.to_string())[0].solution.is_none()));
}

#[test]
fn a_mistake_in_a_variable_is_reported_at_its_line() {
    let runs = [
        "vary: seed",
        "vary: s from 9 to 1",
        "vary: x among n1",
        "vary: x among {x}, n1",
        "vary: s from 1 to 2\nvary: s from 1 to 3",
        "vary: s from 1 to 2\nseed {t}",
        "vary: s from 1 to 2",
    ];
    let messages = runs.map(|run| {
        let markdown = lesson(run, "goal: n1 is crashed") + "\nYour seed is {s}.";
        format!("{}\n", check(catalogue(), &markdown, &mut |_| ()).diagnostics[0])
    });
    expect![[r#"
        line 4, column 7: wanted “NAME from 1 to 100” or “NAME among n1, n2, n3”
        line 4, column 7: wanted two whole numbers up to 4294967295, the smaller one first
        line 4, column 7: wanted two or more values between commas, each of 1 to 60 characters and without braces
        line 4, column 7: wanted two or more values between commas, each of 1 to 60 characters and without braces
        line 5, column 7: “s” varies twice in this block
        line 5, column 6: wanted a seed, a whole number from 0 to 18446744073709551615, not “{”
        line 10, column 1: the prose of this page shows “{s}” as it is: values are filled in only in blocks, such as in “question:”
    "#]].assert_eq(&messages.concat());
}
