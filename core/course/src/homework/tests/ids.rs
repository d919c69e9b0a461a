//! A mark reaches its owner, whatever the id and the lesson's name contain.

use super::*;
use crate::assignment::{Selection, derive};
use crate::homework::{File, Source};
use crate::lesson::{StudentId, check_for};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::io::{Cursor, Write};

const LESSON: &str = "# T\n~~~run\nhomework-vary: seed from 1 to 100000\nprotocol ping-pong\nseed {seed}\n~~~\n\
                      ~~~task\nid: a\nquestion: Q\ngoal: n1 is crashed\n~~~\n";
const AWKWARD: &str = "v1.ann|dev1.2|v1.abcdefghijkl|a-v1.abcdefghijkl|a#v1.b|#1001|#cd|a#raft|a#answers/9|a&b|a&amp;b|a&task=b|\
                       a&student=b|a%b|a%41|a%2523|a+b|+1002|a?b|a=b|=a|a b|o'neil|'t|a\"b|\"q\"|<a>|a<wbr>b|(a)|[b]|{c}|d.|e,f|g;h|\
                       i!|j*k|l\\m|n/o|p_q_|r@uni.example|21-934-567|1e+5|Zoë|李雷|علي";
/// What the page leaves unencoded in a query's value.
const QUERY: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'!')
    .remove(b'~')
    .remove(b'*')
    .remove(b'/');

pub(super) fn homework() -> String {
    derive(LESSON, &Selection::default()).unwrap()
}

/// Returns the link with which a student hands in a right answer to a lesson with this name.
pub(super) fn hand_in(id: &str, name: &str) -> String {
    let student = StudentId::parse(id).unwrap();
    let lesson = check_for(catalogue(), &homework(), Some(&student), &mut |_| ()).lesson.unwrap();
    let seed = lesson.tasks().next().unwrap().start.seed;
    let run = link_of(&format!("protocol ping-pong\nseed {seed}\ncrash n1"));
    let [name, id] = [name, student.as_str()].map(|text| utf8_percent_encode(text, QUERY));
    format!("https://v1.example.org/v1.2/?homework=a&lesson={name}&student={id}#answers/1/a/{run}")
}

/// Returns each awkward id with a link for a lesson whose name is as awkward.
fn class() -> Vec<(&'static str, String)> {
    AWKWARD.split('|').map(|id| (id, hand_in(id, &format!("week {id}-v1.md")))).collect()
}

/// Checks that each student in `class` has one mark with all points under their own id, and that nothing is suspect.
fn check_marks(class: &[(&str, String)], input: &Input) {
    let results = plan(&homework(), None, input).unwrap().grade();
    let owner = |id: &str| StudentId::parse(id).map(|id| id.to_string());
    let mut marks =
        Vec::from_iter(results.marks.iter().map(|mark| (owner(mark.student.label()), mark.total())));
    let mut wanted = Vec::from_iter(class.iter().map(|(id, _)| (owner(id), Some(1.into()))));
    marks.sort();
    wanted.sort();
    assert_eq!(marks, wanted, "{}", input.answers.name());
    assert_eq!(results.warnings, [""; 0], "{}", input.answers.name());
}

