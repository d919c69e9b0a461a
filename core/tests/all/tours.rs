//! Tests of the guided tours: each produces its recorded text, and reaches its end under other seeds and after unexpected
//! user commands.
//!
//! To update the recorded texts, run `cargo xtask generate protocols`.

use crate::support::{Chance, LoopBound, random_command, recipe_with};
use expect_test::expect_file;
use playground_core::id::NodeId;
use playground_core::protocol::Twin;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue};
use playground_core::session::Session;
use playground_core::tour::{Tour, TourProgress, cut_off};
use playground_core::view::{Lens, Standing};
use std::fmt::Write;

/// Steps from one beat to the next, at most.
const STEPS_MAX: usize = 3_000;

fn tours() -> impl Iterator<Item = (&'static Entry, &'static Tour)> {
    catalogue().iter().filter_map(|entry| Some((entry, entry.meta.tour?)))
}

fn open(entry: &Entry, tour: &Tour, seed: u64) -> Session {
    entry.open(&Recipe { seed, ..recipe_with(entry.meta.slug, tour.params) }).unwrap()
}

/// Plays a guided tour to its end, and returns its transcript and session. Calls `meddle` before each action that is asked of the user.
pub(crate) fn tell(
    entry: &Entry,
    tour: &'static Tour,
    seed: u64,
    meddle: &mut dyn FnMut(&mut Session),
) -> (String, Session) {
    let mut session = open(entry, tour, seed);
    let (mut progress, mut told) = (TourProgress::new(tour), String::new());
    while progress.place().0 < progress.place().1 {
        let mut steps = 0;
        loop {
            let frame = session.frame(&Lens::default());
            if let Some(commands) = progress.advance(&session, &frame) {
                commands.into_iter().for_each(|command| session.command(command).unwrap());
                break;
            }
            steps += 1;
            assert!(
                steps < STEPS_MAX && session.step(),
                "{} seed {seed} hangs after\n{told}",
                entry.meta.slug
            );
        }
        let (frame, beat) = (session.frame(&Lens::default()), progress.step().unwrap());
        writeln!(told, "{}", progress.words(beat.text, &frame)).unwrap();
        if let Some(turn) = &beat.turn {
            let then = progress.words(turn.then, &frame);
            writeln!(told, "{}", format!("  [{}] {then}", progress.words(turn.verb, &frame)).trim_end())
                .unwrap();
            meddle(&mut session);
            let frame = session.frame(&Lens::default());
            for command in progress.take_turn(&session, &frame) {
                // The command is refused if `meddle` has already had the same effect.
                let _ = session.command(command);
            }
        }
    }
    (told, session)
}

/// Where both clients stand on the far side of the line that a viewer draws, the leader gets one of them all the same.
#[test]
fn rafts_tour_goes_on_after_a_cut_that_leaves_the_leader_no_client() {
    let (entry, tour) = tours().find(|(entry, _)| entry.meta.slug == "raft").unwrap();
    let (mut session, mut progress, mut cuts) = (open(entry, tour, tour.seed), TourProgress::new(tour), 0);
    while progress.place().0 < progress.place().1 {
        let frame = session.frame(&Lens::default());
        let Some(commands) = progress.advance(&session, &frame) else {
            assert!(session.present() < 20_000 && session.step(), "hangs at {:?}", progress.place());
            continue;
        };
        commands.into_iter().for_each(|command| session.command(command).unwrap());
        let Some(turn) = &progress.step().unwrap().turn else { continue };
        let frame = session.frame(&Lens::default());
        let commands = if turn.verb == "Cut the network" {
            cuts += 1;
            cut_off(&frame, &[progress.who(), NodeId::at((progress.who().index() + 1) % 5)])
        } else {
            progress.take_turn(&session, &frame)
        };
        for command in commands {
            let _ = session.command(command);
        }
    }
    assert_eq!(cuts, 1);
}

#[test]
fn every_system_has_a_tour() {
    let without: Vec<_> =
        catalogue().iter().filter(|entry| entry.meta.tour.is_none()).map(|entry| entry.meta.slug).collect();
    assert_eq!(without, ["ping-pong"]);
}

#[test]
fn each_tour_reads_as_it_is_written_down() {
    for (entry, tour) in tours() {
        let (told, session) = tell(entry, tour, tour.seed, &mut |_| ());
        let file = crate::support::protocol_folder(entry.meta.slug).join("testdata/tour_table.txt");
        expect_file![file].assert_eq(&told);
        let properties = session.findings().properties.into_iter();
        let broken: Vec<&str> =
            properties.filter(|own| own.standing() == Standing::Broken).map(|own| own.id).collect();
        // A tour that enables a twin must break that twin's property, and no other property.
        let is_on = |twin: &&Twin| twin.params.iter().all(|param| tour.params.contains(param));
        let wanted: Vec<&str> = entry.meta.twins.iter().filter(is_on).map(|twin| twin.breaks).collect();
        assert_eq!(broken, wanted, "{}", entry.meta.slug);
    }
}

