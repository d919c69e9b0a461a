//! Figures: the main picture of a system, built from a few general forms.

pub mod cards;
pub mod forest;
pub mod graph;
pub mod grid;
pub mod intervals;
pub mod logs;
pub mod plot;
pub mod queue;
pub mod ranges;
pub mod ring;
pub mod sequence;
pub mod sets;
pub mod stamped;
pub mod states;
pub mod strip;
pub mod trees;

use super::StepSubject;

/// A picture of a run at one step, drawn beside the topology or in its place. See `Views::figures`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Figure {
    /// The heading: `Request 1 of c1, sequence number 1`.
    pub title: String,
    /// What is drawn.
    pub body: FigureBody,
    /// An optional view of the nodes' logs, drawn below the main part of the figure.
    pub strip: Option<strip::LogStrip>,
    /// One sentence that says what the picture shows at this step. May be empty.
    pub conclusion: String,
    /// Whether that sentence reports harm, such as a stale read.
    pub is_harmful: bool,
    /// The request, round or operation that the figure draws or highlights. Empty if the figure is about the whole system.
    pub subject: StepSubject,
}

impl Figure {
    /// Creates a figure without a conclusion.
    pub fn new(title: impl Into<String>, body: FigureBody) -> Self {
        Self {
            title: title.into(),
            body,
            strip: None,
            conclusion: String::new(),
            is_harmful: false,
            subject: StepSubject::default(),
        }
    }

    /// Describes the figure, including any logs below it, as text with one sentence or row per line.
    pub fn describe(&self) -> Vec<String> {
        let mut lines = self.body.describe();
        if let Some(strip) = &self.strip {
            lines.extend(strip.rows.iter().map(strip::StripRow::describe));
        }
        lines
    }

    /// Sets the request, round or operation that the figure draws or highlights.
    #[must_use]
    pub fn about(self, subject: StepSubject) -> Self {
        Self { subject, ..self }
    }

    /// Adds the sentence that says what the picture shows.
    #[must_use]
    pub fn concluding(self, conclusion: impl Into<String>) -> Self {
        Self { conclusion: conclusion.into(), is_harmful: false, ..self }
    }

    /// Adds a sentence that reports harm.
    #[must_use]
    pub fn warning(self, conclusion: impl Into<String>) -> Self {
        Self { conclusion: conclusion.into(), is_harmful: true, ..self }
    }
}

/// The form of a figure, with its data.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[allow(clippy::large_enum_variant, reason = "a step has one or two figures")]
pub enum FigureBody {
    /// Messages between rows of nodes, in labelled phases.
    Sequence(sequence::Sequence),
    /// Sets of nodes that may overlap.
    Sets(sets::Sets),
    /// Cells in labelled rows and columns.
    Grid(grid::Grid),
    /// Replicated logs, aligned under a shared axis of log indices.
    Logs(logs::Logs),
    /// Intervals and events on a time axis.
    Intervals(intervals::Intervals),
    /// A card for each replica or side.
    Cards(cards::Cards),
    /// Trees side by side.
    Trees(trees::Trees),
    /// A queue in front of a server.
    Queue(queue::Queue),
    /// A state diagram with the current state marked.
    States(states::States),
    /// Curves over labelled axes.
    Plot(plot::Plot),
    /// A space-time diagram with a stamp on each event.
    Stamped(stamped::Stamped),
    /// A circle of arcs, with items on it.
    Ring(ring::Ring),
    /// Trees of up to three levels.
    Forest(forest::Forest),
    /// Estimates with their error bounds, plotted on a shared axis.
    Ranges(ranges::Ranges),
    /// A directed graph.
    Graph(graph::Graph),
}

impl FigureBody {
    /// Returns the text equivalent of the picture, one sentence or row a line.
    pub fn describe(&self) -> Vec<String> {
        match self {
            Self::Sequence(body) => body.describe(),
            Self::Sets(body) => body.describe(),
            Self::Grid(body) => body.describe(),
            Self::Logs(body) => body.describe(),
            Self::Intervals(body) => body.describe(),
            Self::Cards(body) => body.describe(),
            Self::Trees(body) => body.describe(),
            Self::Queue(body) => body.describe(),
            Self::States(body) => body.describe(),
            Self::Plot(body) => body.describe(),
            Self::Ranges(body) => body.describe(),
            Self::Stamped(body) => body.describe(),
            Self::Ring(body) => body.describe(),
            Self::Forest(body) => body.describe(),
            Self::Graph(body) => body.describe(),
        }
    }
}
