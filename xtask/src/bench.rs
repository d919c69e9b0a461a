//! `cargo xtask bench`: builds the product's three interfaces into one folder, and times each feature there.

use std::env::consts::EXE_SUFFIX;
use std::ffi::OsString;
use std::fs::{self, File};

use anyhow::Result;
use flate2::read::GzDecoder;

use crate::command::{cargo, run, target_folder};
use crate::npm_package;
use crate::site::{Protocols, RELEASE_TOOLS, trunk};
use crate::tools::{Tool, Toolbox};

/// Builds `target/bench/`, and runs the benchmark with the further `arguments`.
pub(crate) fn features(arguments: &[OsString]) -> Result<()> {
    let toolbox = Toolbox::gather_all(&[&RELEASE_TOOLS[..], &[Tool::Chromium, Tool::Node]].concat())?;
    let product = target_folder().join("bench");
    fs::create_dir_all(&product)?;
    run(trunk(&toolbox, "build", &product.join("site"), &Protocols::All).arg("--release"))?;
    let tarball = npm_package::build(&toolbox, npm_package::RELEASE_PROFILE, run)?;
    tar::Archive::new(GzDecoder::new(File::open(tarball)?)).unpack(&product)?;
    run(cargo().args(["build", "--release", "--package", "quorum-cli"]))?;
    let name = format!("quorum{EXE_SUFFIX}");
    fs::copy(target_folder().join("release").join(&name), product.join(name))?;

    let mut benchmark = cargo();
    benchmark.args(["run", "--quiet", "--package", "playground-tests", "--bin", "bench-features", "--"]);
    run(toolbox.equip(benchmark.arg(product).args(arguments)))
}
