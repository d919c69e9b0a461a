//! In every shape of list, work gets its mark or a warning, and a copier never gets the victim's id unremarked.

use super::ids::{hand_in, homework, owners};
use super::*;
use crate::assignment::to_fragment;
use crate::homework::{File, Mark, Source};

/// Each shape's header and row. The last three have no id beside the link.
const SHAPES: [(&str, &str); 13] = [
    ("Name,ID number,Link\n", "{name},{id},{link}"),
    ("OrgDefinedId,Username,Link\n", "#{id},#{name}.x,{link}"),
    ("", "{id},{link}"),
    ("", "#{id},{link}"),
    ("", "{id} {link}"),
    ("", "{id}: {link}"),
    ("", "{id} {name} {link}"),
    ("", "{name} Lee {id} - {link}"),
    ("Answer\n", "{id} {link}"),
    ("folder", ""),
    ("Name,Link\n", "{name},{link}"),
    ("Timestamp,Email Address,Link\n", "2027/01/03 10:00:00,{name}@x.org,{link}"),
    ("ID,Email,Name,Link\n", "{number},{name}@x.org,{name},{link}"),
];
const NAMES: [&str; 3] = ["ann", "bob", "carl"];
const ROSTERS: [Option<&str>; 3] = [
    None,
    Some("Name,ID number,Email\nAnn Lee,1001,ann@x.org\nBob Lee,1002,bob@x.org\nCarl Lee,1003,carl@x.org"),
    Some(
        "OrgDefinedId,Username,Last Name,First Name,Email,End-of-Line Indicator\n\
         #1001,#ann.x,Lee,Ann,ann@x.org,#\n#1002,#bob.x,Lee,Bob,bob@x.org,#\n#1003,#carl.x,Lee,Carl,carl@x.org,#",
    ),
];

/// Grades a class in every shape and with every roster. Ann and Bob hand in their own links, and Carl hands in `third`.
fn each_class(third: &str, check: impl Fn(&Results, &str)) {
    let links = [hand_in("1001", "t.md"), hand_in("1002", "t.md"), third.into()];
    for (header, row) in SHAPES {
        let students = (1..).zip(NAMES).zip(&links);
        let answers = if header == "folder" {
            let files = students.map(|((number, _), link)| File {
                name: format!("100{number}.txt"),
                bytes: link.clone().into(),
            });
            Source::Folder("folder".into(), files.collect())
        } else {
            let rows = students.map(|((number, name), link)| {
                let row = row.replace("{id}", "100{number}").replace("{number}", &number.to_string());
                row.replace("{name}", name).replace("{link}", link) + "\n"
            });
            Input::of_file("a.csv", String::from(header) + &String::from_iter(rows)).answers
        };
        for roster in ROSTERS {
            let file = roster.map(|text| File { name: "r.csv".into(), bytes: text.into() });
            let input = Input { answers: answers.clone(), roster: file, ..Input::of_file("", "") };
            let case = format!("{header}{row} with {roster:?} and {third}");
            let results =
                plan(&homework(), None, &input).unwrap_or_else(|why| panic!("{case}: {why:?}")).grade();
            check(&results, &format!("{case}: {:?} {:?}", owners(&results), results.warnings));
        }
    }
}

fn is_named(results: &Results, mark: &Mark) -> bool {
    results.warnings.iter().any(|warning| warning.contains(mark.student.label()))
}

#[test]
fn a_students_own_link_gets_its_mark_under_that_students_id() {
    each_class(&hand_in("1003", "t.md"), |results, case| {
        let marks = results.marks.iter().map(|mark| (mark.student.id.trim_start_matches('#'), mark.total()));
        assert_eq!(Vec::from_iter(marks), ["1001", "1002", "1003"].map(|id| (id, Some(1.into()))), "{case}");
        assert!(results.warnings.is_empty(), "{case}");
    });
}

#[test]
fn a_copier_gets_neither_the_points_nor_the_id() {
    each_class(&hand_in("1001", "t.md"), |results, case| {
        let carl = &results.marks[2];
        assert!(
            carl.total() != Some(1.into()) && !carl.student.id.contains("1001") && is_named(results, carl),
            "{case}"
        );
        assert!(results.marks[0].total() == Some(1.into()) || is_named(results, &results.marks[0]), "{case}");
        assert!(
            results.totals_csv().lines().nth(3).unwrap().contains("the link names the id 1001"),
            "{case}"
        );
    });
}

