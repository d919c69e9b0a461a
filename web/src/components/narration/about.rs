//! A protocol's simplifications and sources.

use crate::state::{use_query, use_run};
use playground_engine::protocol::Source;
use yew::prelude::*;

/// The current protocol's simplifications and sources, each under a heading.
#[component]
pub fn About() -> Html {
    let (entry, hides_links) = (use_run().entry, use_query().hides_links);
    let simplifications = entry.meta.simplifications;
    html! {
        <div class="about">
            if !simplifications.is_empty() {
                <section class="simplifications">
                    <h2>{ "Simplifications" }</h2>
                    <ul>
                        for text in simplifications {
                            <li>{ *text }</li>
                        }
                    </ul>
                </section>
            }
            <section class="sources">
                <h2>{ "Sources" }</h2>
                <ul>{ for entry.meta.sources.iter().map(|source| source_item(source, hides_links)) }</ul>
            </section>
        </div>
    }
}

fn source_item(source: &Source, hides_link: bool) -> Html {
    html! {
        <li>
            if source.url.is_empty() || hides_link {
                { source.title }
            } else {
                <a href={source.url} target="_blank" rel="noopener noreferrer">{ source.title }</a>
            }
        </li>
    }
}
