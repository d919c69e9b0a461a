//! Each property can fail: a corrupted state breaks it, with the exact witness.

use playground_engine::mutation::Mutant;
use playground_replication::primary_backup::state::Server;
use playground_replication::primary_backup::{Node, PrimaryBackup};

/// Corrupts a server after all three servers have logged one write. Returns the broken properties.
fn corrupted(name: &str, change: fn(&mut Server)) -> Vec<String> {
    let mutant = Mutant::<PrimaryBackup>::after("until n1 is primary\nc1 puts x 7\nuntil c1 is answered");
    let change = |node: &mut Node| {
        let Node::Server(server) = node else { panic!("{name} is not a server") };
        change(server);
    };
    mutant.mutate(name, change).broken()
}

#[test]
fn a_backup_that_truncates_its_log_breaks_backups_keep() {
    assert_eq!(
        corrupted("n2", |server| server.store.log.truncate(0)),
        ["backups-keep: n2 discards updates from its log, which reached entry 1, while still in view 1"]
    );
}

#[test]
fn a_primary_that_replaces_an_acknowledged_update_breaks_one_history() {
    let broken = corrupted("n1", |server| {
        let mut update = *server.store.log.last().unwrap();
        update.sequence += 1;
        server.store.log.truncate(0);
        server.store.log.append(update);
    });
    assert_eq!(
        broken[..2],
        [
            "one-history: n1 acknowledges entry 1, but a different update was already acknowledged as entry 1",
            "backups-follow: from entry 1 on, the log of n2 differs from that of its primary n1",
        ]
    );
}

#[test]
fn a_primary_without_an_acknowledged_update_breaks_ok_survives() {
    let broken = corrupted("n1", |server| {
        server.store.log.truncate(0);
        server.store.acknowledged = 0;
    });
    assert_eq!(
        broken[0],
        "ok-survives: n1 is the primary of view 1 without entry 1, x ← 7, which was acknowledged"
    );
}
