//! The labelled values that a protocol's views show, declared so that conditions on them can be checked before a run.

use crate::base::duration::{decimal, duration_us};
use crate::base::member::Member;

/// Longer text is matched only against the form `{text}`, in bytes.
const MATCHED_BYTES_MAX: usize = 200;
/// The placeholder for any text.
const TEXT: &str = "{text}";

/// The declaration of a labelled value of a node.
///
/// A list of *forms* says how the value can be displayed: `{node}|nobody`. The placeholders are `{number}`, `{time}`, `{node}` and
/// `{text}`, which stands for anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ValueSpec {
    /// The value's label, or the heading of its column.
    pub label: &'static str,
    /// For a column, the forms of a row's first cell.
    pub rows: Option<&'static str>,
    /// The forms of the value.
    pub forms: &'static str,
    /// What the value depends on.
    pub reads: Reads,
    /// Whether the value is explicitly declared to allow ordering comparisons, such as `is at least`. See [`Self::ordered`].
    pub(crate) is_ordered: bool,
}

/// What a displayed value or a role depends on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reads {
    /// The hashed state of its own node. It is read again only after that node has acted.
    OwnNode,
    /// The hashed state of any node.
    AllNodes,
    /// Also time, clocks, the ghost, or state that is left out of hashes. The model checker proves nothing about it.
    History,
}

impl ValueSpec {
    /// Declares a headline, or a fact of a panel.
    pub const fn fact(label: &'static str, forms: &'static str) -> Self {
        Self { label, rows: None, forms, reads: Reads::OwnNode, is_ordered: false }
    }

    /// Declares a column of a table.
    pub const fn column(label: &'static str, rows: &'static str, forms: &'static str) -> Self {
        Self { rows: Some(rows), ..Self::fact(label, forms) }
    }

    /// Sets what the value depends on, if that is more than its own node.
    #[must_use]
    pub const fn reads(self, reads: Reads) -> Self {
        Self { reads, ..self }
    }

    /// Allows ordering comparisons, such as `is at least`, which then use the first number, time or ballot in the value (not digits in text).
    /// Without this, they are allowed only if one of the value's formats begins with `{number}` or `{time}`.
    #[must_use]
    pub const fn ordered(self) -> Self {
        Self { is_ordered: true, ..self }
    }

    /// Returns whether the value can be displayed as `text`, in the row that begins with `row`.
    pub fn admits(&self, row: Option<&str>, text: &str, roster: &[Member]) -> bool {
        let fits = |forms, text| fit(forms, text, roster) != Fit::No;
        let is_row = match (self.rows, row) {
            (Some(rows), Some(row)) => fits(rows, row),
            (rows, row) => rows.is_none() && row.is_none(),
        };
        is_row && fits(self.forms, text)
    }
}

/// How well a text fits a list of forms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fit {
    No,
    /// Only a form with `{text}`, which a typing error fits too.
    AsText,
    Exactly,
}

/// Matches a text against a list of forms, ignoring case.
pub(crate) fn fit(forms: &str, text: &str, roster: &[Member]) -> Fit {
    let of = |form: &str| match form {
        TEXT => Fit::AsText,
        _ if text.len() > MATCHED_BYTES_MAX || !matches(form, text, roster) => Fit::No,
        _ if form.contains(TEXT) => Fit::AsText,
        _ => Fit::Exactly,
    };
    forms.split('|').map(of).max().unwrap_or(Fit::No)
}

fn matches(form: &str, text: &str, roster: &[Member]) -> bool {
    let Some((start, rest)) = form.split_once('{') else { return form.eq_ignore_ascii_case(text) };
    let Some((placeholder, rest)) = rest.split_once('}') else { return form.eq_ignore_ascii_case(text) };
    let Some((_, text)) =
        text.split_at_checked(start.len()).filter(|(own, _)| own.eq_ignore_ascii_case(start))
    else {
        return false;
    };
    let is_instance = |text: &str| match placeholder {
        "number" => signed(text, |digits| decimal(digits, 1_000)).is_some(),
        "time" => signed(text, duration_us).is_some(),
        "node" => roster.iter().any(|member| member.name.eq_ignore_ascii_case(text)),
        _ => true,
    };
    let mut splits = (0..=text.len()).filter_map(|at| text.split_at_checked(at));
    splits.any(|(instance, after)| is_instance(instance) && matches(rest, after, roster))
}

/// Parses a quantity with an optional sign, as it is typed or displayed.
pub(crate) fn signed(text: &str, parse: fn(&str) -> Option<u64>) -> Option<i128> {
    match text.strip_prefix(['-', '−', '–']) {
        Some(rest) => parse(rest).map(|size| -i128::from(size)),
        None => parse(text.trim_start_matches(['+', '±'])).map(i128::from),
    }
}

/// Describes a form to a reader: `a number`, `nobody`, `… in NUMBER.NODE`.
pub(crate) fn describe_form(form: &str) -> String {
    match form {
        "{number}" => "a number".into(),
        "{time}" => "a time".into(),
        "{node}" => "a node".into(),
        TEXT => "a list or a text".into(),
        _ => [(TEXT, "…"), ("{number}", "NUMBER"), ("{time}", "TIME"), ("{node}", "NODE")]
            .iter()
            .fold(format!("“{form}”"), |text, (placeholder, shown)| text.replace(placeholder, shown)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_fits_a_form_exactly_or_as_free_text() {
        let roster = ["p1", "a1"].map(Member::server);
        let fit = |text| fit("nothing|{number}|{time}|{text} in {number}.{node}", text, &roster);
        assert_eq!(["Nothing", "-1", "−2.5", "+400 ms"].map(fit), [Fit::Exactly; 4]);
        assert_eq!(fit("apple in 1.p1"), Fit::AsText);
        assert_eq!(["apple", "apple in 1.p2", "4 apples", ""].map(fit), [Fit::No; 4]);
    }
}
