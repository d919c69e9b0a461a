//! The selection, and which panels and dialogs are open.

use super::RunState;
use crate::navigation::query::{Controls, PanelName, Query};
use crate::navigation::{Index, fragment, location};
use crate::protocols;
use crate::ui::dom;
use crate::ui::storage::Storage;
use playground_engine::id::{MessageId, NodeId};
use std::rc::Rc;
use yew::Reducible;

/// Below this width the side panel is under the picture. The style sheets use the same limit.
pub(super) const NARROW: &str = "(max-width: 999px)";
/// The local storage key that is set while [`Layout::follows_challenges`] is true.
const BREAK_IT_KEY: &str = "break-it";

/// The selection, and which panels and dialogs are open.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Layout {
    /// What is selected.
    pub selection: Selection,
    /// The picture that the user has chosen for the main area, if any.
    pub picture: Option<MainPicture>,
    /// What the side panel shows, unless the selection covers it: see [`Layout::shows_selection`].
    pub panel: SidePanel,
    /// Whether the space-time diagram is unfolded.
    pub is_spacetime_open: bool,
    /// Whether all playback controls are shown.
    pub shows_all_controls: bool,
    /// The open tab of the search.
    pub search_tab: SearchTab,
    /// The line to which the editor of programs is to go. With 0 it only takes the focus.
    pub wanted_line: Option<u32>,
    /// Whether a lab shows the run in the place of its text.
    pub shows_lab_run: bool,
    /// The open dialog.
    pub dialog: Option<DialogKind>,
    /// The view of the course that is shown in the place of the run.
    pub course: Option<Index>,
    /// Whether the last view of the course was *Break it*, so that a challenge leads to the next challenge.
    pub follows_challenges: bool,
    /// Whether the screen is too narrow for two columns.
    pub is_narrow: bool,
    is_embedded: bool,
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
    /// The debugger of a program. While the editor is closed, the system's figure is shown instead.
    Debugger,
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
    /// The step that the sentence under the picture tells.
    Step,
}

/// A panel that works on the run as a whole.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tool {
    /// The model checker and the other searches.
    Search,
    /// Measures and sweeps.
    Measures,
    /// The clients' history and its check.
    History,
    /// The editor of programs.
    Program,
}

/// What the search panel shows. The first three are the views of its tab *Ask*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SearchTab {
    /// The list of predefined questions about the system.
    #[default]
    Questions,
    /// The model checker.
    Check,
    /// The search for a run in which a condition holds.
    Find,
    /// The removal of actions that the run's outcome does not need.
    Shorten,
    /// The likelihood of the run's outcome over its steps.
    Likelihood,
}

/// What the side panel shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SidePanel {
    /// Nothing that the user has opened. Where the panel takes no room from the picture, it shows [`SidePanel::Run`].
    #[default]
    Closed,
    /// What the run is about, and how it ended.
    Run,
    /// The properties, anomalies and goals.
    Verdicts,
    /// The list of steps.
    Events,
    /// The faulty variants, the network and the parameters.
    Setup,
    /// A tool.
    Tool(Tool),
}

/// A modal dialog, or a page that takes the place of the run's page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DialogKind {
    /// The help.
    Help,
    /// Links, text and pictures of the run.
    Share,
    /// What the run can be compared with.
    Compare,
    /// The search of the whole site.
    Search,
    /// The catalogue of systems.
    Catalogue,
    /// The lessons of the built-in course, and the ways to open another.
    Course,
    /// The course's page, showing the challenges from easy to hard.
    BreakIt,
    /// The course's page, showing the labs.
    Labs,
    /// The course's page, showing the tools for lecturers.
    Teaching,
    /// The course's page, showing the user's own exercise.
    Exercise,
    /// The editor of lessons.
    LessonEditor,
    /// The form that sets tasks of a lesson as homework.
    Homework,
    /// The form that prints problem sheets and their keys.
    Sheets,
    /// The marking view, which grades a list of answers.
    Marking,
    /// The viewer of recordings, which covers the whole page.
    Recording,
}

