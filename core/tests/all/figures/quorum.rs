//! The figure of `quorum`.

use super::frame_at;
use crate::support::{open_scenario, open_with};
use playground_core::script::play_on;
use playground_core::view::figure::Figure;

fn figure(scenario: &str, step: u64) -> Figure {
    super::figures_at("quorum", scenario, step).remove(0)
}

/// Returns the lines of the write quorum, the read quorum and their overlap.
fn quorums(figure: &Figure) -> Vec<String> {
    let lines = figure.body.describe();
    lines.into_iter().skip_while(|line| !line.starts_with("Write quorum")).take(3).collect()
}

#[test]
fn the_quorums_overlap_in_the_replica_that_has_the_new_value() {
    let figure = figure("one-in-common", 23);
    assert_eq!(
        figure.body.describe(),
        [
            "R + W > N (2 + 2 > 3): overlap is guaranteed",
            "n1: 25, ver. 28.452 ms, crashed",
            "n2: 25, ver. 28.452 ms",
            "n3: 20, ver. 1 µs, out of date",
            "Write quorum (c1 wrote 25): 2 of W = 2, n1 acknowledged, n2 acknowledged",
            "Read quorum (c2 reads 25): 2 of R = 2, n2 replied 25, n3 replied 20",
            "In both: n2",
            "c2: read repair 25 to n3, on its way",
        ]
    );
    assert_eq!(
        figure.conclusion,
        "The quorums overlap in n2, so c2 does not miss the write of 25. It reads 25."
    );
    assert!(!figure.is_harmful);
}

#[test]
fn a_quorum_fills_as_acknowledgements_arrive() {
    let write = |step| quorums(&figure("one-in-common", step)).remove(0);
    assert_eq!(write(0), "Write quorum (no write yet): 0 of W = 2");
    assert_eq!(write(12), "Write quorum (c1 writes 25): 0 of W = 2");
    assert_eq!(write(13), "Write quorum (c1 writes 25): 1 of W = 2, n1 acknowledged");
}

#[test]
fn a_stale_read_is_marked() {
    let figure = figure("old-read", 22);
    assert_eq!(
        quorums(&figure),
        [
            "Write quorum (c1 wrote 25): 1 of W = 1, n1 acknowledged",
            "Read quorum (c2 reads 20, stale read): 1 of R = 1, n3 replied 20",
            "In both: none",
        ]
    );
    assert_eq!(
        figure.conclusion,
        "Stale read: c2 returns 20 after the write of 25 completed. The quorums do not overlap."
    );
    assert!(figure.is_harmful);
}

#[test]
fn a_sloppy_quorum_can_miss_a_read_quorum() {
    let figure = figure("twin-count-stand-ins", 27);
    assert_eq!(figure.body.describe()[0], "R + W > N (2 + 2 > 3): but quorums may be sloppy");
    assert_eq!(
        quorums(&figure)[0],
        "Write quorum (c1 wrote 25): 2 of W = 2, n1 acknowledged, s2 acknowledged"
    );
    assert_eq!(quorums(&figure)[2], "In both: none");
}

#[test]
fn an_abd_read_writes_back_and_without_that_is_not_linearizable() {
    assert_eq!(
        quorums(&figure("abd", 33))[..2],
        [
            "Write quorum (c2 writes back 25): 0 of W = 2",
            "Read quorum (c2 found 25): 2 of R = 2, n1 replied 25, n2 replied 20"
        ]
    );
    assert_eq!(
        quorums(&figure("abd", 49)),
        [
            "Write quorum (c2 wrote back 25): 2 of W = 2, n1 acknowledged, n2 acknowledged",
            "Read quorum (c3 reads 25): 2 of R = 2, n2 replied 25, n3 replied 20",
            "In both: n2"
        ]
    );
    let twin = figure("twin-no-write-back", 40);
    assert_eq!(
        twin.conclusion,
        "Not linearizable: c3 returns 20 after c2 has already read 25, which is newer."
    );
}

