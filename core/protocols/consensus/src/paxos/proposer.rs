//! The proposer (2001 §2.2, phases 1 (a) and 2 (a); §2.4 for progress).

use super::message::{Ballot, Msg, Proposal, Word};
use super::state::{Choice, Phase, Proposer, THE_CHOICE, Timer, Wish, choice};
use super::{Paxos, rules};
use playground_engine::prelude::*;
use playground_engine::toolkit::role_set::RoleSet;
use playground_engine::toolkit::shown::Shown;

/// Position of the operation in `Meta::operations`.
pub(super) const PROPOSE: u8 = 0;

/// Number of consecutive failures after which the back-off stops growing.
const FAILURES_MAX: u8 = 6;

impl Plays<Proposer> for Paxos {
    /// The highest round that the proposer has used; 0 before the first. It is durable so that no ballot is used twice (§2.5).
    type Disk = u32;

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, round: u32) -> Proposer {
        match self.forgets_round {
            true => ctx.why(&rules::START_PROPOSER_FORGETFUL, [], ()),
            false => ctx.why(&rules::START_PROPOSER, [], round),
        }
        if round == 0 && self.propose_within_us > 0 {
            ctx.set_timer(Timer::Propose, MS, self.propose_within_us);
        }
        Proposer { round, heard: round, wish: None, phase: Phase::Idle, failures: 0, chosen: None }
    }

    fn durable(&self, p: &Proposer) -> u32 {
        if self.forgets_round { 0 } else { p.round }
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer, from: NodeId, msg: Msg) {
        match msg {
            Msg::Promise { ballot, accepted } => self.on_promise(ctx, p, from, ballot, accepted),
            Msg::Accepted { ballot, value } => self.on_accepted(ctx, p, from, Proposal { ballot, value }),
            Msg::Refused { ballot, promised } => self.on_refused(ctx, p, from, ballot, promised),
            Msg::Ask => self.on_ask(ctx, p, from),
            Msg::Prepare { .. } | Msg::Accept { .. } => {}
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer, timer: Timer) {
        match (timer, p.phase.ballot().filter(|_| p.phase.is_open())) {
            // No operation has asked for a value, so the proposer proposes its own.
            (Timer::Propose, _) => {
                let value = Word::ALL[ctx.me().index() % Word::ALL.len()];
                let operation = ctx.invoke(PROPOSE, vec![value as u64]);
                self.propose(ctx, p, Wish { value, operation });
            }
            (Timer::Ballot, Some(ballot)) => {
                ctx.why(&rules::TIMED_OUT, [!ctx.is_early()], ballot);
                self.try_again(ctx, p);
            }
            (Timer::BackOff, Some(_)) => {
                ctx.why(&rules::TRY_AGAIN, [!ctx.is_early()], ());
                self.begin_ballot(ctx, p);
            }
            _ => {}
        }
    }

    /// Handles the `propose` operation, whose argument is the value to propose.
    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer, operation: &Operation) {
        let value = operation.args.first().map_or(Word::Apple, |value| Word::at(*value));
        ctx.cancel_timer(Timer::Propose);
        self.propose(ctx, p, Wish { value, operation: operation.id });
    }
}

impl Paxos {
    fn propose(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer, wish: Wish) {
        match (p.chosen, p.wish) {
            (Some(chosen), _) => {
                ctx.why(&rules::KNOWN, [], chosen);
                answer(ctx, wish, chosen);
            }
            (None, Some(other)) => {
                ctx.why(&rules::BUSY, [], (wish.value, other.value));
                ctx.returned(wish.operation, Outcome::Fail);
            }
            (None, None) => {
                p.wish = Some(wish);
                if p.phase.is_open() {
                    ctx.why(&rules::WISH_JOINS, [], wish.value);
                } else {
                    ctx.why(&rules::WISH, [], wish.value);
                    self.begin_ballot(ctx, p);
                }
            }
        }
    }

    /// A learner asks for a proposal (§2.3).
    fn on_ask(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer, from: NodeId) {
        if p.phase.is_open() {
            return ctx.why(&rules::ASKED_BUSY, [], from);
        }
        ctx.why(&rules::ASKED, [], from);
        self.begin_ballot(ctx, p);
    }

