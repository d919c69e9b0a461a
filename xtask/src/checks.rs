//! `cargo xtask test`: runs the checks, and goes on after one has failed.
//!
//! The steps form two sequences that run at the same time, because a compiler or a test program often uses only one core. Each
//! sequence compiles the core to machine code once, and its steps share that: natively in the profile `ci` for the Rust tests,
//! and as optimised wasm for the site, the npm package, the import check and the tests in Chromium. Cargo reuses a library only
//! if its dependencies have the same features, which is why the native tests all select the same packages.

use std::thread;
use std::time::Instant;

use anyhow::{Result, anyhow};

use crate::command::Log;
use crate::install::Sudo;
use crate::report::{Outcome, Report};
use crate::tools::{Tool, Toolbox, is_ci};
use crate::{check_steps, npm_package, site, size};

/// The options of `test`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// Whether to run only the quick checks.
    pub(crate) is_fast: bool,
    /// Whether to run one step at a time, for example to time the steps.
    pub(crate) is_sequential: bool,
    /// The group of checks to run; `None` runs all groups.
    pub(crate) part: Option<Part>,
}

/// A group of checks that can run as a separate CI job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Lint,
    Native,
    Browser,
}

/// Runs the checks, prints a summary, and returns whether all passed.
pub(crate) fn run(options: Options) -> bool {
    let native = || run_steps(&LINT_STEPS).followed_by(run_steps(&NATIVE_STEPS));
    let report = if options.is_fast {
        run_steps(&FAST_STEPS)
    } else if let Some(part) = options.part {
        run_steps(match part {
            Part::Lint => &LINT_STEPS,
            Part::Native => &NATIVE_STEPS,
            Part::Browser => &BROWSER_STEPS,
        })
    } else if options.is_sequential {
        native().followed_by(run_steps(&BROWSER_STEPS))
    } else {
        // Each sequence needs something from rustup, and two rustups must not install at once. The steps report a failure.
        Toolbox::gather(&[Tool::Linters, Tool::WasmTarget, Tool::WasiTarget], Sudo::Forbidden);
        thread::scope(|scope| {
            let browser = scope.spawn(|| {
                warn_of_missing_system_tools();
                run_steps(&BROWSER_STEPS)
            });
            native().followed_by(browser.join().expect("steps do not panic"))
        })
    };
    println!("\n{}{}{}", report.slowest_tests(), report.panics(), report.table().trim_end());
    report.is_success()
}

/// Warns at once if Node.js or Chromium is missing. The steps that need these tools start only after minutes of compiling.
fn warn_of_missing_system_tools() {
    if let Err(error) = Toolbox::gather_all(&[Tool::Node, Tool::Chromium]) {
        eprintln!("xtask: {error}\nxtask: the steps that need this will fail; the others go on");
    }
}

/// One check.
struct Step {
    name: &'static str,
    tools: &'static [Tool],
    /// Whether the step reads `dist/`.
    needs_site: bool,
    action: Action,
}

type Action = fn(&Toolbox, &Log) -> Result<Outcome>;

impl Step {
    const fn new(name: &'static str, tools: &'static [Tool], action: Action) -> Self {
        Self { name, tools, needs_site: false, action }
    }

    const fn on_site(self) -> Self {
        Self { needs_site: true, ..self }
    }

    /// Runs the step, and then prints its output.
    fn run(&self, toolbox: &Toolbox) -> Result<Outcome> {
        if let Some(reason) = toolbox.reason_to_skip(self.tools, is_ci()) {
            return Ok(Outcome::skip(&reason));
        }
        toolbox.require(self.tools)?;
        let log = Log::create(self.name)?;
        eprintln!("xtask: started {} ({})", self.name, log.path().display());
        let outcome = (self.action)(toolbox, &log);
        print!("\nxtask: output of {}\n{}", self.name, log.text()?);
        outcome
    }
}

const RELEASE_BUILD: &str = "release build";

/// The inner loop: an answer within half a minute after a change to one handler.
const FAST_STEPS: [Step; 2] = [
    Step::new("formatting", &[Tool::Linters], check_steps::formatting),
    Step::new("quick tests of the core", &[], check_steps::quick_tests),
];

const LINT_STEPS: [Step; 3] = [
    Step::new("formatting", &[Tool::Linters], check_steps::formatting),
    Step::new("clippy", &[Tool::Linters], check_steps::clippy),
    Step::new("rustdoc", &[], check_steps::rustdoc),
];

const NATIVE_STEPS: [Step; 2] = [
    Step::new("native build", &[], check_steps::native_build),
    Step::new("native tests", &[Tool::Node, Tool::WasmTarget, Tool::WasiTarget], check_steps::native_tests),
];

const BROWSER_STEPS: [Step; 10] = [
    Step::new("ESLint and tsc", &[Tool::Node, Tool::NodePackages], check_steps::javascript),
    Step::new(RELEASE_BUILD, &site::RELEASE_TOOLS, check_steps::release_build),
    Step::new("npm package", &npm_package::TOOLS, check_steps::npm_tarball),
    Step::new("core imports nothing", &[Tool::WasmTarget], check_steps::core_imports),
    Step::new(
        "page in Chromium",
        &[Tool::WasmTarget, Tool::WasmBindgen, Tool::Chromium],
        check_steps::page_tests,
    ),
    Step::new("base has no part", &[], check_steps::base_contents).on_site(),
    Step::new("size budget", &size::TOOLS, check_steps::size_budget).on_site(),
    Step::new(
        "end to end in Chromium",
        &[Tool::Chromium, Tool::Node, Tool::NodePackages],
        check_steps::in_chromium,
    )
    .on_site(),
    Step::new("pictures in WebKit", &[Tool::WebKit], check_steps::in_webkit).on_site(),
    Step::new("pictures in Firefox", &[Tool::Firefox], check_steps::in_firefox).on_site(),
];

/// Gathers the tools of these steps, and runs the steps in order.
fn run_steps(steps: &[Step]) -> Report {
    let tools: Vec<Tool> = steps.iter().flat_map(|step| step.tools).copied().collect();
    let toolbox = Toolbox::gather(&tools, Sudo::Forbidden);
    let mut report = Report::default();
    for step in steps {
        let start = Instant::now();
        // A site left by an earlier run must not stand in for one that did not build.
        let lacks_site = step.needs_site && !report.has_passed(RELEASE_BUILD);
        let result = if lacks_site { Err(anyhow!("the site was not built")) } else { step.run(&toolbox) };
        let outcome = result.unwrap_or_else(|error| Outcome::fail(format!("{error:#}")));
        if outcome.failed > 0 {
            eprintln!("xtask: {} FAILED {}", step.name, outcome.note);
        }
        report.push(step.name, outcome, start.elapsed());
    }
    report
}
