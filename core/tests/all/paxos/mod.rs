//! Paxos.

mod chaos;
mod explore;
mod properties;
mod scenarios;
mod tables;
