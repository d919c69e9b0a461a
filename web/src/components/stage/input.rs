//! Mouse, touch and keyboard input on the drawing.
//!
//! The listeners are on the drawing's root, and find the node, message or link of an event by its `data-lit` attribute. They are
//! not Yew's, because a handled key must be stopped before it reaches the page's shortcuts.

use super::focus::{focus_adjacent_link, focus_subject, focus_toolbar};
use crate::components::highlight::{Subject, set_highlight, subject_of};
use crate::state::{Action, LayoutAction, NoticeAction, RunAction, Scene, Selection};
use crate::ui::dom;
use crate::ui::focus::active_element;
use gloo_events::{EventListener, EventListenerOptions};
use playground_engine::action::Command;
use playground_engine::id::{MessageId, NodeId};
use playground_scene::geometry::Point;
use playground_scene::topology::{Attention, Drawing, Stroke, heal_command};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent, MouseEvent, PointerEvent};
use yew::Callback;

/// The longest press that counts as a tap, in milliseconds.
const TAP_MS: f64 = 400.0;
/// The greatest distance at which the pointer picks a message, in drawing units.
const PICK_DISTANCE: f64 = 22.0;

const EVENTS: [&str; 11] = [
    "click",
    "keydown",
    "focusin",
    "focusout",
    "pointerdown",
    "pointermove",
    "pointerup",
    "pointercancel",
    "pointerover",
    "pointerleave",
    "contextmenu",
];

/// The state of the pointer and the focus.
#[derive(Default)]
pub(super) struct Input {
    /// The line that the user is drawing to cut links.
    pub stroke: Option<Stroke>,
    /// The node or message under the pointer.
    pub hovered: Attention,
    /// The node or message that has the focus.
    pub focused: Attention,
    /// The node at which Tab stops while no node is selected.
    pub tab_stop: NodeId,
    /// What gets the focus if the next render removes the focused element.
    pub focus_fallback: Option<Subject>,
    /// The receiver of the focused message, once that message is gone.
    pub receiver_to_focus: Option<NodeId>,
    /// Whether to ignore the next click, which browsers fire at the end of a stroke.
    ignores_click: bool,
    /// The time stamp of the last `pointerdown`, in milliseconds.
    down_ms: f64,
}

impl Input {
    /// Returns what should get the focus after a render, and forgets it.
    pub(super) fn take_focus_target(&mut self) -> Option<Subject> {
        let fallback = self.focus_fallback.take().filter(|_| active_element().is_none());
        self.receiver_to_focus.take().map(Subject::Node).or(fallback)
    }

    /// Handles a pointer or focus event.
    fn handle(&mut self, root: &Element, shown: &Shown, event: &Event) -> Outcome {
        let subject = subject_of(event);
        let attention = Attention::of(subject);
        let before = (self.hovered, self.focused, self.tab_stop);
        let mut outcome = Outcome::default();
        match event.type_().as_str() {
            "focusin" => {
                self.focused = attention;
                if let Some(Subject::Node(id) | Subject::Link(id, _)) = subject {
                    self.tab_stop = id;
                }
                self.focus_fallback = None;
            }
            "focusout" => self.focused = Attention::default(),
            "pointerover" => {
                set_highlight(subject);
                self.hovered = attention;
            }
            "pointerleave" => {
                set_highlight(None);
                self.hovered = Attention::default();
            }
            // A long touch fires this event and no click.
            "contextmenu" if matches!(subject, Some(Subject::Message(_))) => {
                event.prevent_default();
                outcome.action = Some(shown.activate(subject));
            }
            "click" => outcome.action = self.on_click(root, shown, event.unchecked_ref(), subject),
            "pointerdown" => self.on_pointer_down(root, shown, event.unchecked_ref(), subject),
            "pointermove" => {
                outcome.needs_render = self.on_pointer_move(root, shown, event.unchecked_ref(), subject)
            }
            kind @ ("pointerup" | "pointercancel") => {
                let stroke = self.stroke.take().filter(Stroke::is_cut);
                outcome.needs_render = stroke.is_some();
                outcome.action = stroke.filter(|_| kind == "pointerup").map(|stroke| shown.cut(&stroke));
            }
            _ => {}
        }
        outcome.needs_render |= before != (self.hovered, self.focused, self.tab_stop);
        outcome
    }

