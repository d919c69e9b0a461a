//! Logical clocks: the checks raise no false alarm at the limits of what processes and the checker remember.

use crate::support::play_to_end;
use playground_coordination::clocks::state::Hybrid;
use playground_core::session::Session;
use playground_core::time::LocalTime;
use playground_core::view::Standing;

fn played(lines: &str) -> Session {
    play_to_end(&format!("protocol clocks\n{lines}"))
}

fn assert_all_hold(lines: &str) {
    for property in played(lines).findings().properties {
        assert_eq!(property.standing(), Standing::Holds, "{}: {:?}", property.id, property.failure);
    }
}

/// The first post of p1 is late, so p2 keeps all later ones back.
fn late_first_post(later: usize) -> String {
    format!(
        "with n 2, whim-ms 0\np1 posts yes\ndelay p1 -> p2 by 1 s\n{}run 2 s",
        "p1 posts no\n".repeat(later)
    )
}

#[test]
fn many_posts_that_are_read_in_one_step_are_in_causal_order() {
    for later in [11, 12, 32] {
        assert_all_hold(&late_first_post(later));
    }
}

#[test]
fn a_post_that_overflows_the_buffer_is_dropped_with_a_reason() {
    let drops = |later| {
        let mut session = played(&late_first_post(later));
        let steps = session.steps(1..session.length() + 1);
        steps.iter().flat_map(|step| &step.whys).filter(|why| why.rule == "drops-oldest").count()
    };
    assert_eq!([32, 33].map(drops), [0, 1]);
}

#[test]
fn a_post_that_was_read_long_ago_is_not_taken_for_missing() {
    let own_posts = "p3 posts no\n".repeat(60);
    assert_all_hold(&format!(
        "with whim-ms 0\np1 posts lunch?\nrun 50 ms\ncut p3 -> p2\n{own_posts}run 50 ms\np2 posts yes\nrun 50 ms"
    ));
}

#[test]
fn an_old_event_of_an_idle_process_is_not_taken_for_a_new_one() {
    let work = "p2 works\n".repeat(70);
    assert_all_hold(&format!("with whim-ms 0\np1 tells to p2\nrun 50 ms\n{work}p1 tells to p1\np2 works"));
}

/// Kulkarni et al. 2014, figure 6: nodes that hear from a clock far ahead increase their counters until their own clocks catch up.
#[test]
fn hybrid_times_follow_the_latest_wall_and_count_where_it_stands() {
    let at = |time: u64, count| Hybrid { time: LocalTime(time), count };
    let first = at(0, 0).next(LocalTime(10), None);
    assert_eq!(first, at(10, 0));
    let told = at(0, 0).next(LocalTime(1), Some(first));
    assert_eq!(told, at(10, 1));
    assert_eq!(told.next(LocalTime(2), None), at(10, 2));
    assert_eq!(told.next(LocalTime(2), Some(at(10, 5))), at(10, 6));
    assert_eq!(told.next(LocalTime(13), Some(first)), at(13, 0));
}
