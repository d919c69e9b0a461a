//! The syntax tree of a script's lines.

use super::ParseError;
use super::condition::Until;
use super::links::LinkSetting;
use super::messages::Messages;
use super::selector::Selector;
use super::words::Place;
use crate::base::action::{CutFate, DiskAction, Ways};
use crate::base::id::NodeId;

/// A parsed line.
#[derive(Debug, Clone)]
pub(crate) struct Line {
    pub(crate) place: Place,
    /// When to play the line; `None` for immediately.
    pub(super) moment: Option<Moment>,
    pub(crate) statement: Statement,
    /// Whether the annotated script shows only the nodes' logs after this line, rather than the effect of each message.
    pub(crate) is_quiet: bool,
}

/// The time at which a line is played.
#[derive(Debug, Clone, Copy)]
pub(super) enum Moment {
    /// Microseconds from the start of the run.
    At(u64),
    /// Microseconds from the end of the line before.
    After(u64),
}

/// The effect of a line.
#[derive(Debug, Clone)]
pub(crate) enum Statement {
    /// Defines a name for nodes, for the lines that follow.
    Call {
        selector: Selector,
        name: String,
    },
    /// Swaps the names of two nodes for the lines that follow, so that lines written for another run apply. Fails if either is in
    /// `named`, the nodes that earlier lines mention.
    Rename {
        selector: Selector,
        name: NodeId,
        named: Vec<NodeId>,
    },
    /// Invokes a client operation on nodes.
    Invoke {
        selector: Selector,
        operation: u8,
        args: Vec<Arg>,
    },
    /// Applies a command to nodes.
    Node {
        verb: NodeVerb,
        selector: Selector,
    },
    /// Cuts the links from each side to every later one, or heals them.
    Cut {
        sides: Vec<Selector>,
        ways: Ways,
        fate: Option<CutFate>,
    },
    HealAll,
    /// Draws all further random numbers from this seed.
    Reseed(u64),
    /// Advances time by this many microseconds, but not past the next event.
    Wait(u64),
    /// Sets the profile of links. `None` means every node.
    Link {
        from: Option<Selector>,
        to: Option<Selector>,
        ways: Ways,
        setting: LinkSetting,
    },
    /// Fires a timer now. `at` is the location of the timer's name, for errors.
    Fire {
        selector: Selector,
        at: Place,
        timer: TimerName,
    },
    /// Applies a command to messages in flight.
    Messages {
        verb: MessageVerb,
        messages: Messages,
    },
    /// Turns manual delivery of messages on or off.
    Manual(bool),
    /// Runs for this many microseconds.
    Run(u64, Stop),
    /// Runs to a time, in microseconds from the beginning.
    RunTo(u64, Stop),
    Steps(u64),
    StepTo(u64),
    Until(Until),
    /// An `until` whose condition is ambiguous or orders an unordered value. The error is deferred until the line is played, so that a
    /// lesson can show the run up to that line.
    Inexact(ParseError),
    /// Delivers messages, oldest first, until none is in flight.
    Settle,
    /// Plays each statement, and settles after each.
    Schedule {
        statements: Vec<Self>,
        /// A note for the user, if a key is shown in another spelling.
        note: Option<String>,
    },
    /// Sets the step at which the run opens.
    OpenHere,
    /// Prints part of the state, if output is collected. Does not change the run.
    Show(Shown),
}

impl Statement {
    /// Returns whether the statement runs the simulation, rather than giving a command.
    pub(super) const fn runs(&self) -> bool {
        matches!(
            self,
            Self::Run(..)
                | Self::RunTo(..)
                | Self::Steps(_)
                | Self::StepTo(_)
                | Self::Until(_)
                | Self::Settle
                | Self::Schedule { .. }
        )
    }
}

/// A command to a node.
#[derive(Debug, Clone)]
pub(crate) enum NodeVerb {
    Crash,
    Restart,
    Pause,
    Resume,
    Jump {
        by_us: i64,
    },
    Speed {
        percent: u8,
    },
    Drift {
        ppm: i32,
    },
    /// One of the protocol's behaviours, counted from 1; 0 is honest.
    Behave(u8),
    Choose(Vec<u32>),
    Disk(DiskAction),
}

/// A command to a message.
#[derive(Debug, Clone, Copy)]
pub(crate) enum MessageVerb {
    Deliver,
    Drop,
    Copy,
    Delay { by_us: u64 },
}

/// An argument of an operation.
#[derive(Debug, Clone)]
pub(crate) enum Arg {
    Value(u64),
    /// A node as an argument. Its value is the index of its name in `words`, resolved when the line is played.
    Member {
        selector: Selector,
        words: &'static [&'static str],
    },
}

/// A timer by its label, or by its index in the node's running timers.
#[derive(Debug, Clone)]
pub(crate) enum TimerName {
    Label(String),
    Number(u8),
}

/// What a `show` line prints.
#[derive(Debug, Clone)]
pub(crate) enum Shown {
    /// Each server's role and log.
    Logs,
    /// The role and log of some nodes.
    LogsOf(Selector),
    /// The facts and tables of nodes.
    Nodes(Selector),
    /// The messages in flight.
    Messages,
    /// The number of messages of each kind that were sent after a step; `None` for the step of `open here`.
    Sent(Option<u64>),
    /// Violated or unguaranteed properties, and anomalies.
    Properties,
    /// Each figure's title, description and conclusion.
    Figures,
}

/// Where a run stops if no event happens at the target time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stop {
    /// At the target time. The remaining time passes in a step of its own.
    Exactly,
    /// At the last event before it.
    AtMost,
}

impl Line {
    /// Returns whether the line lets no time pass.
    pub(crate) fn is_immediate(&self) -> bool {
        matches!(self.moment, None | Some(Moment::At(0))) && !self.statement.runs()
    }
}
