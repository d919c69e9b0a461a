//! The answers about typed logs agree with what the simulated Raft does, also with delayed votes.

use crate::support::storm::Storm;
use crate::support::{Chance, open_text, seeds};
use expect_test::expect;
use playground_consensus::raft::Raft;
use playground_consensus::raft::message::Msg;
use playground_consensus::raft::state::{Node, Role, Server, Timer};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::world::World;
use playground_exercise::given::raft::{Fate, Logs, read};
use std::collections::{BTreeMap, BTreeSet};

/// Returns the first `count` servers if all are up, have their whole logs, and know only the first members.
fn servers(world: &World<Raft>, count: u16) -> Option<Vec<&Server>> {
    let server = |index| match world.nodes().state(NodeId(index))? {
        Node::Server(server) if server.config_index == 0 && server.disk.log.base() == 0 => Some(server),
        _ => None,
    };
    (0..count).map(server).collect()
}

fn terms(server: &Server) -> Vec<u64> {
    server.disk.log.iter_from(1).map(|(_, entry)| entry.term.0).collect()
}

/// Builds the exercise's `Logs` from `servers`. Writing and parsing a text at each step would be slow.
fn logs_of(servers: &[&Server], template: &Logs) -> Logs {
    let mut logs = template.clone();
    logs.terms = servers.iter().map(|server| terms(server)).collect();
    logs
}

fn template(count: u16) -> Logs {
    read(&String::from_iter((0..count).map(|index| format!("S{index}: 1\n")))).unwrap()
}

/// Returns the term of each entry that is said to be safe, by its position.
fn safe_entries(logs: &Logs) -> BTreeMap<usize, u64> {
    let of_server = |(server, log): (usize, &Vec<u64>)| {
        let entries = log.iter().copied().enumerate();
        Vec::from_iter(entries.filter(|(position, _)| logs.fate(server, *position) == Fate::Survives))
    };
    logs.terms.iter().enumerate().flat_map(of_server).collect()
}

/// Checks the claims that have no premise: real logs have no flaw, and no committed entry is said to be in danger.
fn check_without_premise(servers: &[&Server], logs: &Logs) {
    assert_eq!(logs.flaw(), None, "{logs:?}");
    for (index, server) in servers.iter().enumerate() {
        for position in 0..server.commit_index as usize {
            assert_eq!(logs.fate(index, position), Fate::Survives, "{logs:?}");
        }
    }
}

#[test]
fn logs_under_random_faults_are_possible_and_their_committed_entries_are_safe() {
    for seed in seeds(20) {
        let mut run =
            Storm::<Raft>::new(&[("n", 3 + seed % 2 * 2), ("clients", 2), ("entries-max", 1)], seed);
        let template = template(run.servers);
        for _ in 0..200 {
            run.advance(1 + seed % 12);
            run.fault();
            if let Some(servers) = servers(&run.world, run.servers) {
                check_without_premise(&servers, &logs_of(&servers, &template));
            }
        }
    }
}

/// Figure 8 of the paper, but n5 counts its votes of term 3 only after n1 has led term 4.
const DELAYED_VOTES: &str = "
    protocol raft
    with clients 0, election-timeout-min-ms 20000, election-timeout-max-ms 40000, heartbeat-ms 400, entries-max 1
    seed 8
    fire n2 election timeout
    until entry 1 committed everywhere
    fire n1 election timeout
    until n1 is leader
    cut n1 | n3, n4, n5
    until entry 2 at n1, n2
    crash n1
    fire n5 election timeout
    pause n5
    run at most 60 ms
    heal n1 | n3, n4
    restart n1
    fire n1 election timeout
    run at most 60 ms
    fire n1 election timeout
    until n1 is leader
    cut n1 | n4
    until matchIndex of n2 at n1 is 2
    cut n1 | n2
    until entry 2 at n3
    open here
    isolate n1
    resume n5
    until n5 is leader
    until n5 is follower
    fire n5 election timeout
    until entry 3 committed at n5";

#[test]
fn a_pending_election_can_remove_an_entry_that_is_otherwise_safe() {
    let mut session = open_text(DELAYED_VOTES);
    let logs = |world: Option<&World<Raft>>| logs_of(&servers(world.unwrap(), 5).unwrap(), &template(5));
    let before = logs(session.world());
    assert_eq!(before.terms, [vec![1, 2, 4], vec![1, 2], vec![1, 2], vec![1], vec![1]]);
    assert_eq!((before.fate(0, 1), before.can_win(4)), (Fate::Survives, false));
    session.seek(session.length());
    assert_eq!(logs(session.world()).terms[4], [1, 3, 5]);

    let state = before.state();
    assert_eq!(state.rows[0].title, "Safe if no election or message is pending");
    assert!(state.notes.concat().contains("No election has already begun, and no message is in flight."));
}

