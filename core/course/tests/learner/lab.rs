//! The blocks of a lab, and its handout.

use crate::checked;
use expect_test::expect;
use playground_course::lesson::{Checked, Lab, without_solutions};

const TITLE: &str = "# Lab\n";
const RUN: &str = "```run\nprotocol raft\n```\n";
const STARTER: &str = "```js starter\nexport default {};\n```\n";
const STAGE: &str = "```stage\ntitle: One\n```\n";
const SECRET: &str = "export default { on: { secret() {} } };";

fn lab(markdown: &str) -> Lab {
    let Checked { lesson, diagnostics } = checked(markdown);
    assert_eq!(diagnostics, [], "{markdown}");
    lesson.unwrap().lab.unwrap()
}

fn secret_as(info: &str) -> String {
    format!("```{info}\n{SECRET}\n```\n")
}

/// Returns a line with the reason why a lesson has no handout. Checking the lesson must give it too.
fn refusal(blocks: &[&str]) -> String {
    let markdown = TITLE.to_owned() + &blocks.concat();
    let error = without_solutions(&markdown).expect_err(&markdown);
    assert!(checked(&markdown).diagnostics.iter().any(|own| own.text == error.text), "{error}");
    format!("{error}\n")
}

#[test]
fn a_stage_has_its_settings_and_the_specs_above_it() {
    let second = "```js spec\nexport default {};\n```\n```stage\nTitle: Two\npoints: 4\nfaults: Loss and crash # both\n\
        latency: 2 s\nruns: 7\nexplore: timers 2, states 9\ncrash n1\nhint: A\n  B\n```\n";
    let Lab { stages, .. } = lab(&[TITLE, STARTER, STAGE, second].concat());
    assert_eq!(
        Vec::from_iter(stages.iter().map(|own| (own.line, own.points, own.runs))),
        [(5, 1, 100), (11, 4, 7)]
    );
    assert_eq!(stages[1].bounds.as_ref().map(|own| (own.timers, own.states_max)), Some((Some(2), 9)));
    assert_eq!((stages[1].script.trim(), &*stages[1].hints[0]), ("crash n1", "A B"));
    expect![[r#"
        [
            "\n//# spec\nexport default {\"faults\":[]}; // stage 1",
            "\n//# spec\nexport default {};\n//# spec\nexport default {\"faults\":[\"loss\",\"crash\"],\"replyMs\":2000}; // stage 2",
        ]
    "#]].assert_debug_eq(&[&stages[0].specs, &stages[1].specs]);
}

#[test]
fn a_mistake_in_a_stage_has_its_place() {
    let lines = [
        "title: Again",
        "pionts: 1",
        "points: 1.5",
        "runs: 0",
        "nodes: 33",
        "workload: brodcast",
        "faults: fire",
        "latency: soon",
        "messages: 5",
        "rate: 5\nfaults: loss",
        "explore: timers",
        "explore: states 0",
        "rename: n1",
    ];
    let refusals = lines.map(|line| refusal(&[STARTER, &format!("```stage\ntitle: One\n{line}\n```\n")]));
    expect![[r#"
        line 7, column 8: “title:” stands twice in this block
        line 7, column 1: this block has no key “pionts”: wanted one of title, points, workload, nodes, faults, runs, unscripted, rename, burst, lag, outage, settle, tolerates, latency, rate, messages, explore, otherwise, hint (did you mean “points”?)
        line 7, column 9: wanted a whole number of points up to 1000, not “1.5”
        line 7, column 7: wanted a whole number from 1 to 10000, not “0”
        line 7, column 8: wanted a whole number from 1 to 32, not “33”
        line 7, column 11: wanted one of echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, register, txn-list-append, txn-rw-register, not “brodcast” (did you mean “broadcast”?)
        line 7, column 9: there is no fault “fire”: wanted one of partition, delay, loss, duplication, crash, pause, clock
        line 7, column 10: wanted a time such as 500 ms or 2 s, up to 10 min, not “soon”
        line 7, column 11: messages are counted under a steady load: add a line such as “rate: 25”
        line 8, column 9: a stage with “rate:” has no random faults: give them a stage of their own
        line 7, column 10: wanted a list such as “timers 2, crashes 1”, also with drops, duplicates, requests, and up to 5000000 states, not “timers”
        line 7, column 10: wanted a list such as “timers 2, crashes 1”, also with drops, duplicates, requests, and up to 5000000 states, not “states 0”
        line 7, column 9: wanted at least two nodes that can change places, not “n1”
    "#]].assert_eq(&refusals.concat());
}

#[test]
fn missing_and_misplaced_blocks_are_named() {
    let solution = secret_as("js solution");
    let lessons: [&[&str]; _] = [
        &[STARTER],
        &[STAGE],
        &[RUN, STARTER, &solution],
        &[RUN, STAGE],
        &[STARTER, "```stgae\ntitle: One\n```\n"],
        &[STAGE, STARTER],
        &[STARTER, STAGE, STAGE],
        &[STARTER, STAGE, RUN],
        &[STARTER, "```stage\n```\n"],
        &[STARTER, STAGE, "```js spec\nexport default {};\n```\n"],
    ];
    expect![[r#"
        line 2, column 1: a lab needs a “stage” block after its starter, with a line “title: …”
        line 2, column 1: a lab needs a “js starter” block before its stages, with the program from which students start
        line 5, column 1: a lab needs a “stage” block after its starter, with a line “title: …”
        line 5, column 1: a lab needs a “js starter” block before its stages, with the program from which students start
        line 5, column 1: a “stgae” block is shown as code, also to students (did you mean “stage”?)
        line 2, column 1: the “js starter” block must come before this one
        line 8, column 1: another stage has this title
        line 8, column 1: a lab ends its lesson: put this block before the lab's blocks
        line 5, column 1: this block needs a line “title: …”
        line 8, column 1: a spec applies to the stages after it, and this one has none
    "#]].assert_eq(&lessons.map(refusal).concat());
}

#[test]
fn a_stage_without_its_name_is_an_error() {
    for info in ["", "yaml"] {
        let checked = checked(&[TITLE, STARTER, STAGE, &STAGE.replace("stage", info)].concat());
        assert_eq!(checked.first_error().map(|error| error.line), Some(8), "{info}");
    }
}

#[test]
fn a_solution_under_any_other_name_gets_no_handout() {
    let names = [
        "js solutoin",
        "solution",
        "{.js .solution}",
        "js-solution",
        "js Lösung",
        "js",
        "",
        "js starter",
        "js spec",
    ];
    expect![[r#"
        line 5, column 1: a “js solutoin” block is shown as code, also to students (did you mean “js solution”?)
        line 5, column 1: a “solution” block is shown as code, also to students (did you mean “js solution”?)
        line 5, column 1: a “{.js .solution}” block is shown as code, also to students (did you mean “js solution”?)
        line 5, column 1: a “js-solution” block is shown as code, also to students (did you mean “js solution”?)
        line 6, column 1: this program may be the solution, and students would see it: put it into a block “js solution”, or “js example” to show it
        line 6, column 1: this program may be the solution, and students would see it: put it into a block “js solution”, or “js example” to show it
        line 6, column 1: this program may be the solution, and students would see it: put it into a block “js solution”, or “js example” to show it
        line 5, column 1: a lesson has one starter and one solution at most
        line 5, column 1: a spec has no handlers, and students can read it: if this is the solution, call it “js solution”
    "#]].assert_eq(&names.map(|info| refusal(&[STARTER, &secret_as(info), STAGE])).concat());
}

#[test]
fn a_solution_outside_its_fences_gets_no_handout() {
    let solution = secret_as("js solution");
    let lessons: [&[&str]; _] = [
        &[STARTER, STAGE, SECRET],
        &[STARTER, STAGE, "\n    ", SECRET],
        &[STARTER, "```stage\ntitle: One\n", SECRET, "\n```\n"],
        &["```js starter\nexport default {};\n", &solution, STAGE],
        &["````js starter\n", &solution, "````\n", STAGE],
        &["```js starter\nexport default {};\n", SECRET, "\n```\n", STAGE],
        &[&secret_as("js starter"), STAGE, &solution],
        &[
            STARTER,
            STAGE,
            "```js solution\n",
            SECRET,
            "\n/*\n```\nusage\n```\n*/\nfunction secret() {}\n```\n",
        ],
    ];
    expect![[r#"
        line 8, column 1: this program may be the solution, and students would see it: put it into a block “js solution”, or “js example” to show it
        line 9, column 5: this program may be the solution, and students would see it: put it into a block “js solution”, or “js example” to show it
        line 7, column 1: this program may be the solution, and students would see it: put it into a block “js solution”, or “js example” to show it
        line 2, column 1: this block is not closed: end it with a line of three backticks
        line 2, column 1: this block is not closed: end it with a line of three backticks
        line 2, column 1: this block holds two programs, and students would see both: give each a block of its own
        line 2, column 1: this starter is the same as the solution
        line 8, column 1: this solution ends inside a comment, and students would see the rest: use fences of four backticks
    "#]].assert_eq(&lessons.map(refusal).concat());
}

#[test]
fn a_handout_keeps_javascript_as_it_is_and_lacks_the_solution() {
    let code = "/** $a$ *b* <!-- c --> %% d %% {/* e\n```js\n# f\n```\n*/\n\nconst $ = `${1 * 2}$`;  \n\t// solution: \\* [](g)\nexport default {};\n";
    let example = "```js example\nexport default {};\n```\n";
    let blocks = format!(
        "````js starter\n{code}````\n~~~JavaScript spec\n{code}~~~\n{}{example}",
        secret_as("JS Solution")
    );
    for indent in ["", "  ", "> "] {
        let blocks = String::from_iter(blocks.lines().map(|line| format!("{indent}{line}\n")));
        let markdown = format!("{TITLE}It costs $5, with `export default`.\n\n{blocks}\n{STAGE}");
        assert_eq!(lab(&markdown).solution.unwrap().trim_end(), SECRET);
        let handout = without_solutions(&markdown).unwrap();
        let copy = lab(&handout);
        assert_eq!(
            (&*copy.starter, &*copy.spec_blocks[0].1, handout.contains("secret")),
            (code, code, false)
        );
    }
}

#[test]
fn a_lesson_without_a_lab_shows_such_code_as_before() {
    for code in
        ["```js starter\nlet a;\n```\n", "```stage\nprepare\n```\n", "```spec\nInit\n```\n", &secret_as("js")]
    {
        let markdown = [TITLE, RUN, code].concat();
        let Checked { lesson, diagnostics } = checked(&markdown);
        assert_eq!((lesson.unwrap().lab, diagnostics), (None, vec![]));
        assert!(without_solutions(&markdown).is_ok());
    }
    assert!(checked(&[TITLE, RUN, STARTER].concat()).lesson.is_some());
}