/// A change of the [`Layout`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LayoutAction {
    /// Selects something at the user's request.
    Select(Selection),
    /// Selects something for a tour or a lesson, and closes the side panel.
    SelectForGuide(Selection),
    /// Chooses what the main area shows.
    ShowPicture(MainPicture),
    /// Shows something in the side panel, and clears a selection that would cover it.
    ShowPanel(SidePanel),
    /// Folds or unfolds the space-time diagram.
    ToggleSpacetime,
    /// Shows all playback controls, or only the main ones.
    ToggleAllControls,
    /// Opens a tool, or closes it.
    ToggleTool(Tool),
    /// Opens the search panel at a tab.
    OpenSearch(SearchTab),
    /// Opens the editor of programs at a line.
    GoToLine(u32),
    /// The editor has gone there.
    LineShown,
    /// Shows a lab's run, or its text.
    ShowLabRun(bool),
    /// Opens a dialog.
    OpenDialog(DialogKind),
    /// Closes the dialog.
    CloseDialog,
    /// Closes the dialog and leaves the course's page.
    ShowRun,
    /// The screen has become narrow, or wide.
    SetNarrow(bool),
    /// The address now names this index, or none.
    FollowAddress(Option<Index>),
}

impl Layout {
    /// Returns the layout that the query and the stored settings ask for. `slug` is that of the run's protocol.
    pub(super) fn load(query: &Query, slug: &str) -> Self {
        let was_open = |name| !query.embed && Storage::Local.get(name).as_deref() == Some("open");
        let is_named = |panel| query.shows(panel, false);
        let wanted = [
            (is_named(PanelName::Measures), SidePanel::Tool(Tool::Measures)),
            (location::fragment() == fragment::EDITOR, SidePanel::Tool(Tool::Program)),
            (query.embed, SidePanel::Closed),
            (query.ask.is_some(), SidePanel::Tool(Tool::Search)),
            (is_named(PanelName::Properties), SidePanel::Verdicts),
            (is_named(PanelName::Log), SidePanel::Events),
            (protocols::is_user_program(slug), SidePanel::Tool(Tool::Program)),
            (was_open("choice"), SidePanel::Setup),
        ];
        let mut layout = Self {
            panel: wanted
                .into_iter()
                .find_map(|(is_wanted, panel)| is_wanted.then_some(panel))
                .unwrap_or_default(),
            is_spacetime_open: query.shows(PanelName::Spacetime, was_open("lanes")),
            shows_all_controls: query.controls == Some(Controls::Full) || was_open("controls"),
            follows_challenges: Storage::Local.get(BREAK_IT_KEY).is_some(),
            is_narrow: dom::matches_media(NARROW),
            is_embedded: query.embed,
            ..Self::default()
        };
        layout.open(Index::current().map(DialogKind::from));
        layout
    }

    /// Stores the settings that have changed since `before`. What only the query asked for is thus not stored.
    pub(super) fn store_changes(&self, before: &Self) {
        if self.is_embedded {
            return;
        }
        for (name, is_open, was_open) in [
            ("choice", self.panel == SidePanel::Setup, before.panel == SidePanel::Setup),
            ("lanes", self.is_spacetime_open, before.is_spacetime_open),
            ("controls", self.shows_all_controls, before.shows_all_controls),
        ] {
            if is_open != was_open {
                Storage::Local.set_setting(name, if is_open { "open" } else { "folded" });
            }
        }
        match self.course {
            Some(Index::BreakIt) => _ = Storage::Local.set_setting(BREAK_IT_KEY, "yes"),
            Some(_) => Storage::Local.remove(BREAK_IT_KEY),
            None => {}
        }
    }

    /// Returns whether a tool is open.
    pub fn shows(&self, tool: Tool) -> bool {
        self.panel == SidePanel::Tool(tool)
    }

    /// Returns whether the side panel shows the selection. A tool stays open while the user acts on the run.
    pub fn shows_selection(&self) -> bool {
        match self.selection {
            Selection::Nothing => false,
            Selection::Step => true,
            _ => !matches!(self.panel, SidePanel::Tool(_)),
        }
    }

