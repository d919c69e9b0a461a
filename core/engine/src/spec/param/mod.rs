//! Protocol parameters: declared in the protocol's `Meta`, validated here, and shown as a form by a front end.

mod declare;
#[doc(hidden)]
pub mod node_numbers;

pub use crate::base::choice::Choice;
use crate::base::duration::{decimal, duration_us};
#[doc(hidden)]
use crate::base::suggest::{did_you_mean, folded, suggestion};
use crate::base::time::{MS, S};
pub use declare::{Twin, only_twins, twins_among};
use std::fmt;

/// The declaration of a parameter: its names, allowed values and default.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ParamSpec {
    /// Stable name, in links and on command lines: lower case with dashes.
    pub id: &'static str,
    /// Display name.
    pub title: &'static str,
    /// One sentence that describes its effect.
    pub help: &'static str,
    /// The parameter's type, allowed values and default.
    pub kind: ParamKind,
    /// The section of the form that shows it.
    pub group: ParamGroup,
    /// The other parameter that bounds it, if one does.
    pub bound: Option<Bound>,
}

/// A bound set by another parameter. A value beyond it is not an error: it is clamped, and the form shows that.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bound {
    /// Raised to the value of the named parameter, if lower.
    AtLeast(&'static str),
    /// Lowered to the value of the named parameter, if higher.
    AtMost(&'static str),
}

impl Bound {
    /// Returns the id of the other parameter.
    pub const fn other(self) -> &'static str {
        match self {
            Self::AtLeast(other) | Self::AtMost(other) => other,
        }
    }

    /// Returns `value` clamped by `other`, the value of the other parameter.
    pub fn taken(self, value: u64, other: u64) -> u64 {
        match self {
            Self::AtLeast(_) => value.max(other),
            Self::AtMost(_) => value.min(other),
        }
    }
}

/// A section of the parameter form.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ParamGroup {
    /// Size and make-up of the cluster.
    Cluster,
    /// Timeouts and intervals.
    Timing,
    /// Optional features of the protocol, and other settings.
    Feature,
    /// A rule of the protocol switched off: a *broken twin*.
    Twin,
}

/// The type of a parameter. Every value is stored as a `u64`: a flag as 0 or 1, a choice as its index.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ParamKind {
    /// A whole number from `min` to `max`, in `unit` (empty: a count).
    Number {
        /// Smallest value.
        min: u64,
        /// Largest value.
        max: u64,
        /// Default value.
        default: u64,
        /// Display unit, such as `ms`; empty for a count.
        unit: &'static str,
    },
    /// On or off.
    Flag {
        /// Default value.
        default: bool,
    },
    /// One of several words. Add new options only at the end, because links store the index.
    Choice {
        /// The words, in order.
        options: &'static [&'static str],
        /// Index of the default.
        default: u64,
    },
}

impl ParamSpec {
    /// Sets a bound by another parameter.
    pub const fn bound(self, bound: Bound) -> Self {
        Self { bound: Some(bound), ..self }
    }

    /// Returns the default value.
    pub const fn default_value(&self) -> u64 {
        match self.kind {
            ParamKind::Number { default, .. } | ParamKind::Choice { default, .. } => default,
            ParamKind::Flag { default } => default as u64,
        }
    }

    /// Returns the smallest and the largest allowed value.
    pub const fn bounds(&self) -> (u64, u64) {
        match self.kind {
            ParamKind::Number { min, max, .. } => (min, max),
            ParamKind::Flag { .. } => (0, 1),
            ParamKind::Choice { options, .. } => (0, options.len() as u64 - 1),
        }
    }

    /// Formats a value as a user writes it: `150`, `on`, `majority`.
    pub fn show(&self, value: u64) -> String {
        match self.kind {
            _ if self.kind == node_numbers::EXTRA && value == node_numbers::NONE => "none".into(),
            ParamKind::Number { .. } => value.to_string(),
            ParamKind::Flag { .. } => if value == 0 { "off" } else { "on" }.into(),
            ParamKind::Choice { options, .. } => {
                options.get(value as usize).map_or_else(|| value.to_string(), |word| (*word).into())
            }
        }
    }

    /// Formats the parameter with a value, as after `with` in a run text: `pre-vote on`.
    pub fn setting(&self, value: u64) -> String {
        let (id, value) = (self.id, self.show(value));
        // A comma separates parameters, so a value that contains one is quoted.
        if value.contains(',') { format!("{id} \"{value}\"") } else { format!("{id} {value}") }
    }

