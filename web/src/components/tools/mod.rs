//! The desk: panels that nobody needs at first, a part of the program that comes when one is opened. The page leaves places for them.
//!
//! The page tells it how the run stands ([`Now`]) and hears what it wishes ([`Wish`]). The work itself is done by engines, at the
//! end of a [`crate::late::line`]. One small Yew app draws every open panel through a portal into the panel's place.
//!
//! One more panel is a bit in [`crate::late::desk_wire`], a place and a button in [`crate::layout`], and a module here with
//! what draws it.

mod compare;
mod drafts;
mod explore;
mod help;
mod history;
mod measures;
mod picture;
mod question;
mod share;
mod shelf;
mod sketch;
mod sweep;
mod text;

use crate::dom;
use crate::embed;
use crate::late::desk_wire::{
    HELP, HISTORY, MEASURES, Now, QUESTION, SEARCH, SHELF, SKETCH, TEXT, Wish, place_of,
};
use compare::Comparing;
pub use explore::grouped;
use explore::{Exploring, Search};
use gloo_events::EventListener;
use history::{History, Recounting};
use measures::Measuring;
use question::Asking;
use sketch::Sketching;
use std::cell::RefCell;
use sweep::Sweeping;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;
use yew::virtual_dom::{VList, VTag};

thread_local! {
    static DESK: RefCell<Option<AppHandle<Desk>>> = const { RefCell::new(None) };
    /// The page's ear for wishes.
    static PAGE: RefCell<Callback<Wish>> = RefCell::default();
}

/// Takes how the run stands, and whom to tell wishes.
pub fn hear(now: Now, page: Callback<Wish>) {
    PAGE.set(page);
    DESK.with_borrow_mut(|desk| {
        if desk.is_none()
            && let Ok(root) = dom::document().create_element("div")
        {
            *desk = Some(yew::Renderer::<Desk>::with_root(root).render());
        }
        if let Some(desk) = desk {
            desk.send_message(Ask::Now(now));
        }
    });
}

/// Has the page do something.
fn wish(wish: Wish) {
    PAGE.with_borrow(Clone::clone).emit(wish);
}

/// A request to the desk.
#[derive(Debug, Clone, PartialEq)]
pub enum Ask {
    /// How the run stands.
    Now(Now),
    /// Something of the page.
    Wish(Wish),
    /// Something about the search.
    Explore(Exploring),
    /// Something about what the clients saw.
    History(Recounting),
    /// Something about the measures.
    Measure(Measuring),
    /// Something about the comparison.
    Compare(Comparing),
    /// Something about the run under other seeds.
    Sweep(Sweeping),
    /// Something about the run as text.
    Text(text::Writing),
    /// Something about a question.
    Question(Asking),
    /// Something about a run drawn by hand.
    Sketch(Sketching),
    /// Something about the shelf.
    Browse(shelf::Browsing),
}

impl Ask {
    /// A callback that asks for this whenever something is pressed.
    fn press(to: &Callback<Self>, asked: Self) -> Callback<MouseEvent> {
        to.reform(move |_: MouseEvent| asked.clone())
    }

    /// A callback that has the page do this whenever something is pressed.
    fn wish(to: &Callback<Self>, wish: Wish) -> Callback<MouseEvent> {
        Self::press(to, Self::Wish(wish))
    }

    /// Whether somebody's hand asked for it.
    fn is_by_hand(&self) -> bool {
        !matches!(
            self,
            Self::Now(_)
                | Self::Explore(Exploring::Heard(_))
                | Self::History(Recounting::Heard(_) | Recounting::Opened(_))
                | Self::Measure(_)
                | Self::Compare(Comparing::Heard(_))
                | Self::Sweep(Sweeping::Heard(_))
                | Self::Text(text::Writing::Heard(_) | text::Writing::Typed)
                | Self::Question(_)
                | Self::Sketch(_)
        )
    }
}

/// Where a panel is drawn now. A place drawn anew by the page is another one, and has another number.
#[derive(Default)]
struct PanelPlace {
    element: Option<Element>,
    number: u64,
}

/// A function that draws the inside of a panel.
type Draw = fn(&Desk) -> Vec<Html>;

/// The desk.
pub struct Desk {
    now: Now,
    /// The run up to a step at which its operations were as they are now.
    link: String,
    places: RefCell<[PanelPlace; 8]>,
    search: Search,
    history: History,
    measures: measures::Measures,
    comparison: compare::Comparison,
    sweep: sweep::Sweep,
    text: text::Text,
    question: question::Question,
    question_form: question::Form,
    sketch: sketch::Sketch,
    shelf: shelf::Shelf,
    /// Where the focus was before the panels were drawn anew.
    focused: RefCell<Option<Element>>,
    /// Id of what gets the focus once it is drawn.
    next: Option<&'static str>,
    ask: Callback<Ask>,
    _typing: EventListener,
}

