//! The command line: spellings, help, completions, and clap's errors as one line.

use crate::support::{Folder, json, output, run, run_line};
use std::collections::BTreeSet;

const SUBCOMMANDS: [&str; 19] = [
    "catalogue",
    "replay",
    "explore",
    "find",
    "shorten",
    "likelihood",
    "compare",
    "sweep",
    "merge",
    "linearizable",
    "diagram",
    "transactions",
    "check",
    "maelstrom",
    "test",
    "export",
    "lesson",
    "grade",
    "completions",
];

#[test]
fn every_mistake_in_the_arguments_is_one_line() {
    let folder = Folder::new("mistakes");
    for (line, wanted) in [
        (
            "explor",
            "there is no command “explor”: wanted serve, site, catalogue, replay, explore, ask, find, shorten, likelihood, compare, sweep, merge, linearizable, diagram, transactions, check, maelstrom, test, export, lesson, grade or completions (did you mean “explore”?)",
        ),
        ("--fast", "there is no option “--fast”: “quorum --help” lists them"),
        (
            "explore raft --timer 3",
            "there is no option “--timer” (did you mean “--timers”?): “quorum explore --help” lists them",
        ),
        (
            "explore raft --network fif",
            "--network wants set, multiset or fifo, not “fif” (did you mean “fifo”?)",
        ),
        ("explore raft --network", "--network wants a value: set, multiset or fifo"),
        ("explore raft --symmetry=yes", "--symmetry takes no value, not “yes”"),
        ("explore raft paxos", "explore takes one protocol or run; “paxos” is one too many"),
        ("explore raft --timers 256", "--timers wants 0 to 255 or all, not “256”"),
        (
            "explore raft --time-limit 0",
            "--time-limit wants a time above zero, such as 90, 500ms, 10m or 2h, not “0”",
        ),
        (
            "explore raft --time-limit -1",
            "--time-limit wants a time above zero, such as 90, 500ms, 10m or 2h, not “-1”",
        ),
        ("replay raft --text --tell", "--text can't be combined with --tell"),
        ("completions nushell", "completions wants bash, elvish, fish, powershell or zsh, not “nushell”"),
        ("merge", "merge wants the files that “sweep --shard”, “find --shard” or “grade --shard” wrote"),
        ("test", "test wants run texts, or folders of them"),
    ] {
        assert_eq!(folder.refusal(line), wanted);
    }
}

#[test]
fn the_last_of_a_repeated_option_counts_in_either_spelling() {
    assert_eq!(json("explore raft --max-states 7 --max-states=9", "")["distinct"], 9);
    assert_eq!(json("explore --max-states 7 raft --text --json", "")["distinct"], 7);
    assert_eq!(output("replay raft --past 5", ""), output("replay raft --past=5", ""));
}

#[test]
fn random_runs_sets_the_number_of_runs_of_each_search() {
    assert_eq!(json("explore raft --max-states 1 --random-runs 3", "")["futures"], 3);
    let words = ["raft", "--until", "election-safety is broken", "--max-states", "0", "--random-runs", "3"];
    let found: serde_json::Value = serde_json::from_str(&run("find", &words, b"").1).unwrap();
    assert_eq!(found["runs"], 3);
}

#[test]
fn operations_and_commands_are_one_option() {
    let states =
        |options| json(&format!("explore primary-backup --timers 0 {options}"), "")["distinct"].clone();
    assert_eq!(states("--operations 1"), states("--commands 1"));
    assert_ne!(states("--operations 1"), states(""));
}

#[test]
fn set_and_twin_apply_from_left_to_right() {
    let title = |options: &str| {
        output(&format!("explore raft --max-states 1 --text {options}"), "")
            .lines()
            .next()
            .unwrap()
            .to_owned()
    };
    assert_eq!(title("--set twin-forget-vote=off --twin twin-forget-vote"), "Raft with twin-forget-vote=on");
    assert_eq!(title("--twin twin-forget-vote --set twin-forget-vote=off --set n=3"), "Raft with n=3");
}

#[test]
fn values_and_file_names_may_begin_with_a_hyphen() {
    let folder = Folder::new("hyphens");
    folder.write("-a.edn", "0 :invoke :read nil\n0 :ok :read -1\n");
    for line in [
        "linearizable ./-a.edn --model register --init -1",
        "linearizable --model register --init=-1 -- -a.edn",
    ] {
        let (status, out, errors) = folder.run(line);
        assert!(status == 0 && out.starts_with("{\"linearizable\":true"), "{line}: {out}{errors}");
    }
}

