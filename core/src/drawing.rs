//! A space-time diagram drawn by the user: events on process lines, and messages between the lines. It converts to an ordinary run.

use crate::recipe::Recipe;
use crate::registry::entries_without_checker;
use playground_analysis::drawing;
pub use playground_analysis::drawing::{COLUMN_US, COLUMNS, Drawn, ROWS, SLUG, Spot};

/// The events and messages that are drawn.
// The wrapper supplies the protocol, which the crate below cannot name.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Drawing(drawing::Drawing);

impl Drawing {
    /// Generates a practice diagram from `seed`, with four messages and two local events.
    pub fn exercise(seed: u64) -> Self {
        Self(drawing::Drawing::exercise(seed))
    }

    /// Returns the send and receive positions of each message.
    pub fn messages(&self) -> &[(Spot, Spot)] {
        self.0.messages()
    }

    /// Removes the event at `at`, or adds a local event if there is none. Removing a send or a receive removes the whole message.
    pub fn toggle(&mut self, at: Spot) {
        self.0.toggle(at);
    }

    /// Adds a message sent at `from` and received at `to`, replacing any events at those positions.
    ///
    /// # Errors
    /// Returns a message for the user if both positions belong to the same process, or if `to` is not later than `from`.
    pub fn connect(&mut self, from: Spot, to: Spot) -> Result<(), &'static str> {
        self.0.connect(from, to)
    }

    /// Returns the events in time order, with their Lamport and vector timestamps.
    pub fn events(&self) -> Vec<Drawn> {
        self.0.events()
    }

    /// Plays the drawn events in the `clocks` protocol, and returns the run's recipe.
    ///
    /// # Errors
    /// Returns the reason if the simulator refuses a command.
    pub fn play(&self) -> Result<Recipe, String> {
        self.0.play(entries_without_checker::clocks())
    }
}
