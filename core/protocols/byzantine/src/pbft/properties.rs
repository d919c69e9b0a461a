//! The properties of PBFT, checked after every step. They apply to correct nodes, that is, nodes never marked Byzantine. All except
//! the order of execution are guaranteed only while at most f replicas are faulty (§3).

use super::Pbft;
use super::ghost::{Ghost, News};
use super::state::Node;
use playground_engine::prelude::*;
use playground_engine::toolkit::client::anomalies::{confirmed_loss, durable_client_disks};
use playground_engine::view::{ExampleDetails, ExampleSource, StepSubject};

properties! { Pbft;
    "agreement" = "No two correct replicas execute different requests at the same sequence number (PBFT §4.5.1).",
        |_, ghost, nodes, actor| news(ghost, nodes, actor)?.disagrees,
        "{me} and {other} executed different requests at sequence number {number}" (number, other);
    "in-order" = "A correct replica executes each request after those with lower sequence numbers (PBFT §4.2).",
        |_, ghost, nodes, actor| news(ghost, nodes, actor)?.out_of_order, "{me} executes sequence number {number} directly after {last}" (number, last);
    "one-certificate" = "No two correct replicas prepare different requests at the same sequence number in the same view (PBFT \
         §4.2).",
        |_, ghost, nodes, actor| news(ghost, nodes, actor)?.two_certificates,
        "{me} and {other} have prepared different requests at sequence number {number} in view {view}" (number, view, other);
    "same-state" = "No two correct replicas have different states at the same checkpoint (PBFT §4.3).",
        |_, ghost, nodes, actor| news(ghost, nodes, actor)?.differs,
        "{me} and {other} have different states after sequence number {number}" (number, other);
    "true-replies" = "A client accepts only a result that a correct replica computed (PBFT §4.1).", true_replies;
    "linearizable-history" = "The history is linearizable: clients get the results of a single server on which each request takes \
         effect once, between its invocation and its response (PBFT §3; Herlihy and Wing 1990). A register is no longer checked \
         once crashed clients have left more than 8 writes open on it, or it has more than 1,024 possible states.", linearizable;
    goal "requests-executed" = "Once faults have ended, and with at most f faulty replicas, every request is answered, and all \
         correct replicas have executed the same requests (PBFT §4.5.2).",
        within 120 * S, all_executed;
}

/// No property depends on clocks or timers. A replica whose disk lost data may contradict what it has signed, so it is one of the f.
pub(super) const ASSUMPTIONS: &[Assumption<Pbft>] = &[
    Assumption {
        id: "at-most-f-byzantine",
        text: "at most f replicas are Byzantine",
        properties: &["agreement", "one-certificate", "same-state", "true-replies", "linearizable-history"],
        violated: too_many_byzantine,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "at-most-f-faulty",
        text: "at most f replicas are Byzantine or have lost data on their disks",
        properties: &["agreement", "one-certificate", "same-state", "linearizable-history"],
        violated: too_many_faulty,
        ..Assumption::DEFAULT
    },
    durable_client_disks(&["linearizable-history"]),
];

fn too_many_byzantine(step: &Observation<'_, Pbft>) -> Option<String> {
    step.command.filter(|command| matches!(command, Command::Byzantine { .. }))?;
    let (replicas, f) = more_than_f(step, |id| !step.nodes.is_correct(id))?;
    Some(format!("f is {f}, and {replicas} were made Byzantine"))
}

fn too_many_faulty(step: &Observation<'_, Pbft>) -> Option<String> {
    if !matches!(step.command?, Command::Byzantine { .. }) {
        confirmed_loss(step.nodes)?;
    }
    let (replicas, f) = more_than_f(step, |id| !step.nodes.is_correct(id) || step.ghost.has_lost_data(id))?;
    Some(format!("f is {f}, and {replicas} are faulty"))
}

/// The names of the faulty replicas and f, if they are more than f.
fn more_than_f(step: &Observation<'_, Pbft>, is_faulty: impl Fn(NodeId) -> bool) -> Option<(String, usize)> {
    let faulty: Vec<String> =
        step.protocol.replicas().filter(|id| is_faulty(*id)).map(|id| step.say(id)).collect();
    let (f, (last, others)) = (step.protocol.faulty_max(), faulty.split_last()?);
    (faulty.len() > f).then(|| (format!("{} and {last}", others.join(", ")), f))
}

/// Returns the sequence number at which two replicas have just come into conflict.
pub(super) fn example(step: &Observation<'_, Pbft>, source: ExampleSource) -> Option<ExampleDetails> {
    let news = news(step.ghost, step.nodes, step.actor?)?;
    let seq = match source {
        ExampleSource::Property("agreement") => news.disagrees?.0,
        ExampleSource::Property("one-certificate") => news.two_certificates?.0,
        _ => return None,
    };
    let mut details = ExampleDetails::default();
    details.subject = StepSubject::new("sequence number", seq);
    Some(details)
}

fn news<'a>(ghost: &'a Ghost, nodes: &Nodes<Pbft>, actor: NodeId) -> Option<&'a News> {
    ghost.news(actor).filter(|_| nodes.is_correct(actor))
}

fn true_replies(pbft: &Pbft, ghost: &Ghost, nodes: &Nodes<Pbft>, actor: NodeId) -> Verdict {
    match news(ghost, nodes, actor).and_then(|news| news.false_reply) {
        Some((timestamp, answered)) => Err(format!(
            "{} accepts “{}” as the answer to its request {} ({}), which no correct replica gave",
            pbft.name(actor),
            answered.answer,
            timestamp,
            answered.call
        )),
        None => Ok(()),
    }
}

fn linearizable(pbft: &Pbft, ghost: &Ghost, _: &Nodes<Pbft>, actor: NodeId) -> Verdict {
    ghost.history().verdict(actor.index().checked_sub(pbft.n))
}

fn all_executed(pbft: &Pbft, nodes: &Nodes<Pbft>) -> bool {
    let waits = |node: &Node| node.client().is_some_and(|client| client.asks.outstanding.is_some());
    if nodes.up().any(|(_, node)| waits(node)) {
        return false;
    }
    let correct = || pbft.replicas().filter(|id| nodes.is_correct(*id));
    let replicas = || correct().filter_map(|id| nodes.state(id).and_then(Node::replica));
    let Some(first) = replicas().next() else { return true };
    replicas().count() == correct().count()
        && replicas().all(|r| {
            let same = (r.disk.executed, r.disk.machine) == (first.disk.executed, first.disk.machine);
            same && r.waiting.is_empty()
        })
}
