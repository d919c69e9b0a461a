//! The options of a test.

use super::{S, Script, ServiceRules, Topology};
use playground_engine::internal::Stream;
use playground_recording::{Nemesis, Setup, Workload};
use serde::{Deserialize, Serialize};

/// What a test does.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Options {
    /// The workload, the seed, the nemeses, and what only the check needs. The harness fills in the topology.
    pub setup: Setup,
    /// The nodes' names: at least one, all different, and none that [is reserved](super::is_reserved_name).
    pub node_names: Vec<String>,
    /// The number of clients: at least one.
    pub concurrency: usize,
    /// For how long clients begin operations.
    pub time_limit_us: u64,
    /// Operations a second, of all clients together. It may be 0.
    pub rate: f64,
    /// The mean delay of messages among nodes and services.
    pub latency_us: u64,
    /// How the delay of messages varies around `latency_us`.
    pub latency_distribution: LatencyDistribution,
    /// The neighbours that `broadcast` offers.
    pub topology: Topology,
    /// The mean length of a fault, and of the time between two faults of one kind.
    pub nemesis_interval_us: u64,
    /// The time between the last operation and the final reads.
    pub recovery_us: u64,
    /// How many keys of transactions or logs are in use at a time, if not the workload's default.
    pub key_count: Option<u32>,
    /// Maximum number of reads and writes in a transaction.
    pub txn_length_max: u32,
    /// After how many writes a key of a transaction or log is replaced.
    pub writes_per_key_max: u32,
    /// Fixed operations and faults to use instead of random ones. The script must pass [`Script::check`] with these options.
    pub script: Option<Script>,
    /// How stale the answers of `seq-kv` and `lww-kv` can be.
    pub service_rules: ServiceRules,
    /// Whether each message is logged when it is sent.
    pub log_net_send: bool,
    /// Whether each message is logged when it is delivered.
    pub log_net_recv: bool,
    /// Whether the nodes' standard error is logged.
    pub log_stderr: bool,
}

impl Options {
    /// Returns Maelstrom's defaults. With a count, the nodes are named from `n0`; without one, they are `n1` to `n5`.
    pub fn new(workload: Workload, node_count: Option<usize>) -> Self {
        let numbers = node_count.map_or(1..6, |count| 0..count);
        Self {
            setup: Setup::new(workload),
            concurrency: numbers.len(),
            node_names: numbers.map(|number| format!("n{number}")).collect(),
            time_limit_us: 60 * S,
            rate: 5.0,
            latency_us: 0,
            latency_distribution: LatencyDistribution::Constant,
            topology: Topology::Grid,
            nemesis_interval_us: 10 * S,
            recovery_us: 10 * S,
            key_count: None,
            txn_length_max: 4,
            writes_per_key_max: 16,
            script: None,
            service_rules: ServiceRules::Maelstrom,
            log_net_send: false,
            log_net_recv: false,
            log_stderr: false,
        }
    }

    /// Returns the number of clients, with those that only make the final reads at nodes without a client.
    pub(super) fn client_count(&self) -> usize {
        self.concurrency.max(self.node_names.len())
    }

    pub(super) fn stream(&self, purpose: Purpose) -> Stream {
        let number = match purpose {
            Purpose::Operations => 0,
            Purpose::Schedule => 1,
            Purpose::Network => 2,
            Purpose::Services => 3,
            Purpose::Nemesis(nemesis) => 4 + nemesis as u64,
        };
        Stream::new(self.setup.seed.unwrap_or(0), number)
    }
}

/// What random numbers are drawn for. Each purpose has its own stream, so the nodes' behaviour does not change the plan.
#[derive(Clone, Copy)]
pub(super) enum Purpose {
    Operations,
    Schedule,
    Network,
    Services,
    Nemesis(Nemesis),
}

/// How the delays of messages vary.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum LatencyDistribution {
    /// Always the mean.
    Constant,
    /// From 0 to twice the mean.
    Uniform,
    /// Mostly below the mean, with a long tail.
    Exponential,
}

impl LatencyDistribution {
    /// All distributions.
    pub const ALL: [Self; 3] = [Self::Constant, Self::Uniform, Self::Exponential];

    /// Returns the distribution's name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Constant => "constant",
            Self::Uniform => "uniform",
            Self::Exponential => "exponential",
        }
    }

    pub(super) fn draw_us(self, mean_us: u64, random: &mut Stream) -> u64 {
        let factor = match self {
            Self::Constant => return mean_us,
            Self::Uniform => 2.0 * random.unit(),
            Self::Exponential => -libm::log(random.unit()),
        };
        (factor * mean_us as f64) as u64
    }
}
