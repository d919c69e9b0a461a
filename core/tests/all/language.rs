//! Tests of the run language: the examples in its manual produce their recorded output, any run can be written as text, and
//! invalid text gets an error with its position.
//!
//! To update the examples' output, run `cargo xtask generate docs`.

use crate::support::{Chance, open_text, play_to_end, random_command, recipe_with};
use all_systems::{find, tell};
use expect_test::expect_file;
use playground_core::action::Command;
use playground_core::history::{End, Value};
use playground_core::id::NodeId;
use playground_core::param::ParamKind;
use playground_core::recipe::Recipe;
use playground_core::registry::catalogue;
use playground_core::script::{LINES_MAX, TEXT_BYTES_MAX, write};
use playground_core::view::Lens;

const MANUAL_PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/run-language.md");
const OPENS: &str = "```text\n";

/// Returns the text of the manual. It lies outside the package, so it cannot be compiled in.
fn manual() -> String {
    std::fs::read_to_string(MANUAL_PATH).unwrap_or_else(|error| panic!("{MANUAL_PATH}: {error}"))
}

#[test]
fn the_words_of_the_paper_and_of_the_page_are_understood() {
    let paxos = "protocol paxos\nwith propose-within-ms 0\np1 proposes apple\ndrop p1 -> a1 prepare\n\
        until p1 -> a2 accept\ndrop p1 -> a2 accept\nuntil a3 -> l1 accepted";
    let raft = "protocol raft\nuntil there is a leader\nisolate leader\nrun 1 s\nheal\nuntil step-down or truncation";
    for text in [paxos, raft] {
        all_systems::parse(text).and_then(|script| script.play()).unwrap_or_else(|error| panic!("{error}"));
    }
    let session = &all_systems::parse("protocol raft").unwrap().play().unwrap().session;
    let reading = |text| playground_core::script::Predicate::parse(session, text).unwrap().reading();
    assert_eq!(reading("a property is violated"), reading("violation"));
}

#[test]
fn the_documentation_plays_as_it_is_written() {
    let manual = manual();
    let mut parts = manual.split(OPENS);
    let mut page = parts.next().unwrap().to_owned();
    let mut examples = 0;
    for part in parts {
        let (text, rest) = part.split_once("```").unwrap();
        let told = tell(text).unwrap_or_else(|error| panic!("{error}, in\n{text}"));
        page += &format!("{OPENS}{told}```{rest}");
        examples += 1;
    }
    assert_eq!(examples, 3, "a first run, a partition, and messages by hand");
    expect_file![MANUAL_PATH].assert_eq(&page);
}

/// Writes a run as text, plays that, and has the same run.
pub(crate) fn check_text_of(recipe: &Recipe, opens_at: u64) {
    let text = write(find(&recipe.protocol).unwrap(), recipe, opens_at).unwrap();
    let again = all_systems::parse(&text).and_then(|script| script.play());
    let again = again.unwrap_or_else(|error| panic!("{error}, in\n{text}"));
    assert_eq!(again.session.recipe(), *recipe, "{text}");
    assert_eq!(again.opens_at, opens_at, "{text}");
}

#[test]
fn every_word_of_a_parameter_can_be_written_as_text() {
    for entry in catalogue() {
        let choices = entry.meta.params.iter().filter(|spec| matches!(spec.kind, ParamKind::Choice { .. }));
        for spec in choices {
            for value in (0..=spec.bounds().1).filter(|value| *value != spec.default_value()) {
                check_text_of(&recipe_with(entry.meta.slug, &[(spec.id, value)]), 0);
            }
        }
    }
}

#[test]
fn whatever_hands_do_can_be_written_as_text() {
    let mut chance = Chance::new(11);
    for entry in catalogue() {
        for seed in 0..12 {
            let mut session = entry.open(&Recipe { seed, ..Recipe::of(entry.meta) }).unwrap();
            for _ in 0..80 {
                let frame = session.frame(&Lens::default());
                if session.command(random_command(&mut chance, entry.meta, &frame)).is_err() {
                    session.step();
                }
            }
            check_text_of(&session.recipe(), chance.below(session.present()));
        }
    }
}

#[test]
fn a_line_with_a_time_is_done_at_that_moment() {
    let session = play_to_end("protocol raft\nat 1.2345 s crash n1\nat 1.2345 s restart n1\n");
    assert_eq!(session.now().us(), 1_234_500);
    let [.., (_, wait), (_, crash), (_, restart)] = &session.recipe().commands[..] else { panic!("three") };
    assert!(matches!(wait, Command::Wait { .. }));
    assert_eq!([crash, restart], [&Command::Crash(NodeId(0)), &Command::Restart(NodeId(0))]);
}

#[test]
fn whoever_leads_can_take_the_name_of_another() {
    let lines = "until there is a leader\ncall the leader n4\ncrash n4\nc1 puts x 1 via n2\n";
    let session = play_to_end(&format!("protocol raft\n{lines}"));
    // Of five n2 is elected under this seed, so n4 is called n2.
    let [(_, crash), (_, put)] = &session.recipe().commands[..] else { panic!("two") };
    assert_eq!(crash, &Command::Crash(NodeId(1)));
    assert!(matches!(put, Command::Operate { args, .. } if args[..] == [0, 1, 4]), "{put:?}");
    assert_eq!(
        complaint("protocol raft\npause n4\nresume n4\nuntil there is a leader\ncall the leader n4"),
        "line 5, column 1: n4 keeps its name: a line before has named it"
    );
}

