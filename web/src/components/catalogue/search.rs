//! Finds systems, scenarios and lessons for a query, best match first.
//!
//! Words are compared by their [`stem`], so case, hyphens, plurals and British or American spelling make no difference.

use super::descriptions::{Description, Scenario};
use crate::components::course::BuiltInLesson;
use std::cmp::Reverse;

/// The weights of a system's texts: a match in its name counts most.
const NAME: u32 = 32;
const MAIN_KEYWORD: u32 = 18;
const KEYWORD: u32 = 16;
const DESCRIPTION: u32 = 6;
const DETAIL: u32 = 2;

/// The number of keywords at the start of a system's list that get extra weight in a search, and that also match the system's lessons.
const MAIN_KEYWORDS: usize = 3;
/// Words are compared by at most this many letters, so that “linearizable” finds “linearizability”.
const STEM_LETTERS_MAX: usize = 9;
/// Words that are left out of a query, unless it has no others.
const STOP_WORDS: [&str; 12] = ["a", "an", "and", "are", "how", "in", "is", "of", "the", "to", "vs", "what"];

/// A parsed query.
pub(super) struct Query {
    /// The stems of the query's words.
    words: Vec<String>,
    /// The stem of the query without its spaces and hyphens, so that “fail-over” finds “failover”.
    joined: [String; 1],
    /// The searchable texts of each system.
    index: Vec<IndexedSystem>,
}

impl Query {
    /// Parses a query. Returns `None` if it has no words.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut words = split(text);
        let joined = [stem(&words.concat())];
        if !words.iter().all(|word| STOP_WORDS.contains(&word.as_str())) {
            words.retain(|word| !STOP_WORDS.contains(&word.as_str()));
        }
        (!words.is_empty()).then(|| Self {
            words: words.iter().map(|word| stem(word)).collect(),
            joined,
            index: Description::all().iter().map(IndexedSystem::new).collect(),
        })
    }

    /// Returns the systems that match every word.
    pub(super) fn systems(&self) -> Vec<&'static Description> {
        ranked(self.index.iter().map(|system| (self.score(&system.texts, &[]), system.description)))
    }

    /// Returns the scenarios that match every word. Some of the words, but not all, may be found in the system's name.
    pub(super) fn scenarios(&self) -> Vec<(&'static Description, &'static Scenario)> {
        ranked(self.index.iter().flat_map(|system| {
            let scenarios = system.description.scenarios.iter().zip(&system.scenarios);
            scenarios
                .map(|(scenario, texts)| (self.score(texts, &system.name), (system.description, scenario)))
        }))
    }

    /// Returns the indexes of the built-in lessons that match every word.
    pub(super) fn lessons(&self) -> Vec<usize> {
        ranked(BuiltInLesson::all().iter().enumerate().map(|(index, lesson)| {
            let mut texts = vec![Text::new(&lesson.title, NAME), Text::new(&lesson.summary, DESCRIPTION)];
            for description in lesson.systems().filter_map(|own| Description::find(own.slug)) {
                texts.push(Text::new(&description.title, KEYWORD));
                texts.extend(
                    description.keywords.iter().take(MAIN_KEYWORDS).map(|keyword| Text::new(keyword, DETAIL)),
                );
            }
            texts.push(Text::new("course lesson", DETAIL));
            (self.score(&texts, &[]), index)
        }))
    }

    /// Returns whether a text matches every word.
    pub(super) fn matches(&self, text: &str) -> bool {
        self.score(&[Text::new(text, DETAIL)], &[]) > 0
    }

    /// Returns how well `texts` match, or 0 if a word is missing. A word in `context` is not missing, but adds nothing.
    fn score(&self, texts: &[Text], context: &[Text]) -> u32 {
        let score = |words: &[String]| {
            let mut sum = 0;
            for word in words {
                let best = |texts: &[Text]| texts.iter().map(|text| text.word_score(word)).max().unwrap_or(0);
                if best(texts) == 0 && best(context) == 0 {
                    return 0;
                }
                sum += best(texts);
            }
            sum + texts.iter().map(|text| text.phrase_score(words)).max().unwrap_or(0)
        };
        // A joined query is cut to the length of a stem, so it stands for all its words only if it was no longer.
        let is_whole = self.joined[0].chars().count() < STEM_LETTERS_MAX;
        score(&self.words).max(if is_whole { score(&self.joined) } else { 0 })
    }
}

/// The searchable texts of a system.
struct IndexedSystem {
    description: &'static Description,
    name: [Text; 1],
    texts: Vec<Text>,
    /// The texts of each scenario.
    scenarios: Vec<[Text; 3]>,
}

impl IndexedSystem {
    fn new(description: &'static Description) -> Self {
        let mut texts = vec![Text::new(&description.title, NAME), Text::new(&description.slug, KEYWORD)];
        let weight = |index: usize| if index < MAIN_KEYWORDS { MAIN_KEYWORD } else { KEYWORD };
        texts.extend(
            description.keywords.iter().enumerate().map(|(index, keyword)| Text::new(keyword, weight(index))),
        );
        texts.extend(
            [&description.question, &description.group, &description.summary, &description.without]
                .map(|text| Text::new(text, DESCRIPTION)),
        );
        let details =
            description.details.iter().chain(description.scenarios.iter().map(|scenario| &scenario.title));
        texts.extend(details.map(|text| Text::new(text, DETAIL)));
        let scenarios = description.scenarios.iter().map(|scenario| {
            [
                Text::new(&scenario.title, KEYWORD),
                Text::new(&scenario.caption, DETAIL),
                Text::new(&scenario.ends, DETAIL),
            ]
        });
        Self {
            description,
            name: [Text::new(&description.title, NAME)],
            texts,
            scenarios: scenarios.collect(),
        }
    }
}

