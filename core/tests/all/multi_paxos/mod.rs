//! Multi-Paxos.

mod chaos;
mod clients;
mod explore;
mod scenarios;
mod tables;
