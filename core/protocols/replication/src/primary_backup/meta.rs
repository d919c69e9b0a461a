//! The description of primary and backups: for catalogue, form and legend.

use super::message::MESSAGES;
use super::rules;
use playground_engine::kernel::Shape;
use playground_engine::linearizability::ModelKind;
use playground_engine::measure::{Measure, Setting, Theory, Unit};
use playground_engine::param::{Advice, Choice};
use playground_engine::protocol::{MainAction, Meta, Objects, OperationKind, OperationSpec, Source};
use playground_engine::time::MS;
use playground_engine::toolkit::client;
use playground_engine::toolkit::describe::{at, key, number, operation, question, server, value};
use playground_engine::toolkit::load::Load;
use playground_engine::trace::MarkKind;
use playground_engine::{params, words};

/// The description of primary and backups.
pub(super) const META: Meta = Meta {
    slug: "primary-backup",
    group: "Replication",
    question: "What if the only copy of the data fails?",
    without: "One disk fails, and everything is gone.",
    summary: "The primary orders all writes and replicates them to its backups. If it acknowledges before they have a write, a \
         failover can lose it.",
    terms: &[
        (
            "primary",
            "The primary, or leader, is the server that accepts all writes and replicates them to the others.",
        ),
        (
            "backup|backups",
            "A backup, or follower, keeps a replica of the primary’s data, so that it can take over.",
        ),
        ("monitor", "The monitor is the node that detects failures by heartbeats and chooses the primary."),
        (
            "sync",
            "Under synchronous replication the primary acknowledges a write only when all backups in its view have it.",
        ),
        (
            "semi-sync",
            "Under semi-synchronous replication the primary acknowledges a write once a set number of backups have it.",
        ),
        (
            "async",
            "Under asynchronous replication the primary acknowledges a write immediately, and the backups get it later.",
        ),
        (
            "log|logs|entry|entries",
            "A log is a server’s list of updates in order; each update in it is an entry.",
        ),
        (
            "view|views",
            "A view is a numbered configuration of one primary and its backups, set by the monitor.",
        ),
    ],
    sources: &[
        Source {
            title: "Alsberg, Day: A Principle for Resilient Sharing of Distributed Resources, 1976",
            url: "https://dl.acm.org/doi/10.5555/800253.807732",
        },
        Source {
            title: "Budhiraja, Marzullo, Schneider, Toueg: The Primary-Backup Approach, 1993",
            url: "https://dl.acm.org/doi/10.5555/302430.302438",
        },
        Source {
            title: "Liskov, Cowling: Viewstamped Replication Revisited, 2012",
            url: "https://pmg.csail.mit.edu/papers/vr-revisited.pdf",
        },
        Source {
            title: "Lamport, Malkhi, Zhou: Vertical Paxos and Primary-Backup Replication, 2009",
            url: "https://lamport.azurewebsites.net/pubs/vertical-paxos.pdf",
        },
        Source {
            title: "Redis documentation: Replication",
            url: "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/",
        },
        Source {
            title: "Patroni documentation: Replication modes",
            url: "https://patroni.readthedocs.io/en/latest/replication_modes.html",
        },
    ],
    params: PrimaryBackup::PARAMS,
    timeouts: &[("silence-ms", 2), ("request-timeout-ms", 3)],
    advice: &[Advice {
        param: "min-copies",
        is_so: |setting| {
            setting.get("min-copies") >= setting.get("n") && Mode::at(setting.get("mode")) != Mode::Async
        },
        text: "There are fewer backups than that, so no request is ever acknowledged.",
    }],
    operations: OPERATIONS,
    messages: MESSAGES,
    rules: rules::ALL,
    objects: Some(Objects { model: ModelKind::Kv, initial: 0 }),
    twins: PrimaryBackup::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Elected, ["view installed", "view installed", "views installed"]),
        (MarkKind::NewTerm, ["view change", "view change", "view changes"]),
        (MarkKind::Decided, ["ok", "acknowledgement", "acknowledgements"]),
        (MarkKind::Lost, ["lost write", "lost write", "lost writes"]),
    ],
    switches: &["mode"],
    roles: &["primary", "backup", "next primary", "between views", "left out", "monitor", "client"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    pairs: super::pairs::ALL,
    main_actions: &[
        MainAction::request("Write", &["put"]),
        MainAction::request("Read", &["get"]),
        MainAction::crash("Crash the primary").at("primary"),
        MainAction::PARTITION.at("primary"),
    ],
    live_start: "
        until there is a primary
        c1 puts x 1
        until c1 is answered
        run 100 ms
    ",
    live_suggestion: "Press “Crash the primary”. Once a backup has become the primary, press “Read”: it returns 1, so the earlier write has survived.",
    keywords: &[
        "leader-follower",
        "master-slave",
        "single-leader replication",
        "passive replication",
        "synchronous replication",
        "asynchronous replication",
        "semi-synchronous",
        "replication lag",
        "log shipping",
        "failover",
        "view change",
        "split brain",
        "fencing",
        "lost write",
        "stale read",
        "durability",
        "PostgreSQL",
        "Patroni",
        "MySQL",
        "Redis",
        "Sentinel",
    ],
    ..Meta::new("primary-backup", "Primary-backup")
};

