//! Draws the nodes of a run, and the bars of their timers.

use super::card::Card;
use super::fill::Fill;
use super::markup::{decoration, subject_group};
use super::{FONT, Geometry, Spot, View, labels};
use crate::geometry::{Point, Rect, clamp_or_low};
use crate::{Anchor, Color, Shape, Subject, Text};
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::time::Time;
use playground_engine::value::Say;
use playground_engine::view::{Annotations, Frame, MemberKind, NodeFrame, Rank, Status, StepKind};

/// The bar that shows the time left on a timer.
#[derive(Debug, Clone)]
pub struct TimerBar {
    node: NodeId,
    label: String,
    has_room_for_label: bool,
    area: Rect,
    color: Color,
    set_us: f64,
    due_us: f64,
}

impl TimerBar {
    /// Returns the countdown bar of each running node's next timer. A node that is drawn as a dot has none.
    pub(super) fn all(meta: &Meta, frame: &Frame, geometry: &Geometry) -> Vec<Self> {
        let bar = |(node, spot): (&NodeFrame, &Spot)| {
            let content = node.card.as_ref()?;
            if node.status != Status::Up || content.hides_timers || spot.size.is_dot() {
                return None;
            }
            let racing =
                node.timers.iter().filter(|timer| !frame.annotations.routine_timers.contains(&timer.label));
            let timer = racing.min_by_key(|timer| timer.due).filter(|own| own.due < Time::NEVER)?;
            let label = meta.shown_name(timer.label);
            let card = Card { timer: Some(&label), ..card(meta, &frame.annotations, node, spot) };
            let (area, has_room_for_label) = (card.timer_bar(), card.names_timer());
            let color = card.timer_color();
            Some(Self {
                node: node.id,
                label,
                has_room_for_label,
                area: Rect { x: area.x + spot.center.x, y: area.y + spot.center.y, ..area },
                color,
                set_us: timer.set_at.us() as f64,
                due_us: timer.due.us() as f64,
            })
        };
        let mut bars: Vec<Self> = frame.nodes.iter().zip(&geometry.spots).filter_map(bar).collect();
        let mut named = vec![];
        // Of several bars for the same timer, only the first that has room for the name shows the name.
        for bar in bars.iter_mut().filter(|bar| bar.has_room_for_label) {
            if named.contains(&bar.label) { bar.label.clear() } else { named.push(bar.label.clone()) }
        }
        bars
    }

    /// Returns the bar's width at `now_us`, in pixels. The width shrinks to 0 as the timer runs out.
    pub fn width(&self, now_us: f64) -> f64 {
        self.area.w * ((self.due_us - now_us) / (self.due_us - self.set_us).max(1.0)).clamp(0.0, 1.0)
    }
}

pub(super) fn draw_timers(view: &View<'_>) -> Shape {
    let bars = view.drawing.timers.iter().flat_map(|bar| {
        let left = Rect { w: view.now_us.map_or(bar.area.w, |now_us| bar.width(now_us)), ..bar.area };
        [
            Shape::rect(bar.area, 0.0).tint(bar.color, 0.18),
            Shape::rect(left, 0.0).fill(bar.color).class("timer-bar"),
        ]
    });
    decoration("timers", bars)
}

/// Draws all nodes.
pub(super) fn draw_nodes(view: &View<'_>) -> Shape {
    let nodes = view.frame.nodes.iter().zip(&view.drawing.geometry.spots);
    Shape::group(nodes.map(|(node, spot)| draw_node(view, node, spot))).class("nodes")
}

/// Draws a glow under the node that took the step. A step that only loses a message has no glow.
pub(super) fn draw_actor(view: &View<'_>) -> Shape {
    let step = view
        .frame
        .last
        .as_ref()
        .filter(|step| step.kind != StepKind::Dropped && !view.interaction.is_passing);
    let spot = step.and_then(|step| view.drawing.geometry.spot(step.node?));
    decoration("actor", spot.map(|spot| Shape::rect(spot.card().grown(8.0), 18.0).tint(Color::Accent, 0.3)))
}

