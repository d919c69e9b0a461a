//! The summary and the JSON of `quorum lesson check`.

use crate::output::report::{BAD, FAINT, GOOD, PLAIN, Report, WARNING, cell};
use playground_course::lesson::{
    Checked, Diagnostic, Lab, Lesson, Next, Page, ProtectionVerdict, QuestionBlock, Severity, Task,
    TaskVariants,
};
use playground_service::lab::mutation::Measurement;
use playground_service::protection;
use playground_service::text::{counted, grouped};
use serde_json::{Value, json};

/// The result of checking one file.
pub(super) struct FileResult {
    pub(super) name: String,
    pub(super) checked: Checked,
    /// The id of each challenge that was checked, with its verdict.
    pub(super) protections: Vec<(String, protection::Report)>,
    /// The number of students for whom a varied lesson is played.
    pub(super) students: usize,
    pub(super) variants: Vec<TaskVariants>,
    pub(super) mutants: Option<Measurement>,
    pub(super) passes: bool,
}

impl FileResult {
    pub(super) fn summarize(&self, report: &mut Report) {
        let (style, verdict) = if self.passes { (GOOD, "ok") } else { (BAD, "FAILED") };
        let title =
            self.checked.lesson.as_ref().map_or(String::new(), |lesson| format!(": {}", lesson.title));
        report.line(&[(style, verdict), (PLAIN, &format!(" {}{title}", self.name))]);
        // Editors recognise `FILE:LINE:COLUMN`, so these lines are not wrapped.
        for Diagnostic { line, column, severity, text } in &self.checked.diagnostics {
            let style = if *severity == Severity::Error { BAD } else { WARNING };
            let place = format!("{}:{line}:{column}: ", self.name);
            report.line(&[(PLAIN, &place), (style, severity_name(*severity)), (PLAIN, &format!(": {text}"))]);
        }
        let pages = self.checked.lesson.iter().flat_map(|lesson| &lesson.pages);
        let rows = pages.filter_map(|page| match &page.next {
            Next::Predict(own) => Some((own.line, "prediction".into(), own.options[own.correct].clone())),
            Next::Task(task) => Some((task.line, format!("task {}", task.id), solution_text(task))),
            _ => None,
        });
        let questions = self.checked.lesson.iter().flat_map(Lesson::questions);
        let mut rows = Vec::from_iter(
            rows.chain(questions.map(|own| (own.line, format!("question {}", own.id), question_text(own)))),
        );
        rows.sort();
        report.table(rows.into_iter().map(|(line, what, result)| {
            [cell(FAINT, format!("line {line}")), cell(PLAIN, what), cell(PLAIN, result)]
        }));
        if let Some(lab) = self.lab().filter(|_| self.passes) {
            let stages = counted(lab.stages.len() as u64, "stage");
            let points = counted(lab.stages.iter().map(|own| u64::from(own.points)).sum(), "point");
            let solution =
                if lab.solution.is_some() { "Its solution was tested" } else { "It has no solution to test" };
            report.line(&[(PLAIN, &format!("  The lab has {stages}, for {points}. {solution}."))]);
        }
        for TaskVariants { task, solved, .. } in &self.variants {
            let ids = counted(self.students as u64, "id");
            let text = format!(
                "  Task {task} varies: its sample solution passes for {} of {ids}.",
                grouped(*solved as u64)
            );
            report.line(&[(PLAIN, &text)]);
        }
        for (id, protection) in &self.protections {
            let (_, text) = protection_words(protection);
            report.paragraph(PLAIN, &format!("With the protection of task {id}: {text}"));
        }
        if let Some(measurement) = &self.mutants {
            super::mutants::summarize(measurement, report);
        }
    }

    fn lab(&self) -> Option<&Lab> {
        self.checked.lesson.as_ref()?.lab.as_ref()
    }

    pub(super) fn json(&self) -> Value {
        let lesson = self.checked.lesson.as_ref();
        let diagnostics = self.checked.diagnostics.iter().map(|own| {
            json!({ "line": own.line, "column": own.column, "severity": severity_name(own.severity), "text": own.text })
        });
        let protections = self.protections.iter().map(|(id, protection)| {
            let (verdict, text) = protection_words(protection);
            json!({ "task": id, "verdict": verdict, "text": text })
        });
        let variants = self.variants.iter().map(|own| {
            json!({ "task": own.task, "students": self.students, "solved": own.solved, "shared": own.shared })
        });
        let mutation = self
            .mutants
            .as_ref()
            .map(|own| json!({ "sentence": own.sentence(), "longer": own.factor, "mutants": own.mutants }));
        json!({
            "mutation": mutation,
            "variants": variants.collect::<Value>(),
            "protections": protections.collect::<Value>(),
            "file": self.name,
            "ok": self.passes,
            "title": lesson.map(|lesson| &lesson.title),
            "diagnostics": diagnostics.collect::<Value>(),
            "pages": lesson.iter().filter(|own| !own.is_sheet()).flat_map(|own| &own.pages).map(page_json).collect::<Value>(),
            "questions": lesson.iter().flat_map(|lesson| lesson.questions()).map(question_json).collect::<Value>(),
        })
    }
}

/// Returns a verdict's word in the JSON, and its explanation.
fn protection_words(report: &protection::Report) -> (&'static str, String) {
    let text = format!("{}. {}", report.headline, report.sentence);
    match &report.verdict {
        ProtectionVerdict::Proved(_) => ("proved", text),
        ProtectionVerdict::Sampled(_) => ("sampled", text),
        ProtectionVerdict::Wins(run) => ("wins", format!("{text} Its link: {}", run.to_link())),
    }
}

const fn severity_name(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
    }
}

fn solution_text(task: &Task) -> String {
    if task.ungraded.is_some() {
        return "not graded".into();
    }
    let Some(solution) = &task.solution else { return "no sample solution".into() };
    let faults = counted(solution.faults.into(), "fault");
    format!("the sample solution reaches the goal at step {} with {faults}", solution.run.length)
}

/// Returns a question's size, and the answers of a question that is the same for all students.
fn question_text(block: &QuestionBlock) -> String {
    let size = format!(
        "{} for {}",
        counted(block.part_count as u64, "answer"),
        counted(block.points.into(), "point")
    );
    if block.is_varied() {
        return format!("{size}, different for each student");
    }
    let answers = block.question().parts.into_iter().map(|part| format!("{}: {}", part.title, part.answer));
    format!("{size}. {}", Vec::from_iter(answers).join("; "))
}

fn question_json(block: &QuestionBlock) -> Value {
    json!({ "line": block.line, "id": block.id, "answers": block.part_count, "points": block.points, "varies": block.is_varied() })
}

fn page_json(page: &Page) -> Value {
    let mut json = json!({ "line": page.line, "step": page.run.length, "link": page.run.to_link() });
    match &page.next {
        Next::Predict(own) => {
            json["prediction"] = json!({ "line": own.line, "question": own.question, "options": own.options, "correct": own.correct });
        }
        Next::Task(task) => {
            let solution = task.solution.as_ref().map(
                |own| json!({ "step": own.run.length, "faults": own.faults, "link": own.run.to_link() }),
            );
            json["task"] = json!({ "line": task.line, "id": task.id, "goal": task.goal, "points": task.points, "solution": solution });
        }
        Next::Play | Next::NewRun | Next::End => {}
    }
    json
}
