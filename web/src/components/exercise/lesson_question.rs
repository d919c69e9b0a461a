//! A question in a lesson. Its answers are part of the student's progress.

use super::question::QuestionForm;
use crate::navigation::embed::{self, PageMessage, ReaderResult};
use crate::navigation::lesson::answers_url;
use crate::playback::lesson::{LessonState, Mode};
use crate::state::{RunAction, use_dispatcher, use_run};
use playground_course::lesson::QuestionBlock;
use playground_exercise::question::Score;
use playground_scene::words::counted;
use yew::prelude::*;

/// Properties of [`LessonQuestion`].
#[derive(Properties, PartialEq, Clone)]
pub struct LessonQuestionProps {
    /// The question, in the student's variant.
    pub block: QuestionBlock,
}

/// The form of a question. In a preview or on a slide, the question belongs to no open lesson, and takes no answers.
#[component]
pub fn LessonQuestion(LessonQuestionProps { block }: &LessonQuestionProps) -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let question = use_memo(block.clone(), QuestionBlock::question);
    let state = run.shown_lesson().filter(|state| state.lesson.questions().any(|own| own == block));
    let answers =
        state.map_or_else(|| vec![String::new(); block.part_count], |state| state.progress.reply(block));
    let on_answer = state.filter(|state| state.mode != Mode::HandedIn).map(|_| {
        let id = block.id.clone();
        dispatcher.reform(move |(part, answer)| RunAction::Answer { question: id.clone(), part, answer })
    });
    let on_check = match state {
        Some(state) if state.lesson.is_homework => None,
        Some(state) => Some(report(state.clone(), block.id.clone())),
        None => Some(Callback::noop()),
    };
    html! {
        <div class="exercise-figure lesson-question" role="group" aria-label={block.title.clone()}>
            <QuestionForm key={block.text.as_str()} {question} description={description(block)} {answers} {on_answer} {on_check}>
                <span class="fine">{ counted(block.points as usize, "point") }</span>
            </QuestionForm>
        </div>
    }
}

/// Returns the text of the exercise without the author's notes.
fn description(block: &QuestionBlock) -> String {
    Vec::from_iter(block.text.lines().map(playground_exercise::without_note)).join("\n")
}

/// Returns the callback that tells the host a score.
fn report(state: LessonState, id: String) -> Callback<Score> {
    Callback::from(move |Score { right, total }| {
        let (id, link) = (Some(id.clone()), Some(answers_url(&state)));
        embed::post(&PageMessage::Result(ReaderResult::Question { id, right: Some(right), total, link }));
    })
}
