//! The table of a sweep's means and medians.

use crate::components::tools::measures::tables::MetricsTable;
use crate::state::TaskHandle;
use crate::ui::Fold;
use crate::worker::jobs::SweepVariants;
use playground_engine::entry::Entry;
use playground_service::metrics::Table;
use playground_service::text::system_title;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the table of each variant that has been begun.
pub(super) fn tables(entry: &Entry, task: &TaskHandle<SweepVariants>) -> Vec<Rc<Table>> {
    let (requests, reports) = (task.request().unwrap_or_default(), task.report().unwrap_or_default());
    let begun = requests.iter().zip(reports.iter()).filter(|(_, report)| report.runs > 0);
    begun
        .map(|(request, report)| Table::of_sweep(system_title(entry, &request.start()), report).into())
        .collect()
}

/// Renders the table of a single variant, or folds the table of each variant under its label.
pub(super) fn render(tables: &[Rc<Table>], labels: &[String]) -> Html {
    html! {
        for (table, label) in tables.iter().zip(labels) {
            if labels.len() == 1 {
                <MetricsTable table={table.clone()} />
            } else {
                <Fold title={format!("All measures: {label}")}><MetricsTable table={table.clone()} /></Fold>
            }
        }
    }
}
