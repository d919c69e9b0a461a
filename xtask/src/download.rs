//! Downloads files with `curl`, and installs the binaries that `tools.toml` pins.

use std::io::Cursor;
use std::path::Path;
use std::{env, fmt, fs};

use anyhow::{Context, Result, ensure};
use flate2::read::GzDecoder;

use crate::command::program;
use crate::hash::sha256;

const DEFAULT_HOST: &str = "https://github.com";
/// Timeout for an unresponsive server when downloading a pinned binary, in seconds. It is short because other sources can be tried next.
const PATIENCE_S: u32 = 8;

/// Downloads `url` with curl. Fails if connecting takes, or the transfer stalls for, more than `patience_s` seconds.
pub(crate) fn get(url: &str, patience_s: u32) -> Result<Vec<u8>> {
    let (mut curl, patience) = (program("curl"), patience_s.to_string());
    curl.args(["--fail", "--silent", "--show-error", "--location", "--url", url]);
    curl.args(["--connect-timeout", &patience, "--speed-time", &patience]);
    if url.starts_with("http://127.0.0.1:") {
        curl.args(["--noproxy", "127.0.0.1"]);
    }
    let output = curl.output().context("cannot start curl: put it on PATH")?;
    ensure!(
        output.status.success(),
        "cannot download {url}: {}",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(output.stdout)
}

/// Downloads the file at `path` on GitHub, or on the user's mirror.
pub(crate) fn from_github(path: &str) -> Result<Vec<u8>> {
    get(&format!("{}/{path}", host()), PATIENCE_S)
}

fn host() -> String {
    env::var("QUORUM_TOOLS_MIRROR").as_deref().unwrap_or(DEFAULT_HOST).trim_end_matches('/').into()
}

/// Installs into `folder` the prebuilt binary that `xtask/tools.toml` pins for this tool and platform.
/// Prints any failure after which [`first_that_works`] goes on.
pub(crate) fn install(name: &str, version: &str, folder: &Path) -> Result<()> {
    let platform = format!("{}-{}", env::consts::OS, env::consts::ARCH);
    let binary = Pinned::find(name, version, &platform).context("no binary is pinned")?;
    binary.install(folder).inspect_err(|error| {
        if !error.is::<HashMismatch>() {
            eprintln!("xtask: {error:#}; trying other sources");
        }
    })
}

/// Tries a tool's sources in turn, and returns whether one has worked.
///
/// # Errors
/// A download does not match its hash. The later sources are not tried: they have no hash, and whoever changed the download may
/// control them too.
pub(crate) fn first_that_works(sources: &[&dyn Fn() -> Result<()>]) -> Result<bool> {
    for source in sources {
        match source() {
            Ok(()) => return Ok(true),
            Err(error) if error.is::<HashMismatch>() => return Err(error),
            Err(_) => {}
        }
    }
    Ok(false)
}

/// A download whose hash is not the expected one.
#[derive(Debug)]
struct HashMismatch {
    url: String,
    /// The file that has the expected hash.
    source: String,
}

impl fmt::Display for HashMismatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { url, source } = self;
        write!(
            f,
            "{url} does not match its hash in {source}: check your mirror or proxy, or put the tool on PATH"
        )
    }
}

/// The expected SHA-256 hash of an archive.
enum Checksum {
    /// The hash in `tools.toml`.
    Listed(String),
    /// The address of the release's checksum file, whose first word is the hash.
    Published(String),
}

impl Checksum {
    /// Fails unless `archive`, which was downloaded from `url`, has this hash.
    fn verify(&self, archive: &[u8], url: &str) -> Result<()> {
        let (text, source) = match self {
            Self::Listed(hash) => (hash.clone(), "xtask/tools.toml"),
            Self::Published(file) => (String::from_utf8_lossy(&get(file, PATIENCE_S)?).into(), file.as_str()),
        };
        let expected = text.split_whitespace().next().unwrap_or_default();
        ensure!(
            expected.eq_ignore_ascii_case(&sha256(archive)),
            HashMismatch { url: url.into(), source: source.into() }
        );
        Ok(())
    }
}

/// A tool's release archive, as `tools.toml` pins it.
struct Pinned {
    url: String,
    checksum: Checksum,
}

impl Pinned {
    fn find(name: &str, version: &str, platform: &str) -> Option<Self> {
        let tools: toml::Table = include_str!("../tools.toml").parse().expect("tools.toml is valid");
        let tool = tools.get(name).filter(|tool| tool["version"].as_str() == Some(version))?;
        let archive = tool.get(platform)?;
        let host = tool.get("host").and_then(toml::Value::as_str).map_or_else(host, String::from);
        let url = format!("{host}/{}/{}", tool["release"].as_str()?, archive[0].as_str()?);
        let checksum = match archive.get(1) {
            Some(hash) => Checksum::Listed(hash.as_str()?.into()),
            None => Checksum::Published(format!("{url}{}", tool.get("checksum_suffix")?.as_str()?)),
        };
        Some(Self { url, checksum })
    }

