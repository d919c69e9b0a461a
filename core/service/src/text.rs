//! Numbers and names in sentences.

use playground_engine::entry::Entry;
use playground_engine::internal::Guarantee;
use playground_engine::param::node_numbers;
use playground_engine::protocol::Meta;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
pub use playground_recording::text::grouped;

/// Returns a number with a regular noun: `1 step`, `1,200 steps`.
pub fn counted(number: u64, noun: &str) -> String {
    format!("{} {noun}{}", grouped(number), if number == 1 { "" } else { "s" })
}

/// Returns the name of the property `id` of a system, in quotation marks: `“election safety”`. Conditions accept that spelling too.
pub fn property_name(meta: &Meta, id: &str) -> String {
    let declared = meta.property_names.iter().find(|(own, _)| *own == id);
    format!("“{}”", declared.map_or(id, |(_, name)| name).replace('-', " "))
}

/// Returns a sentence for each property that the run's mode does not check, which names the modes that do.
/// The sentence does not deny the property, because a stronger mode may imply it.
///
/// `guarantees` covers only parameters that are choices. A program's declarations also cover its flags and numbers.
pub fn unpromised_properties(session: &Session, guarantees: &[Guarantee]) -> Vec<String> {
    let findings = session.findings();
    let mut absent: Vec<(&str, &str)> = session.vocabulary().other_modes.properties.to_vec();
    for Guarantee { id, modes, .. } in guarantees {
        if findings.property(id).is_none() && absent.iter().all(|(other, _)| other != id) {
            absent.extend(modes.as_deref().map(|modes| (*id, modes)));
        }
    }
    let sentences = absent.into_iter().map(|(id, modes)| {
        let name = property_name(session.meta(), id);
        format!("The property {name} is checked only with {modes}.")
    });
    sentences.collect()
}

/// Returns the protocol's title followed by the non-default parameters and the round trips of `run`, such as `Raft with n=3, pre-vote=on`.
pub fn system_title(entry: &Entry, run: &Recipe) -> String {
    let settings = entry.meta.params.iter().filter_map(|spec| {
        let (_, value) =
            run.params.iter().find(|(id, value)| id == spec.id && *value != spec.default_value())?;
        Some(format!("{}={}", spec.id, spec.show(*value)))
    });
    let nodes = node_numbers::text_of(&run.node_numbers).map(|list| format!("{}={list}", node_numbers::NAME));
    let round_trips = run.regions.pairs().map(|(one, other)| {
        let [from, to] = [one, other].map(|region| &run.regions.0[region].name);
        format!("{from}–{to} round trip {} ms", run.regions.round_trip_ms(one, other))
    });
    match settings.chain(nodes).chain(round_trips).collect::<Vec<_>>().join(", ") {
        settings if settings.is_empty() => entry.meta.title.into(),
        settings => format!("{} with {settings}", entry.meta.title),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digits_are_grouped_in_threes() {
        assert_eq!([0, 999, 1_000, 12_003_040].map(grouped), ["0", "999", "1,000", "12,003,040"]);
        assert_eq!([1, 1_200].map(|number| counted(number, "step")), ["1 step", "1,200 steps"]);
    }
}
