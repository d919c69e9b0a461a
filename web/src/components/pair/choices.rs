//! The dialog *Compare with…*.

use crate::protocols;
use crate::state::{LayoutAction, RunAction, use_dispatcher, use_run};
use playground_course::pair::{Choice, Choices, choices};
use yew::prelude::*;

/// The prepared pairs of the open system, and the second sides that the open run can get.
#[component]
pub fn CompareChoices() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let Choices { settings, variants, systems } = choices(protocols::catalogue(), &run.session.borrow());
    let of_run = |list: Vec<Choice>| {
        Vec::from_iter(list.into_iter().map(|own| (own.label, RunAction::Compare(Some(own.side)))))
    };
    let meta = run.entry.meta;
    let prepared = meta
        .pairs
        .iter()
        .map(|pair| (pair.title.into(), RunAction::OpenFragment(format!("{}/{}", meta.slug, pair.id))));
    let groups = [
        ("A prepared pair, with its own fault", prepared.collect()),
        ("This run with another setting", of_run(settings)),
        ("This run on another system", of_run(systems)),
        (
            if run.frame.twins.is_empty() {
                "This run with a faulty variant"
            } else {
                "This run without its faulty variant"
            },
            of_run(variants),
        ),
    ];
    let button = |(label, action): (String, RunAction)| {
        let dispatcher = dispatcher.clone();
        let onclick = move |_| {
            dispatcher.send(LayoutAction::CloseDialog);
            dispatcher.send(action.clone());
        };
        html! { <button type="button" class="button" {onclick}>{ label }</button> }
    };
    html! {
        <div class="compare-choices">
            <p>{ "See two clusters side by side. They differ in one way, and each action applies to both." }</p>
            for (title, items) in groups.into_iter().filter(|(_, items)| !items.is_empty()) {
                <h3>{ title }</h3>
                <div>{ for items.into_iter().map(&button) }</div>
            }
            <p class="fine">{ "For any other setting, open Share → Text, and add a line such as “compare with n 7” after the first line." }</p>
        </div>
    }
}
