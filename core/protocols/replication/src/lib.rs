//! Primary-backup and quorum replication, partitions, anti-entropy, gossip and CRDTs. Programs use this crate through
//! `playground_core::protocols`.

pub mod anti_entropy;
pub mod crdt;
pub mod gossip;
pub mod partition;
pub mod primary_backup;
pub mod quorum;

playground_engine::systems! {
    primary_backup::PrimaryBackup,
    quorum::Quorum,
    partition::Partition,
    anti_entropy::AntiEntropy,
    gossip::Gossip,
    crdt::Crdt,
}
