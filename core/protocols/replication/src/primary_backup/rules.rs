//! The rules a step can be explained with. "Budhiraja" is the chapter of 1993, "Liskov" is *Viewstamped Replication Revisited*
//! (2012), "Lamport" is *Vertical Paxos* (2009).

use playground_engine::id::NodeId;
use playground_engine::rule::Wording;
use playground_engine::rules;
use playground_engine::toolkit::client::ClientRules;
use playground_engine::toolkit::servers::ServerSet;

/// The clients' rules.
pub(super) static CLIENT: ClientRules =
    ClientRules::new("Budhiraja 1993", "Alsberg and Day 1976", "Liskov 2012 §4.1");

/// All rules.
pub(super) const ALL: &[&[&Wording]] = &[PRIMARY, BACKUP, MONITOR, &CLIENT.all()];

rules! { list PRIMARY;
    SENDS = "sends", Ordinary, (number: u64, backups: ServerSet),
        "{me} logs the request and sends it to {backups}", "{me} appends the request to its log as entry {number}, and sends it to {backups}", "Alsberg and Day 1976";
    SAYS_OK = "says-ok", Ordinary, (number: u64, count: usize),
        "{me} acknowledges: {count:backup has|backups have} the entry", "{me} acknowledges all entries up to {number}: {count:backup has|backups have} logged them", "Alsberg and Day 1976";
    SAYS_OK_AT_ONCE = "says-ok-at-once", Ordinary, (number: u64),
        "{me} acknowledges without waiting for its backups", "{me} acknowledges entry {number}, which no backup has received yet", "a choice of this simulation";
    SAYS_OK_ALONE = "says-ok-alone", Ordinary, (number: u64),
        "{me} acknowledges: it has no backup to wait for", "{me} acknowledges entry {number}: it is the only member of its view", "Alsberg and Day 1976";
    SAYS_OK_EARLY = "says-ok-early", TurningPoint, (number: u64, needed: usize),
        "{me} acknowledges before its backups have the entry", "{me} acknowledges entry {number} before replicating it",
        ["{needed:backup has|backups have} it" / "{needed:backup|backups} should have it; the node acts anyway"], "a faulty variant of Alsberg and Day 1976";
    LACKS_BACKUPS = "lacks-backups", TurningPoint, (number: u64, backups: usize, minimum: usize),
        "{me} cannot acknowledge: it has too few backups", "{me} logs entry {number}, and waits for a view with more backups",
        ["it has {backups:backup}, at least {minimum}" / "it has {backups:backup}, and the minimum is {minimum}"], "Patroni, synchronous_mode_strict";
    RESUMES = "resumes", TurningPoint, (view: u32, last: u64),
        "{me} is the primary again, with {last:entry|entries} in its log", "{me} accepts requests in view {view} again, with a log of {last:entry|entries}", "Redis replication";
    HEARS_WRITTEN = "hears-written", Background, (backup: NodeId, has: u64),
        "{me} receives an ack from {backup}", "{me} learns that {backup} has {has:entry|entries}", "Alsberg and Day 1976";
    IGNORES_ACK = "ignores-ack", Background, (server: NodeId),
        "{me} ignores an ack for a view that it does not lead", "{me} ignores the log position that {server} reports",
        ["it is the primary of that view" / "it is no longer the primary of that view"], "Liskov 2012 §4.1";
    SHIPS = "ships", Ordinary, (backups: ServerSet),
        "{me} ships log entries to {backups}", "{me} sends {backups} entries that may be missing there", "Alsberg and Day 1976";
    SENDS_ON = "sends-on", Ordinary, (client: NodeId, primary: NodeId),
        "{me} redirects {client} to {primary}", "{me} rejects the request from {client}: it believes that {primary} is the primary",
        ["it is serving as the primary" / "it is not serving as the primary"], "Budhiraja 1993";
    CANT_HELP = "cant-help", Ordinary, (client: NodeId),
        "{me} rejects {client}: it knows of no serving primary", "{me} rejects the request from {client}, and has no primary to redirect it to", ["it is serving as the primary" / "it is not serving as the primary"], "Budhiraja 1993";
    ANSWERS_AGAIN = "answers-again", Ordinary, (client: NodeId, sequence: u32),
        "{me} sends {client} the saved reply", "{me} recognises a retry, and sends {client} the saved reply to request {sequence}",
        ["the request is new" / "the request has already taken effect"], "Liskov 2012 §4.1";
    KNOWS_IT = "knows-it", Background, (client: NodeId, sequence: u32),
        "{me} ignores a duplicate request", "{me} does not log request {sequence} from {client} a second time",
        ["the request is new" / "the request is not new"], "Liskov 2012 §4.1";
    COPIES = "copies", Ordinary, (backups: ServerSet, last: u64),
        "{me} sends {backups} a copy of its log", "{me} starts a state transfer: it sends its log of {last:entry|entries} to {backups}", "Lamport 2009";
    IS_READY = "is-ready", Background, (),
        "{me} is ready: all members have its log", "{me} tells the monitor that all members have the same log", "Lamport 2009";
    IS_PRIMARY = "is-primary", TurningPoint, (view: u32),
        "{me} now acts as the primary", "{me} acts as the primary of view {view}, and accepts requests", "Budhiraja 1993";
    GOES_ON = "goes-on", Ordinary, (view: u32),
        "{me} remains the primary", "{me} is also the primary of view {view}, and accepts requests again", "Budhiraja 1993";
    FINDS_OUT = "finds-out", TurningPoint, (view: u32),
        "{me} learns of a newer view and steps down", "{me} learns that view {view} has begun, and stops accepting requests", "Liskov 2012 §4.2";
}

