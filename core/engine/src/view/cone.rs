//! The causal cone of an event: all events that could have caused it, and all that it could have caused (Lamport, *Time,
//! clocks, and the ordering of events*, 1978).

use super::{Event, Relation, SpaceTime, SpaceTimeEvent, Stroke, StrokeEnd};
use crate::base::id::NodeId;

/// The causal past and future of one event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cone {
    step: u64,
    /// For each node the last step that could have caused the event, and the first that it could have caused.
    bounds: Vec<(u64, u64)>,
}

/// A delivered message: receiving step, receiver, sending step, sender.
type Delivery = (u64, usize, u64, usize);

impl Cone {
    /// Returns the cone of `step`, using only the messages in `diagram`. Returns `None` if the diagram has no event at that
    /// step.
    pub fn of(diagram: &SpaceTime, step: u64) -> Option<Self> {
        let here = diagram.dots.binary_search_by_key(&step, |dot| dot.step).ok()?;
        let nodes = diagram.dots.iter().map(|dot| dot.node.index());
        let ends = diagram.strokes.iter().flat_map(|stroke| [stroke.from.index(), stroke.to.index()]);
        let count = nodes.chain(ends).max().map_or(0, |last| last + 1);
        let delivery = |stroke: &Stroke| match stroke.end {
            StrokeEnd::Delivered { step, .. } => {
                Some((step, stroke.to.index(), stroke.sent_step, stroke.from.index()))
            }
            _ => None,
        };
        let deliveries = diagram.strokes.iter().filter_map(delivery).collect();
        Some(Self::through(step, diagram.dots[here].node.index(), count, deliveries))
    }

    /// Returns the cone of `step` among the events of a whole run. Returns `None` if there is no event at that step.
    pub fn over(events: &[Event], step: u64) -> Option<Self> {
        let here = events.binary_search_by_key(&step, |event| event.step).ok()?;
        let ends = |event: &Event| [event.node, event.heard.map_or(event.node, |heard| heard.from)];
        let count = events.iter().flat_map(ends).map(|node| node.index() + 1).max()?;
        let delivery = |event: &Event| {
            let heard = event.heard?;
            Some((event.step, event.node.index(), heard.sent, heard.from.index()))
        };
        let deliveries = events.iter().filter_map(delivery).collect();
        Some(Self::through(step, events[here].node.index(), count, deliveries))
    }

    /// Computes the cone of `step` at `node` by following the deliveries between `count` nodes.
    fn through(step: u64, node: usize, count: usize, mut deliveries: Vec<Delivery>) -> Self {
        let mut bounds = vec![(0, u64::MAX); count];
        bounds[node] = (step, step);
        // A cause has a lower step number than its effect, so one backward pass finds all causes and one forward pass all
        // effects.
        deliveries.sort_by_key(|&(received_at, ..)| received_at);
        for &(received_at, to, sent_at, from) in deliveries.iter().rev() {
            if received_at <= bounds[to].0 {
                bounds[from].0 = bounds[from].0.max(sent_at);
            }
        }
        deliveries.sort_by_key(|&(_, _, sent_at, _)| sent_at);
        for &(received_at, to, sent_at, from) in &deliveries {
            if sent_at >= bounds[from].1 {
                bounds[to].1 = bounds[to].1.min(received_at);
            }
        }
        Self { step, bounds }
    }

    /// Returns the last step at `node` that is the cone's event or happened before it; 0 if there is none.
    pub fn last_cause(&self, node: NodeId) -> u64 {
        self.bounds.get(node.index()).map_or(0, |bounds| bounds.0)
    }

    /// Returns the relation of `dot` to the cone's event.
    pub fn relation(&self, dot: &SpaceTimeEvent) -> Relation {
        self.relation_of(dot.step, dot.node)
    }

    /// Returns the relation of the event at `step` and `node` to the cone's event.
    pub fn relation_of(&self, step: u64, node: NodeId) -> Relation {
        let (last, first) = self.bounds.get(node.index()).copied().unwrap_or((0, u64::MAX));
        match step {
            step if step == self.step => Relation::Equal,
            step if step <= last => Relation::Before,
            step if step >= first => Relation::After,
            _ => Relation::Concurrent,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::id::MessageId;
    use crate::base::time::Time;
    use crate::view::StepKind;

    /// Builds a diagram from `(step, node)` events and `(sending step, receiving step)` messages.
    fn diagram(events: &[(u64, u16)], messages: &[(u64, u64)]) -> SpaceTime {
        let node = |step: u64| NodeId(events.iter().find(|event| event.0 == step).unwrap().1);
        let dot = |&(step, node): &(u64, u16)| SpaceTimeEvent {
            step,
            at: Time(step),
            node: NodeId(node),
            kind: StepKind::Delivered,
            mark: None,
        };
        let stroke = |&(sent_step, step): &(u64, u64)| Stroke {
            message: MessageId(sent_step),
            kind: 0,
            from: node(sent_step),
            to: node(step),
            sent_at: Time(sent_step),
            sent_step,
            end: StrokeEnd::Delivered { at: Time(step), step },
        };
        let (dots, strokes) = (events.iter().map(dot).collect(), messages.iter().map(stroke).collect());
        SpaceTime { dots, strokes, ..SpaceTime::default() }
    }

    #[test]
    fn causes_and_effects_go_along_nodes_and_messages() {
        // p0 sends at step 1; p1 receives at 4 and sends at 5; p2 receives at 7. Steps 2 (p2) and 6 (p0) involve no message.
        let events = [(1, 0), (2, 2), (3, 1), (4, 1), (5, 1), (6, 0), (7, 2), (8, 2)];
        let diagram = diagram(&events, &[(1, 4), (5, 7)]);
        let relations = |step: u64| {
            let cone = Cone::of(&diagram, step).unwrap();
            diagram.dots.iter().map(|dot| cone.relation(dot)).collect::<Vec<_>>()
        };
        use Relation::{After, Before, Concurrent, Equal};
        assert_eq!(relations(4), [Before, Concurrent, Before, Equal, After, Concurrent, After, After]);
        assert_eq!(relations(7), [Before, Before, Before, Before, Before, Concurrent, Equal, After]);
        assert_eq!(relations(1), [Equal, Concurrent, Concurrent, After, After, After, After, After]);
        assert_eq!(Cone::of(&diagram, 9), None);
    }
}
