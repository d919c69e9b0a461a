//! What a sweep plays under each seed, and the threads that play it.

use super::seeds::{Seeds, Shard};
use crate::error::{Error, Result, error};
use crate::input::run::Run;
use crate::input::setup::Setup;
use crate::output::Console;
use crate::protocols::catalogue;
use crate::work::Monitor;
use playground_core::fingerprint::Fingerprint;
use playground_core::recipe::Recipe;
use playground_service::sweep::{Plan, Report, Source};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

const BAR: &str = "Sweeping [{bar:20}] {human_pos}/{human_len} runs, {eta} left";

/// Returns the settings of each run, what happens in it, and a hash that tells that source from any other.
pub(super) fn source(setup: &Setup, console: &mut Console<'_>) -> Result<(Recipe, Source, u64)> {
    let (start, source, hash) = match &setup.run {
        None => (Recipe::of(setup.entry.meta), Source::idle(), 0),
        Some(Run::Text { text, name }) => {
            let script = catalogue().parse_script(text).map_err(|error| error!("{name}, {error}"))?;
            // Copies of a text on different machines may differ in line ends and byte order marks.
            let lines: Vec<&str> = text.trim_start_matches('\u{feff}').lines().collect();
            let source = Source::text(catalogue(), text.clone(), name.clone());
            (script.begins().clone(), source, Fingerprint::of(&lines))
        }
        Some(run) => {
            let recipe = run.open(console)?.session.recipe();
            let source = Source::commands(setup.entry, &recipe).map_err(Error::Message)?;
            (recipe.start(), source, Fingerprint::of(&recipe))
        }
    };
    Ok((setup.applied_to(start, console), source, hash))
}

/// Plays a shard.
///
/// Threads take the seeds in order and finish each one that they take. So a sweep that is stopped has played the first seeds,
/// not the quickest ones, and a failure is always that of the first seed that has one.
pub(super) fn on_threads(
    plan: &Plan,
    seeds: Seeds,
    shard: Shard,
    threads: usize,
    monitor: &Monitor,
) -> Report {
    let (next, has_failed, count) = (AtomicU64::new(0), AtomicBool::new(false), seeds.count(shard));
    monitor.phase(BAR);
    let work = || {
        let mut report = plan.empty_report(0);
        while !has_failed.load(Ordering::Relaxed) && monitor.stop().is_none() {
            let position = next.fetch_add(1, Ordering::Relaxed);
            if position >= count {
                break;
            }
            monitor.show(position, count, String::new);
            plan.play(seeds.nth(shard, position), &mut report);
            if report.failure().is_some() {
                has_failed.store(true, Ordering::Relaxed);
            }
        }
        report
    };
    let mut sum = plan.empty_report(count);
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..count.min(threads as u64)).map(|_| scope.spawn(work)).collect();
        for worker in workers {
            sum.merge(worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        }
    });
    sum
}
