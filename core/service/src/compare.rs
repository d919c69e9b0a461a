//! Finds the first event in which two runs differ.

use crate::{Status, Task};
use playground_course::difference::{self, Aligner, Alignment, DifferenceKind};
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};

/// The number of events of each run in one slice.
const SLICE_EVENTS: u64 = 8;

/// What to compare.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The two whole runs.
    pub runs: [Recipe; 2],
}

/// The search for the first difference. Its progress is the share of both runs' steps that has been played, from 0 to 1.
pub struct FirstDifference {
    sessions: [Session; 2],
    aligner: Aligner,
    /// `None` until the task is finished.
    result: Option<Result<Alignment, difference::Error>>,
}

impl FirstDifference {
    /// Returns the result with the differing steps. Returns `None` if the task is unfinished or has failed.
    pub fn into_alignment(self) -> Option<Alignment> {
        self.result?.ok()
    }
}

impl Task for FirstDifference {
    type Request = Request;
    type Error = String;
    type Progress = f64;
    type Report = Report;

    fn start(catalogue: Catalogue, Request { runs }: Request) -> Result<Self, String> {
        let [first, second] = runs.map(|run| {
            let session = catalogue.entry_of(&run).and_then(|entry| entry.begin(&run));
            session.map_err(|error| error.to_string())
        });
        let mut sessions = [first?, second?];
        let aligner = Aligner::new(&mut sessions).map_err(|error| error.to_string())?;
        Ok(Self { sessions, aligner, result: None })
    }

    fn advance(&mut self) -> Status {
        if self.result.is_none() {
            self.result = self.aligner.advance(&mut self.sessions, SLICE_EVENTS).transpose();
        }
        if self.result.is_some() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> f64 {
        Aligner::progress(&self.sessions)
    }

    fn report(&self) -> Report {
        let unknown = ("Not compared.".into(), "The runs were not played to their ends.");
        let (verdict, (headline, sentence)) = match &self.result {
            None => (Verdict::Unfinished, unknown),
            Some(Err(error)) => (Verdict::Failed(error.to_string()), unknown),
            Some(Ok(alignment)) => {
                let difference = alignment.difference.as_ref().map(Difference::of);
                (difference.map_or(Verdict::Same, Verdict::Different), describe(alignment))
            }
        };
        let end_times = self.sessions.each_ref().map(|session| session.now());
        Report { verdict, headline, sentence: sentence.into(), end_times }
    }
}

/// The result of comparing two runs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether the runs differ.
    pub verdict: Verdict,
    /// The verdict and its simulated time, with a full stop.
    pub headline: String,
    /// The sentence that follows the headline.
    pub sentence: String,
    /// The simulated time up to which each run was played.
    pub end_times: [Time; 2],
}

impl Report {
    /// Returns the first difference, if there is one.
    ///
    /// # Errors
    /// The runs were not compared to their ends. The error is a clause.
    pub fn difference(&self) -> Result<Option<&Difference>, &str> {
        match &self.verdict {
            Verdict::Different(difference) => Ok(Some(difference)),
            Verdict::Same => Ok(None),
            Verdict::Unfinished => Err("the comparison was stopped"),
            Verdict::Failed(reason) => Err(reason),
        }
    }
}

/// Whether two runs differ.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The runs differ. Holds the first difference.
    Different(Difference),
    /// The two runs have the same events, up to the end of the shorter run.
    Same,
    /// No difference has been found yet, but the comparison has not finished.
    Unfinished,
    /// One of the runs could not be replayed. Contains the reason, as a sentence fragment.
    Failed(String),
}

/// The first event in which two runs differ.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    /// What differs: `content`, `time` or `effect`.
    pub kind: String,
    /// The event in each run; `None` if nothing more happens there.
    pub events: [Option<Event>; 2],
}

impl Difference {
    fn of(difference::Difference { events, kind, .. }: &difference::Difference) -> Self {
        let events = [0, 1].map(|side| {
            let (step, effect) = (events[side].as_ref()?, kind.effect(side).map(String::from));
            Some(Event { step: step.step, at: step.at, text: step.title.plain(), effect })
        });
        Self { kind: kind.id().into(), events }
    }
}

/// One run's side of a difference.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// Its step.
    pub step: u64,
    /// Its simulated time.
    pub at: Time,
    /// What happens, without a full stop.
    pub text: String,
    /// A description of the event's effect in this run; set only if both runs have the same event but with different effects.
    pub effect: Option<String>,
}

/// Returns the headline and the sentence.
fn describe(alignment: &Alignment) -> (String, &'static str) {
    let Some(difference) = &alignment.difference else {
        let sentence = match alignment.ends_first {
            _ if !alignment.has_steps => "Neither run has taken a step.",
            None => "The same events happen in both runs, at the same times and with the same effects.",
            Some(_) => "For as long as both runs last, the same events happen at the same times.",
        };
        let headline = alignment.ends_first.map_or("No difference.".into(), |side| {
            format!("No difference until one run ends, at {}.", alignment.end_times[side])
        });
        return (headline, sentence);
    };
    let sentence = match difference.kind {
        DifferenceKind::Event => "The next event is not the same.",
        DifferenceKind::Time => "The same event happens at different times.",
        DifferenceKind::Effect(_) => "The same event has different effects.",
    };
    (format!("First difference, at {}.", difference.at), sentence)
}
