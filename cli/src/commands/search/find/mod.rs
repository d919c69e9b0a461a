//! `quorum find`.

mod outcome;

pub(in crate::commands) use outcome::{Outcome, ShardRecord};

use super::explain;
use crate::args::values::{choice, within};
use crate::commands::sweep::Shard;
use crate::error::{Result, Status, error};
use crate::input::run::{RUN_FORMS, Run};
use crate::input::setup::{Setup, title};
use crate::output::{Console, FormatOptions};
use crate::protocols::catalogue;
use crate::work::{self, Monitor, Threads, TimeLimit};
use outcome::Identity;
use playground_core::fingerprint::Fingerprint;
use playground_core::registry::Entry;
use playground_core::search::{FaultKind, FindPhase, STATES_MAX, Widening};
use playground_service::Task;
use playground_service::find::{self, Bounds, Request};
use serde_json::json;
use std::cell::RefCell;

const EXAMPLES: &str = "\
Examples:
  quorum find raft --until 'there are two leaders' --faults 1
  quorum find primary-backup --set mode=async --until 'a write is lost' --faults 2 --count 3
  quorum find raft --until 'the leader crashes then there is no leader for 1 s'
  quorum find raft --set n=3 --until 'election-safety has failed' --faults 0 --operations 0 --timers 1";

/// Find a run in which a condition becomes true
///
/// Continues a protocol from its beginning, or a run from the step at which it opens: first in random runs, then with the
/// model checker, and then in random runs beyond the bounds that were not given. The answer is “found”, with a shortened run and its link; “impossible” within the bounds, which is
/// proved; or “not-found”, which is no proof. The exit status is 0 for all three.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Find {
    #[arg(help = format!("Where the search begins\n{RUN_FORMS}"))]
    run: String,
    /// The condition, as after “until” in a run text
    #[arg(long, value_name = "CONDITION")]
    until: String,
    /// Switch off a rule of the protocol. Can be repeated
    #[arg(long, value_name = "ID")]
    twin: Vec<String>,
    /// Set parameters, as after “with” in a run text: n=3, 'pre-vote on'. Can be repeated
    #[arg(long, value_name = "K=V")]
    set: Vec<String>,
    /// Find up to this many runs that differ in more than names and timing
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = within(1_usize, 100))]
    count: usize,
    #[command(flatten)]
    bounds: FindBounds,
    /// Play every N-th random run, from the I-th on. `quorum merge` combines the JSON of the N shards
    #[arg(long, value_name = "I/N", value_parser = Shard::parse, help_heading = "Resources")]
    shard: Option<Shard>,
    #[command(flatten)]
    resources: Resources,
    #[command(flatten)]
    format: FormatOptions,
}

#[derive(clap::Args)]
pub(super) struct Resources {
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    time_limit: TimeLimit,
}

#[derive(clap::Args)]
struct FindBounds {
    /// Faults in one run; repairs are free [default: 2, and up to 10 while nothing is found]
    #[arg(long, value_name = "N", value_parser = within(0_u8, 255), help_heading = "Bounds")]
    faults: Option<u8>,
    /// The kinds of fault, separated by commas [default: all but disk, within the assumptions of the system]
    #[arg(long, value_name = "KINDS", value_delimiter = ',', value_parser = choice(FaultKind::every().map(|kind| (kind.id(), kind, "")).collect()), help_heading = "Bounds")]
    allow: Vec<FaultKind>,
    /// Operations in one run [default: 2, and up to 6 while nothing is found]
    #[arg(long, visible_alias = "commands", value_name = "N", value_parser = within(0_u8, 255), help_heading = "Bounds")]
    operations: Option<u8>,
    /// Also use operations that change a setting, such as R and W
    #[arg(long, help_heading = "Bounds")]
    change_settings: bool,
    /// Timeouts on one path of the model checker [default: 2, and up to 6 while the proof is small]
    #[arg(long, value_name = "N", value_parser = within(0_u8, 255), help_heading = "Bounds")]
    timers: Option<u8>,
    /// Random runs within the bounds [default: 2000]
    #[arg(long, value_name = "N", value_parser = within(0, u32::MAX), help_heading = "Bounds")]
    random_runs: Option<u32>,
    /// Further random runs, beyond the bounds that were not given [default: 30000, or 0 with --random-runs]
    #[arg(long, value_name = "N", value_parser = within(0, u32::MAX), help_heading = "Bounds")]
    wider_runs: Option<u32>,
    /// Steps in one random run [default: 1000]
    #[arg(long, value_name = "N", value_parser = within(1, u64::MAX), help_heading = "Bounds")]
    steps: Option<u64>,
    /// States of the model checker; 0 turns it off [default: 50000]
    #[arg(long, value_name = "N", value_parser = within(0, STATES_MAX), help_heading = "Bounds")]
    max_states: Option<u64>,
}

