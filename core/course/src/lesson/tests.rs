//! Tests of the lesson format and the grader.

use super::*;
use crate::catalogue;
use expect_test::expect;
use playground_core::registry;
use playground_core::script::play_on;

const START: &str = "protocol primary-backup\nwith mode async, ship-ms 300\nseed 5\nrun 100 ms\n";
const SOLUTION: &str = "c1 puts x 7\nuntil c1 is answered\ncrash n1\n";

fn checked(markdown: &str) -> Checked {
    check(catalogue(), markdown, &mut |_| ())
}

fn lesson(markdown: &str) -> Lesson {
    let Checked { lesson, diagnostics } = checked(markdown);
    lesson.unwrap_or_else(|| panic!("{diagnostics:?}"))
}

/// Returns a lesson about Raft with a leader, whose further text begins at line 7.
fn raft(rest: &str) -> String {
    format!("# Title\n```run\nprotocol raft\nuntil there is a leader\ncall the leader old\n```\n{rest}")
}

fn messages(markdown: &str) -> String {
    checked(markdown).diagnostics.iter().map(|own| format!("{:?} at {own}\n", own.severity)).collect()
}

fn lost_write() -> String {
    format!(
        "# Title\n```run\n{START}```\n```task\nquestion: Lose\n  a write.\ngoal: an acknowledged write is lost\nfaults: 1\n\
         allow: put, crash, cut\nsolution:\n{SOLUTION}```\n"
    )
}

fn grader(markdown: &str) -> Grader {
    Grader::new(catalogue(), lesson(markdown).tasks().next().unwrap()).unwrap()
}

fn run(text: &str) -> Recipe {
    crate::catalogue().parse_script(text).unwrap().play().unwrap().session.recipe()
}

fn problems(grade: &Grade) -> Vec<String> {
    grade.problems.iter().map(Problem::to_string).collect()
}

#[test]
fn each_block_ends_a_page_and_later_commands_stay_hidden() {
    let lesson = lesson(&raft("One.\n```stop\ncrash old\n```\nTwo.\n```run\nscenario: pbft\n```\nThree."));
    let pages = lesson.pages.iter().map(|page| {
        let text: String = page.prose.iter().map(Prose::plain_text).collect();
        (page.line, text, page.run.protocol.as_str(), page.next.clone())
    });
    assert_eq!(
        pages.collect::<Vec<_>>(),
        [
            (1, "One.".into(), "raft", Next::Play),
            (11, "Two.".into(), "raft", Next::NewRun),
            (12, "Three.".into(), "pbft", Next::End)
        ]
    );
    assert_eq!([0, 1].map(|page| lesson.pages[page].run.commands.len()), [0, 1]);
    assert_eq!(lesson.pages[1].run.length, lesson.pages[0].run.length + 1);
}

#[test]
fn the_run_decides_which_option_is_correct() {
    let correct = |faults: &str| {
        let block = format!(
            "```predict\nquestion: Who leads?\noption: Another => there is a leader\noption: Nobody => otherwise\n{faults}\nrun 2 s\n```"
        );
        lesson(&raft(&block)).predictions().next().unwrap().correct
    };
    assert_eq!(correct("crash old"), 0);
    assert_eq!(correct("crash two followers\ncrash old"), 1);
}

#[test]
fn a_scenario_can_be_narrated_by_waiting() {
    let lesson = lesson(
        "# T\n```run\nscenario: primary-backup/ok-and-lost\n```\n```stop\nuntil a write is lost\nexpect: n1 is crashed\n```",
    );
    let scenario =
        registry::find("primary-backup").unwrap().scenario("ok-and-lost").unwrap().session.recipe();
    let shown = &lesson.pages[1].run.commands;
    assert!(shown.len() > lesson.pages[0].run.commands.len() && scenario.commands.starts_with(shown));
}

