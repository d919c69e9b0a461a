//! Writes the slug and the source of each built-in program as a Rust array.

use std::path::Path;
use std::{env, fs, io};

const SYSTEMS: &str = "../systems";

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={SYSTEMS}");
    let mut systems = vec![];
    for file in fs::read_dir(SYSTEMS)? {
        let file = file?;
        if let Some(slug) = file.file_name().to_string_lossy().strip_suffix(".js") {
            systems.push((slug.to_owned(), fs::read_to_string(file.path())?));
        }
    }
    systems.sort();
    let folder = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    fs::write(Path::new(&folder).join("systems.rs"), format!("{systems:?}"))
}
