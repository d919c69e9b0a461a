//! Takeovers: rounds in which a leader is cut off from some servers, and each node that believes it leads gets a request.
//!
//! Many mistakes need a request in the few steps after an election, or at a leader that has been replaced. A dense run rarely has
//! both the partition and the request at that moment. Here, each election begins a round.

use super::swarm::allowed_draws;
use super::{RandomRun, WAIT_STEPS_MAX};
use crate::faults::{Draw, Generator, is_leading, nodes_where};
use crate::search::FaultKind;
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::NodeId;
use playground_engine::time::{MS, S};
use playground_engine::view::{MarkKind, MemberKind};

/// Maximum number of rounds in a takeover run. A round is a partition, some requests, and a wait for an election.
const ROUNDS_MAX: u64 = 5;
/// How long a run waits after a request before its next action.
const REQUEST_US: u64 = 60 * MS;
/// The time that a round waits for an election.
const ELECTION_US: u64 = S;

impl RandomRun<'_> {
    pub(super) fn takeover(&mut self, operation: Option<u8>) -> bool {
        if self.leaders().is_empty() && self.await_election() {
            return true;
        }
        if self.leaders().is_empty() {
            return self.dense();
        }
        if let Some(operation) = operation {
            self.swarm.operations = vec![operation];
        }
        let mut leader = self.leaders()[0];
        for _ in 0..self.random.between(2, ROUNDS_MAX) {
            let leaders = self.leaders();
            leader = self.session.actor().filter(|actor| leaders.contains(actor)).unwrap_or(leader);
            let is_reached = self.random.below(3) == 0 && self.pass(REQUEST_US, WAIT_STEPS_MAX, |_| false)
                || self.random.below(8) > 0 && self.cut_off(leader)
                || self.ask_leaders(leader)
                || self.await_election();
            if is_reached {
                return true;
            }
        }
        false
    }

    fn leaders(&self) -> Vec<NodeId> {
        nodes_where(&self.session.search_frame(), &is_leading)
    }

    fn await_election(&mut self) -> bool {
        self.pass(ELECTION_US, WAIT_STEPS_MAX, |run| run.session.is_marked(MarkKind::Elected))
    }

    /// Repairs up to two faults, and cuts off `leader`, alone or with some servers that do not lead. Sometimes also disturbs the
    /// leader's clock. Clients reach both sides.
    fn cut_off(&mut self, leader: NodeId) -> bool {
        let frame = self.session.search_frame();
        let mut generator = Generator::new(self.session, &frame, &mut self.random);
        let is_alone = generator.one_in(2);
        let servers = nodes_where(&frame, &|node| node.kind == MemberKind::Server).into_iter();
        let (from, to) = servers.partition(|id| {
            *id == leader || !is_alone && !is_leading(&frame.nodes[id.index()]) && generator.one_in(2)
        });
        let mut commands = Vec::from_iter(std::iter::repeat_with(|| generator.repair()).take(2).flatten());
        commands.push(Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose });
        if self.plan.kinds.contains(&FaultKind::Clock) && generator.one_in(3) {
            let draws = allowed_draws(&[FaultKind::Clock], self.plan.mix);
            commands
                .extend(generator.draw(Draw::AtNode(&[leader], &Draw::OneOf(&draws))).into_iter().flatten());
        }
        commands.into_iter().any(|command| self.apply(command))
    }

    /// Sends a request to most nodes that believe they lead, first to the `latest`.
    fn ask_leaders(&mut self, latest: NodeId) -> bool {
        let mut leaders = self.leaders();
        leaders.sort_by_key(|leader| *leader != latest);
        leaders.into_iter().any(|leader| {
            self.random.below(8) > 0
                && (self.operate(&self.session.search_frame(), Some(leader))
                    || self.pass(REQUEST_US, WAIT_STEPS_MAX, |_| false))
        })
    }
}
