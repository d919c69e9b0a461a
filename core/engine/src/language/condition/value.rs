//! References to labelled values, such as `promised of a3` or `matchIndex of n2 at n1`. They are checked against the protocol's
//! declarations when they are parsed.

use super::atom::Atom;
use super::change::{Change, ChangeKind};
use super::comparison::{Comparison, MOVES, Operand, RELATION_WORDS, Relation};
use super::grammar::{Grammar, Parsed};
use super::literal::Literal;
use super::stems::stems;
use super::subject::{Count, Subject};
use super::{Condition, ConditionErrorKind, nested, own_names};
use crate::base::id::NodeId;
use crate::base::suggest::{folded, nearest};
use crate::base::value::Phrase;
use crate::language::ParseError;
use crate::language::resolve::Resolver;
use crate::language::selector::Cast;
use crate::language::words::{Place, Words, is_among, quoted};
use crate::spec::value::{Fit, Reads, ValueSpec, describe_form};
use crate::stored::renamed_labels::is_earlier_name;
use crate::view::{NodeView, Panel};
use std::cmp::Ordering;
use std::collections::BTreeSet;

/// Maximum number of words in the name of a node's value.
const LABEL_WORDS_MAX: usize = 10;
/// Maximum number of value names or value formats listed in an error message.
const LISTED_MAX: usize = 8;

/// Verbs of change, each with the direction that it means.
const CHANGES: [(&[&str], Option<Ordering>); 3] = [
    (
        &["decreases", "goes down", "goes back", "goes backwards", "falls", "drops", "shrinks"],
        Some(Ordering::Less),
    ),
    (&["increases", "goes up", "rises", "grows", "advances"], Some(Ordering::Greater)),
    (&["changes"], None),
];

/// A labelled value, of whichever node.
#[derive(Debug, Clone)]
pub(super) struct Label {
    /// The value's name as the protocol declares it, or as the user wrote it if it is undeclared.
    pub(super) text: String,
    /// For a column, the first cell of the row.
    pub(super) row: Option<Literal>,
    /// The keys of a path into a program's field: `n1` for `votes.n1`. `text` holds the whole path.
    keys: Vec<String>,
    /// The protocol's declarations of values with this name; empty if the protocol declares no values.
    pub(super) specs: Vec<ValueSpec>,
    /// Whether a declaration spells out both the label and the row, so that neither is mistyped.
    pub(super) is_known: bool,
}

/// A labelled value of some nodes.
#[derive(Debug, Clone)]
pub(super) struct ValueOf {
    pub(super) label: Label,
    pub(super) subject: Subject,
}

/// Returns the one of some labels that a text means, preferring the one that is spelled alike: `commit index` means `commitIndex`.
fn meant<'l>(typed: &str, labels: impl Iterator<Item = &'l str> + Clone) -> Option<&'l str> {
    labels.clone().find(|label| label.eq_ignore_ascii_case(typed)).or_else(|| {
        let loose = folded(typed.to_ascii_lowercase().trim_start_matches("the "));
        (labels.clone().find(|label| !loose.is_empty() && folded(label) == loose))
            .or_else(|| labels.clone().find(|label| is_earlier_name(&loose, label)))
    })
}

/// Returns whether a label as typed means this one.
fn means(typed: &str, label: &str) -> bool {
    meant(typed, std::iter::once(label)).is_some()
}

/// Returns the declared label that a text means.
fn declared(cast: &Cast, typed: &str) -> Option<&'static str> {
    meant(typed, cast.vocabulary.values.iter().map(|spec| spec.label))
}

/// Consumes the longest declared label whose following word `may_follow` accepts.
fn take_label(
    grammar: Grammar<'_>,
    words: &mut Words<'_>,
    may_follow: fn(&str) -> bool,
) -> Option<&'static str> {
    // `terms` and `the term number` mean `term`.
    let by_stems = |text: &str| {
        let (lexicon, typed) =
            (grammar.lexicon?, stems(text.trim_end_matches(" number").trim_end_matches(" length")));
        let is_whole = text.rsplit(' ').next().is_some_and(|last| !stems(last).is_empty());
        lexicon
            .labels
            .iter()
            .find(|(own, label)| is_whole && *own == typed && own_names::are_kept(grammar.cast, text, label))
            .map(|(_, label)| *label)
    };
    own_names::require_one_field(grammar.cast, words).ok()?;
    words.take_span(LABEL_WORDS_MAX, |text, next| {
        (may_follow(next) && nested::split(grammar.cast, text).is_none())
            .then(|| declared(grammar.cast, text).or_else(|| by_stems(text)))?
    })
}

fn is_of(word: &str) -> bool {
    word.eq_ignore_ascii_case("of")
}

