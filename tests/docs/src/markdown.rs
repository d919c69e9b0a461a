//! Writes Markdown.

use textwrap::{Options, WordSplitter};

/// Maximum length of a line of prose, in characters. Table rows cannot be wrapped.
const WIDTH: usize = 130;
/// Stands for a space at which a line must not break.
const NO_BREAK: &str = "\0";

/// A document under construction. Its methods take Markdown: pass plain text through [`escape`] first.
#[derive(Debug, Default)]
pub(super) struct Markdown {
    blocks: Vec<String>,
}

impl Markdown {
    /// Appends text unchanged.
    pub(super) fn raw(&mut self, text: &str) {
        self.blocks.push(text.trim_end().to_owned());
    }

    pub(super) fn paragraph(&mut self, text: &str) {
        self.blocks.push(wrap(text, "", ""));
    }

    /// Appends a heading and a bulleted list, or nothing if there are no items.
    pub(super) fn list(&mut self, heading: &str, items: impl Iterator<Item = String>) {
        self.section(heading, String::new(), items.map(|item| wrap(&item, "- ", "  ")));
    }

    /// Appends a heading and a table, or nothing if there are no rows.
    pub(super) fn table<const N: usize>(
        &mut self,
        heading: &str,
        columns: [&str; N],
        rows: impl Iterator<Item = [String; N]>,
    ) {
        let header = format!("| {} |\n|{}\n", columns.join(" | "), "---|".repeat(N));
        let rows =
            rows.map(|cells| format!("| {} |", cells.map(|cell| cell.replace('|', "\\|")).join(" | ")));
        self.section(heading, header, rows);
    }

    pub(super) fn finish(self) -> String {
        self.blocks.join("\n\n") + "\n"
    }

    fn section(&mut self, heading: &str, header: String, lines: impl Iterator<Item = String>) {
        let lines: Vec<String> = lines.collect();
        if !lines.is_empty() {
            self.raw(heading);
            self.blocks.push(header + &lines.join("\n"));
        }
    }
}

/// Returns Markdown that shows `text` literally. Code spans in it are kept.
pub(super) fn escape(text: &str) -> String {
    let mut escaped = String::new();
    let mut is_in_code = false;
    for c in text.chars() {
        is_in_code ^= c == '`';
        if !is_in_code && "\\*_[]<~$".contains(c) {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}

fn wrap(text: &str, first_indent: &str, indent: &str) -> String {
    // At the start of a line these words would begin a list, a quotation or a heading.
    let starts_block = |word: &str| word.starts_with(['+', '-', '>', '=', '#']) || word.starts_with("1.");
    let words = text.split(' ').flat_map(|word| [if starts_block(word) { NO_BREAK } else { " " }, word]);
    let options = Options::new(WIDTH).break_words(false).word_splitter(WordSplitter::NoHyphenation);
    let options = options.initial_indent(first_indent).subsequent_indent(indent);
    textwrap::fill(&words.skip(1).collect::<String>(), options).replace(NO_BREAK, " ")
}

#[test]
fn markup_is_escaped_outside_code_spans() {
    assert_eq!(escape("a*b < c[0] `d_e`"), "a\\*b \\< c\\[0\\] `d_e`");
}

#[test]
fn a_wrapped_line_does_not_begin_with_a_list_marker() {
    let filler = "a".repeat(WIDTH - 2);
    assert_eq!(wrap(&format!("{filler} R + W > N"), "", ""), format!("{filler}\nR + W > N"));
}
