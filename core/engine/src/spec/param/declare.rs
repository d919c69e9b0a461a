//! The `params!` macro: one declaration per parameter serves the form, links and handlers.

/// Declares a protocol's parameters and the type that handlers read them from:
///
/// ```
/// use playground_core::{param::Params, params, time::MS};
///
/// params! {
///     /// A lock protocol with its parameter values.
///     pub struct Lock;
///     count clients = 2 (1..=8), "n", "Clients", "How many clients want the lock.";
///     ms lease_us = 1_000 (10..=60_000), "lease-ms", "Lease", "How long a client has the lock.";
///     flag looks_at_clock, "look-at-clock", "Look at the clock", "A client looks at its clock before it writes.";
///     twin is_unfenced breaks "no-late-write", "twin-no-fencing", "No fencing", "The storage stores every write.";
/// }
/// let mut params = Params::defaults(Lock::PARAMS);
/// params.set("lease-ms", 20).unwrap();
/// let lock = Lock::read(&params);
/// assert_eq!((lock.clients, lock.lease_us, lock.is_unfenced), (2, 20 * MS, false));
/// assert_eq!(Lock::TWINS[0].breaks, "no-late-write");
/// ```
///
/// Each line gives the kind, the field that handlers read and, for a number, `= default (min..=max)`. Three strings follow:
/// the id used in links and run texts, the title in the form, and a sentence that describes the effect. The kinds are:
///
/// | kind | field type | form section |
/// |---|---|---|
/// | `count` | `usize` | cluster |
/// | `ms` | `u64`, in microseconds | timing; declared and shown in milliseconds |
/// | `number … unit "ppm"` | `u64` | features; shown in that unit |
/// | `flag`, `flag … = true` | `bool`, off by default unless `= true` | features |
/// | `choice field: Type` | a [`Choice`](crate::param::Choice); the default is the first option, or the index given as `= 1` | features |
/// | `twin … breaks "property"` | `bool` | twins |
///
/// If a twin breaks its property only under other settings, add them after the property: `+ ("n", 4) + ("r", 1)`. After its
/// range, a number can name a parameter that bounds it: `at_most "n"` or `at_least "min-ms"`. Add new lines only at the end.
///
/// A parameter shared by several protocols is declared once, as a [`ParamSpec`](crate::param::ParamSpec), and used without
/// the three strings: `choice load: Load => client::LOAD;`.
///
/// `pub struct Pbft with keys: Keys;` adds a field that is not a parameter, initialised with `Default`.
#[macro_export]
macro_rules! params {
    ($(#[$about:meta])* $vis:vis struct $name:ident $(with $part:ident: $part_type:ty)?; $(
        $kind:ident $field:ident $(: $type:ident)? $(= $default:literal)? $(($min:literal ..= $max:tt))? $($word:ident $extra:literal)?
            $(+ ($other:literal, $value:literal))* $(=> $spec:path)? $(, $id:literal, $title:literal, $help:literal)?;
    )*) => {
        $(#[$about])*
        #[derive(Debug, Clone)]
        #[allow(unreachable_pub, reason = "parameters may be a module's own")]
        $vis struct $name {
            $($(#[doc = $help])? pub(crate) $field: $crate::params!(@type $kind $($type)?),)*
            $(/// An extra field that is not a parameter.
            pub(crate) $part: $part_type,)?
        }

        impl $name {
            /// The parameters.
            #[allow(unreachable_pub, reason = "parameters may be a module's own")]
            pub const PARAMS: &'static [$crate::param::ParamSpec] = &[$($crate::params!(
                @spec [$($spec)?] [$($id, $title, $help)?] $kind [$($type)?] [$($default)?] [$($min, $max)?] [$($word $extra)?]
            )),*];

            /// The parameters that switch a rule off.
            #[allow(unreachable_pub, reason = "parameters may be a module's own")]
            pub const TWINS: &'static [$crate::protocol::Twin] = {
                const ALL: &[Option<$crate::protocol::Twin>] = &[$($crate::params!(
                    @twin $kind [$($id, $title)?], [$($word $extra)?], [$(($other, $value)),*]
                )),*];
                const COUNT: usize = $crate::param::twins_among(ALL);
                const TWINS: [$crate::protocol::Twin; COUNT] = $crate::param::only_twins(ALL);
                &TWINS
            };

            /// Reads the parameter values.
            #[allow(unreachable_pub, reason = "parameters may be a module's own")]
            pub fn read(params: &$crate::param::Params) -> Self {
                Self {
                    $($field: $crate::params!(@read $kind params.get($($spec.id)? $($id)?)),)*
                    $($part: <$part_type>::default(),)?
                }
            }
        }
    };

    (@spec [$spec:path] [] $($kind:tt)*) => { $spec };
    (@spec [] [$id:literal, $title:literal, $help:literal]
        $kind:ident $type:tt $default:tt $range:tt [$($word:ident $extra:literal)?]
    ) => {
        $crate::param::ParamSpec {
            id: $id,
            title: $title,
            help: $help,
            kind: $crate::params!(@kind $kind $type $default $range [$($word $extra)?]),
            group: $crate::params!(@group $kind),
            bound: $crate::params!(@bound $($word $extra)?),
        }
    };

    (@type count) => { usize };
    (@type ms) => { u64 };
    (@type number) => { u64 };
    (@type flag) => { bool };
    (@type twin) => { bool };
    (@type choice $type:ident) => { $type };

    (@read count $value:expr) => { $value as usize };
    (@read ms $value:expr) => { $value * $crate::time::MS };
    (@read number $value:expr) => { $value };
    (@read flag $value:expr) => { $value != 0 };
    (@read twin $value:expr) => { $value != 0 };
    (@read choice $value:expr) => { $crate::param::Choice::at($value) };

    (@group count) => { $crate::param::ParamGroup::Cluster };
    (@group ms) => { $crate::param::ParamGroup::Timing };
    (@group twin) => { $crate::param::ParamGroup::Twin };
    (@group $other:ident) => { $crate::param::ParamGroup::Feature };

    (@bound at_most $other:literal) => { Some($crate::param::Bound::AtMost($other)) };
    (@bound at_least $other:literal) => { Some($crate::param::Bound::AtLeast($other)) };
    (@bound $($word:ident $extra:literal)?) => { None };

    (@kind ms [] [$default:literal] [$min:literal, $max:tt] $extra:tt) => {
        $crate::param::ParamKind::Number { min: $min, max: $max, default: $default, unit: "ms" }
    };
    (@kind number [] [$default:literal] [$min:literal, $max:tt] [unit $unit:literal]) => {
        $crate::param::ParamKind::Number { min: $min, max: $max, default: $default, unit: $unit }
    };
    (@kind $count:ident [] [$default:literal] [$min:literal, $max:tt] $extra:tt) => {
        $crate::param::ParamKind::Number { min: $min, max: $max, default: $default, unit: "" }
    };
    (@kind flag [] [$default:literal] [] []) => { $crate::param::ParamKind::Flag { default: $default } };
    (@kind choice [$type:ident] [] [] []) => { $crate::params!(@kind choice [$type] [0] [] []) };
    (@kind choice [$type:ident] [$default:literal] [] []) => {
        $crate::param::ParamKind::Choice { options: <$type as $crate::param::Choice>::WORDS, default: $default }
    };
    (@kind $flag:ident [] [] [] $extra:tt) => { $crate::param::ParamKind::Flag { default: false } };

    (@twin twin [$id:literal, $title:literal], [breaks $property:literal], [$(($other:literal, $value:literal)),*]) => {
        Some($crate::protocol::Twin { id: $id, title: $title, params: &[($id, 1) $(, ($other, $value))*], node_numbers: &[], breaks: $property })
    };
    (@twin $kind:ident $words:tt, $extra:tt, $with:tt) => { None };
}

