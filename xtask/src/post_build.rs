//! Trunk's hook. It adds two hashes to the built site.
//!
//! **The worker's.** Trunk puts a hash into the name of every file but a worker's. The hook puts one into the name of the
//! worker's folder, and writes that name into the page. A page therefore gets its own worker or none, even if the site is
//! updated while it is open or the browser has cached an older one.
//!
//! **The inline script's.** The content policy allows that script by its SHA-256, because `'unsafe-inline'` would also allow
//! injected scripts. The hash is known only after Trunk has minified the page.

use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use base64::Engine;
use sha2::{Digest, Sha256};

/// Stands for the scripts' hashes in the content policy of `static/index.html`.
const SCRIPT_HASHES: &str = "'sha256-INLINE-SCRIPTS'";
/// Stands for the worker's folder in `static/index.html`.
const WORKER_FOLDER: &str = "WORKER-FOLDER";
/// Occurs in the script that `trunk serve` adds to reload the page.
const RELOAD_SCRIPT_MARK: &str = "{{__TRUNK_ADDRESS__}}";

/// Completes the site in Trunk's staging folder.
pub(crate) fn run() -> Result<()> {
    let site = PathBuf::from(env::var_os("TRUNK_STAGING_DIR").context("`post-build` is for Trunk to call")?);
    let worker = site.join("worker");
    let worker_folder = format!("worker-{}", folder_hash(&worker).context("Trunk built no worker")?);
    fs::rename(worker, site.join(&worker_folder))?;

    let index = site.join("index.html");
    let page = replace(&fs::read_to_string(&index)?, WORKER_FOLDER, &worker_folder)?;
    Ok(fs::write(index, allow_inline_scripts(&page)?)?)
}

/// Returns a hash of the files directly in a folder, as 16 hexadecimal digits.
fn folder_hash(folder: &Path) -> Result<String> {
    let mut paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    paths.sort();
    let mut digest = Sha256::new();
    for path in paths.iter().filter(|path| path.is_file()) {
        digest.update(fs::read(path)?);
    }
    Ok(digest.finalize().iter().take(8).map(|byte| format!("{byte:02x}")).collect())
}

fn replace(page: &str, placeholder: &str, value: &str) -> Result<String> {
    ensure!(page.contains(placeholder), "index.html lacks the placeholder {placeholder}");
    Ok(page.replace(placeholder, value))
}

/// Returns the page with a content policy that allows its inline scripts.
fn allow_inline_scripts(page: &str) -> Result<String> {
    if page.contains(RELOAD_SCRIPT_MARK) {
        // `trunk serve` changes its script with each request, so that has no fixed hash. Only developers get such a page.
        return replace(page, SCRIPT_HASHES, "'unsafe-inline'");
    }
    let hashes: Vec<String> = inline_scripts(page)?.into_iter().map(policy_hash).collect();
    replace(page, SCRIPT_HASHES, &hashes.join(" "))
}

/// Returns a script's hash in the syntax of a content policy.
fn policy_hash(script: &str) -> String {
    // Browsers hash the script after the HTML parser has normalised its line ends.
    let hash = Sha256::digest(script.replace("\r\n", "\n"));
    format!("'sha256-{}'", base64::engine::general_purpose::STANDARD.encode(hash))
}

/// Returns the text of each script element without `src`.
fn inline_scripts(page: &str) -> Result<Vec<&str>> {
    let mut scripts = Vec::new();
    let mut rest = page;
    while let Some((_, after)) = rest.split_once("<script") {
        let (attributes, after) = after.split_once('>').context("a script tag has no end")?;
        let (text, after) = after.split_once("</script>").context("a script has no end tag")?;
        if !attributes.split_whitespace().any(|attribute| attribute.starts_with("src=")) {
            scripts.push(text);
        }
        rest = after;
    }
    Ok(scripts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_inline_scripts_are_named_in_the_policy() {
        let page = "<meta content=\"script-src 'self' 'sha256-INLINE-SCRIPTS'\">\
                    <script src=\"./a.js\"></script><script type=\"module\">alert(1)</script>";
        let hash = "'sha256-bhHHL3z2vDgxUt0W3dWQOrprscmda2Y5pLsLg4GF+pI='";
        assert_eq!(allow_inline_scripts(page).unwrap(), page.replace(SCRIPT_HASHES, hash));
    }

    #[test]
    fn a_page_of_trunk_serve_may_run_any_inline_script() {
        let page = "<meta content=\"'sha256-INLINE-SCRIPTS'\"><script>f('{{__TRUNK_ADDRESS__}}')</script>";
        assert!(allow_inline_scripts(page).unwrap().starts_with("<meta content=\"'unsafe-inline'\">"));
    }

    #[test]
    fn a_page_without_a_policy_or_with_an_unclosed_script_is_refused() {
        let error = |page| allow_inline_scripts(page).unwrap_err().to_string();
        assert_eq!(error("<script>alert(1)"), "a script has no end tag");
        assert_eq!(error("<p>"), "index.html lacks the placeholder 'sha256-INLINE-SCRIPTS'");
    }

    #[test]
    fn a_change_to_any_file_of_the_worker_changes_its_hash() -> Result<()> {
        let folder = env::temp_dir().join(format!("xtask-worker-{}", std::process::id()));
        fs::create_dir_all(&folder)?;
        let hash_with = |script: &str, module: &str| {
            fs::write(folder.join("worker.js"), script)?;
            fs::write(folder.join("worker_bg.wasm"), module)?;
            folder_hash(&folder)
        };
        let first = hash_with("a", "b")?;
        assert_ne!(hash_with("c", "b")?, first);
        assert_ne!(hash_with("a", "c")?, first);
        assert_eq!(hash_with("a", "b")?, first);
        Ok(fs::remove_dir_all(folder)?)
    }
}
