//! A run drawn by hand, in the place of the lanes: a press on a line is an event, a line from one to another is a message. Each
//! event shows its clocks, or asks for them: an exercise. What is drawn becomes a run like any other.

mod draft;

use super::{Ask, Desk, drafts, wish};
use crate::dom;
use crate::late::desk_wire::{SKETCH, Wish};
use crate::route::place;
use crate::stage::counted;
use crate::tag::{button, div, is_checked, words};
use playground_core::drawing::{COLUMNS, Drawing, Drawn, ROWS, Spot};
use playground_core::id::NodeId;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, SvgElement};
use yew::prelude::*;

/// Between two places of a line, between two lines, and room for names.
const PITCH: (f64, f64, f64) = (84.0, 64.0, 40.0);

/// A request to the drawing.
#[derive(Debug, Clone, PartialEq)]
pub enum Sketching {
    /// A press begins at a place.
    Down(Spot),
    /// It ends at a place: an event there, or a message from where it began.
    Up(Spot),
    /// The same by keyboard: an event here, or with shift one end of a message after the other.
    Enter(Spot, bool),
    /// Draw another one to fill in.
    Exercise,
    /// Compare what was filled in.
    Check,
    /// Begin with an empty page.
    Clear,
    /// Show vectors, or else Lamport's numbers.
    Vectors(bool),
    /// Play it.
    Play,
}

/// The drawing.
#[derive(Default)]
pub(super) struct Sketch {
    drawing: Drawing,
    from: Option<Spot>,
    hint: Option<String>,
    /// The clocks are to be filled in.
    asks: bool,
    /// Whether each answer is right, once that is asked.
    judged: Vec<bool>,
    seed: u64,
    is_lamport: bool,
}

impl Sketch {
    /// The clock of an event, as it is written: `2,0,1`, or `3`.
    fn time(&self, event: &Drawn) -> String {
        if self.is_lamport {
            return event.lamport.to_string();
        }
        let known = (0..ROWS).map(|row| event.vector.get(NodeId(row.into())).to_string());
        known.collect::<Vec<_>>().join(",")
    }

    fn change(&mut self, change: impl FnOnce(&mut Drawing) -> Result<(), &'static str>) {
        self.hint = change(&mut self.drawing).err().map(Into::into);
        (self.from, self.asks) = (None, false);
        self.judged.clear();
    }

    /// Draws what goes from where a press began to where it ends.
    fn draw(&mut self, from: Spot, to: Spot) {
        if self.asks {
            self.hint = Some("This is an exercise: clear it to draw a run of your own.".into());
            return;
        }
        self.change(|drawing| {
            if from == to {
                drawing.toggle(to);
                return Ok(());
            }
            drawing.connect(from, to)
        });
    }

    /// Compares the answers, and explains the first that is wrong.
    fn check(&mut self) {
        let events = self.drawing.events();
        let answer = |at: usize| {
            let field = dom::by_id(&field_of(at)).and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
            let text = field.map(|field| field.value()).unwrap_or_default();
            text.split(|c: char| !c.is_ascii_digit())
                .filter(|part| !part.is_empty())
                .collect::<Vec<_>>()
                .join(",")
        };
        self.judged = (0..).zip(&events).map(|(at, event)| answer(at) == self.time(event)).collect();
        let wrong = self.judged.iter().position(|is_right| !is_right);
        self.hint = Some(match wrong {
            None => "All right.".into(),
            Some(at) if answer(at).is_empty() => {
                ["An answer is missing. ", &self.explain(&events, at)].concat()
            }
            Some(at) => match [answer(at), self.time(&events[at])].map(|time| time.split(',').count()) {
                [given, wanted] if given != wanted => format!(
                    "An answer has {}, and this clock has {wanted}. {}",
                    counted(given, "number"),
                    self.explain(&events, at)
                ),
                _ => self.explain(&events, at),
            },
        });
    }

    fn explain(&self, events: &[Drawn], at: usize) -> String {
        let event = &events[at];
        let own = events[..at].iter().filter(|other| other.at.row == event.at.row).count() + 1;
        let who = format!("Event {own} of p{}", event.at.row + 1);
        match (event.heard.is_some(), self.is_lamport) {
            (false, _) if own == 1 => format!("{who}: nothing came before it, so it counts only itself."),
            (false, true) => format!("{who}: one more than the event before it on its line."),
            (true, true) => format!(
                "{who}: one more than the larger of two, the event before it on its line and the one that sent the message."
            ),
            (false, false) => format!(
                "{who}: the numbers of the event before it on its line, with one more for p{} itself.",
                event.at.row + 1
            ),
            (true, false) => format!(
                "{who}: of each number the larger one, its own or that of the message, and then one more for p{} itself.",
                event.at.row + 1
            ),
        }
    }
}

