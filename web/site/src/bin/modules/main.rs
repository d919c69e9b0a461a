//! The entry point of the workers that test modules. `static/modules/worker.js` has the other side.

mod engine;
#[path = "../../panics.rs"]
pub mod panics;

use engine::Browser;
use js_sys::Function;
use playground_engine::time::S;
use playground_maelstrom::challenge::Challenge;
use playground_maelstrom::check::Verdict;
use playground_maelstrom::harness::Options;
use playground_module::{
    BUILD_COMMAND, BYTES_MAX, Case, DEFAULT_SEED_COUNT, NOTICE, Prepared, Run, Test, prepare, seeds_sentence,
};
use playground_recording::{Ending, Nemesis, Workload, file, text};
use serde::Deserialize;
use serde_json::json;
use wasm_bindgen::prelude::wasm_bindgen;

/// The time limit and the rate of a test that is not a challenge.
const SECONDS: u64 = 20;
const RATE: f64 = 20.0;

/// What the user has chosen: `Settings` in `static/modules/form.js`.
#[derive(Deserialize)]
struct Settings {
    /// A challenge's id, or a workload's name.
    test: String,
    nodes: usize,
    faults: Vec<Nemesis>,
    arguments: Vec<String>,
}

impl Settings {
    fn options(&self) -> Option<Options> {
        let Self { test, nodes, faults, arguments } = self;
        let (mut options, words) = if let Some(challenge) = Challenge::named(test) {
            (challenge.test(), format!("--challenge {test}"))
        } else {
            let mut options = Options::new(Workload::named(test)?, Some(*nodes));
            (options.time_limit_us, options.rate) = (SECONDS * S, RATE);
            options.setup.nemeses.clone_from(faults);
            options.setup.consistency_models = vec!["strict-serializable".into()];
            let names = Vec::from_iter(faults.iter().map(|own| own.name())).join(",");
            let nemesis = if names.is_empty() { names } else { format!(" --nemesis {names}") };
            (options, format!("-w {test} --node-count {nodes} --time-limit {SECONDS} --rate {RATE}{nemesis}"))
        };
        options.setup.command = format!("quorum maelstrom test {words} --bin node.wasm");
        if !arguments.is_empty() {
            options.setup.command += " --";
            options.setup.command.extend(arguments.iter().map(|word| format!(" {}", text::shell_word(word))));
        }
        Some(options)
    }
}

/// Returns the JSON of what the form offers.
#[wasm_bindgen]
pub fn choices() -> String {
    let choices = json!({
        "challenges": Challenge::ALL.map(|own| json!({ "id": own.id, "title": own.title, "nodes": own.test().node_names.len() })),
        "workloads": Workload::ALL.map(Workload::name),
        "faults": Nemesis::ALL,
        "seedCount": DEFAULT_SEED_COUNT,
        "bytesMax": BYTES_MAX,
        "buildCommand": BUILD_COMMAND,
    });
    choices.to_string()
}

/// A compiled module with its test, and its last run. Each error continues “This can't be tested: ”.
#[wasm_bindgen]
pub struct Tester {
    module: Prepared,
    engine: Browser,
    options: Options,
    arguments: Vec<String>,
    run: Option<Run>,
}

#[wasm_bindgen]
impl Tester {
    /// Takes a file, the JSON of the settings, and the function `compile` of `static/modules/engine.js`.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8], settings: &str, compile: &Function) -> Result<Self, String> {
        let settings: Settings = serde_json::from_str(settings).map_err(|error| error.to_string())?;
        let (module, options) = (prepare(bytes)?, settings.options().ok_or("there is no such test")?);
        Ok(Self {
            engine: Browser::new(&module, compile)?,
            module,
            options,
            arguments: settings.arguments,
            run: None,
        })
    }

    /// Runs a seed, and returns whether it is valid. `on_progress` gets each virtual second.
    #[wasm_bindgen(js_name = runSeed)]
    pub async fn run_seed(&mut self, seed: u32, on_progress: Function) -> Result<bool, String> {
        let on_second = &|second: u64| _ = on_progress.call1(&on_progress, &second.to_string().into());
        let run = Test { on_second, ..self.test() }.run_seed(seed.into()).await?;
        Ok(self.run.insert(run).is_valid())
    }

    /// Plays a case.
    #[wasm_bindgen(js_name = runCase)]
    pub async fn run_case(&mut self, json: String) -> Result<(), String> {
        self.run = Some(self.test().run_case(&Case::from_json(&json)?).await?);
        Ok(())
    }

    /// Shortens the last run if it can. Returns the case and a sentence. `on_progress` gets the size of each smaller case.
    pub async fn shorten(&mut self, on_progress: Function) -> Option<Vec<String>> {
        let report = |case: &Case| _ = on_progress.call1(&on_progress, &case.size().into());
        let shortened = self.test().shorten(self.run.as_ref()?, &report).await?;
        self.run = Some(shortened.run);
        Some(vec![shortened.case.to_json(), shortened.sentence])
    }

    /// Returns the JSON of the last run's verdict, given how many seeds have passed before it.
    pub fn summary(&self, earlier: usize) -> Option<String> {
        let run @ Run { recording, report, .. } = self.run.as_ref()?;
        let summary = json!({
            "isValid": run.is_valid(),
            "isUnknown": report.verdict == Verdict::Unknown,
            "warnings": Vec::from_iter(report.warnings.iter().filter(|own| *own != NOTICE)),
            "title": report.verdict.title(),
            "seeds": seeds_sentence(earlier + usize::from(run.is_valid()), recording.setup.seed.filter(|_| !run.is_valid())),
            "sentence": report.findings.first().filter(|_| recording.ending == Ending::Completed).map_or(&report.sentence, |own| &own.sentence),
        });
        Some(summary.to_string())
    }

    /// Returns the file of the last run's recording.
    pub fn recording(&self) -> Option<Vec<u8>> {
        let mut bytes = vec![];
        file::write(&self.run.as_ref()?.recording, &mut bytes).ok().map(|()| bytes)
    }

    /// The page cancels a test by ending its workers.
    fn test(&self) -> Test<'_, Browser> {
        let Self { module, engine, options, arguments, .. } = self;
        Test { module, engine, options, arguments, is_cancelled: &|| false, log: &|_| {}, on_second: &|_| {} }
    }
}

fn main() {}
