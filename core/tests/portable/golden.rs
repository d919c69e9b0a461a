//! Golden fingerprints: every scenario of every protocol ends in the same state on every target and at every
//! optimisation level. The test runs natively and as wasm.
//!
//! A changed fingerprint can mean that existing links now open different runs. If the change is intended, run
//! `cargo xtask generate protocols`, and give the reason in the commit.

use playground_core::registry::{Entry, catalogue};
use playground_core::view::Lens;
use std::fmt::Write;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// A constant instead of attributes, so that clippy, which runs natively, sees the code for wasm too.
const IS_WASM: bool = cfg!(target_family = "wasm");

/// Returns a line for each scenario of a protocol: its length, its end time, and its fingerprints halfway and at the end.
fn ends(entry: &Entry) -> String {
    let mut found = String::new();
    for scenario in entry.scenarios {
        let mut session = entry.scenario(scenario.id).unwrap().session;
        let length = session.recipe().length;
        session.seek(length / 2);
        let middle = session.fingerprint();
        session.seek(length);
        let frame = session.frame(&Lens::default());
        let (slug, id, at) = (entry.meta.slug, scenario.id, frame.now.us());
        let end = session.fingerprint();
        writeln!(found, "{slug} {id} steps={length} us={at} middle={middle:016x} end={end:016x}").unwrap();
    }
    found
}

/// Returns the lines of all protocols, computed on one thread for each where there are threads.
fn all_ends() -> String {
    if IS_WASM {
        return catalogue().iter().map(ends).collect();
    }
    std::thread::scope(|scope| {
        let protocols: Vec<_> = catalogue().iter().map(|entry| scope.spawn(|| ends(entry))).collect();
        protocols.into_iter().map(|protocol| protocol.join().unwrap()).collect()
    })
}

#[test]
fn scenarios_end_in_the_same_state_everywhere() {
    let found = all_ends();
    #[cfg(not(target_family = "wasm"))]
    expect_test::expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/portable/golden.txt")].assert_eq(&found);
    // A browser has no file system, so the snapshot is compiled in.
    if IS_WASM {
        assert_eq!(found, include_str!("golden.txt"), "runs changed");
    }
}
