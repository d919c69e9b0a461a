//! The `homework-vary:` lines of the built-in course. Every combination of values is played, since any student may draw it.

use crate::{COURSE, catalogue, checked};
use expect_test::expect_file;
use playground_core::recipe::Recipe;
use playground_course::assignment::{Selection, derive, id_of};
use playground_course::lesson::{Grader, StudentId, Task, check_for};
use playground_engine::internal::revisions::unstated_link;
use std::fs;

const RUN_FENCE: &str = "```run\n";
const VARY_KEY: &str = "homework-vary: ";

#[test]
fn every_homework_variant_is_solvable_distinct_and_unchanged() {
    let student = StudentId::parse("s1").unwrap();
    let mut pins = vec![];
    for entry in fs::read_dir(COURSE).unwrap() {
        let file = entry.unwrap().file_name().into_string().unwrap();
        let markdown = fs::read_to_string(format!("{COURSE}/{file}")).unwrap();
        let runs = Vec::from_iter(markdown.split(RUN_FENCE).filter(|run| run.contains(VARY_KEY)));
        if !markdown.contains("```task\n") {
            continue;
        }
        let homework = derive(&markdown, &Selection::default()).expect(&file);
        let lesson = check_for(catalogue(), &homework, Some(&student), &mut |_| ()).lesson.expect(&file);
        pins.extend(lesson.tasks().map(|task| format!("{file} {}: {}\n", task.id, describe(task))));
        let drawn = Vec::from_iter(lesson.tasks().filter(|task| task.is_varied));
        assert_eq!(drawn.len(), runs.len(), "{file}");
        for (run, task) in runs.into_iter().zip(drawn) {
            let variants = Vec::from_iter(combinations(run).iter().map(|run| solved_task(run)));
            check_differences(&variants);
            // The pins are those of homework links that state no revision.
            let variants = if lesson.has_corrected_system {
                Vec::from_iter(combinations(run).iter().map(|run| uncorrected_task(run)))
            } else {
                variants
            };
            assert!(variants.iter().any(|variant| is_same_problem(variant, task)), "{file}: {}", task.id);
            let hash = id_of(&String::from_iter(variants.iter().map(describe)));
            pins.push(format!("{file} {}: {} variants, hash {hash}\n", task.id, variants.len()));
        }
    }
    // Only add lines to this file: a changed line can fail answers that students have already handed in.
    pins.sort();
    expect_file!["homework_tasks.txt"].assert_eq(&pins.concat());
}

/// Describes what an answer to a task is graded against.
fn describe(task: &Task) -> String {
    let Task { start, goal, lasts, faults_max, allowed, points, .. } = task;
    format!(
        "{} | {goal} | lasts {lasts:?}, faults {faults_max:?}, allow {allowed:?}, points {points}",
        unstated_link(start)
    )
}

/// Returns the text of a run for each combination of its variables' values.
fn combinations(run: &str) -> Vec<String> {
    let plain: String = run.split_inclusive('\n').filter(|line| !line.starts_with(VARY_KEY)).collect();
    let mut texts = vec![plain];
    for variable in run.lines().filter_map(|line| line.strip_prefix(VARY_KEY)) {
        let (name, domain) = variable.split_once(' ').unwrap();
        let placeholder = format!("{{{name}}}");
        let mut filled = vec![];
        for value in values(domain) {
            filled.extend(texts.iter().map(|text| text.replace(&placeholder, &value)));
        }
        texts = filled;
    }
    texts
}

/// Returns the values of `among a, b` or `from 1 to 9`.
fn values(domain: &str) -> Vec<String> {
    if let Some(list) = domain.strip_prefix("among ") {
        return list.split(", ").map(String::from).collect();
    }
    let (first, last) = domain.strip_prefix("from ").unwrap().split_once(" to ").unwrap();
    let range = first.parse::<u32>().unwrap()..=last.parse::<u32>().unwrap();
    range.map(|number| number.to_string()).collect()
}

/// Checks a run with its `expect:` lines and its sample solution, and returns its task.
fn solved_task(run: &str) -> Task {
    let result = checked(&format!("# Variant\n\n{RUN_FENCE}{run}"));
    assert_eq!(result.diagnostics, [], "{run}");
    let lesson = result.lesson.unwrap();
    lesson.tasks().next().unwrap().clone()
}

/// Returns the task of a run, as homework that was set before its system was corrected.
fn uncorrected_task(run: &str) -> Task {
    let homework = derive(&format!("# Variant\n\n{RUN_FENCE}{run}"), &Selection::default()).unwrap();
    checked(&homework).lesson.unwrap().tasks().next().unwrap().clone()
}

/// Checks that no variant repeats another, or accepts the solution of a variant whose start it shares.
fn check_differences(variants: &[Task]) {
    let mut solutions: Vec<Recipe> = vec![];
    for task in variants {
        let mut grader = Grader::new(catalogue(), task).unwrap();
        assert_eq!(grader.solving_scenario(), None, "{}", task.start.to_link());
        for solution in &solutions {
            let is_shared = grader.is_continued_by(solution) && grader.grade(solution).passes();
            assert!(!is_shared, "{}: another variant's link passes {}", task.id, task.start.to_link());
        }
        solutions.push(task.solution.as_ref().unwrap().run.clone());
    }
}

fn is_same_problem(one: &Task, other: &Task) -> bool {
    one.start == other.start && one.goal == other.goal
}
