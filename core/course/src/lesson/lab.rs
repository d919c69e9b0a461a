//! A lab: starter code, and stages of tests. `docs/labs.md` describes its blocks. Reading them runs no JavaScript.

use super::block::Block;
use super::diagnostic::{Diagnostic, quoted};
use super::fence::BlockKind;
use super::fields::{Field, Fields};
use super::prose::Prose;
use super::task::read_points;
use playground_analysis::search::testing::{BURST_REQUESTS, Fault, LAG, OUTAGE_SECONDS, Renamable};
use playground_engine::explore::Bounds;
use playground_engine::internal::duration_us;
use playground_engine::script::{did_you_mean, without_comment};
use playground_engine::time::MS;
use playground_program::{WORKLOADS, spec};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::ops::RangeInclusive;

const DEFAULT_RUNS: u32 = 100;
const RUNS_MAX: u32 = 10_000;
/// Upper limit for a lab stage's `burst:`, the number of requests submitted at once. With more, a failing run might not fit in a link.
const BURST_MAX: u32 = 1_500;
const LAG_MAX: u32 = 500;
const DEFAULT_STATES: u64 = 50_000;
const STATES_MAX: u64 = 5_000_000;
const TIME_MS_MAX: u64 = 600_000;

/// A lesson's programming task.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lab {
    /// The prose before the starter.
    pub prose: Vec<Prose>,
    /// The program from which a student starts.
    pub starter: String,
    /// The tests, at least one.
    pub stages: Vec<Stage>,
    /// The prose after the last stage.
    pub last_prose: Vec<Prose>,
    /// The reference solution, if the file has one.
    pub solution: Option<String>,
    /// The line of the starter's block, from 1.
    pub starter_line: u32,
    /// The line of the solution's block, or 0.
    pub solution_line: u32,
    /// The line and the text of each spec's block.
    pub spec_blocks: Vec<(u32, String)>,
}

/// One test of a lab. It gives all of its points or none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stage {
    /// The line of its block, from 1.
    pub line: u32,
    /// Its name, which no other stage of the lab has.
    pub title: String,
    /// The prose before its block.
    pub prose: Vec<Prose>,
    /// The points for passing it.
    pub points: u32,
    /// The specs above its block, and one with its own settings, for [`spec::apply`].
    pub specs: String,
    /// The lines of the run language with which each run begins. Line 1 is the one after `line`.
    pub script: String,
    /// For each script line with an `otherwise:`, its line number and the message to show if the line cannot be played.
    pub explanations: Vec<(u32, String)>,
    /// The number of random runs, including `unscripted_runs`.
    pub runs: u32,
    /// Number of random runs that do not begin with the lab stage's script. These runs come last.
    #[serde(default)]
    pub unscripted_runs: u32,
    /// The nodes and values of the script that may be permuted from run to run.
    #[serde(default)]
    pub renamable: Renamable,
    /// Maximum number of requests that a stress run submits at once or back to back.
    #[serde(default)]
    pub burst: u16,
    /// Maximum number of updates or retries by which a stress run makes a minority of the nodes fall behind.
    #[serde(default)]
    pub lag: u16,
    /// The duration of the longest random fault, in seconds.
    #[serde(default)]
    pub outage_seconds: u16,
    /// Requests a second, for a steady load without faults.
    pub rate: Option<u32>,
    /// Maximum number of messages per request, averaged over a run.
    pub messages_max: Option<u32>,
    /// The bounds of a model check from the script's end, which follows the random runs.
    pub bounds: Option<Bounds>,
    /// Hints for a student whose program fails the stage.
    pub hints: Vec<String>,
}

impl Stage {
    /// Returns two texts: this lab stage's settings, as lines such as `faults: crash, loss`,
    /// and the JavaScript source of the `spec` blocks that precede the stage in the lesson.
    pub fn settings_and_specs(&self) -> (String, String) {
        let mut specs = Vec::from_iter(spec::modules(&self.specs));
        let json = specs.pop().and_then(|own| own.strip_prefix("export default ")?.split(';').next());
        let settings: Map<_, _> = json.and_then(|json| serde_json::from_str(json).ok()).unwrap_or_default();
        let lines =
            settings.iter().map(|(key, value)| match value.to_string().replace(['[', ']', '"'], "") {
                text if text.is_empty() => format!("{key}: none"),
                text => format!("{key}: {}", text.replace(',', ", ")),
            });
        (Vec::from_iter(lines).join("\n"), specs.join("\n\n"))
    }
}

