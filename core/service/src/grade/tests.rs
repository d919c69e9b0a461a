//! Tests of grading in slices and on threads.

use super::*;
use crate::catalogue;
use playground_course::lesson;
use playground_engine::recipe::Recipe;

const LESSON: &str = "# Elections
```run
protocol raft
until there is a leader
```
```task
question: Leave the cluster without a leader.
goal: there is no leader
solution:
  crash leader
```";

/// Returns the request for a list with one answer that passes and one that fails.
fn request() -> Request {
    let lesson = lesson::check(catalogue(), LESSON, &mut |_| ()).lesson.unwrap();
    let tasks: Vec<_> = lesson.tasks().cloned().collect();
    let links = [&tasks[0].solution.as_ref().unwrap().run, &tasks[0].start].map(Recipe::to_link);
    Request { assignment: Assignment::new(&lesson, LESSON), input: Input::of_file("a.csv", links.join("\n")) }
}

#[test]
fn an_answer_that_was_not_reached_neither_passes_nor_fails() {
    let mut grading = Grading::start(catalogue(), request()).unwrap();
    assert_eq!((grading.advance(), grading.progress()), (Status::Running, Progress { done: 1, total: 2 }));
    let Report { verdict, sentence, .. } = grading.report().unwrap();
    assert_eq!(
        (verdict, &*sentence),
        (Verdict::Partial, "2 answers: 1 passed, 0 failed, 1 not graded, 0 identical to another.")
    );
    assert_eq!([grading.advance(), grading.advance()], [Status::Finished; 2]);
    let Report { verdict, sentence, .. } = grading.report().unwrap();
    assert_eq!(
        (verdict, &*sentence),
        (Verdict::Complete, "2 answers: 1 passed, 1 failed, 0 identical to another.")
    );
}

#[test]
fn jobs_give_the_same_report_as_slices_and_stop_when_told() {
    let [mut in_slices, in_jobs] = [(); 2].map(|()| Grading::start(catalogue(), request()).unwrap());
    in_slices.advance_until(|_| false);
    in_jobs.jobs(2, &|progress| progress.done == 1).into_iter().for_each(|job| job());
    assert_eq!(in_jobs.progress().done, 1);
    in_jobs.jobs(2, &|_| false).into_iter().for_each(|job| job());
    assert_eq!(in_jobs.report(), in_slices.report());
}

#[test]
fn an_error_names_the_list() {
    let error = Grading::start(catalogue(), Request { input: Input::of_file("a.csv", ""), ..request() })
        .err()
        .unwrap();
    assert!(error.starts_with("“a.csv” "), "{error}");
}

#[test]
fn a_long_run_is_replayed_after_the_others() {
    let request = request();
    let task = &request.assignment.tasks[0];
    let long = Recipe { length: 1_000_000, ..task.start.clone() };
    let links = [&long, &task.solution.as_ref().unwrap().run].map(Recipe::to_link);
    let input = Input::of_file("a.csv", links.join("\n"));
    let mut grading = Grading::start(catalogue(), Request { input, ..request }).unwrap();
    grading.advance();
    let answers = grading.report().unwrap().results.answers;
    assert_eq!([answers[0].verdict.name(), answers[1].verdict.name()], ["not graded", "pass"]);
}
