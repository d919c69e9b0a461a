//! The outcomes of pairs, and their first difference.

use crate::catalogue;
use playground_core::session::Session;
use playground_core::time::Time;
use playground_course::pair::{BESIDE_PREFIX, Follower};
use playground_service::pair::{divergence, outcomes};
use std::fmt::Write;

/// Returns the outcomes of a pair at its end, and its first difference.
fn told(mut first: Session) -> String {
    let (mut follower, mut second) = Follower::open(catalogue(), &first).unwrap().unwrap();
    let found = divergence(&mut first, &mut second, &mut follower, Time(0));
    let mut text = String::new();
    for outcome in outcomes([&first, &second], &follower, first.now()) {
        let lines = Vec::from_iter(outcome.harm.clone().into_iter().chain(outcome.details()));
        writeln!(text, "  {}\n    {}", outcome.title, lines.join("\n    ")).unwrap();
    }
    text.extend(found.map(|found| format!("  At {}: {}\n", found.at, found.text)));
    // A stored link must keep the events of its second side too.
    text + &format!("  The second side ends at step {}, at {}.\n", second.present(), second.now())
}

#[test]
fn each_prepared_pair_has_the_outcome_that_its_text_claims() {
    let mut text = String::new();
    for entry in playground_core::registry::catalogue() {
        for pair in entry.meta.pairs {
            let other = pair.other_side.map(|(slug, _)| slug).filter(|slug| !slug.is_empty());
            assert_eq!(
                pair.id.strip_prefix(BESIDE_PREFIX),
                other,
                "the page downloads the other system by the id"
            );
            let session = entry.scenario(pair.id).unwrap().session;
            write!(text, "{}/{}: {}\n{}", entry.meta.slug, pair.id, pair.ends, told(session)).unwrap();
        }
    }
    expect_test::expect_file!["pairs.txt"].assert_eq(&text);
}

#[test]
fn a_side_says_which_action_did_not_apply_to_it() {
    let text = "protocol raft\ncompare with quorum\nrun 1 s\nc1 adds x 1\nc1 puts y 2\nrun 1 s";
    let told = told(catalogue().parse_script(text).unwrap().play().unwrap().session);
    assert!(
        told.contains("did not apply to this side: it has no key y. Neither did 1 earlier action."),
        "{told}"
    );
}
