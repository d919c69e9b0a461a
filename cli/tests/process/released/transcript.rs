//! Parses a transcript: commands with their recorded answers.
//!
//! ```text
//! $ find raft --until "there is a leader" < input.txt > output.json
//! status 0
//! varies link found
//! {"verdict":"found", …}
//! ```
//!
//! The redirections and the lines `varies` and `grows` are optional: see [`Leeway`]. The rest is standard output. If that is text
//! and ends in `...`, only its beginning was recorded, because the remainder is wording. Some JSON lacks fields: those that depend on
//! where a search stopped, and long parts that another case pins. So `{}` is any object.

use super::json::Leeway;

/// A command, and what the release answered.
pub(super) struct Case<'a> {
    /// The command line as written.
    pub line: &'a str,
    pub words: Vec<&'a str>,
    /// The file that is standard input.
    pub input_file: Option<&'a str>,
    /// The file in which standard output is kept for a later command.
    pub output_file: Option<&'a str>,
    pub status: u8,
    pub leeway: Leeway<'a>,
    pub output: &'a str,
}

/// Returns the cases of a transcript. Each follows an empty line. Text before the first is a comment.
pub(super) fn parse(text: &str) -> Vec<Case<'_>> {
    text.split("\n$ ").skip(1).map(parse_case).collect()
}

fn parse_case(mut text: &str) -> Case<'_> {
    let mut take_line = |prefix: &str| {
        let (line, rest) = text.strip_prefix(prefix)?.split_once('\n')?;
        text = rest;
        Some(line)
    };
    let line = take_line("").expect("a command line");
    let status = take_line("status ").and_then(|status| status.parse().ok()).expect("a status");
    let [varies, grows] = ["varies ", "grows "]
        .map(|prefix| take_line(prefix).unwrap_or_default().split_whitespace().collect());
    let (command, output_file) = split_file(line, " > ");
    let (command, input_file) = split_file(command, " < ");
    let leeway = Leeway { varies, grows };
    Case { line, words: split_words(command), input_file, output_file, status, leeway, output: text }
}

fn split_file<'a>(line: &'a str, operator: &str) -> (&'a str, Option<&'a str>) {
    line.split_once(operator).map_or((line, None), |(command, file)| (command, Some(file)))
}

/// Splits a command at spaces that are not within double quotes.
fn split_words(command: &str) -> Vec<&str> {
    let parts = command.split('"').enumerate();
    parts
        .flat_map(|(index, part)| if index % 2 == 1 { vec![part] } else { part.split_whitespace().collect() })
        .collect()
}
