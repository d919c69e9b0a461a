//! `quorum` on a pseudo-terminal: summaries, colours, the progress bar and Ctrl-C.

use crate::support::{
    ENDLESS_SEARCH, ENDLESS_SWEEP, Folder, PATIENCE, Process, collect, finish, json, output, quorum,
};
use nix::pty::{Winsize, openpty};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use serde_json::{Value, json};
use std::fs::File;
use std::io::Read;
use std::os::fd::OwnedFd;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::Instant;

const COLUMNS: u16 = 72;
const SEARCH: &str = "explore raft --set n=3 --set clients=0 --twin twin-forget-vote --timers 2 --crashes 1";

/// Receives what is written to a pseudo-terminal.
struct Screen {
    chunks: Receiver<Vec<u8>>,
    bytes: Vec<u8>,
    deadline: Instant,
}

impl Screen {
    /// Returns a screen and the terminal that writes to it.
    fn open() -> (Self, OwnedFd) {
        let pty =
            openpty(&Winsize { ws_row: 24, ws_col: COLUMNS, ws_xpixel: 0, ws_ypixel: 0 }, None).unwrap();
        // Unlike the originals, the copies are not inherited by the processes of other tests.
        let (mut master, terminal) =
            (File::from(pty.master.try_clone().unwrap()), pty.slave.try_clone().unwrap());
        let (sender, chunks) = channel();
        std::thread::spawn(move || {
            let mut buffer = [0; 4_096];
            // Linux reports the end as an error.
            while let Ok(length @ 1..) = master.read(&mut buffer) {
                sender.send(buffer[..length].to_vec()).ok();
            }
        });
        (Self { chunks, bytes: vec![], deadline: Instant::now() + PATIENCE }, terminal)
    }

    /// Waits for more output. Returns `false` at its end.
    fn receive(&mut self) -> bool {
        match self.chunks.recv_timeout(self.deadline.saturating_duration_since(Instant::now())) {
            Ok(chunk) => self.bytes.extend(chunk),
            Err(RecvTimeoutError::Disconnected) => return false,
            Err(RecvTimeoutError::Timeout) => panic!("the terminal stays open: {}", self.text()),
        }
        true
    }

    fn text(&self) -> String {
        String::from_utf8_lossy(&self.bytes).replace("\r\n", "\n")
    }

    fn wait_for(&mut self, text: &str) {
        while !self.text().contains(text) {
            assert!(self.receive(), "no “{text}” in {}", self.text());
        }
    }

    fn read_to_end(mut self) -> String {
        while self.receive() {}
        self.text()
    }
}

/// Returns what a command line prints if its standard output is a terminal.
fn on_terminal(line: &str, variables: &[(&str, &str)], input: &str) -> String {
    let (screen, terminal) = Screen::open();
    let (status, ..) =
        finish(quorum(line.split(' ')).envs(variables.iter().copied()).stdout(terminal), input.as_bytes());
    assert_eq!(status, 0, "{line}");
    screen.read_to_end()
}

/// Sends SIGINT as soon as the progress bar shows `label`. Returns the JSON result.
fn interrupt(line: &str, label: &str) -> Value {
    let (mut screen, terminal) = Screen::open();
    let mut process = Process(quorum(line.split(' ')).stderr(terminal).spawn().unwrap());
    let out = collect(process.0.stdout.take());
    screen.wait_for(label);
    kill(Pid::from_raw(process.0.id().try_into().unwrap()), Signal::SIGINT).unwrap();
    assert_eq!(process.status(), 130);
    assert!(screen.read_to_end().ends_with("\u{1b}[2K"), "the bar is erased");
    serde_json::from_str(&out.join().unwrap()).unwrap()
}

#[test]
fn a_terminal_shows_that_a_long_run_is_being_played() {
    let (mut screen, terminal) = Screen::open();
    let folder = Folder::new("spinner");
    folder.write("long.txt", "protocol swim\nwith n 16\nrun 1000000 steps");
    let _process = Process(quorum(["replay"]).arg(folder.path("long.txt")).stderr(terminal).spawn().unwrap());
    screen.wait_for("Playing the run");
}

