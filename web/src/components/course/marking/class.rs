//! The class: one row for each student, and one column for each task.

use super::results::ResultsProps;
use super::table::{isolated, name_of, student_heading};
use crate::navigation::location;
use crate::ui::Button;
use playground_course::homework::{Mark, Results, TaskStatus};
use playground_scene::words::capitalised;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The number of rows that are drawn at first. “Show more” doubles the number.
const FIRST_ROWS: usize = 300;

/// Which students are shown.
#[derive(Clone)]
struct Selection {
    /// Only the students with this status in the task at this index.
    status: Option<(TaskStatus, usize)>,
    /// Part of a name, id or email address.
    search: String,
    rows_max: usize,
}

impl Selection {
    fn includes(&self, mark: &Mark) -> bool {
        let search = self.search.trim().to_lowercase();
        let student = &mark.student;
        self.status.is_none_or(|(status, task)| mark.has(status, task))
            && [&student.name, &student.id, &student.email]
                .iter()
                .any(|text| text.to_lowercase().contains(&search))
    }
}

#[component]
pub(super) fn ClassTable(ResultsProps { results }: &ResultsProps) -> Html {
    let selection = use_state(|| Selection { status: None, search: String::new(), rows_max: FIRST_ROWS });
    let oninput = {
        let selection = selection.clone();
        move |event: InputEvent| {
            let search = event.target_unchecked_into::<HtmlInputElement>().value();
            selection.set(Selection { search, ..(*selection).clone() });
        }
    };
    let show_more =
        select(&selection, Selection { rows_max: 2 * selection.rows_max, ..(*selection).clone() });
    let marks: Vec<_> = results.marks.iter().filter(|mark| selection.includes(mark)).collect();
    let shown = &marks[..marks.len().min(selection.rows_max)];
    let link_prefix = format!("{}#", location::base_url());
    html! {
        <>
            { missed_questions(results) }
            <div class="marking-controls">
                <input type="text" aria-label="Find a student" placeholder="Find a student" value={selection.search.clone()} {oninput} />
                <span class="fine" role="status">{ format!("{} of {} shown.", shown.len(), results.marks.len()) }</span>
                <span class="fine">{ "Press a task’s total to see only those students." }</span>
            </div>
            <div class="marking-class" role="region" aria-label="Marks of the class" tabindex="0">
                <table>
                    <thead>
                        <tr>
                            <th scope="col">{ "Student" }</th>
                            <th scope="col">{ "Points" }</th>
                            for (id, _) in &results.tasks {
                                <th scope="col">{ results.name_of(id) }</th>
                            }
                        </tr>
                        <tr>
                            <th scope="row">{ "Whole class" }</th>
                            <td></td>
                            for task in 0..results.tasks.len() {
                                { totals(results, task, &selection) }
                            }
                        </tr>
                    </thead>
                    <tbody>
                        for mark in shown {
                            { row(results, mark, &link_prefix) }
                        }
                    </tbody>
                </table>
            </div>
            if shown.len() < marks.len() {
                <div class="marking-controls"><Button label="Show more" onclick={show_more} /></div>
            }
        </>
    }
}

/// Renders the questions by the share of their answers that the class missed, the highest first.
fn missed_questions(results: &Results) -> Html {
    let missed = results.missed_questions();
    html! {
        if !missed.is_empty() {
            <table class="marking-missed">
                <caption>{ "Missed most, among those who handed in" }</caption>
                <tbody>
                    for (id, title, percent) in missed {
                        <tr>
                            <th scope="row">{ id }</th>
                            <td><meter aria-hidden="true" max="100" optimum="0" low="25" high="50" value={percent.to_string()} />{ format!(" {percent} %") }</td>
                            <td>{ title }</td>
                        </tr>
                    }
                </tbody>
            </table>
        }
    }
}

fn select(selection: &UseStateHandle<Selection>, next: Selection) -> Callback<MouseEvent> {
    let setter = selection.setter();
    Callback::from(move |_| setter.set(next.clone()))
}

/// Renders a task's totals, as buttons that filter the students.
fn totals(results: &Results, task: usize, selection: &UseStateHandle<Selection>) -> Html {
    let button = |status: TaskStatus| {
        let count = results.count_students(status, task);
        let is_pressed = selection.status == Some((status, task));
        let next = Selection { status: (!is_pressed).then_some((status, task)), ..(**selection).clone() };
        html! {
            if count > 0 || status == TaskStatus::Passed {
                <button type="button" class="button" aria-pressed={is_pressed.to_string()} onclick={select(selection, next)}>
                    { format!("{count} {}", status.name()) }
                </button>
            }
        }
    };
    html! {
        <td data-task={results.tasks[task].0.clone()}>
            <div class="marking-task-totals" role="group" aria-label={format!("Totals of task {}", results.tasks[task].0)}>
                for status in TaskStatus::ALL {
                    { button(status) }
                }
            </div>
        </td>
    }
}

fn row(results: &Results, mark: &Mark, link_prefix: &str) -> Html {
    let points =
        mark.total().map_or("–".to_owned(), |total| format!("{total} of {}", results.points_max()));
    html! {
        <tr>
            <th scope="row">
                { student_heading(&mark.student) }
                { reason(&results.class_remarks(mark, isolated)) }
            </th>
            <td class="marking-points">{ points }</td>
            for task in 0..mark.tasks.len() {
                { task_cell(results, mark, task, link_prefix) }
            }
        </tr>
    }
}

fn task_cell(results: &Results, mark: &Mark, task: usize, link_prefix: &str) -> Html {
    let result = mark.tasks[task];
    let (class, symbol) = match result.status {
        TaskStatus::Passed => (None, "✓ "),
        TaskStatus::PartlyRight => (None, "◐ "),
        TaskStatus::Failed => (Some("marking-failed"), "✗ "),
        TaskStatus::NotAttempted => (Some("marking-absent"), "– "),
        TaskStatus::NotGraded => (Some("marking-unchecked"), "? "),
    };
    let link = result.answer.and_then(|index| results.answers[index].link.as_ref());
    let description = format!(
        "Open the run of {} for task {}, in a new tab",
        name_of(&mark.student),
        results.tasks[task].0
    );
    html! {
        <td {class} data-task={results.tasks[task].0.clone()}>
            <span class="marking-status"><span aria-hidden="true">{ symbol }</span>{ capitalised(result.status.name()) }
                if let Some(points) = mark.points[task].filter(|_| result.status == TaskStatus::PartlyRight) {
                    { format!(": {points} of {}", results.tasks[task].1) }
                }
            </span>
            if let Some(link) = link {
                <a href={format!("{link_prefix}{link}")} target="_blank" rel="noopener" aria-label={description}>{ "Open" }</a>
            }
            // A question's many mistakes are in the table of answers.
            if result.answer.is_none_or(|index| results.answers[index].score.is_none()) {
                { reason(&results.reason(result)) }
            }
        </td>
    }
}

fn reason(clauses: &str) -> Html {
    html! {
        if !clauses.is_empty() {
            <p class="marking-reason">{ format!("{}.", capitalised(clauses)) }</p>
        }
    }
}
