//! What the simulator puts in the header: the title of the run or the guide, and the tools.

use super::related::systems_of_lesson;
use crate::components::controls::ScenarioList;
use crate::components::prose::lesson_line;
use crate::components::site_header::SiteHeader;
use crate::state::{
    Action, DialogKind, GuideAction, LayoutAction, LessonAction, PresentAction, SidePanel, Tool,
    use_dispatcher, use_layout, use_query, use_run,
};
use crate::ui::{Menu, menu_item};
use yew::prelude::*;

/// The label of a button, a line on what it does, and its action.
type Item = (&'static str, &'static str, LayoutAction);

const TOOLS: [Item; 3] = [
    ("Search runs", "Ask what can happen, or why it went wrong", LayoutAction::ToggleTool(Tool::Search)),
    (
        "History",
        "What the clients saw, and whether it is linearizable",
        LayoutAction::ToggleTool(Tool::History),
    ),
    ("Metrics", "Measure this run, or many", LayoutAction::ToggleTool(Tool::Measures)),
];

/// The header of a run, a tour, a lesson or a lab.
#[component]
pub(super) fn Header() -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let (is_tour, is_lesson) = (run.tour.is_some(), run.shown_lesson().is_some());
    let layout = use_layout();
    let item = |(label, detail, action): Item| menu_item(label, detail, dispatcher.callback(action));
    let guide_item = |label, action: Action| menu_item(label, "", dispatcher.callback(action));
    let tools = html! {
        <>
            if is_lesson {
                { guide_item("Explore freely", GuideAction::Leave.into()) }
                { guide_item("Guarantees", LayoutAction::ShowPanel(SidePanel::Verdicts).into()) }
            }
            if is_tour {
                { guide_item("Continue without the tour", GuideAction::Leave.into()) }
            }
            if !query.embed && run.shown_lesson().is_some_and(|state| !state.lesson.is_homework) {
                { guide_item("Set as homework", LayoutAction::OpenDialog(DialogKind::Homework).into()) }
            }
            if is_lesson || is_tour {
                { guide_item("Start over", GuideAction::Restart.into()) }
            } else if let Some(state) = run.shown_lab() {
                if !state.lesson.pages.is_empty() {
                    { guide_item("Return to the lesson", LessonAction::Return.into()) }
                }
                { guide_item("Guarantees", LayoutAction::ShowPanel(SidePanel::Verdicts).into()) }
                { for TOOLS.map(item) }
            } else {
                { item(("Compare with…", "Two clusters side by side, under the same fault", LayoutAction::OpenDialog(DialogKind::Compare))) }
                { for TOOLS.map(item) }
                if run.program().is_some() {
                    { item(("Edit the source", "Change this system’s JavaScript", LayoutAction::ToggleTool(Tool::Program))) }
                }
            }
            if !query.embed {
                { systems_of_lesson(&run, &dispatcher) }
            }
        </>
    };
    let open = |dialog| dispatcher.callback(LayoutAction::OpenDialog(dialog));
    let buttons = vec![("Share", open(DialogKind::Share)), ("Help", open(DialogKind::Help))];
    let on_present = run.can_present.then(|| dispatcher.callback::<MouseEvent>(PresentAction::Start));
    let has_panel = !is_tour && !is_lesson && run.shown_lab().is_none() && !layout.is_narrow && !query.embed;
    let details = has_panel.then(|| html! { <DetailsButton /> });
    html! { <SiteHeader {details} {on_present} tools={Some(tools)} {buttons} is_frame={query.embed}><Title /></SiteHeader> }
}

/// The button that opens the side panel, and closes whatever the panel shows.
#[component]
fn DetailsButton() -> Html {
    let (run, layout, dispatcher) = (use_run(), use_layout(), use_dispatcher());
    let is_open = layout.panel != SidePanel::Closed || layout.shows_selection();
    // The settings matter most in a live cluster, which has no story.
    let first = if run.is_live() { SidePanel::Setup } else { SidePanel::Run };
    let onclick =
        dispatcher.callback(LayoutAction::ShowPanel(if is_open { SidePanel::Closed } else { first }));
    html! {
        <button type="button" class="quiet details-button" title="Setup, guarantees, events and sources"
            aria-expanded={is_open.to_string()} {onclick}>
            { "Details" }
        </button>
    }
}

/// A guide's title and page, or the run's title, which opens the list of scenarios.
#[component]
fn Title() -> Html {
    let run = use_run();
    if let Some(lesson) = run.shown_lab().map(|state| &state.lesson) {
        return html! { <h1>{ lesson_line(&lesson.title, lesson.language.as_deref()) }</h1> };
    }
    if let Some(guide) = run.guide() {
        let language = run.shown_lesson().and_then(|state| state.lesson.language.as_deref());
        return html! {
            <>
                <h1>{ lesson_line(&guide.title, language) }</h1>
                <span class="guide-question">{ guide.subtitle }</span>
                <span class="guide-place">{ format!("{} of {}", guide.place.0, guide.place.1) }</span>
            </>
        };
    }
    html! {
        <>
            <h1 class="hidden">{ run.title() }</h1>
            <Menu id="scenarios" label={Html::from(run.title())} title="Choose a system or a scenario"><ScenarioList /></Menu>
        </>
    }
}