/// Returns whether the next words have the form `LABEL of …`.
pub(super) fn is_next(grammar: Grammar<'_>, words: &mut Words<'_>) -> bool {
    let is_counted = words
        .look_ahead(|words| Count::read(grammar.cast, words).is_some() && words.is_at(0, &["of"]))
        || words.is_at(0, &["one", "any", "all", "two", "three", "four", "five"]) && words.is_at(1, &["of"]);
    let stops = ["is", "are", "and", "has", "have"];
    words.look_ahead(|words| take_label(grammar, words, is_of).is_some())
        || !is_counted && !words.is_next("entry") && words.has_before(&["of"], &stops, 12)
}

/// Parses `promised of a3 is 1.p1` or `commitIndex of a server decreases`.
pub(super) fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Condition> {
    let value = ValueOf::read(grammar, words)?;
    let mut condition = read_predicate(grammar, value, words)?;
    if let Condition::Atom(Atom::Value(own)) = &mut condition {
        own.counts_missing =
            own.relation == Relation::NotEqual && matches!(own.operand, Operand::Literals(_));
    }
    Ok(condition)
}

/// Parses the rest of `n1's term is 3`, `two servers have term 3` or `n1 has a higher term than n2`, if a label comes next.
pub(super) fn read_after_subject(
    grammar: Grammar<'_>,
    subject: Subject,
    words: &mut Words<'_>,
) -> Option<Parsed<Condition>> {
    words.attempt(|words| {
        if words.takes_any(&["'s", "’s"]) {
            let (place, label) = (words.place(), take_label(grammar, words, |_| true)?);
            let label = Label::new(grammar.cast, place, label, None);
            return Some(label.and_then(|label| read_predicate(grammar, ValueOf { label, subject }, words)));
        }
        let verbs =
            ["has", "have", "holds", "hold", "is in", "are in", "is at", "are at", "reaches", "reach"];
        words.takes_any(&verbs).then(|| read_possession(grammar, subject, words))?
    })
}

/// Parses what a subject has, if a label comes next: `term 3`, `a higher term than n2`, `different terms`.
pub(super) fn read_possession(
    grammar: Grammar<'_>,
    subject: Subject,
    words: &mut Words<'_>,
) -> Option<Parsed<Condition>> {
    let is_field = grammar.cast.has_field(words.peek())
        && !grammar.cast.has_field(words.peek_at(1))
        && !grammar.cast.has_field(words.peek_at(2));
    let order = if is_field {
        None
    } else {
        words.takes_any(&["a", "an", "the"]);
        Comparison::read_comparative(words)
    };
    let (place, label) = (words.place(), take_label(grammar, words, |_| true)?);
    Some(Label::new(grammar.cast, place, label, None).and_then(|label| {
        // `nobody` selects no node, so nothing would ever be true of it.
        let subject =
            subject.negated().map_or(subject, |somebody| Subject::new(somebody.selector, Count::AtMost(0)));
        let value = ValueOf { label, subject };
        let comparison = match order {
            Some(relation) => Comparison::read_than(grammar, value, relation, words)?,
            None => {
                words.takes("of");
                Comparison::read(grammar, value, words, false)?
            }
        };
        Ok(Condition::Atom(Atom::Value(Box::new(comparison))))
    }))
}

/// Parses `the term reaches 5`, which any node can satisfy, if a label and a verb come next. If the label is a column with a row
/// for each node, any row will do.
pub(super) fn read_without_subject(grammar: Grammar<'_>, words: &mut Words<'_>) -> Option<Parsed<Condition>> {
    let (cast, place, subject) = (grammar.cast, words.place(), Subject::somebody(words));
    let label = words.attempt(|words| {
        take_label(grammar, words, is_verb).filter(|label| !own_names::is_role_too(cast, label))
    })?;
    let read = |row: Option<String>, words: &mut Words<'_>| {
        read_predicate(
            grammar,
            ValueOf { label: Label::new(cast, place, label, row)?, subject: subject.clone() },
            words,
        )
    };
    let mut specs = cast.vocabulary.values.iter().filter(|spec| spec.label == label);
    if !specs.all(|spec| spec.rows == Some("{node}")) {
        return Some(read(None, words));
    }
    let (last, others) = cast.members.split_last()?;
    let mut rows: Vec<_> =
        others.iter().map(|own| words.look_ahead(|words| read(Some(own.name.clone()), words))).collect();
    rows.push(read(Some(last.name.clone()), words));
    Some(rows.into_iter().collect::<Parsed<_>>().map(Condition::Any))
}

fn is_verb(word: &str) -> bool {
    let mut verbs = CHANGES.iter().flat_map(|(verbs, _)| *verbs).chain(&RELATION_WORDS).chain(&MOVES);
    // A question has the verb without its `s`.
    let is_form =
        |verb: &str| is_among(word, &[verb, verb.trim_end_matches('s'), verb.trim_end_matches("es")]);
    verbs.any(|verb| verb.split(' ').next().is_some_and(is_form))
}

