//! Withholds a verdict until each part of the condition that the verdict depends on has a *witness*: a run in which the part is true.

use super::witnesses::Witnesses;
use super::{Cluster, FindVerdict, Finder, NoProof};
use playground_engine::recipe::Recipe;
use playground_engine::script::Predicate;

/// The search gives up after discarding this many vacuous runs, which depend on a negated subcondition never observed to be true.
const VACUOUS_RUNS_MAX: u32 = 64;

/// A provisional search result, held back until each subcondition that it depends on has been observed to be true in some run.
pub(super) enum Claim {
    /// A run that satisfies the condition only through a `not X` whose `X` has not yet been observed, and the index of its cluster.
    Run(Box<Recipe>, usize),
    /// A proof that the condition is unreachable. Holds the search for runs in which its subconditions are true individually.
    Proof(Box<Witnesses>),
}

impl Finder {
    /// Handles a `run` that satisfies the condition. Starts shortening it, or holds it back as a `Claim` if it depends on a negated
    /// subcondition that has not yet been observed to be true.
    /// `origin` is the id of the scenario that gave the run, if any.
    pub(super) fn claim_run(&mut self, run: Recipe, cluster: usize, origin: Option<&'static str>) {
        self.origin = origin;
        self.clusters[cluster].negated.observe_run(&run);
        let Cluster { predicate, negated, .. } = &self.clusters[cluster];
        let predicate = predicate.assuming(negated.unseen());
        if negated.unseen().is_empty() || predicate.holds(&self.open(&run), self.start.length) {
            self.shorten(&run, predicate);
        } else {
            self.claim = Some(Claim::Run(Box::new(run), cluster));
        }
    }

    /// Ends a search that has no more runs to try: sets a `NotFound` verdict or, given a proof, starts checking that it is not vacuous.
    pub(super) fn conclude(&mut self) {
        let why = match self.proof {
            _ if !self.answers.is_empty() => NoProof::NoOther,
            _ if self.vacuous_runs > 0 => NoProof::UnseenNegation,
            Some(Err(why)) => why,
            None => NoProof::Unfinished,
            Some(Ok(())) => {
                let parts = self.clusters[0].predicate.joined_parts();
                let mut witnesses = Witnesses::new(&self.entry, self.start.clone(), parts, &self.query);
                witnesses.observe_run(&self.start);
                return self.examine(Claim::Proof(Box::new(witnesses)));
            }
        };
        self.verdict = Some(FindVerdict::NotFound(why));
    }

    /// Plays one random run to look for the unobserved subconditions of `claim`. Accepts or rejects `claim` once that search is decided.
    pub(super) fn examine(&mut self, claim: Claim) {
        match claim {
            Claim::Run(run, cluster) => {
                let witnesses = &mut self.clusters[cluster].negated;
                let unseen = witnesses.unseen().len();
                if !witnesses.advance() {
                    self.unseen = witnesses.unseen().into();
                    self.vacuous_runs += 1;
                    if self.vacuous_runs >= VACUOUS_RUNS_MAX {
                        self.conclude();
                    }
                } else if witnesses.unseen().len() < unseen {
                    self.claim_run(*run, cluster, self.origin);
                } else {
                    self.claim = Some(Claim::Run(run, cluster));
                }
            }
            Claim::Proof(mut witnesses) => {
                if witnesses.advance() {
                    self.claim = Some(Claim::Proof(witnesses));
                } else if witnesses.unseen().is_empty() {
                    self.verdict = Some(FindVerdict::Impossible);
                } else {
                    self.unseen = witnesses.unseen().into();
                    self.verdict = Some(FindVerdict::NotFound(NoProof::UnseenPart));
                }
            }
        }
    }

    /// Returns the text of the subconditions that were never observed to be true, if the verdict is [`NoProof::UnseenNegation`] or
    /// [`NoProof::UnseenPart`]. Returns an empty vector for any other verdict.
    pub fn unseen_parts(&self) -> Vec<String> {
        match self.verdict {
            Some(FindVerdict::NotFound(NoProof::UnseenNegation | NoProof::UnseenPart)) => {
                self.unseen.iter().map(Predicate::reading).collect()
            }
            _ => vec![],
        }
    }
}
