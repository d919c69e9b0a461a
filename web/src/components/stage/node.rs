//! Draws one node, in the same way for every protocol.
//!
//! From the inside out: a disc with the name and the headline value, a second ring for a leader, the arc of the next timer, and
//! the quorum ring. The role and the log are beside it, towards the edge of the stage.

use super::fill::Fill;
use super::labels;
use super::layout::geometry::{Detail, Geometry, Side, Spot};
use super::layout::node_size::NodeSize;
use super::log::{draw_log, fits_with_keys};
use super::quorum_ring::quorum_ring;
use super::shapes::{circle, path, rect, text, title};
use crate::components::highlight::Subject;
use crate::state::{Scene, Selection};
use playground_core::protocol::Activity;
use playground_core::view::{MemberKind, NodeFrame, Rank, Status};
use playground_scene::geometry::{Point, Rect, clamp_or_low};
use playground_scene::path::{PathData, px, translate};
use playground_scene::words::estimated_width;
use yew::prelude::*;

/// Draws a node. `tab_stop` says whether Tab stops at it.
pub(super) fn draw_node(scene: &Scene, node: &NodeFrame, geometry: &Geometry, tab_stop: bool) -> Html {
    let Some(spot) = geometry.spot(node.id) else {
        return Html::default();
    };
    let is_selected = scene.selection == Selection::Node(node.id);
    let place = translate(spot.center);
    let ring = selection_radius(node, spot);
    html! {
        <g
            key={node.id.0}
            class={classes!(class(node, is_selected), activity_class(scene, node), Fill::of(scene.meta, node).map(Fill::class))}
            data-lit={Subject::Node(node.id).attribute()}
        >
            <g
                role="button"
                tabindex={if tab_stop { "0" } else { "-1" }}
                aria-label={labels::describe_node(node)}
                aria-pressed={is_selected.to_string()}
            >
                { block_hit(spot) }
                <g transform={place.clone()}>
                    { circle("hit", spot.reach.max(22.0)) }
                    if is_selected {
                        { circle("selection", ring) }
                    }
                    { circle("focus-ring", ring + 3.0) }
                    { body(node, spot) }
                </g>
            </g>
            // Visible text stays outside the button, whose accessible name says more.
            <g transform={place} aria-hidden="true">
                { name_and_headline(node, spot, geometry.detail) }
                if geometry.detail == Detail::Dot {
                    { dot_name(node, spot, geometry) }
                }
                if node.status == Status::Paused {
                    { pause_icon(spot) }
                }
                if has_rings(spot) {
                    { timer_arc(spot) }
                }
                { quorum(scene, node, spot, geometry) }
            </g>
            <g aria-hidden="true">{ block(scene, node, spot, geometry) }</g>
        </g>
    }
}

/// Returns the class of a node that waits, backs off or has given up. A small node has no label to say so.
pub(super) fn activity_class(scene: &Scene, node: &NodeFrame) -> &'static str {
    match scene.meta.activities.iter().find(|(role, _)| *role == node.view.role) {
        Some((_, Activity::Waits)) => "is-waiting",
        Some((_, Activity::BacksOff)) => "is-away",
        Some((_, Activity::GaveUp)) => "is-lost",
        None => "",
    }
}

fn class(node: &NodeFrame, is_selected: bool) -> Classes {
    let rank = match node.view.rank {
        Rank::Leads => "leads",
        Rank::Tries => "tries",
        Rank::Plain => "plain",
    };
    let status = match node.status {
        Status::Up => "is-up",
        Status::Paused => "is-paused",
        Status::Crashed => "is-crashed",
    };
    classes!(
        "node",
        rank,
        status,
        node.behaviour.is_some().then_some("is-lying"),
        node.view.belief.is_some().then_some("is-wrong"),
        is_selected.then_some("is-selected"),
    )
}

/// The distance from the disc's edge to a leader's second ring, in pixels.
const INNER_GAP: f64 = 4.0;

/// Returns the distance from the disc's edge to the timer's arc, in pixels.
fn arc_gap(spot: &Spot) -> f64 {
    if spot.reach - spot.radius > 18.0 { 6.0 } else { 4.0 }
}

/// Returns whether a node has room for a timer's arc and a quorum ring.
pub(super) fn has_rings(spot: &Spot) -> bool {
    spot.reach - spot.radius >= 14.0 && spot.kind == MemberKind::Server
}

/// Returns whether a server or a client has room for a quorum ring.
pub(super) fn has_quorum(spot: &Spot) -> bool {
    has_rings(spot) || spot.kind == MemberKind::Client && spot.radius >= 18.0
}

