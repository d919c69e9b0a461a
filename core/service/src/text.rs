//! Numbers and names in sentences.

pub use playground_recording::text::grouped;

/// Returns a number with a regular noun: `1 step`, `1,200 steps`.
pub fn counted(number: u64, noun: &str) -> String {
    format!("{} {noun}{}", grouped(number), if number == 1 { "" } else { "s" })
}

/// Returns the name of the property with this id, in quotation marks: `“election safety”`. Conditions accept that spelling too.
pub fn property_name(id: &str) -> String {
    format!("“{}”", id.replace('-', " "))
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
