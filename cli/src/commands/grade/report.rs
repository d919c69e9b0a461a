//! The summary and the JSON of `quorum grade`.

use crate::output::report::{BAD, FAINT, GOOD, PLAIN, Report, STRONG, WARNING, cell, number_cell};
use crate::work::Partial;
use playground_course::homework::{Answer, Mark, Purpose, Results, Subject, TaskStatus, Verdict};
use serde_json::{Value, json};

/// The greatest width of a name in the summary, in characters.
const NAME_CHARS_MAX: usize = 28;

/// The results of grading students' links.
pub(super) struct Outcome {
    pub(super) results: Results,
    /// The totals as a sentence.
    pub(super) sentence: String,
    pub(super) partial: Option<Partial>,
}

impl Outcome {
    pub(super) fn summarize(&self, report: &mut Report) {
        report.paragraph(STRONG, &self.results.title);
        self.results.notes.iter().for_each(|note| report.paragraph(FAINT, note));
        self.results.warnings.iter().for_each(|warning| report.paragraph(WARNING, warning));
        report.blank();
        let header =
            ["line", "student", "task", "result", "goal", "faults", "remarks"].map(|text| cell(FAINT, text));
        let rows = self.results.answers.iter().map(|answer| {
            let missed = if answer.is_goal_reached == Some(false) { "no" } else { "" };
            [
                number_cell(FAINT, answer.line.to_string()),
                cell(PLAIN, shortened(answer.student.label())),
                cell(PLAIN, answer.task.as_deref().unwrap_or_default()),
                cell(style_of(answer.verdict), answer.result_name()),
                cell(PLAIN, answer.goal_step.map_or(missed.into(), |step| format!("step {step}"))),
                number_cell(PLAIN, answer.faults.map(|faults| faults.to_string()).unwrap_or_default()),
                cell(PLAIN, self.results.remarks(answer, str::to_owned).join("; ")),
            ]
        });
        report.table(std::iter::once(header).chain(rows));
        report.blank();
        report.paragraph(FAINT, &self.sentence);
        report.blank();
        if self.results.points_max() > 1 {
            self.summarize_points(report);
        }
        self.summarize_tasks(report);
        self.summarize_missed(report);
        report.paragraph(STRONG, &format!("{}.", self.results.class_heading()));
        if let Some(partial) = self.partial {
            report.paragraph(WARNING, partial.notice());
        }
    }

    fn summarize_points(&self, report: &mut Report) {
        let rows = self.results.marks.iter().map(|mark| {
            let total =
                mark.total().map(|total| cell(PLAIN, format!("{total} of {}", self.results.points_max())));
            [
                cell(PLAIN, shortened(mark.student.label())),
                total.unwrap_or_else(|| cell(WARNING, if mark.is_kept { "no mark" } else { "not graded" })),
                cell(PLAIN, self.shortfalls(mark)),
            ]
        });
        report.table(
            std::iter::once(["student", "points", "remarks"].map(|text| cell(FAINT, text))).chain(rows),
        );
        report.blank();
    }

    /// Lists the tasks that a student has not passed, by status, and then the mark's remarks.
    fn shortfalls(&self, mark: &Mark) -> String {
        let statuses = TaskStatus::ALL.into_iter().filter(|status| *status != TaskStatus::Passed);
        let clauses = statuses.filter_map(|status| {
            let tasks = self.results.tasks.iter().zip(&mark.tasks);
            let ids: Vec<_> =
                tasks.filter(|(_, result)| result.status == status).map(|((id, _), _)| id.as_str()).collect();
            (!ids.is_empty()).then(|| format!("{}: {}", status.name(), ids.join(", ")))
        });
        clauses.chain(mark.remarks.iter().cloned()).collect::<Vec<_>>().join("; ")
    }

    fn summarize_tasks(&self, report: &mut Report) {
        let rows = self.results.tasks.iter().enumerate().map(|(task, (id, _))| {
            let counts = TaskStatus::ALL.map(|status| (self.results.count_students(status, task), status));
            let counts =
                counts.iter().filter(|(count, status)| *count > 0 || *status != TaskStatus::PartlyRight);
            let counts = Vec::from_iter(counts.map(|(count, status)| format!("{count} {}", status.name())));
            [cell(PLAIN, id.as_str()), cell(PLAIN, counts.join(", "))]
        });
        report.table(std::iter::once(["task", "students"].map(|text| cell(FAINT, text))).chain(rows));
        report.blank();
    }

