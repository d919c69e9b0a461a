//! The figure of `primary-backup`.

use super::figures_at;
use crate::support::scenario_at_end;
use playground_core::id::NodeId;
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::grid::Grid;

fn grid_at(scenario: &str, step: u64) -> Grid {
    let FigureBody::Grid(grid) = figures_at("primary-backup", scenario, step).remove(0).body else {
        panic!("not a grid")
    };
    grid
}

#[test]
fn an_asynchronous_primary_acknowledges_ahead_of_its_backups() {
    let figure = figures_at("primary-backup", "ok-and-lost", 38).remove(0);
    let described = figure.body.describe();
    for line in [
        "n1 (primary): entry 1 x ← 7 (acknowledged)",
        "n2 (backup): entry 1 lag 1",
        "acknowledged up to entry 1",
    ] {
        assert!(described.iter().any(|own| own == line), "“{line}” is not among {described:#?}");
    }
    assert_eq!(figure.conclusion, "1 acknowledged entry is only on n1, and would be lost in a failover.");
    assert!(!figure.is_harmful);
}

#[test]
fn a_write_that_the_new_primary_lacks_is_marked_as_lost() {
    let figure = figures_at("primary-backup", "ok-and-lost", 80).remove(0);
    let described = figure.body.describe();
    for line in [
        "n1 (left out): entry 1 x ← 7 (lost)",
        "n2 (primary): entry 1 read x (acknowledged)",
        "lost (1 write): entry 1 x ← 7 (lost)",
    ] {
        assert!(described.iter().any(|own| own == line), "“{line}” is not among {described:#?}");
    }
    assert_eq!(figure.conclusion, "The write x ← 7 was acknowledged to c1, and is lost.");
    assert!(figure.is_harmful);
}

#[test]
fn a_backup_whose_log_leaves_that_of_its_primary_is_harm() {
    let figure = figures_at("primary-backup", "twin-no-numbers", 36).remove(0);
    assert_eq!(figure.conclusion, "From entry 2 on, the log of n2 differs from that of its primary n1.");
    assert!(figure.is_harmful);
}

#[test]
fn only_the_entry_of_a_step_is_shaded() {
    let shaded = |step| {
        let grid = grid_at("ok-and-lost", step);
        let headings = grid.columns.into_iter().chain(grid.rows.into_iter().map(|row| row.heading));
        Vec::from_iter(headings.filter(|heading| heading.is_subject).map(|heading| heading.label))
    };
    assert_eq!([23, 62].map(shaded), [vec!["1"], vec![]]);
}

#[test]
fn the_marker_and_the_rows_do_not_deny_a_lost_write() {
    assert_eq!(grid_at("lag", 225).marker.unwrap().label, "current log: acknowledged up to entry 22");
    assert_eq!(grid_at("twin-returning-primary", 52).rows.len(), 3, "there is no empty row of lost writes");
}

#[test]
fn a_next_primary_is_not_called_the_primary() {
    assert_eq!(
        figures_at("primary-backup", "ok-and-kept", 99)[0].conclusion,
        "View 3, with n2 as its primary, is not active."
    );
}

#[test]
fn a_log_with_other_entries_is_not_said_to_lag() {
    assert_eq!(
        figures_at("primary-backup", "old-primary", 68)[0].conclusion,
        "n1 lacks 1 entry that the primary n2 has."
    );
}

#[test]
fn a_primary_that_does_not_know_of_its_view_is_not_said_to_serve() {
    assert_eq!(
        figures_at("primary-backup", "ok-and-kept", 64)[0].conclusion,
        "n2 is the primary of view 2, but is not accepting requests now."
    );
}

#[test]
fn the_strip_says_that_a_view_is_being_replaced() {
    assert_eq!(
        super::frame_at("primary-backup", "lag", 270).annotations.phases.unwrap().title,
        "view 2 (ending)"
    );
}

#[test]
fn the_strip_says_that_a_view_is_forming_or_that_its_primary_is_down() {
    let title = |(scenario, step)| {
        super::frame_at("primary-backup", scenario, step).annotations.phases.unwrap().title
    };
    assert_eq!(
        [("twin-any-backup", 37), ("last-one", 43)].map(title),
        ["view 2 (forming)", "view 2 (primary down)"]
    );
}

#[test]
fn an_entry_of_the_only_member_is_not_said_to_be_lost_in_a_crash() {
    assert_eq!(
        figures_at("primary-backup", "last-one", 43)[0].conclusion,
        "1 acknowledged entry is only on the disk of n1."
    );
}

#[test]
fn the_server_that_acknowledged_a_lost_write_is_marked() {
    let example = scenario_at_end("primary-backup", "lag").findings().example.unwrap();
    assert_eq!(example.nodes[..2], [NodeId(0), NodeId(1)]);
}

#[test]
fn an_entry_of_an_earlier_view_is_acknowledged_only_when_its_client_is_sent_a_reply() {
    let shown = |step| {
        let figure = figures_at("primary-backup", "min-copies", step).remove(0);
        (figure.body.describe().remove(0), grid_at("min-copies", step).marker.unwrap().after)
    };
    assert_eq!(shown(78), ("n1 (primary): entry 1 x ← 7 (not acknowledged to the client)".into(), 0));
    assert_eq!(shown(79), ("n1 (primary): entry 1 x ← 7 (acknowledged)".into(), 1));
}
