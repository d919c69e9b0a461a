//! Chooses smaller systems for a search that has found nothing. Most faults show in fewer steps there.

use super::Finder;
use crate::search::Widening;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;

/// The id of the parameter for the number of servers.
const SIZE: &str = "n";
/// The least odd and even sizes that tolerate a fault. In an even cluster, two halves can each be a majority after one change.
const SIZES: [u64; 2] = [3, 4];

/// Returns a copy of `start` for each of [`SIZES`] below the default, and a copy that also sets limits such as `entries-max` to
/// their minimum. Returns no copies if `start` is past step 0 or sets the size. A limit that `start` sets is not changed.
pub(super) fn smaller_starts(entry: &Entry, start: &Recipe) -> Vec<Recipe> {
    let is_set = |id: &str| {
        start.params.iter().any(|(own, _)| own == id)
            || id == SIZE && !(start.node_numbers.is_empty() && start.given.is_empty())
    };
    let mut free = entry.meta.params.iter().filter(|spec| start.length == 0 && !is_set(spec.id));
    let limits = free.clone().filter(|spec| Widening::is_limit(spec.id));
    let limits = Vec::from_iter(limits.map(|spec| (spec.id.to_owned(), spec.bounds().0)));
    let Some(spec) = free.find(|spec| spec.id == SIZE) else { return vec![] };
    let sizes = SIZES.into_iter().filter(|size| (spec.bounds().0..spec.default_value()).contains(size));
    let mut changes = Vec::from_iter(sizes.map(|size| vec![(SIZE.to_owned(), size)]));
    changes.extend(changes.first().filter(|_| !limits.is_empty()).map(|size| [&size[..], &limits].concat()));
    let changed =
        |params: Vec<_>| Recipe { params: [params, start.params.clone()].concat(), ..start.clone() };
    changes.into_iter().map(changed).collect()
}

impl Finder {
    /// Restores the default limits in `run`, such as `entries-max`, if the run then still reaches the condition.
    pub(super) fn with_fewest_changes(&self, run: Recipe) -> Recipe {
        let mut smaller = self.clusters[1..].iter().filter(|cluster| {
            cluster.params != run.params && cluster.params.iter().all(|param| run.params.contains(param))
        });
        let simpler = smaller.find_map(|cluster| {
            let simpler = Recipe { params: cluster.params.clone(), ..run.clone() };
            let session = self.entry.open(&simpler).ok()?;
            cluster.predicate.holds(&session, 0).then_some(simpler)
        });
        simpler.unwrap_or(run)
    }
}