#[test]
fn an_awkward_id_in_a_link_survives_every_wrapping() {
    let class = class();
    let filtered = |link: &str| {
        format!("https://filter.example/?url={}&data=05", utf8_percent_encode(link, NON_ALPHANUMERIC))
    };
    type Wrap<'a> = &'a dyn Fn(&str) -> String;
    let wrappings: [(&str, Wrap<'_>); 4] = [
        ("plain", &str::to_owned),
        ("HTML", &|link| format!("<a href='{}'></a>", link.replace('&', "&amp;"))),
        ("filtered", &filtered),
        ("filtered twice", &|link| filtered(&filtered(link))),
    ];
    for (name, wrap) in wrappings {
        let list = String::from_iter(class.iter().map(|(_, link)| wrap(link) + "\n"));
        check_marks(&class, &Input::of_file(name, list));
    }
}

#[test]
fn an_awkward_id_in_a_table_is_read() {
    let class = class();
    for header in ["", "ID number,Link\n", "Kennung,Abgabe\n"] {
        let rows = class.iter().map(|(id, link)| format!("\"{}\",{link}\n", id.replace('"', "\"\"")));
        check_marks(&class, &Input::of_file(header, String::from(header) + &String::from_iter(rows)));
    }
}

#[test]
fn an_escaped_ampersand_is_decoded_in_a_link_but_not_in_an_id() {
    let class = Vec::from_iter(["a&amp;b", "a&b", "c?d&amp;e"].map(|id| (id, hand_in(id, "t.md"))));
    for header in ["", "ID number,Link\n"] {
        let rows = class.iter().map(|(id, link)| format!("{id},{}\n", link.replace('&', "&amp;")));
        check_marks(&class, &Input::of_file(header, String::from(header) + &String::from_iter(rows)));
    }
}

#[test]
fn an_ampersand_in_an_html_file_is_decoded_everywhere() {
    let results = grade("<html>\nName,Link\nA &amp; B,$1\n</html>");
    assert_eq!(results.marks[0].student.name, "A & B");
}

/// Grades files, given by their names and texts, and returns each mark's name, id and total.
fn grade_files(files: &[(&str, String)]) -> Vec<String> {
    let files = files.iter().map(|(name, text)| File { name: (*name).into(), bytes: text.clone().into() });
    let input = Input { answers: Source::Folder("folder".into(), files.collect()), ..Input::of_file("", "") };
    owners(&plan(&homework(), None, &input).unwrap().grade())
}

#[test]
fn a_dot_in_a_path_never_joins_two_students() {
    let grade = |files: [(&str, &str); 2]| grade_files(&files.map(|(name, id)| (name, hand_in(id, "t.md"))));
    for (files, wanted) in [
        ([("ann.lee", "ann.lee"), ("ann.wu", "ann.wu")], ["ann.lee []", "ann.wu []"]),
        ([("ann.lee.TXT", "ann.lee"), ("ann.txt", "ann")], ["ann.lee []", "ann []"]),
        ([("a/1001.x", "1001"), ("b/1002.x", "1002")], ["a/1001.x [1001]", "b/1002.x [1002]"]),
        (
            [("2021.ann/link", "2021.ann"), ("2021.bob/link", "2021.bob")],
            ["2021.ann [2021.ann]", "2021.bob [2021.bob]"],
        ),
        (
            [("ann.lee20.txt", "ann.lee20"), ("bob.lee20.txt", "bob.lee20")],
            ["ann.lee20 [ann.lee20]", "bob.lee20 [bob.lee20]"],
        ),
    ] {
        assert_eq!(grade(files), wanted.map(|student| format!("{student} Some(1)")));
    }
}

#[test]
fn a_mail_in_base64_is_left_to_the_teacher() {
    let mail = "Content-Transfer-Encoding: base64\r\n\r\naHR0cHM6Ly8=\r\n".to_owned();
    let marks = grade_files(&[("1001.txt", hand_in("1001", "t.md")), ("1002.eml", mail)]);
    assert_eq!(marks, ["1001 [1001] Some(1)", "1002 [1002] None"]);
}

#[test]
fn an_awkward_id_as_the_name_of_a_file_is_read() {
    let mut class = class();
    class.retain(|(id, _)| !id.contains(['/', '\\']));
    let file = |(id, link): &(&str, String)| File { name: format!("{id}.txt"), bytes: link.clone().into() };
    let files = Vec::from_iter(class.iter().map(file));
    let mut archive = zip::ZipWriter::new(Cursor::new(vec![]));
    for File { name, bytes } in &files {
        let options =
            zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
        archive.start_file(name, options).unwrap();
        archive.write_all(bytes).unwrap();
    }
    let input = Input::of_file("a.zip", archive.finish().unwrap().into_inner());
    check_marks(&class, &input);
    check_marks(&class, &Input { answers: Source::Folder("folder".into(), files), ..input });
}

#[test]
fn an_awkward_id_survives_a_mail_in_quoted_printable() {
    for (id, link) in class() {
        let mail = format!(
            "Content-Transfer-Encoding: quoted-printable\r\n\r\n{}\r\n",
            link.replace('=', "=\r\n=3D")
        );
        let students =
            Vec::from_iter(crate::homework::links::find(&[], &mail).into_iter().map(|link| link.student));
        assert_eq!(students, [StudentId::parse(id).ok()]);
    }
}

#[test]
fn a_link_without_a_whole_run_keeps_its_id() {
    let address = "https://a.example/?homework=a&lesson=t.md&student=";
    let results =
        grade_against(&homework(), None, format!("{address}ann#answers/0\n{address}bob#answers/1/a"));
    let rows = results.marks.iter().map(|mark| (mark.student.label(), mark.tasks[0].status.name()));
    assert_eq!(Vec::from_iter(rows), [("ann", "not attempted"), ("bob", "failed")]);
    assert_eq!(results.marks[0].remarks, ["the link holds no solved task"]);
}

/// Returns each mark's name, id and total.
pub(super) fn owners(results: &Results) -> Vec<String> {
    let marks = results.marks.iter();
    marks.map(|mark| format!("{} [{}] {:?}", mark.student.name, mark.student.id, mark.total())).collect()
}

/// Returns the homework in which every student has the same task, and two links with different ids and the same right run.
fn same_for_all() -> (String, [String; 2]) {
    let lesson = LESSON.replace("homework-vary: seed from 1 to 100000\n", "").replace("{seed}", "1");
    let run = link_of("protocol ping-pong\nseed 1\ncrash n1");
    let link = |id| format!("https://a.example/?homework=a&lesson=t.md&student={id}#answers/1/a/{run}");
    (derive(&lesson, &Selection::default()).unwrap(), [1001, 1002].map(link))
}

#[test]
fn a_row_without_an_id_takes_each_id_in_its_links() {
    let varied = (homework(), ["1001", "1002"].map(|id| hand_in(id, "t.md")));
    for (homework, [a, b]) in [varied, same_for_all()] {
        let defended = |link| format!("https://urldefense.com/v3/__{link}__;!!abc$\n");
        for (name, list) in [
            ("My answer", format!("My answer: {a}\nMy answer: {b}")),
            ("Wei Li", format!("Name,Answer\nWei Li,{a}\nWei Li,{b}\nWei Li,{a}")),
            ("", format!("{a} {b}")),
            ("", defended(&a) + &defended(&b)),
            ("", format!("Timestamp,Answer\n2027/01/03 10:00:00,{a}\n2027/01/03 10:00:00,{b}")),
        ] {
            let results = grade_against(&homework, None, &list);
            assert_eq!(owners(&results), [1001, 1002].map(|id| format!("{name} [{id}] Some(1)")), "{list}");
            assert!(!results.has_semicolons, "{list}");
        }
    }
}

#[test]
fn a_link_without_a_run_is_not_lost_beside_another_students_link() {
    let list = hand_in("1001", "t.md") + " https://a.example/?homework=a&lesson=t.md&student=1002#answers/0";
    assert_eq!(owners(&grade_against(&homework(), None, list)), [" [1001] Some(1)", " [1002] Some(0)"]);
}

#[test]
fn the_id_in_a_link_finds_the_row_in_the_roster() {
    let roster = File { name: "r.csv".into(), bytes: "Name,ID number\nAnn,01001\nBob,01002".into() };
    let list = format!("My answer: {}", hand_in("1001", "t.md"));
    let input = Input { roster: Some(roster), ..Input::of_file("a.txt", list) };
    let results = plan(&homework(), None, &input).unwrap().grade();
    assert_eq!(owners(&results), ["Ann [01001] Some(1)", "Bob [01002] Some(0)"]);
}

#[test]
fn a_classmates_link_gives_no_id_to_a_student_who_was_asked_for_one() {
    let link = hand_in("1001", "t.md");
    for heading in ["ID number", "Kennung"] {
        let list = format!("Name,{heading},Link\nAnn,1001,{link}\nBob,,{link}");
        assert_eq!(owners(&grade_against(&homework(), None, list)), ["Ann [1001] Some(1)", "Bob [] None"]);
    }
    let marks = grade_files(&[("ann.txt", hand_in("ann", "t.md")), ("bob.txt", hand_in("ann", "t.md"))]);
    assert_eq!(marks, ["ann [] Some(1)", "bob [] Some(0)"]);
}

#[test]
fn two_names_with_the_id_of_one_link_are_reported() {
    let link = hand_in("1001", "t.md");
    assert_eq!(
        grade_against(&homework(), None, format!("Name,Link\nAnn,{link}\nBob,{link}")).warnings,
        ["Check 2 students who handed in a link with an id that may be another student's: Ann, Bob."]
    );
}

#[test]
fn one_mark_for_links_with_different_ids_is_reported() {
    let (homework, [a, b]) = same_for_all();
    let results = grade_against(&homework, None, format!("Email,Link\na@uni.example,{a}\na@uni.example,{b}"));
    assert_eq!(results.marks[0].remarks, ["the links name different ids: 1001, 1002"]);
    assert_eq!(results.warnings.len(), 1);
}

#[test]
fn a_hidden_document_is_graded_or_named() {
    let (homework, [a, b]) = same_for_all();
    let files = [
        (".carl.txt", &*a),
        ("._bob.txt", &a),
        (".bob.txt.swp", &a),
        (".dan.pdf", "%PDF"),
        ("bob.txt", &b),
        ("jo/.answer", &b),
    ];
    let files = files.map(|(name, text)| File { name: name.into(), bytes: text.into() });
    let input = Input { answers: Source::Folder("folder".into(), files.into()), ..Input::of_file("", "") };
    let results = plan(&homework, None, &input).unwrap().grade();
    assert_eq!(owners(&results), [".carl [] Some(1)", "bob [] Some(1)", "jo [] Some(1)"]);
    assert_eq!(results.notes[1], "These hidden files were skipped: “.dan.pdf”.");
}

#[test]
fn a_mark_without_an_owner_is_reported() {
    let results = grade("Name,Link\nA,$1\n,?student=1002#$2\n,$3");
    assert_eq!(
        results.warnings,
        [
            "Check 2 students who handed in work without a name or id, so that the mark has no owner: line 3, line 4."
        ]
    );
    assert_eq!(results.marks[1].remarks, ["the row names no student, and the link names the id 1002"]);
}

#[test]
fn an_id_that_a_spreadsheet_has_reformatted_is_named_as_such() {
    for cell in ["2.0231001E+07", "2,02E+07", "20.231.001", "20'231'001"] {
        let list = format!("Name;Your id;Answer\nAnn;{cell};{}", hand_in("20231001", "t.md"));
        assert_eq!(
            grade_against(&homework(), None, list).answers[0].problems,
            [format!(
                "a spreadsheet has reformatted the id in column 2 “Your id” as “{cell}”: use the original file, or import that column as text"
            )]
        );
    }
}

#[test]
fn an_id_under_an_unknown_heading_is_given_with_the_mark() {
    for cell in ["1001", "1001.0", "'1001"] {
        let list = format!("Name;Your id;Answer\nAnn;{cell};{}", hand_in("1001", "t.md"));
        assert_eq!(grade_against(&homework(), None, list).marks[0].student.id, "1001", "{cell}");
    }
}

#[test]
fn the_class_shows_a_copied_run_whose_id_was_edited() {
    let results = grade("Name,ID number,Link\nA,1001,?student=1001#$1\nB,1002,?student=1002#$1\nC,1003,$2");
    assert_eq!(
        Vec::from_iter(results.marks.iter().map(|mark| results.class_remarks(mark, str::to_owned))),
        ["task lose-write is identical to B (line 3)", "task lose-write is identical to A (line 2)", ""]
    );
    assert!(results.class_csv("").contains(",task lose-write is identical to A (line 2)\r\n"));
}