/// Removes the first lab block and all later blocks from `blocks`, and reads them as a lab; `None` if there is no starter.
pub(super) fn read(
    blocks: &mut Vec<Block>,
    last_prose: &[Prose],
    diagnostics: &mut Vec<Diagnostic>,
) -> Option<Lab> {
    let (mut start, mut solution, mut stages) = (None, None, Vec::<Stage>::new());
    let (mut specs, mut spec_blocks, mut unused_spec) = (String::new(), vec![], None);
    let first = blocks.iter().position(|own| own.kind.is_of_lab())?;
    for block in blocks.drain(first..) {
        let mut refuse = |why: &str| diagnostics.push(block.position.error(why));
        match block.kind {
            BlockKind::Starter if start.is_none() => start = Some(block),
            BlockKind::Solution if solution.is_none() => solution = Some(block),
            BlockKind::Starter | BlockKind::Solution => {
                refuse("a lesson has one starter and one solution at most")
            }
            BlockKind::Spec => {
                specs += &spec::marked(&block.text);
                unused_spec = Some(block.position);
                spec_blocks.push((block.position.line, block.text));
            }
            BlockKind::Stage if start.is_none() => refuse("the “js starter” block must come before this one"),
            BlockKind::Stage => {
                unused_spec = None;
                match read_stage(&block, stages.len() + 1, &specs) {
                    Ok(stage) if stages.iter().any(|own| own.title == stage.title) => {
                        refuse("another stage has this title")
                    }
                    Ok(stage) => stages.push(stage),
                    Err(error) => diagnostics.push(error),
                }
            }
            _ => refuse("a lab ends its lesson: put this block before the lab's blocks"),
        }
    }
    diagnostics.extend(
        unused_spec.map(|own| own.error("a spec applies to the stages after it, and this one has none")),
    );
    start.map(|starter| Lab {
        prose: starter.prose,
        starter: starter.text,
        stages,
        last_prose: last_prose.to_vec(),
        starter_line: starter.position.line,
        solution_line: solution.as_ref().map_or(0, |own| own.position.line),
        solution: solution.map(|own| own.text),
        spec_blocks,
    })
}

fn read_stage(block: &Block, ordinal: usize, specs: &str) -> Result<Stage, Diagnostic> {
    let fields = Fields::read(block)?;
    let optional = |key, range| fields.optional(key)?.map(|field| number(field, range)).transpose();
    let (bounds, rate) = (fields.optional("explore")?.map(bounds).transpose()?, optional("rate", 1..=200)?);
    if let Some(field) = fields.optional("messages")?.filter(|_| rate.is_none()) {
        return Err(field
            .position
            .error("messages are counted under a steady load: add a line such as “rate: 25”"));
    }
    if let Some(field) = fields.optional("faults")?.filter(|own| rate.is_some() && text(own) != "none") {
        return Err(field
            .position
            .error("a stage with “rate:” has no random faults: give them a stage of their own"));
    }
    let unscripted_runs = optional("unscripted", 0..=RUNS_MAX)?.unwrap_or(0);
    let burst = optional("burst", 0..=BURST_MAX)?.map_or(BURST_REQUESTS, |count| count as u16);
    let outage_ms = fields.optional("outage")?.map(milliseconds).transpose()?;
    Ok(Stage {
        line: block.position.line,
        title: fields.required("title")?.value.clone(),
        prose: block.prose.clone(),
        points: fields.optional("points")?.map_or(Ok(1), read_points)?,
        // The comment tells the runs of stages with equal settings apart.
        specs: specs.to_owned()
            + &spec::marked(&format!("export default {}; // stage {ordinal}", settings(&fields)?)),
        runs: optional("runs", 1..=RUNS_MAX)?.unwrap_or(DEFAULT_RUNS) + unscripted_runs,
        unscripted_runs,
        renamable: fields.optional("rename")?.map(renamable).transpose()?.unwrap_or_default(),
        burst,
        lag: optional("lag", 0..=LAG_MAX)?.map_or(burst.min(LAG), |count| count as u16),
        outage_seconds: outage_ms.map_or(OUTAGE_SECONDS, |ms| ms.div_ceil(1_000) as u16),
        rate,
        messages_max: optional("messages", 0..=10_000)?,
        bounds,
        hints: fields.all("hint").map(|field| field.value.clone()).collect(),
        explanations: explanations(block, &fields)?,
        script: fields.script,
    })
}

fn explanations(block: &Block, fields: &Fields) -> Result<Vec<(u32, String)>, Diagnostic> {
    let all = fields.all("otherwise").map(|Field { value, position, .. }| {
        let before = fields.script_lines().find(|(line, _)| line + 1 == position.line);
        let (line, _) = before
            .ok_or_else(|| position.error("“otherwise:” must follow a line such as “until … within 3 s”"))?;
        Ok((line - block.position.line, value.trim_end_matches('.').into()))
    });
    all.collect()
}

