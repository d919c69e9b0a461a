//! Situations: what textbooks have a name for, such as a split vote. A condition can use the name.

use super::{Nodes, Protocol};
use crate::kernel::trace::Why;
use crate::run::vocabulary::{SituationKind, SituationSpec};

/// Tests the state after a step.
pub type StateTest<P> = fn(&P, &<P as Protocol>::Ghost, &Nodes<P>) -> bool;

/// A named situation of a protocol.
///
/// The first of its names is offered to users, and must read well after “until”. A name matches whatever its case, hyphens and
/// articles, also with “there is” before it or “happens” after it. `meaning` is one sentence that says exactly what is tested.
pub struct Situation<P: Protocol> {
    pub(crate) spec: SituationSpec,
    pub(crate) test: Option<StateTest<P>>,
}

impl<P: Protocol> Situation<P> {
    /// Names the states that pass a test. The model checker runs it too, so it must read only hashed state.
    pub const fn state(names: &'static [&'static str], meaning: &'static str, test: StateTest<P>) -> Self {
        Self { spec: SituationSpec { names, meaning, kind: SituationKind::State }, test: Some(test) }
    }

    /// Like [`Situation::state`], for a test that reads time, clocks or unhashed state. It is never proved impossible.
    pub const fn timed(names: &'static [&'static str], meaning: &'static str, test: StateTest<P>) -> Self {
        Self { spec: SituationSpec { names, meaning, kind: SituationKind::Timed }, test: Some(test) }
    }

    /// Names an event: a step in which a rule fires that passes a test.
    pub const fn rule(names: &'static [&'static str], meaning: &'static str, test: fn(&Why) -> bool) -> Self {
        Self { spec: SituationSpec { names, meaning, kind: SituationKind::Rule(test) }, test: None }
    }

    /// Names a condition of the run language. It may use the names of situations of the other three kinds.
    pub const fn condition(
        names: &'static [&'static str],
        meaning: &'static str,
        text: &'static str,
    ) -> Self {
        Self { spec: SituationSpec { names, meaning, kind: SituationKind::Condition(text) }, test: None }
    }
}
