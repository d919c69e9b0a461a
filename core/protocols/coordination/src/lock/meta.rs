//! The description of the lock: for catalogue, form and legend.

use super::message::MESSAGES;
use super::state::{Item, Word};
use playground_engine::measure::ratio;
use playground_engine::param::Advice;
use playground_engine::prelude::*;
use playground_engine::protocol::MainAction;
use playground_engine::toolkit::describe::operation;

const LOCK: ArgSpec = ArgSpec::word::<Item>("lock");
const VALUE: ArgSpec = ArgSpec::word::<Word>("value");

/// The description of the lock.
pub(super) const META: Meta = Meta {
    group: "Coordination",
    question: "How do clients take turns, even if one of them stalls?",
    without: "Two clients write at once, and one write is lost.",
    summary: "A lock with a lease lets one client write at a time. A paused client can outlive its lease, so the storage checks fencing tokens.",
    terms: &[
        (
            "lock|locks",
            "A lock is the right to use a resource, held by one client at a time: mutual exclusion.",
        ),
        (
            "lease|leases",
            "A lease is the time limit on a lock: when it expires, the service may grant the lock to another client.",
        ),
        (
            "token|tokens",
            "A fencing token is a number that increases with each grant of the lock, so that a former holder can be recognised.",
        ),
        (
            "fence|fencing",
            "Fencing means that the storage rejects a write whose token is lower than one it has already seen.",
        ),
        (
            "Redlock",
            "Redlock is a locking algorithm for several independent services: a client needs grants from a majority of them.",
        ),
        ("grant|grants", "A grant is one service’s approval of a client’s request for the lock."),
        (
            "service|services",
            "A lock service is a server that grants locks and keeps track of who holds them.",
        ),
    ],
    sources: &[
        Source {
            title: "Kleppmann: How to do distributed locking, 2016",
            url: "https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html",
        },
        Source {
            title: "Burrows: The Chubby lock service for loosely-coupled distributed systems, 2006",
            url: "https://research.google/pubs/the-chubby-lock-service-for-loosely-coupled-distributed-systems/",
        },
        Source {
            title: "Gray and Cheriton: Leases, 1989",
            url: "https://dl.acm.org/doi/10.1145/74851.74870",
        },
        Source {
            title: "Redis: Distributed locks",
            url: "https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/",
        },
        Source {
            title: "Gray: Notes on Data Base Operating Systems, 1978",
            url: "https://jimgray.azurewebsites.net/papers/dbos.pdf",
        },
    ],
    params: Lock::PARAMS,
    advice: &[
        Advice {
            param: "lease-ms",
            is_so: |setting| setting.round_trip_us() >= Lock::read(setting).lease_us,
            text: "A round trip takes at least this long, so a lease expires before its client learns of it.",
        },
        Advice {
            param: "twin-no-fencing",
            is_so: |setting| !Lock::read(setting).has_tokens(),
            text: "This has no effect: with several lock services, nothing is fenced.",
        },
    ],
    operations: &[
        operation("lock", "Lock", &[LOCK]),
        operation("write", "Write", &[LOCK, VALUE]),
        operation("unlock", "Unlock", &[LOCK]),
    ],
    messages: MESSAGES,
    rules: &[super::rules::CLIENT, super::rules::SERVICE, super::rules::STORAGE],
    twins: Lock::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Elected, ["locked", "lock taken", "locks taken"]),
        (MarkKind::Decided, ["stored", "write stored", "writes stored"]),
        (MarkKind::Lost, ["too late", "late write or lost lock", "late writes or lost locks"]),
    ],
    switches: &["twin-no-fencing"],
    roles: &["idle", "waits", "holder", "wrongly sure", "gives back", "client", "lock service", "storage"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Lock", &["lock"]),
        MainAction::request("Write", &["write"]).at("holder"),
        MainAction::crash("Crash the holder").at("holder"),
        MainAction::PARTITION,
    ],
    live_params: &[("job-ms", 0)],
    live_start: "
        c1 locks x
        until c1 is holder
        c1 writes x cat
        run 50 ms
    ",
    live_suggestion: "Press “Crash the holder” and “Lock”. The next client waits until the lease has run out, and then gets a higher token.",
    keywords: &[
        "mutual exclusion",
        "mutex",
        "lease",
        "fencing token",
        "sequencer",
        "lock service",
        "process pause",
        "GC pause",
        "deadlock",
        "wait-for graph",
        "Redlock",
        "Redis",
        "Chubby",
        "ZooKeeper",
        "etcd",
    ],
    ..Meta::new("lock", "Distributed lock")
};

pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "A lock service is a single server with a disk. Chubby, ZooKeeper and etcd replicate theirs by consensus.",
    "Services write every lease to disk, and after a restart let it run its full length again. Redis can lose keys in a restart: \
     wipe a service's disk to see that. Redis's remedy, to stay down for one lease after a crash, is not simulated.",
    "A service times a lease with a timer, which a jump of its clock does not affect. Redis goes by the wall clock, as the faulty variant \
     “Expiry by the clock” does.",
    "The storage learns tokens only from writes, and nobody reads from it. It accepts a write from a client whose lease has \
     expired unless a later holder has written first.",
    "Here each Redlock service numbers its grants, to show that these numbers do not order the holders. Real Redlock has no tokens.",
    "There are two locks, both exclusive. Only a single service queues clients and detects deadlocks.",
];

params! {
    /// The lock service, its clients and the storage it protects, with their parameters read.
    pub struct Lock;
    count clients = 2 (1..=8), "n", "Clients", "How many clients compete for the lock.";
    count services = 1 (1..=5), "services", "Lock services",
        "With more than one, this is Redlock: a client needs grants from a majority, and no fencing token protects the storage.";
    ms lease_us = 1_000 (10..=60_000), "lease-ms", "Lease",
        "How long a client holds the lock unless it renews the lease. It renews after every third of this time.";
    ms job_us = 1_000 (0..=60_000), "job-ms", "Job interval",
        "Roughly how often each client locks x, works, writes and unlocks on its own. With 0 it acts only when you tell it to.";
    ms work_us = 100 (1..=60_000), "work-ms", "Work time", "How long a client works between getting the lock and writing.";
    ms retry_us = 200 (1..=60_000), "retry-ms", "Retry timeout", "How long a client waits for an answer before it retries.";
    flag looks_at_clock, "look-at-clock", "Check the clock before writing",
        "A client does not write if its lease has expired by its own clock. This helps, but is not enough: the write may be delayed.";
    twin is_unfenced breaks "no-late-write", "twin-no-fencing", "No fencing", "The storage accepts every write, whatever its token.";
    twin deletes_any breaks "released-by-owner", "twin-delete-any", "Release without comparing",
        "The service frees the lock for any client that asks, without checking the owner.";
    twin trusts_clock breaks "full-lease", "twin-clock-expiry", "Expiry by the clock",
        "The service ends a lease when its clock says so, even if that clock has just jumped.";
}

measures! { list MEASURES;
    "late-writes" = "Stale writes rejected", Count,
        "Rejections that the storage has sent because it had seen a higher token. A repeated write counts again.",
        |run| Some(run.sent_of(&[kind_named(MESSAGES, "too late")]) as f64);
    "time-to-lock" = "Median time to acquire the lock", Micros,
        "From a request until its client learns that it holds the lock, or until now if it has waited over 500 ms. The clients’ own jobs are included.",
        |run| run.request_latency(50);
    "messages-per-lock" = "Messages per lock acquired", Count,
        "All messages so far, divided by the number of locks acquired. The clients’ own jobs are included.", |run| ratio(run.sent_all(), run.marked(MarkKind::Elected));
}
