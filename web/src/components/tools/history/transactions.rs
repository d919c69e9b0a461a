//! The result of a check of transactions.

use crate::components::cycle::{CycleFigure, STEPS_MAX};
use crate::ui::Fold;
use playground_recording::text::{counted, grouped};
use playground_service::transactions::Report;
use playground_transactions::{Anomaly, Model, Participant};
use yew::prelude::*;

/// Renders the forbidden anomalies, or else the verdict's sentence. Only the gravest anomaly is unfolded.
pub(super) fn transactions_result(report: &Report) -> Html {
    let Report { result, ok, failed, open, notes } = report;
    let all = counted(ok + failed + open, "transaction");
    let [ok, failed, open] = [ok, failed, open].map(|count| grouped(*count as u64));
    html! {
        <div class="transactions">
            if let Some((gravest, others)) = result.anomalies.split_first() {
                <h3>{ title(gravest) }</h3>
                { example(gravest) }
                { folded("Also forbidden", others) }
            } else {
                <p class="because">{ &result.sentence }</p>
            }
            { folded("Allowed by this model", &result.allowed) }
            if !result.ruled_out.is_empty() {
                <p class="fine">{ format!("The history rules out: {}.", names(&result.ruled_out)) }</p>
            }
            <p class="fine" id="history-notes">
                { format!("Of {all}, {ok} committed, {failed} aborted and {open} may have done either.") }
                for note in notes {
                    { format!(" {}", note.text) }
                }
            </p>
        </div>
    }
}

fn names(models: &[Model]) -> String {
    models.iter().map(|model| model.name()).collect::<Vec<_>>().join(", ")
}

fn title(Anomaly { kind, count, .. }: &Anomaly) -> String {
    let cases =
        if *count > 1 { format!(" (one of {} cases)", grouped(*count as u64)) } else { String::new() };
    format!("{kind}: {}{cases}", kind.meaning())
}

fn folded(heading: &'static str, anomalies: &[Anomaly]) -> Html {
    html! {
        if !anomalies.is_empty() {
            <h3>{ heading }</h3>
            for anomaly in anomalies {
                <Fold title={title(anomaly)}>{ example(anomaly) }</Fold>
            }
        }
    }
}

/// Renders an anomaly's example, and where its transactions are in the file.
fn example(anomaly: &Anomaly) -> Html {
    let participants = html! {
        <ul class="fine">
            for Participant { name, line, process, text, .. } in anomaly.transactions.iter().take(STEPS_MAX) {
                <li>{ format!("{name} is at line {line}, process {process}: {text}") }</li>
            }
        </ul>
    };
    html! {
        <div class="anomaly-example">
            if let Some(cycle) = &anomaly.cycle {
                <CycleFigure cycle={cycle.clone()} />
                if anomaly.is_search_cut_short {
                    <p>{ "The search was cut short, so there may be a shorter cycle." }</p>
                }
                <Fold title="Where these transactions are">{ participants }</Fold>
            } else {
                <p>{ &anomaly.sentence }</p>
                { participants }
            }
        </div>
    }
}