    /// Returns the action for a click. With manual delivery, a tap delivers a message and a longer press selects it.
    fn on_click(
        &mut self,
        root: &Element,
        shown: &Shown,
        event: &MouseEvent,
        subject: Option<Subject>,
    ) -> Option<Action> {
        if std::mem::take(&mut self.ignores_click) {
            return None;
        }
        let nearest = || shown.nearest_message(shown.position(root, event)).map(Subject::Message);
        let is_tap = event.time_stamp() - self.down_ms < TAP_MS;
        Some(match subject.or_else(nearest) {
            Some(Subject::Message(id))
                if is_tap
                    && shown.scene.frame.manual
                    && shown.scene.session.refusal(&Command::Deliver(id)).is_none() =>
            {
                RunAction::command(Command::Deliver(id)).into()
            }
            subject => shown.activate(subject),
        })
    }

    fn on_pointer_down(
        &mut self,
        root: &Element,
        shown: &Shown,
        event: &PointerEvent,
        subject: Option<Subject>,
    ) {
        (self.ignores_click, self.down_ms) = (false, event.time_stamp());
        let at = shown.position(root, event);
        let is_on_card = shown.drawing.geometry.spots.iter().any(|spot| spot.card().contains(at));
        let is_on_message = matches!(subject, Some(Subject::Message(_)));
        if !is_on_card && !is_on_message && event.is_primary() && event.button() == 0 {
            self.stroke = Some(Stroke::new(at, event.pointer_id()));
        }
    }

    /// Extends the stroke, or else tracks the message near the mouse. Returns whether there is a stroke to draw.
    fn on_pointer_move(
        &mut self,
        root: &Element,
        shown: &Shown,
        event: &PointerEvent,
        subject: Option<Subject>,
    ) -> bool {
        let at = shown.position(root, event);
        let Some(stroke) = self.stroke.as_mut().filter(|stroke| stroke.pointer == event.pointer_id()) else {
            if event.pointer_type() == "mouse" && subject.is_none() {
                self.hovered = Attention { node: None, message: shown.nearest_message(at) };
            }
            return false;
        };
        stroke.draw_to(at);
        let is_cut = stroke.is_cut();
        if is_cut && !std::mem::replace(&mut self.ignores_click, true) {
            let _ = root.set_pointer_capture(event.pointer_id());
        }
        is_cut
    }
}

/// What is on the screen, and therefore what an event refers to.
#[derive(Clone)]
pub(super) struct Shown {
    /// The frame and the selection.
    pub scene: Scene,
    /// Where everything is drawn.
    pub drawing: Rc<Drawing>,
}

impl Shown {
    /// Returns the action for a click or Enter: it heals a cut, and selects anything else. `None` clears the selection.
    fn activate(&self, subject: Option<Subject>) -> Action {
        match subject.and_then(|subject| heal_command(&self.scene.frame, subject)) {
            Some(heal) => RunAction::command(heal).into(),
            None => LayoutAction::Select(subject.map(selection_of).unwrap_or_default()).into(),
        }
    }

    /// Returns the action for a finished stroke.
    fn cut(&self, stroke: &Stroke) -> Action {
        let commands = stroke.commands(&self.scene.frame, &self.drawing.geometry);
        if commands.is_empty() {
            NoticeAction::hint(
                "That line crosses no working link. Drag it between the nodes that you want to separate.",
            )
            .into()
        } else if commands.len() > 1 && self.scene.permissions.faults_left().is_some_and(|left| left > 0) {
            let count = commands.len();
            NoticeAction::hint(format!(
                "That line would cost {count} faults. Draw it across the whole picture."
            ))
            .into()
        } else {
            RunAction::Apply(commands).into()
        }
    }

    /// Returns the message nearest to a point, within [`PICK_DISTANCE`]. The topmost message wins a tie.
    fn nearest_message(&self, point: Point) -> Option<MessageId> {
        let now_us = self.scene.displayed_time_us();
        let distances =
            self.drawing.routes.iter().rev().map(|route| (route.at(now_us).distance(point), route.id));
        distances
            .filter(|(distance, _)| *distance <= PICK_DISTANCE)
            .min_by(|a, b| a.0.total_cmp(&b.0))
            .map(|(_, id)| id)
    }

