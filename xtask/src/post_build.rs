//! Trunk's hook. It adds the [bundled scripts](crate::bundle) and the [manual](crate::manual), joins the style sheets, so that a visitor makes one request for
//! them, [splits](crate::split), [optimises](crate::wasm_opt) and [sorts the functions](crate::function_order) of a release,
//! and adds hashes to the built site.
//!
//! **The hashes of folders.** Trunk puts a hash into the name of every file but those that it copies or that the hook writes. The hook
//! puts one into the names of the folders `page`, `programs`, `modules`, `search`, `worker`, `standalone`, `prechecked`, `first-screens` and `vote`, and writes them into the pages. A page
//! therefore gets its own scripts or none, even if the site is updated while it is open or the browser has cached older ones.
//!
//! **The inline script's hash.** The content policy allows that script by its SHA-256, because `'unsafe-inline'` would also allow
//! injected scripts. The hash is known only after Trunk has minified the page.
//!
//! **The hashes of the build and of each file.** The service worker stores a build under its hash, and only if every file has
//! the listed SHA-256.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use base64::Engine;
use serde_json::json;
use sha2::{Digest, Sha256};
use walkdir::WalkDir;

use crate::hash::sha256;
use crate::split::SplitPage;

/// Stands for the scripts' hashes in the content policy of `static/index.html`.
const SCRIPT_HASHES: &str = "'sha256-INLINE-SCRIPTS'";
/// Stands for the names of the page's parts in `static/index.html`.
const PART_NAMES: &str = "PART-NAMES";
/// Stands for the build's hash in `static/index.html`.
const BUILD_HASH: &str = "BUILD-HASH";
/// Stands for the build's hash and files in `static/service-worker.js`, once that is minified.
const EMPTY_BUILD: &str = r#"{hash:"",files:{}}"#;
/// Number of hex digits of each file's hash in the service worker's file list.
/// A prefix is enough to detect a stale or corrupt file, and the server is trusted anyway.
const LISTED_DIGITS: usize = 16;
/// Path prefixes that the service worker does not cache: only other pages use `hosts/` and the posters.
/// Only crawlers need the pages and pictures of link previews.
const UNSTORED_FOLDERS: [&str; 5] =
    ["hosts/", "element/posters/", "share/lesson-", "share/system-", "share/pictures/"];
const PAGE: &str = "index.html";
const LOADER: &str = "loader.js";
const VOTE_PAGE: &str = "vote.html";
const SERVICE_WORKER: &str = "service-worker.js";
/// The service worker under `trunk serve`. The page does not register it. It only replaces that of a site that was served at
/// the same address before, which would hide every change.
const RETIRING_SERVICE_WORKER: &str =
    "oninstall = () => skipWaiting();\nonactivate = () => registration.unregister();\n";
/// What the names of the page's script and module begin with in Trunk's output. A hash follows.
const UNSPLIT_PREFIX: &str = "playground-web-";

/// Occurs in the script that `trunk serve` adds to reload the page.
const RELOAD_SCRIPT_MARK: &str = "{{__TRUNK_ADDRESS__}}";

/// Completes the site in Trunk's staging folder.
pub(crate) fn run() -> Result<()> {
    let site = PathBuf::from(env::var_os("TRUNK_STAGING_DIR").context("`post-build` is for Trunk to call")?);
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    if is_release {
        let unsplit = remove_unsplit_page(&site)?;
        let page = SplitPage::write(&site.join("page"))?;
        crate::wasm_opt::optimise_modules(&site)?;
        crate::folder::for_each_module(&site, crate::function_order::sort)?;
        link_split_page(&site, &unsplit, &page.pack()?)?;
    }
    crate::bundle::write_for_page(&site)?;
    crate::bundle::write(&site.join("programs"))?;
    crate::bundle::write_example_module(&site.join("modules"))?;
    crate::search::write(&site.join("search"), is_release)?;
    crate::bundle::write_for_worker(&site.join("worker"))?;
    crate::bundle::write_for_element(&site.join("element"))?;
    crate::bundle::write_for_vote(&site.join("vote"))?;
    crate::manual::write(&site, is_release)?;
    crate::previews::write(&site, crate::previews::site_address()?.as_deref())?;
    complete(&site)
}

