//! Writes the slug and the text of each file of questions as a Rust array.

use std::path::Path;
use std::{env, fs, io};

const QUESTIONS: &str = "questions";

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={QUESTIONS}");
    let mut questions = vec![];
    for file in fs::read_dir(QUESTIONS)? {
        let file = file?;
        if let Some(slug) = file.file_name().to_string_lossy().strip_suffix(".json") {
            questions.push((slug.to_owned(), fs::read_to_string(file.path())?));
        }
    }
    questions.sort();
    let folder = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    fs::write(Path::new(&folder).join("questions.rs"), format!("{questions:?}"))
}
