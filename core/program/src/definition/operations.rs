//! Reads a program's `operations`: the verb, words and answer of each type of request.

use super::NAME_CHARS_MAX;
use crate::reader::{Reader, leaked};
use crate::workload::{Workload, capitalised};
use playground_engine::internal::{is_reserved_verb, third_person};
use playground_engine::protocol::{ArgSpec, OperationSpec};
use playground_engine::script::did_you_mean;
use playground_engine::view::MemberKind;

/// An operation of the program's workload, with what `operations` says about it.
pub(crate) struct DeclaredOperation {
    pub(crate) spec: OperationSpec,
    /// Whether the program has an `answer` function for the operation.
    pub(crate) has_answer: bool,
}

/// Returns every operation of `workload`, in the workload's order.
pub(super) fn read(
    all: &Reader<'static>,
    workload: Option<Workload>,
) -> Result<Vec<DeclaredOperation>, String> {
    let specs = workload.map(Workload::operations).unwrap_or_default();
    let is_custom = matches!(workload, Some(Workload::Own(_)));
    let declared = |spec: &OperationSpec| DeclaredOperation {
        spec: OperationSpec { is_custom, ..*spec },
        has_answer: false,
    };
    let mut operations = Vec::from_iter(specs.iter().map(declared));
    let ids = Vec::from_iter(specs.iter().map(|spec| spec.id));
    for (id, entry) in all.entries() {
        all.require(workload.is_some(), "a workload or requests")?;
        let Some(index) = ids.iter().position(|own| *own == id) else {
            let hint = did_you_mean(id, ids.iter().copied());
            return Err(all.needs(&format!("one of {}, not “{id}”{hint}", ids.join(", "))));
        };
        entry.allow(&["verb", "words", "random", "answer"])?;
        operations[index].spec.verb = verb(&entry.field("verb"), id, &operations)?;
        operations[index].read(&entry)?;
    }
    let has_random = operations.iter().any(|operation| !operation.spec.is_manual);
    all.require(has_random || operations.is_empty(), "a request without “random: false”, for tests to send")?;
    Ok(operations)
}

/// Returns the engine's declarations of `operations`, which members of the kind `on` accept.
pub(crate) fn specs(operations: &[DeclaredOperation], on: MemberKind) -> &'static [OperationSpec] {
    leaked(operations.iter().map(|operation| OperationSpec {
        on,
        title: operation.spec.verb.map_or(operation.spec.title, capitalised),
        ..operation.spec
    }))
}

impl DeclaredOperation {
    /// Reads the keys of `entry` other than `verb`.
    fn read(&mut self, entry: &Reader<'static>) -> Result<(), String> {
        self.has_answer = entry.field("answer").is_given();
        let random = entry.field("random");
        let words = entry.field("words");
        for key in [&random, &words] {
            key.require(
                self.spec.is_custom || !key.is_given(),
                "a type under “requests”: a workload's type takes only “verb” and “answer”",
            )?;
        }
        self.spec.is_manual = random.is_given() && !random.flag()?;
        let fields = Vec::from_iter(self.spec.args.iter().map(|arg| arg.id));
        words.allow(&fields)?;
        let args = self.spec.args.iter().map(|arg| {
            shown_words(&words.field(arg.id), arg, &fields)
                .map(|declared_words| ArgSpec { declared_words, ..*arg })
        });
        self.spec.args = leaked(args.collect::<Result<Vec<_>, _>>()?);
        Ok(())
    }

    /// Returns whether the run language reads `phrase` as this operation.
    fn is_called(&self, phrase: &str) -> bool {
        let names = [self.spec.id, self.spec.title].into_iter().chain(self.spec.verb);
        let mut forms = names.flat_map(|name| [name.to_owned(), format!("{name}s"), third_person(name)]);
        forms.any(|form| form.eq_ignore_ascii_case(phrase))
    }
}

/// Reads the verb of the operation `id`, and checks that the verb means nothing else.
fn verb(
    given: &Reader<'static>,
    id: &str,
    operations: &[DeclaredOperation],
) -> Result<Option<&'static str>, String> {
    if !given.is_given() {
        return Ok(None);
    }
    let verb = given.string()?;
    let is_phrase = verb.split(' ').all(is_word) && verb.starts_with(char::is_lowercase);
    given.require(
        is_phrase && verb.chars().count() <= NAME_CHARS_MAX,
        &format!("lower-case words of up to {NAME_CHARS_MAX} letters in all, such as “look up”"),
    )?;
    let taken = |owner: &str| given.needs(&format!("another verb than “{verb}”, which belongs to {owner}"));
    let third = third_person(verb);
    if is_reserved_verb(verb) || is_reserved_verb(&third) {
        return Err(taken("the run language"));
    }
    let mut others = operations.iter().filter(|other| other.spec.id != id);
    match others.find(|other| other.is_called(verb) || other.is_called(&third)) {
        Some(other) => Err(taken(&format!("the request “{}”", other.spec.id))),
        None => Ok(Some(verb)),
    }
}

/// Reads the word that is shown for each choice of `arg`. `fields` are the names of the request's fields.
fn shown_words(
    given: &Reader<'static>,
    arg: &ArgSpec,
    fields: &[&str],
) -> Result<&'static [&'static str], String> {
    if !given.is_given() {
        return Ok(&[]);
    }
    given.require(!arg.words.is_empty(), "a field that has a list of words under “requests”")?;
    given.allow(arg.words)?;
    let mut shown = arg.words.to_vec();
    for (index, choice) in arg.words.iter().enumerate() {
        let entry = given.field(choice);
        if entry.is_given() {
            let word = entry.string()?;
            entry
                .require(is_word(word), &format!("one word of up to {NAME_CHARS_MAX} letters and digits"))?;
            let mut taken = shown.iter().chain(arg.words).filter(|other| *other != choice);
            let is_taken = taken.any(|other| other.eq_ignore_ascii_case(word))
                || fields.iter().any(|field| field.eq_ignore_ascii_case(word));
            entry.require(!is_taken, &format!("another word than “{word}”, which is taken"))?;
            shown[index] = word;
        }
    }
    Ok(leaked(shown))
}

fn is_word(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
        && text.chars().all(|letter| letter.is_alphanumeric() || letter == '-')
        && text.chars().count() <= NAME_CHARS_MAX
}
