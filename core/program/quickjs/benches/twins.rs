//! How many runs `find` takes to break each twin's property, under five seeds, with the defaults of `quorum find` but no scenarios:
//! `cargo bench --profile release -p playground-quickjs --bench twins`.
//! An argument selects the twins whose system or id contains that argument.

use playground_core::explore::Job;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue};
use playground_core::script::Aliases;
use playground_core::search::{FindOptions, FindQuery, FindVerdict, Finder, Widening};
use std::time::Instant;

const SEEDS: u32 = 5;

fn run_jobs(jobs: Vec<Job<'_>>) {
    rayon::in_place_scope(|scope| jobs.into_iter().for_each(|job| scope.spawn(|_| job())));
}

fn main() {
    let filter = std::env::args().skip(1).find(|word| !word.starts_with('-')).unwrap_or_default();
    let systems = playground_quickjs::catalogue(catalogue()).all();
    let twins = systems.flat_map(|entry| entry.meta.twins.iter().map(move |twin| (entry, twin)));
    for (entry, twin) in
        twins.filter(|(entry, twin)| entry.meta.slug.contains(&filter) || twin.id.contains(&filter))
    {
        let params = twin.params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
        let start = Recipe { params, ..Recipe::of(entry.meta) };
        if entry.open(&start).expect("a valid twin").findings().property(twin.breaks).is_none() {
            // The twin breaks only progress, so there is no violation to find.
            continue;
        }
        let condition = format!("{} is broken", twin.breaks);
        let began = Instant::now();
        let runs = (0..SEEDS).map(|seed| format!("{:>8}", runs_to_find(entry, &start, &condition, seed)));
        let runs = String::from_iter(runs);
        println!("{:<17} {:<28}{runs} {:7.2} s", entry.meta.slug, twin.id, began.elapsed().as_secs_f64());
    }
}

/// Returns the number of runs that the search needs. Each seed is one shard of a search with `SEEDS` times the default runs, so
/// no two seeds share a run. Only the first runs the model checker.
fn runs_to_find(entry: &Entry, start: &Recipe, condition: &str, seed: u32) -> String {
    let (mut query, mut widening) = (FindQuery::new(condition), Widening::default());
    (query.runs, widening.runs) = (query.runs * SEEDS, widening.runs * SEEDS);
    let mut options = FindOptions::default();
    (options.widening, options.shard, options.shards) = (Some(widening), seed, SEEDS);
    let mut finder = Finder::with_assumptions(entry, start, query, &Aliases::default(), options, true)
        .expect("a valid question");
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    while finder.advance_on(threads, &run_jobs) {}
    match finder.verdict() {
        FindVerdict::Found(_) => finder.progress().runs.to_string(),
        _ => "missed".into(),
    }
}