/// What the exercise has claimed in one run, and what has become of the claims.
#[derive(Default)]
struct Claims {
    /// The entries that were called safe while no message was in flight, and so no election was under way.
    safe: BTreeMap<usize, u64>,
    /// The same, at any time.
    safe_without_premise: BTreeSet<(usize, u64)>,
    /// Whether no message was in flight at some time since the logs last changed.
    has_premise: bool,
    led_terms: BTreeSet<u64>,
    /// How many leaders were checked against a safe entry, had been said unable to win, and lacked an entry that was safe without the premise.
    counts: [usize; 3],
}

impl Claims {
    /// Checks a step that has led from the logs `before` to `world`, and returns the new logs.
    fn check(&mut self, before: Logs, world: &World<Raft>) -> Logs {
        let servers = servers(world, before.terms.len() as u16).unwrap();
        let logs = logs_of(&servers, &before);
        for (index, server) in servers.iter().enumerate() {
            if matches!(server.role, Role::Leader(_)) && self.led_terms.insert(server.disk.current_term.0) {
                let has = |position: usize, term: u64| logs.terms[index].get(position) == Some(&term);
                assert!(self.safe.iter().all(|(position, term)| has(*position, *term)), "{logs:?}");
                assert!(before.can_win(index) || !self.has_premise, "{before:?}");
                let lacks_entry =
                    !self.safe_without_premise.iter().all(|(position, term)| has(*position, *term));
                let facts = [!self.safe.is_empty(), !before.can_win(index), lacks_entry];
                self.counts.iter_mut().zip(facts).for_each(|(count, fact)| *count += usize::from(fact));
            }
        }
        if logs != before {
            check_without_premise(&servers, &logs);
            self.safe_without_premise.extend(safe_entries(&logs));
            self.has_premise = false;
        }
        if world.in_flight().is_empty() {
            self.safe.extend(safe_entries(&logs));
            self.has_premise = true;
        }
        logs
    }
}

/// Lets a random server talk to a majority for a few messages, again and again. All other messages wait, often for several terms.
/// A candidate may fall asleep just before it gets a vote, and wakes up some rounds later.
fn run_with_delays(count: u16, seed: u64, template: &Logs) -> [usize; 3] {
    let mut run = Storm::<Raft>::new(&[("n", count.into()), ("clients", 0), ("entries-max", 1)], seed);
    run.command(Command::Manual(true));
    let (mut chance, mut claims) = (Chance::new(seed), Claims::default());
    let mut logs = logs_of(&servers(&run.world, count).unwrap(), template);
    let mut sleeper = None;
    for _ in 0..30 {
        if let Some((_, vote)) = sleeper.take_if(|_| chance.below(4) == 0) {
            run.command(Command::Deliver(vote));
            logs = claims.check(logs, &run.world);
        }
        let mut awake =
            Vec::from_iter((0..count).map(NodeId).filter(|id| sleeper.is_none_or(|(own, _)| own != *id)));
        let mut draw = || awake.remove(chance.below(awake.len() as u64) as usize);
        let (node, peers) = (draw(), Vec::from_iter((0..count / 2).map(|_| draw())));
        let is_leader = matches!(servers(&run.world, count).unwrap()[node.index()].role, Role::Leader(_));
        let timer = if is_leader { Timer::Heartbeat } else { Timer::Election };
        run.command(Command::Fire { node, timer: timer as u8 });
        for _ in 0..(1 + chance.below(8)) * u64::from(count / 2) {
            let is_heard =
                |from, to| from == node && peers.contains(&to) || to == node && peers.contains(&from);
            let heard =
                Vec::from_iter(run.world.in_flight().into_iter().filter(|own| is_heard(own.from, own.to)));
            let age = if chance.below(6) == 0 { chance.below(heard.len() as u64) } else { 0 };
            let Some(message) = heard.iter().rev().nth(age as usize) else { break };
            let is_vote = matches!(&message.msg, Msg::RequestVoteReply(reply) if reply.granted);
            if is_vote && sleeper.is_none() && chance.below(3) == 0 {
                sleeper = Some((message.to, message.id));
                break;
            }
            run.command(Command::Deliver(message.id));
            logs = claims.check(logs, &run.world);
        }
        if sleeper.is_none() && chance.below(6) == 0 {
            run.world.in_flight().iter().for_each(|message| run.command(Command::Drop(message.id)));
            logs = claims.check(logs, &run.world);
        }
    }
    assert!(run.broken.is_empty(), "{}", run.said);
    claims.counts
}

#[test]
fn under_its_premise_no_claim_is_contradicted_by_the_rest_of_a_run_with_delayed_votes() {
    let mut counts = [0; 3];
    for (count, runs) in [(3, 250), (5, 50)] {
        let template = template(count);
        for seed in 0..runs {
            counts.iter_mut().zip(run_with_delays(count, seed, &template)).for_each(|(sum, own)| *sum += own);
        }
    }
    // The last two numbers show that these runs do contradict the claims if the premise is left out.
    expect!["[1242, 123, 127]"].assert_eq(&format!("{counts:?}"));
}
