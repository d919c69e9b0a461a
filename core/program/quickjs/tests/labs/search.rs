//! The defaults of a lab's tests, and the keys with which a stage changes those defaults.

use super::test;
use playground_course::lesson::{self, Stage};
use playground_service::check::Verdict;
use playground_service::lab::Tester;
use playground_service::lab::mutation::{Fate, Measurement};

fn stage(lines: &str) -> Stage {
    let markdown = format!(
        "# Lab\n\n```js starter\nexport default {{}};\n```\n\n```stage\ntitle: Test\n{}\n```\n",
        lines.replace("; ", "\n")
    );
    let checked = lesson::check(playground_quickjs::catalogue(&[]), &markdown, &mut |_| ());
    assert_eq!(checked.diagnostics, []);
    checked.lesson.unwrap().lab.unwrap().stages.remove(0)
}

fn sentence(source: &str, lines: &str) -> String {
    test(source, &[stage(lines)]).stages.remove(0).sentence
}

/// Returns a unique-id program that omits the id from its reply whenever the JavaScript expression `condition` is true.
/// The expression can use variables such as `count` (requests handled) and `starts` (times that the node has started).
fn ids_wrong_if(condition: &str) -> String {
    format!(
        "export default {{ state: {{ count: 0, starts: 0, last: null }}, durable: ['count', 'starts', 'last'],
        start({{ state }}) {{ state.starts++ }},
        on: {{ generate(node, msg) {{
            const {{ count, starts, last }} = node.state, now = node.now();
            node.reply(msg, {condition} ? {{}} : {{ id: [node.id, count] }});
            node.state.count++;
            node.state.last = {{ now, id: msg.msg_id, streak: last?.now === now ? last.streak + 1 : 1 }};
        }} }} }}"
    )
}

#[test]
fn every_seed_has_large_counts_and_only_declared_faults() {
    for (condition, keys, fails) in [
        ("last?.streak > 100", "", true),
        ("last?.streak > 100", "burst: 50", false),
        ("count > 100 && last.streak === 1", "", true),
        ("msg.msg_id < last?.id", "", true),
        ("starts > 10", "faults: crash", true),
        ("starts > 1", "faults: partition, delay, loss, duplication, pause, clock", false),
        ("now < last?.now", "faults: clock", true),
        ("now < last?.now", "faults: partition, delay, loss, duplication, pause, crash", false),
        ("now - (last?.now ?? now) > 100_000", "faults: partition", true),
        ("now - (last?.now ?? now) > 100_000", "faults: partition; outage: 5 s", false),
    ] {
        for seed in [1, 48_151] {
            let tester = Tester { seed, shortens: false, ..Tester::new(playground_quickjs::catalogue(&[])) };
            let result = tester
                .test(&ids_wrong_if(condition), &stage(&format!("workload: unique-ids; runs: 16; {keys}")))
                .unwrap();
            let wanted = if fails { Verdict::Failed } else { Verdict::Passed };
            assert_eq!(result.verdict, wanted, "{condition}, {keys}, seed {seed}: {}", result.sentence);
        }
    }
}

#[test]
fn a_script_is_renamed_only_on_request_and_so_is_its_explanation() {
    let source = "export default { on: { echo(node, msg) {
        if (node.id !== 'n3' || node.now() > 0) node.reply(msg, { echo: msg.echo });
    } } }";
    let lines = "workload: echo; runs: 2; burst: 0; n1 echo 5; until n1 is answered within 1 s; otherwise: n1 is silent; run 1 ms";
    assert_eq!(sentence(source, lines), "Passed 2 runs. Random runs are no proof.");
    assert_eq!(
        sentence(source, &format!("rename: n1, n2; {lines}")),
        "Passed 2 runs. Random runs are no proof."
    );
    assert!(sentence(source, &format!("rename: nodes; {lines}")).contains("n3 "));
}