    /// Downloads the archive, verifies its hash, and unpacks it into the empty `folder`. A single top-level directory is stripped.
    fn install(&self, folder: &Path) -> Result<()> {
        let archive = get(&self.url, PATIENCE_S)?;
        self.checksum.verify(&archive, &self.url)?;
        if self.url.ends_with(".zip") {
            zip::ZipArchive::new(Cursor::new(archive))?.extract(folder)?;
        } else {
            tar::Archive::new(GzDecoder::new(&archive[..])).unpack(folder)?;
        }
        let entries = |folder: &Path| fs::read_dir(folder)?.collect::<Result<Vec<_>, _>>();
        let mut top = entries(folder)?;
        // macOS's tar adds a hidden file beside each entry.
        top.retain(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
        if let [only] = &top[..]
            && only.path().is_dir()
        {
            for entry in entries(&only.path())? {
                fs::rename(entry.path(), folder.join(entry.file_name()))?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::{Ipv4Addr, TcpListener};

    use super::*;
    use crate::archive::{self, Files};
    use crate::tools;

    /// Starts a local HTTP server that serves `file` at `path` and exits after one request. Returns its base URL.
    fn host_with(path: &str, file: Vec<u8>) -> String {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let (host, wanted) = (format!("http://{}", listener.local_addr().unwrap()), format!("GET /{path} "));
        std::thread::spawn(move || {
            let (mut stream, _) = listener.accept().unwrap();
            let lines = BufReader::new(&stream).lines().map(Result::unwrap);
            let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
            let status = if head[0].starts_with(&wanted) { "200 OK" } else { "404 Not Found" };
            let head = format!("HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n", file.len());
            stream.write_all(&[head.into_bytes(), file].concat()).unwrap();
        });
        host
    }

    #[test]
    fn each_makers_layout_is_unpacked() -> Result<()> {
        for (path, entry, installed) in [
            ("v1/trunk.tar.gz", "trunk", "trunk"),
            ("v1/trunk.zip", "trunk.exe", "trunk.exe"),
            ("v1/binaryen.tar.gz", "binaryen-1/bin/wasm-opt", "bin/wasm-opt"),
        ] {
            let files = Files::from([(entry.into(), "program".into())]);
            let bytes = if path.ends_with(".zip") {
                archive::zip(&files, Default::default())?
            } else {
                archive::tar_gz(&files, Some(entry))?
            };
            let folder = tempfile::tempdir()?;
            let checksum = Checksum::Listed(sha256(&bytes));
            Pinned { url: format!("{}/{path}", host_with(path, bytes)), checksum }.install(folder.path())?;
            assert_eq!(fs::read_to_string(folder.path().join(installed))?, "program");
            if cfg!(unix) && path.ends_with(".gz") {
                which::which(folder.path().join(installed))?;
            }
        }
        Ok(())
    }

    #[test]
    fn a_missing_archive_leads_to_the_next_source_and_a_changed_one_stops() -> Result<()> {
        let bytes = archive::tar_gz(&[("trunk".into(), "changed".into())].into(), None)?;
        let folder = tempfile::tempdir()?;
        let install = |served| {
            let url = host_with(served, bytes.clone()) + "/a.tar.gz";
            let pinned = Pinned { url, checksum: Checksum::Listed(sha256(b"")) };
            first_that_works(&[&|| pinned.install(folder.path()), &|| Ok(())])
        };
        assert!(install("b.tar.gz")?);
        let error = install("a.tar.gz").unwrap_err();
        assert!(error.to_string().contains("/a.tar.gz does not match its hash"), "{error}");
        assert_eq!(fs::read_dir(&folder)?.count(), 0);
        Ok(())
    }

    #[test]
    fn an_archive_without_a_listed_hash_is_unpacked_only_if_it_matches_its_checksum_file() -> Result<()> {
        let bytes = archive::tar_gz(&[("wasm-opt".into(), "program".into())].into(), None)?;
        let hash = sha256(&bytes);
        for (served, text, expected) in [
            ("a.sha256", format!("{hash}  release/a.tar.gz\n"), "installed"),
            ("a.sha256", format!("{}\r\n", hash.to_uppercase()), "installed"),
            ("a.sha256", format!("{}  a.tar.gz\n", sha256(b"")), "mismatch"),
            ("a.sha256", String::new(), "mismatch"),
            ("b.sha256", hash.clone(), "next source"),
        ] {
            let folder = tempfile::tempdir()?;
            let pinned = Pinned {
                url: host_with("a.tar.gz", bytes.clone()) + "/a.tar.gz",
                checksum: Checksum::Published(host_with(served, text.into()) + "/a.sha256"),
            };
            let outcome = match first_that_works(&[&|| pinned.install(folder.path())]) {
                Ok(true) => "installed",
                Ok(false) => "next source",
                Err(_) => "mismatch",
            };
            assert_eq!(outcome, expected);
            assert_eq!(folder.path().join("wasm-opt").exists(), expected == "installed");
        }
        Ok(())
    }

    #[test]
    fn a_silent_host_is_given_up() -> Result<()> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let error = get(&format!("http://{}/", listener.local_addr()?), 1).unwrap_err();
        assert!(error.to_string().contains("(28)"), "{error}");
        Ok(())
    }

    #[test]
    fn the_versions_in_use_are_pinned_for_every_platform() -> Result<()> {
        let bindgen = tools::wasm_bindgen_version()?;
        for (name, version) in [
            ("trunk", tools::TRUNK_VERSION),
            ("wasm-bindgen-cli", &bindgen),
            ("mdbook", tools::MDBOOK_VERSION),
            ("binaryen", tools::BINARYEN_VERSION),
            ("node", crate::node::RELEASE),
        ] {
            for platform in
                ["linux-x86_64", "linux-aarch64", "macos-x86_64", "macos-aarch64", "windows-x86_64"]
            {
                let pinned = Pinned::find(name, version, platform).context(name)?;
                let has_checksum = match &pinned.checksum {
                    Checksum::Listed(hash) => hash.len() == 64,
                    Checksum::Published(file) => file.starts_with(&format!("{}.sha256", pinned.url)),
                };
                assert!(pinned.url.contains(version) && has_checksum, "{name} {platform}");
            }
        }
        Ok(())
    }
}
