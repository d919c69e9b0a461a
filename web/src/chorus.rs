//! Thoughts that belong together. When several nodes do the same one after another, a story does not stop at each of them.

use crate::pace::{Scout, Thought};

/// The same turning point at several nodes one after another is told once: at the last of them, for all.
#[derive(Debug, Default)]
pub struct Chorus {
    /// The action that they share.
    deed: String,
    /// Nodes that did it and were not told of yet.
    waiting: Vec<String>,
    /// Those of whom the sentence now told speaks, too.
    others: Vec<String>,
}

/// So many steps at most lie between two of them.
const CHORUS_STEPS: u64 = 48;
/// And so many simulated microseconds: what comes later is another event.
const CHORUS_US: f64 = 100_000.0;

impl Chorus {
    /// Nodes that did the same before the thought now told, and were not told of.
    pub fn others(&self) -> &[String] {
        &self.others
    }

    /// Whether some nodes wait to be told of.
    pub fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Whether a thought waits for the next node to do the same, before the story ends.
    pub fn waits(&mut self, thought: &Thought, step: u64, end: Option<u64>, scout: &mut Scout) -> bool {
        // While a turning point waits, so does what follows from it: it would be told before its cause.
        if !thought.is_turn {
            return self.is_waiting();
        }
        if thought.deed.is_empty() {
            return false;
        }
        let last = end.unwrap_or(u64::MAX).min(step + CHORUS_STEPS);
        let waits = (step + 1..=last)
            .map_while(|next| {
                let is_same = |next: &Thought| {
                    next.deed == thought.deed
                        && next.who != thought.who
                        && next.at_us < thought.at_us + CHORUS_US
                };
                scout.look(next).map(|next| (next.is_turn, is_same(next)))
            })
            .find(|(is_turn, _)| *is_turn)
            .is_some_and(|(_, is_same)| is_same);
        if waits {
            if thought.deed != self.deed {
                self.deed.clone_from(&thought.deed);
                self.waiting.clear();
            }
            if !self.waiting.contains(&thought.who) {
                self.waiting.push(thought.who.clone());
            }
        }
        waits
    }

    /// A thought is told: with those that waited, if it is the same.
    pub fn tell(&mut self, thought: &Thought) {
        let is_same = thought.is_turn && thought.deed == self.deed;
        self.others = if is_same { std::mem::take(&mut self.waiting) } else { vec![] };
        self.others.retain(|who| *who != thought.who);
        if thought.is_turn {
            self.waiting.clear();
        }
    }

    /// The thought that was to be told next is looked for once more: those that it speaks for wait again.
    pub fn wait_again(&mut self) {
        self.waiting.append(&mut self.others);
    }
}
