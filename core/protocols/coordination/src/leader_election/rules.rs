//! The rules a step can be explained with. "Leases" is Gray and Cheriton 1989, "client-go" its package leaderelection.

use playground_engine::id::NodeId;
use playground_engine::rules;
use playground_engine::time::LocalTime;
use playground_engine::toolkit::servers::ServerSet;
use std::time::Duration;

rules! { list HOLDER;
    WANTS = "wants", Ordinary, (),
        "{me} requests the lease", "{me} asks the store for the lease", "client-go";
    ASKS_AGAIN = "asks-again", Background, (),
        "{me} requests the lease again", "{me} asks the store for the lease again, in case it has become free", "client-go";
    RENEWS = "renews", Background, (),
        "{me} asks to renew its lease", "{me} asks the store to renew its lease for the full length", "Leases §2";
    LEADS = "leads", TurningPoint, (until: LocalTime, lease: Duration, margin: Duration),
        "{me} becomes leader", "{me} may lead until its own clock reads {until}: {lease} after it asked, minus a margin of {margin}",
        ["by its own clock, its lease is still valid" / "by its own clock, its lease has expired"], "Leases §5";
    LEADS_TOO_LONG = "leads-too-long", TurningPoint, (until: LocalTime, lease: Duration),
        "{me} becomes leader, with no margin for clock drift",
        "{me} may lead until its own clock reads {until}: the full {lease} after it asked",
        ["it leaves a safety margin" / "it leaves no safety margin; the node acts anyway"], "a faulty variant of Leases §5";
    LEADS_ON = "leads-on", Background, (until: LocalTime),
        "{me} remains leader", "{me} may lead until its own clock reads {until}", "Leases §2";
    TOO_LATE = "too-late", Ordinary, (),
        "{me} gets the lease too late to use it", "{me} does not use the lease, because the grant took too long to arrive",
        ["by its own clock, its lease is still valid" / "by its own clock, its lease has expired"], "Leases §2";
    STOPS = "stops", TurningPoint, (),
        "{me} checks its clock and steps down",
        "{me} steps down: by its own clock, the usable part of its lease is over and no renewal has arrived",
        "Leases §5, client-go";
    LEARNS = "learns", TurningPoint, (),
        "{me} learns that it has lost the lease", "{me} steps down: the store reports that it no longer holds the lease",
        "client-go";
    ACCEPTS = "accepts", Background, (leader: NodeId),
        "{me} learns that {leader} holds the lease",
        "{me} learns from the store that {leader} holds the lease, and waits until it is free", "a choice of this simulation";
    GIVES_BACK = "gives-back", TurningPoint, (),
        "{me} steps down and releases the lease",
        "{me} steps down first, and only then releases the lease",
        "client-go, ReleaseOnCancel";
    KEEPS_NOTHING = "keeps-nothing", Ordinary, (),
        "{me} has no lease to release", "{me} does not release a lease",
        ["it is a leader with a lease" / "it is not a leader with a lease"], "client-go, ReleaseOnCancel";
}

rules! { list STORE;
    GIVES = "gives", Ordinary, (node: NodeId, lease: Duration),
        "{me} grants {node} the lease", "{me} grants {node} the lease for {lease}, measured by its own clock",
        ["no other node holds it" / "another node holds it"], "Leases §2";
    REFUSES = "refuses", Ordinary, (node: NodeId, leader: NodeId),
        "{me} refuses {node}: {leader} holds the lease", "{me} refuses to grant the lease to {node}",
        ["no other node holds it" / "{leader} holds it"], "client-go";
    STILL_REFUSES = "still-refuses", Background, (node: NodeId, leader: NodeId),
        "{me} refuses {node} again: {leader} holds the lease", "{me} refuses to grant the lease to {node}",
        ["no other node holds it" / "{leader} holds it"], "client-go";
    EXTENDS = "extends", Background, (node: NodeId),
        "{me} renews {node}’s lease", "{me} renews {node}’s lease for its full length",
        ["{node} holds the lease" / "{node} does not hold the lease"], "Leases §2";
    EXTENDS_ANY = "extends-any", TurningPoint, (node: NodeId),
        "{me} renews the lease without checking its holder", "{me} renews the lease just because {node} asks",
        ["{node} holds the lease" / "{node} does not hold the lease; the node acts anyway"], "a faulty variant of client-go";
    ENDS = "ends", Ordinary, (node: NodeId),
        "{me} refuses {node}’s renewal", "{me} refuses to renew the lease for {node}",
        ["{node} holds the lease" / "{node} does not hold the lease"], "client-go";
    OVER = "over", TurningPoint, (node: NodeId),
        "{me} ends {node}’s expired lease", "{me} frees the lease: by its own clock, {node}’s time has run out", "Leases §2";
    RUNS = "runs", Background, (node: NodeId),
        "{me} checks its clock: {node}’s lease is still valid", "{me} does not end {node}’s lease",
        ["by its own clock, the lease has expired" / "by its own clock, the lease is still valid"], "Leases §2";
    TAKES_BACK = "takes-back", Ordinary, (node: NodeId),
        "{me} frees the lease", "{me} frees the lease, which {node} has released",
        ["{node} holds the lease" / "{node} does not hold the lease"], "client-go, ReleaseOnCancel";
    KEEPS = "keeps", Background, (node: NodeId),
        "{me} ignores {node}’s release", "{me} ignores {node}’s request to release the lease",
        ["the release is for the current lease" / "the release is not for a current lease"], "client-go, ReleaseOnCancel";
    ONLY_GIVES = "only-gives", Ordinary, (),
        "{me} only grants the lease, and never leads", "{me} does not take part in elections",
        ["it is a node" / "it is the store"], "a choice of this simulation";
}

