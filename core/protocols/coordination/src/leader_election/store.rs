//! The store: it gives the lease to one node at a time, and takes it back when its own clock says so.

use super::holder::LEFT_MIN_US;
use super::message::Msg;
use super::meta::LeaderElection;
use super::rules;
use super::state::{Given, Store, Timer};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Operation, Outcome, Plays};
use playground_engine::time::LocalTime;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::MarkKind;
use std::time::Duration;

impl Plays<Store> for LeaderElection {
    /// The lease.
    type Disk = Option<Given>;

    /// The lease is on disk, and the store's clock runs on while the store is down.
    fn on_start(&self, ctx: &mut Ctx<'_, Self>, lease: Option<Given>) -> Store {
        let s = Store { now: ctx.clock(), lease, waits: ServerSet::default() };
        set_timer(ctx, &s);
        s
    }

    fn durable(&self, s: &Store) -> Option<Given> {
        s.lease
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, s: &mut Store, from: NodeId, msg: Msg) {
        self.look_at_lease(ctx, s);
        match msg {
            Msg::Acquire { claim, asked } => self.on_acquire(ctx, s, from, claim, asked),
            Msg::Renew { claim, asked } => self.on_renew(ctx, s, from, claim, asked),
            Msg::Release { claim } => {
                let is_owner = s.lease.is_some_and(|lease| (lease.node, lease.claim) == (from, claim));
                ctx.why(if is_owner { &rules::TAKES_BACK } else { &rules::KEEPS }, [is_owner], from);
                if is_owner {
                    free(ctx, s);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, s: &mut Store, _: Timer) {
        if !self.look_at_lease(ctx, s)
            && let Some(lease) = s.lease
        {
            ctx.why(&rules::RUNS, [false], lease.node);
            set_timer(ctx, s);
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, _: &mut Store, operation: &Operation) {
        ctx.why(&rules::ONLY_GIVES, [false], ());
        ctx.returned(operation.id, Outcome::Fail);
    }
}

impl LeaderElection {
    /// Reads the store's clock, and frees the lease if it has expired. Returns whether the lease was freed.
    fn look_at_lease(&self, ctx: &mut Ctx<'_, Self>, s: &mut Store) -> bool {
        s.now = ctx.clock();
        let Some(lease) = s.lease.filter(|lease| s.now >= lease.until) else { return false };
        ctx.why(&rules::OVER, [], lease.node);
        free(ctx, s);
        true
    }

    /// Grants the lease to `from` unless another node holds it (*set if absent*).
    fn on_acquire(&self, ctx: &mut Ctx<'_, Self>, s: &mut Store, from: NodeId, claim: u32, asked: LocalTime) {
        match s.lease {
            Some(lease) if lease.node != from => {
                let is_new = !s.waits.has(from);
                let rule = if is_new { &rules::REFUSES } else { &rules::STILL_REFUSES };
                ctx.why(rule, [false], (from, lease.node));
                s.waits.insert(from);
                ctx.send(from, Msg::Taken { claim, asked, leader: Some(lease.node) });
            }
            // Ignore a delayed request whose claim number the node has since replaced.
            Some(lease) if claim < lease.claim => {}
            _ => {
                ctx.why(&rules::GIVES, [true], (from, Duration::from_micros(self.lease_us)));
                self.give(ctx, s, from, claim, asked);
            }
        }
    }

    /// Renews the lease if `from` holds it under this claim number, and refuses otherwise (*compare and extend*).
    fn on_renew(&self, ctx: &mut Ctx<'_, Self>, s: &mut Store, from: NodeId, claim: u32, asked: LocalTime) {
        match s.lease {
            Some(lease) if (lease.node, lease.claim) == (from, claim) => {
                ctx.why(&rules::EXTENDS, [true], from);
                self.give(ctx, s, from, claim, asked);
            }
            Some(lease) if self.renews_any => {
                ctx.why(&rules::EXTENDS_ANY, [false], from);
                self.give(ctx, s, from, claim, asked);
                s.lease = s.lease.map(|renewed| Given { until: renewed.until, ..lease });
            }
            other => {
                ctx.why(&rules::ENDS, [false], from);
                s.waits.insert(from);
                ctx.send(from, Msg::Taken { claim, asked, leader: other.map(|lease| lease.node) });
            }
        }
    }

    /// Starts or renews the lease, and sends the grant to `node`. The expiry never moves earlier, even if the store's clock was set back.
    fn give(&self, ctx: &mut Ctx<'_, Self>, s: &mut Store, node: NodeId, claim: u32, asked: LocalTime) {
        let until = LocalTime(s.now.0.saturating_add(self.lease_us));
        let until = s.lease.map_or(until, |lease| lease.until.max(until));
        s.lease = Some(Given { node, claim, until });
        s.waits.remove(node);
        set_timer(ctx, s);
        ctx.send(node, Msg::Granted { claim, asked, until });
    }
}

/// Frees the lease, and notifies the nodes that were refused.
fn free(ctx: &mut Ctx<'_, LeaderElection>, s: &mut Store) {
    s.lease = None;
    ctx.cancel_timer(Timer::Lease);
    ctx.mark(MarkKind::NewTerm);
    std::mem::take(&mut s.waits).iter().for_each(|node| ctx.send(node, Msg::Free));
}

fn set_timer(ctx: &mut Ctx<'_, LeaderElection>, s: &Store) {
    if let Some(lease) = s.lease {
        let left_us = lease.until.0.saturating_sub(s.now.0).max(LEFT_MIN_US);
        ctx.set_timer(Timer::Lease, left_us, left_us);
    }
}
