//! Times work with the npm package, in a new process of Node.js each time.

use crate::cases::{REPEATS, Work};
use anyhow::{Result, ensure};
use std::path::Path;
use std::process::Command;

pub(crate) fn time(product: &Path, work: &Work) -> Result<Option<f64>> {
    let at_end = |link: &str| format!("const run = open('{link}'); run.seek(run.length);");
    let (before, timed) = match work {
        Work::Open(run) => (String::new(), at_end(&run.link) + "run.frame()"),
        Work::Step(run) => (
            format!("const run = open('{}'); run.seek({});", run.link, run.steps.saturating_sub(REPEATS)),
            "while (run.currentStep < run.length) { run.step(); run.frame() }".into(),
        ),
        Work::Seek(run) => (
            at_end(&run.link),
            format!(
                "for (let i = 0; i < {REPEATS}; i++) {{ run.seek(Math.floor(run.length * i / {REPEATS})); run.frame() }}"
            ),
        ),
        Work::Search(slug, limit) => (
            String::new(),
            format!("start('{slug}').explore({{ crashes: 1, commands: 1, maxStates: {limit} }})"),
        ),
        Work::Sweep(run, seeds) => (at_end(&run.link), format!("run.metrics({{ seeds: {seeds} }})")),
        Work::Export(run) => {
            (at_end(&run.link), "run.export('pdf', { picture: 'figure', steps: 'all' })".into())
        }
        _ => return Ok(None),
    };
    let script = format!(
        "import {{ initPrograms, open, start }} from './node.js'; await initPrograms(); {before}
         const began = performance.now(); {timed}; console.log((performance.now() - began) / 1000)"
    );
    let mut node = Command::new("node");
    let output = node
        .args(["--input-type=module", "--eval", &script])
        .current_dir(product.join("package"))
        .output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(Some(String::from_utf8(output.stdout)?.trim().parse()?))
}
