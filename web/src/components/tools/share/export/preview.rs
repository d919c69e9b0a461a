//! Shows what an export will hold.

use crate::components::panel::worker_failure;
use crate::state::{Phase, use_run, use_task_for};
use crate::worker::jobs::Export;
use js_sys::encode_uri_component;
use playground_export::{Format, Options, Request};
use playground_scene::words::capitalised;
use yew::prelude::*;

/// Properties of [`Preview`].
#[derive(Properties, PartialEq)]
pub(super) struct PreviewProps {
    /// The options of the export.
    pub options: Options,
}

/// The export's last picture or its text, or why it is refused.
#[component]
pub(super) fn Preview(PreviewProps { options }: &PreviewProps) -> Html {
    let run = use_run();
    let refusal = options.check(run.session.borrow().length()).err();
    let format = if options.format.is_picture() { Format::Svg } else { options.format };
    let wanted = refusal.is_none().then(|| Options { format, series: None, ..options.clone() });
    let task = use_task_for::<Export, _, _>(run.id, wanted, move |options| Request {
        run: run.session.borrow().recipe(),
        options: options.clone(),
    });
    let drawn = use_memo(task.result(), |report| match report.as_deref() {
        None => html! { <p class="fine">{ "Drawing…" }</p> },
        Some(Err(error)) => alert(&error.to_string()),
        Some(Ok(exported)) => {
            let text = String::from_utf8_lossy(&exported.files[0]);
            let Some(size) = exported.size else { return html! { <pre translate="no">{ &*text }</pre> } };
            let src =
                format!("data:image/svg+xml;charset=utf-8,{}", String::from(encode_uri_component(&text)));
            html! { <img {src} class={classes!((size.height > size.width).then_some("tall"))} alt="The picture to export" /> }
        }
    });
    let content = match (refusal, task.phase()) {
        (Some(error), _) => alert(&error.to_string()),
        (_, Phase::Refused(reason)) => alert(&reason),
        (_, Phase::Failed(_)) => worker_failure(&task),
        _ => (*drawn).clone(),
    };
    html! {
        <div class="export-preview" role="group" aria-label="Preview" tabindex="0" aria-busy={task.phase().is_busy().to_string()}>
            { content }
        </div>
    }
}

fn alert(reason: &str) -> Html {
    html! { <p class="lost" role="alert">{ format!("{}.", capitalised(reason)) }</p> }
}
