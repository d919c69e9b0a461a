//! Splits a history into the input of the searches: objects, each with its operations.

use super::frontier::Plan;
use super::item::{Item, NEVER, Turn};
use super::machine::{Machine, Numbered, Product};
use super::model::{Answer, Asked, Misfit, Model, ModelKind, Spec};
use super::models::{Consensus, Counter, Mutex, Queue, Register, Set};
use super::transactions::plain;
use super::unobserved::Observed;
use crate::history::{End, History, NilReads, NoteKind, Notes, Operation, Value};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// An object and its operations, in the order of their invocations.
pub(super) struct Object {
    /// Nil if the history has no keys.
    pub(super) key: Value,
    pub(super) items: Vec<Item>,
    pub(super) machine: Box<dyn Machine>,
    /// The input of the breadth-first search, if that applies.
    pub(super) plan: Option<Plan>,
    /// Whether any completed operation reveals something about the object's state.
    pub(super) has_answers: bool,
}

/// An operation with its key removed.
#[derive(Clone, Copy)]
pub(super) struct Part<'a> {
    at: usize,
    pub(super) f: &'a str,
    pub(super) input: &'a Value,
    pub(super) answer: Answer<'a>,
}

impl Part<'_> {
    fn is_read(&self) -> bool {
        matches!(self.f, "get" | "read" | "r")
    }
}

/// Returns the objects of a history, by key, and what was ignored or assumed to get them.
pub(super) fn objects_of(history: &History, spec: &Spec) -> Result<(Vec<Object>, Notes), Misfit> {
    let mut notes = Notes::default();
    let plain = plain(history, spec.model)?;
    if matches!(plain, Cow::Owned(_)) {
        history.operations().iter().for_each(|own| notes.add(NoteKind::Transactions, own.source));
    }
    if spec.model == ModelKind::Consensus && spec.initial.is_some() {
        notes.add(NoteKind::InitialIgnored, 0_u64);
    }
    let infers_keys = spec.model != ModelKind::Kv && has_keys(&plain, spec.model);
    let mut objects = vec![];
    for (key, mut parts) in parts_of(&plain, spec)? {
        let source = |part: &Part<'_>| history.operations()[part.at].source;
        if infers_keys {
            notes.add(NoteKind::Keys, source(&parts[0]));
        }
        parts.retain(|part| {
            let kind = note_of(part, spec, ignores_nil(history, spec));
            kind.inspect(|kind| notes.add(*kind, source(part))) != Some(NoteKind::NilReads)
        });
        objects.push(object_of(&plain, spec, key, &parts)?);
    }
    Ok((objects, notes))
}

/// Returns whether reads of nil are ignored.
pub(super) fn ignores_nil(history: &History, spec: &Spec) -> bool {
    use ModelKind::{Consensus, Mutex, Queue, Semaphore};
    history.nil_reads() == NilReads::Unknown && !matches!(spec.model, Mutex | Semaphore | Queue | Consensus)
}

/// Returns whether the object can never hold nil: it is a set, or a register that has another initial value and is never written nil.
/// A read of nil then means either that data was lost, or that the client got no answer.
pub fn is_nil_impossible(history: &History, spec: &Spec) -> bool {
    let writes_nil = |part: &Part<'_>| match (part.f, part.input.pair()) {
        ("cas", Some((_, new))) => *new == Value::Nil,
        _ => !part.is_read() && *part.input == Value::Nil,
    };
    let is_never_written = |plain: Cow<'_, History>| {
        parts_of(&plain, spec).is_ok_and(|parts| !parts.values().flatten().any(writes_nil))
    };
    match spec.model {
        ModelKind::Set => true,
        ModelKind::Register | ModelKind::CasRegister => {
            spec.initial.as_ref().is_some_and(|initial| *initial != Value::Nil)
                && plain(history, spec.model).is_ok_and(is_never_written)
        }
        _ => false,
    }
}

/// Returns what is ignored or assumed about an operation, if anything.
fn note_of(part: &Part<'_>, spec: &Spec, ignores_nil: bool) -> Option<NoteKind> {
    let Answer::Ok(answer) = part.answer else { return None };
    let is_write = matches!(part.f, "write" | "put" | "w" | "append" | "cas" | "enqueue" | "push" | "offer");
    let may_be_missing = spec.model.may_have_keys() && spec.initial.is_none();
    match answer {
        Value::Nil => (ignores_nil && part.is_read()).then_some(NoteKind::NilReads),
        Value::Text(text) if part.is_read() && text.is_empty() && may_be_missing => {
            Some(NoteKind::EmptyReads)
        }
        _ => (is_write && answer != part.input).then_some(NoteKind::ChangedValues),
    }
}

