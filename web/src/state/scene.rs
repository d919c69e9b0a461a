//! Types that the parts of the page share: the selection, the user's requests, and the clock they all paint by.

use crate::run::Shared;
use playground_core::action::Command;
use playground_core::id::{MessageId, NodeId};
use playground_core::protocol::Meta;
use playground_core::view::{Frame, MemberKind};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// The selection: one thing at a time, the same everywhere on the page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Selection {
    /// Nothing.
    #[default]
    Nothing,
    /// A node.
    Node(NodeId),
    /// A message, in flight or long gone.
    Message(MessageId),
    /// A directed link.
    Link(NodeId, NodeId),
    /// A step of the run.
    Step(u64),
}

/// A user's request, from wherever on the page.
#[derive(Debug, Clone, PartialEq)]
pub enum Intent {
    /// Select something.
    Select(Selection),
    /// Do something to the run, now.
    Command(Command),
    /// Several things as one gesture, such as a cut drawn through many links.
    Commands(Vec<Command>),
    /// Go to a step and pause.
    Seek(u64),
    /// Say something to the reader, such as why a gesture did nothing.
    Say(String),
    /// Take the turn that a tale gives the viewer.
    Turn,
}

/// With more nodes than this nobody can read them one by one: they are drawn as a crowd, and time runs by the clock.
pub const CROWD: usize = 200;
/// More clients than these have no room at the rim of the stage.
const CLIENTS_MAX: usize = 24;

/// Whether a picture is drawn as a crowd.
pub fn is_crowded(frame: &Frame) -> bool {
    frame.nodes.len() > CROWD
        || frame.nodes.iter().filter(|node| node.kind == MemberKind::Client).count() > CLIENTS_MAX
}

/// Everything a part of the page needs to draw itself. Cheap to clone and to compare.
#[derive(Clone)]
pub struct Scene {
    /// The picture at the present step.
    pub frame: Rc<Frame>,
    /// The picture whose sentence is told: the same at rest, while time runs that of the last step worth a sentence.
    pub told: Rc<Frame>,
    /// The protocol.
    pub meta: &'static Meta,
    /// The session, to ask what a command would come to.
    pub session: Shared,
    /// The selection.
    pub selection: Selection,
    /// The viewer's turn in a tale, which stands as a button beside the selected node.
    pub turn: Option<AttrValue>,
    /// The picture with the cut that a tale asks for: a dotted line shows where to draw it.
    pub guide: Option<Rc<Frame>>,
    /// Whether time runs.
    pub playing: bool,
    /// Whether the reader asked for less motion.
    pub still: bool,
    /// Where requests go.
    pub intent: Callback<Intent>,
    /// The clock to paint by.
    pub painter: Painter,
}

impl PartialEq for Scene {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.frame, &other.frame)
            && Rc::ptr_eq(&self.told, &other.told)
            && std::ptr::eq(self.meta, other.meta)
            && self.selection == other.selection
            && self.turn == other.turn
            && self.guide.is_some() == other.guide.is_some()
            && self.playing == other.playing
            && self.still == other.still
    }
}

/// A function that moves what moves, given the simulated time in microseconds, fractions included.
type Paint = Box<dyn Fn(f64)>;

/// The clock all moving parts paint by. The driver calls [`Painter::paint`] once per animation frame while time runs,
/// and once after each jump; parts register what to do then. What is painted is attributes of elements the part has
/// rendered itself, so that no virtual tree is compared sixty times a second.
#[derive(Clone, Default)]
pub struct Painter {
    now_us: Rc<Cell<f64>>,
    parts: Rc<RefCell<Vec<(u32, Paint)>>>,
    next: Rc<Cell<u32>>,
}

impl Painter {
    /// The simulated time shown now, in microseconds: between the present step and the next.
    pub fn now_us(&self) -> f64 {
        self.now_us.get()
    }

    /// Shows a time.
    pub fn paint(&self, now_us: f64) {
        self.now_us.set(now_us);
        for (_, paint) in self.parts.borrow().iter() {
            paint(now_us);
        }
    }

    /// Registers a part; it is painted from now on until the guard is dropped.
    #[must_use]
    pub fn register(&self, paint: impl Fn(f64) + 'static) -> PaintGuard {
        let id = self.next.get();
        self.next.set(id + 1);
        self.parts.borrow_mut().push((id, Box::new(paint)));
        PaintGuard { painter: self.clone(), id }
    }
}

/// Keeps a part registered with a [`Painter`].
pub struct PaintGuard {
    painter: Painter,
    id: u32,
}

impl Drop for PaintGuard {
    fn drop(&mut self) {
        self.painter.parts.borrow_mut().retain(|(id, _)| *id != self.id);
    }
}
