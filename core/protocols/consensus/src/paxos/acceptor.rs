//! The acceptor (2001 §2.2, phases 1 (b) and 2 (b)).

use super::message::{Ballot, Msg, Proposal};
use super::state::AcceptorDisk;
use super::{Paxos, proposer, rules};
use playground_engine::prelude::*;

impl Plays<AcceptorDisk> for Paxos {
    /// The acceptor's whole state is durable: an acceptor that forgot it could break its promise (§2.5).
    type Disk = AcceptorDisk;

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, disk: AcceptorDisk) -> AcceptorDisk {
        match disk.accepted {
            _ if self.forgets_promise => ctx.why(&rules::START_FORGETFUL, [], ()),
            None => ctx.why(&rules::START_ACCEPTOR, [], disk.promised),
            Some(had) => {
                ctx.why(&rules::START_ACCEPTOR_ACCEPTED, [], (disk.promised, had.ballot, had.value));
            }
        }
        disk
    }

    fn durable(&self, a: &AcceptorDisk) -> AcceptorDisk {
        AcceptorDisk { promised: a.promised.filter(|_| !self.forgets_promise), accepted: a.accepted }
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, a: &mut AcceptorDisk, from: NodeId, msg: Msg) {
        match msg {
            Msg::Prepare { ballot } => self.on_prepare(ctx, a, from, ballot),
            Msg::Accept { ballot, value } => self.on_accept(ctx, a, from, Proposal { ballot, value }),
            _ => {}
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, _: &mut AcceptorDisk, operation: &Operation) {
        proposer::refuse_operation(ctx, operation.id);
    }
}

impl Paxos {
    /// Handles a prepare request (phase 1 (b)): promises the ballot and reports the last accepted proposal, or refuses.
    fn on_prepare(&self, ctx: &mut Ctx<'_, Self>, a: &mut AcceptorDisk, from: NodeId, ballot: Ballot) {
        let before = a.promised;
        let is_again = before == Some(ballot);
        match a.prepare(ballot) {
            Ok(accepted) => {
                let holds = [is_again || !self.forgets_promise];
                if let Some(had) = accepted {
                    let rule =
                        if is_again { &rules::PROMISE_AGAIN_ACCEPTED } else { &rules::PROMISE_ACCEPTED };
                    ctx.why(rule, holds, (from, ballot, before, had.ballot, had.value));
                } else {
                    let rule = if is_again { &rules::PROMISE_AGAIN } else { &rules::PROMISE };
                    ctx.why(rule, holds, (from, ballot, before));
                }
                ctx.send(from, Msg::Promise { ballot, accepted });
            }
            Err(promised) => {
                ctx.why(&rules::REFUSE_PREPARE, [false], (from, ballot, before));
                ctx.send(from, Msg::Refused { ballot, promised });
            }
        }
    }

    /// Handles an accept request (phase 2 (b)): accepts or refuses. An acceptance is sent to the proposer and every learner (§2.3).
    fn on_accept(&self, ctx: &mut Ctx<'_, Self>, a: &mut AcceptorDisk, from: NodeId, proposal: Proposal) {
        let Proposal { ballot, value } = proposal;
        let values = (from, ballot, a.promised, value);
        match a.accept(proposal) {
            Ok(()) => {
                ctx.why(&rules::ACCEPT, [!self.forgets_promise], values);
                for hearer in std::iter::once(from).chain(self.learners()) {
                    ctx.send(hearer, Msg::Accepted { ballot, value });
                }
            }
            Err(promised) => {
                ctx.why(&rules::REFUSE_ACCEPT, [false], values);
                ctx.send(from, Msg::Refused { ballot, promised });
            }
        }
    }
}
