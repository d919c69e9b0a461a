//! The macro that declares a protocol's measures.

/// Declares the measures of a protocol:
///
/// ```
/// use playground_core::measure::ratio;
/// use playground_core::{measures, trace::MarkKind};
///
/// measures! { list MEASURES;
///     "messages-per-value" = "Messages per value", Count, "All messages, over values chosen.",
///         |run| ratio(run.sent_all(), run.marked(MarkKind::Decided)),
///         expects "2n" = |setting| Some((2 * setting.get("n")) as f64);
///     "ballots" = "Ballots begun", Count, "Ballots begun so far.", |run| Some(run.marked(MarkKind::NewTerm) as f64);
/// }
/// assert_eq!((MEASURES[0].id, MEASURES[0].theory.unwrap().formula), ("messages-per-value", "2n"));
/// ```
///
/// Each entry has an id, a title, a [`Unit`](crate::measure::Unit), a one-sentence definition and a function that computes the
/// value. An optional `expects` adds the formula as its source writes it, and a function that evaluates it. A line `also(…);`
/// adds a measure that several protocols share.
#[macro_export]
macro_rules! measures {
    (list $list:ident; $(
        $(also($other:expr))?
        $($id:literal = $title:literal, $unit:ident, $text:expr, $value:expr $(, expects $formula:literal = $expected:expr)?)?;
    )*) => {
        /// The protocol's own measures, in addition to the common ones.
        #[allow(unreachable_pub, reason = "measures may be a module's own")]
        pub const $list: &[$crate::measure::Measure] = &[$(
            $($crate::measure::Measure {
                id: $id,
                title: $title,
                unit: $crate::measure::Unit::$unit,
                text: $text,
                value: $value,
                theory: $crate::measures!(@theory $($formula, $expected)?),
            })?
            $($other)?
        ),*];
    };
    (@theory) => { None };
    (@theory $formula:literal, $expected:expr) => {
        Some($crate::measure::Theory { formula: $formula, value: $expected })
    };
}
