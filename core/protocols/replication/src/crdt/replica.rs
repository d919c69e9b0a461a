//! A replica's handlers: it updates its state, sends the state to peers, and merges the states that it receives.

use super::data::{Change, Data, Did, Kind, Word};
use super::message::Msg;
use super::meta::Way;
use super::operation::Op;
use super::{Crdt, Replica, Timer, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Operation, Outcome};
use playground_engine::toolkit::crdt::Join;
use playground_engine::toolkit::vector_clock::{Relation, VectorClock};
use playground_engine::trace::MarkKind;

/// Maximum number of updates per replica with a text, deltas or operations, where the state can grow with every update.
const UPDATES_MAX: u32 = 200;

impl Crdt {
    pub(super) fn set_timers(&self, ctx: &mut Ctx<'_, Self>) {
        ctx.pace(Timer::Send, self.send_us);
        ctx.pace(Timer::Change, self.change_us);
    }

    /// Returns the limit on the updates of a replica, if there is one and the replica has reached it.
    pub(super) fn reached_limit(&self, replica: &Replica, id: NodeId) -> Option<u32> {
        let is_limited = self.kind == Kind::Text || self.way != Way::States;
        (is_limited && replica.updates.get(id) >= UPDATES_MAX).then_some(UPDATES_MAX)
    }

    /// Applies `change` to the replica's own copy. Returns `false`, and records the reason, if the change is refused.
    fn change(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, change: Change) -> bool {
        let me = ctx.me();
        if let Some(limit) = self.reached_limit(replica, me) {
            ctx.why(&rules::REFUSES_AT_LIMIT, [false], limit);
            return false;
        }
        let count = replica.updates.get(me) + 1;
        let Some(data) = replica.data.as_mut() else { return false };
        // Reading the clock rules out a proof by the model checker, so only the types with timestamps read it.
        let clock_us = if matches!(data, Data::Lww(_) | Data::LwwMap(_)) { ctx.clock().0 } else { 0 };
        let op = data.operation(change, me, count, clock_us);
        let is_unseen =
            matches!((&*data, &op), (Data::OrSet(_), Some(Op::Remove(_, tags))) if tags.is_empty());
        let is_done = match (&op, change) {
            (_, Change::Remove(word)) if self.removes_plainly => data.remove_plainly(word),
            (Some(op), _) => {
                data.take(op, me);
                true
            }
            (None, _) => false,
        };
        if !is_done {
            ctx.why(&rules::HAS_NO_SUCH, [false], ());
            return false;
        }
        match (change, lost_at_once(change, data)) {
            (_, Some((lost, kept))) => {
                ctx.why(&rules::LOSES, [false], (lost, kept));
                ctx.mark(MarkKind::Lost);
            }
            (Change::Add(word) | Change::Insert(word, _), _) => {
                ctx.why(&rules::CHANGES, [], (Did::Adds, word, count))
            }
            (Change::Remove(word), _) if is_unseen => ctx.why(&rules::REMOVES_UNSEEN, [], word),
            (Change::Remove(word), _) => ctx.why(&rules::CHANGES, [], (Did::Removes, word, count)),
            (Change::Write(word) | Change::Map(_, word), _) => {
                ctx.why(&rules::CHANGES, [], (Did::Writes, word, count))
            }
            (Change::Up, _) => ctx.why(&rules::CHANGES_PLAINLY, [], (Did::Up, count)),
            (Change::Down, _) => ctx.why(&rules::CHANGES_PLAINLY, [], (Did::Down, count)),
            (Change::Erase(_), _) => ctx.why(&rules::CHANGES_PLAINLY, [], (Did::Erases, count)),
        }
        ctx.mark(MarkKind::NewTerm);
        let before = replica.updates.clone();
        replica.updates.tick(me);
        if let Some(op) = op {
            replica.last_write.0.set(op.clone());
            self.note(ctx, replica, before, op);
        } else if let Change::Remove(word) = change {
            replica.last_write.0.set(Op::Remove(word, vec![]));
        }
        true
    }

    pub(super) fn handle_operation(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        operation: &Operation,
    ) {
        let is_done = self.change(ctx, replica, Change::asked(operation.operation, &operation.args));
        ctx.returned(operation.id, if is_done { Outcome::Ok(vec![]) } else { Outcome::Fail });
    }

