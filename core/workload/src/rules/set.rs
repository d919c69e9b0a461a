//! A read of a set may hold each value as often as it was added.

/// The distinct values that clients have tried to add, numbered in ascending order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Elements(Vec<i64>);

impl Elements {
    /// Returns the values.
    pub fn values(&self) -> &[i64] {
        &self.0
    }

    /// Returns a value's index in [`Self::values`], or `None` if no client tried to add the value.
    pub fn index(&self, value: i64) -> Option<usize> {
        // Clients add 0, 1, 2 and so on, so a search is rarely needed.
        match usize::try_from(value) {
            Ok(index) if self.0.get(index) == Some(&value) => Some(index),
            _ => self.0.binary_search(&value).ok(),
        }
    }
}

impl FromIterator<i64> for Elements {
    fn from_iter<I: IntoIterator<Item = i64>>(values: I) -> Self {
        let mut values = Vec::from_iter(values);
        values.sort_unstable();
        values.dedup();
        Self(values)
    }
}

/// The contents of one read. It can be filled again, in a time that depends only on the sizes of the reads.
#[derive(Debug, Clone, Default)]
pub struct Read {
    /// For each value that the read returned, its index in [`Elements`]; `None` if no client tried to add the value.
    indices: Vec<Option<usize>>,
    /// How often each element occurs.
    counts: Vec<usize>,
}

/// Why a read may not hold a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Surplus {
    /// No client added the value.
    Invented,
    /// The value occurs more often than it was added.
    Duplicated,
}

impl Read {
    /// Replaces the contents. `None` stands for a value that is no integer.
    pub fn fill(&mut self, elements: &Elements, values: impl IntoIterator<Item = Option<i64>>) {
        for index in self.indices.drain(..).flatten() {
            self.counts[index] = 0;
        }
        self.counts.resize(elements.0.len(), 0);
        self.indices.extend(values.into_iter().map(|value| elements.index(value?)));
        for index in self.indices.iter().flatten() {
            self.counts[*index] += 1;
        }
    }

    /// Returns the index in `Elements` of each value that the read returned, skipping values that no client tried to add.
    pub fn elements(&self) -> impl Iterator<Item = usize> {
        self.indices.iter().flatten().copied()
    }

    /// Returns whether the read returned the value at `index` in `Elements`.
    pub fn contains(&self, index: usize) -> bool {
        self.counts[index] > 0
    }

    /// Returns the position in the read's result of each value that was never added, or that occurs more often than it was added.
    /// `times_added` maps an index in `Elements` to the number of times that the value may have been added.
    pub fn surplus(&self, times_added: impl Fn(usize) -> usize) -> impl Iterator<Item = (usize, Surplus)> {
        self.indices.iter().enumerate().filter_map(move |(position, index)| {
            match index.map(|index| (times_added(index), self.counts[index])) {
                None | Some((0, _)) => Some((position, Surplus::Invented)),
                Some((added, count)) => (count > added).then_some((position, Surplus::Duplicated)),
            }
        })
    }
}
