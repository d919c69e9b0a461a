//! What is asked about an exercise, and which answers are accepted.

use expect_test::expect;
use playground_exercise::generate::{self, Level};
use playground_exercise::question::{Form, Question};
use playground_exercise::{Exercise, Kind};

fn asked(kind: Kind, text: &str) -> String {
    let parts = Question::read(kind, text).unwrap().parts;
    Vec::from_iter(parts.iter().map(|part| format!("{}: {}", part.title, part.answer))).join("; ")
}

#[test]
fn an_ask_line_selects_topics_and_names_in_its_own_order() {
    let diagram = "P: a b\nQ: c d\nask: a -> c\nb ? d\nb ?\ncut: a, c\n";
    let paxos = "A1: promised 5, accepted (3, x)\nA2: promised 5, accepted (5, y)\nA3: promised 3\n";
    let texts = [
        (Kind::Diagram, format!("{diagram}ask: cut, Vectors of d and a # a note\nASK: order; concurrent")),
        (Kind::Paxos, format!("{paxos}ask: propose from A1, A2, chosen")),
        (
            Kind::Raft,
            "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\nask: election S4 S5, majority, safe".into(),
        ),
        (Kind::Raft, "S1: last term 1, last index 3\nS2: last term 2, last index 2\nask: election".into()),
        (Kind::Quorums, "N = 5, R = 2, W = 3\nW = 4".into()),
    ];
    expect![[r#"
        Cut is consistent: yes; Vector of a: (1, 0); Vector of d: (1, 2); b and d: concurrent; Concurrent with b: c and d
        Value to propose after promises from A1 and A2: y; x is chosen, or may have been: no; y is chosen, or may have been: no
        S4 can win an election: no; S5 can win an election: yes; Highest index that is on a majority (0 if none): 2; Highest index that no future leader can overwrite (0 if none): 1
        S1 can win an election: no; S2 can win an election: yes
        Each read overlaps each write (R = 2, W = 3): no; Any two writes overlap (R = 2, W = 3): yes; Failed replicas that reads tolerate (R = 2, W = 3): 3; Failed replicas that writes tolerate (R = 2, W = 3): 2; Any two writes overlap (W = 4): yes; Smallest R for an overlap (W = 4): 2; Failed replicas that writes tolerate (W = 4): 1
    "#]].assert_eq(&String::from_iter(texts.iter().map(|(kind, text)| asked(*kind, text) + "\n")));
    assert!(texts.iter().all(|(kind, text)| Exercise::read(*kind, text).is_ok()));
}

#[test]
fn only_an_answer_that_cannot_be_read_gets_help_and_only_asked_clocks_get_premises() {
    let question = Question::read(Kind::Diagram, "P: a\nQ: b\na -> b\nask: vectors a").unwrap();
    let has_help = |typed| question.parts[0].spelling_help(typed).is_some();
    assert_eq!(["", "1, 0", "7, 7", "77"].map(has_help), [false; 4]);
    assert_eq!(["-1", "P=1, R=0", "1, 0, 0", "1"].map(has_help), [true; 4]);
    let is_right = |typed| question.parts[0].accepts(typed);
    assert_eq!(["1-0", "1/0", "P=1, Q=0", "q:0 p:1", "a = (P: 1, Q: 0)"].map(is_right), [true; 5]);
    assert_eq!(["0-1", "Q=1, P=0", "P=1, P=1", "P: 1"].map(is_right), [false; 4]);
    assert_eq!(question.premises, ["Vectors count every event, in the order P, Q."]);
}

#[test]
fn a_vector_and_a_set_are_accepted_in_their_ordinary_spellings() {
    let parts = Question::read(Kind::Diagram, "P: a b\nQ: c d\na -> c\nb ?\na ?\nask: vectors c, concurrent")
        .unwrap()
        .parts;
    let cases = [
        ("(1, 1)|1 1|⟨1,1⟩|[1;1]|<1, 1>|11|c = (1,1)|（1，1）", "1, 1, 0|1, -1|1||111|(1, 1) or (1, 2)"),
        ("c, d|{d,c}|C and D|c d.|[c; d]", "c|c, d, a|cd|none|"),
        ("none|∅|{}|-|no event", "|b| "),
    ];
    for (part, (right, wrong)) in parts.iter().zip(cases) {
        assert_eq!(right.split('|').find(|answer| !part.accepts(answer)), None);
        assert_eq!(wrong.split('|').find(|answer| part.accepts(answer)), None);
    }
}

/// Returns lines that change the answers to an exercise, but need not change its picture.
fn premise_lines(exercise: &Exercise, kind: Kind) -> Vec<String> {
    match exercise {
        Exercise::Diagram(diagram) => {
            let start = format!("start: {} = 4", diagram.processes[0]);
            let both = format!("{start}\nfirst time: 0");
            vec!["clocks: sends".into(), "first time: 0".into(), start, both]
        }
        Exercise::History(_) => vec!["time: none".into(), "initially 1".into()],
        Exercise::Given(state) if kind == Kind::Raft => {
            state.table.iter().map(|row| format!("down: {}", row[0].text)).collect()
        }
        _ => vec![],
    }
}

/// Returns every example and some random exercises. Each is followed by its variants with a premise.
fn questions_with_premises() -> Vec<Vec<(String, Question)>> {
    let of_kind = |kind: Kind| {
        let examples = kind.examples().iter().map(|(_, text)| (*text).to_owned());
        let random = (0..10).map(move |seed| generate::question(kind, Level::Medium, "", seed).unwrap());
        examples.chain(random).map(move |text| {
            let lines = premise_lines(&Exercise::read(kind, &text).unwrap(), kind);
            // A premise replaces the text's own line on that subject.
            let bare = text.replace("initially 0\n", "").replace("clocks: sends\n", "");
            let variants = lines.iter().map(|line| format!("{bare}{line}\n"));
            let all = [text.clone(), bare.clone()].into_iter().chain(variants);
            all.filter_map(|text| Some((text.clone(), Question::read(kind, &text).ok()?))).collect()
        })
    };
    Kind::ALL.into_iter().flat_map(of_kind).collect()
}

#[test]
fn each_part_has_one_right_answer() {
    for (text, question) in questions_with_premises().into_iter().flatten() {
        for part in &question.parts {
            let options = if let Form::Choice(options) = &part.form {
                &options[..]
            } else {
                std::slice::from_ref(&part.answer)
            };
            assert_eq!(
                options.iter().filter(|option| part.accepts(option)).count(),
                1,
                "{text}{}",
                part.title
            );
        }
    }
}

#[test]
fn a_line_that_changes_a_right_answer_changes_the_premises() {
    let answers = |question: &Question| Vec::from_iter(question.parts.iter().map(|part| part.answer.clone()));
    let mut changed = 0;
    for variants in questions_with_premises() {
        for (at, (text, question)) in variants.iter().enumerate() {
            for (other_text, other) in
                variants[..at].iter().filter(|(_, other)| answers(other) != answers(question))
            {
                assert_ne!(question.premises, other.premises, "{text}\n{other_text}");
                changed += 1;
            }
        }
    }
    expect!["350"].assert_eq(&changed.to_string());
}

#[test]
fn the_premises_say_where_the_clocks_start_and_what_is_overtaken() {
    let question = Question::read(Kind::Diagram, "P: a b\nQ: c\na -> Q lost\nb -> Q\nstart: P = 4").unwrap();
    expect![[r#"
        Before the first event, the Lamport clock is 4 at P. Elsewhere, a first event has the Lamport time 1, unless it is a receipt.
        Vectors count every event, in the order P, Q.
        A message in flight counts as overtaken once a later message is delivered.
        A lost message does not count as overtaken."#]]
    .assert_eq(&question.premises.join("\n"));
}

#[test]
fn nothing_is_asked_twice_or_about_an_event_that_the_picture_does_not_name() {
    let question =
        Question::read(Kind::Diagram, "P: a ~1\nQ: b c~1 c~2\n~1 -> b\na ? b\na ? b\na ? c~1\na ?").unwrap();
    let titles = Vec::from_iter(question.parts.into_iter().map(|own| own.title));
    expect!["Lamport time of a; Vector of a; Lamport time of b; Vector of b; a and b; FIFO delivery; Causal delivery"].assert_eq(&titles.join("; "));
}

#[test]
fn events_are_aligned_only_if_some_times_allow_it() {
    let error = |lines: &str| {
        Exercise::read(Kind::Diagram, &format!("P: a b\nQ: c d\na -> d\n{lines}")).err().map(|own| own.line)
    };
    assert_eq!(
        ["align: a, c\nalign: b d", "align: a, d", "align: b, c\nalign: a, c", "align: a"].map(error),
        [None, Some(4), Some(5), Some(4)]
    );
}
