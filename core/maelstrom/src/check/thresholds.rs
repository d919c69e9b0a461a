//! Compares a run's figures with the thresholds of its challenge.

use super::{Finding, Judgement, Statistics};
use crate::challenge::{Challenge, Thresholds};
use playground_recording::{Recording, text};

pub(super) fn check(recording: &Recording, statistics: &Statistics, judgement: &mut Judgement) {
    let Some(id) = &recording.setup.challenge else { return };
    let Some(challenge) = Challenge::named(id) else {
        judgement.undecided.get_or_insert(format!("There is no challenge “{}”.", text::excerpt(id)));
        return;
    };
    let node_count = recording.nodes().count().to_string();
    for (option, actual) in [("-w", recording.setup.workload.name()), ("--node-count", &node_count)] {
        if let Some(wanted) = challenge.option(option).filter(|wanted| *wanted != actual) {
            judgement
                .warnings
                .push(format!("Challenge {id} has “{option} {wanted}”, but this run has {actual}."));
        }
    }
    match challenge.thresholds {
        Some(thresholds) if recording.faults.is_empty() => compare(id, thresholds, statistics, judgement),
        Some(_) => judgement.warnings.push(format!(
            "The thresholds of challenge {id} were not judged: they are for a run without faults."
        )),
        None => {}
    }
}

fn compare(id: &str, thresholds: Thresholds, statistics: &Statistics, judgement: &mut Judgement) {
    let mut add_miss = |kind: &str, figure: String, limit: String| {
        let sentence = format!("{figure}; challenge {id} requires less than {limit}.");
        judgement.findings.push(Finding::new(kind, 1, sentence, None));
    };
    let limit = thresholds.messages_per_operation;
    if let Some(ratio) = statistics.messages_per_operation.filter(|ratio| *ratio >= f64::from(limit)) {
        let figure = format!("The servers sent {ratio:.2} messages per operation");
        add_miss("messages-per-operation", figure, limit.to_string());
    }
    if let Some(latency) = statistics.stable_latency {
        for (name, actual_us, limit_us) in [
            ("median", latency.median_us, thresholds.median_latency_us),
            ("maximum", latency.max_us, thresholds.max_latency_us),
        ] {
            if actual_us >= limit_us {
                let figure = format!("The {name} stable latency is {}", text::duration(actual_us));
                add_miss(&format!("{name}-latency"), figure, text::duration(limit_us));
            }
        }
    }
    let missing = match (statistics.messages_per_operation, statistics.stable_latency) {
        (None, _) => "recorded messages",
        (_, None) => "stable latencies",
        _ => {
            judgement.held += &format!(" The figures are below the thresholds of challenge {id}.");
            return;
        }
    };
    judgement.undecided.get_or_insert(format!("Challenge {id} cannot be judged without {missing}."));
}