#[test]
fn a_word_is_a_value_wherever_it_is_shown() {
    let text = "protocol raft\nuntil there is a leader\nc1 puts x cat\nuntil c1 is answered\nc1 gets x\nuntil c1 is answered\n\
                c1 adds x by 2\nuntil committed everywhere\n";
    let told = tell(&format!("{text}show logs\nshow c1\n")).unwrap();
    for shown in ["[1 x ← cat]", "[1 x + 2]", "x + 2: 2"] {
        assert!(told.contains(shown), "{shown} in\n{told}");
    }
    let session = play_to_end(text);
    let answers: Vec<_> =
        session.operations().into_iter().map(|own| (own.call, own.returned.unwrap().2)).collect();
    let expected = [("put x cat", "ok"), ("get x", "ok cat"), ("add x 2", "ok 2")];
    assert_eq!(answers, expected.map(|(call, answer)| (call.to_owned(), answer.to_owned())));
    let history = session.history();
    assert_eq!(
        history.operations()[1].end,
        End::Ok { value: Value::list([Value::text("x"), Value::text("cat")]), at: 3 }
    );
    let verdicts = session.frame(&Lens::default()).verdicts;
    assert!(verdicts.iter().all(|verdict| verdict.holds));
}

/// The complaint about a text.
fn complaint(text: &str) -> String {
    match all_systems::parse(text).and_then(|script| script.play()) {
        Ok(_) => panic!("this is played:\n{text}"),
        Err(error) => error.to_string(),
    }
}

#[test]
fn a_slip_is_said_with_its_place_and_what_was_wanted() {
    let run = |lines: &str| complaint(&format!("protocol raft\n{lines}"));
    for (found, wanted) in [
        (complaint(""), "line 1, column 1: there is no run here"),
        (
            complaint("crash n1"),
            "line 1, column 1: wanted the protocol first, such as “protocol raft”, not “crash”",
        ),
        (complaint("protocol rafft"), "line 1, column 10: there is no protocol “rafft”: wanted one of raft"),
        (
            run("with n 99"),
            "line 2, column 8: parameter “n” can't be “99”: wanted a whole number from 1 to 15",
        ),
        (run("with colour 3"), "line 2, column 6: there is no parameter “colour”: wanted one of n, clients"),
        (run("crsh n1"), "line 2, column 1: there is no command “crsh”: wanted one of crash, restart"),
        (
            run("\n  crash n9"),
            "line 3, column 9: wanted somebody: n1 to n5, c1, or a role such as leader, not “n9”",
        ),
        (run("crash leader"), "line 2, column 7: nobody is “leader” now: there are follower, client"),
        (run("crash n1\ncrash n1"), "line 3, column 1: this can't be done: n1 is crashed"),
        (
            run("c1 puts x cow"),
            "line 2, column 11: wanted value: a whole number up to 999, cat, dog, fish, bird, fox, owl, bee, ant, not “cow”",
        ),
        (run("c1 puts x 1000"), "line 2, column 11: wanted value, a whole number from 0 to 999, not “1000”"),
        (run("c1 adds x by cat"), "line 2, column 14: wanted by, a whole number from 0 to 999, not “cat”"),
        (run("c1 puts w 1"), "line 2, column 9: wanted key: x, y, z, not “w”"),
        (run("c1 jumps"), "line 2, column 4: wanted what to do: puts, gets"),
        (run("cut n1, n2"), "line 2, column 11: wanted “|” and the other side"),
        (run("run 400"), "line 2, column 8: wanted a unit after “400” (us, ms, s, min, steps)"),
        (
            run("fire n1 patience"),
            "line 2, column 9: n1 has no running timer “patience”, but election timeout",
        ),
        (
            run("deliver n1 -> n2 HUG"),
            "line 2, column 18: wanted a kind of message (RV or RequestVote, VOTE or",
        ),
        (run("deliver n1 -> n2 AE"), "line 2, column 9: no such message is in flight: there is none"),
        (run("until n1 sings"), "line 2, column 10: “sings” is not something"),
        (
            run("crash servers\nuntil n1 is leader"),
            "line 3, column 7: this never comes true: nothing can happen any more",
        ),
        (
            run("crash servers\nuntil term of n1 is 7"),
            "line 3, column 7: this never comes true: nothing can happen",
        ),
        (run("run 2 s\nat 1 s crash n1"), "line 3, column 1: this time is over: it is "),
        (run("at noon crash n1"), "line 2, column 4: wanted a time, such as 400 ms or 1.5 s, not “noon”"),
        (run("crash n1 now"), "line 2, column 10: wanted the end of the line, not “now”"),
        (run("show \"n1"), "line 2, column 6: this quote is never closed"),
        (run("crash n1\nprotocol paxos"), "line 3, column 1: a text holds one run"),
    ] {
        assert!(found.starts_with(wanted), "\nfound  {found}\nwanted {wanted}");
        assert_eq!(found.lines().count(), 1);
    }
}

