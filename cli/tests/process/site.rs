//! `quorum site`.

use crate::support::Folder;
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};
use std::fs::{self, File};
use std::time::{Duration, SystemTime};

const LISTED: [&str; 3] = ["course/abd.md", "course/raft.md", "index.html"];
const UNLISTED: [&str; 2] = ["hosts/a.html", "hosts/b.html"];

fn hash(bytes: &[u8]) -> String {
    Sha256::digest(bytes)[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Writes a built site into the subfolder `site`. Each file has the text `version`.
fn build(folder: &Folder, site: &str, version: &str) {
    let path = |name: &str| format!("{site}/{name}");
    LISTED.iter().chain(&UNLISTED).for_each(|name| folder.write(&path(name), version));
    let page = "<meta content=./page.wasm name=page-wasm><meta content=3 name=recording-version>";
    folder.write(&path("index.html"), format!("{page}<meta content={version} name=build>"));
    let files = Map::from_iter(LISTED.map(|name| (name.into(), hash(&folder.read(&path(name))).into())));
    let build = json!({ "hash": version, "files": files });
    folder.write(&path("service-worker.js"), format!("var a={build};"));
}

/// Writes a site of this version into `public`, and returns the files that the command names as kept.
fn write(folder: &Folder, version: &str) -> Vec<String> {
    build(folder, "site", version);
    let (status, _, errors) = folder.run("site public --site site");
    assert_eq!(status, 0, "{errors}");
    errors.lines().filter_map(|line| Some(line.strip_prefix("note: “")?.split('”').next()?.into())).collect()
}

fn text(folder: &Folder, name: &str) -> String {
    String::from_utf8(folder.read(&format!("public/{name}"))).unwrap()
}

#[test]
fn an_unedited_copy_is_replaced_exactly_and_another_folder_is_refused() {
    let folder = Folder::new("site-written");
    assert!(write(&folder, "v1").is_empty() && write(&folder, "v2").is_empty());
    for name in LISTED.iter().chain(&UNLISTED).chain(&["service-worker.js"]) {
        assert_eq!(text(&folder, name).as_bytes(), folder.read(&format!("site/{name}")), "{name}");
    }
    folder.write("home/index.html", "mine");
    assert!(folder.refusal("site home --site site").contains("it has other files"));
    assert_eq!(folder.read("home/index.html"), b"mine");
    assert!(folder.refusal("serve none --port 0 --site site").starts_with("there is no folder “none”"));
}

#[test]
fn edited_and_added_files_survive_every_later_site() {
    let folder = Folder::new("site-edited");
    write(&folder, "v1");
    let own = ["course/new.md", "course/raft.md", "hosts/a.html", "week1.md"];
    own.iter().for_each(|name| folder.write(&format!("public/{name}"), "mine"));
    assert_eq!(write(&folder, "v1"), own[1..3]);
    folder.write("site/course/new.md", "a new lesson");
    assert_eq!([write(&folder, "v2"), write(&folder, "v3")], [&own[..3]; 2]);
    assert_eq!(own.map(|name| text(&folder, name)), ["mine"; 4]);
    assert_eq!(["course/abd.md", "hosts/b.html"].map(|name| text(&folder, name)), ["v3"; 2]);
    // Copying a folder may leave the hidden record behind.
    fs::remove_file(folder.path("public/.quorum-site.json")).unwrap();
    assert!(write(&folder, "v4").contains(&"course/raft.md".into()));
    fs::remove_file(folder.path("public/course/raft.md")).unwrap();
    write(&folder, "v4");
    assert_eq!(text(&folder, "course/raft.md"), "v4");
}

#[test]
fn the_service_worker_accepts_an_edit_as_a_new_build() {
    let folder = Folder::new("site-worker");
    write(&folder, "v1");
    let hashes = ["mine", "mine too"].map(|edit| {
        folder.write("public/course/raft.md", edit);
        write(&folder, "v1");
        let script = text(&folder, "service-worker.js");
        let json = script.strip_prefix("var a=").and_then(|rest| rest.strip_suffix(';'));
        let build: Value = serde_json::from_str(json.unwrap()).unwrap();
        for name in LISTED {
            assert_eq!(build["files"][name], hash(text(&folder, name).as_bytes()), "{name}");
        }
        let build_hash = build["hash"].as_str().unwrap().to_owned();
        assert!(text(&folder, "index.html").contains(&format!("content={build_hash} name=build")));
        build_hash
    });
    assert_ne!(hashes[0], hashes[1]);
}

#[test]
fn a_folder_without_a_record_loses_no_edit() {
    let folder = Folder::new("site-unrecorded");
    build(&folder, "public", "v1");
    for (name, minutes) in
        [("course/raft.md", 1), ("hosts/b.html", 1), ("service-worker.js", 2), ("hosts/a.html", 3)]
    {
        if name != "service-worker.js" {
            folder.write(&format!("public/{name}"), "mine");
        }
        let file = File::options().write(true).open(folder.path(&format!("public/{name}"))).unwrap();
        file.set_modified(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000 + 60 * minutes))
            .unwrap();
    }
    assert_eq!([write(&folder, "v2"), write(&folder, "v3")], [["course/raft.md", "hosts/a.html"]; 2]);
    let names =
        ["course/abd.md", "hosts/b.html", "course/raft.md", "hosts/a.html", ".quorum-replaced/hosts/b.html"];
    assert_eq!(names.map(|name| text(&folder, name)), ["v3", "v3", "mine", "mine", "mine"]);
}
