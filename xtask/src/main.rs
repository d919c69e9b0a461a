//! `cargo xtask`: installs the tools, and serves, builds, packages and tests Quorum Playground.
//!
//! It needs only Rust. Each command looks for the tools that it uses and installs the missing ones into a cache that all
//! clones share. For a tool that it cannot install, it prints what to do. `docs/building.md` is the manual.
//!
//! | module | job |
//! |---|---|
//! | [`tools`], [`browser`] | find the tools |
//! | [`install`], [`download`] | install them as their makers' binaries, or with rustup, cargo, micromamba, npm or apt |
//! | [`libraries`], [`bundle`] | download the interpreter and the editor, and bundle them |
//! | [`site`] | run Trunk |
//! | [`manual`] | run mdBook |
//! | [`size`] | measure the compressed site |
//! | [`packages`] | the steps of `package` |
//! | [`package`], [`archive`] | write the site as a zip archive |
//! | [`quorum_package`] | package or install `quorum`, with the site inside |
//! | [`publish`] | make a release |
//! | [`release_checks`], [`smoke_test`] | check other platforms, and a packaged `quorum` |
//! | [`specs`] | check runs against TLA+ specifications |
//! | [`npm_package`] | write the engine as an npm tarball |
//! | [`notices`] | collect the licences of third-party code |
//! | [`post_build`] | Trunk's hook: joins the style sheets, and adds hashes |
//! | [`previews`] | the pages and pictures of link previews |
//! | [`checks`], [`check_steps`] | the order of the steps of `test`, and what each runs |
//! | [`generate`] | rewrite the generated files and the snapshots of the catalogue |
//! | [`imports`] | check that the core's wasm imports nothing |
//! | [`test_output`], [`report`] | count test results, and print the summary |
//! | [`command`], [`folder`] | run programs, and read folders |

mod archive;
mod base_check;
mod bench;
mod browser;
mod bundle;
mod cache;
mod check_steps;
mod checks;
mod command;
mod download;
mod folder;
mod function_order;
mod generate;
mod hash;
mod imports;
mod install;
mod libraries;
mod manual;
mod node;
mod notices;
mod npm_package;
mod package;
mod packages;
mod packing;
mod post_build;
mod previews;
mod publish;
mod quorum_package;
mod release_checks;
mod report;
mod search;
mod site;
mod size;
mod smoke_test;
mod specs;
mod split;
mod test_output;
mod tools;
mod unused_types;
mod wasm_opt;

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Result;
use lexopt::prelude::*;

use crate::install::Sudo;
use crate::tools::{Tool, Toolbox};

const HELP: &str = "\
Installs the tools, and serves, builds, packages and tests Quorum Playground. See docs/building.md.

  cargo xtask serve        serve the page on 127.0.0.1; rebuild and reload it when a file changes
      --port PORT          on this port (default: 8080, or the next free one)
      --release            optimised, as visitors get it
      --open               open it in a browser
      --protocols A,B      with only these protocols
  cargo xtask build        build the static site in dist/
      --protocols A,B      with only these protocols, for example raft,multi-paxos
  cargo xtask package      write three archives into target/: the site, the npm package, and quorum with the site inside
      --site, --npm, --quorum   only these
      --protocols A,B      with only these protocols in the site
      --debug              with --npm: a development build
      --target TARGET      quorum for this Rust target
      --with-site ZIP      quorum with this archive of the site, instead of building one
  cargo xtask install      install quorum with the site inside
      --root DIR           into DIR/bin (default: ~/.cargo)
  cargo xtask size         print the compressed sizes of dist/ and check them against tests/budget.toml
  cargo xtask generate [PART]
                           rewrite the generated files and the snapshots of the catalogue: the parts protocols, programs,
                           catalogue, lessons and docs, or one of them
  cargo xtask test [PART]  run the parts lint, native and browser, or one of them
      --fast               only formatting and the core's quick tests
      --sequential         one step at a time, instead of two
  cargo xtask release-checks [NAME…]
                           run the slow checks: workflows, dependencies, advisories, other-crates, specs, oldest-rust, macos, download, wine
      --with-site ZIP      with this archive of the site, instead of building one
      --tlc JAR            specs: with this tla2tools.jar, instead of a download
      --specs FOLDER       specs: with the TLA+ specifications in this folder; may be repeated
      --run RUN            specs: check only this file, link or scenario
  cargo xtask publish TAG [FOLDER]
                           check the tag, and publish the archives in the folder: see docs/releasing.md
      --dry-run            only write the checksums, and print the commands
  cargo xtask bench        time each feature through quorum, the npm package and the page, which it builds in target/bench
      --against FOLDER     also time this copy of such a folder, such as that of another commit
      --only WORD          only the rows with this word, such as a feature or a system; may be repeated
  cargo xtask bench-page   measure the page's loading and playback, and the simulation, in headless Chromium
      --against FOLDER     also measure the loading of this built site, such as that of another commit
  cargo xtask setup        only install the tools
      --sudo               use sudo to install the browsers with apt

