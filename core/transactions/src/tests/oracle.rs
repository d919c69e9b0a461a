//! Decides small histories by brute force. It shares no code with the checker, and knows a model only by its name.

pub(super) const KEYS: usize = 6;

#[derive(Debug, Clone)]
pub(super) struct Case {
    pub is_list: bool,
    /// Whether a transaction that first reads T's final write of a register, and then writes the register, must commit after T.
    pub writes_follow_reads: bool,
    pub transactions: Vec<Transaction>,
}

#[derive(Debug, Clone)]
pub(super) struct Transaction {
    pub process: i64,
    pub begin: usize,
    pub end: usize,
    /// `None` if the outcome is unknown.
    pub has_committed: Option<bool>,
    /// Each step with its key.
    pub steps: Vec<(usize, Step)>,
}

#[derive(Debug, Clone)]
pub(super) enum Step {
    /// The writes that were seen. Of a register, only the last one counts.
    Read(Vec<i64>),
    Write(i64),
}

impl Case {
    /// Returns whether some choice of committed transactions, in some commit order, explains the history.
    pub(super) fn satisfies(&self, model: &str) -> bool {
        let committed = self.transactions.iter().filter(|own| own.has_committed == Some(true)).count();
        self.has_sequence(&mut vec![], &mut |order| {
            order.iter().filter(|own| own.has_committed == Some(true)).count() == committed
                && (0..order.len()).all(|position| self.is_explained(model, order, position))
        })
    }

    /// Returns the length of the shortest cycle that the model forbids. All transactions committed, and `lists` are the final lists.
    pub(super) fn shortest_cycle(&self, model: &str, lists: &[Vec<i64>]) -> Option<usize> {
        let is_forbidden = |cycle: &[&Transaction]| {
            let next = |index: usize| (index + 1) % cycle.len();
            let edges = (0..cycle.len()).map(|index| edge(model, lists, cycle[index], cycle[next(index)]));
            let Some(is_anti) = edges.collect::<Option<Vec<bool>>>() else { return false };
            !model.ends_with("isolation")
                || !(0..cycle.len()).any(|index| is_anti[index] && is_anti[next(index)])
        };
        (2..=self.transactions.len()).find(|&length| {
            self.has_sequence(&mut vec![], &mut |cycle| cycle.len() == length && is_forbidden(cycle))
        })
    }

