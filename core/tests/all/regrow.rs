//! The branches of a run are grown again from their recipes.

use crate::support::{Chance, random_command};
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue};
use playground_core::session::Session;
use playground_core::view::Lens;

/// Returns a run with several branches, forked from each other at random steps.
fn grown(entry: &Entry, seed: u64) -> Session {
    let mut session = entry.open(&Recipe { seed, ..Recipe::of(entry.meta) }).unwrap();
    let mut chance = Chance::new(seed);
    session.seek(60);
    for _ in 0..8 {
        session.switch(chance.below(session.branches().len() as u64) as usize);
        session.seek(20 + chance.below(60));
        if chance.below(4) == 0 {
            session.leave_alone().unwrap();
        }
        let command = random_command(&mut chance, session.meta(), &session.frame(&Lens::default()));
        let _ = session.command(command);
        session.seek(session.present() + chance.below(40));
    }
    session
}

#[test]
fn branches_grow_again_as_they_were() {
    for entry in catalogue() {
        for seed in 0..20 {
            let before = grown(entry, seed);
            let mut grafts = before.grafts().into_iter();
            let mut again = entry.open(&grafts.next().unwrap().recipe).unwrap();
            for graft in grafts {
                let length = graft.recipe.length;
                again.regrow(graft).unwrap();
                assert_eq!(again.approach(length, u64::MAX), Ok(length), "{} {seed}", entry.meta.slug);
            }
            assert_eq!(again.branches(), before.branches(), "{} {seed}", entry.meta.slug);
            assert_eq!(again.grafts(), before.grafts(), "{} {seed}", entry.meta.slug);
        }
    }
}
