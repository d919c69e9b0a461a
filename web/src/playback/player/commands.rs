//! Changes the player's run: the user's commands, and the branches that they make.

use super::{LATER_COMMANDS_KEPT, Player, PlayerEvent};
use crate::playback::fits_link;
use crate::ui::storage::Storage;
use playground_engine::action::Command;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::view::Lens;

impl Player {
    /// Applies commands in order, and stops at the first that is not possible.
    pub fn apply_commands(&mut self, commands: Vec<Command>) {
        self.finish_movement();
        let branches = self.run.branch_count();
        let (first_step, was_idle) = (self.target_step(), self.run.frame.next_at.is_none());
        let wait = commands.first().and_then(|command| self.wait_before(command));
        for command in wait.into_iter().chain(commands) {
            let refusal = self.run.session.refusal(&command).or_else(|| {
                let refusal = self.run.command(command).err()?;
                Some(self.run.session.describe(&refusal))
            });
            if let Some(reason) = refusal {
                self.hint(format!("Not possible: {reason}."));
                break;
            }
        }
        if self.run.branch_count() > branches {
            self.events.push(PlayerEvent::Forked);
            if !Storage::Local.is_available() {
                self.hint(
                    "You started a new branch. The previous one is in the branch list, but this browser blocks storage: copy its \
                    link before you reload.",
                );
            }
        }
        // The displayed time stays as close as it can, so that messages in flight do not jump back.
        let frame = &self.run.frame;
        let next_us = frame.next_at.map_or(f64::MAX, |next| next.us() as f64);
        self.painter.paint(self.painter.now_us().min(next_us).max(frame.now.us() as f64));
        self.events.push(PlayerEvent::Moved);
        if self.target_step() > first_step {
            self.continue_live(was_idle);
        }
    }

    /// Applies a command, and then delivers messages, oldest first, until none can be delivered.
    pub fn apply_and_settle(&mut self, command: Command) {
        // An edited program may never stop sending.
        const DELIVERIES_MAX: usize = 100;
        self.apply_commands(vec![command]);
        for _ in 0..DELIVERIES_MAX {
            let mut session = self.run.session.borrow_mut();
            let mut deliveries =
                session.frame(&Lens::BARE).flights.into_iter().map(|flight| Command::Deliver(flight.id));
            let Some(delivery) = deliveries.find(|delivery| session.check(delivery).is_ok()) else { break };
            let mut longer = session.recipe_here();
            longer.commands.push((longer.length, delivery.clone()));
            if !fits_link(&longer) || session.command(delivery).is_err() {
                break;
            }
        }
        // The pictures are computed once, and not after each delivery.
        self.run.refresh();
        self.after_jump();
    }

    /// Goes to a step and starts a branch there without the commands that came later.
    pub fn drop_commands_from(&mut self, step: u64) {
        self.pause();
        self.run.seek(step);
        if self.run.pending_seek.is_some() {
            // The step has not been reached yet, so the offer is made again.
            self.after_jump();
            self.events.push(PlayerEvent::LaterCommands { text: LATER_COMMANDS_KEPT.into(), step });
            return;
        }
        let dropped = self.run.session.borrow_mut().leave_alone();
        self.run.refresh();
        self.after_jump();
        match dropped {
            Ok(()) => self
                .hint("This new branch continues without the later commands. The previous one is in the branch list."),
            Err(refusal) => self.hint(format!("Not possible: {refusal}.")),
        }
    }

    /// Adds a counterexample as a branch and goes to its start. The run of `link` equals branch `branch` up to `step`.
    pub fn follow_counterexample(&mut self, branch: usize, step: u64, link: &str) {
        self.pause();
        let branches = self.run.branch_count();
        let recipe = Recipe::from_link(link).ok().filter(fits_link);
        let is_added =
            recipe.is_some_and(|recipe| add_branch(&mut self.run.session.borrow_mut(), branch, step, recipe));
        self.run.refresh();
        self.after_jump();
        self.hint(match (is_added, self.run.branch_count() > branches) {
            (true, true) => {
                "The counterexample is open: press Step to go through it. Your own run is in the branch list."
            }
            (true, false) => "The counterexample is open: press Step to go through it.",
            (false, _) => {
                "The counterexample could not be replayed in this run. Search again from the current step."
            }
        });
    }
}

/// Plays `recipe` from `step` of branch `parent` on, returns to `step`, and returns whether all of it could be played.
fn add_branch(session: &mut Session, parent: usize, step: u64, recipe: Recipe) -> bool {
    if session.branch() != parent {
        session.switch(parent);
    }
    // The parent's later commands are no part of the new branch.
    let mut is_complete = session.seek(step) == step && session.leave_alone().is_ok();
    for (at, command) in recipe.commands.into_iter().filter(|(at, _)| *at >= step) {
        is_complete &= session.seek(at) == at && session.command(command).is_ok();
    }
    is_complete &= session.seek(recipe.length) == recipe.length;
    session.seek(step);
    is_complete
}
