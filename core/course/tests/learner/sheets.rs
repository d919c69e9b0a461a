//! Questions in lessons: their blocks, their variants, their homework and their stored answers.

use super::checked;
use crate::catalogue;
use expect_test::expect;
use playground_course::assignment::{self, Selection};
use playground_course::lesson::{Lesson, Next, Prose, StudentId, check_for};
use playground_course::progress::{Progress, Record};

const SHEETS: [&str; 3] = [
    include_str!("../../../../docs/examples/sheet-time.md"),
    include_str!("../../../../docs/examples/sheet-consistency.md"),
    include_str!("../../../../docs/examples/sheet-consensus.md"),
];
const MIXED: &str = "# Week 3\n## Before\n```exercise-raft\nS1: 1 # S1 wins\nS2: 1 2\nask: election\n```\n\
    ```run\nprotocol raft\nuntil there is a leader\n```\n\
    ```task\nquestion: Remove the leader.\ngoal: there is no leader\nsolution:\n  crash leader\n```\n\
    Crashing it was enough.\n## After\nThink.\n```exercise-quorums\nid: sizes\nrandom: easy\npoints: 2\n```\nThe end.";

fn variant(markdown: &str, id: &str) -> Lesson {
    let checked = check_for(catalogue(), markdown, Some(&StudentId::parse(id).unwrap()), &mut |_| ());
    checked.lesson.unwrap_or_else(|| panic!("{:?}", checked.diagnostics))
}

fn fingerprints(lesson: &Lesson) -> Vec<String> {
    lesson.questions().map(|own| format!("{} {}", own.id, own.fingerprint())).collect()
}

#[test]
fn the_shipped_sheets_have_no_run_and_no_warning() {
    for markdown in SHEETS {
        let checked = checked(markdown);
        assert_eq!((checked.diagnostics, checked.lesson.map(|own| own.is_sheet())), (vec![], Some(true)));
    }
}

