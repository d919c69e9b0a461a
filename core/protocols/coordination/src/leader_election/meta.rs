//! The description of leader election: for catalogue, form and legend.

use super::message::MESSAGES;
use playground_engine::measure::{Measure, Setting, Theory, Unit, ratio};
use playground_engine::param::{Advice, Choice};
use playground_engine::protocol::{MainAction, Meta, Source, kind_named};
use playground_engine::toolkit::describe::at_servers;
use playground_engine::toolkit::sliders::CLOCK_SPEED;
use playground_engine::toolkit::synchrony::delay_max_us;
use playground_engine::trace::MarkKind;
use playground_engine::{params, words};

/// The description of leader election.
pub(super) const META: Meta = Meta {
    group: "Coordination",
    question: "How do nodes agree on a single leader?",
    without: "Two nodes act as leader, or none does.",
    summary: "A lease, the bully algorithm or a ring election picks one leader. Clock drift or a partition can still produce two.",
    terms: &[
        ("lease|leases", "A lease is the right to lead for a limited time; it expires unless it is renewed."),
        ("renew|renews", "To renew a lease is to restart its time, so that its holder can remain leader."),
        (
            "margin",
            "The margin is the last part of a lease, which the leader leaves unused in case its clock runs slow.",
        ),
        ("store", "The store is the server s1, which grants the lease and times it by its own clock."),
        ("node|nodes", "A node is one computer in the network."),
    ],
    sources: &[
        Source {
            title: "Gray and Cheriton: Leases, 1989",
            url: "https://dl.acm.org/doi/10.1145/74851.74870",
        },
        Source {
            title: "Kubernetes: client-go, package leaderelection",
            url: "https://pkg.go.dev/k8s.io/client-go/tools/leaderelection",
        },
        Source {
            title: "Garcia-Molina: Elections in a distributed computing system, 1982",
            url: "https://doi.org/10.1109/TC.1982.1675885",
        },
        Source {
            title: "Chang and Roberts: An improved algorithm for decentralized extrema-finding in circular configurations of processes, 1979",
            url: "https://doi.org/10.1145/359104.359108",
        },
    ],
    params: LeaderElection::PARAMS,
    advice: ADVICE,
    sliders: &[CLOCK_SPEED],
    operations: &[at_servers("transfer", "Release the lease", &[])],
    messages: MESSAGES,
    rules: &[super::rules::HOLDER, super::rules::STORE, super::rules::ELECTION],
    twins: LeaderElection::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Elected, ["elected", "leader elected", "leaders elected"]),
        (MarkKind::NewTerm, ["nobody leads", "search for a leader", "searches for a leader"]),
        (MarkKind::Lost, ["stops leading", "leader stopped", "leaders stopped"]),
    ],
    roles: &["leader", "candidate", "follower", "node", "store"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::crash("Crash the leader").at("leader"),
        MainAction::pause("Pause the leader").at("leader"),
        MainAction::PARTITION.at("leader"),
    ],
    live_start: "
        until there is a leader
        run 300 ms
    ",
    live_suggestion: "Press “Pause the leader”. Its lease runs out, and another node takes over. After “Repair”, the old leader steps down.",
    keywords: &[
        "lease",
        "split brain",
        "bully algorithm",
        "ring election",
        "Chang-Roberts",
        "coordinator",
        "failover",
        "clock drift",
        "Kubernetes",
        "etcd",
    ],
    ..Meta::new("leader-election", "Leader election")
};

pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "A leader does no work here, and no pause can fall between its clock check and its next action. A real leader can act after \
     its lease has expired, so its work needs fencing tokens, as in the distributed lock.",
    "The store ends a lease by its own clock and tells the waiting nodes. In Kubernetes' client-go the candidates poll and time \
     the lease themselves, and the package does not guarantee that only one of them acts as leader.",
    "The store is one server with a disk. Real stores, such as etcd, are replicated by consensus.",
    "A leader renews late, after 7/8 of its time, so that the effect of a slow clock is easy to see. Real systems renew much earlier.",
    "The bully algorithm has no halting round here. In the paper a new leader first halts all nodes with lower numbers; here the \
     old and the new leader overlap for one message delay.",
    "Chang and Roberts's ring has no crashes. Here every message is acknowledged, a silent successor is skipped, and a node that \
     restarts follows the current leader, even one with a lower number.",
    "In bully and ring the leader sends heartbeats directly to all nodes, and of two leaders the one with the lower number steps \
     down. Neither is part of the election in the papers.",
];

words! {
    /// How a leader is found.
    pub enum Algorithm {
        /// The node that holds the store's lease leads.
        Lease = "lease",
        /// The running node with the highest number leads. A candidate challenges all nodes with higher numbers.
        Bully = "bully",
        /// The participant with the highest number wins an election. Each node passes numbers to its successor.
        Ring = "ring",
    }
}

words! {
    /// The order of the election numbers around the ring.
    pub enum Numbers { Shuffled = "shuffled", Falling = "falling", Rising = "rising" }
}