const OPERATIONS: &[OperationSpec] = &[
    operation("put", "Write", &[key(), value("value", 1), at()]),
    question("get", "Read", &[key(), at()]),
    operation("add", "Add", &[key(), number("by", 1), at()]),
    operation("cas", "Compare and swap", &[key(), value("expected", 0), value("value", 1), at()]),
    operation("turn", "Switch to", &[server("server", 0)]).of_kind(OperationKind::Steer),
];

words! {
    /// When the primary acknowledges a write.
    pub enum Mode {
        /// Once every backup has the update.
        Sync = "sync",
        /// Once a set number of backups have the update.
        SemiSync = "semi-sync",
        /// At once, before any backup has the update.
        Async = "async",
    }
}

params! {
    /// Primary and backups, with their parameters read.
    pub struct PrimaryBackup;
    count n = 3 (1..=9), "n", "Servers", "The number of servers: the primary and its backups.";
    count clients = 1 (0..=5), "clients", "Clients", "The number of clients that send commands.";
    choice mode: Mode, "mode", "Replication mode",
        "When the primary acknowledges a write. sync: once every backup in the view has it. semi-sync: once a set number have \
         it. async: immediately.";
    count copies = 1 (1..=8), "copies", "Backups to wait for", "Under semi-sync: how many backups must have an update before it is acknowledged. If the view has fewer, all of them \
         must.";
    ms ship_us = 100 (1..=10_000), "ship-ms", "Shipping delay",
        "Under async: how long an update waits before it is sent to the backups. Otherwise: how soon a lost update is resent.";
    ms heartbeat_us = 100 (1..=10_000), "heartbeat-ms", "Heartbeat interval", "How often each server sends the monitor a heartbeat.";
    ms silence_us = 250 (10..=60_000), "silence-ms", "Failure timeout",
        "The monitor checks for heartbeats this often, and removes a server that was silent for a whole period. Keep it at \
         least twice the heartbeat interval.";
    ms patience_us = 300 (10..=60_000), "request-timeout-ms", "Client timeout", "How long a client waits for a reply before it tries another server.";
    ms load_us => client::LOAD_MS;
    twin picks_any breaks "ok-survives", "twin-any-backup", "Promote any backup", "The first server to reply to the monitor becomes the primary, however old its log is.";
    twin is_unfenced breaks "one-history", "twin-no-fencing", "No fencing", "Backups accept updates from the primary of an old view.";
    twin is_early breaks "ok-survives", "twin-early-ok", "Acknowledge before replicating", "The primary acknowledges immediately and sends the update later, whatever the mode.";
    twin ignores_numbers breaks "backups-follow", "twin-no-numbers", "Ignore entry numbers", "Backups log every update that arrives, even one that they already have.";
    choice load: Load => client::LOAD;
    count copies_min = 0 (0..=8), "min-copies", "Minimum of synchronous backups",
        "Under sync and semi-sync: at least this many backups must have an update before it is acknowledged; with fewer, the \
         command waits. With 0, a primary that has lost all its backups acknowledges alone.";
    twin trusts_returning breaks "backups-keep", "twin-returning-primary", "A restarted primary leads again",
        "A primary that restarts before the monitor has replaced it resumes, even with an empty or old disk, and its backups \
         copy its log, as in Redis.";
    count remote = 0 (0..=8), "remote", "Remote backups",
        "This many servers, counted from the last, are in another region. They replicate the log, but the monitor never promotes \
         them. The first server is never remote.";
    number read_percent => client::READS;
    ms client_start_us => client::START_MS;
}

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "There is one monitor. While it is down the primary keeps working, but no failover is possible. Real systems \
         replicate it by consensus.",
    "The protocol combines its sources: the view change follows Viewstamped Replication, but a monitor runs it, as in Vertical Paxos.",
    "Reads go through the log like writes, and wait whenever writes do. Real systems use leases, or serve reads that may be stale.",
    "Logs are never compacted, and each view change sends the whole log in one message.",
    "The monitor removes a silent backup from the view, so by default a primary under sync may end up alone. Patroni does the same unless it is in strict mode; PostgreSQL by itself waits. Set a minimum of synchronous backups to wait.",
    "A remote backup’s links are as fast as any others. If it has a newer log than every local server that replies, the failover waits: no server copies the log from it.",
    "Every update is on disk before a message about it is sent, also under async.",
    "In the faulty variant that imitates Redis, a restarted primary waits until its backups have copied its log. A Redis master serves clients at once.",
];

