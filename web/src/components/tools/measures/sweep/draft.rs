//! Stores the sweep's form as a draft. Each protocol has its own, since each has its own parameters.

use super::form::{SEED_COUNTS, SweepForm, Variation};
use crate::state::Drafts;
use playground_engine::param::ParamKind;
use playground_engine::protocol::Meta;
use playground_engine::recipe::Recipe;
use serde::{Deserialize, Serialize};

/// The stored format.
#[derive(Default, Serialize, Deserialize)]
struct Draft {
    /// The number of seeds.
    seeds: u64,
    /// The id of the parameter that is varied, and its first other value.
    other: Option<(String, u64)>,
}

/// Saves the form for the protocol with this slug.
pub(super) fn save(drafts: &Drafts, slug: &str, form: &SweepForm) {
    let other = form
        .variation
        .as_ref()
        .and_then(|variation| Some((variation.spec.id.into(), *variation.values.first()?)));
    drafts.save_setting(&name(slug), &Draft { seeds: form.seeds, other });
}

/// Returns the saved form for `run`. What is missing or invalid gets its default.
pub(super) fn load(drafts: &Drafts, meta: &'static Meta, run: &Recipe) -> SweepForm {
    let Draft { seeds, other } = drafts.load(&name(meta.slug)).unwrap_or_default();
    let variation = other.and_then(|(id, value)| {
        let mut variation = Variation::new(meta.params.iter().find(|spec| spec.id == id)?, run);
        if let ParamKind::Number { min, max, .. } = variation.spec.kind {
            variation.values = vec![value.clamp(min, max)];
        }
        Some(variation)
    });
    SweepForm { seeds: if SEED_COUNTS.contains(&seeds) { seeds } else { SEED_COUNTS[0] }, variation }
}

fn name(slug: &str) -> String {
    format!("sweep.{slug}")
}
