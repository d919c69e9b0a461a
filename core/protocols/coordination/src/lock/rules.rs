//! The rules a step can be explained with. "2016" is Kleppmann's *How to do distributed locking*, "Redis" its page on
//! distributed locks.

use super::state::{Item, Word};
use playground_engine::prelude::*;
use playground_engine::toolkit::servers::ServerSet;

rules! { list CLIENT;
    ASK = "ask", Ordinary, (lock: Item),
        "{me} requests lock {lock}", "{me} requests the lock on {lock}, and waits for it to be granted",
        "Burrows 2006 §2.4";
    WAITS = "waits", Background, (lock: Item, before: u8),
        "{me} waits for lock {lock}", "{me} is queued for the lock on {lock}, with {before:client} ahead of it in the queue",
        "a choice of this simulation";
    ASKS_AGAIN = "asks-again", Background, (),
        "{me} retries", "{me} resends every request that is still outstanding", "a choice of this simulation";
    HOLDS = "holds", TurningPoint, (lock: Item, count: usize, needed: usize),
        "{me} acquires lock {lock}", "{me} has been granted the lock on {lock}",
        ["it has {count} of the {needed:grant} it needs" / "it has only {count} of the {needed:grant} it needs",
         "its lease is still valid" / "its lease has already expired"], "Redis, Redlock step 3";
    COUNTS = "counts", Ordinary, (lock: Item, count: usize, needed: usize),
        "{me} has {count} of {needed:grant}", "{me} has {count} of the {needed:grant} it needs for the lock on {lock}",
        ["that is a majority" / "that is not yet a majority"], "Redis, Redlock step 3";
    TOO_SLOW = "too-slow", Ordinary, (lock: Item, count: usize, needed: usize),
        "{me} got the lock too late to use it", "{me} releases the lock on {lock}: acquiring it used up the whole lease",
        ["it has {count} of the {needed:grant} it needs" / "it has only {count} of the {needed:grant} it needs",
         "its lease is still valid" / "its lease has already expired"], "Redis, Redlock step 3";
    GIVES_UP = "gives-up", Ordinary, (lock: Item, refusals: usize),
        "{me} backs off and will retry",
        "{me} has no majority for {lock} ({refusals:refusal} so far), so it releases any grants and retries after a random delay",
        "Redis, Redlock step 5";
    NOT_WANTED = "not-wanted", Background, (lock: Item),
        "{me} releases a grant that came too late", "{me} releases {lock}: the grant answers a request that is no longer current",
        "a choice of this simulation";
    EXTEND = "extend", Background, (lock: Item),
        "{me} asks to renew its lease", "{me} asks to renew its lease on {lock}, as it does after every third of the lease time",
        "Gray and Cheriton 1989 §2";
    EXTENDED = "extended", Background, (lock: Item),
        "{me} has its lease renewed", "{me} may keep {lock} for another lease period, counted from when it asked",
        "Gray and Cheriton 1989 §2";
    LEARNS_LOSS = "learns-loss", TurningPoint, (lock: Item),
        "{me} learns that it has lost the lock",
        "{me} learns that it no longer holds the lock on {lock}: its renewal was refused", "Kleppmann 2016";
    DEADLOCKED = "deadlocked", TurningPoint, (lock: Item),
        "{me} is refused the lock on {lock}", "{me} stops waiting for {lock}: waiting would have caused a deadlock",
        "Gray 1978 §5.7";
    AGAIN = "again", Ordinary, (lock: Item, depth: u8),
        "{me} locks {lock} again", "{me} believes that it already holds {lock}. The lock is reentrant, and {me} has now locked it {depth:time}",
        "a choice of this simulation";
    ONCE_LESS = "once-less", Ordinary, (lock: Item, depth: u8),
        "{me} does not release {lock} yet", "{me} does not release {lock} yet: it must unlock it {depth:more time|more times}",
        "a choice of this simulation";
    WRITE = "write", TurningPoint, (lock: Item, value: Word, token: u32),
        "{me} writes {value} with token {token}",
        "{me} believes that it holds the lock on {lock}, and writes {value} with token {token}", "Kleppmann 2016";
    WRITE_CAREFULLY = "write-carefully", TurningPoint, (lock: Item, value: Word, token: u32),
        "{me} checks its clock and writes {value}", "{me} writes {value} to {lock} with token {token}",
        ["by its own clock, its lease is still valid" / "by its own clock, its lease has expired"], "Kleppmann 2016";
    TOO_LATE = "too-late", TurningPoint, (lock: Item),
        "{me} checks its clock: its lease has expired", "{me} does not write to {lock}, and gives up the lock",
        ["by its own clock, its lease is still valid" / "by its own clock, its lease has expired"], "Kleppmann 2016";
    RELEASE = "release", Ordinary, (lock: Item),
        "{me} releases lock {lock}", "{me} has finished, and releases the lock on {lock}",
        "Redis, correct implementation with a single instance";
    STORED = "stored", Background, (lock: Item),
        "{me} learns that its write is stored", "{me} learns that the storage has accepted its write to {lock}",
        "a choice of this simulation";
    NOT_STORED = "not-stored", Ordinary, (lock: Item),
        "{me} learns that its write was rejected",
        "{me} learns that the storage has rejected its write to {lock}, because its token was too low", "Kleppmann 2016";
    ASKS_ALREADY = "asks-already", Ordinary, (lock: Item),
        "{me} is busy with lock {lock}",
        "{me} cannot request the lock on {lock}: it is already acquiring, holding or releasing it", "a choice of this simulation";
    WRITES_ALREADY = "writes-already", Ordinary, (lock: Item),
        "{me} already has a write in progress", "{me} cannot write to {lock} until its previous write is answered",
        "a choice of this simulation";
    HOLDS_NOT = "holds-not", Ordinary, (lock: Item),
        "{me} must lock {lock} first", "{me} does not hold the lock on {lock}, so the operation fails", "a choice of this simulation";
}

