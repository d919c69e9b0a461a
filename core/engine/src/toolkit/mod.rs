//! Components that several protocols share: algorithms, data structures, anomaly detectors and a client.

pub mod backoff;
pub mod budget;
pub mod busy_server;
pub mod client;
pub mod client_history;
pub mod crdt;
pub mod delay_range;
pub mod describe;
pub mod intersection;
pub mod keys;
#[doc(hidden)]
pub mod labels;
pub mod load;
pub mod log;
pub mod lost_writes;
pub mod merkle;
pub mod outbox;
pub mod pbs;
pub mod phi;
#[doc(hidden)]
pub mod pictures;
pub mod proposal;
pub mod registers;
pub mod role_set;
pub mod servers;
pub mod sliders;
pub mod synchrony;
pub mod time_exchange;
pub mod timeline;
pub mod vector_clock;
pub mod wait_for;
pub mod witness;
pub mod write_history;

pub use crate::base::shown;
