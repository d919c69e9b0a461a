//! Each clause of the properties of replicated data types can fail.

use crate::support::world_with;
use playground_core::action::{Action, Command};
use playground_core::id::NodeId;
use playground_core::protocol::Verdict;
use playground_core::toolkit::crdt::Join;
use playground_engine::mutation::Mutant;
use playground_replication::crdt::data::{Data, Kind, Word};
use playground_replication::crdt::{Crdt, Replica, check_laws};

fn empty_the_copy(replica: &mut Replica) {
    replica.data = Some(Data::of(Kind::GSet));
}

#[test]
fn a_copy_that_drops_an_update_breaks_equal_updates() {
    let mutant = Mutant::<Crdt>::after("with type G-set, change-ms 0\nr1 adds milk\nrun 1 s");
    assert_eq!(
        mutant.mutate("r2", empty_the_copy).broken(),
        ["equal-updates: r2 and r1 count the same updates as received, but their states differ"]
    );
}

#[test]
fn a_newer_copy_that_lacks_an_old_update_breaks_nothing_old_returns() {
    let mutant = Mutant::<Crdt>::after("with type G-set, change-ms 0\nr1 adds milk\nrun 1 s\nr2 adds tea");
    assert_eq!(
        mutant.mutate("r2", empty_the_copy).broken(),
        ["nothing-old-returns: merging the older state of r1 would change the state of r2"]
    );
}

/// Checks a join function at the default parameters, after r1 has added milk and r2 bread.
fn laws_of(join: impl Fn(&Data, &Data) -> Data) -> Verdict {
    let mut world = world_with::<Crdt>(&[]);
    for (node, word) in [(0, Word::Milk), (1, Word::Bread)] {
        let add = Command::Operate { node: NodeId(node), operation: 0, args: vec![word as u64] };
        world.apply(&Action::Command(add), 0).unwrap();
    }
    check_laws(world.protocol(), world.nodes(), NodeId(0), join)
}

#[test]
fn each_law_of_joining_is_checked_with_two_replicas() {
    let union = |a: &Data, b: &Data| {
        let mut both = a.clone();
        both.join(b);
        both
    };
    assert_eq!(laws_of(union), Ok(()));
    assert_eq!(
        laws_of(|_, _| Data::of(Kind::OrSet)).unwrap_err(),
        "not idempotent: merging the state of r1 with itself changes it"
    );
    assert_eq!(
        laws_of(|own, _| own.clone()).unwrap_err(),
        "not commutative: merging the states of r1 and r2 depends on their order"
    );
    let larger_or_union = |a: &Data, b: &Data| match a.parts().cmp(&b.parts()) {
        std::cmp::Ordering::Less => b.clone(),
        std::cmp::Ordering::Equal => union(a, b),
        std::cmp::Ordering::Greater => a.clone(),
    };
    assert_eq!(
        laws_of(larger_or_union).unwrap_err(),
        "not associative: merging the states of r1, r2 and a new replica depends on which two are merged first"
    );
}
