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

/// Minimum duration of a lease timer, in microseconds. A shorter timer may fire before its node's clock has advanced.
pub(super) const LEFT_MIN_US: u64 = 2;

impl LeaderElection {
    /// Returns the drift margin: the part of its lease that a leader leaves unused, in microseconds.
    pub(super) const fn margin_us(&self) -> u64 {
        self.lease_us * self.margin / 100
    }

    /// Returns the lease length minus the margin, in microseconds.
    pub(super) const fn acts_us(&self) -> u64 {
        self.lease_us - self.margin_us()
    }

    /// Returns how long a leader leads after its request, in microseconds. The faulty variant without a margin uses the whole lease.
    pub(super) const fn leads_us(&self) -> u64 {
        if self.has_no_margin { self.lease_us } else { self.acts_us() }
    }

    /// Returns the time from a leader's last granted request to its renewal, in microseconds: 7/8 of the usable part of the lease.
    pub(super) const fn renews_us(&self) -> u64 {
        self.acts_us() / 8 * 7
    }

    /// Reads the node's clock, and steps down if the usable part of its lease is over. Returns whether the node stepped down. Every
    /// message, timer and operation starts with this check, because the node may have been paused.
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
        // A leader retries sooner, because its lease is about to end.
        let retry_us = if s.part == Part::Leads { self.acts_us() / 16 } else { self.lease_us / 2 };
        ctx.set_timer(Timer::Ask, retry_us, 2 * retry_us);
    }

    /// Schedules another request for the lease, in case the store's message that the lease is free gets lost.
    fn wait(&self, ctx: &mut Ctx<'_, Self>) {
        ctx.set_timer(Timer::Ask, 2 * self.lease_us, 3 * self.lease_us);
    }

    /// Handles a grant or renewal. The node counts the lease from its request, which is before the store began to count.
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

    /// Handles a refusal: the node steps down if it leads, and follows `leader`. If the lease is free, the node requests it.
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

    /// Handles the store's message that the lease is free: a node that does not lead requests the lease.
    pub(super) fn on_free(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        if s.part != Part::Leads {
            (s.part, s.leader, s.lease) = (Part::Follows, None, None);
            self.ask(ctx, s);
        }
    }

    /// Steps down and releases the lease; fails if the node is not a leader with a lease. The claim number is incremented, so that
    /// a late grant for the old claim cannot make the node leader again.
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
