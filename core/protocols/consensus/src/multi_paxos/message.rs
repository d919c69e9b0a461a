//! The messages of Multi-Paxos, and what they carry.

use super::machine::Call;
use super::state::{Ballot, Slot};
use playground_engine::id::NodeId;
use playground_engine::messages;
use playground_engine::protocol::given::NAME_LETTERS_MAX;
use playground_engine::protocol::{Member, Payload};
pub use playground_engine::toolkit::client::{ClientReply, ClientRequest, ReplyOutcome};
use playground_engine::value::{Phrase, Say};
use playground_engine::view::Fact;
use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

messages! { list MESSAGES;
    /// The messages of the nodes. Every message of a proposer carries its ballot, and `chosen`: every slot up to that one is
    /// chosen.
    pub enum Msg;
    /// Phase 1a: a candidate asks for promises, for all slots from the first that it does not know to be chosen (Lamport 2001 §2.2,
    /// §3).
    Prepare { ballot: Ballot, from "from slot": Slot }: A "1A" "Prepare", "ballot {ballot}, from slot {from} on";
    /// Phase 1b: an acceptor promises, and tells what it has accepted (§2.2, §3).
    Promise(promise: Promise): A reply "1B" "Promise";
    /// Phase 2a: a leader proposes a command in a slot (§2.2).
    Accept { ballot: Ballot, slot: Slot, command: Command, chosen "chosen up to": Slot }: B "2A" "Accept",
        "ballot {ballot}, slot {slot}: {command}";
    /// Phase 2b: an acceptor has accepted it (§2.2, §2.3).
    Accepted { ballot: Ballot, slot: Slot }: B reply "2B" "Accepted", "ballot {ballot}, slot {slot}";
    /// An acceptor has promised a higher ballot (§2.2: it should inform the proposer).
    Refused { ballot: Ballot, promised: Ballot }: C reply "NO" "Refused", "ballot {ballot}, promised {promised}";
    /// A leader shows that it is alive, and reports which slots are chosen (van Renesse and Altinbuken 2015 §3).
    Heartbeat(heartbeat: Heartbeat): E "HB" "heartbeat";
    /// A follower lacks chosen commands from a slot on (Chandra et al. 2007 §4.2, catch-up).
    CatchUp { from "from slot": Slot }: C "CU" "CatchUp", "from slot {from} on";
    /// A leader sends chosen commands.
    Decision(decision: Decision): C reply "DEC" "Decision";
    /// A client asks for a command.
    ClientRequest(request: ClientRequest): D "REQ" "ClientRequest";
    /// A server answers a client.
    ClientReply(reply: ClientReply): D reply "REP" "ClientReply"
        or if (matches!(reply.outcome, ReplyOutcome::NotLeader { .. })) D reply "ELSE" "not the leader";
}

/// Phase 1b.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Promise {
    /// The ballot promised.
    pub ballot: Ballot,
    /// Every slot up to this one is chosen, as the acceptor knows.
    pub chosen: Slot,
    /// The commands that the acceptor has accepted, starting at the slot named in the Prepare.
    pub votes: List<Vote>,
}

impl Payload for Promise {
    fn summary(&self, _: &[Member]) -> String {
        let accepted = match &self.votes[..] {
            [] => "nothing accepted".into(),
            [vote] => format!("accepted in slot {}", vote.slot),
            votes => format!("accepted in {} slots", votes.len()),
        };
        format!("ballot {}, {accepted}", self.ballot)
    }

    fn fields(&self) -> Vec<Fact> {
        let vote = |v: &Vote| format!("slot {}, ballot {}: {}", v.slot, v.ballot, v.command);
        vec![
            Fact::new("ballot", self.ballot),
            Fact::new("accepted", self.votes.listed(vote)),
            Fact::new("chosen up to", self.chosen),
        ]
    }
}

/// A command accepted in a slot, and at which ballot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The slot.
    pub slot: Slot,
    /// The ballot.
    pub ballot: Ballot,
    /// The command.
    pub command: Command,
}

/// A leader's sign of life, with the slots that it knows to be chosen.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Heartbeat {
    /// The leader's ballot.
    pub ballot: Ballot,
    /// Every slot up to this one is chosen.
    pub chosen: Slot,
    /// The chosen slots above `chosen`, in ascending order.
    pub beyond_gap: List<Slot>,
}

impl Payload for Heartbeat {
    fn summary(&self, _: &[Member]) -> String {
        let Self { ballot, chosen, beyond_gap } = self;
        let more = if beyond_gap.is_empty() {
            String::new()
        } else {
            format!(", and also {}", slot_ranges(beyond_gap.iter()))
        };
        format!("ballot {ballot}, chosen up to {chosen}{more}")
    }

