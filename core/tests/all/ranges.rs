//! The parameters' ranges admit well-known settings.

use crate::support::play_to_end;
use all_systems::find;

#[test]
fn the_ranges_admit_the_settings_of_ethernet_grpc_ntp_and_the_textbooks() {
    for (slug, id, most) in [
        ("retry", "attempts", 16),
        ("retry", "cap-ms", 120_000),
        ("circuit-breaker", "attempts", 16),
        ("circuit-breaker", "cap-ms", 120_000),
        ("clock-sync", "every-ms", 64_000),
        ("clock-sync", "apart-ms", 3_600_000),
        ("quorum", "n", 12),
        ("quorum", "r", 12),
        ("quorum", "w", 12),
    ] {
        let spec = find(slug).unwrap().meta.params.iter().find(|spec| spec.id == id).unwrap();
        assert_eq!(spec.bounds().1, most, "{slug}: {id}");
    }
}

#[test]
fn a_read_of_three_of_twelve_replicas_meets_a_write_to_ten() {
    let mut session = play_to_end(
        "protocol quorum
        with n 12, r 3, w 10
        cut c1 | n11, n12
        cut c2 | n1-n9
        c1 puts x 5
        until c1 is answered
        c2 gets x
        until c2 is answered",
    );
    let lines = session.figures()[0].describe();
    assert!(lines.iter().any(|line| line == "In both: n10"), "{lines:#?}");
}
