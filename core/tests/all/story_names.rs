//! Story names change how nodes are shown, and nothing else.

use crate::support::{play_to_end, recipe_of};
use all_systems::{find, open};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::scenario::Scenario;
use playground_core::script::{Aliases, Predicate, play_on};
use playground_core::session::Session;
use playground_core::view::Lens;
use playground_engine::script::write;

const RAFT: &str = "protocol raft\nname n1 East, N2 West\nwith n 3\nname c1 Alice\n";
/// Parts of the titles, labels and properties that views hold as `&'static str` and that therefore keep their ids.
const STATIC_TEXTS: [(&str, &str); 3] =
    [("anti-entropy", "Merkle tree of"), ("two-generals", "g1 has the order"), ("swim", " is")];

/// Returns everything that the page shows at the current step, in `Debug` format.
fn views(session: &mut Session) -> String {
    let mut frame = session.frame(&Lens::default());
    let pictures = session.illustrate(&mut frame);
    session.inspect(&mut frame.nodes[0]);
    let message = frame.flights.first().and_then(|flight| session.message(flight.id));
    let since = frame.step.saturating_sub(10);
    let steps = (session.steps(since..frame.step), session.diagram_excerpt(since, frame.step));
    let findings = session.findings();
    let anomalies = Vec::from_iter(findings.anomalies.iter().map(|own| &own.latest.text));
    format!("{:?}", (frame, pictures, message, steps, anomalies, session.operations()))
}

fn names(session: &Session) -> Vec<String> {
    session.frame(&Lens::BARE).nodes.into_iter().map(|node| node.name).collect()
}

/// Plays `scenario` with all nodes named, and asserts that it is the same run as `plain`. Returns the texts that still show an id.
///
/// `every_protocol/scenarios.rs` runs this check.
pub(crate) fn shown_ids(entry: &Entry, scenario: &Scenario, plain: &mut Session, place: &str) -> Vec<String> {
    let mut leaks = vec![];
    let mut ids = names(plain);
    // A link holds a limited number of names.
    ids.truncate(32);
    let mut start = scenario.begins(entry.meta);
    // `A` and `S` are also words of the language.
    let name = |at: usize| ["A", "S"].get(at).map_or_else(|| format!("Zed{at}x"), ToString::to_string);
    start.names.extend(ids.iter().enumerate().map(|(at, id)| (id.to_string(), name(at).to_string())));
    let mut named = entry.open(&start).unwrap();
    play_on(&mut named, scenario.text).unwrap_or_else(|error| panic!("{place}: {error}"));
    let recipe = named.recipe();
    assert_eq!((&recipe.commands, recipe.length), (&plain.recipe().commands, plain.length()), "{place}");
    assert_eq!(recipe_of(&write(entry, &recipe, 0).unwrap()), recipe, "{place}");
    for step in [recipe.length / 2, recipe.length] {
        assert_eq!(named.seek(step), plain.seek(step), "{place}");
        assert_eq!(named.fingerprint(), plain.fingerprint(), "{place}");
        let views = views(&mut named).replace("\\\"", "");
        let texts = views.split('"').skip(1).step_by(2).filter(|text| {
            !STATIC_TEXTS.iter().any(|(slug, part)| *slug == entry.meta.slug && text.contains(part))
        });
        let has_id = |text: &&str| {
            text.split(|own: char| !own.is_ascii_alphanumeric()).any(|word| ids.iter().any(|id| id == word))
        };
        leaks.extend(texts.filter(has_id).map(|text| format!("{place} shows an id: {text}")));
    }
    leaks
}

#[test]
fn statements_and_conditions_accept_names_and_ids() {
    let lines = "fire n1 election timeout\nuntil n2 votes for n1\nuntil n1 is leader\nc1 puts x 3 via n1\nrun 100 ms\ncrash n3";
    let with_names = lines.replace("n1", "east").replace("n2", "WEST").replace("c1", "Alice");
    let session = play_to_end(&format!("{RAFT}{with_names}"));
    assert_eq!(session.recipe(), recipe_of(&format!("{RAFT}{lines}")));
    for (name, holds) in [("East", true), ("n1", true), ("West", false)] {
        let condition = Predicate::parse(&session, &format!("West's voted for is {name}")).unwrap();
        assert_eq!(condition.holds(&session, 0), holds, "{name}");
    }
}

