//! Parses and formats link profiles: `take 10 to 20 ms, lose 10 %, keep order`.
//!
//! Properties that are not mentioned have their values from [`LinkProfile::default`].

use super::ParseError;
use super::words::Words;
use crate::base::duration::{decimal, decimal_text, duration_us, split_number, time_text};
use crate::base::link::{LATENCY_MAX_US, Latency, LinkProfile, Shape};
use crate::base::suggest::did_you_mean;

/// The spellings of the percent sign.
pub(super) const PERCENT: [&str; 3] = ["%", "percent", "per cent"];

/// The profile that a line gives to links.
#[derive(Debug, Clone)]
pub(crate) struct LinkSetting {
    pub(super) profile: LinkProfile,
    /// The first word of each part that the line has, as [`text`] writes it. Empty for `behave as usual`.
    parts: Vec<&'static str>,
}

impl LinkSetting {
    /// Returns the parts of an earlier profile that this setting resets without mentioning them.
    pub(super) fn resets(&self, earlier: &LinkProfile) -> Vec<String> {
        let usual = text(&LinkProfile::default());
        let is_reset = |part: &&str| *part != usual && !self.parts.iter().any(|verb| part.starts_with(verb));
        text(earlier)
            .split(", ")
            .filter(|part| !self.parts.is_empty() && is_reset(part))
            .map(String::from)
            .collect()
    }
}

/// Parses a network link's settings, such as latency and loss.
pub(super) fn read(words: &mut Words<'_>) -> Result<LinkSetting, ParseError> {
    let mut parts = vec![];
    let place = words.place();
    let mut profile = LinkProfile::default();
    if !words.takes_any(&["behave as usual", "behave normally", "are normal"]) {
        loop {
            parts.push(part(words, &mut profile)?);
            if !words.takes_any(&[", and", ",", "and"]) {
                break;
            }
        }
    }
    profile.check().map_err(|error| place.error(error.to_string()))?;
    Ok(LinkSetting { profile, parts })
}

