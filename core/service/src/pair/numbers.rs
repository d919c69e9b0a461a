//! Chooses the few numbers that tell the sides of a pair apart.

use super::have_same_clients;
use crate::metrics::format_value;
use playground_engine::measure::Unit;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::{MarkKind, MeasureView};

/// Maximum number of numbers under a side.
const NUMBERS_MAX: usize = 3;
/// The factor by which a time or an average must differ. Random delays alone cause smaller differences.
const FACTOR_MIN: f64 = 1.2;
/// The amount by which a share must differ.
const SHARE_MIN: f64 = 0.01;
/// The measures that mean the same in all systems, the most important first.
const COMMON: [&str; 5] =
    ["time-without-service", "write-latency-p50", "read-latency-p50", "latency-p50", "availability"];

/// Returns the name of each chosen number, and its value on each side.
pub(super) fn differing(sessions: [&Session; 2], time: Time) -> Vec<(String, [String; 2])> {
    let meta = sessions[0].meta();
    let [first, second] = sessions.map(|session| session.measures_at(time).values);
    let measured = |own: &MeasureView| {
        let values = [own.value?, second.iter().find(|other| other.id == own.id)?.value?];
        matters(own.unit, values)
            .then(|| (own.title.to_owned(), values.map(|value| format_value(own.unit, value))))
    };
    let common = COMMON.iter().filter_map(|id| first.iter().find(|own| own.is_common && own.id == *id));
    let mut numbers = Vec::from_iter(common.filter(|_| have_same_clients(sessions)).filter_map(measured));
    if meta.slug == sessions[1].meta().slug {
        let elections = sessions.map(|session| {
            session
                .marks()
                .iter()
                .filter(|mark| mark.kind == MarkKind::Elected && mark.step <= session.present())
                .count()
        });
        let [_, _, plural] = meta.mark_words(MarkKind::Elected);
        numbers.extend(
            (elections[0] != elections[1])
                .then(|| (format!("Number of {plural}"), elections.map(|count| count.to_string()))),
        );
        // A system's own times mostly repeat the common latencies.
        let has_latency = first.iter().any(|own| own.is_common && own.value.is_some());
        numbers.extend(
            first
                .iter()
                .filter(|own| !own.is_common && !(has_latency && own.unit == Unit::Micros))
                .filter_map(measured),
        );
    }
    let messages = sessions.map(|session| session.messages_sent() as f64);
    numbers.extend(
        matters(Unit::Count, messages)
            .then(|| ("Messages sent".into(), messages.map(|count| format_value(Unit::Count, count)))),
    );
    numbers.truncate(NUMBERS_MAX);
    numbers
}

fn matters(unit: Unit, [one, other]: [f64; 2]) -> bool {
    let (low, high) = (one.min(other), one.max(other));
    if unit == Unit::Share { high - low >= SHARE_MIN } else { high > 0.0 && high >= FACTOR_MIN * low }
}