/// Returns the radius of the selection ring, which is just outside the node's visible rings.
fn selection_radius(node: &NodeFrame, spot: &Spot) -> f64 {
    let outer = spot.reach + 2.0;
    if node.view.quorum.is_some() { outer } else { outer.min(spot.radius + arc_gap(spot) + 7.0) }
}

/// Draws a server's disc or a client's square.
fn body(node: &NodeFrame, spot: &Spot) -> Html {
    let r = spot.radius;
    if node.kind == MemberKind::Client {
        return rect("disc", Rect::around(Point::default(), r * 2.0, r * 2.0), r / 3.0);
    }
    html! {
        <>
            if node.behaviour.is_some() {
                { path("disc", &byzantine_outline(r)) }
            } else {
                { circle("disc", r) }
            }
            if node.view.rank == Rank::Leads {
                { circle("inner", (r - INNER_GAP.min(r / 3.0)).max(0.5)) }
            }
        </>
    }
}

/// Draws the arc of the next timer, empty. [`super::timer_arc::TimerArc`] animates it.
fn timer_arc(spot: &Spot) -> Html {
    html! {
        <circle
            class="timer"
            r={px(spot.radius + arc_gap(spot))}
            pathLength="100"
            stroke-dasharray="100"
            stroke-dashoffset="100"
            stroke-width="4"
            transform="rotate(-90)"
        />
    }
}

/// Returns the jagged outline of a Byzantine node.
fn byzantine_outline(radius: f64) -> String {
    let teeth: u8 = if radius < 20.0 { 14 } else { 26 };
    let mut data = PathData::default();
    for tooth in 0..teeth * 2 {
        let (y, x) = f64::sin_cos(std::f64::consts::PI * f64::from(tooth) / f64::from(teeth));
        let reach = if tooth % 2 == 0 { radius + 1.5 } else { radius - radius.min(12.0) / 4.0 };
        data.push(if tooth == 0 { 'M' } else { 'L' }, Point::new(x * reach, y * reach));
    }
    data.0 + "Z"
}

/// The least radius of a disc whose name is 20 px high.
const LARGE_NAME_RADIUS: f64 = 36.0;
/// The least radius of a disc whose headline is 15 px high.
const LARGE_HEADLINE_RADIUS: f64 = 42.0;

/// Draws the text in the disc, or a tooltip if the disc is too small.
fn name_and_headline(node: &NodeFrame, spot: &Spot, detail: Detail) -> Html {
    let r = spot.radius;
    if detail == Detail::Dot || r < 12.0 {
        return title(&labels::describe_node(node));
    }
    let headline = fitted_headline(node, r);
    let large = r >= LARGE_NAME_RADIUS && node.kind == MemberKind::Server;
    let (name_class, alone_y, over_y) = match r {
        _ if large => ("node-name is-large", 7.0, 0.0),
        _ if r < 24.0 => ("node-name is-small", 5.0, -2.0),
        _ => ("node-name", 5.0, -3.0),
    };
    let name_y = if headline.is_some() { over_y } else { alone_y };
    let headline_class = if r >= LARGE_HEADLINE_RADIUS { "headline is-large" } else { "headline" };
    html! {
        <>
            { text(name_class, Point::new(0.0, name_y), None, &node.name) }
            if let Some(headline) = headline {
                { text(headline_class, Point::new(0.0, headline_y(r)), None, &headline) }
            }
        </>
    }
}

/// Draws the name that a dot shows on hover or focus. It is on the inner side, where there is room.
fn dot_name(node: &NodeFrame, spot: &Spot, geometry: &Geometry) -> Html {
    let name = format!("{} {}", node.name, labels::role_line(node, 40));
    let is_low = spot.center.y > geometry.center.y;
    let y = if is_low { -spot.radius - 8.0 } else { spot.radius + 17.0 };
    let anchor = match spot.center.x {
        x if x < NAME_HALF_WIDTH => "start",
        x if x > geometry.w - NAME_HALF_WIDTH => "end",
        _ => "middle",
    };
    text("dot-name", Point::new(0.0, y), Some(anchor), &name)
}

/// Half the width of a long name, in pixels.
const NAME_HALF_WIDTH: f64 = 110.0;

/// Returns the headline's baseline, in pixels below the centre.
fn headline_y(radius: f64) -> f64 {
    match radius {
        _ if radius >= LARGE_HEADLINE_RADIUS => 20.0,
        _ if radius >= LARGE_NAME_RADIUS => 17.0,
        _ => 11.0,
    }
}

/// The width up to which a headline fits any disc, in pixels.
const HEADLINE_WIDTH_MIN: f64 = 36.0;

