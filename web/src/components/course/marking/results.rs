//! The results of the marking view: the heading, the downloads, and either the class or the list of answers.

use super::class::ClassTable;
use super::table::AnswerTable;
use crate::navigation::location;
use crate::ui::file::save_text;
use crate::ui::{Button, dom};
use playground_course::homework::{Import, Results};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
enum View {
    Class,
    Answers,
}

#[derive(Properties, PartialEq)]
pub(super) struct ResultsProps {
    pub(super) results: Rc<Results>,
}

#[component]
pub(super) fn MarkingResults(ResultsProps { results }: &ResultsProps) -> Html {
    let view = use_state(|| View::Class);
    let switch = |target: View, label: &'static str| {
        let setter = view.setter();
        let onclick = move |_: MouseEvent| setter.set(target);
        html! { <button type="button" class="button" aria-pressed={(*view == target).to_string()} {onclick}>{ label }</button> }
    };
    let import = results.import();
    let notes = [&results.notes[..], import.as_ref().map_or(&[], |import| &import.notes)].concat();
    html! {
        <section class="marking-results" aria-labelledby="marking-totals">
            <div class="marking-summary">
                <h3 id="marking-totals" tabindex="-1"><span role="status">{ results.class_heading() }</span></h3>
                <div class="button-row marking-views" role="group" aria-label="View">
                    { switch(View::Class, "Class") }
                    { switch(View::Answers, "Answers") }
                </div>
                { downloads(results, import, *view) }
            </div>
            if !notes.is_empty() {
                <p class="marking-notes">{ notes.join(" ") }</p>
            }
            for warning in &results.warnings {
                <p class="marking-warning">{ warning.clone() }</p>
            }
            if *view == View::Class {
                <ClassTable results={results.clone()} />
            } else {
                <AnswerTable results={results.clone()} />
            }
        </section>
    }
}

/// Returns the buttons that save the table that is shown, and each student's points.
fn downloads(results: &Rc<Results>, import: Option<Import>, view: View) -> Html {
    let label = import
        .as_ref()
        .map_or("Download totals".into(), |import| format!("Download marks for {}", import.platform.name()));
    let (for_details, results) = (results.clone(), results.clone());
    let save_details = move |_| {
        let link_prefix = format!("{}#", location::base_url());
        match view {
            View::Class => save(&for_details.class_csv(&link_prefix), "class.csv"),
            View::Answers => save(&for_details.to_csv(&link_prefix), "marks.csv"),
        }
    };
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