/// Returns the id of an answer's field, which is also the name of its draft.
fn field_of(at: usize) -> String {
    format!("clock-{at}")
}

fn cell_of(spot: Spot) -> String {
    format!("spot-{}-{}", spot.row, spot.column)
}

impl Desk {
    /// Does what is asked of the drawing.
    pub(super) fn sketch(&mut self, asked: Sketching) {
        let own = &mut self.sketch;
        match asked {
            Sketching::Down(spot) => own.from = Some(spot),
            Sketching::Up(spot) => {
                if let Some(from) = own.from {
                    own.draw(from, spot);
                }
            }
            Sketching::Enter(spot, false) => own.draw(spot, spot),
            Sketching::Enter(spot, true) => match own.from {
                Some(from) => own.draw(from, spot),
                None => {
                    own.from = Some(spot);
                    own.hint = Some("Shift and Enter on another line: the message arrives there.".into());
                }
            },
            Sketching::Exercise => {
                own.seed = own.seed.wrapping_add(1);
                (0..usize::from(COLUMNS * ROWS)).for_each(|at| drafts::set(&field_of(at), ""));
                let (seed, is_lamport) = (own.seed, own.is_lamport);
                *own = Sketch {
                    drawing: Drawing::exercise(seed),
                    asks: true,
                    seed,
                    is_lamport,
                    ..Sketch::default()
                };
            }
            Sketching::Check => own.check(),
            Sketching::Clear => own.change(|drawing| {
                *drawing = Drawing::default();
                Ok(())
            }),
            Sketching::Vectors(is) => {
                own.is_lamport = !is;
                own.judged.clear();
            }
            Sketching::Play => match own.drawing.play() {
                Ok(recipe) => {
                    wish(Wish::Close(SKETCH));
                    wish(Wish::Open(place(&recipe.to_link(), recipe.length)));
                }
                Err(why) => own.hint = Some(format!("This can’t be played: {why}.")),
            },
        }
        own.save();
    }
}

fn x(column: u8) -> f64 {
    PITCH.2 + PITCH.0 * (f64::from(column) + 0.5)
}

fn y(row: u8) -> f64 {
    PITCH.1 * (f64::from(row) + 0.4)
}

/// The drawing and what can be done with it.
pub(super) fn draw(desk: &Desk) -> Vec<Html> {
    let own = &desk.sketch;
    let press = |asked: Sketching, word: &'static str| {
        button("press", Ask::press(&desk.ask, Ask::Sketch(asked))).text(word).done()
    };
    let on_vectors = desk.ask.reform(|event: Event| Ask::Sketch(Sketching::Vectors(is_checked(&event))));
    let vectors = crate::tag::check("Vector clocks", !own.is_lamport, on_vectors);
    let usual = if own.asks {
        "Fill in the clock of each event, by hand, and check."
    } else {
        "Press on a line for an event. Draw from line to line for a message. Press once more to take it away."
    };
    let hint = own.hint.clone().unwrap_or_else(|| usual.into());
    let head = div("div", "press-row")
        .key(0)
        .put_if(own.asks.then(|| press(Sketching::Check, "Check")))
        .put(press(Sketching::Play, "Play it"))
        .put(press(Sketching::Exercise, "Give me an exercise"))
        .put(press(Sketching::Clear, "Clear"))
        .put(vectors)
        .put(button("press", Ask::wish(&desk.ask, Wish::Close(SKETCH))).text("Close"));
    vec![head.done(), words("p", hint).key(1).set("role", "status").done(), picture(desk)]
}

