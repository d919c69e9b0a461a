//! Finds runs in which a condition becomes true, or proves that none exists within the bounds.

mod advice;
mod bounds;
mod outcome;
mod report;

pub use bounds::Bounds;
pub use report::{FoundRun, Report, Verdict};

use crate::questions::{Question, Theorem};
use crate::text::counted;
use crate::{Parallel, Status, Task};
use playground_analysis::search::{
    FaultKind, FindOptions, FindProgress, FindQuery, FindVerdict, Finder, Found, NoProof, PlannedRun,
    PlayedRun, SearchError,
};
use playground_engine::entry::Entry;
use playground_engine::explore::Job;
use playground_engine::internal::needed_assumptions;
use playground_engine::recipe::Recipe;
use playground_engine::script::{self, Aliases, Predicate};
use playground_engine::session::Session;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};

/// What to find.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The run to continue from its last step.
    pub start: Recipe,
    /// The condition and the bounds.
    pub query: FindQuery,
    /// What the search may do beyond the query.
    pub options: FindOptions,
    /// Whether the search skips runs whose injected faults violate an assumption of the system.
    #[serde(default)]
    pub keeps_assumptions: bool,
    /// The names that the condition may use for nodes.
    pub aliases: Aliases,
    /// How many runs to find that differ in more than names and timing; at least one is searched for.
    pub count: usize,
    /// The system's predefined question that this search answers, if any.
    pub question: Option<Question>,
}

impl Request {
    /// Returns the settled answer to the listed question, if there is such an answer. [`Report::theorem`] supersedes the result.
    pub fn theorem(&self) -> Option<Theorem> {
        Theorem::of(&self.start.protocol, self.question.as_ref()?)
    }

    /// Returns a request for one run within a query's bounds.
    pub fn new(start: Recipe, query: FindQuery) -> Self {
        Self {
            start,
            query,
            options: FindOptions::default(),
            keeps_assumptions: false,
            aliases: Aliases::default(),
            count: 1,
            question: None,
        }
    }

    /// Creates a request to find one run that satisfies `condition` within `bounds`. Unset bounds take defaults, which the search may exceed.
    pub fn within(start: Recipe, condition: &str, bounds: &Bounds) -> Self {
        Self {
            options: bounds.options(),
            keeps_assumptions: bounds.keeps_assumptions(),
            ..Self::new(start, bounds.query(condition))
        }
    }
}

/// The search. A slice is one random run or scenario, a few states of the model checker, or one attempt to shorten.
pub struct Find {
    entry: &'static Entry,
    finder: Finder,
    has_assumptions: bool,
    request: Request,
    found: Vec<FoundRun>,
}

impl Find {
    /// Asks for one run more than have been found. The search goes on from where it stopped.
    pub fn find_another(&mut self) {
        self.request.count = self.request.count.max(self.found.len() + 1);
        self.finder.find_another();
    }

    /// Returns the kinds of fault with which a scenario reaches the condition, if the search excludes that scenario's faults.
    /// They are known soon after the first round of random runs.
    pub fn suggested_faults(&self) -> &[FaultKind] {
        self.finder.scenario_hint().map(|hint| hint.kinds.as_slice()).unwrap_or_default()
    }

    fn describe(&self, found: Found) -> FoundRun {
        let Found { recipe, faults, early_timers, operations, reordering, .. } = found;
        let Request { start, query, aliases, question, .. } = &self.request;
        let mut parts = vec![counted(faults.into(), "fault"), counted(operations.into(), "operation")];
        parts.extend((early_timers > 0).then(|| counted(early_timers.into(), "early timeout")));
        let is_changed = |(id, _): &&(String, u64)| start.params.iter().all(|(own, _)| own != id);
        let changed = Vec::from_iter(recipe.params.iter().filter(is_changed).cloned());
        let scenario = self.finder.found_in_scenario();
        let origin = scenario.map(|id| format!(" The run is based on the scenario “{id}”."));
        // The counts exclude the commands of the starting run.
        let counts = match () {
            () if start.commands.is_empty() => format!(": {}", parts.join(", ")),
            () if question.is_some() => String::new(),
            () => format!(": {} after step {}", parts.join(", "), start.length),
        };
        let mut session = self.entry.open(&recipe).expect("the search has played this run");
        let first = self.entry.open(&Recipe { params: recipe.params.clone(), ..start.clone() });
        let predicate =
            first.ok().and_then(|first| Predicate::parse_with(&first, &query.condition, aliases).ok());
        let violated = predicate.as_ref().and_then(|own| own.violated_assumption(&session));
        let link_order = session.first_reordering(start.length).map(|_| Session::LINK_ORDER);
        let assumption = link_order.or_else(|| violated.as_ref().map(|own| own.text));
        FoundRun {
            text: script::write(self.entry, &recipe, start.length).expect("the search has played this run"),
            sentence: format!("Found at step {}{counts}.{}", recipe.length, origin.unwrap_or_default()),
            answer: self.answer(&mut session, predicate.as_ref(), assumption, &changed),
            caveat: reordering
                .or_else(|| outcome::violated_assumption(&session, predicate.as_ref()?))
                .or_else(|| outcome::violation(violated.as_ref()?)),
            actions: outcome::actions(&mut session),
            recipe,
            faults,
            early_timers,
            operations,
            smaller_cluster: changed.iter().find(|(id, _)| id == "n").map(|(_, size)| *size),
            lowered_limits: changed.into_iter().map(|(id, _)| id).filter(|id| id != "n").collect(),
            scenario: scenario.map(String::from),
        }
    }

