//! `quorum catalogue`.

mod json;
mod summary;

use crate::error::{Result, Status};
use crate::input::run::protocol;
use crate::output::{Console, FormatOptions, Page};
use crate::protocols::catalogue;
use playground_core::recipe::Recipe;
use serde_json::Value;

const EXAMPLES: &str = "\
Examples:
  quorum catalogue
  quorum catalogue raft
  quorum catalogue | jq -r '.[].slug'";

/// List the protocols, or describe one
///
/// Describes each protocol's parameters, operations, properties and their assumptions, anomalies, situations, simplifications, faulty variants,
/// scenarios and measures. The JSON is one array, with an object for each protocol.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Catalogue {
    /// Describe only this protocol
    protocol: Option<String>,
    #[command(flatten)]
    format: FormatOptions,
}

impl Catalogue {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let chosen = self.protocol.as_deref().map(|name| protocol(name, console)).transpose()?;
        console
            .offer(|| Some(chosen.map_or_else(Page::catalogue, |entry| Page::run(&Recipe::of(entry.meta)))));
        if !self.format.wants_summary(console) {
            let entries = chosen.map_or_else(|| catalogue().all().collect(), |entry| vec![entry]);
            let entries = entries.into_iter().map(json::entry).collect::<Result<Value>>()?;
            console.print_json(format_args!("{entries:#}"))?;
        } else if let Some(entry) = chosen {
            let session = entry.open(&Recipe::of(entry.meta))?;
            console.report(|report| summary::details(report, entry, &session))?;
        } else {
            console.report(summary::overview)?;
        }
        Ok(Status::Success)
    }
}
