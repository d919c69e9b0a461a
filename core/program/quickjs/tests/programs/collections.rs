//! Sets and maps in states and messages.

use super::*;
use all_systems::tell;
use expect_test::expect;
use playground_core::script::Predicate;
use playground_program::spec;

const SETS: &str = "export default { workload: 'broadcast', state: { seen: new Set() }, durable: ['seen'], faults: [], on: {
    broadcast(node, msg) { node.broadcast({ type: 'gossip', seen: node.state.seen.add(msg.message) }); node.reply(msg) },
    gossip({ state }, { seen }) { state.seen = state.seen.union(seen) },
    read: (node, msg) => node.reply(msg, { messages: node.state.seen }) } }";

#[test]
fn they_keep_their_kind_and_order_from_step_to_step() {
    let body = "if (node.state.x) return node.log(node.state.x, node.state.x.get(2).has('b'), structuredClone(node.state.x).size);
        node.state.x = new Map([[2, new Set(['b', 1])], ['2', { a: new Map() }], [1, []]]); node.setTimer('tick', 5)";
    let mut session = play(&with_handler("", body), "run 1 s");
    assert_eq!(logs(&mut session), [r#"Map [[2,Set ["b",1]],["2",{"a":Map []}],[1,[]]] true 3"#]);
}

#[test]
fn a_client_gets_a_set_as_an_array() {
    assert_eq!(test(SETS).sentence, "Passed 200 runs. Random runs are no proof.");
    let told =
        tell(&format!("protocol {}\nn1 broadcasts 7\nn1 reads\nshow n1", start(SETS).protocol)).unwrap();
    expect![[r#"
        n1 broadcasts 7
        > n1 runs on.broadcast: seen = Set [7] — line 2
        > n1 gets {"message":7,"msg_id":1,"type":"broadcast"} from client — line 2
        > n1 tells the client {"type":"broadcast_ok","in_reply_to":1} — line 2
        >   n1->n2 GOSS: seen [7]
        >   n1->n3 GOSS: seen [7]
        n1 reads
        > n1 runs on.read and sends read_ok — line 4
        > n1 gets {"msg_id":2,"type":"read"} from client — line 4
        > n1 tells the client {"type":"read_ok","messages":[7],"in_reply_to":2} — line 4
        show n1
        > running
        > Durable fields: seen [7]
        > Requests: last answer read: messages [7]
    "#]]
    .assert_eq(told.split_once('\n').unwrap().1);
}

#[test]
fn a_set_survives_a_crash_and_conditions_see_its_members() {
    let session = play(SETS, "n1 broadcasts 7; run 1 s; crash n2; restart n2");
    let holds = |text| Predicate::parse(&session, text).unwrap().holds(&session, 0);
    assert_eq!(["seen of n2 contains 7", "seen of n2 contains 8"].map(holds), [true, false]);
}

#[test]
fn a_spec_sees_a_field_in_the_form_that_it_declares() {
    for (initial, test) in [("[]", "Array.isArray(state.seen)"), ("new Set()", "state.seen instanceof Set")] {
        let module = format!(
            "export default {{ state: {{ seen: {initial} }}, always: {{ form: ([{{ state }}]) => {test} }} }}"
        );
        assert_eq!(failure(&play(&spec::apply(SETS, &spec::marked(&module)), "")), "");
    }
}
