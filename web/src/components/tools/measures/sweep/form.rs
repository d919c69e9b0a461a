//! The settings of a sweep. A *variant* is the run as it is (variant 0), or the run with another value of the varied parameter.

use crate::playback::params::value_of;
use playground_engine::param::{ParamKind, ParamSpec};
use playground_engine::recipe::Recipe;
use playground_service::sweep::theory::parse_values;

/// The numbers of seeds that the user can choose from.
pub(super) const SEED_COUNTS: [u64; 4] = [100, 1_000, 10_000, 100_000];
/// The most other values of a parameter. More histograms would not fit under one another.
const VALUES_MAX: usize = 7;
/// The most values in a table of the theory, which is computed on the page's own thread.
const LISTED_VALUES_MAX: usize = 100;

/// The settings of a sweep.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct SweepForm {
    /// The number of seeds for each variant: one of [`SEED_COUNTS`].
    pub(super) seeds: u64,
    /// The parameter that is varied, if any.
    pub(super) variation: Option<Variation>,
}

impl SweepForm {
    /// Returns the form with the values in `text`, a list or a range, as the other values. A blank text changes nothing.
    pub(super) fn with_values(&self, text: &str) -> Result<Self, String> {
        let mut form = self.clone();
        if let Some(variation) = form.variation.as_mut().filter(|_| !text.trim().is_empty()) {
            variation.values = parse_values(variation.spec, text)?;
            if variation.values.len() > LISTED_VALUES_MAX {
                return Err(format!("wanted at most {LISTED_VALUES_MAX} values"));
            }
        }
        Ok(form)
    }

    /// Returns the parameters that each variant replaces in the run.
    pub(super) fn overrides(&self) -> Vec<Vec<(String, u64)>> {
        let others = self
            .variation
            .iter()
            .flat_map(|own| own.values.iter().map(|value| vec![(own.spec.id.into(), *value)]));
        std::iter::once(vec![]).chain(others).collect()
    }

    /// Returns the label of each variant.
    pub(super) fn labels(&self) -> Vec<String> {
        self.variation.as_ref().map_or_else(|| vec!["current settings".into()], Variation::labels)
    }
}

/// A parameter and the values to compare.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Variation {
    /// The parameter.
    pub(super) spec: &'static ParamSpec,
    /// The parameter's value in the open run.
    pub(super) current: u64,
    /// The other values of the parameter to compare with; each adds one variant to the sweep.
    pub(super) values: Vec<u64>,
}

impl Variation {
    /// Varies a parameter of `run`: a number gets one other value, and a flag or choice all of them.
    pub(super) fn new(spec: &'static ParamSpec, run: &Recipe) -> Self {
        let (current, (min, max)) = (value_of(spec, run), spec.bounds());
        let values = match spec.kind {
            ParamKind::Number { .. } if current > 0 && current.saturating_mul(2) <= max => vec![current * 2],
            ParamKind::Number { .. } if current < max => vec![current + 1],
            ParamKind::Number { .. } => vec![min],
            _ => (min..=max).filter(|value| *value != current).take(VALUES_MAX).collect(),
        };
        Self { spec, current, values }
    }

    /// Returns the label of each variant.
    fn labels(&self) -> Vec<String> {
        let label = |value: &u64| match self.spec.kind {
            ParamKind::Number { unit, .. } if unit.eq_ignore_ascii_case(self.spec.title) => {
                self.spec.describe(*value)
            }
            _ => format!("{} {}", self.spec.title, self.spec.describe(*value)),
        };
        std::iter::once(format!("{} (current)", label(&self.current)))
            .chain(self.values.iter().map(label))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry;

    #[test]
    fn every_value_of_a_choice_is_a_variant() {
        let params = registry::find("retry").expect("retry is in the catalogue").meta.params;
        let jitter = params.iter().find(|spec| spec.id == "jitter").expect("it has a jitter");
        let labels =
            Variation::new(jitter, &Recipe { params: vec![("jitter".into(), 0)], ..Recipe::new("retry") })
                .labels();
        assert_eq!(labels, ["Jitter full (current)", "Jitter none", "Jitter equal", "Jitter decorrelated"]);
    }

    #[test]
    fn a_list_or_a_range_replaces_the_other_values() {
        let size = registry::find("raft").unwrap().meta.params.iter().find(|spec| spec.id == "n").unwrap();
        let form = SweepForm { seeds: 100, variation: Some(Variation::new(size, &Recipe::new("raft"))) };
        assert_eq!(form.with_values("3..=5, 7").unwrap().variation.unwrap().values, [3, 4, 5, 7]);
        assert_eq!(form.with_values(" ").unwrap(), form);
        assert_eq!(form.with_values(&["3"; 101].join(",")).unwrap_err(), "wanted at most 100 values");
    }

    #[test]
    fn other_values_are_in_bounds_and_differ_from_the_current_one() {
        for entry in registry::catalogue() {
            for spec in entry.meta.params {
                let (Variation { current, values, .. }, (min, max)) =
                    (Variation::new(spec, &Recipe::of(entry.meta)), spec.bounds());
                let is_valid = |value: &u64| *value != current && (min..=max).contains(value);
                assert!(!values.is_empty() && values.iter().all(is_valid), "{} {}", entry.meta.slug, spec.id);
            }
        }
    }
}
