use super::*;
use crate::check::Verdict;
use expect_test::expect;

/// Returns a run of challenge 3e in which a value is acknowledged at 1 s, and still missing at 4 s. No operation begins in `gap_ms`.
fn slow(gap_ms: std::ops::Range<u64>) -> Run {
    let mut run = Run::new(Workload::Broadcast, 25);
    run.0.setup.challenge = Some("3e".into());
    run.update(1_000, 0, "broadcast 0");
    for time_ms in (1..10_000).step_by(10).filter(|time_ms| !gap_ms.contains(time_ms)) {
        run.ask(time_ms, 1, "read", ok(if time_ms <= 4_001 { "[]" } else { "[0]" }));
    }
    send(&mut run, 4_000, 100);
    run.finish(&["[0]"; 25]);
    run
}

fn send(run: &mut Run, time_ms: u64, flight_ms: u64) {
    run.send(time_ms, 0, 1, "{}").delivery = Delivery::Delivered { time_us: (time_ms + flight_ms) * 1_000 };
}

#[test]
fn a_delay_excuses_a_latency_only_if_it_is_long_enough_and_at_that_time() {
    let verdicts = [(1_500, 3_900), (1_500, 2_000), (3_500, 9_000)].map(|(start_ms, end_ms)| {
        let (mut recorded, mut late) = (slow(0..0), slow(0..0));
        recorded.0.delays.add(start_ms * 1_000, end_ms * 1_000);
        send(&mut late, start_ms, end_ms - start_ms);
        [recorded, late, slow(start_ms..end_ms)].map(|mut run| run.report().verdict)
    });
    assert_eq!(verdicts, [[Verdict::Unknown; 3], [Verdict::Invalid; 3], [Verdict::Invalid; 3]]);
    expect![[r#"
        Invalid: The run failed 1 check: median-latency.
        median-latency (1): The median stable latency is 3 s; challenge 3e requires less than 1 s. The slowest value is 0: n0 had it at 1 s, and n1 still lacked it at 4.001 s.
        warning: The maximum stable latency is 3 s; challenge 3e requires less than 2 s. Without the machine's delays, it could be as low as 1.525 s. Test again when the machine is less busy."#]].assert_eq(&slow(1_500..3_000).text());
}

#[test]
fn nodes_that_block_their_clients_and_random_latencies_are_no_excuse() {
    let (mut blocked, mut random) = (slow(1_500..3_900), slow(0..0));
    for node in [0, 1] {
        blocked.ask(1_495, node, "read", ok("[]")).completed_us = Some(3_900_000);
    }
    send(&mut random, 1_500, 2_400);
    send(&mut random, 1_500, 3);
    assert_eq!([blocked.report().verdict, random.report().verdict], [Verdict::Invalid; 2]);
}

#[test]
fn a_stall_excuses_only_the_messages_that_its_operations_would_have_shared() {
    let verdicts = [18_000, 22_000].map(|count| {
        let mut run = slow(1_500..3_900);
        (0..count).for_each(|_| send(&mut run, 5_000, 100));
        run.report().verdict
    });
    assert_eq!(verdicts, [Verdict::Unknown, Verdict::Invalid]);
}
