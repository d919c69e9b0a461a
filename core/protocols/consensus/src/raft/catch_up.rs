//! Catching up before voting (thesis §4.2.1): a new server first receives the log as a learner, in rounds. Each round sends the
//! entries that the leader's log held when the round began. Once a round takes less than an election timeout, little is left to
//! send, so the server can become a voter without delaying commits. The leader gives up after ten rounds, because the server is too
//! slow. It also gives up if a round lasts ten maximum election timeouts on the leader's clock, because the server is unavailable.

use super::config::Config;
use super::state::{Index, Leader, Role, Server, Timer};
use super::{Raft, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use std::time::Duration;

/// Rounds after which a leader gives up.
const ROUNDS_MAX: u8 = 10;

/// Maximum duration of a round, in multiples of the maximum election timeout.
const ROUND_TIMEOUTS_MAX: u64 = 10;

/// A server that catches up.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct CatchUp {
    /// The server that is catching up.
    pub server: NodeId,
    /// The round, from 1.
    pub round: u8,
    /// The last index of the log when the round began.
    pub target: Index,
    /// The time at which the current round of catch-up replication began, in microseconds on the leader's clock.
    pub began_us: u64,
}

impl Raft {
    /// Begins catch-up round `round` for `server`, or gives up if the round exceeds `ROUNDS_MAX`.
    pub(super) fn begin_catching_up(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        server: NodeId,
        round: u8,
    ) {
        let (target, began_us) = (s.disk.log.last_index(), ctx.clock().0);
        let Role::Leader(leader) = &mut s.role else { return };
        if round > ROUNDS_MAX {
            end_catching_up(ctx, leader);
            return ctx.why(&rules::TOO_SLOW, [false], (server, ROUNDS_MAX));
        }
        leader.catching_up = Some(Box::new(CatchUp { server, round, target, began_us }));
        ctx.why(&rules::ROUND, [], (server, round, target));
        ctx.set_timer(Timer::CatchUp, self.round_max_us(), self.round_max_us());
    }

    const fn round_max_us(&self) -> u64 {
        ROUND_TIMEOUTS_MAX * self.election_timeout_max_us
    }

    /// Handles the round's timeout: gives up on the server, unless it has reached the round's target and the leader is the cause of delay.
    pub(super) fn on_round_timeout(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::Leader(leader) = &mut s.role else { return };
        let Some(CatchUp { server, round, target, .. }) = leader.catching_up.as_deref().copied() else {
            return;
        };
        if leader.progress[server.index()].match_index >= target {
            let guards = [true, s.config_index <= s.commit_index, leader.transfer.is_none()];
            ctx.why(&rules::KEEP_WAITING, guards, (server, target, s.config_index));
            return ctx.set_timer(Timer::CatchUp, self.round_max_us(), self.round_max_us());
        }
        end_catching_up(ctx, leader);
        let values = (server, round, target, Duration::from_micros(self.round_max_us()));
        ctx.why(&rules::UNAVAILABLE, [false, !ctx.is_early()], values);
    }

    /// Ends the round if `from` is catching up and has reached the target: promotes it to voter, or begins another round if it was slow.
    pub(super) fn go_on_catching_up(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId) {
        let Role::Leader(leader) = &mut s.role else { return };
        let Some(now) = leader.catching_up.as_deref().copied().filter(|now| now.server == from) else {
            return;
        };
        let is_settled = s.config_index <= s.commit_index;
        if leader.progress[from.index()].match_index < now.target || !is_settled {
            return;
        }
        let took_us = ctx.clock().0.saturating_sub(now.began_us);
        let timeout = Duration::from_micros(self.election_timeout_min_us);
        let values = (from, now.round, Duration::from_micros(took_us), timeout);
        if took_us >= self.election_timeout_min_us {
            ctx.why(&rules::ROUND_OVER, [false], values);
            return self.begin_catching_up(ctx, s, from, now.round + 1);
        }
        if leader.transfer.is_some() {
            return;
        }
        end_catching_up(ctx, leader);
        ctx.why(&rules::CAUGHT_UP, [true], values);
        let Config { voters, learners, .. } = s.config;
        let config = Config { voters: voters.with(from), learners: learners.without(from), ..s.config };
        self.append_config(ctx, s, config);
        self.send_to_all(ctx, s);
        self.advance_commit_index(ctx, s);
    }
}

/// Stops the catch-up, because the server has caught up, was given up on, or is no longer a learner.
pub(super) fn end_catching_up(ctx: &mut Ctx<'_, Raft>, leader: &mut Leader) {
    leader.catching_up = None;
    ctx.cancel_timer(Timer::CatchUp);
}
