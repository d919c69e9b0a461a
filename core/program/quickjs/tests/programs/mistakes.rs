//! Each kind of mistake gives a message with its line, at its step.

use super::*;
use expect_test::expect;

fn first_error((top, body): (&str, &str)) -> String {
    let mut session = play(&with_handler(top, body), "");
    session.run_until(playground_core::time::Time::NEVER, 20_000);
    failure(&session).replace("no-errors at ", "")
}

#[test]
fn a_program_that_cannot_be_loaded() {
    let sources = [
        "",
        "export default {\n  nodes: 3\n  state: {} }",
        "export default {\n  on: {\n",
        "import fs from 'fs'\nexport default {}",
        "\nwhile (true);\nexport default {}",
        "const x = Math.random()\nexport default {}",
        "export default {\n  timer: {} }",
        "export default {\n  nodes: 0 }",
        "export default {\n  workload: 'echo' }",
        "export default {\n  workload: 'kafka' }",
        "export default {\n  faults: ['fire'] }",
        "export default {\n  state: { term: 0 },\n  durable: ['trem'] }",
        "export default {\n  state: { seen: /a/ } }",
        "export default {\n  on: { 'a b'() {} } }",
        "export default {\n  on: { async ping() {} } }",
        "// async (really)\nconst f = async () => 1\nexport default {}",
        "// export default {}\nmodule.exports = {}",
        "export default {\n  state: { ping: 0 },\n  on: {\n    ping: 1 } }",
        "export default {\n  timers: [] }",
        "\nexport default 1",
        "\n}, function self() {\nexport default {}",
        "class Counter {\n  #count = 0 }\nexport default {}",
        "function* count() {}\nconst ids = count()\nexport default {}",
        &" ".repeat(playground_program::SOURCE_BYTES_MAX + 1),
    ];
    let error = |source| crate::load(source).err().unwrap().to_string();
    expect![[r#"
        line 1: a program needs “export default { … }”
        line 3: Unexpected identifier 'state'
        line 2: the program ends too early, or its brackets do not match
        line 1: a program is one file, and cannot import another
        line 2: it takes more than a million branches and calls. A loop may be endless
        line 1: only a handler can send, set timers, read the clock or draw random numbers
        line 2: a program has no key “timer” (did you mean “timers”?)
        line 2: “nodes” needs 1 to 32 nodes
        line 2: “workload” needs a handler on.echo
        line 2: “workload” needs one of echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv, register, txn-list-append, txn-rw-register
        line 2: there is no fault “fire”: wanted one of partition, delay, loss, duplication, crash, pause, clock
        line 3: “durable” needs a field “trem” under “state” (did you mean “term”?)
        line 2: state.seen is a RegExp: wanted plain data, which is null, a boolean, a finite number, a string, an array, an object, a Set or a Map
        line 2: “on” needs a name of up to 40 letters and digits, not “a b”
        line 2: a program has no async functions: handle each reply in a handler of its own
        line 2: a program has no async functions: handle each reply in a handler of its own
        line 2: a program needs “export default { … }”
        line 4: on.ping must be a function
        line 2: “timers” must be an object
        line 2: the default export must be an object
        line 2: the program's brackets do not match
        line 2: a program has no private fields, which could hide state: leave out the “#”
        line 2: “ids” holds an iterator, whose position is outside the node. Nodes share no memory, and only node.state lasts from one step to the next
        a program has at most 96 KiB"#]].assert_eq(&sources.map(error).join("\n"));
}

#[test]
fn a_handler_that_throws_or_misuses_its_node() {
    let bodies = [
        "node.state.y.z = 1",
        "throw 'up'",
        "throw null",
        "node.send('n2', { type: 'ping' })",
        "node.send('n1', { type: 'pong' })",
        "node.reply({ value: 1 })",
        "node.setTimer('tock', 1)",
        "node.setTimer('tick')",
        "Date.now()",
        "node.state.y = 1",
    ];
    expect![[r#"
        1: n1, line 4: timers.tick fails: cannot set property 'z' of undefined
        1: n1, line 4: timers.tick fails: it throws "up"
        1: n1, line 4: timers.tick fails: it throws null
        1: n1, line 4: timers.tick fails: there is no node "n2": wanted one of n1
        1: n1, line 4: timers.tick fails: there is no handler on.pong for this message
        1: n1, line 4: timers.tick fails: wanted the received message first, as in node.reply(msg, { value: 1 })
        1: n1, line 4: timers.tick fails: there is no handler timers.tock
        1: n1, line 4: timers.tick fails: wanted a delay from 1 to 3600000 ms, or two with the shorter first, not undefined
        1: n1, line 4: timers.tick fails: a program has no Date: use node.now()
        1: n1, line 3: timers.tick fails: it sets state.y: declare that field under “state”"#]].assert_eq(&bodies.map(|body| first_error(("", body))).join("\n"));
}

#[test]
fn a_handler_that_exceeds_a_limit() {
    let bodies = [
        "for (;;) try { for (;;); } catch {}",
        "/(a+)+b/.test('a'.repeat(50))",
        "for (const all = []; !all.includes(-1); ) all.push(1)",
        "for (let all = []; ; ) all = [...all, 1]",
        "const f = () => f() + 1; f()",
        "for (const all = []; ; ) all.push('a'.repeat(1e6))",
        "node.state.x = 'a'.repeat(1e5)",
        "for (;;) node.send('n1', { type: 'ping' })",
        "node.send('n1', { type: 'ping' })",
    ];
    expect![[r#"
        1: n1, line 4: timers.tick fails: it takes more than a million branches and calls. A loop may be endless
        1: n1, line 4: timers.tick fails: it takes more than a million branches and calls. A loop may be endless
        1: n1, line 4: timers.tick fails: it copies or searches too much data. A loop may be endless
        1: n1, line 4: timers.tick fails: it copies or searches too much data. A loop may be endless
        1: n1, line 4: timers.tick fails: its calls are nested too deeply. A recursion may be endless
        1: n1, line 4: timers.tick fails: it needs more than 64 MiB of memory
        1: n1, line 3: timers.tick fails: its state or a message is larger than 64 KiB
        1: n1, line 4: timers.tick fails: it sends more than 1000 messages in one step
        10002: n1, line 5: on.ping fails: more than 10000 messages are in flight. Each message may be causing several more"#]].assert_eq(&bodies.map(|body| first_error(("", body))).join("\n"));
}

#[test]
fn copying_a_growing_value_counts_as_work() {
    for copy in [
        "({ ...object })",
        "const { a, ...rest } = object",
        "for (const key in object) break",
        "Object.entries(object)",
        "Object.assign({}, object)",
        "JSON.stringify(list)",
        "JSON.parse(text)",
        "new Set(list)",
        "[...set.values()]",
        "Array.from(set)",
        "Math.max.apply(null, list)",
        "text.replace('a', 'b')",
        "'a'.repeat(10 * i)",
        "`${text}a`",
    ] {
        // The loop ends, so that work that is not counted fails the test in seconds.
        let body = format!(
            "let object = {{}}, list = [], set = new Set(), text = '1'; for (let i = 0; i < 5000; i++) \
             {{ object[i] = list[i] = i; set.add(i); text += '          '; {copy} }}"
        );
        let wanted =
            "1: n1, line 4: timers.tick fails: it copies or searches too much data. A loop may be endless";
        assert_eq!(first_error(("", &body)), wanted, "{copy}");
    }
}

#[test]
fn a_limit_cannot_be_caught() {
    for body in [
        "const f = () => f() + 1; f()",
        "for (const all = []; ; ) all.push('a'.repeat(1e6))",
        "for (let all = []; ; ) all = [...all, 1]",
        "for (;;) node.send('n1', { type: 'ping' })",
    ] {
        let uncaught = first_error(("", body));
        for ending in ["catch {}", "finally { return }"] {
            assert_eq!(first_error(("", &format!("try {{ {body} }} {ending}"))), uncaught);
        }
    }
    assert!(first_error(("", "const f = () => { try { f() } catch {} }; f()")).contains("nested too deeply"));
    assert!(first_error(("", "for (;;) try { node.go() } catch {}")).contains("catches too many errors"));
}

#[test]
fn nothing_carries_over_to_the_next_program() {
    let call = |input: &str| {
        playground_quickjs::call(input).map_err(|error| match error {
            playground_program::interpreter::CallError::Thrown(exception) => exception.message,
            other => panic!("{other:?}"),
        })
    };
    let tick = r#"handle [{"nodes":["n1"],"services":[]},"n1","timers","tick",[0],null,"",[7]]"#;
    for body in [
        "for (;;);",
        "const f = () => f() + 1; try { f() } catch {}",
        "for (let all = []; ; ) all = [...all, 1]",
        "for (const all = []; ; ) all.push(all, 'a'.repeat(1e6))",
    ] {
        call(&format!("load {}", with_handler("", body))).unwrap();
        call(tick).unwrap_err();
        let error = call("load Math.random(); export default {}").unwrap_err();
        assert!(error.starts_with("only a handler"), "{body}: {error}");
        assert_eq!(call(tick).unwrap_err(), "no program is loaded");
        call("load 'a'.repeat(3e7); export default {}").unwrap();
    }
}

#[test]
fn a_state_that_is_not_plain_data() {
    let values = [
        "Object.assign(new Map(), { n1: 1 })",
        "new Set([undefined])",
        "{ a: [NaN] }",
        "undefined",
        "() => 1",
        "new (class Log {})()",
        "node.state",
        "Object.assign([], { n1: 1 })",
    ];
    let errors = values.map(|value| first_error(("", &format!("node.state.x = {value}"))));
    expect![[r#"
        1: n1, line 3: timers.tick fails: state.x is a Map with named properties
        1: n1, line 3: timers.tick fails: state.x[0] is undefined
        1: n1, line 3: timers.tick fails: state.x.a[0] is NaN
        1: n1, line 3: timers.tick fails: state.x is undefined
        1: n1, line 3: timers.tick fails: state.x is a function
        1: n1, line 3: timers.tick fails: state.x is a Log
        1: n1, line 3: timers.tick fails: a value contains itself, or is nested more than 32 deep
        1: n1, line 3: timers.tick fails: state.x is an array with named properties"#]]
    .assert_eq(&errors.each_ref().map(|error| error.split(": wanted").next().unwrap()).join("\n"));
}

#[test]
fn state_outside_the_node() {
    let cases = [
        ("let count = 0", "if (++count > 100) node.state.x = 1"),
        ("const seen = new Set()", "seen.add(node.id)"),
        ("const all = { ids: [] }", "all.ids.push(1)"),
        ("function f() {}", "f.count = 1"),
        ("const next = ((n) => () => n++)(0)", "node.state.x = next()"),
        ("", "node.count = 1"),
        ("", "this.count = 1"),
        ("", "globalThis.count = 1"),
        ("", "Array.prototype.count = 1"),
        ("", "node.send.count = 1"),
    ];
    expect![[r#"
        1: n1, line 3: timers.tick fails: it changes “count”, which is outside the node. Nodes share no memory, and only node.state lasts from one step to the next
        1: n1, line 3: timers.tick fails: it changes “seen”, which is outside the node. Nodes share no memory, and only node.state lasts from one step to the next
        1: n1, line 3: timers.tick fails: it changes “all”, which is outside the node. Nodes share no memory, and only node.state lasts from one step to the next
        1: n1, line 3: timers.tick fails: it changes “f”, which is outside the node. Nodes share no memory, and only node.state lasts from one step to the next
        1: n1, line 3: timers.tick fails: it changes “n”, which is outside the node. Nodes share no memory, and only node.state lasts from one step to the next
        1: n1, line 3: timers.tick fails: it sets node.count, which would not last: use node.state.count
        1: n1, line 4: timers.tick fails: cannot set property 'count' of undefined
        1: n1, line 4: timers.tick fails: it changes a built-in or frozen object. Only node.state lasts
        1: n1, line 4: timers.tick fails: it changes a built-in or frozen object. Only node.state lasts
        1: n1, line 4: timers.tick fails: it changes a built-in or frozen object. Only node.state lasts"#]].assert_eq(&cases.map(first_error).join("\n"));
}

#[test]
fn hidden_state_is_reported_before_it_has_an_effect() {
    for (top, name) in [
        ("const next = ((n) => () => n++)(0)", "n"),
        ("function counter() { let n = 0; return { next() { n++ } } } const { next } = counter()", "n"),
        ("let next; { const seen = []; next = () => seen.push(1) }", "seen"),
        ("const [next] = [[], []].map((own) => () => own.push(1))", "own"),
        ("class Counter { n = 0; next = () => this.n++ } const { next } = new Counter()", "this"),
        ("function add(all) { all.push(1) } const next = add.bind(null, [])", "add.bind(…)"),
        ("function A() {} A.prototype.all = []; const next = () => new A().all.push(1)", "A"),
        ("const key = Symbol(), all = { [key]: 0 }, next = () => all[key]++", "all"),
        (
            "function make() /* why? */ { let n = 0; return function () /**/ { n++ } } const next = make()",
            "n",
        ),
        ("let performance = 0; const next = () => performance++", "performance"),
        ("let phase = () => 1; const next = () => { phase = () => 2 }", "phase"),
        ("const pattern = /a/g, next = () => pattern.test('aa')", "pattern"),
        ("function make(n = 0, f = () => n++) { return f } const next = make()", "n"),
        ("const make = ({ n, g = () => 1, f = function () { n++ } }) => f, next = make({ n: 0 })", "n"),
        ("function make(n, o = { f() { n++ } }) { var n; return o.f } const next = make(0)", "n"),
        ("let next; switch (1) { case 1: let n = 0; next = () => n++ }", "n"),
        ("let next; switch (f()) { default: const a = []; next = () => a.push(1) } function f() {}", "a"),
        ("let next; for (let n = 0; n < 1; n++) next = () => n++", "n"),
        ("let next; for (const a of [[]]) for (const b of [1]) next = () => a.push(b)", "a"),
        ("let next; for (let n of [0]) if (n) n; /**/ else next = () => n++", "n"),
        ("let next; for (let n = 0, f = () => n++; !next; ) { next = f }", "n"),
        ("const all = []; for (let n = 0; !all.push(() => n++); ); const [next] = all", "n"),
        ("let next; label: { let n = 0; next = () => n++ }", "n"),
        ("function make() { return () => arguments[0]++ } const next = make(0)", "arguments"),
    ] {
        let error = first_error((top, "next()"));
        assert!(error.contains(&format!("it changes “{name}”, which is outside")), "{top}: {error}");
    }
}

#[test]
fn code_in_strings_and_bigints_are_refused() {
    let values = [
        "eval('let n = 0; () => n++')",
        "globalThis['eval']('let n = 0; () => n++')",
        "(() => {}).constructor('let n = 0; return () => n++')()",
        "new (function* () {}).constructor('let n = 0; yield () => n++')",
        "() => { for (let n = 0xFn; ; ) n += n }",
        "BigInt(1)",
    ];
    let error = |value| load(&format!("\nconst a = {value}\nexport default {{}}")).err().unwrap().to_string();
    expect![[r#"
        line 2: a program has no eval, which could hide state: write the code as a function
        line 2: a program has no eval, which could hide state: write the code as a function
        line 2: a program has no Function constructor, which could hide state: write the code as a function
        line 2: a program has no Function constructor, which could hide state: write the code as a function
        line 2: a program has no BigInt: use a number
        line 2: a program has no BigInt: use a number"#]]
    .assert_eq(&values.map(error).join("\n"));
}

#[test]
fn a_source_with_many_ambiguous_tokens_loads_or_says_why_not() {
    let error = |line: &str| {
        let source = format!("function f(a, b) {{ {} }} export default {{}}", line.repeat(800));
        load(&source).err().map(|error| error.to_string())
    };
    for line in ["a = a / 2 + (a + b) / 3 / b;\n", "[a, ...b] = b;\n", "a = (...all) => all;\n"] {
        assert_eq!(error(line), None, "{line}");
    }
    for line in ["a = a++ / 2 / b;\n", "[[...a], b] = b;\n"] {
        assert!(error(line).unwrap().contains("too many rest patterns, divisions"), "{line}");
    }
}

#[test]
fn ordinary_code_is_no_mistake_and_keeps_its_meaning() {
    for (top, json) in [
        ("const table = Array.from({ length: 999 }, (_, i) => i * i), f = () => table[3]", "9"),
        ("const constant = (value) => () => value, f = constant([1])", "[1]"),
        ("function make(a) { if (a) return () => 1; const b = 2; return () => b } const f = make(1)", "1"),
        ("const counter = (n) => () => ++n, f = () => [0, 0].map(counter(0))", "[1,2]"),
        (
            "class Box { n = 1; get() { return this.n } } const box = new Box(), f = () => [box, box.get()]",
            r#"[{"n":1},1]"#,
        ),
        ("const f = (...all) => { let a, b; [a, ...b] = [1, 2]; return [...all, ...b] }", "[2]"),
        ("const f = () => { const { a, ...b } = { a: 1, ...{ c: 2 } }; return b }", r#"{"c":2}"#),
        (
            "const f = () => ['...a #b', `try {${`...${4 / 2 / 1}`}}`, /'...#a/.source]",
            r#"["...a #b","try {...2}","'...#a"]"#,
        ),
        ("const o = { try() { return 1 }, import: 2, async: 3 }, f = () => o.try() + o.import", "3"),
        ("function f() { switch (true) { case /wait for #a/.test('wait for #a'): return 1 } }", "1"),
        ("const f = () => +{ valueOf: () => 10 } / 2 + 'a/b for c'.length", "14"),
        (
            "class No extends Error { constructor() { super(); this.name = 'No' } } const no = new No(), f = () => no.name",
            r#""No""#,
        ),
        ("class Ids extends Set {} function* ids() { yield 1 } const f = () => [...new Ids(ids())]", "[1]"),
        ("const all = { get zero() { return Math.floor(Math.random()) } }, f = () => all.zero", "0"),
        ("function f() { try { throw 1 } catch (thrown) { return thrown } }", "1"),
        ("function f() { let n = 0; a: for (; n < 3; ) do { n++; continue a } while (true); return n }", "3"),
        ("function f() { if (false) while (true); else return 1 }", "1"),
        (
            "function make(a = 1, g = () => a) { return g } const g = make(), f = (h = make(2)) => g() + h()",
            "3",
        ),
        ("function f(n = 0, next = () => ++n) { next(); return next() }", "2"),
        ("let f; switch (undefined) { case 1: break; default: const a = 2; f = () => a }", "2"),
        ("const all = []; for (let i = 0; i < 2; i++) all.push(() => i); const f = () => all[1]()", "1"),
        ("let f; if (false) for (const a of [1]) f = () => a; else f = () => 2", "2"),
        ("function f() { for (let n of [1]) switch (n) { case 1: return (() => ++n)() } }", "2"),
        ("const o = { eval: () => '1n', a1n: 1 }, f = () => o.eval().length + o.a1n", "3"),
        ("function f() { if (1) /#a/.test(''); return (8) / 2 + '/#a'.length }", "7"),
    ] {
        let wanted = format!("1: n1, line 4: timers.tick fails: {json}");
        assert_eq!(first_error((top, "throw new Error(JSON.stringify(f()))")), wanted);
        assert_eq!(first_error((top, "f()")), "", "{top}");
    }
}

#[test]
fn a_property_with_an_error_does_not_hold_and_affects_no_other() {
    for mistake in ["null.x", "for (;;);"] {
        let source = format!(
            "export default {{ state: {{ x: 0 }}, always: {{ good: (nodes) => structuredClone(nodes)[0].state.x === 0,
                faulty() {{ {mistake} }}, bad: () => false }}, sometimes: {{ unknown() {{ {mistake} }}, reached: () => true }} }}"
        );
        let (program, session) = (load(&source).unwrap(), play(&source, ""));
        let failed = session.findings().properties.into_iter().filter(|own| own.failure.is_some());
        assert_eq!(Vec::from_iter(failed.map(|own| own.id)), ["no-errors", "faulty", "bad"]);
        assert_eq!(["unknown", "reached"].map(|name| program.holds(name, &session)), [false, true]);
    }
}

#[test]
fn a_mistake_at_the_start_or_in_a_property_fails_the_test() {
    let sources = [
        "export default {\nstart(node) {\nnode.go() } }".to_owned(),
        "export default { always: { never: () => false } }".into(),
        edited(ELECTION, "=> state.term)", "=> state.trem)"),
        edited(ELECTION, "return new Set", "new Set"),
        edited(ELECTION, "state.role = \"leader\"", "state.role = \"boss\""),
    ];
    expect![[r#"
        Error at step 0: n1, line 3: start fails: there is no node.go: a node has id, nodes, peers, params, state, send, broadcast, reply, call, setTimer, clearTimer, now, random, why, check, log.
        Failed: “never” is violated at step 0: the function at line 1 returns false.
        Error at step 4: line 42: a property fails: there is no field “trem” under “state”.
        Error at step 0: line 41: a property fails: “one leader in a term” returns undefined: wanted true or false.
        Error at step 4: n2, line 22: on.request_vote_ok fails: state.role is "boss": wanted one of follower, candidate, leader."#]].assert_eq(&sources.map(|source| test(&source).sentence).join("\n"));
}

#[test]
fn a_misspelt_parameter_and_bad_json_have_their_line() {
    expect![[r#"
        1: n1, line 4: timers.tick fails: there is no parameter “typo” under “params”
        1: n1, line 4: timers.tick fails: Expected property name or '}' in JSON at position 1 (line 1 column 2)"#]].assert_eq(&[("", "node.params.typo"), ("", "JSON.parse('{')")].map(first_error).join("\n"));
}

#[test]
fn damage_from_pasting_is_named() {
    let errors = [
        "```js\nexport default {};\n```",
        "Here it is:\n```\nexport default { title: `a` };\n```",
        "export default {\n title: “Mine” };",
        "export default { title: ‘Mine’ };",
        "export default { nodes: 4 – 1 };",
        "export default {\u{200b}};",
    ]
    .map(|source| crate::load(source).err().unwrap().to_string());
    expect![[r#"
        line 1: ``` is a Markdown fence: keep only the code between the fences
        line 2: ``` is a Markdown fence: keep only the code between the fences
        line 2: “ (U+201C) is a typographic sign, as a word processor writes it: use a straight quote (")
        line 1: ‘ (U+2018) is a typographic sign, as a word processor writes it: use a straight quote (')
        line 1: – (U+2013) is a typographic sign, as a word processor writes it: use a plain minus sign
        line 1: there is an invisible character (U+200B): type the line again"#]]
    .assert_eq(&errors.join("\n"));
    assert!(crate::load("// ``` “a”\nexport default { title: '“b”' + `– ${/’/.source}…` + `` };").is_ok());
}

#[test]
fn what_is_refused_comes_with_its_replacement() {
    let loaded = [
        "interface State { x: number }\nexport default {}",
        "export default { on: {\n ping(node: Node, msg: Message) {} } }",
        "const all: string[] = []\nexport default {}",
        "function f(a): number { return a }\nexport default {}",
        "import type { Program } from 'quorum-playground/program'\nexport default {}",
        "export default {} satisfies Program",
        "export default { on: { ping(node) { node.send('n1', { type: 'a' b: 1 }) } } }",
        "export default { on: {},\n helper(node) {} }",
    ];
    let loaded = loaded.map(|source| crate::load(source).err().unwrap().to_string());
    let run = ["node.rpc('n1', {})", "node.x.push(1)", "node.sendAll({})", "if (!node.cache)\nnull.a"];
    let run = run.map(|body| first_error(("", body)));
    expect![[r#"
        line 1: this is TypeScript, and a program is JavaScript: remove the types, or move them into JSDoc comments
        line 2: this is TypeScript, and a program is JavaScript: remove the types, or move them into JSDoc comments
        line 1: this is TypeScript, and a program is JavaScript: remove the types, or move them into JSDoc comments
        line 1: this is TypeScript, and a program is JavaScript: remove the types, or move them into JSDoc comments
        line 1: this is TypeScript, and a program is JavaScript: remove the types, or move them into JSDoc comments
        line 1: this is TypeScript, and a program is JavaScript: remove the types, or move them into JSDoc comments
        line 1: Unexpected identifier 'b'
        line 2: “helper” is a function beside “on”: put a handler of messages inside “on”, and declare any other function outside “export default”
        1: n1, line 4: timers.tick fails: there is no node.rpc: use node.call(), and handle the reply under “on”
        1: n1, line 4: timers.tick fails: there is no node.x: use node.state.x
        1: n1, line 4: timers.tick fails: there is no node.sendAll: a node has id, nodes, peers, params, state, send, broadcast, reply, call, setTimer, clearTimer, now, random, why, check, log
        1: n1, line 5: timers.tick fails: cannot read property 'a' of null"#]].assert_eq(&[&loaded[..], &run[..]].concat().join("\n"));
}
