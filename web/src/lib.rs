//! The page of Quorum Playground: a Yew app, and a worker for long computations.
//!
//! Each module imports only those above it in this table; the test in `layers.rs` checks that.
//!
//! | module | job |
//! |---|---|
//! | [`parts`] | the parts of the module that load on demand |
//! | [`protocols`] | the protocols that this build includes |
//! | [`ui`] | browser helpers, geometry, and small components that know nothing about runs |
//! | [`playback`] | the open run: playing, stepping, seeking, tours, reruns |
//! | [`navigation`] | the address, the browser's history, saved branches, messages to and from a host page |
//! | [`worker`] | the worker's messages, client, server and jobs |
//! | [`state`] | the reducers, their actions, and the hooks that read them |
//! | [`components`] | everything on the screen |
//! | [`app`] | the root component |
//!
//! Architecture invariant: what is shown comes from a `Frame`, and what can be chosen from a protocol's `Entry`. No component
//! knows a protocol's state or messages.

pub mod app;
pub mod components;
#[cfg(test)]
mod layers;
pub mod navigation;
pub mod parts;
pub mod playback;
pub mod protocols;
pub mod state;
pub mod ui;
pub mod worker;
