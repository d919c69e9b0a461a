//! Controls for the run as a whole: playback, and the choice of scenario, network and parameters.

mod branch;
mod chooser;
mod cut;
mod live;
mod more;
mod network;
mod params;
mod playback_row;
mod scenarios;
mod transport;

pub use chooser::Chooser;
pub use cut::{CutForm, CutFormProps};
pub use live::LiveControls;
pub use network::NetworkForm;
pub use params::Switches;
pub use playback_row::{PlaybackButton, PlaybackRow, ThemeButton, rewind_buttons};
pub use scenarios::ScenarioList;
pub use transport::{Transport, TransportProps};
