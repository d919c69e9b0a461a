//! What each step of `cargo xtask test` runs.

use std::process::Command;
use std::{fs, thread};

use anyhow::Result;

use crate::browser::Browser;
use crate::command::{Log, WASM_TARGET, cargo, npm, root, target_folder};
use crate::report::Outcome;
use crate::test_output::TestResults;
use crate::tools::Toolbox;
use crate::{base_check, imports, npm_package, site, size};

/// The cargo profile for both tests and linters, so that they share compiled build scripts and procedural macros.
const PROFILE: &str = "--profile=ci";
/// The cargo flag that enables Wasmtime. Only the linters use it, because Wasmtime takes minutes to compile; the release smoke test runs it.
const WASMTIME: &str = "--features=quorum-cli/wasmtime";
/// The cargo options for every native test run except the quick one.
pub(crate) const FULL_TEST: [&str; 2] = [PROFILE, "--features=playground-core-tests/self-checks"];
/// Selects every package whose tests run natively.
const NATIVE_PACKAGES: [&str; 3] = ["--workspace", "--exclude", PAGE_TESTS];
/// The package whose tests run as wasm, in Chromium.
const PAGE_TESTS: &str = "playground-page-tests";
/// A cargo option that makes each test binary print the duration of every test. libtest's `--report-time` is unstable, so a runner sets
/// `RUSTC_BOOTSTRAP` for the test binary alone, without enabling the compiler's unstable features.
const TIMING_RUNNER: &str = r#"--config=target.'cfg(unix)'.runner = ['sh', '-c', 'RUSTC_BOOTSTRAP=1 exec "$0" "$@" -Zunstable-options --report-time']"#;

/// The names of the core's integration test binaries.
const CORE_TESTS: [&str; 3] = ["all", "portable", "stored"];

/// Substrings for `--skip` that match the core's slow tests: long searches, and tests that play every system.
const SLOW_TESTS: [&str; 9] = [
    "chaos",
    "random_faults",
    "theory::measurement",
    "explore",
    "every_protocol::",
    "oracle::",
    "twins",
    "tours::",
    "the_catalogue_names_everything",
];

pub(crate) fn formatting(_: &Toolbox, log: &Log) -> Result<Outcome> {
    log.run(cargo().args(["fmt", "--all", "--check"]))?;
    Ok(Outcome::pass())
}

