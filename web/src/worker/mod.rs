//! The worker, which does the long computations: searches, history checks, measures and sweeps. Nothing here renders.
//!
//! | module | runs in | job |
//! |---|---|---|
//! | [`messages`], [`viewport`] | both | the requests and replies |
//! | [`jobs`] | both | the list of jobs, and the computations that are no task of the service |
//! | `client` | the page | starts one worker, and sends and receives its messages |
//! | [`pool`] | the page | runs a job on a worker, or spreads it over several |
//! | [`start`] | the worker | loads the server, and reports a panic |
//! | [`server`], `any_task` | the worker | reads requests, and runs tasks in slices |
//!
//! The `Job` trait has only a name and types, so the page loads no job's code. The listed questions come from the worker,
//! which keeps their texts out of the page.
//!
//! A job that finds a protocol missing is dropped, and starts again once that protocol has loaded. This is safe because jobs are
//! deterministic. So code that opens a lesson or a run text need not know which systems it names.
//!
//! Before each request, a worker gets the sources of the programs that the page knows. So a missing built-in program is loaded by the page.

mod any_task;
mod client;
pub mod jobs;
pub mod messages;
pub mod pool;
pub mod server;
pub mod start;
pub mod viewport;
