//! Serves, builds and measures the site. Trunk does the work: see `Trunk.toml` and `static/index.html`.

use std::net::{Ipv4Addr, TcpListener};
use std::num::NonZeroU16;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::str::FromStr;
use std::thread;

use anyhow::{Context, Result, bail};

use crate::command::{WASM_TARGET, cargo, program, root, run, target_folder};
use crate::generate::program_path;
use crate::install::try_prebuilt;
use crate::tools::{MDBOOK_VERSION, Tool, Toolbox};

/// The crate that contains the program of the page and its workers.
pub(crate) const PACKAGE: &str = "playground-site";
/// The environment variable that tells [`PACKAGE`] and Trunk's hook the slugs of a site with only some protocols, separated by commas.
pub(crate) const PROTOCOLS_VARIABLE: &str = "PLAYGROUND_PROTOCOLS";

/// The tools required for a release build whose size or speed will be measured. Other builds skip wasm-opt if it is unavailable.
pub(crate) const RELEASE_TOOLS: [Tool; 5] =
    [Tool::WasmTarget, Tool::Trunk, Tool::WasmBindgen, Tool::MdBook, Tool::WasmOpt];
/// The tools that every build needs.
const BUILD_TOOLS: [Tool; 3] = [Tool::WasmTarget, Tool::Trunk, Tool::WasmBindgen];

/// The ports that `serve` tries by default, in order.
const DEFAULT_PORTS: std::ops::Range<u16> = 8080..8100;

/// The options of `serve`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ServeOptions {
    /// The port, which must be free. By default, the first free one from 8080.
    pub(crate) port: Option<NonZeroU16>,
    /// Whether to optimise.
    pub(crate) is_release: bool,
    /// Whether to open the page in a browser.
    pub(crate) opens_browser: bool,
    /// The protocols to include.
    pub(crate) protocols: Protocols,
}

/// Which protocols to include in the site. Each slug names a protocol in Rust, or a built-in program.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Protocols {
    #[default]
    All,
    Only(Vec<String>),
}

impl Protocols {
    /// Configures `command`, a cargo or Trunk invocation, to build only these protocols.
    fn select<'c>(&self, command: &'c mut Command) -> &'c mut Command {
        match self {
            Self::All => command.env_remove(PROTOCOLS_VARIABLE),
            Self::Only(slugs) => command.env(PROTOCOLS_VARIABLE, slugs.join(",")),
        }
    }
}

impl FromStr for Protocols {
    type Err = String;

    fn from_str(list: &str) -> Result<Self, Self::Err> {
        let slugs: Vec<String> =
            list.split([',', ' ']).filter(|slug| !slug.is_empty()).map(Into::into).collect();
        if let Some(slug) = slugs.iter().find(|slug| !is_rust_protocol(slug) && !program_path(slug).is_file())
        {
            return Err(format!("--protocols: there is no system “{slug}”"));
        }
        if !slugs.iter().any(|slug| is_rust_protocol(slug)) {
            return Err(
                "--protocols needs at least one protocol that is written in Rust, such as raft".into()
            );
        }
        Ok(Self::Only(slugs))
    }
}

/// Returns whether a crate in `core/protocols/` has a folder for the system `slug`.
fn is_rust_protocol(slug: &str) -> bool {
    let mut crates = std::fs::read_dir(root().join("core/protocols")).into_iter().flatten().flatten();
    !slug.contains('_') && crates.any(|own| own.path().join("src").join(slug.replace('-', "_")).is_dir())
}

/// Serves the page until it is interrupted. Rebuilds and reloads it when a file changes.
pub(crate) fn serve(options: &ServeOptions) -> Result<()> {
    let port = match options.port {
        Some(port) if is_free(port.get()) => port.get(),
        Some(port) => bail!("port {port} is in use: choose another with --port"),
        None => DEFAULT_PORTS.into_iter().find(|port| is_free(*port)).with_context(|| {
            format!(
                "ports {} to {} are in use: choose one with --port",
                DEFAULT_PORTS.start,
                DEFAULT_PORTS.end - 1
            )
        })?,
    };
    let toolbox =
        gather_while_compiling(if options.is_release { "wasm" } else { "serve" }, &options.protocols)?;
    // A folder of its own, so that a running server and `cargo xtask build` do not overwrite each other's files.
    let mut command = trunk(&toolbox, "serve", &target_folder().join("served"), &options.protocols);
    command.args(["--port", &port.to_string()]);
    command.args(options.is_release.then_some("--release")).args(options.opens_browser.then_some("--open"));
    eprintln!("xtask: the page will be at http://127.0.0.1:{port}/ (stop with Ctrl-C)");
    exec(&mut command)
}

