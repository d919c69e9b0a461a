//! Programs, run in the native interpreter. `core/tests/all/every_protocol/` has the tests that they share with all protocols.

mod anomalies;
mod api;
mod asking;
mod assumptions;
mod built_in;
mod calls;
mod collections;
mod descriptions;
mod edits;
mod evidence;
mod figures;
mod host_faults;
mod independence;
mod inspection;
mod listed_questions;
mod listing;
mod main_actions;
mod mark_labels;
mod message_fields;
mod mistakes;
mod modes;
mod mutants;
mod no_time;
mod observers;
mod operations;
mod own_names;
mod parameters;
mod phase_bands;
mod requirements;
mod reworded;
mod shown_words;
mod site_search;
mod system_pictures;
mod system_verdicts;
mod systems;
mod teaching;
mod theory;
mod times;
mod topology;
mod tracing;
mod transactions;
mod unbounded;
mod witnesses;
mod workloads;

use all_systems::catalogue;
use playground_core::recipe::Recipe;
use playground_core::script::play_on;
use playground_core::session::Session;
use playground_core::view::{Kept, Lens, Panel};
use playground_program::{Program, ProgramError};
use playground_service::Task;
use playground_service::check::{Check, RUNS_MIN, Report, Request};

const ECHO: &str = include_str!("../../../../../docs/examples/echo.js");
const BROADCAST: &str = include_str!("../../../../../docs/examples/broadcast.js");
const COUNTER: &str = include_str!("../../../templates/counter.js");
const ELECTION: &str = include_str!("../../../../../docs/examples/election.js");
const FLOOD: &str = include_str!("../../../../../docs/examples/flood.js");
const RAFT: &str = include_str!("raft.js");

fn load(source: &str) -> Result<&'static Program, ProgramError> {
    catalogue().load(source)
}

/// Loads a program, and returns the start of its default run.
fn start(source: &str) -> Recipe {
    Recipe::new(load(source).unwrap_or_else(|error| panic!("{error}\n{source}")).entry.meta.slug)
}

/// Plays lines of the run language, which semicolons separate.
fn play(source: &str, lines: &str) -> Session {
    play_from(&start(source), lines)
}

/// Opens `recipe` and plays `lines`, which are run-language commands separated by `; `.
fn play_from(recipe: &Recipe, lines: &str) -> Session {
    let mut session = all_systems::open(recipe).unwrap();
    play_on(&mut session, &lines.replace("; ", "\n")).unwrap_or_else(|error| panic!("{lines}: {error}"));
    session
}

/// Returns the first failed property with its step and witness, or an empty text.
fn failure(session: &Session) -> String {
    let mut properties = session.findings().properties.into_iter();
    properties
        .find_map(|own| own.failure.map(|at| format!("{} at {}: {}", own.id, at.step, at.text)))
        .unwrap_or_default()
}

/// Tests the program `source` with `RUNS_MIN` random runs, which is the minimum for a user's test.
fn test(source: &str) -> Report {
    test_from(start(source), RUNS_MIN)
}

fn test_from(start: Recipe, runs: u64) -> Report {
    let mut check = Check::start(catalogue(), Request { start, runs: Some(runs), faults: None }).unwrap();
    check.advance_until(|_| false);
    check.report()
}

/// Returns the texts that the nodes have logged with `node.log`, up to the current step.
fn logs(session: &mut Session) -> Vec<String> {
    let whys = session.steps(1..session.present() + 1).into_iter().flat_map(|step| step.whys);
    whys.filter_map(|why| {
        Some(why.sentence.plain().split_once(" logs ")?.1.trim_matches(['“', '”']).to_owned())
    })
    .collect()
}

/// Returns the value of a measure in whole thousandths, for exact comparisons.
fn thousandths(value: f64) -> u64 {
    (value * 1e3).round() as u64
}

fn edited(source: &str, old: &str, new: &str) -> String {
    assert!(source.contains(old), "{old}");
    source.replace(old, new)
}

/// Returns a program whose first step runs `body`, in line 4. `top` is line 1.
fn with_handler(top: &str, body: &str) -> String {
    format!(
        "{top}\nexport default {{ nodes: 1, state: {{ x: 0 }}, start: (node) => node.setTimer('tick', 5), timers: {{\n\
         tick(node) {{\n{body}\n}} }}, on: {{ ping(node, msg) {{ node.send('n1', msg); node.send('n1', msg) }} }} }}"
    )
}

/// Plays `text` to its end. `text` is a system's slug followed by run-language lines, all separated by `; `.
fn play_system(text: &str) -> Session {
    let text = format!("protocol {}", text.replace("; ", "\n"));
    let mut session = all_systems::parse(&text).unwrap().play().unwrap().session;
    session.seek(session.length());
    session
}

/// Plays `text` as [`play_system`] does, and returns the inspector of the node named `node`.
fn inspected(text: &str, node: &str) -> String {
    inspector_text(&mut play_system(text), node)
}

/// Returns a node's role and panels, with a line for each title, fact and row. The panel with the last answer is left out.
fn inspector_text(session: &mut Session, name: &str) -> String {
    let mut node = session.frame(&Lens::default()).nodes.into_iter().find(|node| node.name == name).unwrap();
    session.inspect(&mut node);
    let mut lines = vec![node.view.role.to_string()];
    for panel in &node.view.panels {
        let place = if panel.kept() == Kept::Durable { " (on disk)" } else { "" };
        match panel {
            Panel::Facts { title, facts, .. } => {
                lines.push(format!("{title}{place}"));
                lines.extend(facts.iter().map(|fact| format!("{}: {}", fact.label, node.say(&fact.value))));
            }
            Panel::Table { title, columns, rows, .. } => {
                lines.extend([format!("{title}{place}"), columns.join(" | ")]);
                for row in rows {
                    lines.push(Vec::from_iter(row.iter().map(|cell| node.say(cell))).join(" | "));
                }
            }
            _ => {}
        }
    }
    lines.join("\n")
}