#[test]
fn very_much_text_is_refused_before_it_costs_anything() {
    let many = "protocol raft\n".to_owned() + &"#\n".repeat(LINES_MAX);
    assert_eq!(
        complaint(&many),
        format!("line {}, column 1: a run has at most {LINES_MAX} lines", LINES_MAX + 1)
    );
    let long = "step\n".repeat(1_000_000);
    assert!(
        complaint(&long).starts_with("line 1, column 1: the text has 5000000 bytes"),
        "{TEXT_BYTES_MAX} at most"
    );
}

/// Words of the language in any order, with letters lost: each text plays or gets a sentence.
#[test]
fn nonsense_never_does_harm() {
    let mut chance = Chance::new(5);
    let manual = manual();
    let words: Vec<&str> = manual.split_whitespace().collect();
    for _ in 0..3_000 {
        let protocol = catalogue()[chance.below(catalogue().len() as u64) as usize].meta.slug;
        let mut text = format!("protocol {protocol}\n");
        for _ in 0..chance.below(12) {
            let word = words[chance.below(words.len() as u64) as usize];
            let length = if chance.below(9) == 0 { word.chars().count() / 2 } else { usize::MAX };
            text.extend(word.chars().take(length));
            text.push(if chance.below(4) == 0 { '\n' } else { ' ' });
        }
        if let Err(error) = all_systems::parse(&text).and_then(|script| script.play()) {
            let line = text.lines().nth(error.line as usize - 1).unwrap_or_default();
            assert!(error.column as usize <= line.chars().count() + 1, "{error}, in\n{text}");
        }
    }
}

#[test]
fn time_passes_also_where_nothing_happens() {
    let end = |lines: &str| {
        let text = format!(
            "protocol lock\nwith job-ms 0\nlinks take 10 ms\nc1 locks x\nuntil c1 is holder\npause c1\n{lines}\nopen here"
        );
        let frame = open_text(&text).frame(&playground_core::view::Lens::BARE);
        (frame.now.us(), frame.nodes[0].view.role.clone())
    };
    assert_eq!(end("run 900 ms\nrun 900 ms"), (1_820_000, "wrongly sure".into()));
    assert_eq!(end("until 500 ms"), (500_000, "holder".into()));
    assert_eq!(end("run at most 900 ms"), (20_000, "holder".into()));
}

#[test]
fn a_role_that_the_protocol_has_not_is_refused_before_anything_is_played() {
    for (line, column) in
        [("until a1 is not giraffe", 17), ("until there is a giraffe", 18), ("crash first giraffe", 13)]
    {
        let error = all_systems::parse(&format!("protocol paxos\n{line}")).err().unwrap().to_string();
        let wanted = format!(
            "line 2, column {column}: there is no role “giraffe”: use one of proposer, acceptor, learner"
        );
        assert!(error.starts_with(&wanted), "{error}");
    }
    assert!(all_systems::parse("protocol lock\ncrash the lock service").unwrap().play().is_ok());
}

#[test]
fn messages_are_counted_by_kind_from_open_here_or_a_step() {
    let run = "protocol leader-election\nwith n 5, algorithm bully\nuntil n5 is leader\nrun 250 ms\ncrash n5\nopen here
        fire n3 no leader heard\nuntil n4 is leader";
    let counts = |line: &str| {
        let told = tell(&format!("{run}\n{line}"))?;
        Ok::<_, playground_core::script::ScriptError>(told.split_once(line).unwrap().1.trim().to_owned())
    };
    expect_test::expect![[r#"
        > messages sent since step 48: 8
        >   election: 3
        >   answer: 1
        >   coordinator: 4"#]]
    .assert_eq(&counts("show messages sent").unwrap());
    expect_test::expect![[r#"
        > messages sent since step 0: 48
        >   election: 19
        >   answer: 17
        >   coordinator: 8
        >   heartbeat: 4"#]]
    .assert_eq(&counts("show messages sent since step 0").unwrap());
    assert!(counts("show messages sent since step 900").unwrap_err().text.contains("still to come"));
}

#[test]
fn a_number_with_a_thousands_separator_is_not_read_as_two() {
    for line in ["with heartbeat-ms 1,000", "with 1,024 servers", "n1 will choose 1,024", "c1 puts x 1,000"] {
        let error = all_systems::parse(&format!("protocol raft\n{line}")).err().unwrap();
        assert!(error.text.contains("” is ambiguous: write a number without commas"), "{line}: {error}");
    }
}

#[test]
fn a_wait_with_again_that_never_ends_explains_that_word() {
    let mut session = playground_core::registry::open(&playground_core::recipe::Recipe::new("raft")).unwrap();
    let text = "until there is a leader\nisolate leader\nuntil there is a leader again";
    let error = playground_core::script::play_on(&mut session, text).unwrap_err().to_string();
    assert!(error.contains("“again” waits for the condition to turn from false to true"), "{error}");
}
