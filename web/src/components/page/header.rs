//! The header: the title of the run, between the buttons of the panels.

use super::{has_side, is_inspecting, title};
use crate::app::App;
use crate::ask::{Ask, Dialog};
use crate::icons::Icon;
use crate::inspect::lamp::Lamp;
use crate::inspect::properties;
use crate::late::desk_wire::{HISTORY, MEASURES, SEARCH};
use crate::stage::Layout;
use crate::tag::{button, div, quiet, tag};
use yew::Html;

/// The header.
pub(super) fn draw(app: &App) -> Html {
    let (word, other) = match app.layout {
        Layout::Ring => ("Ring", Layout::Line),
        Layout::Line => ("Line", Layout::Ring),
    };
    let to = |asked: Ask| Ask::press(&app.ask, asked);
    let choose = quiet(Icon::Choose, "Choose", "Choose what to run".into(), to(Ask::Fold))
        .truth("aria-expanded", app.choice_open)
        .set("aria-controls", "choice")
        .done();
    let theme = format!("{}: colours, as auto, light, dark, projector or contrast", app.theme.word());
    let panel = |panel: u8, icon: Icon, word: &'static str, title: &'static str| {
        quiet(icon, word, title.into(), to(Ask::Panel(panel))).truth("aria-expanded", app.host.shows(panel))
    };
    let systems = quiet(
        Icon::Systems,
        "Systems",
        "All systems, by what they are for".into(),
        to(Ask::Dialog(Some(Dialog::Systems))),
    );
    let left = div("div", "top-left")
        .put(choose)
        .put(div("span", "systems").put(systems))
        .put(
            panel(SEARCH, Icon::Search, "Find", "Find a bad future (x)")
                .put(div("span", "word more").text(" a bad future")),
        )
        .put(panel(HISTORY, Icon::History, "History", "History: what the clients saw (h)"))
        .put(panel(MEASURES, Icon::Measures, "Measures", "Measures of the run (m)"))
        .done();
    let right = div("div", "top-right")
        .put_if(has_side(app).then(|| inspect_button(app)))
        .put(div("span", "wide").put(quiet(
            Icon::Place,
            word,
            format!("{word}: how the nodes are placed").into(),
            to(Ask::Layout(other)),
        )))
        .put(quiet(Icon::Theme, app.theme.word(), theme.into(), to(Ask::Theme)))
        .put(div("span", "share-top").put(quiet(
            Icon::Share,
            "",
            "Share".into(),
            to(Ask::Dialog(Some(Dialog::Share))),
        )))
        .put(quiet(Icon::Help, "Help", "Help: keys (?)".into(), to(Ask::Dialog(Some(Dialog::Help)))));
    let meta = app.run.entry.meta;
    let separator = if app.run.scenario.is_some() { " · " } else { "" };
    let title =
        tag("h1").set("title", title(app)).put(div("span", "protocol").text(meta.title).text(separator));
    let title = match app.run.scenario {
        Some(scenario) => title.text(scenario.title),
        None => title,
    };
    div("header", "top").put(left).put(title).put(right).done()
}

/// Opens the inspector and closes it; its lamp says how the properties stand.
fn inspect_button(app: &App) -> Html {
    let said = properties::summary(&app.run.findings);
    let title = ["Inspect: ", &said].concat();
    button("quiet inspect", Ask::press(&app.ask, Ask::Inspect))
        .set("title", title.clone())
        .set("aria-label", title)
        .truth("aria-expanded", is_inspecting(app) && app.host.covers_inspector(&app.presentation).is_none())
        .put(Lamp::worst(&app.run.findings).draw())
        .put(div("span", "word").text("Inspect").put(div("span", "said").text([": ", &said].concat())))
        .done()
}