    /// Phase 1 (a): sends prepare requests for a new ballot, above every round that the proposer has used or heard of.
    fn begin_ballot(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer) {
        let highest = p.heard.max(p.round);
        let Some(round) = highest.checked_add(1) else { return ctx.why(&rules::OUT_OF_ROUNDS, [], ()) };
        let ballot = Ballot { round, owner: (!self.shares_ballots).then_some(ctx.me()) };
        p.round = round;
        p.heard = round;
        let none = RoleSet::default();
        p.phase = Phase::Preparing { ballot, promises: none, refusals: none, reported: None };
        let holds = [!self.forgets_round, !self.shares_ballots && !self.forgets_round];
        ctx.why(&rules::PREPARE, holds, (ballot, highest));
        ctx.mark(MarkKind::NewTerm);
        ctx.cancel_timer(Timer::BackOff);
        ctx.set_timer(Timer::Ballot, self.ballot_timeout_us, self.ballot_timeout_us);
        for acceptor in self.acceptors() {
            ctx.send(acceptor, Msg::Prepare { ballot });
        }
    }

    /// Handles Promise: counts it and keeps the highest reported proposal. With a majority, starts phase 2 if there is a value to propose.
    fn on_promise(
        &self,
        ctx: &mut Ctx<'_, Self>,
        p: &mut Proposer,
        from: NodeId,
        of: Ballot,
        accepted: Option<Proposal>,
    ) {
        let Some(acceptor) = self.acceptor_number(from) else { return };
        let count = match &mut p.phase {
            Phase::Preparing { ballot, promises, reported, .. } if *ballot == of => {
                promises.insert(acceptor);
                *reported = (*reported).max(accepted);
                promises.count()
            }
            _ => return ctx.why(&rules::IGNORE_PROMISE, [], (from, of)),
        };
        if let Some(had) = accepted {
            ctx.why(&rules::REPORTED, [], (from, had.value, had.ballot));
        }
        if count < self.majority() {
            return ctx.why(&rules::COUNT_PROMISE, [], (count, of, self.majority()));
        }
        match self.value_for(ctx, p) {
            Some(value) => self.make_proposal(ctx, p, Proposal { ballot: of, value }),
            None => {
                p.phase = Phase::Idle;
                end_ballot(ctx, p);
            }
        }
    }

    /// The value that a ballot with a majority of promises must carry; `None` if there is nothing to propose.
    fn value_for(&self, ctx: &mut Ctx<'_, Self>, p: &Proposer) -> Option<Word> {
        let Phase::Preparing { ballot, promises, reported, .. } = p.phase else { return None };
        let own = p.wish.map(|wish| wish.value);
        let (count, n) = (promises.count(), self.n);
        match (choice(reported, own), own) {
            (Choice::Nothing, _) => {
                ctx.why(&rules::NOTHING_TO_PROPOSE, [true, true], (ballot, count, n));
                None
            }
            (Choice::Free(own), _) => {
                ctx.why(&rules::FREE_CHOICE, [true, true], (own, ballot, count, n));
                Some(own)
            }
            (Choice::Bound(had), Some(own)) if self.ignores_accepted && own != had.value => {
                let values = (own, ballot, had.value, had.ballot, count, n);
                ctx.why(&rules::IGNORE_ACCEPTED, [true, false], values);
                Some(own)
            }
            (Choice::Bound(had), own) => {
                let rule = match own {
                    Some(own) if own != had.value => &rules::ADOPT,
                    Some(_) => &rules::ADOPT_SAME,
                    None => &rules::ADOPT_ASKED,
                };
                ctx.why(rule, [true, true], (had.value, ballot, had.ballot, own, count, n));
                Some(had.value)
            }
        }
    }

    /// Phase 2 (a). It asks all acceptors to accept, not only those that promised: any majority will do (§2.2).
    fn make_proposal(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer, proposal: Proposal) {
        let Phase::Preparing { promises, refusals, .. } = p.phase else { return };
        p.phase = Phase::Proposing {
            proposal,
            accepted: RoleSet::default(),
            refusals,
            prepared: Shown((promises, refusals)),
        };
        let Proposal { ballot, value } = proposal;
        ctx.proposed(THE_CHOICE, &value);
        for acceptor in self.acceptors() {
            ctx.send(acceptor, Msg::Accept { ballot, value });
        }
    }

