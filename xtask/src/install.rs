//! Installs missing tools.
//!
//! Each installation announces what it installs, why, and how long it takes. A tool is installed into a temporary folder that
//! is renamed when it is complete, so an interrupted or concurrent run never leaves half a tool in the cache.

use std::path::{Path, PathBuf};
use std::process::{self, Command, Stdio};
use std::{env, fs};

use anyhow::{Context, Result, bail, ensure};

use crate::browser::{HEADLESS_SHELL, has_firefox};
use crate::command::{WASM_TARGET, cargo, is_on_path, npm, output_of, program, run, target_folder};
use crate::tools::{self, Tool};
use crate::{cache, download, folder, node};

/// Whether the user allows `sudo`. Root installs system packages without it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sudo {
    Allowed,
    Forbidden,
}

/// The versions of the dependencies with which a program is compiled.
#[derive(Clone, Copy)]
enum Dependencies {
    /// Those in the program's lock file.
    Locked,
    /// The newest that its manifest allows.
    Newest,
}

/// Installs a tool. The error says how to install it by hand.
pub(crate) fn install(tool: Tool, sudo: Sudo) -> Result<()> {
    match tool {
        Tool::Linters => rustup(&["component", "add", "rustfmt", "clippy"], "to check the code"),
        Tool::WasmTarget => rustup(&["target", "add", WASM_TARGET], "to compile the page"),
        Tool::WasiTarget => rustup(&["target", "add", tools::WASI_TARGET], "to test modules"),
        Tool::Trunk => trunk(),
        Tool::WasmBindgen => {
            let version = tools::wasm_bindgen_version()?;
            let optimised = WASM_BINDGEN_HOT_CRATES
                .map(|name| format!("--config=profile.dev.package.{name}.opt-level=1"));
            let options = optimised.each_ref().map(String::as_str);
            rust_program(
                "wasm-bindgen-cli",
                &version,
                // The program's lock file names a version of webpki-roots that some mirrors lack.
                Dependencies::Newest,
                &options,
                "to generate JavaScript bindings",
                "two minutes",
            )
        }
        Tool::MdBook => rust_program(
            "mdbook",
            tools::MDBOOK_VERSION,
            Dependencies::Locked,
            &["--features=search"],
            "to build the manual",
            "a minute",
        ),
        Tool::Node => node().with_context(|| {
            format!("install Node.js {} or newer with npm (https://nodejs.org)", node::NODE_VERSION)
        }),
        Tool::WasmOpt => wasm_opt().with_context(|| {
            format!("put wasm-opt {} or newer on PATH (it is part of Binaryen)", tools::BINARYEN_VERSION_MIN)
        }),
        Tool::NodePackages => {
            let mut npm = npm()?;
            announce("ESLint, TypeScript and axe-core", "into node_modules/", "twenty seconds");
            run(npm.args(["ci", "--include=dev"]).args(NPM_OPTIONS).stdout(Stdio::null()))
        }
        Tool::Chromium => {
            let is_set = ["CHROMIUM", "CHROMEDRIVER"].iter().any(|name| env::var_os(name).is_some());
            ensure!(!is_set, "one of them was not found: check the variables CHROMIUM and CHROMEDRIVER");
            apt(&["chromium", "chromium-driver"], "to test in a browser", sudo).context(
                "install Chromium or Chrome and the chromedriver of its version, or set CHROMIUM and CHROMEDRIVER",
            )?;
            // Only Debian has this package, and the tests also run without it.
            let _ = apt(&[HEADLESS_SHELL], "to test faster", sudo);
            Ok(())
        }
        Tool::WebKit => apt(&["webkit2gtk-driver", "xvfb"], "to test in WebKit", sudo)
            .context("install WebKitGTK's driver and Xvfb (Linux only)"),
        Tool::Firefox => firefox(sudo),
    }
}

/// The crates in which wasm-bindgen spends its time. wasm-bindgen runs after every edit, so these crates are optimised.
const WASM_BINDGEN_HOT_CRATES: [&str; 6] =
    ["walrus", "wasmparser", "wasm-encoder", "leb128fmt", "rustc-demangle", "wasm-bindgen-cli-support"];