#[test]
fn a_terminal_gets_a_summary_in_colour_and_in_its_width() {
    let coloured = on_terminal(SEARCH, &[], "");
    assert!(
        coloured.contains("\u{1b}[31mCounterexample: “election safety” is broken after 8 steps."),
        "{coloured}"
    );
    let plain = on_terminal(SEARCH, &[("NO_COLOR", "1")], "");
    assert!(plain.contains("Counterexample") && !plain.contains('\u{1b}'), "{plain}");
    let too_wide: Vec<_> = plain.lines().filter(|line| line.chars().count() > COLUMNS.into()).collect();
    assert!(
        matches!(too_wide[..], [link] if link.starts_with("  v1.")),
        "only the link is not wrapped: {too_wide:?}"
    );
}

#[test]
fn every_subcommand_prints_its_summary_on_a_terminal_and_json_on_request() {
    let history = "0 :invoke :read nil\n0 :ok :read nil\n";
    for (line, wanted) in [
        ("catalogue lock", "Scenarios"),
        ("replay ping-pong", "Properties"),
        ("sweep paxos --seeds 0..3 --measure ballots", "median"),
        ("linearizable - --model register", "Linearizable."),
    ] {
        assert!(on_terminal(line, &[], history).contains(wanted), "{line}");
        let text = on_terminal(&format!("{line} --json"), &[], history);
        assert!(
            serde_json::Deserializer::from_str(&text).into_iter::<Value>().map(Result::unwrap).count() > 0
        );
    }
}

#[test]
fn control_characters_of_a_run_text_reach_a_pipe_but_not_a_terminal() {
    let text = "protocol raft\n# \u{1b}]0;title\u{7}\n";
    assert_eq!(on_terminal("replay - --tell", &[], text), "protocol raft\n# \\u{1b}]0;title\\u{7}\n");
    assert_eq!(output("replay - --tell", text), text);
}

#[test]
fn an_error_on_a_terminal_has_a_label() {
    let (screen, terminal) = Screen::open();
    let (status, ..) = finish(quorum(["replay", "a.txt"]).env("NO_COLOR", "1").stderr(terminal), b"");
    assert_eq!((status, screen.read_to_end().as_str()), (2, "error: there is no file “a.txt”\n"));
}

#[test]
fn an_interrupted_search_prints_what_it_has_and_claims_no_proof() {
    let result = interrupt(ENDLESS_SEARCH, "Exploring [");
    assert_eq!([&result["partial"], &result["complete"]], [&json!("interrupted"), &json!(false)]);
    let result = interrupt("explore raft --max-states 1 --random-runs 4000000000", "Random runs [");
    assert_eq!([&result["partial"], &result["complete"]], [&json!("interrupted"), &json!(false)]);
}

#[test]
fn an_export_shows_its_progress_and_writes_nothing_if_it_is_interrupted() {
    let (file, (mut screen, terminal)) = (Folder::new("export-interrupted").path("a.gif"), Screen::open());
    let line = "export raft/figure-8 --stage --width 2000 --to 100 -o";
    let mut process = Process(quorum(line.split(' ')).arg(&file).stderr(terminal).spawn().unwrap());
    screen.wait_for("of 100 pictures");
    kill(Pid::from_raw(process.0.id().try_into().unwrap()), Signal::SIGINT).unwrap();
    assert_eq!((process.status(), file.exists()), (130, false));
}

#[test]
fn an_interrupted_sweep_is_the_sweep_of_its_first_seeds() {
    let mut result = interrupt(&format!("{ENDLESS_SWEEP} --threads 3"), "Sweeping [");
    let fields = result.as_object_mut().unwrap();
    assert_eq!(fields.remove("partial"), Some(json!("interrupted")));
    let runs = fields.remove("runs").unwrap();
    assert_eq!(result, json(&format!("{ENDLESS_SWEEP} --seeds 0..{runs}"), ""));
}

#[test]
fn ctrl_c_ends_a_check_within_a_call_that_never_returns() {
    let folder = Folder::new("check-interrupted");
    folder.write("a.js", crate::lab::busy(crate::grade::slow::ENDLESS_CALL));
    let (mut screen, terminal) = Screen::open();
    let mut process = Process(quorum(["check"]).arg(folder.path("a.js")).stderr(terminal).spawn().unwrap());
    screen.wait_for("0 of 200 runs");
    kill(Pid::from_raw(process.0.id().try_into().unwrap()), Signal::SIGINT).unwrap();
    assert_eq!(process.status(), 130);
}
