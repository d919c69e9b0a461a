//! Benchmarks of the simulation engine: `cargo bench -p playground-core --bench engine`. Compare only results from one run on
//! one machine.

use divan::Bencher;
use divan::counter::ItemsCount;
use playground_core::protocol::Protocol;
use playground_core::protocols::ping_pong::PingPong;
use playground_core::protocols::raft::Raft;
use playground_core::recipe::Recipe;
use playground_core::registry::open;
use playground_core::session::Session;
use playground_core::time::S;
use playground_core::workload::{AllToAll, run_steps, run_time, world};
use playground_core::world::World;

fn main() {
    divan::main();
}

const STEPS: u64 = 200_000;

/// Advances `start` by `warm_up_steps`, and measures the next [`STEPS`] steps.
fn bench_steps<P: Protocol>(bencher: Bencher, mut start: World<P>, warm_up_steps: u64) {
    run_steps(&mut start, warm_up_steps);
    bencher
        .counter(ItemsCount::new(STEPS))
        .with_inputs(|| start.clone())
        .bench_local_refs(|world| run_steps(world, STEPS));
}

/// Measures deliveries among 100 nodes that all send to each other.
#[divan::bench(args = [false, true])]
fn all_to_all_100(bencher: Bencher, trace: bool) {
    bench_steps(bencher, world::<AllToAll>(&[], trace), 20_000);
}

/// Measures deliveries between two nodes with one message in flight. Each delivery also resets a timer.
#[divan::bench(args = [false, true])]
fn ping_pong(bencher: Bencher, trace: bool) {
    bench_steps(bencher, world::<PingPong>(&[], trace), 0);
}

/// Measures simulated seconds of five idle Raft nodes, which exchange only heartbeats.
#[divan::bench(args = [false, true])]
fn raft_idle_5(bencher: Bencher, trace: bool) {
    const SECONDS: u64 = 2_000;
    let warm = {
        let mut world = world::<Raft>(&[("clients", 0)], trace);
        run_time(&mut world, 2 * S);
        world
    };
    bencher
        .counter(ItemsCount::new(SECONDS))
        .with_inputs(|| warm.clone())
        .bench_local_refs(|world| run_time(world, SECONDS * S));
}

/// Measures steps of five Raft nodes under the load of three clients.
#[divan::bench(args = [false, true])]
fn raft_loaded_5(bencher: Bencher, trace: bool) {
    bench_steps(bencher, world::<Raft>(LOAD, trace), 20_000);
}

const LOAD: &[(&str, u64)] = &[("clients", 3), ("client-load-ms", 20)];

/// Opens a loaded Raft run of `length` steps as the page does, with properties checked.
fn long_run(length: u64) -> Session {
    let params = LOAD.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    open(&Recipe { params, length, ..Recipe::new("raft") }).expect("a run of the catalogue")
}

/// Measures seeking to a random step, in runs of ten thousand and of a million steps.
#[divan::bench(args = [10_000, 1_000_000], sample_count = 50, sample_size = 1)]
fn seek_anywhere(bencher: Bencher, length: u64) {
    let mut session = long_run(length);
    let stats = session.stats();
    eprintln!("{length} steps: {stats:?}");
    let mut at = 1_u64;
    bencher.bench_local(|| {
        at = at.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        session.seek((at >> 33) % length)
    });
}

/// Measures a million steps with property checks and snapshots.
#[divan::bench(sample_count = 3, sample_size = 1)]
fn timeline_million_steps(bencher: Bencher) {
    bencher.counter(ItemsCount::new(1_000_000_u32)).bench_local(|| long_run(1_000_000));
}