    /// Formats a value for a reader: `150 ms`, `every side`. [`Self::parse`] accepts the result.
    #[doc(hidden)]
    pub fn describe(&self, value: u64) -> String {
        let text = self.show(value);
        match self.kind {
            ParamKind::Number { unit, .. } if !unit.is_empty() && self.none_value().is_none() => {
                format!("{text} {unit}")
            }
            // A choice with a capital or a digit is a name, such as `OR-set`.
            ParamKind::Choice { .. } if text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'-')) => {
                text.replace('-', " ")
            }
            _ => text,
        }
    }

    /// Returns the sentinel value that represents `none`, if the parameter is optional.
    #[doc(hidden)]
    pub fn none_value(&self) -> Option<u64> {
        (self.kind == node_numbers::EXTRA).then_some(node_numbers::NONE)
    }

    /// Parses a value. Letter case is ignored, and a number's unit is optional.
    ///
    /// # Errors
    /// If `text` is not an allowed value. The error lists the allowed values.
    pub fn parse(&'static self, text: &str) -> Result<u64, ParamError> {
        let value = match self.kind {
            _ if self.kind == node_numbers::EXTRA => node_numbers::parse_extra(text),
            ParamKind::Number { unit, .. } => number_in(unit, text),
            ParamKind::Flag { .. } => match text.to_ascii_lowercase().as_str() {
                "on" | "true" | "yes" | "enabled" | "1" => Some(1),
                "off" | "false" | "no" | "disabled" | "0" => Some(0),
                _ => None,
            },
            ParamKind::Choice { options, .. } => {
                let exact = options.iter().position(|word| *word == text);
                exact
                    .or_else(|| options.iter().position(|word| folded(word) == folded(text)))
                    .map(|at| at as u64)
            }
        };
        let (min, max) = self.bounds();
        value
            .filter(|v| (min..=max).contains(v))
            .ok_or_else(|| ParamError::Value { spec: self, given: text.chars().take(64).collect() })
    }
}

/// Parses a whole number of `unit`. The unit may be left out, and a time may be given in another unit.
fn number_in(unit: &str, text: &str) -> Option<u64> {
    let lower = text.to_ascii_lowercase();
    let plural = unit.to_ascii_lowercase();
    // The unit `blocks` also takes `1 block`, but `ms` must not take `1 m`.
    let singular = plural.strip_suffix('s').filter(|stem| stem.len() > 2).unwrap_or(&plural);
    let number = lower.strip_suffix(&plural).or_else(|| lower.strip_suffix(singular)).unwrap_or(&lower);
    let time =
        |unit_us: u64| duration_us(text).filter(|us| us.is_multiple_of(unit_us)).map(|us| us / unit_us);
    number.trim().parse().ok().or_else(|| match unit {
        "µs" => time(1),
        "ms" => time(MS),
        "s" => time(S),
        "%" => lower.strip_suffix("percent")?.trim().parse().ok(),
        _ => None,
    })
}

/// Why a set of parameters can't be used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ParamError {
    /// There is no such parameter.
    Unknown {
        /// The id asked for.
        id: String,
    },
    /// The value is not allowed for the parameter.
    Value {
        /// The parameter.
        spec: &'static ParamSpec,
        /// The value as it was given.
        given: String,
    },
}

impl fmt::Display for ParamError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown { id } => write!(f, "there is no parameter “{id}”"),
            Self::Value { spec, given } => {
                write!(f, "parameter “{}” can't be “{given}”: wanted ", spec.id)?;
                match spec.kind {
                    _ if **spec == node_numbers::LIST => f.write_str(&node_numbers::wanted(given)),
                    _ if spec.kind == node_numbers::EXTRA => {
                        write!(f, "a node's number from 0 to {}, or none", node_numbers::NUMBER_MAX)
                    }
                    ParamKind::Number { min, max, .. } if node_numbers::is_taken_by(spec) => {
                        write!(f, "a whole number from {min} to {max}, or a list such as 3, 19, 35")
                    }
                    ParamKind::Number { min, max, unit, .. } => {
                        f.write_str(format!("a whole number from {min} to {max} {unit}").trim_end())?;
                        // `0.1` could mean 10 % or 0.1 %, so it gets only a suggestion.
                        match decimal(given, 100)
                            .filter(|percent| unit == "%" && (min..=max).contains(percent))
                        {
                            Some(percent) => f.write_str(&suggestion(&format!("{} {percent} %", spec.id))),
                            None => Ok(()),
                        }
                    }
                    ParamKind::Flag { .. } => write!(f, "on or off"),
                    ParamKind::Choice { options, .. } => {
                        let quoted: Vec<_> = options.iter().map(|word| format!("“{word}”")).collect();
                        write!(
                            f,
                            "one of {}{}",
                            quoted.join(", "),
                            did_you_mean(given, options.iter().copied())
                        )
                    }
                }
            }
        }
    }
}

impl std::error::Error for ParamError {}

/// One value for each parameter of a protocol, each within its bounds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Params {
    specs: SpecList,
    /// The value of each declared parameter.
    values: Vec<u64>,
    /// The node numbers that the user has chosen, if any.
    node_numbers: Vec<u64>,
}

