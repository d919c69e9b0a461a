//! The guided tour of the distributed lock, for beginners.

use playground_engine::prelude::*;

/// In the tour, a client pauses until its lease has expired, and its late write is rejected.
pub(super) static TOUR: Tour = Tour {
    params: &[("job-ms", 0), ("lease-ms", 200), ("retry-ms", 50)],
    seed: 1,
    tempo: 50,
    charts: &["Who holds the lock on x"],
    ..Tour::of(STEPS)
};

/// The client that is paused.
const SLEEPER: NodeId = NodeId(0);
/// The client that writes while the first client is paused.
const OTHER: NodeId = NodeId(1);
/// The storage node.
const STORAGE: NodeId = NodeId(3);

/// Index of the operation that requests a lock.
const LOCK: u8 = 0;
/// Index of the operation that writes a value.
const WRITE: u8 = 1;
/// The operation argument for lock x.
const X: u64 = 0;
/// The operation argument for “cat”, which the paused client writes.
const CAT: u64 = 0;
/// The operation argument for “dog”, which the other client writes.
const DOG: u64 = 1;

tour_steps! { list STEPS;
    |_| Some(STORAGE) =>
        "A distributed lock makes clients take turns. Here c1 and c2 both want to write x, which {who} stores.",
        does |_| vec![ask(SLEEPER, LOCK, &[X])];
    |_| Some(SLEEPER) =>
        "So {who} first asks the lock service l1 for the lock. Only its holder may write.";
    |seen| Some(SLEEPER).filter(|id| has_lock(seen, *id)) =>
        "{who} gets the lock for a limited time, a lease, and a number: token 1. Your turn: pause {who}.",
        turn "Pause {who}", |_| vec![Command::Pause(SLEEPER)];
    |seen| Some(SLEEPER).filter(|id| is(seen, *id, Status::Paused)) =>
        "{who} is frozen, and cannot see its lease running out. Now c2 asks for the lock.", does |_| vec![ask(OTHER, LOCK, &[X])];
    |seen| Some(OTHER).filter(|id| has_lock(seen, *id)) =>
        "c1’s lease has expired. {who} gets the lock with token 2, and writes “dog”.", does |_| vec![ask(OTHER, WRITE, &[X, DOG])];
    |seen| is_written(seen).then_some(SLEEPER) =>
        "x is now “dog”. Resume {who}: it still believes that it holds the lock.",
        turn "Resume {who}", |_| vec![Command::Resume(SLEEPER)];
    |seen| Some(SLEEPER).filter(|id| is(seen, *id, Status::Up)) =>
        "{who} carries on as if nothing had happened, and writes “cat” with token 1.", does |_| vec![ask(SLEEPER, WRITE, &[X, CAT])];
    |seen| has_ended(seen, SLEEPER).then_some(STORAGE) =>
        "{who} has already seen token 2, so it rejects the write with token 1. This check is called fencing.";
    |_| Some(STORAGE) =>
        "The rule: a lease can expire without its holder noticing, so the storage must check a fencing token on every write.";
}

fn is(seen: &TourContext<'_>, id: NodeId, status: Status) -> bool {
    seen.node(id).is_some_and(|node| node.status == status)
}

/// Returns whether a client believes that it holds the lock.
fn has_lock(seen: &TourContext<'_>, id: NodeId) -> bool {
    seen.node(id).is_some_and(|node| ["holder", "wrongly sure"].contains(&&*node.view.role))
}

/// Returns whether the storage holds a value.
fn is_written(seen: &TourContext<'_>) -> bool {
    seen.node(STORAGE).is_some_and(|node| node.view.headline.is_some())
}

/// Returns whether a client's last operation has completed, successfully or not.
fn has_ended(seen: &TourContext<'_>, id: NodeId) -> bool {
    seen.session.operations().iter().rfind(|own| own.node == id).is_some_and(|own| own.returned.is_some())
}
