//! Plans the random runs of a search in rounds, plays them on any number of threads, and collects what they have reached.
//!
//! Architecture invariant: a round's runs depend only on earlier rounds, and their results are taken in order. So the answer does
//! not depend on the number of threads.

use super::options::{FindOptions, Widening};
use super::query::{FaultKind, FindQuery};
use super::random::{self, Corpus, Goal, Mix, Plan, Played, Spent, Start, Stress, Style};
use playground_engine::explore::Job;
use playground_engine::internal::Stream;
use playground_engine::recipe::Recipe;
use playground_engine::script::Predicate;
use playground_engine::session::Session;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The number of runs in a round.
pub(super) const ROUND_RUNS: u32 = 64;
/// Maximum amount by which a widened search raises the query's limit on faults, at one per batch of runs.
/// The limit on operations grows half as fast.
const GROWTH_MAX: u32 = 8;
/// Once the search may exceed the query's limits on both faults and operations, one in this many runs uses `Style::Stress`.
const STRESS_PERIOD: u32 = 32;
/// Once the search may exceed those limits, one in this many runs of `find` uses `Style::Takeover`, if partitions are allowed.
const TAKEOVER_PERIOD: u32 = 4;
/// After the first batch, one in this many runs within the query's bounds uses `Style::Race`, if a delay and three operations are allowed.
const RACE_PERIOD: u32 = 4;

/// The random runs from one start.
pub(super) struct Sampling {
    start: Start,
    /// The goal of the search, in its state at the starting step. Each run gets a clone.
    goal: Goal,
    corpus: Corpus,
    /// One session for each thread.
    sessions: Vec<Session>,
    /// The kinds of fault that the system has, of those in the query.
    kinds: Arc<[FaultKind]>,
    /// The fault kinds for runs beyond the query's bounds: `kinds`, plus disk faults if those are enabled.
    wider_kinds: Arc<[FaultKind]>,
    /// The indices of the operations that change a setting, if the search is for a property that a faulty variant breaks.
    settings: BTreeSet<u8>,
    /// The runs of the current round that have not been played.
    planned: VecDeque<Plan>,
    /// Results of runs in `planned` that other workers have already played, keyed by `Plan::number`.
    received: BTreeMap<u64, Played>,
    /// Results of the runs in the current batch that did not reach the goal.
    missed: Vec<Played>,
}

impl Sampling {
    /// Sets up a search for `goal` with random runs that start at the current step of `session`.
    pub(super) fn new(session: &Session, goal: Goal, query: &FindQuery, options: &FindOptions) -> Self {
        let since = session.present();
        let is_possible =
            |kind: &FaultKind| *kind != FaultKind::Byzantine || !session.meta().behaviours.is_empty();
        let kinds: Arc<[FaultKind]> = query.kinds.iter().copied().filter(is_possible).collect();
        let operations = session.search_operations(options.settings);
        Self {
            start: Start { since, last: since + query.steps, operations, values: vec![] },
            goal,
            corpus: Corpus::default(),
            sessions: vec![opened(session)],
            wider_kinds: Arc::clone(&kinds),
            kinds,
            settings: BTreeSet::new(),
            planned: VecDeque::new(),
            received: BTreeMap::new(),
            missed: vec![],
        }
    }

    /// Sets up a search for a random run that satisfies `predicate`. Operation arguments favour the values that `predicate` mentions.
    pub(super) fn for_condition(
        session: &Session,
        predicate: &Predicate,
        query: &FindQuery,
        options: &FindOptions,
    ) -> Self {
        let goal = Goal::Condition(predicate.evaluator(session, session.present()).into());
        let mut this = Self::new(session, goal, query, options);
        this.start.values = predicate.named_values();
        if options.widening.is_some_and(|own| own.disks) && predicate.is_broken_property() {
            this.wider_kinds = this.kinds.iter().copied().chain([FaultKind::Disk]).collect();
        }
        if predicate.is_failure() && !session.search_frame().twins.is_empty() {
            let is_setting = |own: &u8| session.meta().operations[usize::from(*own)].is_setting;
            this.settings = session.search_operations(true).into_iter().filter(is_setting).collect();
        }
        this
    }

