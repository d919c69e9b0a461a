//! PBFT.

mod chaos;
mod explore;
mod frames;
mod ghost;
mod runs;
mod scenarios;
mod signing;
mod tables;
