//! Network partitions and the CAP theorem. "Pick two of C, A, P" is the classic misreading: partitions happen whether one likes it or
//! not, and only then does a system have to choose (Brewer 2012).
//!
//! # The problem
//!
//! A partition splits servers into sides that cannot reach each other. A client asks one side to write. If that side accepts, the
//! other may accept a conflicting write (*split brain*): the copies are no longer *consistent*. If it refuses, the system is not
//! *available* to this client. There is no third option (Gilbert and Lynch 2002). Without a partition, a system can be both.
//!
//! # Sides
//!
//! Servers send each other heartbeats. A server that misses several is considered unreachable; nobody can tell whether it has crashed
//! or is cut off. A heartbeat says whom its sender hears, so a link that works in one direction only does not count. If a side has no
//! leader, the server that reaches the most others stands for election; the lowest number breaks a tie. So a bridge that reaches two
//! sides leads both.
//!
//! # Policies
//!
//! The four policies differ in one thing: whose votes a leader needs, both to be elected and for each write.
//!
//! *Every side*: only its own. Each side elects a leader, which accepts writes at once. Until then, a server forwards writes to a
//! leader that it cannot reach, or refuses them, so this is not yet availability as Gilbert and Lynch define it. With `local-writes`
//! it is: every server accepts writes itself, and they can conflict even without a partition.
//!
//! *Majority*: those of more than half of the servers. Two sides cannot both have a majority, but it may be that neither has.
//!
//! *Witness*: there is one more voter if the number of servers is even. It stores the version of the data but not the data
//! (Pâris, *Voting with witnesses*, 1986), so it never helps a side that has missed a write.
//!
//! *Fencing*: only that of the shared storage. It cannot know which side is right, so it accepts the newest leader and refuses
//! older ones (Kleppmann 2016). An old leader finds out when it writes.
//!
//! Each leader has an *epoch* that is newer than any it knows. Voters reject older epochs from then on, and send their copies. The
//! leader continues from the newest copy, as in Paxos (Lamport 2001), here with the whole copy in place of one value.
//!
//! # After healing
//!
//! Where one leader at a time writes, the newest copy is right. With *every side*, copies are merged. A write replaces those that its
//! server had seen. Concurrent writes are in conflict: either the last writer wins, and an acknowledged write is lost, or all are
//! kept as siblings until a client writes again.
//!
//! [`Meta::simplifications`] lists what is left out.
//!
//! `state` holds the nodes' state and [`writes`] a copy of the data; `server` finds sides and leaders, `writing` accepts and merges.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod client;
mod conditions;
mod figure;
mod message;
mod meta;
mod properties;
mod rules;
mod scenarios;
mod server;
mod state;
mod tour;
mod view;
pub mod writes;
mod writing;

use message::Msg;
pub use meta::{Merge, Partition, Policy};
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::parts;
use playground_engine::protocol::{
    Cast, Checks, Ctx, Meta, Nodes, Property, Protocol, Reads, Role, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::value::Say;
use playground_engine::view::{Lens, NodeView};
use properties::Ghost;
use state::{Client, Server, Timer};

const SERVER: Role = Role::server("n");
const WITNESS: Role = Role::server("w").in_band(1);
const STORAGE: Role = Role::server("s").in_band(1);
const CLIENT: Role = Role::client("c");

parts! { Partition: Part, Disk;
    /// A server, the witness or the storage.
    Server(Box<Server>) = SERVER | WITNESS | STORAGE;
    /// A client, which sends writes.
    Client(Client) = CLIENT;
}

type Cx<'a, 'c> = &'a mut Ctx<'c, Partition>;

impl Partition {
    fn servers(&self) -> ServerSet {
        ServerSet::range(0, self.servers)
    }

    /// The servers, and the witness or the storage.
    fn members(&self) -> ServerSet {
        let more = usize::from(matches!(self.policy, Policy::Witness | Policy::Fencing));
        ServerSet::range(0, self.servers + more)
    }

    fn is_witness(&self, id: NodeId) -> bool {
        self.policy == Policy::Witness && id.index() == self.servers
    }

    /// The nodes whose votes count.
    fn voters(&self) -> ServerSet {
        match self.policy {
            Policy::Witness if self.servers.is_multiple_of(2) => self.members(),
            Policy::Fencing => self.members().minus(self.servers()),
            _ => self.servers(),
        }
    }

    /// Returns the number of votes that a leader needs, both to be elected and for each write.
    fn needed(&self) -> usize {
        match self.policy {
            Policy::EverySide | Policy::Fencing => 1,
            _ if self.takes_half => (self.voters().count() / 2).max(1),
            _ => self.voters().majority(),
        }
    }
}

impl Protocol for Partition {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![figure::figure(protocol, past)],
        figure_steps: |_| figure::STEPS,
        subject: |_, past| annotations::subject(past),
        annotate: annotations::annotate,
        message_label: |_, msg, roster| Some(annotations::message_label(msg).say(roster)),
        overview: |protocol, nodes, so_far| protocol.writes(nodes, so_far.marks),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[("server", "n")],
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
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
        let has = |policy| usize::from(self.policy == policy);
        let (witness, storage) = (has(Policy::Witness), has(Policy::Fencing));
        Cast::new([(SERVER, self.servers), (WITNESS, witness), (STORAGE, storage), (CLIENT, self.clients)])
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        self.view_of(nodes, id)
    }
}
