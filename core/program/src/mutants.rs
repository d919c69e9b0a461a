//! Mechanical mutants of a program: each changes one operator, drops one condition or statement, or makes one field volatile.
//!
//! This module reads only brackets and punctuation. A mutant that is not a valid program does not load, and the caller leaves it out.

use crate::lexer::masked;
use std::ops::Range;

/// The tokens to mutate, each with its replacements. The first match is used, so `<=` must come before its prefix `<`.
const REPLACEMENTS: [(&str, &[&str]); 26] = [
    ("===", &["!=="]),
    ("!==", &["==="]),
    ("==", &["!="]),
    ("!=", &["=="]),
    ("=>", &[]),
    ("<=", &["<", ">"]),
    (">=", &[">", "<"]),
    ("<", &["<=", ">"]),
    (">", &[">=", "<"]),
    ("&&", &["||"]),
    ("||", &["&&"]),
    ("??", &["||"]),
    ("++", &["--"]),
    ("--", &["++"]),
    ("+=", &["-=", "="]),
    ("-=", &["+=", "="]),
    ("+", &["-"]),
    ("-", &["+"]),
    ("**", &["*"]),
    ("*", &["+"]),
    ("/", &["*"]),
    ("!", &[""]),
    ("Math.max", &["Math.min"]),
    ("Math.min", &["Math.max"]),
    ("true", &["false"]),
    ("false", &["true"]),
];
/// Keywords of the statements that no mutant deletes, because that would only make the program invalid or duplicate another mutant.
const KEPT_STATEMENTS: [&str; 6] = ["const", "let", "var", "export", "if", "else"];

/// A small edit to a program's source, used for mutation testing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mutant {
    /// The byte range of the source to replace.
    pub range: Range<usize>,
    /// The text that replaces `range`.
    pub replacement: &'static str,
}

impl Mutant {
    /// Returns all mutations of `source`, sorted by start offset.
    pub fn all(source: &str) -> Vec<Self> {
        let code = Code(masked(source));
        let (mut mutants, mut next) = (vec![], 0);
        let mut add = |range, replacement| mutants.push(Self { range, replacement });
        for (at, _) in code.0.char_indices() {
            if at < next {
                continue;
            }
            if let Some((old, replacements)) = REPLACEMENTS.iter().find(|(old, _)| code.has(at, old)) {
                next = at + old.len();
                replacements.iter().for_each(|new| add(at..next, *new));
                if ["&&", "||"].contains(old) {
                    code.operands(at).into_iter().for_each(|range| add(range, ""));
                }
            } else if let Some(condition) = code.inside_after(at, "if", '(') {
                add(condition.clone(), "true");
                add(condition, "false");
            } else if let Some(list) = code.inside_after(at, "durable", '[') {
                code.items(list).into_iter().for_each(|range| add(range, ""));
            } else if code.has(at, ";") {
                code.statement(at).into_iter().for_each(|range| add(range, ""));
            }
        }
        mutants.sort_by_key(|own| own.range.start);
        mutants
    }

    /// Returns a copy of `source` with this edit applied.
    pub fn apply(&self, source: &str) -> String {
        [&source[..self.range.start], self.replacement, &source[self.range.end..]].concat()
    }

    /// Returns the number of the line on which the edit begins, counted from 1.
    pub fn line(&self, source: &str) -> u32 {
        source[..self.range.start].matches('\n').count() as u32 + 1
    }

    /// Returns a one-line description of the edit.
    pub fn describe(&self, source: &str) -> String {
        let one_line = |text: &str| Vec::from_iter(text.split_whitespace()).join(" ");
        let (Range { start, end }, old) = (self.range.clone(), one_line(&source[self.range.clone()]));
        if old.chars().count() > 3 {
            return match self.replacement {
                "" => format!("drops “{old}”"),
                new => format!("“{old}” becomes “{new}”"),
            };
        }
        // A line may have the same operator several times, so the description includes the text around the operator.
        let is_gap = |letter: char| letter.is_whitespace() || "([{,;".contains(letter);
        let before =
            source[..start].trim_end().rfind(is_gap).map_or(0, |at| at + 1).max(start.saturating_sub(40));
        let after = source[end..]
            .trim_start()
            .find(is_gap)
            .map_or(source.len(), |at| source.len() - source[end..].trim_start().len() + at);
        let (before, after) = (source.get(before..start).unwrap_or_default(), &source[end..after]);
        let [old, new] = [&old, self.replacement].map(|own| one_line(&[before, own, after].concat()));
        format!("“{old}” becomes “{new}”")
    }
}

