//! Every scenario is played as a story, in simulated wall time, and the reading times are checked.

use super::{AHEAD_STEPS_MAX, LookAhead, Pacer, STILL_MS, StepSummary};
use crate::playback::LARGE_CLUSTER_NODES;
use playground_core::registry::{Entry, catalogue, find};
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::Lens;

/// An animation frame.
const FRAME_MS: f64 = 16.0;
/// If simulated time advances by less than this, the picture counts as still. In microseconds.
const STILL_US: f64 = 400.0;
/// Playback that takes longer than this counts as endless.
const STORY_MS_MAX: f64 = 600_000.0;

/// A sentence, and how long it could be read.
struct Narration {
    step: u64,
    /// The other nodes that the sentence names, because they took the same action at earlier steps.
    others: Vec<String>,
    stood_ms: f64,
}

/// The record of a run as a reader saw it.
struct Seen {
    narrated: Vec<Narration>,
    /// The longest time that nothing moved and no turning point was being read, and at which step.
    still: (f64, u64),
    lasted_ms: f64,
}

#[derive(Clone, Copy, PartialEq)]
enum Playback {
    Moving,
    ReducedMotion,
    /// Somebody pauses every second and goes on.
    Interrupted,
}

/// Simulates playback of `session` as `Driver` performs it, until the last recorded step or for at most `most_ms` of wall-clock time.
fn play(entry: &Entry, session: &mut Session, most_ms: f64, playback: Playback) -> Seen {
    let head = session.frame(&Lens::default()).head;
    let end = Some(head).filter(|head| *head > session.present());
    let mut look_ahead = LookAhead::new(entry.open(&session.recipe()).expect("it was opened before"));
    let mut pacer = Pacer::default();
    pacer.resume_at(session.present());
    let mut seen = Seen { narrated: Vec::new(), still: (0.0, 0), lasted_ms: 0.0 };
    let mut now_us = session.now().us() as f64;
    let (mut moved_us, mut still_ms, mut is_turning_point) = (now_us, 0.0, false);
    while end != Some(session.present()) && seen.lasted_ms < most_ms {
        let here = (session.present(), now_us);
        if playback == Playback::Interrupted && seen.lasted_ms % 1_000.0 < FRAME_MS {
            pacer.resume_at(here.0);
        }
        let jumps = playback == Playback::ReducedMotion;
        let Some(place) = pacer.advance(FRAME_MS, here, end, jumps, &mut look_ahead) else { break };
        assert!(place.now_us >= now_us, "time never goes back");
        now_us = place.now_us;
        let steps = place.step - session.present();
        session.run_until(Time(now_us as u64), steps);
        seen.lasted_ms += FRAME_MS;
        if place.is_narrated && seen.narrated.last().is_none_or(|narrated| narrated.step != place.step) {
            assert_eq!(session.present(), place.step, "what is narrated has happened, and nothing after it");
            is_turning_point = session
                .steps(place.step..place.step + 1)
                .iter()
                .any(|step| StepSummary::of(step, None).is_turning_point);
            seen.narrated.push(Narration { step: place.step, others: pacer.grouped_nodes(), stood_ms: 0.0 });
        }
        if let Some(narrated) = seen.narrated.last_mut() {
            narrated.stood_ms += FRAME_MS;
        }
        still_ms += FRAME_MS;
        if now_us - moved_us >= STILL_US || is_turning_point {
            (moved_us, still_ms) = (now_us, 0.0);
        }
        // A turning point has been read once time goes on.
        is_turning_point &= place.is_narrated;
        if still_ms > seen.still.0 {
            seen.still = (still_ms, session.present());
        }
    }
    seen
}

#[test]
fn with_reduced_motion_an_idle_cluster_goes_on_in_bounded_jumps() {
    let raft = find("raft").unwrap();
    let mut session = raft.scenario("first-election").unwrap().session;
    let start = session.seek(session.length() + AHEAD_STEPS_MAX);
    let seen = play(raft, &mut session, 2.5 * STILL_MS, Playback::ReducedMotion);
    assert_eq!((seen.narrated.len(), session.present() - start), (0, 3 * AHEAD_STEPS_MAX));
}

