//! What can be asked about each kind of exercise.

use crate::Kind;

/// A subject of questions, which an `ask:` line names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Topic {
    /// Whether a history is linearizable.
    Linearizable,
    /// Whether a history is sequentially consistent.
    Sequential,
    /// Whether a history is causally consistent.
    Causal,
    /// Whether a history is PRAM-consistent.
    Pram,
    /// The Lamport time of each event.
    Lamport,
    /// The vector of each event.
    Vectors,
    /// The relation of the two events in each line such as `a ? b`.
    Order,
    /// The events that are concurrent with the event in each line such as `a ?`.
    Concurrent,
    /// Whether each cut is consistent.
    Cuts,
    /// Whether delivery is FIFO, and whether it is causal.
    Delivery,
    /// Whether each server can win an election.
    Election,
    /// The highest log index that is on a majority.
    Majority,
    /// The highest log index that every future leader has.
    Safe,
    /// Whether a state keeps the protocol's rules.
    Possible,
    /// The value that each majority of acceptors forces on a proposer.
    Propose,
    /// Whether each value may have been chosen.
    Chosen,
    /// Whether some majority lets a proposer propose each value.
    Values,
    /// Whether quorums overlap.
    Overlap,
    /// The smallest size that overlaps a given quorum.
    Smallest,
    /// The number of replicas that may be down.
    Failures,
}

impl Kind {
    /// Returns the topics of this kind, each with its word in an `ask:` line. Lessons and links store these words.
    pub const fn topics(self) -> &'static [(&'static str, Topic)] {
        match self {
            Self::History => &[
                ("linearizable", Topic::Linearizable),
                ("sequential", Topic::Sequential),
                ("causal", Topic::Causal),
                ("pram", Topic::Pram),
            ],
            Self::Diagram => &[
                ("lamport", Topic::Lamport),
                ("vectors", Topic::Vectors),
                ("order", Topic::Order),
                ("concurrent", Topic::Concurrent),
                ("cuts", Topic::Cuts),
                ("delivery", Topic::Delivery),
            ],
            Self::Raft => &[
                ("election", Topic::Election),
                ("majority", Topic::Majority),
                ("safe", Topic::Safe),
                ("possible", Topic::Possible),
            ],
            Self::Paxos => &[
                ("propose", Topic::Propose),
                ("chosen", Topic::Chosen),
                ("values", Topic::Values),
                ("possible", Topic::Possible),
            ],
            Self::Quorums => {
                &[("overlap", Topic::Overlap), ("smallest", Topic::Smallest), ("failures", Topic::Failures)]
            }
        }
    }
}

impl Topic {
    /// Returns what an exercise needs to have a question on this topic, as the object of a sentence.
    pub(super) const fn need(self) -> &'static str {
        match self {
            Self::Linearizable => "times, and few enough operations for a quick search",
            Self::Sequential | Self::Causal | Self::Pram => "a short history of reads and writes",
            Self::Lamport | Self::Vectors => "events with names",
            Self::Order => "a line such as “a ? e”",
            Self::Concurrent => "a line such as “a ?”",
            Self::Cuts => "a line such as “cut: b, d”",
            Self::Delivery => "messages",
            Self::Election => "a log for each server",
            Self::Majority | Self::Safe => {
                "whole logs that a run can reach, with a known fate for each entry"
            }
            Self::Possible => "whole logs with terms, or acceptors that break a rule",
            Self::Propose => "a majority of known acceptors, and one value for each ballot",
            Self::Chosen | Self::Values => "all acceptors, in a state that a run can reach",
            Self::Overlap => "a line such as “R = 2, W = 4”",
            Self::Smallest => "a line with only R or only W",
            Self::Failures => "a size R or W",
        }
    }
}