    /// Returns the one-sentence answer to show when the search has found a run. `session` must be at that run's last step.
    /// `changed` has the parameters that the search has set.
    fn answer(
        &self,
        session: &mut Session,
        predicate: Option<&Predicate>,
        violated: Option<&str>,
        changed: &[(String, u64)],
    ) -> String {
        let changed = Vec::from_iter(changed.iter().map(|(id, value)| format!("{id} = {value}"))).join(", ");
        let smaller =
            (!changed.is_empty()).then(|| format!(" in a smaller system than the default ({changed})"));
        let violating = violated.map(|text| format!(" in a run that violates the assumption “{text}”"));
        let outside = Vec::from_iter(smaller.into_iter().chain(violating)).join(",");
        let finding = predicate.and_then(|own| outcome::named_finding(session, own));
        let reached = format!("“{}” becomes true at step {}", self.finder.reading(), session.present());
        match (&self.request.question, predicate.and_then(Predicate::caveat)) {
            (
                Some(Question { outcome, yes: Some(_), .. } | Question { outcome: outcome @ Some(_), .. }),
                _,
            ) => {
                // The last step may show only part of the condition. The question's author can set `outcome` in that case.
                let clause = outcome.clone().or(finding).or_else(|| outcome::last_step(session));
                let comma = if outside.is_empty() { "" } else { "," };
                format!("Yes{comma}{outside}: {}.", clause.unwrap_or(reached))
            }
            (_, Some(caveat)) => {
                format!("{reached}{outside}, but that may not answer your question. {caveat}")
            }
            // A typed question may ask what will or must happen, which one run cannot confirm.
            (_, None) => format!("This can happen{outside}: {}.", finding.unwrap_or(reached)),
        }
    }

    /// Returns a message that explains why the search, having found no run, has not proved that none exists.
    fn caveat(&self, why: NoProof) -> String {
        match &self.finder.unseen_parts()[..] {
            [] if self.request.question.is_some() => format!("This is no proof: {}.", why.reason()),
            [] => format!("This is no proof: {}. Such a run may still exist.", why.reason()),
            parts => {
                format!("There is no verdict: {}. That part is “{}”.", why.reason(), parts.join("” or “"))
            }
        }
    }

    /// For a predefined question, describes how the searched runs begin and their limits on faults and operations, which the user did not choose.
    fn scope(&self) -> Option<String> {
        let Request { question, query, options, .. } = &self.request;
        let start = match &question.as_ref().filter(|_| options.widening.is_none())?.start[..] {
            [] => "have".into(),
            lines => format!("begin with “{}”, and add", lines.join("; ")),
        };
        let at_most = |number: u8, noun| match number {
            0 => format!("no {noun}s"),
            _ => format!("at most {}", counted(number.into(), noun)),
        };
        let is_possible =
            |kind: &&FaultKind| **kind != FaultKind::Byzantine || !self.entry.meta.behaviours.is_empty();
        let kinds: Vec<_> = query.kinds.iter().filter(is_possible).map(|kind| kind.id()).collect();
        let kinds = if query.faults == 0 { String::new() } else { format!(" ({})", kinds.join(", ")) };
        let (faults, operations) =
            (at_most(query.faults, "fault"), at_most(query.operations, "extra operation"));
        Some(format!("The runs {start} {faults}{kinds} and {operations}."))
    }

    /// Returns whether the system has assumptions and the user has allowed faults that may violate them.
    fn is_beyond_assumptions(&self) -> bool {
        let Request { keeps_assumptions, question, query, .. } = &self.request;
        self.has_assumptions && !keeps_assumptions && question.is_none() && query.faults > 0
    }

    /// Returns a message that lists the system's assumptions to which the search was restricted; `None` if there were none.
    fn assumptions_note(&self) -> Option<String> {
        let texts = Some(self.finder.assumptions()).filter(|texts| !texts.is_empty())?;
        Some(format!(
            "The search kept to the system's assumptions: {}. To search beyond them, allow a kind of fault by name, or in the page switch off “Keep to the system's assumptions”.",
            texts.join("; ")
        ))
    }

