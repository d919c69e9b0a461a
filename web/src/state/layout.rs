//! The selection, and which panels and dialogs are open.

use crate::navigation::location;
use crate::navigation::query::{Controls, PanelName, Query};
use crate::ui::dom;
use crate::ui::storage::Storage;
use playground_core::id::{MessageId, NodeId};
use std::rc::Rc;
use yew::Reducible;

/// Below this width there is no margin beside the figure. The style sheets use the same limit.
pub(super) const NARROW: &str = "(max-width: 999px)";
/// Below this height the margin has room for only one panel.
pub(super) const SHORT: &str = "(max-height: 799px)";

/// The session storage key for whether the sketch was open before a reload.
const SKETCH_OPEN_KEY: &str = "sketch-open";

/// The selection, and which panels and dialogs are open.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Layout {
    /// What is selected.
    pub selection: Selection,
    /// Whether the page made the selection when the run opened, and not the user.
    pub is_selection_automatic: bool,
    /// The picture that the user has chosen for the main area.
    pub picture: MainPicture,
    /// Whether the form that chooses a run is open.
    pub is_chooser_open: bool,
    /// Whether the user has opened the inspector. A selection shows it too.
    pub is_inspector_open: bool,
    /// Whether the space-time diagram is unfolded.
    pub is_spacetime_open: bool,
    /// Whether all playback controls are shown.
    pub shows_all_controls: bool,
    /// The tool in the margin: the search or the measures.
    pub margin_tool: Option<Tool>,
    /// Whether the user has widened that tool.
    pub is_tool_wide: bool,
    /// The open tab of the search.
    pub search_tab: SearchTab,
    /// The tool under the stage: the history or the sketch.
    pub bottom_tool: Option<Tool>,
    /// The open tab of a narrow screen.
    pub tab: Option<Tab>,
    /// The open dialog.
    pub dialog: Option<DialogKind>,
    /// Whether the screen is too narrow for a margin.
    pub is_narrow: bool,
    is_short: bool,
    is_embedded: bool,
    /// Whether the query names the panels to show. The measures then go below the inspector, and do not replace it.
    has_named_panels: bool,
}

/// What the main area shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum MainPicture {
    /// The system's own figure, and the topology if there is room beside it. Without a figure, the topology.
    #[default]
    Figure,
    /// The topology alone.
    Topology,
    /// The space-time diagram.
    SpaceTime,
}

/// The selected thing. There is one selection for the whole page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Selection {
    /// Nothing.
    #[default]
    Nothing,
    /// A node.
    Node(NodeId),
    /// A message, in flight or not.
    Message(MessageId),
    /// The link from one node to another.
    Link(NodeId, NodeId),
    /// A step of the run.
    Step(u64),
}

/// A panel that works on the run as a whole.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tool {
    /// The model checker and the other searches.
    Search,
    /// Measures, sweeps and comparisons.
    Measures,
    /// The clients' history and its check.
    History,
    /// A run that the user draws.
    Sketch,
}

/// A tab of the search panel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SearchTab {
    /// The model checker.
    #[default]
    Check,
    /// The search for a run in which a condition holds.
    Find,
    /// The removal of actions that the run's outcome does not need.
    Shorten,
    /// The likelihood of the run's outcome over its steps.
    Likelihood,
    /// The choice of a run to show beside the open one.
    Compare,
}

/// A tab of a narrow screen, which shows one panel at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tab {
    /// The inspector.
    Inspect,
    /// The list of events.
    Events,
    /// The space-time diagram.
    Spacetime,
    /// The run chooser.
    Choose,
}

/// A modal dialog.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DialogKind {
    /// The help.
    Help,
    /// Links, text and pictures of the run.
    Share,
    /// The catalogue of systems.
    Catalogue,
    /// The lessons of the built-in course, and the ways to open another.
    Course,
    /// The editor of lessons.
    LessonEditor,
    /// The marking view, which grades a list of answers.
    Marking,
}

/// A change of the [`Layout`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LayoutAction {
    /// Selects something at the user's request.
    Select(Selection),
    /// Selects something for a tour, without opening or closing any panel.
    SelectForTour(Selection),
    /// Makes the first selection in a run that has just been opened. Without a margin nothing is selected.
    SelectAutomatically(Selection),
    /// Chooses what the main area shows.
    ShowPicture(MainPicture),
    /// Opens or closes the run chooser.
    ToggleChooser,
    /// Opens or closes the inspector.
    ToggleInspector,
    /// Closes the inspector, and keeps the selection.
    CloseInspector,
    /// Folds or unfolds the space-time diagram.
    ToggleSpacetime,
    /// Shows all playback controls, or only the main ones.
    ToggleAllControls,
    /// Opens a tool in the place of its neighbour, or closes it.
    ToggleTool(Tool),
    /// Opens the search panel at a tab.
    OpenSearch(SearchTab),
    /// Widens the tool in the margin, or narrows it again.
    ToggleWideTool,
    /// Opens a tab, or closes it if it is open.
    ToggleTab(Tab),
    /// Closes the open tab.
    CloseTab,
    /// Opens a dialog.
    OpenDialog(DialogKind),
    /// Closes the dialog.
    CloseDialog,
    /// The screen has become narrow, or wide.
    SetNarrow(bool),
    /// The screen has become short, or tall.
    SetShort(bool),
}