/// Deletes the page's script and its module as Trunk has built them, and returns their names.
fn remove_unsplit_page(site: &Path) -> Result<[String; 2]> {
    let remove = |ending: &str| -> Result<String> {
        let mut names =
            fs::read_dir(site)?.flatten().filter_map(|entry| entry.file_name().into_string().ok());
        let name = names.find(|name| name.starts_with(UNSPLIT_PREFIX) && name.ends_with(ending));
        let name = name.with_context(|| format!("Trunk built no file {UNSPLIT_PREFIX}…{ending}"))?;
        fs::remove_file(site.join(&name))?;
        Ok(name)
    };
    Ok([remove(".js")?, remove(".wasm")?])
}

/// Makes `index.html` name the base and its `parts`, in the place of the unsplit script and module.
fn link_split_page(site: &Path, [script, module]: &[String; 2], parts: &[String]) -> Result<()> {
    let folder = add_hash(site, "page")?;
    let page = replace(&fs::read_to_string(site.join(PAGE))?, script, &format!("{folder}/base.js"))?;
    let page = replace(&page, module, &format!("{folder}/base_bg.wasm"))?;
    Ok(fs::write(site.join(PAGE), replace(&page, PART_NAMES, &parts.join(","))?)?)
}

fn complete(site: &Path) -> Result<()> {
    let vote_page = fs::read_to_string(site.join(VOTE_PAGE))?;
    fs::write(site.join(VOTE_PAGE), vote_page.replace("VOTE-FOLDER", &add_hash(site, "vote")?))?;

    let page = join_style_sheets(site, &fs::read_to_string(site.join(PAGE))?)?;
    let page = replace(&page, "PROGRAMS-FOLDER", &add_hash(site, "programs")?)?;
    let loader = format!("loader-{}.js", &sha256(&fs::read(site.join(LOADER))?)[..16]);
    fs::rename(site.join(LOADER), site.join(&loader))?;
    let page = replace(&page, "LOADER-SCRIPT", &loader)?;
    let page = replace(&page, "WORKER-FOLDER", &add_hash(site, "worker")?)?;
    let page = replace(&page, "STANDALONE-FOLDER", &add_hash(site, "standalone")?)?;
    let page = replace(&page, "PRECHECKED-FOLDER", &add_hash(site, "prechecked")?)?;
    let page = replace(&page, "SEARCH-FOLDER", &add_hash(site, "search")?)?;
    let page = replace(&page, "MODULES-FOLDER", &add_hash(site, "modules")?)?;
    let page = replace(&page, "FIRST-SCREEN-NAMES", &first_screens(&site.join("first-screens"))?)?;
    let page = replace(&page, "FIRST-SCREENS-FOLDER", &add_hash(site, "first-screens")?)?;
    // Only a release has parts.
    let page = allow_inline_scripts(&page.replace(PART_NAMES, ""))?;
    if page.contains(RELOAD_SCRIPT_MARK) {
        fs::write(site.join(PAGE), replace(&page, BUILD_HASH, "")?)?;
        return Ok(fs::write(site.join(SERVICE_WORKER), RETIRING_SERVICE_WORKER)?);
    }
    fs::write(site.join(PAGE), &page)?;
    describe_build(site, &page)
}

/// Deletes the first screens that a site with only some protocols cannot open, and returns the names of the others.
/// Commas separate the names, because the minifier has removed the quotes of the attribute that gets them.
fn first_screens(folder: &Path) -> Result<String> {
    let included = env::var(crate::site::PROTOCOLS_VARIABLE).ok();
    let mut names = vec![];
    for file in file_hashes(folder)?.keys() {
        let name = file.trim_end_matches(".html");
        if included.as_ref().is_none_or(|slugs| slugs.split(',').any(|slug| slug == name)) {
            names.push(name.to_owned());
        } else {
            fs::remove_file(folder.join(file))?;
        }
    }
    Ok(names.join(","))
}

