//! What passes between the harness and its driver. A node is an index in [`Options::node_names`](super::Options).

/// What the driver has observed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Input<'a> {
    /// Time has passed. Any other input says that too.
    Timeout,
    /// A node has printed a line to its standard output.
    Stdout {
        /// The node's index.
        node: usize,
        /// The line, with or without its end.
        line: &'a str,
        /// When the line was read from the node's pipe. The time from then until it is handled is attributed to machine load.
        read_us: u64,
    },
    /// A node has printed a line to its standard error. This is recorded even after the test has finished.
    Stderr {
        /// The node's index.
        node: usize,
        /// The line, with or without its end.
        line: &'a str,
    },
    /// A node's process was ready to run, but had to wait for a CPU core.
    Starved {
        /// The node's index.
        node: usize,
        /// How long the process has waited since the node's previous `Starved` input.
        waited_us: u64,
    },
    /// A node's process did not start, has exited unasked, or does not read its input. This ends the test.
    Failed {
        /// The node's index.
        node: usize,
        /// A whole sentence that names the node.
        sentence: &'a str,
    },
}

/// What the driver must do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Output {
    /// Start a process for this node.
    Start(usize),
    /// Kill this node's process. Report neither its exit nor the rest of its standard output.
    Kill(usize),
    /// Suspend this node's process. It is given no line until it is resumed.
    Pause(usize),
    /// Let this node's process continue.
    Resume(usize),
    /// Write to a node's standard input.
    Deliver {
        /// The node's index.
        node: usize,
        /// A message and a line feed.
        line: String,
    },
    /// Show a line that an option has asked for. It contains a node's text.
    Log(String),
}

/// How far a test is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// The phase that the test is in.
    pub phase: Phase,
    /// The time since all nodes were ready.
    pub elapsed_us: u64,
    /// The time limit, and the recovery if the workload has final reads.
    pub planned_us: u64,
    /// Operations that have begun.
    pub operations: usize,
    /// Messages that have been sent.
    pub messages: usize,
    /// Faults that are in effect.
    pub active_faults: usize,
}

/// The parts of a test, in their order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// Nodes answer `init` and `topology`.
    Starting,
    /// Clients begin operations, and faults come and go.
    Running,
    /// The time limit has passed. Open operations end, and crashed nodes start again.
    Draining,
    /// Nodes have time to converge.
    Recovering,
    /// Clients read at every node.
    FinalReads,
    /// The driver must kill all processes and take the recording.
    Finished,
}
