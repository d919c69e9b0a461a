//! `quorum maelstrom check` and `quorum maelstrom open`. Neither starts a node.

use super::input;
use super::outcome::Outcome;
use super::values::{self, named};
use crate::args::values::within;
use crate::error::{Result, Status, error};
use crate::output::{Console, FormatOptions, Page};
use crate::site::SiteOption;
use crate::work::{Monitor, TimeLimit};
use playground_maelstrom::challenge::Challenge;
use playground_maelstrom::store::{self, Opened, Overrides};
use playground_recording::Workload;
use playground_recording::file::NODES_MAX;
use std::collections::BTreeSet;
use std::path::PathBuf;

#[derive(clap::Args)]
pub(super) struct Check {
    #[command(flatten)]
    run: StoredRun,
    #[command(flatten)]
    format: FormatOptions,
}

impl Check {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let opened = self.run.read(console)?;
        let monitor = Monitor::start(console.environment, &TimeLimit::NONE);
        let mut outcome = Outcome::judge(opened.recording, Some(self.run.path.clone()), &monitor);
        drop(monitor);
        outcome.maelstrom_verdict = opened.maelstrom_verdict;
        outcome.overrides = as_options(self.run.overrides());
        outcome.print(&self.format, false, console)?;
        outcome.finish(console)
    }
}

#[derive(clap::Args)]
pub(super) struct Open {
    #[command(flatten)]
    run: StoredRun,
    #[command(flatten)]
    site: SiteOption,
}

impl Open {
    pub(super) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let opened = self.run.read(console)?;
        self.site.find()?.show(Page::recording(&opened.recording, opened.maelstrom_verdict)?, console)?;
        Ok(Status::Success)
    }
}

#[derive(clap::Args)]
struct StoredRun {
    /// A recording, a run of Maelstrom, or a folder whose newest run is taken
    path: PathBuf,
    /// The workload, if the store does not say
    #[arg(short, long, value_name = "NAME", value_parser = named(Workload::ALL, Workload::name))]
    workload: Option<Workload>,
    /// The number of nodes, if the store does not say
    #[arg(long, value_name = "N", value_parser = within(1, NODES_MAX as u32))]
    node_count: Option<u32>,
    /// The models that transactions must satisfy, separated by commas [default: the test's]
    #[arg(long, value_name = "MODELS", value_parser = values::models)]
    consistency_models: Option<BTreeSet<String>>,
    /// The fraction of operations that must succeed, or total [default: the test's]
    #[arg(long, value_name = "FRACTION", value_parser = values::availability)]
    availability: Option<f64>,
    /// Judge the thresholds of a part of Gossip Glomers
    #[arg(long, value_name = "PART", value_parser = values::challenge())]
    challenge: Option<Challenge>,
}

impl StoredRun {
    fn read(&self, console: &mut Console<'_>) -> Result<Opened> {
        let input = input::files(&self.path)?;
        let opened = store::read(&input.files, &self.overrides()).map_err(|why| error!("{why}"))?;
        if let Some(note) = &input.note {
            console.warn(note);
        }
        Ok(opened)
    }

    fn overrides(&self) -> Overrides {
        Overrides {
            workload: self.workload,
            node_count: self.node_count,
            consistency_models: self.consistency_models.clone().map(Vec::from_iter),
            availability: self.availability,
            challenge: self.challenge.map(|challenge| challenge.id.into()),
        }
    }
}

/// Returns the options that give these overrides, each after a space.
fn as_options(overrides: Overrides) -> String {
    let options = [
        overrides.workload.map(|workload| format!(" -w {}", workload.name())),
        overrides.node_count.map(|count| format!(" --node-count {count}")),
        overrides.consistency_models.map(|models| format!(" --consistency-models {}", models.join(","))),
        overrides.availability.map(|fraction| format!(" --availability {fraction}")),
        overrides.challenge.map(|id| format!(" --challenge {id}")),
    ];
    options.into_iter().flatten().collect()
}
