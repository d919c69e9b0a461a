//! `cargo xtask test`: runs every check, even after one has failed.
//!
//! The steps form two sequences that run at the same time, because a compiler or a test program often uses only one core. Each
//! sequence compiles the core to machine code once, and its steps share that: natively in the profile `ci` for the Rust tests,
//! and as optimised wasm for the site, the npm package, the import check and the tests in Chromium. Cargo reuses a library only
//! if its dependencies have the same features, which is why the native tests all select the same packages.

use std::process::Command;
use std::time::Instant;
use std::{fs, thread};

use anyhow::{Result, anyhow};

use crate::browser::Browser;
use crate::command::{Log, WASM_TARGET, cargo, npm, root, target_folder};
use crate::install::Sudo;
use crate::report::{Outcome, Report};
use crate::test_output::TestResults;
use crate::tools::{Tool, Toolbox, is_ci};
use crate::{imports, npm_package, site, size};

/// The options of `test`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// Whether to run only the quick checks.
    pub(crate) is_fast: bool,
    /// Whether to run one step at a time, for example to time the steps.
    pub(crate) is_sequential: bool,
    /// The only part to run.
    pub(crate) part: Option<Part>,
}

/// A part of the checks that can be a job of its own in CI.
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
        Toolbox::gather(&[Tool::Linters, Tool::WasmTarget], Sudo::Forbidden);
        thread::scope(|scope| {
            let browser = scope.spawn(|| {
                warn_of_missing_system_tools();
                run_steps(&BROWSER_STEPS)
            });
            native().followed_by(browser.join().expect("steps do not panic"))
        })
    };
    println!("\n{}", report.table().trim_end());
    report.is_success()
}

/// Says at once what the user must install. The steps that need it come only after many minutes of compiling.
fn warn_of_missing_system_tools() {
    if let Err(error) = Toolbox::gather_all(&[Tool::Node, Tool::Chromium]) {
        eprintln!("xtask: {error}\nxtask: the steps that need this will fail; the others go on");
    }
}

/// One check.
struct Step {
    name: &'static str,
    tools: &'static [Tool],
    /// Whether it reads `dist/`.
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
        let text = log.text()?;
        // Panics are repeated below the long output.
        let panics = TestResults::parse(&text).panics;
        let panics: String = panics.iter().map(|panic| format!("xtask: {panic}\n")).collect();
        print!("\nxtask: output of {}\n{text}{panics}", self.name);
        outcome
    }
}

const RELEASE_BUILD: &str = "release build";

/// The inner loop: an answer within half a minute after a change to one handler.
const FAST_STEPS: [Step; 2] = [
    Step::new("formatting", &[Tool::Linters], formatting),
    Step::new("quick tests of the core", &[], quick_tests),
];

const LINT_STEPS: [Step; 3] = [
    Step::new("formatting", &[Tool::Linters], formatting),
    Step::new("clippy", &[Tool::Linters], clippy),
    Step::new("rustdoc", &[], rustdoc),
];

const NATIVE_STEPS: [Step; 1] = [Step::new("native tests", &[Tool::Node, Tool::WasmTarget], native_tests)];

