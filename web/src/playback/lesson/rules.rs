//! Which commands a student may give during a lesson.

use playground_core::action::Command;
use playground_core::protocol::Meta;
use playground_core::recipe::Recipe;
use playground_course::lesson::{ActionKind, Task, count_faults};
use playground_scene::words::counted;
use std::rc::Rc;

/// The commands that the user may give.
#[derive(Debug, Clone)]
pub enum Permissions {
    /// All, as outside a lesson.
    All,
    /// Those that a task allows.
    Task(Rc<Task>),
    /// None, as on a page without a task.
    Nothing,
}

impl Permissions {
    /// Returns whether this kind of command is allowed. How much of the budget of faults is left is not considered.
    pub fn allows(&self, command: &Command) -> bool {
        match self {
            Self::All => true,
            Self::Task(task) => {
                task.allows(command) && !(task.faults_max == Some(0) && command.injects_fault())
            }
            Self::Nothing => false,
        }
    }

    /// Returns whether a kind of action is allowed.
    pub fn allows_kind(&self, kind: ActionKind) -> bool {
        match self {
            Self::All => true,
            Self::Task(task) => {
                task.allowed.as_ref().is_none_or(|allowed| allowed.iter().any(|own| own.covers(kind)))
            }
            Self::Nothing => false,
        }
    }

    /// Returns why these commands may not follow `run`, as a message for the user; `None` if they may.
    pub fn refusal(&self, meta: &Meta, run: &Recipe, commands: &[Command]) -> Option<String> {
        let task = match self {
            Self::All => return None,
            Self::Task(task) => task,
            Self::Nothing => {
                return Some("This page shows a fixed run. To change it, explore freely.".into());
            }
        };
        let start = task.start.length;
        if run.length < start {
            return Some(format!("The task starts at step {start}. Go forward to that step before you act."));
        }
        if let Some(kind) = commands.iter().find(|command| !task.allows(command)).and_then(ActionKind::of) {
            return Some(format!("This task does not allow you to {}.", kind.describe(meta)));
        }
        let earlier = run.commands.iter().filter(|(step, _)| *step >= start).map(|(_, command)| command);
        let faults = count_faults(earlier.chain(commands));
        match task
            .faults_max
            .filter(|allowed| commands.iter().any(Command::injects_fault) && faults > *allowed)?
        {
            0 => Some("This task allows no faults.".into()),
            allowed => Some(format!(
                "This task allows only {}. Step back to undo one, or choose “Try again” under More.",
                counted(allowed as usize, "fault")
            )),
        }
    }
}
