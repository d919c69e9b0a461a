//! The run's link, which opens at the current step.

use super::copy_with_notice;
use crate::components::tools::program::on_save;
use crate::navigation::preview;
use crate::protocols;
use crate::state::{use_dispatcher, use_run};
use crate::ui::select_all_text;
use playground_program::ProgramSource;
use yew::prelude::*;

/// The link, with a copy button and a field to copy from where the browser forbids the clipboard.
#[component]
pub(super) fn LinkTab() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let url = preview::shared_url(&run.url());
    let help = format!(
        "It opens at step {}. The whole run{} is in the link, after “#”: nothing is stored anywhere, and no server sees it. {} characters.",
        run.frame.step,
        if protocols::is_user_program(run.entry.meta.slug) {
            ", with the last version of the program that ran,"
        } else {
            ""
        },
        url.chars().count()
    );
    let value = url.clone();
    let onclick = move |_| copy_with_notice(&dispatcher, &url, "link");
    html! {
        <>
            <div class="field">
                <input id="share-link" aria-label="Link" readonly=true {value} onfocus={select_all_text} />
                <button type="button" class="button primary" {onclick}>{ "Copy link" }</button>
            </div>
            <p class="fine">{ help }</p>
        </>
    }
}

/// The offer of a file, for a program that does not fit into a link.
#[component]
pub(super) fn LongProgram() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let source = run.entry.meta.source.map_or("", ProgramSource::text);
    html! {
        <>
            <p>{ "This program is too long for a link. Send its file too: the link works once that has been opened in the editor." }</p>
            <div class="field">
                <input id="share-link" aria-label="Link without the program" readonly=true value={run.url()} onfocus={select_all_text} />
                <button type="button" class="button primary" onclick={on_save(source.into(), &dispatcher)}>{ "Save the program" }</button>
            </div>
        </>
    }
}
