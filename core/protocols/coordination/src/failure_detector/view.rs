//! The view of a node: its data, both detectors' verdicts on each peer, and whether they are right.

use super::FailureDetector;
use super::anomalies::Ghost;
use super::properties::data;
use super::state::{Detector, Key, Node, Peer};
use playground_engine::id::NodeId;
use playground_engine::measure::{Milli, Unit};
use playground_engine::protocol::{Gauge, Nodes};
use playground_engine::time::Time;
use playground_engine::toolkit::phi::Phi;
use playground_engine::value::{Phrase, Say};
use playground_engine::view::{Axis, Curve, Fact, Kept, Lens, NodeView, Panel, SeriesView};

/// Maximum number of peers for which a chart of phi is drawn.
const CURVES_MAX: usize = 3;
/// The number of line segments in a curve.
const POINTS: u64 = 24;

/// The gauge plotted for each node: the highest phi that any running node has for it.
pub(super) static GAUGES: [Gauge<FailureDetector>; 1] = [Gauge {
    id: "phi",
    title: "Highest phi for this node, capped at twice the threshold",
    unit: Unit::Count,
    value: |protocol, nodes, id| {
        let phi = watchers(nodes, id).map(|(node, peer)| protocol.phi(node, peer).0).max()?;
        Some(Milli(phi.min(protocol.threshold * 2_000)))
    },
}];

/// Returns each running node that monitors node `id`, with its detector state for `id`.
fn watchers(nodes: &Nodes<FailureDetector>, id: NodeId) -> impl Iterator<Item = (&Node, &Peer)> {
    nodes.up().filter_map(move |(_, node)| Some((node, node.peers.iter().find(|peer| peer.node == id)?)))
}

/// Converts microseconds to thousandths of a microsecond, the unit of chart coordinates.
const fn milli(us: u64) -> i64 {
    us.saturating_mul(1_000).cast_signed()
}

/// How often each detector has suspected a node that had not crashed.
pub(super) fn false_suspicions(ghost: &Ghost) -> Panel {
    let [by_timeout, by_phi] = ghost.false_suspicions;
    let facts = [Fact::new("mistakes by timeout", by_timeout), Fact::new("mistakes by phi", by_phi)];
    Panel::facts("Both detectors", Kept::Volatile, facts)
}

