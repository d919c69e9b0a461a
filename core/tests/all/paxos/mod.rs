//! Paxos.

mod chaos;
mod explore;
mod scenarios;
mod tables;
