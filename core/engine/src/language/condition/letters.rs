//! Tells the story names `A` and `S` from the article and from the unit of seconds.
//!
//! The grammar skips articles in many places, so it would drop the name. Each such name is therefore replaced by its node's original
//! name before the condition is parsed.

use super::grammar::Parsed;
use crate::language::selector::Cast;
use crate::language::words::{Words, is_among};

/// Maximum number of words in one condition whose other meaning is tried.
const RETRIES_MAX: usize = 3;
/// Words that follow a name, and no article.
const AFTER_NAME: &str = "is are was has have had does did can cannot not never and or but then before after while when \
                          with without within for to from at in on of by as than again twice";

/// A word that may be a story name.
#[derive(Clone, Copy)]
struct Letter<'a> {
    /// The number of words between the start of the condition and this word.
    ahead: usize,
    original_name: &'a str,
    is_name: bool,
    /// Whether the other meaning is impossible.
    is_certain: bool,
}

/// Parses the remaining words with `read`. Tries the likely meaning of each letter first, and then the other meanings one by one.
pub(super) fn read<T>(
    cast: &Cast,
    words: &mut Words<'_>,
    read: &dyn Fn(&Cast, &mut Words<'_>) -> Parsed<T>,
) -> Parsed<T> {
    let letters = letters(cast, words);
    if letters.is_empty() {
        return read(cast, words);
    }
    let without_a = without_name_a(cast);
    let attempt = |changed: Option<usize>| {
        let names = letters.iter().filter(|letter| letter.is_name != (changed == Some(letter.ahead)));
        let names = Vec::from_iter(names.map(|letter| (letter.ahead, letter.original_name)));
        read_replaced(cast, words, &names, |words| read(&without_a, words))
    };
    let doubtful = letters.iter().filter(|letter| !letter.is_certain).take(RETRIES_MAX);
    let found = attempt(None).or_else(|error| {
        let mut retries = doubtful.filter(|_| !error.is_ambiguous());
        retries.find_map(|letter| attempt(Some(letter.ahead)).ok()).ok_or_else(|| error.clone())
    })?;
    words.skip(words.remaining());
    Ok(found)
}

/// Runs `read` on a copy of the line in which some of the remaining words are replaced. Each replacement has the index of a word
/// among them, in ascending order, and an ASCII text that is at least as long. An error has its column in the original line.
fn read_replaced<T>(
    cast: &Cast,
    words: &Words<'_>,
    replacements: &[(usize, &str)],
    read: impl FnOnce(&mut Words<'_>) -> Parsed<T>,
) -> Parsed<T> {
    let source = words.source();
    let (mut text, mut copied) = (String::new(), 0);
    for (ahead, replacement) in replacements {
        let word = words.range_at(*ahead);
        text.extend([&source[copied..word.start], replacement]);
        copied = word.end;
    }
    text += &source[copied..];
    let mut copy = words.of_copy(&text)?;
    copy.split_punctuation();
    read(&mut copy).map_err(|mut error| {
        for (ahead, replacement) in replacements {
            let word = words.range_at(*ahead);
            let column = words.place_of(word.start).column;
            if error.place.column <= column {
                break;
            }
            let added = replacement.len().saturating_sub(word.len()) as u32;
            error.place.column = error.place.column.saturating_sub(added).max(column);
        }
        // A suggestion replaces words of the original line.
        if !source.contains(&error.typed) {
            error.typed = cast.story.rename_text(&error.typed);
        }
        if !source.contains(&error.typed) {
            error.suggestions.clear();
        }
        error
    })
}

fn letters<'a>(cast: &'a Cast, words: &mut Words<'_>) -> Vec<Letter<'a>> {
    words.look_ahead(|words| {
        let mut all = vec![];
        for ahead in 0..words.remaining() {
            let word = words.peek();
            let pair = cast.story.pairs.iter().find(|[_, name]| name.eq_ignore_ascii_case(word));
            if let Some([original_name, _]) =
                pair.filter(|_| is_among(word, &["a", "s"]) && !words.is_quoted())
            {
                let (is_name, is_certain) =
                    if is_among(word, &["a"]) { guess_a(cast, words, ahead) } else { guess_s(words) };
                all.push(Letter { ahead, original_name, is_name, is_certain });
            }
            words.take();
        }
        all
    })
}

/// Returns whether the next word, `a` or `A`, is likely to be the name, and whether that guess is certain.
fn guess_a(cast: &Cast, words: &mut Words<'_>, ahead: usize) -> (bool, bool) {
    let next = words.peek_at(1).to_ascii_lowercase();
    if is_among(&next, &["'s", "’s"]) {
        return (true, true);
    }
    if next.ends_with("ed") {
        return (true, false);
    }
    if cast.is_article_next(words) {
        return (false, true);
    }
    let is_verb = next.ends_with('s') && !next.ends_with("ss");
    // A sentence begins with a capital letter anyway.
    let is_capital = words.peek() == "A" && ahead > 0;
    let has_no_noun =
        !next.starts_with(char::is_alphabetic) || AFTER_NAME.split(' ').any(|word| word == next);
    (is_verb || is_capital || has_no_noun, false)
}

/// Like [`guess_a`], for `s` or `S`. A value that is compared may be the name or a word in the data, so it stays as it is.
fn guess_s(words: &Words<'_>) -> (bool, bool) {
    let is_unit = words.previous().parse::<f64>().is_ok();
    (!is_unit && !is_among(words.previous(), &["is", "not", "=", "==", "!="]), is_unit)
}

/// Returns a cast in which the word `a` stands for no node.
fn without_name_a(cast: &Cast) -> Cast {
    let mut story = cast.story.clone();
    story.pairs.retain(|[_, name]| !is_among(name, &["a"]));
    Cast { story, ..cast.clone() }
}
