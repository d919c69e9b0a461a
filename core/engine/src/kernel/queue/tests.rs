use super::wheel::BUCKETS;
use super::*;
use crate::base::random::Stream;
use crate::base::time::Time;
use std::collections::BTreeSet;

#[test]
fn entries_leave_in_order_of_time_and_then_of_sequence() {
    let mut queue = Queue::default();
    let mut chance = Stream::new(1, 1);
    let mut want: Vec<Entry> = (0..5_000)
        .map(|sequence| Entry::new(u64::from(chance.below(500)), sequence, sequence as u32))
        .collect();
    want.iter().for_each(|entry| queue.push(*entry));
    want.sort();
    queue.retain(|entry| entry.slot() % 3 != 0);
    want.retain(|entry| entry.slot() % 3 != 0);
    let got: Vec<Entry> = std::iter::from_fn(|| queue.pop()).collect();
    assert_eq!(got, want);
    assert_eq!((got[7].at(), got[7].sequence()), (want[7].at(), u64::from(want[7].slot())));
}

/// Returns a time near `now`: often a tie, sometimes in the past, at the end of the wheel's window, or far beyond it.
fn random_time(chance: &mut Stream, now: u64) -> u64 {
    let window = BUCKETS as u64;
    match chance.below(100) {
        0..20 => now + chance.between(0, 3),
        20..35 => (now + chance.between(0, 5_000)).next_multiple_of(1_000),
        35..75 => now + chance.between(0, window),
        75..85 => now + chance.between(window - 2, window + 2),
        85..92 => now.saturating_sub(chance.between(0, 2 * window)),
        92..98 => now + chance.between(0, 100 * window),
        98 => Time::NEVER.us(),
        _ => u64::MAX,
    }
}

#[test]
fn random_operations_agree_with_a_sorted_set() {
    for seed in 0..8 {
        let mut chance = Stream::new(seed, 0);
        let (mut queue, mut sorted) = (Queue::default(), BTreeSet::new());
        let (mut now, mut wheel_len_max) = (0, 0);
        for step in 0..40_000_u64 {
            // The queue grows past `WHEEL_FROM` and runs empty in turns.
            let pushes = if step % 10_000 < 4_000 { 6_500 } else { 3_000 };
            // A restarted timer returns with an old sequence number.
            let sequence = if chance.permille(100) { chance.between(0, step) } else { step };
            let entry = Entry::new(random_time(&mut chance, now), sequence, step as u32);
            match chance.below(10_000) {
                0 => queue = queue.clone(),
                1 => {
                    queue.retain(|entry| !entry.slot().is_multiple_of(4));
                    sorted.retain(|entry: &Entry| !entry.slot().is_multiple_of(4));
                }
                2..500 if sorted.first().is_some_and(|first| *first < entry) => {
                    queue.replace_first(entry);
                    sorted.pop_first();
                    sorted.insert(entry);
                }
                draw if draw < pushes => {
                    queue.push(entry);
                    sorted.insert(entry);
                }
                _ => {
                    let popped = sorted.pop_first();
                    assert_eq!(queue.pop(), popped, "seed {seed}, step {step}");
                    now = popped.map(Entry::at).filter(|at| *at < Time::NEVER.us()).unwrap_or(now);
                }
            }
            let want = (sorted.first().copied(), sorted.len());
            assert_eq!((queue.first(), queue.len()), want, "seed {seed}, step {step}");
            wheel_len_max = wheel_len_max.max(queue.len() - queue.heap.len());
        }
        assert!(wheel_len_max > 100, "seed {seed} hardly used the wheel");
    }
}

#[test]
fn small_queues_and_clones_have_no_wheel() {
    let mut queue = Queue::default();
    (1..WHEEL_FROM as u64).for_each(|at| queue.push(Entry::new(at, at, 0)));
    assert!(queue.wheel.is_none());
    queue.push(Entry::new(0, 0, 0));
    assert!(queue.wheel.is_some());
    assert!(queue.clone().wheel.is_none());
}

#[test]
fn the_wheel_is_used_again_after_a_timer_that_never_fires() {
    let mut queue = Queue { wheel: Some(Wheel::new()), ..Queue::default() };
    for at in [Time::NEVER.us(), 1_000_000] {
        queue.push(Entry::new(at, 1, 0));
        queue.pop();
    }
    queue.push(Entry::new(1_000_500, 2, 0));
    assert_eq!((queue.len(), queue.heap.len()), (1, 0));
}
