//! Finds in a program's source the words that conditions can use, so that a mistyped condition is refused before any run.
//!
//! The templates that are found here decide which words are accepted. A run's own sentences decide whether those words are true.

use crate::error::one_line;
use crate::lexer;
use crate::lexer::Token::{self, Group, Sign, Text, Word};
use playground_engine::internal::ProgramWords;

/// Placeholder for a part of a string that is known only at run time.
const COMPUTED: &str = "…";
/// Maximum number of possible string values kept for one expression.
const ALTERNATIVES_MAX: usize = 16;
/// Maximum number of sentence templates extracted from a program's source. Also limits the variables tracked as possible parts of them.
const SENTENCES_MAX: usize = 256;

#[derive(Default)]
struct Scan<'s> {
    sentences: Vec<String>,
    /// Strings that look like parts of sentences, found in assignments, return values and the arguments of other functions.
    other_texts: Vec<String>,
    /// The variables seen so far that may hold part of a sentence, each with its possible string values.
    variables: Vec<(&'s str, Vec<String>)>,
    words: Vec<String>,
    compared: Vec<String>,
    identifiers: Vec<String>,
}

/// Scans JavaScript `source` for the sentence templates, words and identifiers that conditions may refer to. The lists are leaked.
pub(crate) fn words_of(mut source: &str) -> ProgramWords {
    let mut scan = Scan::default();
    scan.visit(&lexer::read(&mut source, 0), false);
    // A sentence that is built elsewhere, as by the caller of a helper, can be any text that begins with a verb.
    if scan.sentences.iter().any(|own| own.starts_with(COMPUTED)) {
        let has_verb = |text: &String| text.split(' ').next().is_some_and(|first| first.ends_with('s'));
        scan.sentences.extend(scan.other_texts.into_iter().filter(has_verb));
    }
    scan.sentences.truncate(SENTENCES_MAX);
    let [sentences, words, compared, identifiers] =
        [scan.sentences, scan.words, scan.compared, scan.identifiers].map(|mut all| {
            all.sort();
            all.dedup();
            &*all.leak()
        });
    ProgramWords { sentences, words, compared, identifiers }
}

impl<'s> Scan<'s> {
    fn visit(&mut self, tokens: &[Token<'s>], is_in_parentheses: bool) {
        for (at, token) in tokens.iter().enumerate() {
            match (&tokens[..at], token) {
                ([.., Word("why")], Group('(', arguments)) => {
                    self.sentences.extend(self.texts(expression(arguments)))
                }
                // Conditions cannot quote the text of a check.
                ([.., Word("node"), Sign('.'), Word("check")], Group('(', _)) => {}
                ([.., Word(_)], Group('(', arguments)) => {
                    for argument in arguments.split(|own| *own == Sign(',')) {
                        self.note(None, argument);
                    }
                }
                ([.., Sign('=' | '!'), Sign('=')] | [.., Word("case")], Text(text)) if is_word(text) => {
                    self.compared.push(text.clone())
                }
                ([.., Word("const"), Word(name)], Sign('=')) => self.note(Some(name), &tokens[at + 1..]),
                ([.., Sign('=')], Sign('>')) | (_, Word("return")) => self.note(None, &tokens[at + 1..]),
                (_, Sign('=')) if !is_in_parentheses => self.note(None, &tokens[at + 1..]),
                _ => {}
            }
            match token {
                Group(bracket, inner) => self.visit(inner, *bracket == '('),
                Word(name) => self.identifiers.push((*name).into()),
                Text(text) if is_word(text) => self.words.push(text.clone()),
                _ => {}
            }
        }
    }

    /// Records the possible strings of the first expression in `tokens`, and binds them to `variable`, if any looks like part of a sentence.
    fn note(&mut self, variable: Option<&'s str>, tokens: &[Token<'s>]) {
        let texts = self.texts(expression(tokens));
        let is_phrase = |text: &String| {
            text.starts_with(char::is_lowercase) && (text.contains(' ') || text.ends_with('s'))
        };
        self.variables.retain(|(name, _)| Some(*name) != variable);
        if self.other_texts.len() < SENTENCES_MAX && texts.iter().any(is_phrase) {
            self.other_texts.extend(texts.iter().cloned());
            self.variables.extend(variable.map(|name| (name, texts)));
        }
    }

    /// Returns the strings that an expression may evaluate to, following both branches of `?:` and both sides of `??` and `||`.
    fn texts(&self, tokens: &[Token<'_>]) -> Vec<String> {
        let (mut all, mut start, mut at) = (vec![], 0, 0);
        // The number of texts before the current branch, which may turn out to be the condition of a `?:`.
        let mut certain = 0;
        while at <= tokens.len() {
            match &tokens[at..] {
                [Sign('?'), Sign('.'), ..] => at += 1,
                [Sign('?'), Sign('?'), ..] | [Sign('|'), Sign('|'), ..] => {
                    all.extend(self.sum(&tokens[start..at]));
                    (start, at) = (at + 2, at + 1);
                }
                [Sign('?'), ..] => {
                    all.truncate(certain);
                    start = at + 1;
                }
                [] | [Sign(':'), ..] => {
                    all.extend(self.sum(&tokens[start..at]));
                    (start, certain) = (at + 1, all.len());
                }
                _ => {}
            }
            at += 1;
        }
        all.truncate(ALTERNATIVES_MAX);
        all
    }

    fn sum(&self, tokens: &[Token<'_>]) -> Vec<String> {
        tokens.split(|own| *own == Sign('+')).fold(vec![String::new()], |starts, operand| {
            let ends = match operand {
                [Text(text)] => Some(vec![text.clone()]),
                [Group('(', inner)] => Some(self.texts(inner)),
                [Word(name)] => {
                    self.variables.iter().find(|(own, _)| own == name).map(|(_, all)| all.clone())
                }
                _ => None,
            };
            let ends = ends.unwrap_or_else(|| vec![COMPUTED.into()]);
            let joined = starts.iter().flat_map(|start| ends.iter().map(move |end| format!("{start}{end}")));
            joined.take(ALTERNATIVES_MAX).map(|text| one_line(&text.replace("……", COMPUTED))).collect()
        })
    }
}

/// Returns the prefix of `tokens` that forms one expression. It ends before `,` or `;`, or where an identifier or keyword follows a value.
fn expression<'t, 's>(tokens: &'t [Token<'s>]) -> &'t [Token<'s>] {
    const TOKENS_MAX: usize = 100;
    let is_end =
        |pair: &[Token<'_>]| matches!(pair, [_, Sign(',' | ';')] | [Word(_) | Text(_) | Group(..), Word(_)]);
    let tokens = &tokens[..tokens.len().min(TOKENS_MAX)];
    tokens.windows(2).position(is_end).map_or(tokens, |last| &tokens[..=last])
}

fn is_word(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
        && text.chars().all(|own| own.is_alphanumeric() || "-_".contains(own))
}
