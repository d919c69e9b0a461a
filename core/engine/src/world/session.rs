//! The parts of a [`Session`] that are generic over the protocol.

use super::World;
use crate::base::id::NodeId;
use crate::kernel::trace::Trigger;
use crate::language::named;
use crate::protocol::declarations::declared;
use crate::protocol::given::Given;
use crate::protocol::{GivenError, Meta, Protocol, RunTimeDefinition};
use crate::run::any_world::AnyWorld;
use crate::run::open::OpenError;
use crate::run::recipe::Recipe;
use crate::run::session::{Keeper, Session};
use crate::stored::link::LinkError;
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
    /// A parameter or the given state is invalid.
    pub fn begin<P: Protocol>(recipe: &Recipe) -> Result<Self, OpenError> {
        Self::begin_defined::<P>(recipe, &())
    }

    pub(crate) fn begin_defined<P: Protocol>(
        recipe: &Recipe,
        definition: RunTimeDefinition,
    ) -> Result<Self, OpenError> {
        let (protocol, params) = P::open_for_recipe(recipe, definition)?;
        let mut given = read_given(&protocol, &recipe.given).map_err(OpenError::Given)?;
        if !recipe.regions.is_valid() {
            return Err(OpenError::Unexplorable { why: LinkError::Regions.to_string() });
        }
        let (words, mut violation) = (std::mem::take(&mut given.words), None);
        let world = World::beginning(protocol, recipe.seed, given, &recipe.regions, &mut |world, node| {
            if violation.is_none() && !recipe.given.is_empty() {
                violation = first_violation(world, node);
            }
        });
        let revision = revisions::of_opened_run(AnyWorld::meta(&world), recipe.revision, &params);
        let mut session = Self::new(recipe, revision, params, Box::new(world));
        session.names.given_words = words;
        refuse_broken_start(named(session, recipe)?, violation)
    }

    /// Returns the world at the current step, or `None` if its protocol is not `P`.
    pub fn world<P: Protocol>(&self) -> Option<&World<P>> {
        self.any_world().as_any().downcast_ref()
    }
}

fn read_given<P: Protocol>(protocol: &P, rows: &[String]) -> Result<Given<P>, GivenError> {
    match declared(protocol).meta {
        _ if rows.is_empty() => Ok(Given::default()),
        Meta { given: Some(_), .. } => protocol.given(rows),
        Meta { title, .. } => {
            Err(GivenError { row: None, why: format!("{title} cannot begin from a given state") })
        }
    }
}

/// Says which property is broken once the ghost has observed `node`, and how.
fn first_violation(world: &dyn AnyWorld, node: NodeId) -> Option<String> {
    world.properties().into_iter().enumerate().find_map(|(index, (id, _))| {
        let witness = world.check_property(index, node).err()?;
        Some(format!("the given state already breaks {id}: {witness}"))
    })
}

fn refuse_broken_start(session: Session, violation: Option<String>) -> Result<Session, OpenError> {
    match violation {
        Some(why) => Err(OpenError::Given(GivenError { row: None, why: session.names.rename_text(&why) })),
        None => Ok(session),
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
