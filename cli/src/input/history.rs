//! A file with a history, and the options for reading it.

use super::file::read_bytes;
use crate::args::values::choice;
use crate::error::{Result, error};
use clap::builder::TypedValueParser;
use playground_core::history::{EventOrder, Format};
use std::io::Read;
use std::path::Path;

/// The options `--order` and `--format`.
#[derive(clap::Args)]
pub(crate) struct HistoryOptions {
    /// What orders the events
    #[arg(long, default_value = "time", value_parser = order())]
    pub order: EventOrder,
    /// The format of the file [default: by its name, then by its content]
    #[arg(long, value_parser = format())]
    format: Option<Format>,
}

impl HistoryOptions {
    /// Returns the format that the option or the file's name gives.
    pub(crate) fn format_of(&self, file: &Path) -> Option<Format> {
        self.format.or_else(|| match file.extension()?.to_str()? {
            "edn" => Some(Format::Edn),
            "jsonl" | "json" | "ndjson" => Some(Format::JsonLines),
            _ => None,
        })
    }
}

/// Returns the bytes of a history's file, or of `input` for `-`.
pub(crate) fn read_history(file: &Path, input: &mut dyn Read, bytes_max: usize) -> Result<Vec<u8>> {
    let name = file.display();
    let bytes = read_bytes(file, input, bytes_max)
        .map_err(|error| error!("{name}: wanted a readable file, found: {error}"))?;
    if bytes.len() > bytes_max {
        return Err(error!("{name}: wanted at most {bytes_max} bytes, found more"));
    }
    Ok(bytes)
}

fn order() -> impl TypedValueParser<Value = EventOrder> {
    choice(vec![
        ("time", EventOrder::Time, "the timestamps, where they contradict the order of the lines"),
        ("lines", EventOrder::Lines, "the lines alone, for clocks that are not synchronised"),
    ])
}

fn format() -> impl TypedValueParser<Value = Format> {
    choice(vec![
        ("edn", Format::Edn, "EDN, and Jepsen's text files and logs"),
        ("jsonl", Format::JsonLines, "JSON lines, or one JSON array"),
    ])
}
