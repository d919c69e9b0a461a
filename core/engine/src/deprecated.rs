//! Released items that have been superseded. Each is re-exported at its released path: see `docs/compatibility.md`.

#![allow(deprecated, reason = "these items refer to each other")]

use crate::history::History;
use crate::linearizability::{Checker, Misfit, Spec, Verdict};
use crate::scenario::Scenario;

/// The released name of [`Slider`](crate::protocol::Slider).
#[deprecated(note = "use `protocol::Slider`")]
pub type Dial = crate::protocol::Slider;

/// The released name of [`SpaceTime`](crate::view::SpaceTime).
#[deprecated(note = "use `view::SpaceTime`")]
pub type Lanes = crate::view::SpaceTime;

/// The released name of [`SpaceTimeEvent`](crate::view::SpaceTimeEvent).
#[deprecated(note = "use `view::SpaceTimeEvent`")]
pub type LaneDot = crate::view::SpaceTimeEvent;

/// The released name of [`SpaceTimeSpan`](crate::view::SpaceTimeSpan).
#[deprecated(note = "use `view::SpaceTimeSpan`")]
pub type LaneSpan = crate::view::SpaceTimeSpan;

impl Checker {
    /// The released name of [`Checker::check`].
    ///
    /// # Errors
    /// The model does not know an operation.
    #[deprecated(note = "use `Checker::check`")]
    pub fn judge(history: &History, spec: &Spec, steps_max: u64) -> Result<Verdict, Misfit> {
        Self::check(history, spec, steps_max)
    }
}

/// The released name of [`sliders`](crate::toolkit::sliders).
#[deprecated(note = "use `toolkit::sliders`")]
pub mod dials {
    pub use crate::toolkit::sliders::{ASYMMETRY, CLOCK_SPEED, JITTER};
}

/// The released name of [`tour`](crate::tour).
#[deprecated(note = "use `tour`")]
pub mod tale {
    use crate::action::Command;
    use crate::session::Session;
    use crate::view::Frame;

    pub use crate::tour::{READING_MS, Turn, ask, cut_off, nothing, reading_ms};

    /// The released name of [`Tour`](crate::tour::Tour).
    #[deprecated(note = "use `tour::Tour`")]
    pub type Tale = crate::tour::Tour;

    /// The released name of [`TourStep`](crate::tour::TourStep).
    #[deprecated(note = "use `tour::TourStep`")]
    pub type Beat = crate::tour::TourStep;

    /// The released name of [`TourContext`](crate::tour::TourContext).
    #[deprecated(note = "use `tour::TourContext`")]
    pub type Seen<'a> = crate::tour::TourContext<'a>;

    /// The released name of [`TourProgress`](crate::tour::TourProgress).
    #[deprecated(note = "use `tour::TourProgress`")]
    pub type Telling = crate::tour::TourProgress;

    impl Telling {
        /// The released name of [`Self::tour`].
        #[deprecated(note = "use `tour`")]
        pub fn tale(&self) -> &'static Tale {
            self.tour()
        }

        /// The released name of [`Self::step`].
        #[deprecated(note = "use `step`")]
        pub fn beat(&self) -> Option<&'static Beat> {
            self.step()
        }

        /// The released name of [`Self::advance`].
        #[deprecated(note = "use `advance`")]
        pub fn go_on(&mut self, session: &dyn Session, frame: &Frame) -> Option<Vec<Command>> {
            self.advance(session, frame)
        }

        /// The released name of [`Self::is_recovering`].
        #[deprecated(note = "use `is_recovering`")]
        pub fn is_on_detour(&self) -> bool {
            self.is_recovering()
        }
    }
}

/// The released name of [`tour_steps!`](crate::tour_steps), with `dial` in place of `slider`.
#[deprecated(note = "use `tour_steps!`")]
#[macro_export]
macro_rules! beats {
    (list $list:ident; $(
        $when:expr => $says:literal $(, does $does:expr)? $(, turn $verb:literal $(then $then:literal)?, $act:expr)?
            $(, dial $dial:expr)?;
    )*) => {
        $crate::tour_steps! { list $list; $(
            $when => $says $(, does $does)? $(, turn $verb $(then $then)?, $act)? $(, slider $dial)?;
        )* }
    };
}

pub use crate::beats;

impl Scenario {
    /// Returns a hash of the seed, the text and the parameters.
    #[deprecated(note = "use `Fingerprint::of(&(scenario.seed, scenario.params, scenario.text))`")]
    pub const fn edition(&self) -> u32 {
        let mut hash = fnv_1a(self.seed as u32 ^ 0x811c_9dc5, self.text);
        let mut at = 0;
        while at < self.params.len() {
            let (id, value) = self.params[at];
            hash = fnv_1a(hash.wrapping_add(value as u32), id);
            at += 1;
        }
        hash
    }
}

/// An ordered map.
#[deprecated(note = "use `std::collections::BTreeMap`")]
pub mod sorted {
    use std::collections::BTreeMap;

    /// An ordered map in which the first value of a key stays.
    #[derive(Debug, Clone, PartialEq, Eq, Hash)]
    pub struct Sorted<K, V>(BTreeMap<K, V>);

    impl<K, V> Default for Sorted<K, V> {
        fn default() -> Self {
            Self(BTreeMap::new())
        }
    }

    impl<K: Ord + Copy, V> Sorted<K, V> {
        /// Returns the value of a key.
        pub fn get(&self, key: K) -> Option<&V> {
            self.0.get(&key)
        }

        /// Sets the value of a key, unless it has one.
        pub fn set_once(&mut self, key: K, value: V) {
            self.0.entry(key).or_insert(value);
        }
    }
}

/// Continues an FNV-1a hash with the bytes of a text.
const fn fnv_1a(mut hash: u32, text: &str) -> u32 {
    let bytes = text.as_bytes();
    let mut at = 0;
    while at < bytes.len() {
        hash = (hash ^ bytes[at] as u32).wrapping_mul(0x0100_0193);
        at += 1;
    }
    hash
}