/// Returns the headline with its label, or its value alone in a small disc; `None` if neither fits.
///
/// The result is the same for all ranks, although only a leader's second ring takes room.
fn fitted_headline(node: &NodeFrame, radius: f64) -> Option<String> {
    // Under a small client the count of answers takes the label's line, so the value goes inside.
    let is_counting = node.kind == MemberKind::Client && node.view.quorum.is_some();
    let fact = node.view.headline.as_ref().filter(|_| radius >= if is_counting { 18.0 } else { 20.0 })?;
    let value = node.headline();
    let (label, value) = (halves(fact.label).0, halves(&value).0);
    let both = format!("{label} {value}");
    let lowest = headline_y(radius);
    let inner = radius - INNER_GAP - 3.0;
    let chord = 2.0 * (inner * inner - lowest * lowest).max(0.0).sqrt();
    let letter = if radius >= LARGE_HEADLINE_RADIUS { 1.05 } else { 0.94 };
    if estimated_width(&both) * letter <= chord {
        return Some(both);
    }
    // A short value may overflow a little.
    let fits = estimated_width(value) * letter <= chord.max(HEADLINE_WIDTH_MIN);
    fits.then(|| value.to_owned())
}

/// Splits a headline's value at `·`.
fn halves(value: &str) -> (&str, Option<&str>) {
    let parts = value.split_once('·');
    parts.map_or((value, None), |(first, second)| (first.trim_end_matches(' '), second.strip_prefix(' ')))
}

/// Draws the icon of a paused node.
fn pause_icon(spot: &Spot) -> Html {
    let away = spot.radius * 0.74 + 3.0;
    let place = translate(Point::new(away, -away));
    html! { <g class="bars" transform={place}>{ circle("", 11.0) }{ path("", "M-3-5V5M3-5V5") }</g> }
}

fn quorum(scene: &Scene, node: &NodeFrame, spot: &Spot, geometry: &Geometry) -> Option<Html> {
    let quorum = node.view.quorum.as_ref().filter(|_| has_quorum(spot))?;
    if spot.kind == MemberKind::Client {
        // The ring encloses the square's corners, unless it would then touch a neighbour or its label.
        let around = spot.radius * 1.3;
        let ring = Rect::around(spot.center, (around + 6.0) * 2.0, (around + 6.0) * 2.0);
        let is_apart = |other: &Spot| {
            other == spot || other.center.distance(spot.center) > ring.w && !ring.overlaps(&other.block)
        };
        let inner = if geometry.spots.iter().all(is_apart) { around } else { spot.radius - 1.0 };
        return Some(quorum_ring(quorum, inner, inner + 6.0, scene));
    }
    let tight = spot.reach - spot.radius < 18.0;
    let inner = spot.radius + arc_gap(spot) + if tight { 3.5 } else { 4.5 };
    Some(quorum_ring(quorum, inner, spot.reach - if tight { 1.5 } else { 4.5 }, scene))
}

/// Draws an invisible target, so that a click on the label, the log or the gap before them selects the node.
fn block_hit(spot: &Spot) -> Html {
    let (block, disc) = (spot.block, spot.disc());
    if block.h == 0.0 {
        return Html::default();
    }
    let (x, y) = (block.x.min(spot.center.x), block.y.min(spot.center.y));
    let (x, y, right, bottom) = match spot.side {
        Side::Left | Side::Right => (x, block.y, (block.x + block.w).max(spot.center.x), block.y + block.h),
        Side::Above | Side::Below => (
            disc.x.max(block.x),
            y,
            (disc.x + disc.w).min(block.x + block.w),
            (block.y + block.h).max(spot.center.y),
        ),
    };
    rect("hit", Rect { x, y, w: right - x, h: bottom - y }, 0.0)
}

/// Returns the role, followed by the headline or a summary of the log if they have no room elsewhere.
fn role_line(node: &NodeFrame, spot: &Spot, geometry: &Geometry, letters_max: usize) -> String {
    let line = labels::role_line(node, letters_max);
    let value = node.headline();
    // Clients are close together, so a belief that would overlap a neighbour is cut to the number that it ends with.
    if node.view.belief.is_some()
        && spot.kind == MemberKind::Client
        && halves(&value).0.bytes().any(|letter| letter.is_ascii_digit())
        && line.trim_end_matches('”').ends_with(halves(&value).0)
        && line.chars().count() > letters_max * width_factor(spot, geometry) + 4
    {
        return format!("“{}”", halves(&value).0);
    }
    let left = node.view.headline.as_ref().and_then(|_| match fitted_headline(node, spot.radius) {
        Some(_) => halves(&value).1,
        None => Some(&*value),
    });
    let is_shown = node.view.quorum.is_none()
        && (node.view.belief.is_none() || node.view.rank != Rank::Plain)
        && spot.radius >= 18.0;
    if let Some(left) = left.filter(|_| is_shown) {
        return role_with_value(node, line, left, letters_max * width_factor(spot, geometry));
    }
    // Beside a quorum ring, a bare number would be read as the count of answers.
    let is_counting = node.view.quorum.is_some() && !line.contains('·');
    let log = labels::log(node).filter(|_| node.status == Status::Up && !is_counting);
    match (geometry.detail, log) {
        (Detail::Label | Detail::SmallDisc, Some(log)) => {
            role_with_value(node, line, &labels::log_summary(log), letters_max)
        }
        _ => line,
    }
}

