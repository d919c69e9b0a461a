//! Lessons with a variant for each student.

use super::class::*;
use playground_course::assignment::{Selection, derive, to_fragment};
use serde_json::json;

/// A task with two variants. The ids from 1 to 8 get both.
const TWO_VARIANTS: &str = "# T\n~~~run\nvary: n among 5, 3\nprotocol raft\nwith n {n}\n~~~
~~~task\nquestion: Q\ngoal: n1 is crashed and there is a leader\nsolution:\n  crash n1\n~~~\n";

/// Student 200 hands in the link of student 1. Every tenth solves only the first task, and student 199 hands in nothing.
#[test]
fn two_hundred_students_get_importable_marks_and_a_copied_link_none() {
    let folder = folder_with("grade-class", VARIED);
    let (mut worksheet, mut gradebook) =
        (WORKSHEET_HEADER.to_owned(), "Student,ID,SIS User ID,SIS Login ID,Section\n".to_owned());
    let mut for_moodle = vec!["Identifier,Full name,Last modified (grade),Grade".to_owned()];
    let mut for_canvas =
        vec!["Student,ID,Section,Homework: replication and leaders".to_owned(), "Points Possible,,,5".into()];
    let mut files = vec![];
    for number in 1..=200 {
        let (name, id, account) = (format!("Student {number}"), 2_026_000 + number, 500 + number);
        let (author, solved, points) = match number {
            200 => (2_026_001, 2, 0),
            199 => (id, 0, 0),
            _ if number % 10 == 0 => (id, 1, 2),
            _ => (id, 2, 5),
        };
        let mut answers = solutions(VARIED, &author.to_string());
        answers.0.truncate(solved);
        let link = (solved > 0).then(|| hand_in_link(&author.to_string(), &answers));
        files.extend(link.iter().map(|link| {
            (format!("student_{account}_text.html"), format!("<p>{}</p>", link.replace('&', "&amp;")))
        }));
        worksheet += &format!(
            "Participant {account},{name},{id},Submitted,,100.00,Yes,-,{},-,\n",
            link.unwrap_or_default()
        );
        gradebook += &format!("{name},{account},{id},s{number},A\n");
        for_moodle.push(format!("Participant {account},{name},-,{}", 20 * points));
        for_canvas.push(format!("{name},{account},,{points}"));
    }
    folder.write("worksheet.csv", worksheet);
    folder.write("gradebook.csv", gradebook);
    folder.write("submissions.zip", zipped(&files));

    let result = graded(&folder, "worksheet.csv");
    assert_eq!(
        result["totals"],
        json!({ "answers": 380, "passed": 377, "partly_right": 0, "failed": 3, "identical": 4 })
    );
    assert_eq!(
        [&result["id_column"], &result["identical_groups"]],
        [&json!(3), &json!([[2, 201], [2, 201]])]
    );
    assert_eq!(
        result["answers"][379]["problems"],
        json!(["the link was made for the id 2026001, and this student's id is 2026200"])
    );
    assert_eq!(Vec::from_iter(printed(&folder, "worksheet.csv --marks moodle").lines()), for_moodle);

    // The archive has only Canvas's own ids, which no student entered.
    assert!(folder.refusal("grade a.md submissions.zip").ends_with("or a --roster that has them"));
    assert_eq!(graded(&folder, "submissions.zip --id-column links")["totals"]["passed"], 375);
    // Who is only in the roster gets no row.
    for_canvas.remove(200);
    assert_eq!(
        Vec::from_iter(printed(&folder, "submissions.zip --roster gradebook.csv --marks canvas").lines()),
        for_canvas
    );
}

