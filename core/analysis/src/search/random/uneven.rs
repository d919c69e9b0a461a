//! Stress runs that leave a minority of the servers far behind the others, and then make a majority depend on that minority.
//!
//! The minority's counts keep one digit, while those of the others get two or three. Updates raise counts such as log indexes and
//! versions, and retries raise counts such as ballots and terms.

use super::RandomRun;
use super::stress::{FEW, WAIT_STEPS_MAX};
use crate::search::FaultKind;
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::NodeId;
use playground_engine::protocol::OperationKind;
use playground_engine::time::{MS, S};
use playground_engine::view::{Frame, MarkKind};

/// Number of updates or retries that all servers see before the minority is cut off.
/// Greater than 1, because a counter of 0 or 1 would sort first even in a program that wrongly compares numbers as strings.
const SHARED_COUNT: u16 = 3;
/// One in this many updates is concurrent with another, so that the states of the majority's servers also differ from each other.
const OVERLAP_PERIOD: u16 = 6;
/// Time between two overlapping updates, in microseconds: less than a round trip.
const OVERLAP_US: u64 = 12 * MS;
/// Time allowed for an election or a retry, in microseconds.
const RECOVERY_US: u64 = 1_500 * MS;
/// Time that a lagging server is given to catch up, per missed update, in microseconds. Longer than a round trip.
const CATCH_UP_US: u64 = 50 * MS;
/// Maximum number of steps between two retries.
const RETRY_STEPS_MAX: u64 = 60;

/// The two sides of a partition, with the minority first.
type Sides<'a> = (&'a [NodeId], &'a [NodeId]);

impl RandomRun<'_> {
    /// Disables a minority at the end of `servers` with the fault `kind`, while `node` receives `count` updates.
    /// Then moves the fault to a minority at the start of `servers`, so that a quorum needs the lagging servers.
    pub(super) fn missed_updates(
        &mut self,
        frame: &Frame,
        node: NodeId,
        servers: &[NodeId],
        kind: FaultKind,
        count: u16,
    ) -> bool {
        let Some((ahead, behind)) = minorities(servers) else { return false };
        let update = |run: &mut Self, number: u16| {
            let overlaps = number.is_multiple_of(OVERLAP_PERIOD);
            overlaps && (run.update(frame, node) || run.pass(OVERLAP_US, WAIT_STEPS_MAX, |_| false))
                || run.update(frame, node)
                || run.await_reply()
        };
        (1..=SHARED_COUNT).any(|number| update(self, number))
            || self.take_out(behind, kind)
            || (1..=count).any(|number| update(self, number))
            || self.bring_back(behind.0, kind)
            || self.take_out(ahead, kind)
            || self.pass(RECOVERY_US + u64::from(count) * CATCH_UP_US, 3 * WAIT_STEPS_MAX, |_| false)
            || self.ask_each(frame, ahead.1)
    }

    /// Makes a minority fall behind in a retry counter, such as a ballot number, and then makes a quorum depend on that minority.
    ///
    /// The minority at the start of `servers` is cut off during the second phase of a retried update. The last server is then forced to
    /// retry another update `count` times, for at most `seconds`. Finally the minority at the end of `servers` is cut off instead.
    pub(super) fn missed_retries(
        &mut self,
        frame: &Frame,
        servers: &[NodeId],
        count: u16,
        seconds: u16,
    ) -> bool {
        let (&[node, _, .., rival], Some((behind, ahead))) = (servers, minorities(servers)) else {
            return false;
        };
        // This server is in neither minority.
        let witness = servers[behind.0.len()];
        let [Some(update), Some(rival_update)] = self.competing_updates(frame, [node, rival]) else {
            return false;
        };
        let lose_replies = |node: NodeId| {
            let from = servers.iter().copied().filter(|other| *other != node).collect();
            Command::Cut { from, to: vec![node], ways: Ways::Forth, fate: CutFate::Lose }
        };
        // Some programs count their retries from 0, and others in steps of three or more.
        let shared_retries = if count > FEW { SHARED_COUNT } else { 1 };
        self.apply(lose_replies(node))
            || self.apply(update)
            || self.await_retries((node, witness), shared_retries, 2 * RECOVERY_US)
            || self.apply(Command::HealAll)
            || self.run_until_before_broadcast(node)
            || self.take_out(behind, FaultKind::Cut)
            || self.apply(lose_replies(rival))
            || self.apply(rival_update)
            || self.await_retries((rival, witness), count, u64::from(seconds) * S)
            || self.apply(Command::HealAll)
            || self.take_out(behind, FaultKind::Cut)
            || self.pass(RECOVERY_US, WAIT_STEPS_MAX, |run| run.session.is_marked(MarkKind::Operation))
            || self.apply(Command::HealAll)
            || self.take_out(ahead, FaultKind::Cut)
            || self.ask_each(frame, ahead.1)
    }

    /// Runs until `count` steps have sent a message over `link`, for at most `duration_us`.
    fn await_retries(&mut self, link: (NodeId, NodeId), count: u16, duration_us: u64) -> bool {
        let end = self.session.now().after(duration_us);
        let is_over = |run: &Self| run.session.next_at().is_none_or(|next| next > end);
        let newest_on_link = |run: &Self| {
            let flights = run.session.messages_in_flight();
            flights.iter().rfind(|(_, (from, to, _))| (*from, *to) == link).map(|(id, _)| *id)
        };
        (0..count).any(|_| {
            let before = newest_on_link(self);
            !is_over(self) && self.run_on(RETRY_STEPS_MAX, |run| is_over(run) || newest_on_link(run) > before)
        })
    }

    /// Sends three rounds of requests to each of `servers`: a read, a write and another read.
    fn ask_each(&mut self, frame: &Frame, servers: &[NodeId]) -> bool {
        [OperationKind::Read, OperationKind::Write, OperationKind::Read].into_iter().any(|kind| {
            servers.iter().any(|server| self.ask(frame, kind, Some(*server)) || self.await_reply())
        })
    }

    fn take_out(&mut self, (minority, others): Sides<'_>, kind: FaultKind) -> bool {
        match kind {
            FaultKind::Crash => minority.iter().any(|node| self.apply(Command::Crash(*node))),
            FaultKind::Pause => minority.iter().any(|node| self.apply(Command::Pause(*node))),
            _ => self.apply(Command::Cut {
                from: minority.into(),
                to: others.into(),
                ways: Ways::Both,
                fate: CutFate::Lose,
            }),
        }
    }

    fn bring_back(&mut self, minority: &[NodeId], kind: FaultKind) -> bool {
        match kind {
            FaultKind::Crash => minority.iter().any(|node| self.apply(Command::Restart(*node))),
            FaultKind::Pause => minority.iter().any(|node| self.apply(Command::Resume(*node))),
            _ => self.apply(Command::HealAll),
        }
    }
}

/// Returns two partitions, which isolate the largest possible minority at the start and at the end of `servers`, respectively.
/// With two servers, each side has one; with fewer, returns `None`.
fn minorities(servers: &[NodeId]) -> Option<(Sides<'_>, Sides<'_>)> {
    let size = servers.len().checked_sub(2)?.div_ceil(2).max(1);
    let (others, last) = servers.split_at(servers.len() - size);
    Some((servers.split_at(size), (last, others)))
}
