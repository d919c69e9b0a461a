//! The lines that begin a run: `protocol`, then `with`, `seed`, `name`, `given`, `compare with` and the lines about regions, in any order.

use super::given_rows::{GivenRows, split_row};
use super::{Entry, OpenError, Systems};
use crate::base::digits::reject_thousands_separators;
use crate::base::suggest::{did_you_mean, folded, suggestion};
use crate::language::{
    Cast, ParseError, Place, ScriptError, Source, Words, is_among, is_named_schedule, is_region_line, quoted,
};
use crate::run::recipe::{OtherSide, PARAMS_MAX, Recipe};
use crate::spec::param::{ParamKind, ParamSpec, Params, node_numbers};
use crate::stored::renamed_labels::is_earlier_name;
use crate::stored::revisions;

/// Maximum number of words in the name or the value of a parameter.
const PHRASE_WORDS_MAX: usize = 8;

/// The protocol, parameters, seed, given state and regions of a run.
pub(super) struct Header<'a> {
    /// Where the protocol is named.
    pub(super) place: Place,
    pub(super) entry: &'static Entry,
    params: Params,
    /// The last line that sets parameters, or else the one that names the protocol.
    pub(super) params_line: u32,
    seed: u64,
    /// The `name` lines, which can be read only once the parameters have determined the nodes.
    name_lines: Vec<Words<'a>>,
    /// The lines about regions, which may use those names.
    region_lines: Vec<Words<'a>>,
    given: Option<GivenRows<'a>>,
    other_side: Option<Box<OtherSide>>,
    /// Whether a line sets the parameter `n`, whose value is otherwise the number of given rows.
    has_size: bool,
    /// The first line after the header.
    pub(super) next: Option<Source<'a>>,
}

impl<'a> Header<'a> {
    pub(super) fn read(
        systems: &dyn Systems,
        lines: &mut impl Iterator<Item = Source<'a>>,
    ) -> Result<Self, ParseError> {
        let nothing = || {
            Place { line: 1, column: 1 }
                .error("there is no run here: it begins with its protocol, such as “protocol raft”")
        };
        let mut words = lines.next().ok_or_else(nothing)??;
        let (place, name) = protocol_name(&mut words).ok_or_else(|| missing_protocol(systems, &words))?;
        let entry = (systems.find(systems.slug_named(&name).unwrap_or(&name)))
            .map_err(|error| place.error(format!("{error}{}", systems.suggestion(&name))))?;
        let mut params = Params::defaults(entry.meta.params);
        for (id, value) in revisions::old_defaults(entry.meta, systems.revision()) {
            params.set(&id, value).expect("an old default is a valid value");
        }
        let mut this = Self {
            place,
            entry,
            params,
            params_line: place.line,
            seed: 1,
            name_lines: vec![],
            region_lines: vec![],
            given: None,
            other_side: None,
            has_size: false,
            next: None,
        };
        words.takes(",");
        this.settings(&mut words)?;
        words.end()?;
        for words in lines {
            let mut words = words?;
            if is_region_line(entry.meta, &words) {
                this.region_lines.push(words);
                continue;
            }
            let place = words.place();
            if words.takes("compare with") {
                if this.other_side.replace(other_side(systems, entry, &mut words)?).is_some() {
                    return Err(place.error("a pair has two sides: wanted only one line “compare with”"));
                }
                continue;
            }
            if this.settings(&mut words)? || this.given_state(&mut words)? {
                continue;
            }
            let is_name_line =
                words.is_at(0, &["name"]) && this.cast(&Recipe::of(entry.meta))?.is_name_line(&words);
            if !is_name_line {
                this.next = Some(Ok(words));
                break;
            }
            this.name_lines.push(words);
        }
        Ok(this)
    }

