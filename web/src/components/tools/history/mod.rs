//! The history of the clients: what they asked and were told, as bars, and the order that explains it or the operation
//! that has no place in any. Of the run up to the present step, or read from text.

mod bars;
mod events;
mod gestures;
mod panel;
pub(super) mod save;

pub(super) use panel::draw;

use super::{Ask, Desk, drafts, wish};
use crate::dom;
use crate::late::desk_wire::{HISTORY, Wish};
use crate::late::line::{Heard, Line, engine_for};
use crate::late::look::{Drawn, Look};
use crate::late::wire::{ImportOptions, Judged, Reply, Request};
use js_sys::Uint8Array;
use playground_core::history::INPUT_BYTES_MAX;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, HtmlTextAreaElement};
use yew::Callback;

/// The name of the draft that holds the import options.
const OPTIONS_DRAFT: &str = "history-options";

/// A request to the history panel.
#[derive(Debug, Clone, PartialEq)]
pub enum Recounting {
    /// Show a side of it.
    Side(Side),
    /// Look at the whole run otherwise.
    Look(Look),
    /// Judge imports against another model, by its position.
    Model(usize),
    /// Judge imports as of an object that held this at first, as somebody wrote it.
    Initial(String),
    /// Give reads of nil another meaning, by its position in `NIL_READS`.
    NilReads(usize),
    /// Whether to order imported events by their lines even against their timestamps.
    IgnoreTimes(bool),
    /// The text or what the object held at first is being changed: what was judged is not shown any more.
    Edited,
    /// Judge what is shown: the file, or else the text.
    Judge,
    /// Show a file and judge it.
    Chosen(File),
    /// The chosen file has been read.
    Opened(Opened),
    /// Put the file away: the text is shown again.
    PutAway,
    /// Write the run's history as JSON lines, or else as EDN.
    Write(bool),
    /// Put what was written on the clipboard.
    Copy,
    /// Save what was written as a file.
    Save,
    /// The judge's answer.
    Heard(Heard),
}

/// A file that was read.
#[derive(Debug, Clone, PartialEq)]
pub struct Opened {
    /// Its name.
    pub name: String,
    /// Its content; `None` if the browser could not read it.
    pub bytes: Option<Rc<[u8]>>,
}

/// The sides of the panel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Side {
    /// The history of the run.
    #[default]
    Run,
    /// All that happened in it, as a space-time diagram.
    Events,
    /// One from outside.
    Import,
    /// The run's as text.
    Export,
}

/// The subject of the last judgement: branch, number of operations, and of those that returned.
type Asked = (usize, (usize, usize));

/// The history and its panel.
#[derive(Default)]
pub(super) struct History {
    pub(super) side: Side,
    pub(super) options: ImportOptions,
    /// The file shown in place of the text: its name, and what it holds.
    pub(super) file: Option<(String, Rc<[u8]>)>,
    /// Of the run, and of what was imported.
    pub(super) run: Option<Rc<Judged>>,
    pub(super) imported: Option<Rc<Judged>>,
    /// Somebody wants to know about what is shown: another model is judged at once.
    is_wanted: bool,
    /// The run's history as text, and whether as JSON lines.
    pub(super) written: Option<(String, bool)>,
    /// All that happened, drawn; of which link; and what is to be seen of it.
    pub(super) drawn: Option<Rc<Drawn>>,
    looked: Option<(String, Look)>,
    look: Look,
    pub(super) trouble: Option<String>,
    pub(super) is_waiting: bool,
    line: Option<Line>,
    asked: Option<Asked>,
}

impl History {
    /// Forgets what was judged, and who is still judging it: another run is shown.
    pub(super) fn forget(&mut self) {
        (self.run, self.asked, self.written) = (None, None, None);
        (self.drawn, self.looked, self.look) = (None, None, Look::default());
        (self.line, self.is_waiting) = (None, false);
    }

    /// Forgets what was judged, but not what somebody chose: the panel is closed.
    pub(super) fn close(&mut self) {
        let before = std::mem::take(self);
        *self = Self { options: before.options, file: before.file, ..Self::default() };
    }

    /// Asks the engine that carries the run of a link.
    fn ask(&mut self, link: &str, request: &Request, ask: &Callback<Ask>) {
        let ask = ask.clone();
        let heard = move || Callback::from(move |heard| ask.emit(Ask::History(Recounting::Heard(heard))));
        self.line.get_or_insert_with(|| Line::open(engine_for(link), heard())).ask(request);
        self.is_waiting = true;
    }
}

