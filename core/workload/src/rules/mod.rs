//! Which replies a workload allows. The checks of programs and of processes both apply these rules.

pub mod counter;
pub mod key_value;
pub mod set;
#[cfg(test)]
mod tests;
pub mod transaction;
