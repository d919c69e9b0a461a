//! Drives a session from Rust, for a run that needs loops.

use super::{ScriptError, play_on};
use crate::base::action::Command;
use crate::base::id::{MessageId, NodeId};
use crate::run::session::Session;
use crate::view::{FlightFrame, Frame, Lens};

/// Drives a session from Rust, for a run that needs loops. Except for [`Director::play`], its methods panic with an explanation
/// if the run cannot do what they ask.
pub struct Director<'a> {
    session: &'a mut Session,
}

/// Maximum number of steps in one wait.
const WAIT_STEPS_MAX: u64 = 200_000;

impl<'a> Director<'a> {
    /// Wraps a session at its current step.
    pub fn new(session: &'a mut Session) -> Self {
        Self { session }
    }

    /// Plays lines of a script.
    ///
    /// # Errors
    /// A line is invalid or cannot be played.
    pub fn play(&mut self, text: &str) -> Result<(), ScriptError> {
        play_on(self.session, text).map(|_| ())
    }

    /// Returns the frame of the current step.
    pub fn frame(&self) -> Frame {
        self.session.frame(&Lens::default())
    }

    /// Returns the session.
    pub fn session(&mut self) -> &mut Session {
        self.session
    }

    /// Takes one step.
    pub fn step(&mut self) {
        assert!(
            self.session.step(),
            "the script wants a step, but nothing can happen: {:?}",
            self.frame().idle
        );
    }

    /// Runs to the last step within the next `us` microseconds of simulated time.
    pub fn run_for(&mut self, us: u64) {
        let until = self.frame().now.after(us);
        self.session.run_until(until, WAIT_STEPS_MAX);
    }

    /// Steps until `seen` accepts the frame. `wish` describes the condition for the panic message.
    pub fn until(&mut self, wish: &str, mut seen: impl FnMut(&Frame) -> bool) {
        for _ in 0..WAIT_STEPS_MAX {
            if seen(&self.frame()) {
                return;
            }
            assert!(self.session.step(), "the script waits for {wish}, but nothing can happen");
        }
        panic!("the script waited {WAIT_STEPS_MAX} steps in vain for {wish}");
    }

    /// Applies a user command.
    pub fn command(&mut self, command: Command) {
        if let Err(refusal) = self.session.command(command.clone()) {
            panic!("the script's {command:?} after step {} was refused: {refusal}", self.session.present());
        }
    }

    /// Invokes a client operation on a node.
    pub fn operate(&mut self, node: NodeId, operation: u8, args: &[u64]) {
        self.command(Command::Operate { node, operation, args: args.to_vec() });
    }

    /// Fires a timer of a node by its label.
    pub fn fire(&mut self, node: NodeId, label: &str) {
        let frame = self.frame();
        let timers = &frame.nodes[node.index()].timers;
        let timer = timers.iter().position(|timer| timer.label == label);
        let timer = timer.unwrap_or_else(|| panic!("{node} has no timer “{label}”, only {timers:?}"));
        self.command(Command::Fire { node, timer: timer as u8 });
    }

    /// Returns the ids of the messages in flight that `wanted` accepts, in ascending order.
    pub fn flights(&self, mut wanted: impl FnMut(&FlightFrame) -> bool) -> Vec<MessageId> {
        self.frame().flights.iter().filter(|flight| wanted(flight)).map(|flight| flight.id).collect()
    }

    /// Delivers the messages now in flight that `wanted` accepts, oldest first, and returns their number. Replies are not
    /// delivered.
    pub fn deliver(&mut self, wanted: impl FnMut(&FlightFrame) -> bool) -> usize {
        let ids = self.flights(wanted);
        for id in &ids {
            self.command(Command::Deliver(*id));
        }
        ids.len()
    }

    /// Drops the messages in flight that `unwanted` accepts, and returns their number.
    pub fn drop_messages(&mut self, unwanted: impl FnMut(&FlightFrame) -> bool) -> usize {
        let ids = self.flights(unwanted);
        for id in &ids {
            self.command(Command::Drop(*id));
        }
        ids.len()
    }
}
