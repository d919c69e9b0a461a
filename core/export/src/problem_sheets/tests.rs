//! Tests of the pages of problem sheets.

use super::pages::Layout;
use super::*;
use playground_course::lesson;
use playground_exercise::Kind;
use playground_scene::{Form, Shape};

fn catalogue() -> Catalogue {
    Catalogue::without_programs(playground_core::registry::catalogue())
}

fn checked(markdown: &str) -> Lesson {
    lesson::check(catalogue(), markdown, &mut |_| ()).lesson.unwrap()
}

/// Returns a sheet with a hard question of each kind.
fn hard_sheet() -> Lesson {
    let question =
        |kind: Kind| format!("## Start of {0}\nSome words.\n~~~exercise-{0}\nrandom: hard\n~~~\n", kind.id());
    checked(&format!("# Exam\n{}", Kind::ALL.map(question).concat()))
}

fn lay_out(lesson: &Lesson, id: &str, paper: Paper, is_key: bool) -> Vec<Layout> {
    let id = &StudentId::parse(id).unwrap();
    Copy {
        title: &lesson.title,
        id,
        name: "",
        prose: &variant(&lesson.sheet(), id),
        size: paper.size(),
        is_key,
    }
    .lay_out()
}

fn words(shapes: &[Shape]) -> String {
    let of_shape = |shape: &Shape| match &shape.form {
        Form::Group(shapes) => words(shapes),
        Form::Text(text) => format!("{} ", text.content),
        _ => String::new(),
    };
    shapes.iter().map(of_shape).collect()
}

fn text_of(page: &Layout) -> String {
    page.content.parts.iter().map(|(picture, ..)| words(&picture.shapes)).collect()
}

#[test]
fn each_question_is_whole_on_one_page_and_each_page_has_the_id() {
    let lesson = hard_sheet();
    for (id, paper) in [("ann", Paper::A4), ("17", Paper::Letter)] {
        let pages = lay_out(&lesson, id, paper, false);
        assert_eq!((pages.len() % 2, lay_out(&lesson, id, paper, true).len() % 2), (0, 0));
        for block in lesson.questions().map(|own| own.for_student(&StudentId::parse(id).unwrap())) {
            let page = pages.iter().map(text_of).find(|text| text.contains(&block.title)).unwrap();
            assert!(block.question().parts.iter().all(|part| page.contains(&part.title)), "{page}");
        }
        for page in pages.iter().chain(&lay_out(&lesson, id, paper, true)) {
            assert!(words(&page.frame.shapes).contains(&format!("Id {id} ")));
            for (picture, at, zoom) in &page.content.parts {
                let (right, bottom) = (at.x + picture.width * zoom, at.y + picture.height * zoom);
                assert!(
                    right < page.frame.width - 111.0 && bottom < page.frame.height - 111.0,
                    "{right} {bottom}"
                );
            }
        }
    }
}

#[test]
fn only_the_key_has_the_answers_and_their_reasons() {
    let lesson = checked("# T\n~~~exercise-diagram\nP: a\nQ: b\na -> b\nask: vectors b\npoints: 3\n~~~");
    let [sheet, key] = [false, true].map(|is_key| text_of(&lay_out(&lesson, "1", Paper::A4, is_key)[0]));
    assert_eq!(sheet.matches(['(', ')']).count(), 0, "{sheet}");
    assert!(key.contains("Vector of b: (1, 1). b follows a with (1, 0).") && key.contains("1 → 3"), "{key}");
}

#[test]
fn a_formula_has_its_fraction_and_its_power_as_on_the_screen() {
    let lesson = checked(
        "# T\nTake $\\lfloor \\frac{n}{2} \\rfloor + 2^{k}$.\n~~~exercise-raft\nS1: 1\nask: election\n~~~",
    );
    assert!(text_of(&lay_out(&lesson, "1", Paper::A4, false)[0]).contains("Take  ⌊ n 2 ⌋ + 2 k ."));
}

#[test]
fn a_name_in_another_script_makes_web_pages_of_all_sheets_and_keys() {
    let export = |name: &str| {
        let mut students = SheetsRequest::numbered(3);
        students[1].1 = name.into();
        let request = SheetsRequest {
            lesson: checked("# T\n~~~exercise-raft\nrandom: easy\n~~~"),
            students,
            paper: Paper::Letter,
        };
        let mut task = ExportSheets::start(catalogue(), request).unwrap();
        task.advance_until(|_| false);
        task.report().unwrap()
    };
    let count = |exported: &Exported, mark| {
        Vec::from_iter(exported.files.iter().map(|file| String::from_utf8_lossy(file).matches(mark).count()))
    };
    assert_eq!(count(&export("Zoë"), "/MediaBox [0 0 612 792]"), [3, 3]);
    assert_eq!(count(&export("<法>"), "<svg "), [3, 3]);
    assert_eq!(count(&export("<法>"), ">&lt;法&gt;</text>"), [1, 1]);
}
