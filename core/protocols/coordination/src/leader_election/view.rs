//! The views of nodes and the store. A node shows its belief beside the truth.

use super::meta::{Algorithm, LeaderElection};
use super::properties::{Moment, acting, given, leading};
use super::state::{Node, Part};
use super::{Disk, State};
use playground_engine::id::NodeId;
use playground_engine::measure::Unit;
use playground_engine::protocol::{Cell, Nodes, SoFar};
use playground_engine::time::{Decimal, Time};
use playground_engine::value::{Phrase, Say, listed, or};
use playground_engine::view::{Axis, Curve, Fact, Kept, NodeView, Panel, Rank, SeriesView, Tint};

impl LeaderElection {
    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(State::Node(node)) => self.node_view(nodes, id, node),
            Cell::Down(Disk::Node((claim, number))) => NodeView::new("node").with(self.disk(*claim, *number)),
            _ if id == self.store() => self.store_view(nodes),
            _ => NodeView::new("node"),
        }
    }

    /// Returns a panel with the nodes that act as leader and, if there is one, the drift bound with its formula.
    pub(super) fn leaders(&self, nodes: &Nodes<Self>) -> Panel {
        let leaders: Vec<NodeId> = acting(self, nodes).collect();
        let more = if leaders.len() > 1 { ": more than one" } else { "" };
        let [lease, margin] = [self.lease_us, self.lease_us - self.leads_us()].map(Time);
        let bound = format!("({lease} − {margin}) ÷ {lease} = {} %", self.speed_min_percent());
        let bound =
            self.has_drift_bound().then(|| Fact::new("slowest safe clock, (lease − margin) ÷ lease", bound));
        Panel::facts(
            "Leaders",
            Kept::Volatile,
            bound.into_iter().chain([Fact::new("leads", (listed(leaders, "nobody"), more))]),
        )
    }

    /// Whether some clock speed is safe: not if the store renews a lease for anybody.
    fn has_drift_bound(&self) -> bool {
        self.algorithm == Algorithm::Lease && !self.renews_any
    }

    /// The slowest safe clock of a leader, in per cent of the speed of the store's.
    const fn speed_min_percent(&self) -> u64 {
        if self.has_no_margin { 100 } else { 100 - self.margin }
    }

    /// Returns a chart of the periods in which each node acted as leader. Periods with several leaders are marked as wrong.
    pub(super) fn terms(&self, nodes: &Nodes<Self>, so_far: SoFar<'_>) -> Panel {
        let names = (0..self.nodes).map(|at| nodes.say(NodeId::at(at))).collect();
        so_far.spans("Who acts as leader", names, &|at, leaders| {
            (leaders >> at & 1 == 1).then(|| {
                if leaders.is_power_of_two() {
                    ("only leader", Tint::Strong)
                } else {
                    ("one of several", Tint::Wrong)
                }
            })
        })
    }

    fn disk(&self, claim: u32, number: u32) -> Panel {
        let fact = match self.algorithm {
            Algorithm::Lease => Fact::new("claims so far", claim),
            Algorithm::Bully | Algorithm::Ring => Fact::new("number", number),
        };
        Panel::facts("On disk", Kept::Durable, [fact])
    }

    fn node_view(&self, nodes: &Nodes<Self>, id: NodeId, node: &Node) -> NodeView {
        let (role, rank) = match node.part {
            Part::Follows => ("follower", Rank::Plain),
            Part::Stands => ("candidate", Rank::Tries),
            Part::Leads => ("leader", Rank::Leads),
        };
        let mut view = NodeView::new(role).ranked(rank);
        let mut facts = vec![Fact::new("leader", or(node.leader, "nobody"))];
        if self.algorithm != Algorithm::Lease {
            view = view.headline("number", node.number);
        } else if let Some(lease) = node.lease.filter(|_| node.part == Part::Leads) {
            view = view.headline("leads until", lease.until);
            facts.push(Fact::new("asked for its lease at", lease.asked));
            facts.push(Fact::new("leads until, by its own clock", lease.until));
        }
        if node.part == Part::Leads
            && let Some(truth) = self.truth(nodes, id)
        {
            view = view.believes("I lead", truth);
        }
        view = view.with(Panel::facts("In memory", Kept::Volatile, facts));
        if self.has_drift_bound() {
            view = view.with(self.overlap(nodes));
        }
        view.with(self.disk(node.claim, node.number))
    }

    /// Returns a chart of how long two leaders overlap, against the speed of the first leader's clock. There is no overlap at or
    /// above the drift bound. The chart ignores message delays, which shorten the overlap in a run.
    fn overlap(&self, nodes: &Nodes<Self>) -> Panel {
        let curve = |when: String, leads_us: u64| {
            let bound = (leads_us * 1_000).div_ceil(self.lease_us);
            let label = format!("{when}: never at {} % or faster", Decimal(bound, 10));
            let bound = bound.cast_signed();
            let speeds = (500..bound).step_by(50).chain([bound.max(500), 1_000]);
            let point = |speed: i64| {
                let both_us = (leads_us * 1_000 / speed.cast_unsigned()).saturating_sub(self.lease_us);
                (speed, (both_us * 1_000).cast_signed())
            };
            Curve { label, is_theory: true, points: speeds.map(point).collect() }
        };
        let store = nodes.say(self.store());
        Panel::Series(SeriesView {
            title: "How long two leaders can overlap",
            kept: Kept::Volatile,
            axes: [
                Axis::new("speed of the leader’s clock", Unit::Share),
                Axis::new("two leaders", Unit::Micros),
            ],
            curves: vec![
                curve(format!("cut off from {store}"), self.leads_us()),
                curve(format!("connected to {store}"), self.renews_us()),
            ],
            limits: vec![],
        })
    }

    /// Describes why the leader `id` is not the rightful leader; `None` if it is.
    fn truth(&self, nodes: &Nodes<Self>, id: NodeId) -> Option<Phrase> {
        if self.algorithm == Algorithm::Lease {
            return match given(self, nodes) {
                Some(lease) if lease.node == id => None,
                Some(lease) => Some((lease.node, " holds the lease").phrase()),
                None => Some("nobody holds the lease".phrase()),
            };
        }
        let (largest, _) = leading(nodes).max_by_key(|(_, node)| node.number)?;
        (largest != id).then(|| (largest, " also leads").phrase())
    }

    fn store_view(&self, nodes: &Nodes<Self>) -> NodeView {
        let lease = given(self, nodes);
        let owner = or(lease.map(|lease| lease.node), "nobody");
        let until = or(lease.map(|lease| lease.until), "–");
        let leaders: Vec<NodeId> = acting(self, nodes).collect();
        let count = leaders.len();
        let on_disk = [Fact::new("lease of", owner.clone()), Fact::new("until, by its own clock", until)];
        let truth = [Fact::new("nodes that lead", (count, " (", listed(leaders, "nobody"), ")"))];
        let [lease_us, margin_us] = [self.lease_us, self.lease_us - self.leads_us()].map(Time);
        let least = Decimal(self.speed_min_percent(), 100);
        let bound = format!("({lease_us} − {margin_us}) ÷ {lease_us} = {least} of the speed of this one");
        let renews_at = Decimal(7 * (100 - self.margin), 800);
        let share = if self.has_no_margin { "" } else { "7 ÷ 8 of that = " };
        let renewing = format!("{share}{renews_at}, since it renews then");
        let bound = [
            Fact::new("minimum speed of the leader’s clock", bound),
            Fact::new("minimum while its renewals arrive", renewing),
        ];
        let mut view = NodeView::new("store")
            .headline("lease of", owner)
            .with(Panel::facts("Lease", Kept::Durable, on_disk))
            .with(Panel::facts("Actual state", Kept::Volatile, truth));
        if self.has_drift_bound() {
            view = view.with(Panel::facts("Condition for a single leader", Kept::Durable, bound));
        }
        view.with(self.clocks(nodes))
    }

    /// Returns a table of each leader's elapsed lease time, by its own clock and by the store's clock.
    fn clocks(&self, nodes: &Nodes<Self>) -> Panel {
        let row = |(id, node): (NodeId, &Node)| {
            let lease = node.lease?;
            let [own_us, store_us] = Moment::last(self, nodes)?.passed_us(id, lease);
            let stops_us = lease.until.0.saturating_sub(lease.asked.0);
            let of = |passed_us: u64, all_us: u64| (Time(passed_us), " of ", Time(all_us));
            Some((id, of(own_us, stops_us), of(store_us, self.lease_us)))
        };
        let columns = ["leader", "by its own clock", "by the store’s clock"];
        Panel::table("Lease time used", Kept::Volatile, columns, leading(nodes).filter_map(row))
    }
}
