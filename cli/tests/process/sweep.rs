//! `quorum sweep`, as a script runs it.

use crate::support::{self, run};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The answer of `sweep`, as one JSON object.
fn swept(args: &str) -> Value {
    support::json(&format!("sweep {args}"), "")
}

/// The counts of a histogram, by where buckets begin.
fn buckets(of: &Value) -> BTreeMap<String, u64> {
    let buckets = of["histogram"].as_array().unwrap().iter();
    buckets.map(|bucket| (bucket["from"].to_string(), bucket["count"].as_u64().unwrap())).collect()
}

#[test]
fn a_leader_crashes_under_a_hundred_seeds() {
    let sweep = swept("raft --scenario leader-crash --seeds 0..100 --measure recovery");
    let keys: Vec<&str> = sweep.as_object().unwrap().keys().map(String::as_str).collect();
    assert_eq!(
        keys,
        ["count", "histogram", "left_out", "max", "mean", "measure", "min", "quantiles", "theory", "unit"]
    );
    assert_eq!((&sweep["measure"], &sweep["unit"]), (&json!("recovery"), &json!("us")));
    assert_eq!(sweep["count"], 100, "whoever leads crashes, be it n4 as in the scenario or another");
    let [min, mean, max] = ["min", "mean", "max"].map(|key| sweep[key].as_f64().unwrap());
    assert_eq!([min, mean, max], [185_680.0, 257_468.68, 668_085.0], "{sweep}");
    assert_eq!(sweep["quantiles"], json!({"p50": 223341, "p90": 414759, "p99": 598693, "p999": 668085}));
    let first = &sweep["histogram"][0];
    assert_eq!(
        *first,
        json!({"from": 184549.376, "below": 186646.528, "count": 1}),
        "1/64 of a power of two wide"
    );
}

#[test]
fn without_a_measure_the_table_has_the_median_latency_for_each_client() {
    let sweep = "raft --set clients=2 --set client-load-ms=200 --seeds 0..4";
    let (table, writes) = (swept(sweep), swept(&format!("{sweep} --measure write-latency-p50")));
    assert_eq!((&table["runs"], &table["groups"]), (&json!(4), &json!(["c1", "c2"])));
    let row = &table["measures"][0];
    assert_eq!((&row["id"], &row["value"]), (&writes["measure"], &writes["quantiles"]["p50"]));
    assert_eq!(row["by_group"].as_array().unwrap().len(), 2);
}

#[test]
fn shards_are_the_sweep_in_parts_and_their_histograms_add_up() {
    let sweep = "paxos --set proposers=1 --seeds 3..20 --measure time-until-known";
    let whole = swept(sweep);
    let parts: Vec<Value> = (1..=3).map(|at| swept(&format!("{sweep} --shard {at}/3"))).collect();
    let counts: Vec<u64> = parts.iter().map(|part| part["count"].as_u64().unwrap()).collect();
    assert_eq!((counts.as_slice(), &whole["count"]), (&[6, 6, 5][..], &json!(17)));
    let mut sum = BTreeMap::new();
    for (from, count) in parts.iter().flat_map(buckets) {
        *sum.entry(from).or_insert(0) += count;
    }
    assert_eq!(sum, buckets(&whole));
    let least = |of: &Value| of["min"].as_u64().unwrap();
    assert_eq!(parts.iter().map(least).min(), Some(least(&whole)));
}

#[test]
fn without_a_scenario_the_protocol_runs_by_itself_for_ten_seconds() {
    let sweep = swept("raft --set n=3 --set client-load-ms=100 --seeds 7..8 --measure availability");
    assert_eq!((&sweep["count"], &sweep["unit"]), (&json!(1), &json!("share")));
    assert_eq!(
        sweep["histogram"],
        json!([{"from": 0.936, "below": 0.944, "count": 1}]),
        "the first command waits for a leader"
    );
    let nobody = swept("raft --seeds 7..8 --measure availability");
    let nothing = json!({
        "measure": "availability", "unit": "share", "theory": null, "count": 0, "left_out": 0, "mean": null, "min": null, "max": null,
        "quantiles": {"p50": null, "p90": null, "p99": null, "p999": null}, "histogram": [],
    });
    assert_eq!(nobody, nothing, "nobody asked for anything");
}

