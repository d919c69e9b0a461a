//! The description of gossip: for catalogue, form and legend.

use super::message::MESSAGES;
use super::state::{Interest, Mode, News, Topic};
use playground_engine::measure::{Evidence, Measure, Setting, Theory, Unit, ratio};
use playground_engine::params;
use playground_engine::protocol::{ArgSpec, MainAction, Meta, OperationKind, Source};
use playground_engine::toolkit::describe::at_servers;
use playground_engine::trace::{Mark, MarkKind};

/// The description of gossip.
pub(super) const META: Meta = Meta {
    group: "Replication",
    question: "How does an update reach every node?",
    without: "One server must update all others, and is a bottleneck.",
    summary: "An update spreads like an epidemic: in each round, nodes exchange it with peers chosen at random, with no coordinator.",
    terms: &[
        ("node|nodes", "A node is one computer in the network."),
        ("round|rounds", "A round is one period of gossip, in which a node contacts peers chosen at random."),
        ("infected", "An infected node has the update, and passes it on."),
        ("susceptible", "A susceptible node has not received the update yet."),
        ("push", "With push, a node that has the update sends it to random peers."),
        ("pull", "With pull, every node asks random peers for updates that it lacks."),
        ("redundant", "A redundant message brings an update to a node that already has it."),
        (
            "residue",
            "The residue is the share of nodes that are still susceptible when a rumour has died out.",
        ),
        (
            "version|versions",
            "A version is a number on an update: on the same topic, the higher one is newer.",
        ),
        ("rebuff|rebuffs", "A rebuff is the reply “I know” from a node that already has the update."),
    ],
    sources: &[
        Source {
            title: "Demers et al.: Epidemic algorithms for replicated database maintenance, 1987",
            url: "https://dl.acm.org/doi/10.1145/41840.41841",
        },
        Source { title: "Pittel: On spreading a rumor, 1987", url: "https://www.jstor.org/stable/2101696" },
        Source {
            title: "Karp et al.: Randomized rumor spreading, 2000",
            url: "https://ieeexplore.ieee.org/document/892324",
        },
    ],
    params: Gossip::PARAMS,
    operations: &[at_servers(
        "hears",
        "Start an update of",
        &[ArgSpec::word::<Topic>("topic"), ArgSpec::word::<News>("news")],
    )
    .of_kind(OperationKind::Write)],
    messages: MESSAGES,
    rules: &[super::rules::RULES],
    twins: Gossip::TWINS,
    measures: MEASURES,
    // The page fills a node with colour if its role has the same name as a mark.
    marks: &[
        (MarkKind::Decided, ["infected", "node infected by another", "nodes infected by others"]),
        (MarkKind::NewTerm, ["news", "news", "news"]),
        (MarkKind::Lost, ["lost interest", "node lost interest", "nodes lost interest"]),
    ],
    switches: &["mode"],
    roles: &["susceptible", "infected", "lost interest"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Start an update", &["hears"]),
        MainAction::crash("Crash a node"),
        MainAction::PARTITION,
    ],
    live_start: "run 1500 ms",
    live_suggestion: "Press “Start an update”. Each node that is infected with the news tells one random peer in each round, until all nodes know it.",
    keywords: &[
        "epidemic protocol",
        "dissemination",
        "rumour mongering",
        "rumor spreading",
        "push",
        "pull",
        "push-pull",
        "fan-out",
        "infected",
        "susceptible",
        "SIR model",
        "eventual consistency",
        "broadcast",
        "Cassandra",
        "Consul",
        "Serf",
        "Dynamo",
        "Riak",
        "Redis Cluster",
    ],
    ..Meta::new("gossip", "Gossip")
};

/// Where the simulation differs from its sources.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "Every node knows all others and picks among them uniformly. There is no membership protocol, topology or connection limit.",
    "Rounds are not synchronised: each node waits between half a round and one and a half. The formulas assume many nodes, and the \
     one for rounds assumes synchronous rounds, so they are approximations.",
    "Versions come from one global counter, like timestamps of perfectly synchronised clocks. The later update always wins, and there are no ties.",
    "The chart’s logistic model for push is n / (1 + (n − 1) e^(−rt)), with t in rounds. The rate r is a little below 1, because \
     messages take time.",
    "There are three topics and no deletions. Push sends all that a node knows; pull sends one version for each topic.",
    "Rumour mongering only pushes, and nothing repairs its residue. Demers et al. back it up with anti-entropy.",
];

