//! The open run: playing, stepping, seeking, tours, lessons, and reruns under other parameters. Nothing here renders.
//!
//! A [`Run`] is a session with the frames that the page shows of it. A [`Player`] moves through one run over time.

mod clock;
mod driver;
mod glide;
pub mod lesson;
pub mod marks;
mod pacing;
mod painter;
pub mod params;
mod player;
pub mod presentation;
pub mod rerun;
mod run;
mod second_session;
mod seek;
mod session;
pub mod speed;
pub mod summary;
mod throttle;
pub mod tour;

pub use clock::FrameClock;
pub use painter::{PaintGuard, Painter};
pub use player::{Player, PlayerEvent};
pub use run::{LARGE_CLUSTER_NODES, LINK_FULL, Pair, Run, StepRange, TimeWindow, Zoom, fits_link};
pub use seek::Seek;
pub use session::SharedSession;
