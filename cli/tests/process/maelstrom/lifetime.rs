//! Crashes, pauses, and the end of all processes with the command.

use super::{TEST, recording, with_node};
use crate::support::{Folder, PATIENCE, Process, collect, quorum};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use playground_recording::Ending;
use serde_json::{Value, json};
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::process::Command;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};

/// Starts a running and a suspended child, which both ignore the usual requests to end.
const CHILDREN: &str = "trap '' INT TERM HUP; sleep 600 & sleep 600 & kill -s STOP $!";

/// A running test whose node has a named pipe as descriptor 3. The pipe ends when the node and all its descendants have.
struct Watched {
    folder: Folder,
    process: Process,
    lines: Receiver<String>,
    /// Keeps the pipe open while the node is down.
    writer: File,
}

impl Watched {
    fn start(name: &str, script: &str, options: &str) -> Self {
        let folder = with_node(name, &format!("exec 3>\"$WATCHED\"\n{script}"));
        let (pipe, (sender, lines)) = (folder.path("pipe"), channel());
        assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
        let writer = File::options().read(true).write(true).open(&pipe).unwrap();
        let reader = BufReader::new(File::open(&pipe).unwrap());
        std::thread::spawn(move || reader.lines().try_for_each(|line| sender.send(line.unwrap())));
        let mut command = quorum(TEST.split(' ').chain(options.split_whitespace()));
        command.current_dir(folder.path("")).env("WATCHED", pipe).env("TMPDIR", folder.path(""));
        Self { process: Process(command.spawn().unwrap()), folder, lines, writer }
    }

    fn next_line(&self) -> String {
        self.lines.recv_timeout(PATIENCE).unwrap()
    }

    fn signal(&self, signal: Signal) {
        kill(Pid::from_raw(self.process.0.id().cast_signed()), signal).unwrap();
    }

    fn assert_no_process_is_left(self) {
        drop(self.writer);
        let end = std::iter::repeat_with(|| self.lines.recv_timeout(PATIENCE)).find_map(Result::err);
        assert_eq!(end, Some(RecvTimeoutError::Disconnected));
    }
}

#[test]
fn no_process_outlives_a_verdict_or_an_error() {
    for (ending, status) in [("serve", 0), ("exit", 255), ("echo oops; wait", 255)] {
        let mut test = Watched::start("ends", &format!("{CHILDREN}; pwd >&3; {ending}"), "");
        let directory = test.next_line();
        assert_eq!((test.process.status(), std::fs::exists(directory).unwrap()), (status, false));
        test.assert_no_process_is_left();
    }
}

#[test]
fn no_process_outlives_a_signal() {
    for signal in [Signal::SIGTERM, Signal::SIGKILL] {
        let test = Watched::start(
            "signals",
            &format!("{CHILDREN}; init; echo ready >&3; sleep 600"),
            "--time-limit 1h",
        );
        assert_eq!(test.next_line(), "ready");
        test.signal(signal);
        test.assert_no_process_is_left();
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_descendant_in_another_process_group_is_ended_too() {
    let mut test = Watched::start(
        "group",
        "exec 4<&0; setsid sh -c 'echo; sleep 600' | { read -r started; serve <&4; }",
        "",
    );
    assert_eq!(test.process.status(), 0);
    test.assert_no_process_is_left();
}

#[cfg(target_os = "linux")]
#[test]
fn a_daemon_ends_with_its_own_test() {
    let script = "(setsid sh -c 'echo ready >&3; exec sleep 600' >/dev/null 2>&1 &); serve";
    let [first, mut second] =
        ["daemon-1", "daemon-2"].map(|name| Watched::start(name, script, "--time-limit 1h"));
    assert_eq!([first.next_line(), second.next_line()], ["ready", "ready"]);
    first.signal(Signal::SIGKILL);
    first.assert_no_process_is_left();
    second.signal(Signal::SIGINT);
    assert_eq!(second.process.status(), 130);
    second.assert_no_process_is_left();
}

#[test]
fn ctrl_c_ends_the_nodes_and_keeps_the_recording() {
    let mut test = Watched::start("ctrl-c", &format!("{CHILDREN}; echo ready >&3; serve"), "--time-limit 1h");
    let out = collect(test.process.0.stdout.take());
    assert_eq!(test.next_line(), "ready");
    test.signal(Signal::SIGINT);
    assert_eq!(test.process.status(), 130);
    let result: Value = serde_json::from_str(&out.join().unwrap()).unwrap();
    assert_eq!([&result["verdict"], &result["partial"]], [&json!("unknown"), &json!("interrupted")]);
    assert_eq!(recording(&test.folder, &result).ending, Ending::Interrupted);
    test.assert_no_process_is_left();
}

#[test]
fn a_restarted_node_finds_its_files() {
    let script = format!("{CHILDREN}; if [ -f state ]; then echo restarted >&3; fi; : > state; serve");
    let mut test = Watched::start("crash", &script, "--time-limit 1h --nemesis crash --nemesis-interval 0.2");
    assert_eq!(test.next_line(), "restarted");
    test.signal(Signal::SIGINT);
    assert_eq!(test.process.status(), 130);
    test.assert_no_process_is_left();
}

#[cfg(target_os = "linux")]
#[test]
fn a_pause_suspends_a_wrappers_child_and_resumes_it() {
    let options = "--time-limit 1h --nemesis pause --nemesis-interval 0.2";
    let test = Watched::start("pause", "sleep 600 & echo $! >&3; serve", options);
    let (status, started) = (format!("/proc/{}/status", test.next_line()), std::time::Instant::now());
    for state in ["(stopped)", "(sleeping)", "(stopped)"] {
        while !std::fs::read_to_string(&status).unwrap().contains(state) {
            assert!(started.elapsed() < PATIENCE, "the child is never {state}");
            std::thread::sleep(std::time::Duration::from_millis(5));
        }
    }
    test.signal(Signal::SIGKILL);
    test.assert_no_process_is_left();
}