    /// Handles Accepted: counts the acceptances of the proposer's own proposal, and learns its value from a majority (§2.3).
    fn on_accepted(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer, from: NodeId, of: Proposal) {
        let Some(acceptor) = self.acceptor_number(from) else { return };
        let Proposal { value, ballot } = of;
        let count = match &mut p.phase {
            Phase::Proposing { proposal, accepted, .. } if *proposal == of => {
                accepted.insert(acceptor);
                accepted.count()
            }
            Phase::Succeeded { proposal, accepted } if *proposal == of => {
                accepted.insert(acceptor);
                return ctx.why(&rules::ACCEPTED_AFTER, [], (from, value, ballot));
            }
            Phase::Idle => return ctx.why(&rules::IGNORE_ACCEPTED_IDLE, [], (from, value, ballot)),
            _ => return ctx.why(&rules::IGNORE_ACCEPTED_LATE, [], (from, value, ballot)),
        };
        let values = (value, ballot, count, self.n, self.majority());
        if count >= self.majority() {
            ctx.why(&rules::CHOSEN, [true], values);
            ctx.mark(MarkKind::Decided);
            ctx.decided(THE_CHOICE, &of.value);
            become_succeeded(ctx, p, of);
        } else {
            ctx.why(&rules::COUNT_ACCEPTED, [], values);
        }
    }

    /// Refused: an acceptor has promised a higher ballot, so this one should be abandoned (§2.2).
    fn on_refused(
        &self,
        ctx: &mut Ctx<'_, Self>,
        p: &mut Proposer,
        from: NodeId,
        of: Ballot,
        promised: Ballot,
    ) {
        let Some(acceptor) = self.acceptor_number(from) else { return };
        p.heard = p.heard.max(promised.round);
        let values = (from, of, promised);
        match &mut p.phase {
            Phase::Preparing { ballot, refusals, .. } if *ballot == of => refusals.insert(acceptor),
            Phase::Proposing { proposal, refusals, .. } if proposal.ballot == of => refusals.insert(acceptor),
            _ => return ctx.why(&rules::IGNORE_REFUSAL, [], values),
        }
        ctx.why(&rules::OUTBID, [false], values);
        self.try_again(ctx, p);
    }

    /// Retries after a failed ballot: at once, or after a random back-off that grows with each failure (§2.4: progress needs
    /// randomness or real time). Until the next ballot begins, replies to the old ballot still count.
    fn try_again(&self, ctx: &mut Ctx<'_, Self>, p: &mut Proposer) {
        if !self.backs_off {
            ctx.why(&rules::AT_ONCE, [], ());
            return self.begin_ballot(ctx, p);
        }
        if ctx.is_set(Timer::BackOff) {
            return;
        }
        p.failures = (p.failures + 1).min(FAILURES_MAX);
        let longest_us = self.back_off_us << (p.failures - 1);
        ctx.why(&rules::BACK_OFF, [], (Duration::from_micros(longest_us), p.failures));
        ctx.set_timer(Timer::BackOff, MS.min(longest_us), longest_us);
    }
}

/// Records that a majority accepted the proposal, so its value is chosen, and answers the pending operation.
fn become_succeeded(ctx: &mut Ctx<'_, Paxos>, p: &mut Proposer, proposal: Proposal) {
    let Phase::Proposing { accepted, .. } = p.phase else { return };
    p.phase = Phase::Succeeded { proposal, accepted };
    p.chosen = Some(proposal.value);
    end_ballot(ctx, p);
    if let Some(wish) = p.wish.take() {
        answer(ctx, wish, proposal.value);
    }
}

/// Resets the failure count and cancels the timers, after a ballot that succeeded or had nothing to propose.
fn end_ballot(ctx: &mut Ctx<'_, Paxos>, p: &mut Proposer) {
    p.failures = 0;
    ctx.cancel_timer(Timer::Ballot);
    ctx.cancel_timer(Timer::BackOff);
}

/// Completes the `propose` operation with the chosen value, which may differ from the requested value.
fn answer(ctx: &mut Ctx<'_, Paxos>, wish: Wish, chosen: Word) {
    if wish.value == chosen {
        ctx.why(&rules::ANSWER_CHOSEN, [], chosen);
    } else {
        ctx.why(&rules::ANSWER_OTHER, [], (chosen, wish.value));
    }
    ctx.returned(wish.operation, Outcome::Ok(vec![chosen as u64]));
}

/// Fails a `propose` operation that was invoked at an acceptor or a learner.
pub(super) fn refuse_operation(ctx: &mut Ctx<'_, Paxos>, operation: OperationId) {
    ctx.why(&rules::NOT_A_PROPOSER, [], ());
    ctx.returned(operation, Outcome::Fail);
}
