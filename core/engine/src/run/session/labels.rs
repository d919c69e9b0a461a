//! Names messages by the labels of their arrows. A step's view names a message by its kind, which the page does not show.

use super::Session;
use crate::base::action::Command;
use crate::base::id::MessageId;
use crate::base::sentence::Sentence;
use crate::kernel::trace::Trigger;
use crate::run::any_world::AnyWorld;
use crate::view::StepView;
use std::ops::Range;

impl Session {
    /// Returns the views of the steps in `range`. Their titles name each message by its label.
    #[doc(hidden)]
    pub fn labelled_steps(&mut self, range: Range<u64>) -> Vec<StepView> {
        let mut views = self.steps(range);
        let Some(first) = views.first() else { return views };
        let mut world = self.world_at(first.step - 1, false);
        for view in &mut views {
            if let Some(title) = self.title_with_label(view.step, &*world) {
                view.title = self.names.with_story_names(title);
            }
            self.replay_step(&mut *world);
        }
        views
    }

    /// Returns the label of a message, in flight or not. Returns `None` if the message has not been sent by the current step.
    #[doc(hidden)]
    pub fn message_label(&self, id: MessageId) -> Option<String> {
        let world = self.world_at(self.sent_step(id)?, false);
        Some(self.names.with_story_names(label_in(&*world, id)?))
    }

    /// Returns the title of `step`, with its message named as in the pictures: `c1 receives “has data” from s1`.
    /// Returns `None` unless the step delivers, loses, delays or duplicates a message.
    #[doc(hidden)]
    pub fn labelled_title(&mut self, step: u64) -> Option<Sentence> {
        self.steps(step..step + 1).pop()?;
        let title = self.title_with_label(step, &*self.world_at(step - 1, false))?;
        Some(self.names.with_story_names(title))
    }

    /// Returns the title of the recorded `step`, if its message is in flight in `world`.
    pub(super) fn title_with_label(&self, step: u64, world: &dyn AnyWorld) -> Option<Sentence> {
        let (record, _) = self.store.get(step)?;
        let id = match record.trigger {
            Trigger::Delivered { message, .. } | Trigger::Dropped { message, .. } => message,
            Trigger::Command { position, .. } => {
                match self.current_branch().commands.get(position as usize)? {
                    (_, Command::Duplicate(message) | Command::Delay { message, .. }) => *message,
                    _ => return None,
                }
            }
            Trigger::Fired { .. } => return None,
        };
        Some(self.step_title(step, record, Some((&label_in(world, id)?, world))))
    }
}

fn label_in(world: &dyn AnyWorld, id: MessageId) -> Option<String> {
    let (slot, _) = world.kernel().find_flight(id)?;
    Some(world.message_label(slot)).filter(|label| !label.is_empty())
}
