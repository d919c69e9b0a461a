//! No false proof: what a run within the bounds can reach is never called impossible.

use crate::support::{Chance, entries, is_small, recipe_of};
use all_systems::find;
use playground_core::action::{Command, CutFate, Ways};
use playground_core::explore::{Bounds, Ending, Omissions};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::script::Aliases;
use playground_core::search::{FaultKind, FindOptions, FindQuery, FindVerdict, Finder, NoProof, Outcome};
use playground_core::session::Session;
use playground_core::view::{Lens, StepKind};
use playground_engine::internal::{ExtraOperations, Question, Wanted};
use std::collections::BTreeSet;

/// The budgets of a path.
#[derive(Debug, Clone, Copy)]
struct Budget {
    timers: u8,
    crashes: u8,
    duplicates: u8,
    operations: u8,
}

fn node_states(session: &Session) -> Vec<u64> {
    (0..session.members().len()).map(|at| session.node_fingerprint(NodeId::at(at))).collect()
}

/// Returns the states of the nodes that the model checker reaches, if it claims that they are all, and whether that claim holds
/// only while clocks stand still.
fn checked_states(entry: &Entry, start: &Recipe, budget: Budget) -> Option<(BTreeSet<Vec<u64>>, bool)> {
    let Budget { timers, crashes, duplicates, operations } = budget;
    let bounds = Bounds {
        states_max: 1_200,
        timers: Some(timers),
        crashes,
        duplicates,
        commands: operations,
        ..Bounds::default()
    };
    let enumerate = |wanted| {
        let question = Question {
            wanted,
            faults: u8::MAX,
            operations: ExtraOperations { is_thorough: true, settings: true, values: vec![] },
        };
        entry.enumerate(start, bounds.clone(), question).unwrap()
    };
    // A first pass without replays finds out whether there is a claim.
    let mut enumeration = enumerate(Wanted::All);
    while enumeration.progress().ended.is_none() {
        enumeration.expand_next();
    }
    let mut omissions = enumeration.omissions();
    let reads_clocks = std::mem::take(&mut omissions.clocks);
    if enumeration.progress().ended != Some(Ending::Complete) || omissions != Omissions::default() {
        return None;
    }
    let (mut enumeration, mut session) = (enumerate(Wanted::All), entry.open(start).unwrap());
    let mut states = BTreeSet::from([node_states(&session)]);
    while enumeration.progress().ended.is_none() {
        let Some(transitions) = enumeration.expand_next() else { continue };
        session.rewind(start.length);
        session.follow_without_time(&transitions.path).ok()?;
        let parent = session.present();
        for last in transitions.moves {
            session.rewind(parent);
            session.follow_without_time(&[last]).ok()?;
            states.insert(node_states(&session));
        }
    }
    Some((states, reads_clocks))
}

/// Takes a random step that a user could take within what is left of a budget. Links may be faulty, and with `has_time` clocks too.
fn random_step(session: &mut Session, chance: &mut Chance, left: &mut Budget, has_time: bool) {
    let frame = session.frame(&Lens::BARE);
    let node = &frame.nodes[chance.below(frame.nodes.len() as u64) as usize];
    let flight =
        frame.flights.get(chance.below(frame.flights.len().max(1) as u64) as usize).map(|own| own.id);
    let specs = session.meta().operations;
    let (budget, command) = match (chance.below(16), flight) {
        (0, _) => (Some(&mut left.crashes), Command::Crash(node.id)),
        (1, _) => (None, Command::Restart(node.id)),
        (2, Some(id)) => (Some(&mut left.duplicates), Command::Duplicate(id)),
        (3, Some(id)) => (None, Command::Drop(id)),
        (4, _) if has_time => (None, Command::Wait { by_us: chance.below(3_000_000) }),
        (5, _) if has_time => {
            (None, Command::ClockJump { node: node.id, by_us: chance.below(9_000_000) as i64 - 4_000_000 })
        }
        (6, _) => (
            None,
            Command::Cut { from: vec![node.id], to: vec![NodeId(0)], ways: Ways::Both, fate: CutFate::Hold },
        ),
        (7, _) => (None, Command::HealAll),
        (8 | 9, _) if !specs.is_empty() => {
            let operation = chance.below(specs.len() as u64) as u8;
            let args =
                specs[usize::from(operation)].args.iter().map(|arg| chance.below(arg.max + 1)).collect();
            (Some(&mut left.operations), Command::Operate { node: node.id, operation, args })
        }
        (10.., Some(id)) => (None, Command::Deliver(id)),
        _ => (Some(&mut left.timers), Command::Fire { node: node.id, timer: chance.below(3) as u8 }),
    };
    if budget.as_deref() != Some(&0) && session.command(command).is_ok() {
        budget.into_iter().for_each(|left| *left -= 1);
    }
}

