//! Parsers of option values. An error completes the sentence "`--option` wants …".

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use std::fmt::Display;
use std::time::Duration;

/// Returns a parser of whole numbers from `min` to `max`.
pub(crate) fn within<N>(min: N, max: N) -> impl Fn(&str) -> Result<N, String> + Clone
where
    N: Copy + TryFrom<i128> + Display + PartialOrd,
{
    move |text| {
        let number: i128 = text.parse().map_err(|_| format!("a whole number, not “{text}”"))?;
        let within = N::try_from(number).ok().filter(|number| (min..=max).contains(number));
        within.ok_or_else(|| format!("a number from {min} to {max}, not {number}"))
    }
}

/// Returns a parser of one of several words. Each choice is a word, its value and its help.
pub(crate) fn choice<T: Copy + Send + Sync + 'static>(
    choices: Vec<(&'static str, T, &'static str)>,
) -> impl TypedValueParser<Value = T> {
    let words = choices.iter().map(|(word, _, help)| PossibleValue::new(word).help(help));
    PossibleValuesParser::new(words).map(move |given| {
        choices.iter().find(|(word, ..)| *word == given).expect("clap accepts only these words").1
    })
}

/// Parses a positive duration. A number without a unit is in seconds.
pub(crate) fn duration(text: &str) -> Result<Duration, String> {
    let parsed = match text.parse::<f64>() {
        Ok(seconds) => Duration::try_from_secs_f64(seconds).ok(),
        Err(_) => humantime::parse_duration(text).ok(),
    };
    let positive = parsed.filter(|duration| !duration.is_zero());
    positive.ok_or_else(|| format!("a time above zero, such as 90, 500ms, 10m or 2h, not “{text}”"))
}

pub(crate) fn step(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| format!("the number of a step, not “{text}”"))
}
