//! The corrections that have changed the events of a system's runs.
//!
//! Such a correction keeps the old rule as a parameter, gives that parameter the correct default, and adds a row to `CHANGES`. A link
//! states the revision of its system, so an older link gets the old value, and keeps its events. A run text gets the correct default.

use crate::run::meta::{Meta, Origin};
use crate::run::program_source::PROGRAM_PREFIX;
use crate::run::recipe::{REVISION, Recipe};
use crate::run::scenario::Scenario;
use crate::spec::param::Params;

/// The revision of homework and of stored progress that state none. Links that state none are of revision 0.
pub const UNSTATED: u32 = 1;

/// A flag whose default has changed.
struct Change {
    /// The first revision with the new default. All systems share one sequence of revisions.
    revision: u32,
    /// The system's slug, or [`USER_PROGRAMS`].
    system: &'static str,
    flag: &'static str,
    /// The earlier default. The current default is the opposite.
    was_on: bool,
    /// The parameter value that the flag needs to have any effect.
    only_with: Option<(&'static str, u64)>,
}

/// Stands for every user's program. Only some programs have the flag, so their old value is added when a run is opened.
const USER_PROGRAMS: &str = PROGRAM_PREFIX;

const CHANGES: &[Change] = &[
    Change { only_with: Some(("mode", 1)), ..Change::new(1, "cache-leases", "missesWait", false) },
    Change::new(2, "gfs", "pipeline", false),
    Change::new(2, "gfs", "serialOrder", false),
    Change::new(2, "multi-paxos", "learn-beyond-gaps", false),
    Change::new(2, USER_PROGRAMS, "stricter-services", true),
];

/// The seed and the further parameters that a scenario had before a correction gave it others.
struct EarlierStart {
    revision: u32,
    /// The system's slug and the scenario's id.
    scenario: (&'static str, &'static str),
    seed: u64,
    params: &'static [(&'static str, u64)],
}

const EARLIER_STARTS: &[EarlierStart] = &[
    EarlierStart { revision: 2, scenario: ("gfs", "concurrent"), seed: 1, params: &[] },
    EarlierStart { revision: 2, scenario: ("gfs", "lossy"), seed: 1, params: &[] },
    EarlierStart { revision: 2, scenario: ("gfs", "pipeline"), seed: 1, params: &[("pipeline", 1)] },
];

impl Change {
    const fn new(revision: u32, system: &'static str, flag: &'static str, was_on: bool) -> Self {
        Self { revision, system, flag, was_on, only_with: None }
    }

    fn has_effect(&self, params: &[(String, u64)]) -> bool {
        self.only_with.is_none_or(|wanted| params.iter().any(|(id, value)| (id.as_str(), *value) == wanted))
    }

    /// Rewrites `params` so that the flag keeps its value when its default changes from `is_on` to the opposite.
    fn flip_default(&self, params: &mut Vec<(String, u64)>, is_on: bool) {
        if self.has_effect(params) {
            let value =
                params.iter().rfind(|(id, _)| id == self.flag).map_or(is_on.into(), |(_, value)| *value);
            params.retain(|(id, _)| id != self.flag);
            if value != u64::from(!is_on) {
                params.push((self.flag.into(), value));
            }
        }
    }
}

/// Returns the changes of the system `slug` after `revision`.
fn changes_after(slug: &str, revision: u32) -> impl Iterator<Item = &'static Change> {
    let system = if slug.starts_with(PROGRAM_PREFIX) { USER_PROGRAMS } else { slug };
    CHANGES.iter().filter(move |change| change.system == system && change.revision > revision)
}

/// Returns the changes after `revision` whose flag a system has.
fn declared_changes(meta: &Meta, revision: u32) -> impl Iterator<Item = &'static Change> {
    changes_after(meta.slug, revision).filter(|change| meta.params.iter().any(|spec| spec.id == change.flag))
}

/// Returns the revision of a system's last correction, or 0 if it has had none.
pub fn of_system(meta: &Meta) -> u32 {
    declared_changes(meta, 0).map(|change| change.revision).max().unwrap_or(0)
}

/// Returns the parameters with which a system behaves as it did in `revision`, which is at least [`UNSTATED`].
pub fn old_defaults(meta: &Meta, revision: u32) -> Vec<(String, u64)> {
    declared_changes(meta, revision).map(|change| (change.flag.into(), change.was_on.into())).collect()
}

/// Returns the start that a scenario had in `revision`.
pub(crate) fn scenario_start(meta: &Meta, scenario: &Scenario, revision: u32) -> Recipe {
    let mut start = scenario.begins(meta);
    start.params.splice(..0, old_defaults(meta, revision));
    let is_wanted = |own: &&EarlierStart| own.scenario == (meta.slug, scenario.id) && own.revision > revision;
    if let Some(earlier) = EARLIER_STARTS.iter().find(is_wanted) {
        start.seed = earlier.seed;
        start.params.extend(earlier.params.iter().map(|(id, value)| ((*id).into(), *value)));
    }
    start
}