/// Adds a folder's hash to its name, and returns the new name.
fn add_hash(site: &Path, name: &str) -> Result<String> {
    let folder = site.join(name);
    let hash = folder_hash(&folder).with_context(|| format!("Trunk built no folder {name}"))?;
    let hashed_name = format!("{name}-{hash}");
    fs::rename(folder, site.join(&hashed_name))?;
    Ok(hashed_name)
}

/// Replaces the style sheets that a page links to by one file with all of them, in their order. Returns the changed page.
fn join_style_sheets(site: &Path, page: &str) -> Result<String> {
    let tags = page.match_indices("<link ").filter_map(|(at, _)| page[at..].split_inclusive('>').next());
    let tags: Vec<&str> = tags.filter(|tag| tag.contains("stylesheet")).collect();
    let Some((first, others)) = tags.split_first() else { return Ok(page.to_owned()) };
    let mut joined = String::new();
    for tag in &tags {
        let path = site.join(style_sheet_name(tag)?);
        joined += &fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        joined += "\n";
        fs::remove_file(path)?;
    }
    let name = format!("styles-{}.css", &sha256(joined.as_bytes())[..16]);
    fs::write(site.join(&name), joined)?;
    let page = page.replace(style_sheet_name(first)?, &name);
    Ok(others.iter().fold(page, |page, tag| page.replace(tag, "")))
}

/// Returns the file name in a `<link>` tag, whose attributes may have lost their quotes to the minifier.
fn style_sheet_name(tag: &str) -> Result<&str> {
    let name = tag.split(['"', '\'', ' ', '=', '/', '>']).find(|word| word.ends_with(".css"));
    name.with_context(|| format!("{tag} names no style sheet"))
}

/// Writes the build's hash into the page, and that hash and the list of files into the service worker.
fn describe_build(site: &Path, page: &str) -> Result<()> {
    let mut files = file_hashes(site)?;
    files.retain(|path, _| !UNSTORED_FOLDERS.iter().any(|folder| path.starts_with(folder)));
    let hash = short_hash(&files);
    let page = replace(page, BUILD_HASH, &hash)?;
    files.insert(PAGE.into(), sha256(page.as_bytes()));
    files.remove(SERVICE_WORKER);
    fs::write(site.join(PAGE), page)?;

    files.values_mut().for_each(|hash| hash.truncate(LISTED_DIGITS));
    let script = fs::read_to_string(site.join(SERVICE_WORKER))?;
    ensure!(script.contains(EMPTY_BUILD), "{SERVICE_WORKER} lacks the placeholder {EMPTY_BUILD}");
    let build = json!({ "hash": hash, "files": files });
    Ok(fs::write(site.join(SERVICE_WORKER), script.replace(EMPTY_BUILD, &build.to_string()))?)
}

/// Returns the SHA-256 of each file in a folder and its subfolders, by its relative address.
///
/// Hidden files, such as `.DS_Store`, are left out: many servers refuse them.
fn file_hashes(folder: &Path) -> Result<BTreeMap<String, String>> {
    let mut hashes = BTreeMap::new();
    for entry in WalkDir::new(folder) {
        let entry = entry?;
        if entry.file_type().is_file() && !entry.file_name().to_string_lossy().starts_with('.') {
            let path = entry.path().strip_prefix(folder)?.to_string_lossy().replace('\\', "/");
            hashes.insert(path, sha256(&fs::read(entry.path())?));
        }
    }
    Ok(hashes)
}

/// Returns a hash of the files in a folder, as 16 hexadecimal digits.
fn folder_hash(folder: &Path) -> Result<String> {
    Ok(short_hash(&file_hashes(folder)?))
}

