//! The part of the state that most components draw from.

use super::{Dispatcher, Selection, use_dispatcher, use_layout, use_run};
use crate::playback::lesson::Permissions;
use crate::playback::{Painter, SharedSession};
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::view::{Frame, TopologyPlace};
use std::rc::Rc;
use yew::prelude::*;

/// The current frame with the selection. It is cheap to clone and to compare, so it can be passed as a property.
#[derive(Clone)]
pub struct Scene {
    /// The frame on the screen.
    pub frame: Rc<Frame>,
    /// The place that the page gives the topology. It may differ from the place that `frame` asks for.
    pub topology_place: TopologyPlace,
    /// Whether the topology highlights the message or cause of the last step.
    pub tells_step: bool,
    /// The frame that the step summary describes. During playback, this is the latest frame chosen for narration.
    pub narrated_frame: Rc<Frame>,
    /// The protocol's description.
    pub meta: &'static Meta,
    /// The session, for queries.
    pub session: SharedSession,
    /// What is selected.
    pub selection: Selection,
    /// The frame as it would be after the network cut that the tour asks for.
    pub suggested_cut: Option<Rc<Frame>>,
    /// The commands that the user may give. A lesson limits them.
    pub permissions: Permissions,
    /// Whether time runs.
    pub playing: bool,
    /// Animates elements between steps.
    pub painter: Painter,
    /// Sends actions.
    pub dispatcher: Dispatcher,
}

impl Scene {
    /// Returns a node's original name, such as `n1`, even if the node has a story name. The arguments of operations use original names.
    pub fn original_name(&self, id: NodeId) -> String {
        let session = self.session.borrow();
        session.members().get(id.index()).map(|member| member.name.clone()).unwrap_or_default()
    }

    /// Returns `text` with story names in place of original names.
    pub fn with_story_names(&self, text: String) -> String {
        self.session.borrow().with_story_names(text)
    }

    /// Returns the name of a node.
    pub fn node_name(&self, id: NodeId) -> String {
        self.frame.nodes.get(id.index()).map_or_else(|| id.to_string(), |node| node.name.clone())
    }

    /// Returns the painter's time in microseconds if it lies between this frame and the next step, and else the frame's time.
    pub fn displayed_time_us(&self) -> f64 {
        let now = self.frame.now.us() as f64;
        let next = self.frame.next_at.map_or(f64::INFINITY, |next| next.us() as f64);
        Some(self.painter.now_us()).filter(|painted| (now..=next).contains(painted)).unwrap_or(now)
    }
}

impl PartialEq for Scene {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.frame, &other.frame)
            && Rc::ptr_eq(&self.narrated_frame, &other.narrated_frame)
            && self.selection == other.selection
            && self.suggested_cut.as_ref().map(Rc::as_ptr) == other.suggested_cut.as_ref().map(Rc::as_ptr)
            && std::mem::discriminant(&self.permissions) == std::mem::discriminant(&other.permissions)
            && self.playing == other.playing
    }
}

/// Returns the current scene.
#[hook]
pub fn use_scene() -> Scene {
    let (run, selection, dispatcher) = (use_run(), use_layout().selection, use_dispatcher());
    let tour = run.tour.as_ref();
    Scene {
        frame: run.frame.clone(),
        topology_place: run.frame.annotations.topology_place,
        tells_step: true,
        narrated_frame: run.narrated_frame.clone(),
        meta: run.entry.meta,
        session: run.session.clone(),
        selection,
        suggested_cut: tour.and_then(|tour| tour.suggested_cut.clone()),
        permissions: run
            .lesson
            .as_ref()
            .map_or(Permissions::All, |state| state.permissions(&run.recipe, run.frame.step)),
        playing: run.playing,
        painter: run.painter.clone(),
        dispatcher,
    }
}