#[test]
fn whatever_holds_no_run_names_its_student() {
    let carried = format!("https://a.example/?page=3#{}", to_fragment(&homework()).unwrap());
    for (third, is_graded) in [
        (&*carried, false),
        ("https://a.example/?homework=a&lesson=t.md&page=2", false),
        ("https://a.example/#raft", true),
        ("https://drive.example/file/7", true),
    ] {
        each_class(third, |results, case| {
            assert_eq!([results.marks[0].total(), results.marks[1].total()], [Some(1.into()); 2], "{case}");
            assert!(is_named(results, &results.marks[2]), "{case}");
            assert!(is_graded || results.marks[2].total().is_none(), "{case}");
        });
    }
}

#[test]
fn text_and_a_misplaced_link_are_reported_but_an_empty_cell_is_not() {
    let results = grade("Name,Link,Comments,Feedback\nA,$1,,\nB,my run,,\nC,,$2,\nD,,,See $3\nE,-,Sorry,");
    assert!(matches!(&results.warnings[..], [only] if only.ends_with(": B, C.")), "{:?}", results.warnings);
}

#[test]
fn lines_with_and_without_a_comma_are_one_list() {
    let list = format!("1001, {}\n1002 {}\n1003", hand_in("1001", "t.md"), hand_in("1002", "t.md"));
    let results = grade_against(&homework(), None, list);
    assert_eq!(owners(&results), [" [1001] Some(1)", " [1002] Some(1)", " [1003] Some(0)"]);
    assert_eq!(results.warnings, [""; 0]);
}

#[test]
fn the_only_holder_of_a_classmates_link_is_remarked_on() {
    let list = format!("Name,Link\nZed,{}", hand_in("1001", "t.md"));
    let totals = grade_against(&homework(), None, &list).totals_csv();
    assert!(totals.ends_with("Zed,1001,,1,1,1,the id is taken from the link\r\n"), "{totals}");
    let roster = ROSTERS[1].map(|text| File { name: "r.csv".into(), bytes: text.into() });
    let results =
        plan(&homework(), None, &Input { roster, ..Input::of_file("a.csv", list) }).unwrap().grade();
    assert_eq!(
        results.warnings,
        [
            "Check 1 student who handed in work under another student's name or id: Zed (with the id of Ann Lee)."
        ]
    );
    assert_eq!(results.marks[0].remarks, ["work with this student's id was handed in under the name Zed"]);
}

#[test]
fn two_students_with_one_id_are_reported_even_if_no_link_has_an_id() {
    let results = grade("Name,ID number,Link\nA,1001,$1\nB,1001,$2");
    assert_eq!(
        results.warnings,
        ["Check 2 students who handed in work under another student's name or id: A, B."]
    );
}

#[test]
fn the_ids_in_the_links_can_be_chosen_if_no_column_has_them() {
    let list = format!("Email,Link\nann@x.org,{}", hand_in("1001", "t.md"));
    let roster = Some(File { name: "r.csv".into(), bytes: "Name,Email\nAnn,ann@x.org".into() });
    let input = Input { roster, ..Input::of_file("a.csv", list) };
    let Err(Refusal::Unclear(choice)) = plan(&homework(), None, &input) else { panic!("no question") };
    let id_column = choice.options.last().map(|option| option.number.to_string());
    assert_eq!(
        plan(&homework(), None, &Input { id_column, ..input }).unwrap().grade().marks[0].total(),
        Some(1.into())
    );
}

#[test]
fn the_chosen_column_of_a_roster_finds_the_students() {
    let roster = Some(File { name: "r.csv".into(), bytes: "Name,Kennung\nAnn,ann".into() });
    let list = format!("Username,Link\nann,{}", hand_in("ann", "t.md"));
    let input = Input { roster, id_column: Some("Kennung".into()), ..Input::of_file("a.csv", list) };
    assert_eq!(plan(&homework(), None, &input).unwrap().grade().marks[0].total(), Some(1.into()));
}
