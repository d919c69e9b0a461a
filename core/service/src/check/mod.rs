//! Tests a program: plays its workload under many seeds and faults, and shortens the first run that fails.

mod report;
mod watched;

pub use playground_analysis::chaos::test_run::Fault;
pub(crate) use report::failure_sentence;
pub use report::{Failure, Report, Verdict};

use crate::text::counted;
use crate::{Status, Task};
use playground_analysis::chaos::test_run::{self, Settings};
use playground_analysis::search::Shortener;
use playground_course::lesson::Stage;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::script::play_on;
use playground_engine::session::{Ran, Session};
use playground_program::Program;
use serde::{Deserialize, Serialize};

/// The number of runs of a test, unless the user asks for another.
pub const DEFAULT_RUNS: u64 = 200;
/// Shortening ends when its attempts may have taken this many steps.
const SHORTEN_STEPS_MAX: u64 = 2_000_000;
/// A test ends after this many runs that do not end, since each takes the most steps that a run may. A stage ends after one.
const ENDLESS_RUNS_MAX: u64 = 5;
/// What stands for the property of a failure if a stage's line cannot be played, and the stage does not say what that means.
pub(crate) const UNPLAYABLE: &str = "unplayable line";

/// What to test.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The program, its parameters and the first seed. The commands are not used.
    pub start: Recipe,
    /// The number of runs, each with the next seed.
    pub runs: u64,
    /// The kinds of fault; `None` for the program's own.
    pub faults: Option<Vec<Fault>>,
}

/// How far a test has come.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The runs so far.
    pub runs: u64,
    /// Their steps.
    pub steps: u64,
    /// Their requests.
    pub requests: u64,
    /// The faults that were injected into them.
    pub faults: u64,
}

/// The test of one program. A slice is one run, or one attempt to shorten it.
pub struct Check {
    program: &'static Program,
    request: Request,
    settings: Settings,
    /// The stage of a lab that it tests.
    stage: Option<Stage>,
    progress: Progress,
    /// The “sometimes” properties that have not held yet.
    unreached: Vec<&'static str>,
    /// The ids of the operations that have not succeeded yet.
    unanswered: Vec<&'static str>,
    /// The runs that reached the limit of steps.
    endless: Unjudged,
    /// The runs that violated an assumption.
    outside_assumptions: Unjudged,
    failed: Option<FailedRun>,
}

/// The runs without a failure that do not count as passed, for one reason.
#[derive(Default)]
struct Unjudged {
    count: u64,
    /// What happened in the first.
    first: Option<String>,
}

impl Unjudged {
    fn add(&mut self, text: String) {
        self.count += 1;
        self.first.get_or_insert(text);
    }
}

struct FailedRun {
    property: &'static str,
    /// What is wrong with the run as a whole, if no property of the program fails in it.
    witness: Option<String>,
    /// The shortest run so far.
    recipe: Recipe,
    /// `None` once shortening has ended.
    shortener: Option<Shortener>,
    /// About how many steps the attempts have taken.
    steps: u64,
}

impl Task for Check {
    type Request = Request;
    type Error = String;
    type Progress = Progress;
    type Report = Report;

    fn start(_: &'static [Entry], request: Request) -> Result<Self, String> {
        let program =
            playground_program::find(&request.start.protocol).ok_or("only a program can be tested")?;
        program.entry.begin(&request.start).map_err(|error| error.to_string())?;
        let own = program.test_settings();
        Ok(Self {
            program,
            settings: Settings { faults: request.faults.clone().unwrap_or(own.faults), ..own },
            stage: None,
            request,
            progress: Progress::default(),
            unreached: program.sometimes().collect(),
            unanswered: program.entry.meta.operations.iter().map(|own| own.id).collect(),
            endless: Unjudged::default(),
            outside_assumptions: Unjudged::default(),
            failed: None,
        })
    }

    fn advance(&mut self) -> Status {
        if let Some(failed) = &mut self.failed {
            return failed.shorten();
        }
        let endless_max = if self.stage.is_some() { 1 } else { ENDLESS_RUNS_MAX };
        if self.progress.runs == self.request.runs || self.endless.count == endless_max {
            return Status::Finished;
        }
        self.play();
        Status::Running
    }

    fn progress(&self) -> Progress {
        self.progress
    }

    fn report(&self) -> Report {
        Report::of(self)
    }
}

impl Check {
    /// Starts the random runs of a lab's stage. The program has the stage's specs.
    pub(crate) fn of_stage(start: Recipe, stage: &Stage) -> Result<Self, String> {
        let mut check = Self::start(&[], Request { start, runs: stage.runs.into(), faults: None })?;
        check.settings.rate = stage.rate;
        Ok(Self { stage: Some(stage.clone()), ..check })
    }

