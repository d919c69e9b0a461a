//! Gossip: Demers et al., *Epidemic algorithms for replicated database maintenance* (1987); Karp et al., *Randomized rumor
//! spreading* (2000).
//!
//! # Epidemic dissemination
//!
//! One node has an update, and no coordinator tracks who needs it. Once a round, each node contacts a few peers chosen at random. Nodes
//! that have the update are *infected*, and the others *susceptible*. The spread is exponential at first, so push reaches a thousand nodes
//! in about sixteen rounds. Crashes only slow it down, as long as a running node has the update.
//!
//! # Push and pull
//!
//! With *push*, infected nodes send the update; with *pull*, every node asks for it. Push is slow at the end, when most messages are
//! redundant. Pull is quick at the end but erratic at the start, because the first node must wait to be asked. Push-pull is quick
//! throughout (1987 §1.3; 2000).
//!
//! # Rumour mongering
//!
//! Gossip that never stops costs messages for ever. With *rumour mongering*, a node loses interest after enough "I know" replies
//! (1987 §1.4). A few nodes may then never get the update: the *residue*. Instead of counting replies a node may toss a coin, or count
//! the messages it sends, whatever the replies (*blind*).
//!
//! # Digests
//!
//! A pulling node sends its version numbers, and gets only what is newer. It must not record a version before it has the update itself:
//! if that message were lost, no node would ever send it again.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod conditions;
mod message;
mod meta;
mod node;
mod properties;
mod rules;
mod scenarios;
mod spread;
mod state;
mod theory;
mod tour;

use message::Msg;
pub use meta::Gossip;
use playground_engine::id::NodeId;
use playground_engine::measure::Disturbances;
use playground_engine::param::Params;
use playground_engine::protocol::{
    Cast, Cell, Checks, Ctx, Meta, Nodes, Operation, Property, Protocol, Reads, Role, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::value::{Say, or};
use playground_engine::view::{Kept, Lens, MarkKind, MessageLook, NodeView, Panel, Rank, Tone};
use properties::Ghost;
use state::{Item, Known, Mode, News, Node, Topic};

impl Protocol for Gossip {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        subject: |_, past| annotations::subject(past),
        annotate: |_, past, frame| annotations::annotate(past, frame),
        message_label: |_, msg, roster| Some(annotations::message_label(msg).say(roster)),
        // A message that carries an update has the colour of the infected nodes. Other messages are grey.
        message_look: |_, msg| {
            Some(MessageLook::new(matches!(msg, Msg::Tell { .. } | Msg::Answer { .. }).then_some(Tone::A)))
        },
        overview: |protocol, nodes, so_far| protocol.spread(nodes, so_far.marks, so_far.now),
        gauges: &properties::GAUGES,
        expected_gauge: |protocol, gauge, after_us| {
            (gauge == properties::INFECTED).then(|| protocol.epidemic(after_us))?
        },
        theory_applies: Self::theory_applies,
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        role_reads: Reads::OwnNode,
        unused_marks: &[MarkKind::Elected],
        ..Words::DEFAULT
    };

    type State = Node;
    type Msg = Msg;
    type Timer = ();
    type Durable = [Known; 3];
    type Ghost = Ghost;

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("g"), self.n)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, known: [Known; 3]) -> Node {
        ctx.pace((), self.round_us);
        let mut node = Node { known, claims: known.map(|known| known.version), ..Node::default() };
        if self.begins && ctx.me() == NodeId(0) && known == [Known::default(); 3] {
            node.learn(Item { topic: Topic::Weather, version: 1, news: News::Rain });
        }
        node
    }

    fn durable(&self, node: &Node) -> [Known; 3] {
        node.known
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, from: NodeId, msg: Msg) {
        self.on_heard(ctx, node, from, msg);
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, (): ()) {
        self.on_round(ctx, node);
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, node: &mut Node, operation: &Operation) {
        self.on_news(ctx, node, operation);
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        let known = match nodes.cell(id) {
            Cell::Up(node) => &node.known,
            Cell::Down(known) => known,
        };
        let newest = known
            .iter()
            .zip(Topic::ALL)
            .filter(|(known, _)| known.version > 0)
            .max_by_key(|(known, _)| known.version);
        let view = match newest.and_then(|(known, _)| Some((known.is_hot, known.news?))) {
            Some((false, news)) if self.mode == Mode::Rumour => {
                NodeView::new("lost interest").ranked(Rank::Tries).headline("news", news)
            }
            Some((_, news)) => NodeView::new("infected").ranked(Rank::Leads).headline("news", news),
            None => NodeView::new("susceptible"),
        };
        if !lens.panels {
            return view;
        }
        let row = |(known, topic): (&Known, &Topic)| {
            let interest = match (known.is_hot, self.mode) {
                (true, Mode::Pull) => "tells it if asked",
                (true, _) => "tells it",
                (false, _) => "–",
            };
            (*topic, or(known.news, "–"), known.version, interest)
        };
        let rows = known.iter().zip(Topic::ALL).map(row);
        view.with(Panel::table("What it knows", Kept::Durable, ["about", "news", "version", "does"], rows))
    }

    fn timer_label(&self, (): ()) -> &'static str {
        "next round"
    }
}

impl Gossip {
    fn theory_applies(&self, id: &str, disturbances: &Disturbances) -> bool {
        // The theoretical curve assumes the default latency, whereas the measures use the current latency.
        disturbances.is_none() && (id != properties::INFECTED || disturbances.initial_latency_changes == 0)
    }
}