/// Builds the site in `dist/`.
pub(crate) fn build(protocols: &Protocols) -> Result<()> {
    build_release(&gather_while_compiling("wasm", protocols)?, protocols, run)?;
    println!("dist/ is ready; `cargo xtask size` prints what a visitor loads");
    Ok(())
}

/// Finds or installs the build tools while compiling the page in parallel, so that Trunk can reuse the result.
/// This saves time because installing a tool may mean compiling it, and neither job alone keeps all cores busy.
fn gather_while_compiling(profile: &str, protocols: &Protocols) -> Result<Toolbox> {
    // Validate the site's address now, because Trunk's hook would report a bad address only after compilation.
    crate::previews::site_address()?;
    Toolbox::gather_all(&[Tool::WasmTarget])?;
    let mut compile = cargo();
    compile.args(["build", "--package", PACKAGE, "--target", WASM_TARGET, "--profile", profile]);
    protocols.select(compile.arg("--bins"));
    thread::scope(|scope| {
        // The exit status is ignored: Trunk reports a compile error again, and `serve` must keep running.
        scope.spawn(|| compile.status());
        // Only a release waits for mdBook to be compiled, in Trunk's hook.
        let mdbook = scope
            .spawn(|| anyhow::Ok(Tool::MdBook.is_installed() || try_prebuilt("mdbook", MDBOOK_VERSION)?));
        let toolbox = Toolbox::gather_all(&BUILD_TOOLS);
        mdbook.join().expect("installing does not panic").and(toolbox)
    })
}

/// Builds the site in `dist/` with the tools of `toolbox`. `execute` runs Trunk.
pub(crate) fn build_release(
    toolbox: &Toolbox,
    protocols: &Protocols,
    execute: impl FnOnce(&mut Command) -> Result<()>,
) -> Result<()> {
    execute(trunk(toolbox, "build", &dist(), protocols).args(["--release", "--locked"]))?;
    // Trunk 0.22 leaves its lock file in the site.
    let lock = dist().join(".trunk-lock");
    if lock.exists() {
        std::fs::remove_file(lock)?;
    }
    Ok(())
}

/// Returns the folder of the built site.
pub(crate) fn dist() -> PathBuf {
    root().join("dist")
}

/// Builds the site and the simulation's benchmark page, measures both in headless Chromium, and prints the results.
/// Also measures how long `other_site` takes to load.
pub(crate) fn bench_page(other_site: Option<&Path>) -> Result<()> {
    let other_site = other_site.map(std::path::absolute).transpose()?;
    let toolbox = Toolbox::gather_all(&[&RELEASE_TOOLS[..], &[Tool::Chromium]].concat())?;
    let (site, simulation) = (target_folder().join("bench-site"), target_folder().join("bench-simulation"));
    run(trunk(&toolbox, "build", &site, &Protocols::All).arg("--release"))?;
    let mut build_simulation = trunk(&toolbox, "build", &simulation, &Protocols::All);
    run(build_simulation.arg("--release").current_dir(root().join("static").join("bench")))?;

    let harness = |name: &str| {
        let mut command = cargo();
        toolbox.equip(command.args(["run", "--quiet", "--package", "playground-tests", "--bin", name, "--"]));
        command
    };
    run(harness("bench-loading").arg(&site).args(other_site))?;
    run(harness("bench-site").arg(&site))?;
    run(harness("bench-live").arg(&site))?;
    run(harness("bench-questions").arg(site))?;
    let steps = ["--patience", "300", "--wait-for", "#bench-results[data-done]", "--text", "#bench-results"];
    run(harness("shot").arg("--dir").arg(simulation).args(steps))
}

pub(crate) fn trunk(toolbox: &Toolbox, action: &str, output: &Path, protocols: &Protocols) -> Command {
    let mut command = program("trunk");
    toolbox.equip(protocols.select(command.arg(action).arg("--dist").arg(output)));
    command
}

/// Replaces the current process with `command`, so that signals sent to xtask reach that command.
#[cfg(unix)]
fn exec(command: &mut Command) -> Result<()> {
    use std::os::unix::process::CommandExt;
    Err(command.exec()).context("cannot start trunk")
}

#[cfg(not(unix))]
fn exec(command: &mut Command) -> Result<()> {
    run(command)
}

fn is_free(port: u16) -> bool {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn systems_are_selected_by_a_variable_and_must_include_a_protocol_in_rust() {
        let mut command = Command::new("cargo");
        "multi-paxos,swim".parse::<Protocols>().unwrap().select(&mut command);
        let selected = [(PROTOCOLS_VARIABLE.as_ref(), Some("multi-paxos,swim".as_ref()))];
        assert_eq!(Vec::from_iter(command.get_envs()), selected);
        assert_eq!("raft,rafts".parse::<Protocols>().unwrap_err(), "--protocols: there is no system “rafts”");
        assert!("swim".parse::<Protocols>().unwrap_err().contains("written in Rust"));
    }
}