const BROWSER_STEPS: [Step; 9] = [
    Step::new("ESLint and tsc", &[Tool::Node, Tool::NodePackages], javascript),
    Step::new(RELEASE_BUILD, &site::RELEASE_TOOLS, release_build),
    Step::new("npm package", &npm_package::TOOLS, npm_tarball),
    Step::new("core imports nothing", &[Tool::WasmTarget], core_imports),
    Step::new("page in Chromium", &[Tool::WasmTarget, Tool::WasmBindgen, Tool::Chromium], page_tests),
    Step::new("size budget", &size::TOOLS, size_budget).on_site(),
    Step::new("end to end in Chromium", &[Tool::Chromium, Tool::Node, Tool::NodePackages], in_chromium)
        .on_site(),
    Step::new("pictures in WebKit", &[Tool::WebKit], in_webkit).on_site(),
    Step::new("pictures in Firefox", &[Tool::Firefox], in_firefox).on_site(),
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

/// The linters use the tests' profile too, and so share their build scripts and macros.
const PROFILE: &str = "--profile=ci";
/// Only the linters see this engine, which takes minutes to compile. The smoke test of a release runs it.
const WASMTIME: &str = "--features=quorum-cli/wasmtime";
/// The options of all native tests but the quick ones.
const FULL_TEST: [&str; 2] = [PROFILE, "--features=playground-core-tests/self-checks"];
/// Selects every package whose tests run natively.
const NATIVE_PACKAGES: [&str; 3] = ["--workspace", "--exclude", PAGE_TESTS];
/// The package whose tests run as wasm, in Chromium.
const PAGE_TESTS: &str = "playground-page-tests";

/// The test programs of the core.
const CORE_TESTS: [&str; 3] = ["all", "portable", "released"];

/// Parts of the names of the core's tests that search for long, or play the whole catalogue.
const SLOW_TESTS: [&str; 13] = [
    "chaos",
    "random_faults",
    "theory::measurement",
    "explore",
    "compare::",
    "every_protocol::",
    "oracle::",
    "reasons::",
    "twins",
    "tours::",
    "every_scenario_can_be_written",
    "the_catalogue_names_everything",
    "the_catalogue_says_of_each",
];

fn formatting(_: &Toolbox, log: &Log) -> Result<Outcome> {
    log.run(cargo().args(["fmt", "--all", "--check"]))?;
    Ok(Outcome::pass())
}

/// Lints the page natively too. Its code is the same for every target and every choice of protocols, as the tests below require.
fn clippy(_: &Toolbox, log: &Log) -> Result<Outcome> {
    log.run(cargo().args([
        "clippy",
        PROFILE,
        "--locked",
        "--workspace",
        "--all-targets",
        "--features=playground-site/bench",
        WASMTIME,
        "--",
        "--deny",
        "warnings",
    ]))?;
    Ok(Outcome::pass())
}

fn rustdoc(_: &Toolbox, log: &Log) -> Result<Outcome> {
    log.run(
        cargo()
            .args(["doc", PROFILE, WASMTIME, "--locked", "--no-deps", "--workspace", "--keep-going"])
            .env("RUSTDOCFLAGS", "--deny warnings"),
    )?;
    Ok(Outcome::pass())
}

fn javascript(_: &Toolbox, log: &Log) -> Result<Outcome> {
    let [lint, typecheck] = ["lint", "typecheck"].map(|script| log.run(npm()?.args(["run", script])));
    lint.and(typecheck).map(|()| Outcome::pass())
}

/// Returns a command that runs native tests.
fn native_test(options: &[&str]) -> Command {
    let mut command = cargo();
    command.args(["test", "--locked", "--no-fail-fast"]).args(NATIVE_PACKAGES).args(options);
    command
}

fn quick_tests(_: &Toolbox, log: &Log) -> Result<Outcome> {
    let mut command = native_test(&[]);
    command.args(CORE_TESTS.into_iter().flat_map(|name| ["--test", name]));
    run_tests(command.arg("--").args(SLOW_TESTS.into_iter().flat_map(|name| ["--skip", name])), log)
}

/// Runs all tests that need no browser, with the doctests and the checks of the manual.
fn native_tests(_: &Toolbox, log: &Log) -> Result<Outcome> {
    run_tests(&mut native_test(&FULL_TEST), log)
}

fn release_build(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    log.run(&mut site::release_command(toolbox, &site::Protocols::All))?;
    Ok(Outcome::pass())
}

/// Builds the tarball that the end-to-end tests install.
fn npm_tarball(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    npm_package::build(toolbox, npm_package::RELEASE_PROFILE, |command| log.run(command))?;
    Ok(Outcome::pass())
}

fn core_imports(_: &Toolbox, log: &Log) -> Result<Outcome> {
    imports::check(log).map(|()| Outcome::pass())
}

fn page_tests(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    let mut command = cargo();
    command.args([
        "test",
        "--locked",
        "--profile=wasm",
        "--package",
        PAGE_TESTS,
        "--tests",
        "--no-fail-fast",
        "--target",
        WASM_TARGET,
    ]);
    // The runner gives up after 20 seconds by default. These limits only end a run that hangs.
    command.env("WASM_BINDGEN_TEST_TIMEOUT", "1200").env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "180");
    // The runner takes the browser's path only from a file of WebDriver capabilities.
    if let Some(program) = Browser::find().and_then(|browser| browser.program) {
        let mut capabilities: serde_json::Value =
            serde_json::from_slice(&fs::read(root().join("tests/page/webdriver.json"))?)?;
        capabilities["goog:chromeOptions"]["binary"] = program.to_string_lossy().into();
        let path = target_folder().join("webdriver.json");
        fs::write(&path, capabilities.to_string())?;
        command.env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", path);
    }
    run_tests(toolbox.equip(&mut command), log)
}

fn size_budget(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    let sizes = size::Sizes::of(toolbox, &site::dist())?;
    log.write(&sizes.table()?)?;
    Ok(Outcome { note: sizes.check()?, ..Outcome::pass() })
}

/// The module of the end-to-end tests that run in WebKit.
const WEBKIT_TESTS: &str = "engines::webkit::";
/// The module of those that run in Firefox.
const FIREFOX_TESTS: &str = "engines::firefox::";

