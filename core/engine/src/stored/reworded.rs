//! The earlier wordings of the built-in systems' sentences. A condition may quote either the earlier or the current wording.

use std::sync::LazyLock;

/// A row of `reworded.txt`, whose header describes the format.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Rewording {
    current: &'static str,
    earlier: &'static str,
    /// The word without which a condition does not match the current sentence. Empty if there is none.
    pub(crate) required_word: &'static str,
}

impl Rewording {
    /// Returns the rows of the program `slug`, in order.
    pub(crate) fn all_of(slug: &str) -> Vec<Self> {
        let rows = include_str!("reworded.txt").lines().filter_map(|line| {
            let mut columns = line.strip_prefix(slug)?.strip_prefix(" |")?.split('|').map(str::trim);
            Some(Self {
                current: columns.next()?,
                earlier: columns.next()?,
                required_word: columns.next().unwrap_or_default(),
            })
        });
        rows.collect()
    }

    /// Returns both wordings, with `…` for each computed part.
    pub(crate) fn templates(self) -> [String; 2] {
        [self.current, self.earlier].map(|pattern| literals(pattern).join("…"))
    }

    /// Returns the earlier wording of `sentence`, or `None` if this row is about another sentence.
    pub(crate) fn apply(self, sentence: &str) -> Option<String> {
        let literals = literals(self.current);
        let mut rest = sentence.strip_prefix(literals[0])?;
        let mut earlier = self.earlier.to_owned();
        for (index, literal) in literals[1..].iter().enumerate() {
            let (value, after) = if literal.is_empty() { (rest, "") } else { rest.split_once(*literal)? };
            earlier = earlier.replace(&format!("{{{index}}}"), value);
            rest = after;
        }
        rest.is_empty().then(|| earlier.replace(['{', '}'], ""))
    }
}

/// Returns the earlier summary and explanation of a reworded rule of a Rust protocol. A sentence that has not
/// changed is returned as an empty text.
pub(crate) fn earlier_wordings(slug: &str, rule: &str) -> impl Iterator<Item = [&'static str; 2]> {
    /// The slugs, the rule's id and both sentences of each row.
    static ROWS: LazyLock<Vec<[&str; 4]>> = LazyLock::new(|| {
        let row = |line: &'static str| {
            let mut columns = line.split(" |").map(str::trim);
            std::array::from_fn(|_| columns.next().unwrap_or_default())
        };
        include_str!("reworded_rules.txt").lines().filter(|line| !line.starts_with('#')).map(row).collect()
    });
    let rows =
        ROWS.iter().filter(move |[slugs, id, ..]| *id == rule && slugs.split(' ').any(|own| own == slug));
    rows.map(|[.., summary, explanation]| [*summary, *explanation])
}

/// Returns the parts of `pattern` outside its braces.
fn literals(pattern: &str) -> Vec<&str> {
    pattern.split(['{', '}']).step_by(2).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_rewrites_only_a_whole_sentence_and_keeps_its_values() {
        let row =
            Rewording { current: "gives {0} {1} pears", earlier: "sends {1} {x} to {0}", required_word: "" };
        assert_eq!(row.apply("gives n1 3 pears").as_deref(), Some("sends 3 x to n1"));
        assert_eq!(row.apply("gives n1 3 pears again"), None);
        assert_eq!(row.apply("never gives n1 3 pears"), None);
        assert_eq!(row.templates(), ["gives … … pears", "sends … … to …"]);
    }
}