/// The declarations that a set of values belongs to. They are static, so equality ignores them.
#[derive(Debug, Clone, Copy)]
struct SpecList(&'static [ParamSpec]);

impl PartialEq for SpecList {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
impl Eq for SpecList {}

impl Params {
    /// Returns every parameter at its default.
    pub fn defaults(specs: &'static [ParamSpec]) -> Self {
        Self {
            specs: SpecList(specs),
            values: specs.iter().map(ParamSpec::default_value).collect(),
            node_numbers: vec![],
        }
    }

    /// Returns each parameter with its stored value, in declaration order. Unlike [`Params::get`], this applies no
    /// [`Bound`].
    pub fn iter(&self) -> impl Iterator<Item = (&'static ParamSpec, u64)> + '_ {
        self.specs.0.iter().zip(self.values.iter().copied())
    }

    /// Returns the parameters that differ from their defaults.
    pub fn changed(&self) -> impl Iterator<Item = (&'static ParamSpec, u64)> + '_ {
        self.iter().filter(|(spec, value)| spec.default_value() != *value)
    }

    /// Returns the node numbers that the user has chosen, if any.
    #[doc(hidden)]
    pub fn node_numbers(&self) -> &[u64] {
        &self.node_numbers
    }

    /// Sets the node numbers, without [checking](node_numbers::check) them. An empty list stands for no list.
    ///
    /// # Errors
    /// If there are numbers, and the protocol takes none.
    #[doc(hidden)]
    pub fn set_node_numbers(&mut self, numbers: &[u64]) -> Result<(), ParamError> {
        if !numbers.is_empty() && !self.takes_node_numbers() {
            return Err(unknown(node_numbers::NAME));
        }
        self.node_numbers = numbers.into();
        Ok(())
    }

    /// Returns the node numbers that parameters of the kind [`node_numbers::EXTRA`] name.
    #[doc(hidden)]
    pub fn extra_node_numbers(&self) -> Vec<u64> {
        let extras = self.iter().filter(|(spec, _)| spec.kind == node_numbers::EXTRA);
        extras.map(|(_, number)| number).filter(|number| *number != node_numbers::NONE).collect()
    }

    /// Sets the parameter `id`.
    ///
    /// # Errors
    /// If there is no such parameter, or the value is out of range.
    pub fn set(&mut self, id: &str, value: u64) -> Result<(), ParamError> {
        let at = self.position(id)?;
        let spec = &self.specs.0[at];
        let (min, max) = spec.bounds();
        if !(min..=max).contains(&value) {
            return Err(ParamError::Value { spec, given: value.to_string() });
        }
        self.values[at] = value;
        Ok(())
    }

    /// Sets the parameter `id` from user input, such as `5`, `on` or `majority`.
    ///
    /// # Errors
    /// If there is no such parameter, or `text` is not an allowed value.
    pub fn set_text(&mut self, id: &str, text: &str) -> Result<(), ParamError> {
        if self.takes_node_numbers() && [node_numbers::SIZE, node_numbers::NAME].contains(&id) {
            return self.set_nodes(text);
        }
        let at = self.position(id)?;
        self.values[at] = self.specs.0[at].parse(text)?;
        Ok(())
    }

    /// Returns the effective value of a parameter, clamped by its [`Bound`] if it has one.
    ///
    /// # Panics
    /// If the protocol has no such parameter, which is a bug in the protocol.
    pub fn get(&self, id: &str) -> u64 {
        if id == node_numbers::SIZE && !self.node_numbers().is_empty() {
            return self.node_numbers().len() as u64;
        }
        let at = |id| self.position(id).unwrap_or_else(|error| panic!("{error}"));
        let mine = at(id);
        let value = self.values[mine];
        match self.specs.0[mine].bound {
            None => value,
            Some(bound) => bound.taken(value, self.values[at(bound.other())]),
        }
    }

    /// Returns whether a flag is on.
    pub fn is_on(&self, id: &str) -> bool {
        self.get(id) != 0
    }

    fn takes_node_numbers(&self) -> bool {
        self.specs.0.iter().any(node_numbers::is_taken_by)
    }

    /// Sets either the number of nodes or the list of their numbers, and resets the other.
    fn set_nodes(&mut self, text: &str) -> Result<(), ParamError> {
        let at = self.position(node_numbers::SIZE)?;
        let size = &self.specs.0[at];
        let numbers = if node_numbers::is_list(text) { node_numbers::parse(text)? } else { vec![] };
        self.values[at] = if numbers.is_empty() { size.parse(text)? } else { size.default_value() };
        self.node_numbers = numbers;
        Ok(())
    }

    fn position(&self, id: &str) -> Result<usize, ParamError> {
        self.specs.0.iter().position(|spec| spec.id == id).ok_or_else(|| unknown(id))
    }
}

fn unknown(id: &str) -> ParamError {
    ParamError::Unknown { id: id.chars().take(64).collect() }
}
