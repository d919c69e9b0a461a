//! Tries layouts from the most detailed to the least, and takes the first in which nothing overlaps.

use super::arrangement::{Area, Arrangement, ClientPosition, arrange};
use super::geometry::{Detail, Roster, Spot};
use super::node_size::{NodeSize, is_crowded};
use crate::topology::Placement;
use crate::topology::curve::Lane;
use playground_core::view::MemberKind;

/// The most servers that are drawn larger than dots.
const DISCS_MAX: usize = 40;
/// The most servers whose logs are drawn.
const LOGS_MAX: usize = 15;
/// The most servers whose logs are drawn at full length.
const LONG_LOGS_MAX: usize = 9;

/// The greatest ratio of a ring's height to its width. On a taller stage it is centred.
const TALLNESS_MAX: f64 = 1.25;
/// The same for rows, which need the height for their messages.
const ROWS_TALLNESS_MAX: f64 = 1.4;

/// Like [`plan`], but with a wider margin and a limited height, as far as they cost no detail.
pub(crate) fn plan_with_margin(
    roster: &Roster,
    layout: Placement,
    w: f64,
    h: f64,
    compact: bool,
) -> (Detail, Vec<Spot>) {
    let full = plan(roster, layout, w, h, compact);
    let margin = if compact { 8.0 } else { 14.0 };
    let limit = w * if roster.is_banded() { ROWS_TALLNESS_MAX } else { TALLNESS_MAX };
    let limited = (layout == Placement::Ring && h > limit).then_some(limit);
    let inset = limited.into_iter().chain([h]).find_map(|used| {
        let (inner_w, inner_h) = (w - 2.0 * margin, used - 2.0 * margin);
        let (detail, mut spots) = plan(roster, layout, inner_w, inner_h, compact);
        let labelled = |spots: &[Spot]| spots.iter().filter(|spot| spot.block.h > 0.0).count();
        let is_as_good = tier(detail) <= tier(full.0)
            && labelled(&spots) >= labelled(&full.1)
            && is_clear(&spots, inner_w, inner_h);
        spots.iter_mut().for_each(|spot| spot.shift(margin, (h - inner_h) / 2.0));
        is_as_good.then_some((detail, spots))
    });
    inset.unwrap_or(full)
}

/// Returns the highest level of detail at which nothing overlaps, and the position of each node.
pub(crate) fn plan(roster: &Roster, layout: Placement, w: f64, h: f64, compact: bool) -> (Detail, Vec<Spot>) {
    let area = Area { w, h, compact };
    let is_narrow = w < h * WIDE_ASPECT;
    let candidate_sizes = candidate_sizes(roster, compact, h, is_narrow);
    let arrangements = arrangements(layout, roster, is_narrow && (compact || !roster.is_banded()));
    // Try the tiers from the most detailed down. Within a tier, the layout with the best score wins.
    for tier in candidate_sizes.chunk_by(|a, b| tier(a.detail) == tier(b.detail)) {
        let mut best: Option<(f64, Detail, Vec<Spot>)> = None;
        for size in tier {
            for &arrangement in &arrangements {
                let spots = arrange(roster, area, size, arrangement);
                if !is_clear(&spots, w, h) || !has_room_for_messages(&spots, size, arrangement) {
                    continue;
                }
                let score = score(size, arrangement, &spots);
                if best.as_ref().is_none_or(|best| score > best.0 + 1e-6) {
                    best = Some((score, size.detail, spots));
                }
            }
        }
        if let Some((_, detail, spots)) = best {
            return (detail, spots);
        }
    }
    let last = candidate_sizes.last().copied().unwrap_or(NodeSize::of(Detail::Dot, 3.0, roster, compact));
    (last.detail, arrange(roster, area, &last, arrangements[0]))
}

/// Returns the tier of a level of detail. A layout of a lower tier always wins, whatever its score.
fn tier(detail: Detail) -> u8 {
    match detail {
        Detail::Squares(_) => 0,
        Detail::Label => 1,
        Detail::SmallDisc => 2,
        Detail::Dot => 3,
    }
}