#[test]
fn a_link_opens_at_the_step_of_its_fragment_whatever_its_query_says() {
    let link = run("protocol raft\nrun 30 steps").to_link();
    let length = |address: String| lesson(&format!("# T\n```run\nlink: {address}\n```")).pages[0].run.length;
    assert_eq!(length(format!("https://example.org/?step=5#{link}")), 30);
    assert_eq!(length(format!("https://example.org/?step=5#{link}@9")), 9);
}

#[test]
fn mistakes_have_the_line_and_column_of_the_file() {
    let cases = [
        "Only prose.".into(),
        "```run\nprotocol raft\n```".into(),
        "# T\n```stop\nstep\n```".into(),
        "# T\n```run\nscenario: raft/figure8\n```".into(),
        "# T\n```run\nprotocol raft\nrun 100 min\n```".into(),
        raft("```stop\n  crash n9\n```"),
        raft("```stop\nuntil there is a leader\n```"),
        raft("```stop\nstep\nexpect: old is crashed\n```"),
        raft("```stop\nstep\n\nProse.\n```stop\nstep\n```"),
        raft("- Item\n  ```stop\n  step\n  ```"),
        raft("```predcit\n```\n```rust\n```"),
        raft("```predict\nquestoin: Why?\n```"),
        raft("```predict\nquestion: Q\noption: A => old is leader\noption: B\nstep\n```"),
        raft("```predict\nquestion: Q\noption: A => old is leader\noption: Bé => n9 is up\nstep\n```"),
        raft("```predict\nquestion: Q\noption: A => old is leader\noption: B => old is up\nstep\n```"),
        raft("```predict\nquestion: Q\noption: A => old is paused\noption: B => old is crashed\nstep\n```"),
        raft("```task\nquestion: Q\ngoal: there is a leader\n```"),
        raft("```task\nquestion: Q\ngoal: entry 1 committed everywhere\n```"),
        raft(
            "```task\nquestion: Q\ngoal: old is crashed\nfaults: two\n```\n```task\nquestion: Q\ngoal: old is crashed\ncrash old\n```",
        ),
        raft("```task\nquestion: Q\ngoal: old is crashed\nsolution: pause old\n```"),
        raft("```task\nquestion: Q\ngoal: old is crashed\nallow: cut\nsolution:\ncrash old\n```"),
        raft("```task\nquestion: Q\ngoal: old is crashed\nallow: cut, crahs\n```"),
    ];
    expect![[r#"
        Error at line 1, column 1: a lesson needs a “run” block: a line “```run”, a run text, and a line “```”. For a problem sheet, add a line “ask: …” to each exercise
        Error at line 1, column 1: a lesson begins with its title: “# Title”
        Error at line 2, column 1: a “run” block must come before this one
        Error at line 3, column 11: there is no scenario “figure8” (did you mean “figure-8”?)
        Error at line 4, column 1: the run takes more than 100000 steps
        Error at line 8, column 9: wanted somebody: n1 to n5, c1, or a role such as leader, not “n9”
        Error at line 7, column 1: this block takes no step: what it waits for is true already
        Error at line 9, column 9: “old is crashed” is not true at step 8, where this block ends
        Error at line 7, column 1: this block is not closed: end it with a line of three backticks
        Error at line 8, column 3: a “stop” block cannot stand inside a list: remove its indentation
        Warning at line 7, column 1: a “predcit” block is shown as code and not played (did you mean “predict”?)
        Error at line 8, column 1: this block has no key “questoin”: wanted one of question, option, expect, was, added, answers (did you mean “question”?)
        Error at line 10, column 9: wanted “TEXT => CONDITION”, or “TEXT => otherwise”
        Error at line 10, column 15: wanted somebody: n1 to n5, c1, or a role such as leader, not “n9”
        Error at line 10, column 14: both this option and “A” are true at step 8: only one may be
        Error at line 7, column 1: no option is true at step 8, where this block ends
        Error at line 9, column 7: the goal is true already when the task begins
        Error at line 9, column 7: the run reaches the goal at step 30 without any action
        Error at line 10, column 9: wanted a whole number of faults, not “two”
        Error at line 15, column 1: wanted “key: value”, or “solution:” before the lines of the sample solution
        Error at line 10, column 11: the sample solution does not reach the goal, even 2000 steps after its last line
        Error at line 11, column 10: the sample solution does not pass: it is not allowed to crash a node in this task (step 8)
        Error at line 10, column 13: there is no action “crahs”: wanted one of crash, restart, pause, cut, heal, links, drop, copy, delay, deliver, fire, clock, disk, byzantine, choose, operations, put, get, add, cas, turn, transfer, change, reconfigure, snapshot (did you mean “crash”?)
    "#]].assert_eq(&cases.map(|case: String| messages(&case)).concat());
}

#[test]
fn input_past_a_limit_is_refused() {
    let cases = [
        "x".repeat(LESSON_BYTES_MAX + 1),
        raft(&"```stop\nstep\n```\n".repeat(BLOCKS_MAX)),
        "::: slide\nText.\n:::\n".repeat(SLIDES_MAX + 1),
        raft(&">".repeat(100_000)),
        raft(&format!("```task\nquestion: {}\n```", "?".repeat(1_001))),
    ];
    expect![[r#"
        Error at line 1, column 1: the lesson has 262145 bytes: at most 262144 are read
        Error at line 304, column 1: a lesson has at most 100 blocks
        Error at line 901, column 1: a lesson has at most 300 slides
        Error at line 7, column 17: lists, quotes and emphasis may be nested at most 16 deep
        Error at line 8, column 11: “question:” has 1001 characters: at most 1000 are read
    "#]]
    .assert_eq(&cases.map(|case| messages(&case)).concat());
}

#[test]
fn a_file_as_editors_save_it_gives_the_same_lesson() {
    let clean = lost_write();
    for saved in [
        format!("\u{feff}{}", clean.replace('\n', "\r\n")),
        clean.replace('\n', "\r"),
        clean.replace('\n', " \n"),
        clean.replace("```", "~~~").replace("goal:", "Goal :").replace("task", "Task"),
        clean.trim_end().into(),
    ] {
        assert_eq!(lesson(&saved), lesson(&clean), "{saved:?}");
    }
    assert_eq!(lesson(&format!("---\ntitle: Other\n---\n{clean}")).title, "Title");
}

#[test]
fn markup_and_unsafe_addresses_stay_text() {
    let prose = |text: &str| lesson(&raft(text)).pages[0].prose.clone();
    let paragraph = |part| [Prose::Element(Tag::Paragraph, vec![part])];
    assert_eq!(
        prose("a <img src=x onerror=alert(1)>"),
        paragraph(Prose::Text("a <img src=x onerror=alert(1)>".into()))
    );
    assert_eq!(
        prose("<script>alert(1)</script>"),
        paragraph(Prose::Text("<script>alert(1)</script>".into()))
    );
    assert_eq!(prose("<!-- a note\nfor the author -->"), []);
    for address in [
        "javascript:alert(1)",
        "JaVa&#9;script:x",
        "data:text/html,x",
        "//example.org",
        "/\\example.org",
        "http://example.org",
    ] {
        assert_eq!(prose(&format!("[a]({address})")), paragraph(Prose::Text("a".into())), "{address}");
    }
    for address in ["https://example.org/a", "notes/a.html?b=c:d"] {
        let link = Prose::Element(Tag::Link(address.into()), vec![Prose::Text("a".into())]);
        assert_eq!(prose(&format!("[a]({address})")), paragraph(link));
    }
}

#[test]
fn the_handout_has_the_same_task_without_its_solution() {
    let handout = without_solutions(&lost_write()).unwrap();
    assert!(!handout.contains("crash n1") && !handout.contains("solution"), "{handout}");
    let task = lesson(&lost_write()).tasks().next().unwrap().clone();
    assert_eq!(task.question, "Lose a write.");
    assert_eq!(lesson(&handout).tasks().next(), Some(&Task { solution: None, ..task }));
}

fn lost_write_expecting(condition: &str) -> String {
    lost_write().replace("solution:", &format!("expect: {condition}\nsolution:"))
}

#[test]
fn a_task_checks_its_expectations_after_the_last_line_of_its_solution() {
    let early = lost_write_expecting("n2 is primary");
    let text = messages(&early);
    assert!(text.contains("Error at line 14") && text.contains("is not true at step"), "{text}");
    lesson(&early.replace("crash n1\n", "crash n1\nuntil n2 is primary\n"));
}

#[test]
fn an_event_before_a_task_does_not_meet_its_expectation() {
    let task = "```task\nquestion: Q\ngoal: old is crashed\nexpect: election\nsolution:\ncrash old\n";
    assert!(messages(&raft(&format!("{task}```"))).contains("is not true at step"));
    lesson(&raft(&format!("{task}run 2 s\n```")));
}

#[test]
fn an_expectation_in_a_task_needs_a_solution() {
    let text = messages(&raft("```task\nquestion: Q\ngoal: old is crashed\nexpect: old is crashed\n```"));
    assert!(text.contains("Error at line 10") && text.contains("add “solution:”"), "{text}");
}

#[test]
fn an_expectation_changes_neither_the_task_nor_what_students_get() {
    let (plain, expecting) = (lost_write(), lost_write_expecting("n1 is crashed"));
    assert_eq!(lesson(&expecting).tasks().next(), lesson(&plain).tasks().next());
    assert_eq!(without_solutions(&expecting).unwrap(), without_solutions(&plain).unwrap());
}

#[test]
fn the_last_stage_of_a_goal_must_last_beyond_the_end_of_the_answer() {
    let task = "```task\nquestion: Q\ngoal: old is paused then there is no leader\nlasts: 2 s\n```";
    let passes = |lines: &str| {
        let answer = run(&format!(
            "protocol raft\nuntil there is a leader\ncall the leader old\npause old\ncrash old\n{lines}"
        ));
        matches!(grader(&raft(task)).grade(&answer).goal, GoalStatus::Reached(_))
    };
    assert!(!passes("run 3 s"));
    assert!(passes("crash a follower\ncrash a follower"));
}

#[test]
fn an_answer_passes_at_the_first_step_that_reaches_the_goal() {
    let mut grader = grader(&lost_write());
    let step =
        run(&format!("{START}c1 puts x 8\nuntil c1 is answered\ncrash n1\nuntil a write is lost")).length;
    // What comes after the goal does not count.
    let grade =
        grader.grade(&run(&format!("{START}c1 puts x 8\nuntil c1 is answered\ncrash n1\nrun 2 s\npause n2")));
    assert_eq!(
        (grade.goal, grade.faults, grade.passes(), grade.is_sample_solution),
        (GoalStatus::Reached(step), 1, true, false)
    );
    assert!(grader.grade(&run(&format!("{START}{SOLUTION}run 2 s"))).is_sample_solution);
    let too_late = grader.grade(&run(&format!("{START}c1 puts x 8\nrun 1 s\ncrash n1\nrun 2 s")));
    assert_eq!((too_late.goal, too_late.passes()), (GoalStatus::NotReached, false));
}

#[test]
fn an_answer_that_breaks_a_rule_reaches_the_goal_and_fails() {
    let mut grader = grader(&lost_write());
    let mut reasons = vec![];
    for start in [
        format!("{START}cut n1 | n3\n"),
        format!("{START}c1 gets x\nuntil c1 is answered\n"),
        START.replace("seed 5", "seed 6"),
        START.replace("300", "900"),
        START.replace("run 100 ms", "step"),
    ] {
        let grade = grader.grade(&run(&format!("{start}{SOLUTION}run 3 s")));
        assert!(matches!(grade.goal, GoalStatus::Reached(_)) && !grade.passes(), "{start}");
        reasons.push(problems(&grade).join("; "));
    }
    reasons.extend(problems(&grader.grade(&Recipe::new("raft"))));
    reasons.extend(problems(&grader.grade(&Recipe { length: 5_000_000, ..run(START) })));
    expect![[r#"
        2 faults were used, and the task allows 1
        it is not allowed to use the operation “Read” in this task (step 19)
        the settings were changed: the seed is 6, not 5; the start was changed at step 17
        the settings were changed: ship-ms is 900, not 300
        the start was changed at step 2
        the settings were changed: the protocol is raft, not primary-backup
        the goal is not reached within 20000 steps"#]]
    .assert_eq(&reasons.join("\n"));
}

#[test]
fn naming_a_default_value_changes_no_setting() {
    let mut answer = run(&format!("{START}{SOLUTION}run 2 s"));
    let spec = &registry::find("primary-backup").unwrap().meta.params[0];
    assert!(answer.params.iter().all(|(id, _)| id != spec.id));
    answer.params.push((spec.id.into(), spec.default_value()));
    assert!(grader(&lost_write()).grade(&answer).passes());
}

#[test]
fn a_built_in_scenario_passes_and_its_task_gets_no_warning() {
    let markdown = "# T\n```run\nscenario: primary-backup/ok-and-lost\n```\n```task\nquestion: Q\ngoal: a write is lost\n```";
    assert_eq!(messages(markdown), "");
    let scenario =
        registry::find("primary-backup").unwrap().scenario("ok-and-lost").unwrap().session.recipe();
    assert!(grader(markdown).grade(&scenario).passes());
    assert_eq!(grader(markdown).solving_scenario().as_deref(), Some("primary-backup/ok-and-lost"));
}

#[test]
fn grading_step_by_step_and_after_going_back_equals_grading_anew() {
    let task = lesson(&lost_write()).tasks().next().unwrap().clone();
    let mut incremental = Grader::new(catalogue(), &task).unwrap();
    for lines in [format!("{SOLUTION}run 500 ms"), "c1 puts x 7\nrun 500 ms\ncrash n1".into()] {
        let mut session = registry::open(&task.start).unwrap();
        play_on(&mut session, &lines).unwrap();
        let steps = task.start.length..=session.present();
        for step in steps.clone().chain(steps.rev().step_by(7)) {
            session.seek(step);
            let run = session.recipe_here();
            assert_eq!(
                incremental.grade(&run),
                Grader::new(catalogue(), &task).unwrap().grade(&run),
                "step {step}"
            );
        }
    }
}

#[test]
fn adjusting_a_clock_again_is_the_same_fault() {
    let faults = |lines: &str| {
        count_faults(run(&format!("protocol raft\n{lines}")).commands.iter().map(|(_, command)| command))
    };
    assert_eq!(
        faults("clock of n1 runs at 95 %\nstep\nclock of n1 runs at 70 %\nclock of n1 runs at 100 %"),
        1
    );
    assert_eq!(faults("clock of n1 runs at 95 %\nclock of n2 runs at 70 %"), 2);
    assert_eq!(faults("crash n1\nrestart n1\ncrash n1\nc1 puts x 1"), 2);
}

#[test]
fn any_space_may_follow_the_mark_of_a_heading() {
    for mark in ["#\u{a0}", "#\u{a0} ", " ##\u{202f}", "#\u{3000}"] {
        let markdown = format!("{mark}Votes\n```run\nprotocol raft\n```");
        assert_eq!(check(catalogue(), &markdown, &mut |_| ()).lesson.unwrap().title, "Votes");
    }
}

#[test]
fn a_varied_number_with_a_thousands_separator_is_refused() {
    let lesson = |list| format!("# T\n```run\nvary: s among {list}\nprotocol raft\nseed {{s}}\n```");
    assert_eq!(messages(&lesson("100,200")), "");
    assert!(messages(&lesson("1,024, 2,048")).starts_with("Error at line 3, column 7: “1,024” is ambiguous"));
}