impl FailureDetector {
    fn phi(&self, node: &Node, peer: &Peer) -> Phi {
        self.phi_after(peer, peer.silence_us(node.looked_at))
    }

    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        let mut view = NodeView::new("node");
        let row = |key: &Key| {
            let entry = data(nodes, id).get(*key);
            (*key, entry.map(|entry| entry.value), entry.map(|entry| entry.version))
        };
        let orders =
            Panel::table("Orders", Kept::Durable, ["of", "order", "version"], Key::ALL.iter().map(row));
        let Some(node) = nodes.state(id) else { return view.with(orders) };
        let suspects = |peer: &&Peer| peer.is_suspected(self.acts_on);
        let suspected: Vec<_> = node.peers.iter().filter(suspects).map(|peer| peer.node.phrase()).collect();
        let is_calm = suspected.is_empty();
        let suspected = if is_calm { "nobody".phrase() } else { Phrase::joined(suspected, " ") };
        // A headline that reads “nobody” would only puzzle.
        if !is_calm {
            view = view.headline("suspects", suspected.clone());
        }
        let has_crashed = |peer: &&Peer| nodes.state(peer.node).is_none();
        // While one detector suspects a crashed peer, “is alive” would contradict the figure.
        let is_mistaken = |peer: &&Peer| {
            if has_crashed(peer) {
                !peer.is_suspected(Detector::Timeout) && !peer.is_suspected(Detector::Phi)
            } else {
                suspects(peer)
            }
        };
        if let Some(peer) = node.peers.iter().find(is_mistaken) {
            let told = |is| (peer.node, if is { " has crashed" } else { " is alive" });
            let [thinks, truth] = [suspects(&peer), has_crashed(&peer)].map(told);
            view = view.believes(thinks, truth);
        }
        if !lens.panels {
            return view;
        }
        // Suspects first, and otherwise in order, so that a curve stays where it is.
        let mut drawn: Vec<&Peer> = node.peers.iter().collect();
        drawn.sort_by_key(|peer| !suspects(peer));
        let curves = drawn.into_iter().take(CURVES_MAX).map(|peer| self.curve(nodes, node, peer));
        if is_calm {
            view = view.with(Panel::facts("Verdict", Kept::Volatile, [Fact::new("suspects", suspected)]));
        }
        view = view.with(self.verdicts("Who is alive?", node));
        view.panels.extend(curves);
        let silence = |peer: &Peer| (peer.node, Time(peer.silence_us(node.looked_at)), Time(peer.timeout_us));
        view.with(Panel::table(
            "Silences",
            Kept::Volatile,
            ["node", "silent for", "timeout"],
            node.peers.iter().map(silence),
        ))
        .with(orders)
    }

    /// Returns the overview panels of the first running node: both detectors' verdicts, and the chart of phi for one peer.
    pub(super) fn overview_of(&self, nodes: &Nodes<Self>) -> Vec<Panel> {
        let mut panels = vec![];
        if let Some((_, node)) = nodes.up().next() {
            let peer = node.peers.iter().find(|peer| peer.is_suspected(self.acts_on)).or(node.peers.first());
            panels.push(self.verdicts("Verdicts of the first running node", node));
            panels.extend(peer.map(|peer| self.curve(nodes, node, peer)));
        }
        panels
    }

    /// Returns a table of both detectors' verdicts on each peer.
    fn verdicts(&self, title: &'static str, node: &Node) -> Panel {
        let columns = ["node", "by timeout", "by phi", "phi"];
        let row = |peer: &Peer| {
            let [by_timeout, by_phi] = [Detector::Timeout, Detector::Phi]
                .map(|by| if peer.is_suspected(by) { "crashed" } else { "alive" });
            (peer.node, by_timeout, by_phi, self.phi(node, peer))
        };
        Panel::table(title, Kept::Volatile, columns, node.peers.iter().map(row))
    }

    /// Returns a chart of phi against a peer's silence. Regular heartbeats make the curve steep. A vertical line marks the timeout.
    fn curve(&self, nodes: &Nodes<Self>, node: &Node, peer: &Peer) -> Panel {
        let arrivals = &peer.arrivals;
        let top = Phi::whole(self.threshold).0 * 3 / 2;
        let deviation_us = arrivals.deviation_us().max(self.deviation_us);
        let end_us = (arrivals.mean_us() + self.pause_us + 8 * deviation_us).max(peer.timeout_us * 3 / 2);
        let phi = |us: u64| (milli(us), self.phi_after(peer, us).0.min(top).cast_signed());
        let until = |last_us: u64| (0..=POINTS).map(|at| phi(last_us * at / POINTS)).collect();
        let name = nodes.say(peer.node);
        let curves = vec![
            Curve {
                label: name.clone(),
                is_theory: false,
                points: until(peer.silence_us(node.looked_at).min(end_us)),
            },
            Curve { label: format!("{name}, if it stays silent"), is_theory: true, points: until(end_us) },
            Curve {
                label: "timeout".into(),
                is_theory: true,
                points: vec![(milli(peer.timeout_us), 0), (milli(peer.timeout_us), top.cast_signed())],
            },
        ];
        Panel::Series(SeriesView {
            title: "Suspicion",
            kept: Kept::Volatile,
            axes: [Axis::new("silence", Unit::Micros), Axis::new("phi", Unit::Count)],
            curves,
            limits: vec![("phi threshold", Phi::whole(self.threshold).0.cast_signed())],
        })
    }
}
