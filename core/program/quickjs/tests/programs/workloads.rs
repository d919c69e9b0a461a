//! Each checker passes a correct program, and fails wrong ones.

use super::*;
use expect_test::expect;
use playground_core::search::testing::{Planner, Settings};
use playground_service::check::Verdict;

const IDS: &str = "export default { workload: 'unique-ids', state: { count: 0 }, durable: ['count'],
    on: { generate(node, msg) { node.reply(msg, { id: [node.id, node.state.count++] }) } } }";
const PROXY: &str = "const forward = (node, msg) => node.send('lin-kv', { ...msg, msg_id: msg });
    const answer = (node, msg) => node.reply(msg.in_reply_to, msg);
    export default { workload: \"lin-kv\", services: ['lin-kv'],
        on: { read: forward, write: forward, cas: forward, read_ok: answer, write_ok: answer, cas_ok: answer, error: answer } }";
/// A counter in `seq-kv` that tries to confirm each read by a `cas` to the same value.
const CONFIRMING: &str = "const read = (node, request) => node.send('seq-kv', { type: 'read', key: 'sum', msg_id: { request } });
    const swap = (node, { request }, from) => node.send('seq-kv',
        { type: 'cas', key: 'sum', from, to: from + (request.delta ?? 0), create_if_not_exists: true, msg_id: { request, from } });
    export default { workload: 'g-counter', services: ['seq-kv'], state: { count: 0 }, on: { add: read, read: read,
        write_ok: (node, msg) => read(node, msg.in_reply_to.request),
        read_ok: (node, msg) => swap(node, msg.in_reply_to, msg.value),
        cas_ok: (node, { in_reply_to: { request, from } }) => node.reply(request, request.type === 'read' ? { value: from } : {}),
        error: (node, msg) => msg.code === 20 ? swap(node, msg.in_reply_to, 0) : read(node, msg.in_reply_to.request) } }";

/// Turns a program for the broadcast workload into one for the g-set.
fn as_set(source: &str) -> String {
    let source = source.replace("\"broadcast\"", "'g-set'").replace("  broadcast(", "add(");
    source.replace("(msg, { messages:", "(msg, { value:").replace("message", "element")
}

fn with_all_faults(source: &str) -> String {
    edited(
        source,
        "title:",
        "faults: ['partition', 'delay', 'loss', 'duplication', 'crash', 'pause'], title:",
    )
}

#[test]
fn correct_programs_pass() {
    let g_counter = edited(COUNTER, "pn-counter", "g-counter");
    for source in [
        ECHO,
        IDS,
        include_str!("../../../templates/ping.js"),
        include_str!("../../../templates/two-phase-commit.js"),
        BROADCAST,
        &as_set(BROADCAST),
        COUNTER,
        &g_counter,
        PROXY,
        &with_all_faults(ELECTION),
        &with_all_faults(RAFT),
    ] {
        let Report { verdict, sentence, failure, .. } = test(source);
        assert_eq!(verdict, Verdict::Passed, "{sentence}\n{failure:?}\n{source}");
    }
}