params! {
    /// Leader election, with its parameters read.
    pub struct LeaderElection;
    count nodes = 3 (2..=15), "n", "Nodes", "How many nodes can become leader.";
    choice algorithm: Algorithm, "algorithm", "Algorithm",
        "lease: the node that holds the store’s lease leads. bully: the running node with the highest number leads; a candidate \
         challenges all higher nodes. ring: numbers travel round a ring, and the highest wins; a node that restarts follows the \
         current leader, even a lower one.";
    ms lease_us = 1_000 (1..=60_000), "lease-ms", "Lease",
        "How long a lease lasts unless the leader renews it.";
    number margin = 20 (0..=90) unit "%", "margin", "Drift margin",
        "How much of its lease a leader leaves unused. Its clock may safely run this much slower than the store’s.";
    ms beat_us = 200 (10..=10_000), "beat-ms", "Heartbeat interval", "Bully and ring: how often the leader sends heartbeats. After three missed heartbeats plus the answer timeout, the others start an election.";
    ms patience_us = 100 (1..=10_000), "patience-ms", "Answer timeout", "Bully and ring: a node that has not answered within this time is assumed to have crashed.";
    choice numbers: Numbers, "numbers", "Order of numbers in the ring",
        "Ring only. falling: every number travels as far as it can, the worst case. rising: all but the highest are discarded \
         after one hop, the best case.";
    twin renews_any breaks "one-leader", "twin-renew-any", "Renew without comparing",
        "The store renews the lease for any node that asks, without checking who holds it.";
    twin has_no_margin breaks "one-leader", "twin-no-margin", "No drift margin",
        "A leader uses the whole of its lease, measured by its own clock.";
}

/// Returns whether leases are in use and `parts` round trips take at least as long as the usable part of a lease.
fn is_short(setting: &Setting<'_>, parts: u64) -> bool {
    let election = LeaderElection::read(setting);
    election.algorithm == Algorithm::Lease && setting.round_trip_us() * parts >= election.acts_us()
}

const ADVICE: &[Advice] = &[
    Advice {
        param: "lease-ms",
        is_so: |setting| is_short(setting, 1),
        text: "A round trip takes as long as the usable part of the lease, so no node ever becomes leader.",
    },
    Advice {
        param: "lease-ms",
        is_so: |setting| is_short(setting, 8),
        text: "A leader renews after 7/8 of its time. The round trip takes longer than the rest, so it briefly steps down at \
         every renewal.",
    },
    Advice {
        param: "patience-ms",
        is_so: |setting| {
            let election = LeaderElection::read(setting);
            election.algorithm != Algorithm::Lease && setting.round_trip_us() >= election.patience_us
        },
        text: "A round trip takes at least this long, so each node assumes that the others have crashed.",
    },
];

const MEASURES: &[Measure] = &[
    Measure {
        id: "takeover",
        title: "Time to a new leader",
        unit: Unit::Micros,
        text: "From the last time that a leader crashed, paused or was cut off from the store or from most nodes, until another \
         node became leader. The theory is for a lease whose holder fails halfway between two renewals; right after a renewal it \
         takes a whole lease. A leader renews after 7/8 of its usable time, the store waits for the lease to expire, and four \
         messages each take l, the current mean link delay.",
        value: |run| run.takeover(),
        theory: Some(Theory {
            formula: "lease − 7/16 · (lease − margin) + 4l",
            value: |setting| {
                let election = LeaderElection::read(setting);
                let left_us = election.lease_us - election.acts_us() * 7 / 16;
                // A leader that has no answer after a sixteenth of its time renews once more, which shifts the lease.
                let applies = election.algorithm == Algorithm::Lease && !is_short(setting, 16);
                applies.then_some((left_us + 4 * setting.delay_us()?) as f64)
            },
        }),
    },
    Measure {
        id: "election-messages",
        title: "Election messages per election",
        unit: Unit::Count,
        text: "For bully and ring, not counting answers, announcements and heartbeats. The theory is for a ring in which all \
         nodes start at once, as they do at the start of a run.",
        value: |run| {
            let sent = run.sent_of(&[kind_named(MESSAGES, "election")]);
            ratio(sent, run.marked(MarkKind::Elected)).filter(|_| sent > 0)
        },
        theory: Some(Theory {
            formula: "n · H(n) on average, n(n + 1) / 2 if numbers fall, 2n − 1 if they rise",
            value: |params| {
                let (n, election) = (params.get("n"), LeaderElection::read(params));
                // Nobody may time out: not on an answer, and not before the winner's first heartbeat.
                let delay_us = delay_max_us(params)?;
                if 2 * delay_us >= election.patience_us
                    || (n + 1) * delay_us >= 2 * election.beat_us + election.patience_us
                {
                    return None;
                }
                match (Algorithm::at(params.get("algorithm")), Numbers::at(params.get("numbers"))) {
                    (Algorithm::Lease | Algorithm::Bully, _) => None,
                    (_, Numbers::Shuffled) => Some((1..=n).map(|k| n as f64 / k as f64).sum()),
                    (_, Numbers::Falling) => Some((n * (n + 1) / 2) as f64),
                    (_, Numbers::Rising) => Some((2 * n - 1) as f64),
                }
            },
        }),
    },
];
