//! Where everything stands. `static/page.css` places the same elements for a desk, a tablet, a phone and a frame.

mod side;
mod top;

use crate::about;
use crate::app::App;
use crate::ask::{Ask, Dialog};
use crate::banner;
use crate::caption;
use crate::controls::share;
use crate::controls::transport::{self, Transport};
use crate::controls::window::window;
use crate::icons::Icon;
use crate::inspect::lamp::Lamp;
use crate::lanes::{LaneDiagram, Shown, slide};
use crate::late::desk_wire::{HELP, HISTORY, MEASURES, QUESTION, SEARCH, SHELF, SKETCH};
use crate::late::host::place;
use crate::notice;
use crate::overview;
use crate::parts;
use crate::ribbon;
use crate::route::{Controls, PanelName};
use crate::scene::{Scene, Selection, is_crowded};
use crate::shelf;
use crate::stage::{LEGEND_PLACE, Layout, Stage};
use crate::tag::{button, div, tag};
use crate::tale;
use crate::way;
use crate::why;
use playground_core::drawing;
use std::cell::Cell;
use yew::prelude::*;

/// A part of the page, where there is room for one at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Tab {
    /// Nothing: the stage has the room.
    #[default]
    Closed,
    /// The inspector, for the selection.
    Inspect,
    /// The list of events.
    Events,
    /// The lanes.
    Lanes,
    /// The choice of a protocol and a scenario.
    Choose,
}

impl Tab {
    const ALL: [(Self, &'static str, &'static str); 4] = [
        (Self::Inspect, "inspect", "Inspect"),
        (Self::Events, "events", "Events"),
        (Self::Lanes, "lanes", "Lanes"),
        (Self::Choose, "choose", "Choose"),
    ];

    fn word(self) -> &'static str {
        Self::ALL.iter().find(|(tab, ..)| *tab == self).map_or("none", |(_, word, _)| word)
    }
}

/// Draws something of the page.
type Draw<T> = fn(&App) -> T;

/// Draws the page but for its tales, with the panels beside the figure if those are here.
type Workshop = fn(&App, Option<Side>) -> Html;

thread_local! {
    static WORKSHOP: Cell<Option<Workshop>> = const { Cell::new(None) };
    static SIDE: Cell<Option<Side>> = const { Cell::new(None) };
}

/// Drawing functions for the panels beside the figure.
#[derive(Clone, Copy)]
struct Side {
    inspector: Draw<Vec<Html>>,
    choice: Draw<Vec<Html>>,
    switches: Draw<Vec<Html>>,
    facts: Draw<Vec<Html>>,
    overview: Draw<Vec<Html>>,
    /// Has the run go by other parameters: only these panels ask for that.
    rule: fn(&mut App, Vec<(String, u64)>),
}

/// Puts the panels beside the figure to use: the inspector, the choice of a run, and those of the run as a whole.
pub fn furnish_side() {
    SIDE.set(Some(Side {
        inspector: side::inspector,
        choice: side::choice,
        switches: side::switches,
        facts: |app| overview::facts(&app.scene()),
        overview: |app| overview::others(&app.scene()),
        rule: App::rule,
    }));
}

/// Has the run go by other parameters.
pub(crate) fn rule(app: &mut App, params: Vec<(String, u64)>) {
    if let Some(side) = SIDE.get() {
        (side.rule)(app, params);
    }
}

/// Puts the workshop to use: the whole page but for its tales, which need none of it.
pub fn furnish() {
    WORKSHOP.set(Some(workshop));
}

/// The page.
pub(crate) fn view(app: &App) -> Html {
    match (&app.tale, WORKSHOP.get()) {
        (Some(told), _) => tale::view(app, told, app.scene()),
        // SUBTLE: read here, in the program, since state that parts share must stand there.
        (None, Some(workshop)) => workshop(app, SIDE.get()),
        (None, None) => div("div", "layout").put(parts::awaited(parts::WORKSHOP)).done(),
    }
}

fn workshop(app: &App, side: Option<Side>) -> Html {
    let is_full = !app.presentation.embed;
    div("div", "layout")
        .set_if(!is_full, "data-embed", "")
        .set("data-choice", if app.choice_open && is_full { "open" } else { "folded" })
        .set("data-side", if has_side(app) { "shown" } else { "none" })
        .set_if(app.unasked == Some(app.selection), "data-unasked", "")
        .set_if(app.all_controls, "data-all-controls", "")
        .set_if(!is_full && !app.presentation.shows(PanelName::Stage, true), "data-stageless", "")
        .set("data-tab", app.tab.word())
        .put_if(is_full.then(|| top::draw(app)))
        .put(figure(app, side))
        .put_if(is_full.then(|| tabs(app)))
        .put(margin(app, side))
        .put(foot(app))
        .put(dialog(app))
        .done()
}

/// Whether the notes stand in a margin beside the figure; else they stand under the stage.
fn has_margin(app: &App) -> bool {
    !app.presentation.embed && !app.narrow
}

