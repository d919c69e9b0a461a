//! The description of clock synchronisation: for catalogue, form and legend.

use super::message::MESSAGES;
use playground_engine::measure::{Measure, Setting, Theory, Unit, ratio};
use playground_engine::param::Advice;
use playground_engine::protocol::{MainAction, Meta, OperationKind, OperationSpec, Source};
use playground_engine::toolkit::delay_range::{delay_range_us, round_trip_min_us};
use playground_engine::toolkit::describe::operation;
use playground_engine::toolkit::sliders::ASYMMETRY;
use playground_engine::trace::MarkKind;
use playground_engine::{params, words};

/// The description of clock synchronisation.
pub(super) const META: Meta = Meta {
    slug: "clock-sync",
    title: "Clock synchronisation",
    group: "Time",
    question: "What time is it?",
    without: "Clocks drift apart, and no timestamp can be trusted.",
    summary: "NTP, Cristian’s algorithm and the Berkeley algorithm estimate a clock’s offset from a request and its reply.",
    terms: &[
        (
            "sample|samples",
            "A sample is one estimate of how far apart two clocks are, made from one request and its reply.",
        ),
        (
            "round trip|round trips",
            "A round trip is the time that a request and its reply together spend in the network.",
        ),
        ("offset|offsets", "The offset is how far one clock is ahead of another."),
        ("falseticker|falsetickers", "A falseticker is a time server whose clock is wrong."),
        (
            "slew|slews|slewed|slewing",
            "To slew a clock is to run it slightly faster or slower until it is right, so that it never jumps.",
        ),
        ("master", "The master is the node that reads all clocks and tells each how much to correct itself."),
        ("mean", "The mean is the average: the sum of the values, divided by how many there are."),
        ("adjustment", "An adjustment is the master’s message that tells a node how far to move its clock."),
    ],
    sources: &[
        Source {
            title: "Mills et al.: Network Time Protocol Version 4, RFC 5905, 2010",
            url: "https://www.rfc-editor.org/rfc/rfc5905",
        },
        Source {
            title: "Cristian: Probabilistic clock synchronization, 1989",
            url: "https://doi.org/10.1007/BF01784024",
        },
        Source {
            title: "Gusella and Zatti: The accuracy of the clock synchronization achieved by TEMPO in Berkeley UNIX 4.3BSD, 1989",
            url: "https://doi.org/10.1109/32.29484",
        },
        Source {
            title: "Marzullo and Owicki: Maintaining the time in a distributed system, 1983",
            url: "https://doi.org/10.1145/800221.806730",
        },
    ],
    params: ClockSync::PARAMS,
    advice: &[
        Advice {
            param: "falsetickers",
            is_so: |setting| {
                let sync = ClockSync::read(setting);
                sync.algorithm == Algorithm::Ntp && 2 * sync.false_servers >= sync.servers
            },
            text: "The correct servers are not a majority, so they can’t outvote the falsetickers.",
        },
        Advice {
            param: "patience-ms",
            is_so: |setting| round_trip_min_us(setting) >= ClockSync::read(setting).patience_us,
            text: "Every round trip takes at least this long, so no clock is ever set.",
        },
    ],
    sliders: &[ASYMMETRY],
    operations: &[SYNC],
    messages: MESSAGES,
    rules: &[super::rules::EXCHANGE, super::rules::JUDGEMENT, super::rules::CORRECTION],
    twins: ClockSync::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Decided, ["clock set", "clock set", "clocks set"]),
        (MarkKind::Lost, ["no majority", "round without a majority", "rounds without a majority"]),
    ],
    roles: &["time server", "client", "master", "slave"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    main_actions: &[
        MainAction::request("Ask for the time", &["sync"]).at("n1"),
        MainAction::crash("Crash a time server"),
        // It leaves a node alone with the falseticker.
        MainAction::PARTITION.exceeding_model(),
    ],
    // A round that overlaps an earlier round's slew may find no majority, so n1 begins its first round when the user asks.
    live_params: &[("every-ms", 0), ("samples", 2)],
    live_start: "
        n2 syncs
        run at most 5 s
    ",
    live_suggestion: "Press “Ask for the time”. n1 measures four time servers, and the majority outvotes s1, whose clock is 400 ms ahead.",
    keywords: &[
        "NTP",
        "Network Time Protocol",
        "Cristian's algorithm",
        "Berkeley algorithm",
        "Marzullo's algorithm",
        "clock synchronization",
        "physical clock",
        "clock skew",
        "clock drift",
        "offset",
        "round-trip delay",
        "falseticker",
        "slew",
        "time server",
        "internal synchronisation",
        "external synchronisation",
        "ntpd",
        "chrony",
    ],
    ..Meta::new("clock-sync", "Clock synchronisation")
};

const SYNC: OperationSpec = operation("sync", "Ask for the time", &[]).of_kind(OperationKind::Steer);

words! {
    /// Algorithms of clock synchronisation: they differ in who asks whom, and in how answers are used.
    pub enum Algorithm {
        /// Each node asks several time servers several times, and believes the majority.
        Ntp = "ntp",
        /// Each node asks one time server until an answer comes soon enough.
        Cristian = "cristian",
        /// No node knows the true time: a master reads all other clocks, and sends each node its difference from the mean.
        Berkeley = "berkeley",
    }
}

words! {
    /// Which of the samples of one server counts.
    pub enum Filter { Quickest = "shortest-delay", Median = "median-offset" }
}

words! {
    /// How a clock is corrected.
    pub enum Manner {
        /// A small offset is corrected by slewing, and a large offset by a step.
        ByDistance = "slew-or-step",
        /// The clock is corrected gradually, by running it faster or slower.
        Slew = "slew",
        /// The clock jumps to the corrected time.
        Step = "step",
    }
}