/// Returns `recipe` with the old defaults of its user's program, whose parameters a link does not know.
pub(crate) fn with_old_defaults(meta: &Meta, recipe: &Recipe) -> Option<Recipe> {
    (meta.origin == Origin::UserProgram && recipe.revision < REVISION).then(|| {
        // A parameter that the recipe sets comes later, and so replaces the old default.
        let params = [old_defaults(meta, recipe.revision), recipe.params.clone()].concat();
        Recipe { params, ..recipe.clone() }
    })
}

/// Returns `revision` if a run with these parameters still has one of that revision's rules, and otherwise the current revision.
pub(crate) fn of_opened_run(meta: &Meta, revision: u32, params: &Params) -> u32 {
    let has_old_rule =
        declared_changes(meta, revision).any(|change| params.is_on(change.flag) == change.was_on);
    if has_old_rule { revision } else { REVISION }
}

/// Returns `recipe` with today's rules in place of those that it has only because of its revision.
pub fn with_current_rules(recipe: &Recipe) -> Recipe {
    let mut current = Recipe { revision: REVISION, ..recipe.clone() };
    for change in changes_after(&recipe.protocol, recipe.revision) {
        current.params.retain(|(id, value)| id != change.flag || *value != u64::from(change.was_on));
    }
    current
}

/// Returns the link that `run` had before links stated a revision. Stored progress is keyed by that link, so this must not change.
pub fn unstated_link(run: &Recipe) -> String {
    let mut run = Recipe { revision: 0, ..run.clone() };
    if run.protocol.starts_with(PROGRAM_PREFIX) {
        run.params.retain(|(id, _)| changes_after(USER_PROGRAMS, 0).all(|change| change.flag != id));
    }
    run.to_link()
}

/// Returns the revision that a recipe's link states.
pub(super) fn stated(recipe: &Recipe) -> u32 {
    let revisions = changes_after(&recipe.protocol, 0).map(|change| change.revision);
    revisions.filter(|revision| *revision <= recipe.revision).max().unwrap_or(0)
}

/// Rewrites the parameters of a link of `revision` from today's defaults to those of that revision.
pub(super) fn encode(slug: &str, revision: u32, params: &mut Vec<(String, u64)>) {
    for change in changes_after(slug, revision).filter(|change| change.system != USER_PROGRAMS) {
        change.flip_default(params, !change.was_on);
    }
}

/// Rewrites a decoded recipe's parameters to today's defaults. Its revision stays older only if an old default may be in effect.
pub(super) fn decode(recipe: &mut Recipe) {
    let mut has_old_default = false;
    for change in changes_after(&recipe.protocol, recipe.revision) {
        has_old_default |=
            change.has_effect(&recipe.params) && recipe.params.iter().all(|(id, _)| id != change.flag);
        if change.system != USER_PROGRAMS {
            change.flip_default(&mut recipe.params, change.was_on);
        }
    }
    if !has_old_default {
        recipe.revision = REVISION;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MEMCACHE: &str = "v1.DGNhY2hlLWxlYXNlcwEEbW9kZQEBBgARAgAABhSb9wEHEQMBAAkFAwsU7KILDBECAAAPxr8";
    const GFS_WITH_PIPELINE: &str =
        "v1.A2dmcwEIcGlwZWxpbmUBAQYAEQEAAQAXEQIBAQAcBQMdCQIBBAQAAgMFAAAeCx8GAyDoxA";

    #[test]
    fn an_old_link_gets_the_old_defaults_and_keeps_its_text() {
        let (memcache, gfs) =
            (Recipe::from_link(MEMCACHE).unwrap(), Recipe::from_link(GFS_WITH_PIPELINE).unwrap());
        assert_eq!(memcache.params, [("mode".into(), 1), ("missesWait".into(), 0)]);
        assert_eq!(gfs.params, [("serialOrder".into(), 0)]);
        assert_eq!([memcache.to_link(), gfs.to_link()], [MEMCACHE, GFS_WITH_PIPELINE]);
        assert_eq!((gfs.revision, with_current_rules(&gfs).params), (0, vec![]));
    }

    #[test]
    fn a_new_link_keeps_the_default_or_the_chosen_old_rule_of_every_change() {
        for change in CHANGES {
            let needed = Vec::from_iter(change.only_with.map(|(id, value)| (id.to_owned(), value)));
            let old_rule = [&needed[..], &[(change.flag.into(), change.was_on.into())]].concat();
            for params in [needed, old_rule] {
                let recipe = Recipe { params, ..Recipe::new(change.system) };
                assert_eq!(Recipe::from_link(&recipe.to_link()), Ok(recipe));
            }
        }
    }

    #[test]
    fn the_current_revision_is_that_of_the_last_change() {
        assert_eq!(CHANGES.iter().map(|change| change.revision).max(), Some(REVISION));
    }
}
