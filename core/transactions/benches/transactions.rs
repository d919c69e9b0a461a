//! The time to check 100,000 transactions, and to read them from a file.

use divan::Bencher;
use playground_engine::history::{self, EventOrder, Format, History, Value};
use playground_engine::internal::{ImportLimits, Stream, import_within};
use playground_transactions::{Verdict, Workload, check};
use std::collections::HashMap;

const TRANSACTIONS: usize = 100_000;
const CLIENTS: usize = 10;
/// The keys in use at any time.
const KEYS: u32 = 10;
/// After this many transactions, a new key replaces the oldest.
const KEY_INTERVAL: usize = 16;
const WORKLOADS: [Workload; 2] = [Workload::ListAppend, Workload::RwRegister];

fn main() {
    divan::main();
}

#[divan::bench(args = WORKLOADS, sample_count = 3, sample_size = 1)]
fn valid(bencher: Bencher, workload: Workload) {
    bench_check(bencher, &generate(workload, 0), Verdict::Valid);
}

/// Stale reads join nearly all transactions into one strongly connected component.
#[divan::bench(args = WORKLOADS, sample_count = 3, sample_size = 1)]
fn stale_reads(bencher: Bencher, workload: Workload) {
    bench_check(bencher, &generate(workload, 8), Verdict::Invalid);
}

#[divan::bench(args = WORKLOADS, sample_count = 3, sample_size = 1)]
fn read_edn(bencher: Bencher, workload: Workload) {
    let text = history::write(&generate(workload, 0), Format::Edn);
    let limits = ImportLimits { bytes_max: text.len(), operations_max: TRANSACTIONS };
    bencher
        .counter(TRANSACTIONS)
        .bench(|| import_within(text.as_bytes(), None, EventOrder::Time, limits).unwrap());
}

fn bench_check(bencher: Bencher, history: &History, verdict: Verdict) {
    bencher.counter(TRANSACTIONS).bench(|| assert_eq!(check(history, &[]).unwrap().verdict, verdict));
}

/// Runs transactions of one to four steps in order. Each read misses up to `missed_max` of its key's last writes.
fn generate(workload: Workload, missed_max: u32) -> History {
    let (mut history, mut random) = (History::default(), Stream::new(1, 0));
    let mut store: HashMap<i64, Vec<Value>> = HashMap::new();
    let is_list = workload == Workload::ListAppend;
    for index in 0..TRANSACTIONS {
        let steps = (0..=random.below(4)).map(|_| {
            let key = (index / KEY_INTERVAL) as i64 + i64::from(random.below(KEYS));
            let writes = store.entry(key).or_default();
            let (name, value) = if random.permille(500) {
                let value = Value::Int(writes.len() as i64 + 1);
                writes.push(value.clone());
                (if is_list { "append" } else { "w" }, value)
            } else {
                let seen = &writes[..writes.len().saturating_sub(random.below(missed_max + 1) as usize)];
                (
                    "r",
                    if is_list { Value::List(seen.into()) } else { seen.last().cloned().unwrap_or_default() },
                )
            };
            Value::list([Value::Keyword(name.into()), Value::Int(key), value])
        });
        history.invoke(Value::Int((index % CLIENTS) as i64), "txn", Value::list(steps), 0);
        if let Some(oldest) = index.checked_sub(CLIENTS - 1) {
            history.ok(oldest, history.operations()[oldest].input.clone());
        }
    }
    history
}
