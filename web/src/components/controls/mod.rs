//! Controls for the run as a whole: playback, and the choice of scenario, network and parameters.

mod branch;
mod chooser;
mod cut;
mod live_settings;
mod main_actions;
mod more;
mod network;
mod params;
mod picture_choice;
mod playback_row;
mod regions;
mod scenarios;
mod transport;

pub use chooser::Chooser;
pub use cut::{CutForm, CutFormProps};
pub use main_actions::MainActions;
pub use network::NetworkForm;
pub use params::Switches;
pub use picture_choice::{PictureChoice, shown_picture};
pub use playback_row::{PlaybackButton, PlaybackRow, ThemeButton, rewind_buttons};
pub use scenarios::ScenarioList;
pub use transport::{FullPageLink, Transport, TransportProps};
