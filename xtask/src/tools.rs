//! The tools that the commands need, and how to find them.
//!
//! A tool counts if it reports the right version, on `PATH` or else in the cache. Versions that other files fix are read from
//! there: `wasm-bindgen` from `Cargo.lock`, the npm packages from `package.json`.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use anyhow::{Context, Result, ensure};

use crate::browser::{Browser, has_firefox};
use crate::cache::cache_folder;
use crate::command::{WASM_TARGET, cargo, is_on_path, output_of, program, root};
use crate::install::{Sudo, install};
use crate::node::{self, path_with_node};

/// The version of Trunk that is downloaded, or else compiled.
pub(crate) const TRUNK_VERSION: &str = "0.22.1";
/// The version of Trunk that is taken from conda-forge, which has no later one. It also builds the site, and saves minutes of compiling.
pub(crate) const TRUNK_CONDA_VERSION: &str = "0.21.14";
/// The oldest usable `wasm-opt`, which is also the one taken from conda-forge. Debian 12's (108) rejects what Rust emits.
pub(crate) const BINARYEN_VERSION_MIN: u32 = 121;
/// The version of npm's `binaryen`, whose `wasm-opt` runs in Node.js and is several times slower than a native one.
pub(crate) const BINARYEN_NPM_VERSION: &str = "134.0.0";
/// The version of the official Binaryen release that is downloaded for `wasm-opt`.
pub(crate) const BINARYEN_VERSION: &str = "134";
/// The version of mdBook to use. The style sheets in `static/manual/` depend on its HTML output.
pub(crate) const MDBOOK_VERSION: &str = "0.5.4";
/// The version of geckodriver to install if none is found.
pub(crate) const GECKODRIVER_VERSION: &str = "0.37.1";

/// The target triple that [`Tool::WasiTarget`] installs.
pub(crate) const WASI_TARGET: &str = "wasm32-wasip1";

/// Something that a command needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tool {
    /// `cargo fmt` and `cargo clippy`.
    Linters,
    /// Rust's standard library for the page.
    WasmTarget,
    /// Rust's standard library for WASI, which a test needs in order to compile a module.
    WasiTarget,
    /// Builds and serves the page.
    Trunk,
    /// Generates a module's JavaScript bindings, and runs tests in a browser.
    WasmBindgen,
    /// mdBook, which builds the manual.
    MdBook,
    /// Node.js with npm.
    Node,
    /// Optimises the modules of a release.
    WasmOpt,
    /// The packages of `package.json`: ESLint, TypeScript, axe-core, Vite and others that tests use.
    NodePackages,
    /// The browser and its driver.
    Chromium,
    /// WebKitGTK, its driver, and a virtual display.
    WebKit,
    /// Firefox and its driver.
    Firefox,
}

impl Tool {
    /// Every tool.
    pub(crate) const ALL: [Self; 12] = [
        Self::Linters,
        Self::WasmTarget,
        Self::WasiTarget,
        Self::Trunk,
        Self::WasmBindgen,
        Self::MdBook,
        Self::Node,
        Self::WasmOpt,
        Self::NodePackages,
        Self::Chromium,
        Self::WebKit,
        Self::Firefox,
    ];

    /// Groups that are installed at the same time. Within a group the order matters: cargo reuses what it has compiled, apt
    /// allows no second apt, and some tools come from npm.
    const GROUPS: [&[Self]; 3] = [
        &[Self::Linters, Self::WasmTarget, Self::WasiTarget],
        &[Self::Trunk, Self::WasmBindgen, Self::MdBook],
        &[Self::Node, Self::WasmOpt, Self::NodePackages, Self::Chromium, Self::WebKit, Self::Firefox],
    ];

