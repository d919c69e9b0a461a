//! The views of clients, services and the storage. A client shows its belief beside the truth.

use super::ghost::holder;
use super::service::waits_for;
use super::state::{Client, Hold, Item, Lease, Service, Storage};
use super::{Disk, Lock, Part};
use playground_engine::prelude::*;
use playground_engine::toolkit::wait_for;
use playground_engine::value::{listed, or};
use playground_engine::view::Tint;

/// The label and tint of each state in the chart of lock holders: idle, waiting, holding, or wrongly believing to hold the lock.
pub(super) const STANDINGS: [Option<(&str, Tint)>; 4] = [
    None,
    Some(("waits", Tint::Plain)),
    Some(("holds it", Tint::Strong)),
    Some(("only believes so", Tint::Wrong)),
];

impl Lock {
    /// Returns each client's state for lock x, packed as two bits per client: the state's index in [`STANDINGS`].
    pub(super) fn standings(&self, nodes: &Nodes<Self>) -> u64 {
        let truth = holder(self, nodes, 0).map(|owner| owner.client);
        let standing = |id| match nodes.playing::<Client>(id).map(|client| client.holds[0]) {
            _ if truth == Some(id) => 2,
            Some(Hold::Held { .. }) => 3,
            hold => u64::from(matches!(hold, Some(Hold::Asking { .. }))),
        };
        (0..self.clients).map(|at| standing(NodeId::at(at)) << (2 * at)).sum()
    }

    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(Part::Client(client)) => self.client_view(nodes, client),
            Cell::Up(Part::Service(service)) => {
                let mut view = service_view(&service.leases, Some(service));
                view.panels.extend(wait_for::graph(&waits_for(service), nodes.roster()));
                view
            }
            Cell::Up(Part::Storage(storage)) | Cell::Down(Disk::Storage(storage)) => {
                self.storage_view(storage)
            }
            Cell::Down(Disk::Service(leases)) => service_view(leases, None),
            Cell::Down(Disk::Client(requests)) => NodeView::new("client").with(client_disk(*requests)),
            Cell::Down(Disk::Empty) if id == self.storage() => self.storage_view(&Storage::default()),
            Cell::Down(Disk::Empty) if self.is_service(id) => service_view(&Default::default(), None),
            Cell::Down(Disk::Empty) => NodeView::new("client"),
        }
    }

    fn storage_view(&self, storage: &Storage) -> NodeView {
        let mut fence = vec![Fact::new("late writes refused", storage.refused)];
        if self.is_unfenced || !self.has_tokens() {
            fence.push(Fact::new("tokens", "not checked: the table shows that of the last write"));
        }
        stored_view(storage).with(Panel::facts("Fencing", Kept::Durable, fence))
    }

    fn client_view(&self, nodes: &Nodes<Self>, client: &Client) -> NodeView {
        let mut view = NodeView::new("idle");
        let mut rows = vec![];
        for (&lock, hold) in Item::ALL.iter().zip(&client.holds) {
            let truth = holder(self, nodes, lock as usize);
            let is_so = or(truth.map(|owner| owner.client), "nobody");
            let (mut token_told, mut until_told) = ("–".phrase(), "–".phrase());
            let role = match hold {
                Hold::Free => "idle",
                Hold::Asking { .. } => "waits",
                Hold::Releasing { .. } => "gives back",
                Hold::Held { token, until, owner, .. } => {
                    (token_told, until_told) = (token.phrase(), until.phrase());
                    view = view.headline("lock", (lock, " · token ", *token));
                    if truth == Some(*owner) {
                        view = view.ranked(Rank::Leads);
                        "holder"
                    } else {
                        let (thinks, truth) = (("I hold ", lock), (is_so.clone(), " holds ", lock));
                        view = view.ranked(Rank::Tries).believes(thinks, truth);
                        "wrongly sure"
                    }
                }
            };
            let is_held = matches!(hold, Hold::Held { .. });
            if is_held || *hold != Hold::Free && view.rank == Rank::Plain {
                view = NodeView { role: role.into(), quorum: self.grants(hold, &nodes.say(lock)), ..view };
            }
            rows.push((lock, role, is_so, token_told, until_told));
        }
        let columns = ["lock", "believes", "actual holder", "token", "lease until"];
        view.panels = vec![Panel::table("Locks", Kept::Volatile, columns, rows)];
        view.panels.extend(view.quorum.clone().map(Panel::Quorum));
        if let Some(write) = client.write {
            let what = (write.lock, " ← ", write.value, ", token ", write.token);
            view = view.with(Panel::facts("Write", Kept::Volatile, [Fact::new("not answered yet", what)]));
        }
        view.with(client_disk(client.requests))
    }
}

/// Returns the phase that client `id` believes it is in. If it uses both locks, returns the earlier phase.
pub(super) fn track(nodes: &Nodes<Lock>, id: NodeId) -> Option<PhaseTrack> {
    let client = nodes.playing::<Client>(id)?;
    let phase = |hold: &Hold| match hold {
        Hold::Free => None,
        Hold::Asking { .. } => Some(0),
        Hold::Held { .. } => Some(1 + usize::from(client.write.is_some())),
        Hold::Releasing { .. } => Some(3),
    };
    let current = Some(client.holds.iter().filter_map(phase).min()?);
    Some(PhaseTrack::new(nodes.say(id), &["acquire", "hold", "write", "release"], current))
}

fn client_disk(requests: u32) -> Panel {
    Panel::facts("On disk", Kept::Durable, [Fact::new("requests so far", requests)])
}

fn service_view(leases: &[Lease; 2], service: Option<&Service>) -> NodeView {
    let holder = |lease: &Lease| or(lease.owner.map(|owner| owner.client), "–");
    let row = |(&lock, lease): (&Item, &Lease)| (lock, holder(lease), lease.token);
    let rows = Item::ALL.iter().zip(leases).map(row);
    let view = NodeView::new("lock service").headline("holder", holder(&leases[0])).with(Panel::table(
        "Leases",
        Kept::Durable,
        ["lock", "holder", "token"],
        rows,
    ));
    let Some(service) = service else { return view };
    let line = |(lock, label): (usize, &'static str)| {
        let waiting: Vec<_> = service.lines[lock].iter().map(|(owner, _)| owner.client).collect();
        Fact::new(label, listed(waiting, "nobody"))
    };
    view.with(Panel::facts("Waiting", Kept::Volatile, ["x", "y"].into_iter().enumerate().map(line)))
}

fn stored_view(storage: &Storage) -> NodeView {
    let mut view = NodeView::new("storage");
    if let Some((value, _)) = storage.objects[0].value {
        view = view.headline("x =", value);
    }
    let rows = Item::ALL.iter().zip(&storage.objects).map(|(&lock, object)| {
        let (value, by) = object.value.map(|(value, owner)| (value, owner.client)).unzip();
        (lock, or(value, "–"), or(by, "–"), object.fence)
    });
    view.with(Panel::table("Stored", Kept::Durable, ["what", "value", "written by", "highest token"], rows))
}
