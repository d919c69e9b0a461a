//! The prepared pairs of Raft.

use playground_engine::scenarios;

scenarios! { list ALL;
    "with-and-without-pre-vote" = "Raft with and without pre-vote", [] beside ("", "pre-vote on"),
        "A follower is cut off, and then rejoins. Without pre-vote it raises its term again and again, and that term deposes a healthy \
         leader. With pre-vote it first asks whether it could win."
        ends "Only the cluster without pre-vote had to elect another leader.", "
        until there is a leader
        c1 puts x 1
        until entry 2 committed everywhere
        call the last follower lonely
        cut lonely | other servers
        open here
        run 900 ms
        heal
        run 900 ms
    ";

    "beside-quorum" = "Raft and quorums across three regions",
        [("clients", 3), ("client-load-ms", 200), ("client-reads", 50), ("client-start-ms", 1_000)]
        regions ["North", "West", "East"] beside ("quorum", ""),
        "Each region has a client. Raft sends every request through its leader, while a quorum client asks the replicas itself. Then \
         North is cut off for two seconds."
        ends "Neither served North during the cut. Quorums answered sooner, but only Raft is linearizable.", "
        run 1.2 s
        open here
        run 900 ms
        isolate North
        run 2 s
        heal
        run 900 ms
    ";

    "beside-multi-paxos" = "Raft and Multi-Paxos lose their leader", [("client-load-ms", 200), ("client-start-ms", 1_000)]
        beside ("multi-paxos", ""),
        "A client writes five times a second. Then the leader crashes on both sides, whichever server that is."
        ends "Both had to wait for a timeout and a new leader, and both kept every acknowledged write.", "
        run 1.2 s
        open here
        run 350 ms
        crash leader
        run 1.5 s
    ";
}
