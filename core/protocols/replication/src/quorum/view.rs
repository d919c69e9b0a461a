//! The views of clients, replicas and stand-ins.

use super::state::{Client, Held, Memory, Replica, Round, Version, value_phrase};
use super::{Disk, Part, Quorum, Versions};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Nodes};
use playground_engine::toolkit::registers::Call;
use playground_engine::toolkit::vector_clock::VectorClock;
use playground_engine::value::{Phrase, Say, or};
use playground_engine::view::{
    Answer, CutLink, Fact, Kept, NodeView, Notch, Panel, PhaseTrack, QuorumView, Threshold,
};

/// The label of the fact that shows a client's last completed operation. `ghost.rs` finds that fact by this label.
pub(super) const OPERATION: &str = "operation";

fn values(held: &Held) -> Phrase {
    if held.0.is_empty() {
        return 0_u64.phrase();
    }
    Phrase::joined(held.0.iter().map(|(value, _)| value_phrase(*value)), " and ")
}

impl Quorum {
    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(Part::Client(client)) => self.client_view(nodes, client),
            Cell::Down(Disk::Client(memory)) => NodeView::new("client").with(disk(memory)),
            Cell::Up(Part::Replica(replica)) | Cell::Down(Disk::Replica(replica)) => {
                self.replica_view(id, replica)
            }
            Cell::Down(Disk::Empty) if self.client_at(id).is_some() => NodeView::new("client"),
            Cell::Down(Disk::Empty) => self.replica_view(id, &Replica::default()),
        }
    }

    fn replica_view(&self, id: NodeId, replica: &Replica) -> NodeView {
        let row = |(value, version): &(u32, Version)| (value_phrase(*value), version.phrase());
        let rows = replica.held.0.iter().map(row);
        let stored = Panel::table("Stored", Kept::Durable, ["x", "version"], rows);
        if self.is_home(id) {
            return NodeView::new("replica").headline("x", values(&replica.held)).with(stored);
        }
        let view = NodeView::new("stand-in").with(stored);
        let view = if replica.owes.is_empty() { view } else { view.headline("x", values(&replica.held)) };
        view.with(Panel::facts("Hints", Kept::Durable, [Fact::new("holds a hint for", replica.owes)]))
    }

    fn client_view(&self, nodes: &Nodes<Self>, client: &Client) -> NodeView {
        let role = match client.round.as_ref().map(|round| round.wish.1) {
            None => "client",
            Some(Call::Get { .. }) => "reading",
            Some(_) => "writing",
        };
        let mut view = NodeView::new(role).with(self.chances(nodes, client));
        // The quorum of the last operation stays filled, unless R or W has changed since.
        let fits = |done: &&Round| {
            self.answers(client, done).count() == usize::from(if done.stores { client.w } else { client.r })
        };
        if let Some(round) = client.round.as_ref().or(client.done.as_ref().filter(fits)) {
            view = view.with(Panel::Quorum(self.answers(client, round)));
        }
        if let Some(done) = &client.done {
            let did = if matches!(done.wish.1, Call::Get { .. }) { "read" } else { "wrote" };
            let facts = [
                Fact::new(did, values(&done.held)),
                Fact::new("replicas that answered", done.sure),
                Fact::new(OPERATION, done.wish.0),
            ];
            view = view.with(Panel::facts("Last answer", Kept::Volatile, facts));
        }
        let x = or(client.done.as_ref().map(|done| values(&done.held)), "–");
        view = view.headline("x", (x, " · R ", client.r, ", W ", client.w));
        view.with(disk(&client.memory))
    }

    /// Returns a panel that says whether the running clients' quorums overlap, and whether their reads and writes can complete now.
    pub(super) fn rule(&self, nodes: &Nodes<Self>, cuts: &[CutLink]) -> Panel {
        let clients =
            || nodes.up().filter_map(|(_, part)| if let Part::Client(own) = part { Some(own) } else { None });
        let ends = |of: fn(&Client) -> u8, usual: usize| {
            let least = clients().map(|own| of(own)).min().unwrap_or(usual as u8);
            (least, clients().map(|own| of(own)).max().unwrap_or(least))
        };
        let (r, w) = (ends(|own| own.r, self.r), ends(|own| own.w, self.w));
        let meets = match (self.meet(r.0, w.0), self.stand_ins().next()) {
            (true, _) if !self.meet(r.0, self.least_stored_w(nodes)) => {
                ", but the last write had a lower W, so its quorum need not overlap that of a read"
            }
            (true, _) if self.replies_awaited(r.1) < r.1 => ", but reads do not wait for R",
            (false, _) => ", so the quorums need not overlap",
            (true, None) => ", so the quorums overlap",
            (true, Some(_)) => ", so the quorums overlap, unless they are sloppy",
        };
        let (up, _) = self.count_up(nodes);
        let stuck = |reads: bool| {
            let is_stuck = |(id, part): &(NodeId, &Part)| matches!(part, Part::Client(own) if self.reached(nodes, cuts, *id) < self.needs(own, reads));
            match nodes.up().filter(is_stuck).map(|(id, _)| nodes.say(id)).collect::<Vec<_>>() {
                none if none.is_empty() => "work".to_owned(),
                all if all.len() == clients().count() => "must wait".to_owned(),
                some => format!("of {} must wait", some.join(", ")),
            }
        };
        let verdict = match [true, false].map(stuck) {
            [reads, writes] if reads == writes => format!("reads and writes {reads}"),
            [reads, writes] => format!("reads {reads}, writes {writes}"),
        };
        let sum = format!("{} + {} {} {}", r.0, w.0, if self.meet(r.0, w.0) { ">" } else { "≤" }, self.n);
        let is_turned = (usize::from(r.0), usize::from(w.0)) != (self.r, self.w);
        let facts = [
            Fact::new(if is_turned { "R + W after a client’s change" } else { "R + W" }, sum + meets),
            Fact::new("replicas up", format!("{up}: {verdict}")),
        ];
        // The parameters keep their values when a client changes its own R or W, so say who differs from them.
        let changed = self.changed_quorums(nodes).map(|clients| Fact::new("unlike the parameters", clients));
        Panel::facts("Quorums", Kept::Volatile, facts.into_iter().chain(changed))
    }

    /// Names the running clients whose R or W differs from the parameters: `c2 now uses R = 1, W = 2`.
    pub(super) fn changed_quorums(&self, nodes: &Nodes<Self>) -> Option<String> {
        let mut groups: Vec<([u8; 2], Vec<String>)> = vec![];
        for (id, part) in nodes.up() {
            let Part::Client(client) = part else { continue };
            let sizes = [client.r, client.w];
            match groups.iter().position(|(own, _)| *own == sizes) {
                Some(index) => groups[index].1.push(nodes.say(id)),
                None => groups.push((sizes, vec![nodes.say(id)])),
            }
        }
        groups.retain(|(sizes, _)| sizes.map(usize::from) != [self.r, self.w]);
        let describe = |([r, w], names): &([u8; 2], Vec<String>)| {
            format!(
                "{} now {} R = {r}, W = {w}",
                names.join(", "),
                if names.len() == 1 { "uses" } else { "use" }
            )
        };
        (!groups.is_empty()).then(|| groups.iter().map(describe).collect::<Vec<_>>().join("; "))
    }

    /// Returns the lowest W among the newest versions that replicas hold; N if they hold none.
    fn least_stored_w(&self, nodes: &Nodes<Self>) -> u8 {
        let mut newest = Held::default();
        self.homes(nodes).for_each(|held| newest.merge(held));
        newest.0.iter().map(|(_, version)| self.w_of(version)).fold(self.n as u8, u8::min)
    }

    /// Returns how many replies a client needs for a read if `reads`, or else for a write. An ABD operation with two phases needs both quorums.
    fn needs(&self, client: &Client, reads: bool) -> usize {
        let r = self.replies_awaited(client.r);
        let own = if reads { r } else { client.w };
        let has_two_phases = self.versions == Versions::Abd && !(reads && self.skips_write_back);
        if has_two_phases { r.max(client.w) } else { own }.into()
    }

    /// How many replicas and stand-ins run and can talk with a client.
    fn reached(&self, nodes: &Nodes<Self>, cuts: &[CutLink], client: NodeId) -> usize {
        let is_cut = |id| cuts.iter().any(|cut| [(id, client), (client, id)].contains(&(cut.from, cut.to)));
        (0..self.n)
            .map(NodeId::at)
            .chain(self.stand_ins())
            .filter(|id| nodes.state(*id).is_some() && !is_cut(*id))
            .count()
    }

    /// Returns the number of running replicas and the number of running stand-ins.
    fn count_up(&self, nodes: &Nodes<Self>) -> (usize, usize) {
        let count =
            |ids: &mut dyn Iterator<Item = NodeId>| ids.filter(|id| nodes.state(*id).is_some()).count();
        (count(&mut (0..self.n).map(NodeId::at)), count(&mut self.stand_ins()))
    }

    /// Returns a panel that says whether the client can read and write with the replicas now up, and whether the quorums overlap.
    fn chances(&self, nodes: &Nodes<Self>, client: &Client) -> Panel {
        let (up, others) = self.count_up(nodes);
        let describe = |needed: usize| {
            let how = match () {
                () if up >= needed => "works",
                () if up + others >= needed => "works, with stand-ins",
                () => "must wait",
            };
            (how, ": ", needed, " needed, ", up, " up")
        };
        let (r, w, n) = (client.r, client.w, self.n);
        // A read quorum must overlap the write quorums of all clients.
        let writers =
            nodes.up().filter_map(|(_, part)| if let Part::Client(own) = part { Some(own.w) } else { None });
        let least = writers.fold(w.min(self.least_stored_w(nodes)), u8::min);
        let [is, sign] = match (self.meet(r, least), self.stand_ins().next()) {
            (true, None) => ["yes: ", " > "],
            (true, Some(_)) => ["not if a stand-in is counted, although ", " > "],
            (false, _) => ["no: ", " ≤ "],
        };
        let meet = (is, r, " + ", least, sign, n);
        let facts = [
            Fact::new("a read", describe(self.needs(client, true))),
            Fact::new("a write", describe(self.needs(client, false))),
            Fact::new("quorums overlap", meet),
        ];
        Panel::facts("Availability, ignoring partitions", Kept::Volatile, facts)
    }

    fn answers(&self, client: &Client, round: &Round) -> QuorumView {
        let homes = (0..self.n).map(NodeId::at);
        let others = self.stand_ins().filter(|id| round.has_heard(*id));
        let answer = |node| if round.has_heard(node) { Answer::Yes } else { Answer::Awaited };
        QuorumView {
            purpose: if round.stores { "acknowledgements" } else { "replies" }.into(),
            kept: Kept::Volatile,
            notches: homes.chain(others).map(|node| Notch { node, answer: answer(node) }).collect(),
            threshold: Threshold::Of(if round.stores { client.w } else { client.r }.into()),
        }
    }

    /// Returns the current ABD phase of each operation in progress; empty without ABD.
    pub(super) fn phase_tracks(&self, nodes: &Nodes<Self>) -> Vec<PhaseTrack> {
        let track = |(id, part): (NodeId, &Part)| {
            let Part::Client(client) = part else { return None };
            let round = client.round.as_ref()?;
            let does = if matches!(round.wish.1, Call::Get { .. }) { "reads" } else { "writes" };
            Some(PhaseTrack::new(
                format!("{} {does}", nodes.say(id)),
                &["query", "propagate"],
                Some(usize::from(round.stores)),
            ))
        };
        nodes.up().filter_map(track).filter(|_| self.versions == Versions::Abd).collect()
    }
}

fn disk(memory: &Memory) -> Panel {
    let knows = Fact::new("version vector", memory.knows.phrase());
    let has_clock = memory.knows != VectorClock::default();
    Panel::facts(
        "On disk",
        Kept::Durable,
        [Fact::new("rounds", memory.rounds)].into_iter().chain(has_clock.then_some(knows)),
    )
}
