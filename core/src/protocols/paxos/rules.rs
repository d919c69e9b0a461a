//! The rules a step can be explained with: a sentence, its guards said both ways, and where the source says so. "2001" is
//! *Paxos Made Simple*.

use super::message::{Ballot, Word};
use crate::prelude::*;

rules! { list ALL;
    // Proposers: what they are asked for.
    START_PROPOSER = "start-proposer", Ordinary, (round: u32),
        "{me} is ready to propose",
        "{me} starts as a proposer; the highest round it knows to have used is {round}", "Lamport 2001 §2.5";
    START_PROPOSER_FORGETFUL = "start-proposer-forgetful", Ordinary, (),
        "{me} is back and has forgotten which ballots it used",
        "{me} starts as a proposer; whatever rounds it used before are forgotten", "the broken twin of Lamport 2001 §2.5";
    WISH = "wish", Ordinary, (value: Word),
        "{me} wants {value} and asks for promises",
        "{me} wants {value} to be chosen", "Lamport 2001 §2.1";
    WISH_JOINS = "wish-joins", Ordinary, (value: Word),
        "{me} wants {value} and has a ballot under way for it",
        "{me} wants {value} to be chosen; its ballot under way will propose it, if no value binds it", "Lamport 2001 §2.2";
    BUSY = "busy", Ordinary, (value: Word, own: Word),
        "{me} turns {value} down: it is still trying {own}",
        "{me} turns {value} down: it is still trying to have {own} chosen", "the playground's choice";
    KNOWN = "known", Ordinary, (chosen: Word),
        "{me} proposes nothing: {chosen} is chosen already",
        "{me} proposes nothing: it knows that {chosen} is chosen", "Lamport 2001 §2.1";
    ANSWER_CHOSEN = "answer-chosen", Ordinary, (chosen: Word),
        "{me} got its wish: {chosen}",
        "{me} answers: {chosen} is chosen, as was asked", "Lamport 2001 §2.1";
    ANSWER_OTHER = "answer-other", Ordinary, (chosen: Word, own: Word),
        "{me} did not get {own}: {chosen} is chosen",
        "{me} answers: {chosen} is chosen, not {own}", "Lamport 2001 §2.1";
    NOT_A_PROPOSER = "not-a-proposer", Ordinary, (),
        "{me} can't propose a value: only proposers do",
        "{me} can't propose a value: only proposers do", "Lamport 2001 §2.1";
    ASKED = "asked", Ordinary, (learner: NodeId),
        "{me} begins a ballot, so that {learner} hears what is chosen",
        "{me} issues a proposal so that {learner} can learn what is chosen", "Lamport 2001 §2.3";
    ASKED_BUSY = "asked-busy", Background, (learner: NodeId),
        "{me} has a ballot under way, which may tell {learner}",
        "{me} has a ballot under way, from which {learner} may learn what is chosen", "Lamport 2001 §2.3";

    // Proposers: phase 1.
    PREPARE = "prepare", Ordinary, (ballot: Ballot, highest: u32),
        "{me} asks every acceptor for a promise",
        "{me} begins ballot {ballot}: it asks every acceptor to promise it",
        ["its round is above {highest}, the highest that {me} knows of" / "its round is above {highest}, if nothing is forgotten, not checked",
         "no other ballot has its number" / "another ballot may have its number, not checked"], "Lamport 2001 §2.2, phase 1 (a)";
    OUT_OF_ROUNDS = "out-of-rounds", Ordinary, (),
        "{me} has no higher number left",
        "{me} has no higher round left to use", "the playground's choice";
    REPORTED = "reported", Ordinary, (acceptor: NodeId, value: Word, ballot: Ballot),
        "{me} hears that {acceptor} has accepted {value} before",
        "{me} hears that {acceptor} has accepted {value} in ballot {ballot}", "Lamport 2001 §2.2, phase 1 (b)";
    COUNT_PROMISE = "count-promise", Ordinary, (count: usize, ballot: Ballot, majority: usize),
        "{me} has {count} of the {majority:promise} it needs",
        "{me} has {count} of the {majority:promise} it needs for ballot {ballot}", "Lamport 2001 §2.2, phase 2 (a)";
    IGNORE_PROMISE = "ignore-promise", Background, (acceptor: NodeId, ballot: Ballot),
        "{me} needs the promise of {acceptor} no more",
        "{me} needs the promise of {acceptor} for ballot {ballot} no more", "Lamport 2001 §2.2";

    // Proposers: the adoption rule.
    ADOPT = "adopt", TurningPoint, (value: Word, ballot: Ballot, bound: Ballot, own: Option<Word>, count: usize, acceptors: usize),
        "{me} must propose {value}, not its own {own}",
        "{me} must propose {value} in ballot {ballot}, not its own {own}: so says the highest-numbered proposal that the promises report, {bound}",
        ["promises of {count} of {acceptors:acceptor}: a majority" / "promises of only {count} of {acceptors:acceptor}",
         "a promise reports {value}, accepted in {bound}" / "no promise reports an accepted proposal"], "Lamport 2001 §2.2, phase 2 (a)";
    ADOPT_SAME = "adopt-same", Ordinary, (value: Word, ballot: Ballot, bound: Ballot, own: Option<Word>, count: usize, acceptors: usize),
        "{me} must propose {value}, which it wants anyway",
        "{me} must propose {value} in ballot {ballot}, its own value too: so says the highest-numbered proposal that the promises report, {bound}",
        ["promises of {count} of {acceptors:acceptor}: a majority" / "promises of only {count} of {acceptors:acceptor}",
         "a promise reports {value}, accepted in {bound}" / "no promise reports an accepted proposal"], "Lamport 2001 §2.2, phase 2 (a)";
    ADOPT_ASKED = "adopt-asked", Ordinary, (value: Word, ballot: Ballot, bound: Ballot, own: Option<Word>, count: usize, acceptors: usize),
        "{me} must propose {value}",
        "{me} must propose {value} in ballot {ballot}: so says the highest-numbered proposal that the promises report, {bound}",
        ["promises of {count} of {acceptors:acceptor}: a majority" / "promises of only {count} of {acceptors:acceptor}",
         "a promise reports {value}, accepted in {bound}" / "no promise reports an accepted proposal"], "Lamport 2001 §2.2, phase 2 (a)";
    FREE_CHOICE = "free-choice", Ordinary, (own: Word, ballot: Ballot, count: usize, acceptors: usize),
        "{me} has enough promises and proposes {own}",
        "{me} may propose its own value {own} in ballot {ballot}: if promises are kept, nothing is or will be chosen in a lower ballot",
        ["promises of {count} of {acceptors:acceptor}: a majority" / "promises of only {count} of {acceptors:acceptor}",
         "no promise reports an accepted proposal" / "a promise reports an accepted proposal"], "Lamport 2001 §2.2, phase 2 (a)";
    IGNORE_ACCEPTED = "ignore-accepted", TurningPoint, (own: Word, ballot: Ballot, value: Word, bound: Ballot, count: usize, acceptors: usize),
        "{me} proposes {own}, although it should propose {value}",
        "{me} proposes its own value {own} in ballot {ballot}, although a promise reports {value}, accepted in {bound}",
        ["promises of {count} of {acceptors:acceptor}: a majority" / "promises of only {count} of {acceptors:acceptor}",
         "no promise reports an accepted proposal" / "a promise reports {value}, which should bind, not checked"], "the broken twin of Lamport 2001 §2.2, phase 2 (a)";
    NOTHING_TO_PROPOSE = "nothing-to-propose", Ordinary, (ballot: Ballot, count: usize, acceptors: usize),
        "{me} has nothing to propose",
        "{me} ends ballot {ballot} without a proposal: no promise reports one, and it has no value of its own",
        ["promises of {count} of {acceptors:acceptor}: a majority" / "promises of only {count} of {acceptors:acceptor}",
         "no promise reports an accepted proposal" / "a promise reports an accepted proposal"], "Lamport 2001 §2.2, phase 2 (a)";

    // Proposers: phase 2, and what becomes of a ballot.
    COUNT_ACCEPTED = "count-accepted", Ordinary, (value: Word, ballot: Ballot, count: usize, acceptors: usize, majority: usize),
        "{me} counts {count} of the {majority:acceptor} that {value} needs",
        "{me} has {count} of the {majority:acceptance} that choose {value} in ballot {ballot}", "Lamport 2001 §2.3";
    CHOSEN = "chosen", TurningPoint, (value: Word, ballot: Ballot, count: usize, acceptors: usize, majority: usize),
        "{me} sees that {value} is chosen",
        "{me} knows that {value} is chosen: a majority accepted it in ballot {ballot}",
        ["accepted by {count} of {acceptors}, {majority} needed" / "accepted by only {count} of {acceptors}"], "Lamport 2001 §2.2, §2.3";
    ACCEPTED_AFTER = "accepted-after", Background, (acceptor: NodeId, value: Word, ballot: Ballot),
        "{me} hears that {acceptor}, too, has accepted {value}",
        "{me} hears that {acceptor}, too, has accepted {value} in ballot {ballot}", "Lamport 2001 §2.3";
    IGNORE_ACCEPTED_LATE = "ignore-accepted-late", Background, (acceptor: NodeId, value: Word, ballot: Ballot),
        "{me} no longer counts for that ballot",
        "{me} counts no more for ballot {ballot}, in which {acceptor} has accepted {value}: that proposal is not its present one", "Lamport 2001 §2.2";
    IGNORE_ACCEPTED_IDLE = "ignore-accepted-idle", Background, (acceptor: NodeId, value: Word, ballot: Ballot),
        "{me} counts for no ballot now",
        "{me} does not count for ballot {ballot}, in which {acceptor} has accepted {value}: it has no ballot under way", "Lamport 2001 §2.2";
    OUTBID = "outbid", Ordinary, (acceptor: NodeId, ballot: Ballot, promised: Ballot),
        "{me} is outbid: {acceptor} has promised a higher ballot",
        "{me} is outbid: {acceptor} has promised ballot {promised}",
        ["its own {ballot} is not below {promised}" / "its own {ballot} is below {promised}"], "Lamport 2001 §2.2";
    IGNORE_REFUSAL = "ignore-refusal", Background, (acceptor: NodeId, ballot: Ballot, promised: Ballot),
        "{me} is refused in a ballot that is over",
        "{me} notes that {acceptor} has promised ballot {promised}; the refused ballot {ballot} is over for it", "Lamport 2001 §2.2";
    TIMED_OUT = "timed-out", Ordinary, (ballot: Ballot),
        "{me} hears no majority accept {ballot}, and will bid higher",
        "{me}’s ballot timeout fires: it knows of no majority that accepted in ballot {ballot}, and counts answers to it only until it begins another",
        ["waited for a ballot timeout" / "a hand fired it before its time"], "Lamport 2001 §2.4";
    AT_ONCE = "at-once", Ordinary, (),
        "{me} tries again at once",
        "{me} tries again at once", "Lamport 2001 §2.4";
    BACK_OFF = "back-off", Ordinary, (longest: Duration, failures: u8),
        "{me} holds back for a while, so that another can finish",
        "{me} backs off for a random time up to {longest}, so that another can finish: failure {failures} in a row", "Lamport 2001 §2.4";
    TRY_AGAIN = "try-again", Ordinary, (),
        "{me} tries again",
        "{me}’s back-off ends, and it tries again",
        ["waited as long as it drew" / "a hand ended it before its time"], "Lamport 2001 §2.4";

    // Acceptors.
    START_ACCEPTOR = "start-acceptor", Ordinary, (promised: Option<Ballot>),
        "{me} is ready to promise and accept",
        "{me} starts as an acceptor; highest ballot promised: {promised}; accepted: nothing", "Lamport 2001 §2.5";
    START_ACCEPTOR_ACCEPTED = "start-acceptor-accepted", Ordinary, (promised: Option<Ballot>, ballot: Ballot, value: Word),
        "{me} is back and still holds {value}",
        "{me} starts as an acceptor; highest ballot promised: {promised}; accepted: {value} in {ballot}", "Lamport 2001 §2.5";
    START_FORGETFUL = "start-forgetful", Ordinary, (),
        "{me} is back and has forgotten its promises",
        "{me} starts as an acceptor; whatever it promised before is forgotten", "the broken twin of Lamport 2001 §2.5";
    PROMISE = "promise", Ordinary, (proposer: NodeId, ballot: Ballot, promised: Option<Ballot>),
        "{me} gives {proposer} its promise",
        "{me} promises {proposer} to accept nothing below ballot {ballot}; it has accepted nothing so far",
        ["promised so far: {promised}; {ballot} is above it" / "promised so far: {promised}, if nothing is forgotten, not checked"], "Lamport 2001 §2.2, phase 1 (b)";
    PROMISE_ACCEPTED = "promise-accepted", Ordinary, (proposer: NodeId, ballot: Ballot, promised: Option<Ballot>, accepted: Ballot, value: Word),
        "{me} gives {proposer} its promise and tells it of {value}",
        "{me} promises {proposer} to accept nothing below ballot {ballot}, and reports that it accepted {value} in {accepted}",
        ["promised so far: {promised}; {ballot} is above it" / "promised so far: {promised}, if nothing is forgotten, not checked"], "Lamport 2001 §2.2, phase 1 (b)";
    // The paper answers greater numbers only; a request to prepare may come twice.
    PROMISE_AGAIN = "promise-again", Background, (proposer: NodeId, ballot: Ballot, promised: Option<Ballot>),
        "{me} repeats its promise to {proposer}",
        "{me} answers the same ballot again: it has promised {ballot}, tells {proposer} so, and has accepted nothing so far",
        ["promised so far: {promised}; {ballot} is the same" / "promised so far: {promised}; {ballot} is another"], "the playground's choice";
    PROMISE_AGAIN_ACCEPTED = "promise-again-accepted", Background, (proposer: NodeId, ballot: Ballot, promised: Option<Ballot>, accepted: Ballot, value: Word),
        "{me} repeats its promise to {proposer} and tells it of {value}",
        "{me} answers the same ballot again: it has promised {ballot}, tells {proposer} so, and reports that it accepted {value} in {accepted}",
        ["promised so far: {promised}; {ballot} is the same" / "promised so far: {promised}; {ballot} is another"], "the playground's choice";
    REFUSE_PREPARE = "refuse-prepare", Ordinary, (proposer: NodeId, ballot: Ballot, promised: Option<Ballot>),
        "{me} refuses {proposer}: it has promised a higher ballot",
        "{me} refuses {proposer} a promise for ballot {ballot}",
        ["promised so far: {promised}; {ballot} is not below it" / "promised so far: {promised}; {ballot} is below it"], "Lamport 2001 §2.2, phase 1 (b)";
    ACCEPT = "accept", Ordinary, (proposer: NodeId, ballot: Ballot, promised: Option<Ballot>, value: Word),
        "{me} accepts {value}",
        "{me} accepts {value} in ballot {ballot}",
        ["promised so far: {promised}; {ballot} is not below it" / "promised so far: {promised}, if nothing is forgotten, not checked"], "Lamport 2001 §2.2, phase 2 (b)";
    REFUSE_ACCEPT = "refuse-accept", TurningPoint, (proposer: NodeId, ballot: Ballot, promised: Option<Ballot>, value: Word),
        "{me} refuses {value}: it has promised a higher ballot",
        "{me} does not accept {value} of {proposer} in ballot {ballot}",
        ["promised so far: {promised}; {ballot} is not below it" / "promised so far: {promised}; {ballot} is below it"], "Lamport 2001 §2.2, phase 2 (b)";

    // Learners.
    START_LEARNER = "start-learner", Ordinary, (),
        "{me} waits to hear what is chosen",
        "{me} starts as a learner and knows nothing", "Lamport 2001 §2.3";
    COUNT_VOTE = "count-vote", Ordinary, (value: Word, ballot: Ballot, count: usize, acceptors: usize, majority: usize),
        "{me} counts {count} of the {majority:acceptor} that {value} needs",
        "{me} has {count} of the {majority:acceptance} that choose {value} in ballot {ballot}", "Lamport 2001 §2.3";
    LEARN = "learn", TurningPoint, (value: Word, ballot: Ballot, count: usize, acceptors: usize, majority: usize),
        "{me} learns that {value} is chosen",
        "{me} learns that {value} is chosen: a majority accepted it in ballot {ballot}",
        ["accepted by {count} of {acceptors}, {majority} needed" / "accepted by only {count} of {acceptors}"], "Lamport 2001 §2.3";
    LEARN_FIRST = "learn-first", TurningPoint, (value: Word, ballot: Ballot, count: usize, acceptors: usize, majority: usize),
        "{me} believes the first acceptor and takes {value} for chosen",
        "{me} takes {value} for chosen as soon as one acceptor has accepted it, in ballot {ballot}",
        ["accepted by {count} of {acceptors}, {majority} needed" / "accepted by only {count} of {acceptors}, {majority} needed, not checked"], "the broken twin of Lamport 2001 §2.3";
    VOTE_AFTER = "vote-after", Background, (acceptor: NodeId, value: Word, ballot: Ballot, learned: Word),
        "{me} hears that {acceptor}, too, has accepted {value}",
        "{me} hears that {acceptor} has accepted {value} in ballot {ballot}; it has learned {learned} before", "Lamport 2001 §2.3";
    IGNORE_VOTE = "ignore-vote", Background, (acceptor: NodeId, value: Word, ballot: Ballot),
        "{me} hears of no higher ballot from {acceptor}",
        "{me} ignores that {acceptor} has accepted {value} in ballot {ballot}: it knows of this or a higher one", "Lamport 2001 §2.3";
    ASK = "ask", Ordinary, (proposer: NodeId),
        "{me} has heard nothing and asks {proposer}",
        "{me} has learned nothing yet and has {proposer} issue a proposal", "Lamport 2001 §2.3";
}