impl Layout {
    /// Returns the layout that the query and the stored settings ask for. `has_sketch` is whether the run's protocol has one.
    pub(super) fn load(query: &Query, has_sketch: bool) -> Self {
        let was_open = |name| Storage::Local.get(name).as_deref() == Some("open");
        let mut layout = Self {
            is_chooser_open: was_open("choice"),
            is_inspector_open: !query.panels.is_empty(),
            is_spacetime_open: query.shows(PanelName::Spacetime, false) || was_open("lanes"),
            shows_all_controls: query.controls == Some(Controls::Full) || was_open("controls"),
            margin_tool: query.shows(PanelName::Measures, false).then_some(Tool::Measures),
            is_narrow: dom::matches_media(NARROW),
            is_short: dom::matches_media(SHORT),
            is_embedded: query.embed,
            has_named_panels: !query.panels.is_empty(),
            ..Self::default()
        };
        let had_sketch =
            location::is_reload() && Storage::Session.get(SKETCH_OPEN_KEY).as_deref() == Some("yes");
        if has_sketch && had_sketch && !query.embed {
            layout.toggle_tool(Tool::Sketch);
        }
        layout
    }

    /// Stores the settings that have changed since `before`. What only the query asked for is thus not stored.
    pub(super) fn store_changes(&self, before: &Self) {
        for (name, is_open, was_open) in [
            ("choice", self.is_chooser_open, before.is_chooser_open),
            ("lanes", self.is_spacetime_open, before.is_spacetime_open),
            ("controls", self.shows_all_controls, before.shows_all_controls),
        ] {
            if is_open != was_open {
                Storage::Local.set(name, if is_open { "open" } else { "folded" });
            }
        }
        if !self.is_embedded {
            Storage::Session.set(SKETCH_OPEN_KEY, if self.shows(Tool::Sketch) { "yes" } else { "no" });
        }
    }

    /// Returns whether a tool is open.
    pub fn shows(&self, tool: Tool) -> bool {
        self.margin_tool == Some(tool) || self.bottom_tool == Some(tool)
    }

    /// Returns whether there is a margin beside the figure. Otherwise the caption and the legend are under the stage.
    pub fn has_margin(&self) -> bool {
        !self.is_embedded && !self.is_narrow
    }

    /// Returns the tool that is shown in the place of the inspector, if any.
    pub fn tool_over_inspector(&self) -> Option<Tool> {
        self.margin_tool.filter(|tool| *tool == Tool::Search || !self.has_named_panels)
    }

    fn select(&mut self, selection: Selection) {
        (self.selection, self.is_selection_automatic) = (selection, false);
        if selection != Selection::Nothing {
            // On a narrow screen no tab opens by itself, except for a step, which is shown nowhere else.
            if self.is_narrow && (self.tab.is_some() || matches!(selection, Selection::Step(_))) {
                self.tab = Some(Tab::Inspect);
            }
            self.make_room_for_inspector();
        }
    }

    fn toggle_chooser(&mut self) {
        self.is_chooser_open = !self.is_chooser_open;
        if self.is_chooser_open && self.is_short {
            self.is_inspector_open = false;
            self.selection = Selection::Nothing;
        }
    }

    fn toggle_inspector(&mut self) {
        if self.tool_over_inspector().is_some() {
            self.margin_tool = None;
            self.is_inspector_open = true;
            return;
        }
        // A selection shows the inspector too, so closing it clears the selection.
        self.is_inspector_open = !self.is_inspector_open && self.selection == Selection::Nothing;
        self.selection = Selection::Nothing;
        self.make_room_for_inspector();
    }

    fn toggle_tool(&mut self, tool: Tool) {
        let opened = (!self.shows(tool)).then_some(tool);
        match tool {
            Tool::History | Tool::Sketch => {
                self.bottom_tool = opened;
                if opened.is_some() {
                    self.tab = Some(Tab::Spacetime);
                }
            }
            Tool::Search | Tool::Measures => {
                self.margin_tool = opened;
                if opened.is_some() {
                    self.tab = Some(Tab::Inspect);
                    self.make_room_for_inspector();
                }
            }
        }
    }

    fn make_room_for_inspector(&mut self) {
        self.is_chooser_open &= !self.is_short;
    }
}

