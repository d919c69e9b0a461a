//! Timestamps of events.

use super::value::Value;

/// A point in time in billionths of the text's own unit; for a date, in nanoseconds since the year 0.
pub(super) type Timestamp = i128;

const BILLION: Timestamp = 1_000_000_000;

/// Returns the time that a field gives: a number, a date as in RFC 3339, or a time of day.
pub(super) fn timestamp(value: &Value) -> Option<Timestamp> {
    match value {
        Value::Int(number) => Some(Timestamp::from(*number) * BILLION),
        Value::Number(text) | Value::Text(text) => {
            date(text).or_else(|| decimal(text)).or_else(|| date(&format!("2000-01-01 {text}")))
        }
        _ => None,
    }
}

/// Returns the date with which a text begins: `2022-01-01 10:00:00,123` or `2022-01-01T10:00:00.5+02:00`.
pub(super) fn date(text: &str) -> Option<Timestamp> {
    let field = |at: usize, len: usize| text.get(at..at + len)?.parse::<u16>().ok().map(Timestamp::from);
    let bytes = text.as_bytes();
    if !matches!(
        bytes.get(..19)?,
        [_, _, _, _, b'-' | b'/', _, _, b'-' | b'/', _, _, b' ' | b'T', _, _, b':', _, _, b':', ..]
    ) {
        return None;
    }
    // Years begin in March, so that a leap day is the last of its year.
    let month = field(5, 2)?;
    let (year, month) = (field(0, 4)? - Timestamp::from(month < 3), (month + 9) % 12);
    let days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + field(8, 2)?;
    let rest = text.get(19..)?;
    let digits = rest.strip_prefix(['.', ',']).unwrap_or(rest);
    let zone = digits.trim_start_matches(|c: char| c.is_ascii_digit());
    let at = text.len() - zone.len();
    let offset = || {
        Some(
            field(at + 1, 2)? * 60
                + field(at + 4, 2).filter(|_| bytes[at + 3] == b':').or(field(at + 3, 2))?,
        )
    };
    let offset = match zone.as_bytes().first() {
        Some(b'+') => offset().unwrap_or(0),
        Some(b'-') => -offset().unwrap_or(0),
        _ => 0,
    };
    let minutes = (days * 24 + field(11, 2)?) * 60 + field(14, 2)? - offset;
    Some((minutes * 60 + field(17, 2)?) * BILLION + billionths(&digits[..digits.len() - zone.len()])?)
}

/// Reads plain decimals exactly: a float would round away the nanoseconds of a Unix time.
fn decimal(text: &str) -> Option<Timestamp> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    match (whole.parse::<u64>(), billionths(fraction)) {
        (Ok(whole), Some(fraction)) => Some(Timestamp::from(whole) * BILLION + fraction),
        _ => text.parse::<f64>().ok().filter(|own| own.is_finite()).map(|own| (own * 1e9) as Timestamp),
    }
}

/// Returns the value of the digits after a decimal point.
fn billionths(digits: &str) -> Option<Timestamp> {
    let padded = digits.bytes().chain(std::iter::repeat(b'0')).take(9);
    let is_number = digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| padded.fold(0, |sum, digit| sum * 10 + Timestamp::from(digit - b'0')))
}
