//! Opens a link, a scenario or a run text, or starts a new run.

use crate::arguments::{self, checked, wanted, whole_within};
use crate::error::{Error, Result};
use crate::protocols::catalogue;
use crate::run::Run;
use playground_core::param::Params;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::script::{Aliases, STEPS_MAX};
use playground_service::address::{Address, find_protocol};
use serde::{Deserialize, Deserializer};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The largest whole number that a JavaScript number holds exactly.
pub(crate) const SAFE_INTEGER_MAX: u64 = (1 << 53) - 1;

/// Opens a run.
///
/// - `raft/figure-8` is a scenario, and `raft` the protocol's first. It opens at the same step as on the page.
/// - `v1.…` is a link. It opens at its last step.
/// - Either may end in `@STEP` and in a tour's `!`, and may follow the `#` of a whole URL.
/// - A URL may be percent-encoded, and its `?step=` overrides `@STEP`. A step beyond the end of the run opens the end.
/// - Anything with a space or a line break inside is a run text. It opens at `open here`, or else at its last step.
#[wasm_bindgen]
pub fn open(#[wasm_bindgen(unchecked_param_type = "string")] source: &JsValue) -> Result<Run> {
    let source = arguments::text("source", source)?;
    let trimmed = source.trim_start_matches('\u{feff}').trim();
    if !trimmed.is_empty() && !trimmed.contains(char::is_whitespace) {
        return Run::new(Address::parse(trimmed)?.open(catalogue())?.session, Aliases::default());
    }
    let (opened, aliases) = catalogue().parse_script(&source)?.play_with_aliases(STEPS_MAX)?;
    Run::new(opened.session, aliases)
}

/// The settings of a new run.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct StartOptions {
    /// The seed, from 0 to 2⁶⁴ − 1. The default is 1.
    #[tsify(optional, type = "number | bigint | string")]
    seed: Option<Seed>,
    /// Parameters by id, in place of their defaults: `{ n: 3, "pre-vote": true }`. Node numbers are a string: `{ nodes: "3, 19, 35" }`.
    #[tsify(optional, type = "Readonly<Record<string, number | boolean | string>>")]
    params: Option<Unread>,
}

/// Starts a run of a protocol, at step 0.
#[wasm_bindgen]
pub fn start(
    #[wasm_bindgen(js_name = protocol, unchecked_param_type = "string")] name: &JsValue,
    options: Option<Ts<StartOptions>>,
) -> Result<Run> {
    let entry = find_protocol(catalogue(), &arguments::text("protocol", name)?)?;
    let options = arguments::options(options)?;
    let mut recipe = Recipe::of(entry.meta);
    if let Some(Seed(seed)) = options.seed {
        recipe.seed = seed;
    }
    if let Some(Unread(given)) = options.params {
        recipe = recipe.with_params(&read_params(entry, &given)?);
    }
    Run::new(entry.open(&recipe)?, Aliases::default())
}

/// Reads the option `params`.
fn read_params(entry: &Entry, given: &JsValue) -> Result<Params> {
    let mut params = Params::defaults(entry.meta.params);
    for (id, value) in arguments::entries("option params", given)? {
        let text = (value.as_string())
            .or_else(|| value.as_f64().map(|number| number.to_string()))
            .or_else(|| value.as_bool().map(|flag| flag.to_string()));
        let wrong_type =
            || format!("parameter “{id}”: {}", wanted("a number, a boolean or a string", &value));
        let text = text.ok_or_else(|| Error::new(wrong_type()))?;
        params.set_text(&id, &text).map_err(|error| Error::new(error.to_string()))?;
    }
    Ok(params)
}

/// A value that can be checked only once the protocol is known.
#[derive(Deserialize)]
#[serde(transparent)]
struct Unread(#[serde(with = "serde_wasm_bindgen::preserve")] JsValue);

struct Seed(u64);

impl<'de> Deserialize<'de> for Seed {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        checked(deserializer, |value| {
            let seed = match value.as_string() {
                Some(digits) => digits.parse().ok(),
                None if value.is_bigint() => u64::try_from(value.clone()).ok(),
                None => whole_within(&value, 0, SAFE_INTEGER_MAX).ok(),
            };
            let what = "a whole number from 0 to 2⁶⁴ − 1, as a bigint or a string from 2⁵³ on";
            seed.map(Self).ok_or_else(|| wanted(what, &value))
        })
    }
}