#[test]
fn every_scenario_can_be_read_as_a_story() {
    let mut gathered = 0;
    for entry in catalogue() {
        for (at, scenario) in entry.scenarios.iter().enumerate() {
            let name = format!("{}/{}", entry.meta.slug, scenario.id);
            let mut session = entry.scenario(scenario.id).expect("a scenario").session;
            if session.frame(&Lens::default()).nodes.len() > LARGE_CLUSTER_NODES {
                // Time runs by the clock there.
                continue;
            }
            let seen = play(entry, &mut session, STORY_MS_MAX, Playback::Moving);
            let mut known: Vec<String> = Vec::new();
            let mut shortest = (f64::MAX, "none before the last".to_owned());
            let last = seen.narrated.last().map_or(0, |narrated| narrated.step);
            // The last sentence stays when the story has ended.
            for narrated in seen.narrated.iter().filter(|narrated| narrated.step != last) {
                let step = &session.steps(narrated.step..narrated.step + 1)[0];
                let summary = StepSummary::of(step, None);
                let before =
                    if narrated.others.is_empty() { vec![] } else { session.steps(1..narrated.step) };
                for other in &narrated.others {
                    let did = |step| {
                        Some(StepSummary::of(step, None))
                            .is_some_and(|earlier| earlier.node == *other && earlier.action == summary.action)
                    };
                    assert!(
                        before.iter().any(did),
                        "{name}: {other} never did what is narrated at step {}",
                        narrated.step
                    );
                    gathered += 1;
                }
                if summary.is_turning_point && !known.contains(&summary.rule) {
                    let why = step.whys.iter().find(|why| why.is_main).or(step.whys.last());
                    let said = why.map_or_else(|| step.title.plain(), |why| why.sentence.plain());
                    assert!(
                        narrated.stood_ms >= 2_000.0,
                        "{name}: “{said}” stands for {} ms",
                        narrated.stood_ms
                    );
                    if narrated.stood_ms < shortest.0 {
                        shortest = (narrated.stood_ms, said);
                    }
                    known.push(summary.rule);
                }
            }
            let (still_ms, step) = seen.still;
            assert!(still_ms <= 1_500.0 + FRAME_MS, "{name}: nothing moves for {still_ms} ms at step {step}");
            let most_ms = if at == 0 { 120_000.0 } else { 300_000.0 };
            assert!(seen.lasted_ms <= most_ms, "{name} takes {} ms", seen.lasted_ms);
            println!(
                "{name:40} {:4.0} s, {:3} sentences; new turning points stand {:.1} s or longer: {}",
                seen.lasted_ms / 1_000.0,
                seen.narrated.len(),
                shortest.0.min(seen.lasted_ms) / 1_000.0,
                shortest.1
            );
        }
    }
    assert!(gathered > 10, "only {gathered} summaries were grouped");
}

#[test]
fn what_several_nodes_do_one_after_another_is_narrated_once() {
    for (slug, action, others) in [("raft", " drops x ← 7", 1), ("pbft", "commits sequence", 3)] {
        let entry = find(slug).expect("a protocol");
        let mut session = entry.scenario(entry.scenarios[0].id).expect("a scenario").session;
        let seen = play(entry, &mut session, STORY_MS_MAX, Playback::Moving);
        let does_it = |narrated: &&Narration| {
            let steps = session.steps(narrated.step..narrated.step + 1);
            steps.iter().any(|step| StepSummary::of(step, None).action.contains(action))
        };
        let narrated: Vec<usize> =
            seen.narrated.iter().filter(does_it).map(|narrated| narrated.others.len()).collect();
        assert_eq!(narrated, [others], "{slug}:{action}");
    }
}

#[test]
fn less_motion_and_pauses_leave_the_sentences_as_they_are() {
    let entry = &catalogue()[0];
    let open = || entry.scenario(entry.scenarios[0].id).expect("a scenario").session;
    let playbacks = [Playback::Moving, Playback::ReducedMotion, Playback::Interrupted];
    let [moving, jumping, interrupted] =
        playbacks.map(|playback| play(entry, &mut open(), STORY_MS_MAX, playback));
    let steps = |seen: &Seen| seen.narrated.iter().map(|narrated| narrated.step).collect::<Vec<_>>();
    assert_eq!(steps(&moving), steps(&jumping));
    assert_eq!(steps(&moving), steps(&interrupted));
    assert!(jumping.narrated.iter().rev().skip(1).all(|narrated| narrated.stood_ms >= 900.0));
    assert!(jumping.lasted_ms < moving.lasted_ms);
}

#[test]
fn a_run_that_nobody_has_seen_yet_is_narrated_too() {
    for entry in catalogue() {
        let mut session = entry.open(&Recipe::of(entry.meta)).expect("the defaults are usable");
        let seen = play(entry, &mut session, 20_000.0, Playback::Moving);
        if session.next_at().is_some() {
            assert!(seen.lasted_ms >= 20_000.0, "{}", entry.meta.slug);
        }
    }
}

#[test]
fn a_run_that_comes_to_rest_is_played_to_its_last_step() {
    let entry = find("paxos").expect("it is in the catalogue");
    for playback in [Playback::Moving, Playback::ReducedMotion] {
        let mut session = entry.open(&Recipe::new("paxos")).expect("the default opens");
        play(entry, &mut session, STORY_MS_MAX, playback);
        assert_eq!(session.next_at(), None, "at step {}", session.present());
    }
}
