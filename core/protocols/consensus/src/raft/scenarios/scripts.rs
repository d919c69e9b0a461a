//! Scripts that several scenarios play, and those of the paper's figures.

/// A follower is cut off until its timeouts have driven its term up, and then it comes back.
pub(super) const REJOIN: &str = "
    until there is a leader
    c1 puts x 1
    until entry 2 committed everywhere
    call the last follower lonely
    cut lonely | other servers
    run at most 1.2 s
    heal
    until leader -> lonely heartbeat
    open here
    run at most 1.2 s
";

/// A client reads at n2 before n2 knows that the latest write is committed, and again while n2 is partitioned.
pub(super) const READ_AT_FOLLOWER: &str = "
    fire n1 election timeout
    until n1 is leader
    c1 puts x 1
    until entry 2 committed everywhere
    open here
    c1 puts x 5
    until c1 is answered
    # The next heartbeat would tell n2 that this is committed.
    c2 gets x via n2
    until c2 is answered
    cut n2, c2 | others
    c1 puts x 9
    until c1 is answered
    c2 gets x via n2
    run at most 200 ms
    heal
    until c2 is answered
    run at most 100 ms
";

/// A partial partition: the leader n1 reaches only n2, n2 reaches every server, and n3 and n4 reach all servers except n1.
pub(super) const HALF_A_CUT: &str = "
    fire n1 election timeout
    until n1 is leader
    c1 puts x 1
    until entry 2 committed everywhere
    cut n1 | n3, n4
    c1 puts x 2
    until entry 3 at n1, n2
    open here
    run at most 1 s
    heal
    until c1 is answered
    run at most 300 ms
";

/// n4 is removed while it is cut off, and does not know.
pub(super) const REMOVE_WHILE_CUT_OFF: &str = "
    fire n1 election timeout
    until n1 is leader
    until entry 1 committed everywhere
    cut n4 | others
    n1 changes remove n4
    until entry 2 committed at n1, n2, n3
    heal
    until n4 is candidate or pre-candidate
    open here
    run at most 900 ms
";

/// The bug in single-server membership changes that Ongaro reported in 2015.
pub(super) const CHANGE_EARLY: &str = "
    fire n1 election timeout
    until n1 is leader
    until entry 1 committed at n1, n2, n3, n4
    # n1 begins to add n5, and only n5 hears of it. With n1 and n5 it is on two of five.
    cut n1, n5 | others
    n1 changes add voter n5
    until entry 2 at n5
    # n2 is elected by n3 and n4, which know of four members. At once it is to remove n1.
    fire n2 election timeout
    until n2 is leader
    cut n4 | n2, n3
    n2 changes remove n1
    open here
    run at most 250 ms
    # n1 comes back, and with n4 and n5 it has three of five.
    crash n1
    restart n1
    heal n1, n5 | n4
    fire n1 election timeout
    run at most 60 ms
    fire n1 election timeout
    until n1 is leader
    run at most 400 ms
";