rules! { list BACKUP;
    STARTS = "starts", Ordinary, (last: u64),
        "{me} starts with {last:entry|entries} in its log", "{me} starts with a log of {last:entry|entries}, and waits to learn who the primary is", "Liskov 2012 §4.3";
    IS_ALIVE = "is-alive", Background, (),
        "{me} sends a heartbeat", "{me} sends the monitor a heartbeat to show that it is alive", "Budhiraja 1993";
    WRITES = "writes", Ordinary, (primary: NodeId, last: u64),
        "{me} appends the update to its log", "{me} logs the entries from {primary} up to entry {last}, and sends an ack", "Alsberg and Day 1976";
    HAS_IT = "has-it", Background, (primary: NodeId, last: u64),
        "{me} has nothing new to log", "{me} tells {primary} that it has {last:entry|entries}", "Alsberg and Day 1976";
    WRITES_TWICE = "writes-twice", TurningPoint, (primary: NodeId, last: u64),
        "{me} logs the same entry twice", "{me} appends everything that {primary} sends after its own entry {last}",
        ["all the entries are new" / "it already has some of the entries, up to {last}; the node acts anyway"], "a faulty variant of Alsberg and Day 1976";
    LACKS_COPY = "lacks-copy", Background, (primary: NodeId, view: u32),
        "{me} ignores an update: it needs a state transfer first", "{me} ignores an update from {primary}",
        ["it has the log of view {view}" / "it does not have the log of view {view}"], "Lamport 2009";
    REFUSES = "refuses", TurningPoint, (primary: NodeId, view: u32, promised: u32),
        "{me} rejects {primary}: a newer view has begun", "{me} fences off {primary}: it rejects messages of the old view {view}",
        ["no later view has begun" / "view {promised} has begun"], "Liskov 2012 §4.1";
    TAKES_LATE = "takes-late", TurningPoint, (primary: NodeId, view: u32, promised: u32),
        "{me} accepts an update from {primary} despite a newer view", "{me} accepts what {primary} sends for the old view {view}: it sends an ack, but keeps the entries that it already has",
        ["no later view has begun" / "view {promised} has begun; the node acts anyway"], "a faulty variant of Liskov 2012 §4.1";
    SAYS_HOW_MUCH = "says-how-much", Ordinary, (last: u64, view: u32),
        "{me} reports a log of {last:entry|entries}", "{me} reports {last:entry|entries}, and from now on rejects views before {view}", "Liskov 2012 §4.2";
    LETS_GO = "lets-go", Ordinary, (last: u64, view: u32, primary: NodeId),
        "{me} reports a log of {last:entry|entries}, and stops following {primary}", "{me} reports {last:entry|entries}, and from now on rejects views before {view}, including the one led by {primary}",
        "Liskov 2012 §4.2";
    PAUSES = "pauses", Ordinary, (last: u64, view: u32),
        "{me} pauses for the view change", "{me} reports {last:entry|entries}, and stops accepting requests, because view {view} has begun", "Liskov 2012 §4.2";
    TAKES_COPY = "takes-copy", Ordinary, (primary: NodeId),
        "{me} now has the same log as {primary}", "{me} adopts the log of {primary}, and discards nothing", "Lamport 2009";
    DROPS = "drops", Ordinary, (dropped: u64, primary: NodeId),
        "{me} discards {dropped:entry|entries} that {primary} does not have", "{me} adopts the log of {primary}, and discards {dropped:entry|entries}", "Lamport 2009";
    LOSES = "loses", TurningPoint, (lost: usize, primary: NodeId),
        "{me} must discard {lost:acknowledged write|acknowledged writes}", "{me} adopts the log of {primary}, from which {lost:acknowledged write is|acknowledged writes are} missing",
        "Lamport 2009";
    FOLLOWS_BLINDLY = "follows-blindly", TurningPoint, (dropped: u64, primary: NodeId),
        "{me} follows {primary}, and discards {dropped:entry|entries}", "{me} replaces its log with that of {primary}, and discards {dropped:entry|entries}",
        ["a view change has compared the logs" / "no view change has compared the logs; the node acts anyway"], "a faulty variant of Liskov 2012 §4.3";
    HEARS_OF_PRIMARY = "hears-of-primary", Background, (primary: NodeId, view: u32),
        "{me} is told that {primary} is the primary", "{me} is told that view {view} is active, with {primary} as its primary", "Budhiraja 1993";
    IGNORES_MONITOR = "ignores-monitor", Background, (view: u32),
        "{me} ignores a late or duplicate message", "{me} ignores a message about view {view}", ["it is new" / "it is late, or a duplicate"], "Liskov 2012 §4.2";
}

