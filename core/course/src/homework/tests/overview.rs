//! The class, links to other lessons, and answers to homework links.

use super::*;
use crate::assignment::{Selection, derive, id_of};
use crate::homework::TaskStatus;
use crate::lesson::{StudentId, check_for};

const LESSON: &str = "# T\n~~~run\nhomework-vary: seed from 1 to 100000\nprotocol raft\nseed {seed}\n~~~\n\
                      ~~~task\nid: a\nquestion: Q\ngoal: n1 is crashed\n~~~\n\
                      ~~~task\nid: b\npoints: 2\nquestion: Q\ngoal: n2 is crashed\n~~~\n";

fn crash(node: &str, seed: u64) -> String {
    link_of(&format!("protocol raft\nseed {seed}\ncrash {node}"))
}

fn homework() -> String {
    derive(LESSON, &Selection::parse("b").unwrap()).unwrap()
}

/// Returns the link with which a student hands in a right answer to [`homework`].
fn hand_in(id: &str) -> String {
    let student = StudentId::parse(id).unwrap();
    let lesson = check_for(catalogue(), &homework(), Some(&student), &mut |_| ()).lesson.unwrap();
    let run = crash("n2", lesson.tasks().next().unwrap().start.seed);
    format!("https://a.example/?homework=b&lesson=t.md&student={id}#answers/1/b/{run}")
}

/// Returns each student's statuses and remarks.
fn class(results: &Results) -> Vec<String> {
    let rows = results.marks.iter().map(|mark| {
        let statuses = mark.tasks.iter().map(|result| result.status.name().to_owned());
        statuses.chain(mark.remarks.clone()).collect::<Vec<_>>().join(" | ")
    });
    rows.collect()
}

#[test]
fn each_student_has_a_status_in_every_task() {
    let [first, second, wrong] = ["n1", "n2", "n3"].map(|node| crash(node, 1));
    let list = format!("Name,Link\nA,#answers/2/a/{first}/b/{second}\nB,?task=b#{wrong}\nC,\nD,#N/A");
    let results = grade_against(LESSON, None, list);
    assert_eq!(
        class(&results),
        [
            "passed | passed",
            "not attempted | failed",
            "not attempted | not attempted | the row has no link to a run",
            "not graded | not graded"
        ]
    );
    assert_eq!(TaskStatus::ALL.map(|status| results.count_students(status, 0)), [1, 0, 0, 2, 1]);
    assert_eq!(results.class_heading(), "1 of 4 students passed every task");
    assert_eq!(
        results.class_csv("#").lines().nth(2).unwrap(),
        format!(
            "B,,,0,3,not attempted,,,failed,the run ends at step 1 without reaching the goal,#{wrong}@1,"
        )
    );
}

#[test]
fn another_lesson_is_named_and_a_renamed_lesson_still_passes() {
    let [right, changed] = [1, 2].map(|seed| crash("n1", seed));
    let foreign = solution(1);
    let links = [
        format!("?lesson=renamed.md&task=a#{right}"),
        format!("?lesson=moved/renamed.md&task=a#{changed}"),
        format!("?lesson=week2.md&task=a#{changed}"),
        format!("?lesson=renamed.md&task=c#{changed}"),
        format!("#{foreign}"),
    ];
    let list = links.map(|link| format!("https://a.example/{link}\n")).concat();
    assert_eq!(
        class(&grade_against(LESSON, Some("a"), list)),
        [
            "passed",
            "failed",
            "not attempted | the link is for another lesson, “week2.md”",
            "not attempted | the link is for the task “c” of “renamed.md”, which was not set",
            "not attempted | the link is not for this lesson: no task uses its system, primary-backup",
        ]
    );
    let alone = only_answer(&format!("?lesson=course%2Fraft.md#{right}"));
    assert_eq!(alone.problems, ["the link is for another lesson, “course/raft.md”"]);
}

#[test]
fn editing_a_link_changes_neither_the_tasks_nor_the_variant_of_homework() {
    let right = hand_in("1001");
    let copied = right.replace("student=1001", "student=1002");
    let plain = format!("?lesson=t.md&task=b#{}", crash("n2", 1));
    let easier = format!("?homework=a&lesson=t.md&student=1004#answers/1/a/{}", crash("n1", 1));
    let list =
        format!("Name,ID number,Link\nA,1001,{right}\nB,1002,{copied}\nC,1003,{plain}\nD,1004,{easier}");
    let results = grade_against(&homework(), None, list);
    let totals: Vec<_> = results.marks.iter().map(|mark| mark.total()).collect();
    assert_eq!(totals, [2, 0, 0, 0].map(|points| Some(points.into())));
    assert_eq!(
        results.warnings[0],
        "Check 1 student who handed in a link for another lesson or other homework: D."
    );
}

