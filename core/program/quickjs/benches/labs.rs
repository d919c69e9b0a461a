//! How fair the built-in labs are: whether right solutions pass under every seed, and how often another seed changes the mark of a
//! wrong one.
//!
//! `LABS` names some labs, separated by commas. `RIGHT_SEEDS` and `WRONG_SEEDS` set the numbers of seeds, 20 and 3 by default.

#[path = "../tests/labs/fixtures.rs"]
mod fixtures;

use fixtures::Lab;
use playground_service::check::Verdict;
use playground_service::lab::{StageResult, Tester};
use std::sync::Mutex;

const LABS: &str = "echo,unique-ids,exactly-once,broadcast,counter,register,paxos,raft";
/// The spacing between the base seeds that are tested. It is large because the runs of a lab stage use consecutive seeds.
const SEED_STEP: u64 = 48_150;

fn main() {
    let count =
        |name, default| std::env::var(name).map_or(default, |text| text.parse().expect("it is a number"));
    let (right_seeds, wrong_seeds) = (count("RIGHT_SEEDS", 20), count("WRONG_SEEDS", 3));
    let mut all_pass = true;
    for name in std::env::var("LABS").as_deref().unwrap_or(LABS).split(',') {
        let lab = Lab::read(name);
        let solutions = lab.solutions();
        let results =
            test_all(&lab, &Vec::from_iter(solutions.iter().map(|file| lab.file(file))), right_seeds);
        for (file, by_seed) in solutions.iter().zip(&results) {
            for result in by_seed.iter().flatten().filter(|own| own.verdict != Verdict::Passed) {
                println!("{name}: {file} does not pass. {}", result.sentence);
                all_pass = false;
            }
        }
        println!("{name}: {} right solutions tested under {right_seeds} seeds", solutions.len());
        report_marks(name, &lab, wrong_seeds);
    }
    assert!(all_pass, "a right solution does not pass");
}

fn report_marks(name: &str, lab: &Lab, seeds: u64) {
    let mistakes = lab.mistakes();
    let results = test_all(lab, &Vec::from_iter(mistakes.iter().map(|own| own.source.clone())), seeds);
    let full: u32 = lab.published.stages.iter().map(|own| own.points).sum();
    let (mut changed, mut points, mut passed) = (0, 0, 0);
    for (mistake, by_seed) in mistakes.iter().zip(results) {
        assert!(
            by_seed.first().is_none_or(|stages| stages[mistake.stage - 1].failure.is_some()),
            "the students' seed misses “{}”, which seed {} catches",
            mistake.title,
            mistake.seed
        );
        let marks =
            Vec::from_iter(by_seed.iter().map(|stages| stages.iter().map(|own| own.points).sum::<u32>()));
        for mark in marks.iter().skip(1).filter(|mark| **mark != marks[0]) {
            changed += 1;
            points += mark.abs_diff(marks[0]);
            passed += u32::from(*mark == full);
        }
        if marks.iter().any(|mark| *mark != marks[0]) {
            println!("{name}: {marks:?} for “{}”, a mistake of stage {}", mistake.title, mistake.stage);
        }
    }
    let tests = mistakes.len() as u64 * seeds.saturating_sub(1);
    println!(
        "{name}: another seed changes {changed} of {tests} marks of wrong solutions, by {points} points in all, {passed} to full marks"
    );
}

/// Tests each of `sources` against `lab` with `seeds` different seeds, in parallel. The result is indexed as `[source][seed][stage]`.
/// The first seed is the one used to test students' programs.
fn test_all(lab: &Lab, sources: &[String], seeds: u64) -> Vec<Vec<Vec<StageResult>>> {
    let mut results = vec![vec![vec![]; seeds as usize]; sources.len()];
    let tests = sources
        .iter()
        .zip(&mut results)
        .flat_map(|(source, own)| (0..).zip(own).map(move |test| (source, test)));
    let queue = Mutex::new(tests);
    let next = || queue.lock().unwrap().next();
    let work = || {
        while let Some((source, (index, result))) = next() {
            let tester = Tester {
                seed: 1 + SEED_STEP * index,
                shortens: false,
                ..Tester::new(playground_quickjs::catalogue(&[]))
            };
            *result = tester
                .test_each(source, &lab.published.stages, 1)
                .map(|own| own.unwrap_or_else(|why| why.to_result()))
                .collect();
        }
    };
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| (0..cores).for_each(|_| _ = scope.spawn(work)));
    results
}
