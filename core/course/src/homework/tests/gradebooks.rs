//! An export replaces no entry of a student who has handed in nothing.

use super::*;
use crate::homework::File;

const WORKSHEET: &str = "Identifier,Full name,Email address,Status,Due date,Grade,Maximum grade,Grade can be changed,\
                         Last modified (submission),Online text,Last modified (grade),Feedback comments\n";
const DATE: &str = "\"Friday, 15 January 2027, 5:00 PM\"";
const KEPT: &str =
    "These students handed in nothing to grade and get no mark, so that their grades stay as they are";

fn with_roster(answers: &str, roster: &str) -> Results {
    let roster = Some(File { name: "r.csv".into(), bytes: roster.into() });
    plan(EXAMPLE, None, &Input { roster, ..Input::of_file("a.csv", with_links(answers)) }).unwrap().grade()
}

/// Returns the rows of a CSV text after the first `skipped`, with ` | ` between them.
fn rows(csv: &str, skipped: usize) -> String {
    Vec::from_iter(csv.lines().skip(skipped)).join(" | ")
}

#[test]
fn canvas_keeps_excuses_and_grades_of_this_assignment() {
    let roster = "Student,ID,SIS User ID,Section,Essay (4),Homework: Losing a write（5）,Current Score\n\
                  Points Possible,,,,9,1,(read only)\n\
                  A,1,1001,S,,0.50,1\nB,2,1002,S,,EX,1\nC,3,1003,S,,1.00,1\nD,4,1004,S,EX,,1\nE,5,1005,S,,EX,1\nF,6,1006,S,,1.00,1\n";
    let results = with_roster("ID number,Link\n1001,$1\n1005,$2\n1006,#N/A", roster);
    let import = results.import().unwrap();
    assert_eq!(rows(&import.csv, 2), "A,1,,1");
    assert_eq!(
        import.notes[1..],
        [
            "They replace these grades: A (0.50 becomes 1).",
            "Canvas does not export extensions, so the marks leave out who handed in nothing to grade: D."
        ]
    );
    assert_eq!(
        results.warnings[1..],
        [
            &format!("{KEPT}: F (already has 1.00), B (is excused), C (already has 1.00)."),
            "These students handed in work although they are excused, and an import leaves them excused: E."
        ]
    );
    assert_eq!(
        rows(&results.totals_csv(), 1),
        "A,1001,,1,1,1, | E,1005,,1,1,1,the student is excused | F,1006,,,,1,the student already has 1.00 | \
         B,1002,,,,1,nothing was handed in; the student is excused | C,1003,,,,1,nothing was handed in; the student already has 1.00 | D,1004,,0,0,1,"
    );
}

#[test]
fn without_the_homeworks_column_any_entry_may_be_its_grade() {
    let roster = "Student,ID,SIS User ID,Section,HW 1 (5)\nA,1,1001,S,3\nB,2,1002,S,EX\nC,3,1003,S,\n";
    let results = with_roster("ID number,Link\n1001,$1", roster);
    assert_eq!(rows(&results.import().unwrap().csv, 2), "A,1,,1");
    assert!(results.import().unwrap().notes[1].ends_with("no mark replaces an excuse."));
    assert_eq!(
        results.warnings,
        [
            "The roster has no assignment “Homework: losing a write”, so these students, who handed in nothing and may have a \
          grade, get no mark: B."
        ]
    );
}

