//! Thoughts that belong together. When several nodes do the same one after another, a story does not stop at each of them.

use crate::pace::{Scout, Thought};

/// The same turning point at several nodes one after another is told once: at the last of them, for all.
#[derive(Debug, Default)]
pub struct Chorus {
    /// Turning points that were not told yet. They are of one rule, but not always of one action: replicas settle two requests at once.
    waiting: Vec<Thought>,
    /// Those of whom the sentence now told speaks, too.
    others: Vec<Thought>,
}

/// So many steps at most lie between two of them.
pub const CHORUS_STEPS: u64 = 48;
/// And so many simulated microseconds: what comes later is another event.
const CHORUS_US: f64 = 100_000.0;

/// Whether another node does the same soon after.
pub fn is_echo(first: &Thought, later: &Thought) -> bool {
    later.deed == first.deed && later.who != first.who && later.at_us < first.at_us + CHORUS_US
}

/// Whether a later turning point may be told while the first waits. One that names another node may follow from the first: who passes
/// on news has heard it before.
pub fn may_pass(first: &Thought, later: &Thought) -> bool {
    later.about == first.about && (later.deed == first.deed || !later.names_another)
}

impl Chorus {
    /// Nodes that did the same before the thought now told, and were not told of.
    pub fn others(&self) -> Vec<String> {
        self.others.iter().map(|other| other.who.clone()).collect()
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
        let last = end.unwrap_or(u64::MAX).min(step + CHORUS_STEPS);
        let waits = (step + 1..=last)
            .map_while(|next| {
                let next = scout.look(next).filter(|next| !next.is_turn || may_pass(thought, next))?;
                Some(next.is_turn && is_echo(thought, next))
            })
            .any(|is_echo| is_echo);
        if waits && !self.waiting.iter().any(|own| own.who == thought.who && own.deed == thought.deed) {
            self.waiting.push(thought.clone());
        }
        waits
    }

    /// A thought is told: with those that waited, if it is the same.
    pub fn tell(&mut self, thought: &Thought) {
        self.others.clear();
        for own in std::mem::take(&mut self.waiting) {
            if own.deed == thought.deed {
                self.others.extend((own.who != thought.who).then_some(own));
            } else if own.about == thought.about {
                self.waiting.push(own);
            }
        }
    }

    /// The thought that was to be told next is looked for once more: those that it speaks for wait again.
    pub fn wait_again(&mut self) {
        self.waiting.append(&mut self.others);
    }
}
