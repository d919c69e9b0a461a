//! Next and Previous: go from one [stop](stops) to another.

use super::Run;
use crate::playback::summary::append_other_nodes;
use playground_course::stops;
use std::rc::Rc;

impl Run {
    /// Goes to the next stop. Returns `false`, without moving, if none is near.
    pub fn next_stop(&mut self) -> bool {
        let end = self.steps_to_end().filter(|left| *left > 0).and(self.story).map(|story| story.end);
        let found = stops::next(&mut self.session.borrow_mut(), end);
        self.stop();
        found
    }

    /// Goes to the previous stop. Returns `false` if there is none.
    pub fn previous_stop(&mut self) -> bool {
        let found = stops::previous(&mut self.session.borrow_mut());
        self.stop();
        found
    }

    /// Captures the frame, with a summary that names all nodes of the group.
    fn stop(&mut self) {
        self.refresh();
        let others = stops::others(&mut self.session.borrow_mut());
        if let Some(step) = Rc::get_mut(&mut self.frame).and_then(|frame| frame.last.as_mut()) {
            append_other_nodes(step, &others);
        }
    }
}