/// A text, prepared for searching.
struct Text {
    /// The stems of the text's words, without stop words.
    words: Vec<String>,
    /// The stems of neighbouring words written as one, so that “multipaxos” finds “Multi-Paxos”.
    pairs: Vec<String>,
    weight: u32,
}

impl Text {
    fn new(text: &str, weight: u32) -> Self {
        let mut words = split(text);
        words.retain(|word| !STOP_WORDS.contains(&word.as_str()));
        let pairs = words.windows(2).map(|pair| stem(&pair.concat())).collect();
        Self { words: words.iter().map(|word| stem(word)).collect(), pairs, weight }
    }

    /// Scores one word of a query. The beginning of a word counts too, since the user may still be typing.
    fn word_score(&self, word: &str) -> u32 {
        if self.words.iter().chain(&self.pairs).any(|own| own == word) {
            4 * self.weight
        } else if self.words.iter().any(|own| own.starts_with(word)) {
            self.weight
        } else {
            0
        }
    }

    /// Returns the bonus for having the words of a query in a row, which is doubled if the text has no others.
    fn phrase_score(&self, words: &[String]) -> u32 {
        if self.words == words {
            8 * self.weight
        } else if self.words.windows(words.len()).any(|own| own == words) {
            4 * self.weight
        } else {
            0
        }
    }
}

/// Returns the items with a score above 0, highest first. Equal scores keep their order.
fn ranked<T>(scored: impl Iterator<Item = (u32, T)>) -> Vec<T> {
    let mut found: Vec<_> = scored.filter(|(score, _)| *score > 0).collect();
    found.sort_by_key(|(score, _)| Reverse(*score));
    found.into_iter().map(|(_, item)| item).collect()
}

/// Returns the words of a text, in lower case.
fn split(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// Reduces a lower-case word to a form that it shares with its plural and its other spelling: `retri` for “retry” and “retries”.
fn stem(word: &str) -> String {
    let mut stem = word.replace("iz", "is");
    for (ending, replacement) in [("s", ""), ("e", ""), ("y", "i")] {
        if stem.len() > 3 && stem.ends_with(ending) && !stem.ends_with("ss") {
            stem.pop();
            stem += replacement;
        }
    }
    stem.chars().take(STEM_LETTERS_MAX).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn systems(query: &str) -> Vec<&'static str> {
        Query::parse(query).unwrap().systems().iter().map(|description| description.slug.as_str()).collect()
    }

    fn scenarios(query: &str) -> Vec<String> {
        let found = Query::parse(query).unwrap().scenarios();
        found.iter().map(|(description, scenario)| format!("{}/{}", description.slug, scenario.id)).collect()
    }

    #[test]
    fn a_system_is_the_first_result_for_its_name() {
        for description in Description::all() {
            assert_eq!(systems(&description.title).first(), Some(&description.slug.as_str()));
        }
    }

    #[test]
    fn exam_terms_and_products_find_their_system_first() {
        for (query, slug) in [
            ("vector", "clocks"),
            ("vector clock", "clocks"),
            ("happens-before", "clocks"),
            ("NTP", "clock-sync"),
            ("synchronization", "clock-sync"),
            ("2PC", "two-phase-commit"),
            ("CRDTs", "crdt"),
            ("BFT", "pbft"),
            ("Byzantine", "byzantine-generals"),
            ("Chandy-Lamport", "snapshot"),
            ("CAP", "partition"),
            ("mutual exclusion", "lock"),
            ("quorums", "quorum"),
            ("etcd", "raft"),
            ("Redlock", "lock"),
        ] {
            assert_eq!(systems(query).first(), Some(&slug), "{query}");
        }
    }

    #[test]
    fn a_term_of_several_systems_finds_each() {
        for (query, slugs) in [
            ("linearizability", ["raft", "quorum"]),
            ("eventual consistency", ["crdt", "anti-entropy"]),
            ("Cassandra", ["quorum", "anti-entropy"]),
            ("split brain", ["partition", "leader-election"]),
        ] {
            let found = systems(query);
            assert!(slugs.iter().all(|slug| found.contains(slug)), "{query}: {found:?}");
        }
    }

    #[test]
    fn case_hyphens_plurals_and_spelling_make_no_difference() {
        for [one, other] in [
            ["Two-Phase", "two phase"],
            ["retry", "retries"],
            ["crash", "crashes"],
            ["lease", "leases"],
            ["synchronisation", "synchronization"],
            ["linearisable", "linearizability"],
        ] {
            assert!(!systems(one).is_empty(), "{one}");
            assert_eq!(systems(one), systems(other), "{one}");
        }
        assert_eq!(systems("multipaxos").first(), Some(&"multi-paxos"));
    }

    #[test]
    fn a_scenario_is_found_by_its_title_and_narrowed_by_its_system() {
        assert!(scenarios("figure 8").contains(&"raft/figure-8".to_owned()));
        let found = scenarios("raft crash");
        assert!(found.contains(&"raft/leader-crash".to_owned()), "{found:?}");
        assert!(found.len() < scenarios("crash").len());
    }

    #[test]
    fn a_lesson_is_found_by_its_title() {
        for (index, lesson) in BuiltInLesson::all().iter().enumerate() {
            assert!(Query::parse(&lesson.title).unwrap().lessons().contains(&index), "{}", lesson.title);
        }
        assert!(Query::parse("xylophone").unwrap().lessons().is_empty());
    }

    #[test]
    fn every_word_must_match() {
        assert!(systems("raft xylophone").is_empty() && scenarios("raft xylophone").is_empty());
        assert!(Query::parse(" - ").is_none());
    }
}
