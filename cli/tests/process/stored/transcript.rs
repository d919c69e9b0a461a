//! Snapshots of commands and their answers, in `recorded/`. `UPDATE_EXPECT=1` rewrites the answers.
//!
//! ```text
//! $ find raft --until "there is a leader" < input.txt | keep verdict runs
//! status 0
//! {"runs":1,"verdict":"found"}
//! ```
//!
//! Text before the first command is a comment. `< FILE` is standard input, and `> FILE` takes standard output for a later command.
//! These filters shorten an answer:
//!
//! | filter | keeps |
//! |---|---|
//! | `first`, `last` | that line |
//! | `keep NAME...` | these JSON fields, and the fields that contain them |
//!
//! A snapshot never holds a link or a field of [`UNSTABLE`].

use crate::support::{Folder, WHOLE_CATALOGUE};
use expect_test::expect_file;
use serde_json::{Map, Value};
use std::path::Path;

/// The JSON fields that depend on the machine, or on how a system stores its state.
const UNSTABLE: [&str; 3] = ["seconds", "bytes_per_state", "fingerprint"];

/// Runs the commands of `recorded/NAME.txt` in `folder`, and compares their answers with that file.
pub(super) fn check(name: &str, folder: &Folder) {
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/process/stored/recorded/{name}.txt"));
    let recorded = std::fs::read_to_string(&path).unwrap();
    let (comment, cases) = recorded.split_once("\n$ ").expect("a comment, and then a command");
    let mut played = comment.to_owned();
    for line in cases.split("\n$ ").filter_map(|case| case.lines().next()) {
        played += &format!("\n$ {line}\n{}", answer(line, folder));
    }
    expect_file![path].assert_eq(&played);
}

/// Runs one line of a transcript, and returns its exit status and its filtered output.
fn answer(line: &str, folder: &Folder) -> String {
    let mut filters = line.split(" | ");
    let (command, output_file) = split_file(filters.next().unwrap(), " > ");
    let (command, input_file) = split_file(command, " < ");
    let words = split_words(command);
    let input = input_file.map(|name| folder.read(name)).unwrap_or_default();
    let (status, mut out, errors) = match words[..] {
        ["catalogue"] => WHOLE_CATALOGUE.clone(),
        _ => folder.run_verbatim(words.iter().copied(), &input),
    };
    let unusable_input = if words[0] == "maelstrom" { 254 } else { 2 };
    assert!(status != unusable_input || errors.lines().count() == 1, "{line}: {errors}");
    if let Some(name) = output_file {
        folder.write(name, std::mem::take(&mut out));
    }
    let mut kept_fields = None;
    for filter in filters {
        match Vec::from_iter(filter.split(' '))[..] {
            ["first"] => out = out.lines().next().unwrap_or_default().into(),
            ["last"] => out = out.lines().last().unwrap_or_default().into(),
            ["keep", ref names @ ..] => kept_fields = Some(names.to_vec()),
            _ => panic!("there is no filter “{filter}”"),
        }
    }
    let lines = json_lines(&out, kept_fields.as_deref());
    let lines = lines.unwrap_or_else(|| out.lines().map(String::from).collect());
    lines.iter().fold(format!("status {status}\n"), |text, line| text + &without_links(line) + "\n")
}

/// Returns a line for each JSON value of `text`, or for each item if the value is an array. Returns `None` if `text` is not JSON.
fn json_lines(text: &str, kept_fields: Option<&[&str]>) -> Option<Vec<String>> {
    let mut values = vec![];
    for value in serde_json::Deserializer::from_str(text).into_iter() {
        match value.ok()? {
            Value::Array(items) => values.extend(items),
            value => values.push(value),
        }
    }
    Some(
        values.iter().filter_map(|value| select(value, kept_fields)).map(|value| value.to_string()).collect(),
    )
}

/// Returns `value` without unstable fields. With `kept_fields`, returns only the parts that hold one of those, if there are any.
fn select(value: &Value, kept_fields: Option<&[&str]>) -> Option<Value> {
    let (selected, is_empty) = match value {
        Value::Object(members) => {
            let stable = members.iter().filter(|(name, _)| !UNSTABLE.contains(&name.as_str()));
            let members = Map::from_iter(stable.filter_map(|(name, member)| {
                let within = kept_fields.filter(|names| !names.contains(&name.as_str()));
                Some((name.clone(), select(member, within)?))
            }));
            let is_empty = members.is_empty();
            (members.into(), is_empty)
        }
        Value::Array(items) => {
            let items = Vec::from_iter(items.iter().filter_map(|item| select(item, kept_fields)));
            let is_empty = items.is_empty();
            (items.into(), is_empty)
        }
        _ => (value.clone(), true),
    };
    (kept_fields.is_none() || !is_empty).then_some(selected)
}

/// Replaces each share link, such as `v1.BHJhZnQ`, by `LINK`.
fn without_links(line: &str) -> String {
    let is_in_link = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let words = line.split_inclusive(|letter| !is_in_link(letter)).map(|word| match word.as_bytes() {
        [b'v', b'1'..=b'9', b'.', ..] => format!("LINK{}", word.trim_start_matches(is_in_link)),
        _ => word.into(),
    });
    words.collect()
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
