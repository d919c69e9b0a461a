use super::fressian::encoded;
use super::{LOG, file, history, open, open_with};
use crate::store::{File, Overrides};
use playground_recording::{Delivery, Ending, EndpointId, EndpointKind, LossCause};

/// Milliseconds, direction and message of each event.
const EVENTS: [(i64, &str, &str); 9] = [
    (0, "send", r#"0 "c0" "n1" {:type "topology" :topology {"n1" ["n2"] "n2" []}}"#),
    (1, "recv", r#"0 "c0" "n1" {}"#),
    (510, "send", r#"1 "c0" "n1" {:type "broadcast" :message 7}"#),
    (511, "recv", r#"1 "c0" "n1" {}"#),
    (512, "send", r#"2 "n1" "lin-kv" {}"#),
    (513, "send", r#"3 "n1" "n2" {}"#),
    (612, "recv", r#"2 "n1" "lin-kv" {}"#),
    (900, "send", r#"4 "n1" "n2" {}"#),
    (5_000, "send", r#"5 "n1" "n2" {}"#),
];

/// Returns a run whose journal has two stripes, and a clock that begins below zero.
fn run() -> Vec<File> {
    let stripe = |first: usize| {
        let events = EVENTS.iter().enumerate().skip(first).step_by(2).flat_map(
            |(number, (time_ms, direction, message))| {
                encoded(&format!("[{number} {} :{direction} [{message}]]", (time_ms - 600) * 1_000_000))
            },
        );
        file(&format!("net-journal/{first}.fressian"), events.collect::<Vec<_>>())
    };
    let history = history(
        r#"5 :nemesis info start-partition [:isolated {"n1" #{"n2"}, "n2" #{"n1"}}]
           10 0 invoke broadcast 7
           20 0 ok broadcast 7
           300 :nemesis info stop-partition :network-healed"#,
    );
    vec![stripe(0), stripe(1), history, file("jepsen.log", LOG)]
}

#[test]
fn the_history_moves_to_the_journals_clock() {
    let recording = open(&run());
    assert_eq!(recording.operations[0].invoked_us, 510_000);
    assert_eq!((recording.faults[0].start_us, recording.faults[0].end_us), (505_000, Some(800_000)));
    assert_eq!(recording.duration_us, 5_000_000);
    assert_eq!(recording.warnings, [""; 0]);
}

#[test]
fn the_journal_gives_bodies_endpoints_and_the_topology() {
    let recording = open(&run());
    assert_eq!(&*recording.messages[1].body, r#"{"message":7,"type":"broadcast"}"#);
    assert_eq!(recording.kind(recording.messages[1].from), EndpointKind::Client);
    assert_eq!(recording.kind(recording.messages[2].to), EndpointKind::Service);
    assert_eq!(recording.setup.topology, [vec![EndpointId(1)], vec![]]);
}

#[test]
fn a_message_without_a_receipt_is_lost_unless_the_run_ended_first() {
    let deliveries: Vec<_> = open(&run()).messages[2..].iter().map(|message| message.delivery).collect();
    let expected = [
        Delivery::Delivered { time_us: 612_000 },
        Delivery::Lost { time_us: 613_000, cause: LossCause::Partition },
        Delivery::Lost { time_us: 1_000_000, cause: LossCause::Unknown },
        Delivery::Pending,
    ];
    assert_eq!(deliveries, expected);
}

#[test]
fn a_missing_stripe_is_not_taken_for_lost_messages() {
    let mut files = run();
    files.remove(1);
    let recording = open(&files);
    assert_eq!(recording.messages, []);
    assert_eq!(
        recording.warnings,
        ["No messages are shown or counted, because parts of net-journal are missing."]
    );
}

#[test]
fn a_journal_may_break_off_after_the_history() {
    let mut files = run();
    files[0].bytes.pop();
    let recording = open(&files);
    assert_eq!(recording.messages.len(), 5);
    assert_eq!(
        recording.warnings,
        ["The last messages are left out, because net-journal/0.fressian is truncated or damaged."]
    );
}

#[test]
fn the_journal_names_the_node_that_ignored_its_topology() {
    let mut files = run();
    files.truncate(2);
    files
        .push(file("jepsen.log", format!("{LOG}jepsen.core: Test crashed!\nException: Client read timeout")));
    let sentence = "n1 did not reply to `topology` with `topology_ok` and `in_reply_to`.".into();
    assert_eq!(open(&files).ending, Ending::NodeError { node: EndpointId(0), sentence });
}

#[test]
fn any_changed_byte_gives_an_error_or_a_valid_recording() {
    let files = run();
    for (index, file) in files.iter().enumerate() {
        for offset in 0..file.bytes.len() {
            let mut changed = files.clone();
            changed[index].bytes[offset] ^= 1;
            // `open_with` asserts the invariants.
            open_with(&changed, &Overrides::default()).ok();
        }
    }
}
