use super::{LOG, file, open, open_with};
use crate::check::Verdict;
use crate::store::Overrides;
use playground_recording::{Ending, EndpointId, LogLine, Recording};

fn crashed(message: &str) -> Recording {
    open(&[file(
        "jepsen.log",
        format!("{LOG}WARN jepsen.core: Test crashed!\nException: {message}\n\tat main"),
    )])
}

#[test]
fn a_crash_is_blamed_on_the_node_that_the_log_names() {
    for (message, node, sentence) in [
        ("Node n2 crashed with exit status 101. It wrote to STDOUT:", 1, "n2 exited with status 101."),
        ("Expected node n2 to respond to an init message", 1, "n2 did not reply to `init`."),
        ("Node n1 printed to STDOUT:\nhello", 0, "n1 printed a line that is not a message: “hello”."),
        ("Cannot run program x", 0, "n1 did not start. Cannot run program x."),
    ] {
        assert_eq!(
            crashed(message).ending,
            Ending::NodeError { node: EndpointId(node), sentence: sentence.into() }
        );
    }
}

#[test]
fn another_crash_blames_no_node() {
    let recording = crashed("Disk full");
    assert_eq!(recording.ending, Ending::Interrupted);
    assert_eq!(recording.warnings.last().unwrap(), "Maelstrom crashed: Disk full");
}

#[test]
fn maelstroms_verdict_is_the_outermost_one() {
    for (results, verdict) in [
        ("{:net {:count 1,\n       :valid? true},\n :valid? false}", Some(Verdict::Invalid)),
        ("{:net {:valid? true},\n :valid? :unknown}", Some(Verdict::Unknown)),
        ("{:valid? true}", Some(Verdict::Valid)),
        ("{:net {:valid? true},", None),
    ] {
        let files = [file("jepsen.log", LOG), file("results.edn", results)];
        assert_eq!(open_with(&files, &Overrides::default()).unwrap().maelstrom_verdict, verdict);
    }
}

#[test]
fn logs_keep_their_order_and_have_no_times() {
    let recording = open(&[file("jepsen.log", LOG), file("node-logs/n2.log", b"one\r\ntwo\xff")]);
    let line = |text: &str| LogLine { node: EndpointId(1), time_us: None, text: text.into() };
    assert_eq!(recording.logs, ["one", "two\u{fffd}"].map(line));
}
