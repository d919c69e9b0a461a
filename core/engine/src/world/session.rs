//! The parts of a [`Session`] that are generic over the protocol.

use super::World;
use crate::kernel::trace::Trigger;
use crate::language::named;
use crate::protocol::{Protocol, RunTimeDefinition};
use crate::run::any_world::AnyWorld;
use crate::run::open::OpenError;
use crate::run::recipe::Recipe;
use crate::run::session::{Keeper, Session};
use crate::stored::revisions;

impl Session {
    /// Opens a recipe of a protocol and runs it to its length.
    ///
    /// # Errors
    /// A parameter is invalid or a command is refused.
    pub fn open<P: Protocol>(recipe: &Recipe) -> Result<Self, OpenError> {
        let mut session = Self::begin::<P>(recipe)?;
        session.approach(recipe.length, u64::MAX)?;
        Ok(session)
    }

    /// Opens a recipe at step 0 without running it: see [`crate::session::Session::approach`].
    ///
    /// # Errors
    /// A parameter is invalid.
    pub fn begin<P: Protocol>(recipe: &Recipe) -> Result<Self, OpenError> {
        Self::begin_defined::<P>(recipe, &())
    }

    pub(crate) fn begin_defined<P: Protocol>(
        recipe: &Recipe,
        definition: RunTimeDefinition,
    ) -> Result<Self, OpenError> {
        let (protocol, params) = P::open_for_recipe(recipe, definition)?;
        let world = World::new(protocol, recipe.seed);
        let revision = revisions::of_opened_run(AnyWorld::meta(&world), recipe.revision, &params);
        named(Self::new(recipe, revision, params, Box::new(world)), recipe)
    }

    /// Returns the world at the current step, or `None` if its protocol is not `P`.
    pub fn world<P: Protocol>(&self) -> Option<&World<P>> {
        self.any_world().as_any().downcast_ref()
    }
}

/// Runs up to `steps` steps and returns the number of deliveries. If the world is recording, keeps the records as a session does.
pub fn run_steps<P: Protocol>(world: &mut World<P>, steps: u64) -> u64 {
    let mut kept = Keeper::default();
    let mut deliveries = 0;
    for _ in 0..steps {
        if !world.advance() {
            break;
        }
        deliveries += u64::from(matches!(
            world.log().record.map(|record| record.trigger),
            Some(Trigger::Delivered { .. })
        ));
        if world.kernel().is_recording() {
            kept.keep(world);
        }
    }
    deliveries
}