/// Reads one part of a profile and returns its first word, as [`text`] writes it.
fn part(words: &mut Words<'_>, profile: &mut LinkProfile) -> Result<&'static str, ParseError> {
    if words.takes_any(&["take", "takes", "delay", "latency", "have latency"]) {
        profile.latency = latency(words)?;
        Ok("take")
    } else if words.takes_any(&["lose", "loses", "drop", "drops", "loss"]) {
        profile.loss_permille = share(words)?;
        Ok("lose")
    } else if words.takes_any(&["double", "doubles", "duplicate", "duplicates"]) {
        profile.duplicate_permille = share(words)?;
        Ok("double")
    } else if words.takes_any(&["keep order", "keeps order", "are fifo"]) {
        profile.fifo = true;
        Ok("keep")
    } else if words.takes("space messages by") {
        profile.spacing_us = short_time(words)?;
        Ok("space")
    } else {
        Err(words
            .wanted(
                "take and a time, lose or double and a share, keep order, or space messages by and a time",
            )
            .with_hint(&did_you_mean(words.peek(), ["take", "lose", "double", "keep order"])))
    }
}

/// Parses `10 ms` or `9 parts 10 ms or 1 part 200 ms`.
fn latency(words: &mut Words<'_>) -> Result<Latency, ParseError> {
    let mut parts = vec![];
    loop {
        let has_weight = words.is_at(1, &["part", "parts"]);
        let weight = if has_weight { words.number("a weight", 0, u16::MAX.into())? as u16 } else { 1 };
        words.takes_any(&["part", "parts"]);
        parts.push((weight, shape(words)?));
        if !words.takes("or") {
            return Ok(Latency(parts));
        }
    }
}

fn shape(words: &mut Words<'_>) -> Result<Shape, ParseError> {
    if words.takes("about") {
        let mean_us = short_time(words)?;
        if !words.takes("give or take") {
            return Err(words.wanted("“give or take” and a standard deviation"));
        }
        return Ok(Shape::Normal { mean_us, sd_us: short_time(words)? });
    }
    if words.takes("at least") {
        let floor_us = short_time(words)?;
        if words.takes("with a tail of") {
            let alpha = decimal(words.peek(), 100).and_then(|alpha| u16::try_from(alpha).ok());
            let alpha_centi = alpha.ok_or_else(|| words.wanted("the shape α, such as 1.5"))?;
            words.take();
            return Ok(Shape::Pareto { scale_us: floor_us, alpha_centi });
        }
        if !words.takes("and on average") {
            return Err(words.wanted("“and on average” and how much more, or “with a tail of” and its shape"));
        }
        let mean_us = short_time(words)?;
        return if words.takes("more") {
            Ok(Shape::Exponential { floor_us, mean_us })
        } else {
            Err(words.wanted("“more”"))
        };
    }
    words.takes_any(&["between", "from"]);
    if let Some((min_us, max_us)) = words.take_span(5, |text, _| range(text)) {
        return Ok(Shape::Uniform { min_us, max_us });
    }
    // The range was rejected. Prefer the error of its upper bound, which may be too long.
    if words.is_at(1, &["to"]) && !words.has_time() {
        let error = words.wanted("a time such as 10 to 20 ms, of at most 60 s");
        words.take();
        words.take();
        return Err(short_time(words).err().unwrap_or(error));
    }
    let us = short_time(words)?;
    if words.takes("to") {
        Ok(Shape::Uniform { min_us: us, max_us: short_time(words)? })
    } else {
        Ok(Shape::Constant { us })
    }
}

/// Reads `10 to 20 ms`, `10-20 ms` or `500 us to 20 ms`, in microseconds.
fn range(text: &str) -> Option<(u32, u32)> {
    let text = text.to_ascii_lowercase();
    let (min, max) = ["to", "and", "-", "–", ".."].iter().find_map(|between| text.split_once(between))?;
    let (min, max) = (min.trim(), max.trim());
    let min_us = duration_us(min).or_else(|| duration_us(&format!("{min} {}", split_number(max).1)))?;
    let short = |us: u64| u32::try_from(us).ok().filter(|us| *us <= LATENCY_MAX_US);
    Some((short(min_us)?, short(duration_us(max)?)?))
}

fn short_time(words: &mut Words<'_>) -> Result<u32, ParseError> {
    let place = words.place();
    let us = u32::try_from(words.time()?).ok().filter(|us| *us <= LATENCY_MAX_US);
    us.ok_or_else(|| place.error("wanted a time of at most 60 s"))
}

/// Parses a percentage such as `10 %` or `2.5%`, and returns it in thousandths.
fn share(words: &mut Words<'_>) -> Result<u16, ParseError> {
    let number = words.peek().trim_end_matches('%');
    let share = decimal(number, 10).filter(|share| *share <= 1_000);
    let share = share
        .ok_or_else(|| words.wanted("a share from 0 to 100 %, with at most one digit after the point"))?;
    let has_sign = words.take().ends_with('%');
    if !has_sign && !words.takes_any(&PERCENT) {
        return Err(words.wanted("“%”"));
    }
    words.takes_any(&["of messages", "of the messages", "of all messages", "of packets"]);
    Ok(share as u16)
}

/// Formats a profile so that [`read`] parses it.
pub(super) fn text(profile: &LinkProfile) -> String {
    let parts = &profile.latency.0;
    let latency = parts.iter().map(|(weight, shape)| match (parts.len(), weight) {
        (1, 1) => shape_text(shape),
        (_, 1) => format!("1 part {}", shape_text(shape)),
        (_, weight) => format!("{weight} parts {}", shape_text(shape)),
    });
    let mut text = "take ".to_owned() + &latency.collect::<Vec<_>>().join(" or ");
    let share = |share: u16| decimal_text(share.into(), 10) + " %";
    if profile.loss_permille > 0 {
        text += &format!(", lose {}", share(profile.loss_permille));
    }
    if profile.duplicate_permille > 0 {
        text += &format!(", double {}", share(profile.duplicate_permille));
    }
    if profile.fifo {
        text += ", keep order";
    }
    if profile.spacing_us > 0 {
        text += &format!(", space messages by {}", time_text(profile.spacing_us.into()));
    }
    text
}

fn shape_text(shape: &Shape) -> String {
    let time = |us: u32| time_text(us.into());
    match *shape {
        Shape::Constant { us } => time(us),
        Shape::Uniform { min_us, max_us } => {
            let (min, max) = (time(min_us), time(max_us));
            match (min.split_once(' '), max.split_once(' ')) {
                (Some((min, unit)), Some((_, other))) if unit == other => format!("{min} to {max}"),
                _ => format!("{min} to {max}"),
            }
        }
        Shape::Normal { mean_us, sd_us } => format!("about {} give or take {}", time(mean_us), time(sd_us)),
        Shape::Exponential { floor_us, mean_us } => {
            format!("at least {} and on average {} more", time(floor_us), time(mean_us))
        }
        Shape::Pareto { scale_us, alpha_centi } => {
            format!("at least {} with a tail of {}", time(scale_us), decimal_text(alpha_centi.into(), 100))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn profile(text: &str) -> Result<LinkProfile, String> {
        let mut words = Words::new(text, 1).unwrap();
        let profile =
            read(&mut words).map_err(|error| crate::language::ScriptError::from(error).to_string())?.profile;
        words.end().map_err(|error| crate::language::ScriptError::from(error).to_string()).map(|()| profile)
    }

    #[test]
    fn profiles_are_read_as_they_are_written() {
        for text in [
            "take 10 ms",
            "take 10 to 20 ms",
            "take 500 us to 20 ms, lose 2.5 %",
            "take about 30 ms give or take 5 ms, double 10 %, keep order",
            "take at least 5 ms and on average 10 ms more, space messages by 1 ms",
            "take at least 5 ms with a tail of 1.5",
            "take 9 parts 10 ms or 1 part 0.2 to 0.3 s",
        ] {
            let read = profile(text).unwrap();
            assert_eq!(profile(&super::text(&read)), Ok(read.clone()), "{text}: {}", super::text(&read));
        }
        assert_eq!(
            super::text(&profile("take 10 to 20 ms, lose 2.5%").unwrap()),
            "take 10 to 20 ms, lose 2.5 %"
        );
        assert_eq!(profile("behave as usual"), Ok(LinkProfile::default()));
    }

    #[test]
    fn an_invalid_profile_is_refused() {
        assert!(profile("lose 110 %").unwrap_err().contains("wanted a share from 0 to 100 %"));
        assert!(profile("take 20 to 10 ms").unwrap_err().contains("its minimum below its maximum"));
        assert!(profile("take 2000 s").unwrap_err().contains("at most 60 s"));
        assert!(profile("take").unwrap_err().contains("line 1, column 5: wanted a time"));
    }
}
