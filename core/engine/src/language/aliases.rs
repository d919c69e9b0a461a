//! The names given with `call`, kept from one text to the next.

use super::{Cast, Doubts, Line, Player, STEPS_MAX, ScriptError, cleaned, lines_of, read};
use crate::base::id::NodeId;
use crate::run::session::Session;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The names that `call` lines have given to the nodes of one run. With it, a run can be played in several parts.
///
/// ```
/// use playground_core::script::{Aliases, Predicate, STEPS_MAX};
/// use playground_core::{recipe::Recipe, registry};
///
/// let mut run = registry::open(&Recipe::new("raft"))?;
/// let mut aliases = Aliases::default();
/// aliases.play(&mut run, "until there is a leader\ncall the leader old", STEPS_MAX)?;
/// aliases.play(&mut run, "crash old", STEPS_MAX)?;
/// assert!(Predicate::parse_with(&run, "old is crashed", &aliases)?.holds(&run, 0));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Aliases {
    /// The names with their nodes. The latest definition of a name wins.
    pub(super) called: Vec<(String, Vec<NodeId>)>,
    /// For each name of the roster, the node that has it in the script. Empty until names are swapped.
    pub(super) name_owners: Vec<NodeId>,
}

impl Aliases {
    /// Like [`play_on`](super::play_on), but the lines may use these names, and their own are added. The run may not go beyond
    /// step `steps_max`.
    ///
    /// # Errors
    /// See [`play_on`](super::play_on).
    pub fn play(
        &mut self,
        session: &mut Session,
        text: &str,
        steps_max: u64,
    ) -> Result<Option<u64>, ScriptError> {
        let (opens_at, doubts) = self.play_stored(session, text, steps_max)?;
        doubts.refusal.map_or(Ok(opens_at), Err)
    }

    /// Like [`Aliases::play`], but an unusable condition stops the script and is reported in `Doubts` rather than as an error.
    #[doc(hidden)]
    pub fn play_stored(
        &mut self,
        session: &mut Session,
        text: &str,
        steps_max: u64,
    ) -> Result<(Option<u64>, Doubts), ScriptError> {
        let lines = read(session.meta(), self.cast(session), lines_of(&cleaned(text)?))?;
        self.play_lines(session, &lines, steps_max)
    }

    /// Returns the names.
    pub fn names(&self) -> BTreeSet<&str> {
        self.called.iter().map(|(name, _)| name.as_str()).collect()
    }

    /// Returns these names without swaps such as `call the leader n1`.
    #[must_use]
    pub fn without_swaps(self) -> Self {
        Self { name_owners: vec![], ..self }
    }

    /// Returns the nodes that a name stands for.
    pub fn nodes(&self, name: &str) -> Option<&[NodeId]> {
        self.called.iter().rfind(|(own, _)| own == name).map(|(_, nodes)| &nodes[..])
    }

    pub(crate) fn play_lines(
        &mut self,
        session: &mut Session,
        lines: &[Line],
        steps_max: u64,
    ) -> Result<(Option<u64>, Doubts), ScriptError> {
        let mut player = Player::new(session);
        player.steps_max = steps_max.min(STEPS_MAX);
        player.aliases = std::mem::take(self);
        let played = lines.iter().try_for_each(|line| player.play(line));
        *self = player.aliases;
        if player.doubts.refusal.is_none() {
            played?;
        }
        Ok((player.opens_at, player.doubts))
    }

    /// Returns the names that a text about this session can use.
    pub(super) fn cast(&self, session: &Session) -> Cast {
        Cast { called: self.called.iter().map(|(name, _)| name.clone()).collect(), ..Cast::new(session) }
    }
}
