//! A stress run for quorums: two updates compete, and one of them reaches only a minority from some phase on. Then a third node asks
//! a majority with that minority, and a majority without it.
//!
//! A dense run can do the same, but seldom does all of these things in one run.

use super::{OPERATION_DRAWS, RandomRun};
use crate::search::FaultKind;
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::{MessageId, NodeId};
use playground_engine::protocol::OperationKind;
use playground_engine::time::MS;
use playground_engine::view::Frame;

/// Time allowed for all phases of one request, in microseconds.
const REQUEST_US: u64 = 140 * MS;
/// Maximum number of steps for one request.
const STEPS_MAX: u64 = 200;
/// Maximum number of duplicates per request. More would flood the network if each message causes another message.
const COPIES_MAX: usize = 12;

impl RandomRun<'_> {
    /// Submits competing updates to the first and the last of `servers`, and confines the first server's messages to a minority:
    /// from the second protocol phase if `is_late`, otherwise from the start. Then queries two different majorities.
    pub(super) fn interruption(&mut self, frame: &Frame, servers: &[NodeId], is_late: bool) -> bool {
        let [node, _, .., rival] = *servers else { return false };
        let size = (servers.len() - 1) / 2;
        let cut = |(from, to): (&[NodeId], &[NodeId]), ways| Command::Cut {
            from: from.into(),
            to: to.into(),
            ways,
            fate: CutFate::Lose,
        };
        let (own_side, rivals_side) = (servers.split_at(size), servers.split_at(servers.len() - size));
        let has_reads = !self.operations_of(OperationKind::Read).is_empty();
        let last_kind = if has_reads { OperationKind::Read } else { OperationKind::Write };
        !is_late && self.apply(cut(own_side, Ways::Forth))
            || self
                .competing_updates(frame, [node, rival])
                .into_iter()
                .flatten()
                .any(|update| self.apply(update))
            || is_late && (self.run_until_before_broadcast(node) || self.apply(cut(own_side, Ways::Forth)))
            || self.run_with_copies_to(node)
            || [rivals_side, own_side].into_iter().any(|sides| {
                self.apply(Command::HealAll)
                    || self.apply(cut(sides, Ways::Both))
                    || self.ask(frame, last_kind, Some(servers[size]))
                    || self.pass(REQUEST_US, STEPS_MAX, |_| false)
            })
    }

    /// Generates a random write request for each of `nodes`, retrying a few times to make their arguments differ.
    pub(super) fn competing_updates(&mut self, frame: &Frame, nodes: [NodeId; 2]) -> [Option<Command>; 2] {
        let mut draw = || nodes.map(|node| self.draw_request(frame, OperationKind::Write, Some(node)));
        let differ = |updates: &[_; 2]| matches!(updates, [Some(Command::Operate { args, .. }), Some(Command::Operate { args: others, .. })] if args != others);
        std::iter::repeat_with(&mut draw).take(OPERATION_DRAWS).find(differ).unwrap_or_else(draw)
    }

    pub(super) fn run_until_before_broadcast(&mut self, node: NodeId) -> bool {
        for _ in 0..STEPS_MAX {
            let (step, sent) = (self.session.present(), self.session.messages_sent());
            if self.run_on(1, |_| false) {
                return true;
            }
            if self.session.actor() == Some(node) && self.session.messages_sent() > sent + 1 {
                self.session.rewind(step);
                break;
            }
        }
        false
    }

    /// Runs for up to [`REQUEST_US`]. If duplication faults are allowed, duplicates up to `COPIES_MAX` of the messages sent to `node`.
    fn run_with_copies_to(&mut self, node: NodeId) -> bool {
        let mut copies_left = if self.plan.kinds.contains(&FaultKind::Copy) { COPIES_MAX } else { 0 };
        let end = self.session.now().after(REQUEST_US);
        for _ in 0..STEPS_MAX {
            let newest = self.newest_message().unwrap_or(MessageId(0));
            if self.session.next_at().is_none_or(|next| next > end) {
                break;
            }
            if self.run_on(1, |_| false) {
                return true;
            }
            let sent = self
                .session
                .messages_in_flight()
                .into_iter()
                .filter(|(id, (_, to, _))| id.0 > newest.0 && *to == node);
            for (id, _) in sent.take(copies_left) {
                copies_left -= 1;
                if self.apply(Command::Duplicate(id)) {
                    return true;
                }
            }
        }
        false
    }
}