/// Runs Clippy on the workspace for the native target. This also covers the page,
/// whose code is the same for every target and every choice of protocols, as a test below enforces.
pub(crate) fn clippy(_: &Toolbox, log: &Log) -> Result<Outcome> {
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

pub(crate) fn rustdoc(_: &Toolbox, log: &Log) -> Result<Outcome> {
    log.run(
        cargo()
            .args(["doc", PROFILE, WASMTIME, "--locked", "--no-deps", "--workspace", "--keep-going"])
            .env("RUSTDOCFLAGS", "--deny warnings"),
    )?;
    Ok(Outcome::pass())
}

pub(crate) fn javascript(_: &Toolbox, log: &Log) -> Result<Outcome> {
    let [lint, typecheck, test] =
        ["lint", "typecheck", "test"].map(|script| log.run(npm()?.args(["run", script])));
    lint.and(typecheck).and(test).map(|()| Outcome::pass())
}

/// Returns a command that runs native tests.
pub(crate) fn native_test(options: &[&str]) -> Command {
    let mut command = cargo();
    command
        .args(["test", "--locked", "--no-fail-fast"])
        .args(NATIVE_PACKAGES)
        .args(options)
        .arg(TIMING_RUNNER);
    command
}

pub(crate) fn quick_tests(_: &Toolbox, log: &Log) -> Result<Outcome> {
    let mut command = native_test(&[]);
    command.args(CORE_TESTS.into_iter().flat_map(|name| ["--test", name]));
    run_tests(command.arg("--").args(SLOW_TESTS.into_iter().flat_map(|name| ["--skip", name])), log)
}

/// Compiles the native and the end-to-end tests, and `quorum`.
pub(crate) fn native_build(_: &Toolbox, log: &Log) -> Result<Outcome> {
    log.run(native_test(&FULL_TEST).arg("--no-run"))?;
    Ok(Outcome::pass())
}

/// Runs all tests that need no browser, including the doctests and the checks of the manual.
pub(crate) fn native_tests(_: &Toolbox, log: &Log) -> Result<Outcome> {
    run_tests(&mut native_test(&FULL_TEST), log)
}

pub(crate) fn release_build(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    site::build_release(toolbox, &site::Protocols::All, |command| log.run(command))?;
    Ok(Outcome::pass())
}

/// Builds the tarball that the end-to-end tests install.
pub(crate) fn npm_tarball(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    npm_package::build(toolbox, npm_package::RELEASE_PROFILE, |command| log.run(command))?;
    Ok(Outcome::pass())
}

pub(crate) fn core_imports(_: &Toolbox, log: &Log) -> Result<Outcome> {
    imports::check(log).map(|()| Outcome::pass())
}

pub(crate) fn page_tests(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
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

pub(crate) fn base_contents(_: &Toolbox, _: &Log) -> Result<Outcome> {
    base_check::check().map(|()| Outcome::pass())
}

pub(crate) fn size_budget(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    let sizes = size::Sizes::of(toolbox, &site::dist(), size::Quality::Fast)?;
    log.write(&sizes.table()?)?;
    Ok(Outcome { note: sizes.check()?, ..Outcome::pass() })
}

/// The module of the end-to-end tests that run in WebKit.
const WEBKIT_TESTS: &str = "engines::webkit::";
/// The module of the end-to-end tests that run in Firefox.
const FIREFOX_TESTS: &str = "engines::firefox::";

pub(crate) fn in_chromium(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    // A test compares the verdicts of `quorum` with the page's.
    native_build(toolbox, log)?;
    end_to_end(&["--skip", WEBKIT_TESTS, "--skip", FIREFOX_TESTS], toolbox, log)
}

pub(crate) fn in_webkit(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    end_to_end(&[WEBKIT_TESTS], toolbox, log)
}

pub(crate) fn in_firefox(toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    end_to_end(&[FIREFOX_TESTS], toolbox, log)
}

/// Runs the end-to-end tests selected by `filter`, which is passed to the test binary as arguments.
fn end_to_end(filter: &[&str], toolbox: &Toolbox, log: &Log) -> Result<Outcome> {
    let mut command = native_test(&FULL_TEST);
    command.args(["--test", "e2e", "--", "--include-ignored"]).args(filter);
    // One thread more than there are cores, since part of a test is waiting for the browser.
    let threads = 1 + thread::available_parallelism().map_or(1, usize::from);
    command.arg(format!("--test-threads={threads}")).env("PLAYGROUND_DIST", site::dist());
    run_tests(toolbox.equip(&mut command), log)
}

/// Runs the test command `command`, and parses its output into an `Outcome`.
fn run_tests(command: &mut Command, log: &Log) -> Result<Outcome> {
    let is_success = log.capture(command)?.status()?.success();
    Ok(outcome_of(is_success, &TestResults::parse(&log.text()?)))
}

fn outcome_of(is_success: bool, results: &TestResults) -> Outcome {
    match (is_success, results.passed, results.failed) {
        (false, passed, 0) => Outcome { passed, ..Outcome::fail("failed outside its tests") },
        // A step without tests could never fail.
        (true, 0, 0) => Outcome::fail("no test ran"),
        (_, passed, failed) => Outcome {
            passed,
            failed,
            note: results.failures.join(", "),
            times: results.times.clone(),
            panics: results.panics.clone(),
        },
    }
}

#[cfg(test)]
mod tests {
    use walkdir::WalkDir;

    use super::*;

    /// Returns the sorted names of the integration tests in `folder`, each of which is either `NAME.rs` or `NAME/main.rs`.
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

    /// Forbids conditional compilation: Clippy runs only natively and with all protocols, so it would miss code enabled only in other builds.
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

    /// Checks that only the site's binaries depend on protocol crates.
    /// Otherwise, editing a handler would recompile the page.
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
        assert_eq!(protocol_crates(&[site::PACKAGE]).len(), 4);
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
