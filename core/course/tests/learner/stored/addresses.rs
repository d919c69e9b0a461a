//! What commit `31648687` newly stores: the addresses of live clusters and exercises, and lessons that state their slides.
//!
//! The files beside this one are never edited. The addresses of votes and the drafts of exercises are in `tests/tests/e2e/stored/`.

use crate::{catalogue, checked};
use playground_core::fingerprint::Fingerprint;
use playground_core::session::Session;
use playground_course::address::{Address, Mode};
use playground_course::slides::Deck;
use playground_exercise::{Exercise, Link};

/// Returns a hash of the time, node and messages of every step.
fn events(session: &mut Session) -> String {
    let steps = session.steps(1..session.length() + 1);
    let hash = steps.iter().fold(0, |hash: u64, step| {
        Fingerprint::of(&(hash, step.at.us(), step.node, step.message, step.sent.len() as u64))
    });
    format!("{hash:016x}")
}

/// Each row has a system's live cluster by name, the address bar after each main action was pressed once, and that run's events.
#[test]
fn a_live_address_opens_the_same_run_at_its_step() {
    for row in include_str!("31648687-live.tsv").lines() {
        let [name, address, wanted] = Vec::from_iter(row.split('\t'))[..] else { panic!("{row}") };
        assert_eq!(Address::parse(name).unwrap().open(catalogue()).unwrap().session.length(), 0, "{name}");
        let address = Address::parse(address).unwrap();
        let mut session = address.open(catalogue()).unwrap().session;
        assert_eq!(
            (address.mode, address.step),
            (Mode::Live { time: None, is_paused: false }, Some(session.length())),
            "{name}"
        );
        assert_eq!(events(&mut session), wanted, "{name}");
    }
}

#[test]
fn the_link_of_an_exercise_opens_its_text_and_is_answered() {
    for fragment in include_str!("31648687-exercises.txt").lines() {
        let link = Link::parse(fragment).unwrap();
        assert_eq!(link.fragment().as_deref(), Some(fragment));
        let exercise =
            Exercise::read(link.kind, &link.text.unwrap()).unwrap_or_else(|why| panic!("{fragment}: {why}"));
        assert!(!exercise.rows().is_empty(), "{fragment}");
    }
}

#[test]
fn stated_slides_keep_their_pages_steps_and_pictures() {
    let deck = Deck::of_lesson(&checked(include_str!("31648687-slides.md")).lesson.unwrap());
    let slides = deck.slides.iter().map(|slide| {
        (
            slide.page,
            slide.run.length,
            slide.picture.map(|picture| (picture.needs_topology, picture.needed_figure)),
        )
    });
    assert_eq!(
        Vec::from_iter(slides),
        [(0, 0, None), (1, 1, Some((true, None))), (1, 16, Some((false, Some(0)))), (1, 16, None)]
    );
}
