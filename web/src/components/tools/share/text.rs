//! The run to take along, in a dialog: its links, and as text, to copy, to change, or to put another in its place. A worker writes
//! the text and plays it.

use super::history::save::copy;
use super::{Ask, Desk, drafts, grouped, picture, question, share, wish};
use crate::controls::when;
use crate::dom;
use crate::late::desk_wire::{TEXT, Wish, place_of};
use crate::late::line::{Heard, Line, engine_for, engine_with};
use crate::late::wire::{Reply, Request};
use crate::route::{fits_link, split_step};
use crate::tag::{button, div, tag, words};
use playground_core::recipe::{LINK_CHARS_MAX, Recipe};
use playground_core::script::{LINES_MAX, TEXT_BYTES_MAX, protocol_of};
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Id of the field, and the name of its draft. The draft outlives being played: a run keeps no comments and no conditions.
const FIELD: &str = "run-text";

/// A request to the text dialog.
#[derive(Debug, Clone, PartialEq)]
pub enum Writing {
    /// Show the text, pictures and a question.
    Open,
    /// The text was edited.
    Typed,
    /// Somebody wanted to paste so many lines, which is more than a run may have.
    TooLong(usize),
    /// Write the run anew, in the place of what was typed.
    Anew,
    /// Put what stands in the field on the clipboard.
    Copy,
    /// Play it.
    Play,
    /// Leave off playing, and open what was played so far.
    Stop,
    /// The worker's answer.
    Heard(Heard),
}

/// The text and its dialog.
#[derive(Default)]
pub(super) struct Text {
    /// Not everybody who wants a link wants all of it.
    is_open: bool,
    trouble: Option<String>,
    is_playing: bool,
    /// How far the text was played, by the step and the run up to there. It outlives a slip further down.
    played: Option<(u64, String)>,
    /// To the worker, which has been asked for the text.
    line: Option<Line>,
}

impl Text {
    /// The dialog was closed: only what was typed stays.
    pub(super) fn close(&mut self) {
        *self = Self::default();
    }

    /// Asks an engine. What was asked before is given up: another engine may be needed now.
    fn ask(&mut self, engine: &'static str, request: &Request, ask: &Callback<Ask>) {
        let heard = ask.reform(|heard| Ask::Text(Writing::Heard(heard)));
        self.line.insert(Line::open(engine, heard)).ask(request);
    }
}

fn field() -> Option<HtmlTextAreaElement> {
    dom::by_id(FIELD)?.dyn_into().ok()
}

impl Desk {
    /// Has the run written once somebody asks for it.
    pub(super) fn keep_text(&mut self) {
        if self.text.is_open && self.text.line.is_none() && self.text.trouble.is_none() {
            let run = address().split_once('#').map_or_else(String::new, |(_, run)| run.to_owned());
            self.text.ask(engine_for(split_step(&run).0), &Request::Write { run }, &self.ask);
        }
    }

    /// Does what is asked of the text.
    pub(super) fn write_text(&mut self, asked: Writing) {
        let text = field().map(|field| field.value()).unwrap_or_default();
        match asked {
            Writing::Open => self.text.is_open = true,
            // The draft is saved already; redrawing shows the button that discards it.
            Writing::Typed => {}
            Writing::TooLong(lines) => {
                let [lines, lines_max, bytes_max] =
                    [lines, LINES_MAX, TEXT_BYTES_MAX].map(|count| grouped(count as u64));
                self.text.trouble = Some(format!(
                    "nothing was pasted: that text has {lines} lines, and a run has at most {lines_max} lines and {bytes_max} bytes"
                ));
            }
            Writing::Anew => {
                (self.text.line, self.text.trouble) = (None, None);
                drafts::set(FIELD, "");
                if let Some(field) = field() {
                    field.set_value("");
                }
            }
            Writing::Copy => copy(text, "run"),
            Writing::Play => {
                (self.text.trouble, self.text.is_playing, self.text.played) = (None, true, None);
                self.text.ask(engine_of(&text), &Request::Play { text }, &self.ask);
            }
            Writing::Stop => {
                (self.text.line, self.text.is_playing) = (None, false);
                if let Some((_, run)) = self.text.played.take() {
                    self.text.trouble = open(run).err();
                }
            }
            Writing::Heard(heard) => self.hear_text(heard),
        }
    }

    fn hear_text(&mut self, heard: Heard) {
        let own = &mut self.text;
        match heard.unpack() {
            Ok(Some(Reply::Written(text))) => {
                // Whoever was faster has something else in mind.
                if let Some(field) = field().filter(|field| field.value().is_empty()) {
                    field.set_value(&text);
                }
            }
            Ok(Some(Reply::Playing { step, run })) => own.played = Some((step, run)),
            Ok(Some(Reply::Played(run))) => {
                (own.is_playing, own.played) = (false, None);
                own.trouble = open(run).err();
            }
            Ok(Some(Reply::PlayedWithNote { run, note })) => {
                (own.is_playing, own.played) = (false, None);
                own.trouble = open(run).err();
                if own.trouble.is_none() {
                    wish(Wish::Say(note));
                }
            }
            Ok(Some(Reply::Refused(why))) => (own.trouble, own.is_playing) = (Some(why), false),
            Ok(_) => {}
            Err(why) => (own.line, own.trouble, own.is_playing) = (None, Some(why), false),
        }
    }
}