    /// Returns whether the page is one column that scrolls as a whole. Otherwise it fills the window or the frame.
    pub fn is_column(&self) -> bool {
        self.is_narrow && !self.is_embedded
    }

    /// Opens a dialog or a view of the course. `None` shows the run alone.
    fn open(&mut self, kind: Option<DialogKind>) {
        self.course = kind.and_then(DialogKind::index).filter(|index| index.is_of_course());
        self.dialog = kind.filter(|_| self.course.is_none());
        if let Some(view) = self.course {
            self.follows_challenges = view == Index::BreakIt;
        }
    }

    fn show(&mut self, panel: SidePanel) {
        self.panel = panel;
        if self.shows_selection() {
            self.selection = Selection::Nothing;
        }
    }
}

/// Returns whether the page is the simulator in a wide window, without a tour, a lesson, a lab or the editor.
///
/// That page shows the main actions, and folds the choice of picture.
pub fn is_plain_simulator(run: &RunState, layout: &Layout) -> bool {
    !is_guided(run) && !layout.is_narrow && !layout.is_embedded && !layout.shows(Tool::Program)
}

/// Returns whether the page is an embedded run without a tour, a lesson or a lab. Such a run has the layout of `page/compact.rs`.
pub fn is_compact(run: &RunState, layout: &Layout) -> bool {
    layout.is_embedded && !is_guided(run)
}

fn is_guided(run: &RunState) -> bool {
    run.tour.is_some() || run.shown_lesson().is_some() || run.shown_lab().is_some()
}

/// Returns whether the debugger is available: the run's protocol is a JavaScript program, and the editor is open.
pub fn has_debugger(run: &RunState, layout: &Layout) -> bool {
    let is_lab_editor =
        run.shown_lab().is_some() && !matches!(layout.panel, SidePanel::Verdicts | SidePanel::Tool(_));
    run.program().is_some() && (layout.shows(Tool::Program) || is_lab_editor)
}

impl Reducible for Layout {
    type Action = LayoutAction;

    fn reduce(self: Rc<Self>, action: LayoutAction) -> Rc<Self> {
        let mut layout = (*self).clone();
        match action {
            LayoutAction::Select(selection) => layout.selection = selection,
            LayoutAction::SelectForGuide(selection) => {
                (layout.selection, layout.panel) = (selection, SidePanel::Closed)
            }
            LayoutAction::ShowPicture(picture) => layout.picture = Some(picture),
            LayoutAction::ShowPanel(panel) => layout.show(panel),
            LayoutAction::ToggleSpacetime => layout.is_spacetime_open = !layout.is_spacetime_open,
            LayoutAction::ToggleAllControls => layout.shows_all_controls = !layout.shows_all_controls,
            LayoutAction::ToggleTool(tool) if layout.shows(tool) => layout.panel = SidePanel::Closed,
            LayoutAction::ToggleTool(Tool::Program) => return self.reduce(LayoutAction::GoToLine(0)),
            LayoutAction::ToggleTool(tool) => layout.show(SidePanel::Tool(tool)),
            LayoutAction::OpenSearch(tab) => {
                layout.search_tab = tab;
                layout.show(SidePanel::Tool(Tool::Search));
            }
            LayoutAction::GoToLine(line) => {
                layout.wanted_line = Some(line);
                layout.show(SidePanel::Tool(Tool::Program));
            }
            LayoutAction::ShowLabRun(is_shown) => layout.shows_lab_run = is_shown,
            LayoutAction::LineShown => layout.wanted_line = None,
            LayoutAction::OpenDialog(dialog) if dialog.keeps_course() => layout.dialog = Some(dialog),
            LayoutAction::OpenDialog(dialog) => layout.open(Some(dialog)),
            LayoutAction::ShowRun => layout.open(None),
            LayoutAction::CloseDialog => layout.dialog = None,
            LayoutAction::SetNarrow(is_narrow) => layout.is_narrow = is_narrow,
            LayoutAction::FollowAddress(index) => {
                // These dialogs hold the user's work. The other dialogs are about the run, which has changed.
                let other = layout
                    .dialog
                    .filter(|dialog| matches!(dialog, DialogKind::LessonEditor | DialogKind::Marking));
                layout.open(index.map(DialogKind::from).or(other));
            }
        }
        Rc::new(layout)
    }
}

