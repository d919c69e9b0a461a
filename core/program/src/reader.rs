//! Reads a program's plain data, with errors that name the place: `“figure.rows[2].label” needs a string`.

use crate::error::one_line;
use playground_engine::protocol::Tone;
use playground_engine::script::did_you_mean;
use serde_json::Value as Json;

/// A JSON value to validate, with its path (such as `show.label`) for error messages. A missing value is represented as `null`.
pub(crate) struct Reader<'a> {
    pub(crate) json: &'a Json,
    path: String,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(json: &'a Json, path: impl Into<String>) -> Self {
        Self { json, path: path.into() }
    }

    pub(crate) fn needs(&self, wanted: &str) -> String {
        format!("“{}” needs {wanted}", self.path)
    }

    pub(crate) fn require(&self, is_met: bool, wanted: &str) -> Result<(), String> {
        if is_met { Ok(()) } else { Err(self.needs(wanted)) }
    }

    pub(crate) fn is_given(&self) -> bool {
        !self.json.is_null()
    }

    pub(crate) fn field(&self, key: &str) -> Self {
        Self::new(&self.json[key], format!("{}.{key}", self.path))
    }

    /// Checks that the value is missing, or is an object whose keys are all in `keys`.
    pub(crate) fn allow(&self, keys: &[&str]) -> Result<(), String> {
        self.require(self.json.is_object() || !self.is_given(), "an object")?;
        let mut given = self.json.as_object().into_iter().flat_map(|own| own.keys());
        let Some(key) = given.find(|key| !keys.contains(&key.as_str())) else { return Ok(()) };
        let hint = did_you_mean(key, keys.iter().copied());
        Err(format!("“{}” has no key “{key}”: wanted one of {}{hint}", self.path, keys.join(", ")))
    }

    /// Reads each item of a list, which may be missing.
    pub(crate) fn list<T>(
        &self,
        max: usize,
        read: impl Fn(&Self) -> Result<T, String>,
    ) -> Result<Vec<T>, String> {
        self.items(max)?.iter().map(read).collect()
    }

    /// Returns a reader for each item of an array of at most `max` items. A missing value counts as an empty array.
    pub(crate) fn items(&self, max: usize) -> Result<Vec<Self>, String> {
        let items = self.json.as_array().map_or(&[][..], Vec::as_slice);
        let is_list = self.json.is_array() || !self.is_given();
        self.require(is_list && items.len() <= max, &format!("a list of at most {max} items"))?;
        Ok(items
            .iter()
            .enumerate()
            .map(|(index, own)| Self::new(own, format!("{}[{index}]", self.path)))
            .collect())
    }

    /// Returns the entries of an object that the runtime has described as a list of pairs.
    pub(crate) fn entries(&self) -> Vec<(&'a str, Self)> {
        let pairs = self.json.as_array().into_iter().flatten();
        let named = pairs.map(|pair| (pair[0].as_str().unwrap_or_default(), &pair[1]));
        named.map(|(name, json)| (name, Self::new(json, format!("{}.{name}", self.path)))).collect()
    }

    pub(crate) fn string(&self) -> Result<&'a str, String> {
        self.json.as_str().ok_or_else(|| self.needs("a string"))
    }

    /// Reads a string or number as single-line text, truncated if long. A missing value gives an empty string.
    pub(crate) fn text(&self) -> Result<String, String> {
        match self.json {
            Json::Null => Ok(String::new()),
            Json::Number(number) => Ok(number.to_string()),
            _ => self.string().map(one_line),
        }
    }

    /// Returns a declaration's text, which is leaked. Line breaks and their indentation become single spaces.
    pub(crate) fn prose_or(&self, default: &'static str) -> Result<&'static str, String> {
        if !self.is_given() {
            return Ok(default);
        }
        Ok(one_line(&Vec::from_iter(self.string()?.split_whitespace()).join(" ")).leak())
    }

    pub(crate) fn flag(&self) -> Result<bool, String> {
        self.json
            .as_bool()
            .or(self.json.is_null().then_some(false))
            .ok_or_else(|| self.needs("true or false"))
    }

    /// Reads an integer in `min..=max`. A missing value gives `default`, or an error if `default` is `None`.
    pub(crate) fn number(&self, min: u64, max: u64, default: Option<u64>) -> Result<u64, String> {
        let number = if self.is_given() { self.json.as_u64() } else { default };
        number
            .filter(|own| (min..=max).contains(own))
            .ok_or_else(|| self.needs(&format!("a whole number from {min} to {max}")))
    }

    /// Reads a number from 0 to 4 as a colour; `None` if the value is missing.
    pub(crate) fn tone(&self) -> Result<Option<Tone>, String> {
        const TONES: [Tone; 5] = [Tone::A, Tone::B, Tone::C, Tone::D, Tone::E];
        self.is_given().then(|| Ok(TONES[self.number(0, 4, None)? as usize])).transpose()
    }

    /// Returns the index of the value in `words`, or an error if the value is not among `words`.
    pub(crate) fn choice(&self, words: &[&str]) -> Result<usize, String> {
        words
            .iter()
            .position(|word| self.json == word)
            .ok_or_else(|| self.needs(&format!("one of {}", words.join(", "))))
    }

    /// Like [`Self::choice`], with the first word as the default.
    pub(crate) fn choice_or_first(&self, words: &[&str]) -> Result<usize, String> {
        if self.is_given() { self.choice(words) } else { Ok(0) }
    }
}

/// Collects `items` into a leaked slice, because the engine requires `'static` declarations.
pub(crate) fn leaked<T>(items: impl IntoIterator<Item = T>) -> &'static [T] {
    Vec::from_iter(items).leak()
}