fn short_hash(files: &BTreeMap<String, String>) -> String {
    sha256(json!(files).to_string().as_bytes())[..16].to_owned()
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
    use serde_json::Value;

    /// Completes a small site with this lesson and inline script, and returns its page and its service worker.
    fn completed(lesson: &str, script: &str) -> Result<(String, String)> {
        let site = tempfile::tempdir()?;
        let page = format!(
            "PROGRAMS-FOLDER WORKER-FOLDER {SCRIPT_HASHES} STANDALONE-FOLDER PRECHECKED-FOLDER MODULES-FOLDER SEARCH-FOLDER \
             LOADER-SCRIPT FIRST-SCREENS-FOLDER FIRST-SCREEN-NAMES [{BUILD_HASH}]<script>{script}</script>"
        );
        let others = [
            "programs/editor.js",
            "worker/start-worker.js",
            "standalone/save.js",
            "prechecked/a.bin",
            "search/texts.json",
            "modules/example.wasm",
            "first-screens/raft.html",
            "vote/vote.js",
            VOTE_PAGE,
            LOADER,
            "hosts/plain.html",
            "course/.DS_Store",
        ];
        let files = [(PAGE, page.as_str()), (SERVICE_WORKER, EMPTY_BUILD), ("course/a.md", lesson)];
        for (path, text) in files.into_iter().chain(others.map(|path| (path, ""))) {
            let path = site.path().join(path);
            fs::create_dir_all(path.parent().context("a file has a folder")?)?;
            fs::write(path, text)?;
        }
        complete(site.path())?;
        let read = |name| fs::read_to_string(site.path().join(name));
        Ok((read(PAGE)?, read(SERVICE_WORKER)?))
    }

    #[test]
    fn the_service_worker_lists_the_finished_files_and_shares_its_hash_with_the_page() -> Result<()> {
        let (page, script) = completed("abc", "")?;
        let build: Value = serde_json::from_str(&script)?;
        let hash = build["hash"].as_str().context("a hash")?;
        assert!(page.contains(&format!("[{hash}]")), "{page}");
        assert_eq!(build["files"][PAGE], sha256(page.as_bytes())[..LISTED_DIGITS]);
        assert_eq!(build["files"]["course/a.md"], "ba7816bf8f01cfea");
        assert_eq!(build["files"].as_object().context("files")?.len(), 12, "{build}");
        assert!(!completed("abd", "")?.0.contains(hash), "a changed lesson makes another build");
        Ok(())
    }

    #[test]
    fn style_sheets_are_joined_in_the_order_of_the_page() -> Result<()> {
        let site = tempfile::tempdir()?;
        fs::write(site.path().join("z-1.css"), "p{}")?;
        fs::write(site.path().join("a-2.css"), "b{}")?;
        let page = r#"<link rel="stylesheet" href="./z-1.css"/><link rel=icon href=i.svg><link href=./a-2.css rel=stylesheet>"#;
        let page = join_style_sheets(site.path(), page)?;
        let names: Vec<_> = file_hashes(site.path())?.into_keys().collect();
        let [name] = &names[..] else { panic!("{names:?}") };
        assert_eq!(page, format!(r#"<link rel="stylesheet" href="./{name}"/><link rel=icon href=i.svg>"#));
        assert_eq!(fs::read_to_string(site.path().join(name))?, "p{}\nb{}\n");
        Ok(())
    }

    #[test]
    fn a_page_of_trunk_serve_has_no_build_to_store() -> Result<()> {
        let (page, script) = completed("", RELOAD_SCRIPT_MARK)?;
        assert!(page.contains("[]"), "{page}");
        assert_eq!(script, RETIRING_SERVICE_WORKER);
        Ok(())
    }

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
    fn a_change_to_any_file_of_a_folder_changes_its_hash() -> Result<()> {
        let folder = tempfile::tempdir()?;
        let hash_with = |script: &str, module: &str| {
            fs::write(folder.path().join("base.js"), script)?;
            fs::write(folder.path().join("base_bg.wasm"), module)?;
            folder_hash(folder.path())
        };
        let first = hash_with("a", "b")?;
        assert_ne!(hash_with("c", "b")?, first);
        assert_ne!(hash_with("a", "c")?, first);
        assert_eq!(hash_with("a", "b")?, first);
        Ok(())
    }
}
