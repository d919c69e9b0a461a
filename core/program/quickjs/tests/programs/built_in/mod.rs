//! The anomalies, names, answers, exercises and pictures of each built-in program.

mod broadcast;
mod byzantine_generals;
mod cache_leases;
mod chain;
mod checks;
mod chord;
mod exams;
mod gfs;
mod hash_ring;
mod mapreduce;
mod nakamoto;
mod snapshot;
mod spanner;
mod swim;
mod transactions;
mod two_generals;
