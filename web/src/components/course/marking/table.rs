//! The results of the marking view: totals, filters and the table.

use crate::navigation::location;
use crate::ui::file::save_text;
use crate::ui::{Button, dom};
use playground_course::homework::{Answer, Import, Results, Verdict};
use playground_scene::words::{capitalised, grouped};
use std::rc::Rc;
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

#[derive(Properties, PartialEq)]
pub(super) struct ResultTableProps {
    pub(super) results: Rc<Results>,
}

#[component]
pub(super) fn ResultTable(ResultTableProps { results }: &ResultTableProps) -> Html {
    let view = use_state(|| (Filter::All, FIRST_ROWS));
    let (filter, shown) = *view;
    let show = |filter, shown| {
        let view = view.setter();
        Callback::from(move |_: MouseEvent| view.set((filter, shown)))
    };
    let prefix = format!("{}#", location::base_url());
    let import = results.import();
    let notes = [&results.notes[..], import.as_ref().map_or(&[], |import| &import.notes)].concat();
    let (totals, answers) = (results.totals(), filter.apply(results));
    let filters = [
        (Filter::All, "All", totals.answers),
        (Filter::Failed, "Failed", totals.failed),
        (Filter::NotGraded, "Not graded", totals.not_graded),
        (Filter::Identical, "Identical", totals.identical),
    ];
    let filters = filters.into_iter().filter(|(own, _, count)| *own != Filter::NotGraded || *count > 0);
    let has_tasks = results.answers.windows(2).any(|pair| pair[0].task != pair[1].task);
    let hidden = answers.len().saturating_sub(shown);
    html! {
        <section class="marking-results" aria-labelledby="marking-totals">
            <div class="marking-summary">
                <h3 id="marking-totals" tabindex="-1">
                    <span role="status">
                        { format!("{} of {} answers passed", grouped(totals.passed as u64), grouped(totals.answers as u64)) }
                    </span>
                </h3>
                <div class="button-row" role="group" aria-label="Filter">
                    for (own, label, count) in filters {
                        <button type="button" class="button" aria-pressed={(own == filter).to_string()} onclick={show(own, FIRST_ROWS)}>
                            { format!("{label} ({})", grouped(count as u64)) }
                        </button>
                    }
                </div>
                { downloads(results, import, prefix.clone()) }
            </div>
            if !notes.is_empty() {
                <p class="marking-notes">{ notes.join(" ") }</p>
            }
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
        </section>
    }
}

/// Returns the buttons that save each answer's result, and each student's points.
fn downloads(results: &Rc<Results>, import: Option<Import>, link_prefix: String) -> Html {
    let label = import
        .as_ref()
        .map_or("Download totals".into(), |import| format!("Download marks for {}", import.platform.name()));
    let (for_details, results) = (results.clone(), results.clone());
    let save_details = move |_| save(&for_details.to_csv(&link_prefix), "marks.csv");
    let save_marks = move |_| match &import {
        Some(import) => {
            save(&import.csv, &format!("marks-for-{}.csv", import.platform.name().to_lowercase()))
        }
        None => save(&results.totals_csv(), "totals.csv"),
    };
    html! {
        <div class="button-row">
            <Button label="Download CSV" onclick={save_details} />
            <Button {label} class="primary" onclick={save_marks} />
        </div>
    }
}

fn save(csv: &str, file_name: &str) {
    if save_text(csv, file_name).is_err() {
        dom::warn("The browser refused to save the file.");
    }
}

/// Returns a name that cannot reorder the sentence around it, as `<bdi>` does.
fn isolated(name: &str) -> String {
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
    let name = Some(answer.student.label()).filter(|name| !name.is_empty()).unwrap_or("No name");
    let (class, mark) = match answer.verdict {
        Verdict::Pass => (None, "✓ "),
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
            <th scope="row">
                <bdi>{ name }</bdi>
                if !["", name].contains(&answer.student.id.as_str()) {
                    { " " }<bdi class="fine">{ &answer.student.id }</bdi>
                }
            </th>
            if results.points_max() > 1 {
                { fact("Total", results.marks[answer.mark].total().map(|total| format!("{total} of {}", results.points_max()))) }
            }
            if has_tasks {
                { fact("Task", answer.task.clone()) }
            }
            <td class="marking-verdict"><span aria-hidden="true">{ mark }</span>{ capitalised(answer.verdict.name()) }</td>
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
