//! The form in the share dialog that makes a link with a question. An engine checks the goal before the link is copied.

use super::Asking;
use crate::desk::history::save::copy;
use crate::desk::{Ask, Desk, drafts, text};
use crate::dom;
use crate::late::line::{Heard, Line, engine_for};
use crate::late::wire::{Reply, Request};
use crate::route::QUERY_BYTES_MAX;
use crate::tag::{Tag, button, div, tag, words};
use js_sys::encode_uri_component;
use playground_core::protocol::AnomalyKind;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Ids of the two fields, and the names of their drafts.
const QUESTION_FIELD: &str = "question-text";
const GOAL_FIELD: &str = "question-goal";
/// Maximum length of the query, in bytes. The page that opens the link appends `&since=STEP`.
const OWN_QUERY_BYTES_MAX: usize = QUERY_BYTES_MAX - 32;

/// The forms of condition that the run language has for every protocol: an example, and what it waits for.
const CONDITIONS: [(&str, &str); 8] = [
    ("violation", "a property is broken"),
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

/// The state of the form. The text of its fields is in their drafts.
#[derive(Default)]
pub(in crate::desk) enum Form {
    /// Nothing has been submitted.
    #[default]
    Editing,
    /// An engine is checking the goal of this link.
    Checking { link: String, _engine: Line },
    /// The link is ready. It is shown too, since the browser may forbid copying.
    Accepted { link: String },
    /// No link was made, for this reason.
    Refused { why: String },
}

impl Form {
    /// Has the goal checked against the run with the link `run`.
    pub(super) fn submit(&mut self, run: &str, ask: &Callback<Ask>) {
        let [question, goal] = [QUESTION_FIELD, GOAL_FIELD].map(field_text);
        *self = match link_with(&text::address(), &question, &goal) {
            Ok(link) => {
                let engine =
                    Line::open(engine_for(run), ask.reform(|heard| Ask::Question(Asking::Checked(heard))));
                engine.ask(&Request::Reach { link: run.into(), goal, since: 0 });
                Self::Checking { link, _engine: engine }
            }
            Err(why) => Self::Refused { why },
        };
    }

    /// Handles the engine's answer.
    pub(super) fn on_checked(&mut self, heard: Heard) {
        let Self::Checking { link, .. } = self else { return };
        match heard.unpack() {
            Ok(Some(Reply::Reached(_))) => {
                copy(link.clone(), "link with the question");
                *self = Self::Accepted { link: std::mem::take(link) };
            }
            Ok(Some(Reply::Refused(why))) | Err(why) => {
                *self = Self::Refused { why: format!("The goal can’t be checked: {why}") };
            }
            Ok(_) => {}
        }
    }
}

fn field_text(id: &str) -> String {
    let field = dom::by_id(id).and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
    field.map(|field| field.value().trim().to_owned()).unwrap_or_default()
}

/// Returns `address`, which has no query, with a question and its goal; or why they make no link.
fn link_with(address: &str, question: &str, goal: &str) -> Result<String, String> {
    if question.is_empty() || goal.is_empty() {
        return Err("Enter both a question and the condition that answers it".into());
    }
    // Browsers escape an apostrophe in a query, though `encodeURIComponent` does not.
    let encoded = |text: &str| String::from(encode_uri_component(text)).replace('\'', "%27");
    let query = format!("question={}&goal={}", encoded(question), encoded(goal));
    if query.len() > OWN_QUERY_BYTES_MAX {
        return Err(format!(
            "The question and its goal take {} characters in a link, and at most {OWN_QUERY_BYTES_MAX} fit: shorten them",
            query.len()
        ));
    }
    let (page, run) = address.split_once('#').unwrap_or((address, ""));
    Ok(format!("{page}?{query}#{run}"))
}

/// Draws the form.
pub(in crate::desk) fn draw(desk: &Desk) -> Html {
    let anomalies = &desk.now.anomalies;
    let field = |id: &'static str, label: &'static str, example: &'static str| {
        let field = tag("input").set("id", id).set(drafts::ATTRIBUTE, id).set("placeholder", example);
        div("label", "asked").text(label).put(field)
    };
    let (question, goal) = if anomalies.contains(&AnomalyKind::LostWrite) {
        ("Can you lose a write that was acknowledged?", AnomalyKind::LostWrite.condition())
    } else {
        ("Can you break a property?", "violation")
    };
    let (error, link) = match &desk.question_form {
        Form::Refused { why } => (Some(div("p", "lost").set("role", "alert").text(format!("{why}."))), None),
        Form::Accepted { link } => {
            let field =
                tag("input").set("id", "question-link").set("readonly", "").value(link.clone().into());
            (None, Some(div("label", "asked").text("Link with this question").put(field.select_all())))
        }
        Form::Editing | Form::Checking { .. } => (None, None),
    };
    let help = format!(
        "The goal is a condition, as after “until” in the text above: for example “violation”, “n3 is leader” or, in a system that \
         can lose one, “{}”.",
        AnomalyKind::LostWrite.condition()
    );
    let submit = button("press", Ask::press(&desk.ask, Ask::Question(Asking::Link)));
    div("details", "question-form")
        .key(4)
        .put(words("summary", "Ask a question with this run"))
        .put(field(QUESTION_FIELD, "Question", question))
        .put(field(GOAL_FIELD, "Answered once", goal))
        .put(div("p", "fine").text(help))
        .put(conditions(anomalies))
        // Above the button, the error appears where the reader has just clicked, and so in sight.
        .slot(error)
        .put(submit.text("Copy link with this question"))
        .slot(link)
        .done()
}

/// Draws the list of conditions: the protocol's anomalies, then the general forms.
fn conditions(anomalies: &[AnomalyKind]) -> Tag {
    let own = anomalies.iter().map(|kind| (kind.condition(), "an anomaly of this system"));
    let items = own
        .chain(CONDITIONS)
        .map(|(example, meaning)| tag("li").put(words("code", example)).text(format!(": {meaning}")));
    div("details", "conditions").put(words("summary", "List of conditions")).put(tag("ul").all(items)).put(
        div("p", "fine")
            .text("Use the names of this system’s nodes, roles and messages. Join conditions with “and”."),
    )
}
