//! What a frame prints: its title, one still picture and its sentence.

use super::compact::title;
use crate::components::narration::{plain_summary, variant_label, worst_finding};
use crate::state::{use_query, use_run};
use crate::ui::{dom, paint};
use gloo_events::EventListener;
use playground_scene::figures::{self, Canvas};
use playground_scene::path::px;
use playground_scene::stage::compact::{main_figure, still};
use playground_scene::topology::concerned_nodes;
use yew::prelude::*;

/// The width and height for which the picture is laid out. The picture is then scaled, because the paper's size is not
/// known when printing begins.
const SIZE: (f64, f64) = (744.0, 380.0);

/// Renders the still picture while the browser prints, and otherwise nothing.
#[component]
pub(super) fn Printed() -> Html {
    let (run, query, is_printing) = (use_run(), use_query(), use_state_eq(|| false));
    use_effect_with(is_printing.setter(), |setter| {
        let listeners = [("beforeprint", true), ("afterprint", false)].map(|(event, is_start)| {
            let setter = setter.clone();
            EventListener::new(&dom::window(), event, move |_| setter.set(is_start))
        });
        move || drop(listeners)
    });
    if !*is_printing {
        return Html::default();
    }
    let (meta, frame) = (run.entry.meta, &*run.frame);
    let room = Canvas { width: SIZE.0, height: SIZE.1, meta, frame };
    let marked = concerned_nodes(&run.findings, frame);
    let picture = match (query.stage_parts(), run.figures.get(main_figure(&run.figures))) {
        ([false, true], Some(figure)) => figures::with_captions(figure, &room),
        ([true, false], _) => still(&[], &marked, &room),
        _ => still(&run.figures, &marked, &room),
    };
    let finding = worst_finding(meta.slug, &run.findings, frame, true).map(|(_, text)| text);
    let remarks = variant_label(&frame.twins).into_iter().chain(finding).map(|remark| format!(" {remark}."));
    html! {
        <figure class="printed">
            <figcaption>{ title(&run, &query) }</figcaption>
            <svg class="shapes" viewBox={format!("0 0 {} {}", px(picture.width), px(picture.height))} stroke-linejoin="round">
                { paint::shapes(&picture.shapes) }
            </svg>
            <p>{ plain_summary(&run) }{ for remarks }</p>
        </figure>
    }
}
