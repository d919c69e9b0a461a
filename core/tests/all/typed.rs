//! Runs as people type them: a first draft plays as its plain form does, a near miss gets a suggestion, and a line that does less
//! than it seems to say gets a note. In the tables, ` ; ` stands for a line end.

use crate::support::open_text;
use all_systems::tell;
use playground_core::recipe::Recipe;
use playground_core::registry::{Systems as _, catalogue};
use playground_core::script::first_at_which;
use playground_core::view::Lens;

fn text(row: &str) -> String {
    row.replace(" ; ", "\n")
}

fn recipe(text: &str) -> Result<Recipe, String> {
    let played = all_systems::parse(text).and_then(|script| script.play());
    played.map(|opened| opened.session.recipe()).map_err(|error| error.to_string())
}

/// The lines that `tell` adds to a text.
fn output(row: &str) -> Vec<String> {
    let told = tell(&text(row)).unwrap_or_else(|error| panic!("{row}: {error}"));
    told.lines().filter_map(|line| line.strip_prefix("> ")).map(String::from).collect()
}

/// Asserts that a table of cases has no problems.
fn assert_none(problems: impl Iterator<Item = String>) {
    let problems: Vec<_> = problems.collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_first_draft_plays_as_its_plain_form_does() {
    let rows: Vec<_> = include_str!("typed/drafts.txt").lines().filter(|row| !row.starts_with('#')).collect();
    let pairs: Vec<_> = rows.split(|row| row.is_empty()).filter(|pair| !pair.is_empty()).collect();
    assert_none(pairs.iter().filter_map(|pair| {
        let [draft, plain] = pair else { panic!("wanted a draft and its plain form: {pair:?}") };
        let (found, wanted) = (recipe(&text(draft)), recipe(&text(plain)));
        (found != wanted || wanted.is_err())
            .then(|| format!("{draft}\n  found  {found:?}\n  wanted {wanted:?}"))
    }));
    for pair in &pairs {
        assert_eq!(
            all_systems::catalogue().slug_in(&text(pair[0])),
            pair[1].split(' ').nth(1),
            "{}",
            pair[0]
        );
    }
    for entry in catalogue() {
        assert!(
            pairs.iter().any(|pair| pair[1].split(' ').nth(1) == Some(entry.meta.slug)),
            "{}",
            entry.meta.slug
        );
    }
}

#[test]
fn a_text_plays_alike_however_it_was_saved_or_pasted() {
    let plain = "protocol raft\nwith n 3\n# a comment\nuntil there is a leader\ncrash leader\nrun 400 ms\n";
    let wanted = recipe(plain).unwrap();
    for variant in [
        format!("\u{feff}{plain}"),
        plain.replace('\n', "\r"),
        plain.replace('\n', "\r\r\n"),
        plain.replace("crash", "\u{1b}[1;31mcrash\u{1b}[0m"),
        plain.replace("leader", "lea\u{200b}der"),
        format!("```text\n{plain}```\n"),
        plain.to_uppercase(),
        plain.replace('\n', ".\n"),
        plain.lines().flat_map(|line| ["  ", line, "\n  > output\n"]).collect(),
    ] {
        assert_eq!(recipe(&variant), Ok(wanted.clone()), "{variant:?}");
        assert_eq!(recipe(&tell(&variant).unwrap()), Ok(wanted.clone()), "{variant:?}");
    }
    assert!(recipe("protocol raft\r\rcrsh n1").unwrap_err().starts_with("line 3, column 1"));
}

#[test]
fn a_near_miss_gets_a_suggestion() {
    let cases = [
        ("protocol rafft", "raft"),
        ("raft", "protocol raft"),
        ("protocol raft ; crsh n1", "crash"),
        ("protocol raft ; stop n1", "crash” or “pause"),
        ("protocol raft ; step 3", "run 3 steps” or “until step 3"),
        ("protocol raft ; crash leeder", "leader"),
        ("protocol raft ; crash master", "leader"),
        ("protocol raft ; crash client1", "c1"),
        ("protocol anti-entropy ; crash n1", "r1"),
        ("protocol raft ; call n1 old ; crash olf", "old"),
        ("protocol raft ; with pre-vot on", "pre-vote"),
        ("protocol lock ; with 3 nodes", "n"),
        ("protocol raft ; with heartbeat 20", "heartbeat-ms 20"),
        ("protocol gossip ; with mode rumor mongering", "rumour mongering"),
        ("protocol raft ; c1 putz x 1", "puts"),
        ("protocol paxos ; p1 proposes aple", "apple"),
        ("protocol raft ; run 2 secnds", "seconds"),
        ("protocol raft ; links loose 5 %", "lose"),
        ("protocol raft ; show proprties", "properties"),
        ("protocol raft ; drop n1 -> n2 AppendEntry", "AppendEntries"),
        ("protocol raft ; fire n1 election timout", "election timeout"),
        ("protocol raft ; crash servers ; until trem of n1 is 2", "term"),
        ("protocol raft ; crash servers ; until entry 1 comitted at n1", "committed"),
        ("protocol raft ; until leader is n2", "n2 is leader"),
        ("protocol crdt ; until converged", "the replicas converge"),
    ];
    assert_none(cases.iter().filter_map(|(row, meant)| {
        let error = recipe(&text(row)).err().unwrap_or_default();
        (!error.ends_with(&format!(" (did you mean “{meant}”?)"))).then(|| format!("{row}: {error}"))
    }));
    assert!(!recipe("protocol raft\ncrash giraffe").unwrap_err().contains("did you mean"));
}

#[test]
fn a_line_with_two_readings_is_refused() {
    for (line, why) in [
        ("partition n1, n2", "wanted “|” and the other side"),
        ("crash follower n2", "wanted the end of the line, not “n2”"),
        ("run 1,5 s", "a fraction is written with a point"),
        ("crash n1; run 1 s", "wanted one statement a line"),
        ("crash n1 ; seed 2", "stand right after “protocol”"),
        ("with heartbeat-ms 1.5 ms", "wanted a whole number"),
    ] {
        let error = recipe(&text(&format!("protocol raft ; {line}"))).unwrap_err();
        assert!(error.contains(why), "{line}: {error}");
    }
}

#[test]
fn a_line_that_does_less_than_it_seems_to_gets_a_note() {
    let cases = [
        (
            "raft ; until there is a leader ; crash leader ; wait 2 s",
            "of 2 s passed: “wait” stops at the next event",
        ),
        ("raft ; crash everybody ; run at most 2 s", "only 0 ms of 2 s passed"),
        ("raft ; run 1 s ; until 400 ms", "it is 1 s already, so nothing ran"),
        ("raft ; until there is a leader ; isolate leader ; until there is a leader", "this is true already"),
        ("raft ; until matchIndex of n2 at n1 is not 2", "true only because n1 has no “matchIndex of n2”"),
        ("raft ; c1 puts x 1 via n1-n3", "one node is needed here, so n1 stands for these 3"),
        ("raft ; crash n1 ; heal", "no link was cut, so nothing changed"),
        ("raft ; cut n1 -> n2 ; heal n2 -> n1", "none of these links was cut"),
        ("raft ; cut everybody | others", "no link was cut: there is none"),
        ("raft ; drop all n1 -> n2", "no such message is in flight"),
        ("raft ; settle", "no message is in flight"),
        ("raft ; with clients 0 ; crash clients", "these words mean no node"),
        ("raft ; crash n2 ; restart servers", "this applies only to n2"),
        ("raft ; links take 50 ms ; links lose 1 %", "“take 50 ms” no longer applies"),
        ("raft ; clock of n1 runs 900000 ppm fast", "the drift is 500000 ppm"),
        ("raft ; c1 puts x 1 ; delay c1 -> n1 by 2 min", "the delay is 60 s"),
        ("raft ; c1 puts x", "“value” is not given"),
        ("raft ; c1 puts x 1 via n9", "this run has no n9"),
        ("paxos ; a1 proposes apple", "the operation was refused: a1 rejects the request"),
        ("raft ; until there is a leader ; call the leader n1", "n2 and n1 swap names"),
    ];
    assert_none(cases.iter().filter_map(|(row, wanted)| {
        let row = format!("protocol {row}");
        let (_, notes, _) = all_systems::parse(&text(&row)).unwrap().play_with_notes(&mut |_| ()).unwrap();
        let is_right = matches!(&notes[..], [note] if note.text.contains(wanted)
            && note.line as usize == text(&row).lines().count()
            && output(&row).last() == Some(&format!("note: {}", note.text)));
        (!is_right).then(|| format!("{row}: {notes:?}"))
    }));
    let plain = "protocol raft ; wait 1 ms ; until there is a leader ; cut n1 | others ; c1 puts x 1 ; run 1 s ; heal ; \
                 links take 5 ms ; links take 9 ms, lose 1 % ; links behave as usual ; run at most 1 s ; until n1 is up";
    assert_eq!(all_systems::parse(&text(plain)).unwrap().play_with_notes(&mut |_| ()).unwrap().1, []);
}

#[test]
fn output_uses_the_names_that_call_has_given() {
    let lines = output(
        "protocol raft ; until there is a leader ; call the leader n1 ; c1 puts x 1 via n1 ; show logs of leader",
    );
    assert!(lines[1].starts_with("c1 sends command 1 to n1"), "{lines:?}");
    assert!(lines[3].starts_with("n1 leader in term 1"), "{lines:?}");
}

#[test]
fn crashed_and_paused_nodes_are_marked_in_every_protocol() {
    for entry in catalogue() {
        let slug = entry.meta.slug;
        for (verb, mark) in [("crash", "crashed"), ("pause", "paused")] {
            let first_line = |lines: &str| output(&format!("protocol {slug} ; {lines}")).remove(0);
            assert!(!first_line("show logs").contains(mark), "{slug}");
            for show in ["logs", "it", mark] {
                let line = first_line(&format!("call first servers it ; {verb} it ; show {show}"));
                assert!(line.contains(mark), "{slug}, show {show}: {line}");
            }
        }
    }
}

#[test]
fn show_takes_the_words_for_nodes() {
    let shown = |who: &str| {
        let lines = output(&format!(
            "protocol raft ; with n 3 ; until there is a leader ; call the leader old ; show {who}"
        ));
        let names = lines
            .iter()
            .filter_map(|line| line.split(' ').next())
            .filter(|word| word.ends_with(char::is_numeric));
        names.collect::<Vec<_>>().join(" ")
    };
    let words = ["leader", "old", "followers", "clients", "everybody", "n1, n3", "servers but old"];
    assert_eq!(words.map(shown), ["n2", "n2", "n1 n3", "c1", "n1 n2 n3 c1", "n1 n3", "n1 n3"]);
    for synonym in ["anomalies", "verdicts"] {
        assert_eq!(output(&format!("protocol raft ; show {synonym}")), ["all properties hold"]);
    }
}

#[test]
fn three_sides_are_cut_from_each_other() {
    let text = "protocol raft\nwith n 4, clients 0\ncut n1 | n2 | others\nopen here";
    let session = open_text(text);
    let cuts = session.frame(&Lens::BARE).cuts;
    assert_eq!(cuts.len(), 4 * 3 - 2);
    assert!(cuts.iter().all(|cut| cut.from.0.min(cut.to.0) < 2), "n3 and n4 stay connected");
}

#[test]
fn a_goal_counts_however_long_ago_it_was_reached() {
    let text = "protocol raft\ncrash n1\nrestart n1\nuntil step 30000\nopen here";
    let mut session = open_text(text);
    assert_eq!(first_at_which(&mut session, "n1 is crashed", 2), Ok(None));
    assert_eq!(first_at_which(&mut session, "n1 is crashed", 0), Ok(Some(1)));
}

#[test]
fn a_goal_is_read_as_a_line_is() {
    let first = |goal: &str| {
        let mut session = open_text("protocol raft\nrun 1 s\nopen here");
        first_at_which(&mut session, goal, 0).map_err(|error| error.text)
    };
    let wanted = first("there is a leader");
    assert!(matches!(wanted, Ok(Some(1..))));
    for goal in
        ["There Is A Leader.", "\u{feff}until a leader is elected", "N2 IS LEADER", "any server is leader"]
    {
        assert_eq!(first(goal), wanted, "{goal}");
    }
    assert!(first("n2 is leeder").unwrap_err().ends_with("(did you mean “leader”?)"));
    assert!(
        first("a deleted key comes back").unwrap_err().starts_with("raft has no anomaly “resurrected key”")
    );
}

#[test]
fn a_wait_for_an_anomaly_that_the_protocol_lacks_fails_at_once() {
    let error = recipe("protocol raft\nuntil A deleted key comes back.").unwrap_err();
    assert!(error.starts_with("line 2, column 7: raft has no anomaly “resurrected key”"), "{error}");
}

#[test]
fn a_condition_that_no_node_can_meet_is_refused_when_it_is_read() {
    let error = recipe("protocol raft\nuntil a follower is leader").unwrap_err();
    assert!(error.contains("a node has one role at a time"), "{error}");
}
