//! The run's link, and the code that embeds it in another page. Both open at the current step.

use super::copy_with_notice;
use super::snippet::Snippet;
use super::snippet_form::SnippetForm;
use crate::state::{use_dispatcher, use_run};
use crate::ui::select_all_text;
use yew::prelude::*;

/// The link and the embed code, each with a copy button and a field to copy from where the browser forbids the clipboard.
#[component]
pub(super) fn Links() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let snippet = use_state(Snippet::default);
    let url = run.url();
    let code = snippet.code(&url, &run.title());
    let on_copy = |text: &str, name: &'static str| {
        let (dispatcher, text) = (dispatcher.clone(), text.to_owned());
        Callback::from(move |_| copy_with_notice(&dispatcher, &text, name))
    };
    let set_snippet = snippet.setter();
    html! {
        <>
            <label for="share-link">{ "Link" }</label>
            <div class="field">
                <input id="share-link" readonly=true value={url.clone()} onfocus={select_all_text} />
                <button type="button" class="button primary" onclick={on_copy(&url, "link")}>{ "Copy link" }</button>
            </div>
            <p class="fine">
                { "The whole run is in the link, after “#”: nothing is stored anywhere, and no server sees it. " }
                { format!("{} characters.", url.chars().count()) }
            </p>
            <label for="share-code">{ "Embed code" }</label>
            <SnippetForm snippet={(*snippet).clone()} on_change={move |changed| set_snippet.set(changed)} />
            <div class="field">
                <textarea id="share-code" rows="4" readonly=true value={code.clone()} onfocus={select_all_text} />
                <button type="button" class="button" onclick={on_copy(&code, "embed code")}>{ "Copy embed code" }</button>
            </div>
            <p class="fine">{ snippet.format.advice() }</p>
        </>
    }
}
