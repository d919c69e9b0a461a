//! A node that leads by a lease: it asks for it, renews it, and stops leading before it is over.

use super::message::Msg;
use super::meta::LeaderElection;
use super::rules;
use super::state::{Lease, Node, Part, Timer};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Outcome};
use playground_engine::time::LocalTime;
use playground_engine::trace::MarkKind;
use std::time::Duration;

/// A timer for less than this may fire before the clock of its node has moved.
pub(super) const LEFT_MIN_US: u64 = 2;

impl LeaderElection {
    /// How much of its lease a leader leaves unused.
    pub(super) const fn margin_us(&self) -> u64 {
        self.lease_us * self.margin / 100
    }

    /// How long a leader leads, counted from when it asked, if it keeps to the margin.
    pub(super) const fn acts_us(&self) -> u64 {
        self.lease_us - self.margin_us()
    }

    /// How long a leader leads, counted from when it asked.
    pub(super) const fn leads_us(&self) -> u64 {
        if self.has_no_margin { self.lease_us } else { self.acts_us() }
    }

    /// When a leader renews its lease, counted from when it asked the last time: as late as it dares.
    pub(super) const fn renews_us(&self) -> u64 {
        self.acts_us() / 8 * 7
    }

    /// Before anything else a leader looks at its clock: it may have been paused. Whether it has just stopped leading.
    pub(super) fn look_at_clock(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) -> bool {
        s.now = ctx.clock();
        let is_over = s.part == Part::Leads && s.lease.is_some_and(|lease| s.now >= lease.until);
        if is_over {
            ctx.why(&rules::STOPS, [], ());
            stop(ctx, s, Part::Stands);
            // Perhaps nobody else has taken the lease yet.
            self.ask(ctx, s);
        }
        is_over
    }

    /// Asks for the lease, or to renew it, and again later if no answer comes.
    pub(super) fn ask(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        let (claim, asked) = (s.claim, ctx.clock());
        let msg = if s.lease.is_some() {
            ctx.why(&rules::RENEWS, [], ());
            Msg::Renew { claim, asked }
        } else {
            let is_new = s.part == Part::Follows && s.leader.is_none();
            ctx.why(if is_new { &rules::WANTS } else { &rules::ASKS_AGAIN }, [], ());
            Msg::Acquire { claim, asked }
        };
        if s.leader.is_none() {
            s.part = Part::Stands;
        }
        ctx.send(self.store(), msg);
        // A leader has little time left.
        let retry_us = if s.part == Part::Leads { self.acts_us() / 16 } else { self.lease_us / 2 };
        ctx.set_timer(Timer::Ask, retry_us, 2 * retry_us);
    }

    /// The store will say when nobody leads. That message may be lost, so the node asks in the end.
    fn wait(&self, ctx: &mut Ctx<'_, Self>) {
        ctx.set_timer(Timer::Ask, 2 * self.lease_us, 3 * self.lease_us);
    }

    /// The lease is its own. It counts from when the node asked, which was before the store's clock began to count.
    pub(super) fn on_granted(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Node,
        [asked, given_until]: [LocalTime; 2],
    ) {
        let until = LocalTime(asked.0.saturating_add(self.leads_us()));
        s.lease = Some(Lease { asked, until, given_until });
        let left_us = until.0.saturating_sub(s.now.0);
        if left_us == 0 {
            return ctx.why(&rules::TOO_LATE, [false], ());
        }
        let [lease, margin] = [self.lease_us, self.margin_us()].map(Duration::from_micros);
        if s.part == Part::Leads {
            ctx.why(&rules::LEADS_ON, [], until);
        } else if self.has_no_margin {
            ctx.why(&rules::LEADS_TOO_LONG, [false], (until, lease));
            lead(ctx, s);
        } else {
            ctx.why(&rules::LEADS, [true], (until, lease, margin));
            lead(ctx, s);
        }
        ctx.set_timer(Timer::Stop, left_us, left_us);
        let renew_us = (asked.0 + self.renews_us()).saturating_sub(s.now.0).max(self.acts_us() / 16);
        ctx.set_timer(Timer::Ask, renew_us, renew_us);
    }

    /// Restarts the timer that ends leadership after it fired early, because the node's clock changed speed or the user fired it.
    pub(super) fn on_stop(&self, ctx: &mut Ctx<'_, Self>, s: &Node) {
        let Some(lease) = s.lease.filter(|_| s.part == Part::Leads) else { return };
        let left_us = lease.until.0.saturating_sub(s.now.0).max(LEFT_MIN_US);
        ctx.why(&rules::LEADS_ON, [], lease.until);
        ctx.set_timer(Timer::Stop, left_us, left_us);
    }

    /// The lease is another's, or nobody's.
    pub(super) fn on_taken(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, leader: Option<NodeId>) {
        s.lease = None;
        if s.part == Part::Leads {
            ctx.why(&rules::LEARNS, [], ());
            stop(ctx, s, Part::Follows);
        }
        (s.part, s.leader) = (Part::Follows, leader);
        let Some(leader) = leader else { return self.ask(ctx, s) };
        ctx.why(&rules::ACCEPTS, [], leader);
        self.wait(ctx);
    }

    /// Nobody leads, as far as the store knows.
    pub(super) fn on_free(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        if s.part != Part::Leads {
            (s.part, s.leader, s.lease) = (Part::Follows, None, None);
            self.ask(ctx, s);
        }
    }

    /// A leader gives its lease back. It stops leading first; the next claim is another, so that no late answer to this one
    /// makes it lead again.
    pub(super) fn transfer(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) -> Outcome {
        if s.part != Part::Leads || s.lease.is_none() {
            ctx.why(&rules::KEEPS_NOTHING, [false], ());
            return Outcome::Fail;
        }
        ctx.why(&rules::GIVES_BACK, [], ());
        ctx.send(self.store(), Msg::Release { claim: s.claim });
        stop(ctx, s, Part::Follows);
        (s.claim, s.lease) = (s.claim.saturating_add(1), None);
        self.wait(ctx);
        Outcome::Ok(vec![])
    }
}

/// Makes the node the leader.
pub(super) fn lead(ctx: &mut Ctx<'_, LeaderElection>, s: &mut Node) {
    (s.part, s.leader, s.since) = (Part::Leads, Some(ctx.me()), s.now);
    ctx.mark(MarkKind::Elected);
}

/// Ends the node's leadership, and gives it the role `part`.
pub(super) fn stop(ctx: &mut Ctx<'_, LeaderElection>, s: &mut Node, part: Part) {
    (s.part, s.leader) = (part, None);
    ctx.mark(MarkKind::Lost);
    ctx.cancel_timer(Timer::Stop);
    ctx.cancel_timer(Timer::Beat);
}
