//! A corrupted state breaks a property, with the exact witness.

use playground_engine::mutation::Mutant;
use playground_replication::partition::writes::Writes;
use playground_replication::partition::{Part, Partition};

#[test]
fn a_server_that_clears_its_copy_breaks_nothing_vanishes_under_every_policy() {
    for policy in ["every-side", "majority", "witness", "fencing"] {
        let run = format!("with policy {policy}\nrun 200 ms\nc1 puts pizza\nrun 250 ms");
        let mutant = Mutant::<Partition>::after(&run).mutate("n2", |part| {
            let Part::Server(server) = part else { panic!("not a server") };
            server.disk.writes = Writes::default();
        });
        let witness = "nothing-vanishes: n2 no longer has any record of the accepted write 1 of n1";
        assert_eq!(mutant.broken(), [witness], "{policy}");
    }
}
