//! What the page is given of the circuit breaker.

use playground_core::recipe::Recipe;
use playground_core::registry::open;
use playground_core::view::Lens;

/// The page shows three tracks and counts the rest.
#[test]
fn every_breaker_has_a_phase_track() {
    let session =
        open(&Recipe { params: vec![("n".into(), 200)], ..Recipe::new("circuit-breaker") }).unwrap();
    assert_eq!(session.frame(&Lens::default()).phases.len(), 200);
}
