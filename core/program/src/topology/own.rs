//! Calls `show.label` and `show.topology`, and checks their results.

use super::{phases, shortened};
use crate::call::call_for_json;
use crate::drawn_run;
use crate::error::one_line;
use crate::protocol::Interpreted;
use crate::reader::Reader;
use crate::state::Msg;
use playground_engine::prelude::*;
use playground_engine::protocol::Past;
use playground_engine::view::{Counter, Epoch, Frame, MessageLook, NodeCard, StepSubject, UnsimulatedPart};

const LINKS_MAX: usize = 400;
const REPLACEMENTS_MAX: usize = 32;
const ROWS_MAX: usize = 6;
const REPLICAS_MAX: u64 = 99;
/// Maximum `count` and `needed` of the progress counter shown on a node.
const COUNT_MAX: u64 = 999;
/// Maximum number of keys in a `subject`, the object that says what a step concerns, such as `{ term: 3 }`.
const SUBJECT_PARTS_MAX: usize = 3;

/// The result of `show.label`. A field that is `None` keeps its default.
#[derive(Default)]
pub(super) struct Label {
    pub(super) text: Option<String>,
    pub(super) look: Option<MessageLook>,
}

/// Returns the label that the program's `show.label` gives `msg`.
pub(super) fn label(protocol: &Interpreted, msg: &Msg) -> Result<Label, String> {
    if protocol.program.definition.show.label.is_none() {
        return Ok(Label::default());
    }
    let json = call_for_json(protocol.program, format!("label [{},{}]", msg.json, protocol.setup))
        .map_err(|error| error.within("show.label", None).to_string())?;
    let mut own = Reader::new(&json, "show.label");
    let mut label = Label::default();
    if own.json.is_object() {
        own.allow(&["text", "tone", "data"])?;
        let mut look = MessageLook::new(own.field("tone").tone()?);
        look.is_data = own.field("data").flag()?;
        label.look = Some(look);
        own = own.field("text");
    }
    label.text = line(&own)?.filter(|text| !text.is_empty());
    Ok(label)
}

/// Returns `defaults`, overridden by the result of `show.topology` at the current step.
/// An item of its `cards` with no counterpart in `defaults` is validated but not added.
pub(super) fn topology(
    protocol: &Interpreted,
    past: &Past<'_, Interpreted>,
    defaults: &Frame,
) -> Result<Frame, String> {
    let mut all = defaults.clone();
    if protocol.program.definition.show.topology.is_none() {
        return Ok(all);
    }
    let json = drawn_run::query(protocol, past, &["show", "topology"], false)
        .map_err(|error| error.within("show.topology", None).to_string())?;
    let (own, names) = (Reader::new(&json, "show.topology"), names(protocol));
    own.allow(&["subject", "cards", "links", "phases", "rows", "unused", "unsimulated", "relabel"])?;
    relabel(&own.field("relabel"), &mut all)?;
    all.annotations.unused = nodes(&own.field("unused"), &names)?;
    all.annotations.rows = rows(&own.field("rows"), &names, &all.annotations.unused)?;
    all.annotations.unsimulated = unsimulated(&own.field("unsimulated"), &names)?;
    all.annotations.subject = read_subject(protocol, &own.field("subject"))?;
    all.annotations.phases = phases::read(&own.field("phases"))?;
    all.annotations.links = own.field("links").list(LINKS_MAX, |link| match nodes(link, &names)?[..] {
        [from, to] => Ok((from, to)),
        _ => Err(link.needs("two nodes")),
    })?;
    for (index, given) in own.field("cards").items(names.len())?.iter().enumerate() {
        let (id, mut unused) = (NodeId::at(index), NodeCard::new(""));
        let card = all.nodes.get_mut(index).and_then(|node| node.card.as_deref_mut()).unwrap_or(&mut unused);
        read_card(given, card)?;
        if let Some(mut counter) = counter(&given.field("counter"), &names)?
            && past.nodes.state(id).is_some()
            && (counter.count < counter.needed || past.actor() == Some(id))
        {
            counter.subject = all.annotations.subject.clone();
            card.counters.push(counter);
        }
    }
    Ok(all)
}

/// Parses the optional object that says what a step concerns, such as `{ term: 3, candidate: "n2" }`.
pub(crate) fn read_subject(protocol: &Interpreted, own: &Reader<'_>) -> Result<StepSubject, String> {
    let is_small = own.json.as_object().is_some_and(|parts| parts.len() <= SUBJECT_PARTS_MAX);
    own.require(is_small || !own.is_given(), &format!("an object with at most {SUBJECT_PARTS_MAX} keys"))?;
    let mut subject = StepSubject::default();
    for (key, json) in own.json.as_object().into_iter().flatten().filter(|(_, json)| !json.is_null()) {
        let part = own.field(key);
        let node = part.choice(&names(protocol)).ok().map(|index| Value::Node(NodeId::at(index)));
        let value = node.or(json.as_i64().map(Value::Number));
        subject = subject.and(one_line(key), value.ok_or_else(|| part.needs("a whole number or a node"))?);
    }
    Ok(subject)
}