    /// Returns whether a round is under way.
    pub(super) fn is_busy(&self) -> bool {
        !self.planned.is_empty()
    }

    /// Plans the next batch of at most `count` runs, starting at index `first` within this shard.
    /// `is_wider` also allows early timeouts, slow or lossy links and, if enabled, disk faults.
    pub(super) fn plan(
        &mut self,
        (first, count): (u32, u32),
        is_wider: bool,
        query: &FindQuery,
        options: &FindOptions,
    ) {
        for played in self.missed.drain(..) {
            if let Played::Missed(discoveries) = played {
                self.corpus.add(&discoveries);
            }
        }
        let growth = (first / ROUND_RUNS).min(GROWTH_MAX) as u8;
        let grown = |budget: u8, may_grow: fn(Widening) -> bool, by: u8| {
            if options.widening.is_some_and(may_grow) { budget.saturating_add(by) } else { budget }
        };
        let most = Spent {
            faults: grown(query.faults, |own| own.faults, growth),
            operations: grown(query.operations, |own| own.operations, growth.div_ceil(2)),
        };
        let may_race = !is_wider
            && first >= ROUND_RUNS
            && most.faults >= 1
            && most.operations >= 3
            && self.kinds.contains(&FaultKind::Delay);
        let may_take_over = matches!(self.goal, Goal::Condition(_)) && self.kinds.contains(&FaultKind::Cut);
        for index in first..first + count.min(ROUND_RUNS) {
            let number = u64::from(index) * u64::from(options.shards) + u64::from(options.shard);
            if may_race && index.is_multiple_of(RACE_PERIOD) {
                let kinds = Arc::clone(&self.kinds);
                self.planned.push_back(Plan {
                    number,
                    budget: most,
                    kinds,
                    mix: Mix::Plain,
                    parent: None,
                    style: Style::Race,
                });
                continue;
            }
            let mut random = Stream::new(number, 0xc0_4b05);
            let parent = self.corpus.pick(&mut random).filter(|_| random.below(2) == 0);
            // A run from the start tries the smaller budgets too.
            let mut between = |least: u8, most: u8| least + random.below(u32::from(most - least) + 1) as u8;
            let budget = match parent {
                Some(_) => most,
                None => Spent {
                    faults: between(query.faults, most.faults),
                    operations: between(query.operations, most.operations),
                },
            };
            let (mix, kinds) = match is_wider {
                true => (Mix::Wider, &self.wider_kinds),
                false if parent.is_none() && random.below(2) == 0 => (Mix::Plain, &self.kinds),
                false => (Mix::Bounded, &self.kinds),
            };
            let is_unbounded = is_wider && options.widening.is_some_and(|own| own.faults && own.operations);
            let stress = (is_unbounded && index.is_multiple_of(STRESS_PERIOD))
                .then(|| Stress::draw(&mut random, kinds, Stress::REQUESTS, Stress::OUTAGE_SECONDS));
            let (style, parent) = match stress.flatten() {
                Some(stress) => (Style::Stress(stress), None),
                None if is_unbounded && may_take_over && index % TAKEOVER_PERIOD == 1 => {
                    (Style::Takeover(self.takeover_operation(&mut random)), parent)
                }
                None if is_unbounded && index % 4 != 0 => (Style::Dense, parent),
                None => (Style::Sparse, parent),
            };
            self.planned.push_back(Plan { number, budget, kinds: Arc::clone(kinds), mix, parent, style });
        }
    }

    /// Chooses the only operation of a takeover run; `None` leaves the choice to the run. Until the search knows which operations
    /// a faulty variant is about, some runs try those that change a setting.
    fn takeover_operation(&self, random: &mut Stream) -> Option<u8> {
        let known = self.corpus.faulty_operations();
        let (operations, share) = if known.is_empty() { (&self.settings, 1) } else { (known, 3) };
        let operation = operations.iter().nth(random.below(operations.len() as u32) as usize);
        operation.copied().filter(|_| random.below(4) < share)
    }

