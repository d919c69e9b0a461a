//! The worker, which does the long computations: searches, history checks, measures and sweeps. Nothing here renders.
//!
//! | module | runs in | job |
//! |---|---|---|
//! | [`messages`], [`viewport`] | both | the requests and replies |
//! | [`jobs`] | both | the list of jobs, and the computations that are no task of the service |
//! | `client` | the page | starts one worker, and sends and receives its messages |
//! | [`pool`] | the page | runs a job on a worker, or spreads it over several |
//! | [`server`], `any_task` | the worker | reads requests, and runs tasks in slices |
//!
//! The `Job` trait has only a name and types, so the page's module links no job's code. Two runs are compared in the page's thread,
//! though, because the page then steps through both. The listed questions come from the worker, which keeps their texts out of the page.
//!
//! Before each request, a worker gets the sources of the programs that the page knows. If a job lacks a built-in program, the page loads
//! it and starts the job again. So code that opens a lesson or a run text need not know which systems it names.

mod any_task;
mod client;
pub mod jobs;
pub mod messages;
pub mod pool;
pub mod server;
pub mod viewport;
