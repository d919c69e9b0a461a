//! The text of an exercise with its answers, beside its picture.

use super::kept;
use super::pause::use_text_at_pause;
use super::share::ShareMenu;
use super::sheet::{Sheet, href};
use crate::components::exercise::answers::use_answers;
use crate::components::exercise::picture::ExercisePicture;
use crate::components::exercise::practice::{Practice, use_question};
use crate::components::manual;
use crate::state::{Drafts, NoticeAction, use_dispatcher, use_drafts};
use crate::ui::{Menu, Select, SelectProps, focus, menu_item};
use playground_exercise::diagram::Spot;
use playground_exercise::generate::Level;
use playground_exercise::question::Question;
use playground_exercise::{Exercise, Kind, ReadError};
use playground_scene::words::{capitalised, counted};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The number of characters that an error quotes on each side of its place.
const QUOTED_CHARS: usize = 24;
/// The number of characters that fit into a line of the text box, roughly.
const LINE_CHARS: usize = 45;
/// The number of characters by which the menu names an earlier text.
const LABEL_CHARS: usize = 32;

#[derive(Properties, PartialEq)]
pub(super) struct EditorProps {
    pub sheet: Sheet,
    /// Called with the exercise after each change of its text.
    pub on_change: Callback<Sheet>,
}

/// One exercise. Give it the exercise's kind as its key.
#[component]
pub(super) fn Editor(EditorProps { sheet, on_change }: &EditorProps) -> Html {
    let Sheet { kind, text: typed_text, is_practice } = sheet.clone();
    let (text, on_key) = use_text_at_pause(&typed_text);
    let answers = use_answers(kind, &text, !is_practice);
    // While a line is half typed, the last picture stays, dimmed. For another text altogether, the notation stands there.
    let last_read = use_mut_ref(|| None);
    if let Ok(exercise) = &answers.exercise {
        last_read.replace(Some((text.clone(), exercise.clone())));
    }
    let is_alike = |old: &str| {
        let lines = text.lines().filter(|line| !line.trim().is_empty());
        let (kept, new): (Vec<&str>, Vec<&str>) = lines.partition(|line| old.lines().any(|own| own == *line));
        !kept.is_empty() && new.len() <= 1
    };
    let pictured = last_read.borrow().clone().filter(|(old, _)| is_alike(old)).map(|(_, exercise)| exercise);
    let on_draw = use_drawing(sheet, answers.exercise.as_deref().ok());
    // A place in the picture of an older text may not exist in the typed text.
    let on_draw = on_draw.map(|own| if text == typed_text { own } else { Callback::noop() });
    let drafts = use_drafts();
    let typed = move |event: &Event| Sheet {
        kind,
        text: event.target_unchecked_into::<HtmlTextAreaElement>().value(),
        is_practice,
    };
    let oninput = {
        let drafts = drafts.clone();
        on_change.reform(move |event: InputEvent| {
            let sheet = typed(&event);
            kept::edit(&drafts, &sheet);
            on_key.emit(());
            sheet
        })
    };
    // The user may be about to follow a link, and Back must then lead to all that was typed.
    let onblur = move |event: FocusEvent| typed(&event).write_address();
    let level = use_state(Level::default);
    let on_practise = {
        let (sheet, set_level) = (sheet.clone(), level.setter());
        Callback::from(move |level: Level| {
            set_level.set(level);
            sheet.leave_for(&Sheet::random(kind, level));
        })
    };
    let levels = SelectProps::of(
        "Level",
        Level::ALL.map(|own| (own, capitalised(own.id()))),
        *level,
        on_practise.clone(),
    );
    let on_stop = {
        let sheet = sheet.clone();
        move |_| {
            sheet.leave_for(&Sheet { is_practice: false, ..sheet.clone() });
            focus::focus_id_in_place(focus::STAGE_ID);
        }
    };
    // A paragraph wraps, so that it can be read. Other lines do not, because their columns may mean time.
    let is_prose = text.lines().any(|line| line.len() > 2 * LINE_CHARS) && !text.contains("   ");
    let rows =
        1 + text.lines().map(|line| 1 + if is_prose { line.len() / LINE_CHARS } else { 0 }).sum::<usize>();
    let question = use_question(kind, &text, is_practice);
    let error = question.as_ref().and_then(|own| own.as_ref().err()).or(answers.exercise.as_ref().err());
    let evidence = if is_practice { Question::EVIDENCE } else { answers.evidence() };
    html! {
        <div class="exercise-editor">
            <div class="exercise-tools button-row">
                <button type="button" class="button" title="Answer a random question" onclick={on_practise.reform(move |_| *level)}>
                    { if is_practice { "Another one" } else { "Practise" } }
                </button>
                if is_practice {
                    <Select ..levels />
                }
                { examples(kind) }
                { earlier_texts(sheet, &drafts, on_change) }
                if error.is_none() {
                    <ShareMenu sheet={sheet.clone()} evidence={evidence.clone()} />
                }
                { manual::EXERCISES.link("quiet") }
            </div>
            <div class="exercise-text">
                <textarea id="exercise-text" value={typed_text} rows={rows.clamp(5, 14).to_string()} wrap={if is_prose { "soft" } else { "off" }} spellcheck="false" autocapitalize="off"
                    aria-label={kind.title()} aria-invalid={error.is_some().then_some("true")} aria-describedby="exercise-notes" {oninput} {onblur} />
                <div id="exercise-notes">
                    if let Some(error) = error {
                        { error_message(error, &text) }
                    } else if let (false, Ok(exercise)) = (is_practice, &answers.exercise) {
                        <p class="fine">{ exercise.notes().join(" ") }</p>
                    }
                </div>
            </div>
            <div class="exercise-stage" data-stale={error.is_some().then_some("")}>
                if let Some(Ok(question)) = &question {
                    <Practice key={text.as_str()} {question} text={text.clone()}>
                        <button type="button" class="quiet" onclick={on_stop}>{ "Stop practising" }</button>
                    </Practice>
                } else if let Some(exercise) = pictured {
                    <ExercisePicture {exercise} evidence={evidence.clone()} description={text.clone()}
                        on_event={answers.on_event()} on_draw={on_draw.clone()} />
                } else {
                    { notation(kind) }
                }
                { answers.reason() }
                if on_draw.is_some() {
                    <p class="fine">{ "Click events to relate them. Click a line to add an event, or drag to add a message. The browser’s Back undoes it." }</p>
                }
            </div>
            <div class="exercise-result">{ answers.table() }</div>
        </div>
    }
}

