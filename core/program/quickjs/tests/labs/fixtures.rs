//! The built-in labs, and the right and wrong programs for each in `tests/labs/NAME/`. The benchmark `labs` reads them too.
//!
//! | file | holds |
//! |---|---|
//! | `solution.js` | the reference solution |
//! | `other*.js` | correct solutions of other designs |
//! | `mistakes.txt` | wrong solutions: each a line `## TITLE`, the `stage:` that catches it, and edits of the reference or of a `file:` |
//! | `failures.txt` | what the student is told about each mistake, with the evidence; `UPDATE_EXPECT=1` writes this file |
//!
//! In an edit, the lines that begin with `+` replace those that begin with `-`. Indentation does not count.
//!
//! If the students' seed catches a mistake only after many runs, its `seed:` line has a seed that catches it early. The benchmark
//! checks that the students' seed still catches the mistake.

use playground_course::lesson;
use std::fs::{read_dir, read_to_string};
use std::path::{Path, PathBuf};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");

pub(crate) struct Lab {
    pub(crate) published: lesson::Lab,
    pub(crate) folder: PathBuf,
}

pub(crate) struct Mistake {
    pub(crate) title: String,
    /// The 1-based number of the lab stage whose test detects this mistake.
    pub(crate) stage: usize,
    /// A seed with which `stage` catches this mistake.
    pub(crate) seed: u64,
    pub(crate) source: String,
}

impl Lab {
    pub(crate) fn read(name: &str) -> Self {
        let name = name.replace('_', "-");
        let markdown = read_to_string(format!("{ROOT}/static/course/lab-{name}.md")).unwrap();
        let checked = lesson::check(playground_quickjs::catalogue(&[]), &markdown, &mut |_| ());
        assert_eq!(checked.diagnostics, []);
        Self {
            published: checked.lesson.unwrap().lab.unwrap(),
            folder: Path::new(ROOT).join("tests/labs").join(name),
        }
    }

    pub(crate) fn file(&self, name: &str) -> String {
        read_to_string(self.folder.join(name)).unwrap().replace("\r\n", "\n")
    }

    /// Returns the names of the files with correct solutions.
    pub(crate) fn solutions(&self) -> Vec<String> {
        let names =
            read_dir(&self.folder).unwrap().map(|own| own.unwrap().file_name().into_string().unwrap());
        let mut names =
            Vec::from_iter(names.filter(|name| name.starts_with("other") || name == "solution.js"));
        names.sort();
        names
    }

    pub(crate) fn mistakes(&self) -> Vec<Mistake> {
        let read = |text: &str| {
            let value = |key| text.lines().find_map(|line| line.strip_prefix(key));
            Mistake {
                title: value("").unwrap().into(),
                stage: value("stage: ").unwrap().parse().unwrap(),
                seed: value("seed: ").map_or(1, |seed| seed.parse().unwrap()),
                source: edited(&self.file(value("file: ").unwrap_or("solution.js")), text),
            }
        };
        format!("\n{}", self.file("mistakes.txt")).split("\n## ").skip(1).map(read).collect()
    }
}

fn edited(source: &str, edits: &str) -> String {
    let lines_after = |sign: &str, text: &str| {
        Vec::from_iter(text.lines().filter_map(|line| line.strip_prefix(sign)).map(str::trim_start))
            .join("\n")
    };
    edits.trim_end().split("\n\n").filter(|edit| !lines_after("-", edit).is_empty()).fold(
        lines_after("", source),
        |source, edit| {
            let old = lines_after("-", edit);
            assert_eq!(source.matches(&old).count(), 1, "{edit}");
            source.replace(&old, &lines_after("+", edit))
        },
    )
}