/// Figure 7: six followers' logs that may differ from a new leader's in every way there is.
pub(super) const FIGURE_7: &str = "
        # Term 1: three entries everywhere. A no-op counts as one.
        fire n1 election timeout
        until n1 is leader
        c1 turns n1
        c1 puts x 2
        until entry 2 at n1
        c2 turns n1
        c2 puts x 3
        until entry 3 at n1
        until entry 3 committed everywhere
        # Terms 2 and 3: n7, the figure’s (f), leads twice, crashes in between, and nobody hears of its entries.
        fire n7 election timeout
        until n7 is leader
        cut n7 | other servers
        c1 turns n7
        c1 puts x 5
        until entry 5 at n7
        c2 turns n7
        c2 puts x 6
        until entry 6 at n7
        crash n7
        restart n7
        heal
        fire n7 election timeout
        until n7 is leader
        cut n7 | other servers
        crash c1
        restart c1
        c3 turns n7
        c3 puts x 8
        until entry 8 at n7
        c4 turns n7
        c4 puts x 9
        until entry 9 at n7
        c5 turns n7
        c5 puts x 10
        until entry 10 at n7
        c1 turns n7
        c1 puts x 11
        until entry 11 at n7
        crash n7
        # Term 4: n6, (e), leads. n3, (b), gets its first entry, the others two, the rest stays with n6.
        fire n6 election timeout
        until n6 is leader
        until entry 4 at n1, n2, n3, n4, n5
        cut n3 | n1, n2, n4, n5, n6
        c2 turns n6
        until entry 5 at n6
        until c2 is answered
        until entry 5 at n1, n2, n4, n5
        cut n6 | other servers
        c1 turns n6
        until entry 6 at n6
        c3 turns n6
        until entry 7 at n6
        crash n6
        # Term 5: n2, (a), leads, two entries on n1, n2, n4 and n5.
        fire n2 election timeout
        until n2 is leader
        until entry 6 at n1, n4, n5
        c4 turns n2
        until entry 7 at n2
        until c4 is answered
        until entry 7 at n1, n4, n5
        # Term 6: n4, (c), leads. Two entries reach n2, three reach n1 and n5, the fourth stays.
        fire n4 election timeout
        until n4 is leader
        until entry 8 at n1, n2, n5
        c5 turns n4
        until entry 9 at n4
        until c5 is answered
        until entry 9 at n1, n2, n5
        cut n2 | n4
        c4 turns n4
        c4 puts x 10
        until entry 10 at n4
        until entry 10 at n1, n5
        cut n4 | other servers
        c5 turns n4
        c5 puts x 11
        until entry 11 at n4
        crash n4
        # Term 7: n5, (d), leads with the votes of n1, n2 and n3, and nobody hears of its entries.
        heal n3 | n1, n2, n5
        fire n5 election timeout
        until n5 is leader
        cut n5 | other servers
        c2 turns n5
        c2 puts x 12
        until entry 12 at n5
        crash n5
        run at most 25 ms
        # Term 8 begins with the logs of the figure.
        restart n4
        restart n5
        restart n6
        restart n7
        heal
        fire n1 election timeout
        run at most 5 ms
        open here
        until n1 is leader
        until entry 11 committed everywhere
        run at most 1 s
    ";

/// Figure 8, (a) to (c), until n1 has (2,2) on n1, n2 and n3, and its own (4,3) only with itself.
macro_rules! until_replicated {
    () => {
        "
        # Index 1, of term 1, is everywhere.
        fire n2 election timeout
        until n2 is leader
        until entry 1 committed everywhere
        # (a) n1 leads term 2 and brings its entry at index 2 to n2.
        fire n1 election timeout
        until n1 is leader
        cut n1 | n3, n4, n5
        until entry 2 at n1, n2
        # (b) n1 crashes. n5 leads term 3 with the votes of n3 and n4, and has another entry at index 2.
        crash n1
        fire n5 election timeout
        until n5 is leader
        cut n5 | others
        crash n5
        run at most 25 ms
        # (c) n5 crashes. n1 restarts; term 3 is taken, in term 4 it is elected.
        heal
        restart n1
        fire n1 election timeout
        run at most 60 ms
        fire n1 election timeout
        until n1 is leader
        cut n1 | n4
        until matchIndex of n2 at n1 is 2
        cut n1 | n2
        until entry 2 at n3
        open here
        until matchIndex of n3 at n1 is 2
        "
    };
}

/// Figure 8: in (d) n1 crashes, n5 wins with the votes of n2, n3 and n4, and overwrites index 2.
pub(super) const FIGURE_8: &str = concat!(
    until_replicated!(),
    "
        cut n1 | n3
        crash n1
        run at most 25 ms
        restart n5
        heal
        fire n5 election timeout
        run at most 60 ms
        fire n5 election timeout
        until n5 is leader
        restart n1
        until entry 3 committed everywhere
        run at most 500 ms
        "
);

/// Figure 8 with (e) instead.
pub(super) const FIGURE_8_E: &str = concat!(
    until_replicated!(),
    "
        # (e) n1 brings its entry of term 4 to n2 and n3 as well. Then it crashes, and n5 stands in vain.
        heal n1 | n2
        until entry 3 committed at n1
        crash n1
        run at most 25 ms
        restart n5
        heal
        fire n5 election timeout
        run at most 60 ms
        fire n5 election timeout
        run at most 60 ms
        fire n3 election timeout
        until n3 is leader
        restart n1
        until entry 4 committed everywhere
        run at most 500 ms
        "
);
