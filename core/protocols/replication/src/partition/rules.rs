//! The rules a step can be explained with.

use super::state::Epoch;
use super::writes::Dish;
use playground_engine::id::NodeId;
use playground_engine::rules;
use playground_engine::toolkit::servers::ServerSet;

rules! { list SIDES;
    BEATS = "beats", Background, (),
        "{me} sends heartbeats", "{me} sends every other server a heartbeat, which reports what it stores", "a choice of this simulation";
    HEARS = "hears", Background, (from: NodeId),
        "{me} hears from {from}", "{me} processes a message from {from}, which needs no reply", "a choice of this simulation";
    LOSES = "loses", Ordinary, (gone: ServerSet, misses: u64),
        "{me} loses contact with {gone}",
        "{me} has missed more than {misses:heartbeat} from {gone}, and cannot tell a crash from a partition",
        ["it has waited for the heartbeats" / "the timer was fired early"], "Gilbert and Lynch 2002";
    NOT_HEARD = "not-heard", TurningPoint, (deaf: ServerSet),
        "{me} hears {deaf}, but is not heard in return", "{me} treats {deaf} as unreachable, because the last heartbeat from there did not list {me} as heard", "Alquraan et al. 2018";
    HEARS_AGAIN = "hears-again", Ordinary, (back: ServerSet),
        "{me} reaches {back} again", "{me} exchanges heartbeats with {back} in both directions again", "a choice of this simulation";
    TOO_FEW = "too-few", TurningPoint, (heard: usize, voters: usize, needed: usize),
        "{me} steps down: it has lost its quorum",
        "{me} steps down: it is in contact with {heard} of {voters} voters, and a leader needs {needed}", "Gilbert and Lynch 2002";
    ASKS = "asks", Ordinary, (asked: ServerSet, epoch: Epoch),
        "{me} stands for election", "{me} asks {asked} to vote for it as the leader of epoch {epoch}", "Lamport 2001 §2.2, phase 1 (a)";
    VOTES = "votes", Background, (candidate: NodeId, epoch: Epoch),
        "{me} votes for {candidate}", "{me} promises to reject epochs older than {epoch}, and tells {candidate} what it stores",
        ["it hears no leader that reaches as many servers" / "it hears a leader that reaches as many servers"], "Lamport 2001 §2.2, phase 1 (b)";
    HOLDS_TO = "holds-to", TurningPoint, (candidate: NodeId, leader: NodeId),
        "{me} denies {candidate} its vote: to it, {leader} is still the leader", "{me} does not vote for {candidate}, and keeps {leader} as the leader",
        ["it hears no leader that reaches as many servers" / "the leader {leader} reaches as many servers"], "a choice of this simulation";
    PROMISED_MORE = "promised-more", Background, (candidate: NodeId, epoch: Epoch, own: Epoch),
        "{me} denies {candidate} its vote", "{me} does not vote for {candidate}, because it has already seen this epoch or a newer one",
        ["epoch {epoch} > {own}" / "epoch {epoch} ≤ {own}"], "Lamport 2001 §2.2, phase 1 (b)";
    OBEYS_LAST = "obeys-last", TurningPoint, (leader: NodeId, epoch: Epoch),
        "{me} records {leader} as the newest leader",
        "{me} raises its fencing token to epoch {epoch} of {leader}; it cannot tell whether an older leader is still running", "Kleppmann 2016";
    LACKS = "lacks", TurningPoint, (),
        "{me} cannot lead: its copy is stale", "{me} does not become leader, because it may have missed an accepted write",
        ["it has the newest version that any voter knows of" / "a voter knows of a newer version, but cannot supply the data"], "Pâris 1986";
    LEADS = "leads", TurningPoint, (side: ServerSet, epoch: Epoch, votes: ServerSet),
        "{me} is elected leader", "{me} leads {side} in epoch {epoch}, with the votes of {votes}", "Lamport 2001 §2.2, phase 2 (a)";
    LEADS_ALONE = "leads-alone", TurningPoint, (side: ServerSet, epoch: Epoch),
        "{me} makes itself leader of {side}", "{me} leads {side} in epoch {epoch}, and needs no vote but its own", "a choice of this simulation";
    GIVES_WAY = "gives-way", Ordinary, (leader: NodeId, epoch: Epoch),
        "{me} steps down for {leader}", "{me} steps down and follows {leader}, whose epoch {epoch} is newer",
        "a choice of this simulation";
    TOO_LATE = "too-late", Background, (from: NodeId),
        "{me} ignores a late reply", "{me} ignores a reply from {from}",
        ["it is waiting for this reply" / "it is no longer waiting for this reply"], "a choice of this simulation";
}