#[test]
fn the_formula_follows_a_client_that_changes_r() {
    let mut session = open_scenario("quorum", "one-in-common");
    session.seek(24);
    play_on(&mut session, "c2 turns r 1 w 2").unwrap();
    let lines = session.figures()[0].body.describe();
    assert_eq!(
        lines[..2],
        [
            "R + W ≤ N (1 + 2 ≤ 3): overlap not guaranteed",
            "c2 now uses R = 1, W = 2 in place of the initial R = 2, W = 2"
        ]
    );
}

#[test]
fn an_abd_read_returns_only_after_its_write_back() {
    let c2 = |step| {
        let frame = frame_at("quorum", "abd", step);
        let (card, track) = (frame.nodes[4].card(), frame.annotations.phases.as_ref().unwrap());
        format!("{}, {}: {}, {}", track.title, track.current_phase().unwrap(), card.value, card.counters[0])
    };
    assert_eq!(
        [27, 33, 38].map(c2),
        [
            "c2’s read, query: reading…, replies 0 of 2",
            "c2’s read, write-back: writing back…, acks 0 of 2",
            "c2’s read, returned: read 25, acks 2 of 2"
        ]
    );
}

/// Plays `script` with three clients and no read repair, and returns the figure at the last step.
fn figure_after(versions: u64, script: &str) -> Figure {
    let params = [("load-ms", 0), ("clients", 3), ("read-repair", 0), ("versions", versions)];
    let mut session = open_with("quorum", &params);
    play_on(&mut session, script).unwrap();
    session.figures().remove(0)
}

#[test]
fn two_reads_of_an_unfinished_write_stay_in_the_figure_while_the_writer_retries() {
    let script = "c1 puts x 20
        run 150 ms
        c1 puts x 25
        until c1 -> n1 write
        cut c1 | n2, n3
        run 30 ms
        cut c2 | n3
        c2 gets x
        until c2 is answered
        cut c3 | n1
        c3 gets x
        run 300 ms";
    let plain = figure_after(0, script);
    assert_eq!(
        quorums(&plain),
        [
            "Write quorum (c1 writes 25): 1 of W = 2, n1 acknowledged",
            "Read quorum (c3 reads 20, not linearizable): 2 of R = 2, n2 replied 20, n3 replied 20",
            "In both: none"
        ]
    );
    assert!(plain.is_harmful);
    assert!(!figure_after(2, script).is_harmful);
}

#[test]
fn a_repair_is_drawn_and_one_that_overwrites_a_newer_value_is_harm() {
    let repair = |step| figure("twin-blind-repair", step).body.describe().pop().unwrap();
    assert_eq!(
        [16, 24].map(repair),
        ["c2: read repair 20 to n3, on its way", "c2: read repair 20 to n3, delivered"]
    );
    let late = figure("twin-blind-repair", 24);
    assert_eq!(late.conclusion, "n3 has gone back from 25 to 20, an older version.");
    assert!(late.is_harmful);
}

#[test]
fn concurrent_writes_both_have_a_quorum_and_each_sibling_has_its_version() {
    let figure = figure("siblings", 8);
    assert_eq!(figure.body.describe()[1], "n1: 20 [c1 1], 30 [c2 1], siblings");
    assert_eq!(
        quorums(&figure)[..2],
        ["Write quorum (c1 writes 20): 0 of W = 2", "Write quorum (c2 writes 30): 0 of W = 2"]
    );
}

#[test]
fn a_purged_key_has_no_value_and_its_return_is_harm() {
    let figure = figure("resurrected", 38);
    assert_eq!(figure.body.describe()[1..3], ["n1: –, reads as 0, purged", "n2: 20, ver. 1 µs, was deleted"]);
    assert_eq!(
        quorums(&figure)[1],
        "Read quorum (c2 reads 20, stale read): 2 of R = 2, n1 had no value, n2 replied 20"
    );
}

#[test]
fn a_handoff_is_drawn_with_what_became_of_it() {
    let figure = figure("tombstone", 26);
    assert_eq!(figure.body.describe().pop().unwrap(), "s1: handoff 20 to n2, delivered");
    assert_eq!(
        figure.conclusion,
        "Hinted handoff: n2 has ignored 20 from s1, because its tombstone is newer."
    );
}

