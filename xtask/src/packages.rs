//! `cargo xtask package`: writes the archives of a release into cargo's build folder.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};

use crate::tools::Toolbox;
use crate::{command, npm_package, package, quorum_package, site};

/// The options of `cargo xtask package`. If no archive is selected, all three are built: the site, the npm package and `quorum`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    pub(crate) has_site: bool,
    pub(crate) has_npm: bool,
    pub(crate) has_quorum: bool,
    /// The protocols to include in the site. The npm package and the subcommands of `quorum` always include every protocol.
    pub(crate) protocols: site::Protocols,
    /// Whether the npm tarball is a development build.
    pub(crate) is_debug: bool,
    /// The target triple to build `quorum` for.
    pub(crate) target: Option<String>,
    /// Path to an existing zip archive of the site, to use instead of building one.
    pub(crate) site: Option<PathBuf>,
}

pub(crate) fn run(options: &Options) -> Result<()> {
    let has_all = !(options.has_site || options.has_npm || options.has_quorum);
    let (has_quorum, mut site) = (has_all || options.has_quorum, options.site.clone());
    if options.has_site || has_quorum && site.is_none() {
        let path = site.insert(package::write_site(&options.protocols)?);
        announce(path, "unpack it into any folder of a web server")?;
    }
    if has_all || options.has_npm {
        let profile =
            if options.is_debug { npm_package::DEBUG_PROFILE } else { npm_package::RELEASE_PROFILE };
        let path = npm_package::build(&Toolbox::gather_all(&npm_package::TOOLS)?, profile, command::run)?;
        announce(&path, "pass it to `npm install`")?;
    }
    if let Some(site) = site.filter(|_| has_quorum) {
        ensure!(
            site.is_file(),
            "there is no file {}: --with-site wants the site's zip archive",
            site.display()
        );
        let target = options.target.clone().map_or_else(quorum_package::default_target, Ok)?;
        announce(&quorum_package::write(&target, &site)?, "unpack it, and run `quorum serve --open`")?;
    }
    Ok(())
}

fn announce(path: &Path, advice: &str) -> Result<()> {
    println!("{} is ready ({} KB); {advice}", path.display(), fs::metadata(path)?.len() / 1000);
    Ok(())
}