/// The column beside the figure. It is always there and panels open in it, so the stage keeps its size.
fn margin(app: &App, side: Option<Side>) -> Html {
    let notes = has_margin(app).then(|| {
        let legend = tag("div").set("id", LEGEND_PLACE);
        let margin_only = [banner::caveats(app), about::folded(app.run.entry)];
        div("section", "notes")
            .set("aria-label", "About this run")
            .all(notes(app))
            .all(margin_only)
            .put(legend)
            .done()
    });
    // A folded panel is not drawn: the figure alone changes sixty times a second.
    let choice = (!app.presentation.embed).then(|| {
        let is_choosing = app.choice_open || app.tab == Tab::Choose;
        let form = if is_choosing { aside(app, side, |side| side.choice) } else { vec![] };
        let choice = div("aside", "choice").set("id", "choice").set("tabindex", "-1");
        choice.set("aria-label", "What to run").all(form).done()
    });
    let inspector = is_inspecting(app).then(|| inspector(app, side));
    // SUBTLE: what is not there leaves its place empty, else all before it would be drawn anew, and the focus lost.
    div("div", "margin").all([notes, choice, inspector].map(Option::unwrap_or_default)).done()
}

/// The question of the address, the banner of a broken property, the caption and the phases.
fn notes(app: &App) -> [Html; 3] {
    let question = app.host.shows(QUESTION).then(|| place(QUESTION, "question", "Question"));
    let plate = div("div", "plate").put(caption::draw(app)).put(ribbon::draw(&app.scene()));
    // A frame has no margin, and no height to spare: it names anomalies beside the phases.
    let plate = plate.slot(app.presentation.embed.then(|| banner::caveats(app)));
    [question.unwrap_or_default(), banner::failure(app), plate.done()]
}

fn foot(app: &App) -> Html {
    let said = notice::draw(&app.notices, &app.ask);
    div("footer", "foot").put(said).put(way::draw(app)).put(transport(app)).done()
}

fn shows(app: &App, panel: PanelName) -> bool {
    app.presentation.shows(panel, !app.presentation.embed)
}

fn has_side(app: &App) -> bool {
    let own = [PanelName::State, PanelName::Log, PanelName::Properties];
    own.into_iter().any(|panel| shows(app, panel)) || app.host.shows(MEASURES)
}

/// Whether the inspector is there: beside the figure only while it is wanted, below it always.
pub(crate) fn is_inspecting(app: &App) -> bool {
    let is_wanted =
        app.inspect_open || app.host.shows(SEARCH | MEASURES) || app.selection != Selection::Nothing;
    has_side(app) && (is_wanted || app.narrow || app.presentation.embed)
}

fn figure(app: &App, side: Option<Side>) -> Html {
    let scene = app.scene();
    let has_room = scene.frame.overview.iter().any(overview::is_beside);
    let beside = has_room.then(|| overview::room(aside(app, side, |side| side.overview)));
    let title = app.presentation.embed.then(|| div("h1", "hidden").text(title(app)).done());
    // Space reaches the stage once a press by mouse is over: see `dom::let_go`.
    let stage = div("div", "stage-box").set("id", "stage").set("tabindex", "-1");
    div("main", "figure")
        .put_if(title)
        // SUBTLE: these leave their places empty as well.
        .put(line(app, side, &scene))
        .put(stage.put(staged(scene.clone(), app.layout)).put(beside.unwrap_or_default()))
        .all(if has_margin(app) { Default::default() } else { notes(app) })
        .put(why::draw(&scene, caption::premise(app), app.run.is_at_end()))
        .put(lanes(app))
        .done()
}

/// The switches and facts over the stage.
fn line(app: &App, side: Option<Side>, scene: &Scene) -> Html {
    let is_full = !app.presentation.embed;
    let has_switches = is_full && !scene.meta.switches.is_empty();
    let has_facts = !scene.frame.overview.iter().all(overview::is_beside);
    let Some(side) = side else {
        return overview::line(
            Vec::from_iter((has_switches || has_facts).then(|| parts::awaited(parts::SIDE))),
            vec![],
        );
    };
    let mut switches = if has_switches { (side.switches)(app) } else { vec![] };
    if scene.meta.slug == drawing::SLUG && is_full {
        let draw = button("press", Ask::press(&app.ask, Ask::Panel(SKETCH)));
        switches.push(draw.text("Draw a run on the lanes, or fill in its clocks").done());
    }
    overview::line(switches, (side.facts)(app))
}

/// The figure of a run: a stage, or a crowd.
pub(crate) fn staged(scene: Scene, layout: Layout) -> Html {
    if is_crowded(&scene.frame) {
        shelf::crowd(scene)
    } else {
        html! { <Stage {scene} {layout} /> }
    }
}

/// The panels beside the figure, or while what draws them is on its way, a word that says so.
fn aside(app: &App, side: Option<Side>, draw: fn(&Side) -> Draw<Vec<Html>>) -> Vec<Html> {
    match side {
        Some(side) => draw(&side)(app),
        None => {
            vec![parts::awaited(parts::SIDE)]
        }
    }
}