#[test]
fn any_letter_is_a_name_and_the_article_keeps_its_meaning() {
    let lines = "fire @ election timeout
        drop a RequestVote from @ to n3
        until n2 votes for @
        until @ is leader and a follower has term 1
        until @ -> a follower AE
        drop @ to n3
        c1 puts x 3 via @
        until @ sends a message to a follower
        until voted for of n2 is @ for 1 s
        until A leader sends a heartbeat
        A follower crashes
        crash a follower, @
        restart @
        until @'s term is 2 or @ times out
        @ pauses";
    let play = |header: &str, name: &str| {
        let recipe = recipe_of(&format!("protocol raft\nwith n 3\n{header}\n{}", lines.replace('@', name)));
        (recipe.commands, recipe.length)
    };
    let expected = play("", "n1");
    for letter in ('A'..='Z').map(String::from) {
        assert_eq!(play(&format!("name n1 {letter}"), &letter), expected, "{letter}");
    }
    assert_eq!(play("name n1 A", "a"), expected);
}

#[test]
fn a_letter_in_a_condition_is_never_skipped() {
    let session = play_to_end("protocol raft\nname n1 A, n2 S\nfire n3 election timeout\nsettle");
    let holds = |condition: &str| Predicate::parse(&session, condition).unwrap().holds(&session, 0);
    let conditions = ["n4 votes for A", "n4 votes for S", "A votes for n3", "A leader is elected"];
    assert_eq!(conditions.map(holds), [false, false, true, true]);
    let error = Predicate::parse(&session, "A is leader and A is lead").err().unwrap();
    assert_eq!(error.column, 22, "{error}");
}

#[test]
fn a_condition_and_its_errors_are_echoed_with_the_story_names() {
    let session = play_to_end("protocol raft\nname n1 A, n2 East");
    let read = |text| Predicate::read(&session, text, &Aliases::default());
    for (text, reading) in
        [("East has voted for A", "votedFor of East is A"), ("n1 has voted for n2", "votedFor of A is East")]
    {
        assert_eq!(read(text).unwrap().reading(), reading);
    }
    assert_eq!(read("A never commits").unwrap_err().suggestions[0].condition, "not (A commits) for 5 s");
    assert!(read("A is leader A").unwrap_err().text.starts_with("there is no role “leader A”"));
    // A possessive is never an article's.
    let reading = |text| read(text).ok().map(|own| own.reading());
    assert_eq!(reading("A's term > n3's term"), reading("n1's term > n3's term"));
}

#[test]
fn a_letter_as_a_name_changes_the_reading_of_no_condition() {
    let lines =
        include_str!("conditions/situations.txt").lines().filter_map(|line| Some(line.rsplit_once(": ")?.0));
    let lines = lines.chain(include_str!("../stored/de95bc7f/conditions.txt").lines());
    let (mut count, mut changes) = (0, vec![]);
    for (slug, condition) in lines.filter_map(|line| line.split_once(": ")) {
        let Ok(plain) = open(&Recipe::new(slug)) else { continue };
        let ids = names(&plain);
        let reading = |names: [&str; 2], text: &str| {
            let story = ids.iter().zip(names).map(|(id, name)| (id.to_string(), name.to_string())).collect();
            let session = open(&Recipe { names: story, ..Recipe::new(slug) }).unwrap();
            let reading = Predicate::parse(&session, text).ok()?.reading();
            Some(renamed(&renamed(&reading, ["Zed", "Yves"], ["A", "S"]), [&ids[0], &ids[1]], ["A", "S"]))
        };
        let Some(expected) = reading(["Zed", "Yves"], condition) else { continue };
        count += 1;
        let with_letters = renamed(condition, [&ids[0], &ids[1]], ["A", "S"]);
        let capitalised = with_letters.strip_prefix("a ").map(|rest| format!("A {rest}"));
        for text in capitalised.iter().chain([&with_letters]) {
            let found = reading(["A", "S"], text);
            changes.extend(
                (found.as_ref() != Some(&expected))
                    .then(|| format!("{slug}: {text}: {found:?}, not {expected}")),
            );
        }
    }
    assert!(count > 300 && changes.is_empty(), "{count} conditions\n{}", changes.join("\n"));
}