#[test]
fn a_read_that_finds_no_value_reads_zero_as_in_the_sentence() {
    let text = super::figures_at("quorum", "how-old", 39)[0].body.describe().join("\n");
    assert!(text.contains("Read quorum (c1 reads 0, stale read)"), "{text}");
}

#[test]
fn a_harmful_repair_is_shown_with_the_write_that_the_repair_undoes() {
    let lines = quorums(&figure("twin-blind-repair", 24));
    assert_eq!(lines[0], "Write quorum (c1 wrote 25): 2 of W = 2, n1 acknowledged, n3 acknowledged");
    assert_eq!(lines[1], "Read quorum (c2 read 20 earlier): 2 of R = 2, n1 replied 20, n2 replied 20");
}

#[test]
fn a_write_that_has_spread_to_enough_replicas_is_not_said_to_be_missable() {
    let conclusion = |script| {
        let mut session = open_with("quorum", &[("load-ms", 0), ("r", 1), ("w", 1)]);
        play_on(&mut session, script).unwrap();
        session.figures().remove(0).conclusion
    };
    assert_eq!(
        conclusion("cut c1 | n3\nc1 puts x 20\nrun 30 ms"),
        "c1 has completed the write of 20 on a write quorum. A read from 1 of the 3 replicas can miss it."
    );
    assert_eq!(
        conclusion("c1 puts x 20\nrun 30 ms"),
        "c1 has completed the write of 20 on a write quorum. It or a newer version is on 3 of the 3 replicas, so every new read meets one of them."
    );
}

#[test]
fn no_overlap_is_promised_if_reads_trust_the_first_reply() {
    let figure = figure("twin-first-answer", 0);
    assert_eq!(figure.body.describe()[0], "R + W > N (2 + 2 > 3): but reads do not wait for R");
    assert_eq!(
        figure.conclusion,
        "A write waits for 2 of the 3 replicas to acknowledge it, and a read for 1 to reply."
    );
}

#[test]
fn the_write_of_a_crashed_client_is_not_denied() {
    let figure = figure_after(0, "c1 puts x 20\ncrash c1\nrun 50 ms");
    assert_eq!(quorums(&figure)[0], "Write quorum (no write shown): 0 of W = 2");
}

#[test]
fn a_read_is_shown_with_an_unfinished_write_that_the_read_does_not_see() {
    let script = "c1 puts x 20
        run 150 ms
        cut c1 | n2, n3
        c1 puts x 25
        run 30 ms
        cut c2 | n1
        c2 gets x
        until c2 is answered";
    let figure = figure_after(0, script);
    assert_eq!(quorums(&figure)[0], "Write quorum (c1 writes 25): 1 of W = 2, n1 acknowledged");
    assert_eq!(
        figure.conclusion,
        "The read of c2 is concurrent with the write of 25, so it is allowed to see or to miss that write."
    );
}

#[test]
fn a_reader_that_trusts_the_first_reply_is_not_said_to_wait_for_a_quorum() {
    assert_eq!(
        figure("twin-first-answer", 18).conclusion,
        "c2 is waiting for its first reply, and will not wait for a read quorum."
    );
}

#[test]
fn a_late_query_does_not_bring_back_an_earlier_read() {
    let text = figure("turned", 499).body.describe().join("\n");
    assert!(!text.contains("c3 reads 142"), "{text}");
}

#[test]
fn the_quorums_of_the_clients_are_said_to_replace_the_initial_ones() {
    assert_eq!(
        figure("turned", 550).body.describe()[1],
        "c1, c2, c3 now use R = 1, W = 3 in place of the initial R = 2, W = 2"
    );
}

