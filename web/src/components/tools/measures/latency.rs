//! The chart of each client's latency over time, and the buttons that save it.

use crate::components::charts::PlotFigure;
use crate::components::panel::worker_failure;
use crate::components::tools::save_export;
use crate::state::{Notice, NoticeAction, use_dispatcher, use_run, use_task};
use crate::worker::jobs::Export;
use playground_engine::view::figure::plot::Plot;
use playground_export::{Format, Options, Request, Subject};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct LatencyFigureProps {
    pub(super) plot: Plot,
}

#[component]
pub(super) fn LatencyFigure(LatencyFigureProps { plot }: &LatencyFigureProps) -> Html {
    let (run, dispatcher, task) = (use_run(), use_dispatcher(), use_task::<Export>());
    let save = |label: &'static str, format: Format| {
        let (run, dispatcher, own_task) = (run.clone(), dispatcher.clone(), task.clone());
        let onclick = move |_| {
            let options = Options { title: Some(run.title()), ..Options::new(Subject::Latency, format) };
            let name = format!("{}-latency.{}", run.entry.meta.slug, format.extension());
            let (request, dispatcher) =
                (Request { run: run.session.borrow().recipe_here(), options }, dispatcher.clone());
            own_task.start_then(request, move |report| {
                // A failure of the worker is shown with its own button.
                let Ok(report) = report else { return };
                let saved = save_export(&report, &name, "picture");
                let notice =
                    saved.map_or_else(|why| Notice::error(format!("Not saved: {why}.")), Notice::hint);
                dispatcher.send_background(NoticeAction::Show(notice));
            });
        };
        html! { <button type="button" class="button" aria-busy={task.phase().is_busy().to_string()} {onclick}>{ label }</button> }
    };
    html! {
        <>
            <PlotFigure plot={plot.clone()} lines={plot.describe()} />
            <div class="button-row">{ save("Save as PNG", Format::Png) }{ save("Save as SVG", Format::Svg) }</div>
            { worker_failure(&task) }
        </>
    }
}
