//! The description of Paxos: for catalogue, form and legend.

use super::message::{MESSAGES, Word};
use super::rules;
use playground_engine::linearizability::ModelKind;
use playground_engine::measure::consensus::Delays;
use playground_engine::measure::{Setting, consensus_time_p50};
use playground_engine::prelude::*;
use playground_engine::protocol::{MainAction, Objects};
use playground_engine::toolkit::describe::at_servers;

/// The description of Paxos.
pub(super) const META: Meta = Meta {
    group: "Consensus",
    question: "How do nodes agree on one value?",
    without: "Different nodes decide on different values.",
    summary: "Proposers compete to get one value chosen. Any two majorities of acceptors overlap, so a chosen value never changes.",
    terms: &[
        (
            "proposer|proposers",
            "A proposer is a node that tries to get a value chosen by asking the acceptors.",
        ),
        (
            "acceptor|acceptors",
            "An acceptor is a node that votes on values, and must remember what it has promised and accepted.",
        ),
        (
            "learner|learners",
            "A learner is a node that does not vote, and only finds out which value is chosen.",
        ),
        (
            "ballot|ballots",
            "A ballot is one numbered attempt to get a value chosen; 1.p1 is round 1 of proposer p1.",
        ),
        (
            "promise|promises|promised",
            "A promise is an acceptor’s commitment to accept no lower ballot. It reports the proposal that the acceptor last \
         accepted.",
        ),
        ("prepare", "A prepare request starts phase 1 of a ballot: it asks the acceptors for a promise."),
        (
            "accept|accepts|accepted",
            "To accept a value is to vote for it in a ballot; it takes a majority of such votes to choose it.",
        ),
        ("chosen", "A value is chosen once a majority of the acceptors has accepted it in the same ballot."),
    ],
    sources: &[
        Source {
            title: "Lamport: Paxos Made Simple, 2001",
            url: "https://lamport.azurewebsites.net/pubs/paxos-simple.pdf",
        },
        Source {
            title: "Lamport: The Part-Time Parliament, 1998",
            url: "https://lamport.azurewebsites.net/pubs/lamport-paxos.pdf",
        },
        Source {
            title: "Fischer, Lynch, Paterson: Impossibility of Distributed Consensus with One Faulty Process, 1985",
            url: "https://doi.org/10.1145/3149.214121",
        },
    ],
    params: Paxos::PARAMS,
    given: Some(super::given::ROWS),
    operations: &[
        at_servers("propose", "Propose", &[ArgSpec::word::<Word>("value")]).of_kind(OperationKind::Write)
    ],
    messages: MESSAGES,
    rules: &[rules::ALL],
    objects: Some(Objects { model: ModelKind::Consensus, initial: 0 }),
    twins: Paxos::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Decided, ["chosen", "time a value was seen chosen", "times a value was seen chosen"]),
        (MarkKind::NewTerm, ["new ballot", "new ballot", "new ballots"]),
    ],
    roles: &["proposer", "acceptor", "learner"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Propose", &["propose"]).at("p"),
        MainAction::crash("Crash an acceptor").at("a"),
        MainAction::PARTITION,
        MainAction::START_AGAIN,
    ],
    live_params: &[("propose-within-ms", 0)],
    live_suggestion: "Press “Propose”, and again once apple is accepted. The second ballot outranks the first, but must adopt apple: only one value is chosen.",
    keywords: &[
        "consensus",
        "agreement",
        "single-decree Paxos",
        "Synod",
        "Lamport",
        "ballot",
        "proposal number",
        "proposer",
        "acceptor",
        "learner",
        "majority",
        "quorum",
        "livelock",
        "duelling proposers",
        "FLP",
        "Cassandra",
        "lightweight transactions",
    ],
    ..Meta::new("paxos", "Paxos")
};

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "Each node plays one role. In real systems one process is usually proposer, acceptor and learner at once.",
    "One value is chosen, from a short list of words. Multi-Paxos chooses a whole log of values.",
    "No distinguished proposer is elected (Lamport 2001 §2.4). Proposers that compete back off for a random time instead.",
    "A proposer sends both phases to all acceptors, not just to a majority, and each acceptor tells every learner what it \
     accepts.",
    "An acceptor replies when it refuses a request, which the paper allows as an optimisation. It also answers a repeated \
         prepare for the ballot that it has promised.",
    "Disk writes and computation take no time, so all latency comes from the network.",
];

