//! The built-in course. Each lesson is played once, and all checks use that result.
//!
//! `cargo xtask generate lessons` writes `missing.txt`, `small_labels.txt`, and the files in
//! `static/prechecked/`, with which the page opens a built-in lesson without its worker.

use crate::handout::{as_students_see_it, check_default_copy, handout_playing_as};
use crate::homework::check_homework;
use crate::offers::check_offers;
use crate::real_failures::check_real_failure;
use crate::slide_pictures::small_labels;
use crate::slides::check_slides;
use crate::stored::check_stored_work;
use crate::wins::check_wins;
use crate::{COURSE, PRECHECKED, catalogue};
use expect_test::expect_file;
use playground_core::recipe::Recipe;
use playground_course::lesson::{Grader, Lesson, Next, Prechecked, Task, check};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::Path;
use std::{env, fs};

/// Path of the file that lists the first line of each lesson page. `npm test` checks the site search's pages against
/// this file.
const PAGE_LINES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/search/page_lines.txt");

/// A lesson's entry in the course's `index.json`.
#[derive(Deserialize)]
struct Listing {
    file: String,
    title: String,
    part: String,
    #[serde(default)]
    systems: BTreeSet<String>,
    #[serde(default, rename = "challenge")]
    is_challenge: bool,
}

impl Listing {
    /// Reads all entries of `index.json`, sorted by file name.
    fn all() -> Vec<Self> {
        let mut all: Vec<Self> =
            serde_json::from_slice(&fs::read(format!("{COURSE}/index.json")).unwrap()).unwrap();
        all.sort_by_key(|listing| listing.file.clone());
        all
    }

    fn is_lab(&self) -> bool {
        self.file.starts_with("lab-")
    }

    fn is_real_failure(&self) -> bool {
        self.part == "Real failures"
    }
}

#[test]
fn each_lesson_matches_its_listing_handout_and_prechecked_file_and_its_tasks_say_what_is_missing() {
    let mut missing = String::new();
    let mut too_small = String::new();
    let mut page_lines = String::new();
    for listing in Listing::all() {
        let file = &listing.file;
        let markdown = fs::read_to_string(format!("{COURSE}/{file}")).unwrap();
        let checked = check(catalogue(), &markdown, &mut |_| ());
        assert_eq!(checked.diagnostics, [], "{file}");
        check_default_copy(file, &markdown, &checked);
        let lesson = checked.lesson.unwrap();
        assert!(!lesson.is_varied(), "{file}: this test plays only one variant");
        check_listing(&listing, &lesson);
        if listing.is_real_failure() {
            check_real_failure(file, &markdown, &lesson);
        }
        check_homework(file, &markdown, &lesson);
        too_small.extend(small_labels(file, &lesson));
        let is_lecture = !listing.is_challenge && !listing.is_lab();
        check_slides(file, &lesson, is_lecture);
        if is_lecture {
            let lines = Vec::from_iter(lesson.pages.iter().map(|page| page.line));
            writeln!(page_lines, "{file} {lines:?}").unwrap();
        }
        check_offers(file, &lesson);
        check_wins(file, &lesson, listing.is_challenge);
        check_stored_work(file, &markdown, &lesson);
        let handout = handout_playing_as(&markdown, &as_students_see_it(lesson.clone()));
        assert!(!handout.contains("\nanswers:"), "{file}");
        assert!(listing.is_lab() || handout.contains("```task"), "{file}");
        missing.extend(lesson.tasks().map(|task| missing_until_solved(file, task)));
        check_prechecked_file(file, &Prechecked::new(&markdown, lesson));
    }
    expect_file![PAGE_LINES].assert_eq(&page_lines);
    expect_file!["missing.txt"].assert_eq(&missing);
    expect_file!["small_labels.txt"].assert_eq(&too_small);
}

#[test]
fn every_file_belongs_to_a_listed_lesson() {
    let listed = BTreeSet::from_iter(Listing::all().iter().map(|own| own.file.replace(".md", "")));
    for (folder, suffix) in [(COURSE, ".md"), (PRECHECKED, ".bin")] {
        let files =
            fs::read_dir(folder).unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
        let names = files.filter_map(|file| file.strip_suffix(suffix).map(String::from));
        assert_eq!(BTreeSet::from_iter(names), listed, "{folder}");
    }
}

#[test]
fn every_system_has_a_lesson_and_a_challenge() {
    let slugs = catalogue().all().map(|entry| entry.meta.slug.to_owned());
    let systems = BTreeSet::from_iter(slugs.filter(|slug| slug != "ping-pong"));
    for is_challenge in [false, true] {
        let listings = Listing::all()
            .into_iter()
            .filter(|own| !own.is_lab() && !own.is_real_failure() && own.is_challenge == is_challenge);
        assert_eq!(BTreeSet::from_iter(listings.flat_map(|own| own.systems)), systems);
    }
}

#[test]
fn an_edited_lesson_must_be_checked_again() {
    let markdown = "# Ping\n```run\nprotocol ping-pong\n```\nBefore";
    let lesson = check(catalogue(), markdown, &mut |_| ()).lesson.unwrap();
    let title = |text: &str| Prechecked::new(markdown, lesson.clone()).into_lesson(text).map(|own| own.title);
    assert_eq!(title(markdown).as_deref(), Some("Ping"));
    assert_eq!(title(&markdown.replace("Before", "After")), None);
}

fn check_listing(listing: &Listing, lesson: &Lesson) {
    let file = &listing.file;
    assert_eq!(lesson.title, listing.title, "{file}");
    if listing.is_lab() {
        return;
    }
    let predictions = lesson.pages.iter().filter(|page| matches!(page.next, Next::Predict(_)));
    let is_short = listing.is_challenge || listing.is_real_failure();
    assert!(is_short || predictions.count() >= 3, "{file} has too few predictions");
    assert!(lesson.tasks().next().is_some(), "{file} has no task");
    let systems = lesson.pages.iter().map(|page| Recipe::from_link(&page.run.to_link()).unwrap().protocol);
    assert_eq!(BTreeSet::from_iter(systems), listing.systems, "{file}");
}

/// Grades the task's sample solution truncated at its first, middle and second-to-last step, and returns the feedback on what is missing.
fn missing_until_solved(file: &str, task: &Task) -> String {
    let mut text = format!("# {file}: {}\n", task.goal);
    let mut grader = Grader::new(catalogue(), task).unwrap();
    let solution = &task.solution.as_ref().unwrap_or_else(|| panic!("{file} lacks a sample solution")).run;
    assert_eq!(grader.solving_scenario(), None, "{file}: give task {} another seed or start", task.id);
    let (start, end) = (task.start.length, solution.length);
    for length in [start, start.midpoint(end), end - 1] {
        let grade = grader.grade_and_explain(&Recipe { length, ..solution.clone() });
        assert_eq!(grade.dead_end, None, "{file}");
        writeln!(text, "{length} {}", grade.missing.unwrap()).unwrap();
    }
    assert_eq!(grader.grade_and_explain(solution).missing, None, "{file}");
    text
}

fn check_prechecked_file(lesson_file: &str, prechecked: &Prechecked) {
    let bytes = postcard::to_vec(prechecked).unwrap();
    let file = Path::new(PRECHECKED).join(lesson_file).with_extension("bin");
    if env::var_os("UPDATE_EXPECT").is_some() {
        fs::write(&file, &bytes).unwrap();
    }
    let is_current = fs::read(&file).is_ok_and(|stored| stored == bytes);
    assert!(is_current, "{} is out of date: run `cargo xtask generate lessons`", file.display());
}