rules! { list MONITOR;
    BEGINS = "begins", Ordinary, (servers: ServerSet),
        "{me} asks {servers} for their log positions", "{me} begins the first view, and asks {servers} for their log positions", "Lamport 2009";
    LISTENS = "listens", Ordinary, (view: u32),
        "{me} restarts and waits for heartbeats", "{me} starts with view {view} on its disk, and waits for heartbeats", "Lamport 2009";
    HEARS = "hears", Background, (server: NodeId),
        "{me} receives a heartbeat from {server}", "{me} receives a heartbeat, and counts {server} as alive in this period", "Budhiraja 1993";
    REMINDS = "reminds", Background, (server: NodeId, view: u32),
        "{me} tells {server} who the primary is", "{me} reminds {server} that view {view} is active", "Lamport 2009";
    REINSTATES = "reinstates", TurningPoint, (server: NodeId, view: u32),
        "{me} reinstates {server} without checking its log", "{me} lets {server} resume view {view}",
        ["it still has its log" / "it may have lost its log; the node acts anyway"], "a faulty variant of Liskov 2012 §4.3";
    ALL_WELL = "all-well", Background, (),
        "{me} has heard from every member", "{me} has had heartbeats from exactly the members of the current view, so it changes nothing", "Budhiraja 1993";
    MISSES_PRIMARY = "misses-primary", TurningPoint, (primary: NodeId, view: u32),
        "{me} suspects the primary {primary}, and starts a failover", "{me} has had no heartbeat from the primary {primary} in this period, and begins view {view}",
        ["no heartbeat for a whole timeout" / "the timer was fired early"], "Budhiraja 1993";
    MISSES_BACKUP = "misses-backup", Ordinary, (silent: ServerSet, view: u32),
        "{me} suspects {silent}, and starts a view change", "{me} has had no heartbeat from {silent} in this period, and begins view {view} with the others",
        ["no heartbeat for a whole timeout" / "the timer was fired early"], "Lamport 2009";
    TAKES_IN = "takes-in", Ordinary, (new: ServerSet, view: u32),
        "{me} starts a view change to add {new}", "{me} has had a heartbeat from {new}, outside the current view, and begins view {view}", "Lamport 2009";
    TRIES_AGAIN = "tries-again", Ordinary, (view: u32),
        "{me} starts another view change", "{me} begins view {view}: the last view change did not complete, or a member is no longer in the view", ["the timeout has elapsed" / "the timer was fired early"], "Lamport 2009";
    HEARS_TOO_FEW = "hears-too-few", Ordinary, (silent: ServerSet),
        "{me} waits for {silent}: the others may lack a write", "{me} begins no view: it has had no heartbeat from {silent} in this period",
        ["the servers that it hears are sure to have every acknowledged write" / "the servers that it hears may lack an acknowledged write"], "Lamport 2009";
    NOTES = "notes", Background, (server: NodeId, last: u64),
        "{me} records the log position of {server}", "{me} records that {server} has {last:entry|entries}, and waits for the other replies", "Liskov 2012 §4.2";
    CANT_TELL = "cant-tell", Ordinary, (view: u32),
        "{me} cannot tell which server has every write", "{me} promotes no server: each of them may lack an acknowledged write",
        ["enough members of view {view} have answered" / "too few members of view {view} have answered"], "Lamport 2009";
    CHOOSES = "chooses", TurningPoint, (server: NodeId, last: u64, view: u32),
        "{me} promotes {server}: no reported log is newer", "{me} makes {server}, which has {last:entry|entries}, the primary of view {view}",
        ["no reported log is newer" / "another reported log is newer"], "Liskov 2012 §4.2";
    KEEPS = "keeps", Ordinary, (server: NodeId, last: u64, view: u32),
        "{me} keeps {server} as the primary: no reported log is newer", "{me} keeps {server}, which has {last:entry|entries}, as the primary of view {view}",
        ["no reported log is newer" / "another reported log is newer"], "Liskov 2012 §4.2";
    TAKES_ANY = "takes-any", TurningPoint, (server: NodeId, last: u64, view: u32),
        "{me} picks {server}, which replied first", "{me} makes {server}, which has {last:entry|entries}, the primary of view {view}",
        ["no reported log is newer" / "another reported log is newer; the node acts anyway"], "a faulty variant of Liskov 2012 §4.2";
    PUTS_IN_FORCE = "puts-in-force", Ordinary, (primary: NodeId, view: u32),
        "{me} activates view {view}, with {primary} as the primary", "{me} records on disk that view {view} is active, and announces it, so that {primary} can accept requests", "Lamport 2009";
    IGNORES_ANSWER = "ignores-answer", Background, (server: NodeId),
        "{me} ignores a late or duplicate reply", "{me} ignores a reply from {server}", ["it is waiting for this reply" / "it is not waiting for this reply"], "Liskov 2012 §4.2";
    STAYS_IN_REGION = "stays-in-region", Ordinary, (remote: ServerSet),
        "{me} may not fail over to {remote} in another region", "{me} may not fail over to {remote} in another region, and needs a local server with the newest log",
        "Orchestrator, PreventCrossRegionMasterFailover";
}
