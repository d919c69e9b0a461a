//! Predicts the immediate effect of an operation on a copy of the current state, so that a front end can show the protocol's own
//! explanation beside a button.

use super::{Session, sentence, steps};
use crate::base::action::{Action, Command};
use crate::base::operation::Outcome;
use crate::kernel::OperationEvent;
use crate::kernel::trace::Effect;
use crate::run::refusal::Refusal;

impl Session {
    /// Explains why an operation does not fit this run: under the current parameters it translates to another operation, or to
    /// none. Returns `None` if it fits. A link can contain such an operation regardless.
    pub fn misfit(&self, command: &Command) -> Option<String> {
        let Command::Operate { operation, args, .. } = command else { return None };
        let Some(meant) = self.any_world().translate(*operation, args) else {
            return Some("this operation does not apply under the current parameters".into());
        };
        let is_same = meant.0 == *operation && meant.1 == *args;
        let call = || sentence::call(meant.0, &meant.1, self.meta().operations);
        (!is_same).then(|| format!("in this run that would be “{}”", self.with_story_names(call())))
    }

    /// Predicts the immediate effect of an operation by applying it to a copy of the current state. Any other command, and any
    /// command that would be refused, gives [`Forecast::Acts`].
    pub fn forecast(&self, command: &Command) -> Forecast {
        self.forecast_with_failed_guards(command).0
    }

    /// Returns the forecast of a command, and the number of failed guards in the rule that explains the forecast.
    #[doc(hidden)]
    pub fn forecast_with_failed_guards(&self, command: &Command) -> (Forecast, usize) {
        let Command::Operate { node, .. } = command else { return (Forecast::Acts, 0) };
        let mut world = self.world.snapshot();
        world.set_recording(true);
        if world.apply(&Action::Command(command.clone()), 0).is_err() {
            return (Forecast::Acts, 0);
        }
        let log = world.log();
        let Some(why) = steps::whys(log.effects_and_rules(), *node, &*world).pop() else {
            return (Forecast::Acts, 0);
        };
        let mut words = why.sentence.plain();
        let failed: Vec<String> =
            why.guards.into_iter().filter(|guard| !guard.holds).map(|guard| guard.text).collect();
        if !failed.is_empty() {
            words += &format!(" ({})", failed.join(", "));
        }
        let is_fail =
            |event: &OperationEvent| matches!(event, OperationEvent::Returned { outcome: Outcome::Fail, .. });
        let acts = |effect: &Effect| matches!(effect, Effect::Sent { .. } | Effect::Returned(_));
        let forecast = match () {
            () if log.operations.iter().any(is_fail) => {
                let answer =
                    world.last_answer(*node).map(|(_, text)| format!("The request would fail: {text}"));
                Forecast::Fails(self.with_story_names(answer.unwrap_or(words)))
            }
            () if log.effects.iter().any(acts) => Forecast::Acts,
            () => Forecast::Waits(self.with_story_names(words)),
        };
        (forecast, failed.len())
    }

    /// Checks whether a command is valid at the current step, without applying it.
    ///
    /// # Errors
    /// Returns the reason why the command would be refused.
    pub fn check(&self, command: &Command) -> Result<(), Refusal> {
        self.world.check(command)
    }

    /// Translates an operation that was given under other parameters into this run's equivalent: its index and arguments. Returns
    /// `None` if there is no equivalent.
    pub fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)> {
        self.any_world().translate(operation, args)
    }
}

/// The predicted immediate effect of an operation: see [`Session::forecast`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Forecast {
    /// The node sends a message, or the operation succeeds.
    Acts,
    /// The operation has to wait. Holds the sentence of the rule that applies, without a full stop.
    Waits(String),
    /// The operation fails. Holds the sentence of the rule that applies.
    Fails(String),
}
