//! The commands of a run, translated to the run language so that they can be repeated under another seed.

use super::SweepError;
use playground_engine::entry::Entry;
use playground_engine::entry::OpenError;
use playground_engine::internal::play_within;
use playground_engine::recipe::Recipe;
use playground_engine::scenario::Scenario;
use playground_engine::script::play_what_fits;
use playground_engine::script::write_for_any_seed;
use playground_engine::session::Session;

/// The user commands of a run, each with its time, and the time at which the run ended.
///
/// * A command aimed at the original run's leader is aimed at the new run's leader. The two nodes swap names, unless an earlier
///   command has named one of them. In a run with regions, every command keeps its nodes.
/// * A message is matched by kind, sender and receiver, and by index if several such messages are in flight.
/// * A timer is matched by node and name, if it is running.
/// * A command that is impossible under a seed, such as restarting a running node, is skipped.
///
/// A scenario is played from its own text, which waits for conditions rather than times. The timed commands are used only if that
/// text fails under a seed, for example because it names a leader that does not exist.
pub struct Interventions {
    /// If the run is a scenario: its text, and the maximum number of steps for each wait in it.
    scenario: Option<(&'static str, u64)>,
    lines: String,
}

/// The result of playing the commands under one seed.
pub struct Played {
    /// The run, at its last step.
    pub session: Session,
    /// Number of commands that were skipped because they were impossible.
    pub left_out: u64,
}

impl Interventions {
    /// Returns a ten-second run without commands.
    pub fn none() -> Self {
        Self { scenario: None, lines: "until at most 10 s".into() }
    }

    /// Extracts the commands of a run.
    ///
    /// # Errors
    /// Fails if the recipe cannot be opened.
    pub fn of(entry: &Entry, recipe: &Recipe) -> Result<Self, OpenError> {
        let is_it = |own: &&Scenario| {
            let has = |(id, value): &(String, u64)| own.params.contains(&(id, *value));
            let is_alike = own.seed == recipe.seed && recipe.params.iter().all(has) && !own.text.is_empty();
            is_alike && entry.scenario(own.id).is_ok_and(|opened| opened.session.recipe() == *recipe)
        };
        let scenario = entry.scenarios.iter().find(is_it).map(|own| (own.text, 2 * recipe.length + 100));
        Ok(Self { scenario, lines: write_for_any_seed(entry, recipe)? })
    }

    /// Plays the commands on the run `begins`, which gives the parameters and the seed.
    ///
    /// # Errors
    /// Fails if a parameter is invalid or the run takes more than five million steps.
    pub fn play(&self, entry: &Entry, begins: &Recipe) -> Result<Played, SweepError> {
        if let Some((text, wait_steps_max)) = self.scenario {
            let mut session = entry.open(begins)?;
            if play_within(&mut session, text, wait_steps_max).is_ok() {
                return Ok(Played { session, left_out: 0 });
            }
        }
        let mut session = entry.open(begins)?;
        let left_out = play_what_fits(&mut session, &self.lines)
            .map_err(|_| SweepError::TooLong { seed: begins.seed })?;
        Ok(Played { session, left_out })
    }
}
