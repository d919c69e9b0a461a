//! Exploring by symmetry, held against a count of orbits made without the explorer, and against the searches without it.

use crate::paxos::explore::{bounds, paxos, second_life};
use crate::support::two_phase::TwoPhase;
use crate::support::{backwards, search, world_with};
use all_systems::{explore, find};
use playground_core::action::{Command, CutFate, Ways};
use playground_core::explore::{Bounds, Ending, Explorer, NetworkKind, NoSymmetry, Order};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::OpenError;
use std::collections::{BTreeSet, VecDeque};

fn plainly(network: NetworkKind) -> Bounds {
    Bounds { network, ..Bounds::default() }
}

fn symmetric(bounds: Bounds) -> Bounds {
    Bounds { symmetry: true, ..bounds }
}

/// A state in a minimal reference model of two-phase commit, which shares no code with the model checker.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Plain {
    decision: Option<Decision>,
    managers: Vec<Manager>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Decision {
    Commit,
    Abort,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Working,
    Prepared,
    Decided(Decision),
}

/// Everything that carries a resource manager's name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Manager {
    stage: Stage,
    /// The transaction manager knows that this resource manager has prepared.
    is_known: bool,
    /// This resource manager's vote is in the network.
    has_sent: bool,
    /// The decision is in the network.
    told: Option<Decision>,
}

impl Plain {
    fn new(managers: usize) -> Self {
        let manager = Manager { stage: Stage::Working, is_known: false, has_sent: false, told: None };
        Self { decision: None, managers: vec![manager; managers] }
    }

    fn with(&self, at: usize, change: impl FnOnce(&mut Manager)) -> Self {
        let mut next = self.clone();
        change(&mut next.managers[at]);
        next
    }

    fn decided(&self, decision: Decision) -> Self {
        let told = self.managers.iter().map(|manager| Manager { told: Some(decision), ..*manager });
        Self { decision: Some(decision), managers: told.collect() }
    }

    /// The next states. A message to which nobody reacts stays in the network, unless others may wait behind it.
    fn next(&self, network: NetworkKind) -> Vec<Self> {
        let (stays, blocks) = (network == NetworkKind::Set, network == NetworkKind::Fifo);
        let mut next = vec![];
        if self.decision.is_none() {
            next.push(self.decided(Decision::Abort));
            if self.managers.iter().all(|manager| manager.is_known) {
                next.push(self.decided(Decision::Commit));
            }
        }
        for (at, manager) in self.managers.iter().enumerate() {
            if manager.stage == Stage::Working {
                next.push(self.with(at, |m| (m.stage, m.has_sent) = (Stage::Prepared, true)));
                next.push(self.with(at, |m| m.stage = Stage::Decided(Decision::Abort)));
            }
            if manager.has_sent {
                let is_heard = self.decision.is_none() && !manager.is_known;
                if is_heard || blocks {
                    next.push(self.with(at, |m| {
                        m.is_known |= is_heard;
                        m.has_sent = stays;
                    }));
                }
            }
            if let Some(decision) = manager.told {
                let is_news = manager.stage != Stage::Decided(decision);
                if is_news || blocks {
                    next.push(self.with(at, |m| {
                        m.stage = Stage::Decided(decision);
                        m.told = manager.told.filter(|_| stays);
                    }));
                }
            }
        }
        next
    }

    fn reachable(managers: usize, network: NetworkKind) -> BTreeSet<Self> {
        let mut seen = BTreeSet::from([Self::new(managers)]);
        let mut frontier: VecDeque<Self> = seen.iter().cloned().collect();
        while let Some(state) = frontier.pop_front() {
            for next in state.next(network) {
                if seen.insert(next.clone()) {
                    frontier.push_back(next);
                }
            }
        }
        seen
    }
}

/// Returns every permutation of `0..count`.
fn orders(count: usize) -> Vec<Vec<usize>> {
    let Some(last) = count.checked_sub(1) else { return vec![vec![]] };
    let insert = |order: Vec<usize>| {
        (0..count).map(move |at| {
            let mut order = order.clone();
            order.insert(at, last);
            order
        })
    };
    orders(last).into_iter().flat_map(insert).collect()
}

/// Counts `states` up to symmetry: states that differ only by a permutation of the resource managers count once.
fn orbits(states: &BTreeSet<Plain>, managers: usize) -> u64 {
    let orders = orders(managers);
    let (mut left, mut count) = (states.clone(), 0);
    while let Some(state) = left.pop_first() {
        count += 1;
        for order in &orders {
            let renamed = order.iter().map(|at| state.managers[*at]).collect();
            left.remove(&Plain { decision: state.decision, managers: renamed });
        }
    }
    count
}

