//! The storage: it refuses a write whose token is lower than one that it has seen.

use super::message::Msg;
use super::state::{Object, Storage};
use super::{Lock, rules};
use playground_engine::prelude::*;

impl Plays<Storage> for Lock {
    /// The storage's whole state is durable.
    type Disk = Storage;

    fn on_start(&self, _: &mut Ctx<'_, Self>, disk: Storage) -> Storage {
        disk
    }

    fn durable(&self, s: &Storage) -> Storage {
        *s
    }

    /// Stores a value unless a later owner has written already (Kleppmann 2016; Burrows 2006 §2.4).
    fn on_message(&self, ctx: &mut Ctx<'_, Self>, s: &mut Storage, from: NodeId, msg: Msg) {
        let Msg::Write { lock, owner, token, number, value } = msg else { return };
        let (last, was_stored) = s.answered[owner.client.index()];
        if number <= last {
            // The write is a duplicate, or the client's next write has overtaken it.
            if number == last {
                ctx.why(&rules::ANSWERS_AGAIN, [], owner.client);
                ctx.send(from, answer(number, was_stored));
            }
            return;
        }
        let highest = s.objects[lock as usize].fence;
        // Redlock's services count their tokens independently, so the storage cannot compare them.
        let is_fenced = self.has_tokens() && !self.is_unfenced;
        let is_in_order = self.has_tokens() && token >= highest;
        let is_stored = is_in_order || !is_fenced;
        let (what, client, order) = (lock, owner.client, [is_in_order]);
        match (is_stored, is_fenced) {
            (true, true) => ctx.why(&rules::STORES, order, (what, client, value, token, highest)),
            (true, false) if !self.has_tokens() => ctx.why(&rules::HAS_NO_TOKENS, [], (what, client, value)),
            (true, false) => ctx.why(&rules::STORES_ANY, order, (what, client, value)),
            (false, _) => ctx.why(&rules::FENCES_OFF, order, (what, client, value, token, highest)),
        }
        s.answered[owner.client.index()] = (number, is_stored);
        if is_stored {
            s.objects[lock as usize] = Object { value: Some((value, owner)), fence: token };
            ctx.mark(MarkKind::Decided);
        } else {
            s.refused += 1;
            ctx.mark(MarkKind::Lost);
        }
        ctx.send(from, answer(number, is_stored));
    }
}

const fn answer(number: u32, is_stored: bool) -> Msg {
    if is_stored { Msg::Stored { number } } else { Msg::TooLate { number } }
}
