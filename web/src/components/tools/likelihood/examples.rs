//! Runs whose curves are worth seeing.

use super::state::{Action, LikelihoodContext, Options};
use crate::protocols::Listing;
use crate::state::{RunAction, use_dispatcher, use_run};
use yew::prelude::*;

/// A run, and how to measure it.
struct Example {
    title: &'static str,
    question: &'static str,
    protocol: &'static str,
    /// A scenario's address, or a link.
    address: &'static str,
    /// Empty for the worst thing in the run.
    condition: &'static str,
    at_end: bool,
}

static EXAMPLES: [Example; 3] = [
    Example {
        title: "A write lost under asynchronous replication",
        question: "From which step was the write beyond saving?",
        protocol: "primary-backup",
        address: "primary-backup/ok-and-lost",
        condition: "",
        at_end: false,
    },
    Example {
        title: "Raft's Figure 8",
        question: "With the commit rule switched off, when did the violation become likely?",
        protocol: "raft",
        address: "raft/figure-8-twin",
        condition: "",
        at_end: false,
    },
    Example {
        title: "A retry storm",
        question: "When did it become likely that the server would still be overloaded at the end?",
        protocol: "retry",
        address: "v1.BXJldHJ5AwRsb2FkAgh0aGluay1tc-gHB3Nsb3ctYnkDAQESEQABAQHmAxr3",
        condition: "queued of s1 is at least 10",
        at_end: true,
    },
];

/// A button for each example whose protocol this build includes. It opens the run and measures it.
#[component]
pub(super) fn Examples() -> Html {
    let context = use_context::<LikelihoodContext>().expect("the tab is inside a LikelihoodProvider");
    let (run_id, dispatcher) = (use_run().id, use_dispatcher());
    let item = |example: &'static Example| {
        let &Example { title, question, protocol, address, condition, at_end } = example;
        let actions = context.actions.clone();
        let onclick = dispatcher.reform(move |_: MouseEvent| {
            let options = Options { condition: condition.into(), at_end, ..Options::default() };
            actions.dispatch(Action::SetOptions(protocol, options));
            actions.dispatch(Action::AwaitExample(run_id));
            RunAction::OpenFragment(address.into())
        });
        html! {
            <li>
                <button type="button" class="item" data-example={protocol} {onclick}>
                    <b>{ title }</b>
                    <span>{ question }</span>
                </button>
            </li>
        }
    };
    let included = EXAMPLES.iter().filter(|example| Listing::find(example.protocol).is_some());
    let items: Vec<Html> = included.map(item).collect();
    html! {
        if !items.is_empty() {
            <div class="likelihood-examples">
                <h3>{ "Examples" }</h3>
                <ul>{ for items }</ul>
            </div>
        }
    }
}
