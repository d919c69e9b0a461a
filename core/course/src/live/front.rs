//! The live cluster of the front page, which elects a leader and commits a write without being asked.
//!
//! Its first seconds are recorded as an animated picture. The page then opens the cluster at the time that the picture has reached.

use super::{Narration, Playback, is_broken, main_actions, recipe};
use playground_engine::entry::{Entry, OpenError};
use playground_engine::protocol::{MainAction, MainEffect};
use playground_engine::recipe::Recipe;
use playground_engine::script::play_on;
use playground_engine::view::{Frame, MemberKind, Status};

/// The system of the front page.
pub const SLUG: &str = "raft";
/// The wall time between two pictures of the recording, in milliseconds.
pub const TICK_MS: u32 = 50;
/// The length of the recording in milliseconds. A slow phone has the simulator by then.
pub const RECORDED_MS: u32 = 12_000;
/// The time of the recording at which the write is committed everywhere, in milliseconds. It is shown under reduced motion.
pub const STILL_MS: u32 = 7_000;
/// The wall time that is left out before the recording, so that the first timeout comes at once, in milliseconds.
const SKIPPED_MS: u32 = 800;
/// For how many steps a cause is news. That is two rounds of messages between the leader and its followers.
const NEWS_STEPS: u64 = 18;
/// With this seed n5 leads, so the client's request crosses the picture.
const SEED: u64 = 11;
const STORY: &str = "until there is a leader\nrun 55 ms\nc1 puts x 1 via leader";

/// Opens the cluster of the system [`SLUG`], at `elapsed_ms` of the recording. The write may still lie ahead.
///
/// # Errors
/// `entry` is another system.
pub fn open(entry: &Entry, elapsed_ms: u32) -> Result<Playback, OpenError> {
    let mut session =
        entry.open(&Recipe { params: vec![("clients".into(), 1)], seed: SEED, ..recipe(entry) })?;
    play_on(&mut session, STORY)
        .map_err(|error| OpenError::Unplayable { id: "front".into(), why: error.to_string() })?;
    session.seek(0);
    let mut playback = Playback::new(session);
    for _ in 0..(SKIPPED_MS + elapsed_ms.min(RECORDED_MS)) / TICK_MS {
        playback.advance(TICK_MS);
    }
    Ok(playback)
}

/// Returns the front page's buttons: the crash first, and then the first request and the other faults.
pub fn actions(entry: &Entry) -> Vec<MainAction> {
    let mut actions = main_actions(entry);
    let first = actions[0];
    actions.retain(|action| *action == first || !matches!(action.effect, MainEffect::Request(_)));
    actions.sort_by_key(|action| action.effect != MainEffect::Crash);
    actions
}

/// Returns the one sentence of the front page: the latest cause that is no detail, or the present state once that cause is old.
pub fn sentence(narration: &Narration, frame: &Frame) -> String {
    let servers = Vec::from_iter(frame.nodes.iter().filter(|node| node.kind == MemberKind::Server));
    let running = servers.iter().filter(|node| node.status != Status::Crashed).count();
    if 2 * running <= servers.len() {
        return format!(
            "Only {running} of {} servers run, which is too few to elect a leader.",
            servers.len()
        );
    }
    match narration.causes.iter().find(|cause| !cause.is_detail) {
        Some(cause) if frame.step <= cause.step + NEWS_STEPS => format!("{}.", cause.sentence),
        // Every step but a heartbeat would have been a cause.
        Some(_) if !is_broken(frame) => "The leader sends heartbeats, so no follower times out.".into(),
        _ => narration.present.clone(),
    }
}
