//! Raft.

mod chaos;
mod explore;
mod measures;
mod scenarios;
mod snapshots;
mod tables;
mod theory;
