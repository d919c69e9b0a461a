//! The form that makes a link with a question. A worker checks the goal before the link is copied.

use super::copy_with_notice;
use crate::navigation::location;
use crate::state::{TaskHandle, use_dispatcher, use_drafts, use_run, use_task};
use crate::ui::select_all_text;
use crate::worker::jobs::FindGoal;
use crate::worker::jobs::text::Goal;
use js_sys::encode_uri_component;
use playground_engine::view::{AnomalyKind, AnomalySpec};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The id of the question's field, and the name of its draft.
const QUESTION_ID: &str = "question-text";
/// The id of the goal's field, and the name of its draft.
const GOAL_ID: &str = "question-goal";
/// The maximum length of the query. A page appends `&since=STEP` when it opens the link.
const QUESTION_BYTES_MAX: usize = crate::navigation::query::QUERY_BYTES_MAX - 32;

const NOT_FOR_GRADING: &str = "A question is for practice: the reader can change its condition in the address. For graded \
                               homework, write a lesson with a task (Course → Write a lesson).";
const ALREADY_TRUE: &str = "The condition is already true at this step, so the link says “Yes” at once. Go to an earlier step, \
                            or change the condition.";

/// The forms of condition that the run language has for every protocol: an example, and what it waits for.
const CONDITIONS: [(&str, &str); 8] = [
    ("violation", "a property is violated"),
    ("n3 is leader", "a node has a role; also “is not”, “is crashed”"),
    ("there is no leader", "no node has a role; also “there is a leader”"),
    ("c1 is answered", "a client’s last request has its answer"),
    ("entry 3 committed at n1, n2", "a log entry is committed at these nodes"),
    (
        "currentTerm of n1 is at least 3",
        "a value that the inspector shows; also “is”, “is not”, “is at most”",
    ),
    ("n1 -> n2 AppendEntries", "such a message is in flight"),
    ("nothing is in flight", "every message is delivered or lost"),
];

/// The question, its condition, and the button that copies their link.
#[component]
pub(super) fn QuestionForm() -> Html {
    let task = use_task::<FindGoal>();
    let label = task.phase().start_label("Copy link with this question");
    let (status, on_submit) = use_submission(task);
    let anomalies = use_run().session.borrow().anomaly_specs();
    let lost_write = AnomalyKind::LostWrite.condition();
    let (example_question, example_goal) = if anomalies.contains(&AnomalyKind::LostWrite.into()) {
        ("Can you lose a write that was acknowledged?", lost_write)
    } else {
        ("Can you break a property?", "violation")
    };
    let help = format!(
        "Write the success condition as you would after “until” in a run text: for example “violation”, “n3 is leader” or, in a \
         system that can lose one, “{lost_write}”."
    );
    html! {
        <div class="question-form">
            <p>{ "Make a link that opens at this step with a question, and tells the reader when it is solved." }</p>
            <DraftField id={QUESTION_ID} label="Question" placeholder={example_question} on_enter={&on_submit} />
            <DraftField id={GOAL_ID} label="Success condition" placeholder={example_goal} on_enter={&on_submit} />
            <p class="fine">{ help }</p>
            { condition_list(&anomalies) }
            <p class="fine">{ NOT_FOR_GRADING }</p>
            // Above the button, the error appears where the user has just clicked, and so in view.
            if let Submission::Rejected { reason } = &status {
                <p class="lost" role="alert">{ format!("{reason}.") }</p>
            }
            if let Submission::Accepted { is_already_true: true, .. } = &status {
                <p class="lost" role="alert">{ ALREADY_TRUE }</p>
            }
            <button type="button" class="button primary" onclick={on_submit.reform(|_| ())}>{ label }</button>
            if let Submission::Accepted { link, .. } = &status {
                <label class="asked">
                    { "Link with this question" }
                    <input id="question-link" readonly=true value={link.clone()} onfocus={select_all_text} />
                </label>
            }
        </div>
    }
}

/// The outcome of the last submission.
#[derive(Clone)]
enum Submission {
    /// Nothing has been submitted, or the worker is still checking the goal.
    Pending,
    /// The link is ready. It is shown too, since the browser may forbid copying.
    Accepted { link: String, is_already_true: bool },
    /// No link was made.
    Rejected { reason: String },
}

