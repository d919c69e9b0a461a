//! Compares the checker with the oracle on small random histories.

use super::oracle::{Case, KEYS, Step, Transaction, state, writes};
use crate::{Checker, Kind, Model, Options, Order, Report};
use expect_test::expect;
use playground_engine::history::{History, Value};
use playground_engine::internal::Stream;
use std::collections::{BTreeMap, BTreeSet};

/// Returns the seeds of the cases. The variable `CASES` sets their number.
fn seeds() -> std::ops::Range<u64> {
    0..std::env::var("CASES").map_or(1_500, |text| text.parse().expect("CASES is a number"))
}

#[test]
fn no_model_is_ruled_out_that_could_hold() {
    for seed in seeds() {
        for is_list in [true, false] {
            let (case, _) = generate(seed, is_list, true);
            for model in report(&case).ruled_out {
                assert!(!case.satisfies(model.name()), "{model:?}, seed {seed}: {case:?}");
            }
        }
    }
}

#[test]
fn single_reads_and_writes_of_a_register_are_decided_exactly() {
    for seed in seeds() {
        let random = &mut Stream::new(seed, 0);
        let mut transactions = plan(random, 3, true);
        for (index, own) in (0..).zip(&mut transactions) {
            let read = Step::Read(vec![1 + i64::from(random.below(2))]);
            own.steps = vec![(0, if index < 2 { Step::Write(index + 1) } else { read })];
        }
        let case = Case { is_list: false, writes_follow_reads: false, transactions };
        assert_eq!(
            report(&case).anomalies.is_empty(),
            case.satisfies("strict-serializable"),
            "seed {seed}: {case:?}"
        );
    }
}

#[test]
fn registers_are_decided_exactly_under_every_model() {
    // The number of wrong verdicts of each kind, and the first seed.
    let (mut wrong, mut violations) = (BTreeMap::new(), 0);
    for seed in seeds() {
        for case in [generate(seed, false, true).0, contended(seed, true), contended(seed, false)] {
            let ruled_out = report(&case).ruled_out;
            for model in Model::ALL {
                let holds = case.satisfies(model.name());
                violations += usize::from(!holds);
                if holds == ruled_out.contains(&model) {
                    let kind = if holds { "false alarm" } else { "miss" };
                    wrong.entry((kind, model.name())).or_insert((0, seed)).0 += 1;
                }
            }
        }
    }
    assert!(violations > 0 && wrong.is_empty(), "of {violations} violations: {wrong:?}");
}

#[test]
fn long_histories_of_a_store_with_snapshots_satisfy_its_model() {
    for seed in seeds().step_by(50) {
        let mut transactions = plan(&mut Stream::new(seed, 0), 200, false);
        let mut order: Vec<&mut Transaction> = transactions.iter_mut().collect();
        order.sort_by_key(|own| own.end);
        let mut committed: Vec<&Transaction> = vec![];
        for own in order {
            let (snapshot, since) =
                committed.split_at(committed.partition_point(|other| other.end < own.begin));
            for index in 0..own.steps.len() {
                match own.steps[index] {
                    (key, Step::Read(_)) => {
                        let seen = state(snapshot, key).into_iter().chain(writes(&own.steps[..index], key));
                        own.steps[index].1 = Step::Read(seen.collect());
                    }
                    (key, _) if !state(since, key).is_empty() => own.has_committed = Some(false),
                    _ => {}
                }
            }
            if own.has_committed == Some(true) {
                committed.push(own);
            }
        }
        let report = report(&Case { is_list: false, writes_follow_reads: true, transactions });
        assert!(!report.ruled_out.contains(&Model::StrongSnapshotIsolation), "seed {seed}");
    }
}