    fn summarize_missed(&self, report: &mut Report) {
        let missed = self.results.missed_questions();
        if !missed.is_empty() {
            let rows = missed.iter().map(|(id, title, percent)| {
                [cell(PLAIN, *id), number_cell(PLAIN, format!("{percent} %")), cell(PLAIN, *title)]
            });
            report.table(
                std::iter::once(["question", "missed", "title"].map(|text| cell(FAINT, text))).chain(rows),
            );
            report.blank();
        }
    }

    /// Returns the numbers of the columns that were used for a purpose.
    fn columns(&self, purpose: Purpose) -> Vec<usize> {
        self.results
            .choices
            .iter()
            .filter(|choice| choice.purpose == purpose)
            .flat_map(|choice| choice.chosen())
            .collect()
    }

    fn mark_json(&self, mark: &Mark) -> Value {
        let points: Value = self
            .results
            .tasks
            .iter()
            .zip(&mark.points)
            .map(|((id, _), points)| (id, json!(points)))
            .collect();
        let tasks = self.results.tasks.iter().zip(&mark.tasks).map(
            |((id, _), result)| json!({ "id": id, "status": result.status.name(), "answer": result.answer }),
        );
        json!({
            "student": mark.student,
            "points": points,
            "total": mark.total(),
            "tasks": tasks.collect::<Value>(),
            "notes": mark.remarks,
        })
    }

    fn task_json(&self, task: usize) -> Value {
        let (id, points) = &self.results.tasks[task];
        let count = |status| self.results.count_students(status, task);
        json!({
            "id": id,
            "points": points,
            "passed": count(TaskStatus::Passed),
            "partly_right": count(TaskStatus::PartlyRight),
            "failed": count(TaskStatus::Failed),
            "not_attempted": count(TaskStatus::NotAttempted),
            "not_graded": count(TaskStatus::NotGraded),
        })
    }

    pub(super) fn json(&self) -> Value {
        let Results { answers, groups, notes, .. } = &self.results;
        let totals = self.results.totals();
        let lines = |group: &Vec<usize>| group.iter().map(|index| answers[*index].line).collect::<Value>();
        let mut json = json!({
            "lesson": self.results.title,
            "totals": { "answers": totals.answers, "passed": totals.passed, "partly_right": totals.partly_right,
                "failed": totals.failed, "identical": totals.identical },
            "answers": answers.iter().map(answer_json).collect::<Value>(),
            "identical_groups": groups.iter().map(lines).collect::<Value>(),
            "marks": self.results.marks.iter().map(|mark| self.mark_json(mark)).collect::<Value>(),
            "tasks": (0..self.results.tasks.len()).map(|task| self.task_json(task)).collect::<Value>(),
            "points_max": self.results.points_max(),
            "answer_columns": self.columns(Purpose::Answers),
            "id_column": self.columns(Purpose::Ids).first(),
            "notes": notes,
            "warnings": self.results.warnings,
        });
        if let Some(partial) = self.partial {
            json["partial"] = json!(partial);
        }
        json
    }
}

pub(super) fn style_of(verdict: Verdict) -> anstyle::Style {
    match verdict {
        Verdict::Pass => GOOD,
        Verdict::Fail => BAD,
        Verdict::NotGraded => WARNING,
    }
}

fn shortened(name: &str) -> String {
    if name.chars().count() <= NAME_CHARS_MAX {
        return name.into();
    }
    name.chars().take(NAME_CHARS_MAX - 1).chain(['…']).collect()
}

fn answer_json(answer: &Answer) -> Value {
    json!({
        "line": answer.line,
        "student": answer.student,
        "task": answer.task,
        "result": answer.result_name(),
        "score": answer.score,
        "goal_reached": answer.is_goal_reached,
        "goal_step": answer.goal_step,
        "faults": answer.faults,
        "start_changed": answer.has_changed_start,
        "settings_changed": answer.has_changed_settings,
        "other_lesson": answer.subject == Subject::OtherLesson,
        "problems": answer.problems,
        "identical_group": answer.group,
        "same_as_sample_solution": answer.is_sample_solution,
        "notes": answer.notes,
        "link": answer.link,
    })
}