/// Replaces each whole word of `old` by the word at the same index of `new`.
fn renamed(text: &str, old: [&str; 2], new: [&str; 2]) -> String {
    let is_sign = |letter: char| !letter.is_alphanumeric();
    let pieces = text.split_inclusive(is_sign).flat_map(|piece| {
        let word = piece.trim_end_matches(is_sign);
        [old.iter().position(|own| *own == word).map_or(word, |at| new[at]), &piece[word.len()..]]
    });
    pieces.collect()
}

#[test]
fn names_survive_a_link_and_a_text() {
    let recipe = recipe_of(&format!("{RAFT}crash n2"));
    let session = open(&Recipe::from_link(&recipe.to_link()).unwrap()).unwrap();
    assert_eq!(names(&session)[..4], ["East", "West", "n3", "Alice"]);
    let text = write(find("raft").unwrap(), &recipe, 0).unwrap();
    assert_eq!(text, "protocol raft\nwith n 3\nname n1 East, n2 West, c1 Alice\ncrash West\n");
}

#[test]
fn a_name_stays_with_its_node_when_the_cluster_shrinks() {
    let mut recipe = recipe_of("protocol raft\nname n5 Far, c1 Alice");
    recipe.params.push(("n".into(), 3));
    assert_eq!(names(&open(&recipe).unwrap())[..4], ["n1", "n2", "n3", "Alice"]);
}

#[test]
fn a_bad_name_is_refused_in_a_text_and_in_a_link() {
    for (name, why) in [
        ("", "1 to 10"),
        ("Abcdefghijk", "1 to 10"),
        ("1st", "1 to 10"),
        ("a<b>", "1 to 10"),
        ("Zürich", "1 to 10"),
        ("EAST", "has that name"),
        ("N1", "has that name"),
        ("Followers", "a role"),
        ("Crash", "run language"),
        ("Others", "run language"),
    ] {
        let error = all_systems::parse(&format!("{RAFT}name n3 {name}")).err().unwrap();
        assert!(error.text.contains(why) && error.line == 5, "{error}");
        let mut recipe = recipe_of(RAFT);
        recipe.names.push(("n3".into(), name.into()));
        assert_eq!(open(&recipe).err().unwrap().to_string(), error.text);
    }
}

#[test]
fn a_wrong_name_line_is_explained() {
    for (lines, why) in [
        ("name n4 Far", "wanted a node"),
        ("name n1 Far", "has a name already"),
        ("name n3 Far East", "the end of the line"),
        ("step\nname n3 Far", "right after “protocol”"),
    ] {
        let error = all_systems::parse(&format!("{RAFT}{lines}")).err().unwrap();
        assert!(error.text.contains(why), "{error}");
    }
}

#[test]
fn an_alias_may_be_the_word_name() {
    assert_eq!(recipe_of("protocol raft\ncall n1 name\nname crashes"), recipe_of("protocol raft\ncrash n1"));
}

#[test]
fn a_quoted_label_of_the_story_is_replaced_in_pictures_links_and_texts() {
    let text = "protocol two-phase-commit\nname r1 North, \"hotel\" savings\n";
    let recipe = Recipe::from_link(&recipe_of(text).to_link()).unwrap();
    let mut session = open(&recipe).unwrap();
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    let roles = Vec::from_iter(frame.cards().map(|card| card.role.as_str()));
    assert_eq!(roles[1..4], ["flight", "savings", "car"]);
    assert_eq!(write(find("two-phase-commit").unwrap(), &recipe, 0).unwrap(), text);

    for (line, why) in [
        ("name car loan", "wanted a node"),
        ("name \"coordinator\" bank", "only a word of the system's story"),
        ("name \"car\" hotel", "in a name already"),
    ] {
        let error = all_systems::parse(&format!("{text}{line}")).err().unwrap();
        assert!(error.text.contains(why), "{error}");
    }
}
