//! The session of the open run, shared between the player and the components.

use playground_engine::action::Command;
use playground_engine::session::{Forecast, Refusal, Session};
use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

/// A shared handle to a session. Two handles are equal if they refer to the same session.
///
/// Components use it for queries only; they change the run through actions.
#[derive(Clone)]
pub struct SharedSession(Rc<RefCell<Session>>);

impl SharedSession {
    /// Wraps a session.
    pub fn new(session: Session) -> Self {
        Self(Rc::new(RefCell::new(session)))
    }

    /// Borrows the session.
    pub fn borrow(&self) -> Ref<'_, Session> {
        Ref::map(self.0.borrow(), |session| session)
    }

    /// Borrows the session mutably. Some queries need that too, because they replay steps.
    pub fn borrow_mut(&self) -> RefMut<'_, Session> {
        RefMut::map(self.0.borrow_mut(), |session| &mut *session)
    }

    /// Returns why a command is not possible now; `None` if it is.
    pub fn refusal(&self, command: &Command) -> Option<String> {
        playground_course::offers::refusal(&self.borrow(), command)
    }

    /// Returns what a command would do if it were given now.
    ///
    /// While the run plays, only whether it is possible is checked: a trial would be out of date at the next step.
    pub fn forecast(&self, command: &Command, playing: bool) -> Forecast {
        match self.refusal(command) {
            Some(reason) => Forecast::Fails(reason),
            None if playing => Forecast::Acts,
            None => self.borrow().forecast(command),
        }
    }

    /// Returns a refusal as text, with the names of its nodes.
    pub fn describe(&self, refusal: &Refusal) -> String {
        refusal.told(&|id| self.borrow().name(id))
    }
}

impl PartialEq for SharedSession {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