/// Parses the fields of a `stage` block that override the program's own settings, such as `nodes:` and `faults:`, into a JSON object.
fn settings(fields: &Fields) -> Result<Value, Diagnostic> {
    type Read = fn(&Field) -> Result<Value, Diagnostic>;
    let keys: [(&str, &str, Read); 6] = [
        ("workload", "workload", workload),
        ("nodes", "nodes", |field| Ok(number(field, 1..=32)?.into())),
        ("faults", "faults", faults),
        ("settle", "settleMs", |field| Ok(milliseconds(field)?.into())),
        ("latency", "replyMs", |field| Ok(milliseconds(field)?.into())),
        ("tolerates", "tolerates", |field| Ok(number(field, 0..=31)?.into())),
    ];
    // A program's default faults depend on its durable fields, which are the student's choice.
    let mut settings = Map::from_iter([("faults".into(), Value::Array(vec![]))]);
    for (field, key, read) in keys {
        settings.extend(fields.optional(field)?.map(read).transpose()?.map(|value| (key.into(), value)));
    }
    Ok(settings.into())
}

fn text(field: &Field) -> String {
    without_comment(&field.value).trim().to_lowercase()
}

fn wanted(field: &Field, what: &str) -> Diagnostic {
    field.position.error(format!("wanted {what}, not {}", quoted(&field.value)))
}

fn number(field: &Field, range: RangeInclusive<u32>) -> Result<u32, Diagnostic> {
    let number = text(field).parse().ok().filter(|own| range.contains(own));
    number.ok_or_else(|| wanted(field, &format!("a whole number from {} to {}", range.start(), range.end())))
}

fn milliseconds(field: &Field) -> Result<u64, Diagnostic> {
    let time_us = duration_us(&text(field)).filter(|own| own % MS == 0 && own / MS <= TIME_MS_MAX);
    Ok(time_us.ok_or_else(|| wanted(field, "a time such as 500 ms or 2 s, up to 10 min"))? / MS)
}

fn workload(field: &Field) -> Result<Value, Diagnostic> {
    let name = text(field);
    if WORKLOADS.contains(&&*name) {
        return Ok(name.into());
    }
    let mut error = wanted(field, &format!("one of {}", WORKLOADS.join(", ")));
    error.text += &did_you_mean(&name, WORKLOADS);
    Err(error)
}

fn faults(field: &Field) -> Result<Value, Diagnostic> {
    let names = words(field).into_iter();
    names.map(|name| Fault::named(&name).map(|_| name).map_err(|why| field.position.error(why))).collect()
}

/// Parses the list of what may be permuted in a lab stage's script, such as `nodes, values` or `n2, n3`.
fn renamable(field: &Field) -> Result<Renamable, Diagnostic> {
    let mut renamable = Renamable::default();
    for word in words(field) {
        match &*word {
            "nodes" => renamable.all_nodes = true,
            "values" => renamable.values = true,
            _ if word.ends_with(char::is_numeric) => renamable.nodes.push(word),
            _ => return Err(wanted(field, "a list of “values”, and “nodes” or names such as n2")),
        }
    }
    if renamable.nodes.len() == 1 {
        return Err(wanted(field, "at least two nodes that can change places"));
    }
    Ok(renamable)
}

fn words(field: &Field) -> Vec<String> {
    text(field)
        .split([',', ' '])
        .filter(|word| !["", "and", "none"].contains(word))
        .map(String::from)
        .collect()
}

/// Reads a list such as `timers 2, crashes 1`.
fn bounds(field: &Field) -> Result<Bounds, Diagnostic> {
    let mut bounds = Bounds { states_max: DEFAULT_STATES, timers: Some(0), ..Bounds::default() };
    let read = text(field).split(',').try_for_each(|part| {
        let [name, count] = Vec::from_iter(part.split_whitespace())[..] else { return None };
        match name {
            "timers" => bounds.timers = Some(count.parse().ok()?),
            "drops" => bounds.drops = Some(count.parse().ok()?),
            "duplicates" => bounds.duplicates = count.parse().ok()?,
            "crashes" => bounds.crashes = count.parse().ok()?,
            "requests" => bounds.commands = count.parse().ok()?,
            "states" => {
                bounds.states_max = count.parse().ok().filter(|own| (1..=STATES_MAX).contains(own))?
            }
            _ => return None,
        }
        Some(())
    });
    let what = format!(
        "a list such as “timers 2, crashes 1”, also with drops, duplicates, requests, and up to {STATES_MAX} states"
    );
    read.map(|()| bounds).ok_or_else(|| wanted(field, &what))
}
