//! The learner (2001 §2.3).

use super::message::{Msg, Proposal};
use super::state::{Learner, THE_CHOICE, Timer};
use super::{Paxos, proposer, rules};
use playground_engine::prelude::*;

impl Plays<Learner> for Paxos {
    /// A learner has no durable state: after a crash it can learn the chosen value again.
    type Disk = ();

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, (): ()) -> Learner {
        ctx.why(&rules::START_LEARNER, [], ());
        ctx.set_timer(Timer::Ask, self.ask_us, self.ask_us);
        Learner { votes: vec![None; self.n], learned: None, next: 0 }
    }

    fn durable(&self, _: &Learner) {}

    /// Handles Accepted: records the vote, and learns the value once a majority has accepted the same proposal.
    fn on_message(&self, ctx: &mut Ctx<'_, Self>, l: &mut Learner, from: NodeId, msg: Msg) {
        let Msg::Accepted { ballot, value } = msg else { return };
        let Some(acceptor) = self.acceptor_number(from) else { return };
        let proposal = Proposal { ballot, value };
        if l.votes[acceptor] >= Some(proposal) {
            return ctx.why(&rules::IGNORE_VOTE, [], (from, value, ballot));
        }
        l.votes[acceptor] = Some(proposal);
        let count = l.votes.iter().filter(|vote| **vote == Some(proposal)).count();
        let values = (value, ballot, count, self.n, self.majority());
        match l.learned {
            None if count >= self.majority() || self.learns_first => {
                l.learned = Some(value);
                let rule = if self.learns_first { &rules::LEARN_FIRST } else { &rules::LEARN };
                ctx.why(rule, [count >= self.majority()], values);
                ctx.mark(MarkKind::Decided);
                ctx.decided(THE_CHOICE, &value);
                ctx.cancel_timer(Timer::Ask);
            }
            None => ctx.why(&rules::COUNT_VOTE, [], values),
            Some(learned) => ctx.why(&rules::VOTE_AFTER, [], (from, value, ballot, learned)),
        }
    }

    /// If the learner has learned nothing, asks the next proposer to issue a proposal (§2.3). Messages may have been lost, and
    /// asking the acceptors alone may not reveal whether a value is chosen.
    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, l: &mut Learner, _: Timer) {
        if l.learned.is_some() {
            return;
        }
        let proposer = NodeId(u16::from(l.next) % self.proposers as u16);
        l.next = (l.next + 1) % self.proposers as u8;
        ctx.why(&rules::ASK, [], proposer);
        ctx.send(proposer, Msg::Ask);
        ctx.set_timer(Timer::Ask, self.ask_us, self.ask_us);
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, _: &mut Learner, operation: &Operation) {
        proposer::refuse_operation(ctx, operation.id);
    }
}
