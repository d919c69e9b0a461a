//! A cache of the records of consecutive steps. Records outside it are rebuilt by replaying the recipe.

use crate::base::time::Time;
use crate::kernel::StepLog;
use crate::kernel::trace::{Effect, Effects, StepRecord, Why, WhyText};

/// Maximum number of steps whose records are cached.
pub const TRACED_STEPS_MAX: usize = 1 << 16;

/// The records of consecutive steps, starting at `first`.
#[derive(Debug, Clone, Default)]
pub(super) struct Store {
    first: u64,
    steps: Vec<(StepRecord, Ends)>,
    effects: Vec<Effect>,
    whys: Vec<Why>,
    texts: Vec<WhyText>,
}

/// The end offsets of a step's entries in `effects`, `whys` and `texts`.
#[derive(Debug, Clone, Copy, Default)]
struct Ends {
    effects: u32,
    whys: u32,
    texts: u32,
}

impl Store {
    /// Adds a step's record, unless it is cached. Clears the cache first if the step does not follow the last one.
    pub(super) fn push(&mut self, step: u64, log: &StepLog) {
        let Some(record) = log.record else { return };
        if self.has(step) {
            return;
        }
        if self.steps.is_empty() || step != self.end() {
            self.clear();
            self.first = step;
        }
        if self.steps.len() >= TRACED_STEPS_MAX {
            self.forget_older_half();
        }
        self.effects.extend_from_slice(&log.effects);
        self.whys.extend_from_slice(&log.whys);
        self.texts.extend_from_slice(&log.texts);
        let (effects, whys, texts) =
            (self.effects.len() as u32, self.whys.len() as u32, self.texts.len() as u32);
        self.steps.push((record, Ends { effects, whys, texts }));
    }

    fn forget_older_half(&mut self) {
        let half = self.steps.len() / 2;
        let gone = self.steps[half - 1].1;
        self.steps.drain(..half);
        self.effects.drain(..gone.effects as usize);
        self.whys.drain(..gone.whys as usize);
        self.texts.drain(..gone.texts as usize);
        for (_, ends) in &mut self.steps {
            ends.effects -= gone.effects;
            ends.whys -= gone.whys;
            ends.texts -= gone.texts;
        }
        self.first += half as u64;
    }

    pub(super) fn clear(&mut self) {
        self.steps.clear();
        self.effects.clear();
        self.whys.clear();
        self.texts.clear();
    }

    /// Discards the steps after `step`, where another branch diverges.
    pub(super) fn cut_after(&mut self, step: u64) {
        if step < self.first {
            self.clear();
        } else if step + 1 < self.end() {
            self.steps.truncate((step + 1 - self.first) as usize);
            let ends = self.ends(self.steps.len());
            self.effects.truncate(ends.effects as usize);
            self.whys.truncate(ends.whys as usize);
            self.texts.truncate(ends.texts as usize);
        }
    }

    /// Returns one past the last cached step.
    pub(super) fn end(&self) -> u64 {
        self.first + self.steps.len() as u64
    }

    pub(super) fn has(&self, step: u64) -> bool {
        (self.first..self.end()).contains(&step)
    }

    pub(super) fn has_all(&self, first: u64, last: u64) -> bool {
        self.has(first) && self.has(last)
    }

    /// Returns the end offsets of the first `count` steps.
    fn ends(&self, count: usize) -> Ends {
        count.checked_sub(1).map_or(Ends::default(), |last| self.steps[last].1)
    }

    pub(super) fn get(&self, step: u64) -> Option<(&StepRecord, Effects<'_>)> {
        let at = usize::try_from(step.checked_sub(self.first)?).ok()?;
        let (record, end) = self.steps.get(at)?;
        let start = self.ends(at);
        let all = &self.effects[start.effects as usize..end.effects as usize];
        let texts = &self.texts[start.texts as usize..end.texts as usize];
        Some((record, Effects { all, texts, whys: &self.whys[start.whys as usize..end.whys as usize] }))
    }

    /// Returns the last step at or before a time, or `None` if the cache cannot determine it. That needs the following step too.
    pub(super) fn last_step_by(&self, at: Time) -> Option<u64> {
        let later = self.steps.partition_point(|(record, _)| record.at <= at);
        let is_known = later < self.steps.len() && (later > 0 || self.first == 1);
        is_known.then(|| self.first + later as u64 - 1)
    }

    pub(super) fn len(&self) -> usize {
        self.steps.len()
    }

    pub(super) fn bytes(&self) -> usize {
        self.steps.capacity() * size_of::<(StepRecord, Ends)>()
            + self.effects.capacity() * size_of::<Effect>()
            + self.whys.capacity() * size_of::<Why>()
            + self.texts.capacity() * size_of::<WhyText>()
    }
}