fn inspector(app: &App, side: Option<Side>) -> Html {
    let shown =
        div("aside", "inspector").set("id", "inspector").set("tabindex", "-1").set("aria-label", "Inspector");
    if app.host.shows(SEARCH) {
        return shown.put(place(SEARCH, "explore", "Find a bad future")).done();
    }
    let measures = app.host.shows(MEASURES).then(|| place(MEASURES, "measures", "Measures"));
    // Below what the address names, if it does; else in the place of everything.
    if measures.is_some() && app.presentation.panels.is_empty() {
        return shown.put_if(measures).done();
    }
    shown.all(aside(app, side, |side| side.inspector)).put_if(measures).done()
}

/// The title of the run: the protocol, and the scenario if it came from one.
pub(crate) fn title(app: &App) -> String {
    let protocol = app.run.entry.meta.title;
    app.run.scenario.map_or(protocol.to_owned(), |scenario| format!("{protocol} · {}", scenario.title))
}

fn lanes(app: &App) -> Html {
    let scene = app.scene();
    let marks = app.run.marks.clone();
    // These stand where the lanes stand, under the same scrubber.
    let panels = [(HISTORY, "history", "What the clients saw"), (SKETCH, "sketch", "A run of your own")];
    let open = panels.into_iter().find(|(panel, ..)| app.host.shows(*panel));
    let shown = if open.is_some() || app.run.is_crowd() {
        None
    } else if app.presentation.shows(PanelName::Spacetime, !app.presentation.embed) {
        Some(Shown { lanes: app.run.lanes.clone(), window: app.run.window, is_slide: false })
    } else if app.presentation.shows(PanelName::Timeline, true) {
        None
    } else {
        return Html::default();
    };
    let zoom = shown.is_some().then(|| {
        let press = |word: &'static str, title: &'static str, out: bool| {
            let on_press = Ask::press(&app.ask, Ask::Zoom(out));
            button("quiet", on_press).set("title", title).set("aria-label", title).text(word)
        };
        div("div", "lanes-zoom")
            .put(press("+", "Show less time in the lanes, but larger (+)", false))
            .put(press("−", "Show more time in the lanes (−)", true))
            .done()
    });
    let fold = (shown.is_some() && !scene.meta.has_large_lanes && !app.presentation.embed).then(|| {
        button("quiet lanes-fold", Ask::press(&app.ask, Ask::Lanes))
            .truth("aria-expanded", app.lanes_open)
            .text("Lanes")
    });
    let slide =
        shown.as_ref().filter(|_| app.dialog == Some(Dialog::Share)).map(|shown| slide(&scene, shown));
    div("div", "lanes-box")
        .put(html! { <LaneDiagram {scene} {shown} {marks} /> })
        .put(slide.unwrap_or_default())
        .put_if(zoom)
        .put_if(fold)
        .put_if(open.map(|(panel, class, title)| place(panel, class, title)))
        .done()
}

fn transport(app: &App) -> Html {
    let usual = if app.presentation.embed { Controls::Min } else { Controls::Full };
    let controls = app.presentation.controls.unwrap_or(usual);
    let shown = Transport {
        scene: app.scene(),
        session: app.run.session.clone(),
        entry: app.run.entry,
        scenario: app.run.scenario,
        is_at_end: app.run.is_at_end(),
        seed: app.run.recipe.seed,
        speed: app.speed,
        controls,
        is_unfolded: app.all_controls,
        ask: app.ask.clone(),
    };
    let full = || {
        div("a", "full")
            .set("href", app.full_address())
            .set("target", "_blank")
            .set("rel", "noopener")
            .set("title", "Open the full page at this step")
            .put(Icon::Full.draw())
            .put(div("span", "word").text("Open in full"))
            .done()
    };
    div("div", "foot-row").put(transport::draw(&shown)).put_if(app.presentation.embed.then(full)).done()
}

fn tabs(app: &App) -> Html {
    let lamp = Lamp::worst(&app.run.findings);
    let buttons = Tab::ALL.iter().map(|(tab, _, word)| {
        button("tab", Ask::press(&app.ask, Ask::Tab(*tab)))
            .truth("aria-pressed", app.tab == *tab)
            .slot((*tab == Tab::Inspect && lamp != Lamp::Holds).then(|| lamp.draw()))
            .text(*word)
            .done()
    });
    div("nav", "tabs").set("aria-label", "Parts of the page").all(buttons).done()
}

pub(crate) fn dialog(app: &App) -> Html {
    match app.dialog {
        None => Html::default(),
        Some(Dialog::Help) => window("Help", &app.ask, vec![place(HELP, "help", "Help")]),
        Some(Dialog::Share) => share::draw(app.full_address(), &app.ask),
        Some(Dialog::Systems) => {
            window("What would you like to understand?", &app.ask, vec![place(SHELF, "shelf", "All systems")])
        }
    }
}
