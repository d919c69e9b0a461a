//! One fault script under another design.
//!
//! Another design sends other messages, so its step 80 is another moment. Here each command comes at the time at which it came before.

use super::{names, rename, translate};
use playground_core::action::Command;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::session::{Ran, Session};
use playground_core::time::Time;
use playground_core::view::Lens;

/// So many steps are played again within a frame or two.
const STEPS_MAX: u64 = 20_000;

/// A run under other parameters.
pub(super) struct Again {
    pub(super) recipe: Recipe,
    /// The step that corresponds to the present one.
    pub(super) step: u64,
    /// Commands that mean nothing there, or can't be done.
    pub(super) left_out: u64,
}

/// Plays a run again under other parameters, to be shown at a time; `None` if these are unusable, or either run is too long for that.
pub(super) fn again(entry: &Entry, run: &Recipe, params: &[(String, u64)], now: Time) -> Option<Again> {
    let mut own = entry.open(Some(run).filter(|run| run.length <= STEPS_MAX)?).ok()?;
    let empty = Recipe { params: params.into(), seed: run.seed, ..Recipe::new(&run.protocol) };
    let mut other = entry.open(&empty).ok()?;
    let mut left_out = 0;
    if other.recipe().params == run.params {
        other = own;
    } else {
        let mut done = 0;
        for (after, command) in
            run.commands.iter().filter(|(_, command)| !matches!(command, Command::Wait { .. }))
        {
            // Commands that came one right after the other still do.
            if *after > done {
                reach(&mut *other, own.time_of(*after))?;
            }
            done = after + 1;
            let meant = meant(command.clone(), &empty, &mut *own, &*other);
            left_out += u64::from(meant.is_none_or(|command| other.command(command).is_err()));
        }
        run_to(&mut *other, own.now())?;
    }
    let step = if now == Time(0) { 0 } else { other.step_at(now.min(other.now())) };
    Some(Again { recipe: other.recipe(), step, left_out })
}

/// Runs to a time exactly. `None` if that takes too many steps.
fn reach(session: &mut dyn Session, at: Time) -> Option<()> {
    run_to(session, at)?;
    let by_us = at.since(session.now());
    if by_us > 0 {
        session.command(Command::Wait { by_us }).ok()?;
    }
    Some(())
}

/// The same, up to the last event that is not after that time.
fn run_to(session: &mut dyn Session, at: Time) -> Option<()> {
    while session.run_until(at, STEPS_MAX) == Ran::Violated {}
    (session.present() < STEPS_MAX).then_some(())
}

/// The command that means in the other run what one means in this one.
fn meant(
    mut command: Command,
    empty: &Recipe,
    own: &mut dyn Session,
    other: &dyn Session,
) -> Option<Command> {
    let (before, now) = (names(own), names(other));
    match &mut command {
        // A cut stays one without a witness that is no longer there.
        Command::Cut { from, to, .. } | Command::Heal { from, to, .. } => {
            for side in [from, to] {
                side.retain(|node| now.contains(&before[node.index()]));
            }
        }
        Command::Deliver(id)
        | Command::Drop(id)
        | Command::Duplicate(id)
        | Command::Delay { message: id, .. } => {
            let sent = own.message(*id)?;
            let wanted = (&before[sent.from.index()], &before[sent.to.index()], sent.kind);
            let mut flights = other.frame(&Lens::BARE).flights;
            flights
                .retain(|flight| (&now[flight.from.index()], &now[flight.to.index()], flight.kind) == wanted);
            *id = flights.iter().find(|flight| flight.id == *id).or(flights.first())?.id;
        }
        _ => {}
    }
    let mut alone = Recipe { commands: vec![(0, command)], length: 1, ..empty.clone() };
    translate(&mut alone, own, other);
    rename(&mut alone, &before, &now);
    alone.commands.pop().map(|(_, command)| command)
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::find;
    use playground_core::trace::MarkKind;

    /// The first scenario of a protocol, at its end, and the same with a parameter at another value.
    fn switched(slug: &str, param: &str, value: u64) -> [Box<dyn Session>; 2] {
        let entry = find(slug).unwrap();
        let mut own = entry.scenario(entry.scenarios[0].id).unwrap().session;
        own.seek(own.length());
        let mut params = own.recipe().params;
        params.retain(|(id, _)| id != param);
        params.push((param.into(), value));
        let again = again(entry, &own.recipe(), &params, own.now()).unwrap();
        assert_eq!((again.left_out, again.step), (0, again.recipe.length));
        [own, entry.open(&again.recipe).unwrap()]
    }

    fn times(session: &dyn Session, kind: MarkKind) -> Vec<Time> {
        session.marks().iter().filter(|mark| mark.kind == kind).map(|mark| mark.at).collect()
    }

    #[test]
    fn under_each_design_the_same_faults_come_at_the_same_times_and_lose_nothing() {
        for (slug, param, values) in [("partition", "policy", 1..=3), ("primary-backup", "mode", 0..=1)] {
            for value in values {
                let [own, other] = switched(slug, param, value);
                assert_eq!(times(&*other, MarkKind::Fault), times(&*own, MarkKind::Fault), "{slug} {value}");
                let loses = [own, other].map(|run| !times(&*run, MarkKind::Lost).is_empty());
                assert_eq!(loses, [true, false], "{slug} {value}");
            }
        }
    }

    #[test]
    fn without_fencing_the_same_late_write_lands() {
        let runs = switched("lock", "twin-no-fencing", 1);
        assert_eq!(runs.map(|run| times(&*run, MarkKind::Violation).len()), [0, 1]);
    }
}
