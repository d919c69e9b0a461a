//! Completion offers only words that can follow.

use all_systems::open;
use playground_core::recipe::Recipe;
use playground_core::registry::Systems as _;
use playground_core::script::{Aliases, Predicate};
use playground_core::session::Session;
use playground_engine::internal::Completer;

fn system(slug: &str) -> (Session, Completer) {
    let session = open(&Recipe::new(slug)).unwrap();
    let completer = Completer::new(&session, &Aliases::default());
    (session, completer)
}

fn next_words(slug: &str, typed: &str) -> Vec<String> {
    let (session, completer) = system(slug);
    completer.complete(&session, typed).into_iter().map(|own| own.words).collect()
}

#[test]
fn the_last_words_are_completed() {
    assert_eq!(next_words("raft", "n1 is crashed and N2 is lea"), ["leader", "learner"]);
    assert_eq!(next_words("raft", "two lead")[0], "there are two leaders");
    assert_eq!(next_words("raft", "the leader crashes then split v"), ["there is a split vote"]);
    assert_eq!(next_words("raft", "n1 is crashed for 250 "), ["250 ms", "250 s"]);
    assert!(next_words("raft", "n2 is leader").is_empty() && next_words("raft", "xylophone").is_empty());
}

#[test]
fn another_part_is_offered_after_a_connective_unless_an_earlier_part_is_wrong() {
    for connective in ["and", "or", "then", "before", "after", "while", "without", "but", "when", "and not"] {
        assert_eq!(
            next_words("raft", &format!("n1 crashes {connective} n2 is leade")),
            ["leader"],
            "{connective}"
        );
    }
    assert_eq!(next_words("raft", "n1 and n2 is leade"), ["leader"]);
    assert!(next_words("raft", "Can n2 crash right after ").is_empty());
}

#[test]
fn words_that_the_parser_would_refuse_are_not_offered() {
    for (slug, fits, misfits, words) in [
        ("raft", "term of n1 ", "voters of n1 ", "is at least"),
        ("raft", "n1 is crashed ", "n1 restarts ", "for"),
        ("raft", "n1 ", "c1 ", "has 2 entries"),
    ] {
        let offers = |typed| next_words(slug, typed).iter().any(|own| own == words);
        assert_eq!([fits, misfits].map(offers), [true, false], "{words}");
    }
}

#[test]
fn conditions_can_be_built_by_picking_alone() {
    for (slug, picks) in [
        ("raft", &["the leader", "crashes", "then", "there is no", "leader", "for", "1 s"][..]),
        ("raft", &["matchIndex of", "n2", "at", "n1", "is at least", "2"]),
        ("raft", &["n2", "votes for", "n1", "before", "n1", "sends", "AppendEntries", "to", "n3"]),
        ("swim", &["n1", "confirms", "n2", "as failed"]),
        ("swim", &["members.n2.status of", "n1", "is", "suspect"]),
        ("byzantine-generals", &["g2", "obeys", "retreat"]),
    ] {
        let ((session, completer), mut text) = (system(slug), String::new());
        for pick in picks {
            let offered = completer.complete(&session, &text).into_iter().find(|own| own.words == *pick);
            text = offered.unwrap_or_else(|| panic!("{slug}: “{pick}” is not offered after “{text}”")).text;
        }
        assert_eq!(text.trim_end(), picks.join(" "));
        Predicate::parse(&session, &text).unwrap();
    }
}

#[test]
fn words_that_only_describe_a_program_are_not_offered_in_its_sentences() {
    let (session, completer) = system("swim");
    let offered =
        Vec::from_iter(completer.complete(&session, "n1 confirms ").into_iter().map(|own| own.words));
    assert!(offered.contains(&"n2".into()) && !offered.contains(&"Consul".into()), "{offered:?}");
}

#[test]
fn in_every_system_picking_ends_in_a_valid_condition() {
    for (slug, _) in all_systems::catalogue().names().iter() {
        let (session, completer) = system(slug);
        let first = completer.complete(&session, "");
        assert!(first.iter().any(|own| !own.is_whole), "{slug}");
        for (index, mut picked) in first.into_iter().enumerate().step_by(11) {
            while !picked.is_whole && Predicate::parse(&session, &picked.text).is_err() {
                let mut offered = completer.complete(&session, &picked.text);
                assert!(!offered.is_empty(), "{slug}: nothing follows “{}”", picked.text);
                picked = offered.swap_remove((index * 7 + picked.text.len()) % offered.len());
            }
            assert_eq!(Predicate::parse(&session, &picked.text).err(), None, "{slug}: {}", picked.text);
        }
    }
}
