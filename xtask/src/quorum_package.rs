//! Builds `quorum` with the site inside, and packages or installs it.

use std::fs;
use std::path::{self, Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use crate::command::{cargo, output_of, program, root, run, target_folder};
use crate::install::ensure_target;
use crate::package::{self, VERSION};
use crate::{archive, notices};

/// Returns the target triple of the `quorum` release for this machine: the host's, except that Linux uses musl for static linking.
pub(crate) fn default_target() -> Result<String> {
    let host = output_of(program("rustc").args(["--print", "host-tuple"])).context("rustc names no host")?;
    Ok(host.replace("-linux-gnu", "-linux-musl"))
}

/// Builds `quorum` for `target`, embedding the zip archive `site`, and returns the executable's path.
pub(crate) fn build(target: &str, site: &Path) -> Result<PathBuf> {
    ensure_target(target)?;
    let mut command = cargo_with_site("build", site)?;
    command.args(["--release", "--package", "quorum-cli", "--target", target]);
    if target.ends_with("-msvc") {
        // Otherwise `quorum.exe` needs a DLL that Windows does not include.
        command.arg(format!("--config=target.{target}.rustflags=['-Ctarget-feature=+crt-static']"));
    }
    run(command.env("CARGO_PROFILE_RELEASE_STRIP", "true"))?;
    Ok(target_folder().join(target).join("release").join(program_name(target)))
}

/// Builds `quorum` for `target`, packs it into a release archive with the README and licences, and returns the archive's path.
pub(crate) fn write(target: &str, site: &Path) -> Result<PathBuf> {
    let mut files = package::licences(&notices::of_quorum(target)?)?;
    files.insert(program_name(target).into(), fs::read(build(target, site)?)?);
    for (name, source) in
        [("README.txt", "cli/README.txt"), ("LICENSE-Inter.txt", "static/fonts/LICENSE-Inter.txt")]
    {
        files.insert(name.into(), fs::read(root().join(source))?);
    }
    let name = format!("quorum-{VERSION}-{target}");
    // Windows unpacks a zip archive into a folder of its name, and tar does not.
    if target.contains("windows") {
        return package::save(&format!("{name}.zip"), &archive::zip(&files, package::commit_time())?);
    }
    let files = files.into_iter().map(|(file, bytes)| (format!("{name}/{file}"), bytes)).collect();
    package::save(&format!("{name}.tar.gz"), &archive::tar_gz(&files, Some(&format!("{name}/quorum")))?)
}

/// Installs `quorum` with `cargo install` into `<root>/bin`, or into cargo's default location if `root` is `None`.
pub(crate) fn install(root: Option<PathBuf>, site: &Path) -> Result<()> {
    let mut command = cargo_with_site("install", site)?;
    if let Some(root) = root {
        command.arg("--root").arg(path::absolute(root)?);
    }
    run(command.args(["--path", "cli"]))
}

fn cargo_with_site(action: &str, site: &Path) -> Result<Command> {
    let mut command = cargo();
    command
        .args([action, "--locked", "--features", "site,wasmtime"])
        .env("QUORUM_SITE_ARCHIVE", path::absolute(site)?);
    Ok(command)
}

fn program_name(target: &str) -> &'static str {
    if target.contains("windows") { "quorum.exe" } else { "quorum" }
}
