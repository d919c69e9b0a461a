//! What a program tells its readers: its texts under `about`, and its scenarios.

use super::params;
use crate::error::one_line;
use crate::reader::Reader;
use playground_engine::param::ParamSpec;
use playground_engine::protocol::Source;
use playground_engine::scenario::Scenario;

/// Maximum number of items in each of a program's lists of cited sources, simplifications and keywords.
const TEXTS_MAX: usize = 32;

/// The texts that a built-in protocol declares under the same names.
pub(crate) struct About {
    pub(crate) group: &'static str,
    pub(crate) question: &'static str,
    pub(crate) without: &'static str,
    pub(crate) summary: &'static str,
    pub(crate) sources: &'static [Source],
    pub(crate) simplifications: &'static [&'static str],
    pub(crate) keywords: &'static [&'static str],
    /// The ids of the scenarios that are listed under *Start here*. If empty, all scenarios without a faulty variant are.
    pub(crate) basics: &'static [&'static str],
    /// Names under `always`, `sometimes` and `conditions`, each with its sentence.
    pub(crate) properties: Vec<(String, &'static str)>,
    /// Names under `always`, each with the title that the page shows instead.
    pub(crate) titles: Vec<(String, &'static str)>,
    /// Names under `always`, each with the place in a paper that states the property.
    pub(crate) citations: Vec<(String, &'static str)>,
    /// The program's aliases for use in the condition language, as `(name, condition)` pairs.
    pub(crate) conditions: Vec<(String, &'static str)>,
    /// Further names, by the id of an anomaly or the name of a situation.
    pub(crate) names: Vec<(String, &'static [&'static str])>,
}

impl About {
    pub(crate) fn read(about: &Reader<'_>) -> Result<Self, String> {
        about.allow(&[
            "group",
            "question",
            "without",
            "summary",
            "sources",
            "simplifications",
            "keywords",
            "basics",
            "properties",
            "conditions",
            "names",
            "titles",
            "citations",
        ])?;
        let texts = |key| about.field(key).list(TEXTS_MAX, |own| own.prose_or(""));
        Ok(Self {
            group: about.field("group").prose_or("Programs")?,
            question: about.field("question").prose_or("")?,
            without: about.field("without").prose_or("")?,
            summary: about.field("summary").prose_or("")?,
            sources: about.field("sources").list(TEXTS_MAX, source)?.leak(),
            simplifications: texts("simplifications")?.leak(),
            keywords: texts("keywords")?.leak(),
            basics: texts("basics")?.leak(),
            properties: sentences(&about.field("properties"))?,
            titles: sentences(&about.field("titles"))?,
            citations: sentences(&about.field("citations"))?,
            conditions: conditions(&about.field("conditions"))?,
            names: names(&about.field("names"))?,
        })
    }

    /// Returns the further names of the anomaly or situation `key`.
    pub(crate) fn synonyms(&self, key: &str) -> &'static [&'static str] {
        self.names.iter().find(|(own, _)| own == key).map(|(_, names)| *names).unwrap_or_default()
    }

    /// Returns the sentence for a name under `always`, `sometimes` or `conditions`.
    pub(crate) fn sentence(&self, name: &str) -> Option<&'static str> {
        self.properties.iter().find(|(own, _)| own == name).map(|(_, text)| *text)
    }
}

fn sentences(all: &Reader<'_>) -> Result<Vec<(String, &'static str)>, String> {
    all.require(all.json.is_object() || !all.is_given(), "an object")?;
    let names = all.json.as_object().into_iter().flat_map(|own| own.keys());
    names
        .map(|name| {
            let own = all.field(name);
            let text = own.prose_or("")?;
            own.require(!text.is_empty(), "a sentence")?;
            Ok((name.clone(), text))
        })
        .collect()
}

fn conditions(all: &Reader<'_>) -> Result<Vec<(String, &'static str)>, String> {
    let named = sentences(all)?;
    let is_name = |name: &str| name.starts_with(char::is_alphabetic) && one_line(name) == name;
    all.require(named.len() <= TEXTS_MAX, &format!("at most {TEXTS_MAX} names"))?;
    all.require(named.iter().all(|(name, _)| is_name(name)), "a line of words as each name")?;
    Ok(named)
}

fn names(all: &Reader<'_>) -> Result<Vec<(String, &'static [&'static str])>, String> {
    all.require(all.json.is_object() || !all.is_given(), "an object")?;
    let keys = all.json.as_object().into_iter().flat_map(|own| own.keys());
    keys.map(|key| Ok((key.clone(), &*all.field(key).list(TEXTS_MAX, condition_name)?.leak()))).collect()
}

/// Reads a name that a condition can consist of.
pub(super) fn condition_name(own: &Reader<'_>) -> Result<&'static str, String> {
    const WORDS_MAX: usize = 12;
    let name = own.prose_or("")?;
    let is_name = name.starts_with(char::is_alphabetic)
        && name.chars().all(|letter| letter.is_alphanumeric() || " -_'’".contains(letter))
        && name.split(' ').count() <= WORDS_MAX;
    own.require(is_name, &format!("a name of 1 to {WORDS_MAX} words without punctuation"))?;
    Ok(name)
}

fn source(own: &Reader<'_>) -> Result<Source, String> {
    own.allow(&["title", "url"])?;
    let url = own.field("url").prose_or("")?;
    // The page makes the URL a link.
    own.field("url")
        .require(url.is_empty() || url.starts_with("https://"), "an address that begins with https://")?;
    Ok(Source { title: own.field("title").prose_or(url)?, url })
}

/// Parses a scenario, given either as a run-language string or as an object with such a string in its `run` field.
pub(crate) fn scenario(
    id: &'static str,
    own: &Reader<'static>,
    specs: &'static [ParamSpec],
) -> Result<Scenario, String> {
    let text = if own.json.is_object() {
        own.allow(&["title", "caption", "params", "seed", "run"])?;
        own.field("run").string()?
    } else {
        own.string()?
    };
    let (title, caption) = (own.field("title").prose_or(id)?, own.field("caption").prose_or("")?);
    let params::Values { params, node_numbers } = params::values(&own.field("params"), specs)?;
    Ok(Scenario {
        group: None,
        id,
        title,
        caption,
        ends: "",
        params,
        node_numbers,
        given: &[],
        regions: &[],
        other_side: None,
        seed: own.field("seed").number(0, u32::MAX.into(), Some(1))?,
        text,
    })
}

/// Serialises the program's `questions` list as JSON, collapsing whitespace in its string fields. Returns `None` if the key is absent.
pub(crate) fn questions(all: &Reader<'_>) -> Result<Option<String>, String> {
    const QUESTIONS_MAX: usize = 32;
    let questions = all.list(QUESTIONS_MAX, |own| {
        let mut question = own.json.as_object().ok_or_else(|| own.needs("an object"))?.clone();
        for value in question.values_mut() {
            let Some(text) = value.as_str() else { continue };
            let words = text.split(|letter: char| letter.is_whitespace() || letter.is_control());
            *value = Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ").into();
        }
        Ok(question)
    })?;
    Ok(all.is_given().then(|| serde_json::Value::from(questions).to_string()))
}
