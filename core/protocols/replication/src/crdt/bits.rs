//! Delta-state and operation-based replication, which send less than the whole state.

use super::data::Data;
use super::message::{Delta, Msg, Told};
use super::meta::Way;
use super::operation::Op;
use super::{Crdt, Replica, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::toolkit::crdt::Join;
use playground_engine::toolkit::outbox::Outbox;
use playground_engine::toolkit::vector_clock::VectorClock;
use playground_engine::trace::MarkKind;
use std::hash::{Hash, Hasher};

/// Maximum number of deltas that a replica keeps. A peer that lacks an older delta is sent the whole state.
const DELTAS_MAX: usize = 64;

/// A replica's buffered deltas and operations. Under state-based replication they stay empty, and add nothing to the hash.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Bits {
    /// The deltas that this replica has made or merged, each with the version vector that the replica had before the delta.
    pub deltas: Outbox<(VectorClock, Data)>,
    /// The operations that originated at this replica, buffered for sending to its peers.
    pub operations: Outbox<Told>,
    /// The hold-back queue: operations that arrived before their causal predecessors.
    pub early: Vec<Told>,
}

impl Hash for Bits {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if *self != Self::default() {
            (&self.deltas, &self.operations, &self.early).hash(hasher);
        }
    }
}

impl Crdt {
    /// Buffers a local update for the peers, as a delta or an operation. An operation is also sent to all peers at once.
    pub(super) fn note(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, before: VectorClock, op: Op) {
        let by = ctx.me();
        match (self.way, &replica.data) {
            (Way::Deltas, Some(data)) => {
                let delta = data.delta(self.kind, &op, by);
                replica.bits.deltas.note((before, delta), DELTAS_MAX);
            }
            (Way::Operations, _) => {
                replica.bits.operations.note(Told { by, before, op }, usize::MAX);
                for other in (0..self.n).map(NodeId::at).filter(|other| *other != by) {
                    self.send_operations(ctx, replica, other);
                }
            }
            _ => {}
        }
    }

    /// Sends `other` the join of the deltas that it has not acknowledged: a *delta-interval* (2018, definition 4).
    /// Sends the whole state instead if some of those deltas are no longer kept.
    pub(super) fn send_deltas(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, other: NodeId) {
        let (updates, upto) = (replica.updates.clone(), replica.bits.deltas.last());
        let (delta, since) = match (replica.bits.deltas.lacked_by(other), &replica.data) {
            (Some([]), _) | (_, None) => return ctx.why(&rules::HAS_NO_NEWS, [], other),
            (Some([(since, first), more @ ..]), _) => {
                let mut data = first.clone();
                more.iter().for_each(|(_, delta)| data.join(delta));
                ctx.why(&rules::SENDS_DELTA, [], (other, more.len() as u32 + 1));
                (Delta { data, is_whole: false }, since.clone())
            }
            (None, Some(data)) => {
                ctx.why(&rules::SENDS_ALL, [], other);
                (Delta { data: data.clone(), is_whole: true }, VectorClock::default())
            }
        };
        if self.sends_once {
            replica.bits.deltas.confirm(other, upto);
        }
        ctx.carried(delta.data.parts());
        ctx.send(other, Msg::Delta { delta, since, updates, upto });
    }

    /// Merges a delta, provided that the replica has every update that precedes the delta (2018, definition 6).
    pub(super) fn on_delta(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        from: NodeId,
        delta: Delta,
        [since, updates]: [&VectorClock; 2],
        upto: u32,
    ) {
        let has_before = replica.updates.covers(since);
        if !has_before && !self.sends_once {
            ctx.why(&rules::LACKS_BEFORE, [false], from);
            return ctx.send(from, Msg::Confirm { upto: 0 });
        }
        if replica.updates.covers(updates) {
            ctx.why(&rules::LEARNS_NOTHING, [], from);
        } else if let Some(own) = &replica.data {
            ctx.why(&rules::JOINS_DELTA, [has_before], from);
            ctx.mark(MarkKind::Decided);
            replica.data = Some(self.joined(own, &delta.data));
            if delta.is_whole {
                replica.bits.deltas.forget();
            } else {
                replica.bits.deltas.note((replica.updates.clone(), delta.data), DELTAS_MAX);
            }
            replica.updates.merge(updates);
        }
        ctx.send(from, Msg::Confirm { upto });
    }

    /// Sends `other` this replica's operations that `other` has not acknowledged.
    pub(super) fn send_operations(&self, ctx: &mut Ctx<'_, Self>, replica: &Replica, other: NodeId) {
        let operations = replica.bits.operations.lacked_by(other).unwrap_or_default().to_vec();
        if operations.is_empty() {
            return ctx.why(&rules::HAS_NO_NEWS, [], other);
        }
        ctx.why(&rules::SENDS_OPERATIONS, [], (other, operations.len() as u32));
        ctx.carried(operations.len());
        ctx.send(other, Msg::Operations { operations, upto: replica.bits.operations.last() });
    }

    /// Applies received operations exactly once and in causal order, holding back any that arrive early (Shapiro et al. 2011 §2.2.2).
    pub(super) fn on_operations(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        from: NodeId,
        operations: Vec<Told>,
        upto: u32,
    ) {
        let early = replica.bits.early.iter().filter(|told| told.by == from).map(Told::number);
        let known = early.max().unwrap_or(0).max(replica.updates.get(from));
        // A gap means that this replica has lost operations that it once acknowledged. Acknowledging 0 makes the sender resend all.
        let is_next = operations.first().is_none_or(|told| told.number() <= known + 1);
        for told in operations {
            let has_before = replica.updates.covers(&told.before);
            let is_new = told.number() > replica.updates.get(from) && !replica.bits.early.contains(&told);
            if self.does_at_once {
                do_operation(ctx, replica, &told, has_before && is_new);
            } else if !is_new {
                ctx.why(&rules::DID_THAT, [false], (from, told.number()));
            } else if has_before {
                do_operation(ctx, replica, &told, true);
            } else {
                ctx.why(&rules::KEEPS_BACK, [false], (from, told.number()));
                replica.bits.early.push(told);
            }
        }
        while let Some(at) = replica.bits.early.iter().position(|told| replica.updates.covers(&told.before)) {
            let told = replica.bits.early.remove(at);
            do_operation(ctx, replica, &told, true);
        }
        ctx.send(from, Msg::Confirm { upto: if is_next { upto } else { 0 } });
    }
}

fn do_operation(ctx: &mut Ctx<'_, Crdt>, replica: &mut Replica, told: &Told, is_next: bool) {
    ctx.why(&rules::DOES, [is_next], (told.by, told.number()));
    ctx.mark(MarkKind::Decided);
    if let Some(data) = &mut replica.data {
        data.take(&told.op, told.by);
    }
    replica.updates.set(told.by, told.number().max(replica.updates.get(told.by)));
}
