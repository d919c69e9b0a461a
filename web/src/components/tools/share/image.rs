//! Saves the run as a figure for print, a Mermaid diagram or a ShiViz log. A worker writes them, with the code of `quorum export`.

use crate::state::{use_run, use_task};
use crate::ui::{CorrectionOutput, NumberField, dom};
use crate::worker::jobs::ExportRun;
use js_sys::encode_uri_component;
use playground_course::export::{Export, Kind, Options, Size};
use playground_scene::words::capitalised;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{CanvasRenderingContext2d, HtmlAnchorElement, HtmlCanvasElement, HtmlImageElement};
use yew::prelude::*;

/// The longest side of a canvas in every supported browser, in pixels.
const CANVAS_SIDE_MAX: u32 = 16_384;
/// The largest canvas in Safari on iOS, in pixels.
const CANVAS_PIXELS_MAX: u32 = 4_096 * 4_096;

const STAGE_FILES: [File; 2] = [
    File { kind: Kind::Stage, format: "SVG", suffix: "stage.svg" },
    File { kind: Kind::Stage, format: "PNG", suffix: "stage.png" },
];
const DIAGRAM_FILES: [File; 4] = [
    File { kind: Kind::SpaceTime, format: "SVG", suffix: "space-time.svg" },
    File { kind: Kind::SpaceTime, format: "PNG", suffix: "space-time.png" },
    File { kind: Kind::Mermaid, format: "Mermaid", suffix: "sequence.mmd" },
    File { kind: Kind::Shiviz, format: "ShiViz", suffix: "shiviz.log" },
];

/// A file that can be saved.
#[derive(Clone, Copy, PartialEq)]
struct File {
    kind: Kind,
    /// The label of its button.
    format: &'static str,
    /// The end of its name.
    suffix: &'static str,
}

/// A button for each export, the range of steps, and the result of the latest export.
#[component]
pub(super) fn ImageButtons() -> Html {
    let run = use_run();
    let length = run.session.borrow().length();
    let (first, last) = (use_state(|| 1), use_state(|| None::<u64>));
    let status = use_state(String::new);
    let task = use_task::<ExportRun>();
    let button = |file: File, subject: &str| {
        let last = if file.kind == Kind::Stage { Some(run.frame.step) } else { *last };
        let options = Options { kind: file.kind, first: Some(*first), last, title: Some(run.title()) };
        let (run, task, status) = (run.clone(), task.clone(), status.setter());
        let onclick = move |_| {
            let name = format!("{}-{}", run.entry.meta.slug, file.suffix);
            status.set(format!("Writing {name}…"));
            let (link, status) = (run.session.borrow().recipe().to_link(), status.clone());
            task.start_then((link, options.clone()), move |export| {
                let (name, status) = (name.clone(), status.clone());
                spawn_local(async move {
                    status.set(save(export, &name).await.unwrap_or_else(|why| format!("Not saved: {why}.")))
                });
            });
        };
        html! {
            <button type="button" class="button" aria-label={format!("{subject} as {}", file.format)} {onclick}>
                { file.format }
            </button>
        }
    };
    let steps = 1..=length.max(1);
    html! {
        <div class="exports" role="group" aria-label="Figures and logs">
            <span>{ format!("Stage at step {}", run.frame.step) }</span>
            <div class="button-row">{ for STAGE_FILES.map(|file| button(file, "Stage")) }</div>
            <span>{ "Space-time diagram" }</span>
            <div class="button-row">{ for DIAGRAM_FILES.map(|file| button(file, "Space-time diagram")) }</div>
            <div class="row export-steps">
                { "from step" }
                <NumberField id="export-first" label="First step of the diagram" value={*first} range={steps.clone()}
                    on_change={let first = first.setter(); move |step| first.set(step)} />
                { "to" }
                <NumberField id="export-last" label="Last step of the diagram" value={last.unwrap_or(length)} range={steps}
                    on_change={let last = last.setter(); move |step| last.set(Some(step))} />
                <CorrectionOutput />
            </div>
            <p class="fine" role="status">{ &*status }</p>
        </div>
    }
}

/// Downloads the worker's answer. Returns a sentence that says so, or a clause that says why not.
async fn save(export: Result<Rc<Export>, String>, name: &str) -> Result<String, String> {
    let Export { text, size, warning } = Rc::unwrap_or_clone(export?);
    // With the type `text/plain`, some browsers add `.txt` to the name.
    let media_type = if size.is_some() { "image/svg+xml" } else { "application/octet-stream" };
    let mut url = format!("data:{media_type};charset=utf-8,{}", String::from(encode_uri_component(&text)));
    let mut sentence = format!("Saved {name}.");
    if let Some(size) = size.filter(|_| name.ends_with(".png")) {
        let size = size.for_png(CANVAS_SIDE_MAX, CANVAS_PIXELS_MAX).map_err(|error| error.to_string())?;
        url = rasterise(&url, size)
            .await
            .map_err(|_| "the browser could not create the PNG, so export it as SVG")?;
        sentence = format!("Saved {name}, {} × {} pixels.", size.width, size.height);
    }
    let link: HtmlAnchorElement =
        dom::document().create_element("a").expect("`a` is a valid tag").unchecked_into();
    link.set_href(&url);
    link.set_download(name);
    link.click();
    sentence.extend(warning.map(|warning| format!(" {}.", capitalised(&warning))));
    Ok(sentence)
}

/// Draws an SVG image on a canvas, and returns the result as the data URL of a PNG.
async fn rasterise(svg_url: &str, Size { width, height }: Size) -> Result<String, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(svg_url);
    JsFuture::from(image.decode()).await?;
    let canvas: HtmlCanvasElement = dom::document().create_element("canvas")?.unchecked_into();
    canvas.set_width(width);
    canvas.set_height(height);
    let context: CanvasRenderingContext2d = canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
    context.draw_image_with_html_image_element_and_dw_and_dh(
        &image,
        0.0,
        0.0,
        width.into(),
        height.into(),
    )?;
    // A canvas that is too large for the device gives an empty URL.
    canvas
        .to_data_url()
        .and_then(|url| if url.starts_with("data:image/png") { Ok(url) } else { Err(JsValue::NULL) })
}
