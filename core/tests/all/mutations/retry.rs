//! A corrupted state breaks the clauses of properties that no twin breaks, and the checks do not depend on a twin's code.

use playground_coordination::retry::{Part, Retry};
use playground_core::toolkit::keys::Keys;
use playground_engine::mutation::Mutant;

const LOST_ANSWER: &str = "with n 1, think-ms 0\nc1 orders\nuntil s1 -> c1 answer\ndrop s1 -> c1 answer";

#[test]
fn a_server_that_drops_its_keys_sells_twice() {
    let mutant = Mutant::<Retry>::after(LOST_ANSWER).mutate("s1", |part| {
        let Part::Server(server) = part else { panic!("s1 is the server") };
        server.keys = Keys::default();
    });
    assert_eq!(mutant.then("until violation").broken(), ["sold-once: c1 was sold two tickets for order 1"]);
}

#[test]
fn a_wait_beyond_the_cap_is_found() {
    let mutant =
        Mutant::<Retry>::after(&format!("{LOST_ANSWER}\nuntil c1 is backs off")).mutate("c1", |part| {
            let Part::Client(client) = part else { panic!("c1 is a client") };
            client.open[0].waited_us = 1_001_000;
        });
    assert_eq!(
        mutant.broken(),
        ["within-limits: c1 plans attempt 2 of 4 for order 1, with a wait of 1.001 s"]
    );
}
