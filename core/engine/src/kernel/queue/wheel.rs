//! A timing wheel (Varghese and Lauck 1987) with one bucket for each microsecond of a moving window. All entries of a bucket have
//! the same time and are appended in order of sequence number, so nothing is ever sorted.

use super::Entry;
use std::iter::successors;

/// Number of buckets, and so the length of the window in microseconds.
pub(super) const BUCKETS: usize = 1 << 16;
/// Number of bits in a word of a [`BucketSet`].
const WORD: usize = u64::BITS as usize;

/// A priority queue for entries that are due within the window.
#[derive(Debug)]
pub(super) struct Wheel {
    /// Start of the window, in microseconds. The time of every entry is in `start..start + BUCKETS`.
    start: u64,
    /// A copy of the smallest entry.
    first: Option<Entry>,
    occupied: BucketSet,
    /// For each occupied bucket, the index in `links` of its first entry.
    heads: Box<[u32]>,
    links: Vec<Link>,
    /// Indices of the unused links.
    free: Vec<u32>,
}

/// An element of a bucket's list.
#[derive(Debug, Clone, Copy)]
struct Link {
    entry: Entry,
    /// Index of the next link, unless this is the last.
    next: u32,
    /// In the first link of a bucket, the index of the last.
    last: u32,
}

fn bucket_of(at: u64) -> usize {
    (at % BUCKETS as u64) as usize
}

impl Wheel {
    #[cold]
    pub(super) fn new() -> Box<Self> {
        Box::new(Self {
            start: 0,
            first: None,
            occupied: BucketSet::EMPTY,
            heads: vec![0; BUCKETS].into(),
            links: vec![],
            free: vec![],
        })
    }

    pub(super) fn len(&self) -> usize {
        self.links.len() - self.free.len()
    }

    pub(super) fn first(&self) -> Option<Entry> {
        self.first
    }

    /// Returns whether the wheel has an entry that comes before `other`. Every entry comes before `None`.
    pub(super) fn precedes(&self, other: Option<Entry>) -> bool {
        self.first.is_some_and(|first| other.is_none_or(|other| first < other))
    }

    /// Moves the window to `at`, which must not be after the first entry. Only an empty wheel turns back.
    pub(super) fn turn_to(&mut self, at: u64) {
        if at > self.start || self.first.is_none() {
            self.start = at;
        }
    }

    /// Adds an entry. Returns `false` instead if it is outside the window, or belongs before the last entry of its bucket.
    #[inline]
    pub(super) fn try_push(&mut self, entry: Entry) -> bool {
        if entry.at().checked_sub(self.start).is_none_or(|ahead| ahead >= BUCKETS as u64) {
            return false;
        }
        let bucket = bucket_of(entry.at());
        if self.occupied.contains(bucket) {
            let head = self.heads[bucket] as usize;
            let last = self.links[head].last as usize;
            if entry < self.links[last].entry {
                return false;
            }
            let new = self.new_link(entry);
            self.links[last].next = new;
            self.links[head].last = new;
        } else {
            self.occupied.insert(bucket);
            self.heads[bucket] = self.new_link(entry);
            if self.first.is_none_or(|first| entry < first) {
                self.first = Some(entry);
            }
        }
        true
    }

    /// Removes the first entry and moves the window to its time.
    #[inline]
    pub(super) fn pop(&mut self) -> Option<Entry> {
        let entry = self.first?;
        self.start = entry.at();
        let bucket = bucket_of(entry.at());
        let head = self.heads[bucket];
        let Link { next, last, .. } = self.links[head as usize];
        if head == last {
            self.occupied.remove(bucket);
        } else {
            self.heads[bucket] = next;
            self.links[next as usize].last = last;
        }
        self.free.push(head);
        let earliest = self.occupied.first_from(bucket).or_else(|| self.occupied.first_from(0));
        self.first = earliest.map(|bucket| self.links[self.heads[bucket] as usize].entry);
        Some(entry)
    }

    /// Returns the entries in no particular order.
    pub(super) fn iter(&self) -> impl Iterator<Item = Entry> {
        let buckets = successors(self.occupied.first_from(0), |bucket| self.occupied.first_from(bucket + 1));
        buckets.flat_map(move |bucket| {
            let head = self.heads[bucket];
            let last = self.links[head as usize].last;
            let after = move |link: &u32| (*link != last).then(|| self.links[*link as usize].next);
            successors(Some(head), after).map(|link| self.links[link as usize].entry)
        })
    }

    /// Stores an entry as a list of one link, and returns the link's index.
    #[inline]
    fn new_link(&mut self, entry: Entry) -> u32 {
        if let Some(index) = self.free.pop() {
            self.links[index as usize] = Link { entry, next: index, last: index };
            return index;
        }
        let index = self.links.len() as u32;
        self.links.push(Link { entry, next: index, last: index });
        index
    }
}

/// A set of buckets, as a bitmap. A second level lets a search skip long empty stretches.
#[derive(Debug)]
struct BucketSet {
    /// One bit for each bucket.
    words: [u64; BUCKETS / WORD],
    /// One bit for each word, set if the word is not zero.
    summary: [u64; BUCKETS / WORD / WORD],
}

impl BucketSet {
    const EMPTY: Self = Self { words: [0; BUCKETS / WORD], summary: [0; BUCKETS / WORD / WORD] };

    fn contains(&self, bucket: usize) -> bool {
        self.words[bucket / WORD] & bit(bucket) != 0
    }

    fn insert(&mut self, bucket: usize) {
        let word = bucket / WORD;
        self.words[word] |= bit(bucket);
        self.summary[word / WORD] |= bit(word);
    }

    fn remove(&mut self, bucket: usize) {
        let word = bucket / WORD;
        self.words[word] &= !bit(bucket);
        if self.words[word] == 0 {
            self.summary[word / WORD] &= !bit(word);
        }
    }

    /// Returns the smallest member that is at least `bucket`.
    #[inline]
    fn first_from(&self, bucket: usize) -> Option<usize> {
        first_in_word(&self.words, bucket).or_else(|| {
            let after = bucket / WORD + 1;
            let word = first_in_word(&self.summary, after).or_else(|| {
                (after / WORD + 1..self.summary.len()).find_map(|at| first_in_word(&self.summary, at * WORD))
            })?;
            first_in_word(&self.words, word * WORD)
        })
    }
}

/// Returns the mask of a bitmap's bit `index` within its word.
fn bit(index: usize) -> u64 {
    1 << (index % WORD)
}

/// Returns the index of the first set bit from `index` to the end of its word.
fn first_in_word(bitmap: &[u64], index: usize) -> Option<usize> {
    let rest = bitmap.get(index / WORD)? >> (index % WORD);
    (rest != 0).then(|| index + rest.trailing_zeros() as usize)
}
