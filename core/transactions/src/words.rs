//! Micro-operations, transactions and cycles in words.

use crate::graph::{Cause, Hop};
use crate::transaction::{Access, Action, Outcome, Step, Transactions};
use crate::{Anomaly, Cycle, CycleStep, Kind, Order, Participant};
use playground_engine::history::Value;

/// The most elements of a list that are written out.
const ELEMENTS_MAX: usize = 24;
/// The most steps of a cycle that its sentence tells.
pub const TOLD_STEPS_MAX: usize = 12;

/// Returns a value as text, without the middle of a long list.
pub(crate) fn abridged(value: &Value) -> String {
    match value {
        Value::List(all) if all.len() > ELEMENTS_MAX => {
            let [start, end] = [&all[..ELEMENTS_MAX / 4], &all[all.len() - ELEMENTS_MAX / 4..]]
                .map(|part| part.iter().map(Value::to_string).collect::<Vec<_>>().join(" "));
            format!("[{start} … {end}]")
        }
        _ => value.to_string(),
    }
}

/// Returns `appended 3 to key 9`.
pub(crate) fn past(step: &Step) -> String {
    phrase(step, "wrote", "appended")
}

/// Returns `append 3 to key 9`.
fn present(step: &Step) -> String {
    phrase(step, "write", "append")
}

fn phrase(Step { action, key, value }: &Step, write: &str, append: &str) -> String {
    let value = abridged(value);
    match action {
        Action::Read => format!("read key {key} as {value}"),
        Action::UnansweredRead => format!("read key {key}"),
        Action::Write => format!("{write} {value} to key {key}"),
        Action::Append => format!("{append} {value} to key {key}"),
    }
}

/// Names transactions `T1`, `T2` and so on.
pub(crate) fn participants(transactions: &Transactions, ids: impl Iterator<Item = u32>) -> Vec<Participant> {
    let participant = |(index, operation)| {
        let own = transactions.get(operation);
        let outcome = match own.outcome {
            Outcome::Committed(_) => "",
            Outcome::Aborted => " (failed)",
            Outcome::Unknown => " (outcome unknown)",
        };
        Participant {
            operation,
            name: format!("T{}", index + 1),
            line: own.line,
            process: transactions.processes[own.process as usize].to_string(),
            text: own.steps.iter().map(present).collect::<Vec<_>>().join(", ") + outcome,
        }
    };
    ids.enumerate().map(participant).collect()
}

/// Returns the anomaly whose example is this cycle.
pub(crate) fn cycle_anomaly(
    all: &Transactions,
    kind: Kind,
    count: usize,
    hops: &[Hop],
    is_search_cut_short: bool,
) -> Anomaly {
    let transactions = participants(all, hops.iter().map(|hop| hop.from.transaction));
    let step = |index: usize| {
        cycle_step(all, hops[index], &transactions[index], &transactions[(index + 1) % hops.len()])
    };
    let steps: Vec<CycleStep> = (0..hops.len()).map(step).collect();
    let mut sentence: String =
        steps.iter().take(TOLD_STEPS_MAX).flat_map(|step| [&step.reason, " "]).collect();
    if steps.len() > TOLD_STEPS_MAX {
        sentence += &format!("This goes on to T{}, which precedes T1. ", steps.len());
    }
    sentence += "So T1 would have to precede itself.";
    if is_search_cut_short {
        sentence += " The search was cut short, so there may be a shorter cycle.";
    }
    Anomaly { kind, count, sentence, transactions, cycle: Some(Cycle { steps }), is_search_cut_short }
}

/// Returns an explanation that lists the reads and writes of the transactions `members`, and states that no serial order fits their reads.
pub(crate) fn no_order(all: &Transactions, kind: Kind, members: &[u32]) -> String {
    let mut sentence = String::new();
    for (number, &id) in (1..=TOLD_STEPS_MAX).zip(members) {
        let steps: Vec<String> = all.get(id).steps.iter().map(past).collect();
        sentence += &format!("T{number} {}. ", steps.join(", then "));
    }
    let kept = match kind.order() {
        Order::Data => "",
        Order::Process => " that keeps each client's order",
        Order::RealTime => " that keeps real-time order",
    };
    let snapshots = match kind {
        Kind::NoSnapshotOrder(_) => " Nor do older snapshots, since two writers of one key must not overlap.",
        _ => "",
    };
    format!("{sentence}No serial order of T1 to T{}{kept} explains these reads.{snapshots}", members.len())
}

fn cycle_step(all: &Transactions, hop: Hop, own: &Participant, next: &Participant) -> CycleStep {
    let (first, second) = (&own.name, &next.name);
    let target = target_step(all, hop, next.operation);
    let (did, next_did) =
        target.map(|target| (past(all.step(hop.from)), past(all.step(target)))).unwrap_or_default();
    let [old, new] =
        target.map(|target| [hop.from, target].map(|at| abridged(&all.step(at).value))).unwrap_or_default();
    let newer = format!("{first} {did}, and {second} {next_did}, which must be newer");
    let because = match hop.cause {
        Cause::Observed(_) => format!("{first} {did}, and {second} {next_did}"),
        Cause::NextAppend(_) => {
            format!("{first} {did}, {second} {next_did}, and a read shows them in that order")
        }
        Cause::UnseenAppend => {
            format!("{first} {did}, {second} {next_did}, and a read shows only the former")
        }
        Cause::Overwrote => format!("{first} {did}, which {second} read before it {next_did}"),
        Cause::MissedNext(_) | Cause::Missed => {
            format!("{first} {did}, and so missed that {second} {next_did}")
        }
        Cause::MissedUpdate => format!("{first} {did}, which {second} also read before it {next_did}"),
        Cause::MissedLater(Order::Process) => {
            format!(
                "{first} {did}, and the client that wrote that value later ran {second}, which {next_did}"
            )
        }
        Cause::MissedLater(_) => {
            format!("{first} {did}, which was committed before {second} began and {next_did}")
        }
        Cause::MissedSeen(Order::Process) => {
            format!("{newer}: one client read or wrote {old}, and later {new}")
        }
        Cause::MissedSeen(_) => {
            format!("{newer}: {new} was read or written after a read or write of {old} had ended")
        }
        Cause::MissedDependent => format!("{newer}: {second} read another key from the writer of {old}"),
        Cause::MissedPart(step) => {
            let key = &all.step(Access { step, ..hop.from }).key;
            format!("{newer}: both writers also wrote key {key}, where {first} saw {second}'s value")
        }
        Cause::Later(Order::Process) => "one client ran them in that order".into(),
        Cause::Later(_) => format!("{first} ended before {second} began"),
    };
    CycleStep {
        operation: own.operation,
        name: first.clone(),
        micro_operations: all.get(own.operation).steps.iter().map(present).collect(),
        dependency: hop.cause.dependency(),
        cause: target.map(|target| (hop.from.step as usize, target.step as usize)),
        reason: format!("{first} precedes {second}, because {because}."),
    }
}

/// Returns the micro-operation at which a hop ends. Unless the cause names one, that is the last write to the key.
fn target_step(all: &Transactions, hop: Hop, transaction: u32) -> Option<Access> {
    let step = match hop.cause {
        Cause::Later(_) => return None,
        Cause::Observed(step) | Cause::NextAppend(step) | Cause::MissedNext(step) => step,
        _ => {
            let key = &all.step(hop.from).key;
            all.get(transaction).steps.iter().rposition(|step| step.is_write() && step.key == *key)? as u32
        }
    };
    Some(Access { transaction, step })
}
