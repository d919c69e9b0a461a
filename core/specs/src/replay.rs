//! Plays a run, and shows each step's real state and messages to a mapping.

use anyhow::{Context, Result, ensure};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::nodes::Nodes;
use playground_core::param::Params;
use playground_core::protocol::{Protocol, Twin};
use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_core::session::{Session, params_of};
use playground_core::world::InFlight;
use std::fmt;

/// Maximum length of a run, in steps.
const STEPS_MAX: u64 = 10_000;

/// The error for a run that uses something which the specification lacks, such as `snapshots`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct OutOfScope(pub(crate) &'static str);

impl fmt::Display for OutOfScope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the specification has no {}", self.0)
    }
}

/// One step of a run.
pub(crate) struct Observed<'a, P: Protocol> {
    pub(crate) number: u64,
    /// The node whose state the step may have changed.
    pub(crate) actor: Option<NodeId>,
    pub(crate) before: &'a Nodes<P>,
    pub(crate) after: &'a Nodes<P>,
    pub(crate) delivered: Option<&'a InFlight<P::Msg>>,
    pub(crate) lost: Vec<&'a InFlight<P::Msg>>,
    pub(crate) sent: Vec<&'a InFlight<P::Msg>>,
    /// The copies that the network made.
    pub(crate) duplicates: Vec<&'a InFlight<P::Msg>>,
}

pub(crate) fn params(recipe: &Recipe) -> Result<Params> {
    Ok(params_of(recipe, registry::find(&recipe.protocol)?.meta.params)?)
}

/// Returns the faulty variants that a run has switched on.
pub(crate) fn faulty_variants(recipe: &Recipe) -> Result<Vec<&'static Twin>> {
    let params = params(recipe)?;
    Ok(registry::find(&recipe.protocol)?.meta.twins.iter().filter(|twin| params.is_on(twin.id)).collect())
}

/// Calls `visit` for step 0 and for every later step.
pub(crate) fn replay<P: Protocol>(
    recipe: &Recipe,
    mut visit: impl FnMut(&Observed<'_, P>) -> Result<()>,
) -> Result<()> {
    ensure!(
        recipe.length <= STEPS_MAX,
        "the run has {} steps, and at most {STEPS_MAX} can be checked",
        recipe.length
    );
    let has_disk_fault = recipe.commands.iter().any(|(_, command)| matches!(command, Command::Disk { .. }));
    ensure!(!has_disk_fault, OutOfScope("disk faults"));
    ensure!(recipe.given.is_empty(), OutOfScope("given state"));

    let mut run = Session::begin::<P>(recipe)?;
    let (mut before, mut old) = (None, vec![]);
    for number in 0..=recipe.length {
        ensure!(run.approach(number, u64::MAX)? == number, "the run ends before step {number}");
        let world = run.world::<P>().context("the run has another protocol")?;
        let (actor, after, new) = (run.actor(), world.nodes(), world.in_flight());
        let (sent, duplicates) = difference(&new, &old).partition(|flight| flight.copy_of.is_none());
        let (mut delivered, lost): (Vec<_>, _) =
            difference(&old, &new).partition(|flight| actor == Some(flight.to));
        let delivered = delivered.pop();
        visit(&Observed {
            number,
            actor,
            before: before.as_ref().unwrap_or(after),
            after,
            delivered,
            lost,
            sent,
            duplicates,
        })?;
        (before, old) = (Some(after.clone()), new);
    }
    Ok(())
}

/// Returns the messages of `all` that are not in `others`.
fn difference<'a, M>(
    all: &'a [InFlight<M>],
    others: &[InFlight<M>],
) -> impl Iterator<Item = &'a InFlight<M>> {
    all.iter().filter(|flight| others.binary_search_by_key(&flight.id.0, |other| other.id.0).is_err())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::systems;
    use playground_consensus::raft::Raft;

    #[test]
    fn every_message_is_seen_once_when_it_is_sent_and_once_when_it_ends() -> Result<()> {
        let recipe = systems::find("raft")?.random_run(1, &[])?.recipe();
        let (mut sent, mut duplicates, mut delivered, mut lost) = (0, 0, 0, 0);
        replay::<Raft>(&recipe, |step| {
            sent += step.sent.len();
            duplicates += step.duplicates.len();
            delivered += usize::from(step.delivered.is_some());
            lost += step.lost.len();
            Ok(())
        })?;
        let run = Session::open::<Raft>(&recipe)?;
        assert!(duplicates > 0 && delivered > 0 && lost > 0);
        assert_eq!(sent as u64, run.messages_sent());
        assert_eq!(sent + duplicates, delivered + lost + run.messages_in_flight().len());
        Ok(())
    }

    #[test]
    fn a_disk_fault_is_out_of_scope_and_a_long_run_is_an_error() -> Result<()> {
        let error = |recipe| replay::<Raft>(&recipe, |_| Ok(())).unwrap_err();
        let wiped = playground_core::script::RunText::parse(
            &playground_core::registry::catalogue(),
            "protocol raft\ncrash n1\ndisk of n1 is wiped",
            None,
        )?
        .play()?
        .session
        .recipe();
        assert_eq!(error(wiped).downcast_ref(), Some(&OutOfScope("disk faults")));
        let long = Recipe { length: STEPS_MAX + 1, ..Recipe::new("raft") };
        assert_eq!(error(long).to_string(), "the run has 10001 steps, and at most 10000 can be checked");
        Ok(())
    }
}