#[test]
fn wrong_programs_fail_at_the_last_step_of_their_run() {
    let sources = [
        edited(ECHO, "msg.echo", "'hello'"),
        edited(ECHO, "node.reply", "void "),
        edited(IDS, "node.id, ", ""),
        edited(IDS, "durable: ['count']", "faults: ['crash']"),
        FLOOD.into(),
        as_set(FLOOD),
        with_all_faults(BROADCAST),
        edited(BROADCAST, "messages: [],", "messages: [1000],"),
        edited(BROADCAST, "if (!state.messages.includes(msg.message))", ""),
        edited(BROADCAST, "{ messages: state", "{ value: state"),
        edited(COUNTER, "lin-kv", "seq-kv"),
        edited(PROXY, "'lin-kv'", "'lww-kv'"),
        edited(COUNTER, "sum + request", "sum + 100 * request"),
        edited(PROXY, "'lin-kv'", "'seq-kv'"),
        edited(RAFT, "read: append", "read: (node, msg) => node.reply(msg, execute(node.state.values, msg))"),
        edited(RAFT, ", \"log\"]", "]"),
        edited(RAFT, "if (state.role === \"leader\") reply", "if (request.type !== 'read') reply"),
        edited(RAFT, "start: resetTimeout,", ""),
        edited(RAFT, "if (state.role === \"leader\") reply", "if (request.type === 'read') reply"),
        edited(
            RAFT,
            "\"leader\") return node.reply",
            "'leader' || node.state.term > 1 && request.value) return node.reply",
        ),
        edited(PROXY, "services:", "faults: ['duplication'], services:"),
        edited(ELECTION, "(state.votedFor ?? msg.src) === msg.src", "true"),
    ];
    let sentences = sources.map(|source| {
        let Report { sentence, failure: found, .. } = test(&source);
        let found = found.unwrap_or_else(|| panic!("{sentence}\n{source}"));
        let replayed = failure(&all_systems::open(&found.recipe).unwrap());
        assert_eq!(replayed, format!("{} at {}: {}", found.property, found.recipe.length, found.witness));
        sentence
    });
    expect![[r#"
        Failed: “valid replies” is violated at step 2: n1 answers “echo” without "Please echo 926" as “echo”: {"type":"echo_ok","echo":"hello","in_reply_to":616}.
        Failed: “liveness” is violated at step 2: after the run has settled, n1 has not answered “echo” and nothing is pending.
        Failed: “valid replies” is violated at step 4: n1 gives out the id [0], as n3 did before.
        Failed: “valid replies” is violated at step 7: n2 gives out the id ["n2",0], as n2 did before.
        Failed: “liveness” is violated at step 10: after the run has settled, n1 lacks 2, which n2 has acknowledged.
        Failed: “liveness” is violated at step 10: after the run has settled, n1 lacks 2, which n2 has acknowledged.
        Failed: “liveness” is violated at step 10: after the run has settled, n1 lacks 404, which n1 has acknowledged.
        Failed: “valid replies” is violated at step 2: n1 returns 1000, which no client has added.
        Failed: “valid replies” is violated at step 13: n1 returns 2 more often than it was added.
        Failed: “valid replies” is violated at step 2: n1 answers “read” without an array as “messages”: {"type":"read_ok","value":[],"in_reply_to":616}.
        Failed: “liveness” is violated at step 10: after the run has settled, n3 returns 0, but the acknowledged updates add up to 1.
        Failed: “valid replies” is violated at step 19: n1 reads no value at key 0, which no order of the requests explains. Before it is asked: n1 writes 1.
        Failed: “valid replies” is violated at step 10: n3 returns 100, which is no sum of any of the updates.
        Failed: “valid replies” is violated at step 8: n3 reads no value at key 0, which no order of the requests explains. Before it is asked: n1 writes 1.
        Failed: “valid replies” is violated at step 29: n1 reads no value at key 0, which no order of the requests explains. Before it is asked: n1 writes 3.
        Failed: “valid replies” is violated at step 85: n2 reads no value at key 0, which no order of the requests explains. Before it is asked: n1 writes 3.
        Failed: “liveness” is violated at step 712: after the run has settled, n2 has not answered “read” for 3 s.
        Failed: “liveness” is violated at step 4: after the run has settled, n3 answers “read” with an error, as all nodes do.
        Failed: “liveness” is violated at step 862: after the run has settled, n2 has not answered “write” for 3 s.
        Failed: “liveness” is violated at step 349: after the run has settled, n3 answers “write” with an error, as all nodes do.
        Failed: “valid replies” is violated at step 26: n1 reads 0 at key 0, which no order of the requests explains. Before it is asked: n2 writes 2, n1 writes 0, n3 writes 1.
        Failed: “one leader in a term” is violated at step 373: the leaders' terms are 3 and 3 and 2."#]].assert_eq(&sentences.join("\n"));
}

#[test]
fn a_program_that_shows_nothing_does_not_pass() {
    let sources = [
        "export default {}".into(),
        edited(PROXY, "cas: forward", "cas: (node, msg) => node.reply(msg, { type: 'error', code: 11 })"),
        edited(ELECTION, "start: resetTimeout,", ""),
    ];
    let reports = sources.map(|source| test(&source));
    assert!(reports.iter().all(|report| report.verdict == Verdict::Inconclusive));
    expect![[r#"
        Inconclusive: no run fails, but the program has no workload and no property to check.
        Inconclusive: no run fails, but no “cas” has ever succeeded.
        Inconclusive: no run fails, but “a later election succeeds” has never held."#]]
    .assert_eq(&reports.map(|report| report.sentence).join("\n"));
}

#[test]
fn a_stale_read_fails_only_once_the_run_has_settled() {
    let ticking = edited(
        FLOOD,
        "on: {",
        "start: (node) => node.setTimer('t', 99), timers: { t: (node) => node.setTimer('t', 99) }, on: {",
    );
    for (source, lines, fails) in [
        (FLOOD, "run 10 s", false),
        (FLOOD, "heal", true),
        (FLOOD, "heal; pause n3", false),
        (FLOOD, "heal; links lose 10 %", false),
        (&ticking, "heal; run 2 s", false),
        (&ticking, "heal; run 4 s", true),
        (&ticking, "heal; run 4 s; n1 broadcasts 2", false),
    ] {
        let session = play(source, &format!("cut n1 | n2, n3; n1 broadcasts 1; run 1 s; {lines}; n2 reads"));
        assert_eq!(failure(&session).starts_with("liveness"), fails, "{lines}");
    }
    assert_eq!(failure(&play(FLOOD, "links take 9 s; n1 broadcasts 1; run 4 s; n2 reads")), "");
}

#[test]
fn a_test_ends_by_reading_every_key_at_every_node() {
    let mut session = play(PROXY, "");
    let settings = Settings { settle_us: 3_000_000, ..Settings::default() };
    Planner::new(settings.clone(), 1, 1).plan(0).play(&mut session, &settings);
    let calls = Vec::from_iter(session.operations().iter().map(|own| own.call.clone()));
    expect!["read 0, read 0, read 0, read 1, read 1, read 1, write 0 1, write 0 1, write 0 1"]
        .assert_eq(&calls[calls.len() - 9..].join(", "));
}

/// Returns the id of the assumption of `valid-replies` that a run has violated.
fn violated_assumption(source: &str, lines: &str) -> Option<&'static str> {
    let findings = play(source, lines).findings();
    findings.property("valid-replies").unwrap().violated_assumption().map(|(own, _)| own.id)
}

#[test]
fn a_disk_that_loses_writes_violates_an_assumption() {
    for (disk, violated) in
        [("is copied", None), ("hangs", Some("working-disks")), ("forgets in a crash", Some("working-disks"))]
    {
        let lines = format!("disk of n1 {disk}; n1 generates; crash n1; restart n1; n1 generates");
        assert_eq!(violated_assumption(IDS, &lines), violated, "{disk}");
    }
}

#[test]
fn a_history_that_is_too_large_to_check_violates_an_assumption() {
    let source = "export default { workload: 'lin-kv', state: { open: [] }, on: { write: hold, cas: hold,
            read(node, msg) { node.state.open.forEach((own) => node.reply(own)); node.reply(msg, { value: 9 }) } } }
        function hold(node, msg) { node.state.open.push(msg) }";
    for (count, violated) in [(3, None), (50, Some("small-history"))] {
        let swaps = (0..count).map(|index| format!("n1 cas 0 {} {}; ", index % 5, index / 5 % 5));
        let lines = format!("pause n3; n1 writes 0 0; {}n1 reads 0", String::from_iter(swaps));
        assert_eq!(violated_assumption(source, &lines), violated);
    }
}

#[test]
fn a_search_does_not_list_the_size_of_the_history_as_an_assumption() {
    let session = play(PROXY, "");
    for condition in ["n1 is answered", "valid-replies is broken"] {
        let predicate = playground_engine::script::Predicate::parse(&session, condition).unwrap();
        let kept = predicate.within_assumptions(&session).kept_assumptions(&session);
        assert_eq!(kept, ["disks store every write"], "{condition}");
    }
}

fn with_stricter_services(source: &str) -> Recipe {
    Recipe { params: vec![("stricter-services".into(), 1)], ..start(source) }
}

#[test]
fn only_a_change_of_the_sequential_store_confirms_a_read() {
    expect!["Failed: “liveness” is violated at step 17: after the run has settled, n3 returns 0, but the acknowledged updates add up to 1."].assert_eq(&test(CONFIRMING).sentence);
    assert_eq!(test_from(with_stricter_services(CONFIRMING), RUNS_MIN).verdict, Verdict::Passed);
    let writes_first = "read: (node, request) =>
        node.send('seq-kv', { type: 'write', key: node.id, value: ++node.state.count, msg_id: { request } })";
    assert_eq!(test(&edited(CONFIRMING, "read: read", writes_first)).verdict, Verdict::Passed);
}

#[test]
fn a_last_write_wins_store_converges_only_with_stricter_services() {
    let source = edited(PROXY, "'lin-kv'", "'lww-kv'");
    for (lines, is_stale) in [("", true), ("run 1 s; ", false), ("crash lww-kv; restart lww-kv; ", false)] {
        let lines = format!("n1 writes 0 1; run 50 ms; {lines}{}run 50 ms", "n2 reads 0; ".repeat(10));
        assert_ne!(failure(&play(&source, &lines)), "", "{lines}");
        let session = play_from(&with_stricter_services(&source), &lines);
        assert_eq!(!failure(&session).is_empty(), is_stale, "{lines}");
    }
}

#[test]
fn only_a_program_with_a_weak_service_has_the_parameter_for_stricter_services() {
    for (service, has_param) in [("'lin-kv'", false), ("'seq-kv'", true), ("'lww-kv'", true)] {
        let params = load(&edited(PROXY, "'lin-kv'", service)).unwrap().entry.meta.params;
        assert_eq!(params.iter().any(|spec| spec.id == "stricter-services"), has_param, "{service}");
    }
}

#[test]
fn the_stricter_services_give_the_answers_that_stored_links_need() {
    let source = "const ask = (node, body) => node.send('seq-kv', { key: 'k', create_if_not_exists: true, ...body });
        const note = (node, msg) => node.log(msg.value ?? msg.code ?? msg.type[0]);
        export default { services: ['seq-kv'], state: { count: 0 }, start: (node) => node.setTimer('tick', 50),
            timers: { tick(node) {
                const value = ++node.state.count;
                ask(node, [{ type: 'write', value: node.id }, { type: 'read' }, { type: 'cas', from: 'n1', to: 'n1' }, { type: 'read' }][value % 4]);
                node.setTimer('tick', 50);
            } },
            on: { read_ok: note, write_ok: note, cas_ok: note, error: note } }";
    for (service, answers) in [
        (
            "seq-kv",
            "20 20 20 c c c n1 n1 n1 w w w n1 n2 n3 22 22 22 n2 n2 n2 w w w n3 n2 n2 22 22 22 n3 n3 n3 w w w n2 n1 n2 c c c n1 n1 n1 w w w n3 n1 n1 c c c n1 n1 n1 w w w n2 n2 n2 22 22 22 n2 n2 n2 w w w n1 n3 n2 22 22 22 n3 n3 n3 w w w n2 n1 n1",
        ),
        (
            "lww-kv",
            "20 20 20 c c c 20 20 20 w w w n3 n1 20 22 c c n2 n1 n1 w w w n2 n2 n1 c 22 22 n3 n3 n1 w w w n3 n1 n3 22 22 c n1 n2 n1 w w w n3 n2 n3 c 22 c n1 n1 n3 w w w n2 n2 n1 c c c n1 n1 n1 w w w n2 n1 n1 c 22 c n2 n1 n1 w w w n3 n2 n1",
        ),
    ] {
        let start = with_stricter_services(&edited(source, "seq-kv", service));
        assert_eq!(logs(&mut play_from(&start, "run 1500 ms")).join(" "), answers, "{service}");
    }
}

#[test]
fn a_value_that_is_broadcast_twice_is_read_once() {
    let lines = "n1 broadcasts 7; n1 broadcasts 7; n1 reads";
    assert_eq!(failure(&crate::play(FLOOD, lines)), "");
    let repeating = edited(FLOOD, "if (node.state.messages.includes(message)) return;", "");
    assert_eq!(failure(&crate::play(&repeating, lines)), "valid-replies at 3: n1 returns 7 more than once");
    let doubling = edited(FLOOD, "push(message)", "push(message, message)");
    let found = failure(&crate::play(&doubling, "n1 broadcasts 7; n1 reads"));
    assert_eq!(found, "valid-replies at 2: n1 returns 7 more often than it was added");
}

#[test]
fn shuffled_ids_have_no_order_and_replies_still_find_their_requests() {
    let source = edited(IDS, "{ node.reply", "{ node.log(msg.msg_id); node.reply");
    let run = Recipe { params: vec![("shuffled-ids".into(), 1)], ..start(&source) };
    let mut session = all_systems::open(&run).unwrap();
    play_on(&mut session, &"n1 generates\n".repeat(1_000)).unwrap();
    assert_eq!(failure(&session), "");
    assert!(session.operations().iter().all(|own| own.returned.is_some()));
    assert_eq!(logs(&mut session)[..4], ["616", "235", "851", "470"]);
    assert_eq!(logs(&mut play(&source, "n1 generates; n1 generates")), ["1", "2"]);
}