params! {
    /// Clock synchronisation, with its parameters read.
    pub struct ClockSync;
    count nodes = 2 (1..=8), "n", "Nodes", "The number of nodes whose clocks are synchronised.";
    choice algorithm: Algorithm, "algorithm", "Algorithm",
        "ntp: each node asks several servers and follows the majority. cristian: it asks one server. berkeley: there is no time server, and a master adjusts all clocks to their mean.";
    count servers = 4 (1..=7), "servers", "Time servers", "How many servers each node asks; only ntp asks more than one.";
    count false_servers = 1 (0..=7) at_most "servers", "falsetickers", "Falsetickers",
        "How many of the NTP servers have the wrong time. They are all wrong by the same amount.";
    ms false_by_us = 400 (1..=10_000), "false-by-ms", "Falsetickers are ahead by", "How far the falsetickers’ clocks are ahead of true time.";
    ms wrong_us = 200 (0..=10_000), "wrong-ms", "Clocks begin ahead by up to",
        "Each node’s clock starts ahead of true time by a random amount between 0 and this.";
    number samples = 8 (1..=8) unit "", "samples", "Samples",
        "How many requests a node sends each server in a round. With cristian: how many attempts it makes to get a reply in time.";
    choice filter: Filter, "filter", "Clock filter", "Which of a server’s samples is used.";
    ms every_us = 2_000 (0..=64_000), "every-ms", "Ask every", "How long a node waits between two rounds; with 0 it asks only on your command.";
    ms patience_us = 200 (1..=10_000), "patience-ms", "Reply timeout",
        "A reply that takes longer is discarded, because the error bound grows with the round trip.";
    ms apart_us = 250 (1..=3_600_000), "apart-ms", "Outlier threshold",
        "Berkeley only: the master averages the largest group of clocks that are no further apart than this.";
    choice manner: Manner, "correct", "Correct by",
        "slew: the clock runs faster or slower until it is right. step: it is set at once. slew-or-step: it is set as soon as one round finds it off by more than 125 ms, where NTP would first wait for minutes.";
    number slew_ppm = 83_333 (500..=400_000) unit "ppm", "slew-ppm", "Slew rate",
        "chrony's default is 83,333 ppm, which corrects one second in 12 s; ntpd uses 500 ppm, which takes 33 minutes.";
    twin takes_mean breaks "half-delay", "twin-mean", "Mean of all samples",
        "A slow sample has the same weight as a fast one.";
    twin trusts_first breaks "outvoted", "twin-one-server", "Trust a single server",
        "The node follows the first server, whatever the others say.";
}

const MEASURES: &[Measure] = &[
    Measure {
        id: "clock-error",
        title: "Error of the worst clock",
        unit: Unit::Micros,
        text: "The largest error that a corrected clock will have once its slew has finished.",
        value: |run| run.gauge("error-left"),
        theory: None,
    },
    Measure {
        id: "messages-per-correction",
        title: "Messages per correction",
        unit: Unit::Count,
        text: "Messages sent per clock correction. Theory: between rounds, when each round has led to a correction.",
        value: |run| ratio(run.sent_all(), run.marked(MarkKind::Decided)),
        theory: Some(Theory {
            formula: "ntp: 2 · servers · samples; cristian: 2; berkeley: (2 · samples + 1) · n / (n + 1)",
            value: messages_in_theory,
        }),
    },
];

/// Returns the expected number of messages per clock correction. Returns `None` if a round can be cut short, miss a reply or find
/// no majority.
fn messages_in_theory(setting: &Setting<'_>) -> Option<f64> {
    let sync = ClockSync::read(setting);
    let (min_us, max_us) = delay_range_us(setting)?;
    if setting.is_steered || 2 * max_us >= sync.patience_us {
        return None;
    }
    match sync.algorithm {
        Algorithm::Ntp => {
            // The intervals of servers that show the same time contain each other's midpoints, and the two groups lie apart.
            let equals_agree = sync.servers == 1 || max_us <= 3 * min_us;
            let is_split = (1..sync.servers).contains(&sync.false_servers);
            let one_group_wins = 2 * sync.false_servers != sync.servers && sync.false_by_us > 2 * max_us;
            let messages = (2 * sync.servers as u64 * sync.samples) as f64;
            (equals_agree && (!is_split || one_group_wins)).then_some(messages)
        }
        Algorithm::Cristian => Some(2.0),
        Algorithm::Berkeley => {
            // A request of the next round that overtakes an adjustment voids it.
            let slaves = sync.nodes as u64;
            ratio((2 * sync.samples + 1) * slaves, slaves + 1).filter(|_| sync.every_us > 2 * max_us)
        }
    }
}

/// Where the simulation differs from its sources and from real systems.
pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "A clock is stepped as soon as one round finds it off by more than 125 ms, so one congested round can set a correct clock back. Once synchronised, NTP ignores such an offset until it has lasted for 900 s (RFC 5905 §11.3).",
    "Only a clock’s time is corrected, never its frequency, so a fast clock drifts away again after every round. NTP learns the frequency error and compensates for it.",
    "Each round takes fresh samples, one right after the other. NTP polls at adaptive intervals, usually 64 to 1,024 s, and keeps the last eight samples across polls.",
    "NTP’s error bound also grows with a sample’s age, its jitter and the server’s own distance from a reference clock. Here it is half the delay. Strata, the cluster algorithm and leap seconds are left out.",
    "Clocks run at the right speed until you change it. Servers reply instantly, and nothing corrects a time server’s clock.",
    "Cristian narrows the error bound by the known minimum delay; here that is taken as 0. Berkeley elects a new master when the old one fails; here s1 is always the master.",
];