fn in_chromium(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    // Builds `quorum` too, whose verdicts a test compares with the page's.
    log.run(native_test(&FULL_TEST).arg("--no-run"))?;
    end_to_end(&["--skip", WEBKIT_TESTS, "--skip", FIREFOX_TESTS], toolbox, log)
}

fn in_webkit(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    end_to_end(&[WEBKIT_TESTS], toolbox, log)
}

fn in_firefox(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    end_to_end(&[FIREFOX_TESTS], toolbox, log)
}

/// Runs the end-to-end tests that these arguments select.
fn end_to_end(filter: &[&str], toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    let mut command = native_test(&FULL_TEST);
    command.args(["--test", "e2e", "--", "--include-ignored"]).args(filter);
    // One more than the cores, since part of a test is waiting for the browser.
    let threads = 1 + thread::available_parallelism().map_or(1, usize::from);
    command.arg(format!("--test-threads={threads}")).env("PLAYGROUND_DIST", site::dist());
    run_tests(toolbox.equip(&mut command), log)
}

/// Runs a command that runs tests, and counts their results.
fn run_tests(command: &mut Command, log: &Log) -> Result<Outcome> {
    let is_success = log.capture(command)?.status()?.success();
    Ok(outcome_of(is_success, &TestResults::parse(&log.text()?)))
}

fn outcome_of(is_success: bool, results: &TestResults) -> Outcome {
    match (is_success, results.passed, results.failed) {
        (false, passed, 0) => Outcome { passed, failed: 1, note: "failed outside its tests".to_owned() },
        // A step without tests could never fail.
        (true, 0, 0) => Outcome::fail("no test ran"),
        (_, passed, failed) => Outcome { passed, failed, note: results.failures.join(", ") },
    }
}

#[cfg(test)]
mod tests {
    use walkdir::WalkDir;

    use super::*;

    /// Returns the sorted names of the test programs in a folder: `NAME.rs` and `NAME/main.rs`.
    fn test_programs(folder: &str) -> Vec<String> {
        let paths = fs::read_dir(root().join(folder)).unwrap().map(|entry| entry.unwrap().path());
        let programs =
            paths.filter(|path| path.extension() == Some("rs".as_ref()) || path.join("main.rs").exists());
        let mut names: Vec<_> =
            programs.map(|path| path.file_stem().unwrap().display().to_string()).collect();
        names.sort();
        names
    }

    #[test]
    fn the_quick_tests_include_every_test_program_of_the_core() {
        assert_eq!(test_programs("core/tests"), CORE_TESTS);
    }

    /// Clippy runs natively and with all protocols, so it would not see code that only another build has.
    #[test]
    fn every_build_of_the_page_and_the_npm_package_compiles_the_same_code() {
        for entry in ["web/src", "web/npm/src"].into_iter().flat_map(|name| WalkDir::new(root().join(name))) {
            let path = entry.unwrap().into_path();
            if path.extension() != Some("rs".as_ref()) {
                continue;
            }
            let code = fs::read_to_string(&path).unwrap().replace("cfg(test)", "");
            let is_conditional = code.contains("cfg(") || code.contains("cfg_attr(");
            assert!(!is_conditional, "{}: wanted `cfg!` instead of an attribute", path.display());
        }
    }

    /// Otherwise an edit to a handler would recompile the page, and `--protocols` would compile all protocols.
    #[test]
    fn only_the_sites_programs_depend_on_protocols() {
        let protocol_crates = |arguments: &[&str]| {
            let mut tree = cargo();
            tree.args(["tree", "--locked", "--edges=normal", "--prefix=none", "--package"]).args(arguments);
            let tree = crate::command::output_of(&mut tree).unwrap();
            let names = ["byzantine", "consensus", "coordination", "replication"].into_iter();
            Vec::from_iter(names.filter(|name| tree.contains(&format!("playground-{name} "))))
        };
        assert_eq!(protocol_crates(&["playground-web"]), [""; 0]);
        assert_eq!(
            protocol_crates(&[site::PACKAGE, "--no-default-features", "--features=raft"]),
            ["consensus"]
        );
    }

    #[test]
    fn a_step_fails_if_it_ran_no_test_or_its_command_failed() {
        let counts = |is_success, passed, failed| {
            let outcome = outcome_of(is_success, &TestResults { passed, failed, ..TestResults::default() });
            (outcome.passed, outcome.failed)
        };
        assert_eq!(counts(true, 0, 0), (0, 1));
        assert_eq!(counts(false, 7, 0), (7, 1));
        assert_eq!(counts(false, 7, 2), (7, 2));
        assert_eq!(counts(true, 9, 0), (9, 0));
    }
}
