//! The pictures that a run has taken of itself: of its present step, with lanes and marks.

use super::{LANES_SPANS_MS, Run};
use crate::dom;
use crate::lanes::follow;
use crate::lanes::marks::thinned;
use playground_core::session::Session;
use playground_core::time::MS;
use playground_core::trace::Mark;
use playground_core::view::{Frame, Lens, Panel};
use std::rc::Rc;

/// Messages the lanes show.
const LANES_STROKES_MAX: usize = 1_500;
/// Places of a run that each show one mark.
const MARK_PLACES: u64 = 2_048;

impl Run {
    /// The picture of a session, with the panels of all nodes if somebody may look at them. While a tale leads, logs show what stands
    /// in them and not by which number; and nodes wear only the rings that it speaks of.
    pub(super) fn taken(&self, session: &dyn Session, panels: bool) -> Frame {
        // A tale looks at panels, too.
        let lens = Lens { panels: panels || self.is_told, ..Lens::default() };
        let mut frame = session.frame(&if self.is_crowd() { Lens::BARE } else { lens });
        if !self.is_told {
            return frame;
        }
        for node in &mut frame.nodes {
            let ring = node.view.quorum.take();
            node.view.quorum =
                ring.filter(|ring| self.entry.tale.is_none_or(|tale| (tale.shows_ring)(node, ring)));
            for panel in &mut node.view.panels {
                if let Panel::Log(log) = panel {
                    log.number = "";
                }
            }
        }
        frame
    }

    /// No tale leads through the run any more.
    pub fn untell(&mut self) {
        if std::mem::take(&mut self.is_told) {
            self.picture();
        }
    }

    /// Takes the picture of the present step; the last picture becomes the one before if it is.
    pub fn picture(&mut self) {
        self.take(true);
    }

    fn take(&mut self, panels: bool) {
        let frame = Rc::new(self.taken(&**self.session.look(), panels));
        let last = std::mem::replace(&mut self.frame, frame);
        self.findings = self.session.look().findings();
        if last.step != self.frame.step {
            self.before = (last.step + 1 == self.frame.step).then_some(last);
        }
        self.window = follow(self.window, self.frame.now, LANES_SPANS_MS[self.span] * MS);
        // The lines of a crowd would be one dark stripe.
        self.lanes = if self.is_crowd() {
            Rc::default()
        } else {
            Rc::new(self.session.look().lanes(self.window.0, self.window.1, LANES_STROKES_MAX))
        };
        self.mark();
    }

    /// Takes a picture of where a run is that is on a long way, without lanes: those would have to be run again.
    pub fn glimpse(&mut self) {
        self.frame = Rc::new(self.taken(&**self.session.look(), true));
        self.findings = self.session.look().findings();
        self.before = None;
        self.window = follow(self.window, self.frame.now, LANES_SPANS_MS[self.span] * MS);
        self.lanes = Rc::default();
        self.mark();
    }

    /// For every animation frame while time runs: takes a picture if steps were taken since the last one. Where pictures make
    /// frames miss their turn, only as many are taken as leave the others in time: nobody sees steps that stand so shortly. They show
    /// faces: of the selected node the inspector asks for more.
    pub fn glance(&mut self) -> bool {
        let is_due = self.glances.is_due(dom::wall_ms());
        if self.is_pictured() || !is_due {
            return false;
        }
        self.take(false);
        self.glances.take(dom::wall_ms());
        true
    }

    /// Whether the picture is of the present step.
    pub fn is_pictured(&self) -> bool {
        self.session.look().present() == self.frame.step
    }

    /// Chooses the marks to show, if there are others now.
    fn mark(&mut self) {
        let session = self.session.look();
        let (head, marks) = (self.frame.head, session.marks());
        if std::mem::replace(&mut self.marked, (head, marks.len())) != (head, marks.len()) {
            let place = |mark: &Mark| mark.step as f64;
            let shown = thinned(marks, &place, (head / MARK_PLACES).max(1) as f64);
            self.marks = Rc::new(shown.into_iter().map(|(_, mark)| mark).collect());
        }
    }
}
