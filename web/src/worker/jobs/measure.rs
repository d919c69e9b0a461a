//! Computes what the panel of measures shows of a run.

use super::link::recipe_of;
use playground_engine::measure::Unit;
use playground_engine::session::GaugeView;
use playground_engine::view::{Curve, LatencyChart};
use playground_scene::words::grouped;
use playground_service::metrics::Table;
use playground_service::text::system_title;
use serde::{Deserialize, Serialize};

/// What the panel shows of a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunMeasures {
    /// The run's last step.
    pub step: u64,
    /// The run's measures.
    pub table: Table,
    /// The latency of each client over time.
    pub latency: Option<LatencyChart>,
    /// Messages sent, one row for each kind that was sent.
    pub sent: Vec<SentRow>,
    /// The run's gauges: quantities that are plotted over time.
    pub gauges: Vec<Gauge>,
}

/// How many messages of a kind were sent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentRow {
    /// The name of the kind of message.
    pub name: String,
    /// The number sent.
    pub count: String,
    /// The number sent after the chosen step.
    pub count_since: String,
}

/// A gauge over simulated time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gauge {
    /// The gauge's title.
    pub title: String,
    /// The unit of the gauge's values.
    pub unit: Unit,
    /// The time series plotted for this gauge.
    pub curves: Vec<Curve>,
}

/// Measures a run up to its last step. Counts its messages from the start, and after step `since`.
pub(super) fn run(link: &str, since: u64) -> Result<RunMeasures, String> {
    let (entry, recipe) = recipe_of(link)?;
    let session = entry.open(&recipe).map_err(|error| error.to_string())?;
    let [counts, counts_since] = [0, since].map(|step| session.sent_since(step));
    let kinds = session.meta().messages.iter().enumerate().filter(|(at, _)| counts.get(*at) > Some(&0));
    let sent = kinds.map(|(at, kind)| SentRow {
        name: session.meta().shown_name(kind.name),
        count: grouped(counts.get(at).copied().unwrap_or(0)),
        count_since: grouped(counts_since.get(at).copied().unwrap_or(0)),
    });
    let gauges = entry.gauges(&recipe).map_err(|error| error.to_string())?.into_iter();
    let gauges = gauges.map(|GaugeView { title, unit, curves }| Gauge { title: title.into(), unit, curves });
    Ok(RunMeasures {
        step: session.present(),
        table: Table::of_run(system_title(entry, &recipe), &session),
        latency: session.latency_chart(),
        sent: sent.collect(),
        gauges: gauges.collect(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_is_measured_up_to_its_last_step() {
        let entry = crate::protocols::find("raft").expect("tests carry everything");
        let mut session =
            entry.open(&playground_engine::recipe::Recipe::new("raft")).expect("its plain run opens");
        session.seek(200);
        let measured = run(&session.recipe_here().to_link(), 200).unwrap();
        assert_eq!(measured.step, 200);
        let sent = session.measures().sent.into_iter().filter(|count| *count > 0);
        let sent: Vec<String> = sent.map(grouped).collect();
        assert_eq!(measured.sent.iter().map(|row| row.count.clone()).collect::<Vec<_>>(), sent);
        assert!(measured.sent.iter().all(|row| row.count_since == "0"));
        assert!(!sent.is_empty() && !measured.table.rows.is_empty());
    }
}