fn object_of(history: &History, spec: &Spec, key: Value, parts: &[Part<'_>]) -> Result<Object, Misfit> {
    let initial = spec.initial.as_ref();
    let builder = Builder { history, key, parts, observed: Observed::of(spec.model, initial, parts) };
    match spec.model {
        ModelKind::Register | ModelKind::CasRegister | ModelKind::Kv => {
            let reads_list =
                |part: &Part<'_>| part.is_read() && matches!(part.answer, Answer::Ok(Value::List(_)));
            let (initial, appends_lists) = (initial.cloned(), parts.iter().any(reads_list));
            let model = Register { kind: spec.model, initial, appends_lists };
            builder.build_with(model, Plan::new)
        }
        ModelKind::Mutex | ModelKind::Semaphore => {
            builder.build(Mutex { has_owner: spec.model == ModelKind::Mutex, is_held: is_held(initial)? })
        }
        ModelKind::Queue => {
            let model = Queue { initial: list_of(initial)?.into() };
            let mut object = builder.build(model.clone())?;
            set_turns(&mut object.items, history, &model);
            Ok(object)
        }
        ModelKind::Counter => {
            let initial = match initial {
                None | Some(Value::Nil) => 0,
                Some(Value::Int(number)) => *number,
                Some(other) => return Err(Misfit::initial("a whole number", other)),
            };
            builder.build(Counter { initial })
        }
        ModelKind::Consensus => builder.build(Consensus),
        ModelKind::Set => {
            let added = parts.iter().filter(|part| part.f == "add").map(|part| part.input.clone());
            builder.build(Set::new(list_of(initial)?.into_iter().collect(), added))
        }
    }
}

/// Combines objects into one whose state is the product of theirs.
pub(super) fn one_of(mut objects: Vec<Object>) -> Object {
    if objects.len() == 1 {
        return objects.remove(0);
    }
    let mut items = vec![];
    let mut parts = vec![];
    let mut calls_before = 0;
    let has_answers = objects.iter().any(|object| object.has_answers);
    for object in objects {
        items.extend(object.items.iter().map(|item| Item { call: item.call + calls_before, ..*item }));
        calls_before += object.machine.calls();
        parts.push((object.key.to_string(), object.machine));
    }
    items.sort_unstable_by_key(|item| item.invoked);
    Object { key: Value::Nil, items, machine: Box::new(Product::new(parts)), plan: None, has_answers }
}

/// Sets the [`Turn`] of each enqueue whose value is unique and was dequeued once or certainly never.
fn set_turns(items: &mut [Item], history: &History, queue: &Queue) {
    let operation = |item: &Item| &history.operations()[item.operation as usize];
    let is_enqueue = |item: &Item| matches!(&*operation(item).f, "enqueue" | "push" | "offer");
    let mut enqueued: BTreeMap<&Value, u32> = BTreeMap::new();
    for value in queue.initial.iter() {
        *enqueued.entry(value).or_default() += 1;
    }
    let mut dequeued: BTreeMap<&Value, Vec<Turn>> = BTreeMap::new();
    let mut is_any_unknown = false;
    for item in items.iter() {
        match (is_enqueue(item), operation(item).output()) {
            (true, _) => *enqueued.entry(&operation(item).input).or_default() += 1,
            (false, Some(value)) => {
                let turn = Turn { from: item.invoked, to: item.returned.unwrap_or(NEVER) };
                dequeued.entry(value).or_default().push(turn);
            }
            (false, None) => is_any_unknown = true,
        }
    }
    for item in items.iter_mut() {
        let value = &history.operations()[item.operation as usize].input;
        let is_once = is_enqueue(item) && enqueued.get(value) == Some(&1);
        item.turn = match dequeued.get(value).map(Vec::as_slice) {
            Some([turn]) if is_once => Some(*turn),
            None if is_once && !is_any_unknown => Some(Turn { from: NEVER, to: NEVER }),
            _ => None,
        };
    }
}

fn is_held(initial: Option<&Value>) -> Result<bool, Misfit> {
    match initial {
        None | Some(Value::Nil | Value::Bool(false)) => Ok(false),
        Some(Value::Bool(true)) => Ok(true),
        Some(Value::Text(word)) if matches!(&**word, "held" | "locked") => Ok(true),
        Some(Value::Text(word)) if matches!(&**word, "free" | "unlocked") => Ok(false),
        Some(other) => Err(Misfit::initial("held or free", other)),
    }
}

fn list_of(initial: Option<&Value>) -> Result<Vec<Value>, Misfit> {
    match initial {
        None | Some(Value::Nil) => Ok(vec![]),
        Some(Value::List(values)) => Ok(values.to_vec()),
        Some(other) => Err(Misfit::initial("a list", other)),
    }
}

/// Groups operations by key. Failed operations are left out, except for compare-and-swap mismatches.
fn parts_of<'a>(history: &'a History, spec: &Spec) -> Result<BTreeMap<Value, Vec<Part<'a>>>, Misfit> {
    let has_keys = has_keys(history, spec.model);
    let mut parts: BTreeMap<Value, Vec<Part<'_>>> = BTreeMap::new();
    for (at, operation) in history.operations().iter().enumerate() {
        let mut answer = match &operation.end {
            End::Ok { value, .. } => Answer::Ok(value),
            End::Unknown { .. } => Answer::Unknown,
            End::Fail { .. } if operation.is_mismatch() => Answer::Mismatch,
            End::Fail { .. } => continue,
        };
        let (mut key, mut input) = (&Value::Nil, &operation.input);
        if has_keys {
            let form = if &*operation.f == "cas" { "[key [old new]]" } else { "[key value]" };
            let wanted = || format!("wanted {form} for {}, found {}", operation.f, operation.input);
            (key, input) = split(&operation.input).ok_or_else(|| Misfit::of(at, operation, wanted()))?;
            if let Answer::Ok(value) = answer {
                let wanted = || format!("wanted the answer [{key} value] for {}, found {value}", operation.f);
                let split = split(value).filter(|(same, _)| *same == key);
                answer = Answer::Ok(split.ok_or_else(|| Misfit::of(at, operation, wanted()))?.1);
            }
        }
        parts.entry(key.clone()).or_default().push(Part { at, f: &operation.f, input, answer });
    }
    Ok(parts)
}

