//! The cards, labels and arrangement of programs.

use crate::{load, play};
use expect_test::expect;
use playground_core::session::Session;
use playground_core::view::{Lens, NodeCard, Rank, Tone, TopologyPlace};

/// Describes the cluster diagram at the current step as text: one line for the layout, one for each node, and one for the message labels.
pub(crate) fn describe(session: &mut Session) -> String {
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    let links = Vec::from_iter(frame.annotations.links.iter().map(|(from, to)| (from.0, to.0)));
    let mut lines = vec![format!(
        "{:?} {links:?} about “{}”",
        frame.annotations.arrangement,
        frame.annotations.subject.say(frame.roster())
    )];
    for (node, card) in frame.nodes.iter().zip(frame.cards().cloned()) {
        let mut parts = vec![node.name.to_string(), card.role, card.value];
        parts.extend(card.epoch.map(|epoch| epoch.text + if epoch.is_old { " (old)" } else { "" }));
        parts.extend(card.counters.iter().map(ToString::to_string));
        parts.extend((card.rank == Rank::Leads).then(|| "leads".into()));
        parts.extend(card.is_byzantine.then(|| "Byzantine".into()));
        parts.retain(|part| !part.is_empty());
        lines.push(parts.join(" | "));
    }
    lines.push(format!(
        "[{}]",
        Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.as_deref())).join("; ")
    ));
    lines.join("\n")
}

/// Returns a program in which n1 pings n2 on start-up. `show` becomes the content of its `show` object, on line 3.
fn showing(show: &str) -> String {
    format!(
        "export default {{ state: {{ x: 0 }}, on: {{ ping(node, msg) {{ node.state.x = msg.x }} }},
        start(node) {{ if (node.id === 'n1') node.send('n2', {{ type: 'ping', x: 7 }}) }},
        show: {{ {show} }} }}"
    )
}

