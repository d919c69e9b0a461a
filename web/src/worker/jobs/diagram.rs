//! Places any time span of a run in a space-time diagram (Lamport 1978), with the possible causes and effects of one event.
//!
//! The run's events are collected once, so that each further drawing is quick.

use super::link::session_of;
use crate::worker::viewport::{
    DiagramDrawing, HighlightedEvent, LEFT, Position, RIGHT, SPAN_MIN_US, Viewport,
};
use playground_engine::id::NodeId;
use playground_engine::session::{Event, Session};
use playground_engine::time::Time;
use playground_engine::toolkit::vector_clock::Relation;
use playground_engine::view::{Cone, Lens};
use playground_scene::space_time::Lane;
use playground_scene::time_scale::TimeScale;

/// A click selects an event within this many pixels.
const REACH: f64 = 14.0;
/// The most messages that are drawn.
const MESSAGES_MAX: usize = 1_200;
/// If more events than this are visible, events that would overlap in the diagram are drawn as one.
const EVENTS_MAX: usize = 2_000;

/// Draws a viewport of a run. `last` keeps the run's events for the next request about it.
pub(super) fn draw(last: &mut Option<Diagram>, link: &str, look: Viewport) -> Result<DiagramDrawing, String> {
    let cached = last.take().filter(|diagram| diagram.link == link);
    Ok(last.insert(cached.map_or_else(|| Diagram::of(link), Ok)?).draw(look))
}

/// A run with all its events.
pub struct Diagram {
    link: String,
    session: Session,
    events: Vec<Event>,
    names: Vec<String>,
    /// Whether the events' times have been replaced by their order, because some message takes no time and would be invisible.
    is_by_order: bool,
}

impl Diagram {
    /// Collects the events of a run.
    ///
    /// # Errors
    /// The link cannot be opened.
    pub fn of(link: &str) -> Result<Self, String> {
        let mut session = session_of(link)?;
        let events = session.events();
        let nodes = session.frame(&Lens::BARE).nodes;
        let names = nodes.into_iter().map(|node| node.name).collect();
        let mut diagram = Self { link: link.to_owned(), session, events, names, is_by_order: false };
        diagram.is_by_order = diagram.events.iter().any(|event| diagram.is_heard_at_once(event));
        if diagram.is_by_order {
            (1..).zip(&mut diagram.events).for_each(|(place, event)| event.at = Time(place * SPAN_MIN_US));
        }
        Ok(diagram)
    }

    fn is_heard_at_once(&self, event: &Event) -> bool {
        let sent = event.heard.and_then(|heard| self.event(heard.sent));
        sent.is_some_and(|sent| sent.at == event.at && sent.node != event.node)
    }

    fn row(&self, node: NodeId) -> f64 {
        (node.index() as f64 + 0.5) * self.pitch()
    }

    fn position(&self, scale: &TimeScale, at: Time, node: NodeId) -> Position {
        (scale.x(at.us() as f64) as i32, self.row(node) as i32)
    }

    fn pitch(&self) -> f64 {
        (220.0 / self.names.len().max(1) as f64).clamp(6.0, 30.0)
    }

    /// Returns the events between two times.
    fn between(&self, from: u64, to: u64) -> &[Event] {
        let place = |us: u64| self.events.partition_point(|event| event.at.us() < us);
        &self.events[place(from)..place(to + 1)]
    }

    /// Draws a viewport.
    pub fn draw(&mut self, mut look: Viewport) -> DiagramDrawing {
        let end_us = self.events.last().map_or(0, |event| event.at.us()).max(SPAN_MIN_US);
        look.span_us = if look.span_us == 0 { end_us } else { look.span_us.clamp(SPAN_MIN_US, end_us) };
        look.from_us = look.from_us.min(end_us - look.span_us);
        look.indent = (Lane::gutter_from(LEFT, &self.names) - LEFT) as u32;
        let to_us = look.from_us + look.span_us;
        let scale = TimeScale::new(
            (Time(look.from_us), Time(to_us)),
            look.left(),
            f64::from(look.width.max(120)) - RIGHT,
        );
        let shown = self.between(look.from_us, to_us);
        if let Some((x, y)) = look.click.take() {
            let about = self.nearest(shown, &scale, (x.into(), y.into()));
            if about != look.about {
                (look.about, look.other) = (about, look.about);
            }
        }
        let cone = Cone::over(&self.events, look.about);
        let relation = |event: &Event| Some(cone.as_ref()?.relation_of(event.step, event.node));
        let is_dense = shown.iter().filter(|event| event.heard.is_some()).count() > MESSAGES_MAX;
        let messages = self.messages(if is_dense { &[] } else { shown }, &scale, &relation);
        let events = self.dots(shown, &scale, &relation);
        let other = shown.iter().find(|event| event.step == look.other && cone.is_some());
        let other = other.map(|event| self.position(&scale, event.at, event.node));
        let count = |events: &[Event], wanted: Relation| {
            events.iter().filter(|own| relation(own) == Some(wanted)).count()
        };
        let earlier = count(
            &self.events[..self.events.partition_point(|own| own.at.us() < look.from_us)],
            Relation::Before,
        );
        let later =
            count(&self.events[self.events.partition_point(|own| own.at.us() <= to_us)..], Relation::After);
        let rows = self.names.iter().enumerate();
        let rows = rows.map(|(at, name)| (name.clone(), self.row(NodeId::at(at)) as u32)).collect();
        let ticks = if self.is_by_order { vec![] } else { scale.labels(90.0) };
        let ticks = ticks.into_iter().map(|(x, text)| (text, x as u32)).collect();
        let height = (self.pitch() * self.names.len() as f64) as u32;
        let about = cone.as_ref().and_then(|cone| self.about(&look, cone, earlier, later));
        DiagramDrawing { look, end_us, height, rows, ticks, events, messages, other, about, is_dense }
    }

