//! Finds the looks of past messages. Step records hold no message contents, so the steps are replayed on a second world.

use super::Session;
use crate::base::id::MessageId;
use crate::kernel::trace::Effect;
use crate::run::any_world::AnyWorld;
use crate::view::{MessageLook, Stroke};

/// The looks of the messages that one branch sent after step `since`, up to the step of `world`.
pub(super) struct CachedLooks {
    branch: usize,
    since: u64,
    world: Box<dyn AnyWorld>,
    /// The id, the look and the sending step of each message, ordered by id.
    looks: Vec<(MessageId, MessageLook, u64)>,
}

impl Session {
    /// Returns the look of each of `strokes`, which must be the strokes of a space-time diagram of the current branch.
    #[doc(hidden)]
    pub fn stroke_looks(&mut self, strokes: &[Stroke]) -> Vec<Option<MessageLook>> {
        let (Some(first), Some(last)) = (strokes.first(), strokes.last()) else { return vec![] };
        let since = first.sent_step.saturating_sub(1);
        let cached = self.looks.take().filter(|cached| {
            cached.branch == self.branch && (cached.since..=cached.world.step()).contains(&since)
        });
        let (mut world, mut looks) = match cached {
            Some(cached) => (cached.world, cached.looks),
            None => (self.world_at(since, false), vec![]),
        };
        world.set_recording(true);
        looks.retain(|(.., sent_step)| *sent_step > since);
        while world.step() < last.sent_step && self.replay_step(&mut *world) {
            looks.extend(world.log().effects.iter().filter_map(|effect| {
                let Effect::Sent { message, .. } = effect else { return None };
                let (slot, _) = world.kernel().find_flight(*message)?;
                Some((*message, world.message_look(slot)?, world.step()))
            }));
        }
        let found = Vec::from_iter(strokes.iter().map(|stroke| {
            looks.binary_search_by_key(&stroke.message, |(id, ..)| *id).ok().map(|index| looks[index].1)
        }));
        self.looks = Some(CachedLooks { branch: self.branch, since, world, looks });
        found
    }
}