/// Scores a layout; higher is better. Space between servers, large discs and long logs add to the score, and obstructed client
/// links subtract from it.
fn score(size: &NodeSize, arrangement: Arrangement, spots: &[Spot]) -> f64 {
    let squares = if let Detail::Squares(count) = size.detail { count } else { 0 };
    let nearest = match arrangement {
        // Messages fly between the rows. Space beyond a few capsules is better spent on larger discs.
        Arrangement::Rows { beside, left } => {
            let label = match beside {
                _ if size.block_h == 0.0 => 0.0,
                true => 160.0,
                false => 120.0,
            };
            rows_gap(spots).min(80.0) * 2.0 + label + if left { 40.0 } else { 0.0 }
        }
        _ if spots.len() > DISCS_MAX => 0.0,
        _ => least_server_distance(spots),
    };
    let each = if matches!(size.detail, Detail::Squares(_)) { 8.0 } else { 2.0 };
    let penalty = match arrangement {
        // Clients in the gap are a last resort. All their links are obstructed, so the penalty is fixed.
        Arrangement::Ring { clients: ClientPosition::Gap, .. } => 110.0,
        // In the corners they have no labels.
        Arrangement::Ring { clients: ClientPosition::Corners, .. } => {
            80.0 + obstructed_link_count(spots) as f64 * each
        }
        _ => obstructed_link_count(spots) as f64 * each,
    };
    let penalty =
        if size.radius < 24.0 && size.detail != Detail::SmallDisc { penalty + 80.0 } else { penalty };
    nearest.min(240.0) + size.radius * 4.0 + squares as f64 * 8.0 - penalty
}

/// Returns how many straight lines from a client to a server cross a server's label or another server's disc.
fn obstructed_link_count(spots: &[Spot]) -> usize {
    if is_crowded(spots.iter().map(|spot| &spot.kind)) {
        return 0;
    }
    let ends = |kind| spots.iter().filter(move |spot| spot.kind == kind);
    let candidates = ends(MemberKind::Client)
        .flat_map(|client| ends(MemberKind::Server).map(move |server| (client, server)));
    candidates
        .filter(|(client, server)| {
            let path = Lane::between(client.center, client.reach, server.center, server.reach, 0.0);
            ends(MemberKind::Server).any(|other| {
                let is_end = other.center == server.center;
                path.meets(&other.block) || (!is_end && path.clearance(other.center) < other.reach)
            })
        })
        .count()
}

fn least_server_distance(spots: &[Spot]) -> f64 {
    let servers: Vec<&Spot> = spots.iter().filter(|spot| spot.kind == MemberKind::Server).collect();
    let pairs = servers.iter().enumerate().flat_map(|(index, spot)| {
        servers[index + 1..].iter().map(move |other| spot.center.distance(other.center))
    });
    pairs.fold(240.0, f64::min)
}

/// Returns the least vertical gap between servers of different rows; negative if the rows overlap.
fn rows_gap(spots: &[Spot]) -> f64 {
    let mut least = 200.0_f64;
    for a in spots.iter().filter(|a| a.kind == MemberKind::Server) {
        for b in spots.iter().filter(|b| b.kind == a.kind && b.center.y > a.center.y + 1.0) {
            least = least.min(b.center.y - a.center.y - a.reach - b.reach);
        }
    }
    least
}

/// Returns whether all nodes and labels are on the stage and none overlap.
pub(crate) fn is_clear(spots: &[Spot], w: f64, h: f64) -> bool {
    let boxes = |spot: &Spot| [spot.disc(), spot.block];
    spots.iter().enumerate().all(|(index, spot)| {
        let mine = boxes(spot);
        let label_fits = spot.block.h == 0.0 || mine[1].is_inside(w, h);
        mine[0].is_inside(w, h)
            && label_fits
            && spots[index + 1..].iter().all(|other| {
                let apart = spot.center.distance(other.center) >= spot.reach + other.reach;
                let theirs = boxes(other);
                apart
                    && !mine[1].overlaps(&theirs[0])
                    && !mine[1].overlaps(&theirs[1])
                    && !mine[0].overlaps(&theirs[1])
            })
    })
}

