//! Small types that every other layer uses: ids, time, values, commands, link profiles, random streams and fingerprints.

pub mod action;
pub(crate) mod choice;
pub mod digits;
pub(crate) mod duration;
pub mod fingerprint;
pub mod id;
pub(crate) mod link;
pub(crate) mod member;
pub(crate) mod operation;
pub(crate) mod quantity;
pub(crate) mod random;
pub mod regions;
pub(crate) mod register;
#[macro_use]
pub(crate) mod self_check;
pub(crate) mod sentence;
pub mod shown;
pub(crate) mod story_names;
pub(crate) mod suggest;
pub mod text;
pub mod time;
pub mod value;
