//! Ballots, values and messages of Paxos.

use playground_engine::prelude::*;
use playground_engine::toolkit::proposal;

words! {
    /// A value that can be proposed.
    pub enum Word {
        Apple = "apple", Banana = "banana", Cherry = "cherry", Damson = "damson",
        Elder = "elder", Fig = "fig", Grape = "grape", Olive = "olive",
    }
}

/// A proposal number (2001 §2.2), called a ballot number in the 1998 paper: a round and the proposer that owns it, compared by
/// round first. Displayed as `2.p1`.
///
/// "Different proposals have different numbers" (2001 §2.2): the owner distinguishes ballots of the same round. Only a faulty
/// variant omits the owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The round, from 1.
    pub round: u32,
    /// The proposer it belongs to. `None` only in the twin whose ballots are not unique.
    pub owner: Option<NodeId>,
}

impl From<Ballot> for Value {
    fn from(Ballot { round, owner }: Ballot) -> Self {
        Self::Ballot(round, owner)
    }
}

/// A proposal: a number and a value (2001 §2.2). Displayed as `apple in 2.p1`.
pub type Proposal = proposal::Proposal<Ballot, Word>;

messages! { list MESSAGES as PREP PROM ACC ACCD NO ASK PROP;
    /// The messages of the agents (2001 §2.2, §2.3). In the first paper: NextBallot, LastVote, BeginBallot, Voted.
    #[derive(Copy)]
    pub enum Msg;
    /// Phase 1 (a): a proposer asks an acceptor for a promise.
    Prepare { ballot: Ballot }: A "PREP" "prepare request", "ballot {ballot}";
    /// Phase 1 (b): an acceptor promises to accept nothing below this ballot, and reports the highest-numbered proposal it has
    /// accepted, if any.
    Promise { ballot: Ballot, accepted: Option<Proposal> }: A reply "PROM" "promise", "ballot {ballot}, nothing accepted"
        or if (accepted.is_some()) A reply "PROP" "promise with a proposal", "ballot {ballot}, accepted {accepted}";
    /// Phase 2 (a): a proposer asks an acceptor to accept a proposal.
    Accept { ballot: Ballot, value: Word }: B "ACC" "accept request", "{value} in {ballot}";
    /// Phase 2 (b): an acceptor tells that it has accepted a proposal.
    Accepted { ballot: Ballot, value: Word }: B reply "ACCD" "accepted", "{value} in {ballot}";
    /// An acceptor tells a proposer that it promised a higher ballot, so that it abandons its own (2001 §2.2).
    Refused { ballot: Ballot, promised: Ballot }: D reply "NO" "refusal", "ballot {ballot}, has promised {promised}";
    /// A learner that knows of no chosen value asks a proposer to issue a proposal (2001 §2.3).
    Ask: C "ASK" "ask", "what is chosen?";
}
