//! PBFT.

mod chaos;
mod explore;
mod frames;
mod runs;
mod scenarios;
