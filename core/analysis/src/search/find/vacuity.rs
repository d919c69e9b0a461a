//! Withholds a verdict until each part of the condition that the verdict depends on has a *witness*: a run in which the part is true.

use super::witnesses::Witnesses;
use super::{Cluster, FindVerdict, Finder, NoProof};
use playground_engine::recipe::Recipe;
use playground_engine::script::Predicate;

/// A search ends after this many runs that depend on a part of the condition that was never seen true.
const VACUOUS_RUNS_MAX: u32 = 64;

/// A verdict that waits for witnesses.
pub(super) enum Claim {
    /// A run that reaches the condition but depends on a negated part without a witness, and the index of the run's cluster.
    Run(Recipe, usize),
    /// No run reaches the condition.
    Proof(Box<Witnesses>),
}

impl Finder {
    /// Starts to shorten a run that reaches the condition, unless a negated part of the condition needs a witness first.
    pub(super) fn claim_run(&mut self, run: Recipe, cluster: usize) {
        self.clusters[cluster].negated.observe_run(&run);
        let Cluster { predicate, negated, .. } = &self.clusters[cluster];
        let predicate = predicate.assuming(negated.unseen());
        if negated.unseen().is_empty() || predicate.holds(&*self.open(&run), self.start.length) {
            self.shorten(&run, predicate);
        } else {
            self.claim = Some(Claim::Run(run, cluster));
        }
    }

    /// Ends a search that has no further run to try.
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

    /// Plays one run in search of a claim's witnesses, or settles the claim.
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
                    self.claim_run(run, cluster);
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

    /// Returns the parts of the condition that caused [`NoProof::UnseenNegation`] or [`NoProof::UnseenPart`], in canonical words.
    /// Empty for any other verdict.
    pub fn unseen_parts(&self) -> Vec<String> {
        match self.verdict {
            Some(FindVerdict::NotFound(NoProof::UnseenNegation | NoProof::UnseenPart)) => {
                self.unseen.iter().map(Predicate::reading).collect()
            }
            _ => vec![],
        }
    }
}
