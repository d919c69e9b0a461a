//! `quorum diagram`.

use crate::error::{Result, Status, error};
use crate::input::file::read_text;
use crate::output::report::{FAINT, PLAIN, Report, cell, number_cell};
use crate::output::{Console, FormatOptions};
use playground_exercise::TEXT_BYTES_MAX;
use playground_exercise::diagram::{self, Delivery, numbers};
use serde_json::{Value, json};
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  quorum diagram exercise.txt
  quorum diagram shiviz.log | jq .events";

/// Find the logical clocks, cuts and order of delivery of a typed space-time diagram
///
/// The exit status is 0 for any answer, and 2 for unusable input.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Diagram {
    /// Rows such as “P: a b c” and arrows such as “a -> d”, or a ShiViz log; - reads standard input
    file: PathBuf,
    #[command(flatten)]
    output: FormatOptions,
}

impl Diagram {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let text = read_text(&self.file, console.input, TEXT_BYTES_MAX, "a diagram")?;
        let diagram = diagram::read(&text).map_err(|error| error!("{}: {error}", self.file.display()))?;
        if self.output.wants_summary(console) {
            console.report(|report| write(report, &diagram))?;
        } else {
            console.print_json(json(&diagram))?;
        }
        Ok(Status::Success)
    }
}

fn write(report: &mut Report, diagram: &diagram::Diagram) {
    let vector = format!("vector ({})", diagram.processes.join(", "));
    let heading =
        [cell(FAINT, "process"), cell(FAINT, "event"), number_cell(FAINT, "Lamport"), cell(FAINT, vector)];
    let rows = diagram.events.iter().enumerate().map(|(index, event)| {
        [
            cell(PLAIN, &diagram.processes[event.process]),
            cell(PLAIN, &event.name),
            number_cell(PLAIN, event.lamport.to_string()),
            cell(PLAIN, numbers(&diagram.vector(index))),
        ]
    });
    report.table(std::iter::once(heading).chain(rows));
    report.blank();
    report.paragraph(PLAIN, &diagram.notes.join(" "));
    report.blank();
    let subjects = diagram.subjects.iter().map(|event| diagram.event_row(*event).reason);
    let relations = diagram.questions.iter().map(|(one, other)| diagram.relation(*one, *other).sentence);
    let cuts = diagram.cuts.iter().map(|cut| diagram.cut(cut).sentence);
    let deliveries = [diagram.fifo_delivery(), diagram.causal_delivery()].into_iter().flatten();
    for sentence in subjects.chain(relations).chain(cuts).chain(deliveries.map(|delivery| delivery.sentence))
    {
        report.paragraph(PLAIN, &sentence);
    }
}

fn json(diagram: &diagram::Diagram) -> Value {
    let events = diagram.events.iter().enumerate().map(|(index, event)| {
        json!({ "name": event.name, "process": diagram.processes[event.process], "lamport": event.lamport, "vector": diagram.vector(index) })
    });
    let relations = diagram.questions.iter().map(|(one, other)| {
        let relation = diagram.relation(*one, *other);
        json!({ "text": relation.sentence, "chain": Vec::from_iter(relation.chain.iter().map(|event| diagram.event_name(*event))) })
    });
    let cuts = diagram.cuts.iter().map(|counts| {
        let cut = diagram.cut(counts);
        let in_flight = Vec::from_iter(cut.in_flight.iter().map(|message| diagram.message_name(*message)));
        json!({ "text": cut.sentence, "consistent": cut.orphans.is_empty(), "in_flight": in_flight })
    });
    let delivery = |own: Delivery| json!({ "holds": own.overtaken.is_none(), "text": own.sentence });
    json!({
        "processes": diagram.processes,
        "events": Value::from_iter(events),
        "relations": Value::from_iter(relations),
        "subjects": Vec::from_iter(diagram.subjects.iter().map(|event| diagram.event_row(*event).reason)),
        "cuts": Value::from_iter(cuts),
        "fifo": diagram.fifo_delivery().map(delivery),
        "causal": diagram.causal_delivery().map(delivery),
        "notes": diagram.notes,
    })
}
