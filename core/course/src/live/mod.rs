//! A live cluster: a run without a script, which plays by the clock while the user acts on it.
//!
//! A live cluster is an ordinary run. This module decides only its start, its [main actions](main_actions), its speed and the
//! [causes](CauseFinder) that it tells.

mod actions;
mod causes;
pub mod front;
mod narration;
pub(crate) mod nodes;
mod playback;
mod requests;

pub use actions::{awaited_role, commands, cut_off_region, is_broken, main_actions, offered_actions};
pub use causes::{CAUSES_MAX, Cause, CauseFinder};
pub use narration::Narration;
pub use playback::{Playback, Screen};

use crate::address::LIVE_NAME;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::protocol::MainEffect;
use playground_engine::recipe::Recipe;
use playground_engine::script::Aliases;
use playground_engine::session::Session;
use playground_engine::time::{MS, Time};
use playground_engine::toolkit::client::START_MS;
use playground_engine::view::{FlightFate, FlightFrame, Frame};

/// Maximum number of steps that are played before a live cluster is shown.
const START_STEPS_MAX: u64 = 2_000;
/// The time that a cluster gets to elect its first leader before it is measured or compared, in milliseconds.
pub const WARM_UP_MS: u64 = 2_000;
/// The factor by which time passes faster while no message travels.
const QUIET_FACTOR: f64 = 4.0;
/// The longest wall time between two steps while no message travels, in microseconds.
const WAIT_WALL_US_MAX: f64 = 3_000_000.0;
/// The wall time in which an average message crosses the picture, in microseconds.
const FLIGHT_US: f64 = 500_000.0;
/// The latency that is assumed if the links differ or deliver at once, in microseconds.
const ASSUMED_LATENCY_US: u64 = 15_000;

/// Returns the settings of a system's live cluster, as a recipe of step 0.
pub fn recipe(entry: &Entry) -> Recipe {
    let params = entry.meta.live_params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    Recipe { params, node_numbers: entry.meta.live_node_numbers.into(), ..Recipe::of(entry.meta) }
}

/// Opens a live cluster with the settings of `start`, and plays the system's `live_start`.
///
/// The cluster stays at step 0 if those lines do not work under settings that the user has changed.
///
/// # Errors
/// A setting is invalid, or the lines fail under the system's own settings.
pub fn open(entry: &Entry, start: &Recipe) -> Result<Session, OpenError> {
    let mut session = entry.open(start)?;
    let load_start_ms =
        session.params().iter().find(|(spec, _)| spec.id == START_MS.id).map_or(0, |(_, ms)| ms);
    // `live_start` waits only for this system's leader, and not for that of another system beside it.
    let lines = match load_start_ms.max(if start.systems().count() > 1 { WARM_UP_MS } else { 0 }) {
        0 => entry.meta.live_start.into(),
        ms => format!("run {ms} ms\n{}", entry.meta.live_start),
    };
    match Aliases::default().play(&mut session, &lines, START_STEPS_MAX) {
        Ok(_) => Ok(session),
        Err(error) if *start == recipe(entry) => {
            Err(OpenError::Unplayable { id: LIVE_NAME.into(), why: error.to_string() })
        }
        Err(_) => entry.open(start),
    }
}

/// Returns whether a new live cluster waits for the user, because the system does its work only once.
pub fn waits_for_user(entry: &Entry) -> bool {
    entry.meta.main_actions.iter().any(|action| action.effect == MainEffect::StartAgain)
}

/// Returns what to try in a live cluster. The suggestion is true only under the live cluster's default settings,
/// so the result is `None` if `run` has other settings.
pub fn suggestion(entry: &Entry, run: &Recipe) -> Option<&'static str> {
    let own = recipe(entry);
    let has_own_params =
        own.params.len() == run.params.len() && own.params.iter().all(|param| run.params.contains(param));
    Some(entry.meta.live_suggestion).filter(|text| {
        !text.is_empty()
            && has_own_params
            && own.node_numbers == run.node_numbers
            && own.regions == run.regions
            && run.other_side.is_none()
    })
}

/// Returns the simulated seconds per second at which one can follow a message. With regions, that is the farthest message.
pub fn speed(session: &Session) -> f64 {
    let farthest_us = session.regions().map(|map| u64::from(map.regions.longest_round_trip_ms()) * MS / 2);
    let latency_us = farthest_us.or_else(|| session.latency()?.mean_us()).filter(|us| *us > 0);
    latency_us.unwrap_or(ASSUMED_LATENCY_US) as f64 / FLIGHT_US
}

/// Returns the simulated time that a live cluster reaches from `now_us` within `wall_us`, if it normally plays at `speed`.
///
/// While no message travels, time passes faster, but only up to the next step.
pub fn later_time_us(frame: &Frame, now_us: f64, wall_us: f64, speed: f64) -> f64 {
    let normal_us = now_us + wall_us * speed;
    let is_travelling =
        |flight: &FlightFrame| matches!(flight.fate, FlightFate::Arrives | FlightFate::Dies { .. });
    let Some(next_at) = frame.next_at.filter(|_| !frame.flights.iter().any(is_travelling)) else {
        return normal_us;
    };
    let wait_us = next_at.since(frame.last.as_ref().map_or(Time(0), |step| step.at)) as f64;
    let quick_speed = (QUIET_FACTOR * speed).max(wait_us / WAIT_WALL_US_MAX);
    (now_us + wall_us * quick_speed).min(next_at.us() as f64).max(normal_us)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_without_messages_passes_quickly_but_skips_nothing_after_it() {
        let later = |next_us, now_us| {
            let frame = Frame { next_at: Some(Time(next_us)), ..Frame::default() };
            later_time_us(&frame, now_us, 100_000.0, 0.025)
        };
        assert_eq!(later(100_000, 0.0), 10_000.0, "four times as fast");
        assert_eq!(later(60_000_000, 0.0), 2_000_000.0, "a minute takes three seconds");
        assert_eq!(later(100_000, 95_000.0), 100_000.0);
        assert_eq!(later(100_000, 99_000.0), 101_500.0, "at least the normal speed");
    }
}
