//! The legends under charts. Screen readers skip them, and read the chart's text version.

use super::tint_class;
use playground_core::view::Tint;
use yew::prelude::*;

/// Renders what each tint means; nothing if there are no entries.
pub(super) fn tints(entries: &[(Tint, &str)]) -> Html {
    if entries.is_empty() {
        return Html::default();
    }
    list(entries.iter().map(|&(tint, label)| {
        let sample = html! {
            <g class={classes!("thing", tint_class(tint))}>
                <rect class="body" x="4" y="1" width="14" height="10" rx="2" />
            </g>
        };
        (sample, label)
    }))
}

/// Renders a sample of each line, given as its classes and its label.
pub(super) fn lines<'a>(entries: impl Iterator<Item = (String, &'a str)>) -> Html {
    list(entries.map(|(class, label)| (html! { <path {class} d="M0 6H22" /> }, label)))
}

fn list<'a>(entries: impl Iterator<Item = (Html, &'a str)>) -> Html {
    html! {
        <ul class="chart-key" aria-hidden="true">
            for (sample, label) in entries {
                <li>
                    <svg class="chart-sample" viewBox="0 0 22 12" aria-hidden="true">{ sample }</svg>
                    { label }
                </li>
            }
        </ul>
    }
}
