//! `cargo xtask package`: the release site and the licences as one zip archive, and the [npm tarball](crate::npm_package).
//!
//! The zip archive is reproducible: entries have a fixed order, fixed permissions and the time of the last commit. A constant
//! time would not do. Web servers derive `Last-Modified` and `ETag` from it, so browsers would keep an outdated `index.html`.

use std::collections::BTreeMap;
use std::fs;
use std::io::{Cursor, Write};
use std::path::Path;

use anyhow::{Context, Result, ensure};
use walkdir::WalkDir;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, System, ZipWriter};

use crate::command::{self, output_of, program, root, target_folder};
use crate::tools::Toolbox;
use crate::{notices, npm_package, site};

/// The files of the workspace's root that are added to each archive.
pub(crate) const LICENCES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

/// The options of `package`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// The protocols of the site. The npm package always has all.
    pub(crate) protocols: site::Protocols,
    /// Whether to write only the npm tarball.
    pub(crate) is_npm_only: bool,
    /// Whether the npm tarball is a development build.
    pub(crate) is_debug: bool,
}

/// Writes the archives into cargo's build folder.
pub(crate) fn run(options: &Options) -> Result<()> {
    if !options.is_npm_only {
        package_site(&options.protocols)?;
    }
    let profile = if options.is_debug { npm_package::DEBUG_PROFILE } else { npm_package::RELEASE_PROFILE };
    let path = npm_package::build(&Toolbox::gather_all(&npm_package::TOOLS)?, profile, command::run)?;
    println!(
        "{} is ready ({} KB); pass it to `npm install`",
        path.display(),
        fs::metadata(&path)?.len() / 1000
    );
    Ok(())
}

/// Builds the site in `dist/`, and writes its archive.
fn package_site(protocols: &site::Protocols) -> Result<()> {
    let path = target_folder().join(concat!("quorum-playground-", env!("CARGO_PKG_VERSION"), ".zip"));
    let bytes = site_archive(protocols)?;
    fs::write(&path, &bytes).with_context(|| format!("cannot write {}", path.display()))?;
    println!(
        "{} is ready ({} KB); unpack it into any folder of a web server",
        path.display(),
        bytes.len() / 1000
    );
    Ok(())
}

/// Builds the site in `dist/`, and returns its archive.
pub(crate) fn site_archive(protocols: &site::Protocols) -> Result<Vec<u8>> {
    site::build(protocols)?;
    archive(&site::dist(), &notices::of("playground-web", |_| true)?, commit_time().unwrap_or_default())
}

/// Returns the time of the last commit in UTC, or `None` if git cannot tell.
fn commit_time() -> Option<DateTime> {
    let mut git = program("git");
    git.args(["log", "-1", "--no-show-signature", "--format=%cd", "--date=format-local:%Y %m %d %H %M %S"]);
    parse_time(&output_of(git.env("TZ", "UTC"))?)
}

/// Parses `YEAR MONTH DAY HOUR MINUTE SECOND`.
fn parse_time(text: &str) -> Option<DateTime> {
    let (year, rest) = text.split_once(' ')?;
    let rest: Vec<u8> = rest.split(' ').map(|field| field.parse().ok()).collect::<Option<_>>()?;
    let [month, day, hour, minute, second] = rest[..] else { return None };
    DateTime::from_date_and_time(year.parse().ok()?, month, day, hour, minute, second).ok()
}

