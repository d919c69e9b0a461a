//! Reduces a step to a *feature*: a pair of hashes that says roughly what happened in which kind of state, for any protocol.
//!
//! The hashes cover the rules that fired, the results of their guards, the kinds of message in flight, and each server's status,
//! role, and rank among the servers by its headline, the length of its log and the log's first flag. Names and absolute numbers are
//! left out, so that a feature is new only if the run has done something different.
//!
//! A program's rules are only its handlers. So its features also cover what a handler has changed and sent, which nodes agree in
//! each field, and the lines that have run.

use playground_engine::fingerprint::Fingerprint;
use playground_engine::id::NodeId;
use playground_engine::session::Session;
use playground_engine::view::{MemberKind, Panel, Status, Weight};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// Maximum cluster size for which a coverage hash (`Feature`) includes every server. Above it, only the node that acted is included.
const SERVERS_MAX: usize = 9;

/// What happened in a step, and in which kind of state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Feature {
    /// Hash of the rules that fired, and of the results of their guards.
    pub(super) rules: u64,
    state: u64,
}

#[derive(Clone)]
struct Summary {
    status: Status,
    role: Cow<'static, str>,
    numbers: [i64; 3],
}

/// Computes coverage hashes (`Feature`s) for the steps of one run, so that the search can recognise new behaviour.
pub(super) struct Coverage {
    /// The servers that are described, each as it was after its last notable step.
    servers: Vec<(NodeId, Summary)>,
    /// Hashes of the handler effects for which this run has already collected line coverage. Used only for JavaScript programs.
    traced: BTreeSet<u64>,
}

impl Coverage {
    pub(super) fn new(session: &Session) -> Self {
        let ids = (0..).map(NodeId).zip(session.members());
        let servers: Vec<NodeId> =
            ids.filter(|(_, own)| own.kind == MemberKind::Server).map(|(id, _)| id).collect();
        let described = servers.iter().filter(|_| servers.len() <= SERVERS_MAX);
        Self { servers: described.map(|id| (*id, summary(session, *id))).collect(), traced: BTreeSet::new() }
    }

    /// Returns the coverage hashes of the current step. Empty if no node acted, or if the step is background activity such as a heartbeat.
    pub(super) fn features(&mut self, session: &Session, is_command: bool) -> Vec<Feature> {
        let Some(actor) = session.actor().filter(|_| is_command || !is_routine(session)) else {
            return vec![];
        };
        let feature = self.feature(session, actor);
        let Some(program) = session.program_coverage(actor) else { return vec![feature] };
        let state = Fingerprint::of(&(feature.state, program.agreement));
        let mut features = vec![Feature { rules: feature.rules.wrapping_add(program.effects), state }];
        // Tracing every step would take as long as the run itself.
        if self.traced.insert(program.effects) {
            features.push(Feature { rules: (program.lines)(), state: 0 });
        }
        features
    }

    fn feature(&mut self, session: &Session, actor: NodeId) -> Feature {
        let own = summary(session, actor);
        self.servers.iter_mut().filter(|(id, _)| *id == actor).for_each(|(_, known)| known.clone_from(&own));
        let describe = |summary: &Summary| {
            let rank = |at: usize| {
                self.servers.iter().filter(|(_, other)| other.numbers[at] < summary.numbers[at]).count()
                    as u64
            };
            Fingerprint::of(&(summary.status, &summary.role, rank(0), rank(1), rank(2)))
        };
        // Sums do not depend on the order of the nodes.
        let state = self.servers.iter().fold(0, |sum: u64, (_, summary)| sum.wrapping_add(describe(summary)));
        let rules = session
            .fired_rules()
            .iter()
            .fold(0, |sum: u64, why| sum.wrapping_add(Fingerprint::of(&(why.rule.id, why.holds))));
        let flights = if self.servers.is_empty() { vec![] } else { session.messages_in_flight() };
        let kinds = flights.iter().fold(0_u64, |kinds, (_, (_, _, kind))| kinds | 1 << (kind % 64));
        Feature { rules, state: Fingerprint::of(&(describe(&own), state, kinds)) }
    }
}

/// Returns whether all rules that fired in the current step have `Weight::Background`, as for most heartbeats.
pub(super) fn is_routine(session: &Session) -> bool {
    session.fired_rules().iter().all(|why| why.rule.weight == Weight::Background)
}

fn summary(session: &Session, node: NodeId) -> Summary {
    let (status, view) = session.summary(node);
    let headline = view.headline.and_then(|fact| fact.value.numbers().first().copied());
    let log = view.panels.iter().find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None });
    let (length, flag) =
        log.map_or((0, 0), |log| (log.last_index, log.flags.first().map_or(0, |flag| flag.index)));
    Summary {
        status,
        role: view.role,
        numbers: [headline.unwrap_or(0), length.cast_signed(), flag.cast_signed()],
    }
}