    /// Returns the tool's name in messages.
    fn name(self) -> &'static str {
        match self {
            Self::Linters => "rustfmt and clippy",
            Self::WasmTarget => "the Rust target wasm32-unknown-unknown",
            Self::WasiTarget => "the Rust target wasm32-wasip1",
            Self::Trunk => "trunk",
            Self::WasmBindgen => "wasm-bindgen-cli",
            Self::MdBook => "mdbook",
            Self::Node => "node and npm",
            Self::WasmOpt => "wasm-opt",
            Self::NodePackages => "the packages of package.json",
            Self::Chromium => "chromium and chromedriver",
            Self::WebKit => "WebKitWebDriver and Xvfb",
            Self::Firefox => "firefox and geckodriver",
        }
    }

    /// Looks for the tool without installing anything.
    fn find(self) -> Option<Location> {
        match self {
            Self::Linters => {
                let has = |name: &str| output_of(cargo().args([name, "--version"])).is_some();
                (has("fmt") && has("clippy")).then(Location::default)
            }
            Self::WasmTarget => has_target(WASM_TARGET).then(Location::default),
            Self::WasiTarget => has_target(WASI_TARGET).then(Location::default),
            Self::Trunk => [TRUNK_VERSION, TRUNK_CONDA_VERSION].into_iter().find_map(|version| {
                find_program("trunk", &[cache_folder("trunk", version)], |v| is_version(v, version))
            }),
            Self::WasmBindgen => {
                let wanted = wasm_bindgen_version().ok()?;
                // Every distribution that has the test runner also has `wasm-bindgen`, but not the other way round.
                let cached = [cache_folder("wasm-bindgen-cli", &wanted)];
                find_program("wasm-bindgen-test-runner", &cached, |v| is_version(v, &wanted))
            }
            Self::MdBook => find_program("mdbook", &[cache_folder("mdbook", MDBOOK_VERSION)], |v| {
                is_version(v, &format!("v{MDBOOK_VERSION}"))
            }),
            Self::Node => node::is_installed().then(Location::default),
            Self::WasmOpt => find_wasm_opt(),
            Self::NodePackages => has_node_packages()?.then(Location::default),
            Self::Chromium => {
                let Browser { program, driver } = Browser::find()?;
                let mut variables = vec![("CHROMEDRIVER", driver.into())];
                variables.extend(program.map(|program| ("CHROMIUM", program.into())));
                Some(Location { folder: None, variables })
            }
            Self::WebKit => (is_on_path("WebKitWebDriver") && is_on_path("Xvfb")).then(Location::default),
            Self::Firefox => find_geckodriver().filter(|_| has_firefox()),
        }
    }

    /// Returns whether a usable version of the tool is installed.
    pub(crate) fn is_installed(self) -> bool {
        self.find().is_some()
    }

    fn find_or_install(self, sudo: Sudo) -> Result<Location> {
        if let Some(location) = self.find() {
            return Ok(location);
        }
        install(self, sudo)?;
        self.find().context("it was installed, but no usable version was found afterwards")
    }
}

/// The tools that a command asked for: where each is, or why it is missing.
#[derive(Debug)]
pub(crate) struct Toolbox(Vec<(Tool, Result<Location>)>);

impl Toolbox {
    /// Finds each tool, and tries to install the missing ones.
    pub(crate) fn gather(tools: &[Tool], sudo: Sudo) -> Self {
        let gather_group = |group: &[Tool]| -> Vec<_> {
            let wanted = group.iter().filter(|tool| tools.contains(tool));
            wanted.map(|tool| (*tool, tool.find_or_install(sudo))).collect()
        };
        thread::scope(|scope| {
            let threads = Tool::GROUPS.map(|group| scope.spawn(move || gather_group(group)));
            Self(
                threads
                    .into_iter()
                    .flat_map(|thread| thread.join().expect("installing does not panic"))
                    .collect(),
            )
        })
    }

    /// As [`Toolbox::gather`] without sudo, but a missing tool is an error.
    pub(crate) fn gather_all(tools: &[Tool]) -> Result<Self> {
        let toolbox = Self::gather(tools, Sudo::Forbidden);
        toolbox.require(tools)?;
        Ok(toolbox)
    }

