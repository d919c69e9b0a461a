//! Benchmarks of the linearizability checker: `cargo bench -p playground-core --bench judge`.
//!
//! The histories are those of `playground_core::workload::histories`.

use divan::Bencher;
use playground_core::history::History;
use playground_core::linearizability::{Checker, Live, ModelKind, Spec, Verdict};
use playground_core::workload::histories::{Timeouts, collection, register, store, timed_out_writes};

fn main() {
    divan::main();
}

fn check(history: &History, spec: &Spec) -> Verdict {
    Checker::check(history, spec, u64::MAX).expect("a history of the model")
}

/// Asserts that `history` is linearizable, and measures the check.
fn bench_linearizable(bencher: Bencher, history: &History, spec: &Spec) {
    assert!(matches!(check(history, spec), Verdict::Explained(_)));
    bencher.bench_local(|| check(history, spec));
}

/// A hundred register histories of 73 to 90 operations. The time is their total.
#[divan::bench(args = [false, true])]
fn a_hundred_registers(bencher: Bencher, stale: bool) {
    let histories: Vec<History> =
        (0..100).map(|seed| register(73 + seed as usize % 18, 5, 12, stale, seed)).collect();
    let spec = Spec::new(ModelKind::CasRegister);
    let is_explained = |history: &History| matches!(check(history, &spec), Verdict::Explained(_));
    let explained = histories.iter().filter(|history| is_explained(history)).count();
    eprintln!("stale {stale}: {explained} of 100 are linearizable");
    bencher.bench_local(|| histories.iter().filter(|history| is_explained(history)).count());
}

/// A key-value history of 1,712 operations by fifty clients, with its ten keys checked separately.
#[divan::bench]
fn store_of_1712(bencher: Bencher) {
    bench_linearizable(bencher, &store(1_712, 50, 10, 1), &Spec::new(ModelKind::Kv));
}

/// A key-value history of 337 operations by ten clients, all keys at once.
#[divan::bench]
fn store_of_337_unpartitioned(bencher: Bencher) {
    bench_linearizable(bencher, &store(337, 10, 10, 1), &Spec { by_key: false, ..Spec::new(ModelKind::Kv) });
}

/// Twenty thousand operations on ten keys.
#[divan::bench(sample_count = 10)]
fn store_of_20000(bencher: Bencher) {
    bench_linearizable(bencher, &store(20_000, 10, 10, 1), &Spec::new(ModelKind::Kv));
}

/// Five thousand operations on a queue, by `processes` clients.
#[divan::bench(args = [5, 15], sample_count = 10)]
fn queue_of_5000(bencher: Bencher, processes: usize) {
    let history = collection(ModelKind::Queue, 5_000, processes, 1);
    bench_linearizable(bencher, &history, &Spec::new(ModelKind::Queue));
}

/// Five thousand operations on a set, by `processes` clients.
#[divan::bench(args = [5, 15], sample_count = 10)]
fn set_of_5000(bencher: Bencher, processes: usize) {
    let history = collection(ModelKind::Set, 5_000, processes, 1);
    bench_linearizable(bencher, &history, &Spec::new(ModelKind::Set));
}

/// Two hundred timed-out writes and a read of a value that nobody wrote.
#[divan::bench]
fn timed_out_writes_200(bencher: Bencher) {
    let (history, spec) = (timed_out_writes(200), Spec::new(ModelKind::Register));
    assert!(matches!(check(&history, &spec), Verdict::Unexplained(_)));
    bencher.bench_local(|| check(&history, &spec));
}

/// Ten thousand operations by ten clients with 5 % timeouts. The argument is an index in [`Timeouts::variants`]: add 1 for a
/// stale last read, 2 for five values instead of unique ones, 4 for compare-and-swap.
#[divan::bench(args = 0..8, sample_count = 5)]
fn timeouts_in_10000(bencher: Bencher, variant: usize) {
    let test = Timeouts::default().variants().nth(variant).expect("a variant");
    let (history, spec) = (test.history(), Spec::new(ModelKind::CasRegister));
    match check(&history, &spec) {
        Verdict::Explained(_) => assert!(!test.ends_stale),
        Verdict::Unexplained(_) => assert!(test.ends_stale),
        Verdict::CutShort => panic!("no verdict for {test:?}"),
    }
    bencher.bench_local(|| check(&history, &spec));
}

/// Incremental checks of a register history as it grows to 300 operations. The time is the total of all 300 checks.
#[divan::bench]
fn live_300(bencher: Bencher) {
    let whole = register(300, 5, 1_000, false, 1);
    let growing: Vec<History> = (1..=300).map(|len| register(len, 5, 1_000, false, 1)).collect();
    assert_eq!(growing.last(), Some(&whole));
    bencher.bench_local(|| {
        let mut live = Live::new(Spec::new(ModelKind::CasRegister));
        growing.iter().filter(|history| live.follow(history).is_ok()).count()
    });
}
