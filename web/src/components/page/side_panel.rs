//! The side panel. It shows one thing, in one scroll area.

use super::figure::{has_overview, has_room_for_overview};
use super::related::lessons_of_system;
use crate::components::actions::schedule_form;
use crate::components::controls::Chooser;
use crate::components::inspector::{
    ClosableVerdicts, EventList, OverviewFacts, OverviewPanels, PropertyList, SelectionDetails,
    nothing_selected,
};
use crate::components::lazy::{Lazy, closable};
use crate::components::narration::{About, Caption, PhaseRibbon, has_ended};
use crate::components::tools::program::ProgramTool;
use crate::components::tools::{HistoryTool, MeasuresTool, SearchTool};
use crate::components::verdict_icon::Verdict;
use crate::navigation::query::{PanelName, Query};
use crate::state::{
    Layout, LayoutAction, RunState, SearchTab, Selection, SidePanel, Tool, is_plain_simulator,
    use_dispatcher, use_layout, use_query, use_run,
};
use crate::ui::focus::SIDE_ID;
use crate::ui::hooks::use_change;
use crate::ui::{Fold, dom, side};
use web_sys::Element;
use yew::prelude::*;

/// Each tab with its label, and the name by which the query can leave it out.
const TABS: [(SidePanel, &str, Option<PanelName>); 4] = [
    (SidePanel::Run, "Run", None),
    (SidePanel::Verdicts, "Guarantees", Some(PanelName::Properties)),
    (SidePanel::Events, "Events", Some(PanelName::Log)),
    (SidePanel::Setup, "Setup", None),
];

#[derive(Properties, PartialEq)]
pub(super) struct SideProps {
    #[prop_or_default]
    pub(super) is_lab: bool,
}

/// Returns whether the side panel has nothing to show beside the picture, and so leaves its room to the figure.
pub(super) fn is_folded(run: &RunState, layout: &Layout) -> bool {
    let is_opened = layout.panel != SidePanel::Closed || layout.shows_selection();
    is_plain_simulator(run, layout) && !is_opened && (run.pair.is_some() || !has_ended(run))
}

/// The side panel. A frame has one only for the panels that its query names, and for what the reader opens.
#[component]
pub(super) fn Side(&SideProps { is_lab }: &SideProps) -> Html {
    let (layout, query, dispatcher) = (use_layout(), use_query(), use_dispatcher());
    let is_step = matches!(layout.selection, Selection::Step);
    let shows_selection =
        layout.shows_selection() && (is_step || query.shows(PanelName::State, !query.embed));
    let (node, is_pair) = (use_reveal(&layout), use_run().pair.is_some());
    // A lab has no tabs: whatever is closed gives way to the editor.
    let panel = match layout.panel {
        SidePanel::Closed | SidePanel::Run | SidePanel::Events | SidePanel::Setup if is_lab => {
            SidePanel::Tool(Tool::Program)
        }
        SidePanel::Closed => SidePanel::Run,
        panel => panel,
    };
    let content = match panel {
        SidePanel::Tool(tool) if is_lab => vec![tool_panel(tool)],
        _ if is_lab => vec![html! { <Lazy<ClosableVerdicts> /> }],
        _ if query.embed => frame_content(&layout, &query, shows_selection),
        _ if shows_selection => vec![html! { <Lazy<SelectionDetails> /> }],
        SidePanel::Closed | SidePanel::Run => vec![html! { <RunNotes /> }],
        SidePanel::Verdicts => vec![html! { <OutcomeOffers /> }, html! { <Lazy<PropertyList> /> }],
        SidePanel::Events => vec![html! { <Lazy<EventList> /> }],
        SidePanel::Setup => vec![html! { <Lazy<Chooser> /> }],
        SidePanel::Tool(tool) => vec![tool_panel(tool)],
    };
    let tool = if let SidePanel::Tool(tool) = panel { Some(tool.element_id()) } else { None };
    if content.is_empty() {
        return Html::default();
    }
    let has_tabs = tool.is_none() && !query.embed && !is_lab;
    let tabs =
        TABS.into_iter().filter(|(.., name)| has_tabs && name.is_none_or(|name| query.shows(name, true)));
    let tabs = tabs.map(|(own, label, _)| {
        side::tab(label, own == panel && !shows_selection, dispatcher.callback(LayoutAction::ShowPanel(own)))
    });
    let note = is_pair.then(
        || html! { <p class="fine pair-note">{ "This panel is about the first side of the pair." }</p> },
    );
    side::panel(node, tool, tabs.collect(), note.into_iter().chain(content).collect())
}

