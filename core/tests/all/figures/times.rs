//! Every time on a screen is written by one formatter.

use playground_core::time::{MS, S, Time};
use playground_core::value::Say;
use playground_core::view::figure::Figure;
use playground_core::view::{Fact, Frame, Panel, main_reason};

/// The systems whose figures compare clock readings. Those stay in milliseconds, so that a reader can subtract them.
const WITH_CLOCK_READINGS: [&str; 2] = ["cache-leases", "clock-sync"];

/// Each time is written as [`Time`] writes it, and no panel rounds the playback clock up.
pub(super) fn time_with_another_format(slug: &str, frame: &Frame, figures: &[Figure]) -> Option<String> {
    let facts = frame.overview.iter().flat_map(|panel| match panel {
        Panel::Facts { facts, .. } => &facts[..],
        _ => &[],
    });
    // A fact's label may have its unit.
    let unit = |fact: &Fact| if fact.label.ends_with(" ms") { " ms" } else { "" };
    let mut texts = Vec::from_iter(facts.map(|fact| fact.value.say(frame.roster()) + unit(fact)));
    let rounded_up = frame.now.after(MS / 2).cut_to(MS);
    // Below 10 ms, the playback clock has all its digits.
    if rounded_up > frame.now && frame.now.short() < frame.now && texts.contains(&rounded_up.to_string()) {
        return Some(format!("a panel shows {} as {rounded_up}", frame.now));
    }
    texts.extend(frame.last.as_ref().and_then(main_reason).map(|why| why.summary.plain()));
    texts.extend(frame.cards().flat_map(|card| [card.role.clone(), card.value.clone()]));
    texts.extend(frame.flights.iter().filter_map(|flight| flight.label.clone()));
    for figure in figures {
        texts.extend([figure.title.clone(), figure.conclusion.clone()]);
        texts.extend(figure.describe());
    }
    let is_reading = |written: &str| WITH_CLOCK_READINGS.contains(&slug) && written.ends_with(" ms");
    let is_wrong = |(written, time): &(String, Time)| *written != time.to_string() && !is_reading(written);
    texts.iter().find_map(|text| {
        let (written, time) = times_in(text).into_iter().find(is_wrong)?;
        Some(format!("{time} is written as {written} in “{text}”"))
    })
}

/// Returns each number with a unit of time in `text`, and its value. Zero is the same in every unit, and is left out.
fn times_in(text: &str) -> Vec<(String, Time)> {
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '.');
    let words = Vec::from_iter(words.map(|word| word.trim_end_matches('.')));
    let time = |pair: &[&str]| {
        let (_, unit_us) =
            [("µs", 1), ("ms", MS), ("s", S)].into_iter().find(|(unit, _)| *unit == pair[1])?;
        let us = (pair[0].parse::<f64>().ok()? * unit_us as f64).round() as u64;
        (us > 0).then(|| (pair.join(" "), Time(us)))
    };
    words.windows(2).filter_map(time).collect()
}
