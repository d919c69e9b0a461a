//! Gives `quorum` the same main stack on Windows as on Linux and macOS. The default there is 1 MiB.
//! Also embeds the built-in lessons, so that `quorum grade` can read a homework link without a network.

use std::path::Path;
use std::{fs, io};

const COURSE: &str = "../static/course";
const STACK_BYTES: usize = 8 << 20;

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var_os("CARGO_CFG_WINDOWS").is_some() {
        let is_msvc = std::env::var("CARGO_CFG_TARGET_ENV").is_ok_and(|name| name == "msvc");
        let option = if is_msvc { "/STACK:" } else { "-Wl,--stack," };
        println!("cargo::rustc-link-arg-bins={option}{STACK_BYTES}");
    }
    write_course()
}

/// Writes the file name and the Markdown of each built-in lesson as a Rust array.
fn write_course() -> io::Result<()> {
    println!("cargo::rerun-if-changed={COURSE}");
    let mut lessons = vec![];
    for file in fs::read_dir(COURSE)? {
        let file = file?;
        if file.path().extension().is_some_and(|extension| extension == "md") {
            lessons.push((file.file_name().to_string_lossy().into_owned(), fs::read_to_string(file.path())?));
        }
    }
    lessons.sort();
    let folder = std::env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    fs::write(Path::new(&folder).join("course.rs"), format!("{lessons:?}"))
}