    /// Returns a message that a search without a result speaks only of the simulation; `None` if the system lists no simplifications.
    fn simplifications_note(&self) -> Option<String> {
        (!self.entry.meta.simplifications.is_empty()).then(|| {
            format!(
                "This result is about the simulation of {}. The real algorithm may have runs that the system's listed simplifications rule out.",
                self.entry.meta.title
            )
        })
    }

    /// Returns [`Report::scope`] for a search that has found no run.
    fn limits(&self, is_proved: bool) -> Option<String> {
        let searched = self.scope().or_else(|| self.assumptions_note()).filter(|_| !is_proved);
        let simplified = self.simplifications_note().filter(|_| self.request.question.is_none());
        searched.into_iter().chain(simplified).reduce(|first, second| format!("{first} {second}"))
    }

    /// Like [`Task::advance`], but plays random runs on several threads. `run_jobs` must run the jobs and wait for all.
    pub fn advance_on(&mut self, threads: usize, run_jobs: &dyn Fn(Vec<Job<'_>>)) -> Status {
        if self.found.len() == self.request.count {
            return Status::Finished;
        }
        if self.finder.advance_on(threads, run_jobs) {
            return Status::Running;
        }
        let FindVerdict::Found(found) = self.finder.verdict() else { return Status::Finished };
        self.found.push(self.describe(found));
        if self.found.len() == self.request.count {
            return Status::Finished;
        }
        self.finder.find_another();
        Status::Running
    }
}

impl Task for Find {
    type Request = Request;
    type Error = SearchError;
    type Progress = FindProgress;
    type Report = Report;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, SearchError> {
        let Request { start, query, options, aliases, count, .. } = &request;
        let entry = catalogue.entry_of(start)?;
        let mut finder = Finder::with_assumptions(
            entry,
            start,
            query.clone(),
            aliases,
            *options,
            request.keeps_assumptions,
        )?;
        if options.widening.is_some() && request.question.is_none() {
            finder.include_scenarios();
        }
        let has_assumptions = !needed_assumptions(&entry.open(start)?).is_empty();
        Ok(Self {
            entry,
            finder,
            has_assumptions,
            request: Request { count: (*count).max(1), ..request },
            found: vec![],
        })
    }

    fn advance(&mut self) -> Status {
        self.advance_on(1, &|jobs| jobs.into_iter().for_each(|job| job()))
    }

    fn progress(&self) -> FindProgress {
        self.finder.progress()
    }

    fn report(&self) -> Report {
        let (verdict, headline, sentence, no_proof) = match (self.finder.verdict(), self.found.last()) {
            (FindVerdict::Impossible, _) => {
                (Verdict::Impossible, "Impossible within these bounds", self.finder.proof_bounds(), None)
            }
            (FindVerdict::NotFound(why), None) => {
                (Verdict::NotFound, "Not found", self.caveat(why), Some(why))
            }
            (FindVerdict::NotFound(why), _) => {
                (Verdict::Found, "No other run found", self.caveat(why), Some(why))
            }
            (FindVerdict::Found(_), last) => {
                let last = last.expect("every run that the finder gives is recorded");
                (Verdict::Found, "Found a run", last.sentence.clone(), None)
            }
        };
        let (found, progress) = (self.found.clone(), self.progress());
        let is_beyond_assumptions = verdict == Verdict::NotFound && self.is_beyond_assumptions();
        let advice =
            no_proof.filter(|_| found.is_empty() && self.request.question.is_none()).and_then(|why| {
                advice::advice(why, &self.request.query, &self.request.options, self.finder.scenario_hint())
            });
        Report {
            question: self.request.question.clone(),
            theorem: self.request.theorem().filter(|_| found.is_empty()),
            verdict,
            headline: [headline, if is_beyond_assumptions { report::BEYOND_ASSUMPTIONS } else { "" }]
                .concat(),
            is_beyond_assumptions,
            sentence,
            unseen: self.finder.unseen_parts(),
            reading: self.finder.reading(),
            meanings: self.finder.meanings(),
            advice,
            scope: self.limits(no_proof.is_none()).filter(|_| found.is_empty()),
            no_proof,
            found,
            progress,
        }
    }
}

/// A part is one random run. The model checker and shortening stay in the first task.
impl Parallel for Find {
    type Part = PlannedRun;
    type PartResult = PlayedRun;

    fn helper_request(&self) -> Request {
        Request { query: FindQuery { states: 0, ..self.request.query.clone() }, ..self.request.clone() }
    }

    fn next_parts(&mut self) -> Vec<PlannedRun> {
        self.finder.next_runs()
    }

    fn play(&mut self, run: PlannedRun) -> PlayedRun {
        self.finder.play(run)
    }

    fn add(&mut self, run: PlayedRun) {
        self.finder.add(run);
    }
}