const NPM_OPTIONS: [&str; 4] = ["--no-audit", "--no-fund", "--ignore-scripts", "--loglevel=error"];

/// Says what is about to be installed.
pub(crate) fn announce(what: &str, why: &str, duration: &str) {
    eprintln!("xtask: installing {what} {why} (once, about {duration})");
}

/// Installs what building `quorum` for `target` needs, if missing: Rust's standard library and, on Linux, the musl or MinGW C compiler.
pub(crate) fn ensure_target(target: &str) -> Result<()> {
    let why = "to build quorum";
    if !tools::has_target(target) {
        rustup(&["target", "add", target], why)?;
    }
    let compilers = [
        ("-linux-musl", "musl-gcc", "musl-tools"),
        ("-windows-gnu", "x86_64-w64-mingw32-gcc", "gcc-mingw-w64-x86-64-win32"),
    ];
    for (suffix, compiler, package) in compilers {
        if cfg!(all(target_os = "linux", target_env = "gnu"))
            && target.ends_with(suffix)
            && !is_on_path(compiler)
        {
            apt(&[package], why, Sudo::Forbidden).with_context(|| format!("put {compiler} on PATH"))?;
        }
    }
    Ok(())
}

fn rustup(arguments: &[&str], why: &str) -> Result<()> {
    let by_hand = format!("run `rustup {}`, or add it to your Rust by other means", arguments.join(" "));
    ensure!(is_on_path("rustup"), "rustup is not on PATH: {by_hand}");
    announce(&arguments[2..].join(" and "), why, "half a minute");
    run(program("rustup").args(arguments)).context(by_hand)
}

/// Installs a program of crates.io: prebuilt if possible, else compiled. It is not optimised unless `options` say so, which
/// would take longer than it saves.
fn rust_program(
    name: &str,
    version: &str,
    dependencies: Dependencies,
    options: &[&str],
    why: &str,
    duration: &str,
) -> Result<()> {
    announce(&format!("{name} {version}"), why, &format!("{duration} if it has to be compiled"));
    if try_prebuilt(name, version)? {
        return Ok(());
    }
    compile(name, version, dependencies, options)
}

/// Compiles a program of crates.io into the cache.
fn compile(name: &str, version: &str, dependencies: Dependencies, options: &[&str]) -> Result<()> {
    into_cache(name, version, |folder| {
        let (mut command, scratch) = (cargo(), tempfile::tempdir()?);
        command.args(["install", "--quiet", "--debug", "--no-default-features"]).args(options);
        match dependencies {
            Dependencies::Locked => command.arg(format!("{name}@{version}")),
            Dependencies::Newest => {
                command.arg("--path").arg(unlocked_source(name, version, scratch.path())?)
            }
        };
        command.arg("--root").arg(folder).env("CARGO_PROFILE_DEV_DEBUG", "0");
        command
            .env("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false")
            .env("CARGO_PROFILE_DEV_OVERFLOW_CHECKS", "false");
        // A build folder of its own, since the workspace's may be locked meanwhile.
        command.arg("--target-dir").arg(target_folder().join("tools"));
        run(&mut command).with_context(|| format!("put {name} {version} on PATH"))
    })
}

/// Copies a crate's source into `scratch`, and returns the copy's folder. The copy has no `Cargo.lock`, because `cargo install`
/// has no option to ignore that file.
fn unlocked_source(name: &str, version: &str, scratch: &Path) -> Result<PathBuf> {
    // Cargo downloads the crate as the dependency of an empty package.
    let (empty_package, copy) = (scratch.join("empty"), scratch.join(name));
    fs::create_dir(&empty_package)?;
    fs::write(empty_package.join("lib.rs"), "")?;
    let manifest = format!(
        "package = {{ name = 'empty', edition = '2024' }}\nlib.path = 'lib.rs'\ndependencies.{name} = '={version}'\nworkspace = {{}}\n"
    );
    fs::write(empty_package.join("Cargo.toml"), manifest)?;
    let metadata = output_of(
        cargo()
            .args(["metadata", "--format-version=1", "--manifest-path"])
            .arg(empty_package.join("Cargo.toml")),
    );
    let metadata: serde_json::Value =
        serde_json::from_str(&metadata.with_context(|| format!("cargo cannot download {name} {version}"))?)?;
    let package =
        metadata["packages"].as_array().into_iter().flatten().find(|package| package["name"] == name);
    let source = package.and_then(|package| Path::new(package["manifest_path"].as_str()?).parent());
    folder::copy_folder(source.with_context(|| format!("cargo names no source of {name}"))?, &copy)?;
    fs::remove_file(copy.join("Cargo.lock"))?;
    Ok(copy)
}

