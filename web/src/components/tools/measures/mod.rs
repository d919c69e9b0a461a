//! The measures tool: the run's measures up to the current step, a sweep over seeds, and a comparison of protocols.

mod comparison;
mod measurements;
mod request;
mod sweep;
mod tables;

pub(super) use comparison::MeasuresProvider;

use crate::components::charts::SeriesFigure;
use crate::components::panel::ToolPanel;
use crate::state::{LayoutAction, Tool, use_dispatcher, use_run};
use crate::ui::{Icon, IconImage};
use crate::worker::messages::Gauge;
use comparison::ComparisonSection;
use measurements::use_measurements;
use playground_core::measure::Unit;
use playground_core::view::{Axis, Kept, SeriesView};
use sweep::SweepSection;
use tables::{measures_table, messages_table};
use yew::prelude::*;

/// The panel of measures. Closing it or opening another run discards the measures and the sweep, but not the comparison.
#[component]
pub fn MeasuresTool() -> Html {
    let run = use_run();
    let (measurements, on_retry) = use_measurements(&run);
    let on_close = use_dispatcher().callback(LayoutAction::ToggleTool(Tool::Measures));
    html! {
        <ToolPanel id={Tool::Measures.element_id()} class="measures" label="Metrics">
            <header class="heading">
                <h2>{ "Metrics" }</h2>
                <button type="button" class="quiet" aria-label="Close the metrics" onclick={on_close}>
                    <IconImage icon={Icon::Close} />
                </button>
            </header>
            if let Some(reason) = &measurements.error {
                <p class="lost" role="alert">{ format!("The run could not be measured: {reason}.") }</p>
            }
            if measurements.has_worker_failed {
                <button type="button" class="button" onclick={on_retry}>{ "Try again" }</button>
            }
            if let Some(measured) = &measurements.measured {
                <p class="fine">{ format!("Measured from the start of this run to step {}.", measured.step) }</p>
                if !measured.rows.is_empty() {
                    { measures_table(&measured.rows) }
                }
                if !measurements.gauges.is_empty() {
                    <section class="gauges">{ for measurements.gauges.iter().map(gauge_chart) }</section>
                }
            } else if measurements.error.is_none() {
                <p class="fine" role="status">{ "Measuring" }</p>
            }
            <SweepSection key={run.id} />
            <ComparisonSection />
            if let Some(measured) = &measurements.measured {
                { messages_table(&measured.sent) }
            }
        </ToolPanel>
    }
}

/// Renders a gauge's title and its curves over simulated time.
fn gauge_chart(gauge: &Gauge) -> Html {
    let series = SeriesView {
        title: "",
        kept: Kept::Volatile,
        axes: [Axis::new("simulated time", Unit::Micros), Axis::new("", gauge.unit)],
        curves: gauge.curves.clone(),
        limits: vec![],
    };
    html! {
        <>
            <h3>{ &gauge.title }</h3>
            <SeriesFigure {series} />
        </>
    }
}
