//! A race: one message of an operation is so late that a second operation overtakes it, and a third sees the result.
//!
//! A sparse run rarely does this. It draws the order of its actions and each wait independently, so its delay often finds no
//! message in flight, and its last operation seldom waits for the late message.

use super::{Action, RandomRun, WAIT_STEPS_MAX};
use playground_engine::action::Command;
use playground_engine::time::MS;

/// Exclusive upper bound on the number of steps between issuing the first operation and delaying a message.
const LEAD_STEPS: u32 = 6;

impl RandomRun<'_> {
    pub(super) fn race(&mut self) -> bool {
        let operations = self.swarm.operations.clone();
        if operations.is_empty() {
            return self.sparse();
        }
        // Different operations conflict most often, such as a write between two reads.
        let first = self.random.below(operations.len() as u32) as usize;
        let second = (first + 1) % operations.len();
        let third = if self.random.below(4) == 0 { second } else { first };
        let lead_steps = self.random.below(LEAD_STEPS).into();
        let by_us = MS << self.random.between(7, 10);
        self.wait()
            || self.operate_with(operations[first])
            || self.run_on(lead_steps, |_| false)
            || self.newest_message().is_some_and(|message| self.apply(Command::Delay { message, by_us }))
            || self.operate_with(operations[second])
            || self.pass(2 * by_us, WAIT_STEPS_MAX, |_| false)
            || self.operate_with(operations[third])
            || self.pass(by_us, WAIT_STEPS_MAX, |_| false)
    }

    fn operate_with(&mut self, operation: u8) -> bool {
        self.swarm.operations = vec![operation];
        self.act(Action::Operation)
    }
}
