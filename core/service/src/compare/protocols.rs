//! Measures several protocols under the same commands and faults.

use crate::{Status, Task};
use playground_analysis::compare::{self, CONTESTANTS, Contestant, SCRIPTS, Script};
use playground_engine::entry::Entry;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};

/// What a reader must know about every comparison.
pub const CAVEAT: &str = "Each protocol runs the workload once, with the same seed. Another seed gives other numbers, \
    so small differences are not significant, especially with message loss.";

/// What to compare the protocols under.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The index of the commands and faults in [`SCRIPTS`].
    pub script: usize,
    /// How many faulty servers each cluster must tolerate, from 1 to [`compare::FAULTY_MAX`].
    pub faulty: u64,
    /// The seed of every run.
    pub seed: u64,
}

/// The comparison of all [`systems`]. A slice plays one of them, and the progress is the report so far.
pub struct CompareProtocols {
    script: &'static Script,
    request: Request,
    systems: Vec<(&'static Entry, &'static Contestant)>,
    rows: Vec<Row>,
    failure: Option<String>,
}

impl CompareProtocols {
    fn next_system(&self) -> Option<(&'static Entry, &'static Contestant)> {
        self.systems.get(self.rows.len()).copied().filter(|_| self.failure.is_none())
    }
}

impl Task for CompareProtocols {
    type Request = Request;
    type Error = String;
    type Progress = Report;
    type Report = Report;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, String> {
        let script = SCRIPTS.get(request.script).ok_or("there is no such workload")?;
        Ok(Self { script, request, systems: systems(catalogue).collect(), rows: vec![], failure: None })
    }

    fn advance(&mut self) -> Status {
        if let Some((entry, system)) = self.next_system() {
            match compare::compare(entry, self.script, system, self.request.faulty, self.request.seed) {
                Ok(row) => self.rows.push(row.into()),
                Err(error) => self.failure = Some(error.to_string()),
            }
        }
        if self.next_system().is_some() { Status::Running } else { Status::Finished }
    }

    fn progress(&self) -> Report {
        self.report()
    }

    fn report(&self) -> Report {
        let (verdict, sentence) = match (&self.failure, self.next_system()) {
            (Some(reason), _) => (Verdict::Failed, format!("The protocols could not be compared: {reason}.")),
            (None, Some(_)) => (Verdict::Unfinished, "Stopped before the end.".into()),
            (None, None) => (Verdict::Complete, "Done.".into()),
        };
        let next = self.next_system().map(|(_, system)| system.title.into());
        Report { verdict, sentence, rows: self.rows.clone(), next }
    }
}

/// Returns the systems to compare: each of `CONTESTANTS` whose protocol is in `catalogue`, paired with its catalogue entry.
pub fn systems(catalogue: Catalogue) -> impl Iterator<Item = (&'static Entry, &'static Contestant)> {
    CONTESTANTS.iter().filter_map(move |system| Some((catalogue.find(system.slug).ok()?, system)))
}

/// The results of the systems so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether the comparison is complete, unfinished or failed.
    pub verdict: Verdict,
    /// The verdict as a sentence.
    pub sentence: String,
    /// The rows, in the order of [`systems`].
    pub rows: Vec<Row>,
    /// The title of the system that is played next.
    pub next: Option<String>,
}

/// Whether every system has been measured. One seed proves no ranking: see [`CAVEAT`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// Every system has been measured.
    Complete,
    /// Some systems have not been measured yet.
    Unfinished,
    /// One of the systems could not be simulated.
    Failed,
}

/// The results of one system. [`compare::Row`] defines the numbers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The system's title.
    pub title: String,
    /// The number of servers.
    pub servers: u64,
    /// The number of commands in the script.
    pub asked: u64,
    /// The number of commands answered.
    pub answered: u64,
    /// The share of the commands that were answered in time, in thousandths.
    pub in_time_milli: Option<u64>,
    /// Messages per answered command, in thousandths.
    pub messages_milli: Option<u64>,
    /// Messages per answered command, in thousandths, excluding the background messages that an idle cluster also sends.
    pub own_messages_milli: Option<u64>,
    /// The median latency, in microseconds.
    pub latency_p50_us: Option<u64>,
    /// The longest time without an answer, in microseconds.
    pub silence_us: Option<u64>,
    /// The id of a property that failed.
    pub broken: Option<String>,
    /// The link of the run.
    pub link: String,
}

impl From<compare::Row> for Row {
    fn from(row: compare::Row) -> Self {
        Self {
            title: row.title.into(),
            servers: row.servers,
            asked: row.asked,
            answered: row.answered,
            in_time_milli: row.in_time.map(|share| share.0),
            messages_milli: row.messages.map(|count| count.0),
            own_messages_milli: row.own_messages.map(|count| count.0),
            latency_p50_us: row.latency_p50_us,
            silence_us: row.silence_us,
            broken: row.broken.map(String::from),
            link: row.link,
        }
    }
}