#[test]
fn a_failure_of_a_script_or_a_limit_ends_where_it_shows() {
    let source = "export default { start(node) { node.setTimer('tick', 10) },
        timers: { tick(node) { node.broadcast({ type: 'ping' }); node.setTimer('tick', 10) } },
        on: { ping() {}, echo(node, msg) { if (msg.echo !== 'Please echo 5') node.reply(msg, { echo: msg.echo }) } } }";
    let script = sentence(
        source,
        "workload: echo; n1 echo 5; until n1 is answered within 1 s; otherwise: n1 is silent",
    );
    let limit = sentence(source, "workload: echo; rate: 2; messages: 2; runs: 1");
    expect_test::expect![[r#"
        Failed: n1 is silent. The run is shown up to step 12: after that, the nodes only repeat themselves.
        Failed: the nodes send 2,706 messages for 7 requests: 386.6 for each, and the limit is 2. The run is shown up to step 16, where they have sent more than 14."#]].assert_eq(&format!("{script}\n{limit}"));
}

#[test]
fn a_measurement_tells_caught_missed_and_surviving_mutants_apart() {
    let solution = "export default { state: { count: 0 }, on: { generate(node, msg) {
        node.reply(msg, { id: [node.id, node.state.count++ % (50 * 50)] });
    } } }";
    let tester = Tester::new(playground_quickjs::catalogue(&[]));
    // One run is too few for a stress run.
    let stages = [stage("workload: unique-ids; runs: 1")];
    let mut measurement = Measurement::new(solution, &stages, 20, &tester);
    measurement.run(&tester, 1, |jobs| jobs.into_iter().for_each(|job| job()), &|_, _| ());
    let lines = measurement
        .mutants
        .iter()
        .map(|own| format!("{:?}: line {}, {}\n", own.result, own.line, own.change));
    expect_test::expect![[r#"
        Caught: line 2, drops “node.reply(msg, { id: [node.id, node.state.count++ % (50 * 50)] })”
        Survived: line 2, “node.state.count++ %” becomes “node.state.count-- %”
        Missed: line 2, “50 * 50)]” becomes “50 + 50)]”
        Of 3 mutants, 2 proved wrong. The lab catches 1 of those, or 50.0 %. Not shown wrong by a search 20 times as long: 1."#]].assert_eq(&(String::from_iter(lines) + &measurement.sentence()));
    assert_eq!(measurement.count(Fate::Untested), 0);
}

#[test]
fn only_a_declared_delay_makes_a_message_to_oneself_late() {
    let source = "export default { on: {
        echo(node, msg) { node.send(node.id, { type: 'own', msg, sent: node.now() }) },
        own(node, { msg, sent }) { node.reply(msg, { echo: node.now() - sent > 30 ? 'late' : msg.echo }) },
    } }";
    let passes = |faults| {
        test(source, &[stage(&format!("workload: echo; runs: 12; burst: 0; faults: {faults}"))]).has_passed
    };
    assert_eq!(["duplication", "delay"].map(passes), [true, false]);
}

#[test]
fn duplication_alone_delays_only_the_copy() {
    let passes = |copy: u8| {
        let source = format!(
            "export default {{ state: {{ seen: {{}} }}, on: {{
                echo(node, msg) {{ node.reply(msg, {{ echo: msg.echo }}); node.broadcast({{ type: 'note', id: msg.msg_id, sent: node.now() }}) }},
                note(node, {{ id, sent }}) {{
                    node.state.seen[id] = (node.state.seen[id] ?? 0) + 1;
                    if (node.state.seen[id] === {copy} && Math.abs(node.now() - sent - 15) > 6) throw Error('late');
                }},
            }} }}"
        );
        test(&source, &[stage("workload: echo; runs: 60; burst: 0; faults: duplication")]).has_passed
    };
    assert_eq!([1, 2].map(passes), [true, false]);
}

#[test]
fn every_seed_has_a_replica_that_is_far_behind() {
    // A node fails if a sender's count jumps from one digit to three.
    let source = "export default { state: { count: 0, seen: {} }, durable: ['count', 'seen'], start: send, timers: { send }, on: {
        echo(node, msg) { node.state.count++; send(node); node.send(node.id, { type: 'done', msg }) },
        done: (node, { msg }) => node.reply(msg, { echo: msg.echo }),
        count({ state }, { src, count }) {
            if (state.seen[src] > 1 && state.seen[src] < 10 && count >= 100) throw Error('far behind');
            state.seen[src] = count;
        } } };
        function send(node) { node.broadcast({ type: 'count', count: node.state.count }); node.setTimer('send', 900) }";
    for (keys, fails) in
        [("partition; lag: 100", true), ("crash; lag: 100", true), ("partition; lag: 13", false)]
    {
        for seed in [1, 48_151] {
            let tester = Tester { seed, shortens: false, ..Tester::new(playground_quickjs::catalogue(&[])) };
            let stage = stage(&format!("workload: echo; runs: 12; burst: 0; outage: 0 s; faults: {keys}"));
            let sentence = tester.test(source, &stage).unwrap().sentence;
            assert_eq!(sentence.contains("far behind"), fails, "{keys}, seed {seed}: {sentence}");
        }
    }
}