params! {
    /// Gossip, with its parameters.
    pub struct Gossip;
    count n = 16 (2..=1_000), "n", "Nodes", "How many nodes there are.";
    count fanout = 1 (1..=8) at_most "n", "fanout", "Fan-out", "How many peers a node contacts in each round.";
    choice mode: Mode, "mode", "Dissemination",
        "Push: infected nodes send the update. Pull: every node asks for updates. Push-pull: both. Rumour mongering: nodes push until they lose interest.";
    number rebuffs = 3 (1..=10) unit "", "rebuffs", "Stopping limit k", "For rumour mongering: how many “I know” replies a node gets before it loses interest or, if blind, how many messages it sends. With a coin, this is the mean.";
    ms round_us = 100 (10..=60_000), "round-ms", "Round", "The mean time between two rounds of a node.";
    flag begins = true, "begin", "Begin with news", "The first node starts with the news that it is raining. Otherwise you must give a node some news.";
    twin stops_at_once breaks "stops-by-rule" + ("mode", 3), "twin-tell-once", "Tell once", "With rumour mongering, a node loses interest after its first round.";
    twin takes_older breaks "never-older", "twin-take-older", "Ignore versions", "A node accepts an update without checking that its version is newer.";
    twin claims_early breaks "claims-what-it-has" + ("mode", 2), "twin-claim-early", "Record versions early",
        "With pull or push-pull, a node records a peer’s version numbers before it has received the updates.";
    choice interest: Interest, "interest", "Stopping rule",
        "For rumour mongering. Feedback counts “I know” replies; blind counts every message sent. A counter stops after k of them; a coin stops at each with probability 1/k.";
}

impl Gossip {
    /// Returns the same protocol among `n` nodes. Unlike the parameter, this has no upper limit.
    #[must_use]
    pub fn with_nodes(self, n: usize) -> Self {
        Self { n, ..self }
    }
}

const MEASURES: &[Measure] = &[ROUNDS, RESIDUE];

const RESIDUE: Measure = Measure {
    id: "residue",
    title: "Residue (nodes never reached)",
    unit: Unit::Share,
    text: "The share of nodes that are still susceptible when the rumour has died out. Only for a run with a single update. \
           The theory assumes fan-out 1, no faults and many nodes; with feedback, replies within half a round; if blind, k above 1.",
    value: residue,
    theory: Some(Theory {
        formula: "s = e^(−m(1 − s)); m = k + 1 with feedback, k if blind",
        value: expected_residue,
    }),
};

fn expected_residue(setting: &Setting<'_>) -> Option<f64> {
    Gossip::read(setting).expected_residue(setting.delay_us())
}

/// Returns the marks of the nodes that the first update infected.
fn first_news<'a>(run: &Evidence<'a>) -> impl Iterator<Item = &'a Mark> + use<'a> {
    let first =
        run.marks.iter().find(|mark| mark.kind == MarkKind::NewTerm).filter(|_| run.params.get("begin") == 0);
    let number = first.map_or(1, |mark| mark.number);
    run.marks.iter().filter(move |mark| mark.kind == MarkKind::Decided && mark.number == number)
}

const ROUNDS: Measure = Measure {
    id: "rounds-until-all-know",
    title: "Rounds until all are infected",
    unit: Unit::Count,
    text: "The rounds from the first update until it has reached every node. The theory assumes push with fan-out 1, no faults, at least 8 nodes, and a latency of at most a quarter of a round.",
    value: |run| {
        let told = || run.marks.iter().find(|mark| mark.kind == MarkKind::NewTerm).map(|mark| mark.at);
        let began = if run.params.is_on("begin") { playground_engine::time::Time(0) } else { told()? };
        let last = first_news(run).nth(run.params.get("n") as usize - 2)?;
        ratio(last.at.since(began), run.params.get("round-ms") * 1_000)
    },
    theory: Some(Theory {
        formula: "log2 n + ln n",
        value: |setting| Gossip::read(setting).expected_rounds(setting.delay_us()),
    }),
};

/// Returns the fraction of nodes that never received the update; `None` unless the run had exactly one update and it
/// has stopped spreading.
fn residue(run: &Evidence<'_>) -> Option<f64> {
    let (n, heard) = (run.params.get("n"), 1 + first_news(run).count() as u64);
    let is_only_news = run.marked(MarkKind::NewTerm) + run.params.get("begin") == 1;
    ratio(n - heard.min(n), n).filter(|_| is_only_news && run.marked(MarkKind::Lost) >= heard)
}
