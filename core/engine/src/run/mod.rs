//! A run of any protocol: its recipe, the session that replays it, and the session that a front end drives.
//!
//! This layer lies below the `Protocol` trait, because a protocol's tour and sliders are functions of a
//! [`Session`](crate::session::Session). It sees a protocol only through [`Meta`](crate::protocol::Meta) and the type-erased
//! `AnyWorld`.

pub(crate) mod advice;
pub(crate) mod any_world;
pub(crate) mod coverage;
pub(crate) mod given;
pub mod measure;
pub(crate) mod meta;
mod notation;
pub(crate) mod open;
pub(crate) mod program_source;
pub(crate) mod recipe;
pub(crate) mod refusal;
pub(crate) mod scenario;
pub mod session;
pub(crate) mod slider;
pub(crate) mod so_far;
pub mod tour;
pub(crate) mod vocabulary;
