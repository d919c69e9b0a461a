//! The keys of transactions and logs.

use crate::harness::Options;
use playground_engine::internal::Stream;

const KEY_COUNT_DEFAULT: u32 = 10;
/// Maximum number of keys in use at once. Each key is twice as likely as the previous one, so 32 random bits cannot select among more.
const KEY_COUNT_MAX: u32 = 32;

/// The keys in use. As in Elle, each is chosen twice as often as the one before it, and a full key is replaced by a new one.
pub(super) struct Keys {
    /// Each key, and its number of writes.
    active: Vec<(u64, u64)>,
    next_key: u64,
    writes_max: u64,
}

impl Keys {
    pub(super) fn new(options: &Options) -> Self {
        let count = options.key_count.unwrap_or(KEY_COUNT_DEFAULT).clamp(1, KEY_COUNT_MAX).into();
        Self {
            active: (0..count).map(|key| (key, 0)).collect(),
            next_key: count,
            writes_max: options.writes_per_key_max.into(),
        }
    }

    /// Returns a key to read.
    pub(super) fn read(&self, plan: &mut Stream) -> u64 {
        self.active[self.choose(plan)].0
    }

    /// Returns a key to write, and a value that is new for it. Values count from 1.
    pub(super) fn write(&mut self, plan: &mut Stream) -> (u64, u64) {
        let index = self.choose(plan);
        if self.active[index].1 >= self.writes_max {
            self.active[index] = (self.next_key, 0);
            self.next_key += 1;
        }
        self.active[index].1 += 1;
        self.active[index]
    }

    fn choose(&self, plan: &mut Stream) -> usize {
        plan.between(1, (1 << self.active.len()) - 1).ilog2() as usize
    }
}
