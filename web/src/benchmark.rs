//! With the feature `bench`, `?bench=1` opens and plays the busiest scene, for profiling.

use crate::navigation::Opening;
use crate::playback::Run;
use crate::protocols;
use crate::ui::dom;
use playground_core::action::Command;
use playground_core::kernel::LinkProfile;
use playground_core::recipe::Recipe;
use playground_core::registry::OpenError;
use playground_core::time::{S, Time};

/// Messages in flight in the busiest scene.
const FLIGHTS: usize = 500;
/// Latency that keeps so many in flight, in microseconds.
const LATENCY_US: u32 = 10 * S as u32;
/// Steps taken to fill the stage.
const STEPS_MAX: u64 = 20_000;
/// Simulated seconds in a second: slow enough that about so many stay in flight.
pub const SPEED: f64 = 0.01;

/// The first protocol with as many nodes as it takes, and hundreds of messages in flight.
///
/// # Errors
/// The protocol can't be opened that large.
pub fn busiest() -> Result<Run, OpenError> {
    let entry = protocols::first();
    let params = entry.meta.params.first().map(|spec| (spec.id.to_owned(), spec.bounds().1));
    let recipe = Recipe { params: params.into_iter().collect(), ..Recipe::new(entry.meta.slug) };
    let mut run = Run::open(&recipe, None)?;
    run.session.borrow_mut().run_until(Time(S), STEPS_MAX);
    let slow = Command::Link { from: None, to: None, profile: LinkProfile::constant(LATENCY_US) };
    if let Err(refusal) = run.command(slow) {
        dom::warn(&refusal.to_string());
    }
    for _ in 0..STEPS_MAX {
        if run.frame.flights.len() >= FLIGHTS || !run.session.borrow_mut().step() {
            break;
        }
        run.capture_frame();
    }
    run.refresh();
    Ok(run)
}

/// With `?bench=1`, replaces the opening run by the busiest scene and plays it.
pub fn with_benchmark_run(mut opening: Opening) -> Opening {
    if opening.query.bench
        && let Ok(run) = busiest()
    {
        (opening.run, opening.query.autoplay) = (run, true);
        opening.query.speed.get_or_insert(SPEED);
    }
    opening
}
