//! The list of answers, with its filters.

use super::results::ResultsProps;
use crate::navigation::location;
use crate::ui::Button;
use playground_course::homework::{Answer, Results, Student, Verdict};
use playground_scene::words::{capitalised, grouped};
use yew::prelude::*;

/// The number of rows that are drawn at first. “Show more” doubles it.
const FIRST_ROWS: usize = 100;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Filter {
    All,
    Failed,
    NotGraded,
    Identical,
}

impl Filter {
    fn apply(self, results: &Results) -> Vec<&Answer> {
        let with = |verdict| results.answers.iter().filter(|answer| answer.verdict == verdict).collect();
        match self {
            Self::All => results.answers.iter().collect(),
            Self::Failed => with(Verdict::Fail),
            Self::NotGraded => with(Verdict::NotGraded),
            Self::Identical => {
                results.groups.iter().flatten().map(|index| &results.answers[*index]).collect()
            }
        }
    }
}

#[component]
pub(super) fn AnswerTable(ResultsProps { results }: &ResultsProps) -> Html {
    let view = use_state(|| (Filter::All, FIRST_ROWS));
    let (filter, shown) = *view;
    let show = |filter, shown| {
        let view = view.setter();
        Callback::from(move |_: MouseEvent| view.set((filter, shown)))
    };
    let prefix = format!("{}#", location::base_url());
    let (totals, answers) = (results.totals(), filter.apply(results));
    let filters = [
        (Filter::All, "All", totals.answers),
        (Filter::Failed, "Failed", totals.failed + totals.partly_right),
        (Filter::NotGraded, "Not graded", totals.not_graded),
        (Filter::Identical, "Identical", totals.identical),
    ];
    let filters = filters.into_iter().filter(|(own, _, count)| *own != Filter::NotGraded || *count > 0);
    let has_tasks = results.answers.windows(2).any(|pair| pair[0].task != pair[1].task);
    let hidden = answers.len().saturating_sub(shown);
    html! {
        <>
            <div class="marking-summary">
                <div class="button-row" role="group" aria-label="Filter">
                    for (own, label, count) in filters {
                        <button type="button" class="button" aria-pressed={(own == filter).to_string()} onclick={show(own, FIRST_ROWS)}>
                            { format!("{label} ({})", grouped(count as u64)) }
                        </button>
                    }
                </div>
                <span class="fine marking-count">
                    { format!("{} of {} answers passed", grouped(totals.passed as u64), grouped(totals.answers as u64)) }
                </span>
            </div>
            if answers.is_empty() {
                <p>{ if filter == Filter::Failed { "No answer failed." } else { "No two students gave the same answer." } }</p>
            } else {
                { table(results, &answers[..answers.len() - hidden], has_tasks, &prefix) }
            }
            if hidden > 0 {
                <div class="marking-controls">
                    <Button label="Show more" onclick={show(filter, 2 * shown)} />
                    <span class="fine">{ format!("{} of {} shown", grouped(shown as u64), grouped(answers.len() as u64)) }</span>
                </div>
            }
        </>
    }
}

/// Returns a name that cannot reorder the sentence around it, as `<bdi>` does.
pub(super) fn isolated(name: &str) -> String {
    if name.is_ascii() { name.into() } else { format!("\u{2068}{name}\u{2069}") }
}

fn table(results: &Results, answers: &[&Answer], has_tasks: bool, link_prefix: &str) -> Html {
    html! {
        <table class="marking-table">
            <thead>
                <tr>
                    <th scope="col" class="marking-line">{ "Line" }</th>
                    <th scope="col">{ "Student" }</th>
                    if results.points_max() > 1 {
                        <th scope="col">{ "Total" }</th>
                    }
                    if has_tasks {
                        <th scope="col">{ "Task" }</th>
                    }
                    for heading in ["Result", "Goal", "Faults", "Remarks", "Run"] {
                        <th scope="col">{ heading }</th>
                    }
                </tr>
            </thead>
            <tbody>
                for answer in answers {
                    { row(results, answer, has_tasks, link_prefix) }
                }
            </tbody>
        </table>
    }
}

fn row(results: &Results, answer: &Answer, has_tasks: bool, link_prefix: &str) -> Html {
    let name = name_of(&answer.student);
    let (class, mark) = match answer.verdict {
        Verdict::Pass => (None, "✓ "),
        Verdict::Fail if answer.is_partly_right() => (None, "◐ "),
        Verdict::Fail => (Some("marking-failed"), "✗ "),
        Verdict::NotGraded => (None, "– "),
    };
    let goal = match (answer.goal_step, answer.is_goal_reached) {
        (Some(step), _) => Some(format!("at step {}", grouped(step))),
        (None, is_reached) => is_reached.map(|_| "not reached".to_owned()),
    };
    // A narrow screen has no header row, and shows each label before its value.
    let fact = |label: &'static str, value: Option<String>| {
        html! { <td class="marking-fact" data-label={value.is_some().then_some(label)}>{ value.unwrap_or_default() }</td> }
    };
    let remarks: Vec<_> =
        results.remarks(answer, isolated).iter().map(|clause| format!("{}.", capitalised(clause))).collect();
    html! {
        <tr {class}>
            <td class="marking-fact marking-line" data-label="Line">{ if answer.line > 0 { answer.line.to_string() } else { "–".into() } }</td>
            <th scope="row">{ student_heading(&answer.student) }</th>
            if results.points_max() > 1 {
                { fact("Total", results.marks[answer.mark].total().map(|total| format!("{total} of {}", results.points_max()))) }
            }
            if has_tasks {
                { fact("Task", answer.task.clone()) }
            }
            <td class="marking-verdict"><span aria-hidden="true">{ mark }</span>{ capitalised(answer.result_name()) }</td>
            { fact("Goal", goal) }
            { fact("Faults", answer.faults.map(|faults| faults.to_string())) }
            <td class="marking-remarks">{ remarks.join(" ") }</td>
            <td class="marking-open">
                if let Some(link) = &answer.link {
                    <a href={format!("{link_prefix}{link}")} target="_blank" rel="noopener"
                        aria-label={format!("Open the run of line {}, {name}, in a new tab", answer.line)}>{ "Open" }</a>
                }
            </td>
        </tr>
    }
}

pub(super) fn name_of(student: &Student) -> &str {
    Some(student.label()).filter(|name| !name.is_empty()).unwrap_or("No name")
}

/// Renders a student's name and id.
pub(super) fn student_heading(student: &Student) -> Html {
    let name = name_of(student);
    html! {
        <>
            <bdi>{ name }</bdi>
            if !["", name].contains(&student.id.as_str()) {
                { " " }<bdi class="fine">{ &student.id }</bdi>
            }
        </>
    }
}
