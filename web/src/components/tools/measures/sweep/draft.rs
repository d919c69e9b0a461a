//! The sweep's form as a draft: one for each protocol, since each has its own parameters.

use super::{COUNTS, Other, other_values, params_of};
use crate::controls::params::value_of;
use crate::desk::{Desk, drafts};
use playground_core::param::{ParamKind, ParamSpec};
use playground_core::recipe::Recipe;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
struct Draft {
    /// The number of seeds.
    seeds: u64,
    /// The id of the parameter that is varied, and its first other value.
    other: Option<(String, u64)>,
}

/// Returns the name of the draft for the protocol of a run; `None` while the run is not known.
fn name(link: &str) -> Option<String> {
    Some(format!("sweep.{}", Recipe::from_link(link).ok()?.protocol))
}

impl Desk {
    /// Saves the form.
    pub(super) fn save_sweep(&self, params: &[ParamSpec]) {
        let Some(name) = name(&self.link) else { return };
        let other = self.sweep.other.as_ref();
        let other =
            other.and_then(|other| Some((params.get(other.at)?.id.to_owned(), *other.values.first()?)));
        drafts::save_setting(&name, &Draft { seeds: COUNTS[self.sweep.count], other });
    }

    /// Fills the form from its draft, once for each run and each opening of the panel.
    pub(in crate::desk) fn restore_sweep(&mut self) {
        if self.sweep.is_restored {
            return;
        }
        let Some(name) = name(&self.link) else { return };
        self.sweep.is_restored = true;
        let Some(Draft { seeds, other }) = drafts::load(&name) else { return };
        let (params, changed) = params_of(&self.link);
        self.sweep.count = COUNTS.iter().position(|count| *count == seeds).unwrap_or(0);
        self.sweep.other = other.and_then(|(id, value)| {
            let (at, spec) = params.iter().enumerate().find(|(_, spec)| spec.id == id)?;
            let now = value_of(spec, &changed);
            let values = match spec.kind {
                ParamKind::Number { min, max, .. } => vec![value.clamp(min, max)],
                _ => other_values(spec, now),
            };
            Some(Other { at, now, values })
        });
    }
}