    /// Reads a line that sets the seed or parameters, and returns whether it is one.
    fn settings(&mut self, words: &mut Words<'_>) -> Result<bool, ParseError> {
        let is_assignment = words.peek_at(1) == "=" && !is_named_schedule(self.entry.meta.operations, words)
            || words.is_at(0, &["seed", "seed:"]);
        if !is_assignment && !words.takes_any(&["with", "with:", "set"]) {
            return Ok(false);
        }
        loop {
            if words.takes_any(&["seed", "seed:"]) {
                words.takes("=");
                self.seed = words.number("a seed", 0, u64::MAX)?;
            } else {
                self.params_line = words.place().line;
                self.has_size |= setting(&mut self.params, words)?.id == node_numbers::SIZE;
            }
            words.takes_any(&[", and", ",", "and", "with"]);
            if words.is_at_end() {
                return Ok(true);
            }
        }
    }

    /// Reads the line `given` or one of its rows, and returns whether it is such a line.
    fn given_state(&mut self, words: &mut Words<'a>) -> Result<bool, ParseError> {
        let entry = self.entry;
        let is_row = |text: &str| {
            !text.is_empty()
                && entry.begin(&Recipe { given: vec![text.into()], ..Recipe::of(entry.meta) }).is_ok()
        };
        if let Some(given) = &mut self.given {
            // No command ends in a digit, so `S2 1 1` can only be meant as a row.
            let lacks_colon = |(name, text): (&str, &str)| {
                name.ends_with(|last: char| last.is_ascii_digit()) && is_row(text)
            };
            if words.rest().split_once(char::is_whitespace).is_some_and(lacks_colon) {
                return Err(words.place().error(format!("wanted a colon after {}", quoted(words.peek()))));
            }
            return given.takes_row(words);
        }
        self.given = GivenRows::begin(entry.meta, words)?;
        if self.given.is_none() && split_row(words).is_some_and(|(_, text)| is_row(text)) {
            return Err(words.place().error("wanted a line “given” before the rows of a given state"));
        }
        Ok(self.given.is_some())
    }

    pub(super) fn recipe(&mut self) -> Result<Recipe, ParseError> {
        let given = self.given.as_ref().map(GivenRows::texts).transpose()?.unwrap_or_default();
        if let Some(rows) = self.given.as_ref().filter(|_| !self.has_size) {
            let too_many =
                |error| rows.place.error(format!("the given state has {} rows, but {error}", given.len()));
            self.params.set(node_numbers::SIZE, given.len() as u64).map_err(too_many)?;
        }
        let mut recipe = Recipe { seed: self.seed, ..Recipe::of(self.entry.meta) }.with_params(&self.params);
        if !self.name_lines.is_empty() || !self.region_lines.is_empty() || self.given.is_some() {
            // The names come first, so that an error about the given state uses them.
            let mut cast = self.cast(&recipe)?;
            if let Some(rows) = &self.given {
                rows.name_nodes(&mut cast)?;
            }
            for words in &mut self.name_lines {
                let place = words.place();
                cast.read_names(words)?;
                if recipe.params.len() + recipe.node_numbers.len() + cast.story.pairs.len() > PARAMS_MAX {
                    return Err(place.error(format!(
                        "there are too many names: a link holds at most {PARAMS_MAX} names and changed parameters together"
                    )));
                }
            }
            recipe.names = cast.story.for_recipe();
            recipe.regions = cast.read_regions(&mut self.region_lines)?;
        }
        Ok(Recipe { given, other_side: self.other_side.clone(), ..recipe })
    }

    /// Opens `recipe`, and returns its members. An error points at a row of the given state, or at the line that sets parameters.
    pub(super) fn cast(&self, recipe: &Recipe) -> Result<Cast, ParseError> {
        let place = match self.params_line {
            line if line == self.place.line => self.place,
            line => Place { line, column: 1 },
        };
        let session = self.entry.open(recipe).map_err(|error| match (error, &self.given) {
            (OpenError::Given(error), Some(rows)) => rows.locate(error),
            (error, _) => place.error(error.to_string()),
        })?;
        Ok(Cast::new(&session))
    }
}