rules! { list SERVICE;
    GRANTS = "grants", Ordinary, (lock: Item, client: NodeId, token: u32, lease: Duration),
        "{me} grants {client} the lock, with token {token}",
        "{me} grants the lock on {lock} to {client} with a lease of {lease} and the next token, {token}", "Burrows 2006 §2.4";
    QUEUES = "queues", Ordinary, (lock: Item, client: NodeId, holder: NodeId),
        "{me} queues {client}: {holder} holds the lock",
        "{me} puts {client} in the queue for {lock}, because {holder} holds that lock", "a choice of this simulation";
    STILL_QUEUES = "still-queues", Background, (lock: Item, client: NodeId, holder: NodeId),
        "{me} keeps {client} in the queue", "{me} keeps {client} in the queue for {lock}, because {holder} holds that lock",
        "a choice of this simulation";
    TAKEN = "taken", Ordinary, (lock: Item, holder: NodeId),
        "{me} refuses: {holder} holds the lock",
        "{me} refuses the request: it has granted {lock} to {holder}, and Redlock has no queue", "Redis, Redlock step 2";
    DEADLOCK = "deadlock", TurningPoint, (lock: Item, client: NodeId, circle: ServerSet),
        "{me} detects a deadlock among {circle}",
        "{me} refuses to queue {client} for {lock}: {circle} would form a cycle in the wait-for graph, and wait forever",
        "Gray 1978 §5.7";
    LETS_EXTEND = "lets-extend", Background, (lock: Item, client: NodeId),
        "{me} renews {client}’s lease", "{me} renews {client}’s lease on {lock} for its full length",
        ["{client} owns the lock" / "{client} does not own the lock"], "Gray and Cheriton 1989 §2";
    REFUSES_EXTENSION = "refuses-extension", Ordinary, (lock: Item, client: NodeId),
        "{me} refuses to renew {client}’s lease", "{me} refuses to renew {client}’s lease on {lock}",
        ["the renewal is for the current lease" / "the renewal is not for a current lease"], "Redis, making the algorithm more reliable";
    RELEASES = "releases", Ordinary, (lock: Item, client: NodeId),
        "{me} frees lock {lock}", "{me} frees the lock on {lock}, which {client} has released",
        ["{client} owns the lock" / "{client} does not own the lock"], "Redis, correct implementation with a single instance";
    RELEASES_ANY = "releases-any", TurningPoint, (lock: Item, client: NodeId),
        "{me} lets {client}’s release end another lease",
        "{me} frees the lock on {lock} at {client}’s request, without checking the owner",
        ["the release is for the current lease" / "the release is not for the current lease; the node acts anyway"],
        "a faulty variant of Redis, correct implementation with a single instance";
    KEEPS = "keeps", Ordinary, (lock: Item, client: NodeId),
        "{me} ignores {client}’s release", "{me} leaves the lock on {lock} with its owner, although {client} asks to release it",
        ["the release is for the current lease" / "the release is not for the current lease"], "Redis, correct implementation with a single instance";
    LEASE_OVER = "lease-over", TurningPoint, (lock: Item, client: NodeId),
        "{me} ends {client}’s expired lease", "{me} frees the lock on {lock}: {client}’s lease has expired",
        ["the lease ran its full length" / "its timer was fired early"], "Gray and Cheriton 1989 §2";
    CLOCK_SAYS_OVER = "clock-says-over", TurningPoint, (lock: Item, client: NodeId),
        "{me} ends {client}’s lease by its wall clock",
        "{me} takes {lock} away from {client}: by its wall clock, the lease has expired",
        ["the lease timer has fired" / "the lease timer has not fired; the node acts anyway"],
        "a faulty variant of Gray and Cheriton 1989 §2";
}

rules! { list STORAGE;
    ANSWERS_AGAIN = "answers-again", Background, (client: NodeId),
        "{me} repeats its answer to {client}", "{me} recognises a duplicate write from {client}, and repeats its earlier answer",
        "a choice of this simulation";
    STORES = "stores", Ordinary, (lock: Item, client: NodeId, value: Word, token: u32, highest: u32),
        "{me} accepts {value} with token {token}", "{me} accepts {client}’s write and stores {value} in {lock}",
        ["token {token} ≥ {highest}, the highest seen so far" / "token {token} < {highest}, the highest seen so far"],
        "Kleppmann 2016";
    STORES_ANY = "stores-any", TurningPoint, (lock: Item, client: NodeId, value: Word),
        "{me} accepts {value} without checking the token", "{me} accepts {client}’s write and stores {value} in {lock}",
        ["its token is not below that of the last write" / "its token is below that of the last write; the node acts anyway"],
        "a faulty variant of Kleppmann 2016";
    HAS_NO_TOKENS = "has-no-tokens", TurningPoint, (lock: Item, client: NodeId, value: Word),
        "{me} accepts {value}: with Redlock, fencing cannot be used",
        "{me} accepts {client}’s write and stores {value} in {lock}: Redlock’s numbers need not rise, so it cannot check them",
        "Kleppmann 2016";
    FENCES_OFF = "fences-off", TurningPoint, (lock: Item, client: NodeId, value: Word, token: u32, highest: u32),
        "{me} rejects {value}: token {token} is stale",
        "{me} rejects {client}’s write of {value} to {lock}, because it has seen a higher fencing token",
        ["token {token} ≥ {highest}, the highest seen so far" / "token {token} < {highest}, the highest seen so far"],
        "Kleppmann 2016";
}
