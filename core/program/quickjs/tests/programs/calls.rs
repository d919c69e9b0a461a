//! Timers with keys, calls with timeouts, and clients that are nodes.

use super::*;
use expect_test::expect;

/// A program that sends n2 a `ping` with `node.call` for each request, and logs the reply or the timeout.
const CALLER: &str = "export default { nodes: 2, requests: { ask: { word: 9 } }, on: {
    ask: (node, msg) => node.call('n2', { type: 'ping' }, 100, { word: msg.word }),
    ping: (node, msg) => node.reply(msg),
    ping_ok: (node, msg, context) => node.log('reply', context),
  }, timeouts: { ping: (node, call) => node.log('timeout', call) } }";

/// A program with a register on one server, and two clients that retry each request until they get a reply.
const REGISTER: &str = "export default { nodes: { c: 2, s: 1 }, clients: 'c', workload: 'register', faults: ['partition', 'loss', 'delay'],
  state: { values: new Map(), answers: new Map() },
  on: {
    read: ask, write: ask,
    execute(node, msg) {
      const { values, answers } = node.state, { type, key, value, msg_id } = msg.request;
      if (answers.has(msg_id)) return node.reply(msg, answers.get(msg_id));
      if (type === 'write') values.set(key, value);
      answers.set(msg_id, { value: values.get(key) });
      node.reply(msg, answers.get(msg_id));
    },
    execute_ok: (node, { value }, request) => node.reply(request, { value }),
  },
  timeouts: { execute: (node, { context }) => ask(node, context) } };
  function ask(node, request) { node.call('s1', { type: 'execute', request }, 100, request) }";

fn timers_after(start: &str) -> Vec<String> {
    let source = format!(
        "export default {{ start(node) {{ if (node.id === 'n1') {{ {start} }} }},
            timers: {{ retry: (node, key, data) => node.log(node.now(), key, data) }} }}"
    );
    let mut session = play(&source, "run 1 s");
    assert_eq!(failure(&session), "");
    logs(&mut session)
}