#[test]
fn help_is_printed_wherever_it_is_asked_for() {
    let help = output("explore --help", "");
    assert_eq!(output("explore raft --no-such-option --set --help", ""), help);
    assert_eq!(output("help explore", ""), help);
    assert_eq!(output("", ""), output("--help", ""));
    assert_eq!(output("--version", ""), format!("quorum {}\n", env!("CARGO_PKG_VERSION")));
}

/// `open.rs` and `output_file.rs` test what these options do.
#[test]
fn each_command_has_its_options_for_a_browser_and_for_a_file() {
    for (commands, options) in [
        ("serve", "--open --site --port"),
        ("catalogue, replay, explore, ask, find, shorten, likelihood, merge", "--open --site --output"),
        ("check, grade, lesson check, maelstrom test, maelstrom check", "--open --site --output"),
        ("compare, sweep, linearizable, transactions, test, lesson handout, completions", "--output"),
    ] {
        for command in commands.split(", ") {
            let help = output(&format!("{command} -h"), "");
            let words = help.lines().map(str::split_whitespace);
            let listed = Vec::from_iter(words.flat_map(|line| line.take_while(|word| word.starts_with('-'))));
            for option in options.split(' ') {
                assert!(listed.contains(&option), "{command} {option}");
            }
        }
    }
}

/// Returns the long options that a help text declares.
fn options(help: &str) -> BTreeSet<&str> {
    let declarations = help.lines().filter(|line| line.starts_with("      --"));
    declarations.filter_map(|line| line.split_whitespace().next()).collect()
}

#[test]
fn every_subcommand_has_examples_and_every_option_is_in_the_manual() {
    let manual = include_str!("../../../docs/command-line.md");
    let reference = include_str!("../../../docs/options.md");
    for subcommand in SUBCOMMANDS {
        let help = output(&format!("{subcommand} --help"), "");
        assert!(help.contains("\nExamples:\n") && help.contains(&format!("  quorum {subcommand}")), "{help}");
        assert!(manual.contains(&format!("\n## {subcommand}\n")), "{subcommand}");
        assert_eq!(options(&help).is_empty(), ["maelstrom", "lesson", "completions"].contains(&subcommand));
        for option in options(&help) {
            assert!(reference.contains(&format!("`{option}")), "{subcommand} {option}");
        }
    }
}

#[test]
fn completions_know_the_subcommands_options_and_models() {
    for shell in ["bash", "zsh", "fish"] {
        let script = output(&format!("completions {shell}"), "");
        for word in SUBCOMMANDS.into_iter().chain(["time-limit", "cas-register"]) {
            assert!(script.contains(word), "{shell}: {word}");
        }
    }
    for shell in ["elvish", "powershell"] {
        assert!(output(&format!("completions {shell}"), "").contains("time-limit"), "{shell}");
    }
}

#[test]
fn the_catalogue_of_one_protocol_is_its_part_of_the_whole() {
    let one = json("catalogue Lock", "");
    assert_eq!((one.as_array().unwrap().len(), &one[0]["slug"]), (1, &"lock".into()));
}

#[test]
fn control_characters_in_an_error_are_escaped() {
    let (status, _, error) = run("replay", &["a\u{1b}]0;title\u{7}\u{9b}\r.txt"], b"");
    assert_eq!((status, error.as_str()), (2, "there is no file “a\\u{1b}]0;title\\u{7}\\u{9b}\\r.txt”\n"));
    assert_eq!(run_line("explore raft --\u{1b}[2J", "").2.matches('\u{1b}').count(), 0);
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_an_error() {
    let full = std::fs::File::options().write(true).open("/dev/full").unwrap();
    let (status, _, error) = crate::support::finish(crate::support::quorum(["--version"]).stdout(full), b"");
    assert!(status == 2 && error.starts_with("standard output can't be written: "), "{error}");
}

#[test]
fn beside_the_program_its_name_still_means_the_protocol() {
    let folder = std::path::Path::new(env!("CARGO_BIN_EXE_quorum")).parent().unwrap();
    let (status, out, _) =
        crate::support::finish(crate::support::quorum(["replay", "quorum"]).current_dir(folder), b"");
    assert_eq!((status, out), (0, output("replay quorum", "")));
}