params! {
    /// Paxos with its parameters read.
    pub struct Paxos;
    count n = 3 (1..=15), "n", "Acceptors", "The number of acceptors. A majority of them must be running to choose a value.";
    count proposers = 2 (1..=8), "proposers", "Proposers", "The number of proposers. Two or more can pre-empt each other.";
    count learners = 1 (0..=5), "learners", "Learners",
        "The number of learners. Proposers also learn the outcome of their own ballots.";
    ms propose_within_us = 100 (0..=60_000), "propose-within-ms", "Propose within",
        "Each proposer proposes its own value at a random time within this period. With 0, it waits until it is asked.";
    ms ballot_timeout_us = 200 (1..=60_000), "ballot-timeout-ms", "Ballot timeout",
        "How long a proposer waits before it retries. A ballot takes two round trips.";
    ms ask_us = 1_000 (10..=60_000), "ask-ms", "Learner timeout",
        "How often a learner that has learned nothing asks a proposer to run a ballot.";
    flag backs_off = true, "back-off", "Back off",
        "After a failed ballot, a proposer waits a random time. Without back-off it retries immediately.";
    ms back_off_us = 50 (1..=10_000), "back-off-ms", "First back-off",
        "The longest back-off after the first failure. It doubles with each consecutive failure, up to 32 times this.";
    twin ignores_accepted breaks "chosen-value-stays", "twin-ignore-accepted", "Ignore accepted values",
        "A proposer proposes its own value, whatever the promises report.";
    twin forgets_promise breaks "chosen-value-stays", "twin-forget-promise", "Forget promises on restart",
        "An acceptor keeps its promise only in memory, so a crash erases it.";
    twin shares_ballots breaks "one-value-per-ballot", "twin-shared-ballots", "Ballots not unique",
        "A ballot is only a round number, so two proposers can use the same one. Acceptors treat the second prepare as a \
         duplicate, and promise both.";
    twin forgets_round breaks "one-value-per-ballot", "twin-forget-round", "Forget used rounds on restart",
        "A proposer keeps its used rounds only in memory, and reuses a ballot after a crash. Acceptors treat the new prepare \
         as a duplicate of the old one.";
    twin learns_first breaks "learned-is-chosen", "twin-learn-first", "Believe the first acceptance",
        "A learner treats a value as chosen as soon as one acceptor has accepted it.";
}

/// The learners' questions belong to no ballot.
const ASK: u8 = kind_named(MESSAGES, "ask");

measures! { list MEASURES;
    "messages-per-value" = "Messages for the chosen value", Count,
        "The messages of all ballots so far, counted once a node has learned the chosen value. Theory: one proposer, no faults.",
        |run| first_known(run).map(|_| (run.sent_all() - run.sent_of(&[ASK])) as f64),
        expects "n(4 + l), with n acceptors and l learners" =
            |setting| has_one_ballot(setting).then(|| (setting.get("n") * (4 + setting.get("learners"))) as f64);
    "time-until-known" = "Time until the choice is known", Micros,
        "From the first request to propose until a node learns the chosen value. Theory: one proposer, no faults.",
        |run| {
            let asked = run.operations.first()?.at;
            first_known(run).map(|at| at.since(asked) as f64)
        },
        expects "4 message delays; the value is chosen after 3" = |setting| Some(uncontended(setting)?.times(4));
    also(consensus_time_p50(Theory {
        formula: "2 message delays",
        value: |setting| Some(uncontended(setting)?.times(2)),
    }));
    "ballots" = "Ballots begun", Count, "Ballots begun by all proposers so far. Theory: one proposer, no faults.",
        |run| Some(run.marked(MarkKind::NewTerm) as f64),
        expects "1" = |setting| has_one_ballot(setting).then_some(1.0);
}

/// The message delays, if there is one proposer and it waits long enough for its ballot.
fn uncontended(setting: &Setting<'_>) -> Option<Delays> {
    Delays::of(setting)?.within(4, setting, "ballot-timeout-ms").filter(|_| setting.get("proposers") == 1)
}

/// Whether the first ballot is the only one: it succeeds, and does so before a learner asks for another.
fn has_one_ballot(setting: &Setting<'_>) -> bool {
    let start_us = setting.get("propose-within-ms") * MS;
    let is_learned =
        |delays: Delays| start_us > 0 && start_us + 4 * delays.max_us < setting.get("ask-ms") * MS;
    uncontended(setting).is_some_and(|delays| setting.get("learners") == 0 || is_learned(delays))
}

/// Returns the time at which a node first learned the chosen value.
fn first_known(run: &Evidence<'_>) -> Option<Time> {
    run.marks.iter().find(|mark| mark.kind == MarkKind::Decided).map(|mark| mark.at)
}