impl Reducible for Layout {
    type Action = LayoutAction;

    fn reduce(self: Rc<Self>, action: LayoutAction) -> Rc<Self> {
        let mut layout = (*self).clone();
        match action {
            LayoutAction::Select(selection) => layout.select(selection),
            LayoutAction::SelectForTour(selection) => {
                (layout.selection, layout.is_selection_automatic) = (selection, false);
            }
            LayoutAction::SelectAutomatically(selection) => {
                layout.is_selection_automatic = layout.has_margin();
                layout.selection = if layout.has_margin() { selection } else { Selection::Nothing };
            }
            LayoutAction::ShowPicture(picture) => layout.picture = picture,
            LayoutAction::ToggleChooser => layout.toggle_chooser(),
            LayoutAction::ToggleInspector => layout.toggle_inspector(),
            LayoutAction::CloseInspector => layout.is_inspector_open = false,
            LayoutAction::ToggleSpacetime => layout.is_spacetime_open = !layout.is_spacetime_open,
            LayoutAction::ToggleAllControls => layout.shows_all_controls = !layout.shows_all_controls,
            LayoutAction::ToggleTool(tool) => layout.toggle_tool(tool),
            LayoutAction::OpenSearch(tab) => {
                layout.search_tab = tab;
                layout.margin_tool = None;
                layout.toggle_tool(Tool::Search);
            }
            LayoutAction::ToggleWideTool => layout.is_tool_wide = !layout.is_tool_wide,
            LayoutAction::ToggleTab(tab) => layout.tab = (layout.tab != Some(tab)).then_some(tab),
            LayoutAction::CloseTab => layout.tab = None,
            LayoutAction::OpenDialog(dialog) => layout.dialog = Some(dialog),
            LayoutAction::CloseDialog => layout.dialog = None,
            LayoutAction::SetNarrow(is_narrow) => layout.is_narrow = is_narrow,
            LayoutAction::SetShort(is_short) => layout.is_short = is_short,
        }
        if !matches!(action, LayoutAction::SelectAutomatically(_)) && layout.selection != self.selection {
            layout.is_selection_automatic = false;
        }
        Rc::new(layout)
    }
}

impl LayoutAction {
    /// Returns whether the action opens something that a tour or a lesson does not show.
    pub(super) fn needs_main_view(self) -> bool {
        matches!(
            self,
            Self::ToggleTool(_)
                | Self::OpenSearch(_)
                | Self::ToggleChooser
                | Self::ToggleInspector
                | Self::ToggleTab(_)
        )
    }
}

impl Tool {
    /// Returns the id of the tool's root element.
    pub const fn element_id(self) -> &'static str {
        match self {
            Self::Search => "tool-search",
            Self::Measures => "tool-measures",
            Self::History => "tool-history",
            Self::Sketch => "tool-sketch",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::LayoutAction::*;
    use super::*;

    const NODE: Selection = Selection::Node(NodeId(1));

    fn after(actions: &[LayoutAction]) -> Rc<Layout> {
        actions.iter().fold(Rc::default(), |layout, action| layout.reduce(*action))
    }

    #[test]
    fn tools_that_share_a_place_replace_each_other() {
        let layout =
            after(&[ToggleTool(Tool::Search), ToggleTool(Tool::History), ToggleTool(Tool::Measures)]);
        assert_eq!((layout.margin_tool, layout.bottom_tool), (Some(Tool::Measures), Some(Tool::History)));
    }

    #[test]
    fn the_inspector_button_first_closes_a_tool_that_covers_the_inspector() {
        let layout = after(&[Select(NODE), ToggleTool(Tool::Search), ToggleInspector]);
        assert_eq!((layout.margin_tool, layout.is_inspector_open, layout.selection), (None, true, NODE));
    }

    #[test]
    fn opening_a_tab_of_the_search_never_closes_the_panel() {
        let layout = after(&[OpenSearch(SearchTab::Find), OpenSearch(SearchTab::Shorten)]);
        assert_eq!((layout.margin_tool, layout.search_tab), (Some(Tool::Search), SearchTab::Shorten));
    }

    #[test]
    fn on_a_short_screen_a_selection_closes_the_chooser() {
        assert!(after(&[ToggleChooser, Select(NODE)]).is_chooser_open);
        assert!(!after(&[SetShort(true), ToggleChooser, Select(NODE)]).is_chooser_open);
    }

    #[test]
    fn on_a_narrow_screen_only_a_selected_step_opens_the_inspector() {
        assert_eq!(after(&[SetNarrow(true), Select(NODE)]).tab, None);
        assert_eq!(after(&[SetNarrow(true), Select(Selection::Step(3))]).tab, Some(Tab::Inspect));
        assert_eq!(after(&[SetNarrow(true), SelectAutomatically(NODE)]).selection, Selection::Nothing);
    }
}
