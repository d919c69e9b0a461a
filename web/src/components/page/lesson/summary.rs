//! The end of a lesson: how its predictions and tasks went, and the link that hands them in.

use crate::components::backup::BackupOffer;
use crate::components::course::{BuiltInLesson, ProgressFile};
use crate::components::prose::{lesson_line, prose_html};
use crate::components::tools::SaveAsHtml;
use crate::navigation::lesson;
use crate::playback::lesson::{LessonState, Mode};
use crate::state::{Dispatcher, LessonAction, use_dispatcher, use_query, use_run};
use playground_course::lesson::{Next, Prose, Tag};
use playground_exercise::Link;
use playground_scene::words::counted;
use yew::prelude::*;

/// The student's results or those of a hand-in link, each with a button that goes to its page.
#[component]
pub(super) fn Summary() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let Some(state) = run.shown_lesson() else { return Html::default() };
    let is_own = state.mode != Mode::HandedIn;
    let scores = [
        is_own.then(|| {
            ("Predictions right", (state.correct_predictions(), state.lesson.predictions().count()))
        }),
        Some(("Tasks solved", (state.passed_tasks(), state.lesson.tasks().count()))),
        Some(("Questions fully answered", (state.answered_questions(), state.lesson.questions().count()))),
        state.points().map(|points| {
            (if state.lesson.questions().next().is_some() { "Points for tasks" } else { "Points" }, points)
        }),
    ];
    let has_worked = state.has_answers()
        || state.progress.pages.iter().any(|page| {
            page.answer.is_some()
                || page.attempt.is_some()
                || page.passed.is_some()
                || page.outdated.is_some()
        });
    let has_results = has_worked || !is_own || state.lesson.is_homework || state.lesson.is_sheet();
    let ending = if state.lesson.is_homework {
        "Hand in your homework"
    } else if has_results {
        "Recap"
    } else {
        "End of the lesson"
    };
    let file = (AttrValue::from(state.lesson.title.clone()), AttrValue::from(state.origin.markdown.clone()));
    let built_in = BuiltInLesson::all().iter().find(|own| Some(own.address()) == state.origin.address);
    let practice = built_in.filter(|_| is_own && !query.embed).and_then(BuiltInLesson::practice);
    html! {
        <div class={classes!("lesson-box", "lesson-summary", (!is_own).then_some("is-handed-in"), state.lesson.is_homework.then_some("is-homework"))}>
            <h2>{ if is_own { ending } else { "Handed-in answers" } }</h2>
            if has_results {
                <dl>
                    for (label, (count, total)) in scores.into_iter().flatten().filter(|(_, (_, total))| *total > 0) {
                        <div><dt>{ label }</dt><dd>{ format!("{count} of {total}") }</dd></div>
                    }
                </dl>
            } else if state.progress.page > 0 {
                <div class="button-row">
                    <button type="button" class="button" onclick={dispatcher.callback(LessonAction::ShowPage(0))}>{ "Start at page 1" }</button>
                </div>
            }
            // In homework with a solved task, the lesson's card has this as its main button.
            if is_own && if state.lesson.is_homework { state.shows_sheet() || !state.has_answers() } else { state.has_answers() } {
                { hand_in_button(state, &dispatcher) }
            }
            if is_own && state.lesson.is_homework {
                <p class="fine">{ "Nothing is sent from this page. When you have solved what you can, copy the link here and give it to your lecturer." }</p>
            }
            if has_results {
                <ul>{ for (0..state.lesson.pages.len()).filter_map(|page| row(state, page, &dispatcher)) }</ul>
            }
            if !is_own && state.lesson.is_sheet() {
                <p class="fine">{ "Your own answers to the sheet are unchanged." }</p>
            } else if !is_own {
                <p class="fine">{ "Choose a task to see its run. Your own progress in the lesson is unchanged." }</p>
            } else if query.embed {
                <ProgressFile />
            } else if !state.lesson.is_homework {
                <div class="button-row">
                    if let Some(kind) = practice {
                        <a class="button" href={format!("#{}", Link::new(kind, None, true).fragment().unwrap_or_default())}>
                            { "Practise exam questions" }
                        </a>
                    }
                    <SaveAsHtml lesson={Some(file)} removes_solutions={built_in.is_none()} />
                </div>
            }
            if is_own && has_worked {
                <BackupOffer />
            }
        </div>
    }
}