/// The engine that carries the protocol that a text names. A link needs none: whichever says that it is one.
fn engine_of(text: &str) -> &'static str {
    engine_with(protocol_of(text).unwrap_or_default())
}

/// Keeps a text out of the field that is too long for a run: a browser would take minutes to lay it out.
fn refuse_long(event: Event) -> Option<Ask> {
    let text = event.dyn_ref::<web_sys::ClipboardEvent>()?.clipboard_data()?.get_data("text").ok()?;
    let lines = text.lines().count();
    (text.len() > TEXT_BYTES_MAX || lines > LINES_MAX).then(|| {
        event.prevent_default();
        Ask::Text(Writing::TooLong(lines))
    })
}

/// Has the page show a run, and closes the dialog. Refuses a run whose link would become too long as it is played on.
fn open(run: String) -> Result<(), String> {
    let link = split_step(&run).0;
    if link.len() > LINK_CHARS_MAX || Recipe::from_link(link).is_ok_and(|recipe| !fits_link(&recipe)) {
        return Err(format!("the run is too long: its link has {} characters", link.len()));
    }
    wish(Wish::Close(TEXT));
    wish(Wish::Open(run));
    Ok(())
}

/// The address of the run that the dialog is about: its place says it.
pub(super) fn address() -> String {
    let place = dom::by_id(place_of(TEXT));
    place.and_then(|place| place.get_attribute("data-run")).unwrap_or_default()
}

/// The inside of the dialog.
pub(super) fn draw(desk: &Desk) -> Vec<Html> {
    let own = &desk.text;
    let press = |asked: Writing| Ask::press(&desk.ask, Ask::Text(asked));
    let mut all = share::draw(&address());
    if !own.is_open {
        let more = button("press", press(Writing::Open)).text("Text, pictures, a question").done();
        all.push(div("div", "field").key(15).put(more).done());
        return all;
    }
    let field = tag("textarea")
        .key(0)
        .set("id", FIELD)
        .set(drafts::ATTRIBUTE, FIELD)
        .set("rows", "14")
        .set("spellcheck", "false")
        .set("aria-label", "The run as text")
        .on_paste(when(&desk.ask, refuse_long))
        .on_input(desk.ask.reform(|_| Ask::Text(Writing::Typed)))
        .set_if(own.trouble.is_some(), "aria-describedby", "run-text-trouble");
    let play = (!own.is_playing).then(|| button("press", press(Writing::Play)).text("Play this text"));
    let stop = match &own.played {
        Some((step, _)) if own.is_playing => Some(format!("Stop here: step {}", grouped(*step))),
        Some((step, _)) => Some(format!("Open it up to step {}", grouped(*step))),
        None => own.is_playing.then(|| "Cancel".into()),
    };
    let buttons = div("div", "press-row")
        .key(1)
        .put(button("press primary", press(Writing::Copy)).text("Copy as text"))
        .put_if(play)
        .put_if(
            (drafts::exists(FIELD))
                .then(|| button("press", press(Writing::Anew)).text("Back to the run’s own text")),
        )
        .put_if(stop.map(|word| button("press", press(Writing::Stop)).text(word)));
    let trouble = own.trouble.as_ref().map(|why| {
        let mut text = why.clone();
        if let Some(first) = text.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        div("p", "lost").key(2).set("role", "alert").set("id", "run-text-trouble").text(text + ".").done()
    });
    let picture = |at: usize, as_png: bool| {
        let (name, _) = picture::SUBJECTS[at];
        let text =
            format!("{}{} as {}", name[..1].to_uppercase(), &name[1..], if as_png { "PNG" } else { "SVG" });
        let on_press = Callback::from(move |_: MouseEvent| picture::save(at, as_png));
        button("press", on_press).text(text).done()
    };
    let pictures = [(0, true), (0, false), (1, true), (1, false)].map(|(at, as_png)| picture(at, as_png));
    let hint = "Paste a run or a link here, or change a line, and play it. Lines for Raft are such as: until there is a leader; crash leader; cut n1 | others; run 400 ms; heal.";
    all.push(div("div", "press-row").key(5).put(words("span", "Pictures")).all(pictures).done());
    all.extend([field.done(), buttons.done()]);
    all.extend(trouble);
    all.push(div("p", "fine").key(3).text(hint).done());
    all.push(question::draw_form(desk));
    all
}
