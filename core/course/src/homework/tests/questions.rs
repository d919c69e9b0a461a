//! Marks for questions, and the students of a roster.

use super::{EXAMPLE, grade_against, solution};
use crate::catalogue;
use crate::hand_in::Answers;
use crate::homework::{File, Results, read_students};
use crate::lesson::{StudentId, check_for};
use crate::progress::Progress;
use expect_test::expect;

const QUESTIONS: &str = "## Vectors\n```exercise-diagram\nP: a b\nQ: c\na -> c\nask: vectors\npoints: 2\n```\n\
    ## Logs\n```exercise-raft\nrandom: easy\n```\n";

fn sheet() -> String {
    format!("# Sheet\n{QUESTIONS}")
}

/// Returns the answers of a student who types `vectors` for the first question, and gets `right` answers of the second right.
fn answers(markdown: &str, id: &str, vectors: [&str; 3], right: usize) -> Answers {
    let lesson =
        check_for(catalogue(), markdown, Some(&StudentId::parse(id).unwrap()), &mut |_| ()).lesson.unwrap();
    let (mut progress, questions) = (Progress::new(&lesson), Vec::from_iter(lesson.questions()));
    for (part, vector) in vectors.into_iter().enumerate() {
        progress.set_answer(questions[0], part, vector.into());
    }
    for (index, part) in questions[1].question().parts.into_iter().enumerate().take(right) {
        progress.set_answer(questions[1], index, part.answer);
    }
    progress.answers(&lesson)
}

fn link(id: &str, answers: &Answers) -> String {
    format!("https://a.example/?lesson=s.md&student={id}#{}", answers.to_fragment())
}

const RIGHT: [&str; 3] = ["(1, 0)", "[2 0]", "11"];

fn points(results: &Results) -> String {
    results.marks.iter().map(|mark| format!("{} {:?}\n", mark.student.name, mark.points)).collect()
}

#[test]
fn each_right_answer_earns_an_equal_share_in_the_students_own_variant() {
    let whole = link("1004", &answers(&sheet(), "1004", RIGHT, 5));
    let rows = [
        format!("Ann;1001;{}", link("1001", &answers(&sheet(), "1001", RIGHT, 5))),
        format!("Bob;1002;{}", link("1002", &answers(&sheet(), "1002", ["(1, 0)", "=1+1", ""], 0))),
        format!("Copier;1003;{}", link("1001", &answers(&sheet(), "1001", RIGHT, 5))),
        format!("Cut;1004;{}", &whole[..whole.len() - 5]),
        format!("Edited;1005;{}", link("1005", &answers(&sheet(), "1001", RIGHT, 5))),
        format!(
            "Twice;1006;{} {}",
            link("1006", &answers(&sheet(), "1006", RIGHT, 4)),
            link("1006", &answers(&sheet(), "1006", [""; 3], 2))
        ),
        format!("Run;1007;#{}", solution(1)),
        "Absent;1008;".into(),
    ];
    let results = grade_against(&sheet(), None, format!("Name;ID number;Answer\n{}", rows.join("\n")));
    let missed = format!("{:?}\n{}\n", results.missed_questions(), results.class_heading());
    expect![[r#"
        Ann [Some(2), Some(5)]
        Bob [Some(0.67), Some(0)]
        Copier [Some(2), Some(0)]
        Cut [Some(2), Some(0)]
        Edited [Some(2), None]
        Twice [Some(2), Some(4)]
        Run [Some(0), Some(0)]
        Absent [Some(0), Some(0)]
        [("q2", "Logs", 70), ("q1", "Vectors", 24)]
        6 of 8 handed in graded work, with a mean of 2.95 of 7 points
        Student;ID;Email;Total;Out of;Question q1;Reason q1;Link q1;Question q2;Reason q2;Link q2;Remarks
        Ann;1001;;7;7;passed;;;passed;;;
        Bob;1002;;0,67;7;partly right;"1 of 3 answers are right; Vector of b: answered “=1+1”, should be (2, 0); Vector of c: no answer, should be (1, 1)";;not attempted;;;
        Copier;1003;;2;7;passed;;;failed;the link was made for the id 1001, and this student's id is 1003;;the link names the id 1001, which is not this student's
        Cut;1004;;2;7;passed;;;failed;the link is cut short or damaged: it holds 1 of 2 answers;;
        Edited;1005;;;7;passed;;;not graded;the answers are for another variant or version of the question;;
        Twice;1006;;6;7;passed;;;partly right;"4 of 5 answers are right; S5 can win an election: no answer, should be yes";;
        Run;1007;;0;7;not attempted;;;not attempted;;;the link answers nothing that is being graded
        Absent;1008;;0;7;not attempted;;;not attempted;;;the row has no link to a run
    "#]]
        .assert_eq(&(points(&results) + &missed + &results.class_csv("").replace(['\r', '\u{feff}'], "")));
}

#[test]
fn one_link_hands_in_tasks_and_questions_and_either_can_be_graded_alone() {
    let markdown = format!("{EXAMPLE}\n{QUESTIONS}");
    let mut all = answers(&markdown, "1001", RIGHT, 3);
    all.0.insert(0, ("lose-write".into(), solution(1)));
    // A mail program has broken the link into lines.
    let link = link("1001", &all);
    let (address, fragment) = link.split_once("#answers/3/").unwrap();
    let (start, end) = fragment.split_at(fragment.len() - 12);
    let list = format!("Name,ID number,Answer\nAnn,1001,\"{address}#answers/3/{start}\n{end}\"");
    let marks = [None, Some("lose-write"), Some("q2")]
        .map(|selected| points(&grade_against(&markdown, selected, &list)));
    assert_eq!(marks, ["Ann [Some(1), Some(2), Some(3)]\n", "Ann [Some(1)]\n", "Ann [Some(3)]\n"]);
}

#[test]
fn a_roster_gives_each_student_the_id_of_their_variant() {
    let rosters = [
        "1001\n1002\n",
        "ann\nbob\n",
        "Name,ID number\nAnn Lee,01001\nBob Roy,1002",
        "name;email\nAnn Lee;ann@x.org",
        "Student,ID,SIS User ID,SIS Login ID,Section\nPoints Possible,,,,\n\"Lee, Ann\",77,1001,alee,A",
        "Name,ID number\nAnn Lee,1001\nBob Roy,01001",
        "Name,ID number\nAnn Lee,1001\nBob Roy,",
        "Name,ID number\n",
    ];
    let read = |text: &str| match read_students(&File { name: "r.csv".into(), bytes: text.into() }) {
        Ok(students) => {
            format!("{:?}\n", Vec::from_iter(students.iter().map(|(id, own)| (id.as_str(), &own.name))))
        }
        Err(why) => why + "\n",
    };
    expect![[r#"
        [("1001", ""), ("1002", "")]
        [("ann", "ann"), ("bob", "bob")]
        [("1001", "Ann Lee"), ("1002", "Bob Roy")]
        [("ann@x.org", "Ann Lee")]
        [("1001", "Lee, Ann")]
        “r.csv”, line 3: the id 1001 is also in line 2
        “r.csv”, line 3: wanted the student's id
        “r.csv” has no students: wanted one row for each
    "#]]
    .assert_eq(&String::from_iter(rosters.map(read)));
}
