//! Outages: the time from a leader's failure to the next election of a leader.
//!
//! User commands determine which node fails. Marks give the time, the new leader, and whether the failure was detected.
//!
//! A node fails when it is crashed, paused or made Byzantine. It also fails when it is partitioned, in either direction, from a
//! majority of the servers or from the arbiter: a single separate server that appoints the leader, such as a store or a monitor.
//! Lossy links, slow links and clock faults do not count as failures.

use super::Evidence;
use crate::base::action::{Command, Ways};
use crate::base::id::NodeId;
use crate::base::member::{Member, MemberKind};
use crate::base::time::Time;
use crate::view::MarkKind;

/// A failure of the leader.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Outage {
    /// The time of the failure. Of several consecutive faults, the first counts.
    pub at: Time,
    /// The leader that failed.
    pub leader: NodeId,
    /// The time and winner of the election that ended the outage; `None` while it lasts.
    pub elected: Option<(Time, NodeId)>,
}

/// Returns the outages of a run, in chronological order. A failure that ends undetected (no term, view or ballot began) is not an
/// outage, unless it was a crash: a crashed node forgets that it was the leader.
pub(super) fn outages(run: &Evidence<'_>) -> Vec<Outage> {
    let mut health = Health::new(run.roster);
    let mut found: Vec<Outage> = vec![];
    // The leader, the ongoing outage if any, and whether only an election can end that outage.
    let (mut leader, mut open, mut is_noticed) = (run.leads_first, None, false);
    for mark in run.marks {
        match (mark.kind, leader) {
            (MarkKind::Elected, _) => {
                if let (Some((at, leader)), Some(node)) = (open.take(), mark.node) {
                    found.push(Outage { at, leader, elected: Some((mark.at, node)) });
                }
                leader = mark.node;
            }
            (MarkKind::NewTerm, _) => is_noticed = true,
            (MarkKind::Fault, _) => {
                let Some(command) = run.command_of(mark.step) else { continue };
                let had_failed = leader.is_some_and(|node| health.fails(node));
                health.note(command);
                let Some(node) = leader else { continue };
                match (had_failed, health.fails(node)) {
                    (false, true) if open.is_none() => {
                        open = Some((mark.at, node));
                        is_noticed = false;
                    }
                    (true, false) if !is_noticed => open = None,
                    _ => {}
                }
                is_noticed |= *command == Command::Crash(node);
            }
            _ => {}
        }
    }
    found.extend(open.map(|(at, leader)| Outage { at, leader, elected: None }));
    found
}

/// Tracks which nodes have failed, according to the user commands so far.
struct Health {
    is_server: Vec<bool>,
    /// The index of the member outside band 0, if there is exactly one.
    arbiter: Option<usize>,
    halted: Vec<bool>,
    byzantine: Vec<bool>,
    /// Whether each link is cut, indexed by `sender * nodes + receiver`.
    cut: Vec<bool>,
}

impl Health {
    fn new(roster: &[Member]) -> Self {
        let nodes = roster.len();
        let mut apart = (0..nodes).filter(|at| roster[*at].band > 0);
        Self {
            arbiter: apart.next().filter(|_| apart.next().is_none()),
            is_server: roster.iter().map(|member| member.kind == MemberKind::Server).collect(),
            halted: vec![false; nodes],
            byzantine: vec![false; nodes],
            cut: vec![false; nodes * nodes],
        }
    }

    fn note(&mut self, command: &Command) {
        match command {
            Command::Crash(node) | Command::Pause(node) => self.halted[node.index()] = true,
            Command::Restart(node) | Command::Resume(node) => self.halted[node.index()] = false,
            Command::Byzantine { node, behaviour } => self.byzantine[node.index()] = *behaviour > 0,
            Command::Cut { from, to, ways, .. } => self.set_cuts(from, to, *ways, true),
            Command::Heal { from, to, ways } => self.set_cuts(from, to, *ways, false),
            Command::HealAll => self.cut.fill(false),
            _ => {}
        }
    }

    fn set_cuts(&mut self, from: &[NodeId], to: &[NodeId], ways: Ways, is_cut: bool) {
        let nodes = self.halted.len();
        for (a, b) in from.iter().flat_map(|a| to.iter().map(move |b| (a.index(), b.index()))) {
            if a != b {
                self.cut[a * nodes + b] = is_cut;
                self.cut[b * nodes + a] = if ways == Ways::Both { is_cut } else { self.cut[b * nodes + a] };
            }
        }
    }