#[test]
fn the_plain_lesson_is_refused_for_answers_to_homework() {
    let hosted = hand_in("1001");
    let carried = hosted.replace("homework=b&lesson=t.md", &format!("homework-id={}", id_of(&homework())));
    let with_comma = hosted.replace("homework=b", "homework=a,b");
    for link in [hosted, carried, with_comma] {
        let refusal = plan(LESSON, None, &Input::of_file("a.csv", link)).err();
        assert!(
            matches!(refusal, Some(Refusal::Unusable(why)) if why.starts_with("1 of 1 students answered a homework link"))
        );
    }
}

#[test]
fn bare_links_to_homework_are_credited_to_the_ids_in_them() {
    let results = grade_against(&homework(), None, ["1001", "1002", "1001"].map(hand_in).join("\n"));
    let marks: Vec<_> = results.marks.iter().map(|mark| (mark.student.label(), mark.total())).collect();
    assert_eq!(marks, [("1001", Some(2.into())), ("1002", Some(2.into()))]);
}

#[test]
fn a_link_with_a_classmates_id_gets_a_remark_and_keeps_its_status() {
    let link = format!("https://a.example/?student=1001#{}", solution(1));
    let results = grade(&format!("Name,ID number,Link\nA,1001,{link}\nB,1002,{link}"));
    assert_eq!(
        class(&results),
        ["passed", "passed | the link names the id 1001, which is another student's"]
    );
    assert!(results.class_csv("").contains("which is another student's; task"));
    let without_ids = grade(&format!("Name,Link\nA,{link}\nB,{link}"));
    assert_eq!(
        class(&without_ids),
        ["passed | the link names the id 1001, which another student also uses"; 2]
    );

    // The run is from B's own variant, as if A and B shared a variant.
    let shared = hand_in("1002").replace("student=1002", "student=1001");
    let list = format!("Name,ID number,Link\nA,1001,{}\nB,1002,{shared}", hand_in("1001"));
    assert_eq!(
        class(&grade_against(&homework(), None, list)),
        ["passed", "failed | the link names the id 1001, which is not this student's"]
    );
}

#[test]
fn a_task_lost_to_a_cut_fails_with_a_warning_and_the_total_stays() {
    let link = format!("#answers/2/a/{}/b/{}", crash("n1", 1), crash("n2", 1));
    for end in link.find("/b/").unwrap()..link.len() {
        let results = grade_against(LESSON, None, format!("Name,Link\nA,{}", &link[..end]));
        assert_eq!(class(&results), ["passed | failed"]);
        assert_eq!(results.marks[0].total(), Some(1.into()));
        assert!(results.warnings[0].ends_with("(a form's field may be too short): A."));
    }
}

#[test]
fn a_single_run_for_homework_with_two_tasks_gets_a_remark() {
    let lesson = LESSON.replace("homework-vary: seed from 1 to 100000\n", "").replace("{seed}", "1");
    let homework = derive(&lesson, &Selection::parse("a,b").unwrap()).unwrap();
    let run = crash("n1", 1);
    assert_eq!(
        class(&grade_against(&homework, None, format!("Name,Link\nA,#{run}\nB,#answers/1/a/{run}"))),
        [
            "passed | not attempted | the link holds a single run, and may be from the address bar",
            "passed | not attempted"
        ]
    );
}

#[test]
fn the_public_solution_of_each_variant_is_remarked_on() {
    let public = "# T\n~~~run\nhomework-vary: victim among n1, n2, n3\nprotocol raft\n~~~\n\
                  ~~~task\nquestion: Q\ngoal: {victim} is crashed\nsolution: crash {victim}\n~~~\n";
    let markdown = derive(public, &Selection::default()).unwrap();
    let lesson = check(catalogue(), &markdown, &mut |_| ()).lesson.unwrap();
    let assignment = Assignment { public_lesson: Some(public.into()), ..Assignment::new(&lesson, &markdown) };
    let rows = (1..=6).map(|id| {
        let student = StudentId::parse(&id.to_string()).unwrap();
        let lesson = check_for(catalogue(), &markdown, Some(&student), &mut |_| ()).lesson.unwrap();
        let victim = &lesson.tasks().next().unwrap().goal[..2];
        let wait = if id == 6 { "step\n" } else { "" };
        format!("S{id},{id},{}\n", link_of(&format!("protocol raft\n{wait}crash {victim}")))
    });
    let input = Input::of_file("a.csv", format!("Name,ID number,Link\n{}", String::from_iter(rows)));
    let results = Plan::new(catalogue(), assignment, &input).unwrap().grade();
    assert_eq!(results.totals().passed, 6);
    assert_eq!(
        results.warnings,
        ["Check 5 students who handed in a sample solution that is public: S1, S2, S3, S4, S5."]
    );
    assert!(
        results
            .class_remarks(&results.marks[0], str::to_owned)
            .starts_with("task 1 is the same as the sample solution")
    );
}
