//! The release site and the licences as one zip archive, and what all packages have in common.
//!
//! The zip archive is reproducible: entries have a fixed order, fixed permissions and the time of the last commit. A constant
//! time would not do. Web servers derive `Last-Modified` and `ETag` from it, so browsers would keep an outdated `index.html`.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use zip::DateTime;

use crate::archive::Files;
use crate::command::{output_of, program, root, target_folder};
use crate::folder::read_folder;
use crate::{notices, site};

/// The product's version.
pub(crate) const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The files of the workspace's root that are added to each archive.
pub(crate) const LICENCES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

/// Builds the site in `dist/`, writes its archive, and returns that file's path.
pub(crate) fn write_site(protocols: &site::Protocols) -> Result<PathBuf> {
    site::build(protocols)?;
    let notices = notices::of(site::PACKAGE, |_| true)?;
    // The workflow for Pages publishes `dist/`, so the licences must be there too.
    for (name, bytes) in licences(&notices)? {
        fs::write(site::dist().join(name), bytes)?;
    }
    let bytes = archive(&site::dist(), &notices, commit_time())?;
    save(&format!("quorum-playground-{VERSION}.zip"), &bytes)
}

/// Writes the file `name` in cargo's target folder, and returns its path. An unchanged file is not rewritten, so that cargo rebuilds nothing.
pub(crate) fn save(name: &str, bytes: &[u8]) -> Result<PathBuf> {
    let path = target_folder().join(name);
    if !fs::read(&path).is_ok_and(|old| old == bytes) {
        fs::write(&path, bytes).with_context(|| format!("cannot write {}", path.display()))?;
    }
    Ok(path)
}

/// Returns the project's licence files, plus a notices file that contains `third_party`.
pub(crate) fn licences(third_party: &str) -> Result<Files> {
    let mut files = Files::from([(notices::FILE_NAME.into(), third_party.into())]);
    for name in LICENCES {
        files.insert(name.into(), fs::read(root().join(name))?);
    }
    Ok(files)
}

/// Returns the time of the last commit in UTC, or 1980 if git cannot tell.
pub(crate) fn commit_time() -> DateTime {
    let mut git = program("git");
    git.args(["log", "-1", "--no-show-signature", "--format=%cd", "--date=format-local:%Y %m %d %H %M %S"]);
    output_of(git.env("TZ", "UTC")).and_then(|text| parse_time(&text)).unwrap_or_default()
}

/// Parses `YEAR MONTH DAY HOUR MINUTE SECOND`.
fn parse_time(text: &str) -> Option<DateTime> {
    let (year, rest) = text.split_once(' ')?;
    let rest: Vec<u8> = rest.split(' ').map(|field| field.parse().ok()).collect::<Option<_>>()?;
    let [month, day, hour, minute, second] = rest[..] else { return None };
    DateTime::from_date_and_time(year.parse().ok()?, month, day, hour, minute, second).ok()
}

/// Returns a zip archive of a built site, the licences and the third-party notices, with `index.html` at its top level.
fn archive(site: &Path, third_party: &str, modified: DateTime) -> Result<Vec<u8>> {
    ensure!(
        site.join("index.html").is_file(),
        "{} is not a built site: it has no index.html",
        site.display()
    );
    let mut files = licences(third_party)?;
    files.extend(read_folder(site)?);
    crate::archive::zip(&files, modified)
}

#[cfg(test)]
mod tests {
    use std::io::{Cursor, read_to_string};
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
            "644 THIRD-PARTY-NOTICES.txt",
            "644 a.css",
            "644 index.html",
            "755 worker/",
            "644 worker/worker.js",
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
