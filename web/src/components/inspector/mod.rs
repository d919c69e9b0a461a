//! The inspector: the properties, the state of the selected thing, and the list of events.

mod buttons;
mod card;
mod events;
mod goals;
mod message;
mod node;
mod overview;
mod panels;
mod properties;
mod selection;
mod sentence;
mod step;

pub use events::EventList;
pub use overview::{OverviewFacts, OverviewPanels};
pub use properties::{ClosableVerdicts, PropertyList, listed_assumptions};
pub use selection::{SelectionDetails, nothing_selected};
