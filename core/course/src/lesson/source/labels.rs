//! Tells whether the name, class or attributes of an element may hide it in other Markdown tools.

use crate::lesson::fence::language_of;

/// Space-separated tag names, classes and attributes that other Markdown tools use to hide content from readers.
const HIDING_WORDS: &str = "answer answers aside collapse comment details endcomment hidden hide include instructor none noscript notes \
    private script secret solution solutions speaker spoiler teacher template";

/// Types of fenced div and callout whose content is safe to show to students. An unlisted type might mean "solution" in another language.
const PLAIN_CONTAINERS: &str = "abstract attention bug caution center check cite column columns corollary danger definition done \
    error example exercise fail failure faq help hint homework important info lemma missing note proof question quote remark \
    success summary theorem tip tldr todo warning";

/// Returns whether `label`, an HTML tag or attribute list, contains a word that suggests hidden content.
/// URLs are ignored, and so are ids, because pandoc generates them from headings.
pub(in crate::lesson) fn is_suspect_label(label: &str) -> bool {
    let parts = label
        .split_whitespace()
        .filter(|part| !["#", "href=", "src="].iter().any(|own| part.starts_with(own)));
    parts.flat_map(words).any(|word| is_among(word, HIDING_WORDS))
}

/// Returns whether `label`, the text after `:::` or `[!`, names a type of div or callout that is safe to show to students, such as `note`.
pub(in crate::lesson) fn is_plain_container(label: &str) -> bool {
    let name = words(language_of(label)).find(|word| *word != "callout");
    name.is_some_and(|name| is_among(name, PLAIN_CONTAINERS)) && !is_suspect_label(label)
}

pub(in crate::lesson) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|own| own.eq_ignore_ascii_case(word))
}
