//! The features and their inputs. Where an input has a size, the large input is ten times the small one.

use crate::quorum;
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// The steps of the small and of the large long run.
const STEPS: [u64; 2] = [500, 5_000];
/// The number of times that a step or a seek is repeated.
pub(crate) const REPEATS: u64 = 10;

const REGIONS: &str = "protocol raft\nwith clients 3, client-load-ms 200\nregions North, West, East";
const HOMEWORK: &str = "# Homework\n~~~run\nVARIABLE\nprotocol raft\nuntil there is a leader\n~~~\n\
    ~~~task\nquestion: Replace the leader.\ngoal: election\nfaults: 1\nsolution:\n  crash leader\n~~~\n";

/// A run, and its number of steps.
#[derive(Clone)]
pub(crate) struct Run {
    pub link: String,
    pub steps: u64,
}

/// Something that a user waits for.
pub(crate) enum Work {
    /// Starts the product, and opens the run at its end.
    Open(Run),
    /// Takes the run's last steps, one at a time.
    Step(Run),
    /// Goes from the run's end to earlier steps.
    Seek(Run),
    /// Model-checks a system, with one crash and one operation, up to this many states.
    Search(String, u64),
    /// Repeats the run under this many seeds.
    Sweep(Run, u64),
    /// Writes a PDF with a page for each step.
    Export(Run),
    /// Checks or opens the built-in lesson with this name.
    Lesson(String),
    /// Tests the reference solution of the lab with this name.
    Lab(String),
    /// Marks a class.
    Grade { lesson: String, answers: String },
    /// Answers a typed diagram. The page has the diagram already, and redraws it after one more character.
    Exercise(String),
    /// Types one more character into a diagram, until the next frame shows that character in the text box.
    Key(String),
    /// Prints this many problem sheets with their keys.
    Sheets(u64),
}

/// A feature, on one system or file.
pub(crate) struct Case {
    pub feature: &'static str,
    pub subject: String,
    /// What the size of an input counts.
    pub unit: &'static str,
    /// One input, or a small and a large one, each with its size.
    pub inputs: Vec<(u64, Work)>,
}

/// Returns the path of a file of the repository.
pub(crate) fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

pub(crate) fn all(product: &Path) -> Result<Vec<Case>> {
    let mut cases = vec![];
    let mut add = |feature, subject: &str, unit, inputs: Vec<(u64, Work)>| {
        cases.push(Case { feature, subject: subject.into(), unit, inputs });
    };
    let long_runs = |header: &str| -> Result<Vec<Run>> {
        STEPS.iter().map(|steps| quorum::play(product, &format!("{header}\nrun {steps} steps"))).collect()
    };
    let opening = |runs: &[Run]| Vec::from_iter(runs.iter().map(|run| (run.steps, Work::Open(run.clone()))));
    for (slug, scenario, has_measures) in quorum::first_scenarios(product)? {
        add("open", &slug, "run", vec![(1, Work::Open(scenario.clone()))]);
        // Most systems fall silent without clients, and so have no long run.
        let runs = long_runs(&format!("protocol {slug}")).unwrap_or_default();
        add("long run", &slug, "step", opening(&runs));
        let longest = runs.last().unwrap_or(&scenario);
        add("step", &slug, "step", vec![(REPEATS.min(longest.steps), Work::Step(longest.clone()))]);
        add("seek", &slug, "seek", vec![(REPEATS, Work::Seek(longest.clone()))]);
        let search = |limit| Ok((quorum::states(product, &slug, limit)?, Work::Search(slug.clone(), limit)));
        add("search", &slug, "state", [200, 2_000].map(search).into_iter().collect::<Result<_>>()?);
        let sweep = |seeds| (seeds * scenario.steps, Work::Sweep(scenario.clone(), seeds));
        if has_measures {
            add("sweep", &slug, "step", [10, 100].map(sweep).into());
        }
    }
    add("long run", "regions", "step", opening(&long_runs(REGIONS)?));
    add("long run", "pair", "step", opening(&long_runs(&format!("{REGIONS}\ncompare with quorum"))?));
    let played = |count| Ok((count, Work::Open(quorum::play(product, &schedule(count))?)));
    add("schedule", "transactions", "operation", [20, 200].map(played).into_iter().collect::<Result<_>>()?);
    let export = |steps| {
        Ok((steps, Work::Export(quorum::play(product, &format!("protocol raft\nrun {steps} steps"))?)))
    };
    add("export", "raft", "picture", [20, 200].map(export).into_iter().collect::<Result<_>>()?);
    for name in ["raft", "byzantine", "swim", "spanner"] {
        add("lesson", name, "lesson", vec![(1, Work::Lesson(name.into()))]);
    }
    let mut labs =
        Vec::from_iter(fs::read_dir(in_repository("tests/labs"))?.flatten().map(|own| own.file_name()));
    labs.sort();
    for name in labs {
        let name = name.to_str().context("a lab's name is not UTF-8")?;
        add("lab", name, "lab", vec![(1, Work::Lab(name.into()))]);
    }
    let rows = class(product, 300)?;
    // In a varied task, these links are for another variant. So that case times the building of variants, without any replay.
    for (subject, variable) in [("plain", ""), ("variants", "vary: s from 1 to 1000000000")] {
        let seed = if variable.is_empty() { "" } else { "\nseed {s}" };
        let lesson = HOMEWORK.replace("VARIABLE\nprotocol raft", &format!("{variable}\nprotocol raft{seed}"));
        let grade = |count: usize| {
            let answers = format!("Name,ID number,Link\n{}", rows[..count].concat());
            (count as u64, Work::Grade { lesson: lesson.clone(), answers })
        };
        add("grading", subject, "student", [30, 300].map(grade).into());
    }
    for (feature, work) in [("exercise", Work::Exercise as fn(String) -> Work), ("key", Work::Key)] {
        add(feature, "diagram", "event", [50, 500].map(|count| (count, work(diagram(count)))).into());
    }
    add("sheets", "four questions", "sheet", [15, 150].map(|count| (count, Work::Sheets(count))).into());
    Ok(cases)
}

/// Returns a row for each student, with a different answer to [`HOMEWORK`].
fn class(product: &Path, count: u64) -> Result<Vec<String>> {
    let row = |student| {
        let text = format!(
            "protocol raft\nuntil there is a leader\nc1 puts x {student}\ncrash leader\nuntil election"
        );
        Ok(format!("Student {student},{},#{}\n", 1_000 + student, quorum::play(product, &text)?.link))
    };
    (1..=count).map(row).collect()
}

/// Returns a schedule in which two clients take turns, with five operations in each transaction.
fn schedule(count: u64) -> String {
    let operation = |index: u64| match (index % 2 + 1, index % 10, ["x", "y", "z"][index as usize % 3]) {
        (client, 8.., _) => format!("c{client} commits\nsettle\n"),
        (client, 0 | 3 | 4 | 7, key) => format!("c{client} writes {key} {index}\nsettle\n"),
        (client, _, key) => format!("c{client} reads {key}\nsettle\n"),
    };
    format!("protocol transactions\nwith mode none\n{}", String::from_iter((0..count).map(operation)))
}

/// Returns a diagram of seven processes, in which every second event sends a message to a later event.
fn diagram(count: u64) -> String {
    let events = |process| String::from_iter((process..count).step_by(7).map(|event| format!(" e{event}")));
    let rows = (0..7).map(|process| format!("P{process}:{}\n", events(process)));
    let arrows = (0..count - 5).step_by(2).map(|event| format!("e{event} -> e{}\n", event + 5));
    rows.chain(arrows).collect()
}
