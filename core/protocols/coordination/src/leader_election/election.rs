//! Bully and ring: the node with the largest number that is up wins an election.

use super::holder::{lead, stop};
use super::message::Msg;
use super::meta::{Algorithm, LeaderElection, Numbers};
use super::rules;
use super::state::{Node, Part, Timer};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::trace::MarkKind;
use std::cmp::Ordering;

/// Maximum number of unacknowledged messages that a node of the ring remembers.
const PASSED_MAX: usize = 32;

impl LeaderElection {
    /// Returns the election number of a new node. No two nodes get the same number.
    pub(super) fn number(&self, ctx: &mut Ctx<'_, Self>) -> u32 {
        let (place, nodes) = (ctx.me().index() as u32 + 1, self.nodes as u32);
        match self.numbers {
            _ if self.algorithm != Algorithm::Ring => place,
            Numbers::Shuffled => ctx.choose(999 / nodes) * nodes + place,
            Numbers::Falling => nodes + 1 - place,
            Numbers::Rising => place,
        }
    }

    /// Returns the successor of `node` in the ring.
    pub(super) fn next(&self, node: NodeId) -> NodeId {
        NodeId::at((node.index() + 1) % self.nodes)
    }

    pub(super) fn expect_leader(&self, ctx: &mut Ctx<'_, Self>) {
        let silence_us = 3 * self.beat_us + self.patience_us;
        ctx.set_timer(Timer::Silence, silence_us, silence_us + self.beat_us);
    }

    /// Starts an election. Bully: challenges all nodes with higher numbers. Ring: sends the node's number to its successor.
    pub(super) fn begin(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        (s.part, s.leader) = (Part::Stands, None);
        ctx.mark(MarkKind::NewTerm);
        // If no leader is heard in time, the node starts another election.
        self.expect_leader(ctx);
        let (me, msg) = (ctx.me(), Msg::Election { number: s.number });
        if self.algorithm == Algorithm::Ring {
            ctx.why(&rules::SENDS_NUMBER, [], s.number);
            return self.pass(ctx, s, self.next(me), msg);
        }
        let larger = ServerSet::range(me.index() + 1, self.nodes);
        if larger.is_empty() {
            ctx.why(&rules::LARGEST, [true], ());
            return self.take_over(ctx, s);
        }
        ctx.why(&rules::ASKS_LARGER, [], larger);
        larger.iter().for_each(|node| ctx.send(node, msg));
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }

    fn take_over(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        lead(ctx, s);
        ctx.cancel_timer(Timer::Silence);
        let me = ctx.me();
        let msg = Msg::Coordinator { leader: me, number: s.number };
        if self.algorithm == Algorithm::Ring {
            self.pass(ctx, s, self.next(me), msg);
        } else {
            self.tell_others(ctx, msg);
        }
        ctx.set_timer(Timer::Beat, self.beat_us, self.beat_us);
    }

    fn tell_others(&self, ctx: &mut Ctx<'_, Self>, msg: Msg) {
        let others = ServerSet::range(0, self.nodes).without(ctx.me());
        others.iter().for_each(|node| ctx.send(node, msg));
    }

    pub(super) fn on_beat_timer(&self, ctx: &mut Ctx<'_, Self>, s: &Node) {
        ctx.why(&rules::BEATS, [], ());
        self.tell_others(ctx, Msg::Beat { number: s.number });
        ctx.set_timer(Timer::Beat, self.beat_us, self.beat_us);
    }

    /// Sends `msg` to the ring node `to`, and remembers the message until `to` acknowledges it.
    fn pass(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, to: NodeId, msg: Msg) {
        if to == ctx.me() {
            // Nobody else is up.
            if msg == (Msg::Election { number: s.number }) && s.part == Part::Stands {
                ctx.why(&rules::LARGEST, [!ctx.is_early()], ());
                self.take_over(ctx, s);
            }
            return;
        }
        ctx.send(to, msg);
        s.passed.push((to, msg));
        s.passed.drain(..s.passed.len().saturating_sub(PASSED_MAX));
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }

