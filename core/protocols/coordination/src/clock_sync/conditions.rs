//! What conditions can say about clock synchronisation.

use super::ghost::Ghost;
use super::state::{Reading, Round};
use super::view::RIGHT_US;
use super::{Algorithm, ClockSync, rules};
use playground_engine::prelude::*;
use playground_engine::protocol::ActionSpec;

/// The labelled values that a node can show.
pub(super) const VALUES: &[ValueSpec] = &[
    ValueSpec::fact("off by", "{time}").reads(Reads::History),
    ValueSpec::fact("clock error", "{time}").reads(Reads::History),
    ValueSpec::fact("remaining slew", "{time}|nothing").reads(Reads::History),
    // The latest exchange.
    ValueSpec::fact("with", "{node}"),
    ValueSpec::fact("T2 − T1", "{time}"),
    ValueSpec::fact("T3 − T4", "{time}"),
    ValueSpec::fact("offset θ (half their sum)", "{time}"),
    ValueSpec::fact("delay δ (their difference)", "{time}"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[ActionSpec::Route { from: "s", to: "n", kinds: &["adjust"] }];

/// The situations that a condition can name.
pub(super) const SITUATIONS: &[Situation<ClockSync>] = &[
    Situation::timed(
        &[
            "a falseticker is outvoted",
            "a falseticker is rejected",
            "a falseticker is detected",
            "a false ticker is rejected",
            "a faulty time server is rejected",
            "a wrong server is outvoted",
        ],
        "In its last round of NTP, a node rejected a server whose clock is off by more than 1 ms, and took \
         its time only from servers whose clocks are not.",
        outvotes_falseticker,
    ),
    Situation::timed(
        &[
            "a node follows a falseticker",
            "a client follows a falseticker",
            "a falseticker is believed",
            "a falseticker is accepted",
            "a node trusts a faulty time server",
            "a client trusts a wrong server",
        ],
        "In its last round, a node took its time wholly or partly from a time server whose clock is off by \
         more than 1 ms.",
        follows_falseticker,
    ),
    Situation::timed(
        &[
            "a correct server is outvoted",
            "a correct time server is outvoted",
            "a truechimer is outvoted",
            "the falsetickers win",
            "the majority is wrong",
        ],
        "In its last round of NTP, a node rejected a server whose clock is within 1 ms of true time, and \
         took its time only from servers whose clocks are not.",
        outvotes_truechimer,
    ),
    Situation::rule(
        &[
            "a round finds no majority",
            "a node finds no majority",
            "no majority of servers agrees",
            "the intersection algorithm fails",
            "Marzullo's algorithm finds no majority",
        ],
        "A node ends a round of NTP without correcting its clock, because no majority of the servers that \
         replied agrees.",
        |why| why.is(&rules::NO_MAJORITY),
    ),
    Situation::rule(
        &[
            "a clock is stepped",
            "a node steps its clock",
            "a client steps its clock",
            "clock step",
            "a clock is corrected at once",
        ],
        "A node corrects its clock by setting it at once, forward or back.",
        |why| why.is(&rules::STEPS),
    ),
    Situation::rule(
        &[
            "a clock is slewed",
            "a node slews its clock",
            "a client slews its clock",
            "slewing begins",
            "a clock is corrected gradually",
            "slewing",
        ],
        "A node begins to correct its clock by running it faster or slower.",
        |why| why.is(&rules::SLEWS),
    ),
    Situation::timed(
        &[
            "the master leaves out an outlier",
            "the master ignores an outlier",
            "an outlier is left out",
            "an outlier is excluded",
            "an outlier is discarded",
            "a clock is left out of the average",
        ],
        "In its last round, the Berkeley master left a clock that it had read, or its own, out of the \
         average.",
        leaves_out_outlier,
    ),
    Situation::rule(
        &[
            "a request times out",
            "a time request times out",
            "a node times out",
            "a client times out",
            "a reply does not arrive in time",
        ],
        "A node’s reply timeout fires while one of its requests is unanswered.",
        |why| why.is(&rules::WAITS_NO_LONGER),
    ),
];

fn outvotes_falseticker(protocol: &ClockSync, _: &Ghost, nodes: &Nodes<ClockSync>) -> bool {
    has_outvoted(protocol, nodes, |reading| is_wrong(nodes, reading))
}

fn outvotes_truechimer(protocol: &ClockSync, _: &Ghost, nodes: &Nodes<ClockSync>) -> bool {
    has_outvoted(protocol, nodes, |reading| !is_wrong(nodes, reading))
}

fn follows_falseticker(protocol: &ClockSync, _: &Ghost, nodes: &Nodes<ClockSync>) -> bool {
    protocol.algorithm != Algorithm::Berkeley
        && rounds(nodes)
            .flat_map(|round| &round.readings)
            .any(|reading| reading.counts && is_wrong(nodes, reading))
}

fn leaves_out_outlier(protocol: &ClockSync, _: &Ghost, nodes: &Nodes<ClockSync>) -> bool {
    // The master's own clock has no reading. It is left out if it is too far from a clock that counts.
    let shows_outlier =
        |reading: &Reading| !reading.counts || reading.sample.offset.0.unsigned_abs() > protocol.apart_us;
    protocol.algorithm == Algorithm::Berkeley
        && rounds(nodes).flat_map(|round| &round.readings).any(shows_outlier)
}

/// Returns whether a node's last vote rejected a server that passes `test`, and accepted none that does.
fn has_outvoted(protocol: &ClockSync, nodes: &Nodes<ClockSync>, test: impl Fn(&Reading) -> bool) -> bool {
    let votes = protocol.algorithm == Algorithm::Ntp && !protocol.trusts_first;
    votes
        && rounds(nodes).any(|round| {
            let passing = || round.readings.iter().filter(|reading| test(reading));
            passing().any(|reading| !reading.counts) && !passing().any(|reading| reading.counts)
        })
}

/// Returns the last round of each running node, if it led to a correction.
fn rounds(nodes: &Nodes<ClockSync>) -> impl Iterator<Item = &Round> {
    nodes.up().filter_map(|(_, state)| state.round.as_ref()).filter(|round| round.offset.is_some())
}

/// Returns whether the clock that was read is wrong now.
fn is_wrong(nodes: &Nodes<ClockSync>, reading: &Reading) -> bool {
    nodes.clock_error_us(reading.node).unsigned_abs() > RIGHT_US
}