#[test]
fn as_many_states_are_left_of_two_phase_commit_as_it_has_orbits() {
    for (managers, network, counts) in [
        (3, NetworkKind::Set, (288, 80)),
        (5, NetworkKind::Set, (8_832, 314)),
        (3, NetworkKind::Multiset, (415, 108)),
        (4, NetworkKind::Multiset, (2_673, 250)),
        (3, NetworkKind::Fifo, (584, 144)),
        (4, NetworkKind::Fifo, (4_368, 370)),
    ] {
        let said = format!("{managers} managers, {network:?}");
        let states = Plain::reachable(managers, network);
        let orbits = orbits(&states, managers);
        assert_eq!((states.len() as u64, orbits), counts, "{said}");
        let world = world_with::<TwoPhase>(&[("managers", managers as u64)]);
        let mut all = Explorer::new(&world, plainly(network));
        assert_eq!(all.run(u64::MAX).distinct, states.len() as u64, "{said}");
        let mut fewer = Explorer::new(&world, symmetric(plainly(network)));
        let progress = fewer.run(u64::MAX);
        assert_eq!((progress.distinct, progress.ended), (orbits, Some(Ending::Complete)), "{said}");
    }
}

#[cfg(all(any(debug_assertions, feature = "self-checks"), not(target_family = "wasm")))]
#[test]
#[should_panic(expected = "has no symmetry as it claims")]
fn a_wrong_renaming_is_caught_by_the_debug_check() {
    let world = world_with::<TwoPhase>(&[("managers", 3), ("misname", 1)]);
    Explorer::new(&world, symmetric(plainly(NetworkKind::Set))).run(u64::MAX);
}

#[cfg(not(any(debug_assertions, feature = "self-checks")))]
#[test]
fn a_wrong_renaming_is_caught_by_the_count_of_orbits() {
    let world = world_with::<TwoPhase>(&[("managers", 3), ("misname", 1)]);
    let states = Plain::reachable(3, NetworkKind::Set);
    let progress = Explorer::new(&world, symmetric(plainly(NetworkKind::Set))).run(u64::MAX);
    assert_ne!(progress.distinct, orbits(&states, 3));
}

#[test]
fn a_hasty_commit_is_found_in_as_few_moves() {
    let world = world_with::<TwoPhase>(&[("managers", 3), ("hasty", 1)]);
    for network in [NetworkKind::Set, NetworkKind::Multiset, NetworkKind::Fifo] {
        let mut explorer = Explorer::new(&world, symmetric(plainly(network)));
        assert_eq!(explorer.run(u64::MAX).ended, Some(Ending::Violation));
        let found = explorer.counterexample().unwrap();
        assert_eq!((found.property, found.moves.len()), ("consistent", 5), "{network:?}");
    }
}

#[test]
fn any_number_of_workers_and_any_order_leave_the_same() {
    let world = world_with::<TwoPhase>(&[("managers", 5)]);
    let bounds = symmetric(plainly(NetworkKind::Set));
    let alone = Explorer::new(&world, bounds.clone()).run(u64::MAX);
    for workers in [2, 3, 7] {
        let together = Explorer::new(&world, bounds.clone()).run_on(u64::MAX, workers, &backwards);
        assert_eq!(together, alone, "{workers} workers");
    }
    let deep = Bounds { order: Order::DepthFirst, ..bounds };
    assert_eq!(Explorer::new(&world, deep).run(u64::MAX).distinct, alone.distinct);
}

#[test]
fn nodes_that_a_viewer_has_set_apart_are_not_interchangeable() {
    let renamings = |commands: &[Command]| {
        let numbered = (0..).zip(commands.iter().cloned()).collect();
        let length = commands.len() as u64;
        let recipe = Recipe { commands: numbered, length, ..paxos(3, 1, 2, None) };
        explore(&recipe, symmetric(Bounds::default())).unwrap().renamings()
    };
    let (p1, a1, a2) = (NodeId(0), NodeId(1), NodeId(2));
    assert_eq!(renamings(&[]), 12);
    assert_eq!(renamings(&[Command::Pause(a1)]), 4);
    assert_eq!(renamings(&[Command::Pause(a1), Command::Pause(a2)]), 4);
    let cut = |from, to| Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose };
    assert_eq!(renamings(&[cut(vec![p1], vec![a1])]), 4);
    // A crash is part of the state, so a crashed node stays interchangeable.
    assert_eq!(renamings(&[Command::Crash(a1)]), 12);
}