Tools go to $XDG_CACHE_HOME/quorum-playground/tools (default: ~/.cache/…), which all clones share.
CHROMIUM and CHROMEDRIVER name the browser and its driver if they are not found.
";

/// A parsed command line.
#[derive(Debug, PartialEq, Eq)]
enum Task {
    Help,
    Setup(Sudo),
    Serve(site::ServeOptions),
    Build(site::Protocols),
    Package(packages::Options),
    /// With the value of `--root`.
    Install(Option<PathBuf>),
    Publish(publish::Options),
    ReleaseChecks(release_checks::Options),
    Size,
    /// Regenerates the generated files: only the named group if one is given, otherwise all of them.
    Generate(Option<String>),
    Test(checks::Options),
    /// With the options for the benchmark.
    Bench(Vec<OsString>),
    /// With the value of `--against`.
    BenchPage(Option<PathBuf>),
    /// Trunk's hook: see `Trunk.toml`.
    PostBuild,
}

fn main() -> ExitCode {
    let task = match parse(lexopt::Parser::from_env()) {
        Ok(task) => task,
        Err(error) => {
            eprintln!("xtask: {error} (see `cargo xtask --help`)");
            return ExitCode::from(2);
        }
    };
    match perform(task) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn perform(task: Task) -> Result<ExitCode> {
    match task {
        Task::Help => print!("{HELP}"),
        Task::Setup(sudo) => {
            let toolbox = Toolbox::gather(&Tool::ALL, sudo);
            libraries::Libraries::install()?;
            let mut required = Vec::new();
            for tool in Tool::ALL {
                match toolbox.reason_to_skip(&[tool], tools::is_ci()) {
                    Some(reason) => eprintln!("xtask: some tests will be skipped: {reason}"),
                    None => required.push(tool),
                }
            }
            toolbox.require(&required)?;
        }
        Task::Serve(options) => site::serve(&options)?,
        Task::Build(protocols) => site::build(&protocols)?,
        Task::Package(options) => packages::run(&options)?,
        Task::Install(root) => quorum_package::install(root, &package::write_site(&site::Protocols::All)?)?,
        Task::Publish(options) => publish::run(&options)?,
        Task::ReleaseChecks(options) => return Ok(exit_code(release_checks::run_all(options))),
        Task::Size => size::print(&site::dist())?,
        Task::Generate(part) => generate::write(part.as_deref())?,
        Task::Test(options) => return Ok(exit_code(checks::run(options))),
        Task::Bench(options) => bench::features(&options)?,
        Task::BenchPage(other_site) => site::bench_page(other_site.as_deref())?,
        Task::PostBuild => post_build::run()?,
    }
    Ok(ExitCode::SUCCESS)
}

fn exit_code(has_passed: bool) -> ExitCode {
    if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn parse(mut arguments: lexopt::Parser) -> Result<Task, lexopt::Error> {
    let mut task = match arguments.next()? {
        None => {
            return Err(
                "which command? serve, build, package, install, size, generate, test, release-checks, publish, bench, bench-page or setup".into()
            );
        }
        Some(Long("help") | Short('h')) => return Ok(Task::Help),
        Some(Value(name)) => match name.to_str() {
            Some("help") => Task::Help,
            Some("setup") => Task::Setup(Sudo::Forbidden),
            Some("serve") => Task::Serve(site::ServeOptions::default()),
            Some("build") => Task::Build(site::Protocols::All),
            Some("package") => Task::Package(packages::Options::default()),
            Some("install") => Task::Install(None),
            Some("publish") => Task::Publish(publish::Options::default()),
            Some("release-checks") => Task::ReleaseChecks(release_checks::Options::default()),
            Some("size") => Task::Size,
            Some("generate") => Task::Generate(None),
            Some("test") => Task::Test(checks::Options::default()),
            Some("bench") => Task::Bench(vec![]),
            Some("bench-page") => Task::BenchPage(None),
            Some("post-build") => Task::PostBuild,
            _ => return Err(format!("no command {name:?}").into()),
        },
        Some(other) => return Err(other.unexpected()),
    };
    while let Some(argument) = arguments.next()? {
        match (argument, &mut task) {
            (Long("help") | Short('h'), _) => return Ok(Task::Help),
            (Long("sudo"), Task::Setup(sudo)) => *sudo = Sudo::Allowed,
            (Long("port"), Task::Serve(options)) => {
                let text = arguments.value()?.string()?;
                let port = text.parse().map_err(|_| format!("--port needs 1 to 65535, not {text:?}"))?;
                options.port = Some(port);
            }
            (Long("release"), Task::Serve(options)) => options.is_release = true,
            (Long("open"), Task::Serve(options)) => options.opens_browser = true,
            (
                Long("protocols"),
                Task::Build(protocols)
                | Task::Package(packages::Options { protocols, .. })
                | Task::Serve(site::ServeOptions { protocols, .. }),
            ) => {
                *protocols = arguments.value()?.string()?.parse::<site::Protocols>()?;
            }
            (Long(name @ ("against" | "only")), Task::Bench(options)) => {
                options.push(format!("--{name}").into());
                options.push(arguments.value()?);
            }
            (Long("against"), Task::BenchPage(site)) => *site = Some(arguments.value()?.into()),
            (Long("npm"), Task::Package(options)) => options.has_npm = true,
            (Long("site"), Task::Package(options)) => options.has_site = true,
            (Long("quorum"), Task::Package(options)) => options.has_quorum = true,
            (Long("target"), Task::Package(options)) => options.target = Some(arguments.value()?.string()?),
            (
                Long("with-site"),
                Task::Package(packages::Options { site, .. })
                | Task::ReleaseChecks(release_checks::Options { site, .. }),
            ) => *site = Some(arguments.value()?.into()),
            (Long("tlc"), Task::ReleaseChecks(options)) => {
                options.specs.tlc = Some(arguments.value()?.into())
            }
            (Long("specs"), Task::ReleaseChecks(options)) => {
                options.specs.folders.push(arguments.value()?.into())
            }
            (Long("run"), Task::ReleaseChecks(options)) => {
                options.specs.run = Some(arguments.value()?.string()?)
            }
            (Value(name), Task::ReleaseChecks(options))
                if release_checks::ALL.iter().any(|(own, _)| name == *own) =>
            {
                options.names.push(name.string()?);
            }
            (Value(tag), Task::Publish(options)) if options.tag.is_empty() => options.tag = tag.string()?,
            (Value(path), Task::Publish(publish::Options { folder: folder @ None, .. })) => {
                *folder = Some(path.into())
            }
            (Value(name), Task::Generate(part @ None))
                if generate::PARTS.iter().any(|own| name == own.name) =>
            {
                *part = Some(name.string()?);
            }
            (Long("dry-run"), Task::Publish(options)) => options.is_dry_run = true,
            (Value(name), Task::Test(checks::Options { part: part @ None, .. })) => {
                *part = Some(match name.to_str() {
                    Some("lint") => checks::Part::Lint,
                    Some("native") => checks::Part::Native,
                    Some("browser") => checks::Part::Browser,
                    _ => {
                        return Err(format!("test wants lint, native or browser, not {name:?}").into());
                    }
                });
            }
            (Long("debug"), Task::Package(options)) => options.is_debug = true,
            (Long("root"), Task::Install(root)) => *root = Some(arguments.value()?.into()),
            (Long("fast"), Task::Test(options)) => options.is_fast = true,
            (Long("sequential"), Task::Test(options)) => options.is_sequential = true,
            (other, _) => return Err(other.unexpected()),
        }
    }
    match &task {
        Task::Package(options) if options.is_debug && !options.has_npm => Err("--debug needs --npm".into()),
        Task::Package(options)
            if options.has_npm && !options.has_site && options.protocols != site::Protocols::All =>
        {
            Err("--protocols applies only to the site: the npm package has all protocols".into())
        }
        Task::ReleaseChecks(options) if options.specs.run.is_some() && options.names != ["specs"] => {
            Err("--run applies only to `release-checks specs`".into())
        }
        _ => Ok(task),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(line: &str) -> Result<Task, String> {
        let arguments = std::iter::once("xtask").chain(line.split_whitespace());
        parse(lexopt::Parser::from_iter(arguments)).map_err(|e| e.to_string())
    }

    #[test]
    fn valid_command_lines_are_parsed() {
        assert_eq!(
            parsed("test --fast"),
            Ok(Task::Test(checks::Options { is_fast: true, ..Default::default() }))
        );
        let options =
            site::ServeOptions { port: 9000.try_into().ok(), is_release: true, ..Default::default() };
        assert_eq!(parsed("serve --port 9000 --release"), Ok(Task::Serve(options)));
        assert_eq!(parsed("install --root opt"), Ok(Task::Install(Some("opt".into()))));
        assert_eq!(parsed("generate docs"), Ok(Task::Generate(Some("docs".into()))));
        assert_eq!(parsed("serve --help"), Ok(Task::Help));
        let protocols = site::Protocols::Only(vec!["raft".into(), "multi-paxos".into()]);
        assert_eq!(parsed("build --protocols raft,multi-paxos"), Ok(Task::Build(protocols.clone())));
        let options = packages::Options { protocols, ..Default::default() };
        assert_eq!(parsed("package --protocols raft,multi-paxos"), Ok(Task::Package(options)));
        assert_eq!(parsed("package"), Ok(Task::Package(packages::Options::default())));
        let options = packages::Options { has_npm: true, is_debug: true, ..Default::default() };
        assert_eq!(parsed("package --npm --debug"), Ok(Task::Package(options)));
    }

    #[test]
    fn sudo_is_used_only_on_request() {
        assert_eq!(parsed("setup"), Ok(Task::Setup(Sudo::Forbidden)));
        assert_eq!(parsed("setup --sudo"), Ok(Task::Setup(Sudo::Allowed)));
    }

    #[test]
    fn an_invalid_command_line_says_what_is_wrong() {
        assert_eq!(parsed("serve --port 70000").unwrap_err(), "--port needs 1 to 65535, not \"70000\"");
        assert!(parsed("build --fast").unwrap_err().contains("--fast"));
        assert!(parsed("build --protocols ,").unwrap_err().contains("at least one"));
        assert_eq!(parsed("package --debug").unwrap_err(), "--debug needs --npm");
        assert!(parsed("package --npm --protocols raft").unwrap_err().contains("only to the site"));
        assert!(parsed("release-checks --run raft").unwrap_err().contains("only to `release-checks specs`"));
        assert!(parsed("bake").unwrap_err().contains("bake"));
        assert!(parsed("").is_err());
    }
}