#[test]
fn the_model_checker_has_seen_every_state_of_a_random_run_within_its_bounds() {
    let (mut claims, mut misses) = (String::new(), BTreeSet::new());
    for entry in entries() {
        let mut claimed = 0;
        // Scenarios vary the parameters, and their steps the start.
        for (seed, scenario) in (0..).zip(entry.scenarios.iter().filter(|own| is_small(own))) {
            let (mut session, mut chance) = (entry.scenario(scenario.id).unwrap().session, Chance::new(seed));
            for step in
                [0, 0, chance.below(session.length().min(60) + 1), chance.below(session.length().min(9) + 1)]
            {
                session.seek(step);
                let start = session.recipe_here();
                let mut one_in = |count| u8::from(chance.below(count) == 0);
                let budget = Budget {
                    timers: one_in(2),
                    crashes: one_in(3),
                    duplicates: one_in(4),
                    operations: one_in(2),
                };
                let Some((states, reads_clocks)) = checked_states(entry, &start, budget) else { continue };
                claimed += usize::from(states.len() > 1);
                let mut run = entry.open(&start).unwrap();
                for _ in 0..6 {
                    run.rewind(step);
                    let mut left = budget;
                    for _ in 0..40 {
                        random_step(&mut run, &mut chance, &mut left, !reads_clocks);
                        if !states.contains(&node_states(&run)) {
                            misses.insert(format!(
                                "{}/{}@{step} {budget:?}: {}",
                                entry.meta.slug,
                                scenario.id,
                                run.recipe_here().to_link()
                            ));
                            break;
                        }
                    }
                }
            }
        }
        // The ball of ping-pong never stops.
        assert!(
            claimed > 0 || entry.meta.slug == "ping-pong",
            "no search of {} was complete",
            entry.meta.slug
        );
        claims += &format!("{}: {claimed}\n", entry.meta.slug);
    }
    assert!(misses.is_empty(), "{misses:#?}");
    // The number of complete searches that were compared.
    expect_test::expect_file!["proofs.txt"].assert_eq(&claims);
}

#[test]
fn the_outcome_of_a_scenario_is_never_impossible_within_bounds_that_admit_it() {
    let mut asked = 0;
    for (entry, scenario) in entries().flat_map(|entry| entry.scenarios.iter().map(move |own| (entry, own))) {
        let mut session = entry.scenario(scenario.id).unwrap().session;
        let run = session.recipe();
        session.seek(run.length);
        let Some(outcome) = Outcome::worst_of(&session.findings()) else { continue };
        let count = |counts: fn(&Command) -> bool| {
            run.commands.iter().filter(|(_, own)| counts(own)).count().min(255) as u8
        };
        let has_disk = count(|own| matches!(own, Command::Disk { .. })) > 0;
        let timers = session.steps(1..run.length + 1).into_iter().filter(|step| step.kind == StepKind::Fired);
        let query = FindQuery {
            faults: count(Command::injects_fault),
            kinds: FaultKind::every().filter(|kind| has_disk || *kind != FaultKind::Disk).collect(),
            operations: count(|own| matches!(own, Command::Operate { .. })),
            timers: timers.take(255).count() as u8,
            runs: 0,
            states: 1_000,
            ..FindQuery::new(&outcome.condition)
        };
        let mut options = FindOptions::default();
        options.settings = true;
        let start = Recipe { commands: vec![], length: 0, ..run };
        let Ok(mut finder) = Finder::with_options(entry, &start, query, &Aliases::default(), options) else {
            continue;
        };
        assert_ne!(finder.finish(), FindVerdict::Impossible, "{}/{}", entry.meta.slug, scenario.id);
        asked += 1;
    }
    assert!(asked >= 113, "only {asked} scenarios have an outcome");
}

