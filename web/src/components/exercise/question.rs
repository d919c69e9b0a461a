//! Asks the user for the answers to a question, checks them, and shows the key.

use super::picture::ExercisePicture;
use crate::ui::{Select, SelectOption};
use playground_exercise::question::{Form, Part, Question, Score};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Maximum length of a typed answer, in characters.
const ANSWER_CHARS_MAX: &str = "200";

#[derive(Properties, PartialEq)]
pub(super) struct QuestionFormProps {
    pub question: Rc<Question>,
    /// The picture in words, for screen readers.
    pub description: AttrValue,
    /// The user's answer to each part.
    pub answers: Vec<String>,
    /// Called with the index of a part and its new answer. Without it, the answers cannot be changed.
    pub on_answer: Option<Callback<(usize, String)>>,
    /// Called when the user checks the answers. Without it, the form shows no verdict and no key.
    pub on_check: Option<Callback<Score>>,
    /// Further buttons.
    #[prop_or_default]
    pub children: Html,
}

/// The picture, the premises, and a field for each part. Give the form a new key when its question changes.
#[component]
pub(super) fn QuestionForm(props: &QuestionFormProps) -> Html {
    let QuestionFormProps { question, answers, .. } = props;
    let checked = use_state(Vec::<String>::new);
    // The part whose reason is shown, once the user has asked for the key.
    let explained = use_state(|| None::<usize>);
    // An answer that was changed after the check has no result.
    let result = |index: usize| {
        let answer = checked.get(index).filter(|own| !own.is_empty() && **own == answers[index])?;
        Some(question.parts[index].accepts(answer))
    };
    let field = |(index, part)| {
        let on_change =
            props.on_answer.as_ref().map(|on_answer| on_answer.reform(move |answer| (index, answer)));
        field(part, &answers[index], result(index), on_change)
    };
    let status = match answers.iter().filter(|answer| answer.is_empty()).count() {
        _ if question.parts.is_empty() => "This exercise has no question to practise.".into(),
        _ if *checked != *answers => String::new(),
        0 => format!("Right: {} of {}.", question.score(answers).right, answers.len()),
        open => {
            format!("Right: {} of {}. Not answered: {open}.", question.score(answers).right, answers.len())
        }
    };
    let onsubmit = {
        let (checked, question, answers, on_check) =
            (checked.setter(), question.clone(), answers.clone(), props.on_check.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(on_check) = &on_check {
                on_check.emit(question.score(&answers));
                checked.set(answers.clone());
            }
        }
    };
    let on_key = {
        let first_wrong = question.parts.iter().zip(answers).position(|(part, answer)| !part.accepts(answer));
        let explained = explained.clone();
        move |_| explained.set(explained.is_none().then(|| first_wrong.unwrap_or(0)))
    };
    let exercise = use_memo(question.clone(), |question| question.exercise.clone());
    let evidence = explained.map_or(Question::EVIDENCE, |index| question.parts[index].evidence.clone());
    html! {
        <>
            <ExercisePicture {exercise} {evidence} description={&props.description} />
            <form class="exercise-practice" {onsubmit}>
                <p class="exercise-premises">{ question.premises.join(" ") }</p>
                if let Some(index) = *explained {
                    { key(question, answers, index, &explained.setter()) }
                } else {
                    <div class="exercise-questions">{ for question.parts.iter().enumerate().map(field) }</div>
                }
                <div class="button-row">
                    if props.on_check.is_some() && !question.parts.is_empty() {
                        if explained.is_none() {
                            <button type="submit" class="button primary">{ "Check" }</button>
                        }
                        <button type="button" class="button" onclick={on_key}>
                            { if explained.is_some() { "Hide the answers" } else { "Show the answers" } }
                        </button>
                    }
                    { props.children.clone() }
                    <p role="status">{ status }</p>
                </div>
            </form>
        </>
    }
}

fn field(part: &Part, answer: &str, result: Option<bool>, on_change: Option<Callback<String>>) -> Html {
    let value = answer.to_owned();
    let control = match (on_change, &part.form) {
        (None, _) => html! { <b>{ if answer.is_empty() { "–" } else { answer } }</b> },
        (Some(on_change), Form::Choice(options)) => {
            let options = [""].into_iter().chain(options.iter().map(String::as_str));
            let options =
                Vec::from_iter(options.map(|own| SelectOption::new(own.to_owned(), own.to_owned())));
            html! { <Select label={part.title.clone()} {value} {on_change} {options} /> }
        }
        (Some(on_change), form) => html! {
            <input type="text" {value} autocomplete="off" autocapitalize="none" maxlength={ANSWER_CHARS_MAX}
                class={(*form == Form::Names).then_some("is-set")} placeholder={(*form == Form::Names).then_some("names, or “none”")}
                aria-invalid={(result == Some(false)).then_some("true")}
                oninput={on_change.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value())} />
        },
    };
    let is_short = part.form == Form::Numbers && part.title.len() < 24;
    html! {
        <label class={is_short.then_some("is-short")}><span>{ &part.title }</span>{ verdict(result) }{ control }
            if let Some(help) = part.spelling_help(answer) {
                <small>{ help }</small>
            }
        </label>
    }
}

fn verdict(result: Option<bool>) -> Html {
    let (class, word) = result
        .map(|is_right| if is_right { ("explained", "right") } else { ("unexplained", "wrong") })
        .unzip();
    html! { <b class={classes!("verdict", class)}><span class="hidden">{ word }</span></b> }
}

/// Renders the reason for the part at `shown`, and each right answer as a button that shows its reason.
fn key(question: &Question, answers: &[String], shown: usize, show: &UseStateSetter<Option<usize>>) -> Html {
    let row = |(index, (part, answer)): (usize, (&Part, &String))| {
        let show = show.clone();
        html! {
            <li>
                <button type="button" aria-pressed={(index == shown).to_string()} onclick={move |_| show.set(Some(index))}>
                    <span>{ &part.title }{ ": " }<b>{ &part.answer }</b></span>
                    { verdict((!answer.is_empty()).then(|| part.accepts(answer))) }
                </button>
            </li>
        }
    };
    html! {
        <>
            <p class="exercise-reason" role="status">{ &question.parts[shown].reason }</p>
            <div class="exercise-answers"><ul aria-label="Answers">{ for question.parts.iter().zip(answers).enumerate().map(row) }</ul></div>
        </>
    }
}