/// JavaScript source in which [`masked`] has blanked out comments, strings and regular expressions.
struct Code(String);

impl Code {
    /// Returns whether `text` occurs at byte `at`. A word must match as a whole word.
    fn has(&self, at: usize, text: &str) -> bool {
        let is_letter = |letter: char| letter.is_alphanumeric() || "_$.".contains(letter);
        self.0.get(at..).and_then(|rest| rest.strip_prefix(text)).is_some_and(|after| {
            !text.starts_with(is_letter)
                || !(self.0[..at].ends_with(is_letter) || after.starts_with(is_letter))
        })
    }

    /// Returns the first byte offset in `positions` that holds an unmatched bracket, or satisfies `is_end` outside nested brackets.
    /// `opening` lists the brackets that increase the nesting depth in the direction of the scan.
    fn scan(
        &self,
        positions: impl IntoIterator<Item = usize>,
        opening: &[u8; 3],
        is_end: impl Fn(usize) -> bool,
    ) -> Option<usize> {
        let mut depth = 0;
        positions.into_iter().find(|at| {
            let sign = self.0.as_bytes()[*at];
            if depth == 0 && is_end(*at) {
                return true;
            }
            if b"()[]{}".contains(&sign) {
                depth += if opening.contains(&sign) { 1 } else { -1 };
            }
            depth < 0
        })
    }

    fn scan_forward(&self, from: usize, is_end: impl Fn(usize) -> bool) -> Option<usize> {
        self.scan(from..self.0.len(), b"([{", is_end)
    }

    fn scan_back(&self, from: usize, is_end: impl Fn(usize) -> bool) -> Option<usize> {
        self.scan((0..from).rev(), b")]}", is_end)
    }

    /// If `word` is at byte offset `at` and is followed by `bracket`, returns the byte range inside the brackets, such as the `x` of `if (x)`.
    fn inside_after(&self, at: usize, word: &str, bracket: char) -> Option<Range<usize>> {
        let after = self.0.get(at + word.len()..).filter(|_| self.has(at, word))?;
        let start = self.0.len() - after.trim_start_matches([' ', ':']).strip_prefix(bracket)?.len();
        Some(start..self.scan_forward(start, |_| false)?)
    }

    /// Returns the byte range of each string in the comma-separated `list`, including its trailing comma.
    fn items(&self, list: Range<usize>) -> Vec<Range<usize>> {
        let mut end = list.start;
        let items = self.0[list].split_inclusive(',').filter_map(|item| {
            end += item.len();
            Some(end - item.len() + item.find('"')?..end)
        });
        items.collect()
    }

    /// Returns the byte ranges whose deletion removes one operand of the `&&` or `||` at offset `at`, together with the operator.
    /// The left operand is included only if it is the first of the expression.
    fn operands(&self, at: usize) -> Vec<Range<usize>> {
        let is_logical = |at| self.has(at, "&&") || self.has(at, "||");
        let is_end = |at| {
            is_logical(at)
                || [",", ";", ": ", " ? ", "= ", "=>", "return"].iter().any(|own| self.has(at, own))
        };
        // The `=` that ends a comparison operator is not an assignment.
        let is_end =
            |at: usize| is_end(at) && !(self.has(at, "=") && self.0[..at].ends_with(['=', '!', '<', '>']));
        let left = self.scan_back(at, is_end).filter(|start| !is_logical(*start)).map(|start| {
            let skipped =
                ["return", " ? ", "=>"].iter().find(|own| self.has(start, own)).map_or(1, |own| own.len());
            self.after_spaces(start + skipped)..at + 2
        });
        left.into_iter().chain(self.scan_forward(at + 2, is_end).map(|end| at..end)).collect()
    }

    /// Returns the range of the statement before the semicolon at byte `at`, if a mutant may drop that statement.
    fn statement(&self, at: usize) -> Option<Range<usize>> {
        let ends_block =
            |at: usize| self.has(at, "}") && self.0[at + 1..].trim_start().starts_with(char::is_alphabetic);
        let before = self.scan_back(at, |at| self.has(at, ";") || ends_block(at))?;
        let (start, is_in_block) = (
            self.after_spaces(before + 1),
            self.scan_back(at, |_| false).is_some_and(|own| self.has(own, "{")),
        );
        (is_in_block && start < at && !KEPT_STATEMENTS.iter().any(|word| self.has(start, word)))
            .then_some(start..at)
    }

    fn after_spaces(&self, at: usize) -> usize {
        self.0.len() - self.0[at..].trim_start().len()
    }
}