/// Splits a `[key value]` pair.
pub(super) fn split(value: &Value) -> Option<(&Value, &Value)> {
    value.pair()
}

/// Returns whether the history's values are `[key value]` pairs. An unkeyed register may hold pairs too, but its reads have no
/// argument, so every operation must look keyed.
pub(super) fn has_keys(history: &History, model: ModelKind) -> bool {
    let looks_keyed = |operation: &Operation| match (&*operation.f, operation.input.pair()) {
        ("cas", Some((_, value))) => value.pair().is_some(),
        (_, pair) => pair.is_some(),
    };
    match model {
        ModelKind::Kv => true,
        model if model.may_have_keys() => {
            !history.operations().is_empty() && history.operations().iter().all(looks_keyed)
        }
        _ => false,
    }
}

/// The operations of one object, before a model is applied to them.
struct Builder<'a> {
    history: &'a History,
    key: Value,
    parts: &'a [Part<'a>],
    observed: Option<Observed<'a>>,
}

impl Builder<'_> {
    fn build<M: Model>(self, model: M) -> Result<Object, Misfit> {
        self.build_with(model, |_, _, _| None)
    }

    /// Builds the object; `plan` prepares the breadth-first search from the model, its calls and the items.
    fn build_with<M: Model>(
        self,
        model: M,
        plan: impl FnOnce(&M, &[M::Call], &[Item]) -> Option<Plan>,
    ) -> Result<Object, Misfit> {
        let mut machine = Numbered::new(model);
        let (mut items, mut has_answers) = (vec![], false);
        for part in self.parts {
            let operation = &self.history.operations()[part.at];
            let process = &self.history.processes()[operation.process as usize];
            let asked = Asked { process, f: part.f, input: part.input, answer: part.answer };
            let call =
                machine.model().call(asked).map_err(|wanted| Misfit::of(part.at, operation, wanted))?;
            let Some(call) = call else { continue };
            let returned = operation.returned();
            has_answers |= returned.is_some() && machine.model().is_answer(&call);
            let is_unobserved = self.observed.as_ref().is_some_and(|observed| observed.excludes(part));
            if is_unobserved || (returned.is_none() && machine.model().is_pure(&call)) {
                continue;
            }
            let (Operation { process, invoked, .. }, call) = (operation, machine.number(call));
            let (process, invoked) = (*process, *invoked);
            items.push(Item { operation: part.at as u32, process, call, invoked, returned, turn: None });
        }
        let plan = plan(machine.model(), machine.numbered_calls(), &items);
        Ok(Object { key: self.key, items, machine: Box::new(machine), plan, has_answers })
    }
}
