//! The focus of the keyboard, and what Escape closes.
//!
//! A panel that is opened by key takes the focus, and gives it back when it closes. Escape closes one thing at a time: the
//! panel that has the focus, else what was opened last.

use crate::app::App;
use crate::dom;
use crate::late::desk_wire::{HISTORY, MEASURES, SEARCH, place_of};
use crate::scene::{Intent, Selection};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// Something that Escape closes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Layer {
    /// The selection.
    Selection,
    /// The inspector, opened by its button.
    Inspector,
    /// The form that chooses a run.
    Choice,
    /// A panel of the desk: its bit.
    Panel(u8),
}

/// All of them, the selection first.
const ALL: [Layer; 6] = [
    Layer::Selection,
    Layer::Panel(SEARCH),
    Layer::Panel(HISTORY),
    Layer::Panel(MEASURES),
    Layer::Inspector,
    Layer::Choice,
];

impl Layer {
    /// The id of its element.
    fn id(self) -> &'static str {
        match self {
            Self::Selection => "stage",
            Self::Inspector => "inspector",
            Self::Choice => "choice",
            Self::Panel(panel) => place_of(panel),
        }
    }

    fn has_focus(self) -> bool {
        let active = dom::document().active_element();
        dom::by_id(self.id()).is_some_and(|place| place.contains(active.as_ref().map(AsRef::as_ref)))
    }
}

/// The open layers, and where the focus goes when the page is drawn.
#[derive(Default)]
pub struct Focus {
    /// In the order of opening, each with what had the focus then.
    open: Vec<(Layer, Option<Element>)>,
    /// Gets the focus once it is drawn.
    next: Option<Next>,
}

enum Next {
    Into(Layer),
    Back(Option<Element>),
    /// Where it is, unless the button that was pressed is gone.
    Stay,
}

impl App {
    /// Whether something is open.
    fn is_open(&self, layer: Layer) -> bool {
        match layer {
            Layer::Selection => self.selection != Selection::Nothing,
            Layer::Inspector => self.inspect_open,
            Layer::Choice => self.choice_open,
            Layer::Panel(panel) => self.host.shows(panel),
        }
    }

    /// Does what may open something or close it, and has the focus follow. `by_key` is whether a key asked for it.
    pub(crate) fn minding_focus<T>(&mut self, by_key: bool, act: impl FnOnce(&mut Self) -> T) -> T {
        let before = ALL.map(|layer| (layer, self.is_open(layer), layer.has_focus()));
        let mut from = dom::document().active_element().filter(|active| active.tag_name() != "BODY");
        // It may be lost: what had it was drawn anew, or has not got it yet.
        let is_lost = from.is_none();
        let done = act(self);
        for (layer, was_open, had_focus) in before {
            if !was_open || self.is_open(layer) {
                continue;
            }
            let at = self.focus.open.iter().rposition(|(open, _)| *open == layer);
            let opened_from = at.and_then(|at| self.focus.open.remove(at).1);
            if (had_focus || is_lost) && layer != Layer::Selection {
                from = opened_from;
                self.refocus(from.clone());
            }
        }
        for (layer, was_open, _) in before {
            if was_open || !self.is_open(layer) {
                continue;
            }
            self.focus.open.push((layer, from.clone()));
            if by_key && matches!(layer, Layer::Panel(_)) {
                self.focus.next = Some(Next::Into(layer));
            }
        }
        if by_key && !is_lost {
            self.focus.next.get_or_insert(Next::Stay);
        }
        done
    }

    /// Closes the panel that has the focus, else what was opened last.
    pub(crate) fn escape(&mut self) {
        let focused = ALL.into_iter().skip(1).find(|layer| self.is_open(*layer) && layer.has_focus());
        let last = self.focus.open.iter().rev().map(|(layer, _)| *layer).find(|layer| self.is_open(*layer));
        match focused.or(last) {
            None => {}
            Some(Layer::Selection) => {
                self.intend(Intent::Select(Selection::Nothing));
                // Nothing is marked any more, neither by the ring of the focus.
                if Layer::Selection.has_focus() {
                    self.refocus(None);
                }
            }
            Some(Layer::Inspector) => self.inspect_open = false,
            Some(Layer::Choice) => self.fold(),
            Some(Layer::Panel(panel)) => self.toggle_panel(panel),
        }
    }

    /// Has something get the focus once the page is drawn; without it, or if it is gone then, the stage.
    pub(crate) fn refocus(&mut self, element: Option<Element>) {
        self.focus.next = Some(Next::Back(element));
    }

    /// Gives the focus to what is to have it, now that it is drawn.
    pub(crate) fn focus_next(&mut self) {
        let element = match self.focus.next.take() {
            Some(Next::Stay) if dom::is_focus_lost() => None,
            None | Some(Next::Stay) => return,
            Some(Next::Into(layer)) => dom::by_id(layer.id()),
            Some(Next::Back(from)) => from.filter(|from| from.is_connected()),
        };
        if let Some(element) = element.or_else(|| dom::by_id("stage")) {
            // SUBTLE: HTML and SVG elements both have `focus`, but no interface in common that does.
            let _ = element.unchecked_into::<HtmlElement>().focus();
        }
    }
}