#[test]
fn each_key_has_a_timer_of_its_own() {
    assert_eq!(
        timers_after(
            "node.peers.forEach((peer, at) => node.setTimer('retry', 50 - at, { peer }, [at])); node.setTimer('retry', 60)"
        ),
        [r#"49 {"peer":"n3"} [1]"#, r#"50 {"peer":"n2"} [0]"#, "60 null undefined"]
    );
    assert_eq!(timers_after("node.setTimer('retry', 7, 7, { a: 1 })"), [r#"7 {"a":1} null"#]);
}

#[test]
fn a_key_restarts_or_clears_only_its_timer() {
    let two =
        "node.setTimer('retry', 5, { a: 1, b: 2 }, 'old'); node.setTimer('retry', 6, { a: 2 }, 'other');";
    assert_eq!(
        timers_after(&format!("{two} node.setTimer('retry', 9, {{ b: 2, a: 1 }}, 'new')")),
        [r#"6 {"a":2} other"#, r#"9 {"b":2,"a":1} new"#]
    );
    assert_eq!(
        timers_after(&format!("{two} node.clearTimer('retry', {{ b: 2, a: 1 }})")),
        [r#"6 {"a":2} other"#]
    );
    assert_eq!(timers_after(&format!("{two} node.clearTimer('retry')")), [""; 0]);
}

#[test]
fn a_misused_key_or_call_is_explained() {
    let errors = [
        "node.setTimer('tick', 50, 'n2')",
        "node.setTimer('tick', 50, { id: 1 }); node.clearTimer('tick', 1)",
        "for (let id = 0; id <= 1000; id++) node.setTimer('tick', 50, { id })",
        "for (let id = 0; ; id++) node.setTimer('tick', 50, { id })",
        "node.call('n1', { type: 'ping' }, 100)",
    ]
    .map(|body| failure(&play(&with_handler("", body), "step")));
    expect![[r#"
        no-errors at 1: n1, line 4: timers.tick fails: wanted a delay from 1 to 3600000 ms, or two with the shorter first, not 50,n2. A key is an object, as in node.setTimer("retry", 50, { peer })
        no-errors at 1: n1, line 4: timers.tick fails: a key is an object, as in node.clearTimer("retry", { peer })
        no-errors at 1: n1, line 4: timers.tick fails: it has more than 1000 keyed timers and open calls
        no-errors at 1: n1, line 4: timers.tick fails: it takes more than a million branches and calls. A loop may be endless
        no-errors at 1: n1, line 4: timers.tick fails: there is no handler timeouts.ping"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn a_call_ends_once_with_its_reply_or_its_timeout() {
    let (reply, timeout) =
        (r#"reply {"word":7}"#, r#"timeout {"to":"n2","body":{"type":"ping"},"context":{"word":7}}"#);
    for (lines, ends) in [
        ("n1 ask 7", &[reply][..]),
        ("links double 100 %; n1 ask 7", &[reply]),
        ("crash n2; n1 ask 7", &[timeout]),
        ("pause n2; n1 ask 7; run 200 ms; resume n2", &[timeout]),
        // The reply to the first call must not be taken for the reply to the second call.
        ("n1 ask 1; crash n1; restart n1; n1 ask 7", &[reply]),
    ] {
        assert_eq!(logs(&mut play(CALLER, &format!("{lines}; run 1 s"))), ends, "{lines}");
    }
}

#[test]
fn a_step_may_restart_a_timer_thousands_of_times() {
    assert_eq!(
        timers_after("for (let count = 0; count < 6000; count++) node.setTimer('retry', 5)"),
        ["5 null undefined"]
    );
}

#[test]
fn the_data_of_timers_is_limited() {
    let body =
        "node.setTimer('tick', 1e4, { id: node.state.x++ }, 'x'.repeat(1e5)); node.setTimer('tick', 1)";
    assert_eq!(
        failure(&play(&with_handler("", body), "run 1 s")),
        "no-errors at 11: n1, line 4: timers.tick fails: its keyed timers and open calls hold more than 1 MiB"
    );
}

#[test]
fn a_handler_sees_the_real_id_of_a_call_however_it_reads_it() {
    for read in [
        "node.log(msg.msg_id)",
        "node.log({ ...msg }.msg_id)",
        "node.log(JSON.parse(JSON.stringify(msg)).msg_id)",
        "try { node.log(msg.msg_id) } catch { node.log('caught') }",
        "node.random(2); node.log(msg.msg_id); node.now()",
        "node.state.kept = msg; node.setTimer('later', 1)",
        "node.setTimer('later', 1, { msg })",
    ] {
        let source = format!(
            "export default {{ nodes: 2, requests: {{ ask: {{}} }}, state: {{ kept: null }}, on: {{
                ask: (node) => node.call('n2', {{ type: 'ping' }}, 100),
                ping(node, msg) {{ {read}; node.reply(msg) }},
                ping_ok: (node, msg) => node.log('reply to', msg.in_reply_to),
            }}, timeouts: {{ ping() {{}} }}, timers: {{ later: (node, key) => node.log((key?.msg ?? node.state.kept).msg_id) }} }}"
        );
        let logged = logs(&mut play(&source, "n1 ask; run 1 s; n1 ask; run 1 s"));
        assert_eq!(logged, ["n1#1", "reply to n1#1", "n1#2", "reply to n1#2"], "{read}");
    }
}

#[test]
fn repeated_calls_are_answered_from_the_cache() {
    use playground_program::meter::Gauge;
    // The gauge shows the work up to the last use of the interpreter.
    let gauge = std::sync::Arc::new(Gauge::default());
    gauge.clone().attach();
    let source = "export default { start: beat, timers: { beat }, timeouts: { ping() {} },
        on: { ping: (node, msg) => node.reply(msg), ping_ok() {} } };
        function beat(node) { node.call('n1', { type: 'ping' }, 500, 7); node.setTimer('beat', 50, { peer: 'n1' }) }";
    let mut session = play(source, "run 100 ms");
    let work = gauge.work();
    play_on(&mut session, "run 500 steps").unwrap();
    assert!(work > 0 && gauge.work() == work);
}

#[test]
fn a_test_loses_the_messages_of_clients_so_that_they_must_retry_safely() {
    assert_eq!(test(REGISTER).sentence, "Passed 200 runs. Random runs are no proof.");
    let repeats_writes = edited(REGISTER, "if (answers.has(msg_id))", "if (false)");
    // With this seed, an early run repeats a write. `quorum check FILE --seed N --json` prints how many runs a seed needs.
    let report = test_from(Recipe { seed: 401, ..start(&repeats_writes) }, RUNS_MIN);
    assert_eq!(report.failure.unwrap().property, "valid-replies");
    for (source, is_answered) in [(REGISTER, true), (&edited(REGISTER, "ask(node, context)", "0"), false)] {
        let session = play(source, "cut s1 -> c1; c1 writes 0 3; run 50 ms; heal; run 1 s");
        assert_eq!(session.operations()[0].returned.is_some(), is_answered);
    }
}

#[test]
fn only_clients_take_requests() {
    let mut session = play(REGISTER, "c1 writes 0 3; run 50 ms; c2 reads 0; run 50 ms");
    assert!(session.operations()[1].returned.as_ref().unwrap().2.contains('3'));
    assert!(play_on(&mut session, "s1 reads 0").is_err());
    let errors = [("clients: 'c'", "clients: 'x'"), ("faults:", "services: ['lin-kv'], faults:")];
    expect![[r#"
        line 1: “clients” needs one of several prefixes, as in “nodes: { c: 2, s: 3 }, clients: "c"”
        line 1: “clients” needs a program without services"#]]
    .assert_eq(
        &errors.map(|(old, new)| load(&edited(REGISTER, old, new)).err().unwrap().to_string()).join("\n"),
    );
}