/// Maximum wait for a tour's next sentence, in seconds.
const SILENCE_S: u64 = 10;

#[test]
fn a_tour_keeps_nobody_waiting() {
    for (entry, tour) in tours() {
        let (mut session, mut progress) = (open(entry, tour, tour.seed), TourProgress::new(tour));
        let mut told_at = 0;
        let mut bound = LoopBound::default();
        while progress.place().0 < progress.place().1 {
            bound.count();
            let frame = session.frame(&Lens::default());
            let Some(mut commands) = progress.advance(&session, &frame) else {
                assert!(session.step());
                continue;
            };
            let silence_ms = (frame.now.us() - told_at) / tour.tempo;
            let beat = progress.step().unwrap();
            let told = format!("{}: {silence_ms} ms before “{}”", entry.meta.slug, beat.text);
            assert!(silence_ms <= SILENCE_S * 1_000, "{told}");
            told_at = frame.now.us();
            commands.extend(progress.take_turn(&session, &frame));
            commands.into_iter().for_each(|command| session.command(command).unwrap());
        }
    }
}

/// The next test plays the seeds below 50.
#[test]
fn a_tour_goes_on_under_any_seed() {
    for (entry, tour) in tours() {
        for seed in 50..100 {
            tell(entry, tour, seed, &mut |_| ());
        }
    }
}

#[test]
fn who_moves_messages_about_first_does_not_lose_the_tour() {
    for (entry, tour) in tours() {
        for seed in 0..50 {
            let mut chance = Chance::new(seed);
            let mut meddle = |session: &mut Session| {
                let command = random_command(&mut chance, session.meta(), &session.frame(&Lens::default()));
                use playground_core::action::Command::{Delay, Deliver, Drop, Duplicate, Fire};
                if matches!(command, Delay { .. } | Deliver(_) | Drop(_) | Duplicate(_) | Fire { .. }) {
                    let _ = session.command(command);
                }
            };
            tell(entry, tour, seed, &mut meddle);
        }
    }
}

#[test]
fn a_tour_can_be_reloaded_at_each_of_its_screens_and_then_finished() {
    for (entry, tour) in tours() {
        let mut session = open(entry, tour, tour.seed);
        let mut progress = TourProgress::new(tour);
        while progress.place().0 < progress.place().1 {
            reach_next_screen(&mut session, &mut progress);
            let (screen, _) = progress.place();
            let mut reloaded = entry.open(&session.recipe()).unwrap();
            let resumed = TourProgress::resumed(tour, &mut reloaded, screen, |_, _| {});
            let [found, wanted] =
                [(&resumed, &reloaded), (&progress, &session)].map(|(progress, session)| {
                    let text =
                        progress.words(progress.step().unwrap().text, &session.frame(&Lens::default()));
                    (progress.place(), text, session.fingerprint())
                });
            assert_eq!(found, wanted, "{}", entry.meta.slug);
            // The rest of the tour is played from the reloaded run.
            (session, progress) = (reloaded, resumed);
            for command in progress.take_turn(&session, &session.frame(&Lens::default())) {
                session.command(command).unwrap();
            }
        }
        assert_eq!(session.fingerprint(), tell(entry, tour, tour.seed, &mut |_| {}).1.fingerprint());
    }
}

#[test]
fn an_address_without_a_screen_never_skips_the_commands_of_a_tour_step() {
    for (entry, tour) in tours() {
        let mut session = open(entry, tour, tour.seed);
        let mut progress = TourProgress::new(tour);
        while progress.place().0 < progress.place().1 {
            reach_next_screen(&mut session, &mut progress);
            let resumed = TourProgress::resumed(tour, &mut session, usize::MAX, |_, _| {});
            let (frame, mut skipping) = (session.frame(&Lens::default()), progress.clone());
            while skipping.place() < resumed.place() {
                assert_eq!(skipping.advance(&session, &frame), Some(vec![]), "{}", entry.meta.slug);
            }
            for command in progress.take_turn(&session, &frame) {
                session.command(command).unwrap();
            }
        }
    }
}

/// Plays until the next tour step begins, and gives its commands.
fn reach_next_screen(session: &mut Session, progress: &mut TourProgress) {
    let mut bound = LoopBound::default();
    loop {
        bound.count();
        if let Some(commands) = progress.advance(session, &session.frame(&Lens::default())) {
            return commands.into_iter().for_each(|command| session.command(command).unwrap());
        }
        assert!(session.step(), "{} goes on", session.meta().slug);
    }
}