    fn fields(&self) -> Vec<Fact> {
        let mut facts = vec![Fact::new("ballot", self.ballot), Fact::new("chosen up to", self.chosen)];
        if !self.beyond_gap.is_empty() {
            facts.push(Fact::new("chosen beyond a gap", slot_ranges(self.beyond_gap.iter())));
        }
        facts
    }
}

/// Formats ascending slots, with consecutive slots as a range: `2–4, 7`.
pub(super) fn slot_ranges<'a>(slots: impl IntoIterator<Item = &'a Slot>) -> String {
    let slots = Vec::from_iter(slots.into_iter().copied());
    let ranges = slots.chunk_by(|slot, next| slot + 1 == *next).map(|range| match range {
        [first, .., last] => format!("{first}–{last}"),
        _ => range[0].to_string(),
    });
    ranges.collect::<Vec<_>>().join(", ")
}

/// Chosen commands.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Decision {
    /// The leader's ballot.
    pub ballot: Ballot,
    /// Slot of the first command.
    pub first: Slot,
    /// The chosen commands of consecutive slots, starting at `first`.
    pub commands: List<Command>,
    /// Every slot up to this one is chosen.
    pub chosen: Slot,
}

impl Payload for Decision {
    fn summary(&self, _: &[Member]) -> String {
        let Self { ballot, first, commands, .. } = self;
        match commands.len() as u64 {
            0 => format!("ballot {ballot}, nothing chosen from slot {first} on"),
            1 => format!("ballot {ballot}, slot {first}"),
            count => format!("ballot {ballot}, slots {first}–{}", first + count - 1),
        }
    }

    fn fields(&self) -> Vec<Fact> {
        vec![
            Fact::new("ballot", self.ballot),
            Fact::new("first slot", self.first),
            Fact::new("commands", self.commands.listed(Command::to_string)),
            Fact::new("chosen up to", self.chosen),
        ]
    }
}

/// A command for the state machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Command {
    /// Leaves the state unchanged: what a new leader fills a gap with (Lamport 2001 §3).
    NoOp,
    /// A client's command with the client's session.
    Client {
        /// The client.
        client: NodeId,
        /// The client's serial number for this command.
        sequence: u32,
        /// The call.
        call: Call,
    },
    /// A command of a given state. It has only a name, and changes nothing.
    Given(Name),
}

/// The name of a given command, padded with zeros. Commands are copied often, so it needs no allocation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Name([u8; NAME_LETTERS_MAX]);

impl Name {
    /// Creates the name with the first letters of `text`, which must be ASCII.
    pub(super) fn new(text: &str) -> Self {
        Self(std::array::from_fn(|at| text.as_bytes().get(at).copied().unwrap_or(0)))
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(String::from_utf8_lossy(&self.0).trim_end_matches('\0'))
    }
}

impl Command {
    /// Returns whether this is the command of client `whose` with sequence number `number`.
    pub fn is(&self, whose: NodeId, number: u32) -> bool {
        matches!(self, Self::Client { client, sequence, .. } if (*client, *sequence) == (whose, number))
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoOp => write!(f, "no-op"),
            Self::Client { call, .. } => write!(f, "{call}"),
            Self::Given(name) => write!(f, "{name}"),
        }
    }
}

impl Say for Command {
    fn phrase(&self) -> Phrase {
        match self {
            Self::NoOp => "no-op".phrase(),
            Self::Client { call, .. } => call.phrase(),
            Self::Given(name) => name.to_string().phrase(),
        }
    }
}

/// An immutable list shared by the copies of a message. An empty list needs no allocation.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct List<T>(Option<Arc<[T]>>);

impl<T> FromIterator<T> for List<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut items = items.into_iter().peekable();
        Self(items.peek().is_some().then(|| items.collect()))
    }
}

impl<T> Deref for List<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        self.0.as_deref().unwrap_or_default()
    }
}

impl<T> List<T> {
    /// Formats the first `SHOWN` items with `item`, and counts the rest.
    fn listed(&self, item: impl Fn(&T) -> String) -> String {
        const SHOWN: usize = 8;
        let shown = self.iter().take(SHOWN).map(item).collect::<Vec<_>>().join("; ");
        match self.len() {
            0 => "nothing".into(),
            count if count > SHOWN => format!("{shown} and {} more", count - SHOWN),
            _ => shown,
        }
    }
}
