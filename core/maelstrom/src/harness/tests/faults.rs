//! The nemeses, and what a seed repeats.

use super::cluster::{acknowledge, initialised, options, outputs, print, run, verdict};
use super::nodes::{set, silent};
use crate::harness::{Harness, Input, MS, Options, S};
use expect_test::expect;
use playground_recording::{Delivery, Ending, FaultKind, LossCause, Nemesis, Recording, Workload};
use std::collections::BTreeSet;

fn all_faults(seed: u64) -> Options {
    let mut options = Options { nemesis_interval_us: S, ..options(Workload::Broadcast, 4, &Nemesis::ALL) };
    options.setup.seed = Some(seed);
    options
}

#[test]
fn gossip_survives_each_fault_and_a_single_send_only_those_that_lose_nothing() {
    let verdicts = Nemesis::ALL.map(|nemesis| {
        let with =
            |gossips| verdict(&run(options(Workload::Broadcast, 3, &[nemesis]), set("messages", gossips)));
        assert!(with(true).starts_with("Valid"), "{nemesis:?}");
        format!("{}: {}", nemesis.name(), with(false))
    });
    expect![[r#"
        partition: Invalid: n2 acknowledged 15 at 1.661 s; n1 never got it; the only message to n1 was lost in the partition.
        one-way: Invalid: n1 acknowledged 14 at 1.476 s; n0 never got it; the only message to n0 was lost in a one-way cut. It is also missing on n2.
        crash: Invalid: n0 acknowledged 1 at 0.042 s; n1 returned it at 1.722 s, crashed at 1.77 s, and its final read at 12 s lacks it.
        pause: Valid: Every acknowledged value reached every node, and none was invented or duplicated (117 values, 3 nodes).
        loss: Invalid: n2 acknowledged 12 at 1.249 s; n1 never got it; the only message to n1 was lost at random.
        duplicate: Valid: Every acknowledged value reached every node, and none was invented or duplicated (117 values, 3 nodes)."#]].assert_eq(&verdicts.join("\n"));
}

#[test]
fn every_delivery_agrees_with_the_recorded_faults() {
    for seed in 0..5 {
        let recording = run(all_faults(seed), set("messages", true));
        assert_eq!(recording.ending, Ending::Completed);
        assert!(recording.faults.iter().all(|fault| fault.end_us.is_some()));
        assert_eq!(
            BTreeSet::from_iter(recording.faults.iter().map(|fault| fault.kind.nemesis())),
            Nemesis::ALL.into()
        );
        let active = |time_us| {
            recording.faults.iter().filter(move |fault| fault.is_active(time_us)).map(|fault| &fault.kind)
        };
        for message in &recording.messages {
            let (from, to) = (message.from, message.to);
            let agrees = match message.delivery {
                Delivery::Pending => true,
                Delivery::Delivered { time_us } => !active(time_us).any(|fault| match fault {
                    FaultKind::Crash(node) | FaultKind::Pause(node) => *node == to,
                    // A message that waits for a paused node has already crossed its link.
                    _ => fault.cuts(from, to) && time_us == message.sent_us + 10 * MS,
                }),
                Delivery::Lost { time_us, cause } => active(time_us).any(|fault| match cause {
                    LossCause::Partition => fault.cuts(from, to),
                    LossCause::Crash => *fault == FaultKind::Crash(to),
                    _ => matches!(fault, FaultKind::Loss(_)),
                }),
            };
            assert!(agrees, "seed {seed}: {message:?}");
        }
    }
}

#[test]
fn a_seed_repeats_the_plan_whatever_the_nodes_do() {
    let plan = |recording: Recording| {
        let operations = recording.operations.into_iter().take(20).map(|own| (own.function, own.input));
        let faults = recording.faults.into_iter().map(|fault| (fault.kind, fault.start_us / MS));
        (Vec::from_iter(operations), Vec::from_iter(faults))
    };
    let with = |seed| Options { concurrency: 12, ..all_faults(seed) };
    let first = plan(run(with(1), silent));
    assert_eq!(plan(run(with(1), set("messages", true))), first);
    let second = plan(run(with(2), silent));
    assert!(first.0 != second.0 && first.1 != second.1);
}

#[test]
fn partitions_have_four_shapes_and_each_cuts_something() {
    let shapes = |node_count| {
        let options = options(Workload::Echo, node_count, &[Nemesis::Partition]);
        let recording = run(Options { nemesis_interval_us: 100 * MS, ..options }, silent);
        let shapes = recording.faults.iter().map(|fault| {
            let reached = |from| recording.nodes().filter(|to| !fault.kind.cuts(from, *to)).count();
            Vec::from_iter(BTreeSet::from_iter(recording.nodes().map(reached)))
        });
        Vec::from_iter(BTreeSet::from_iter(shapes))
    };
    assert_eq!(shapes(9), [vec![1, 8], vec![2, 7], vec![4, 5], vec![5]]);
    // Each of three nodes can reach exactly one other only in a one-way ring.
    assert_eq!(shapes(3), [vec![1, 2], vec![2]]);
    assert!(shapes(1).is_empty());
}

#[test]
fn the_first_partition_splits_the_cluster() {
    let cut_links = (0..20).map(|seed| {
        let mut options = Options { time_limit_us: S, ..options(Workload::Echo, 5, &[Nemesis::Partition]) };
        options.setup.seed = Some(seed);
        match &run(options, silent).faults[0].kind {
            playground_recording::FaultKind::Partition(links) => links.len(),
            other => panic!("{other:?} is no partition"),
        }
    });
    // Four links cut one node off from four, and six cut two nodes off from three. The ring would cut five links.
    assert_eq!(BTreeSet::from_iter(cut_links), BTreeSet::from([4, 6]));
}

#[test]
fn the_first_fault_fits_in_a_short_test() {
    for seed in 0..20 {
        let mut options = Options { time_limit_us: S, ..options(Workload::Echo, 2, &[Nemesis::Partition]) };
        options.setup.seed = Some(seed);
        let first = &run(options, silent).faults[0];
        assert!(first.start_us <= S / 4 && first.end_us.unwrap() < S, "{first:?}");
    }
}

#[test]
fn messages_of_a_faster_node_wait_for_the_reply_to_init() {
    let mut harness = Harness::new(Options { latency_us: 0, ..options(Workload::Broadcast, 2, &[]) });
    outputs(&mut harness);
    print(&mut harness, 0, 0, r#"{"src":"n0","dest":"n1","body":{}}"#);
    assert_eq!(outputs(&mut harness), "");
    acknowledge(&mut harness, 0, 1, 1, "init");
    assert_eq!(outputs(&mut harness).trim(), r#"{"id":2,"src":"n0","dest":"n1","body":{}}"#);
}

/// Returns a test in which n1 has just been restarted, and n0 has sent it a message.
fn restarted() -> Harness {
    let options = options(Workload::Broadcast, 2, &[Nemesis::Crash]);
    let mut harness = initialised(Options { rate: 0.0, latency_us: 0, ..options });
    acknowledge(&mut harness, 0, 0, 2, "topology");
    acknowledge(&mut harness, 0, 1, 3, "topology");
    for _ in 0..2 {
        harness.handle(harness.poll_timeout().unwrap(), Input::Timeout);
    }
    print(&mut harness, 0, 0, r#"{"src":"n0","dest":"n1","body":{"type":"gossip"}}"#);
    harness
}

#[test]
fn a_restarted_node_gets_init_and_topology_before_other_messages() {
    let mut harness = restarted();
    acknowledge(&mut harness, 0, 1, 4, "init");
    acknowledge(&mut harness, 0, 1, 5, "topology");
    expect![[r#"
        Kill(1)
        Start(1)
        {"id":8,"src":"c4","dest":"n1","body":{"msg_id":1,"node_id":"n1","node_ids":["n0","n1"],"type":"init"}}
        {"id":11,"src":"c5","dest":"n1","body":{"msg_id":1,"topology":{"n0":["n1"],"n1":["n0"]},"type":"topology"}}
        {"id":9,"src":"n0","dest":"n1","body":{"type":"gossip"}}
    "#]].assert_eq(&outputs(&mut harness));
}

#[test]
fn a_restarted_node_can_ask_a_service_before_it_answers_init() {
    let mut harness = restarted();
    outputs(&mut harness);
    print(&mut harness, 0, 1, r#"{"src":"n1","dest":"lin-tso","body":{"type":"ts"}}"#);
    expect![[r#"
        {"id":9,"src":"n0","dest":"n1","body":{"type":"gossip"}}
        {"id":11,"src":"lin-tso","dest":"n1","body":{"type":"ts_ok","ts":0}}
    "#]]
    .assert_eq(&outputs(&mut harness));
}