impl Find {
    pub(in crate::commands) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        let mut setup = Setup::new(&self.run, None, console)?;
        self.twin.iter().try_for_each(|id| setup.twin(id))?;
        self.set.iter().try_for_each(|text| setup.set(text))?;
        let start = setup.start(console)?;
        let aliases = setup.run.as_ref().map(Run::aliases).unwrap_or_default();
        let request = Request {
            count: self.count,
            aliases,
            ..Request::within(start, &self.until, &self.bounds(&setup)?)
        };
        search(setup.entry, request, &self.resources, console)?.print(self.shard, console, &self.format)
    }

    fn bounds(&self, setup: &Setup) -> Result<Bounds> {
        let FindBounds {
            faults,
            ref allow,
            operations,
            change_settings,
            timers,
            random_runs,
            wider_runs,
            steps,
            max_states,
        } = self.bounds;
        let shard = self.shard.map(|Shard { index, of }| match u32::try_from(of) {
            Ok(of) => Ok((index as u32 - 1, of)),
            Err(_) => Err(error!("--shard wants at most {} shards", u32::MAX)),
        });
        Ok(Bounds {
            faults,
            kinds: Some(allow.clone()).filter(|kinds| !kinds.is_empty()),
            assumptions: None,
            operations,
            timers,
            runs: random_runs,
            wider_runs,
            steps,
            states: max_states,
            settings: change_settings,
            has_size: setup.run.is_some()
                || setup
                    .entry
                    .meta
                    .params
                    .iter()
                    .any(|own| (own.id == "n" || Widening::is_limit(own.id)) && setup.is_given(own.id)),
            shard: shard.transpose()?,
        })
    }
}

/// Runs a search with a progress bar, until it ends or is stopped.
pub(super) fn search(
    entry: &Entry,
    request: Request,
    resources: &Resources,
    console: &Console<'_>,
) -> Result<Outcome> {
    let mut whole = request.clone();
    (whole.options.shard, whole.options.shards) = (0, 1);
    let search = Identity {
        version: env!("CARGO_PKG_VERSION").into(),
        start: format!("{}, from step {}", title(entry, &request.start), request.start.length),
        condition: request.query.condition.clone(),
        request: format!("{:016x}", Fingerprint::of(&json!(whole).to_string())),
    };
    let mut task = find::Find::start(catalogue(), request).map_err(explain)?;
    let monitor = Monitor::start(console.environment, &resources.time_limit);
    monitor.phase("{msg} [{bar:30}] {human_pos}/{human_len}");
    let threads = resources.threads.count();
    let run_jobs = work::pooled_jobs(threads)?;
    let suggested = RefCell::new(Vec::<FaultKind>::new());
    let advance = |task: &mut find::Find| {
        suggested.replace(task.suggested_faults().to_vec());
        task.advance_on(threads, &run_jobs)
    };
    let label = |noun: &str| progress_label(noun, &suggested.borrow());
    let partial = work::drive(&mut task, &monitor, advance, |progress| match progress.phase {
        FindPhase::Checking => monitor.show(progress.states, progress.states_max, || label("states")),
        _ => monitor.show(progress.runs.into(), progress.runs_max.into(), || label("random runs")),
    });
    drop(monitor);
    Ok(Outcome { search, report: task.report(), partial })
}

/// Returns the label of the progress bar. The label gives advice, so that the user need not wait for the end of the search.
fn progress_label(noun: &str, suggested: &[FaultKind]) -> String {
    let kinds = Vec::from_iter(suggested.iter().map(|kind| kind.id())).join(",");
    if kinds.is_empty() { noun.into() } else { format!("{noun} (try --allow {kinds})") }
}

#[cfg(test)]
mod tests {
    use super::{FaultKind, progress_label};

    #[test]
    fn the_progress_bar_names_the_faults_that_a_scenario_needs() {
        assert_eq!(progress_label("states", &[]), "states");
        assert_eq!(progress_label("states", &[FaultKind::Drop]), "states (try --allow drop)");
    }
}
