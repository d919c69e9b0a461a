//! An exercise in a lesson or a frame: its picture, and its answers on request.

use super::answers::use_answers;
use super::picture::ExercisePicture;
use super::practice::{Practice, use_question};
use super::url;
use crate::state::{use_query, use_run};
use playground_exercise::Kind;
use yew::prelude::*;

/// Properties of [`ExerciseFigure`].
#[derive(Properties, PartialEq, Clone)]
pub struct ExerciseFigureProps {
    /// What the text is read as.
    pub kind: Kind,
    /// The exercise.
    pub text: AttrValue,
    /// Whether the reader is asked for the answers.
    #[prop_or_default]
    pub is_practice: bool,
}

/// The picture of an exercise with a button that shows its answers, or the form of a question. Homework has only the picture.
#[component]
pub fn ExerciseFigure(ExerciseFigureProps { kind, text, is_practice }: &ExerciseFigureProps) -> Html {
    let (query, is_open) = (use_query(), use_state(|| false));
    let is_homework = use_run().shown_lesson().is_some_and(|state| state.lesson.is_homework);
    let answers = use_answers(*kind, text, *is_open);
    let question = use_question(*kind, text, *is_practice);
    let edit_link = html! {
        if let Some(href) = url(*kind, text, *is_practice).filter(|_| !query.hides_links) {
            <a class="quiet" {href} target="_blank" rel="noopener">{ "Edit this exercise" }</a>
        }
    };
    let onclick = {
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    };
    let content = match (&question, &answers.exercise) {
        (Some(Err(error)), _) | (_, Err(error)) => html! {
            <>
                <pre translate="no" class="exercise-source" tabindex="0">{ text.trim_end() }</pre>
                <p class="exercise-error" role="alert">{ format!("This exercise can’t be read: {error}.") }</p>
                <div class="button-row">{ edit_link }</div>
            </>
        },
        (Some(Ok(question)), _) => {
            html! { <Practice key={text.as_str()} {question} {text}>{ edit_link }</Practice> }
        }
        (None, Ok(exercise)) => html! {
            <>
                <ExercisePicture {exercise} evidence={answers.evidence()} description={text} on_event={answers.on_event()} />
                if !is_homework {
                    <div class="button-row">
                        <button type="button" class="button" aria-expanded={is_open.to_string()} {onclick}>{ "Answers" }</button>
                        { edit_link }
                    </div>
                }
                if *is_open {
                    { answers.table() }
                    { answers.reason() }
                    <p class="fine">{ exercise.notes().join(" ") }</p>
                }
            </>
        },
    };
    html! { <div class="exercise-figure">{ content }</div> }
}