#[test]
fn what_can_not_be_explored_by_symmetry_is_refused_in_words() {
    let refusal = |recipe: Recipe| match explore(&recipe, symmetric(Bounds::default())) {
        Err(OpenError::Unexplorable { why }) => why,
        Err(other) => panic!("{other}"),
        Ok(_) => panic!("it is explored"),
    };
    let none = "names no interchangeable nodes under these parameters: it can't be explored by symmetry";
    assert_eq!(refusal(Recipe::new("raft")), format!("“raft” {none}"));
    assert_eq!(refusal(paxos(1, 2, 0, None)), format!("“paxos” {none}"));
    assert!(
        refusal(paxos(7, 2, 2, None))
            .contains("they can be named in 10080 ways, and at most 5040 are compared")
    );
    let error =
        Explorer::open(&world_with::<TwoPhase>(&[("managers", 8)]), symmetric(Bounds::default())).err();
    assert_eq!(error, Some(NoSymmetry::TooMany { renamings: 40_320 }));
}

#[test]
fn paxos_by_symmetry_is_complete_with_fewer_states() {
    let lossy = Bounds { drops: Some(1), duplicates: 1, ..bounds(2, 0) };
    let fifo = Bounds { network: NetworkKind::Fifo, ..bounds(2, 1) };
    for (recipe, bounds, renamings, pinned) in [
        (paxos(2, 2, 0, None), bounds(2, 1), 2, (6_042, 3_196)),
        (paxos(2, 2, 0, None), lossy, 2, (31_114, 15_618)),
        (paxos(3, 1, 0, None), bounds(2, 1), 6, (3_310, 710)),
        (paxos(2, 1, 1, None), bounds(2, 1), 2, (4_346, 2_298)),
        (paxos(2, 1, 2, None), bounds(1, 0), 4, (101, 44)),
        (paxos(3, 1, 0, None), fifo, 6, (1_812, 442)),
    ] {
        let (all, found_in_all) = search(&recipe, bounds.clone());
        let (fewer, found) = search(&recipe, symmetric(bounds.clone()));
        let said = format!("{recipe:?} {bounds:?}");
        assert_eq!((all.distinct, fewer.distinct), pinned, "{said}");
        assert_eq!((found_in_all, all.ended), (None, Some(Ending::Complete)), "{said}");
        assert_eq!((found, fewer.ended, fewer.depth), (None, Some(Ending::Complete), all.depth), "{said}");
        assert!(fewer.distinct * renamings >= all.distinct, "{said}");
    }
}

/// By Burnside's lemma, symmetry reduction leaves `(all + fixed) / 2` states, where `fixed` counts the states that are unchanged
/// by swapping the two acceptors. In those states both acceptors have acted alike, so `fixed` is the state count with one acceptor.
#[test]
fn two_acceptors_leave_as_many_states_as_burnside_says() {
    for timers in [1, 2, 3] {
        let (two, _) = search(&paxos(2, 2, 0, None), bounds(timers, 0));
        let (one, _) = search(&paxos(1, 2, 0, None), bounds(timers, 0));
        let (fewer, _) = search(&paxos(2, 2, 0, None), symmetric(bounds(timers, 0)));
        println!("{timers} timers: {} and {}, {}", two.distinct, one.distinct, fewer.distinct);
        assert_eq!(2 * fewer.distinct, two.distinct + one.distinct, "{timers} timers");
    }
}

#[test]
fn each_twin_of_paxos_is_caught_in_as_few_moves() {
    let mut caught = BTreeSet::new();
    for (twin, recipe, bounds) in [
        ("twin-ignore-accepted", paxos(2, 2, 0, Some("twin-ignore-accepted")), bounds(2, 0)),
        ("twin-ignore-accepted", paxos(3, 2, 0, Some("twin-ignore-accepted")), bounds(2, 0)),
        ("twin-forget-promise", paxos(2, 2, 0, Some("twin-forget-promise")), bounds(2, 2)),
        ("twin-shared-ballots", paxos(2, 2, 0, Some("twin-shared-ballots")), bounds(2, 0)),
        ("twin-shared-ballots", paxos(3, 2, 0, Some("twin-shared-ballots")), bounds(2, 0)),
        ("twin-forget-round", second_life(Some("twin-forget-round")), bounds(0, 0)),
        ("twin-learn-first", paxos(3, 1, 1, Some("twin-learn-first")), bounds(1, 0)),
    ] {
        let (all, found) = search(&recipe, bounds.clone());
        assert_eq!(all.ended, Some(Ending::Violation), "{twin}");
        let (fewer, same) = search(&recipe, symmetric(bounds));
        println!("{twin}: {} and {}, {found:?}", all.distinct, fewer.distinct);
        assert_eq!(same, found, "{twin}");
        assert!(fewer.distinct < all.distinct, "{twin}");
        caught.insert(twin);
    }
    let twins = find("paxos").unwrap().meta.twins.iter().map(|twin| twin.id).collect();
    assert_eq!(caught, twins);
    let (progress, found) = search(&second_life(None), symmetric(bounds(0, 0)));
    assert_eq!((progress.ended, found), (Some(Ending::Complete), None));
}