/// Returns a zip archive of a built site, the licences and the third-party notices, with `index.html` at its top level.
pub(crate) fn archive(site: &Path, third_party: &str, modified: DateTime) -> Result<Vec<u8>> {
    ensure!(
        site.join("index.html").is_file(),
        "{} is not a built site: it has no index.html",
        site.display()
    );
    let mut sources: BTreeMap<_, _> = LICENCES.map(|name| (name.to_owned(), root().join(name))).into();
    for entry in WalkDir::new(site).min_depth(1) {
        let path = entry?.into_path();
        sources.insert(entry_name(path.strip_prefix(site)?)?, path);
    }

    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .last_modified_time(modified)
        .system(System::Unix);
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    // A web server usually runs as another user, so everything is readable by all.
    for (name, path) in sources {
        if path.is_dir() {
            zip.add_directory(name, options.unix_permissions(0o755))?;
        } else {
            zip.start_file(name, options.unix_permissions(0o644))?;
            zip.write_all(&fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?)?;
        }
    }
    zip.start_file(notices::FILE_NAME, options.unix_permissions(0o644))?;
    zip.write_all(third_party.as_bytes())?;
    Ok(zip.finish()?.into_inner())
}

/// Returns a relative path as archives want it, with `/` as separator on every platform.
pub(crate) fn entry_name(path: &Path) -> Result<String> {
    let segments: Option<Vec<&str>> = path.iter().map(|segment| segment.to_str()).collect();
    Ok(segments.with_context(|| format!("the name of {} is not UTF-8", path.display()))?.join("/"))
}

#[cfg(test)]
mod tests {
    use std::io::read_to_string;
    use std::time::SystemTime;

    use tempfile::TempDir;
    use zip::ZipArchive;

    use super::*;

    const FILES: [(&str, &str); 3] =
        [("index.html", "<p>"), ("worker/worker.js", "work()"), ("a.css", "p {}")];

    fn time() -> DateTime {
        parse_time("2020 02 29 08 30 14").unwrap()
    }

    fn site_with(files: impl IntoIterator<Item = (&'static str, &'static str)>) -> Result<TempDir> {
        let site = TempDir::new()?;
        fs::create_dir(site.path().join("worker"))?;
        for (name, text) in files {
            fs::write(site.path().join(name), text)?;
        }
        Ok(site)
    }

    #[test]
    fn the_archive_holds_the_site_and_the_licences_readable_by_all() -> Result<()> {
        let mut zip = ZipArchive::new(Cursor::new(archive(site_with(FILES)?.path(), "notices", time())?))?;
        let mut listing = Vec::new();
        for index in 0..zip.len() {
            let entry = zip.by_index(index)?;
            assert_eq!(entry.last_modified(), Some(DateTime::from_date_and_time(2020, 2, 29, 8, 30, 14)?));
            listing.push(format!("{:o} {}", entry.unix_mode().unwrap_or(0) & 0o777, entry.name()?));
        }
        let expected = [
            "644 LICENSE-APACHE",
            "644 LICENSE-MIT",
            "644 a.css",
            "644 index.html",
            "755 worker/",
            "644 worker/worker.js",
            "644 THIRD-PARTY-NOTICES.txt",
        ];
        assert_eq!(listing, expected);
        for (name, text) in FILES.into_iter().chain([(notices::FILE_NAME, "notices")]) {
            assert_eq!(read_to_string(zip.by_name(name)?)?, text);
        }
        assert_eq!(
            read_to_string(zip.by_name("LICENSE-MIT")?)?,
            fs::read_to_string(root().join("LICENSE-MIT"))?
        );
        Ok(())
    }

    #[test]
    fn the_archive_depends_only_on_names_and_contents() -> Result<()> {
        let (first, second) = (site_with(FILES)?, site_with(FILES.into_iter().rev())?);
        let index = second.path().join("index.html");
        fs::File::options().write(true).open(&index)?.set_modified(SystemTime::UNIX_EPOCH)?;
        assert_eq!(archive(first.path(), "notices", time())?, archive(second.path(), "notices", time())?);
        fs::write(index, "<b>")?;
        assert_ne!(archive(first.path(), "notices", time())?, archive(second.path(), "notices", time())?);
        Ok(())
    }

    #[test]
    fn a_folder_without_a_page_is_refused() -> Result<()> {
        let error = archive(site_with([])?.path(), "notices", time()).unwrap_err().to_string();
        assert!(error.ends_with("is not a built site: it has no index.html"), "{error}");
        Ok(())
    }
}