/// Applies the optional replacements of whole words to the labels of the messages.
fn relabel(own: &Reader<'_>, all: &mut Frame) -> Result<(), String> {
    for pair in own.items(REPLACEMENTS_MAX)?.iter() {
        let texts = pair.list(2, |text| Ok(format!(" {} ", text.text()?)))?;
        let [old, new] = &texts[..] else { return Err(pair.needs("two texts")) };
        let delivered = all.annotations.step_message.as_mut().map(|message| &mut message.label);
        for label in all.flights.iter_mut().flat_map(|flight| &mut flight.label).chain(delivered) {
            let replaced = format!(" {label} ").replace(old, new).trim().to_owned();
            if super::fits(&replaced) {
                *label = replaced;
            }
        }
    }
    Ok(())
}

/// Parses the optional rows, which must place every node that is not in `unused`.
fn rows(own: &Reader<'_>, names: &[&str], unused: &[NodeId]) -> Result<Vec<Vec<NodeId>>, String> {
    if !own.is_given() {
        return Ok(vec![]);
    }
    let rows = own.list(ROWS_MAX, |row| nodes(row, names))?;
    for (index, name) in names.iter().enumerate() {
        let id = NodeId::at(index);
        let count = rows.iter().filter(|row| row.contains(&id)).count();
        own.require(count == 1 || unused.contains(&id), &format!("{name} in exactly one row"))?;
    }
    Ok(rows)
}

fn unsimulated(own: &Reader<'_>, names: &[&str]) -> Result<Option<UnsimulatedPart>, String> {
    if !own.is_given() {
        return Ok(None);
    }
    own.allow(&["text", "nodes"])?;
    let text = own.field("text").text()?;
    own.field("text").require(!text.is_empty(), "a few words")?;
    Ok(Some(UnsimulatedPart::new(text, nodes(&own.field("nodes"), names)?)))
}

fn read_card(own: &Reader<'_>, card: &mut NodeCard) -> Result<(), String> {
    own.allow(&[
        "role",
        "value",
        "tone",
        "leader",
        "byzantine",
        "epoch",
        "counter",
        "name",
        "replicas",
        "hideTimers",
    ])?;
    card.replicas = own.field("replicas").number(1, REPLICAS_MAX, Some(1))? as usize;
    for (key, text) in [("role", &mut card.role), ("value", &mut card.value), ("name", &mut card.nickname)] {
        if let Some(given) = line(&own.field(key))? {
            *text = given;
        }
    }
    let (leader, epoch) = (own.field("leader"), own.field("epoch"));
    if leader.flag()? {
        card.rank = Rank::Leads;
    } else if leader.is_given() && card.rank == Rank::Leads {
        card.rank = Rank::Plain;
    }
    card.tone = own.field("tone").tone()?;
    card.hides_timers = own.field("hideTimers").flag()?;
    card.is_byzantine = own.field("byzantine").flag()?;
    if epoch.is_given() {
        epoch.allow(&["text", "old", "tone"])?;
        card.epoch =
            Some(Epoch::new(required_text(&epoch)?, epoch.field("tone").tone()?, epoch.field("old").flag()?));
    }
    Ok(())
}

fn counter(own: &Reader<'_>, names: &[&str]) -> Result<Option<Counter>, String> {
    if !own.is_given() {
        return Ok(None);
    }
    own.allow(&["text", "count", "needed", "tone"])?;
    let (count, needed) = (own.field("count"), own.field("needed").number(1, COUNT_MAX, None)?);
    let mut counter = Counter::new(&required_text(own)?, vec![], needed as usize);
    if count.json.is_array() {
        counter.voters = nodes(&count, names)?;
        counter.count = counter.voters.len();
    } else {
        counter.count = count.number(0, COUNT_MAX, None)? as usize;
    }
    counter.tone = own.field("tone").tone()?;
    Ok(Some(counter))
}

/// Parses a list of node names, rejecting duplicates.
fn nodes(own: &Reader<'_>, names: &[&str]) -> Result<Vec<NodeId>, String> {
    let mut nodes = vec![];
    for item in own.items(names.len())? {
        let node = NodeId::at(item.choice(names)?);
        own.require(!nodes.contains(&node), "different nodes")?;
        nodes.push(node);
    }
    Ok(nodes)
}

fn line(own: &Reader<'_>) -> Result<Option<String>, String> {
    own.is_given().then(|| own.text().map(shortened)).transpose()
}

fn required_text(own: &Reader<'_>) -> Result<String, String> {
    let text = own.field("text");
    line(&text)?.filter(|given| !given.is_empty()).ok_or_else(|| text.needs("a word or two"))
}

fn names(protocol: &Interpreted) -> Vec<&str> {
    protocol.roster.iter().map(|member| member.name.as_str()).collect()
}