/// From this aspect ratio on, clients fit beside the ring.
const WIDE_ASPECT: f64 = 1.25;

fn arrangements(layout: Placement, roster: &Roster, is_narrow: bool) -> Vec<Arrangement> {
    let positions: &[ClientPosition] = match is_narrow {
        _ if roster.kinds.iter().all(|kind| *kind == MemberKind::Server) => &[ClientPosition::Below],
        true if roster.servers().count() < 3 => &[ClientPosition::Below, ClientPosition::Sides],
        true => &[ClientPosition::Below, ClientPosition::Corners, ClientPosition::Gap],
        false => &[ClientPosition::Below, ClientPosition::Left, ClientPosition::Sides],
    };
    // With several clients on the left, their lanes to a row of several servers would cross labels.
    let servers = roster.servers().count();
    let has_clear_lanes =
        roster.kinds.len() <= servers + 1 || roster.servers().any(|row| usize::from(row) + 1 == servers);
    let steeps = [0.3, 0.5, 0.8, 1.1];
    match layout {
        Placement::Line => vec![Arrangement::Line],
        Placement::Ring if roster.is_banded() => [(true, true), (true, false), (false, true), (false, false)]
            .map(|(beside, left)| Arrangement::Rows { beside, left: left && !is_narrow && has_clear_lanes })
            .into(),
        Placement::Ring => steeps
            .into_iter()
            .flat_map(|steep| positions.iter().map(move |&clients| Arrangement::Ring { steep, clients }))
            .collect(),
    }
}

/// Below this stage height, in pixels, discs may shrink under the touch target size to keep their labels.
const SMALL_DISCS_BELOW: f64 = 300.0;

/// Below this stage height, in pixels, the rings around the discs may be dropped too.
const NO_RINGS_BELOW: f64 = 230.0;

fn candidate_sizes(roster: &Roster, compact: bool, h: f64, is_narrow: bool) -> Vec<NodeSize> {
    let servers = roster.kinds.iter().filter(|kind| **kind == MemberKind::Server).count();
    let mut candidate_sizes = Vec::new();
    let push = |candidate_sizes: &mut Vec<NodeSize>, detail, radius| {
        candidate_sizes.push(NodeSize::of(detail, radius, roster, compact));
    };
    if servers <= DISCS_MAX {
        let radii: &[f64] = match compact {
            true if h < SMALL_DISCS_BELOW => &[36.0, 32.0, 28.0, 24.0, 20.0],
            true => &[36.0, 32.0, 28.0, 24.0],
            false => &[48.0, 44.0, 40.0, 36.0, 32.0, 28.0],
        };
        if roster.has_log && servers <= LOGS_MAX {
            let is_short = compact || servers > LONG_LOGS_MAX;
            let counts = if is_short { [5, 4, 3] } else { [8, 6, 5] };
            for &radius in radii {
                counts
                    .into_iter()
                    .for_each(|count| push(&mut candidate_sizes, Detail::Squares(count), radius));
            }
            // Prefer smaller discs and no flags to dropping the logs.
            for radius in [32.0, 28.0, 24.0].into_iter().filter(|_| !compact) {
                [5, 4, 3].into_iter().for_each(|count| {
                    candidate_sizes.push(NodeSize::of(Detail::Squares(count), radius, roster, true));
                });
            }
        }
        radii.iter().for_each(|&radius| push(&mut candidate_sizes, Detail::Label, radius));
        if !is_narrow && servers > LONG_LOGS_MAX || is_narrow && servers > 5 {
            [24.0, 20.0].into_iter().for_each(|radius| push(&mut candidate_sizes, Detail::Label, radius));
        }
        if h < NO_RINGS_BELOW {
            candidate_sizes
                .push(NodeSize { rings: 6.0, ..NodeSize::of(Detail::Label, 20.0, roster, compact) });
        }
        [28.0, 24.0, 20.0, 18.0, 16.0]
            .into_iter()
            .for_each(|radius| push(&mut candidate_sizes, Detail::SmallDisc, radius));
    }
    [7.0, 5.0, 4.0, 3.0, 2.0, 1.0]
        .into_iter()
        .for_each(|radius| push(&mut candidate_sizes, Detail::Dot, radius));
    candidate_sizes
}

