use super::{LOG, error, file, history, open, written};
use crate::store::{NO_RUN, Run, runs};

#[test]
fn runs_are_ordered_by_time_across_workloads_and_zones() {
    let expected = [
        "s/echo/20240229T230000.001-0400",
        "s/kafka/20240301T030000.000Z.recording.gz",
        "s/broadcast/20240301T080000.000+0530",
        "s/lin-kv/20231231T235959.000Z",
        "s/renamed",
    ];
    let paths =
        expected.map(|run| if run.ends_with(".gz") { run.into() } else { format!("{run}/jepsen.log") });
    let found = runs(paths.iter().map(String::as_str).chain(["s/latest/jepsen.log"]));
    assert_eq!(found.iter().map(|run| &run.path).collect::<Vec<_>>(), expected);
}

#[test]
fn a_run_lists_only_the_files_that_are_read() {
    let needed = ["latest/history.edn", "latest/net-journal/0.fressian", "latest/node-logs/n0.log"];
    let others = ["latest/rate.png", "latest/independent/3/history.edn", "latest/net-journal/._0.fressian"];
    let expected = Run { path: "latest".into(), files: needed.map(Into::into).into() };
    assert_eq!(runs(others.into_iter().chain(needed)), [expected]);
}

#[test]
fn a_single_file_may_have_any_name() {
    let history = history("1 0 invoke generate nil");
    let recording = open(&[file("copy", &history.bytes)]);
    assert_eq!(open(&[history]), recording);
    assert_eq!(open(&[file("copy", written(&recording))]), recording);
}

#[test]
fn files_without_a_run_are_refused() {
    assert_eq!(error(&[file("a.png", ""), file("b.png", "")]), NO_RUN);
    assert_eq!(
        error(&[file("a.recording.gz", b"\x1f\x8b")]),
        "run/a.recording.gz: line 1: the file is truncated"
    );
    let pointer = file("history.edn", "version https://git-lfs.github.com/spec/v1\n");
    assert_eq!(error(&[pointer]), "run: found only Git LFS pointers: run `git lfs pull`");
}

#[test]
fn an_archive_must_be_unpacked() {
    let tar = [&[0; 257][..], b"ustar\0"].concat();
    for (name, bytes) in [("a.zip", &b"PK\x03\x04"[..]), ("a.tar.gz", b"\x1f\x8b"), ("a.tar", &tar)] {
        assert_eq!(error(&[file(name, bytes)]), format!("run/{name}: found an archive: unpack it first"));
    }
}

#[test]
fn an_empty_history_gives_way_to_the_next_source() {
    let text = file("history.txt", "0\t:invoke\t:generate\tnil\n0\t:ok\t:generate\t1\n");
    assert_eq!(open(&[file("history.edn", ""), text.clone()]), open(&[text]));
}

#[test]
fn a_log_without_its_history_is_no_empty_run() {
    let log = file("jepsen.log", format!("{LOG}INFO jepsen.util: 0\t:invoke\t:read\tnil\n"));
    assert_eq!(error(&[log]), "run: jepsen.log shows operations, but history.edn is missing or empty");
}

#[test]
fn a_crash_before_the_test_is_quoted() {
    let log =
        file("jepsen.log", "WARN jepsen.core: Test crashed!\r\njava.io.IOException: no link\r\n\tat a.b");
    let expected = "run: found no operations: expected Maelstrom's history.edn. Maelstrom crashed: no link";
    assert_eq!(error(&[log]), expected);
}
