//! Paxos.

mod chaos;
pub(crate) mod explore;
mod properties;
mod scenarios;
mod tables;