    /// Tries every sequence of distinct transactions that did not fail.
    fn has_sequence<'a>(
        &'a self,
        start: &mut Vec<&'a Transaction>,
        test: &mut dyn FnMut(&[&Transaction]) -> bool,
    ) -> bool {
        test(start)
            || self.transactions.iter().any(|next| {
                if next.has_committed == Some(false) || start.iter().any(|own| own.begin == next.begin) {
                    return false;
                }
                start.push(next);
                let is_found = self.has_sequence(start, test);
                start.pop();
                is_found
            })
    }

    /// Returns whether any read among the first `steps` operations of `reader` returned a value written by `writer`.
    fn has_observed(&self, reader: &Transaction, steps: usize, writer: &Transaction) -> bool {
        reader.reads().filter(|(step, ..)| *step < steps).any(|(_, key, seen)| {
            writes(&writer.steps, key)
                .any(|value| if self.is_list { seen.contains(&value) } else { seen.last() == Some(&value) })
        })
    }

    fn is_explained(&self, model: &str, order: &[&Transaction], position: usize) -> bool {
        let own = order[position];
        let has_predecessors_before =
            |point: usize| !order[point..].iter().any(|other| other.precedes(own, model));
        // Whether a read saw the first `commits` transactions, and the first `steps` of its own.
        let saw = |key, seen: &[i64], commits: usize, steps: usize| {
            let mut state = state(&order[..commits], key);
            state.extend(writes(&own.steps[..steps], key));
            if self.is_list { state == seen } else { state.last() == seen.last() }
        };
        if !has_predecessors_before(position) {
            false
        } else if model.ends_with("read-uncommitted") {
            own.reads().all(|(step, key, seen)| {
                if self.is_list {
                    let all = state(order, key);
                    return seen.iter().filter(|value| all.contains(value)).zip(&all).all(|(a, b)| a == b);
                }
                let is_update = own.steps[..step].iter().all(|(other, _)| *other != key)
                    && writes(&own.steps, key).count() > 0;
                let mut later =
                    order[position + 1..].iter().filter_map(|other| writes(&other.steps, key).last());
                !(self.writes_follow_reads && is_update && later.any(|value| seen.last() == Some(&value)))
            })
        } else if model.ends_with("read-committed") {
            own.reads().all(|(step, key, seen)| {
                (0..=step).any(|steps| saw(key, seen, position, steps))
                    || (0..position).any(|commits| saw(key, seen, commits, 0))
            })
        } else if model == "monotonic-atomic-view" {
            // A read returns a state of its key after the commit of each writer of that key which an earlier read has observed.
            own.reads().all(|(step, key, seen)| {
                let is_binding = |other: &&Transaction| {
                    writes(&other.steps, key).count() > 0 && self.has_observed(own, step, other)
                };
                let oldest = order[..position].iter().rposition(is_binding).map_or(0, |index| index + 1);
                (0..=step).any(|steps| saw(key, seen, position, steps))
                    || (oldest..position).any(|commits| saw(key, seen, commits, 0))
            })
        } else {
            let oldest = if model.ends_with("isolation") { 0 } else { position };
            (oldest..=position).any(|snapshot| {
                let conflicts = |key| {
                    writes(&own.steps, key).count() > 0 && !state(&order[snapshot..position], key).is_empty()
                };
                has_predecessors_before(snapshot)
                    && own.reads().all(|(step, key, seen)| saw(key, seen, snapshot, step))
                    && !(0..KEYS).any(conflicts)
            })
        }
    }
}

impl Transaction {
    /// Returns the index, key and result of each answered read.
    fn reads(&self) -> impl Iterator<Item = (usize, usize, &[i64])> {
        self.steps.iter().enumerate().filter_map(|(index, (key, step))| match step {
            Step::Read(seen) if self.has_committed == Some(true) => Some((index, *key, &seen[..])),
            _ => None,
        })
    }

    fn precedes(&self, other: &Self, model: &str) -> bool {
        let is_kept = if model.starts_with("strong-session") {
            self.process == other.process
        } else {
            model.starts_with("strong") || model.starts_with("strict")
        };
        is_kept && self.has_committed == Some(true) && self.end < other.begin
    }
}

pub(super) fn writes(steps: &[(usize, Step)], key: usize) -> impl Iterator<Item = i64> {
    steps.iter().filter_map(move |step| match *step {
        (own, Step::Write(value)) if own == key => Some(value),
        _ => None,
    })
}

/// Returns the writes to a key, in order.
pub(super) fn state(order: &[&Transaction], key: usize) -> Vec<i64> {
    order.iter().flat_map(|own| writes(&own.steps, key)).collect()
}

/// If the model counts an edge between two transactions, returns whether that has to be an anti-dependency.
fn edge(model: &str, lists: &[Vec<i64>], from: &Transaction, to: &Transaction) -> Option<bool> {
    let wrote =
        |own: &Transaction, key, value: Option<&i64>| writes(&own.steps, key).any(|own| Some(&own) == value);
    let overwrites = (0..KEYS).any(|key| {
        lists[key].windows(2).any(|pair| wrote(from, key, pair.first()) && wrote(to, key, pair.last()))
    });
    let observes =
        !model.ends_with("uncommitted") && to.reads().any(|(_, key, seen)| wrote(from, key, seen.last()));
    let misses = !model.ends_with("committed")
        && model != "monotonic-atomic-view"
        && from.reads().any(|(_, key, seen)| wrote(to, key, lists[key].get(seen.len())));
    if overwrites || observes || from.precedes(to, model) { Some(false) } else { misses.then_some(true) }
}
