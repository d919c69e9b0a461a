//! A prediction: the question with its options, and afterwards the student's answer beside what happened.

use crate::components::course::lesson_line;
use crate::components::join::option_badge;
use crate::state::{Dispatcher, LessonAction};
use playground_course::lesson::Prediction;
use yew::prelude::*;

/// Renders the question. `choice` is the selected option; once there is an `answer`, that cannot be changed.
pub(super) fn question(
    prediction: &Prediction,
    answer: Option<usize>,
    choice: Option<usize>,
    language: Option<&str>,
    dispatcher: &Dispatcher,
) -> Html {
    html! {
        <div class="lesson-box prediction" role="group" aria-labelledby="prediction-question">
            <h2>{ "Predict" }</h2>
            <p class="asked" id="prediction-question">{ lesson_line(&prediction.question, language) }</p>
            for (index, option) in prediction.options.iter().enumerate() {
                <button
                    type="button"
                    class="option"
                    aria-pressed={(answer.or(choice) == Some(index)).to_string()}
                    disabled={answer.is_some()}
                    onclick={dispatcher.callback(LessonAction::Choose(index))}
                >
                    { option_badge(index) }
                    { lesson_line(option, language) }
                </button>
            }
        </div>
    }
}

/// Renders the student's answer beside the option that came true.
pub(super) fn outcome(prediction: &Prediction, answer: usize, language: Option<&str>) -> Html {
    let is_correct = answer == prediction.correct;
    html! {
        <div class={classes!("lesson-box", "revealed", is_correct.then_some("is-passed"))}>
            <h2>{ verdict(is_correct) }</h2>
            <p class="fine">{ lesson_line(&prediction.question, language) }</p>
            <dl>
                <div><dt>{ "Your answer" }</dt><dd>{ lesson_line(&prediction.options[answer], language) }</dd></div>
                <div><dt>{ "What happened" }</dt><dd>{ lesson_line(&prediction.options[prediction.correct], language) }</dd></div>
            </dl>
        </div>
    }
}

/// Renders one line that says whether `answer` was right and gives the correct option, for layouts in which [`outcome`] is off screen.
pub(super) fn outcome_line(prediction: &Prediction, answer: usize, language: Option<&str>) -> Html {
    html! {
        <p class="task-outcome">
            <b>{ verdict(answer == prediction.correct) }{ ": " }</b>
            { lesson_line(&prediction.options[prediction.correct], language) }
        </p>
    }
}

fn verdict(is_correct: bool) -> &'static str {
    if is_correct { "✓ You predicted it" } else { "✗ It went differently" }
}