fn read_predicate(grammar: Grammar<'_>, value: ValueOf, words: &mut Words<'_>) -> Parsed<Condition> {
    let place = words.place();
    if let Some((_, direction)) = CHANGES.iter().find(|(verbs, _)| grammar.takes_phrase(words, verbs)) {
        direction.map_or(Ok(()), |_| value.label.require_order(place))?;
        let kind = ChangeKind::Value { label: value.label, direction: *direction };
        return Ok(Condition::Change(Change::new(value.subject, kind)));
    }
    Ok(Condition::Atom(Atom::Value(Box::new(Comparison::read(grammar, value, words, true)?))))
}

impl ValueOf {
    /// Parses `LABEL of NODES` or `COLUMN of ROW at NODES`.
    pub(super) fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Self> {
        let (cast, place) = (grammar.cast, words.place());
        own_names::require_one_field(cast, words)?;
        let typed = match take_label(grammar, words, is_of) {
            Some(label) => label.into(),
            None => grammar.free_text(words, &["of"])?,
        };
        words.takes("of");
        let stops = [&RELATION_WORDS[..], &["and"]].concat();
        let is_table = words.has_before(&["at"], &stops, 12) && !words.is_at(0, &["at"]);
        let row = if is_table { Some(grammar.free_text(words, &["at"])?) } else { None };
        words.takes(if is_table { "at" } else { "" });
        let label = Label::new(cast, place, &typed, row)?;
        Ok(Self { label, subject: Subject::read(grammar, words)? })
    }

    /// Like [`ValueOf::read`], if a declared label and `of` come next, or a label that the protocol need not declare.
    pub(super) fn read_other(
        grammar: Grammar<'_>,
        own: &Label,
        words: &mut Words<'_>,
    ) -> Option<Parsed<Self>> {
        let cast = grammar.cast;
        let is_same =
            |words: &mut Words<'_>| means(&words.take_until(&["of"]), &own.text) && words.is_next("of");
        if words.takes("that of") {
            return Some(Subject::read(grammar, words).map(|subject| Self { label: own.clone(), subject }));
        }
        let is_value = words.look_ahead(|words| take_label(grammar, words, is_of).is_some())
            || words.look_ahead(is_same)
            || words.is_at(1, &["of"]) && nested::split(cast, words.peek()).is_some();
        if is_value {
            return Some(Self::read(grammar, words));
        }
        // `the leader's`, or `the leader's term`.
        let subject = words
            .attempt(|words| Subject::read(grammar, words).ok().filter(|_| words.takes_any(&["'s", "’s"])));
        let (subject, place) = (subject?, words.place());
        let label = take_label(grammar, words, |_| true)
            .map_or(Ok(own.clone()), |label| Label::new(cast, place, label, None));
        Some(label.map(|label| Self { label, subject }))
    }
}

impl Label {
    /// Checks a label and its row against the protocol's declarations, if it has any.
    fn new(cast: &Cast, place: Place, typed: &str, row: Option<String>) -> Parsed<Self> {
        let all = cast.vocabulary.values;
        if all.is_empty() {
            return Ok(Self {
                text: typed.into(),
                row: row.map(|row| Literal::in_cast(cast, row)),
                keys: vec![],
                specs: vec![],
                is_known: false,
            });
        }
        if let Some((field, keys)) = nested::split(cast, typed) {
            let field = Self::new(cast, place, field, row)?;
            return match nested::unknown_key(cast, &keys) {
                Some(why) => Err(place.error(why).of_kind(ConditionErrorKind::NeverTrue)),
                None => Ok(Self { text: typed.into(), keys, is_known: false, ..field }),
            };
        }
        let label = declared(cast, typed).ok_or_else(|| unknown_label(all, place, typed))?;
        let alike = || all.iter().filter(|spec| means(label, spec.label));
        let row_fit = |spec: &ValueSpec| match (spec.rows, &row) {
            (Some(rows), Some(row)) => cast.fit(rows, row),
            (None, None) => Fit::Exactly,
            _ => Fit::No,
        };
        let specs: Vec<ValueSpec> = alike().filter(|spec| row_fit(spec) != Fit::No).copied().collect();
        if specs.is_empty() {
            let rows: Vec<&str> = alike().filter_map(|spec| spec.rows).collect();
            let node = cast.name(NodeId(0));
            return Err(place.error(match (&row, &rows[..]) {
                (_, []) => format!("“{label}” is in no table: name only the node, as in “{label} of {node}”"),
                (None, _) => format!(
                    "“{label}” is a column: name its row, as in “{label} of … at {node}”. A row is {}",
                    listed(&rows)
                ),
                (Some(row), _) => format!("“{label}” has no row {}: a row is {}", quoted(row), listed(&rows)),
            }));
        }
        let is_known = specs.iter().any(|spec| row_fit(spec) == Fit::Exactly);
        Ok(Self {
            text: label.into(),
            row: row.map(|row| Literal::in_cast(cast, row)),
            keys: vec![],
            specs,
            is_known,
        })
    }

