//! Turns the grades of a row's links into its results, and finds identical answers.

use super::held;
use super::input::listed;
use super::links::{Link, Target};
use super::list::{Submission, by_student};
use super::origin::{LessonNames, Stray};
use super::plan::{Plan, Work, named_task};
use super::questions::Key;
use super::results::{Answer, Mark, Results, Subject, Verdict};
use super::review::review;
use crate::lesson::{GoalStatus, Grade, Problem, StudentId, Task};
use playground_engine::action::Command;
use playground_engine::recipe::Recipe;
use std::collections::HashMap;
use std::sync::atomic::Ordering::Relaxed;

/// Why a student who has copied the address bar is not graded. The solved tasks are still in that student's browser.
const HOMEWORK_LINK: &str =
    "this is the link to the homework, which holds no answers: ask for the link from “Copy link to hand in”";

const NOTHING_GRADED: &str = "the link answers nothing that is being graded";

/// How good a candidate for a student's answer a link is, from worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// It may be the question's own link: a scenario's address, or a run without an action.
    Question,
    OtherTask,
    Stray,
    Damaged,
    Failed,
    NotGraded,
    Passed,
}

/// A link with the task that it is taken to answer.
struct Attempt<'a> {
    link: &'a Link,
    /// The link's index in [`Plan::replays`].
    replay: Option<usize>,
    task: Option<usize>,
    other_task: Option<usize>,
    grade: Option<&'a Grade>,
    /// If the link does not belong to this student's variant of the lesson, the reason.
    mismatch: Option<String>,
    /// The evidence, if any, that the link answers none of the tasks.
    stray: Option<Stray>,
    /// Whether the task is [not graded](Task::ungraded).
    is_ungraded: bool,
}

impl Attempt<'_> {
    fn rank(&self) -> Rank {
        match (&self.link.target, self.grade) {
            (Target::Scenario(_) | Target::NoAnswers, _) => Rank::Question,
            (_, Some(grade)) if grade.passes() && self.mismatch.is_none() => Rank::Passed,
            (Target::Run(_), None) => Rank::NotGraded,
            _ if self.other_task.is_some() => Rank::OtherTask,
            _ if self.stray.is_some() => Rank::Stray,
            (_, None) => Rank::Damaged,
            // An ungraded task must not outrank a graded task that the link may also answer.
            _ if self.is_ungraded => Rank::Failed,
            (_, Some(grade)) if grade.actions.is_empty() && grade.problems.is_empty() => Rank::Question,
            _ => Rank::Failed,
        }
    }
}

