//! Anti-entropy: what a comparison costs, as more and more differs.

use crate::support::{measure_of, open_with, thousandths};
use playground_core::scenario::Director;

/// One key of each range, by range.
const KEYS: [&str; 8] = ["ada", "barbara", "donald", "frances", "ivan", "john", "nancy", "radia"];
const OTHERS: [&str; 8] = ["alan", "butler", "edsger", "grace", "jim", "leslie", "niklaus", "tony"];

/// Returns the numbers of hashes and of keys, each times 1,000, sent to compare two replicas that differ in `differ` of eight key ranges.
fn cost(differ: usize) -> [u64; 2] {
    let mut session = open_with("anti-entropy", &[("compare-ms", 0), ("write-ms", 0)]);
    let put =
        |keys: &[&str], word| keys.iter().map(|key| format!("r1 puts {key} {word}\n")).collect::<String>();
    let (all, new) = (put(&[KEYS, OTHERS].concat(), "tea"), put(&KEYS[..differ], "milk"));
    let text = format!(
        "{all}run at most 100 ms\ncut r1 | r2\n{new}run at most 100 ms\nheal\nr1 compares to r2\nrun at most 500 ms"
    );
    Director::new(&mut session).play(&text).unwrap();
    ["hashes-per-comparison", "keys-per-comparison"]
        .map(|id| measure_of(&session, id).value.map(thousandths).expect("one comparison has ended"))
}

/// Each place asked for costs one hash, and two more if it differs. Of each range that differs both keys are sent.
#[test]
fn a_comparison_costs_as_much_as_differs() {
    let costs: Vec<_> = (0..=8).map(cost).collect();
    let wanted = [(1, 0), (9, 2), (9, 4), (12, 6), (12, 8), (18, 10), (18, 12), (21, 14), (21, 16)];
    assert_eq!(costs, wanted.map(|(hashes, keys)| [hashes * 1_000, keys * 1_000]));
}
