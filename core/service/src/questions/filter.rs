//! Ranks questions by the words that a user has typed. This only chooses what to show, so similar words are enough.

use super::Question;
use playground_engine::internal::stem;

/// Space-separated common words that are ignored when matching a search query against questions.
const STOP_WORDS: &str = "a an the can could will would may might must should do does did is has it its this that there they \
    them their i my we you if of in on to at by for from with and or but as so what why how when who which happen possible ever \
    still even just really then than some any up make s t node";
/// Maximum number of partial matches shown when no question matches every word of the query.
const CLOSEST_MAX: usize = 6;

/// The result of filtering the list of questions by a search query.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Matches {
    /// The indices of the matching questions, best match first.
    pub indices: Vec<usize>,
    /// A notice to show when no question matches every word of the query.
    pub notice: Option<String>,
}

impl Matches {
    /// Returns the questions that contain all or most words of the query `typed`, or synonyms of them.
    /// If there are none, returns the best partial matches, or failing that, all questions.
    pub fn of(questions: &[Question], typed: &str) -> Self {
        let texts: Vec<_> =
            questions.iter().map(|own| [words(&own.question), words(&own.keywords)]).collect();
        let terms = terms(typed);
        let (mut scores, mut has_all) = (vec![0; texts.len()], vec![true; texts.len()]);
        for term in &terms {
            let weights: Vec<usize> =
                texts.iter().map(|[question, keywords]| term.weight(question, keywords)).collect();
            // A word that occurs in few questions gets more weight.
            let rarity = 1_000 / (2 + weights.iter().filter(|weight| **weight > 0).count());
            for (index, weight) in weights.into_iter().enumerate() {
                scores[index] += weight * rarity;
                has_all[index] &= weight > 0;
            }
        }
        for ((score, text), question) in scores.iter_mut().zip(&texts).zip(questions) {
            let has_phrase = |pair: &&[Term]| {
                let mut own = text.iter().flat_map(|words| words.windows(2));
                own.any(|own| own[0].stem == pair[0].word.stem && own[1].stem == pair[1].word.stem)
            };
            // Each pair of words that is adjacent in both texts adds a quarter to the score.
            *score += *score * terms.windows(2).filter(has_phrase).count() / 4;
            // The real system comes before a faulty variant, whose answer is usually the opposite.
            *score -= if question.with.contains("twin-") { *score / 5 } else { 0 };
        }
        let mut indices: Vec<usize> = (0..texts.len()).collect();
        indices.sort_by_key(|index| std::cmp::Reverse(scores[*index]));
        let notice = match indices.first().map(|best| scores[*best]) {
            None => Some("This program declares no questions."),
            Some(best) if has_all.contains(&true) => {
                indices.retain(|index| has_all[*index] || 2 * scores[*index] >= best);
                None
            }
            Some(0) => Some("No question has these words. Here are all of them."),
            Some(best) => {
                indices.retain(|index| 3 * scores[*index] >= best);
                indices.truncate(CLOSEST_MAX);
                Some("These questions come closest. They may ask something else.")
            }
        };
        Self { indices, notice: notice.map(String::from) }
    }
}

/// A word in lower case, with its stem.
struct Word {
    text: String,
    stem: String,
}

/// One word of the user's search query.
struct Term {
    word: Word,
    /// The stems of this word's synonyms and related words.
    related: Vec<String>,
    /// Whether this word also matches as a prefix, because it ends the query and the user may still be typing it.
    is_prefix: bool,
}

impl Term {
    /// Scores how well a question matches this search term, from 0 (no match) to 4 (the question's text contains the term).
    fn weight(&self, question: &[Word], keywords: &[Word]) -> usize {
        let is_same = |own: &Word| {
            own.stem == self.word.stem || self.is_prefix && own.text.starts_with(&self.word.text)
        };
        let is_related = |own: &Word| self.related.contains(&own.stem);
        match () {
            () if question.iter().any(is_same) => 4,
            () if question.iter().any(is_related) || keywords.iter().any(is_same) => 3,
            () if keywords.iter().any(is_related) => 2,
            () => 0,
        }
    }
}

fn words(text: &str) -> Vec<Word> {
    let all = text.split(|letter: char| !letter.is_alphanumeric()).filter(|own| !own.is_empty());
    all.map(str::to_lowercase).map(|text| Word { stem: stem(spelled_out(&text)), text }).collect()
}

/// Spells out a single digit, so `2` becomes `two`. Returns any other text unchanged.
fn spelled_out(text: &str) -> &str {
    const NUMBERS: [&str; 10] =
        ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    text.parse().ok().and_then(|digit: usize| NUMBERS.get(digit).copied()).unwrap_or(text)
}

fn terms(typed: &str) -> Vec<Term> {
    let stems = |text| words(text).into_iter().map(|own| own.stem).collect::<Vec<_>>();
    let groups: Vec<_> =
        include_str!("related_words.txt").lines().filter(|line| !line.starts_with('#')).map(stems).collect();
    let (stop_words, all) = (stems(STOP_WORDS), words(typed));
    let unfinished = all.len().checked_sub(1).filter(|_| typed.ends_with(char::is_alphanumeric));
    let term = |(index, word): (usize, Word)| Term {
        related: groups.iter().filter(|group| group.contains(&word.stem)).flatten().cloned().collect(),
        is_prefix: Some(index) == unfinished,
        word,
    };
    all.into_iter().enumerate().filter(|(_, word)| !stop_words.contains(&word.stem)).map(term).collect()
}