#[test]
fn moodle_keeps_grades_and_extensions_in_any_language() {
    let worksheet = format!(
        "{WORKSHEET}Participant 1,A,a@x.org,\"Submitted - Extension granted until: 15 January 2027\",,,10.00,Yes,{DATE},$1,-,\n\
         Participant 2,B,b@x.org,No submission - Graded,,9.00,10.00,Yes,-,,{DATE},\n\
         Participant 3,C,c@x.org,\"Keine Abgabe - Verlängertes Abgabeende bis: Freitag, 15. Januar 2027, 17:00\",,,10.00,Yes,-,,-,\n\
         Participant 4,D,d@x.org,No submission,{DATE},,10.00,Yes,-,,-,\n\
         Participant 5,E,e@x.org,No submission - Assignment is overdue by: 2 days 3 hours,,,10.00,Yes,-,,-,\n"
    );
    for results in [grade(&worksheet), with_roster("Email,Link\na@x.org,$1", &worksheet)] {
        assert_eq!(rows(&results.import().unwrap().csv, 1), "Participant 1,A,-,10 | Participant 5,E,-,0");
        assert_eq!(
            results.warnings,
            [format!("{KEPT}: B (already has 9.00), C (has an extension), D (has an extension).")]
        );
    }
}

#[test]
fn a_submission_that_only_moodle_knows_of_is_reported() {
    let results = grade(&format!(
        "{WORKSHEET}Participant 1,A,,Submitted,,,10.00,Yes,{DATE},$1,-,\nParticipant 2,B,,Submitted,,,10.00,Yes,{DATE},,-,"
    ));
    assert!(matches!(&results.warnings[..], [only] if only.ends_with(": B.")), "{:?}", results.warnings);
}

#[test]
fn the_totals_keep_the_grades_in_any_roster() {
    let title = "Homework: losing a write";
    for heading in [
        format!("{title} Points Grade <Numeric MaxPoints:1>"),
        format!("{title} [Total Pts: 1 Score] |7"),
        title.into(),
        "Grade".into(),
    ] {
        let roster = format!("Name,ID number,{heading}\nA,1001,\nB,1002,1\nC,1003,Exempt\nD,1004,-");
        let results = with_roster("ID number,Link\n1001,$1", &roster);
        assert_eq!(
            Vec::from_iter(results.marks.iter().map(|mark| mark.total())),
            [Some(1.into()), None, None, Some(0.into())],
            "{heading}"
        );
    }
}

#[test]
fn a_roster_may_excuse_or_extend_in_a_column_or_a_note() {
    let roster = "Name,ID number,Excused,Extension,Notes\nA,1001,no,,\nB,1002,yes,,\nC,1003,no,20 Jan,\nD,1004,,,extension until Friday\nE,1005,no,-,ill";
    let results = with_roster("ID number,Link\n1001,$1", roster);
    assert_eq!(
        results.warnings,
        [format!("{KEPT}: B (is excused), C (has an extension), D (has an extension).")]
    );
}

#[test]
fn a_student_who_types_a_classmates_id_changes_neither_grade() {
    let roster = "Name,ID number,Grade\nAnn Lee,1001,\nBob Roy,1002,9\nCy Do,1003,";
    let results = with_roster("Name,ID number,Link\nAnn Lee,1002,$1\nCyrus Do,1003,$2", roster);
    let totals = results.marks.iter().map(|mark| (mark.student.name.as_str(), mark.total()));
    assert_eq!(
        Vec::from_iter(totals),
        [("Ann Lee", Some(1.into())), ("Cy Do", Some(1.into())), ("Ann Lee", None), ("Bob Roy", None)]
    );
    let warnings = results.warnings.concat();
    assert!(
        results.marks[3].remarks.iter().all(|remark| !remark.contains("same id")),
        "Bob has done nothing"
    );
    assert!(
        warnings.contains("nobody in the roster: Ann Lee.")
            && warnings.contains("Cyrus Do (with the id of Cy Do)"),
        "{warnings}"
    );
}

#[test]
fn a_warning_names_every_student() {
    let roster = String::from_iter((1..=20).map(|number| format!("S{number},{},EX\n", 1000 + number)));
    let results = with_roster("ID number,Link\n1001,$1", &format!("Name,ID number,Grade\n{roster}"));
    assert_eq!(results.warnings[0].matches("(is excused)").count(), 19);
}