/// Returns the callback for what the pointer draws, if the exercise is a diagram that can be drawn on.
#[hook]
fn use_drawing(sheet: &Sheet, exercise: Option<&Exercise>) -> Option<Callback<(Spot, Option<Spot>)>> {
    let (dispatcher, drafts, sheet) = (use_dispatcher(), use_drafts(), sheet.clone());
    let Some(Exercise::Diagram(diagram)) = exercise.cloned() else { return None };
    (!sheet.is_practice && !diagram.lacks_messages).then(|| {
        Callback::from(move |(from, to)| match diagram.drawn(&sheet.text, from, to) {
            Ok(text) => {
                let next = Sheet { text, ..sheet.clone() };
                kept::edit(&drafts, &next);
                sheet.leave_for(&next);
            }
            Err(why) => dispatcher.send(NoticeAction::hint(format!("Not drawn: {why}."))),
        })
    })
}

fn examples(kind: Kind) -> Html {
    html! {
        <Menu id="exercise-examples" label={html! { "Examples" }} title="Examples">
            for (title, text) in kind.examples() {
                <a class="item" href={href(kind, Some(text))}>{ *title }</a>
            }
        </Menu>
    }
}

/// Renders the menu of the user's other texts of this kind, if there are any.
fn earlier_texts(sheet: &Sheet, drafts: &Drafts, on_change: &Callback<Sheet>) -> Html {
    let texts = kept::earlier_texts(drafts, sheet);
    let item = |text: &String| {
        let words = Vec::from_iter(text.split_whitespace()).join(" ");
        let label = match words.char_indices().nth(LABEL_CHARS) {
            Some((end, _)) => format!("{}…", &words[..end]),
            None => words,
        };
        let (sheet, drafts) = (sheet.clone(), drafts.clone());
        let next = Sheet { kind: sheet.kind, text: text.clone(), is_practice: false };
        let onclick = on_change.reform(move |_| {
            // The text may be too long for the address.
            kept::show(&drafts, &next);
            sheet.leave_for(&next);
            next.clone()
        });
        menu_item(&label, &counted(text.lines().count(), "line"), onclick)
    };
    html! {
        if !texts.is_empty() {
            <Menu id="exercise-earlier" label={html! { "Your texts" }} title="Texts that you typed or drew earlier">
                { for texts.iter().map(item) }
            </Menu>
        }
    }
}

/// Renders the notation in which any exercise of a kind can be written.
fn notation(kind: Kind) -> Html {
    html! {
        <div class="exercise-notation">
            <h2>{ "You can retype it in this notation" }</h2>
            <dl>
                for (lines, meaning) in kind.forms() {
                    <dt><pre translate="no">{ *lines }</pre></dt>
                    <dd>{ *meaning }</dd>
                }
            </dl>
        </div>
    }
}

/// Renders why a text cannot be read, and marks the place in a quotation of its line.
fn error_message(error: &ReadError, text: &str) -> Html {
    let (before, after) = error.surroundings(text, QUOTED_CHARS);
    html! {
        <div class="exercise-error">
            <p role="status">{ format!("Line {}, column {}: {}.", error.line, error.column, error.text) }</p>
            if !(before.is_empty() && after.is_empty()) {
                <pre translate="no" aria-hidden="true">{ &before }{ &after }{ format!("\n{}^", " ".repeat(before.chars().count())) }</pre>
            }
        </div>
    }
}