/// Reads `protocol NAME`, and returns the name as it is written. Returns `None` if the line begins otherwise.
pub(super) fn protocol_name(words: &mut Words<'_>) -> Option<(Place, String)> {
    words.takes_any(&["protocol", "protocol:"]).then(|| {
        words.takes("=");
        (words.place(), words.take_until(&["with", "seed", ","]))
    })
}

/// Reads what follows `compare with` in a run of `first`: settings, another system, or another system and its settings.
fn other_side(
    systems: &dyn Systems,
    first: &Entry,
    words: &mut Words<'_>,
) -> Result<Box<OtherSide>, ParseError> {
    if words.is_at_end() {
        return Err(words.wanted("a setting or a system, such as “pre-vote on” or “quorum”"));
    }
    let must_be_system = words.takes("protocol");
    let place = words.place();
    let slug = words.take_span(PHRASE_WORDS_MAX, |name, next| {
        let is_name = is_among(next, &["", ",", "with"]) && param_named(first.meta.params, name).is_none();
        systems.slug_named(name).filter(|_| is_name && !name.ends_with(','))
    });
    if must_be_system && slug.is_none() {
        return Err(place.error(format!(
            "{}{}",
            systems.unknown(words.peek()),
            systems.suggestion(words.peek())
        )));
    }
    let meta = slug
        .map_or(Ok(first), |slug| systems.find(slug))
        .map_err(|error| place.error(error.to_string()))?
        .meta;
    words.takes(",");
    words.takes("with");
    let mut params = Params::defaults(meta.params);
    let mut named = vec![];
    while !words.is_at_end() {
        let (place, hint) = (words.place(), systems.suggestion(words.peek()));
        let is_system_possible = slug.is_none() && named.is_empty() && !hint.is_empty();
        let spec = setting(&mut params, words);
        named.push(spec.map_err(|error| if is_system_possible { error.with_hint(&hint) } else { error })?.id);
        if !params.node_numbers().is_empty() {
            return Err(place.error("both sides of a pair have the same node numbers: wanted a count"));
        }
        words.takes_any(&[", and", ",", "and"]);
    }
    let settings =
        params.iter().filter(|(spec, _)| named.contains(&spec.id)).map(|(spec, value)| spec.setting(value));
    let side =
        OtherSide::new(slug.filter(|slug| *slug != first.meta.slug), &Vec::from_iter(settings).join(", "));
    if side.protocol.is_none() && side.settings.is_empty() {
        return Err(place.error("both sides would be the same: wanted a setting, or another system"));
    }
    Ok(side)
}

/// Returns the error for a first line that names no protocol.
fn missing_protocol(systems: &dyn Systems, words: &Words<'_>) -> ParseError {
    let hint = match systems.slug_named(words.peek()) {
        Some(slug) => suggestion(&format!("protocol {slug}")),
        None => did_you_mean(words.peek(), ["protocol"]),
    };
    words.wanted("the protocol first, such as “protocol raft”").with_hint(&hint)
}

/// Sets parameters from what may follow `with`, such as `n=3, pre-vote on`. Returns the ids of those that were set.
///
/// # Errors
/// There is no such parameter, or it does not take the value.
pub fn set_params(params: &mut Params, text: &str) -> Result<Vec<&'static str>, ScriptError> {
    let mut words = Words::new(text, 1)?;
    let mut ids = vec![];
    loop {
        ids.push(setting(params, &mut words)?.id);
        words.takes_any(&[", and", ",", "and"]);
        if words.is_at_end() {
            return Ok(ids);
        }
    }
}

const NODE_WORDS: [&str; 4] = ["nodes", "servers", "replicas", "processes"];

