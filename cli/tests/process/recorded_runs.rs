//! `quorum test`.

use crate::support::{Folder, run_into_closed_pipe, run_line};

const UNRECORDED: &str = "protocol raft\nwith n 3\nuntil there is a leader\nshow properties\n";
const RECORDED: &str =
    "protocol raft\nwith n 3\nuntil there is a leader\nshow properties\n> all properties hold\n";

fn utf_16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_difference_is_shown_and_gives_status_1() {
    let folder = Folder::new("test-difference");
    folder.write("good.txt", RECORDED);
    folder.write("bad.txt", RECORDED.replace("all properties hold", "log-matching is broken"));
    assert_eq!(
        folder.run("test good.txt"),
        (0, "ok       good.txt\n\n1 passed, 0 failed\n".into(), String::new())
    );
    let report = "\
FAILED   bad.txt (- recorded, + played; --update records it)
      3    until there is a leader
      4    show properties
      5  - > log-matching is broken
         + > all properties hold

ok       good.txt

1 passed, 1 failed
";
    assert_eq!(folder.run("test bad.txt good.txt"), (1, report.into(), String::new()));
}

#[test]
fn an_unanswered_request_is_reported_but_fails_no_recording_that_omits_it() {
    let folder = Folder::new("test-unanswered");
    let run = "protocol raft\nwith n 3\nisolate c1\nc1 puts x 1\nrun 100 ms\nshow properties\n";
    folder.write("run.txt", run);
    let told = folder.run("replay run.txt --tell").1;
    let line = told.lines().find(|line| line.starts_with("> unanswered: ")).unwrap();
    folder.write(
        "old.txt",
        told.replace(&format!("{line}\n> no property has failed"), "> all properties hold"),
    );
    let (status, out, _) = folder.run("test old.txt");
    assert!(status == 0 && out.starts_with("ok       old.txt, but a request is unanswered"), "{out}");
    folder.write("other.txt", told.replace("100 ms ago", "200 ms ago"));
    assert_eq!(folder.run("test other.txt").0, 1);
    assert!(folder.run("replay run.txt --summary").1.contains("“put x 1” at c1, since step 2 (100 ms ago)"));
    let json = folder.run("replay run.txt --json").1;
    assert!(json.contains(r#""unanswered":[{"#) && json.contains(r#""call":"put x 1""#), "{json}");
}

#[test]
fn update_records_the_output_and_keeps_encoding_and_line_ends() {
    let folder = Folder::new("test-update");
    folder.write("unix.txt", UNRECORDED.repeat(2));
    folder.write("windows.txt", utf_16(&UNRECORDED.replace('\n', "\r\n")));
    assert_eq!(folder.run("test .").0, 1);
    assert_eq!(folder.read("unix.txt"), UNRECORDED.repeat(2).as_bytes());
    let (status, out, _) = folder.run("test --update .");
    assert!(status == 0 && out.ends_with("0 passed, 0 failed, 2 updated\n"), "{out}");
    assert_eq!(folder.read("unix.txt"), RECORDED.repeat(2).as_bytes());
    assert_eq!(folder.read("windows.txt"), utf_16(&RECORDED.replace('\n', "\r\n")));
    assert!(folder.run("test .").1.ends_with("2 passed, 0 failed\n"));
}

#[test]
fn what_an_editor_adds_is_no_difference() {
    for text in [
        RECORDED.replace('\n', "\r\n"),
        RECORDED.replace('\n', "\r"),
        RECORDED.replace('\n', "  \n"),
        RECORDED.replace('>', "  >"),
        format!("\u{feff}{}", RECORDED.trim_end()),
        format!("{RECORDED}\u{1a}"),
        RECORDED.repeat(2).replace("protocol", "Protocol:"),
    ] {
        assert_eq!(run_line("test -", &text).0, 0, "{text:?}");
    }
}

#[test]
fn nothing_passes_without_a_comparison() {
    let folder = Folder::new("test-vacuous");
    folder.write("silent.txt", "protocol raft\nuntil there is a leader\n");
    for line in ["test silent.txt", "test --update silent.txt"] {
        let (status, out, _) = folder.run(line);
        assert!(
            status == 1 && out.starts_with("FAILED   silent.txt: no line prints anything to compare"),
            "{out}"
        );
    }
    folder.write("empty.txt", "");
    assert!(
        folder.refusal("test empty.txt").starts_with("empty.txt, line 1, column 1: there is no run here")
    );
    folder.write("notes/readme.txt", "Nothing here.");
    assert!(folder.refusal("test notes").starts_with("there is no run in “notes”"));
    folder.write("typo/run.txt", RECORDED.replace("protocol", "protcol"));
    assert!(
        folder.refusal("test typo").starts_with("typo/run.txt, line 1, column 1: wanted the protocol first")
    );
    assert_eq!(folder.refusal("test missing.txt"), "there is no file “missing.txt”");
}

#[test]
fn a_folder_is_searched_in_order_and_what_is_skipped_is_named() {
    let folder = Folder::new("test-folder");
    for name in ["runs/b.txt", "runs/a/c.run", "runs/.hidden/d.txt", "runs/e.md"] {
        folder.write(name, RECORDED);
    }
    folder.write("runs/readme.txt", "Runs of week 3.");
    let report = "ok       runs/a/c.run\nok       runs/b.txt\nskipped  runs/readme.txt: holds no run\n\n2 passed, 0 failed, 1 skipped\n";
    assert_eq!(folder.run("test runs runs/b.txt"), (0, report.into(), String::new()));
}

#[test]
fn errors_name_the_line_of_the_file_and_nothing_is_rewritten() {
    let folder = Folder::new("test-errors");
    folder.write("a.txt", UNRECORDED);
    folder.write("b.txt", format!("{RECORDED}protocol raft\ncrahs n1\n"));
    assert!(folder.refusal("test --update a.txt b.txt").starts_with("b.txt, line 7, column 1: "));
    assert_eq!(folder.read("a.txt"), UNRECORDED.as_bytes());
    let unplayable =
        format!("{RECORDED}protocol raft\nwith n 3\ncrash n1\ncrash n2\nuntil there is a leader\n");
    folder.write("c.txt", &unplayable);
    let (status, out, _) = folder.run("test --update c.txt");
    assert!(
        status == 1 && out.starts_with("FAILED   c.txt: line 10, column 7: this never comes true"),
        "{out}"
    );
    assert_eq!(folder.read("c.txt"), unplayable.as_bytes());
    assert!(folder.refusal("test --update -").starts_with("--update wants files"));
}

#[test]
fn a_closed_pipe_does_not_hide_a_failure() {
    assert_eq!(run_into_closed_pipe("test", &["-"], UNRECORDED.as_bytes()), (1, String::new()));
}

#[test]
fn the_recorded_runs_of_a_protocol_pass() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/protocols/consensus/src/paxos/testdata");
    let files = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path().display().to_string());
    let files: Vec<String> = files.filter(|file| !file.ends_with("_table.txt")).collect();
    let (status, out, errors) =
        crate::support::run("test", &files.iter().map(String::as_str).collect::<Vec<_>>(), b"");
    assert!(status == 0 && out.ends_with(&format!("\n{} passed, 0 failed\n", files.len())), "{out}{errors}");
}