/// Tries to install a prebuilt binary of the crate `name` from a pinned download, cargo-binstall or conda-forge. Returns whether one worked.
/// Fails if the pinned download does not match its hash.
pub(crate) fn try_prebuilt(name: &str, version: &str) -> Result<bool> {
    let from = |source: fn(&str, &str, &Path) -> Result<()>| {
        into_cache(name, version, |folder| source(name, version, folder))
    };
    download::first_that_works(&[&|| from(download::install), &|| from(binstall), &|| from(conda)])
}

/// Installs Trunk. If its latest version cannot be had prebuilt, conda-forge's comes before compiling.
fn trunk() -> Result<()> {
    let (version, conda_version) = (tools::TRUNK_VERSION, tools::TRUNK_CONDA_VERSION);
    announce(
        &format!("trunk {version}"),
        "to build and serve the page",
        "six minutes if it has to be compiled",
    );
    let from_conda = || into_cache("trunk", conda_version, |folder| conda("trunk", conda_version, folder));
    if try_prebuilt("trunk", version)? || from_conda().is_ok() {
        return Ok(());
    }
    compile("trunk", version, Dependencies::Locked, &["--features=rustls"])
}

/// Installs Firefox and geckodriver if they are missing. Debian does not package geckodriver, so it is installed as a Rust tool.
fn firefox(sudo: Sudo) -> Result<()> {
    let why = "to test in Firefox";
    if !has_firefox() {
        apt(&["firefox-esr"], why, sudo).context("install Firefox")?;
    }
    if !tools::has_geckodriver() {
        rust_program("geckodriver", tools::GECKODRIVER_VERSION, Dependencies::Locked, &[], why, "a minute")?;
    }
    Ok(())
}

/// Installs Node.js with npm, from its official release or from conda-forge.
fn node() -> Result<()> {
    let version = node::NODE_VERSION.to_string();
    announce(&format!("Node.js {version}"), "to run JavaScript", "half a minute");
    let checked = |fill: &dyn Fn(&Path) -> Result<()>| {
        into_cache("node", &version, |folder| {
            fill(folder)?;
            node::check(folder).inspect_err(|error| eprintln!("xtask: {error}"))
        })
    };
    let is_installed = download::first_that_works(&[
        &|| checked(&|folder| download::install("node", node::RELEASE, folder)),
        &|| checked(&|folder| conda("nodejs", &version, folder)),
    ])?;
    ensure!(is_installed, "neither nodejs.org nor conda-forge has supplied a Node.js that works here");
    Ok(())
}

/// Installs a native `wasm-opt` from the official Binaryen release or conda-forge, falling back to the slower npm build.
fn wasm_opt() -> Result<()> {
    announce("wasm-opt", "to optimise the release", "twenty seconds");
    let (version, conda_version) = (tools::BINARYEN_VERSION, tools::BINARYEN_VERSION_MIN.to_string());
    if download::first_that_works(&[
        &|| into_cache("binaryen", version, |folder| download::install("binaryen", version, folder)),
        &|| into_cache("binaryen", &conda_version, |folder| conda("binaryen", &conda_version, folder)),
    ])? {
        return Ok(());
    }
    into_cache("binaryen", tools::BINARYEN_NPM_VERSION, |folder| {
        let package = format!("binaryen@{}", tools::BINARYEN_NPM_VERSION);
        run(npm()?
            .args(["install", &package, "--prefix"])
            .arg(folder)
            .args(NPM_OPTIONS)
            .stdout(Stdio::null()))
    })
}