/// Returns the verdict of the model checker alone, with one fault of the default kinds unless `faults` is 0.
fn checked(text: &str, condition: &str, (faults, operations, timers): (u8, u8, u8)) -> FindVerdict {
    let start = recipe_of(&text.replace(" ; ", "\n"));
    let query = FindQuery { faults, operations, timers, runs: 0, ..FindQuery::new(condition) };
    Finder::new(find(&start.protocol).unwrap(), &start, query).unwrap().finish()
}

#[test]
fn the_model_checker_tries_every_operation_with_the_values_of_the_condition() {
    for (text, condition, bounds) in [
        (
            "protocol crdt ; with type LWW-register, change-ms 0, twin-no-tie-break on",
            "joining-laws is broken",
            (0, 2, 3),
        ),
        ("protocol raft ; with n 1", "value of x at n1 is 42", (0, 1, 1)),
        ("protocol raft ; with n 1", "value of z at n1 is owl", (0, 1, 1)),
        ("protocol quorum ; with load-ms 0, versions abd, clients 1", "wrote of c1 is 777", (0, 1, 0)),
        ("protocol paxos ; with n 1, proposers 1, propose-within-ms 0", "learned of l1 is cherry", (0, 1, 0)),
        ("protocol paxos", "promised of a1 is 1", (0, 0, 1)),
        // Healing is free.
        ("protocol raft ; with n 2, clients 0 ; cut n1 | n2", "there is a leader", (0, 0, 1)),
    ] {
        assert!(matches!(checked(text, condition, bounds), FindVerdict::Found(_)), "{text}: {condition}");
    }
}

#[test]
fn what_the_model_checker_leaves_out_is_the_reason_for_no_proof() {
    let commit = "protocol two-phase-commit ; with n 2, begin-ms 0";
    for (text, condition, bounds, why) in [
        ("protocol raft ; with n 1", "term of n1 is 9", (0, 1, 1), NoProof::Arguments),
        (
            &format!("{commit} ; disk of t1 forgets in a crash ; t1 begins"),
            "all-or-none has failed",
            (0, 0, 0),
            NoProof::Disks,
        ),
        (
            &format!("{commit} ; links double 50 % ; t1 begins"),
            "all-or-none has failed",
            (0, 0, 0),
            NoProof::Duplicates,
        ),
        (&format!("{commit} ; t1 begins"), "a participant is blocked", (0, 0, 0), NoProof::History),
        // A handler that reads its clock may act differently at any one time, however far away.
        (
            "protocol lock ; with job-ms 0 ; c1 locks x ; step ; clock of c1 jumps back 60 min",
            "requests so far of c1 is 2",
            (0, 0, 0),
            NoProof::Clocks,
        ),
        (
            "protocol raft ; with n 1, clients 0",
            "n1 becomes leader and n1 crashes",
            (1, 0, 1),
            NoProof::History,
        ),
        (
            "protocol raft ; with n 1, clients 0",
            "n1 has crashed and n1 is leader",
            (1, 0, 1),
            NoProof::History,
        ),
        ("protocol raft ; with n 2, clients 0", "two servers become leader", (0, 0, 1), NoProof::History),
        ("protocol raft ; with n 1", "outstanding of c1 is tpyo", (0, 0, 1), NoProof::UnknownLabel),
    ] {
        assert_eq!(checked(text, condition, bounds), FindVerdict::NotFound(why), "{text}: {condition}");
    }
    assert_eq!(
        checked(&format!("{commit} ; t1 begins"), "all-or-none has failed", (1, 0, 1)),
        FindVerdict::Impossible
    );
}