/// A leader that was cut off reads under a lease, at once. With the rule in place a read takes a round of heartbeats
/// more.
#[test]
fn parameters_go_over_those_of_the_scenario_even_if_they_are_defaults() {
    let sweep = |set: &str| {
        let args = "raft --scenario twin-lease-read --seeds 0..4 --measure read-latency-p50";
        swept(&format!("{args}{set}"))["max"].clone()
    };
    let [under_a_lease, with_the_rule] = ["", " --set twin-lease-read=0"].map(sweep);
    assert_eq!([under_a_lease, with_the_rule], [30_471, 62_404].map(|us| json!(us)));
}

#[test]
fn unusable_input_is_one_line_that_says_what_was_wanted() {
    for (args, wanted) in [
        ("", "sweep wants the slug of a protocol"),
        ("raft2", "there is no protocol “raft2”: wanted one of raft"),
        ("raft --measure recovery", "sweep wants --seeds A..B"),
        ("raft --theory-only", "--theory-only wants --measure ID"),
        ("raft --seeds 9..9 --measure recovery", "--seeds wants A..B with A below B, not “9..9”"),
        ("raft --seeds 9 --measure recovery", "--seeds wants A..B with A below B, not “9”"),
        (
            "raft --seeds 0..9 --measure speed",
            "there is no measure “speed”: wanted one of takeover, command-latency,",
        ),
        (
            "raft --seeds 0..9 --measure recovery --shard 0/4",
            "--shard wants i/n with i from 1 to n, not “0/4”",
        ),
        (
            "raft --seeds 0..9 --measure recovery --shard 5/4",
            "--shard wants i/n with i from 1 to n, not “5/4”",
        ),
        ("raft --seeds 0..9 --measure recovery --scenario x", "there is no scenario “x”"),
        ("raft --seeds 0..9 --measure recovery --set n=99", "a whole number from 1 to 15"),
        ("ping-pong --seeds 0..9 --measure speed", "“ping-pong” has no measures"),
        ("raft --fast", "there is no option “--fast”"),
    ] {
        let words: Vec<&str> = args.split(' ').filter(|word| !word.is_empty()).collect();
        let (status, answer, error) = run("sweep", &words, b"");
        assert_eq!((status, answer.as_str()), (2, ""), "{args}");
        assert!(error.contains(wanted) && error.lines().count() == 1, "{args}: {error}");
    }
}

/// Returns the summary of a sweep, with single spaces. The measure is a share, which is `low` or 1 at random.
fn share_summary(name: &str, low: &str) -> String {
    let folder = support::Folder::new(name);
    let source = "export default { nodes: 1, state: { x: 0 }, start(node) { node.state.x = node.random(2) },
        measures: { won: { title: 'Won', unit: 'share', value: ([{ state }]) => state.x || LOW } } }";
    folder.write("coin.js", source.replace("LOW", low));
    let (_, summary, _) = folder.run("sweep coin.js --seeds 0..8 --measure won --summary");
    Vec::from_iter(summary.split_whitespace()).join(" ")
}

#[test]
fn a_yes_or_no_measure_is_counted() {
    let summary = share_summary("sweep-yes-no", "0");
    assert!(summary.ends_with("The value is 100 % in 1 of 8, and otherwise 0 %. mean 12.5 %"), "{summary}");
}

#[test]
fn the_last_bin_of_a_share_includes_a_hundred_percent() {
    let summary = share_summary("sweep-last-bin", "0.5");
    assert!(summary.contains("95 – 100 % 1 ") && !summary.contains("105"), "{summary}");
}
