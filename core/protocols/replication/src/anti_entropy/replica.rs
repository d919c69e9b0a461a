//! A replica's handlers: it accepts writes, compares Merkle trees with its peers, and adopts entries with higher versions.

use super::message::Msg;
use super::state::{Entry, Key, Pair, RANGES, Replica, Store, Timer, Version, Walk, Word};
use super::{AntiEntropy, rules};
use playground_engine::id::NodeId;
use playground_engine::param::Choice;
use playground_engine::protocol::{Ctx, Operation, Outcome};
use playground_engine::time::MS;
use playground_engine::trace::MarkKind;

/// How long the faulty variant keeps a tombstone, in microseconds.
const DROP_US: u64 = 200 * MS;

impl AntiEntropy {
    pub(super) fn start(&self, ctx: &mut Ctx<'_, Self>, store: Store) -> Replica {
        ctx.pace(Timer::Compare, self.compare_us);
        ctx.pace(Timer::Write, self.write_us);
        if self.drops_tombstones && store.entries.iter().flatten().any(|entry| entry.value.is_none()) {
            ctx.set_timer(Timer::Drop, DROP_US, DROP_US);
        }
        Replica { store, ..Replica::default() }
    }

    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.n).map(NodeId::at).filter(move |other| *other != me)
    }

    /// Stores a write under the key's next version, and sends it once to every other replica. A `value` of `None` is a delete.
    fn write(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, key: Key, value: Option<Word>) {
        let count = replica.store.get(key).map_or(0, |entry| entry.version.count).saturating_add(1);
        let version = Version { count, by: ctx.me() };
        match value {
            Some(value) => ctx.why(&rules::PUTS, [], (key, value, version)),
            None => ctx.why(&rules::DELETES, [], (key, version)),
        }
        let entry = Entry { version, value };
        self.put(ctx, replica, key, entry);
        replica.last_write.0.set(Pair(key, entry));
        self.others(ctx.me()).for_each(|other| ctx.send(other, Msg::Write { key, entry }));
    }

    fn put(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, key: Key, entry: Entry) {
        replica.store.entries[key as usize] = Some(entry);
        if self.drops_tombstones && entry.value.is_none() {
            ctx.set_timer(Timer::Drop, DROP_US, DROP_US);
        }
    }

    pub(super) fn handle_operation(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        operation: &Operation,
    ) {
        let arg = |at: usize| operation.args.get(at).copied().unwrap_or(0);
        match operation.operation {
            0 => self.write(ctx, replica, Key::at(arg(0)), Some(Word::at(arg(1)))),
            1 => self.write(ctx, replica, Key::at(arg(0)), None),
            _ => {
                let peer = NodeId(arg(0) as u16);
                if !self.others(ctx.me()).any(|other| other == peer) {
                    ctx.why(&rules::IS_ALONE, [], ());
                    return ctx.returned(operation.id, Outcome::Fail);
                }
                self.begin(ctx, replica, peer);
            }
        }
        ctx.returned(operation.id, Outcome::Ok(vec![]));
    }

    pub(super) fn handle_timer(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, timer: Timer) {
        match timer {
            Timer::Compare => {
                let at = ctx.me().index() + 1 + ctx.choose(self.n as u32 - 1) as usize;
                self.begin(ctx, replica, NodeId::at(at % self.n));
                ctx.pace(Timer::Compare, self.compare_us);
            }
            Timer::Write => {
                let key = Key::at(u64::from(ctx.choose(Key::ALL.len() as u32)));
                // One write in eight deletes.
                let value = ctx.choose(8).checked_sub(1).map(|at| Word::ALL[at as usize % Word::ALL.len()]);
                self.write(ctx, replica, key, value);
                ctx.pace(Timer::Write, self.write_us);
            }
            Timer::Patience => {
                if let Some(walk) = replica.walk.take_if(|walk| !walk.open.is_empty()) {
                    ctx.why(&rules::GIVES_UP, [!ctx.is_early()], walk.peer);
                }
            }
            Timer::Drop => {
                for (key, entry) in Key::ALL.iter().zip(&mut replica.store.entries) {
                    if entry.take_if(|entry| entry.value.is_none()).is_some() {
                        ctx.why(&rules::DROPS, [], *key);
                    }
                }
            }
        }
    }

    /// Starts a comparison with `peer` at the root of the Merkle tree.
    fn begin(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, peer: NodeId) {
        replica.store.walks += 1;
        let number = replica.store.walks;
        ctx.why(&rules::BEGINS, [], peer);
        replica.walk = Some(Walk { peer, number, open: vec![], seen: vec![] });
        self.ask(ctx, replica, 1);
    }

    fn ask(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, place: u8) {
        let Some(walk) = &mut replica.walk else { return };
        let Some(hash) = replica.store.tree().at(usize::from(place)) else { return };
        walk.open.push(place);
        ctx.send(walk.peer, Msg::Ask { walk: walk.number, place, hash });
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }

    pub(super) fn handle_message(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        from: NodeId,
        msg: Msg,
    ) {
        match msg {
            Msg::Ask { walk, place, hash } => {
                let tree = replica.store.tree();
                let at = |place: usize| tree.at(place).unwrap_or(hash);
                let place_at = usize::from(place);
                if at(place_at) == hash {
                    ctx.why(&rules::IS_SAME, [], place);
                    ctx.send(from, Msg::Same { walk, place });
                } else {
                    ctx.why(&rules::IS_OTHER, [], place);
                    ctx.send(
                        from,
                        Msg::Below { walk, place, left: at(2 * place_at), right: at(2 * place_at + 1) },
                    );
                }
            }
            Msg::Give { walk, place, pairs } => {
                let before = replica.store.range(usize::from(place).saturating_sub(RANGES));
                self.take(ctx, replica, from, &pairs);
                let is_newer = |own: &Pair| {
                    pairs.iter().all(|given| given.0 != own.0 || given.1.version < own.1.version)
                };
                let pairs: Vec<Pair> = before.into_iter().filter(is_newer).collect();
                ctx.carried(pairs.len());
                ctx.send(from, Msg::Return { walk, place, pairs });
            }
            Msg::Write { key, entry } => self.take(ctx, replica, from, &[Pair(key, entry)]),
            Msg::Same { walk, place } => {
                self.on_answer(ctx, replica, from, (walk, place, false), |_, _, _| {})
            }
            Msg::Below { walk, place, left, right } => {
                self.on_answer(ctx, replica, from, (walk, place, true), |protocol, ctx, replica| {
                    protocol.look_below(ctx, replica, place, [left, right]);
                });
            }
            Msg::Return { walk, place, pairs } => {
                self.on_answer(ctx, replica, from, (walk, place, true), |protocol, ctx, replica| {
                    protocol.take(ctx, replica, from, &pairs);
                });
            }
        }
    }

    /// Handles a reply in the current comparison: records the result, runs `then`, and ends the comparison if no request is still open.
    fn on_answer(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        from: NodeId,
        (number, place, differs): (u32, u8, bool),
        then: impl FnOnce(&Self, &mut Ctx<'_, Self>, &mut Replica),
    ) {
        let Some(walk) = replica.walk.as_mut().filter(|walk| (walk.number, walk.peer) == (number, from))
        else {
            return;
        };
        let Some(at) = walk.open.iter().position(|open| *open == place) else { return };
        walk.open.remove(at);
        if !walk.seen.iter().any(|(seen, _)| *seen == place) {
            walk.seen.push((place, differs));
        }
        then(self, ctx, replica);
        let Some(walk) = replica.walk.as_ref().filter(|walk| walk.open.is_empty()) else { return };
        ctx.why(
            if walk.seen.len() == 1 {
                &rules::ARE_EQUAL
            } else if self.looks_once || self.takes_all {
                &rules::ENDS_UNSURE
            } else {
                &rules::ENDS
            },
            [],
            from,
        );
        ctx.mark(MarkKind::Decided);
        ctx.cancel_timer(Timer::Patience);
    }

    /// Descends into the children whose hashes differ; at a leaf, sends its keys.
    fn look_below(
        &self,
        ctx: &mut Ctx<'_, Self>,
        replica: &mut Replica,
        place: u8,
        hashes: [playground_engine::toolkit::merkle::Digest; 2],
    ) {
        let tree = replica.store.tree();
        let below = [2 * place, 2 * place + 1].into_iter().zip(hashes);
        let mut differ: Vec<u8> = below
            .filter(|(place, hash)| tree.at(usize::from(*place)) != Some(*hash))
            .map(|(place, _)| place)
            .collect();
        ctx.why(&rules::LOOKS_BELOW, [], (place, differ.len() as u32));
        if self.looks_once && differ.len() > 1 {
            ctx.why(&rules::SKIPS, [false], differ.pop().unwrap_or(0));
        }
        for place in differ {
            if usize::from(place) < RANGES {
                self.ask(ctx, replica, place);
                continue;
            }
            let pairs = replica.store.range(usize::from(place) - RANGES);
            if let Some(walk) = &mut replica.walk {
                walk.open.push(place);
                ctx.why(&rules::GIVES, [], (place, walk.peer));
                ctx.carried(pairs.len());
                ctx.send(walk.peer, Msg::Give { walk: walk.number, place, pairs });
            }
        }
    }

    /// Stores each entry of `pairs` whose version is higher than that of the replica's own entry.
    fn take(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, from: NodeId, pairs: &[Pair]) {
        for Pair(key, entry) in pairs {
            let own = replica.store.get(*key);
            let is_newer = own.is_none_or(|own| own.version < entry.version);
            if own == Some(*entry) {
                continue;
            }
            if !is_newer && !self.takes_all {
                ctx.why(&rules::KEEPS, [false], (*key, from));
                continue;
            }
            if own.is_some() {
                ctx.why(&rules::TAKES, [is_newer], (*key, from, entry.version));
                ctx.mark(MarkKind::Lost);
            } else {
                ctx.why(&rules::TAKES_UNKNOWN, [], (*key, from, entry.version));
            }
            self.put(ctx, replica, *key, *entry);
        }
    }
}
