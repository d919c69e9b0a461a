//! Each property can fail: a corrupted state breaks it, with the exact witness.

use playground_engine::mutation::Mutant;
use playground_replication::quorum::state::Held;
use playground_replication::quorum::{Part, Quorum};

fn erase(part: &mut Part) {
    let Part::Replica(replica) = part else { panic!("not a replica") };
    replica.held = Held::default();
}

#[test]
fn replicas_that_drop_a_write_break_all_three_properties() {
    let mutant = Mutant::<Quorum>::after("with load-ms 0, versions abd\nc1 puts x 20\nrun 200 ms");
    let mutant = ["n1", "n2", "n3"].into_iter().fold(mutant, |mutant, name| mutant.mutate(name, erase));
    assert_eq!(
        mutant.then("c2 gets x\nuntil c2 is answered").broken(),
        [
            "fresh-read: c2 reads 0, although 20 had 2 of 3 acknowledgements before the read began",
            "never-older: n1 went back from 20 to 0, which is older",
            "linearizable: c2 gets “0” for “read x”, but a single server would have answered 20",
        ]
    );
}

#[test]
fn a_replica_that_drops_a_tombstone_without_a_grace_period_breaks_never_older() {
    let mutant = Mutant::<Quorum>::after("with load-ms 0\nc1 deletes x\nrun 200 ms").mutate("n2", erase);
    assert_eq!(mutant.broken(), ["never-older: n2 went back from a tombstone to 0, which is older"]);
}