    fn play(&mut self) {
        let seed = self.request.start.seed.wrapping_add(self.progress.runs);
        let start = Recipe { seed, commands: vec![], length: 0, ..self.request.start.clone() };
        let mut session = self.program.entry.open(&start).expect("the parameters have been checked");
        let scripted = self.stage.iter().try_for_each(|stage| play_script(&mut *session, stage));
        let played = match scripted {
            Ok(()) => test_run::play(&mut *session, &self.settings),
            Err(_) => test_run::Played { faults: 0, end: None },
        };
        let progress = Progress {
            runs: self.progress.runs + 1,
            steps: self.progress.steps + session.present(),
            requests: self.progress.requests + session.operations().len() as u64,
            faults: self.progress.faults + played.faults,
        };

        let properties = session.findings().properties;
        if let Some((property, step, _)) = first_violation(&*session) {
            session.seek(step);
            let recipe = session.recipe_here();
            self.failed = Some(FailedRun {
                property,
                recipe,
                shortener: Shortener::for_failure(session, 0, property),
                steps: 0,
                witness: None,
            });
        } else if let Err((kind, witness)) = scripted {
            self.failed = Some(FailedRun::whole(kind, witness, &*session));
        } else if let Some(witness) = self.excess_of_messages(&*session) {
            self.failed = Some(FailedRun::whole("messages", witness, &*session));
        } else if played.end == Some(Ran::OutOfSteps) {
            self.endless.add(format!(
                "the run with seed {seed} has not ended after {} steps",
                crate::text::grouped(session.present())
            ));
        } else if let Some((assumption, violation)) =
            properties.iter().find_map(|own| own.violated_assumption())
        {
            self.outside_assumptions.add(format!(
                "The program assumes that {}. In the run with seed {seed}, that is not so: {}",
                assumption.text, violation.text
            ));
        } else {
            self.note_coverage(&mut *session);
        }
        // A run that is cut off before it has been judged must not count as passed.
        self.progress = progress;
    }

    fn excess_of_messages(&self, session: &dyn Session) -> Option<String> {
        let (limit, requests) = (self.stage.as_ref()?.messages_max?, session.operations().len() as u64);
        let sent: u64 = self.program.entry.measure(session).sent.iter().sum();
        (sent > u64::from(limit) * requests).then(|| {
            let tenths = (sent * 10).div_ceil(requests.max(1));
            let (sent, requests) = (counted(sent, "message"), counted(requests, "request"));
            format!(
                "the nodes send {sent} for {requests}: {}.{} for each, and the limit is {limit}",
                tenths / 10,
                tenths % 10
            )
        })
    }

    fn note_coverage(&mut self, session: &mut dyn Session) {
        for operation in session.operations().iter().filter(|own| own.returned.is_some() && !own.is_refused) {
            self.unanswered.retain(|id| operation.call.split(' ').next() != Some(id));
        }
        for step in 0..=session.present() {
            if self.unreached.is_empty() {
                return;
            }
            session.seek(step);
            self.unreached.retain(|name| !self.program.holds(name, session));
        }
    }
}

impl FailedRun {
    fn whole(property: &'static str, witness: String, session: &dyn Session) -> Self {
        Self { property, witness: Some(witness), recipe: session.recipe_here(), shortener: None, steps: 0 }
    }

    fn shorten(&mut self) -> Status {
        let Some(mut shortener) = self.shortener.take() else { return Status::Finished };
        self.steps += self.recipe.length;
        let goes_on = shortener.advance() && self.steps < SHORTEN_STEPS_MAX;
        self.recipe = shortener.best().recipe;
        self.shortener = goes_on.then_some(shortener);
        Status::Running
    }
}

/// Plays the lines with which a stage's runs begin. The error is the kind of failure, and its witness.
fn play_script(
    session: &mut dyn Session,
    Stage { script, explanations, .. }: &Stage,
) -> Result<(), (&'static str, String)> {
    let Err(error) = play_on(session, script) else { return Ok(()) };
    let line = script.lines().nth(error.line as usize - 1).unwrap_or_default().trim();
    Err(match explanations.iter().find(|(number, _)| *number == error.line) {
        Some((_, text)) => ("script", text.clone()),
        None => (UNPLAYABLE, format!("the test's line “{line}” cannot be played: {}", error.text)),
    })
}

/// Returns the property that has failed first up to the current step, with its step and its witness.
pub(crate) fn first_violation(session: &dyn Session) -> Option<(&'static str, u64, String)> {
    let properties = session.findings().properties;
    let failures = properties
        .iter()
        .filter_map(|own| Some((own.id, own.failure.as_ref()?.step, report::witness_of(own)?)));
    failures.min_by_key(|(_, step, _)| *step)
}