    fn fails(&self, node: NodeId) -> bool {
        let (node, nodes) = (node.index(), self.halted.len());
        let is_connected = |other: &usize| !self.cut[node * nodes + other] && !self.cut[other * nodes + node];
        let servers = || (0..nodes).filter(|other| self.is_server[*other]);
        let is_cut_off = 2 * servers().filter(is_connected).count() <= servers().count();
        self.halted[node]
            || self.byzantine[node]
            || is_cut_off
            || self.arbiter.is_some_and(|arbiter| !is_connected(&arbiter))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::action::CutFate;
    use crate::base::id::MessageId;
    use crate::spec::param::Params;
    use crate::view::Mark;
    use MarkKind::{Elected, Fault, NewTerm};

    /// A mark or a user command. In these tests its step equals its time in microseconds.
    enum Event {
        Mark(MarkKind, u16),
        User(Command),
    }

    use Event::{Mark as Seen, User};

    fn mark(step: u64, kind: MarkKind, node: Option<NodeId>) -> Mark {
        Mark { step, at: Time(step), node, kind, number: 0, label: None }
    }

    /// Returns the takeover time and the recovery time of five servers, in microseconds.
    fn took(events: &[(u64, Event)]) -> [Option<u64>; 2] {
        let (mut marks, mut commands) = (vec![], vec![]);
        for (step, event) in events {
            let (node, kind) = match event {
                Seen(kind, node) => (Some(NodeId(*node)), *kind),
                User(_) => (None, Fault),
            };
            marks.push(mark(*step, kind, node));
            if let User(command) = event {
                commands.push((step - 1, command.clone()));
            }
        }
        let roster: Vec<Member> = (1..=5).map(|at| Member::server(format!("n{at}"))).collect();
        let params = Params::defaults(&[]);
        let run = Evidence { marks: &marks, commands: &commands, roster: &roster, ..Evidence::none(&params) };
        [run.takeover(), run.recovery()].map(|took| took.map(|us| us as u64))
    }

    fn crash(node: u16) -> Event {
        User(Command::Crash(NodeId(node)))
    }

    fn pause(node: u16) -> Event {
        User(Command::Pause(NodeId(node)))
    }

    fn resume(node: u16) -> Event {
        User(Command::Resume(NodeId(node)))
    }

    /// Partitions these nodes from all others.
    fn cut(from: &[u16], ways: Ways) -> Event {
        let nodes = |all: &[u16]| all.iter().copied().map(NodeId).collect();
        let others: Vec<u16> = (0..5).filter(|node| !from.contains(node)).collect();
        User(Command::Cut { from: nodes(from), to: nodes(&others), ways, fate: CutFate::Lose })
    }

    #[test]
    fn an_outage_lasts_from_the_leaders_fault_to_the_next_election() {
        let events = [
            (5, Seen(Elected, 1)),
            (6, crash(2)),
            (10, crash(1)),
            (20, Seen(NewTerm, 3)),
            (25, Seen(Elected, 3)),
        ];
        assert_eq!(took(&events), [Some(15); 2], "the fault of a follower does not count");
        assert_eq!(took(&events[..4]), [None; 2], "nobody has taken over yet");
        assert_eq!(took(&[(5, Seen(Elected, 1)), (9, Seen(Elected, 2))]), [None; 2], "nothing failed");
    }

    #[test]
    fn an_outage_that_lasts_is_not_hidden_behind_an_earlier_one() {
        let roster = [Member::server("n1"), Member::server("n2")];
        let marks = [mark(10, Fault, None), mark(25, Elected, Some(NodeId(1))), mark(30, Fault, None)];
        let commands = [(9, Command::Crash(NodeId(0))), (29, Command::Crash(NodeId(1)))];
        let (params, leads_first) = (Params::defaults(&[]), Some(NodeId(0)));
        let run = Evidence {
            marks: &marks,
            commands: &commands,
            roster: &roster,
            leads_first,
            ..Evidence::none(&params)
        };
        let recovery = |now| Evidence { now: Time(now), ..run }.recovery();
        assert_eq!([40, 2_000_030].map(recovery), [Some(15.0), Some(2_000_000.0)]);
    }

    /// For example, the primary of the first view is determined by its number.
    #[test]
    fn an_initial_leader_can_fail() {
        let roster = [Member::server("n1"), Member::server("n2")];
        let marks = [mark(10, Fault, None), mark(25, Elected, Some(NodeId(1)))];
        let (params, commands) = (Params::defaults(&[]), [(9, Command::Crash(NodeId(0)))]);
        let run = Evidence { marks: &marks, commands: &commands, roster: &roster, ..Evidence::none(&params) };
        assert_eq!(run.recovery(), None);
        let run = Evidence { leads_first: Some(NodeId(0)), ..run };
        assert_eq!(run.recovery(), Some(15.0));
    }

    #[test]
    fn a_restart_before_the_election_does_not_reset_the_outage() {
        let restart = || User(Command::Restart(NodeId(1)));
        let events =
            |last| [(5, Seen(Elected, 1)), (10, crash(1)), (18, restart()), (25, Seen(Elected, last))];
        assert_eq!(took(&events(2)), [Some(15); 2]);
        assert_eq!(took(&events(1)), [None, Some(15)], "nobody else took over, but all goes on");
        let again =
            [(5, Seen(Elected, 1)), (10, crash(1)), (12, restart()), (14, crash(1)), (25, Seen(Elected, 2))];
        assert_eq!(took(&again), [Some(15); 2], "of several faults the first counts");
    }

    #[test]
    fn an_election_of_the_same_node_ends_the_outage() {
        let restart = User(Command::Restart(NodeId(1)));
        let events = [
            (5, Seen(Elected, 1)),
            (10, crash(1)),
            (12, restart),
            (20, Seen(Elected, 1)),
            (90, Seen(Elected, 2)),
        ];
        assert_eq!(took(&events), [None, Some(10)], "the change at 90 has nothing to do with it");
    }

    #[test]
    fn a_pause_that_nobody_noticed_is_no_outage() {
        let calm = [(5, Seen(Elected, 1)), (10, pause(1)), (12, resume(1)), (90, Seen(Elected, 2))];
        assert_eq!(took(&calm), [None; 2]);
        let noticed = [
            (5, Seen(Elected, 1)),
            (10, pause(1)),
            (40, Seen(NewTerm, 2)),
            (41, resume(1)),
            (90, Seen(Elected, 2)),
        ];
        assert_eq!(took(&noticed), [Some(80); 2]);
    }

    #[test]
    fn clock_jumps_and_delays_are_not_failures() {
        let jump = Command::ClockJump { node: NodeId(1), by_us: 9 };
        let delay = Command::Delay { message: MessageId(1), by_us: 9 };
        for command in [jump, delay] {
            let events = [(5, Seen(Elected, 1)), (10, User(command)), (25, Seen(Elected, 2))];
            assert_eq!(took(&events), [None; 2]);
        }
    }

    #[test]
    fn a_byzantine_leader_counts_as_failed() {
        let lie = User(Command::Byzantine { node: NodeId(1), behaviour: 1 });
        assert_eq!(took(&[(5, Seen(Elected, 1)), (10, lie), (25, Seen(Elected, 2))]), [Some(15); 2]);
    }

    #[test]
    fn a_leader_cut_off_from_a_majority_fails_and_one_with_a_majority_does_not() {
        let of = |cut| took(&[(5, Seen(Elected, 1)), (10, cut), (25, Seen(Elected, 4))]);
        assert_eq!(of(cut(&[1], Ways::Both)), [Some(15); 2]);
        assert_eq!(of(cut(&[0, 1], Ways::Forth)), [Some(15); 2], "it hears three, but nobody hears it");
        assert_eq!(of(cut(&[0, 1, 2], Ways::Both)), [None; 2]);
        assert_eq!(of(cut(&[0, 2], Ways::Both)), [None; 2]);
        let healed = [
            (5, Seen(Elected, 1)),
            (10, cut(&[1], Ways::Both)),
            (12, User(Command::HealAll)),
            (25, Seen(Elected, 4)),
        ];
        assert_eq!(took(&healed), [None; 2], "it was healed before anybody noticed");
    }
}