    /// Fails, saying what to do, if any of these tools is missing.
    pub(crate) fn require(&self, tools: &[Tool]) -> Result<()> {
        let wanted = self.0.iter().filter(|(tool, _)| tools.contains(tool));
        let missing: Vec<String> = wanted
            .filter_map(|(tool, found)| Some(format!("missing {}: {:#}", tool.name(), found.as_ref().err()?)))
            .collect();
        ensure!(missing.is_empty(), "{}", missing.join("\n"));
        Ok(())
    }

    /// Returns the reason to skip a step if one of its `tools` is missing and all are optional. Only WebKit and Firefox are optional, and not in CI.
    pub(crate) fn reason_to_skip(&self, tools: &[Tool], is_ci: bool) -> Option<String> {
        let is_optional = !is_ci && tools.iter().all(|tool| matches!(tool, Tool::WebKit | Tool::Firefox));
        self.require(tools).err().filter(|_| is_optional).map(|error| error.to_string())
    }

    /// Sets a command's environment so that it finds the tools.
    pub(crate) fn equip<'c>(&self, command: &'c mut Command) -> &'c mut Command {
        command.env("PATH", self.search_path());
        command.envs(self.locations().flat_map(|location| location.variables.clone()));
        // Trunk parses NO_COLOR as a boolean, and rejects the customary `1`.
        if env::var_os("NO_COLOR").is_some() {
            command.env("NO_COLOR", "true");
        }
        command
    }

    /// Returns the full path of the executable `name`.
    pub(crate) fn path_of(&self, name: &str) -> Result<PathBuf> {
        Ok(which::which_in(name, Some(self.search_path()), root())?)
    }

    fn search_path(&self) -> OsString {
        let inherited = path_with_node();
        let folders = self.locations().filter_map(|location| location.folder.clone());
        env::join_paths(folders.chain(env::split_paths(&inherited))).unwrap_or_else(|_| inherited.clone())
    }

    fn locations(&self) -> impl Iterator<Item = &Location> {
        self.0.iter().filter_map(|(_, found)| found.as_ref().ok())
    }
}

/// Returns whether the variable `CI` says that this is continuous integration.
pub(crate) fn is_ci() -> bool {
    env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&value.as_str()))
}

/// Returns the version of `wasm-bindgen` in `Cargo.lock`. The command-line tool must have exactly that version.
pub(crate) fn wasm_bindgen_version() -> Result<String> {
    let text = fs::read_to_string(root().join("Cargo.lock")).context("cannot read Cargo.lock")?;
    locked_version(&text, "wasm-bindgen").context("Cargo.lock names no wasm-bindgen")
}