fn binstall(name: &str, version: &str, folder: &Path) -> Result<()> {
    let mut command = cargo();
    command.args(["binstall", "--no-confirm", "--disable-strategies", "compile", "--root"]).arg(folder);
    run_silently(command.arg(format!("{name}@{version}")))
}

fn conda(name: &str, version: &str, folder: &Path) -> Result<()> {
    let mut command = program("micromamba");
    command.args([
        "create",
        "--yes",
        "--quiet",
        "--override-channels",
        "--channel",
        "conda-forge",
        "--prefix",
    ]);
    run_silently(command.arg(folder).arg(format!("{name}={version}")))
}

/// Runs an optional installer. If it is absent or lacks the package, another source follows, so its errors are not shown.
fn run_silently(command: &mut Command) -> Result<()> {
    run(command.stdout(Stdio::null()).stderr(Stdio::null()))
}

/// Lets `fill` install into a temporary folder, and then moves that into the cache.
pub(crate) fn into_cache(name: &str, version: &str, fill: impl FnOnce(&Path) -> Result<()>) -> Result<()> {
    let destination = cache::cache_folder(name, version);
    let temporary = cache::cache_folder(name, &format!("{version}.partial-{}", process::id()));
    fs::create_dir_all(&temporary).with_context(|| format!("cannot write to {}", temporary.display()))?;
    let result = fill(&temporary).and_then(|()| {
        // An existing installation was just found unusable, or comes from a concurrent run and equals this copy.
        if destination.exists() {
            fs::remove_dir_all(&destination)?;
        }
        fs::rename(&temporary, &destination)
            .with_context(|| format!("cannot write to {}", destination.display()))
    });
    if temporary.exists() {
        fs::remove_dir_all(&temporary)?;
    }
    result
}

/// Installs `packages` with `apt-get`. `why` tells the user what they are needed for.
pub(crate) fn apt(packages: &[&str], why: &str, sudo: Sudo) -> Result<()> {
    ensure!(is_on_path("apt-get"), "this system has no apt");
    let is_root = output_of(program("id").arg("-u")).as_deref() == Some("0");
    let mut update = apt_get(is_root, sudo, packages)?;
    announce(&packages.join(" and "), &format!("with apt, {why}"), "a minute");
    // If the update fails, the old package list may still do.
    let _ = run(update.args(["update", "-qq"]));
    let mut install = apt_get(is_root, sudo, packages)?;
    run(install
        .args(["install", "-y", "-qq", "--no-install-recommends"])
        .args(packages)
        .stdout(Stdio::null()))
}

/// Returns a command that runs `apt-get` as root, or an error that says how the user can install `packages`.
fn apt_get(is_root: bool, sudo: Sudo, packages: &[&str]) -> Result<Command> {
    let mut command = match (is_root, sudo) {
        (true, _) => program("env"),
        (false, Sudo::Allowed) => {
            let mut sudo = program("sudo");
            sudo.arg("env");
            sudo
        }
        (false, Sudo::Forbidden) => {
            bail!("run `sudo apt-get install {}`, or `cargo xtask setup --sudo`", packages.join(" "))
        }
    };
    command.args(["DEBIAN_FRONTEND=noninteractive", "apt-get"]).stdin(Stdio::null());
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sudo_runs_only_if_it_is_allowed_and_needed() {
        let first_word = |is_root, sudo| {
            apt_get(is_root, sudo, &["npm"])
                .map(|command| command.get_program().to_string_lossy().into_owned())
                .unwrap_or_else(|error| error.to_string())
        };
        assert_eq!(first_word(true, Sudo::Allowed), "env");
        assert_eq!(first_word(true, Sudo::Forbidden), "env");
        assert_eq!(first_word(false, Sudo::Allowed), "sudo");
        assert_eq!(
            first_word(false, Sudo::Forbidden),
            "run `sudo apt-get install npm`, or `cargo xtask setup --sudo`"
        );
    }
}
