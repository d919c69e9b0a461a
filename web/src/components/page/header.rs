//! The header: the product's name, the title of the run or the guide, and the ways to everything else.

use super::related::systems_of_lesson;
use crate::components::catalogue::system_count;
use crate::components::controls::ScenarioList;
use crate::components::course::lesson_line;
use crate::components::destination::Destination;
use crate::state::{
    Action, DialogKind, GuideAction, LayoutAction, LessonAction, SidePanel, Tool, use_dispatcher, use_layout,
    use_query, use_run,
};
use crate::ui::{Menu, menu_item};
use playground_scene::words::counted;
use yew::prelude::*;

/// The label of a button, a line on what it does, and its action.
type Item = (&'static str, &'static str, LayoutAction);

const TOOLS: [Item; 5] = [
    ("Search", "Ask what can happen; check, shorten or compare", LayoutAction::ToggleTool(Tool::Search)),
    (
        "History",
        "What the clients saw, and whether it is linearizable",
        LayoutAction::ToggleTool(Tool::History),
    ),
    ("Metrics", "Measure this run, or many", LayoutAction::ToggleTool(Tool::Measures)),
    ("Program", "Write and test your own protocol", LayoutAction::ToggleTool(Tool::Program)),
    (
        "Recording",
        "Step through a test of a Maelstrom program",
        LayoutAction::OpenDialog(DialogKind::Recording),
    ),
];
const DIALOGS: [Item; 2] = [
    ("Share", "", LayoutAction::OpenDialog(DialogKind::Share)),
    ("Help", "", LayoutAction::OpenDialog(DialogKind::Help)),
];

/// The header. In a frame or a narrow window, one menu has all of its buttons.
#[component]
pub(super) fn Header() -> Html {
    let (run, layout, query, dispatcher) = (use_run(), use_layout(), use_query(), use_dispatcher());
    let (is_tour, is_lesson) = (run.tour.is_some(), run.shown_lesson().is_some());
    let is_guided = is_tour || is_lesson || run.shown_lab().is_some();
    let is_compact = layout.is_narrow || query.embed;
    let destinations =
        |list: &[Destination], class| Html::from_iter(list.iter().map(|own| own.control(class, &dispatcher)));
    let own_code = [Destination::Program, Destination::Maelstrom];
    let button = |(label, detail, action): Item| {
        let title = if detail.is_empty() { label } else { detail };
        html! { <button type="button" class="quiet" {title} onclick={dispatcher.callback(action)}>{ label }</button> }
    };
    let item = |(label, detail, action): Item| menu_item(label, detail, dispatcher.callback(action));
    let guide_item = |label, action: Action| menu_item(label, "", dispatcher.callback(action));
    html! {
        <header class="top">
            if !query.embed {
                <div class="top-left">
                    <p class="brand">
                        <b>{ "Quorum Playground" }</b>
                        if is_tour {
                            { format!(" {} and a course", counted(system_count(), "system")) }
                        }
                    </p>
                    if !is_compact {
                        { destinations(&Destination::LISTS, "quiet") }
                    }
                </div>
            }
            <Title />
            <div class="top-right">
                if !is_compact {
                    { destinations(&own_code, "quiet if-wide") }
                    { destinations(&[Destination::Manual], "quiet") }
                }
                if is_compact || is_guided {
                    <Menu id="main-menu" label={html! { "Menu" }} title="Menu">
                        if is_lesson {
                            { guide_item("Explore freely", GuideAction::Leave.into()) }
                            { guide_item("Verdicts", LayoutAction::ShowPanel(SidePanel::Verdicts).into()) }
                        }
                        if is_lesson || is_tour {
                            { guide_item("Start over", GuideAction::Restart.into()) }
                        } else if let Some(state) = run.shown_lab() {
                            if !state.lesson.pages.is_empty() {
                                { guide_item("Return to the lesson", LessonAction::Return.into()) }
                            }
                            { guide_item("Verdicts", LayoutAction::ShowPanel(SidePanel::Verdicts).into()) }
                            { for TOOLS.into_iter().filter(|(.., action)| *action != LayoutAction::ToggleTool(Tool::Program)).map(item) }
                        } else {
                            { for TOOLS.map(item) }
                        }
                        if !query.embed {
                            { systems_of_lesson(&run, &dispatcher) }
                            <hr />
                            <div class="menu-columns">
                                { destinations(if is_compact { &Destination::ALL } else { &own_code }, "item") }
                                { for DIALOGS.map(item) }
                            </div>
                        }
                    </Menu>
                } else {
                    <Menu id="main-menu" label={html! { "Tools" }} title="Tools">{ for TOOLS.map(item) }</Menu>
                    { for DIALOGS.map(button) }
                }
            </div>
        </header>
    }
}

/// A guide's title and page, or the run's title, which opens the list of scenarios.
#[component]
fn Title() -> Html {
    let run = use_run();
    if let Some(lesson) = run.shown_lab().map(|state| &state.lesson) {
        return html! { <div class="top-title"><h1>{ lesson_line(&lesson.title, lesson.language.as_deref()) }</h1></div> };
    }
    if let Some(guide) = run.guide() {
        let language = run.shown_lesson().and_then(|state| state.lesson.language.as_deref());
        return html! {
            <div class="top-title">
                <h1>{ lesson_line(&guide.title, language) }</h1>
                <span class="guide-question">{ guide.subtitle }</span>
                <span class="guide-place">{ format!("{} of {}", guide.place.0, guide.place.1) }</span>
            </div>
        };
    }
    html! {
        <div class="top-title">
            <h1 class="hidden">{ run.title() }</h1>
            <Menu id="scenarios" label={Html::from(run.title())} title="Choose a scenario"><ScenarioList /></Menu>
        </div>
    }
}