#[test]
fn the_id_comes_from_the_list_whatever_the_link_says() {
    let folder = folder_with("grade-ids", VARIED);
    let answers = solutions(VARIED, "1001");
    let [own, edited] = ["1001", "1002"].map(|id| hand_in_link(id, &answers));
    let bare = answers.to_fragment();
    folder.write(
        "a.csv",
        format!("Name,Osoba,Link\nA,01001,{own}\nB,1002,{edited}\nC,1003,#{bare}\nD,,{own}\nE,1.001E+11,\n"),
    );
    let result = graded(&folder, "a.csv");
    assert_eq!(totals(&result), "A: 5, B: 0, C: 0, D: null, E: null");
    assert_eq!(result["notes"][1], "The ids for the variants are in column 2 “Osoba”.");
    assert!(
        result["answers"][2]["problems"][0]
            .as_str()
            .unwrap()
            .starts_with("the run is not from the variant for the id 1002")
    );
    assert_eq!(result["answers"][6]["problems"], json!(["there is no id in column 2 “Osoba”"]));
    assert_eq!(graded(&folder, "a.csv --id-column name")["totals"]["passed"], 0);
    for id in ["1001.0", "1,001", "1 001", "'1001", "=\"1001\""] {
        folder.write("a.csv", format!("Name;ID number;Link\nA;{id};{own}"));
        assert_eq!(totals(&graded(&folder, "a.csv")), "A: 5", "{id}");
    }
    folder.write("a.csv", own);
    assert_eq!(totals(&graded(&folder, "a.csv")), ": 5");
}

#[test]
fn anothers_link_fails_even_if_the_variants_are_equal() {
    let folder = folder_with("grade-equal-variants", TWO_VARIANTS);
    let link = hand_in_link("1", &solutions(TWO_VARIANTS, "1"));
    folder.write(
        "a.csv",
        (1..=8).fold("ID number,Link\n".to_owned(), |list, id| format!("{list}{id},{link}\n")),
    );
    let result = graded(&folder, "a.csv");
    assert_eq!([&result["totals"]["passed"], &result["totals"]["failed"]], [1, 7]);
}

#[test]
fn nobody_fails_a_variant_that_cannot_be_built_or_may_be_impossible() {
    for (from, to, wanted) in
        [("5, 3", "5, many", "cannot be built"), ("crash n1", "crash n1\n  crash n2", "may be impossible")]
    {
        let folder = folder_with("grade-broken-variants", &TWO_VARIANTS.replace(from, to));
        folder.write("a.csv", "ID number,Link\n1,\n2,\n3,\n4,\n5,\n6,\n7,\n8,\n");
        let result = graded(&folder, "a.csv");
        let sound = solutions(&TWO_VARIANTS.replace("5, 3", "5, 5"), "1");
        for (id, answer) in (1..).zip(result["answers"].as_array().unwrap()) {
            let is_sound = solutions(TWO_VARIANTS, &id.to_string()) == sound;
            assert_eq!(answer["result"], if is_sound { "fail" } else { "not graded" }, "{id}");
        }
        assert!(result.to_string().contains(wanted), "{result}");
    }
}

#[test]
fn a_built_in_solution_is_remarked_on_however_its_task_was_handed_out() {
    let lesson = include_str!("../../../../static/course/chain.md");
    let answers = solutions(lesson, "1001");
    let folder = folder_with("grade-public", lesson);
    folder.write("a.csv", format!("ID number,Link\n1001,#{}", answers.to_fragment()));
    folder.write("copy.md", folder.run("lesson handout a.md").1);
    let tasks = Vec::from_iter(answers.0.iter().map(|(task, _)| task.as_str())).join(",");
    folder.write("hosted.txt", format!("https://example.org/?homework={tasks}&lesson=course/chain.md"));
    let homework = derive(lesson, &Selection::default()).unwrap();
    folder.write("carried.txt", format!("https://example.org/#{}", to_fragment(&homework).unwrap()));
    for file in ["copy.md", "hosted.txt", "carried.txt"] {
        let (_, _, notes) = folder.run(&format!("grade {file} a.csv --marks totals"));
        assert!(notes.contains("handed in a sample solution that is public: 1001."), "{file}: {notes}");
    }
}