    /// Plays the next planned run, if any. Returns the number of runs played (0 or 1), and the run's recipe if it reached the goal.
    pub(super) fn play_one(&mut self) -> (u32, Option<Recipe>) {
        let Some(plan) = self.planned.front().cloned() else { return (0, None) };
        let played = self.received.remove(&plan.number).unwrap_or_else(|| self.play(&plan));
        self.take([played])
    }

    /// Plays a run, which another worker may have planned.
    pub(super) fn play(&mut self, plan: &Plan) -> Played {
        play(&mut self.sessions[0], &self.start, &self.goal, &self.corpus, plan)
    }

    /// Returns the round's next runs for other workers to play; none while their earlier results have not been taken.
    pub(super) fn unplayed(&self) -> impl Iterator<Item = &Plan> {
        self.planned.iter().take_while(|plan| !self.received.contains_key(&plan.number))
    }

    /// Keeps a run's result for [`Sampling::play_one`].
    pub(super) fn receive(&mut self, number: u64, played: Played) {
        self.received.insert(number, played);
    }

    /// Parallel version of [`Sampling::play_one`]: with two or more `threads`, plays all planned runs up to the first that reaches the goal.
    pub(super) fn play_on(
        &mut self,
        threads: usize,
        run_jobs: &dyn Fn(Vec<Job<'_>>),
    ) -> (u32, Option<Recipe>) {
        if threads < 2 {
            return self.play_one();
        }
        let threads = threads.min(self.planned.len());
        while self.sessions.len() < threads {
            self.sessions[0].rewind(self.start.since);
            self.sessions.push(opened(&self.sessions[0]));
        }
        let (next, end) = (&AtomicUsize::new(0), &AtomicUsize::new(self.planned.len()));
        let (start, corpus, planned) = (&self.start, &self.corpus, &self.planned);
        let mut results: Vec<Vec<(usize, Played)>> = (0..threads).map(|_| vec![]).collect();
        let jobs = self.sessions.iter_mut().zip(&mut results).map(|(session, results)| -> Job<'_> {
            let goal = self.goal.clone();
            Box::new(move || {
                let claim = || {
                    Some(next.fetch_add(1, Ordering::Relaxed))
                        .filter(|index| *index < end.load(Ordering::Relaxed))
                };
                while let Some(index) = claim() {
                    let played = play(session, start, &goal, corpus, &planned[index]);
                    if matches!(played, Played::Reached(_)) {
                        end.fetch_min(index, Ordering::Relaxed);
                    }
                    results.push((index, played));
                }
            })
        });
        run_jobs(jobs.collect());
        let mut results: Vec<_> = results.into_iter().flatten().collect();
        results.sort_by_key(|(index, _)| *index);
        self.take(results.into_iter().map(|(_, played)| played))
    }

    /// Consumes the `results` of the next planned runs in order, stopping after the first that reached the goal.
    /// Returns the number consumed, and that run's recipe, if any.
    fn take(&mut self, results: impl IntoIterator<Item = Played>) -> (u32, Option<Recipe>) {
        let mut count = 0;
        for played in results {
            self.planned.pop_front();
            count += 1;
            match played {
                Played::Reached(recipe) => return (count, Some(recipe)),
                missed @ Played::Missed(..) => self.missed.push(missed),
            }
        }
        (count, None)
    }
}

/// Rewinds `session` to the search's starting step and plays `plan`. `goal` must be in its state at that step.
fn play(session: &mut Session, start: &Start, goal: &Goal, corpus: &Corpus, plan: &Plan) -> Played {
    session.rewind(start.since);
    if !matches!(goal, Goal::Condition(evaluator) if evaluator.reads_anomalies()) {
        session.ignore_anomalies();
    }
    random::play(session, start, goal.clone(), corpus, plan)
}

/// Returns a separate session with the same run, at the same step.
fn opened(session: &Session) -> Session {
    let mut copy = session.replay();
    copy.seek(session.present());
    copy
}