    /// Returns the position of an event in drawing units.
    fn position(&self, root: &Element, event: &MouseEvent) -> Point {
        let at = dom::pointer_position(root, event);
        let zoom = self.drawing.geometry.zoom;
        Point::new(at.x / zoom, at.y / zoom)
    }
}

/// Returns the selection that a click on a subject makes.
pub fn selection_of(subject: Subject) -> Selection {
    match subject {
        Subject::Node(id) => Selection::Node(id),
        Subject::Message(id) => Selection::Message(id),
        Subject::Link(a, b) => Selection::Link(a, b),
        Subject::Partition(..) | Subject::CutLink(..) => Selection::Nothing,
    }
}

/// Returns what the stage shows as selected.
pub(super) fn selected_subject(selection: Selection) -> Option<Subject> {
    match selection {
        Selection::Node(id) => Some(Subject::Node(id)),
        Selection::Message(id) => Some(Subject::Message(id)),
        Selection::Link(a, b) => Some(Subject::Link(a, b)),
        Selection::Nothing | Selection::Step => None,
    }
}

/// Installs the listeners on the drawing's root. They call `on_change` when the stage must render again.
pub(super) fn listen(
    root: &Element,
    input: &Rc<RefCell<Input>>,
    shown: &Rc<RefCell<Option<Shown>>>,
    on_change: &Callback<()>,
) -> Vec<EventListener> {
    let listener = |name: &'static str| {
        let (element, input, shown, on_change) =
            (root.clone(), input.clone(), shown.clone(), on_change.clone());
        EventListener::new_with_options(
            root,
            name,
            EventListenerOptions::enable_prevent_default(),
            move |event| {
                let Some(shown) = shown.borrow().clone() else { return };
                if name == "keydown" {
                    return on_key_down(&element, &input, &shown, event.unchecked_ref());
                }
                // Sending an action can move the focus and so run these listeners again: `input` must not be borrowed then.
                let outcome = input.borrow_mut().handle(&element, &shown, event);
                if let Some(action) = outcome.action {
                    shown.scene.dispatcher.send(action);
                }
                if outcome.needs_render {
                    on_change.emit(());
                }
            },
        )
    };
    EVENTS.into_iter().map(listener).collect()
}

/// What has to follow an event.
#[derive(Default)]
struct Outcome {
    action: Option<Action>,
    needs_render: bool,
}

/// Handles Enter and the vertical arrows on a focused element. Other keys go on to the page's shortcuts.
fn on_key_down(root: &Element, input: &RefCell<Input>, shown: &Shown, event: &KeyboardEvent) {
    let Some(subject) = subject_of(event) else { return };
    match event.key().as_str() {
        "Enter" => {
            if matches!(subject, Subject::Partition(..) | Subject::CutLink(..)) {
                // Healing removes the focused element.
                let mut input = input.borrow_mut();
                input.focus_fallback = Some(Subject::Node(input.tab_stop));
            }
            if shown.scene.selection != selection_of(subject) || !focus_toolbar() {
                shown.scene.dispatcher.send(shown.activate(Some(subject)));
            }
        }
        "ArrowDown" => focus_neighbour(root, shown, subject, true),
        "ArrowUp" => focus_neighbour(root, shown, subject, false),
        _ => return,
    }
    event.prevent_default();
    event.stop_propagation();
}

/// Focuses the next or previous node, message or link. Nodes and links wrap around.
fn focus_neighbour(root: &Element, shown: &Shown, subject: Subject, is_forward: bool) {
    match subject {
        Subject::Node(id) => {
            let count = shown.drawing.geometry.spots.len().max(1);
            let next = (id.index() + if is_forward { 1 } else { count - 1 }) % count;
            focus_subject(root, Subject::Node(NodeId::at(next)));
        }
        Subject::Message(id) => {
            let mut ids = shown.scene.frame.flights.iter().map(|flight| flight.id);
            let next =
                if is_forward { ids.find(|other| *other > id) } else { ids.rfind(|other| *other < id) };
            if let Some(next) = next {
                focus_subject(root, Subject::Message(next));
            }
        }
        Subject::Link(..) => {
            focus_adjacent_link(is_forward);
        }
        Subject::Partition(..) | Subject::CutLink(..) => {}
    }
}