fn card<'a>(meta: &Meta, annotations: &'a Annotations, node: &'a NodeFrame, spot: &Spot) -> Card<'a> {
    let content = node.card();
    let other = content.counters.first().map(|counter| counter.subject.differences(&annotations.subject));
    // The card's own name and tab need not be repeated.
    let is_shown = |part: &String| content.epoch.as_ref().is_some_and(|epoch| epoch.text == *part);
    let parts = other.iter().flat_map(|other| other.parts()).filter(|(_, value)| *value != node.id.into());
    let parts = parts.map(|(label, value)| format!("{label} {}", value.say(&node.roster)));
    Card {
        is_client: node.kind == MemberKind::Client,
        status: node.status,
        waiting: node.waiting,
        belief: node.view.belief.as_ref().map(|belief| node.say(&belief.thinks)),
        counted_for: parts.filter(|part| !is_shown(part)).collect::<Vec<_>>().join(", "),
        // A card with rows says in words what a client is doing.
        fill: Fill::of_card(meta, node, content)
            .filter(|fill| spot.size.rows == 0 || !matches!(fill, Fill::Activity(_))),
        ..Card::new(&node.name, content, spot.size)
    }
}

fn draw_node(view: &View<'_>, node: &NodeFrame, spot: &Spot) -> Shape {
    let (subject, drawing) = (Subject::Node(node.id), view.drawing);
    let card = Card {
        timer: drawing.timers.iter().find(|bar| bar.node == node.id).map(|bar| bar.label.as_str()),
        is_marked: view.marked.contains(&node.id),
        ..card(view.meta, &view.frame.annotations, node, spot)
    };
    let (is_selected, mut face) = (view.is_selected(subject), card.face());
    if spot.size.is_dot() {
        let Text { at, anchor, font, content } = dot_name(node, &drawing.geometry);
        let name =
            Shape::text(Point::new(at.x - spot.center.x, at.y - spot.center.y), anchor, font, &content)
                .halo();
        face.push(
            name.opacity(if named_dot(view.frame, &drawing.geometry) == Some(node.id) { 1.0 } else { 0.0 })
                .class("dot-name"),
        );
    }
    // Visible text stays outside the button, whose accessible name says more.
    let button = card.button(
        labels::describe_node(view.meta, node, &view.frame.annotations),
        view.interaction.tab_stop == node.id,
        is_selected,
    );
    subject_group(subject, [button, decoration("node-face", face)])
        .key(node.id.0.into())
        .class(class(&card, is_selected))
        .translate(spot.center)
}

fn class(card: &Card<'_>, is_selected: bool) -> String {
    let rank = match card.content.rank {
        _ if card.status == Status::Crashed => "plain",
        Rank::Leads => "leads",
        Rank::Tries => "tries",
        Rank::Plain => "plain",
    };
    let status = match card.status {
        Status::Up => "is-up",
        Status::Paused => "is-paused",
        Status::Crashed => "is-crashed",
    };
    let lying = if card.content.is_byzantine { " is-lying" } else { "" };
    ["node ", rank, " ", status, lying, if is_selected { " is-selected" } else { "" }].concat()
}

/// Returns the node that took the current step if it is drawn as a dot, so that it gets a name label. Other dots are named only on hover or focus.
pub(super) fn named_dot(frame: &Frame, geometry: &Geometry) -> Option<NodeId> {
    frame.last.as_ref()?.node.filter(|id| geometry.spots[id.index()].size.is_dot())
}

/// Returns the name label of a node that is drawn as a dot. The label is on the side towards the centre of the drawing.
pub(super) fn dot_name(node: &NodeFrame, geometry: &Geometry) -> Text {
    let (spot, font) = (&geometry.spots[node.id.index()], FONT.bold());
    let half = font.width(&node.name) / 2.0;
    let at = spot.center.towards(spot.center.angle_to(geometry.center()), spot.size.w / 2.0 + half + 6.0);
    let at = Point::new(clamp_or_low(at.x, half + 8.0, geometry.w - half - 8.0), at.y + 4.0);
    Text { at, anchor: Anchor::Middle, font, content: node.name.clone() }
}