/// What identical answers share: the task, the seed and parameters if those can vary, and the commands.
type Likeness<'a> =
    (usize, Option<(u64, &'a [(String, u64)], &'a [u64], &'a [String])>, &'a [(u64, Command)]);

pub(super) fn results(plan: &Plan) -> Results {
    let (list, students) = (&plan.list, by_student(&plan.list.submissions));
    let names = LessonNames::of(plan);
    let mut rows: Vec<_> = list
        .submissions
        .iter()
        .zip(&plan.work)
        .map(|(own, work)| answers_of(plan, &names, own, work))
        .collect();
    let questions = Vec::from_iter(plan.assignment.graded_questions());
    let tasks = plan.assignment.graded_tasks().map(|(_, task)| (task.id.clone(), task.points));
    let tasks = Vec::from_iter(tasks.chain(questions.iter().map(|own| (own.id.clone(), own.points))));
    for (mark, indices) in students.iter().enumerate() {
        for index in indices {
            rows[*index].iter_mut().for_each(|(answer, _)| answer.mark = mark);
        }
    }
    let (mut answers, likenesses): (Vec<Answer>, Vec<_>) = rows.into_iter().flatten().unzip();
    let mut answers_by_student = vec![vec![]; students.len()];
    for (index, answer) in answers.iter().enumerate() {
        answers_by_student[answer.mark].push(index);
    }
    let mut marks: Vec<_> = students
        .iter()
        .zip(&answers_by_student)
        .map(|(rows, indices)| Mark::new(&list.submissions[rows[0]], &tasks, &answers, indices))
        .collect();
    let mut warnings = review(plan, &students, &answers, &mut marks);
    let held = list.grade_columns.reader(&plan.assignment.title);
    for ((rows, mark), indices) in students.iter().zip(&mut marks).zip(&answers_by_student) {
        let first = &list.submissions[rows[0]];
        let mut links = rows.iter().flat_map(|row| &list.submissions[*row].links);
        mark.hold(held(&first.fields, first.has_extension), links.any(Link::is_work));
        indices.iter().for_each(|index| answers[*index].notes.extend(mark.held_remark()));
    }
    warnings.extend(held::warnings(&marks, &plan.assignment.title));
    let groups = group_identical(&mut answers, &likenesses);
    let repeated = students
        .iter()
        .filter(|own| own.len() > 1)
        .map(|own| list.submissions[own[0]].student.label().into());
    let repeated = Some(listed(repeated)).filter(|names| !names.is_empty());
    let note = repeated
        .map(|names| format!("Each of these has several rows, and one total of the best answers: {names}."));
    Results {
        title: plan.assignment.title.clone(),
        tasks,
        questions: questions.iter().map(|own| (own.id.clone(), own.title.clone())).collect(),
        marks,
        answers,
        groups,
        notes: list.notes.iter().cloned().chain(note).collect(),
        warnings,
        choices: list.choices.clone(),
        gradebook: list.gradebook.clone(),
        has_semicolons: list.has_semicolons,
    }
}

fn group_identical(answers: &mut [Answer], likenesses: &[Option<Likeness<'_>>]) -> Vec<Vec<usize>> {
    let (mut groups, mut indices) = (Vec::<Vec<usize>>::new(), HashMap::new());
    for (index, likeness) in likenesses.iter().enumerate().filter(|(_, own)| own.is_some()) {
        let group = *indices.entry(likeness).or_insert(groups.len());
        groups.resize(groups.len().max(group + 1), vec![]);
        groups[group].push(index);
    }
    // A student who hands in the same answer twice has copied from nobody.
    groups.retain(|group| group.iter().any(|index| answers[*index].mark != answers[group[0]].mark));
    for (number, group) in (1..).zip(&groups) {
        group.iter().for_each(|index| answers[*index].group = Some(number));
    }
    groups
}

/// Returns the answers of one submission, at least one.
fn answers_of<'a>(
    plan: &'a Plan,
    names: &LessonNames<'_>,
    submission: &'a Submission,
    work: &'a Result<Work, String>,
) -> Vec<(Answer, Option<Likeness<'a>>)> {
    let mut row = Row { plan, submission, tasks: &plan.assignment.tasks, keys: &plan.keys, student: None };
    let work = match work {
        Ok(work) => work,
        Err(why) => return vec![(row.not_graded(plan.only_task, Some(why.clone())), None)],
    };
    if let Some(variant) = work.variant.map(|index| &plan.variants[index]) {
        match variant.content.get() {
            Some(Ok(content)) => {
                (row.tasks, row.keys, row.student) = (&content.tasks, &content.keys, Some(&variant.student))
            }
            unbuilt => {
                let why = unbuilt.and_then(|content| content.as_ref().err()).cloned();
                return vec![(row.not_graded(plan.only_task, why), None)];
            }
        }
    }
    row.answers(&row.attempts(work, names))
}

/// A submission with the tasks and questions of its student.
struct Row<'a> {
    plan: &'a Plan,
    submission: &'a Submission,
    tasks: &'a [Task],
    keys: &'a [Key],
    student: Option<&'a StudentId>,
}

