//! A distributed lock with a lease: Gray and Cheriton, *Leases* (1989); Burrows, *The Chubby lock service* (2006);
//! Kleppmann, *How to do distributed locking* (2016); Redis, *Distributed locks* (Redlock).
//!
//! # The problem
//!
//! Clients share something that only one of them may change at a time. A *lock service* says whose turn it is. A client that
//! crashes would keep the lock forever, so it is granted for a limited time: a *lease* (1989 §2). The holder extends its lease
//! while it works; once a lease has expired, another client may get the lock.
//!
//! # The trap
//!
//! A client can be paused, by its garbage collector or by its host, for longer than its lease. It does not notice. When it
//! resumes, it believes that it still holds the lock, and writes, while somebody else writes too. No check of a clock
//! prevents this: the pause, or a slow network, may come after the check (2016).
//!
//! # Fencing
//!
//! Each grant of the lock comes with a *fencing token*, a number that increases. The client sends the token with
//! each write, and the storage rejects a token lower than the highest it has seen (2006 §2.4, "sequencer"; 2016). So once a
//! later holder has written, the storage keeps out the writes of earlier ones, whatever clients believe. Until then it has seen no
//! higher token, and stores a write whose lease is over.
//!
//! # Owners
//!
//! Each request for a lock has a number of its own, and with the client's name that number is the *owner*. The service
//! releases and extends a lock only for its owner: a release that comes late must not take the lock from whoever has it by
//! then (Redis, "compare and delete").
//!
//! # Several locks, several services
//!
//! With one service, clients wait in a queue. The service keeps a wait-for graph over all locks, and a request that would close a
//! cycle is refused at once, since that would be a deadlock. With several services (*Redlock*) a client must get the lock from a
//! majority of them while its lease is still valid; otherwise it releases its grants and tries again later. Each service counts its
//! tokens independently, so the storage cannot compare them.
//!
//! `state` has the nodes' state; `client`, `service` and `storage` are the handlers. `redlock` is what it takes to ask
//! several services. [`Meta::simplifications`] lists where the simulation departs from its sources.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod client;
mod conditions;
mod figure;
mod ghost;
mod message;
mod meta;
mod properties;
mod redlock;
mod rules;
mod scenarios;
mod service;
mod state;
mod storage;
mod tour;
mod view;

use ghost::Ghost;
use message::Msg;
pub use meta::Lock;
use playground_engine::prelude::*;
use state::{Client, Service, Storage, Timer};

const CLIENT: Role = Role::client("c");
const SERVICE: Role = Role::server("l");
const STORAGE: Role = Role::server("s").in_band(1);

parts! { Lock: Part, Disk;
    /// A client, which acquires locks and writes to the storage.
    Client(Client) = CLIENT;
    /// A lock service, which grants locks.
    Service(Service) = SERVICE;
    /// The storage, which holds the values that the locks protect.
    Storage(Storage) = STORAGE;
}

impl Lock {
    /// The lock services.
    fn services(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.cast().of(SERVICE)
    }

    fn is_service(&self, id: NodeId) -> bool {
        (self.clients..self.clients + self.services).contains(&id.index())
    }

    /// Returns how long a client relies on a lease, in microseconds: its length minus Redlock's allowance for clock drift, 1 % plus 2 ms.
    const fn valid_us(&self) -> u64 {
        self.lease_us.saturating_sub(self.lease_us / 100 + 2 * MS)
    }

    fn storage(&self) -> NodeId {
        NodeId::at(self.clients + self.services)
    }
}

impl Protocol for Lock {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        refresh: |protocol, ghost, nodes| ghost.refresh(protocol, nodes),
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![figure::figure(protocol, past)],
        figure_steps: |_| figure::STEPS,
        subject: annotations::subject,
        annotate: annotations::annotate,
        phases: |protocol, nodes| {
            protocol.cast().of(CLIENT).filter_map(|id| view::track(nodes, id)).collect()
        },
        message_label: |_, msg, _| Some(annotations::label(*msg)),
        overview: Self::overview,
        level: Self::standings,
        gauges: &[Gauge {
            id: "waiting",
            title: "Clients waiting for a lock",
            unit: Unit::Count,
            value: |_, nodes, id| Some(Milli::whole(service::waits_for(nodes.playing(id)?).len() as u64)),
        }],
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[
            ("server", "l"),
            ("lock server", "l"),
            ("lock service", "l"),
            ("service", "l"),
            ("storage", "s"),
        ],
        actions: conditions::ACTIONS,
        unused_marks: &[MarkKind::NewTerm],
        ..Words::DEFAULT
    };

    type Msg = Msg;
    type Timer = Timer;
    type Ghost = Ghost;
    handlers!();

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(CLIENT, self.clients), (SERVICE, self.services), (STORAGE, 1)])
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        self.view_of(nodes, id)
    }
}

impl Lock {
    fn overview(&self, nodes: &Nodes<Self>, so_far: SoFar<'_>) -> Vec<Panel> {
        let clients = self.cast().of(CLIENT).map(|id| nodes.say(id)).collect();
        vec![so_far.spans("Who holds the lock on x", clients, &|at, level| {
            view::STANDINGS[(level >> (2 * at) & 3) as usize]
        })]
    }
}
