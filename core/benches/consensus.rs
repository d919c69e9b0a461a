//! Benchmarks of the consensus protocols: `cargo bench -p playground-core --bench consensus`. Compare only results from one run
//! on one machine.

use divan::Bencher;
use divan::counter::ItemsCount;
use playground_consensus::paxos::state::Proposer;
use playground_core::id::NodeId;
use playground_core::param::Params;
use playground_core::protocol::Protocol;
use playground_core::protocols::paxos::Paxos;
use playground_core::workload;
use playground_core::world::World;

fn main() {
    divan::main();
}

/// Number of values chosen in each iteration.
const VALUES: u64 = 1_000;

/// Measures single-decree Paxos, with a new cluster for each value, until the proposer learns that its value is chosen.
#[divan::bench(args = [3, 5])]
fn paxos_values(bencher: Bencher, acceptors: u64) {
    let mut params = Params::defaults(Paxos::META.params);
    for (id, value) in [("n", acceptors), ("proposers", 1), ("propose-within-ms", 1)] {
        params.set(id, value).expect("a parameter of Paxos");
    }
    let is_chosen = |world: &World<Paxos>| {
        world.nodes().playing::<Proposer>(NodeId(0)).is_some_and(|proposer| proposer.chosen.is_some())
    };
    bencher.counter(ItemsCount::new(VALUES)).bench_local(|| {
        for seed in 0..VALUES {
            let mut world = World::new(Paxos::open(&params), seed);
            while !is_chosen(&world) {
                assert!(world.advance(), "a value is chosen");
            }
        }
    });
}

/// Number of commands committed in each iteration.
const COMMANDS: u64 = 50_000;

/// Measures the commands that a replicated log of `n` servers commits. First prints the number of messages per command.
fn committed(bencher: Bencher<'_, '_>, slug: &str, n: u64, commands: u64) {
    let mut cluster = workload::commands(slug, n).expect("a protocol with a log");
    println!("  {slug}, n = {n}: {:.1} messages a command", cluster.messages);
    bencher.counter(ItemsCount::new(commands)).bench_local(|| (cluster.commit)(commands));
}

#[divan::bench(args = [3, 5], sample_count = 20, sample_size = 1)]
fn raft_commands(bencher: Bencher<'_, '_>, n: u64) {
    committed(bencher, "raft", n, COMMANDS);
}

#[divan::bench(args = [3, 5], sample_count = 20, sample_size = 1)]
fn multi_paxos_commands(bencher: Bencher<'_, '_>, n: u64) {
    committed(bencher, "multi-paxos", n, COMMANDS);
}

/// Measures PBFT requests, which take 2n² − n + 1 messages each. Every signature is created, and verified once.
#[divan::bench(args = [4, 7, 31, 100], sample_count = 3, sample_size = 1)]
fn pbft_requests(bencher: Bencher<'_, '_>, n: u64) {
    committed(bencher, "pbft", n, if n > 10 { 8 } else { 200 });
}