/// If the viewer does something that the tour did not ask for, the tour describes the result and then resumes.
#[test]
fn rafts_tour_answers_a_harmless_cut_an_early_heal_and_another_crash() {
    let (entry, tour) = tours().find(|(entry, _)| entry.meta.slug == "raft").unwrap();
    let mut instead = vec![
        ("write cat", "heal"),
        ("Now cut", "cut first follower | others"),
        ("Your turn: crash", "crash n3"),
    ];
    let (mut session, mut progress, mut recovery_steps) =
        (open(entry, tour, tour.seed), TourProgress::new(tour), vec![]);
    while progress.place().0 < progress.place().1 {
        let Some(commands) = progress.advance(&session, &session.frame(&Lens::default())) else {
            // Back from other steps, the turn is still to be taken.
            let turn = progress.take_turn(&session, &session.frame(&Lens::default()));
            turn.into_iter().for_each(|command| _ = session.command(command));
            assert!(session.present() < 2_000 && session.step(), "hangs at {:?}", progress.place());
            continue;
        };
        commands.into_iter().for_each(|command| session.command(command).unwrap());
        let says = progress.step().unwrap().text;
        recovery_steps.extend(progress.is_recovering().then_some(says));
        if let Some((_, line)) = instead.pop_if(|(words, _)| says.contains(*words)) {
            playground_core::script::play_on(&mut session, line).unwrap();
        }
    }
    assert_eq!(recovery_steps, tour.recovery_steps.iter().map(|beat| beat.text).collect::<Vec<_>>());
}

#[test]
fn a_tour_has_the_charts_that_it_names() {
    for (entry, tour) in tours() {
        let frame = tell(entry, tour, tour.seed, &mut |_| ()).1.frame(&Lens::default());
        assert_eq!(tour.charts_in(&frame).count(), tour.charts.len(), "{}", entry.meta.slug);
    }
}

#[test]
fn a_tour_shows_notation_only_after_its_text_has_named_it() {
    // A word of a picture, and the term of the tour's text that explains it.
    let words = [
        ("raft", "no-op", "no-op"),
        ("raft", "term", "term"),
        ("raft", "nextIndex", "nextIndex"),
        ("paxos", "ballot", "ballot"),
        ("pbft", "view", "view change"),
        ("pbft", "f = 1", "2f + 1"),
        ("pbft", "watermarks", "watermark"),
        ("pbft", "digest", "digest"),
        ("paxos", "promised", "promises"),
        ("quorum", "R + W", "R + W"),
        ("quorum", "Read quorum", "read quorum"),
        ("quorum", " ms", "timestamp"),
    ];
    for (slug, word, term) in words {
        let (entry, tour) = tours().find(|(entry, _)| entry.meta.slug == slug).unwrap();
        let (mut session, mut progress) = (open(entry, tour, tour.seed), TourProgress::new(tour));
        let (mut is_named, mut was_shown, mut bound) = (false, false, LoopBound::default());
        while progress.place().0 < progress.place().1 {
            bound.count();
            let Some(commands) = progress.advance(&session, &session.frame(&Lens::default())) else {
                assert!(session.step());
                continue;
            };
            commands.into_iter().for_each(|command| session.command(command).unwrap());
            is_named |= progress.step().unwrap().text.contains(term);
            let mut frame = session.frame(&Lens::default());
            let mut figures = session.illustrate(&mut frame);
            progress.simplify(&mut figures, &mut frame);
            let mut texts = Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.clone()));
            texts.extend(frame.cards().filter_map(|card| Some(card.epoch.clone()?.text)));
            texts.extend(figures.iter().flat_map(|figure| figure.describe()));
            texts.extend(figures.into_iter().flat_map(|figure| [figure.title, figure.conclusion]));
            was_shown |= texts.iter().any(|text| text.contains(word));
            assert!(is_named || !was_shown, "{slug} shows “{word}” at {:?}", progress.place());
            progress.take_turn(&session, &frame).into_iter().for_each(|own| session.command(own).unwrap());
        }
    }
}

#[test]
fn rafts_tour_ends_with_all_servers_agreeing() {
    let (entry, tour) = tours().find(|(entry, _)| entry.meta.slug == "raft").unwrap();
    let mut session = tell(entry, tour, tour.seed, &mut |_| ()).1;
    let mut frame = session.frame(&Lens::default());
    session.illustrate(&mut frame);
    assert_eq!(Vec::from_iter(frame.cards().take(5).map(|card| card.value.as_str())), ["x=cat"; 5]);
}