#[test]
fn a_variant_depends_only_on_the_id_the_title_and_the_question() {
    let sheet = |title: &str, before: &str| {
        format!("# {title}\n{before}\n```exercise-raft\nid: logs\nrandom: medium\n```")
    };
    let text = |markdown: &str, id| variant(markdown, id).questions().last().unwrap().text.clone();
    let own = text(&sheet("Exam", ""), "1001");
    // Printed sheets and handed-in links depend on this.
    expect![[r#"
        S1: 1 1 3
        S2: 1 1 2 4 4
        S3: 1 1 2
        S4: 1 1 2
        S5: 1 1 2 4 4
        ask: election, majority, safe
    "#]]
    .assert_eq(&own);
    assert_eq!(text(&sheet("EXAM!", "```exercise-paxos\nrandom: easy\n```"), "01001"), own);
    assert_ne!(text(&sheet("Exam", ""), "1002"), own);
    assert_ne!(text(&sheet("Resit", ""), "1001"), own);
}

#[test]
fn homework_and_the_students_copy_have_the_variants_of_the_paper() {
    for markdown in SHEETS.into_iter().chain([MIXED]) {
        let all = fingerprints(&variant(markdown, "ann"));
        let copy = playground_course::lesson::without_solutions(markdown).unwrap();
        assert_eq!(fingerprints(&variant(&copy, "ann")), all);
        for (question, fingerprint) in variant(markdown, "ann").questions().zip(&all) {
            let selection = Selection { tasks: vec![question.id.clone()], ..Selection::default() };
            let homework = variant(&assignment::derive(markdown, &selection).unwrap(), "ann");
            assert_eq!((homework.is_sheet(), fingerprints(&homework)), (true, vec![fingerprint.clone()]));
        }
    }
}

#[test]
fn homework_has_its_questions_after_its_tasks_without_notes_or_explanations() {
    let homework = assignment::derive(MIXED, &Selection::default()).unwrap();
    assert!(!homework.contains("S1 wins") && !homework.contains("enough"), "{homework}");
    let pages = variant(&homework, "ann").pages;
    let part =
        |part: &Prose| part.question().map_or_else(|| part.plain_text(), |own| format!("[{}]", own.id));
    assert!(matches!(pages[0].next, Next::Task(_)));
    let question = "```exercise-raft\nrandom: easy\n```\n```task";
    let lesson = MIXED[MIXED.find("```run").unwrap()..].replace("```task", question);
    let homework =
        assignment::derive(&format!("# T\nThe setting.\n{lesson}"), &Selection::default()).unwrap();
    assert!(homework.contains("The setting."), "{homework}");
    assert_eq!(
        Vec::from_iter(pages[1].prose.iter().map(part)),
        ["Week 3", "Before", "[q1]", "After", "Think.", "[sizes]"]
    );
}

#[test]
fn a_mistake_in_a_question_has_its_place_in_the_file() {
    let blocks = [
        "raft\nS1: 1\nask: election, winners",
        "raft\npoints: many\nS1: 1",
        "raft\npoints: 1\nS1: 1 x!",
        "raft\nrandom: tough",
        "raft\nrandom: easy\nS1: 1",
        "raft\nrandom: easy\nask: possible",
        "diagram\nrandom: easy\nask: vectors a",
        "diagram\nP: a\nask: cuts",
        "paxos\nA1: nothing\nA2: nothing\nA3: nothing\nask: propose A1",
        "quorums\nN = 3\npoints: 1",
        "raft\nrandom: easy\n```\n```exercise-raft\nid: q1\nrandom: easy",
        "raft\nS1: 1",
    ];
    let error =
        |block| format!("{}\n", checked(&format!("# T\n```exercise-{block}\n```")).first_error().unwrap());
    expect![[r#"
        line 4, column 16: “election” has no question about “winners”: wanted a name from the exercise, or a topic (election, majority, safe, possible)
        line 3, column 9: wanted a whole number of points up to 1000, not “many”
        line 4, column 7: wanted only the term of each entry, as in “S1: 1 1 2”, or “#” before a note, not “x!”
        line 3, column 9: wanted easy, medium or hard, not “tough”
        line 4, column 1: a random question has only the lines “random:”, “ask:”, “points:” and “id:”
        line 4, column 6: a random state is always possible, so ask for another topic
        line 4, column 14: wanted a topic (lamport, vectors, order, concurrent, cuts, delivery), not “a”: a random question takes no names
        line 4, column 6: “cuts” needs a line such as “cut: b, d”
        line 6, column 6: “propose” needs more names: both events of a pair, or a whole majority
        line 2, column 1: a question has 1 to 40 answers, and this one has 0: choose them in a line “ask: …”
        line 5, column 1: another task or question has the id “q1”
        line 1, column 1: a lesson needs a “run” block: a line “```run”, a run text, and a line “```”. For a problem sheet, add a line “ask: …” to each exercise
    "#]].assert_eq(&String::from_iter(blocks.map(error)));
}

#[test]
fn two_tabs_keep_each_others_answers_and_another_variant_gets_none() {
    let [own, other] = ["ann", "bob"].map(|id| variant(SHEETS[2], id));
    let (question, before) = (own.questions().next().unwrap(), Progress::new(&own));
    let mut record = Record::default();
    for (part, answer) in [(0, "yes"), (1, "no")] {
        let mut after = before.clone();
        after.set_answer(question, part, answer.into());
        record.update(&before, &after);
    }
    let record: Record = serde_json::from_str(&serde_json::to_string(&record).unwrap()).unwrap();
    let progress = record.progress(catalogue(), &own);
    assert_eq!(progress.reply(question)[..3], ["yes", "no", ""]);
    assert_eq!(
        Progress::of_answers(catalogue(), &own, &progress.answers(&own)).reply(question),
        progress.reply(question)
    );
    assert_eq!(record.progress(catalogue(), &other).answers(&other).0, []);
}

#[test]
fn a_prediction_shows_no_raw_markdown_and_keeps_its_stored_answers() {
    let lesson = "# T\n~~~run\nprotocol raft\n~~~\n~~~predict\nquestion: Are $\\lfloor n/2 \\rfloor$ votes **enough**?\n\
        option: `no` => otherwise\noption: $5 or 2 * 3 * 4 => there is a leader\nrun 2 steps\n~~~";
    let prediction = checked(lesson).lesson.unwrap().predictions().next().unwrap().clone();
    assert_eq!(
        (&*prediction.question, &prediction.options),
        ("Are ⌊n/2⌋ votes enough?", &vec!["no".into(), "$5 or 2 * 3 * 4".into()])
    );
    assert_eq!(
        prediction.original_wording,
        [r"Are $\lfloor n/2 \rfloor$ votes **enough**?", "`no`", "$5 or 2 * 3 * 4"]
    );
}
