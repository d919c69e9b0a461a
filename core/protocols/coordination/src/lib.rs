//! Clocks, failure detectors, leader election, locks, retries and circuit breakers. Programs use this crate through `playground_core::protocols`.

pub mod circuit_breaker;
pub mod clock_sync;
pub mod clocks;
pub mod failure_detector;
pub mod leader_election;
pub mod lock;
pub mod ping_pong;
pub mod retry;

playground_engine::systems! {
    clocks::Clocks,
    clock_sync::ClockSync,
    failure_detector::FailureDetector,
    leader_election::LeaderElection,
    lock::Lock,
    retry::Retry,
    circuit_breaker::CircuitBreaker,
    ping_pong::PingPong,
}
