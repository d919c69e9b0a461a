//! Exports one measure of a sweep as CSV or JSON. Both take the label and the values of each variant.

use playground_service::sweep::{Measure, json_number};
use serde::Serialize;
use serde_json::Value;

/// Returns a header, and a line for each value.
pub(super) fn csv(variants: &[(String, &Measure)]) -> String {
    let mut text = String::from("run,measure,unit,value,seed\n");
    for (label, measure) in variants {
        for (value, seed) in measure.tally.numbers().zip(&measure.seeds) {
            text += &format!(
                "\"{label}\",{},{},{},{seed}\n",
                measure.id,
                measure.unit.name(),
                json_number(value)
            );
        }
    }
    text
}

/// Returns the values with their quantiles, their mean and the value that theory gives.
pub(super) fn json(variants: &[(String, &Measure)]) -> String {
    let first = variants.first().map(|(_, measure)| measure);
    let export = SweepJson {
        measure: first.map_or("", |measure| &measure.id),
        unit: first.map_or("", |measure| measure.unit.name()),
        theory: first.and_then(|measure| measure.tally.theory()).map(json_number),
        runs: variants.iter().map(|(label, measure)| VariantJson::new(label, measure)).collect(),
    };
    serde_json::to_string(&export).expect("strings and numbers can be serialised")
}

#[derive(Serialize)]
struct SweepJson<'a> {
    measure: &'a str,
    unit: &'a str,
    theory: Option<Value>,
    runs: Vec<VariantJson<'a>>,
}

#[derive(Serialize)]
struct VariantJson<'a> {
    run: &'a str,
    p50: Option<Value>,
    p90: Option<Value>,
    p99: Option<Value>,
    mean: Option<Value>,
    theory: Option<Value>,
    values: Vec<Value>,
}

impl<'a> VariantJson<'a> {
    fn new(label: &'a str, measure: &Measure) -> Self {
        let statistics = measure.tally.statistics();
        Self {
            run: label,
            p50: statistics.quantile(500).map(json_number),
            p90: statistics.quantile(900).map(json_number),
            p99: statistics.quantile(990).map(json_number),
            mean: statistics.mean().map(json_number),
            theory: measure.tally.theory().map(json_number),
            values: measure.tally.numbers().map(json_number).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::measure::Unit;

    #[test]
    fn csv_and_json_hold_the_values_of_every_variant() {
        let measure = |values: &[u64]| {
            // The form of a shard of `quorum sweep`.
            let tally = serde_json::json!({
                "runs": 2, "left_out": 0, "values": values, "last_prediction": [3, 2_500], "has_unpredicted": false,
            });
            let (id, title, tally) =
                ("recovery".into(), "Recovery".into(), serde_json::from_value(tally).unwrap());
            Measure {
                id,
                title,
                text: String::new(),
                formula: String::new(),
                unit: Unit::Micros,
                tally,
                seeds: vec![1, 3],
                is_common: true,
                by_group: vec![],
            }
        };
        let (five, seven) = (measure(&[1_000, 1_250]), measure(&[7]));
        let variants = [("Servers 5, as it is".to_owned(), &five), ("Servers 7".to_owned(), &seven)];
        assert_eq!(
            csv(&variants).lines().collect::<Vec<_>>(),
            [
                "run,measure,unit,value,seed",
                "\"Servers 5, as it is\",recovery,us,1,1",
                "\"Servers 5, as it is\",recovery,us,1.25,3",
                "\"Servers 7\",recovery,us,0.007,1",
            ]
        );
        let parsed: Value = serde_json::from_str(&json(&variants)).expect("it is JSON");
        assert_eq!((&parsed["theory"], &parsed["runs"][0]["values"][1]), (&2.5.into(), &1.25.into()));
    }
}