/// Returns the theoretical median time to answer a write, in microseconds; `None` unless it is a whole number of mean message delays.
fn answer_time(setting: &Setting<'_>) -> Option<f64> {
    let is_quick = setting.get("n") == 1 || Mode::at(setting.get("mode")) == Mode::Async;
    // The median of a sum of symmetric delays is the sum of their means. That does not hold for the slowest of several backups.
    let is_exact = match setting.latency?.0[..] {
        [(_, Shape::Constant { .. })] => true,
        [(_, Shape::Uniform { .. })] => is_quick || setting.get("n") == 2,
        _ => false,
    };
    let queues =
        setting.get(client::LOAD_MS.id) > 0 && Load::at(setting.get(client::LOAD.id)) != Load::Closed;
    let delay_us = setting.delay_us()?;
    // With a shorter failure timeout, the monitor would change the view again and again.
    let is_stable = setting.get("silence-ms") * MS > setting.get("heartbeat-ms") * MS + 2 * delay_us;
    (is_exact && is_stable && !queues).then(|| (if is_quick { 2 } else { 4 } * delay_us) as f64)
}

const MEASURES: &[Measure] = &[
    Measure {
        id: "answer-time",
        title: "Time to answer a write, median",
        unit: Unit::Micros,
        text: "From the request to the reply. The theory is for fault-free runs in which no command queues. With several backups it \
         needs links of constant latency: otherwise the time depends on which backups are slow.",
        value: |run| run.writes(50),
        theory: Some(Theory {
            formula: "4 message delays; 2 under async, or without backups",
            value: answer_time,
        }),
    },
    Measure {
        id: "lost-writes",
        title: "Lost writes",
        unit: Unit::Count,
        text: "Writes that a primary acknowledged and its successor lacks. Writes that vanished with a disk are not counted.",
        value: |run| (run.answered() > 0).then_some(run.marked(MarkKind::Lost) as f64 + run.gauge("doomed")?),
        theory: Some(Theory {
            formula: "0 under sync and semi-sync",
            value: |setting| (Mode::at(setting.get("mode")) != Mode::Async).then_some(0.0),
        }),
    },
];