/// Returns the form's status, and a callback that submits the drafts of its fields.
#[hook]
fn use_submission(task: TaskHandle<FindGoal>) -> (Submission, Callback<()>) {
    let (run, dispatcher, drafts) = (use_run(), use_dispatcher(), use_drafts());
    let submission = use_state(|| Submission::Pending);
    let set_submission = submission.setter();
    let on_submit = Callback::from(move |()| {
        task.clear();
        let [question, condition] = [QUESTION_ID, GOAL_ID].map(|name| drafts.get(name).trim().to_owned());
        let link = match question_link(&run.fragment(), &question, &condition) {
            Ok(link) => link,
            Err(reason) => return set_submission.set(Submission::Rejected { reason }),
        };
        set_submission.set(Submission::Pending);
        let (recipe, set_submission, dispatcher) =
            (run.session.borrow().recipe_here(), set_submission.clone(), dispatcher.clone());
        task.start_then(Goal { link: recipe.to_link(), condition, since: recipe.length }, move |report| {
            set_submission.set(match report.and_then(|step| (*step).clone()) {
                Ok(step) => {
                    copy_with_notice(&dispatcher, &link, "link with the question");
                    Submission::Accepted { link: link.clone(), is_already_true: step.is_some() }
                }
                Err(reason) => Submission::Rejected {
                    reason: format!("The success condition can’t be checked: {reason}"),
                },
            });
        });
    });
    ((*submission).clone(), on_submit)
}

#[derive(Properties, PartialEq)]
struct DraftFieldProps {
    /// The field's id, and the name of its draft.
    id: &'static str,
    label: &'static str,
    placeholder: &'static str,
    /// Called when Enter is pressed in the field.
    on_enter: Callback<()>,
}

/// A labelled text field that starts with its draft, and saves every change there.
#[component]
fn DraftField(&DraftFieldProps { id, label, placeholder, ref on_enter }: &DraftFieldProps) -> Html {
    let drafts = use_drafts();
    let text = use_state(|| drafts.get(id));
    let set_text = text.setter();
    let oninput = move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        drafts.set(id, &text);
        set_text.set(text);
    };
    // A `<form>` would do this, but not in a frame whose sandbox forbids forms.
    let on_enter = on_enter.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            on_enter.emit(());
        }
    };
    html! {
        <label class="asked">
            { label }
            <input {id} data-draft={id} {placeholder} value={(*text).clone()} {oninput} {onkeydown} />
        </label>
    }
}

/// Returns a URL that opens the run in `fragment` with `question` and its success condition, `goal`.
/// Fails if either is empty, or if together they are too long for a link.
fn question_link(fragment: &str, question: &str, goal: &str) -> Result<String, String> {
    if question.is_empty() || goal.is_empty() {
        return Err("Enter both a question and its success condition".into());
    }
    // Browsers escape an apostrophe in a query, though `encodeURIComponent` does not.
    let encoded = |text: &str| String::from(encode_uri_component(text)).replace('\'', "%27");
    let query = format!("question={}&goal={}", encoded(question), encoded(goal));
    if query.len() > QUESTION_BYTES_MAX {
        return Err(format!(
            "The question and its condition take {} characters in a link, and at most {QUESTION_BYTES_MAX} fit: shorten them",
            query.len()
        ));
    }
    Ok(format!("{}?{query}#{fragment}", location::base_url()))
}

/// Renders the list of conditions: the protocol's anomalies, then the general forms.
fn condition_list(anomalies: &[AnomalySpec]) -> Html {
    let anomalies = anomalies.iter().map(|kind| (kind.condition(), "an anomaly of this system"));
    html! {
        <details class="conditions">
            <summary>{ "List of conditions" }</summary>
            <ul>
                for (example, meaning) in anomalies.chain(CONDITIONS) {
                    <li><code translate="no">{ example }</code>{ format!(": {meaning}") }</li>
                }
            </ul>
            <p class="fine">{ "Use the names of this system’s nodes, roles and messages. Join conditions with “and”." }</p>
        </details>
    }
}