    fn about(
        &mut self,
        look: &Viewport,
        cone: &Cone,
        earlier: usize,
        later: usize,
    ) -> Option<HighlightedEvent> {
        let (step, compared) = (look.about, self.compare(look, cone).unwrap_or_default());
        let view = self.session.labelled_steps(step..step + 1).pop()?;
        Some(HighlightedEvent {
            text: format!("Step {step}: {}.", view.title.plain()),
            at_us: self.event(step)?.at.us(),
            compared,
            earlier,
            later,
        })
    }

    /// Describes the causal order of the previous and the current highlighted event, by their vector clocks (Mattern 1989).
    fn compare(&self, look: &Viewport, cone: &Cone) -> Option<String> {
        let now = self.event(look.about)?;
        let before = self.event(look.other).filter(|before| before.step != now.step)?;
        let own = Cone::over(&self.events, before.step)?;
        let count = |node: NodeId, until: u64| {
            self.events.iter().filter(|event| event.node == node && event.step <= until).count()
        };
        let knows = |whose: &Event, cone: &Cone, of: &Event| {
            let name = &self.names[of.node.index()];
            let (number, known) = (count(of.node, of.step), count(of.node, cone.last_cause(of.node)));
            format!(
                "step {} is event {number} of {name}, and step {} knows {known} of {name}",
                of.step, whose.step
            )
        };
        let (before_known, now_known) = (knows(now, cone, before), knows(before, &own, now));
        Some(match cone.relation_of(before.step, before.node) {
            Relation::Before => format!("Step {} happened before it: {before_known}.", before.step),
            Relation::After => format!("Step {} happened after it: {now_known}.", before.step),
            _ => format!("Step {} is concurrent with it: {before_known}; {now_known}.", before.step),
        })
    }

    fn event(&self, step: u64) -> Option<&Event> {
        self.events.binary_search_by_key(&step, |event| event.step).ok().map(|at| &self.events[at])
    }

    /// Returns the step of the event nearest to a click; 0 if none is near.
    fn nearest(&self, shown: &[Event], scale: &TimeScale, (x, y): (f64, f64)) -> u64 {
        let away = |event: &&Event| {
            let (across, down) = (scale.x(event.at.us() as f64) - x, self.row(event.node) - y);
            across.abs().max(down.abs())
        };
        let nearest = shown.iter().min_by(|a, b| away(a).total_cmp(&away(b)));
        nearest.filter(|event| away(event) <= REACH).map_or(0, |event| event.step)
    }

    fn dots(
        &self,
        shown: &[Event],
        scale: &TimeScale,
        relation: &dyn Fn(&Event) -> Option<Relation>,
    ) -> [Vec<Position>; 4] {
        let (mut groups, mut last) = (<[Vec<_>; 4]>::default(), vec![[-9; 4]; self.names.len()]);
        let apart = if shown.len() > EVENTS_MAX { 3 } else { 0 };
        for event in shown {
            let group = relation(event).map_or(0, |relation| relation as usize);
            let (at, last) =
                (self.position(scale, event.at, event.node), &mut last[event.node.index()][group]);
            if at.0 - *last >= apart {
                *last = at.0;
                groups[group].push(at);
            }
        }
        groups
    }

