//! Raft, Paxos, Multi-Paxos and atomic commit. Programs use this crate through `playground_core::protocols`.

pub mod multi_paxos;
pub mod paxos;
pub mod raft;
pub mod two_phase_commit;

playground_engine::systems! {
    raft::Raft,
    paxos::Paxos,
    multi_paxos::MultiPaxos,
    two_phase_commit::TwoPhaseCommit,
}