    /// Returns a random change that suits the data type.
    fn any_change(&self, ctx: &mut Ctx<'_, Self>) -> Change {
        let word = Word::ALL[ctx.choose(Word::ALL.len() as u32) as usize];
        let is_second = ctx.choose(3) == 2;
        match (self.kind, is_second) {
            (Kind::OrSet | Kind::TwoPhaseSet, true) => Change::Remove(word),
            (Kind::OrSet | Kind::TwoPhaseSet | Kind::GSet, _) => Change::Add(word),
            (Kind::PnCounter, true) => Change::Down,
            (Kind::GCounter | Kind::PnCounter, _) => Change::Up,
            (Kind::Lww | Kind::Mv, _) => Change::Write(word),
            (Kind::LwwMap, _) => Change::Map(word, Word::ALL[ctx.choose(Word::ALL.len() as u32) as usize]),
            (Kind::Text, true) => Change::Erase(0),
            (Kind::Text, false) => Change::Insert(word, ctx.choose(4) as usize),
        }
    }

    pub(super) fn handle_timer(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, timer: Timer) {
        match timer {
            Timer::Change => {
                let change = self.any_change(ctx);
                self.change(ctx, replica, change);
                ctx.pace(Timer::Change, self.change_us);
            }
            Timer::Send => {
                let other = ctx.me().index() + 1 + ctx.choose(self.n as u32 - 1) as usize;
                let other = NodeId::at(other % self.n);
                match self.way {
                    Way::States => send_state(ctx, replica, other),
                    Way::Deltas => self.send_deltas(ctx, replica, other),
                    Way::Operations => self.send_operations(ctx, replica, other),
                }
                ctx.pace(Timer::Send, self.send_us);
            }
        }
    }

    /// Returns the merge of two states, by the type's own rule or by that of the active faulty variant.
    pub(super) fn joined(&self, own: &Data, other: &Data) -> Data {
        let mut all = own.clone();
        match (&mut all, other) {
            (Data::Lww(mine), Data::Lww(theirs))
                if self.keeps_own && mine.at.0 == theirs.at.0 && mine.value.is_some() => {}
            (all, other) if self.adds_up => all.add(other),
            (all, other) => all.join(other),
        }
        all
    }

    pub(super) fn handle_message(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        from: NodeId,
        msg: Msg,
    ) {
        match msg {
            Msg::State { data, updates } => self.on_state(ctx, replica, from, &data, &updates),
            Msg::Delta { delta, since, updates, upto } => {
                self.on_delta(ctx, replica, from, delta, [&since, &updates], upto)
            }
            Msg::Operations { operations, upto } => self.on_operations(ctx, replica, from, operations, upto),
            Msg::Confirm { upto } => match self.way {
                Way::Operations => replica.bits.operations.confirm(from, upto),
                _ => replica.bits.deltas.confirm(from, upto),
            },
        }
    }

    fn on_state(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        from: NodeId,
        data: &Data,
        updates: &VectorClock,
    ) {
        let relation = updates.compare(&replica.updates);
        let has_news = !matches!(relation, Relation::Before | Relation::Equal);
        let Some(own) = &replica.data else { return };
        let joined = self.joined(own, data);
        if let Some((lost, kept)) =
            loss([own, data], &joined).filter(|_| relation == Relation::Concurrent && !self.keeps_own)
        {
            ctx.why(&rules::LOSES_IN_JOIN, [], (lost, kept));
            ctx.mark(MarkKind::Decided);
        } else if has_news || joined != *own {
            ctx.why(&rules::JOINS, [has_news], from);
            ctx.mark(MarkKind::Decided);
        } else {
            ctx.why(&rules::LEARNS_NOTHING, [], from);
        }
        replica.data = Some(joined);
        replica.updates.merge(updates);
    }
}

/// Returns `(written, kept)` if `change` is a last-writer-wins write that lost to the word already in `data`.
fn lost_at_once(change: Change, data: &Data) -> Option<(Word, Word)> {
    let (written, register) = match (change, data) {
        (Change::Write(word), Data::Lww(register)) => (word, register),
        (Change::Map(key, word), Data::LwwMap(map)) => (word, map.get(&key)?),
        _ => return None,
    };
    register.value.filter(|kept| *kept != written).map(|kept| (written, kept))
}

/// Returns `(lost, kept)` if merging two last-writer-wins registers into `joined` discarded the word of one of them.
fn loss(both: [&Data; 2], joined: &Data) -> Option<(Word, Word)> {
    let word = |data: &Data| if let Data::Lww(register) = data { register.value } else { None };
    let kept = word(joined)?;
    Some((both.into_iter().filter_map(word).find(|own| *own != kept)?, kept))
}

fn send_state(ctx: &mut Ctx<'_, Crdt>, replica: &Replica, other: NodeId) {
    let Some(data) = replica.data.clone() else { return };
    ctx.why(&rules::SENDS, [], other);
    ctx.carried(data.parts());
    ctx.send(other, Msg::State { data, updates: replica.updates.clone() });
}