#[test]
fn lists_with_final_reads_are_decided_exactly() {
    let mut kinds = BTreeSet::new();
    for seed in seeds() {
        let (case, _) = with_final_reads(seed, true);
        let report = report(&case);
        kinds.extend(report.anomalies.iter().map(|anomaly| anomaly.kind.meaning()));
        // Like Elle, read uncommitted allows a list to fork. The oracle does not.
        let is_lenient =
            |model: &Model| has(&report, Kind::IncompatibleOrder) && model.name().ends_with("uncommitted");
        for model in Model::ALL.into_iter().filter(|model| !is_lenient(model)) {
            assert_ne!(
                report.ruled_out.contains(&model),
                case.satisfies(model.name()),
                "{model:?}, seed {seed}: {case:?}"
            );
        }
    }
    expect![[r#"
        a committed append on top of an aborted one
        a cycle in which adjacent reads miss writes
        a cycle in which nonadjacent reads miss writes
        a cycle in which one read misses a write
        a cycle of writes
        a read of an aborted write
        a read of an intermediate write
        a read of the transaction's own later write
        a read that contradicts its own transaction
        circular information flow
        conflicting orders of appends
        two updates of the same version
    "#]]
    .assert_eq(&kinds.iter().map(|kind| format!("{kind}\n")).collect::<String>());
}

#[test]
fn the_shortest_forbidden_cycle_is_reported() {
    let mut lengths = BTreeSet::new();
    for seed in seeds() {
        let (case, lists) = with_final_reads(seed, false);
        let report = report(&case);
        if has(&report, Kind::IncompatibleOrder) || has(&report, Kind::IntermediateRead) {
            continue;
        }
        for model in Model::ALL {
            let forbidden = report.anomalies.iter().filter(|anomaly| model.forbids(anomaly.kind));
            let length = forbidden.filter_map(|anomaly| Some(anomaly.cycle.as_ref()?.steps.len())).min();
            assert_eq!(length, case.shortest_cycle(model.name(), &lists), "{model:?}, seed {seed}: {case:?}");
            lengths.extend(length);
        }
    }
    expect!["{2, 3, 4}"].assert_eq(&format!("{lengths:?}"));
}

#[test]
fn monotonic_atomic_view_is_decided_exactly_where_read_committed_holds() {
    let mut outcomes = BTreeSet::new();
    for seed in seeds() {
        for is_list in [true, false] {
            let case = committed_reads(seed, is_list);
            let holds = case.satisfies("monotonic-atomic-view");
            assert_ne!(report(&case).ruled_out.contains(&Model::MonotonicAtomicView), holds, "{case:?}");
            outcomes.insert((is_list, holds));
        }
    }
    assert_eq!(outcomes.len(), 4);
}

#[test]
fn initial_values_and_missing_invocations_change_no_verdict_that_needs_no_real_time() {
    for seed in seeds() {
        for (mut case, initial) in [(with_final_reads(seed, true).0, "[-1]"), (contended(seed, false), "-1")]
        {
            let mut expected = report(&case).ruled_out;
            // The clients now seem to run one after another, and every key begins at -1.
            case.transactions.sort_by_key(|own| own.process);
            for (index, own) in case.transactions.iter_mut().enumerate() {
                (own.begin, own.end) = (2 * index, 2 * index + 1);
                for (_, step) in &mut own.steps {
                    if let Step::Read(seen) = step {
                        seen.insert(0, -1);
                    }
                }
            }
            let options = Options {
                models: vec![Model::Serializable],
                writes_follow_reads: case.writes_follow_reads,
                initial: Some(initial.into()),
            };
            let mut found =
                finish(Checker::with_known_order(&history(&case), options, Order::Process).unwrap())
                    .ruled_out;
            assert!(found.iter().all(|model| expected.contains(model)), "seed {seed}");
            expected.retain(|model| model.order() < Order::RealTime);
            found.retain(|model| model.order() < Order::RealTime);
            assert_eq!(found, expected, "seed {seed}");
        }
    }
}

/// Generates a read-heavy history in which each read sees a committed state that is up to two transactions out of date.
fn committed_reads(seed: u64, is_list: bool) -> Case {
    let random = &mut Stream::new(seed, 2);
    let planned = plan(random, 4, false);
    let order: Vec<&Transaction> = planned.iter().collect();
    let mut transactions = planned.clone();
    for (position, own) in transactions.iter_mut().enumerate() {
        own.steps.extend((0..below(random, 4)).map(|_| (below(random, KEYS / 2), Step::Read(vec![]))));
        for index in 0..own.steps.len() {
            let (key, Step::Read(_)) = own.steps[index] else { continue };
            let lag = below(random, 3);
            let mut seen = state(&order[..position.saturating_sub(lag)], key);
            seen.extend(writes(&own.steps[..index], key).filter(|_| lag == 0));
            own.steps[index].1 = Step::Read(seen);
        }
    }
    Case { is_list, writes_follow_reads: false, transactions }
}

fn has(report: &Report, kind: Kind) -> bool {
    report.anomalies.iter().any(|anomaly| anomaly.kind == kind)
}

fn below(random: &mut Stream, count: usize) -> usize {
    random.below(count as u32) as usize
}

/// Returns transactions of three clients, whose reads have no results yet.
fn plan(random: &mut Stream, count_min: usize, has_failures: bool) -> Vec<Transaction> {
    let (mut transactions, mut open, mut value) = (Vec::<Transaction>::new(), [None::<usize>; 3], 0);
    let (count, steps_max) = (count_min + below(random, 2), 2 + below(random, 3));
    let mut time = 0;
    while transactions.len() < count || open != [None; 3] {
        let process = below(random, 3);
        time += 1;
        if let Some(index) = open[process].take() {
            transactions[index].end = time;
        } else if transactions.len() < count {
            let has_committed = match random.below(10) {
                0 if has_failures => Some(false),
                1 | 2 if has_failures => None,
                _ => Some(true),
            };
            let steps = (0..=below(random, steps_max)).map(|_| {
                value += 1;
                (
                    below(random, KEYS / 2),
                    if random.permille(500) { Step::Write(value) } else { Step::Read(vec![]) },
                )
            });
            open[process] = Some(transactions.len());
            transactions.push(Transaction {
                process: process as i64,
                begin: time,
                end: 0,
                has_committed,
                steps: steps.collect(),
            });
        }
    }
    transactions
}

/// Returns a history, and each key's writes in their final order.
fn generate(seed: u64, is_list: bool, has_failures: bool) -> (Case, Vec<Vec<i64>>) {
    let random = &mut Stream::new(seed, 0);
    let planned = plan(random, 3, has_failures);
    let (transactions, lists) =
        if random.permille(400) { ring(random, planned) } else { nearly_serial(random, &planned) };
    (Case { is_list, writes_follow_reads: false, transactions }, lists)
}

/// Replaces the steps by a ring of random dependencies and a few chords, each on its own key. Long cycles are rare otherwise.
fn ring(random: &mut Stream, mut transactions: Vec<Transaction>) -> (Vec<Transaction>, Vec<Vec<i64>>) {
    transactions.iter_mut().for_each(|own| own.steps.clear());
    let (count, mut lists) = (transactions.len(), vec![vec![]; KEYS]);
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by_cached_key(|_| random.below(100));
    for (key, list) in lists.iter_mut().enumerate().take(count - 1 + below(random, 4)) {
        let distance = if key < count { 1 } else { 1 + below(random, count - 1) };
        let (first, second, written) = match random.below(4) {
            0 => (Step::Write(1), Step::Write(2), vec![1, 2]),
            1 => (Step::Write(1), Step::Read(vec![1]), vec![1]),
            _ => (Step::Read(vec![]), Step::Write(1), vec![1]),
        };
        transactions[order[key % count]].steps.push((key, first));
        transactions[order[(key + distance) % count]].steps.push((key, second));
        *list = written;
    }
    (transactions, lists)
}

/// Runs the transactions in some order, with old snapshots, a few arbitrary reads and a few swapped writes.
fn nearly_serial(random: &mut Stream, planned: &[Transaction]) -> (Vec<Transaction>, Vec<Vec<i64>>) {
    let takes_effect = |own: &&Transaction| own.has_committed == Some(true) || random.permille(600);
    let mut order: Vec<&Transaction> = planned.iter().filter(takes_effect).collect();
    order.sort_by_cached_key(|own| own.end + below(random, 10));
    let mut lists: Vec<Vec<i64>> = (0..KEYS).map(|key| state(&order, key)).collect();
    for list in &mut lists {
        if list.len() > 1 && random.permille(150) {
            let index = below(random, list.len() - 1);
            list.swap(index, index + 1);
        }
    }
    let mut transactions = planned.to_vec();
    for own in &mut transactions {
        let position = order.iter().position(|other| other.begin == own.begin).unwrap_or(0);
        let snapshot = &order[..position.saturating_sub(below(random, 3))];
        for index in 0..own.steps.len() {
            let (key, Step::Read(_)) = own.steps[index] else { continue };
            own.steps[index].1 = Step::Read(if random.permille(250) {
                lists[key][..below(random, lists[key].len() + 1)].to_vec()
            } else {
                state(snapshot, key).into_iter().chain(writes(&own.steps[..index], key)).collect()
            });
        }
    }
    (transactions, lists)
}

/// Generates a random history on one or two registers. If `is_dirty` is set, a read may return any write.
/// Otherwise it returns the initial value, an earlier transaction's final write, or what its own transaction last read or wrote,
/// so that only the order of versions can be wrong.
fn contended(seed: u64, is_dirty: bool) -> Case {
    let random = &mut Stream::new(seed, 1);
    let (mut transactions, keys) = (plan(random, 4, true), 1 + below(random, 2));
    transactions.iter_mut().flat_map(|own| &mut own.steps).for_each(|(key, _)| *key %= keys);
    let planned = transactions.clone();
    for own in &mut transactions {
        let mut known = [None; 2];
        for (key, step) in &mut own.steps {
            let values: Vec<i64> = if is_dirty {
                planned.iter().flat_map(|other| writes(&other.steps, *key)).collect()
            } else {
                let earlier =
                    planned.iter().filter(|other| other.end < own.end && other.has_committed != Some(false));
                earlier.filter_map(|other| writes(&other.steps, *key).last()).collect()
            };
            let drawn = values.get(below(random, values.len() + 1)).copied();
            match step {
                Step::Write(value) => known[*key] = Some(Some(*value)),
                Step::Read(seen) if is_dirty => seen.extend(drawn),
                Step::Read(seen) => seen.extend(*known[*key].get_or_insert(drawn)),
            }
        }
    }
    Case { is_list: false, writes_follow_reads: random.permille(700), transactions }
}

fn with_final_reads(seed: u64, has_failures: bool) -> (Case, Vec<Vec<i64>>) {
    let (mut case, lists) = generate(seed, true, has_failures);
    let steps = lists.iter().cloned().map(Step::Read).enumerate().collect();
    case.transactions.push(Transaction {
        process: 3,
        begin: 1_000,
        end: 1_001,
        has_committed: Some(true),
        steps,
    });
    (case, lists)
}

fn report(case: &Case) -> Report {
    let options = Options { writes_follow_reads: case.writes_follow_reads, ..Options::default() };
    finish(Checker::new(&history(case), options).unwrap())
}

fn history(case: &Case) -> History {
    let step = |(key, step): &(usize, Step)| {
        let (name, value) = match step {
            Step::Write(value) => (if case.is_list { "append" } else { "w" }, Value::Int(*value)),
            Step::Read(seen) if case.is_list => ("r", Value::list(seen.iter().copied().map(Value::Int))),
            Step::Read(seen) => ("r", seen.last().copied().map_or(Value::Nil, Value::Int)),
        };
        Value::list([Value::text(name), Value::Int(*key as i64), value])
    };
    let events =
        case.transactions.iter().enumerate().flat_map(|(index, own)| [(own.begin, index), (own.end, index)]);
    let mut history = History::default();
    for (time, index) in events.collect::<BTreeSet<_>>() {
        let own = &case.transactions[index];
        let value = Value::list(own.steps.iter().map(step));
        match own.has_committed {
            _ if time == own.begin => _ = history.invoke(Value::Int(own.process), "txn", value, 0),
            Some(true) => history.ok(index, value),
            Some(false) => history.fail(index, Value::Nil),
            None => history.info(index, Value::Nil),
        }
    }
    history
}

fn finish(mut checker: Checker) -> Report {
    while !checker.advance() {}
    checker.report()
}
