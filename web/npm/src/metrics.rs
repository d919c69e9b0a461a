//! `Run.metrics`.

use crate::arguments::{self, Whole};
use crate::data::findings::MeasureUnit;
use crate::data::to_js;
use crate::error::{Error, Result};
use crate::protocols::catalogue;
use crate::run::Run;
use playground_service::Task;
use playground_service::metrics::{Row, Table};
use playground_service::sweep::{Request, Sweep};
use playground_service::text::system_title;
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The options of `Run.metrics`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct MetricsOptions {
    /// Repeats the whole run under the seeds from 1 to this number, and gives medians of the times and means of the rest. By default the run is measured up to its current step.
    #[tsify(optional, type = "number")]
    seeds: Option<Whole<1, 100_000>>,
}

/// A row of `Metrics`.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct MetricsRow {
    /// The measure's id.
    id: String,
    /// Its name.
    title: String,
    /// The unit of its values.
    unit: MeasureUnit,
    /// Its value for the whole system, or `null` while there is nothing to measure.
    value: Option<f64>,
    /// Its value for each of `groups`. Empty if it describes only the whole system.
    by_group: Vec<Option<f64>>,
}

/// The result of `Run.metrics`.
#[derive(Serialize, Tsify)]
pub struct Metrics {
    /// The regions or clients that are also measured separately.
    groups: Vec<String>,
    /// The measures.
    rows: Vec<MetricsRow>,
    /// The table as Markdown, with a caption.
    markdown: String,
    /// The table as CSV, in milliseconds and per cent.
    csv: String,
}

#[wasm_bindgen]
impl Run {
    /// Returns the table of all measures, with a column for each region or client.
    pub fn metrics(&self, options: Option<Ts<MetricsOptions>>) -> Result<Ts<Metrics>> {
        let session = self.session.borrow();
        let run = session.recipe();
        let system = system_title(catalogue().entry_of(&run)?, &run);
        let table = match arguments::options(options)?.seeds {
            None => Table::of_run(system, &session),
            Some(seeds) => {
                let request = Request { run, overrides: vec![], seeds: 1..seeds.0 + 1 };
                let mut sweep = Sweep::start(catalogue(), request).map_err(Error::new)?;
                sweep.advance_until(|_| false);
                let report = sweep.report();
                if let Some(reason) = report.failure() {
                    return Err(Error::new(reason));
                }
                Table::of_sweep(system, &report)
            }
        };
        let (markdown, csv) = (table.to_markdown(), table.to_csv());
        let row = |Row { id, title, unit, value, by_group, .. }| MetricsRow {
            id,
            title,
            unit: unit.into(),
            value,
            by_group,
        };
        to_js(&Metrics {
            groups: table.groups,
            rows: table.rows.into_iter().map(row).collect(),
            markdown,
            csv,
        })
    }
}