    /// A message is highlighted if both its ends are.
    fn messages(
        &self,
        shown: &[Event],
        scale: &TimeScale,
        relation: &dyn Fn(&Event) -> Option<Relation>,
    ) -> [Vec<[Position; 2]>; 4] {
        let mut groups = <[Vec<_>; 4]>::default();
        for event in shown {
            let Some(heard) = event.heard else { continue };
            let sent = self.event(heard.sent);
            let from = self.position(scale, sent.map_or(Time(0), |sent| sent.at), heard.from);
            let relation = match (sent.and_then(relation), relation(event)) {
                (Some(Relation::Before | Relation::Equal), Some(Relation::Before | Relation::Equal)) => {
                    Some(Relation::Before)
                }
                (Some(Relation::After | Relation::Equal), Some(Relation::After)) => Some(Relation::After),
                (_, None) => None,
                _ => Some(Relation::Concurrent),
            };
            groups[relation.map_or(0, |relation| relation as usize)]
                .push([from, self.position(scale, event.at, event.node)]);
        }
        groups
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::worker::viewport::RELATIONS;
    use playground_engine::recipe::Recipe;

    fn diagram(length: u64) -> Diagram {
        Diagram::of(&Recipe { length, ..Recipe::new("raft") }.to_link()).unwrap()
    }

    /// Presses the middle of a run of a hundred thousand steps, and looks closer.
    #[test]
    fn causes_are_counted_where_they_are_out_of_sight() {
        let mut diagram = diagram(100_000);
        let whole = diagram.draw(Viewport { width: 1_000, ..Viewport::default() });
        assert!(whole.is_dense && whole.about.is_none());
        assert_eq!((whole.look.from_us, whole.look.span_us), (0, whole.end_us));
        assert!(whole.events.concat().len() < 10_000, "few enough to draw");
        let row = whole.rows[2].1;
        let lit = diagram.draw(Viewport { click: Some((500, row)), ..whole.look });
        let about = lit.about.clone().unwrap();
        assert_eq!((about.earlier, about.later), (0, 0), "all is in sight");
        assert_eq!(RELATIONS.map(|relation| relation as usize), [0, 1, 2, 3]);
        assert!(lit.events[0].len() == 1 && !lit.events[1].is_empty() && !lit.events[2].is_empty());
        let near = diagram.draw(Viewport { from_us: about.at_us - 50_000, span_us: 100_000, ..lit.look });
        let about = near.about.unwrap();
        assert!(!near.is_dense && about.earlier > 45_000 && about.later > 45_000, "{about:?}");
        assert!(!near.messages[Relation::Before as usize].is_empty());
    }

    #[test]
    fn two_events_are_compared_by_what_they_know_of_each_other() {
        let mut diagram = diagram(60);
        let heard = |event: &&Event| event.heard.is_some_and(|heard| heard.from != event.node);
        let (later, sent) =
            diagram.events.iter().find(heard).map(|own| (own.step, own.heard.unwrap().sent)).unwrap();
        let cone = Cone::over(&diagram.events, later).unwrap();
        let is_apart = |own: &&Event| cone.relation_of(own.step, own.node) == Relation::Concurrent;
        let apart = diagram.events.iter().find(is_apart).unwrap().step;
        let mut compared = |other, about| {
            diagram.draw(Viewport { width: 900, about, other, ..Viewport::default() }).about.unwrap().compared
        };
        let text = compared(sent, later);
        assert!(
            text.starts_with(&format!("Step {sent} happened before it: step {sent} is event ")),
            "{text}"
        );
        assert!(
            compared(later, sent)
                .starts_with(&format!("Step {later} happened after it: step {sent} is event "))
        );
        assert_eq!(compared(later, later), "");
        let text = compared(apart, later);
        assert!(
            text.starts_with(&format!("Step {apart} is concurrent with it: step {apart} is event ")),
            "{text}"
        );
        assert_eq!(text.matches(" knows ").count(), 2, "{text}");
    }

    #[test]
    fn events_without_time_between_them_are_spaced_by_their_order() {
        let mut session = playground_core::registry::open(&Recipe {
            params: vec![("whim-ms".into(), 0)],
            ..Recipe::new("clocks")
        })
        .unwrap();
        let text = "p1 tells to p2\nsettle\np3 works\np2 tells to p3\nsettle\np1 works";
        playground_engine::script::play_on(&mut session, text).unwrap();
        let mut diagram = Diagram::of(&session.recipe_here().to_link()).unwrap();
        let drawn = diagram.draw(Viewport { width: 600, ..Viewport::default() });
        let columns = std::collections::BTreeSet::from_iter(drawn.events.concat().iter().map(|at| at.0));
        assert_eq!((columns.len(), drawn.messages.concat().len(), drawn.ticks.len()), (6, 2, 0));
    }

    #[test]
    fn a_stretch_stays_within_the_run() {
        let mut diagram = diagram(500);
        let drawn = diagram.draw(Viewport {
            from_us: u64::MAX,
            span_us: 20_000,
            width: 0,
            indent: 0,
            about: 9_999,
            other: 0,
            click: Some((9, 9_000)),
        });
        assert_eq!(
            (drawn.look.from_us + drawn.look.span_us, drawn.look.about, drawn.about),
            (drawn.end_us, 0, None)
        );
    }
}
