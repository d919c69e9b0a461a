//! The rules a step can be explained with: a summary, a reason, the guards when true and when false, and the source.
//!
//! *Lamport* is *Paxos Made Simple* (2001), *Chandra* is *Paxos Made Live* (2007), *van Renesse* is *Paxos Made Moderately
//! Complex* (2015).

use super::state::{Ballot, ServerSet, Slot};
use playground_engine::id::NodeId;
use playground_engine::rule::Wording;
use playground_engine::rules;
use playground_engine::toolkit::client::ClientRules;
use playground_engine::value::Value;

rules! { list SERVER;
    // Phase 1.
    START = "start", Ordinary, (ballot: Ballot),
        "{me} restarts and waits for a leader",
        "{me} starts as a follower; it has promised ballot {ballot}, and does not yet know which slots are chosen", "Lamport 2001 §2.5";
    START_WITHOUT_PROMISE = "start-without-promise", Ordinary, (),
        "{me} waits for a leader",
        "{me} starts as a follower, with no promise on its disk", "Lamport 2001 §2.5";
    BEGIN_BALLOT = "begin-ballot", Ordinary, (ballot: Ballot, highest: Ballot, first: Slot),
        "{me} starts phase 1 to become the leader",
        "{me}’s leader timeout fires, and it begins ballot {ballot}, for all slots from {first} on",
        ["ballot {ballot} > {highest}, the highest it has seen" / "ballot {ballot} ≤ {highest}",
         "it has heard from no leader within the timeout" / "the timer was fired early"], "Lamport 2001 §3";
    SKIP_PHASE_1 = "skip-phase-1", TurningPoint, (ballot: Ballot, count: usize, majority: usize),
        "{me} becomes the leader without phase 1",
        "{me} leads ballot {ballot} without asking for promises",
        ["{count:promise} ≥ {majority}" / "{count:promise}, its own, but {majority} are needed; the node acts anyway"], "a faulty variant of Lamport 2001 §2.2";
    PROMISE = "promise", Ordinary, (candidate: NodeId, ballot: Ballot, promised: Ballot, first: Slot),
        "{me} sends {candidate} a promise that reports what it has accepted",
        "{me} promises ballot {ballot} to {candidate}, and reports what it has accepted from slot {first} on",
        ["ballot {ballot} ≥ {promised}, its promise so far" / "ballot {ballot} < {promised}"], "Lamport 2001 §2.2, §3";
    PROMISE_NOTHING = "promise-nothing", Ordinary, (candidate: NodeId, ballot: Ballot, promised: Ballot, first: Slot),
        "{me} sends {candidate} a promise",
        "{me} promises ballot {ballot} to {candidate}: it has accepted nothing from slot {first} on",
        ["ballot {ballot} ≥ {promised}, its promise so far" / "ballot {ballot} < {promised}"], "Lamport 2001 §2.2, §3";
    REFUSE_PREPARE = "refuse-prepare", Ordinary, (candidate: NodeId, ballot: Ballot, promised: Ballot),
        "{me} refuses {candidate}: this message is of ballot {ballot}, and it has promised {promised}",
        "{me} refuses ballot {ballot} from {candidate}: it has promised ballot {promised}",
        ["ballot {ballot} ≥ {promised}" / "ballot {ballot} < {promised}"], "Lamport 2001 §2.2";
    COUNT_PROMISE = "count-promise", Ordinary, (count: usize, servers: usize, ballot: Ballot, majority: usize, promisers: ServerSet),
        "{me} has {count} of the {majority:promise} it needs",
        "{me} has {count} of the {majority:promise} it needs for ballot {ballot}, from {promisers}", "Lamport 2001 §2.2";
    ELECTED = "elected", TurningPoint, (count: usize, servers: usize, ballot: Ballot, majority: usize, promisers: ServerSet),
        "{me} becomes the leader: a majority has promised",
        "{me} leads ballot {ballot}, with promises from {promisers}",
        ["{count} of {servers:promise}, {majority} needed" / "only {count} of {servers:promise}"], "Lamport 2001 §2.2, §3";
    LEARN_FROM_PROMISES = "learn-from-promises", Ordinary, (last: Slot),
        "{me} learns from a promise which slots are chosen",
        "{me} learns from a promise that all slots up to {last} are chosen", "a choice of this simulation";
    CANDIDATE_GIVES_WAY = "candidate-gives-way", Ordinary, (sender: NodeId, ballot: Ballot, own: Ballot),
        "{me} gives up: {sender} has seen a higher ballot",
        "{me} abandons its ballot {own}: {sender} has seen the higher ballot {ballot}",
        ["ballot {ballot} > {own}" / "ballot {ballot} ≤ {own}"], "Lamport 2001 §2.2";
    LEADER_GIVES_WAY = "leader-gives-way", TurningPoint, (sender: NodeId, ballot: Ballot, own: Ballot),
        "{me} steps down: {sender} has seen a higher ballot",
        "{me} is pre-empted and steps down: {sender} has seen the higher ballot {ballot}",
        ["ballot {ballot} > {own}" / "ballot {ballot} ≤ {own}"], "Lamport 2001 §2.2";
    IGNORE_LATE_PROMISE = "ignore-late-promise", Background, (sender: NodeId, ballot: Ballot),
        "{me} ignores a late promise from {sender}",
        "{me} ignores a promise from {sender} for ballot {ballot}: it is no longer waiting for it",
        ["it is in phase 1 of ballot {ballot}" / "it is not in phase 1 of ballot {ballot}"], "Lamport 2001 §2.2";
    IGNORE_PROMISE = "ignore-promise", Background, (sender: NodeId, ballot: Ballot),
        "{me} ignores a duplicate promise from {sender}",
        "{me} ignores a promise from {sender} for ballot {ballot}: it has already counted it",
        ["it is in phase 1 of ballot {ballot}" / "it is not in phase 1 of ballot {ballot}",
         "no promise from {sender} yet" / "it already has the promise from {sender}"], "Lamport 2001 §2.2";
    IGNORE_REFUSAL = "ignore-refusal", Background, (sender: NodeId, ballot: Ballot, promised: Ballot, own: Ballot),
        "{me} ignores a refusal of an old ballot",
        "{me} ignores that {sender} refused ballot {ballot}: it has no ballot to abandon because of that",
        ["it is a leader or a candidate" / "it is neither a leader nor a candidate",
         "ballot {promised} > {own}, its own promise" / "ballot {promised} ≤ {own}, its own promise"], "Lamport 2001 §2.2";

    // Phase 2.
    PROPOSE = "propose", Ordinary, (slot: Slot, ballot: Ballot, client: Option<NodeId>, first: Slot, window: u64),
        "{me} proposes the request from {client} in slot {slot}",
        "{me} proposes the request from {client} in slot {slot}, at ballot {ballot}",
        ["within the window of {window:slot} from {first} on" / "beyond the window of {window:slot} from {first} on"], "Lamport 2001 §3";
    PROPOSE_ADOPTED = "propose-adopted", Ordinary, (slot: Slot, accepted: Ballot, ballot: Ballot),
        "{me} re-proposes the value reported for slot {slot}",
        "{me} proposes in slot {slot}, at ballot {ballot}, the value accepted there at ballot {accepted}: it may already be \
         chosen",
        ["a promise reports a value in slot {slot}" / "no promise reports a value in slot {slot}"], "Lamport 2001 §2.2";
    PROPOSE_NO_OP = "propose-no-op", Ordinary, (slot: Slot, ballot: Ballot),
        "{me} fills the gap at slot {slot} with a no-op",
        "{me} proposes a no-op in slot {slot}, at ballot {ballot}, so that later slots can be applied",
        ["the promises report a value after slot {slot}, but none in it" / "a promise reports a value in slot {slot}"], "Lamport 2001 §3";
    SKIP_CHOSEN = "skip-chosen", Ordinary, (slot: Slot),
        "{me} skips slot {slot}, which it knows to be chosen",
        "{me} skips slot {slot}: it knew the chosen value before it took over", "Lamport 2001 §3";
    WINDOW_FULL = "window-full", Ordinary, (slot: Slot, window: u64),
        "{me} delays its next proposal: its window is full",
        "{me} delays its next proposal: slot {slot} is beyond its window",
        ["fewer than {window:slot is|slots are} open" / "{window:slot is|slots are} open, as many as the window allows"], "Lamport 2001 §3";
    ACCEPT = "accept", Ordinary, (leader: NodeId, ballot: Ballot, promised: Ballot, slot: Slot),
        "{me} accepts the proposal for slot {slot}",
        "{me} accepts the proposal from {leader} for slot {slot}, at ballot {ballot}",
        ["ballot {ballot} ≥ {promised}, its promise" / "ballot {ballot} < {promised}"], "Lamport 2001 §2.2";
    REFUSE_ACCEPT = "refuse-accept", Ordinary, (leader: NodeId, ballot: Ballot, promised: Ballot, slot: Slot),
        "{me} refuses {leader}: this message is of ballot {ballot}, and it has promised {promised}",
        "{me} refuses the proposal from {leader} for slot {slot}: it has promised ballot {promised}, and the proposal is from ballot {ballot}",
        ["ballot {ballot} ≥ {promised}" / "ballot {ballot} < {promised}"], "Lamport 2001 §2.2";
    COUNT_ACCEPTED = "count-accepted", Ordinary, (slot: Slot, count: usize, servers: usize, majority: usize, ballot: Ballot),
        "{me} has {count} of the {majority:acceptance} needed for slot {slot}",
        "{me} has {count} of the {majority:acceptance} needed for slot {slot}, at ballot {ballot}", "Lamport 2001 §2.2";
    IGNORE_LATE_ACCEPTED = "ignore-late-accepted", Background, (sender: NodeId, ballot: Ballot, slot: Slot),
        "{me} ignores a late acceptance from {sender}",
        "{me} ignores the acceptance from {sender} for slot {slot}: it is not the leader of ballot {ballot}",
        ["it leads ballot {ballot}" / "it does not lead ballot {ballot}"], "Lamport 2001 §2.2";
    IGNORE_ACCEPTED = "ignore-accepted", Background, (sender: NodeId, ballot: Ballot, slot: Slot),
        "{me} already has a majority for slot {slot}",
        "{me} ignores the acceptance from {sender} for slot {slot}, at ballot {ballot}: it no longer needs it",
        ["it leads ballot {ballot}" / "it does not lead ballot {ballot}",
         "slot {slot} is open" / "slot {slot} is chosen already"], "Lamport 2001 §2.2";
    CHOSEN = "chosen", TurningPoint, (slot: Slot, count: usize, servers: usize, majority: usize, ballot: Ballot, command: Value),
        "{me} learns that {command} is chosen for slot {slot}",
        "{me} learns that slot {slot} is chosen: a majority accepted its value at ballot {ballot}",
        ["accepted by {count} of {servers:server}, {majority} needed" / "accepted by only {count} of {servers:server}"], "Lamport 2001 §2.2";
    WAITS_FOR_GAP = "waits-for-gap", Ordinary, (slot: Slot, missing: Slot),
        "{me} cannot apply slot {slot} before slot {missing}",
        "{me} does not apply slot {slot} yet: slots are applied in order, and it does not know slot {missing} to be chosen",
        ["all slots before {slot} are chosen" / "slot {missing} is not known to be chosen"], "Lamport 2001 §3";
    HEARTBEAT_DUE = "heartbeat-due", Background, (ballot: Ballot, chosen: Slot),
        "{me} sends heartbeats",
        "{me} tells the others that it still leads ballot {ballot}, and that slots up to {chosen} are chosen", "van Renesse 2015 §3";
    PROPOSE_AGAIN = "propose-again", Ordinary, (slot: Slot),
        "{me} resends its unanswered proposals",
        "{me} resends overdue proposals that it does not know to be chosen, from slot {slot} on", "a choice of this simulation";

    // Learning.
    HEARTBEAT = "heartbeat", Background, (leader: NodeId, ballot: Ballot, promised: Ballot),
        "{me} receives a heartbeat from its leader",
        "{me} receives a heartbeat from {leader}, and resets its leader timeout",
        ["ballot {ballot} ≥ {promised}, its promise" / "ballot {ballot} < {promised}"], "van Renesse 2015 §3";
    REFUSE_LEADER = "refuse-leader", Ordinary, (leader: NodeId, ballot: Ballot, promised: Ballot),
        "{me} does not follow {leader}: this message is of ballot {ballot}, and it has promised {promised}",
        "{me} does not follow {leader}: it has promised ballot {promised}",
        ["ballot {ballot} ≥ {promised}" / "ballot {ballot} < {promised}"], "Lamport 2001 §2.2";
    LEARN = "learn", Ordinary, (last: Slot, ballot: Ballot),
        "{me} learns that slots up to {last} are chosen",
        "{me} learns from the leader that all slots up to {last} are chosen",
        ["accepted there at the leader's ballot {ballot}" / "not all accepted at the leader's ballot {ballot}; the node acts anyway"], "Lamport 2001 §2.3";
    LEARN_BEYOND_GAP = "learn-beyond-gap", Ordinary, (slot: Slot, missing: Slot, ballot: Ballot),
        "{me} learns that slot {slot} is chosen, beyond a gap",
        "{me} learns from the leader that slot {slot} is chosen, beyond the gap at slot {missing}",
        ["accepted there at the leader's ballot {ballot}" / "not accepted at the leader's ballot {ballot}; the node acts anyway"], "Lamport 2001 §3";
    LEARN_SEVERAL_BEYOND_GAP = "learn-several-beyond-gap", Ordinary, (count: usize, last: Slot, missing: Slot, ballot: Ballot),
        "{me} learns that {count} slots are chosen, beyond a gap",
        "{me} learns from the leader that {count} slots are chosen beyond the gap at slot {missing}; the last is slot {last}",
        ["accepted there at the leader's ballot {ballot}" / "not all accepted at the leader's ballot {ballot}; the node acts anyway"], "Lamport 2001 §3";
    UNSURE = "unsure", Ordinary, (slot: Slot, accepted: Ballot, ballot: Ballot),
        "{me} knows that slot {slot} is chosen, but not its value",
        "{me} hears that slot {slot} is chosen, but the value that it accepted there may not be the chosen one",
        ["accepted at the leader's ballot {ballot}" / "accepted at ballot {accepted}, not {ballot}"], "Lamport 2001 §2.3";
    LACKS = "lacks", Ordinary, (slot: Slot, accepted: Ballot, ballot: Ballot),
        "{me} is missing the chosen value of slot {slot}",
        "{me} hears that slot {slot} is chosen, but has accepted nothing there",
        ["accepted at the leader's ballot {ballot}" / "nothing accepted in slot {slot}"], "Lamport 2001 §2.3";
    CATCH_UP = "catch-up", Ordinary, (leader: NodeId, first: Slot, chosen: Slot),
        "{me} asks {leader} for the slots it missed",
        "{me} asks {leader} for the chosen values from slot {first} on",
        ["slots up to {chosen} are chosen, and it does not know slot {first}" / "it knows every chosen value"], "Chandra 2007 §4.2";
    SEND_DECISIONS = "send-decisions", Ordinary, (follower: NodeId, last: Slot),
        "{me} sends {follower} the slots it missed",
        "{me} sends {follower} the chosen values up to slot {last}", "Chandra 2007 §4.2";
    IGNORE_CATCH_UP = "ignore-catch-up", Background, (follower: NodeId),
        "{me} ignores {follower}: it is no longer the leader",
        "{me} ignores the catch-up request from {follower}: only the leader answers those",
        ["it is the leader" / "it is not the leader"], "Chandra 2007 §4.2";
    TAKE_DECISIONS = "take-decisions", Ordinary, (leader: NodeId, last: Slot, ballot: Ballot, promised: Ballot),
        "{me} catches up from {leader}",
        "{me} receives the chosen values up to slot {last} from {leader}",
        ["ballot {ballot} ≥ {promised}, its promise" / "ballot {ballot} < {promised}"], "Chandra 2007 §4.2";
    IGNORE_DECISION = "ignore-decision", Background, (leader: NodeId, ballot: Ballot, promised: Ballot),
        "{me} ignores {leader}: this message is of ballot {ballot}, and it has promised {promised}",
        "{me} ignores the chosen values from {leader}: it has promised ballot {promised}",
        ["ballot {ballot} ≥ {promised}" / "ballot {ballot} < {promised}"], "Lamport 2001 §2.2";
    APPLY = "apply", Background, (last: Slot),
        "{me} applies its log up to slot {last}",
        "{me} applies its log up to slot {last} to its state machine",
        ["all slots up to {last} are chosen" / "not all slots up to {last} are chosen"], "Lamport 2001 §3";
    APPLY_OVER_GAP = "apply-over-gap", TurningPoint, (slot: Slot, missing: Slot),
        "{me} applies slot {slot} before slot {missing}",
        "{me} applies slot {slot} immediately, skipping the gap at slot {missing}",
        ["all slots before {slot} are chosen" / "slot {missing} is not known to be chosen; the node acts anyway"],
        "a faulty variant of Lamport 2001 §3";

    // Clients.
    REPLY_APPLIED = "reply-applied", Ordinary, (client: NodeId, sequence: u32),
        "{me} replies to {client}",
        "{me} replies to {client}: its request {sequence} is applied", "Lamport 2001 §3";
    REPLY_AGAIN = "reply-again", Ordinary, (client: NodeId, sequence: u32),
        "{me} repeats its reply to {client}",
        "{me} repeats its reply to {client}: request {sequence} has already been applied",
        ["request {sequence} is new" / "request {sequence} was applied before"], "van Renesse 2015 §2";
    IGNORE_OLD_COMMAND = "ignore-old-command", Background, (client: NodeId, sequence: u32),
        "{me} ignores an old request from {client}",
        "{me} ignores request {sequence} from {client}: a later one has already been applied",
        ["request {sequence} is new" / "request {sequence} is old"], "van Renesse 2015 §2";
    IGNORE_OPEN = "ignore-open", Background, (client: NodeId, sequence: u32, slot: Slot),
        "{me} ignores a duplicate request from {client}",
        "{me} already has request {sequence} from {client} in slot {slot}", "van Renesse 2015 §2";
    IGNORE_WAITING = "ignore-waiting", Background, (client: NodeId, sequence: u32),
        "{me} ignores a duplicate request from {client}",
        "{me} already has request {sequence} from {client} in its queue", "van Renesse 2015 §2";
    WAITING_FULL = "waiting-full", Ordinary, (client: NodeId, sequence: u32),
        "{me} drops the request from {client}: its queue is full",
        "{me} has no room for request {sequence} from {client}, which must retry",
        ["the queue has room" / "the queue is full"], "van Renesse 2015 §2";
    REDIRECT = "redirect", Ordinary, (client: NodeId, leader: NodeId),
        "{me} redirects {client} to {leader}",
        "{me} redirects {client} to {leader}, which it believes is the leader",
        ["it is the leader" / "it is not the leader"], "Lamport 2001 §3";
    REDIRECT_UNKNOWN = "redirect-unknown", Ordinary, (client: NodeId),
        "{me} rejects {client}: it knows of no leader",
        "{me} rejects the request from {client}: it is not the leader, and does not know who is",
        ["it is the leader" / "it is not the leader"], "Lamport 2001 §3";
}

/// All rules, for the protocol's description.
pub(super) const ALL: &[&[&Wording]] = &[SERVER, &CLIENT.all()];

/// The rules of clients.
pub(super) static CLIENT: ClientRules =
    ClientRules::new("Lamport 2001 §3", "van Renesse 2015 §3", "van Renesse 2015 §2");
