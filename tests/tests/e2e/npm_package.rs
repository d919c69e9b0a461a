//! The npm tarball, installed into a copy of the project `web/npm/tests/` and used from Node.js, TypeScript, Vite and a plain page.

use anyhow::{Context, Result, ensure};
use playground_tests::{Page, Visit, target_folder};
use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{OnceLock, mpsc};
use std::thread;
use std::time::Duration;

/// A run and its fingerprint. A `console` block of `docs/javascript.md` checks the pair natively.
const LINK: &str = "v1.BHJhZnQBAW4DBwIEEQMAAgADEwUAGtnh";
const FINGERPRINT: &str = "eb26311399ae3f6f";
/// The results of `api.js`, which `UPDATE_EXPECT=1` rewrites.
const SNAPSHOT: &str = "api.test.js.snapshot";

fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("")
}

/// Returns the folder of the project, which is set up once.
fn project() -> &'static Path {
    static FOLDER: OnceLock<PathBuf> = OnceLock::new();
    FOLDER.get_or_init(|| install().unwrap_or_else(|error| panic!("{error:#}")))
}

fn install() -> Result<PathBuf> {
    let tarball = target_folder().join(concat!("quorum-playground-", env!("CARGO_PKG_VERSION"), ".tgz"));
    ensure!(tarball.is_file(), "no {}: build it with `cargo xtask package --npm`", tarball.display());
    let folder = target_folder().join("npm-consumer");
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    fs::create_dir_all(&folder)?;
    for file in fs::read_dir(repository().join("web/npm/tests"))? {
        let file = file?;
        fs::copy(file.path(), folder.join(file.file_name()))?;
    }
    fs::copy(repository().join("docs/javascript.md"), folder.join("javascript.md"))?;
    let mut npm = Command::new(if cfg!(windows) { "npm.cmd" } else { "npm" });
    npm.args(["install", "--offline", "--no-audit", "--no-fund", "--cache", ".npm-cache"]);
    run(npm.arg(tarball).current_dir(&folder))?;
    Ok(folder)
}

pub(crate) fn node() -> Command {
    let mut command = Command::new("node");
    command.current_dir(project());
    command
}

/// Returns the path of a file among the repository's own npm packages.
fn tool(path: &str) -> PathBuf {
    repository().join("node_modules").join(path)
}

fn run(command: &mut Command) -> Result<()> {
    let output = command.output().with_context(|| format!("cannot start {command:?}"))?;
    let [stdout, stderr] = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    ensure!(output.status.success(), "{command:?} failed:\n{stdout}{stderr}");
    Ok(())
}

#[test]
#[ignore = "needs Node.js and the npm tarball: cargo xtask test"]
fn node_runs_the_package_and_the_examples_of_its_manual() -> Result<()> {
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        run(node().args(["--test", "--test-update-snapshots", "api.test.js"]))?;
        fs::copy(project().join(SNAPSHOT), repository().join("web/npm/tests").join(SNAPSHOT))?;
    }
    run(node().args(["--test", "*.test.js"]))
}

#[test]
#[ignore = "needs Node.js and the npm tarball: cargo xtask test"]
fn the_package_and_a_consumer_pass_a_strict_type_check() -> Result<()> {
    run(node().arg(tool("typescript/bin/tsc")))
}

/// Vite's development server, which is stopped when this is dropped.
struct DevServer(Child);

impl DevServer {
    /// Starts the server, and returns it with its address.
    fn start() -> Result<(Self, String)> {
        let mut command = node();
        command.arg("serve.js").arg(tool("vite/dist/node/index.js"));
        let mut server = Self(command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?);
        let output = server.0.stdout.take().context("no standard output")?;
        let (sender, receiver) = mpsc::channel();
        thread::spawn(move || sender.send(BufReader::new(output).lines().next()));
        let address = receiver.recv_timeout(Duration::from_secs(90))?.context("Vite did not start")??;
        Ok((server, address))
    }
}

impl Drop for DevServer {
    fn drop(&mut self) {
        // Waiting closes its standard input, which ends it.
        let _ = self.0.wait();
    }
}

fn shows_the_native_fingerprint(page: &Page) -> Result<()> {
    assert_eq!(page.text("#early")?, "EngineError: the engine is not loaded yet: await init() first");
    assert_eq!([page.text("#page")?, page.text("#worker")?], [FINGERPRINT; 2]);
    Ok(())
}

#[test]
#[ignore = "needs a browser and the npm tarball: cargo xtask test"]
fn vite_builds_and_serves_a_page_with_a_worker_without_plugins() -> Result<()> {
    run(node().arg(tool("vite/bin/vite.js")).arg("build"))?;
    let (_server, address) = DevServer::start()?;
    Visit::wide().run_of(&project().join("dist"), "/", "engine-vite", &format!("#{LINK}"), |page| {
        shows_the_native_fingerprint(page)?;
        page.goto(&format!("{address}#{LINK}"))?;
        shows_the_native_fingerprint(page)?;
        // Vite's client would report the loss of its server.
        page.goto("about:blank")
    });
    Ok(())
}

#[test]
#[ignore = "needs a browser and the npm tarball: cargo xtask test"]
fn the_example_page_steps_goes_back_and_crashes_a_server() {
    let example = "node_modules/quorum-playground/example/index.html";
    Visit::wide().run_of(project(), "/a/folder/", "engine-example", example, |page| {
        let leader = page.text(".server.leads .name")?;
        let elected = page.text("#position")?;
        assert_eq!(page.count(".server")?, 5);
        assert!(page.count(".message")? >= 4, "a new leader writes to every other server");
        assert_eq!(page.axe_violations()?, []);

        page.click("#step")?;
        assert_ne!(page.text("#position")?, elected);
        page.click("#back")?;
        assert_eq!(page.text("#position")?, elected);

        page.click(".server.leads")?;
        assert_eq!(page.text(".server.crashed .name")?, leader);
        assert_eq!(page.text("#event")?, format!("{leader} crashes: it loses its memory and keeps its disk"));
        page.click("#back")?;
        assert_eq!(page.text(".server.leads .name")?, leader);
        Ok(())
    });
}
