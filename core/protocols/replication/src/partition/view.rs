//! The panels of servers and clients, with the answer to each write and its outcome.

use super::client::WISHES_MAX;
use super::properties::disk_of;
use super::state::{Answer, Client, Office, Server, ServerDisk};
use super::writes::{Dish, Write, Writes};
use super::{Disk, Part, Partition, Policy};
use playground_engine::id::{NodeId, OperationId};
use playground_engine::protocol::{Cell, Nodes};
use playground_engine::trace::{Mark, MarkKind};
use playground_engine::value::Say;
use playground_engine::view::{self, Fact, Kept, Lead, NodeView, Notch, Panel, QuorumView, Rank, Threshold};

/// The answers and outcomes of writes that the panel of totals counts.
const COUNTED: [&str; 5] = ["accepted", "refused", "lost", "in conflict", "no answer"];

/// A client's write: the dish, the client, the answer, and the fate of the write.
type Wish = (Dish, NodeId, &'static str, &'static str);

impl Partition {
    /// Returns the true state of the data, which no single node may see: the merge of all copies with every-side, or
    /// else the newest copy among the voters.
    pub(super) fn truth(&self, nodes: &Nodes<Self>) -> Writes {
        let mut all = Writes::default();
        for id in self.voters().iter().filter(|id| !self.is_witness(*id)) {
            let Some(ServerDisk { writes, .. }) = disk_of(nodes, id) else { continue };
            if self.policy == Policy::EverySide {
                all.join(writes, false);
            } else if writes.version > all.version {
                all = writes.clone();
            }
        }
        all
    }

    /// Returns the writes of all clients, in the order of their requests.
    fn wishes(&self, nodes: &Nodes<Self>) -> Vec<((OperationId, Answer), Wish)> {
        let (truth, mut rows) = (self.truth(nodes), vec![]);
        for (id, cell) in nodes.iter() {
            let (Cell::Up(Part::Client(Client { wishes, .. })) | Cell::Down(Disk::Client(wishes))) = cell
            else {
                continue;
            };
            for wish in wishes {
                let (answer, fate) = match wish.answer {
                    Answer::None => ("no answer", "nobody can say"),
                    Answer::Refused => ("refused", "never written"),
                    Answer::Accepted(dot) => ("accepted", truth.fate(dot)),
                };
                let row = (wish.dish, id, answer, fate);
                rows.push(((wish.operation, wish.answer), row));
            }
        }
        rows.sort_by_key(|((operation, _), _)| *operation);
        rows
    }

    /// Returns the view of client `id`. Every client's view lists the writes of all clients.
    fn client_view(&self, nodes: &Nodes<Self>, id: NodeId) -> NodeView {
        let wishes = self.wishes(nodes);
        let mut view = NodeView::new("client");
        if let Some(&(_, (dish, _, _, fate))) = wishes.iter().rfind(|(_, (_, by, ..))| *by == id) {
            view = view.headline("wants", dish);
            if fate == "lost" {
                view = view.believes(("lunch will be ", dish), (dish, " is lost"));
            }
        }
        view.panels.extend(self.writes(nodes, &[]));
        view
    }