/// What a command's environment needs to find a tool. By default, nothing.
#[derive(Debug, Default)]
struct Location {
    /// A folder to put first on `PATH`.
    folder: Option<PathBuf>,
    /// Environment variables to set.
    variables: Vec<(&'static str, OsString)>,
}

/// Looks for a program whose `--version` is accepted: on `PATH`, then in these folders of the cache.
fn find_program(name: &str, cached: &[PathBuf], accepts: impl Fn(&str) -> bool) -> Option<Location> {
    let is_usable = |path: PathBuf| output_of(program(path).arg("--version")).is_some_and(|v| accepts(&v));
    if which::which(name).is_ok_and(is_usable) {
        return Some(Location::default());
    }
    // Where the makers' archives, cargo and conda, conda on Windows, and npm put programs.
    let mut folders = cached
        .iter()
        .flat_map(|tool| ["", "bin", "Library/bin", "node_modules/.bin"].map(|bin| tool.join(bin)));
    let folder = folders.find(|folder| which::which(folder.join(name)).is_ok_and(is_usable))?;
    Some(Location { folder: Some(folder), variables: Vec::new() })
}

/// Returns whether Rust's standard library for a target is installed.
pub(crate) fn has_target(target: &str) -> bool {
    let folder = output_of(program("rustc").args(["--print", "target-libdir", "--target", target]));
    folder.is_some_and(|folder| Path::new(&folder).is_dir())
}

/// Returns whether geckodriver is on `PATH` or in the cache.
pub(crate) fn has_geckodriver() -> bool {
    find_geckodriver().is_some()
}

/// Finds geckodriver on `PATH` or in the cache. Tests get it through `PATH` rather than the `GECKODRIVER` variable,
/// because that variable would make wasm-bindgen's test runner prefer Firefox to Chromium.
fn find_geckodriver() -> Option<Location> {
    find_program("geckodriver", &[cache_folder("geckodriver", GECKODRIVER_VERSION)], |_| true)
}

fn find_wasm_opt() -> Option<Location> {
    let cached = [BINARYEN_VERSION, &BINARYEN_VERSION_MIN.to_string(), BINARYEN_NPM_VERSION]
        .map(|v| cache_folder("binaryen", v));
    find_program("wasm-opt", &cached, |v| major_version(v) >= Some(BINARYEN_VERSION_MIN))
}

/// Returns whether `node_modules` has the versions that `package.json` pins, or `None` if a package is absent.
fn has_node_packages() -> Option<bool> {
    let manifest = |folder: PathBuf| -> Option<serde_json::Value> {
        serde_json::from_slice(&fs::read(folder.join("package.json")).ok()?).ok()
    };
    let own = manifest(root())?;
    for (name, version) in own["dependencies"].as_object()?.iter().chain(own["devDependencies"].as_object()?)
    {
        if manifest(root().join("node_modules").join(name))?["version"] != *version {
            return Some(false);
        }
    }
    Some(true)
}

fn locked_version(lock: &str, package: &str) -> Option<String> {
    let lock: toml::Table = lock.parse().ok()?;
    let packages = lock.get("package")?.as_array()?;
    let found = packages.iter().find(|p| p.get("name").and_then(toml::Value::as_str) == Some(package))?;
    Some(found.get("version")?.as_str()?.to_owned())
}

/// Returns whether the output of `--version`, such as `trunk 0.22.1`, names this version.
fn is_version(output: &str, version: &str) -> bool {
    output.split_whitespace().nth(1) == Some(version)
}

/// Returns the first number in the output of `--version`, such as `v20.1.0` or `wasm-opt version 132`.
pub(crate) fn major_version(output: &str) -> Option<u32> {
    let digits = output.split(|c: char| !c.is_ascii_digit()).find(|part| !part.is_empty())?;
    digits.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lock_file_gives_the_version_of_a_package() {
        let lock = "[[package]]\nname = \"wasm\"\nversion = \"1.0.0\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.130\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen").as_deref(), Some("0.2.130"));
        assert_eq!(locked_version(lock, "bindgen"), None);
    }

    #[test]
    fn the_major_version_is_the_first_number() {
        assert_eq!(major_version("v20.20.2"), Some(20));
        assert_eq!(major_version("wasm-opt version 132 (version_132)"), Some(132));
        assert_eq!(major_version("none"), None);
    }

    #[test]
    fn only_a_missing_webkit_or_firefox_is_skipped_and_never_in_ci() {
        let missing = |tool| (tool, Err(anyhow::anyhow!("no apt")));
        let toolbox = Toolbox(vec![
            missing(Tool::Chromium),
            missing(Tool::WebKit),
            (Tool::Firefox, Ok(Location::default())),
        ]);
        let reason = |tool, is_ci| toolbox.reason_to_skip(&[tool], is_ci);
        assert_eq!(reason(Tool::WebKit, false).as_deref(), Some("missing WebKitWebDriver and Xvfb: no apt"));
        assert_eq!(reason(Tool::WebKit, true), None);
        assert_eq!(reason(Tool::Firefox, false), None);
        assert_eq!(reason(Tool::Chromium, false), None);
    }

    #[test]
    fn every_tool_is_in_one_group() {
        assert_eq!(Tool::GROUPS.concat(), Tool::ALL);
    }
}