rules! { list ELECTION;
    SILENCE = "silence", Background, (),
        "{me} looks for a new leader", "{me} has no sign of a leader, and starts an election",
        ["it has not heard from a leader in time" / "its timer was fired early"], "a choice of this simulation";
    ASKS_LARGER = "asks-larger", Ordinary, (larger: ServerSet),
        "{me} starts an election", "{me} sends an election message to every node with a higher number: {larger}",
        "Garcia-Molina 1982";
    ANSWERS = "answers", Background, (node: NodeId),
        "{me} answers {node}’s election message", "{me} tells {node}, whose number is lower, that it is alive",
        "Garcia-Molina 1982";
    GIVES_WAY = "gives-way", Ordinary, (node: NodeId),
        "{me} leaves the election to {node}", "{me} waits for a node with a higher number to win, because {node} has answered",
        "Garcia-Molina 1982";
    LARGEST = "largest", TurningPoint, (),
        "{me} wins the election", "{me} becomes the coordinator: no node with a higher number has answered",
        ["any such node had time to answer" / "the timeout was fired early"], "Garcia-Molina 1982";
    OBJECTS = "objects", Ordinary, (leader: NodeId),
        "{me} challenges {leader}", "{me} challenges {leader} as coordinator, because its own number is higher",
        "Garcia-Molina 1982";
    SENDS_NUMBER = "sends-number", Ordinary, (number: u32),
        "{me} sends its number, {number}, round the ring",
        "{me} starts an election by sending its number, {number}, to its successor", "Chang and Roberts 1979";
    PASSES = "passes", Ordinary, (number: u32, own: u32),
        "{me} forwards {number}", "{me} forwards {number} to its successor",
        ["{number} > {own}, its own number" / "{number} < {own}, its own number"], "Chang and Roberts 1979";
    SWALLOWS = "swallows", Ordinary, (number: u32, own: u32),
        "{me} discards {number}", "{me} does not forward {number}",
        ["{number} > {own}, its own number" / "{number} < {own}, its own number"], "Chang and Roberts 1979";
    ALL_ROUND = "all-round", TurningPoint, (number: u32),
        "{me} wins: its number {number} has come back",
        "{me} is elected: its number went round the ring, and no node on the way has one above {number}",
        "Chang and Roberts 1979";
    SKIPS = "skips", Ordinary, (node: NodeId),
        "{me} skips {node}, which has not answered", "{me} assumes that {node} has crashed, and tries the next node in the ring",
        ["it had time to answer" / "the timeout was fired early"], "a choice of this simulation";
    FOLLOWS = "follows", Ordinary, (leader: NodeId),
        "{me} follows {leader}", "{me} accepts {leader} as the leader", "Garcia-Molina 1982, Chang and Roberts 1979";
    YIELDS = "yields", TurningPoint, (leader: NodeId),
        "{me} steps down in favour of {leader}",
        "{me} steps down: {leader} also claims to lead, and {leader}’s number is higher", "a choice of this simulation";
    HEARS = "hears", Background, (node: NodeId),
        "{me} hears from {node}", "{me} takes the message as a sign that {node} is alive", "a choice of this simulation";
    BEATS = "beats", Background, (),
        "{me} sends heartbeats", "{me} sends every other node a heartbeat, to say that it still leads", "a choice of this simulation";
}
