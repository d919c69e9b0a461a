//! A file of runs with their recorded output.

use crate::error::{Result, error};
use crate::input::file::{read_whole, text_of};
use crate::output::Console;
use crate::protocols::catalogue;
use playground_core::registry::Systems as _;
use playground_core::script::{ScriptError, TEXT_BYTES_MAX, tell};
use playground_core::session::Session;
use playground_service::edit::with_protocol;
use std::path::{Path, PathBuf};

const UTF_8_MARK: &[u8] = b"\xef\xbb\xbf";
const UTF_16_LE_MARK: &[u8] = b"\xff\xfe";
const UTF_16_BE_MARK: &[u8] = b"\xfe\xff";

/// A file of one or more runs.
pub(super) struct Recording {
    pub path: PathBuf,
    /// The text with `\n` line ends, and without invisible characters and colour codes.
    pub text: String,
    /// If set, the slug of a program that overrides the protocol named by each run in the file.
    program: Option<&'static str>,
    /// The file's byte order mark; empty if it has none.
    mark: &'static [u8],
    has_crlf: bool,
}

impl Recording {
    pub(super) fn read(
        path: &Path,
        program: Option<&'static str>,
        console: &mut Console<'_>,
    ) -> Result<Self> {
        let bytes = read_whole(path, console.input, TEXT_BYTES_MAX, "a run")?;
        let text = text_of(path, &bytes, "a run")?;
        let mark =
            [UTF_8_MARK, UTF_16_LE_MARK, UTF_16_BE_MARK].into_iter().find(|mark| bytes.starts_with(mark));
        Ok(Self {
            path: path.into(),
            text: normalised(&text),
            program,
            mark: mark.unwrap_or_default(),
            has_crlf: text.contains("\r\n"),
        })
    }

    /// Returns whether the file contains the first line of a run, or recorded output.
    /// Output is enough so that a test with a mistyped first line is not silently skipped.
    pub(super) fn looks_like_a_run(&self) -> bool {
        self.text.lines().any(begins_run) || has_output(&self.text)
    }

    /// Checks all that can be checked without playing.
    pub(super) fn parse(&self) -> Result<()> {
        self.map_runs(|run| catalogue().parse_script(run))
            .map(drop)
            .map_err(|error| error!("{}, {error}", self.path.display()))
    }

    /// Plays every run, and returns the file with fresh `>` lines.
    pub(super) fn play(&self) -> Result<String, ScriptError> {
        let played = self.map_runs(|run| tell(&catalogue(), run))?.concat();
        if self.program.is_none() {
            return Ok(played);
        }
        // Any edit can change a program's slug and its line numbers, so neither is recorded.
        let mut headers = self.text.lines().filter(|line| begins_run(line));
        let lines = played.lines().map(|line| match line.rsplit_once(" — line ") {
            _ if begins_run(line) => headers.next().unwrap_or(line),
            Some((sentence, _)) if has_output(line) => sentence,
            _ => line,
        });
        Ok(lines.flat_map(|line| [line, "\n"]).collect())
    }

    /// Whether the recorded lines are those of `played`.
    pub(super) fn matches(&self, played: &str) -> bool {
        comparable_lines(&self.text) == comparable_lines(played)
    }

    /// Returns whether the file records no unanswered request, and differs from `played` only by that omission.
    /// Earlier releases recorded such files.
    pub(super) fn omits_only_unanswered(&self, played: &str) -> bool {
        let prefix = format!("> {}: ", Session::UNANSWERED);
        let mut lines = comparable_lines(played);
        lines.retain(|line| !line.starts_with(&prefix));
        // Which of these two lines ends `show properties` follows from the lines before it.
        let is_alike = |recorded: &&str, played: &&str| {
            recorded == played
                || (*recorded, *played) == ("> all properties hold", "> no property has failed")
        };
        let recorded = comparable_lines(&self.text);
        recorded.len() == lines.len()
            && recorded.iter().zip(&lines).all(|(recorded, played)| is_alike(recorded, played))
    }

    /// Replaces the file's text, and keeps its encoding and its line ends.
    pub(super) fn rewrite(&self, played: &str) -> Result<()> {
        let text = played.replace('\n', if self.has_crlf { "\r\n" } else { "\n" });
        let mut bytes = self.mark.to_vec();
        match self.mark {
            UTF_16_LE_MARK => bytes.extend(text.encode_utf16().flat_map(u16::to_le_bytes)),
            UTF_16_BE_MARK => bytes.extend(text.encode_utf16().flat_map(u16::to_be_bytes)),
            _ => bytes.extend(text.bytes()),
        }
        let name = self.path.display();
        if bytes.len() > TEXT_BYTES_MAX {
            return Err(error!(
                "“{name}” would have more than {TEXT_BYTES_MAX} bytes, the most that a run may have"
            ));
        }
        std::fs::write(&self.path, bytes).map_err(|error| error!("“{name}” can't be written: {error}"))
    }

    /// Splits the file into runs and calls `apply` on the text of each. Any leading text belongs to the first run.
    /// Line numbers in errors are made relative to the whole file.
    fn map_runs<T>(&self, apply: impl Fn(&str) -> Result<T, ScriptError>) -> Result<Vec<T>, ScriptError> {
        let lines: Vec<&str> = self.text.split_inclusive('\n').collect();
        let later_starts = (0..lines.len()).filter(|at| begins_run(lines[*at])).skip(1);
        let bounds: Vec<usize> = [0].into_iter().chain(later_starts).chain([lines.len()]).collect();
        let apply_to = |bounds: &[usize]| {
            let run = lines[bounds[0]..bounds[1]].concat();
            let result = apply(&self.program.and_then(|slug| with_protocol(&run, slug)).unwrap_or(run));
            result.map_err(|error| ScriptError { line: error.line + bounds[0] as u32, ..error })
        };
        bounds.windows(2).map(apply_to).collect()
    }
}

/// Whether a text has a `>` line.
pub(super) fn has_output(text: &str) -> bool {
    text.lines().any(|line| line.trim_start().starts_with('>'))
}

/// Returns the lines of a text without the spaces that editors add or remove: at the end, and before `>`.
pub(super) fn comparable_lines(text: &str) -> Vec<&str> {
    text.lines().map(|line| if has_output(line) { line.trim() } else { line.trim_end() }).collect()
}

/// Whether a line names a protocol, known or not.
fn begins_run(line: &str) -> bool {
    let names_program =
        ["protocol program", "protocol js-"].iter().any(|start| line.trim_start().starts_with(start));
    names_program || line.starts_with("protocol ") || catalogue().slug_in(line).is_some()
}

/// Removes what the parser of runs ignores, so that it can't show up as a difference.
fn normalised(text: &str) -> String {
    let is_invisible =
        |letter| matches!(letter, '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{ad}');
    let lines = text.split('\n').map(|line| {
        let line = line.trim_end_matches('\r').replace('\r', "\n").replace(is_invisible, "");
        anstream::adapter::strip_str(&line).to_string()
    });
    lines.collect::<Vec<_>>().join("\n")
}
