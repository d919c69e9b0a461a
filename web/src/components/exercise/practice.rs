//! A question outside a lesson. Its answers are kept as a draft.

use super::question::QuestionForm;
use crate::navigation::embed::{self, PageMessage, ReaderResult};
use crate::state::{Drafts, use_drafts};
use playground_exercise::question::{Question, Score};
use playground_exercise::{Kind, ReadError};
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::prelude::*;

/// The name of the draft that holds the text of an exercise, with the answers to it.
const DRAFT: &str = "exercise-answers";

/// The user's answers, by the titles of their parts.
type Given = BTreeMap<String, String>;

/// Returns the answers that the user has given for the exercise with this text.
pub(crate) fn load(drafts: &Drafts, text: &str) -> Given {
    drafts.load::<(String, Given)>(DRAFT).filter(|(own, _)| own == text).unwrap_or_default().1
}

pub(crate) fn save(drafts: &Drafts, text: &str, given: &Given) {
    drafts.save(DRAFT, &(text, given));
}

/// Reads an exercise as a question, if `is_wanted`.
#[hook]
pub(crate) fn use_question(
    kind: Kind,
    text: &str,
    is_wanted: bool,
) -> Option<Result<Rc<Question>, ReadError>> {
    let wanted = is_wanted.then(|| (kind, text.to_owned()));
    (*use_memo(wanted, |wanted| wanted.as_ref().map(|(kind, text)| Question::read(*kind, text).map(Rc::new))))
        .clone()
}

#[derive(Properties, PartialEq)]
pub(crate) struct PracticeProps {
    pub question: Rc<Question>,
    pub text: AttrValue,
    /// Further buttons, beside *Check*.
    pub children: Html,
}

/// The form of a question. Use the exercise's text as the Yew `key`.
#[component]
pub(crate) fn Practice(PracticeProps { question, text, children }: &PracticeProps) -> Html {
    let drafts = use_drafts();
    let given = use_state(|| load(&drafts, text));
    let answers =
        Vec::from_iter(question.parts.iter().map(|part| given.get(&part.title).cloned().unwrap_or_default()));
    let on_answer = {
        let (question, text) = (question.clone(), text.clone());
        Callback::from(move |(part, answer): (usize, String)| {
            // Another exercise may have replaced the draft. If none has, the draft may be newer than this render.
            let mut all = (*given).clone();
            all.extend(load(&drafts, &text));
            all.insert(question.parts[part].title.clone(), answer);
            save(&drafts, &text, &all);
            given.set(all);
        })
    };
    let on_check = Callback::from(|Score { right, total }| {
        embed::post(&PageMessage::Result(ReaderResult::Question {
            id: None,
            right: Some(right),
            total,
            link: None,
        }));
    });
    html! {
        <QuestionForm {question} description={text} {answers} on_answer={Some(on_answer)} on_check={Some(on_check)}>{ children.clone() }</QuestionForm>
    }
}
