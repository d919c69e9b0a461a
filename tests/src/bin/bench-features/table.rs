//! Writes the times as a table in Markdown, with the worst cost for its work first.

use crate::cases::Case;

const HEADINGS: &str =
    "feature|subject|interface|small, s|large, s|growth|ms for each|times the median|faster than before";

/// The times of one case in one interface.
pub(crate) struct Row {
    feature: &'static str,
    subject: String,
    interface: &'static str,
    unit: &'static str,
    small_seconds: Option<f64>,
    large_seconds: f64,
    /// The seconds for one unit of work.
    cost: f64,
    /// How many times as long the other product takes for its largest input.
    speed_up: Option<f64>,
}

impl Row {
    /// Creates a row from the size and the seconds of each input. There must be an input.
    pub(crate) fn new(
        case: &Case,
        interface: &'static str,
        times: &[(u64, f64)],
        other: Option<&[(u64, f64)]>,
    ) -> Self {
        let (units, large_seconds) = times[times.len() - 1];
        Self {
            feature: case.feature,
            subject: case.subject.clone(),
            interface,
            unit: case.unit,
            small_seconds: (times.len() > 1).then_some(times[0].1),
            large_seconds,
            cost: large_seconds / units.max(1) as f64,
            speed_up: other.and_then(<[_]>::last).map(|(_, seconds)| seconds / large_seconds),
        }
    }
}

/// Returns the table. Features have different units, so a row's cost is compared with the median cost of its feature.
pub(crate) fn write(rows: &[Row]) -> String {
    let median = |feature: &str| {
        let mut costs = Vec::from_iter(rows.iter().filter(|row| row.feature == feature).map(|row| row.cost));
        costs.sort_by(f64::total_cmp);
        costs[costs.len() / 2]
    };
    let mut ranked = Vec::from_iter(rows.iter().map(|row| (row.cost / median(row.feature), row)));
    ranked.sort_by(|(one, _), (other, _)| other.total_cmp(one));
    let number = |value: Option<f64>, decimals: usize| {
        value.map(|own| format!("{own:.decimals$}")).unwrap_or_default()
    };
    let cells = |(rank, row): (f64, &Row)| {
        vec![
            row.feature.into(),
            row.subject.clone(),
            row.interface.into(),
            number(row.small_seconds, 3),
            number(Some(row.large_seconds), 3),
            number(row.small_seconds.map(|small| row.large_seconds / small), 1),
            format!("{:.3} a {}", row.cost * 1e3, row.unit),
            number(Some(rank), 1),
            number(row.speed_up, 2),
        ]
    };
    let headings = Vec::from_iter(HEADINGS.split('|').map(String::from));
    let lines = [headings.clone(), vec!["---".into(); headings.len()]]
        .into_iter()
        .chain(ranked.into_iter().map(cells));
    lines.map(|cells| format!("| {} |\n", cells.join(" | "))).collect()
}
