//! A question that travels in the link: `?question=…&goal=…`. The engine judges whether the run on screen answers it.
//!
//! A goal is a condition of the language for runs, as after `until`: `violation`, `n3 is leader`.

mod form;

pub(super) use form::{Form, draw as draw_form};

use super::{Ask, Desk};
use crate::dom;
use crate::late::desk_wire::{QUESTION, Wish};
use crate::late::line::{Heard, Line, engine_for};
use crate::late::wire::{Reply, Request};
use crate::route;
use crate::tag::{button, div, words};
use playground_core::recipe::Recipe;
use yew::prelude::*;

/// A request about questions.
#[derive(Debug, Clone, PartialEq)]
pub enum Asking {
    /// Copy a link to the run with the question that is written.
    Link,
    /// The worker's answer about the run on screen.
    Heard(Heard),
    /// Its answer about a question that is being written.
    Checked(Heard),
}

/// The question of the address.
#[derive(Default)]
pub(super) struct Question {
    /// The run has changed since it was judged.
    pub(super) is_due: bool,
    /// The worker is judging.
    is_waiting: bool,
    /// The question of the address, and what answers it.
    given: [String; 2],
    /// The step at which it was asked.
    since: Option<u64>,
    /// The first step at which it is answered, if it is; or why nobody can say.
    answer: Option<Result<Option<u64>, String>>,
    line: Option<Line>,
}

impl Question {
    /// Drops the worker: the next run may be of a protocol that another engine carries.
    pub(super) fn forget_run(&mut self) {
        (self.line, self.is_waiting, self.is_due) = (None, false, true);
    }
}

/// Adds the step of the question to the address, whose own step moves on: so a reload judges the same steps.
fn keep_since(step: u64) -> Option<()> {
    let (history, location) = (dom::window().history().ok()?, dom::window().location());
    let address = format!("{}&since={step}{}", location.search().ok()?, location.hash().ok()?);
    history.replace_state_with_url(&history.state().ok()?, "", Some(&address)).ok()
}

impl Desk {
    /// Has the run judged, if it is another one than before.
    pub(super) fn keep_question(&mut self) {
        if !self.shows(QUESTION) || self.question.is_waiting || !std::mem::take(&mut self.question.is_due) {
            return;
        }
        self.question.is_waiting = true;
        let given = route::read(&dom::query_and_fragment().0).0;
        self.question.given = [given.question, given.goal].map(Option::unwrap_or_default);
        let goal = self.question.given[1].clone();
        let ask = self.ask.clone();
        let heard = move || Callback::from(move |heard| ask.emit(Ask::Question(Asking::Heard(heard))));
        let line = self.question.line.get_or_insert_with(|| Line::open(engine_for(&self.link), heard()));
        let present = || Recipe::from_link(&self.link).map_or(0, |recipe| recipe.length);
        let since = *self.question.since.get_or_insert_with(|| given.since.unwrap_or_else(present));
        if given.since.is_none() {
            keep_since(since);
        }
        line.ask(&Request::Reach { link: self.link.clone(), goal, since });
    }

    /// Does what is asked about questions.
    pub(super) fn question(&mut self, asked: Asking) {
        match asked {
            Asking::Heard(heard) => {
                self.question.answer = match heard.unpack() {
                    Ok(Some(Reply::Reached(step))) => Some(Ok(step)),
                    Ok(Some(Reply::Refused(why))) => Some(Err(why)),
                    Err(why) => {
                        self.question.line = None;
                        Some(Err(why))
                    }
                    Ok(_) => return,
                };
                self.question.is_waiting = false;
            }
            Asking::Link => self.question_form.submit(&self.link, &self.ask),
            Asking::Checked(heard) => self.question_form.on_checked(heard),
        }
    }
}

/// The question, over the caption, and whether the run answers it.
pub(super) fn draw(desk: &Desk) -> Vec<Html> {
    let question = desk.question.given[0].clone();
    let (class, said, step) = match &desk.question.answer {
        None => ("verdict", String::new(), None),
        Some(Ok(None)) => ("verdict", "Not yet.".into(), None),
        Some(Ok(Some(step))) => ("verdict explained", format!("Yes, at step {step}."), Some(*step)),
        Some(Err(_)) if desk.question.given[1].is_empty() => (
            "verdict unexplained",
            "The engine can’t judge this question: the link has no goal.".into(),
            None,
        ),
        Some(Err(why)) => {
            ("verdict unexplained", format!("The engine can’t judge this question: {why}."), None)
        }
    };
    let show = step
        .map(|step| button("press", Ask::wish(&desk.ask, Wish::Seek(step))).key(2).text("Show it").done());
    let mut all = vec![
        words("p", question).key(0).done(),
        div("p", class).key(1).set("role", "status").set("aria-live", "polite").text(said).done(),
    ];
    all.extend(show);
    all
}
