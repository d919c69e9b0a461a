//! PBFT under chaos: crashes, cuts, losses, copies, reordering, drift, and up to f replicas that lie in every way there is.
//! No property breaks, what clients saw is linearizable, and once the network is good and everybody up again, every request
//! is answered and all correct replicas agree, while the liars go on lying.

use crate::support::{self, run_clean};
use all_systems::find;
use playground_core::chaos::{self, Plan, Report};
use playground_core::time::MS;

/// Returns the seeds for the test numbered `kind`. The ranges for different numbers do not overlap.
fn seeds(kind: u64) -> std::ops::Range<u64> {
    const KIND: u64 = 1_000_000_000;
    kind * KIND..kind * KIND + support::seeds(60).end.min(KIND)
}

fn run(params: &[(&str, u64)], seed: u64, plan: &Plan) -> Report {
    chaos::run(find("pbft").unwrap(), params, seed, plan).unwrap()
}

/// Returns a plan whose Byzantine replicas keep lying after the other faults have ended. PBFT promises liveness with up to f liars.
fn liars(byzantine_max: usize) -> Plan {
    Plan { byzantine_max, repairs_byzantine: false, ..Plan::default() }
}

/// Small windows, so that checkpoints and full windows are part of every run.
const SMALL: [(&str, u64); 3] = [("clients", 3), ("checkpoint-interval", 2), ("window", 4)];

#[test]
fn crashes_cuts_and_losses_break_nothing_and_healed_replicas_agree() {
    for seed in seeds(0) {
        let mut params = SMALL.to_vec();
        params.push(("n", [4, 4, 5, 6, 7][(seed % 5) as usize]));
        run_clean("pbft", &params, seed, &Plan::default());
    }
}

#[test]
fn as_many_liars_as_the_cluster_bears_break_nothing() {
    for seed in seeds(1) {
        let n = [4, 4, 5, 6, 7][(seed % 5) as usize];
        let plan = Plan { commands: 60, ..liars((n as usize - 1) / 3) };
        let mut params = SMALL.to_vec();
        params.push(("n", n));
        run_clean("pbft", &params, seed, &plan);
    }
}

#[test]
fn liars_on_a_good_network_break_nothing() {
    for seed in seeds(2) {
        let n = [4, 7][(seed % 2) as usize];
        let plan = Plan {
            down_max: Some(0),
            cuts: false,
            links: false,
            clocks: false,
            commands: 80,
            gap_max_us: 200 * MS,
            ..liars((n as usize - 1) / 3)
        };
        let mut params = SMALL.to_vec();
        params.push(("n", n));
        run_clean("pbft", &params, seed, &plan);
    }
}

/// PBFT guarantees liveness with up to f Byzantine replicas. With f + 1, progress can stop until they are honest again.
#[test]
fn more_liars_than_it_bears_keep_it_from_its_goal_as_long_as_they_lie() {
    let is_stopped = |repairs_byzantine: bool, seed: u64| {
        !run(&SMALL, seed, &Plan { repairs_byzantine, commands: 60, ..liars(2) }).missed.is_empty()
    };
    // The search begins at the first seed that is known to stop the cluster.
    let found = (57..400).find(|seed| is_stopped(false, *seed)).expect("two of four stop it");
    assert!((0..20).chain([found]).all(|seed| !is_stopped(true, seed)));
}