impl<'a> Row<'a> {
    /// Returns the links that are answers to tasks or hold no work, sorted by task.
    fn attempts(&self, work: &Work, names: &LessonNames<'_>) -> Vec<Attempt<'a>> {
        let (plan, mut attempts) = (self.plan, Vec::<Attempt<'a>>::new());
        let has_tasks = plan.assignment.graded_tasks().next().is_some();
        let links = self.submission.links.iter().zip(&work.replays);
        for (link, replay) in links.filter(|(link, _)| !link.is_work() || has_tasks && link.run().is_some()) {
            let outcome = replay.and_then(|index| plan.replays[index].outcome.get());
            let stray =
                outcome.filter(|outcome| !outcome.is_continued).and_then(|_| names.stray(link, self.tasks));
            let options = outcome.into_iter().flat_map(|outcome| {
                outcome.grades.iter().map(|(task, grade)| Attempt {
                    link,
                    replay: *replay,
                    task: Some(*task),
                    other_task: outcome.other_task.filter(|_| stray.is_none()),
                    grade: Some(grade),
                    mismatch: self.mismatch(link, *task, grade).filter(|_| stray.is_none()),
                    stray: stray.clone(),
                    is_ungraded: self.tasks[*task].ungraded.is_some(),
                })
            });
            let fit = |option: &Attempt<'_>| {
                let is_open =
                    !attempts.iter().any(|own| own.task == option.task && own.rank() == Rank::Passed);
                let is_reached =
                    option.grade.is_some_and(|grade| matches!(grade.goal, GoalStatus::Reached(_)));
                (option.rank().max(Rank::Failed), is_reached, is_open)
            };
            let best = options.rev().max_by_key(fit).unwrap_or_else(|| {
                let named = named_task(self.tasks, link);
                let task = plan.only_task.or(named);
                Attempt {
                    link,
                    replay: *replay,
                    task,
                    other_task: named.filter(|_| named != task),
                    grade: None,
                    mismatch: None,
                    stray: None,
                    is_ungraded: false,
                }
            });
            attempts.push(best);
        }
        if attempts.iter().any(|attempt| attempt.rank() > Rank::OtherTask) {
            attempts.retain(|attempt| attempt.rank() > Rank::OtherTask);
        }
        attempts.sort_by_key(|attempt| attempt.task.unwrap_or(usize::MAX));
        attempts
    }

    fn mismatch(&self, link: &Link, task: usize, grade: &Grade) -> Option<String> {
        let own =
            self.student.filter(|_| self.tasks[task].is_varied && self.tasks[task].ungraded.is_none())?;
        if let Some(other) = link.student.as_ref().filter(|other| *other != own) {
            return Some(format!("the link was made for the id {other}, and this student's id is {own}"));
        }
        let change = grade
            .problems
            .iter()
            .find(|own| matches!(own, Problem::ChangedSettings(_) | Problem::ChangedStart(_)))?;
        Some(format!("the run is not from the variant for the id {own} ({change})"))
    }

    fn answers(&self, attempts: &[Attempt<'a>]) -> Vec<(Answer, Option<Likeness<'a>>)> {
        let mut answers = vec![];
        for same_task in attempts.chunk_by(|one, other| one.task == other.task) {
            // Of equally good links, this is the last.
            let Some(best) = same_task.iter().max_by_key(|attempt| attempt.rank()) else { continue };
            let mut answer = self.answer(best);
            if best.stray.is_none() {
                let stray = same_task.iter().find_map(|attempt| attempt.stray.as_ref());
                answer.notes.extend(stray.map(|stray| format!("a further link {}", stray.predicate)));
            }
            let count = same_task.iter().filter(|attempt| attempt.rank() > Rank::Stray).count();
            if count > 1 {
                answer.notes.push(format!("the row has {count} links for this task, and the best counts"));
            }
            answers.push((answer, self.likeness(best)));
        }
        let has_only_homework_link = self.submission.has_homework_link && self.submission.links.is_empty();
        let doubt =
            self.submission.doubt.clone().or_else(|| has_only_homework_link.then(|| HOMEWORK_LINK.into()));
        for (task, _) in self
            .plan
            .assignment
            .graded_tasks()
            .filter(|(task, _)| attempts.iter().all(|own| own.task != Some(*task)))
        {
            let why = doubt.clone().or_else(|| self.reason_not_to_fail(task));
            answers.extend(why.map(|why| (self.not_graded(Some(task), Some(why)), None)));
        }
        for key in self.keys {
            let blank = Answer { task: Some(key.id.clone()), ..self.blank(None) };
            let marked = key.mark(&self.submission.links, self.student, &blank);
            let unread =
                doubt.clone().map(|why| Answer { verdict: Verdict::NotGraded, problems: vec![why], ..blank });
            answers.extend(marked.or(unread).map(|answer| (answer, None)));
        }
        if answers.is_empty() {
            answers.push((
                Answer {
                    subject: Subject::Nothing,
                    problems: vec![
                        if self.submission.links.is_empty() {
                            self.submission.absence
                        } else {
                            NOTHING_GRADED
                        }
                        .into(),
                    ],
                    ..self.blank(self.plan.only_task)
                },
                None,
            ));
        }
        answers
    }

    fn answer(&self, attempt: &Attempt<'_>) -> Answer {
        let mut answer = self.blank(attempt.task);
        match (&attempt.link.target, attempt.task.zip(attempt.grade)) {
            (Target::Scenario(address), _) => {
                answer
                    .problems
                    .push(format!("#{address} is a scenario's address, not the student's own run"));
            }
            (Target::NoAnswers | Target::Reply(_), _) => {
                answer.subject = Subject::Nothing;
                answer.problems.push("the link holds no solved task".into());
            }
            (Target::Damaged { error, .. }, _) => {
                answer.problems.push(error.clone());
                if attempt.task.is_none() {
                    answer.subject = Subject::Lost;
                }
            }
            (Target::Run(_), None) => {
                answer.verdict = Verdict::NotGraded;
                match attempt.replay.map(|index| self.plan.replays[index].has_begun.load(Relaxed)) {
                    None => answer.problems.push("the row's links are too long to replay them all".into()),
                    Some(true) => answer.problems.push("the replay was abandoned before its end".into()),
                    Some(false) => {}
                }
            }
            (Target::Run(run), _) if attempt.is_ungraded => {
                answer.link = Some(format!("{}@{}", run.to_link(), run.length))
            }
            (Target::Run(run), Some((task, grade))) => {
                record(&mut answer, grade, run, &self.tasks[task].start)
            }
        }
        if let Some(stray) = &attempt.stray {
            answer.subject = stray.subject;
            answer.problems = vec![format!("the link {}", stray.predicate)];
        } else if attempt.other_task.is_some() {
            answer.subject = Subject::OtherTask;
        }
        if let Some(mismatch) = &attempt.mismatch {
            (answer.verdict, answer.problems) = (Verdict::Fail, vec![mismatch.clone()]);
            // These values were measured from a start that this run does not have.
            (answer.is_goal_reached, answer.goal_step, answer.faults) = (None, None, None);
        } else if let (Verdict::Fail, Some(why)) =
            (answer.verdict, attempt.task.and_then(|task| self.reason_not_to_fail(task)))
        {
            answer.verdict = Verdict::NotGraded;
            answer.problems.push(why);
        }
        answer
            .notes
            .extend(attempt.other_task.map(|task| format!("the link is for task {}", self.tasks[task].id)));
        answer.notes.extend(self.submission.doubt.clone());
        answer
    }

    /// Returns the reason, if any, why failing the student on `task` would be unfair: it cannot be graded, or their variant may be unsolvable.
    fn reason_not_to_fail(&self, task: usize) -> Option<String> {
        if let Some(warning) = &self.tasks[task].ungraded {
            return Some(warning.text.clone());
        }
        let is_lost =
            self.plan.assignment.tasks[task].solution.is_some() && self.tasks[task].solution.is_none();
        is_lost.then(|| "the sample solution fails in this student's variant, which may be impossible".into())
    }

    fn likeness(&self, attempt: &Attempt<'a>) -> Option<Likeness<'a>> {
        let (task, run) = (attempt.task?, attempt.link.run()?);
        let actions = &attempt.grade?.actions;
        let (last_step, _) = actions.last()?;
        if !self.tasks[task].is_varied {
            return Some((task, None, actions));
        }
        let count = run.commands.partition_point(|(step, _)| step <= last_step);
        Some((task, Some((run.seed, &run.params, &run.node_numbers, &run.given)), &run.commands[..count]))
    }

    fn not_graded(&self, task: Option<usize>, why: Option<String>) -> Answer {
        Answer { verdict: Verdict::NotGraded, problems: Vec::from_iter(why), ..self.blank(task) }
    }

    fn blank(&self, task: Option<usize>) -> Answer {
        Answer {
            line: self.submission.line,
            student: self.submission.student.clone(),
            task: task.map(|task| self.plan.assignment.tasks[task].id.clone()),
            notes: self.submission.notes.clone(),
            ..Answer::default()
        }
    }
}

fn record(answer: &mut Answer, grade: &Grade, run: &Recipe, start: &Recipe) {
    let has = |test: fn(&Problem) -> bool| Some(grade.problems.iter().any(test));
    answer.verdict = match grade.problems[..] {
        [Problem::OlderRevision] => Verdict::NotGraded,
        _ if grade.passes() => Verdict::Pass,
        _ => Verdict::Fail,
    };
    answer.is_sample_solution = grade.is_sample_solution;
    answer.notes.extend(
        grade.same_as_scenario.iter().map(|address| format!("same as the built-in scenario {address}")),
    );
    answer.has_changed_settings = has(|problem| matches!(problem, Problem::ChangedSettings(_)));
    // The grader does not look into a run of another protocol.
    if run.protocol == start.protocol {
        answer.faults = Some(grade.faults);
        answer.has_changed_start = has(|problem| matches!(problem, Problem::ChangedStart(_)));
    }
    match grade.goal {
        GoalStatus::Reached(step) => (answer.is_goal_reached, answer.goal_step) = (Some(true), Some(step)),
        GoalStatus::NotReached => {
            answer.is_goal_reached = Some(false);
            answer.problems.push(format!("the run ends at step {} without reaching the goal", run.length));
        }
        GoalStatus::Unknown => {}
    }
    answer.problems.extend(grade.problems.iter().map(Problem::to_string));
    answer.link = Some(format!("{}@{}", run.to_link(), answer.goal_step.unwrap_or(run.length)));
}
