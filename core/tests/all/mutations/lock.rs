//! A corrupted state breaks a property, with the exact witness.

use playground_coordination::lock::{Lock, Part};
use playground_engine::mutation::Mutant;

const HELD: &str = "with job-ms 0\nlinks take 10 ms\nc1 locks x\nuntil c1 is holder\n";

#[test]
fn a_service_that_drops_a_lease_breaks_full_lease() {
    let mutant = Mutant::<Lock>::after(HELD).mutate("l1", |part| {
        let Part::Service(service) = part else { unreachable!() };
        service.leases[0].owner = None;
    });
    assert_eq!(mutant.broken(), ["full-lease: the lease of c1 on x ended at l1 after 10 ms of its 1 s"]);
}

#[test]
fn a_service_whose_tokens_fall_breaks_no_late_write() {
    let mutant = Mutant::<Lock>::after(&format!("{HELD}pause c1"))
        .mutate("l1", |part| {
            let Part::Service(service) = part else { unreachable!() };
            service.leases[0].token = 0;
        })
        .then("c2 locks x\nuntil c2 is holder\nc2 writes x dog\nuntil c2 is answered")
        .then("resume c1\nc1 writes x cat\nuntil c1 is answered");
    let late = "no-late-write: c1 overwrote x, although the later holder c2 had already written it";
    assert_eq!(mutant.broken()[0], late);
}
