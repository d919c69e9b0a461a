//! What conditions can say about Paxos: the values that its agents show, and its named situations.

use super::ghost::Ghost;
use super::message::{Proposal, Word};
use super::state::{Learner, Proposer};
use super::{Paxos, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{ActionSpec, Nodes, Situation, ValueSpec};
use playground_engine::toolkit::role_set::RoleSet;
use playground_engine::trace::Why;
use playground_engine::value::Value;

/// The forms of a value that may be absent.
const WORD: &str = "nothing|apple|banana|cherry|damson|elder|fig|grape|olive";

/// The forms of a proposal that may be absent. In the twin that shares ballots, a ballot names no proposer.
const PROPOSAL: &str = "nothing|{text} in {number}.{node}|{text} in {number}";

pub(super) const VALUES: &[ValueSpec] = &[
    // Proposers.
    ValueSpec::fact("ballot", "none|{number}.{node}|{number}"),
    ValueSpec::fact("wants", WORD),
    ValueSpec::fact("phase", "none|1, awaits promises|2, awaits acceptance|over, its value is chosen")
        .ordered(),
    ValueSpec::fact("promises report", PROPOSAL).ordered(),
    ValueSpec::fact("proposes", "apple|banana|cherry|damson|elder|fig|grape|olive"),
    ValueSpec::fact("highest round used", "{number}"),
    ValueSpec::fact("highest round seen", "{number}"),
    ValueSpec::fact("consecutive failures", "{number}"),
    ValueSpec::fact("known chosen value", WORD),
    // Acceptors.
    ValueSpec::fact("promised", "nothing|{number}.{node}|{number}"),
    ValueSpec::fact("accepted", PROPOSAL).ordered(),
    ValueSpec::fact("promised · accepted", "{text}").ordered(),
    // Learners.
    ValueSpec::fact("learned", WORD),
    ValueSpec::column("acceptor", "{node}", "{node}"),
    ValueSpec::column("ballot", "{node}", "–|{number}.{node}|{number}"),
    ValueSpec::column("value", "{node}", "–|apple|banana|cherry|damson|elder|fig|grape|olive"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Implied { phrase: "proposes {value}", rules: &["adopt", "adopt-same", "adopt-asked"] },
    ActionSpec::Implied { phrase: "starts phase 1", rules: &["prepare"] },
    ActionSpec::Implied { phrase: "learns that {value} is chosen", rules: &["learn-first"] },
    ActionSpec::Subkind { kind: "promise with a proposal", of: "promise" },
    ActionSpec::Route { from: "p", to: "a", kinds: &["prepare request", "accept request"] },
    ActionSpec::Route { from: "a", to: "p", kinds: &["promise", "promise with a proposal", "refusal"] },
    ActionSpec::Route { from: "a", to: "pl", kinds: &["accepted"] },
    ActionSpec::Route { from: "l", to: "p", kinds: &["ask"] },
];

pub(super) const SITUATIONS: &[Situation<Paxos>] = &[
    Situation::state(
        &[
            "there are duelling proposers",
            "dueling proposers",
            "the proposers duel",
            "two proposers duel",
            "a duel",
            "two proposers pre-empt each other",
            "two proposers preempt each other",
            "the proposers outbid each other",
            "a livelock",
            "the proposers livelock",
            "the proposers keep outbidding each other",
            "the proposers keep pre-empting each other",
        ],
        "No value is chosen, although one proposer, then another, then the first again has completed phase 1 in ever \
         higher ballots, and promises keep the first two of these proposals from being chosen.",
        has_duel,
    ),
    Situation::<Paxos>::state(
        &[
            "a value is chosen",
            "a value has been chosen",
            "a value is decided",
            "a proposal is chosen",
            "consensus is reached",
            "a decision is made",
            "consensus",
        ],
        "A majority of the acceptors has accepted the same proposal, whether or not any node knows it.",
        |_, ghost, _| !ghost.chosen.is_empty(),
    ),
    Situation::<Paxos>::state(
        &["apple is chosen", "apple is decided", "apple wins"],
        "A majority of the acceptors has accepted apple in one ballot.",
        |_, ghost, _| is_chosen(ghost, "apple"),
    ),
    Situation::<Paxos>::state(
        &["banana is chosen", "banana is decided", "banana wins"],
        "A majority of the acceptors has accepted banana in one ballot.",
        |_, ghost, _| is_chosen(ghost, "banana"),
    ),
    Situation::<Paxos>::state(
        &[
            "no value is chosen",
            "nothing is chosen",
            "no value has been chosen",
            "nothing is decided",
            "no value is decided",
        ],
        "No proposal has been accepted by a majority of the acceptors so far.",
        |_, ghost, _| ghost.chosen.is_empty(),
    ),
    Situation::<Paxos>::state(
        &[
            "two different values are chosen",
            "two values are chosen",
            "different values are chosen",
            "two values are decided",
            "a second value is chosen",
            "more than one value is chosen",
            "a chosen value changes",
        ],
        "Two proposals with different values have each been accepted by a majority of the acceptors.",
        |_, ghost, _| ghost.chosen.len() > 1,
    ),
    Situation::<Paxos>::state(
        &[
            "a value is chosen but no learner knows it",
            "a value is chosen but no learner knows",
            "a value is chosen but no learner has learned it",
            "a value is chosen but no learner has learnt it",
        ],
        "A value is chosen, and no running learner has learned it.",
        |paxos, ghost, nodes| ghost.chosen.iter().any(|chosen| !is_learned(paxos, nodes, chosen.value)),
    ),
    Situation::state(
        &[
            "a value is chosen but nobody knows it",
            "a value is chosen but nobody knows",
            "a value is chosen but no one knows it",
            "a value is chosen but no node knows it",
        ],
        "A value is chosen, and no running learner or proposer knows that it is.",
        has_unknown_choice,
    ),
    Situation::<Paxos>::state(
        &[
            "a learner learns a value",
            "a value is learned",
            "a value is learnt",
            "a learner has learned a value",
            "a learner has learnt a value",
        ],
        "A running learner has learned a value.",
        |paxos, _, nodes| learned(paxos, nodes).next().is_some(),
    ),
    Situation::state(
        &[
            "two acceptors accept different values",
            "two acceptors have accepted different values",
            "acceptors accept different values",
            "two acceptors hold different values",
            "the acceptors disagree",
        ],
        "The last proposals that two acceptors, running or crashed, have accepted have different values.",
        has_different_acceptances,
    ),
    Situation::state(
        &[
            "an acceptor changes its value",
            "an acceptor accepts two different values",
            "an acceptor accepts a second value",
            "an accepted value is overwritten",
            "an accepted value is replaced",
        ],
        "The last proposal that an acceptor has accepted has another value than one that it accepted before.",
        has_replaced_value,
    ),
    Situation::rule(
        &[
            "a proposer adopts another proposer's value",
            "a proposer adopts the value of another proposer",
            "a proposer proposes another proposer's value",
            "a proposer adopts someone else's value",
            "value adoption",
        ],
        "A proposer proposes the value that a promise reports from another proposer’s ballot, in place of a different \
         value of its own.",
        is_adoption,
    ),
    Situation::rule(
        &[
            "an acceptor rejects a proposal",
            "an acceptor refuses a proposal",
            "a proposal is rejected",
            "a proposal is refused",
            "an acceptor rejects an accept request",
            "an accept request is rejected",
        ],
        "An acceptor refuses an accept request in phase 2, because it has promised a higher ballot.",
        |why| why.is(&rules::REFUSE_ACCEPT),
    ),
    Situation::rule(
        &[
            "an acceptor rejects a prepare request",
            "an acceptor refuses a prepare request",
            "an acceptor rejects a prepare",
            "a prepare request is rejected",
            "a prepare is rejected",
            "an acceptor refuses to promise",
        ],
        "An acceptor refuses a prepare request in phase 1, because it has promised a higher ballot.",
        |why| why.is(&rules::REFUSE_PREPARE),
    ),
    Situation::rule(
        &[
            "a proposer is pre-empted",
            "a proposer is preempted",
            "a proposer is outbid",
            "a ballot is pre-empted",
            "a ballot is preempted",
            "a preemption",
            "a pre-emption",
        ],
        "A proposer receives a refusal of its current ballot from an acceptor that has promised a higher one.",
        |why| why.is(&rules::OUTBID),
    ),
    Situation::rule(
        &["a ballot times out", "a proposer times out", "a proposal times out", "a round times out"],
        "A proposer’s ballot timeout fires before it has seen a majority accept its proposal.",
        |why| why.is(&rules::TIMED_OUT),
    ),
    Situation::rule(
        &["an acceptor promises", "an acceptor makes a promise"],
        "An acceptor answers a prepare request with a new promise.",
        |why| why.is(&rules::PROMISE) || why.is(&rules::PROMISE_ACCEPTED),
    ),
    Situation::rule(
        &[
            "a promise reports an accepted value",
            "a promise carries an accepted value",
            "a promise carries a previously accepted value",
        ],
        "An acceptor that has accepted a proposal makes a new promise.",
        |why| why.is(&rules::PROMISE_ACCEPTED),
    ),
    Situation::rule(
        &["a proposer succeeds", "a proposer wins", "a ballot succeeds"],
        "A proposer sees that a majority has accepted its proposal, whose value it may have adopted.",
        |why| why.is(&rules::CHOSEN),
    ),
    Situation::condition(
        &[
            "a learner learns a value that is not chosen",
            "a learner learns a wrong value",
            "a learner learns a value that was never chosen",
        ],
        "The property learned-is-chosen fails.",
        "learned-is-chosen has failed",
    ),
];

/// Looks for the duel of Lamport 2001 §2.4 among the proposals, which the ghost keeps in the order of their ballots.
fn has_duel(paxos: &Paxos, ghost: &Ghost, nodes: &Nodes<Paxos>) -> bool {
    if !ghost.chosen.is_empty() {
        return false;
    }
    // Bit `i` is proposer `i`. `failed`: it has a failed proposal. `overtaken`: another proposer's higher proposal failed, too.
    let (mut failed, mut overtaken) = (0_u32, 0_u32);
    for &(proposal, accepted) in ghost.proposals() {
        let Some(owner) = proposal.ballot.owner else { continue };
        let bit = 1_u32 << owner.index();
        if overtaken & bit != 0 {
            return true;
        }
        if !can_be_chosen(paxos, nodes, proposal, accepted) {
            overtaken |= failed & !bit;
            failed |= bit;
        }
    }
    false
}

/// Returns whether a majority of the acceptors has accepted a proposal or may still do so.
fn can_be_chosen(paxos: &Paxos, nodes: &Nodes<Paxos>, proposal: Proposal, accepted: RoleSet) -> bool {
    let may_accept =
        |id: NodeId| paxos.acceptor_of(nodes, id).is_none_or(|disk| disk.may_answer(proposal.ballot));
    let count =
        paxos.acceptors().enumerate().filter(|&(place, id)| accepted.has(place) || may_accept(id)).count();
    count >= paxos.majority()
}

fn is_chosen(ghost: &Ghost, word: &str) -> bool {
    ghost.chosen.iter().any(|chosen| matches!(chosen.value.into(), Value::Word(own) if *own == word))
}

/// Returns the values that running learners have learned.
fn learned<'a>(paxos: &Paxos, nodes: &'a Nodes<Paxos>) -> impl Iterator<Item = Word> + use<'a> {
    paxos.learners().filter_map(move |id| nodes.playing::<Learner>(id)?.learned)
}

