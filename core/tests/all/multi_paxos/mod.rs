//! Multi-Paxos.

mod chaos;
mod clients;
mod explore;
mod ghost;
mod scenarios;
mod tables;