impl DialogKind {
    /// Returns whether the dialog can open over the course's page. The other dialogs open over the run.
    pub(super) fn keeps_course(self) -> bool {
        matches!(
            self,
            Self::Help
                | Self::Search
                | Self::Catalogue
                | Self::LessonEditor
                | Self::Homework
                | Self::Sheets
                | Self::Marking
        )
    }

    /// Returns the index that the dialog is, if it has an address.
    pub(super) fn index(self) -> Option<Index> {
        Index::ALL.into_iter().find(|index| Self::from(*index) == self)
    }
}

impl From<Index> for DialogKind {
    fn from(index: Index) -> Self {
        match index {
            Index::Systems => Self::Catalogue,
            Index::Course => Self::Course,
            Index::BreakIt => Self::BreakIt,
            Index::Labs => Self::Labs,
            Index::Teaching => Self::Teaching,
            Index::Exercise => Self::Exercise,
            Index::Recording => Self::Recording,
        }
    }
}

impl Tool {
    /// Returns the id of the tool's root element.
    pub const fn element_id(self) -> &'static str {
        match self {
            Self::Search => "tool-search",
            Self::Measures => "tool-measures",
            Self::History => "tool-history",
            Self::Program => "tool-program",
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
    fn a_tool_replaces_another_and_closes_the_panel() {
        let opened = [ToggleTool(Tool::Search), ToggleTool(Tool::History)];
        assert_eq!(after(&opened).panel, SidePanel::Tool(Tool::History));
        assert_eq!(after(&opened).reduce(ToggleTool(Tool::History)).panel, SidePanel::Closed);
    }

    #[test]
    fn a_selected_node_covers_a_tab_but_not_a_tool() {
        assert!(after(&[ShowPanel(SidePanel::Setup), Select(NODE)]).shows_selection());
        assert!(!after(&[Select(NODE), ShowPanel(SidePanel::Setup)]).shows_selection());
        let layout = after(&[Select(NODE), ToggleTool(Tool::Search)]);
        assert_eq!((layout.shows_selection(), layout.selection), (false, NODE));
    }

    #[test]
    fn opening_a_tab_of_the_search_never_closes_the_panel() {
        let layout = after(&[OpenSearch(SearchTab::Find), OpenSearch(SearchTab::Shorten)]);
        assert_eq!((layout.shows(Tool::Search), layout.search_tab), (true, SearchTab::Shorten));
    }

    #[test]
    fn the_course_stays_behind_the_search_and_remembers_the_way_in() {
        let layout = after(&[OpenDialog(DialogKind::BreakIt), OpenDialog(DialogKind::Search), CloseDialog]);
        assert_eq!((layout.course, layout.dialog), (Some(Index::BreakIt), None));
        let layout = layout.reduce(ShowRun);
        assert_eq!((layout.course, layout.follows_challenges), (None, true));
        assert!(!layout.reduce(FollowAddress(Some(Index::Course))).follows_challenges);
    }

    #[test]
    fn a_dialog_closes_to_the_view_of_the_course_from_which_it_was_opened() {
        for dialog in
            [DialogKind::Catalogue, DialogKind::LessonEditor, DialogKind::Homework, DialogKind::Marking]
        {
            let layout = after(&[OpenDialog(DialogKind::Teaching), OpenDialog(dialog), CloseDialog]);
            assert_eq!((layout.course, layout.dialog), (Some(Index::Teaching), None));
        }
    }

    #[test]
    fn another_address_closes_a_dialog_unless_it_holds_work() {
        assert_eq!(after(&[OpenDialog(DialogKind::Course), FollowAddress(None)]).course, None);
        assert_eq!(after(&[OpenDialog(DialogKind::Help), FollowAddress(None)]).dialog, None);
        assert_eq!(
            after(&[OpenDialog(DialogKind::Marking), FollowAddress(None)]).dialog,
            Some(DialogKind::Marking)
        );
    }
}