/// Returns the number of `Some` entries.
#[doc(hidden)]
pub const fn twins_among(all: &[Option<Twin>]) -> usize {
    let (mut at, mut count) = (0, 0);
    while at < all.len() {
        count += all[at].is_some() as usize;
        at += 1;
    }
    count
}

/// Returns the `Some` entries, in order.
#[doc(hidden)]
pub const fn only_twins<const COUNT: usize>(all: &[Option<Twin>]) -> [Twin; COUNT] {
    let mut out = [Twin { id: "", title: "", params: &[], node_numbers: &[], breaks: "" }; COUNT];
    let (mut at, mut count) = (0, 0);
    while at < all.len() {
        if let Some(twin) = all[at] {
            out[count] = twin;
            count += 1;
        }
        at += 1;
    }
    out
}

/// A broken twin: one rule switched off by a parameter, and the property that breaks.
#[derive(Debug, Clone, Copy)]
pub struct Twin {
    /// Stable name; by convention the id of the flag that switches it on.
    pub id: &'static str,
    /// Display name: `Forget the vote on restart`.
    pub title: &'static str,
    /// The parameter values that enable it, applied over the defaults.
    pub params: &'static [(&'static str, u64)],
    /// The node numbers that it needs, if any.
    pub node_numbers: &'static [u64],
    /// Id of the property it breaks, or of the goal if it breaks only progress.
    pub breaks: &'static str,
}