/// Returns by which factor, up to 3, all labels could widen before this one leaves the stage or overlaps another node.
fn width_factor(spot: &Spot, geometry: &Geometry) -> usize {
    let fits = |times: &usize| {
        let wide = |own: &Spot| {
            let more = own.block.w * (times - 1) as f64;
            let left = match own.side {
                Side::Left => more,
                Side::Right => 0.0,
                Side::Above | Side::Below => more / 2.0,
            };
            Rect { x: own.block.x - left, w: own.block.w + more, ..own.block }
        };
        let is_clear =
            |other: &Spot| other == spot || !wide(spot).overlaps(&other.disc().union(&wide(other)));
        wide(spot).is_inside(geometry.w, geometry.h) && geometry.spots.iter().all(is_clear)
    };
    [3, 2].into_iter().find(fits).unwrap_or(1)
}

/// Returns the role and a value. If both do not fit, it is the value alone for a plain node, and else the role.
fn role_with_value(node: &NodeFrame, role: String, value: &str, letters_max: usize) -> String {
    let fits = |text: &&String| text.chars().count() <= letters_max;
    let both = [" · ", " "].map(|between| format!("{role}{between}{value}"));
    let alone = [value.to_owned()];
    let is_plain = node.status == Status::Up && node.view.rank == Rank::Plain && node.view.quorum.is_none();
    both.iter().chain(alone.iter().filter(|_| is_plain)).find(fits).cloned().unwrap_or(role)
}

/// Draws the role and the log beside a node.
fn block(scene: &Scene, node: &NodeFrame, spot: &Spot, geometry: &Geometry) -> Html {
    let is_common = !geometry.is_banded()
        && node.view.rank == Rank::Plain
        && node.status == Status::Up
        && node.behaviour.is_none()
        && labels::log(node).is_none();
    if spot.block.h == 0.0 || (geometry.detail == Detail::SmallDisc && is_common) {
        return Html::default();
    }
    let (x, anchor) = match spot.side {
        Side::Above | Side::Below => (spot.block.x + spot.block.w / 2.0, "middle"),
        Side::Left => (spot.block.x + spot.block.w, "end"),
        Side::Right => (spot.block.x, "start"),
    };
    // The label of a leader or a candidate is bold.
    let letter = if node.view.rank == Rank::Plain { 6.4 } else { 7.4 };
    let letters_max = (spot.block.w / letter) as usize;
    let line = role_line(node, spot, geometry, letters_max);
    // A long role may overflow its block, but not the stage.
    let half = if anchor == "middle" { estimated_width(&line) * 0.6 } else { 0.0 };
    let under_ring = if spot.kind == MemberKind::Client && node.view.quorum.is_some() { 5.0 } else { 0.0 };
    let at = Point::new(clamp_or_low(x, half, geometry.w - half), spot.block.y + 13.0 + under_ring);
    let at = clear_of_others(at, half, spot, geometry);
    let mut parts = vec![text("role", at, Some(anchor), &line)];
    if let (Detail::Squares(count), Some(log)) = (geometry.detail, labels::log(node)) {
        let has_keys = scene.frame.nodes.iter().filter_map(labels::log).all(|log| fits_with_keys(log, count));
        parts.push(draw_log(log, spot, count, NodeSize::flags(spot.block.h), has_keys));
    }
    parts.into_iter().collect()
}

/// Returns the position of a label with half-width `half`. A client's moves over it if it would overlap another node below.
fn clear_of_others(at: Point, half: f64, spot: &Spot, geometry: &Geometry) -> Point {
    let is_clear = |at: &Point| {
        let line = Rect::around(Point::new(at.x, at.y - 4.0), half * 2.0, 10.0);
        let meets = |other: &Spot| {
            line.overlaps(&other.disc().grown(other.radius - other.reach)) || line.overlaps(&other.block)
        };
        line.y > 0.0 && geometry.spots.iter().all(|other| other == spot || !meets(other))
    };
    let over = Point::new(at.x, spot.center.y - spot.reach - 8.0);
    if spot.kind == MemberKind::Client && half > spot.block.w && !is_clear(&at) && is_clear(&over) {
        over
    } else {
        at
    }
}