    /// Returns what the value depends on.
    pub(super) fn reads(&self) -> Reads {
        self.specs.iter().map(|spec| spec.reads).max().unwrap_or(Reads::History)
    }

    /// Refuses to compare two values that have no form in common, apart from one word such as “nothing”.
    pub(super) fn require_like(&self, other: &Self, place: Place) -> Parsed<()> {
        let forms = |label: &Self| -> BTreeSet<&str> {
            label.specs.iter().flat_map(|spec| spec.forms.split('|')).collect()
        };
        let shared = &forms(self) & &forms(other);
        if self.specs.is_empty()
            || self.text == other.text
            || shared.len() > 1
            || shared.iter().any(|form| form.contains('{'))
        {
            return Ok(());
        }
        let (own, others) = (self.forms(), other.forms());
        Err(place.error(format!(
            "“{}” is {own}, but “{}” is {others}: compare each with a value",
            self.text, other.text
        )))
    }

    /// Describes the forms of the value.
    pub(super) fn forms(&self) -> String {
        listed(&self.specs.iter().map(|spec| spec.forms).collect::<Vec<_>>())
    }

    /// Returns the value at a node, if the node has it now.
    pub(super) fn at<'r>(&self, resolver: &'r Resolver<'_>, node: NodeId) -> Option<&'r Phrase> {
        let view = resolver.view(node);
        let exact = self.find(resolver, view, &|label| label.eq_ignore_ascii_case(&self.text));
        let whole = exact.or_else(|| match &self.specs[..] {
            [] => self.find(resolver, view, &|label| means(&self.text, label)),
            specs => self.find(resolver, view, &|label| specs.iter().any(|spec| spec.label == label)),
        });
        nested::at(whole?, &self.keys, resolver.roster())
    }

    fn find<'v>(
        &self,
        resolver: &Resolver<'_>,
        view: &'v NodeView,
        is_label: &dyn Fn(&str) -> bool,
    ) -> Option<&'v Phrase> {
        let headline = view.headline.as_ref().filter(|fact| self.row.is_none() && is_label(&fact.label));
        headline.map(|fact| &fact.value).or_else(|| {
            view.panels.iter().find_map(|panel| match (panel, &self.row) {
                (Panel::Facts { facts, .. }, None) => {
                    facts.iter().find(|fact| is_label(&fact.label)).map(|fact| &fact.value)
                }
                (Panel::Table { columns, rows, .. }, Some(row)) => {
                    let column = columns.iter().position(|column| is_label(column))?;
                    let is_row = |cells: &&Vec<Phrase>| {
                        cells.first().is_some_and(|first| row.equals(first, resolver.roster()))
                    };
                    rows.iter().find(is_row)?.get(column)
                }
                _ => None,
            })
        })
    }
}

fn unknown_label(specs: &[ValueSpec], place: Place, typed: &str) -> ParseError {
    let mut labels: Vec<&str> = vec![];
    for spec in specs {
        if !labels.contains(&spec.label) {
            labels.push(spec.label);
        }
    }
    let last_word = typed.rsplit(' ').next().and_then(|word| labels.iter().find(|label| means(word, label)));
    let meant = last_word.copied().or_else(|| nearest(typed, labels.iter().copied()));
    let more = if labels.len() > LISTED_MAX { " and others" } else { "" };
    labels.truncate(LISTED_MAX);
    let known =
        if meant.is_some() { String::new() } else { format!(": there are {}{more}", labels.join(", ")) };
    place
        .error(format!("no node has a value {}{known}", quoted(typed)))
        .of_kind(ConditionErrorKind::UnknownName)
        .suggesting(typed, meant)
}

/// Describes lists of forms: `a node or “nobody”`.
fn listed(lists: &[&str]) -> String {
    let mut forms: Vec<String> = vec![];
    for form in
        lists.iter().flat_map(|forms| forms.split('|')).filter(|form| !form.is_empty()).map(describe_form)
    {
        if !forms.contains(&form) {
            forms.push(form);
        }
    }
    if forms.len() > LISTED_MAX {
        forms.splice(LISTED_MAX.., ["another".into()]);
    }
    let last = forms.pop().unwrap_or_default();
    if forms.is_empty() { last } else { format!("{} or {last}", forms.join(", ")) }
}
