//! Named runs of Raft.

mod scripts;

use playground_engine::scenarios;
use scripts::{
    CHANGE_EARLY, FIGURE_7, FIGURE_8, FIGURE_8_E, HALF_A_CUT, READ_AT_FOLLOWER, REJOIN, REMOVE_WHILE_CUT_OFF,
};

/// Election timeouts so long that they fire only when the script fires them.
const SLOW: (&str, u64) = ("election-timeout-min-ms", 20_000);
const SLOW_MAX: (&str, u64) = ("election-timeout-max-ms", 40_000);

scenarios! { list ALL;
    "partitioned-leader" = "A cut-off leader loses an entry", [("clients", 2), ("request-timeout-ms", 230)] seed 2,
        "Five servers elect n1 and commit x=1. Then a partition isolates n1 and n2. n1 accepts x=7, while the other three elect a \
         new leader and commit x=9. Two of five is not a majority, so n1’s entry is overwritten when the partition heals. \
         c1 then retries x=7."
        ends "The dropped 7 had never been committed or acknowledged. c1 retried, and its write succeeded.", "
        until there is a leader
        call the leader old
        call the first follower friend
        c1 puts x 1
        until entry 2 committed everywhere
        # The leader, one follower and a client on this side; three servers and the other client on that side.
        cut old, friend, c1 | others
        c1 puts x 7
        until entry 3 at old, friend
        # The majority goes on without them.
        c2 puts x 9
        until c2 is answered
        call servers but old, friend majority
        until entry 4 committed at majority
        # Healed just before the new leader speaks again: its next message is what the old one hears first.
        until no leader -> majority AppendEntries or heartbeat
        until leader -> old AppendEntries or heartbeat
        run at most 65 ms
        heal
        until leader -> old AppendEntries or heartbeat
        run at most 8 ms
        until entry 4 at old
        until c1 is answered
        run at most 400 ms
    ";

    #[Start]
    "first-election" = "First election", [],
        "All five servers start as followers. The first to time out becomes a candidate. Three votes make it the leader, and its \
         heartbeats keep the others from starting an election."
        ends "n2 leads, and all five have x ← 3: one election is enough as long as the heartbeats arrive.", "
        until there is a leader
        run at most 250 ms
        c1 puts x 3
        run at most 500 ms
    ";

    #[Start]
    "split-vote" = "Split vote", [("clients", 0)] seed 2,
        "n5 is down, and two servers time out together. Each candidate gets two of the three votes it needs, so nobody wins term 1. \
         New timeouts are drawn at random. n1 and n3 both become candidates, but n1 is first, and n2 and n4 vote for it."
        ends "n1 leads term 2: a tie only costs time, since random timeouts soon put one candidate ahead.", "
        crash n5
        fire n1 election timeout
        fire n2 election timeout
        open here
        deliver n1 -> n3 RequestVote
        deliver n2 -> n4 RequestVote
        until there is a leader
        run at most 500 ms
    ";

    #[Start]
    "leader-crash" = "Leader crash", [] seed 4,
        "The leader crashes while an entry is in flight. Its heartbeats stop, so a follower times out, wins the election, and \
         commits that entry. The old leader restarts as a follower and catches up."
        ends "n4 leads, and y ← 2 is on all five: the entry got out before the crash, so n4 could commit it.", "
        until there is a leader
        call the leader old
        c1 puts x 1
        until entry 2 committed everywhere
        c1 puts y 2
        until entry 3 at old
        run at most 8 ms
        open here
        crash old
        until there is a leader
        until c1 is answered
        run at most 100 ms
        restart old
        until committed everywhere
        run at most 300 ms
    ";

    "time-to-elect" = "How long does an election take?", [("clients", 0)],
        "After one second the leader crashes, and another is elected. In the metrics, run this with a thousand seeds to compare the \
         election times with theory, and try other timeouts."
        ends "n3 leads about 150 ms after the crash: most of that time was spent waiting for a timeout.", "
        until 1 s
        open here
        crash leader
        until election
        run at most 100 ms
    ";

    "figure-7-given" = "Figure 7, from given logs",
        [("n", 7), ("clients", 0), SLOW, SLOW_MAX, ("heartbeat-ms", 1_000), ("back-up", 1)] seed 7 given [
            "1 1 1 4 4 5 5 6 6 6",
            "1 1 1 4 4 5 5 6 6",
            "1 1 1 4",
            "1 1 1 4 4 5 5 6 6 6 6",
            "1 1 1 4 4 5 5 6 6 6 7 7",
            "1 1 1 4 4 4 4",
            "1 1 1 2 2 2 3 3 3 3 3",
        ],
        "The run begins with the paper’s logs: n2 to n7 are its followers (a) to (f). n1 wins term 8, and lowers nextIndex by one \
         entry for each refusal. Once the logs match, the follower’s later entries are replaced."
        ends "All seven logs are the same: followers drop what conflicts with the leader’s and copy the rest.", "
        fire n1 election timeout
        until committed everywhere
    ";

    "figure-7" = "Figure 7: six logs reconciled",
        [("n", 7), ("clients", 5), SLOW, SLOW_MAX, ("heartbeat-ms", 500), ("request-timeout-ms", 60_000)] seed 7,
        "n1 is a candidate in term 8; n2 to n7 are the paper’s followers (a) to (f). They have missing entries, extra entries, or \
         both. Once n1 leads, each rejection makes it back up, until it finds where the logs match. From there it overwrites the \
         follower’s log with its own."
        ends "All seven logs are the same: followers drop what conflicts with the leader’s and copy the rest.", FIGURE_7;

    "figure-8" = "Figure 8: an old entry on a majority",
        [("clients", 0), SLOW, SLOW_MAX, ("heartbeat-ms", 400), ("entries-max", 1)] seed 8,
        "n1 leads term 4 and has replicated its old entry (2,2) to a third server. It does not commit it by counting replicas, and \
         rightly so: n5 restarts, wins term 5 with its later entry (3,2), and overwrites it everywhere."
        ends "The term 2 entry is gone, although three of five had it. It was never committed, so no harm is done.", FIGURE_8;

    "figure-8-e" = "Figure 8 (e): an entry of its own term",
        [("clients", 0), SLOW, SLOW_MAX, ("heartbeat-ms", 400), ("entries-max", 1)] seed 8,
        "Here n1 replicates an entry of its own term 4 to a majority before it crashes. That commits the entry and all before it. \
         n5 can’t win, because every majority includes a server with the later entry."
        ends "n3 leads, and all five have n1’s entries: a server that lacks a committed entry can’t win.", FIGURE_8_E;

    "figure-8-twin" = "Figure 8, committed by count",
        [("clients", 0), SLOW, SLOW_MAX, ("heartbeat-ms", 400), ("entries-max", 1), ("twin-commit-old-term", 1)] seed 8,
        "As in Figure 8, but n1 commits (2,2) as soon as it is on three servers. n5 still wins, and overwrites a committed entry."
        ends "A committed entry is lost: counting replicas is safe only for entries of the leader’s own term.", FIGURE_8;

    "disruptive-rejoin" = "Disruptive rejoin", [],
        "A partitioned follower has started one election after another, raising its term each time. When it rejoins, its high term \
         forces a healthy leader to step down."
        ends "n5 leads term 7: its high term alone forced an election, though the old leader was fine.", REJOIN;

    "disruptive-rejoin-pre-vote" = "Rejoin with pre-vote", [("pre-vote", 1), ("check-quorum", 1)],
        "With pre-vote and check-quorum, the partitioned follower asks for pre-votes before it starts a term, and gets no reply. It \
         rejoins with its term unchanged, and the leader is not disturbed."
        ends "n2 still leads term 1: a server that asks first does not raise its term while it is cut off.", REJOIN;

    "twin-no-pre-vote" = "Faulty variant: no pre-vote", [("pre-vote", 1), ("check-quorum", 1), ("twin-no-pre-vote", 1)],
        "Check-quorum alone is not enough. The rejoining server’s replies carry its high term, so without pre-vote the leader is \
         deposed, although it is in contact with a majority."
        ends "n5 leads in place of a healthy n2: check-quorum alone does not stop a term from climbing.", REJOIN;

    "pre-vote-partial-cut" = "Partial partition with pre-vote alone", [("n", 4), ("pre-vote", 1)] seed 3,
        "n1 leads four servers, but has lost contact with n3 and n4. n2 still reaches both sides. n1 has only two of the three \
         servers it needs to commit, yet remains leader. n3 and n4 ask for pre-votes, but n2 refuses: it still hears from a leader, \
         and its log is longer. So nothing is committed until the partition heals, although n2, n3 and n4 form a connected \
         majority."
        ends "x ← 2 had to wait until the partition healed: pre-vote alone can keep a stuck leader in place.", HALF_A_CUT;

    "check-quorum-partial-cut" = "Partial partition with check-quorum", [("n", 4), ("pre-vote", 1), ("check-quorum", 1)] seed 3,
        "n1 leads four servers, but reaches only n2. With check-quorum it steps down, so n2 times out and wins the votes of n3 and \
         n4. The entry that n1 could not commit is committed during the partition."
        ends "n2 leads, and x ← 2 did not wait for the partition to heal: the stuck leader stepped down.", HALF_A_CUT;

    "twin-no-up-to-date-check" = "Faulty variant: no up-to-date check", [("n", 3), SLOW, SLOW_MAX, ("twin-no-up-to-date-check", 1)] seed 3,
        "n3 was partitioned while a write was committed. The leader crashes, n3 rejoins, and n2 votes for it without comparing \
         logs. The new leader lacks a committed entry."
        ends "n2 has dropped the committed x ← 5: a voter must refuse a candidate whose log is behind its own.", "
        fire n1 election timeout
        until n1 is leader
        until entry 1 committed everywhere
        cut n3 | other servers
        c1 puts x 5
        until entry 2 committed at n1, n2
        crash n1
        heal
        fire n3 election timeout
        open here
        until n3 is leader
        until entry 2 committed at n2, n3
        run at most 300 ms
    ";

    "twin-forget-vote" = "Faulty variant: forget the vote on restart",
        [("n", 3), ("clients", 0), SLOW, SLOW_MAX, ("twin-forget-vote", 1)] seed 3,
        "n3 votes for n1, crashes, and forgets its vote. n2’s request for the same term arrives late, and n3 votes again. Term 1 \
         now has two leaders."
        ends "n1 and n2 both lead term 1: a vote must be kept on disk, so that it outlives a crash.", "
        cut n1 | n2
        fire n1 election timeout
        fire n2 election timeout
        delay n2 -> n3 RequestVote by 60 ms
        until n1 is leader
        open here
        crash n3
        restart n3
        until n1, n2 are leaders
        run at most 300 ms
    ";

    "twin-local-read" = "Faulty variant: read locally", [("clients", 2), SLOW, SLOW_MAX, ("twin-local-read", 1)] seed 3,
        "n1 is partitioned and still believes that it leads. The others elect n3 and commit x ← 9. A client asks n1 for x, and n1 \
         answers from its own state: a stale read."
        ends "c1 read 1 when x was already 9: a leader must check that it still leads before it answers.", "
        fire n1 election timeout
        until n1 is leader
        c1 puts x 1
        until entry 2 committed everywhere
        cut n1, n2, c1 | others
        fire n3 election timeout
        until n3 is leader
        c2 turns n3
        c2 puts x 9
        until entry 4 committed at n3, n4, n5
        until c2 is answered
        run at most 30 ms
        c1 gets x
        run at most 4 ms
        open here
        run at most 200 ms
        heal
        run at most 600 ms
    ";

    "read-index" = "Reads by ReadIndex", [("clients", 2), SLOW, SLOW_MAX, ("reads", 1)] seed 3,
        "n1 is partitioned with n2 and still believes that it leads; the others elect n3 and commit x ← 9. A client asks n1 for x. \
         n1 first tries to confirm its leadership with a round of heartbeats. Without a majority it does not answer, so there is no \
         stale read."
        ends "c1 reads the new 9 from n3: it had to wait, since only a leader backed by a majority answers.", "
        fire n1 election timeout
        until n1 is leader
        c1 puts x 1
        until entry 2 committed everywhere
        c1 gets x
        until c1 is answered
        cut n1, n2, c1 | others
        fire n3 election timeout
        until n3 is leader
        c2 puts x 9 via n3
        until entry 4 committed at n3, n4, n5
        until c2 is answered
        c1 gets x
        run at most 4 ms
        open here
        run at most 200 ms
        heal
        until c1 is answered
        run at most 100 ms
    ";

    "read-at-follower" = "A follower answers reads",
        [("n", 3), ("clients", 2), SLOW, SLOW_MAX, ("heartbeat-ms", 500), ("reads", 2)] seed 3,
        "x ← 5 is committed, but n2 does not know that yet when a client asks it for x. So it asks n1 for the read index, and \
         answers once it has applied that far. Later n2 is partitioned: it cannot reach the leader, so it does not answer while x \
         changes."
        ends "c2 read 5 from n2, then 9 from n3: a follower that asks the leader first never returns a stale value.", READ_AT_FOLLOWER;

    "twin-follower-read" = "A follower reads locally",
        [("n", 3), ("clients", 2), SLOW, SLOW_MAX, ("heartbeat-ms", 500), ("reads", 2), ("twin-local-read", 1)] seed 3,
        "n2 answers from its own state without asking the leader. It returns 1, although x ← 5 has already been acknowledged. Once \
         partitioned, it keeps serving stale reads."
        ends "c2 read 1 twice, when x was 5 and then 9: a follower can’t tell by itself that it is behind.", READ_AT_FOLLOWER;

    "twin-lease-read" = "Faulty variant: read under a lease",
        [("clients", 2), ("check-quorum", 1), ("twin-lease-read", 1)] seed 3,
        "A majority has answered the leader’s heartbeat, so it holds a lease to serve reads locally for 150 ms. Then it is \
         partitioned, and its clock jumps back a second, which makes the lease seem valid. The others elect a leader and commit x ← \
         9, but the old leader still answers 1."
        ends "c1 read 1 when x was already 9: a lease is only as safe as the clock that times it.", "
        until there is a leader
        call the leader old
        c1 puts x 1
        until entry 2 committed everywhere
        c1 gets x
        until c1 is answered
        cut old, c1 | others
        clock of old jumps back 1 s
        until one of servers but old is leader
        c2 puts x 9 via leader
        until c2 is answered
        c1 gets x
        run at most 4 ms
        open here
        run at most 200 ms
        heal
        run at most 300 ms
    ";

    "install-snapshot" = "A follower that is too far behind",
        [("n", 3), ("pre-vote", 1), ("snapshot-after", 4), ("snapshot-pieces", 3)] seed 3,
        "Each server takes a snapshot after four entries and discards them. One follower was partitioned meanwhile, and no log \
         still has the entries it needs. The leader sends it the snapshot in chunks, and then the later entries."
        ends "n3 has caught up: the snapshot gave it the result of the entries that the others had discarded.", "
        until there is a leader
        c1 puts x 1
        until entry 2 committed everywhere
        call the last follower late
        cut late | other servers
        c1 puts x 2
        until c1 is answered
        c1 puts y 3
        until c1 is answered
        c1 puts z 4
        until c1 is answered
        c1 puts x 5
        until c1 is answered
        run at most 30 ms
        heal
        until leader -> late InstallSnapshot
        open here
        until entry 6 committed at late
        c1 puts y 6
        run at most 300 ms
    ";

    #[Membership]
    "transfer" = "Leadership transfer", [("pre-vote", 1), ("check-quorum", 1)] seed 4,
        "The leader is told to hand over. It stops accepting requests, brings the target’s log up to date, and tells the target to \
         start an election at once. The vote request is marked as a transfer, so the others vote although they have just heard from \
         a leader."
        ends "n2 leads, and no write is lost: with a handover, nobody has to wait for a timeout.", "
        until there is a leader
        call the leader old
        c1 puts x 1
        until entry 2 committed everywhere
        call the first follower next
        c1 puts x 2
        until entry 3 at old
        old transfers to next
        open here
        until next is leader
        until entry 4 committed at old, next
        run at most 200 ms
    ";

    #[Membership]
    "add-server" = "Adding a server: learn first, then vote", [("n", 4), ("members", 3)] seed 3,
        "n4 is new, and its log is empty. If it became a voter at once, the next write might have to wait for it to catch up. So \
         it starts as a learner, which receives entries but does not count towards a majority. Once it has caught up it is \
         promoted, and a majority is three of four."
        ends "n4 is a full member with the whole log: it caught up before any majority depended on it.", "
        until there is a leader
        c1 puts y 1
        until c1 is answered
        c1 puts z 2
        until c1 is answered
        c1 puts x 3
        until c1 is answered
        open here
        leader changes add learner n4
        until entry 5 committed everywhere
        leader changes promote n4
        until entry 6 committed everywhere
        c1 puts x 9
        run at most 200 ms
    ";

    #[Membership]
    "joint-consensus" = "Joint consensus: from n1 n2 n3 to n3 n4 n5", [("members", 3), ("clients", 1)],
        "All members but one change at once. The leader first appends the joint configuration C_old,new, under which every decision \
         needs a majority of both. Once that is committed, it appends C_new. It is not in C_new, so it steps down when that is \
         committed. n2 is also removed, but is not told: it keeps starting elections that it cannot win, and its terms depose each \
         leader. With check-quorum it would be ignored."
        ends "n3 leads the new members, but it took until term 10 to commit x ← 2: n2 keeps forcing elections.", "
        fire n1 election timeout
        until n1 is leader
        c1 puts x 1
        until entry 2 committed at n1, n2, n3
        n1 reconfigures n3 n5
        open here
        until n1 is no member
        c1 puts x 2
        until one of n3, n4, n5 is leader
        until c1 is answered
        run at most 100 ms
    ";

    #[Membership]
    "removed-server" = "A removed server disrupts the others", [("n", 4), ("clients", 0)] seed 2,
        "n4 was removed while it was partitioned. It no longer receives heartbeats, so it keeps starting elections. It cannot win, \
         but its higher terms depose one leader after another."
        ends "There is no leader right now: n4 is not a member, yet its terms have deposed a leader three times.", REMOVE_WHILE_CUT_OFF;

    #[Membership]
    "removed-server-check-quorum" = "A removed server is ignored", [("n", 4), ("clients", 0), ("check-quorum", 1)] seed 2,
        "With check-quorum, a server that has heard from a leader within the shortest election timeout ignores candidates and their \
         terms. The removed n4 keeps starting elections, but the leader is not disturbed."
        ends "n1 still leads term 1, although n4 has reached term 6: servers with a live leader ignore it.", REMOVE_WHILE_CUT_OFF;

    #[Membership]
    "early-change-refused" = "A new leader must not change members yet", [("members", 4), ("clients", 0), SLOW, SLOW_MAX] seed 3,
        "n1 started to add n5 and was partitioned. The new leader n2 is asked to remove n1, but has not yet committed an entry in \
         its term. There could be an earlier change that it does not know of, so it refuses. When n1 returns and wins with n4 and \
         n5, nothing committed is lost."
        ends "n5 is added, and every committed entry stands: n2 held back a second, conflicting change.", CHANGE_EARLY;

    "twin-early-change" = "Faulty variant: change members too early",
        [("members", 4), ("clients", 0), SLOW, SLOW_MAX, ("twin-early-change", 1)] seed 3,
        "n1 started to add n5 and was partitioned: for n1 and n5, a majority is three of five. The new leader n2 removes n1 at \
         once: for n2 and n3, a majority is two of three, and they commit. These two majorities do not overlap. n1 returns and wins \
         with n4 and n5, without the committed entries."
        ends "n1 and n2 committed conflicting entries: a new leader must commit before it changes members.", CHANGE_EARLY;

    "twin-early-read" = "Faulty variant: serve reads too early", [("n", 3), SLOW, SLOW_MAX, ("reads", 1), ("twin-early-read", 1)],
        "n1 has acknowledged x ← 2, and is about to crash. n2 has that entry, but does not know that it is committed. Once elected, \
         n2 answers a read of x without waiting for its no-op to commit."
        ends "c1 read 1 when x was already 2: a new leader must commit an entry before it serves reads.", "
        links take 10 ms
        fire n1 election timeout
        until n1 is leader
        c1 puts x 1
        until committed everywhere
        cut n1 | n3
        c1 puts x 2
        until c1 is answered
        open here
        crash n1
        heal
        fire n2 election timeout
        until n2 is leader
        c1 gets x via n2
        until c1 is answered
        run at most 100 ms
    ";

    "twin-stale-log" = "Faulty variant: keep a stale log entry",
        [("n", 3), ("clients", 2), ("request-timeout-ms", 60_000), ("twin-stale-log", 1)],
        "The partitioned n1 has an uncommitted entry at index 2. The new leader n2 sends it a snapshot up to that index. n1 installs \
         the snapshot but keeps its entry, so it rejects what follows, and is sent the snapshot again."
        ends "n1 still lacks x ← 9: a follower must discard a log that conflicts with a snapshot.", "
        links take 10 ms
        fire n1 election timeout
        until n1 is leader
        until committed everywhere
        cut n1, c1 | others
        c1 puts x 7
        fire n2 election timeout
        until entry 2 committed at n3
        open here
        n2 snapshot
        heal
        until a snapshot is installed
        c2 puts x 9 via n2
        run at most 400 ms
    ";
}