fn is_learned(paxos: &Paxos, nodes: &Nodes<Paxos>, value: Word) -> bool {
    learned(paxos, nodes).any(|own| own == value)
}

fn has_unknown_choice(paxos: &Paxos, ghost: &Ghost, nodes: &Nodes<Paxos>) -> bool {
    let known = || (0..paxos.proposers).filter_map(|at| nodes.playing::<Proposer>(NodeId::at(at))?.chosen);
    ghost
        .chosen
        .iter()
        .any(|chosen| !is_learned(paxos, nodes, chosen.value) && known().all(|own| own != chosen.value))
}

fn has_different_acceptances(paxos: &Paxos, _: &Ghost, nodes: &Nodes<Paxos>) -> bool {
    let mut accepted = paxos.acceptors().filter_map(|id| paxos.acceptor_of(nodes, id)?.accepted);
    let Some(first) = accepted.next() else { return false };
    accepted.any(|other| other.value != first.value)
}

fn has_replaced_value(paxos: &Paxos, ghost: &Ghost, nodes: &Nodes<Paxos>) -> bool {
    paxos.acceptors().enumerate().any(|(place, id)| {
        let Some(last) = paxos.acceptor_of(nodes, id).and_then(|disk| disk.accepted) else { return false };
        ghost
            .proposals()
            .iter()
            .any(|(proposal, accepted)| accepted.has(place) && proposal.value != last.value)
    })
}

/// Returns whether `why` records the adoption of another proposer's value. A value from the proposer's own ballot does not count.
fn is_adoption(why: &Why) -> bool {
    let [_, ballot, reported, ..] = why.values;
    let is_own = matches!((ballot, reported), (Value::Ballot(_, Some(me)), Value::Ballot(_, Some(owner))) if me == owner);
    why.is(&rules::ADOPT) && !is_own
}