rules! { list WRITES;
    SEEN = "seen", Background, (client: NodeId),
        "{me} ignores an old request", "{me} ignores a request from {client}, so that no write is applied twice",
        ["it is newer than the client’s last request" / "it is a duplicate, or a newer request has overtaken it"], "a choice of this simulation";
    PASSES_ON = "passes-on", Background, (leader: NodeId, dish: Dish),
        "{me} forwards the write to {leader}", "{me} forwards the write of {dish} to {leader}, which it believes to be the leader", "a choice of this simulation";
    REFUSES = "refuses", TurningPoint, (dish: Dish),
        "{me} refuses to write {dish}", "{me} refuses to write {dish}, because only a leader may accept a write",
        ["it is the leader, or can forward the write" / "it is not the leader, and cannot forward the write"], "Gilbert and Lynch 2002";
    ACCEPTS = "accepts", Ordinary, (dish: Dish),
        "{me} accepts {dish}", "{me} acknowledges {dish} at once, and replicates it asynchronously", "a choice of this simulation";
    ACCEPTS_ALONE = "accepts-alone", TurningPoint, (dish: Dish, away: ServerSet),
        "{me} accepts {dish} while out of contact with {away}", "{me} stays available and accepts {dish}; meanwhile {away} may accept a conflicting write",
        "Gilbert and Lynch 2002";
    ACCEPTS_LOCALLY = "accepts-locally", Ordinary, (dish: Dish),
        "{me} accepts {dish} without asking a leader", "{me} accepts {dish} itself; meanwhile another server may accept a conflicting write",
        "Gilbert and Lynch 2002";
    SENDS = "sends", Ordinary, (dish: Dish, voters: ServerSet),
        "{me} asks {voters} to store {dish}", "{me} sends its copy with {dish} to {voters}, and waits for a quorum to confirm it", "Lamport 2001 §2.2, phase 2 (a)";
    ACCEPTS_STORED = "accepts-stored", TurningPoint, (dish: Dish, stored: ServerSet),
        "{me} accepts {dish}: enough voters have confirmed it", "{me} acknowledges {dish} to the client, now that it is confirmed by {stored}", "Lamport 2001 §2.3";
    STORES = "stores", Background, (leader: NodeId, epoch: Epoch, own: Epoch),
        "{me} confirms the write", "{me} confirms the write from {leader}, since it knows of no newer epoch",
        ["epoch {epoch} ≥ {own}" / "epoch {epoch} < {own}"], "Lamport 2001 §2.2, phase 2 (b)";
    FENCES_OFF = "fences-off", TurningPoint, (leader: NodeId, epoch: Epoch, own: Epoch),
        "{me} fences off the old leader {leader}", "{me} refuses the write from {leader}, because it has seen a newer epoch",
        ["epoch {epoch} ≥ {own}" / "epoch {epoch} < {own}"], "Kleppmann 2016";
    STORES_ANY = "stores-any", TurningPoint, (leader: NodeId),
        "{me} stores the write from {leader} unchecked", "{me} stores the write from {leader} without checking its fencing token",
        ["it knows of no newer leader" / "there is a newer leader; the node acts anyway"], "a faulty variant of Kleppmann 2016";
    LEARNS = "learns", Ordinary, (from: NodeId, newer: Epoch),
        "{me} learns that it is no longer the leader", "{me} steps down, because {from} reports the newer epoch {newer}", "Kleppmann 2016";
    CATCHES_UP = "catches-up", Background, (from: NodeId),
        "{me} catches up with {from}", "{me} replaces its copy with the newer one from {from}", "a choice of this simulation";
    DROPS = "drops", TurningPoint, (lost: Dish),
        "{me} resolves a conflict by last writer wins: {lost} is lost",
        "{me} discards the acknowledged write of {lost} in favour of a concurrent write that has a higher timestamp or wins the tie", "Shapiro et al. 2011 §3.2.1";
    KEEPS_ALL = "keeps-all", TurningPoint, (count: usize),
        "{me} finds {count:write} in conflict, and keeps them all",
        "{me} keeps {count:write} that were concurrent as siblings, until a client resolves the conflict by writing again", "Shapiro et al. 2011 §3.2.2";
    TAKES_COPY = "takes-copy", TurningPoint, (leader: NodeId),
        "{me} discards its own copy", "{me} overwrites its copy with that of {leader}, instead of merging the two",
        ["{leader} has seen every write in it" / "{leader} has not seen every write in it; the node acts anyway"],
        "a faulty variant of Shapiro et al. 2011 §3.2";
}

rules! { list CLIENTS;
    WANTS = "wants", Ordinary, (dish: Dish, server: NodeId),
        "{me} wants {dish} for lunch", "{me} asks {server} to write {dish}", "a choice of this simulation";
    BUSY = "busy", Ordinary, (),
        "{me} is still waiting for a reply", "{me} sends no new write while its last one is outstanding", "a choice of this simulation";
    HEARS_YES = "hears-yes", Ordinary, (dish: Dish),
        "{me} learns that {dish} was accepted", "{me} receives the acknowledgement for {dish}", "a choice of this simulation";
    HEARS_NO = "hears-no", Ordinary, (dish: Dish),
        "{me} learns that {dish} was refused", "{me} learns that its write of {dish} was refused, and will never take effect", "a choice of this simulation";
    HEARS_NOTHING = "hears-nothing", Ordinary, (next: NodeId),
        "{me} times out", "{me} cannot tell whether its write took effect, and switches to {next}",
        ["no reply came in time" / "the timer was fired early"], "a choice of this simulation";
}