impl Component for Desk {
    type Message = Ask;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        Self {
            now: Now::default(),
            link: String::new(),
            places: RefCell::default(),
            search: Search::default(),
            history: History::default(),
            measures: measures::Measures::default(),
            comparison: compare::Comparison::default(),
            sweep: sweep::Sweep::default(),
            text: text::Text::default(),
            question: question::Question::default(),
            question_form: question::Form::default(),
            sketch: sketch::Sketch::restored(),
            shelf: shelf::Shelf::default(),
            focused: RefCell::default(),
            next: None,
            ask: ctx.link().callback(|ask: Ask| ask),
            _typing: drafts::save_on_input(),
        }
    }

    fn update(&mut self, _: &Context<Self>, ask: Ask) -> bool {
        if ask.is_by_hand() {
            dom::let_go();
        }
        match ask {
            Ask::Now(now) => self.turn_to(now),
            Ask::Wish(asked) => {
                wish(asked);
                return false;
            }
            Ask::Explore(asked) => self.explore(asked),
            Ask::History(asked) => self.recount(asked),
            Ask::Measure(asked) => self.hear_measures(asked),
            Ask::Compare(asked) => self.compare(asked),
            Ask::Sweep(asked) => self.sweep(asked),
            Ask::Text(asked) => self.write_text(asked),
            Ask::Question(asked) => self.question(asked),
            Ask::Sketch(asked) => self.sketch(asked),
            Ask::Browse(asked) => self.browse(asked),
        }
        self.keep_search();
        self.keep_history();
        self.keep_measures();
        self.keep_text();
        self.keep_question();
        self.keep_shelf();
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let panels: [(u8, Draw); 8] = [
            (SEARCH, explore::draw),
            (HISTORY, history::draw),
            (MEASURES, measures::draw),
            (TEXT, text::draw),
            (QUESTION, question::draw),
            (SKETCH, sketch::draw),
            (SHELF, shelf::draw),
            (HELP, help::draw),
        ];
        let active = dom::document().active_element();
        self.focused.replace(active.and_then(|active| active.closest("[data-desk]").ok()?));
        let mut places = self.places.borrow_mut();
        let mut root = VTag::new("div");
        for ((panel, draw), place) in panels.into_iter().zip(places.iter_mut()) {
            let found = dom::by_id(place_of(panel)).filter(|_| self.shows(panel));
            if found != place.element {
                place.number += 1;
                place.element.clone_from(&found);
            }
            let Some(host) = found else { continue };
            let key = place.number * 64 + u64::from(panel);
            let drawn = VList::with_children(draw(self), Some(key.into()));
            root.add_child(create_portal(drawn.into(), host));
        }
        root.into()
    }

    /// A button that was pressed may be gone then: its panel keeps the focus.
    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        drafts::fill_new_fields();
        embed::tell_height();
        if self.shows(SHELF) {
            shelf::pose();
        }
        let is_lost = dom::document().active_element().is_none_or(|active| active.tag_name() == "BODY");
        let panel = self.focused.take().filter(|_| is_lost);
        if let Some(element) = self.next.take().and_then(dom::by_id).or(panel) {
            let _ = element.unchecked_into::<HtmlElement>().focus();
        }
    }
}

impl Desk {
    fn shows(&self, panel: u8) -> bool {
        self.now.open & panel != 0
    }

    /// Takes over how the run stands. What ended with a panel or with a run is forgotten.
    fn turn_to(&mut self, now: Now) {
        let before = std::mem::replace(&mut self.now, now);
        let is_another = before.run != self.now.run;
        if let Some(whole) = self.now.whole.take() {
            self.sweep.whole = whole;
        }
        if let Some(link) = self.now.link.take() {
            self.link = link;
            if is_another {
                self.search.look_anew();
            }
            self.measures.is_stale = true;
            self.question.is_due = true;
            if self.search.is_starting {
                self.start_search();
            }
        } else if self.link.is_empty() {
            // The desk came after the page had last told the whole run.
            wish(Wish::Tell { at_rest: false });
        }
        let has_closed = |panel: u8| before.open & panel != 0 && !self.shows(panel);
        let closed = [SEARCH, HISTORY, MEASURES].map(has_closed);
        if is_another || (closed[0] && self.search.is_running()) {
            self.search.forget();
        }
        if closed[1] {
            self.history.close();
        } else if is_another {
            self.history.forget();
        }
        if closed[2] || is_another {
            self.measures.forget();
            self.sweep.forget();
        }
        if self.shows(MEASURES) {
            self.restore_sweep();
        }
        if is_another {
            self.question.forget_run();
        }
        if !self.shows(TEXT) {
            self.text.close();
            self.question_form = question::Form::default();
        }
    }
}
