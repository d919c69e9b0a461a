//! Checks where the nodes go on stages of several shapes.

use super::MARGIN;
use super::arrangement::arrange;
use super::geometry::Geometry;
use super::roster::Roster;
use crate::geometry::Point;
use crate::topology::Placement;
use playground_engine::id::NodeId;
use playground_engine::view::{Arrangement, TopologyPlace};

const STAGES: [(f64, f64); 4] = [(1_140.0, 620.0), (480.0, 600.0), (680.0, 300.0), (366.0, 340.0)];

#[test]
fn cards_do_not_overlap_or_leave_the_stage() {
    for (w, h) in STAGES {
        for servers in (1..=15).chain([40, 150]) {
            for clients in [0, 1, 2, 5, 24] {
                let spots = arrange(&Roster::ring(servers, clients), Placement::Ring, w, h).1;
                for (index, spot) in spots.iter().enumerate() {
                    let is_apart = spots[..index].iter().all(|other| !other.outer().overlaps(&spot.outer()));
                    assert!(
                        is_apart && spot.outer().grown(MARGIN).is_inside(w, h),
                        "{servers} and {clients} on {w}×{h}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_smaller_stage_or_a_larger_cluster_keeps_what_it_can() {
    let size = |servers, (w, h)| arrange(&Roster::ring(servers, 1), Placement::Ring, w, h).1[0].size;
    assert_eq!(STAGES.map(|stage| size(5, stage).rows), [3, 3, 3, 2]);
    assert_eq!((size(15, STAGES[0]).rows, size(40, STAGES[0]).is_dot()), (3, false));
}

#[test]
fn a_chain_is_straight_and_a_coordinator_stands_above_the_others() {
    for (w, h) in STAGES {
        let centers = |arrangement| -> Vec<Point> {
            arrange(&Roster { arrangement, ..Roster::ring(4, 0) }, Placement::Ring, w, h)
                .1
                .iter()
                .map(|spot| spot.center)
                .collect()
        };
        let chain = centers(Arrangement::Line);
        assert!(
            chain.is_sorted_by(|a, b| a.y == b.y && a.x < b.x)
                || chain.is_sorted_by(|a, b| a.x == b.x && a.y < b.y)
        );
        let tiers = centers(Arrangement::Above(NodeId(3)));
        assert!(tiers[..3].iter().all(|at| at.y == tiers[0].y && at.y > tiers[3].y), "{w}×{h}");
    }
}

#[test]
fn own_rows_keep_their_order_and_their_text_in_a_strip_and_in_a_column() {
    let rows = vec![vec![NodeId(4)], [3, 2, 1, 0].map(NodeId).to_vec()];
    let roster = Roster { rows, ..Roster::ring(5, 0) };
    for (w, h) in [(1_100.0, 260.0), (320.0, 650.0)] {
        let spots = arrange(&roster, Placement::Ring, w, h).1;
        assert!(spots[..4].is_sorted_by(|a, b| a.center.x > b.center.x), "{w}×{h}");
        assert!(spots[..4].iter().all(|spot| spot.center.y > spots[4].center.y), "{w}×{h}");
        assert_eq!(spots[0].size.rows, 3, "{w}×{h}");
    }
}

#[test]
fn long_rows_in_a_narrow_column_leave_every_message_a_clear_path() {
    let rows = [0..4, 4..6, 6..10].map(|row| Vec::from_iter(row.map(NodeId))).to_vec();
    let geometry = Geometry::new(&Roster { rows, ..Roster::ring(10, 0) }, Placement::Ring, 300.0, 440.0);
    assert!(!geometry.has_hidden_lane());
    assert!(geometry.spots.iter().all(|spot| spot.size.rows > 0));
}

#[test]
fn a_low_strip_has_one_row_of_full_cards() {
    for (servers, clients) in [(2, 0), (5, 0), (3, 2)] {
        let roster = Roster { place: TopologyPlace::Above, ..Roster::ring(servers, clients) };
        let spots = arrange(&roster, Placement::Ring, 1_100.0, 170.0).1;
        assert!(spots.iter().all(|spot| spot.center.y == spots[0].center.y), "{servers} and {clients}");
        assert_eq!(spots[0].size.rows, 3);
    }
}

#[test]
fn an_unused_hub_is_small_and_in_the_corner() {
    let roster =
        Roster { arrangement: Arrangement::Above(NodeId(0)), unused: vec![NodeId(0)], ..Roster::ring(3, 0) };
    let spots = arrange(&roster, Placement::Ring, 480.0, 600.0).1;
    assert_eq!((spots[0].center, spots[0].size.w), (Point::new(434.0, 566.0), 42.0));
    assert_eq!(spots[1].size.rows, 3);
}
