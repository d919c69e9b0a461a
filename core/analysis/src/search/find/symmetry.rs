//! Uses symmetry in random runs. If a condition names interchangeable nodes, a run may reach it with other nodes in their places.
//! That run is then repeated with its nodes renamed.

use crate::replay::repeat_renamed;
use crate::search::{FaultKind, FindOptions, FindQuery, Outcome, Shortener};
use playground_engine::entry::Entry;
use playground_engine::id::NodeId;
use playground_engine::recipe::Recipe;
use playground_engine::script::Predicate;
use playground_engine::session::Session;

/// Maximum number of renamed copies of a condition. Each is tested at every step of a run.
const CONDITIONS_MAX: usize = 24;

/// The kinds of fault that renaming may add to a run.
const ADDED_KINDS: [FaultKind; 4] = [FaultKind::Drop, FaultKind::Delay, FaultKind::Copy, FaultKind::Clock];

/// A search's condition with its nodes replaced by interchangeable nodes: `a2 accepts` for `a5 accepts`.
struct RenamedCondition {
    predicate: Predicate,
    /// For each node of a run that reaches `predicate`, its name in a run that reaches the condition.
    names: Vec<NodeId>,
}

/// The renamed copies of a condition, other than the condition itself.
#[derive(Default)]
pub(super) struct RenamedConditions(Vec<RenamedCondition>);

impl RenamedConditions {
    /// Returns the renamed copies of a query's condition. There are none after step 0, where the nodes may differ already, and none if a
    /// renamed run could exceed the bounds on faults.
    pub(super) fn of(session: &Session, query: &FindQuery, options: &FindOptions) -> Self {
        let may_add_faults = options.widening.is_some_and(|own| own.faults)
            && ADDED_KINDS.iter().all(|kind| query.kinds.contains(kind));
        if session.present() > 0 || !may_add_faults {
            return Self::default();
        }
        let (condition, members) = (&query.condition, session.members());
        let is_gap = |letter: char| !letter.is_alphanumeric();
        let node_of = |word: &str| members.iter().position(|own| own.name.eq_ignore_ascii_case(word));
        let is_named =
            |node: &&NodeId| condition.split(is_gap).any(|word| node_of(word) == Some(node.index()));
        // `places[i]` is the node that takes the place of node `i`.
        let mut all = vec![Vec::from_iter((0..members.len()).map(NodeId::at))];
        for mut group in session.symmetric_nodes() {
            for named in Vec::from_iter(group.iter().filter(is_named).copied()) {
                group.retain(|node| *node != named);
                let swapped = group.iter().flat_map(|other| {
                    all.iter().cloned().map(|mut places| {
                        places.swap(named.index(), other.index());
                        places
                    })
                });
                all = all.iter().cloned().chain(swapped).take(CONDITIONS_MAX).collect();
            }
        }
        let renamed = all[1..].iter().filter_map(|places| {
            let pieces = condition.split_inclusive(is_gap).flat_map(|piece| {
                let word = piece.trim_end_matches(is_gap);
                [node_of(word).map_or(word, |node| &members[places[node].index()].name), &piece[word.len()..]]
            });
            let predicate = Predicate::parse(session, &String::from_iter(pieces)).ok()?;
            let mut names = places.clone();
            places.iter().enumerate().for_each(|(node, place)| names[place.index()] = NodeId::at(node));
            Some(RenamedCondition { predicate, names })
        });
        Self(renamed.collect())
    }

    /// Returns a predicate that holds if `condition` or one of its renamed copies does; `None` if there are no copies.
    pub(super) fn any(&self, condition: &Predicate) -> Option<Predicate> {
        let all =
            Vec::from_iter([condition].into_iter().chain(self.0.iter().map(|own| &own.predicate)).cloned());
        Predicate::any_of(&all).filter(|_| !self.0.is_empty())
    }

    /// Turns a run that reaches `condition` or a renamed copy into one that reaches `condition`. Returns `None` if the renamed run
    /// does not, for example because a node makes another random choice.
    pub(super) fn rename(&self, entry: &Entry, run: Recipe, condition: &Predicate) -> Option<Recipe> {
        if self.0.is_empty() {
            return Some(run);
        }
        let original = entry.open(&run).ok()?;
        if condition.holds(&original, 0) {
            return Some(run);
        }
        let reached = self.0.iter().find(|own| own.predicate.holds(&original, 0))?;
        // Every event of a needless action would cost commands in the renamed run.
        let mut shortener = Shortener::resume(original, 0, Outcome::ever(""), reached.predicate.clone());
        while shortener.advance() {}
        let run = shortener.best().recipe;
        let mut original = entry.open(&run).ok()?;
        let mut copy = entry.open(&run.start()).ok()?;
        original.seek(0);
        repeat_renamed(&mut original, run.length, &mut copy, &reached.names);
        let last = copy.present();
        copy.seek(0);
        condition.first_step(&mut copy, 0, last).map(|_| copy.recipe_here())
    }
}
