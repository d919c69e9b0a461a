//! Incremental checking of a growing history.

use super::model::{Misfit, Spec};
use super::objects::objects_of;
use super::race::Race;
use super::search::Found;
use super::{Algorithm, Placed, Verdict, merged, placed, stuck_of};
use crate::base::fingerprint::Fingerprint;
use crate::history::{History, Value};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// Maximum number of steps for each object in one call of [`Live::follow`]: a few milliseconds.
const STEPS_MAX: u64 = 50_000;

/// An incremental checker for a history that grows, rewinds or forks.
///
/// Only objects whose operations changed, or whose check was cut short, are checked again. Keys are always checked separately,
/// regardless of [`Spec::by_key`].
pub struct Live {
    spec: Spec,
    known: BTreeMap<Value, (u64, Verdict)>,
    verdict: Verdict,
}

impl Live {
    /// Creates a checker whose history is empty.
    pub fn new(spec: Spec) -> Self {
        Self { spec, known: BTreeMap::new(), verdict: Verdict::Explained(vec![]) }
    }

    /// Checks `history`, which need not extend the previous one, and returns its verdict.
    ///
    /// # Errors
    /// Fails if an operation or the initial value does not fit the model.
    pub fn follow(&mut self, history: &History) -> Result<&Verdict, Misfit> {
        let invoked: Vec<u32> = history.operations().iter().map(|operation| operation.invoked).collect();
        let mut known = BTreeMap::new();
        for object in objects_of(history, &self.spec)?.0 {
            let mut hasher = Fingerprint::default();
            for item in &object.items {
                history.operations()[item.operation as usize].hash(&mut hasher);
            }
            let fingerprint = hasher.finish();
            let (key, old) = self.known.remove_entry(&object.key).unzip();
            let key = key.unwrap_or_else(|| object.key.clone());
            let verdict = match old {
                Some((same, verdict)) if same == fingerprint && verdict != Verdict::CutShort => verdict,
                _ => {
                    let mut race = Race::new(object, Algorithm::Both);
                    match race.run(STEPS_MAX) {
                        Found::Order => Verdict::Explained(placed(&race.order(), &invoked)),
                        Found::NoOrder => {
                            stuck_of(&race, &invoked).map_or(Verdict::CutShort, Verdict::Unexplained)
                        }
                        Found::Nothing | Found::TooMany => Verdict::CutShort,
                    }
                }
            };
            known.insert(key, (fingerprint, verdict));
        }
        self.known = known;
        self.verdict = self.together(&invoked);
        Ok(&self.verdict)
    }

    /// Returns the latest verdict.
    pub fn verdict(&self) -> &Verdict {
        &self.verdict
    }

    /// Combines the objects' verdicts: the earliest invoked operation that cannot be placed, or else the merged order.
    fn together(&self, invoked: &[u32]) -> Verdict {
        let verdicts = || self.known.values().map(|(_, verdict)| verdict);
        let stuck = verdicts().filter_map(|verdict| match verdict {
            Verdict::Unexplained(stuck) => Some(stuck),
            _ => None,
        });
        if let Some(first) = stuck.min_by_key(|stuck| invoked[stuck.operation as usize]) {
            return Verdict::Unexplained(first.clone());
        }
        let order = |verdict: &Verdict| -> Option<Vec<Placed>> {
            match verdict {
                Verdict::Explained(order) => Some(order.clone()),
                _ => None,
            }
        };
        match verdicts().map(order).collect::<Option<Vec<_>>>() {
            Some(orders) => Verdict::Explained(merged(orders.into_iter())),
            None => Verdict::CutShort,
        }
    }
}
