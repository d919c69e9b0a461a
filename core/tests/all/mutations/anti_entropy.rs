//! Each property of anti-entropy can fail.

use playground_core::id::NodeId;
use playground_engine::mutation::Mutant;
use playground_replication::anti_entropy::AntiEntropy;
use playground_replication::anti_entropy::state::{Entry, Key, Replica, Version, Word};

const QUIET: &str = "with compare-ms 0, write-ms 0";

fn store_first_version(replica: &mut Replica) {
    let version = Version { count: 1, by: NodeId(0) };
    replica.store.entries[Key::Ada as usize] = Some(Entry { version, value: Some(Word::Tea) });
}

#[test]
fn a_lower_version_in_place_of_a_value_breaks_never_older() {
    let mutant = Mutant::<AntiEntropy>::after(&format!("{QUIET}\nr1 puts ada tea\nr1 puts ada milk"));
    assert_eq!(
        mutant.mutate("r1", store_first_version).broken(),
        ["never-older: r1 has a lower version of ada than before"]
    );
}

#[test]
fn a_lower_version_in_place_of_a_tombstone_breaks_stays_deleted() {
    let mutant = Mutant::<AntiEntropy>::after(&format!("{QUIET}\nr1 puts ada tea\nr1 deletes ada"));
    assert_eq!(
        mutant.mutate("r1", store_first_version).broken(),
        ["stays-deleted: the deleted key ada is back on r1"]
    );
}

#[test]
fn a_comparison_that_ends_early_breaks_equal_after_for_either_side() {
    for (writer, other) in [("r1", "r2"), ("r2", "r1")] {
        let run = format!("{QUIET}\ncut r1 | r2\n{writer} puts ada tea\nr1 compares to r2");
        let mutant = Mutant::<AntiEntropy>::after(&run)
            .mutate("r1", |replica| replica.walk.as_mut().unwrap().open.clear());
        assert_eq!(mutant.broken(), [format!("equal-after: {other} still lacks a version of ada")]);
    }
}