#[test]
fn a_write_that_every_read_meets_does_not_hide_a_newer_write_that_a_read_can_miss() {
    let script = "links from n1 to c1 take 100 ms
        links from n2 to c1 take 100 ms
        links from n3 to c1 take 100 ms
        c1 puts x 20
        run 30 ms
        cut c2 | n2, n3
        c2 puts x 25
        until c1 is answered";
    let mut session = open_with("quorum", &[("load-ms", 0), ("r", 1), ("w", 1)]);
    play_on(&mut session, script).unwrap();
    assert_eq!(
        session.figures()[0].conclusion,
        "c1 has completed the write of 20, but the write of 25 is newer and also complete. \
         A read from 1 of the 3 replicas can miss that write."
    );
}

#[test]
fn stand_ins_are_said_to_count_towards_a_write_quorum() {
    assert_eq!(
        figure("resurrected", 1).conclusion,
        "A write waits for 2 of the replicas and stand-ins to acknowledge it, and a read for 2 to reply."
    );
}

#[test]
fn a_completed_write_is_not_paired_with_a_concurrent_read_that_missed_it() {
    let figure = figure_after(0, "c2 gets x\nrun 5 ms\nc1 puts x 20\nrun 100 ms");
    assert_eq!(quorums(&figure)[1], "Read quorum (a future read): 0 of R = 2");
}

#[test]
fn two_running_writes_are_drawn_together() {
    let figure = figure_after(0, "c1 puts x 20\nrun 14 ms\nc2 puts x 30");
    assert_eq!(
        quorums(&figure)[..2],
        ["Write quorum (c1 writes 20): 0 of W = 2", "Write quorum (c2 writes 30): 0 of W = 2"]
    );
    assert_eq!(
        figure.conclusion,
        "The two writes are concurrent. A replica that gets both keeps 30, which has the higher version."
    );
}

#[test]
fn two_overlapping_writes_stay_in_the_figure_until_both_are_complete() {
    let figure = figure_after(0, "c1 puts x 20\nrun 14 ms\nc2 puts x 30\nrun 20 ms");
    let [first, second, _] = &quorums(&figure)[..] else { panic!("{figure:?}") };
    assert!(first.starts_with("Write quorum (c1 wrote 20): 2 of W = 2"), "{first}");
    assert!(second.starts_with("Write quorum (c2 writes 30)"), "{second}");
}

#[test]
fn a_running_read_stays_concurrent_with_a_write_that_has_completed() {
    let figure = figure_after(0, "c1 puts x 20\nrun 20 ms\nc2 gets x\nrun 12 ms");
    assert!(quorums(&figure)[0].starts_with("Write quorum (c1 wrote 20)"), "{figure:?}");
    assert_eq!(
        figure.conclusion,
        "The read of c2 is concurrent with the write of 20, so it may or may not see that write."
    );
}

#[test]
fn neither_of_two_writes_is_said_to_win_if_the_replicas_hold_a_newer_version() {
    assert_eq!(
        figure("turned", 600).conclusion,
        "The two writes are concurrent, and both have lower versions than 263."
    );
}

#[test]
fn a_read_is_not_allowed_to_miss_an_unfinished_write_that_another_read_has_returned() {
    let script =
        "cut c1 | n2, n3\nc1 puts x 25\nrun 30 ms\ncut c2 | n3\nc2 gets x\nuntil c2 is answered\nc3 gets x";
    assert_eq!(
        figure_after(0, script).conclusion,
        "The read of c3 is concurrent with the write of 25, but c2 has already read it, so missing it is not linearizable."
    );
}

#[test]
fn a_third_running_operation_is_named() {
    let figure = figure_after(0, "c1 puts x 20\nc2 puts x 30\nc3 gets x");
    assert!(figure.body.describe().contains(&"also running: c1’s write".into()), "{figure:?}");
}

#[test]
fn a_read_can_miss_a_write_that_wiped_replicas_have_lost() {
    let wipe = |name| format!("crash {name}\ndisk of {name} is wiped\nrestart {name}\n");
    let figure = figure_after(0, &format!("c1 puts x 20\nrun 100 ms\n{}{}", wipe("n1"), wipe("n2")));
    assert!(figure.conclusion.ends_with("so a read from 2 of the 3 can miss it."), "{}", figure.conclusion);
}