/// Renders the result of a page, if it asks something.
fn row(state: &LessonState, page: usize, dispatcher: &Dispatcher) -> Option<Html> {
    let (done, is_own) = (&state.progress.pages[page], state.mode != Mode::HandedIn);
    let is_missing = !is_own && done.attempt.is_none();
    let (question, result) = match &state.lesson.pages[page].next {
        Next::Predict(prediction) if is_own => (
            &prediction.question,
            match done.answer {
                Some(answer) if answer == prediction.correct => "✓ Right",
                Some(_) => "To review",
                None => "Skipped",
            },
        ),
        Next::Task(task) if done.passed.is_some() => (&task.question, "✓ Solved"),
        Next::Task(task) if done.is_from_older_revision => (&task.question, "Not graded"),
        Next::Task(task) if done.outdated.is_some() => (&task.question, "Solve again"),
        Next::Task(task) => (&task.question, if is_missing { "No answer" } else { "Unsolved" }),
        _ => return None,
    };
    Some(html! {
        <li>
            if matches!(state.prediction(page), Some((_, Some(_)))) {
                { situation(state, page) }
            }
            <b>{ result }</b>
            <button type="button" class="quiet" disabled={is_missing} onclick={dispatcher.callback(LessonAction::ShowPage(page))}>
                { lesson_line(question, state.lesson.language.as_deref()) }
            </button>
            { right_answer(state, page) }
        </li>
    })
}

/// Renders the right answer to a page's prediction with its explanation, and the student's answer if the answers differ.
fn right_answer(state: &LessonState, page: usize) -> Html {
    let Some((prediction, answer)) = state.prediction(page) else { return Html::default() };
    let language = state.lesson.language.as_deref();
    let right = lesson_line(&prediction.options[prediction.correct], language);
    let explanation = paragraphs(state, page + 1, 0, 1);
    if answer.is_none() {
        return html! {
            <details class="recap-answer">
                <summary>{ "Show the answer" }</summary>
                { situation(state, page) }
                { "Answer: " }<b>{ right }</b>
                { explanation }
            </details>
        };
    }
    let other = answer
        .filter(|answer| *answer != prediction.correct)
        .and_then(|answer| prediction.options.get(answer));
    html! {
        <div class="recap-answer">
            { "Answer: " }<b>{ right }</b>
            if let Some(other) = other {
                <span>{ " You expected: " }{ lesson_line(other, language) }</span>
            }
            { explanation }
        </div>
    }
}

/// Renders the button that copies one link with all passing runs.
pub(super) fn hand_in_button(state: &LessonState, dispatcher: &Dispatcher) -> Html {
    let class = classes!(
        "button",
        "hand-in",
        (state.is_ready_to_hand_in() && (state.points().is_some() || state.lesson.is_homework))
            .then_some("primary")
    );
    let onclick = copy_answers(state, dispatcher);
    html! {
        <button type="button" {class} title="Copies one link with all your answers" {onclick}>
            { "Copy link to hand in" }
        </button>
    }
}

/// Returns a callback that copies one link with all passing runs.
pub(super) fn copy_answers(state: &LessonState, dispatcher: &Dispatcher) -> Callback<MouseEvent> {
    let state = state.clone();
    let dispatcher = dispatcher.clone();
    Callback::from(move |_| {
        let counts = [
            (state.passed_tasks(), state.lesson.tasks().count(), "task"),
            (state.begun_questions(), state.lesson.questions().count(), "question"),
        ];
        let counts = counts.iter().filter(|(_, total, _)| *total > 0);
        let counts = Vec::from_iter(
            counts.map(|(count, total, noun)| format!("{count} of {}", counted(*total, noun))),
        );
        let remark = format!("It holds your answers to {}.", counts.join(" and "));
        dispatcher.copy_link_with(&lesson::answers_url(&state), remark);
    })
}

/// Renders the text that leads to a page's prediction, since the question and its answer hold only in that situation.
fn situation(state: &LessonState, page: usize) -> Html {
    // The first paragraph after a prediction is that prediction's explanation, which the previous row has.
    let follows_prediction = page > 0 && state.prediction(page - 1).is_some();
    paragraphs(state, page, usize::from(follows_prediction), usize::MAX)
}

/// Renders at most `count` paragraphs of a page, from the one at index `first`.
fn paragraphs(state: &LessonState, page: usize, first: usize, count: usize) -> Html {
    let Some(page) = state.lesson.pages.get(page) else { return Html::default() };
    let (base, language) = (state.origin.base.as_deref(), state.lesson.language.as_deref());
    let all = page.prose.iter().filter(|part| matches!(part, Prose::Element(Tag::Paragraph, _)));
    let text: Html = all
        .skip(first)
        .take(count)
        .map(|part| prose_html(std::slice::from_ref(part), base, language))
        .collect();
    html! { <div class="recap-context">{ text }</div> }
}
