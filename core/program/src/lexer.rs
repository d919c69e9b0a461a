//! Splits JavaScript into tokens, far enough to find its strings and calls. The interpreter has already checked the syntax.

/// Maximum nesting depth of brackets. A more deeply nested opening bracket is treated as plain punctuation ([`Token::Sign`]).
const DEPTH_MAX: usize = 40;

#[derive(PartialEq, Eq)]
pub(crate) enum Token<'s> {
    /// An identifier, a keyword or a number.
    Word(&'s str),
    /// The content of a string literal, without its quotes.
    Text(String),
    /// A bracketed group: the opening bracket, and the tokens inside. A template literal is represented as `("text" + expression + …)`.
    Group(char, Vec<Self>),
    Sign(char),
}

/// Tokenises `rest` up to the first unmatched closing bracket, and advances `rest` past it. At `depth` 0, tokenises all of `rest`.
pub(crate) fn read<'s>(rest: &mut &'s str, depth: usize) -> Vec<Token<'s>> {
    let is_in_word = |letter: char| letter.is_alphanumeric() || "_$".contains(letter);
    let mut tokens = vec![];
    loop {
        *rest = rest.trim_start();
        let start = *rest;
        let Some(first) = take(rest) else { return tokens };
        match first {
            ')' | ']' | '}' if depth > 0 => return tokens,
            '(' | '[' | '{' if depth < DEPTH_MAX => tokens.push(Token::Group(first, read(rest, depth + 1))),
            '`' if depth < DEPTH_MAX => tokens.push(read_template(rest, depth + 1)),
            '"' | '\'' => tokens.push(Token::Text(read_text(rest, first).0)),
            '/' if rest.starts_with(['/', '*']) => skip_comment(rest),
            // Where no value precedes it, a slash begins a regular expression.
            '/' if matches!(tokens.last(), None | Some(Token::Sign(_) | Token::Word("return"))) => {
                read_text(rest, first);
            }
            _ if is_in_word(first) => {
                *rest = rest.trim_start_matches(is_in_word);
                tokens.push(Token::Word(&start[..start.len() - rest.len()]));
            }
            _ => tokens.push(Token::Sign(first)),
        }
    }
}

/// Returns `source` with comments overwritten by spaces, and strings and regular expressions by `"` characters. Byte offsets are preserved.
pub(crate) fn masked(source: &str) -> String {
    let (mut code, mut rest) = (String::new(), source);
    while let Some(first) = take(&mut rest) {
        let mask = match first {
            '/' if rest.starts_with(['/', '*']) => {
                skip_comment(&mut rest);
                " "
            }
            '`' => {
                read_template(&mut rest, 1);
                "\""
            }
            '"' | '\'' | '/'
                if first != '/' || code.trim_end().ends_with(|last| "(,=:[!&|?;{".contains(last)) =>
            {
                read_text(&mut rest, first);
                "\""
            }
            _ => {
                code.push(first);
                continue;
            }
        };
        code += &mask.repeat(source.len() - rest.len() - code.len());
    }
    code
}

/// Advances `rest` past a line or block comment whose first `/` has already been consumed.
fn skip_comment(rest: &mut &str) {
    let end = if rest.starts_with('/') { "\n" } else { "*/" };
    *rest = rest[1..].split_once(end).map_or("", |(_, after)| after);
}

fn read_template<'s>(rest: &mut &'s str, depth: usize) -> Token<'s> {
    let mut parts = vec![];
    loop {
        let (text, is_closed) = read_text(rest, '`');
        parts.push(Token::Text(text));
        if is_closed {
            return Token::Group('(', parts);
        }
        parts.extend([Token::Sign('+'), Token::Group('(', read(rest, depth)), Token::Sign('+')]);
    }
}

/// Consumes a string literal up to its closing `quote` or, in a template literal, up to the next `${`.
/// Returns the text read, and whether the literal has ended (`false` at `${`).
fn read_text(rest: &mut &str, quote: char) -> (String, bool) {
    let mut text = String::new();
    while let Some(letter) = take(rest).filter(|own| *own != quote && (*own != '\n' || quote == '`')) {
        match letter {
            '$' if quote == '`' && rest.starts_with('{') => {
                take(rest);
                return (text, false);
            }
            '\\' => text.extend(take(rest).map(|own| if own.is_alphabetic() { ' ' } else { own })),
            _ => text.push(letter),
        }
    }
    (text, true)
}

fn take(rest: &mut &str) -> Option<char> {
    let first = rest.chars().next()?;
    *rest = &rest[first.len_utf8()..];
    Some(first)
}
