//! The worker, which does the long computations: searches, history checks, measures and sweeps. Nothing here renders.
//!
//! | module | runs in | job |
//! |---|---|---|
//! | [`messages`], [`viewport`] | both | the requests and replies |
//! | [`jobs`] | both | the list of jobs, and the computations that are no task of the service |
//! | [`client`] | the page | starts a worker, sends requests, and cancels |
//! | [`server`] | the worker | reads requests, and runs tasks in slices |

pub mod client;
pub mod jobs;
pub mod messages;
pub mod server;
pub mod viewport;
