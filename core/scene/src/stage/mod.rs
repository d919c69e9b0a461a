//! Divides the stage between the topology and the figures, and fits the figures into their part.

mod arrangement;
pub mod compact;
pub mod front;
pub mod pair;
pub(crate) mod zoom;

pub(crate) use arrangement::OVERHANG;
pub use arrangement::{Arrangement, Magnified};

use playground_engine::view::TopologyPlace;
use playground_engine::view::figure::{Figure, FigureBody};

/// The most nodes of a topology that gives room to wide figures without a hint.
const FEW_NODES: usize = 3;

/// Where the topology stands on a stage that has room for the topology and the figures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Division {
    /// In about half of the width.
    Beside,
    /// In a narrow column.
    Narrow,
    /// In a low strip over the figures.
    Above,
}

impl Division {
    /// Chooses the division for a whole run, given the figures of a typical step.
    pub fn choose(hint: TopologyPlace, nodes: usize, figures: &[Figure]) -> Self {
        match hint {
            _ if figures.is_empty() => Self::Beside,
            TopologyPlace::Beside => Self::Beside,
            TopologyPlace::Narrow => Self::Narrow,
            TopologyPlace::Above => Self::Above,
            _ if nodes > FEW_NODES || !figures.iter().all(is_wide) => Self::Beside,
            // Lanes have clocks and formulas above and below them, and need the height that a strip would take.
            _ if matches!(figures, [only] if !matches!(only.body, FigureBody::Stamped(_))) => Self::Above,
            _ => Self::Narrow,
        }
    }

    /// Returns the place for which the nodes must be laid out.
    pub const fn place(self) -> TopologyPlace {
        match self {
            Self::Beside => TopologyPlace::Beside,
            Self::Narrow => TopologyPlace::Narrow,
            Self::Above => TopologyPlace::Above,
        }
    }
}

/// Returns whether a figure gains more from width than from height.
fn is_wide(figure: &Figure) -> bool {
    match &figure.body {
        FigureBody::Stamped(_) | FigureBody::Intervals(_) | FigureBody::Grid(_) => figure.strip.is_none(),
        FigureBody::Graph(graph) => graph.table.is_some(),
        _ => false,
    }
}
