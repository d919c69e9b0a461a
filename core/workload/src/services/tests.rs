use super::Service::{LastWriteWins, Linearizable, Sequential, Timestamps};
use super::*;
use std::collections::BTreeSet;

const READ: &str = r#"{"type":"read","key":"k"}"#;

fn ask(services: &mut Services, now_us: u64, service: Service, node: u16, json: &str) -> String {
    let request = Object::parse(json).unwrap();
    let answer = services.answer(now_us, service, NodeId(node), &request);
    answer.map(|answer| answer.body(&request)).unwrap_or_default()
}

fn assert_replies(service: Service, exchanges: &[(&str, &str)]) {
    let mut services = Services::new(Stream::new(0, 0));
    for (request, reply) in exchanges {
        assert_eq!(ask(&mut services, 0, service, 0, request), *reply, "{request}");
    }
}

/// Returns the values that `read` gives under 200 seeds, after node 0 has written 1 to 20.
fn values_read(service: Service, read: impl Fn(&mut Services) -> String) -> BTreeSet<u64> {
    let value_under = |seed| {
        let mut services = Services::new(Stream::new(seed, 0));
        for value in 1..=20 {
            ask(&mut services, 0, service, 0, &format!(r#"{{"type":"write","key":"k","value":{value}}}"#));
        }
        Object::parse(&read(&mut services)).unwrap().get::<u64>("value").unwrap()
    };
    (0..200).map(value_under).collect()
}

#[test]
fn a_store_reads_writes_and_swaps() {
    const MISSING: &str = r#"{"type":"error","code":20,"text":"key does not exist"}"#;
    assert_replies(
        Linearizable,
        &[
            (READ, MISSING),
            (r#"{"type":"cas","key":"k","from":0,"to":1}"#, MISSING),
            (
                r#"{"type":"cas","key":"k","from":0,"to":1,"create_if_not_exists":true}"#,
                r#"{"type":"cas_ok"}"#,
            ),
            (
                r#"{"type":"cas","key":"k","from":0,"to":2}"#,
                r#"{"type":"error","code":22,"text":"current value 1 is not 0"}"#,
            ),
            (
                r#"{"type":"write","key":"k","value":[3],"msg_id":"x"}"#,
                r#"{"type":"write_ok","in_reply_to":"x"}"#,
            ),
            (READ, r#"{"type":"read_ok","value":[3]}"#),
        ],
    );
}

#[test]
fn values_keep_their_digits_and_compare_whatever_their_spelling() {
    assert_replies(
        Linearizable,
        &[
            (r#"{"type":"write","key":"\u006b","value":{"a":1,"b":"<"}}"#, r#"{"type":"write_ok"}"#),
            (r#"{"type":"cas","key":"k","from":{"b":"<","a":1},"to":"<"}"#, r#"{"type":"cas_ok"}"#),
            (
                r#"{"type":"cas","key":"k","from":"\u003c","to":100000000000000000001}"#,
                r#"{"type":"cas_ok"}"#,
            ),
            (READ, r#"{"type":"read_ok","value":100000000000000000001}"#),
        ],
    );
}

#[test]
fn the_oracle_counts_from_zero_and_refuses_other_requests() {
    assert_replies(
        Timestamps,
        &[
            (r#"{"type":"ts"}"#, r#"{"type":"ts_ok","ts":0}"#),
            (READ, r#"{"type":"error","code":10,"text":"unknown type \"read\""}"#),
            (r#"{"type":"error","code":10}"#, ""),
            (r#"{"type":"ts"}"#, r#"{"type":"ts_ok","ts":1}"#),
        ],
    );
}

#[test]
fn time_alone_does_not_refresh_a_sequential_read() {
    let values = values_read(Sequential, |services| ask(services, 60_000 * MS, Sequential, 1, READ));
    assert_eq!(values, (12..=20).collect());
}

#[test]
fn a_node_catches_up_by_writing_or_by_reading_often() {
    for requests in [&[r#"{"type":"write","key":"other","value":0}"#][..], &[READ; 20]] {
        let values = values_read(Sequential, |services| {
            for request in requests {
                ask(services, 0, Sequential, 1, request);
            }
            ask(services, 0, Sequential, 1, READ)
        });
        assert_eq!(values, [20].into());
    }
}

#[test]
fn last_write_wins_hides_a_nodes_own_writes_until_it_converges() {
    let at = |now_us| values_read(LastWriteWins, |services| ask(services, now_us, LastWriteWins, 0, READ));
    assert_eq!(at(CONVERGE_US - 1), (12..=20).collect());
    assert_eq!(at(CONVERGE_US), [20].into());
}
