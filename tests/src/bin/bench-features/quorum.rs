//! Times work as a whole process of `quorum`, and asks `quorum` for the runs that all interfaces get.

use crate::cases::{Run, Work, in_repository};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

pub(crate) const SHEET: &str = "cli/tests/process/stored/inputs/sheet.md";
const SEARCH: &str = "--crashes 1 --commands 1 --random-runs 0 --threads 1 --max-states";

pub(crate) fn time(product: &Path, work: &Work) -> Result<Option<f64>> {
    let read = |path: &str| fs::read_to_string(in_repository(path));
    let (line, files) = match work {
        Work::Open(run) => (format!("replay {} --summary", run.link), vec![]),
        Work::Step(_) | Work::Seek(_) | Work::Key(_) => return Ok(None),
        Work::Search(slug, limit) => (format!("explore {slug} {SEARCH} {limit}"), vec![]),
        Work::Sweep(run, seeds) => {
            (format!("sweep {} --seeds 1..{} --threads 1", run.link, seeds + 1), vec![])
        }
        Work::Export(run) => (format!("export {} --figure --steps all -o a.pdf", run.link), vec![]),
        Work::Lesson(name) => {
            ("lesson check a.md".into(), vec![("a.md", read(&format!("static/course/{name}.md"))?)])
        }
        Work::Lab(name) => {
            let files = [format!("static/course/lab-{name}.md"), format!("tests/labs/{name}/solution.js")];
            ("check a.js --lab a.md".into(), vec![("a.md", read(&files[0])?), ("a.js", read(&files[1])?)])
        }
        Work::Grade { lesson, answers } => (
            "grade a.md a.csv --threads 1".into(),
            vec![("a.md", lesson.clone()), ("a.csv", answers.clone())],
        ),
        Work::Exercise(text) => ("diagram a.txt".into(), vec![("a.txt", text.clone())]),
        Work::Sheets(copies) => {
            (format!("lesson sheets a.md --copies {copies} -o a.pdf"), vec![("a.md", read(SHEET)?)])
        }
    };
    Ok(Some(run(product, &line, &files)?.1))
}

/// Plays a run text.
pub(crate) fn play(product: &Path, text: &str) -> Result<Run> {
    // Only the check of a lesson has a run's link in its JSON.
    let lesson = format!("# Run\n~~~run\n{text}\n~~~\n");
    let page = &last_value(&run(product, "lesson check a.md --json", &[("a.md", lesson)])?.0)?[0]["pages"][0];
    let (link, steps) = page["link"].as_str().zip(page["step"].as_u64()).context("a lesson has no page")?;
    Ok(Run { link: link.into(), steps })
}

/// Returns each system's slug, its first scenario, and whether it has measures.
pub(crate) fn first_scenarios(product: &Path) -> Result<Vec<(String, Run, bool)>> {
    let catalogue = last_value(&run(product, "catalogue --json", &[])?.0)?;
    let first = |system: &Value| {
        let (slug, link) = (system["slug"].as_str(), system["scenarios"][0]["link"].as_str());
        let (slug, link) = slug.zip(link).context("a system has no scenario")?;
        let link = link.split('@').next().unwrap_or(link);
        let steps = last_value(&run(product, &format!("replay {link} --json"), &[])?.0)?["steps"].as_u64();
        let scenario = Run { link: link.into(), steps: steps.context("a run has no steps")? };
        Ok((slug.into(), scenario, !system["measures"][0].is_null()))
    };
    catalogue.as_array().context("the catalogue is no list")?.iter().map(first).collect()
}

/// Returns the number of states that a search with this limit visits.
pub(crate) fn states(product: &Path, slug: &str, limit: u64) -> Result<u64> {
    let report = last_value(&run(product, &format!("explore {slug} --json {SEARCH} {limit}"), &[])?.0)?;
    report["distinct"].as_u64().context("a search has no states")
}

/// Runs a command line in a folder with `files`, each a name and a text. Returns the output and the seconds.
fn run(product: &Path, line: &str, files: &[(&str, String)]) -> Result<(Vec<u8>, f64)> {
    let folder = tempfile::tempdir()?;
    for (name, text) in files {
        fs::write(folder.path().join(name), text)?;
    }
    let mut command = Command::new(std::path::absolute(product.join("quorum"))?);
    let start = Instant::now();
    let output = command.args(line.split(' ')).current_dir(&folder).output()?;
    let seconds = start.elapsed().as_secs_f64();
    ensure!(output.status.success(), "quorum {line}: {}", String::from_utf8_lossy(&output.stderr));
    Ok((output.stdout, seconds))
}

fn last_value(output: &[u8]) -> Result<Value> {
    Ok(serde_json::Deserializer::from_slice(output).into_iter().last().context("no output")??)
}
