//! What handlers can do, and what the engine makes of it.

use super::*;
use all_systems::{explore, tell};
use expect_test::expect;
use playground_core::explore::{Bounds, Ending};
use playground_core::script::Predicate;
use playground_core::search::{FindQuery, FindVerdict, Finder, NoProof};
use playground_core::view::Lens;

fn value_of(expression: &str) -> String {
    let session = play(&with_handler("", &format!("node.state.x = String({expression})")), "step");
    assert_eq!(failure(&session), "");
    session.frame(&Lens::default()).nodes[0].headline()
}

#[test]
fn a_step_names_its_handler_its_changes_and_what_it_logged() {
    let source =
        edited(FLOOD, "node.reply(msg);", "console.log('{me}', msg.src, [1], '\\n\\x1b'); node.reply(msg);");
    let told =
        tell(&format!("protocol {}\nn1 broadcasts 7\nstep\nshow n1", start(&source).protocol)).unwrap();
    expect![[r#"
        n1 broadcasts 7
        > n1 runs on.broadcast: messages = [7] — line 6
        > n1 gets {"message":7,"msg_id":1,"type":"broadcast"} from client — line 6
        > n1 logs “{me} client [1]   ” — line 6
        > n1 tells the client {"type":"broadcast_ok","in_reply_to":1} — line 6
        >   n1->n2 GOSS: message 7
        >   n1->n3 GOSS: message 7
        step
        show n1
        > running
        > Fields: messages [7]
        > Requests: last answer broadcast 7: ok
    "#]]
    .assert_eq(told.split_once('\n').unwrap().1);
}

#[test]
fn only_durable_fields_survive_a_crash() {
    let session = play(ELECTION, "fire n1 election; until n1 is leader; crash n1; restart n1");
    let holds = |text| Predicate::parse(&session, text).unwrap().holds(&session, 0);
    assert_eq!(["term of n1 is 1", "votedFor of n1 is n1", "n1 is leader"].map(holds), [true, true, false]);
}

#[test]
fn a_sometimes_property_is_a_condition() {
    let session = play(ELECTION, "until there is a leader; crash leader; until a later election succeeds");
    assert!(Predicate::parse(&session, "term of the leader is more than 1").unwrap().holds(&session, 0));
}

#[test]
fn a_list_contains_only_its_own_numbers() {
    let session = play(&with_handler("", "node.state.x = [-4, 1.5, 'apple']"), "step");
    let holds =
        |value| Predicate::parse(&session, &format!("x of n1 contains {value}")).unwrap().holds(&session, 0);
    assert_eq!(["-4", "1.5", "apple", "4", "5"].map(holds), [true, true, true, false, false]);
}

#[test]
fn a_random_start_gives_no_proof() {
    for (delay, is_random) in [("1, 9", false), ("1 + node.random(9)", true)] {
        let source = edited(&with_handler("", ""), "'tick', 5", &format!("'tick', {delay}"));
        assert_eq!(explore(&start(&source), Bounds::default()).unwrap().omissions().choices, is_random);
    }
}

#[test]
fn parameters_and_prefixes_reach_the_handlers() {
    let source = "export default { nodes: { t: 1, p: 3 }, params: { waitMs: 5, fast: false, mode: ['a', 'b'] }, state: { x: 0 },
        start(node) { node.state.x = [node.peers, node.params] } }";
    let recipe = Recipe { params: vec![("n".into(), 2), ("mode".into(), 1)], ..start(source) };
    let frame = all_systems::open(&recipe).unwrap().frame(&Lens::default());
    assert_eq!(frame.nodes[1].headline(), "[[t1, p2], {fast: false, mode: b, n: 2, waitMs: 5}]");
}

#[test]
fn time_randomness_and_math_have_fixed_values() {
    let values = [
        "node.now()",
        "[1, 2, 3, 4, 5].map(() => node.random(100))",
        "Math.random()",
        "[Math.sin(1), Math.pow(2, 0.5), Math.pow(1, NaN), Math.hypot(3, 4)]",
    ];
    expect![[r#"
        "5"
        40,8,56,53,13
        "0.7874445649795234"
        0.8414709848078965,1.4142135623730951,NaN,5"#]]
    .assert_eq(&values.map(value_of).join("\n"));
    assert_eq!(value_of("(() => { try { return node.now() } catch { return -1 } })()"), "\"5\"");
}

#[test]
fn a_program_reaches_only_deterministic_globals() {
    expect!["Array,BigInt,Boolean,Date,Error,Infinity,Iterator,JSON,Map,Math,NaN,Number,Object,Promise,RangeError,ReferenceError,Reflect,RegExp,Set,String,Symbol,SyntaxError,TypeError,console,eval,fetch,globalThis,isFinite,isNaN,parseFloat,parseInt,performance,setInterval,setTimeout,structuredClone,undefined"].assert_eq(&value_of(
        "Reflect.ownKeys(globalThis).filter((name) => typeof name === 'string').sort()",
    ));
    assert_eq!(
        value_of("[typeof running, typeof fail, (() => {}).constructor('return typeof NODE')()]"),
        "undefined,undefined,undefined"
    );
}

#[test]
fn a_source_is_the_same_however_it_was_saved() {
    assert_eq!(start(&format!("\u{feff}{}\r\n", FLOOD.replace('\n', "\r\n"))), start(FLOOD));
}

#[test]
fn the_model_checker_tries_each_choice_and_admits_what_it_leaves_out() {
    let search = |body: &str| {
        let source = edited(
            &with_handler("", body),
            "nodes: 1,",
            "nodes: 1, always: { small: ([{ state }]) => state.x < 9 },",
        );
        let mut search = explore(&start(&source), Bounds::default()).unwrap();
        (search.run(100_000).ended.unwrap(), search.omissions().choices || search.omissions().clocks)
    };
    assert_eq!(search("node.state.x = node.random(3) * node.random(4)"), (Ending::Complete, false));
    assert_eq!(search("node.state.x = node.random(4) * node.random(4)"), (Ending::Violation, false));
    assert_eq!(search("node.state.x = Math.random()"), (Ending::Complete, true));
    assert_eq!(search("node.state.x = node.now()"), (Ending::Complete, true));
    assert_eq!(search("globalThis.count = 1"), (Ending::Violation, false));
}

#[test]
fn a_search_that_meets_an_error_or_reads_a_field_proves_nothing() {
    for (body, condition, verdict) in [
        ("node.state.x = 1", "large", FindVerdict::Impossible),
        ("node.state.x = 1", "x of n1 is 9", FindVerdict::NotFound(NoProof::ProgramFields)),
        ("node.state.x = typo", "large", FindVerdict::NotFound(NoProof::Errors)),
        ("node.state.x = null", "large", FindVerdict::NotFound(NoProof::Errors)),
    ] {
        let property = "nodes: 1, sometimes: { large: ([{ state }]) => state.x.valueOf() > 8 },";
        let start = start(&edited(&with_handler("", body), "nodes: 1,", property));
        let query = FindQuery { faults: 0, timers: 1, runs: 0, ..FindQuery::new(condition) };
        let mut finder = Finder::new(all_systems::find(&start.protocol).unwrap(), &start, query).unwrap();
        assert_eq!(finder.finish(), verdict, "{body}");
    }
}

#[test]
fn a_handler_that_throws_keeps_its_message_and_its_log() {
    let mut session =
        play(&edited(FLOOD, "node.reply(msg);", "node.log('here'); msg.a.b"), "n1 broadcasts 7");
    let whys = session.steps(1..2).remove(0).whys;
    expect![[r#"
        n1 runs on.broadcast
        n1 gets {"message":7,"msg_id":1,"type":"broadcast"} from client
        n1 logs “here”
        n1 has stopped: line 8: on.broadcast fails: cannot read property 'b' of undefined"#]]
    .assert_eq(&Vec::from_iter(whys.iter().map(|why| why.sentence.plain())).join("\n"));
}

#[test]
fn the_check_of_a_history_agrees_with_the_workload() {
    use playground_service::history;
    let forgetful = edited(RAFT, "values[key] = value ?? to;", "");
    let requests = "until there is a leader; leader reads 0; run 1 s; leader writes 0 0; run 1 s; leader reads 0; run 1 s";
    for (source, lines, verdict) in [
        (RAFT, requests, "Linearizable"),
        (&forgetful, requests, "Not linearizable"),
        (FLOOD, "n1 broadcasts 7; n1 reads", "Nothing was checked"),
    ] {
        let session = play(source, lines);
        let mut check = history::Check::new(history::Input::of_session(&session), 10_000).unwrap();
        check.advance_until(|_| false);
        assert_eq!(check.weaker().title, verdict);
        assert_eq!(failure(&session).is_empty(), verdict != "Not linearizable");
    }
}

#[test]
fn the_console_has_its_usual_functions() {
    let body = "console.assert(true, 'no'); console.assert(0, 'x is', 0); console.table([{ a: 1 }]); console.group('g'); console.groupEnd();
        console.time('t'); console.timeEnd('t'); console.count(); console.dir(new Set([1])); console.trace('here')";
    let mut session = play(&with_handler("", body), "step");
    assert_eq!(logs(&mut session), ["Assertion failed: x is 0", r#"0: {"a":1}"#, "g", "Set [1]", "here"]);
}

#[test]
fn names_can_have_any_letter() {
    let source = "const importância = 2, éif = 1, número1n = 0, 数 = () => importância + éif + número1n;
        export default { nodes: 1, state: { größe: 0 }, start: (node) => node.setTimer('später', 5),
            timers: { später: (node) => node.send('n1', { type: 'привет' }) }, on: { привет(node) { node.state.größe = 数() } } }";
    let session = play(source, "fire n1 später; deliver привет");
    assert!(Predicate::parse(&session, "größe of n1 is 3").unwrap().holds(&session, 0));
}