impl Desk {
    /// Does what is asked of the history.
    pub(super) fn recount(&mut self, asked: Recounting) {
        match asked {
            Recounting::Side(side) => {
                (self.history.side, self.history.trouble) = (side, None);
                match side {
                    Side::Export => self.write_history(false),
                    Side::Import => {
                        self.history.options = drafts::load(OPTIONS_DRAFT).unwrap_or_default();
                        // The text field gets the focus, for typing or pasting.
                        self.next = Some("history-text");
                    }
                    Side::Run | Side::Events => {}
                }
            }
            Recounting::Look(look) => self.history.look = look,
            Recounting::Model(model) => {
                self.history.options.model = model;
                self.judge_again();
            }
            Recounting::Initial(initial) => {
                self.history.options.initial = initial;
                self.judge_again();
            }
            Recounting::NilReads(position) => {
                self.history.options.nil_reads = position;
                self.judge_again();
            }
            Recounting::IgnoreTimes(ignores_times) => {
                self.history.options.ignores_times = ignores_times;
                self.judge_again();
            }
            Recounting::Edited => (self.history.imported, self.history.trouble) = (None, None),
            Recounting::Judge => self.judge_shown(),
            Recounting::Chosen(file) => self.read(&file),
            Recounting::Opened(Opened { name, bytes: Some(bytes) }) => {
                self.history.file = Some((name, bytes));
                self.judge_shown();
            }
            Recounting::Opened(Opened { name, bytes: None }) => {
                self.history.trouble = Some(format!("{name}: the browser could not read this file"));
            }
            Recounting::PutAway => {
                (self.history.file, self.history.imported, self.history.trouble) = (None, None, None);
                self.history.is_wanted = false;
            }
            Recounting::Write(as_json) => self.write_history(as_json),
            Recounting::Copy => {
                if let Some((text, _)) = self.history.written.clone() {
                    save::copy(text, "history");
                }
            }
            Recounting::Save => {
                if let Some((text, as_json)) = &self.history.written {
                    let name = if *as_json { "history.jsonl" } else { "history.edn" };
                    if save::save(text, name).is_none() {
                        wish(Wish::Say("This browser lets the page save no file: copy the text.".into()));
                    }
                }
            }
            Recounting::Heard(heard) => self.hear_judge(heard),
        }
    }

    fn hear_judge(&mut self, heard: Heard) {
        let history = &mut self.history;
        match heard.unpack() {
            Ok(Some(Reply::Ready)) => return,
            Ok(Some(Reply::Judged(judged))) => {
                let place = if judged.is_run { &mut history.run } else { &mut history.imported };
                *place = Some(Rc::new(judged));
            }
            Ok(Some(Reply::Drawn(drawn))) => {
                // The pressed event is known by its step from now on.
                let about = drawn.look.about;
                if let Some((_, looked)) =
                    history.looked.as_mut().filter(|(_, looked)| looked.press == history.look.press)
                {
                    (looked.about, looked.press) = (about, None);
                    (history.look.about, history.look.press) = (about, None);
                }
                history.drawn = Some(Rc::new(drawn));
            }
            Ok(Some(Reply::Exported { text, as_json })) => history.written = Some((text, as_json)),
            Ok(Some(Reply::Refused(why))) => history.trouble = Some(why),
            Ok(_) => {}
            Err(why) => {
                (history.line, history.asked, history.looked) = (None, None, None);
                history.trouble = Some(format!("The judge has failed: {why}."));
            }
        }
        history.is_waiting = false;
    }

    /// Has the run judged anew if its clients asked for something or were answered since. Called after each change.
    pub(super) fn keep_history(&mut self) {
        if !self.shows(HISTORY) || self.history.is_waiting {
            return;
        }
        match self.history.side {
            Side::Run => {}
            Side::Events => return self.keep_events(),
            Side::Import | Side::Export => return,
        }
        let now = (self.now.branch, self.now.operations);
        if self.history.asked == Some(now) || self.link.is_empty() {
            return;
        }
        let link = self.link.clone();
        self.history.asked = Some(now);
        self.history.ask(&self.link, &Request::Judge { link }, &self.ask);
    }

    /// Has the run drawn anew if it has gone on since, or if something else is to be seen of it.
    fn keep_events(&mut self) {
        let wanted = (self.link.clone(), Look { width: events::width(), ..self.history.look });
        if self.history.looked.as_ref() == Some(&wanted) || wanted.0.is_empty() {
            return;
        }
        let (link, look) = wanted.clone();
        self.history.looked = Some(wanted);
        self.history.ask(&self.link, &Request::Look { link, look }, &self.ask);
    }

    /// The stretch of the run that was asked for last; before anybody asked, the one that is drawn.
    fn look(&self, drawn: &Drawn) -> Look {
        let own = &self.history.look;
        if own.span_us == 0 { drawn.look } else { Look { width: drawn.look.width, press: None, ..*own } }
    }

    fn write_history(&mut self, as_json: bool) {
        let link = self.link.clone();
        self.history.ask(&self.link, &Request::Export { link, as_json }, &self.ask);
    }

    /// Judges what is shown, the file or the text, as what was chosen for it.
    fn judge_shown(&mut self) {
        (self.history.trouble, self.history.imported, self.history.is_wanted) = (None, None, true);
        let bytes = match &self.history.file {
            Some((_, bytes)) => bytes.to_vec(),
            None => {
                let area =
                    dom::by_id("history-text").and_then(|area| area.dyn_into::<HtmlTextAreaElement>().ok());
                area.map(|area| area.value()).unwrap_or_default().into_bytes()
            }
        };
        let options = self.history.options.clone();
        self.history.ask(&self.link, &Request::Import { bytes, options }, &self.ask);
    }

    /// Saves the options after a change, and judges the shown import again.
    fn judge_again(&mut self) {
        drafts::save_setting(OPTIONS_DRAFT, &self.history.options);
        if self.history.is_wanted {
            self.judge_shown();
        }
    }

    /// Reads a file, unless it is larger than what is judged.
    fn read(&mut self, file: &File) {
        if file.size() > INPUT_BYTES_MAX as f64 {
            let most = INPUT_BYTES_MAX >> 20;
            self.history.trouble = Some(format!("{}: wanted at most {most} MB, found more", file.name()));
            return;
        }
        let (ask, name, buffer) = (self.ask.clone(), file.name(), file.array_buffer());
        spawn_local(async move {
            let bytes =
                JsFuture::from(buffer).await.ok().map(|buffer| Uint8Array::new(&buffer).to_vec().into());
            ask.emit(Ask::History(Recounting::Opened(Opened { name, bytes })));
        });
    }
}