/// Scrolls the panel to its top when the tab or the selection changes.
///
/// In one column, scrolls to what the user opens, and back to the picture when it is closed.
/// Returns the reference for the panel.
#[hook]
fn use_reveal(layout: &Layout) -> NodeRef {
    let (node, is_column) = (use_node_ref(), layout.is_column());
    use_change((layout.panel, layout.shows_selection().then_some(layout.selection)), |_| {
        if let Some(body) = dom::by_id(SIDE_ID) {
            body.set_scroll_top(0);
        }
    });
    let panel = node.clone();
    use_change((layout.panel, matches!(layout.selection, Selection::Step)), move |opened| {
        match panel.cast::<Element>().filter(|_| is_column) {
            Some(_) if matches!(opened, (SidePanel::Closed | SidePanel::Run, false)) => {
                dom::scroll_page_to(0.0)
            }
            Some(panel) => panel.scroll_into_view(),
            None => {}
        }
    });
    node
}

/// Returns the panels of a frame, which stand one under the other.
fn frame_content(layout: &Layout, query: &Query, shows_selection: bool) -> Vec<Html> {
    let is_named = |panel| query.shows(panel, false);
    let opened = match layout.panel {
        SidePanel::Verdicts if !is_named(PanelName::Properties) => Some(html! { <Lazy<ClosableVerdicts> /> }),
        SidePanel::Tool(tool) => Some(tool_panel(tool)),
        _ => None,
    };
    let panels = [
        (shows_selection || is_named(PanelName::State)).then(|| html! { <Lazy<SelectionDetails> /> }),
        is_named(PanelName::Properties).then(|| html! { <Lazy<PropertyList> /> }),
        is_named(PanelName::Log).then(|| html! { <Lazy<EventList> /> }),
        opened,
    ];
    panels.into_iter().flatten().collect()
}

fn tool_panel(tool: Tool) -> Html {
    let panel = match tool {
        Tool::Search => html! { <Lazy<SearchTool> /> },
        Tool::Measures => html! { <Lazy<MeasuresTool> /> },
        Tool::History => html! { <Lazy<HistoryTool> /> },
        Tool::Program => html! { <Lazy<ProgramTool> /> },
    };
    closable(LayoutAction::ToggleTool(tool), panel)
}

/// What the run is about or how it ended, its phases and facts, and what is seldom needed.
#[component]
fn RunNotes() -> Html {
    let (run, layout, dispatcher) = (use_run(), use_layout(), use_dispatcher());
    html! {
        <section class="notes" aria-label="About this run">
            // The form comes first, because the caption's height changes with the run.
            { schedule_form(run.entry) }
            <Caption />
            if layout.is_narrow {
                <PhaseRibbon />
            }
            <OverviewFacts />
            if layout.is_narrow && layout.selection == Selection::Nothing {
                { nothing_selected() }
            }
            <div>
                if has_overview(&run) && !has_room_for_overview(&run, &layout) {
                    <Fold title="Tables and charts"><h2 class="hidden">{ "The run as a whole" }</h2><OverviewPanels /></Fold>
                }
                if !run.entry.meta.sources.is_empty() {
                    <details class="fold"><summary>{ "Simplifications and sources" }</summary><About /></details>
                }
                { lessons_of_system(run.entry.meta.slug, &dispatcher) }
            </div>
        </section>
    }
}

/// The buttons that lead from a failure or an anomaly to the search.
#[component]
fn OutcomeOffers() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    html! {
        if Verdict::worst(&run.findings) >= Verdict::Failed || !run.findings.anomalies.is_empty() {
            <div class="button-row outcome-offers">
                for (tab, label) in [(SearchTab::Shorten, "Shorten"), (SearchTab::Likelihood, "When did it go wrong?")] {
                    <button type="button" class="button" onclick={dispatcher.callback(LayoutAction::OpenSearch(tab))}>{ label }</button>
                }
            </div>
        }
    }
}
