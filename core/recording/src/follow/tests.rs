use super::*;
use crate::{Operation, Setup, Workload};

/// Returns a run in which n0 acknowledges 17 at time 10, with messages that take one microsecond.
fn run(workload: Workload, messages: &[(u64, u32, u32, &str)]) -> Recording {
    let mut recording = Recording::new(Setup::new(workload), (0..4).map(|number| format!("n{number}")));
    recording.operations.push(Operation {
        process: 0,
        node: EndpointId(0),
        function: "broadcast".into(),
        input: "17".into(),
        invoked_us: 10,
        completed_us: Some(11),
        outcome: Outcome::Ok("17".into()),
        is_final: false,
    });
    recording.messages.extend(messages.iter().map(|&(sent_us, from, to, body)| Message {
        from: EndpointId(from),
        to: EndpointId(to),
        sent_us,
        body: body.into(),
        is_truncated: false,
        is_duplicate: false,
        delivery: Delivery::Delivered { time_us: sent_us + 1 },
    }));
    recording
}

#[test]
fn a_value_is_found_as_a_number_a_string_or_a_key() {
    let bodies = [
        r#"{"a": [1, {"b": 17}]}"#,
        r#"{"a":"17"}"#,
        r#"{"a":{"17" : true}}"#,
        r#"{"msg_id":17,"in_reply_to": 17}"#,
        r#"{"a":[170,-17,1.17,"n17","\",17,\""]}"#,
        r#"{"a":[{"msg_id":1},17]}"#,
        r#"{"id":["n1", 5]}"#,
    ];
    let recording = run(Workload::Kafka, &bodies.map(|body| (20, 0, 1, body)));
    let found = |typed| follow(&recording, typed).messages;
    assert_eq!(found(" 17 "), [0, 1, 2, 5]);
    assert_eq!([found("n17"), found("\"n17\""), found(r#"["n1",5]"#)], [[4], [4], [6]]);
    assert!(found("").is_empty());
}

#[test]
fn a_value_of_a_set_travels_only_in_its_fields_and_from_nodes_that_have_it() {
    let messages = [
        (5, 0, 3, r#"{"round":17}"#),
        (12, 0, 1, r#"{"values":[17]}"#),
        (14, 3, 2, r#"{"values":[17]}"#),
        (16, 1, 2, r#"{"values":[17]}"#),
        (18, 1, 3, r#"{"round":17}"#),
    ];
    let expected = Trail {
        messages: vec![1, 3],
        uncertain_messages: vec![2],
        operations: vec![0],
        first_us: vec![Some(10), Some(13), Some(17), None],
        has_known_fields: true,
    };
    assert_eq!(follow(&run(Workload::Broadcast, &messages), "17"), expected);
}

#[test]
fn every_part_of_a_body_can_be_scanned() {
    let body = r#"{"é\é":[é,"\\",{"17":-1e3}]}"#;
    for (at, _) in body.char_indices() {
        for part in [&body[..at], &body[at..]] {
            scan(part, |_, token| assert!(part.contains(token)));
        }
    }
}

#[test]
fn a_field_that_is_always_zero_does_not_carry_the_value_zero() {
    let messages = [
        (20, 0, 1, r#"{"type":"gossip","message":17}"#),
        (21, 0, 1, r#"{"type":"gossip","message":0}"#),
        (22, 0, 2, r#"{"type":"gossip_ok","message":0}"#),
    ];
    let mut recording = run(Workload::Broadcast, &messages);
    let first = recording.operations[0].clone();
    recording.operations.push(Operation { input: "0".into(), outcome: Outcome::Ok("0".into()), ..first });
    let trail = follow(&recording, "0");
    assert_eq!([trail.messages, trail.uncertain_messages], [[1], [2]]);
}

#[test]
fn a_value_of_a_key_is_not_confused_with_other_keys_or_with_offsets() {
    let check = |workload, bodies: &[(&str, bool)]| {
        for &(body, is_carrier) in bodies {
            let trail = follow(&run(workload, &[(20, 0, 1, body)]), "7 of key 9");
            assert_eq!(trail.first_us[1], is_carrier.then_some(21), "{body}");
        }
    };
    let lists = [
        (r#"[["append",9,7]]"#, true),
        (r#"[["r",9,[6,7]]]"#, true),
        (r#"{"key":9,"from":[6],"to":[6,7]}"#, true),
        (r#"{"key":"state","value":[8,[1],9,[7]]}"#, true),
        (r#"[["append",7,9],["append",8,7],["r",9,[6]],["r",8,[9,7]]]"#, false),
    ];
    check(Workload::TxnListAppend, &lists);
    let registers = [(r#"{"values":{"9":7}}"#, true), (r#"{"key":9,"value":6,"version":7}"#, false)];
    check(Workload::TxnRwRegister, &registers);
    let logs = [
        (r#"{"key":"9","msg":7}"#, true),
        (r#"{"msgs":{"9":[[6,7]]}}"#, true),
        (r#"[["send","9",[6,7]]]"#, true),
        (r#"[["send","9",[7,8]]]"#, false),
        (r#"{"msgs":{"9":[[7,8]],"8":[[6,7]]}}"#, false),
        (r#"{"offsets":{"9":7}}"#, false),
    ];
    check(Workload::Kafka, &logs);
}