    /// Returns two panels on all clients' writes: totals, and a table. Each row links to the step that lost the
    /// write, or else to its request.
    pub(super) fn writes(&self, nodes: &Nodes<Self>, marks: &[Mark]) -> Vec<Panel> {
        let wishes = self.wishes(nodes);
        let count = |word: &'static str| {
            let is_it = |(_, (.., answer, fate)): &&(_, Wish)| *answer == word || *fate == word;
            Fact::new(word, wishes.iter().filter(is_it).count())
        };
        let (counts, columns) = (COUNTED.map(count), ["write", "by", "answer", "outcome"]);
        let lead = |&((asked, answer), (_, to, ..)): &(_, Wish)| {
            let is_loss = |mark: &&Mark| {
                mark.kind == MarkKind::Lost
                    && matches!(answer, Answer::Accepted(dot) if dot.number() == mark.number)
            };
            marks.iter().find(is_loss).map_or(Lead::Asked(asked), |mark| Lead::Told { step: mark.step, to })
        };
        let writes = Panel::table("Writes", Kept::Durable, columns, wishes.iter().map(|(_, row)| *row))
            .leading(wishes.iter().map(lead));
        let aim = Fact::new(
            "aims to be",
            if self.policy == Policy::EverySide { "available" } else { "consistent" },
        );
        // The totals count the replies that clients received. The marks count what servers accepted, including writes
        // that a client has dropped from its full list.
        let answers = |answer: fn(Answer) -> bool| wishes.iter().filter(|((_, own), _)| answer(*own)).count();
        let decided = marks.iter().filter(|mark| mark.kind == MarkKind::Decided).count();
        let unheard = decided
            .saturating_sub(answers(|own| matches!(own, Answer::Accepted(_))))
            .min(answers(|own| own == Answer::None));
        let unheard = (unheard > 0 && wishes.len() < WISHES_MAX)
            .then(|| Fact::new("accepted, reply not received", unheard));
        vec![
            Panel::facts("Write totals", Kept::Durable, counts.into_iter().chain(unheard).chain([aim])),
            writes,
        ]
    }

    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId) -> NodeView {
        let Some(disk) = disk_of(nodes, id).filter(|_| self.members().has(id)) else {
            // A server whose disk was wiped has nothing to show.
            return if self.members().has(id) {
                NodeView::new("crashed")
            } else {
                self.client_view(nodes, id)
            };
        };
        let server = if let Some(Part::Server(server)) = nodes.state(id) { Some(&**server) } else { None };
        let (role, rank) = match server {
            _ if self.is_witness(id) => ("witness", Rank::Plain),
            _ if !self.servers().has(id) => ("storage", Rank::Plain),
            Some(Server { office: Office::Leads { .. }, .. }) => ("leader", Rank::Leads),
            Some(Server { office: Office::Asks { .. }, .. }) => ("candidate", Rank::Tries),
            Some(server) if server.leader(id).is_none() => ("leaderless", Rank::Plain),
            _ => ("follower", Rank::Plain),
        };
        let mut view = NodeView::new(role).ranked(rank);
        view = if self.is_witness(id) {
            view.headline("epoch", disk.epoch)
        } else {
            view.headline("lunch", disk.writes.phrase())
        };
        if let Some(server) = server {
            let facts = [
                Fact::new("hears", server.side),
                Fact::new("leader", server.leader(id)),
                Fact::new("epoch", disk.epoch),
            ];
            view = view.with(Panel::facts("Connectivity", Kept::Volatile, facts));
            if let Some(votes) = self.votes(server) {
                view = view.with(Panel::Quorum(votes));
            }
            let leads =
                |other: &NodeId| matches!(nodes.state(*other), Some(Part::Server(server)) if server.leads());
            let other = self.servers().without(id).iter().find(leads);
            if let Some(other) = other.filter(|_| server.leads()) {
                view = view.believes("I am the only leader", (other, " is also a leader"));
            }
        }
        let row = |write: Write| (write.dish, write.dot.by, write.at, disk.writes.fate(write.dot));
        let columns = ["write", "leader", "timestamp", "status"];
        view.with(Panel::table(
            "Stored writes",
            Kept::Durable,
            columns,
            disk.writes.register.values().map(row),
        ))
    }

    /// Returns the quorum that a server is collecting: a candidate's votes, or the voters that have stored a leader's
    /// oldest pending write.
    fn votes(&self, server: &Server) -> Option<QuorumView> {
        let (purpose, yes) = match &server.office {
            Office::Asks { yes, .. } => ("votes", *yes),
            Office::Leads { pending, .. } => ("write confirmed", pending.first()?.stored),
            Office::None => return None,
        };
        let answer = |node| if yes.has(node) { view::Answer::Yes } else { view::Answer::Awaited };
        let notch = |node| Notch { node, answer: answer(node) };
        let (notches, threshold) = (self.voters().iter().map(notch).collect(), Threshold::Of(self.needed()));
        Some(QuorumView { purpose: purpose.into(), kept: Kept::Volatile, notches, threshold })
    }
}