#[test]
fn a_program_that_says_nothing_gets_words_and_named_values() {
    let source = "export default { nodes: { c: 1, p: 2 }, roles: ['ready'], durable: ['role'],
        state: { role: 'ready', seen: [1] }, on: { requestVote() {}, vote() {}, read_ok() {} },
        start(node) {
            if (node.id !== 'c1') return;
            node.state.seen = [100, 200, 300, 400];
            for (const body of [
                { type: 'requestVote', term: 1, last: 2 }, { type: 'vote', term: 1, granted: false },
                { type: 'vote', for: 'p1', msg_id: 4 }, { type: 'read_ok', key: 1, value: 25 },
                { type: 'read_ok', key: 1 }, { type: 'read_ok', value: node.state.seen },
            ]) node.send('p1', body);
        } }";
    expect![[r#"
        Above(n1) [] about “”
        c1 | ready | seen: 4 items
        p1 | ready | seen = [1]
        p2 | ready
        [request vote; vote not granted; vote p1; read ok 25; read ok key 1; read ok]"#]]
    .assert_eq(&describe(&mut play(source, "crash p2")));
}

#[test]
fn a_program_sets_cards_labels_links_and_the_subject() {
    let source = showing(
        "arrangement: 'line', label: ({ x }) => `set ${x}`, topology: (nodes, { current }) => ({
            subject: { round: 2, sender: current?.from }, links: [['n1', 'n2']], cards: [
                { leader: true, epoch: { text: 'term 1', old: true }, counter: { text: 'acks', count: ['n1'], needed: 2 } },
                { counter: { text: 'pings', count: +!!nodes[1].state.x, needed: 1 } },
                { role: 'spy', value: 'more letters than a card has room for', byzantine: true },
            ] })",
    );
    let steps = ["", "step", "step; crash n1"].map(|lines| describe(&mut play(&source, lines)));
    expect![[r#"
        Line [(0, 1)] about “round 2”
        n1 | node | x = 0 | term 1 (old) | acks 1 of 2 | leads
        n2 | node | x = 0 | pings 0 of 1
        n3 | spy | more letters than a… | Byzantine
        [set 7]
        Line [(0, 1)] about “round 2, sender n1”
        n1 | node | x = 0 | term 1 (old) | acks 1 of 2 | leads
        n2 | node | x = 7 | pings 1 of 1
        n3 | spy | more letters than a… | Byzantine
        []
        Line [(0, 1)] about “round 2”
        n1 | node | term 1 (old) | leads
        n2 | node | x = 7
        n3 | spy | more letters than a… | Byzantine
        []"#]]
    .assert_eq(&steps.join("\n"));
    assert_eq!(play(&source, "step").fingerprint(), play(&showing(""), "step").fingerprint());
}

#[test]
fn a_wrong_declaration_is_refused() {
    let errors = ["label: 'x'", "topology: true", "arrangement: 'star'"];
    expect![[r#"
        line 3: “show” needs a function under label
        line 3: “show” needs a function under topology
        line 3: “show” needs the names of fields under headline, log or commit; fields, logs or timeline under figure; ring, line or hub under arrangement; beside, narrow or above under place; a text for each group under crash; functions under label and topology; and a number under steps"#]].assert_eq(&errors.map(|show| load(&showing(show)).err().expect(show).to_string()).join("\n"));
}

#[test]
fn a_wrong_result_is_reported_in_the_figure_and_leaves_the_defaults() {
    let errors = [
        "label: () => []",
        "label: (body) => body.a.b",
        "topology() { for (;;); }",
        "topology: () => ({ cards: { n1: {} } })",
        "topology: () => ({ cards: [{ role: 'a' }, { leeder: true }] })",
        "topology: () => ({ cards: [{ epoch: {} }] })",
        "topology: () => ({ cards: [{ counter: { text: 'a', count: 1 } }] })",
        "topology: () => ({ cards: [{ counter: { text: 'a', count: ['n1', 'n1'], needed: 2 } }] })",
        "topology: () => ({ links: [['n1', 'n4']] })",
        "topology: () => ({ links: [['n1']] })",
        "topology: () => ({ phases: {} })",
        "topology: () => ({ phases: { names: ['a', 'a'] } })",
        "topology: () => ({ phases: { names: [...'abcdefg'] } })",
        "topology: () => ({ phases: { names: ['a', 'b'], current: 'c' } })",
        "topology: () => ({ subject: 1 })",
        "topology: () => ({ subject: { term: 'x' } })",
    ]
    .map(|show| {
        let mut session = play(&showing(show), "");
        assert_eq!(describe(&mut session), describe(&mut play(&showing(""), "")), "{show}");
        session.figures().remove(0).conclusion
    });
    expect![[r#"
        “show.label” needs a string
        line 3: show.label fails: cannot read property 'b' of undefined
        line 3: show.topology fails: it takes more than a million branches and calls. A loop may be endless
        “show.topology.cards” needs a list of at most 3 items
        “show.topology.cards[1]” has no key “leeder”: wanted one of role, value, tone, leader, byzantine, epoch, counter, name, replicas, hideTimers (did you mean “leader”?)
        “show.topology.cards[0].epoch.text” needs a word or two
        “show.topology.cards[0].counter.needed” needs a whole number from 1 to 999
        “show.topology.cards[0].counter.count” needs different nodes
        “show.topology.links[0][1]” needs one of n1, n2, n3
        “show.topology.links[0]” needs two nodes
        “show.topology.phases.names” needs at least one name
        “show.topology.phases.names[1]” needs a name of its own
        “show.topology.phases.names” needs a list of at most 6 items
        “show.topology.phases.current” needs one of a, b
        “show.topology.subject” needs an object with at most 3 keys
        “show.topology.subject.term” needs a whole number or a node"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn under_a_spec_the_topology_sees_all_fields_and_other_keys_of_its_name_are_ignored() {
    let own = showing(
        "topology: ([{ state }]) => ({ cards: [{ value: `own ${state.x}` }] }) }, label: 1, topology: { n1: ['n2']",
    );
    expect![[r#"
        Ring [] about “”
        n1 | node | own 0
        n2 | node | x = 0
        [ping 7]"#]]
    .assert_eq(&describe(&mut play(&format!("{own}\n//# spec\nexport default {{ nodes: 2 }}"), "")));
}

#[test]
fn a_figure_sees_the_current_step_but_no_past_that_it_has_not_asked_for() {
    let source = showing("}, figure: (_, run) => ({ title: JSON.stringify(run), ring: {} }), about: {");
    let titles = ["step", "step; pause n2"].map(|lines| play(&source, lines).figures().remove(0).title);
    expect![[r#"
        {"params":{"n":3},"steps":[],"messages":[],"crashes":[],"current":{"node":"n2","before":{"x":0},"from":"n1","body":{"type":"ping","x":7}},"paused":[],"violations":[],"calls":[],"spans":[],"sinceMs":0,"nowMs":13.924,"step":1,"example":null,"anomalies":{}}
        {"params":{"n":3},"steps":[],"messages":[],"crashes":[],"current":null,"paused":["n2"],"violations":[],"calls":[],"spans":[],"sinceMs":13.924,"nowMs":13.924,"step":2,"example":null,"anomalies":{}}"#]].assert_eq(&titles.join("\n"));
}

#[test]
fn a_program_shows_its_architecture_and_colours_its_messages() {
    let source = showing(
        "place: 'above', label: (body, { word }) => ({ text: word, tone: 2, data: true }),
        topology: () => ({ rows: [['n2'], ['n1']], unused: ['n3'], cards: [{ name: 'Alice', replicas: 3 }],
            unsimulated: { text: 'clocks', nodes: ['n1'] } }) }, params: { word: ['tea', 'coffee']",
    );
    let mut session = play(&source, "");
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    assert_eq!(frame.annotations.topology_place, TopologyPlace::Above);
    assert_eq!(Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.as_deref())), ["tea"]);
    assert_eq!(frame.flights[0].look.map(|look| (look.tone, look.is_data)), Some((Some(Tone::C), true)));
    assert_eq!(format!("{:?} {:?}", frame.annotations.rows, frame.annotations.unused), "[[n2], [n1]] [n3]");
    let NodeCard { nickname, replicas, .. } = frame.nodes[0].card();
    assert_eq!((nickname.as_str(), *replicas), ("Alice", 3));
    assert_eq!(frame.annotations.unsimulated.unwrap().text, "clocks");
}

#[test]
fn rows_must_place_each_node_once() {
    for rows in ["[['n1', 'n2']]", "[['n1', 'n3'], ['n2', 'n3']]"] {
        let mut session = play(&showing(&format!("topology: () => ({{ rows: {rows} }})")), "");
        assert_eq!(session.figures()[0].conclusion, "“show.topology.rows” needs n3 in exactly one row");
    }
}

#[test]
fn a_crash_is_worded_by_what_the_node_loses() {
    let program =
        |keys: &str| format!("export default {{ nodes: {{ a: 1, b: 1 }}, state: {{ x: 0 }}, {keys} }}");
    let kept =
        ["a1 crashes: it loses its memory and keeps its disk", "a1 restarts from the state on its disk"];
    for (keys, expected) in [
        ("", ["a1 crashes, and loses all its state", "a1 restarts"]),
        ("show: { crash: { a: 'forgets x' } }", ["a1 crashes, and forgets x", "a1 restarts"]),
        ("durable: ['x'], show: { crash: { b: 'forgets x' } }", kept),
    ] {
        let steps = crate::play(&program(keys), "crash a1; restart a1").steps(1..3);
        assert_eq!(Vec::from_iter(steps.iter().map(|step| step.title.plain())), expected);
    }
    for (keys, needed) in [
        ("show: { crash: { c: 'x' } }", "a prefix of “nodes” under crash, not “c”"),
        ("show: { crash: { a: '' } }", "1 to 100 characters under crash.a"),
    ] {
        assert_eq!(load(&program(keys)).err().unwrap().to_string(), format!("line 1: “show” needs {needed}"));
    }
}