    pub(super) fn on_election(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, from: NodeId, number: u32) {
        if self.algorithm == Algorithm::Bully {
            ctx.why(&rules::ANSWERS, [], from);
            ctx.send(from, Msg::Answer { number });
            if s.part == Part::Follows {
                self.begin(ctx, s);
            }
            return;
        }
        ctx.send(from, Msg::Answer { number });
        match number.cmp(&s.number) {
            Ordering::Greater => {
                ctx.why(&rules::PASSES, [true], (number, s.number));
                if s.part == Part::Follows {
                    (s.part, s.leader) = (Part::Stands, None);
                }
                self.pass(ctx, s, self.next(ctx.me()), Msg::Election { number });
            }
            Ordering::Less => {
                ctx.why(&rules::SWALLOWS, [false], (number, s.number));
                if s.part == Part::Follows {
                    self.begin(ctx, s);
                }
            }
            Ordering::Equal if s.part == Part::Stands => {
                ctx.why(&rules::ALL_ROUND, [], number);
                self.take_over(ctx, s);
            }
            Ordering::Equal => {}
        }
    }

    pub(super) fn on_answer(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, from: NodeId, number: u32) {
        if self.algorithm == Algorithm::Bully {
            // The first answer is enough.
            let is_first = s.part == Part::Stands && ctx.is_set(Timer::Patience);
            ctx.why(if is_first { &rules::GIVES_WAY } else { &rules::HEARS }, [], from);
            return ctx.cancel_timer(Timer::Patience);
        }
        ctx.why(&rules::HEARS, [], from);
        let is_answered = |msg: &Msg| match msg {
            Msg::Election { number: sent } | Msg::Coordinator { number: sent, .. } => *sent == number,
            _ => true,
        };
        s.passed.retain(|(to, msg)| *to != from || !is_answered(msg));
        if s.passed.is_empty() {
            ctx.cancel_timer(Timer::Patience);
        }
    }

    /// Handles the answer timeout, treating silent nodes as crashed. Bully: a candidate becomes leader. Ring: each unacknowledged
    /// message is sent to the next node.
    pub(super) fn on_patience(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        let in_time = [!ctx.is_early()];
        if self.algorithm == Algorithm::Bully {
            if s.part == Part::Stands {
                ctx.why(&rules::LARGEST, in_time, ());
                self.take_over(ctx, s);
            }
            return;
        }
        for (to, msg) in std::mem::take(&mut s.passed) {
            ctx.why(&rules::SKIPS, in_time, to);
            self.pass(ctx, s, self.next(to), msg);
        }
    }

    pub(super) fn on_coordinator(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Node,
        from: NodeId,
        leader: NodeId,
        number: u32,
    ) {
        if self.algorithm == Algorithm::Ring {
            ctx.send(from, Msg::Answer { number });
            if leader == ctx.me() {
                return ctx.why(&rules::HEARS, [], from);
            }
            self.on_leader(ctx, s, leader, number);
            return self.pass(ctx, s, self.next(ctx.me()), Msg::Coordinator { leader, number });
        }
        self.on_leader(ctx, s, leader, number);
    }

    /// Handles a heartbeat or coordinator message from `leader`: the node follows that leader, or challenges or ignores a lower one.
    pub(super) fn on_leader(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, leader: NodeId, number: u32) {
        if number < s.number && (s.part == Part::Leads || self.algorithm == Algorithm::Bully) {
            if s.part != Part::Follows {
                return ctx.why(&rules::HEARS, [], leader);
            }
            ctx.why(&rules::OBJECTS, [], leader);
            return self.begin(ctx, s);
        }
        if s.part == Part::Leads {
            ctx.why(&rules::YIELDS, [], leader);
            stop(ctx, s, Part::Follows);
        } else if s.leader == Some(leader) {
            ctx.why(&rules::HEARS, [], leader);
        } else {
            ctx.why(&rules::FOLLOWS, [], leader);
        }
        (s.part, s.leader) = (Part::Follows, Some(leader));
        if self.algorithm == Algorithm::Bully {
            ctx.cancel_timer(Timer::Patience);
        }
        self.expect_leader(ctx);
    }
}
