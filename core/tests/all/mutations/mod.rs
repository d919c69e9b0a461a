//! Shows that each clause of a property can fail, by corrupting a node's state as a faulty handler would.

mod anti_entropy;
mod circuit_breaker;
mod clock_sync;
mod clocks;
mod crdt;
mod failure_detector;
mod gossip;
mod leader_election;
mod lock;
mod multi_paxos;
mod partition;
mod paxos;
mod pbft;
mod ping_pong;
mod primary_backup;
mod quorum;
mod raft;
mod retry;
