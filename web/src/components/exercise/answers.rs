//! The table of an exercise's answers, of which one is shown in the picture.

use super::play::PlayButton;
use crate::components::panel::worker_failure;
use crate::state::{Phase, TaskHandle, use_query, use_task};
use crate::worker::jobs::AnswerExercise;
use playground_exercise::{Evidence, Exercise, Kind, ReadError, Row};
use std::rc::Rc;
use yew::prelude::*;

/// What the user has chosen to see.
#[derive(Clone, PartialEq, Default)]
enum Choice {
    /// Nothing yet, which shows the exercise's main row.
    #[default]
    Main,
    /// The row with this title. A title outlasts most edits of the text.
    Titled(String),
    /// One event, or the relation of two. The indexes belong to the diagram with this text.
    Events(String, usize, Option<usize>),
}

/// An exercise with its answers.
#[derive(Clone)]
pub(crate) struct Answers {
    /// The exercise, or why its text cannot be read.
    pub exercise: Result<Rc<Exercise>, ReadError>,
    /// The row whose evidence and reason are shown.
    pub shown: Option<Row>,
    rows: Rc<Vec<Row>>,
    text: String,
    /// Whether the page may offer a way to another page.
    may_leave: bool,
    choice: UseStateHandle<Choice>,
    task: TaskHandle<AnswerExercise>,
}

/// Parses an exercise and, if `is_wanted`, computes its answers. A long search runs in a worker.
#[hook]
pub(crate) fn use_answers(kind: Kind, text: &str, is_wanted: bool) -> Answers {
    let key = (kind, text.to_owned());
    let exercise = (*use_memo(key.clone(), |(kind, text)| Exercise::read(*kind, text).map(Rc::new))).clone();
    let quick = use_memo((key.clone(), is_wanted), |_| {
        exercise.as_ref().ok().filter(|_| is_wanted).map_or(Some(vec![]), |own| own.quick_rows()).map(Rc::new)
    });
    let (task, choice) = (use_task::<AnswerExercise>(), use_state(Choice::default));
    let own = task.clone();
    use_effect_with(quick.is_none().then(|| key.clone()), move |request| match request {
        Some(request) => own.start(request.clone()),
        None => own.clear(),
    });
    let searched = task.result().filter(|_| is_wanted && task.request().as_deref() == Some(&key));
    let rows = (*quick).clone().or(searched).unwrap_or_default();
    let shown = exercise.as_ref().ok().filter(|_| is_wanted).and_then(|exercise| {
        let chosen = match (&*choice, &**exercise) {
            (Choice::Titled(title), _) => rows.iter().find(|row| row.title == *title).cloned(),
            (Choice::Events(own, one, other), Exercise::Diagram(diagram)) if own == text => {
                Some(other.map_or_else(|| diagram.event_row(*one), |other| diagram.relation_row(*one, other)))
            }
            _ => None,
        };
        chosen.or_else(|| rows.get(exercise.main_row(&rows)?).cloned())
    });
    Answers { exercise, shown, rows, text: key.1, may_leave: !use_query().hides_links, choice, task }
}

impl Answers {
    /// Returns what the picture marks.
    pub(crate) fn evidence(&self) -> Evidence {
        self.shown.as_ref().map(|row| row.evidence.clone()).unwrap_or_default()
    }

    /// Returns the callback for a click on an event. The first click shows that event, and the second its relation to another.
    pub(crate) fn on_event(&self) -> Callback<usize> {
        let (choice, text) = (self.choice.clone(), self.text.clone());
        Callback::from(move |event| {
            choice.set(match &*choice {
                Choice::Events(own, first, None) if *own == text && *first == event => Choice::Main,
                Choice::Events(own, first, None) if *own == text => {
                    Choice::Events(text.clone(), *first, Some(event))
                }
                _ => Choice::Events(text.clone(), event, None),
            });
        })
    }

    /// Renders the table, or the progress of its search.
    pub(crate) fn table(&self) -> Html {
        let row = |row: &Row| {
            let (choice, title) = (self.choice.setter(), row.title.clone());
            let onclick = move |_| choice.set(Choice::Titled(title.clone()));
            let is_shown = self.shown.as_ref().is_some_and(|shown| shown.title == row.title);
            html! {
                <li>
                    <button type="button" aria-pressed={is_shown.to_string()} {onclick}>
                        <span>{ &row.title }</span>{ " " }{ verdict(row) }
                    </button>
                </li>
            }
        };
        let (label, action): (_, fn(&TaskHandle<AnswerExercise>)) = if self.task.phase().is_busy() {
            ("Cancel", TaskHandle::cancel)
        } else {
            ("Search again", TaskHandle::retry)
        };
        html! {
            <div class="exercise-answers" data-tool-panel="" tabindex="-1">
                if !self.rows.is_empty() {
                    <ul aria-label="Answers">{ for self.rows.iter().map(row) }</ul>
                } else if matches!(self.task.phase(), Phase::Running | Phase::Cancelled) {
                    <div class="button-row">
                        if self.task.phase().is_busy() {
                            <p class="loading" role="status"><progress aria-label="Searching" />{ "Searching for orders" }</p>
                        }
                        <button type="button" class="button" onclick={self.task.callback(action)}>{ label }</button>
                    </div>
                }
                { worker_failure(&self.task) }
            </div>
        }
    }

    /// Renders the reason for the row that is shown, and the button that plays it.
    pub(crate) fn reason(&self) -> Html {
        let run = self.shown.as_ref().and_then(|row| row.run.clone()).filter(|_| self.may_leave);
        html! {
            <>
                <div class="exercise-reason" role="status">
                    if let Some(row) = &self.shown {
                        <h2>{ &row.title }{ if row.verdict.is_empty() { "" } else { ": " } }{ verdict(row) }</h2>
                        <p class={classes!(is_in_picture(row).then_some("hidden"))}>{ &row.reason }</p>
                    }
                </div>
                if let Some(text) = run {
                    <PlayButton key={text.clone()} text={text.clone()} />
                }
            </>
        }
    }
}

/// Returns whether the picture says all that a row's reason says. Only screen readers then get the reason.
fn is_in_picture(row: &Row) -> bool {
    matches!(&row.evidence, Evidence::Orders(orders) if orders.iter().any(|order| !order.operations.is_empty()))
}

fn verdict(row: &Row) -> Html {
    let class = row.holds.map(|holds| if holds { "explained" } else { "unexplained" });
    html! { <b class={classes!("verdict", class)}>{ &row.verdict }</b> }
}
