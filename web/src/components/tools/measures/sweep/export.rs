//! The values of a sweep as text, to be taken along.

use super::Sweep;
use crate::late::wire::SweptMeasure;
use playground_core::param::ParamSpec;
use playground_core::sweep::Spread;

/// Every value shown, a line each.
pub(super) fn csv(own: &Sweep, params: &'static [ParamSpec]) -> String {
    let mut text = String::from("run,measure,unit,value,seed\n");
    for (label, own) in own.chosen(params) {
        for (value, seed) in own.values.iter().zip(&own.seeds) {
            text += &format!("\"{label}\",{},{},{},{seed}\n", own.id, own.unit.name(), decimal(*value));
        }
    }
    text
}

/// The same as JSON, with quantiles and what theory says.
pub(super) fn json(own: &Sweep, params: &'static [ParamSpec]) -> String {
    let run = |(label, own): &(String, &SweptMeasure)| {
        let values: Vec<String> = own.values.iter().map(|value| decimal(*value)).collect();
        let spread = Spread::of(own.values.clone());
        let [p50, p90, p99, mean, theory] =
            [spread.quantile(500), spread.quantile(900), spread.quantile(990), spread.mean(), own.theory]
                .map(|value| value.map_or("null".into(), decimal));
        format!(
            r#"{{"run":"{label}","p50":{p50},"p90":{p90},"p99":{p99},"mean":{mean},"theory":{theory},"values":[{}]}}"#,
            values.join(",")
        )
    };
    let chosen = own.chosen(params);
    let runs: Vec<String> = chosen.iter().map(run).collect();
    let first = chosen.first().map(|(_, own)| own);
    let theory = first.and_then(|own| own.theory);
    format!(
        "{{\"measure\":\"{}\",\"unit\":\"{}\",\"theory\":{},\"runs\":[{}]}}",
        first.map_or("", |own| &own.id),
        first.map_or("", |own| own.unit.name()),
        theory.map_or("null".into(), decimal),
        runs.join(",")
    )
}

/// Thousandths as a number: `12.5`.
fn decimal(thousandths: u64) -> String {
    let text = format!("{}.{:03}", thousandths / 1_000, thousandths % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').into()
}

#[cfg(test)]
mod tests {
    use super::super::Other;
    use super::*;
    use crate::late::wire::Swept;
    use playground_core::measure::Unit;
    use playground_core::registry;

    #[test]
    fn what_is_shown_can_be_taken_along() {
        let measure = |values: &[u64]| SweptMeasure {
            id: "recovery".into(),
            title: "Recovery".into(),
            text: String::new(),
            unit: Unit::Micros,
            theory: Some(2_500),
            values: values.into(),
            seeds: vec![1, 3],
        };
        let swept = |values| Swept { next: 3, left_out: 0, measures: vec![measure(values)] };
        let params = registry::find("raft").expect("raft is in the catalogue").meta.params;
        let other = Some(Other { at: 0, now: 5, values: vec![7] });
        let own = Sweep { swept: vec![swept(&[1_000, 1_250]), swept(&[7])], other, ..Sweep::default() };
        let as_it_is = [params[0].title, " 5, as it is"].concat();
        assert_eq!(
            csv(&own, params).lines().collect::<Vec<_>>(),
            [
                "run,measure,unit,value,seed",
                &format!("\"{as_it_is}\",recovery,us,1,1"),
                &format!("\"{as_it_is}\",recovery,us,1.25,3"),
                &format!("\"{} 7\",recovery,us,0.007,1", params[0].title),
            ]
        );
        let told: serde_json::Value = serde_json::from_str(&json(&own, params)).expect("it is JSON");
        assert_eq!((&told["theory"], &told["runs"][0]["values"][1]), (&2.5.into(), &1.25.into()));
    }
}
