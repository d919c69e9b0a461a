//! The worker, which does the long computations: searches, history checks, measures and sweeps. Nothing here renders.
//!
//! | module | runs in | job |
//! |---|---|---|
//! | [`messages`], [`viewport`] | both | the requests and replies |
//! | [`jobs`] | both | the list of jobs, and the computations that are no task of the service |
//! | `client` | the page | starts one worker, and sends and receives its messages |
//! | [`pool`] | the page | runs a job on a worker, or spreads it over several |
//! | [`server`], `any_task` | the worker | reads requests, and runs tasks in slices |

mod any_task;
mod client;
pub mod jobs;
pub mod messages;
pub mod pool;
pub mod server;
pub mod viewport;