/// The least gap for messages between rows of full-size nodes, in pixels.
const ROWS_GAP_MIN: f64 = 40.0;

/// Returns whether there is enough space between the nodes for messages.
fn has_room_for_messages(spots: &[Spot], size: &NodeSize, arrangement: Arrangement) -> bool {
    let full = matches!(size.detail, Detail::Squares(_) | Detail::Label);
    if !full || arrangement == Arrangement::Line {
        return true;
    }
    if let Arrangement::Rows { .. } = arrangement {
        return rows_gap(spots) >= ROWS_GAP_MIN;
    }
    // In a small ring of large nodes, the lanes are too short to show messages.
    let servers = || spots.iter().filter(|spot| spot.kind == MemberKind::Server);
    let widest = servers().flat_map(|a| servers().map(|b| a.center.distance(b.center))).fold(0.0, f64::max);
    if servers().count() > 2 && widest < size.reach() * if size.radius < 24.0 { 4.0 } else { 5.0 } {
        return false;
    }
    let is_crowded = is_crowded(spots.iter().map(|spot| &spot.kind));
    let nearest = spots
        .iter()
        .enumerate()
        .flat_map(|(index, spot)| {
            spots[index + 1..].iter().map(move |other| {
                let least = match (spot.kind, other.kind) {
                    _ if is_crowded => 4.0,
                    (MemberKind::Server, MemberKind::Server) => {
                        if size.rings < 20.0 {
                            10.0
                        } else {
                            24.0
                        }
                    }
                    (MemberKind::Client, MemberKind::Client) => 4.0,
                    // Allows for a client in the gap between two servers.
                    _ if size.radius < 30.0 => 4.0,
                    _ => 40.0,
                };
                spot.center.distance(other.center) - spot.reach - other.reach - least
            })
        })
        .fold(f64::INFINITY, f64::min);
    nearest >= 0.0
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZES: [(f64, f64, bool); 7] = [
        (860.0, 620.0, false),
        (1040.0, 660.0, false),
        (1400.0, 700.0, false),
        (1000.0, 480.0, false),
        (740.0, 460.0, false),
        (390.0, 420.0, true),
        (320.0, 340.0, true),
    ];

    fn roster(servers: usize, clients: usize) -> Roster {
        let mut kinds = vec![MemberKind::Server; servers];
        kinds.resize(servers + clients, MemberKind::Client);
        Roster { rows: vec![0; kinds.len()], kinds, has_log: true }
    }

    #[test]
    fn nodes_do_not_overlap_or_leave_the_stage() {
        for layout in [Placement::Ring, Placement::Line] {
            for servers in [1, 2, 3, 4, 5, 6, 7, 9, 15, 40] {
                for clients in 0..=5 {
                    for (w, h, compact) in SIZES {
                        let (detail, spots) = plan(&roster(servers, clients), layout, w, h, compact);
                        assert_eq!(spots.len(), servers + clients);
                        assert!(
                            is_clear(&spots, w, h),
                            "{layout:?} {servers}+{clients} on {w}×{h}: {detail:?} overlaps"
                        );
                    }
                }
            }
        }
    }

    #[test]
    fn bands_form_rows_with_gaps_between_them() {
        for bands in [&[1, 3][..], &[2, 3, 1], &[2, 5, 2], &[1, 4, 3], &[3, 7, 3]] {
            let servers: usize = bands.iter().sum();
            for clients in [0, 1, 2] {
                for (w, h, compact) in SIZES {
                    let mut roster = roster(servers, clients);
                    roster.has_log = false;
                    let rows = (0..).zip(bands).flat_map(|(row, count)| vec![row; *count]);
                    roster.rows.splice(..servers, rows);
                    for layout in [Placement::Ring, Placement::Line] {
                        let (detail, spots) = plan(&roster, layout, w, h, compact);
                        assert!(
                            is_clear(&spots, w, h),
                            "{bands:?}+{clients} on {w}×{h}: {detail:?} overlaps"
                        );
                    }
                    let (detail, spots) = plan(&roster, Placement::Ring, w, h, compact);
                    let gap = rows_gap(&spots[..servers]);
                    assert!(gap > 12.0, "{bands:?}+{clients} on {w}×{h}: {detail:?} {gap}");
                    let placed: Vec<_> = roster.rows.iter().zip(&spots[..servers]).collect();
                    for pair in placed.windows(2) {
                        assert!(pair[0].0 == pair[1].0 || pair[0].1.center.y < pair[1].1.center.y);
                    }
                }
            }
        }
    }

    #[test]
    fn up_to_seven_nodes_on_a_desktop_show_their_logs() {
        for servers in [3, 5, 7] {
            for clients in [0, 1, 2, 3, 5] {
                for (w, h) in [(860.0, 560.0), (1040.0, 660.0)] {
                    let (detail, spots) = plan(&roster(servers, clients), Placement::Ring, w, h, false);
                    assert!(
                        matches!(detail, Detail::Squares(5..)),
                        "{servers}+{clients} on {w}×{h}: {detail:?}"
                    );
                    assert!(spots[0].radius >= 28.0);
                }
            }
        }
    }

    #[test]
    fn five_nodes_on_a_phone_keep_their_logs() {
        for clients in [0, 1, 2] {
            let (detail, _) = plan(&roster(5, clients), Placement::Ring, 390.0, 338.0, true);
            assert!(matches!(detail, Detail::Squares(_)), "{clients}: {detail:?}");
        }
    }

    #[test]
    fn five_nodes_on_a_phone_are_discs_of_48_pixels_at_least() {
        for (w, h, clients) in [(390.0, 360.0, 1), (390.0, 360.0, 2), (320.0, 360.0, 1), (320.0, 360.0, 2)] {
            let (detail, spots) = plan(&roster(5, clients), Placement::Ring, w, h, true);
            assert!(spots[0].radius >= 24.0, "{w}×{h} with {clients}: {detail:?} {}", spots[0].radius);
        }
    }

    #[test]
    fn fifteen_nodes_on_a_desktop_keep_full_detail() {
        // The last is the stage of a window of 1440×900.
        for (w, h) in [(1040.0, 660.0), (1100.0, 570.0), (1440.0, 534.0)] {
            for (servers, clients) in [10, 11, 12, 13, 14, 15].into_iter().flat_map(|n| [(n, 0), (n, 2)]) {
                let (detail, spots) = plan(&roster(servers, clients), Placement::Ring, w, h, false);
                assert!(matches!(detail, Detail::Squares(3..)), "{servers}+{clients} on {w}×{h}: {detail:?}");
                assert!(spots[0].radius >= 28.0);
            }
        }
    }

    #[test]
    fn fifteen_nodes_in_a_low_window_keep_their_labels() {
        // The stages of windows of 1366×768 and 1280×800.
        for (w, h, compact) in [(1366.0, 401.0, true), (1280.0, 433.0, false)] {
            for (servers, clients) in [9, 11, 13, 15].into_iter().flat_map(|n| [(n, 0), (n, 2)]) {
                let (detail, spots) = plan(&roster(servers, clients), Placement::Ring, w, h, compact);
                assert!(
                    matches!(detail, Detail::Label | Detail::Squares(_)),
                    "{servers}+{clients} on {w}×{h}: {detail:?}"
                );
                assert!(spots[0].radius >= 20.0);
            }
        }
    }

    #[test]
    fn forty_nodes_on_a_desktop_keep_their_names() {
        let (detail, _) = plan(&roster(40, 0), Placement::Ring, 860.0, 540.0, false);
        assert_eq!(detail, Detail::SmallDisc);
    }

    #[test]
    fn thousands_of_nodes_are_placed_as_dots() {
        let (detail, spots) = plan(&roster(3_000, 0), Placement::Ring, 860.0, 620.0, false);
        assert_eq!((detail, spots.len()), (Detail::Dot, 3_000));
    }
}
