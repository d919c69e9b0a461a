use super::Service::{LastWriteWins, Linearizable, Sequential, Timestamps};
use super::ServiceRules::{Maelstrom, Stricter};
use super::*;
use std::collections::BTreeSet;

const READ: &str = r#"{"type":"read","key":"k"}"#;

fn ask(services: &mut Services, now_us: u64, service: Service, node: u16, json: &str) -> String {
    let request = Object::parse(json).unwrap();
    let answer = services.answer(now_us, service, NodeId(node), &request);
    answer.map(|answer| answer.body(&request)).unwrap_or_default()
}

fn assert_replies(service: Service, exchanges: &[(&str, &str)]) {
    let mut services = Services::new(Maelstrom, Stream::new(0, 0));
    for (request, reply) in exchanges {
        assert_eq!(ask(&mut services, 0, service, 0, request), *reply, "{request}");
    }
}

fn write(value: u64) -> String {
    format!(r#"{{"type":"write","key":"k","value":{value}}}"#)
}

fn swap(from: u64, to: u64) -> String {
    format!(r#"{{"type":"cas","key":"k","from":{from},"to":{to}}}"#)
}

/// Returns the results of `act` under 500 seeds, after node 0 has written 1 to 40.
fn results<T: Ord>(service: Service, rules: ServiceRules, act: impl Fn(&mut Services) -> T) -> BTreeSet<T> {
    let result_under = |seed| {
        let mut services = Services::new(rules, Stream::new(seed, 0));
        for value in 1..=40 {
            ask(&mut services, 0, service, 0, &write(value));
        }
        act(&mut services)
    };
    (0..500).map(result_under).collect()
}

fn read(services: &mut Services, now_us: u64, service: Service, node: u16) -> Option<u64> {
    Object::parse(&ask(services, now_us, service, node, READ)).unwrap().get("value")
}

/// A request about one of two keys, and its answer.
struct Exchange {
    key: usize,
    /// The `from` of a `cas`.
    from: Option<u32>,
    /// The value of a `write`, or the `to` of a `cas`.
    to: Option<u32>,
    answer: Answer,
}

/// Returns the exchanges of three nodes that make 150 random requests. Node 2 is slow, so that it falls behind the oldest state.
fn random_history(service: Service, seed: u64) -> [Vec<Exchange>; 3] {
    let (mut services, mut random) = (Services::new(Maelstrom, Stream::new(seed, 0)), Stream::new(seed, 1));
    let mut history = [vec![], vec![], vec![]];
    for _ in 0..150 {
        let node = if random.below(30) == 0 { 2 } else { random.below(2) as usize };
        let (key, old, new) = (random.below(2) as usize, random.below(4), random.below(4));
        let (kind, from, to) = match random.below(4) {
            0 => ("read", None, None),
            1 => ("cas", Some(old), Some(new)),
            _ => ("write", None, Some(new)),
        };
        let json = format!(r#"{{"type":"{kind}","key":{key},"from":{old},"to":{new},"value":{new}}}"#);
        let answer = services.answer(0, service, NodeId::at(node), &Object::parse(&json).unwrap()).unwrap();
        history[node].push(Exchange { key, from, to, answer });
    }
    history
}

/// Searches all interleavings of the nodes' exchanges for one in which a single map gives every answer.
fn is_sequentially_consistent(history: &[Vec<Exchange>; 3]) -> bool {
    let (mut open, mut visited) = (vec![([0; 3], [None::<u32>; 2])], BTreeSet::new());
    while let Some((positions, values)) = open.pop() {
        if positions == history.each_ref().map(Vec::len) {
            return true;
        }
        for (node, exchanges) in history.iter().enumerate() {
            let Some(Exchange { key, from, to, answer }) = exchanges.get(positions[node]) else { continue };
            let (expected, value) = match (*from, *to, values[*key]) {
                (None, Some(_), _) => (Answer::Written, *to),
                (_, _, None) => (Answer::Missing, None),
                (None, None, Some(old)) => (Answer::Read(old.to_string()), Some(old)),
                (Some(from), _, Some(old)) if from == old => (Answer::Swapped, *to),
                (Some(_), _, Some(old)) => (Answer::Mismatch(old.to_string()), Some(old)),
            };
            let mut next = (positions, values);
            next.0[node] += 1;
            next.1[*key] = value;
            if expected == *answer && visited.insert(next) {
                open.push(next);
            }
        }
    }
    false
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
fn every_history_of_the_sequential_store_is_sequentially_consistent() {
    for seed in 0..200 {
        assert!(is_sequentially_consistent(&random_history(Sequential, seed)), "seed {seed}");
    }
    assert!(!(0..10).all(|seed| is_sequentially_consistent(&random_history(LastWriteWins, seed))));
}

#[test]
fn time_alone_does_not_refresh_a_sequential_read() {
    let values = |rules| results(Sequential, rules, |services| read(services, 60_000 * MS, Sequential, 1));
    assert_eq!(values(Maelstrom), (9..=40).map(Some).collect());
    assert_eq!(values(Stricter), (32..=40).map(Some).collect());
}

#[test]
fn a_node_catches_up_by_changing_a_value_or_by_reading_often() {
    for requests in [&[r#"{"type":"write","key":"other","value":0}"#][..], &[READ; 30]] {
        let values = results(Sequential, Maelstrom, |services| {
            for request in requests {
                ask(services, 0, Sequential, 1, request);
            }
            read(services, 0, Sequential, 1)
        });
        assert_eq!(values, [Some(40)].into());
    }
}

#[test]
fn a_swap_that_changes_nothing_may_succeed_or_fail_on_an_old_state() {
    let succeeds = |rules, from, to| {
        let request = swap(from, to);
        Vec::from_iter(results(Sequential, rules, |own| {
            ask(own, 0, Sequential, 1, &request).contains("cas_ok")
        }))
    };
    assert_eq!(succeeds(Maelstrom, 39, 39), [false, true]);
    assert_eq!(succeeds(Maelstrom, 40, 41), [false, true]);
    assert_eq!(succeeds(Maelstrom, 39, 41), [false]);
    assert_eq!(succeeds(Stricter, 39, 39), [false]);
    assert_eq!(succeeds(Stricter, 40, 41), [true]);
}

#[test]
fn a_write_of_an_old_value_may_be_ordered_before_the_newer_values() {
    let newest = |rules| {
        results(Sequential, rules, |services| {
            ask(services, 0, Sequential, 1, &write(39));
            ask(services, 0, Sequential, 0, r#"{"type":"write","key":"other","value":0}"#);
            read(services, 0, Sequential, 0)
        })
    };
    assert_eq!(newest(Maelstrom), [Some(39), Some(40)].into());
    assert_eq!(newest(Stricter), [Some(39)].into());
}

#[test]
fn a_write_reaches_only_one_replica_of_last_write_wins_however_long_a_node_waits() {
    for seed in 0..20 {
        let mut services = Services::new(Maelstrom, Stream::new(seed, 0));
        ask(&mut services, 0, LastWriteWins, 0, &write(1));
        let reads = (1..=30).map(|minute| read(&mut services, minute * 60_000 * MS, LastWriteWins, 0));
        assert_eq!(BTreeSet::from_iter(reads), [None, Some(1)].into());
    }
}

#[test]
fn last_write_wins_does_not_create_a_key_by_a_swap() {
    assert_replies(
        LastWriteWins,
        &[(
            r#"{"type":"cas","key":"k","from":0,"to":1,"create_if_not_exists":true}"#,
            r#"{"type":"error","code":20,"text":"key does not exist"}"#,
        )],
    );
}

#[test]
fn the_stricter_last_write_wins_hides_a_nodes_own_writes_until_it_converges() {
    let at = |now_us| results(LastWriteWins, Stricter, |services| read(services, now_us, LastWriteWins, 0));
    assert_eq!(at(CONVERGE_US - 1), (32..=40).map(Some).collect());
    assert_eq!(at(CONVERGE_US), [Some(40)].into());
}