/// Reads and sets one parameter: `n 3`, `n=3`, `3 servers`, `pre-vote`, `heartbeat 20 ms`.
fn setting(params: &mut Params, words: &mut Words<'_>) -> Result<&'static ParamSpec, ParseError> {
    let specs: Vec<_> = params.iter().map(|(spec, _)| spec).collect();
    words.reject_thousands_separator()?;
    let count = words.peek().parse::<u64>().is_ok().then(|| (words.place(), words.take().to_owned()));
    let (place, name) = (words.place(), words.peek());
    // `3 servers` sets the size whichever of these words the protocol uses for its nodes.
    let size = specs
        .iter()
        .copied()
        .find(|spec| spec.id == "n" && is_among(spec.title.trim_start_matches("N: "), &NODE_WORDS));
    let size = |words: &mut Words<'_>| size.filter(|_| count.is_some() && words.takes_any(&NODE_WORDS));
    let Some(spec) = parameter(&specs, words).or_else(|| size(words)) else {
        let ids = || specs.iter().map(|spec| spec.id);
        let by_title = || specs.iter().find(|spec| !did_you_mean(name, [spec.title]).is_empty());
        let hint = Some(did_you_mean(name, ids())).filter(|hint| !hint.is_empty());
        let is_size = is_among(name, &["nodes", "servers", "replicas", "participants", "size"])
            && ids().any(|id| id == "n");
        let hint = hint.or_else(|| is_size.then(|| suggestion("n")));
        let hint = hint.or_else(|| by_title().map(|spec| suggestion(spec.id))).unwrap_or_default();
        let known = ids().collect::<Vec<_>>().join(", ");
        return Err(
            place.error(format!("there is no parameter {}: wanted one of {known}{hint}", quoted(name)))
        );
    };
    let (place, value) = match count {
        Some(count) => count,
        None => {
            words.takes_any(&["=", ":", "is", "to"]);
            words.reject_thousands_separator()?;
            (words.place(), number_list(spec, words)?.unwrap_or_else(|| value(&specs, spec, words)))
        }
    };
    // The title of a program's parameter takes a bare number.
    let is_time = matches!(spec.kind, ParamKind::Number { unit: "ms", .. }) && spec.id.ends_with("-ms");
    if is_time && folded(name) != folded(spec.id) && value.parse::<u64>().is_ok() {
        let hint = suggestion(&format!("{} {value}", spec.id));
        return Err(place.error(format!("wanted a unit after {}, such as ms or s{hint}", quoted(&value))));
    }
    if node_numbers::is_taken_by(spec) && is_among(name, &node_numbers::SYNONYMS) {
        node_numbers::parse(&value).map_err(|error| place.error(error.to_string()))?;
    }
    params.set_text(spec.id, &value).map_err(|error| place.error(error.to_string()))?;
    Ok(spec)
}

/// Returns the parameter that `name` stands for in a `with` line.
pub fn param_named(specs: &'static [ParamSpec], name: &str) -> Option<&'static ParamSpec> {
    let mut words = Words::new(name, 1).ok()?;
    parameter(&Vec::from_iter(specs), &mut words).filter(|_| words.is_at_end())
}

/// Takes the name of a parameter: its id, its id without `-ms` or `Ms`, its title, or the symbol that ends its title.
fn parameter(specs: &[&'static ParamSpec], words: &mut Words<'_>) -> Option<&'static ParamSpec> {
    let by = |words: &mut Words<'_>, words_max: usize, is_named: fn(&ParamSpec, &str) -> bool| {
        words.take_span(words_max, |text, _| {
            let is_name = |spec: &&ParamSpec| is_named(spec, text);
            specs
                .iter()
                .copied()
                .find(is_name)
                .filter(|_| text.ends_with(|last: char| last.is_alphanumeric() || last == ':'))
        })
    };
    // An id as it is listed comes first, whatever follows it.
    by(words, 1, |spec, text| folded(spec.id) == folded(text))
        .or_else(|| by(words, PHRASE_WORDS_MAX, |spec, text| folded(spec.id) == folded(text)))
        .or_else(|| {
            by(words, PHRASE_WORDS_MAX, |spec, text| folded(spec.id.trim_end_matches("-ms")) == folded(text))
        })
        .or_else(|| {
            by(words, PHRASE_WORDS_MAX, |spec, text| {
                folded(spec.title) == folded(text) || is_earlier_name(text, spec.title)
            })
        })
        .or_else(|| {
            by(words, PHRASE_WORDS_MAX, |spec, text| folded(spec.id.trim_end_matches("Ms")) == folded(text))
        })
        .or_else(|| {
            by(words, 1, |spec, text| {
                let is_name = folded(text) == node_numbers::NAME || is_among(text, &node_numbers::SYNONYMS);
                node_numbers::is_taken_by(spec) && is_name
            })
        })
        .or_else(|| {
            let is_unique = specs.iter().filter(|spec| has_symbol(spec, words.peek())).count() == 1;
            if is_unique { by(words, 1, has_symbol) } else { None }
        })
}

/// Returns whether `text` is the single letter that ends the title of `spec`, like the `m` of `Bits m`.
fn has_symbol(spec: &ParamSpec, text: &str) -> bool {
    let last = spec.title.rsplit(' ').next().unwrap_or_default();
    last.parse::<char>().is_ok_and(char::is_alphabetic) && folded(last) == folded(text)
}

/// Takes a list of at least two node numbers, if `spec` accepts a list.
fn number_list(spec: &ParamSpec, words: &mut Words<'_>) -> Result<Option<String>, ParseError> {
    let is_number = |ahead: usize| {
        node_numbers::without_prefix(words.peek_at(ahead))
            .starts_with(|first: char| first.is_ascii_digit() || first == '-')
    };
    // In `nodes 5, 7 bits`, the 7 belongs to the name after it. In `nodes 5, 7 bits 4`, that name has its own value.
    let is_count = |ahead: usize| {
        words.peek_at(ahead + 1).starts_with(char::is_alphabetic)
            && !words.is_at(ahead + 1, &["and", "with"])
            && !is_number(ahead + 1)
            && !is_number(ahead + 2)
            && words.peek_at(ahead + 2) != "="
    };
    let mut items = vec![];
    let mut length = 0;
    for ahead in 0.. {
        if is_number(ahead) && !is_count(ahead) {
            items.push(words.peek_at(ahead));
            length = ahead + 1;
        } else if words.is_at(ahead, &["}", "]"]) {
            length = ahead + 1;
            break;
        } else if !words.is_at(ahead, &[",", "and", "{", "["]) {
            break;
        }
    }
    if items.len() < 2 || !node_numbers::is_taken_by(spec) {
        return Ok(None);
    }
    let place = words.place();
    let list =
        words.take_span(length, |text, _| Some(reject_thousands_separators(text).map(|()| items.join(", "))));
    list.transpose().map_err(|text| place.error(text))
}

/// Takes the longest sequence of words that is a valid value, which may contain a comma. Otherwise takes all words up to a comma.
fn value(specs: &[&'static ParamSpec], spec: &'static ParamSpec, words: &mut Words<'_>) -> String {
    let is_over = |next: &str| {
        let is_id = specs.iter().any(|spec| folded(spec.id) == folded(next));
        is_id || ["", ",", "and", "seed"].iter().any(|word| word.eq_ignore_ascii_case(next))
    };
    let found = words.take_span(PHRASE_WORDS_MAX, |text, next| {
        (is_over(next) && !text.ends_with(',') && spec.parse(text).is_ok()).then(|| text.to_owned())
    });
    match found {
        Some(text) => text,
        None if matches!(spec.kind, ParamKind::Flag { .. }) && is_over(words.peek()) => "on".into(),
        None => words.take_until(&[","]),
    }
}
