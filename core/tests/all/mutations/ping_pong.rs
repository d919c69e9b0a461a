//! A corrupted state breaks a property, with the exact witness.

use playground_coordination::ping_pong::PingPong;
use playground_engine::mutation::Mutant;

#[test]
fn a_corrupted_count_breaks_the_property_of_ping_pong() {
    let mutant = Mutant::<PingPong>::after("run 3 steps").mutate("n1", |state| state.completed += 5);
    assert_eq!(mutant.then("step").broken(), ["counted-once: n1 counts 6 completed, but is only in rally 2"]);
}