fn picture(desk: &Desk) -> Html {
    let own = &desk.sketch;
    let (width, height) = (PITCH.2 + PITCH.0 * f64::from(COLUMNS), PITCH.1 * f64::from(ROWS));
    let lines = (0..ROWS).map(|row| {
        html! { <g class="row">
            <text x="30" y={(y(row) + 5.0).to_string()}>{format!("p{}", row + 1)}</text>
            <path class="row-line" d={format!("M{} {}H{width}", PITCH.2, y(row))} />
        </g> }
    });
    let messages = own.drawing.messages().iter().map(|(from, to)| {
        let way = format!("M{} {}L{} {}", x(from.column), y(from.row), x(to.column), y(to.row));
        html! { <path class="sketch-message" d={way} marker-end="url(#sketch-tip)" /> }
    });
    let events = own.drawing.events();
    let dots = events.iter().map(|event| {
        html! { <circle class="lane-dot" r="6" cx={x(event.at.column).to_string()} cy={y(event.at.row).to_string()} /> }
    });
    let from = own.from.map(|spot| {
        html! { <circle class="lane-here" r="10" cx={x(spot.column).to_string()} cy={y(spot.row).to_string()} /> }
    });
    let cells = (0..ROWS).map(|row| {
        let cells = (0..COLUMNS).map(|column| cell(desk, &events, Spot { column, row }));
        html! { <g role="row">{for cells}</g> }
    });
    let times = (0..).zip(&events).map(|(at, event)| time(own, at, event));
    html! {
        <div class="sketch-frame" key={format!("picture-{}", own.seed)}>
            <svg width={width.to_string()} height={height.to_string()}>
                <defs><marker id="sketch-tip" viewBox="0 0 8 8" refX="12" refY="4" markerWidth="8" markerHeight="8" orient="auto"><path d="M0 0L8 4L0 8z" /></marker></defs>
                <g aria-hidden="true">{for lines} {for messages} {for dots} {for from}</g>
                <g role="grid" aria-label="Lines of processes">{for cells}</g>
                {for times}
            </svg>
        </div>
    }
}

/// A place on a line, to press. By keyboard one of them is a stop, and arrows go from one to the next.
fn cell(desk: &Desk, events: &[Drawn], spot: Spot) -> Html {
    let ask = |asked: fn(Spot) -> Sketching| {
        desk.ask.reform(move |event: PointerEvent| {
            // A finger would hold on to where it began.
            if let Some(cell) = event.target().and_then(|cell| cell.dyn_into::<Element>().ok()) {
                let _ = cell.release_pointer_capture(event.pointer_id());
            }
            Ask::Sketch(asked(spot))
        })
    };
    let what = match events.binary_search_by(|event| event.at.cmp(&spot)) {
        Ok(at) if !desk.sketch.asks => desk.sketch.time(&events[at]),
        Ok(_) => "an event".into(),
        Err(_) => "nothing".into(),
    };
    let label = format!("p{}, time {}: {what}", spot.row + 1, spot.column + 1);
    let (x, y) = (x(spot.column) - PITCH.0 / 2.0, y(spot.row) - 22.0);
    let tabindex = if (spot.column, spot.row) == (0, 0) { "0" } else { "-1" };
    html! {
        <rect class="sketch-cell" id={cell_of(spot)} role="gridcell" tabindex={tabindex}
            aria-label={label} x={x.to_string()} y={y.to_string()} width={PITCH.0.to_string()} height="32"
            onpointerdown={ask(Sketching::Down)} onpointerup={ask(Sketching::Up)} onkeydown={keys(&desk.ask, spot)} />
    }
}

fn keys(ask: &Callback<Ask>, spot: Spot) -> Callback<KeyboardEvent> {
    let ask = ask.clone();
    Callback::from(move |event: KeyboardEvent| {
        let go = |column: i8, row: i8| {
            let column = spot.column.saturating_add_signed(column).min(COLUMNS - 1);
            let next = Spot { column, row: spot.row.saturating_add_signed(row).min(ROWS - 1) };
            if let Some(cell) = dom::by_id(&cell_of(next)).and_then(|cell| cell.dyn_into::<SvgElement>().ok())
            {
                let _ = cell.focus();
            }
        };
        match event.key().as_str() {
            "ArrowLeft" => go(-1, 0),
            "ArrowRight" => go(1, 0),
            "ArrowUp" => go(0, -1),
            "ArrowDown" => go(0, 1),
            "Enter" => ask.emit(Ask::Sketch(Sketching::Enter(spot, event.shift_key()))),
            _ => return,
        }
        event.prevent_default();
    })
}

/// The clock of an event, or the field for it.
fn time(own: &Sketch, at: usize, event: &Drawn) -> Html {
    let (x, y) = (x(event.at.column), y(event.at.row) + 26.0);
    if !own.asks {
        return html! { <text class="sketch-time" x={x.to_string()} y={y.to_string()}>{own.time(event)}</text> };
    }
    let class = match own.judged.get(at) {
        None => "",
        Some(true) => "is-right",
        Some(false) => "is-wrong",
    };
    let label = format!("Clock of the event of p{} at time {}", event.at.row + 1, event.at.column + 1);
    html! {
        <foreignObject x={(x - 36.0).to_string()} y={(y - 14.0).to_string()} width="72" height="28">
            <input xmlns="http://www.w3.org/1999/xhtml" {class} id={field_of(at)} data-draft={field_of(at)} aria-label={label}
                aria-invalid={(class == "is-wrong").to_string()} placeholder={if own.is_lamport { "?" } else { "?,?,?" }} autocomplete="off" />
        </foreignObject>
    }
}
