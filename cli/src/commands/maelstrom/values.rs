//! Parsers of Maelstrom's option values. An error completes the sentence "`--option` wants …".

use crate::args::values::{self, choice, within};
use crate::output::text::alternatives;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use playground_maelstrom::challenge::Challenge;
use playground_recording::Nemesis;
use playground_transactions::Model;
use std::collections::BTreeSet;
use std::time::Duration;

pub(super) const CLIENTS_MAX: usize = 10_000;
const RATE_MAX: f64 = 1_000_000.0;
const TIME_MIN: Duration = Duration::from_millis(1);
const TIME_MAX: Duration = Duration::from_secs(24 * 3_600);

/// A number of clients.
#[derive(Clone, Copy)]
pub(super) enum Concurrency {
    Total(usize),
    PerNode(usize),
}

pub(super) fn concurrency(text: &str) -> Result<Concurrency, String> {
    let number = within(1, CLIENTS_MAX);
    let parsed = match text.strip_suffix('n') {
        Some(factor) => number(factor).map(Concurrency::PerNode),
        None => number(text).map(Concurrency::Total),
    };
    parsed.map_err(|_| {
        format!("1 to {CLIENTS_MAX} clients, such as 10, or 2n for two at each node, not “{text}”")
    })
}

/// Returns a parser of the names of these values.
pub(super) fn named<T: Copy + Send + Sync + 'static, const N: usize>(
    all: [T; N],
    name: fn(T) -> &'static str,
) -> impl TypedValueParser<Value = T> {
    PossibleValuesParser::new(all.map(name)).map(move |given| {
        all.into_iter().find(|own| name(*own) == given).expect("clap accepts only these names")
    })
}

pub(super) fn challenge() -> impl TypedValueParser<Value = Challenge> {
    choice(Challenge::ALL.map(|challenge| (challenge.id, challenge, challenge.title)).into())
}

pub(super) fn nemeses(text: &str) -> Result<BTreeSet<Nemesis>, String> {
    let nemesis = |word| Nemesis::named(word).ok_or_else(|| unknown(word, Nemesis::ALL.map(Nemesis::name)));
    text.split(',').map(str::trim).map(nemesis).collect()
}

/// Returns the names of consistency models.
pub(super) fn models(text: &str) -> Result<BTreeSet<String>, String> {
    let model = |word| Model::named(word).ok_or_else(|| unknown(word, Model::ALL.map(Model::name)));
    text.split(',').map(|word| Ok(model(word.trim())?.name().into())).collect()
}

pub(super) fn availability(text: &str) -> Result<f64, String> {
    let fraction = if text == "total" { Some(1.0) } else { number(text, 1.0) };
    fraction.ok_or_else(|| format!("total or a fraction from 0 to 1, not “{text}”"))
}

pub(super) fn rate(text: &str) -> Result<f64, String> {
    number(text, RATE_MAX).ok_or_else(|| format!("a number from 0 to {RATE_MAX}, not “{text}”"))
}

/// Parses a time above zero. A number without a unit is in seconds.
pub(super) fn time_us(text: &str) -> Result<u64, String> {
    let time = values::duration(text).ok().filter(|time| (TIME_MIN..=TIME_MAX).contains(time));
    time.map(|time| time.as_micros() as u64)
        .ok_or_else(|| format!("a time from 1ms to 24h, such as 20 (seconds) or 500ms, not “{text}”"))
}

pub(super) fn time_or_zero_us(text: &str) -> Result<u64, String> {
    if text == "0" { Ok(0) } else { time_us(text).map_err(|wanted| format!("0 or {wanted}")) }
}

fn number(text: &str, max: f64) -> Option<f64> {
    text.parse().ok().filter(|number| (0.0..=max).contains(number))
}

fn unknown<const N: usize>(word: &str, names: [&str; N]) -> String {
    format!("{}, not “{word}”", alternatives(&names.map(String::from)))
}
