//! Reads `net-journal/`, which has a numbered event for each send and each receipt.

use super::edn::{elements, entries, field, integer, word};
use super::folder::Folder;
use super::fressian::Reader;
use playground_engine::history::Value;
use playground_recording::Json;
use std::collections::BTreeMap;
use std::sync::Arc;

const MESSAGES_MAX: usize = 2_000_000;
/// Once this many bytes of bodies are kept, further ones are truncated.
const BODIES_BYTES_MAX: usize = 256 << 20;

/// The events of a journal, up to the first that is missing. Times count from its first event.
#[derive(Default)]
pub(super) struct Journal {
    /// The sends, in the order of their times.
    pub sends: Vec<Sent>,
    /// The receipts, by their messages' ids.
    pub receipts: BTreeMap<i64, Stamp>,
    /// The time of the last event.
    pub end_us: u64,
    /// Why events are missing, if any are.
    pub defect: Option<String>,
    /// The `node_ids` of an `init` request, or nil.
    pub node_ids: Value,
    /// The `topology` of a request, or nil.
    pub topology: Value,
    bodies_bytes: usize,
}

/// An event's place in the journal.
#[derive(Clone, Copy)]
pub(super) struct Stamp {
    number: usize,
    pub time_us: u64,
}

/// A message as it was sent.
pub(super) struct Sent {
    pub stamp: Stamp,
    pub id: i64,
    pub from: Arc<str>,
    pub to: Arc<str>,
    /// The body's `type`.
    pub kind: Value,
    pub body: Json,
    pub is_truncated: bool,
}

impl Journal {
    pub(super) fn read(folder: &Folder<'_>) -> Self {
        let mut journal = Self::default();
        for (name, bytes) in folder.stripes() {
            let mut reader = Reader::new(bytes);
            while !reader.is_at_end() {
                if journal.sends.len().max(journal.receipts.len()) > MESSAGES_MAX {
                    journal.defect = Some(format!("the journal has more than {MESSAGES_MAX} messages"));
                    break;
                }
                if reader.read().and_then(|event| journal.add(&event)).is_none() {
                    journal.defect.get_or_insert_with(|| format!("{name} is truncated or damaged"));
                    break;
                }
            }
        }
        journal.cut_at_gap();
        journal.start_clock_at_zero();
        journal
    }

    fn add(&mut self, event: &Value) -> Option<()> {
        let [number, Value::Int(time_ns), direction, message] = elements(event) else { return None };
        let [Value::Int(id), Value::Text(from), Value::Text(to), body @ Value::Map(_)] = elements(message)
        else {
            return None;
        };
        // Java's clock has an arbitrary origin, and may be negative.
        let stamp = Stamp { number: integer(number)?, time_us: (time_ns / 1_000).abs_diff(i64::MIN) };
        let kind = field(body, "type").clone();
        match word(&kind) {
            _ if from.is_empty() || to.is_empty() => return None,
            Some("init") if is_client(from) => self.node_ids = field(body, "node_ids").clone(),
            Some("topology") if is_client(from) => self.topology = field(body, "topology").clone(),
            _ => {}
        }
        if word(direction)? == "recv" {
            self.receipts.insert(*id, stamp);
        } else {
            let is_truncated = self.bodies_bytes > BODIES_BYTES_MAX;
            let body: Json = if is_truncated { truncated(body).to_json() } else { body.to_json() }.into();
            self.bodies_bytes =
                Some(self.bodies_bytes + body.len()).filter(|bytes| *bytes < 2 * BODIES_BYTES_MAX)?;
            self.sends.push(Sent {
                stamp,
                id: *id,
                from: from.clone(),
                to: to.clone(),
                kind,
                body,
                is_truncated,
            });
        }
        Some(())
    }

    fn stamps(&mut self) -> impl Iterator<Item = &mut Stamp> {
        self.sends.iter_mut().map(|sent| &mut sent.stamp).chain(self.receipts.values_mut())
    }

    /// Truncates the journal at the first gap in its event numbers. Otherwise a message whose receive event is missing would appear lost.
    fn cut_at_gap(&mut self) {
        let mut numbers: Vec<_> = self.stamps().map(|stamp| stamp.number).collect();
        numbers.sort_unstable();
        if let Some(gap) = (0..numbers.len()).find(|index| numbers[*index] != *index) {
            self.defect.get_or_insert_with(|| "parts of net-journal are missing".into());
            self.sends.retain(|sent| sent.stamp.number < gap);
            self.receipts.retain(|_, stamp| stamp.number < gap);
        }
    }

    fn start_clock_at_zero(&mut self) {
        let origin_us = self.stamps().map(|stamp| stamp.time_us).min().unwrap_or(0);
        self.stamps().for_each(|stamp| stamp.time_us -= origin_us);
        self.end_us = self.stamps().map(|stamp| stamp.time_us).max().unwrap_or(0);
        self.sends.sort_unstable_by_key(|sent| (sent.stamp.time_us, sent.stamp.number));
    }
}

/// Returns whether Maelstrom takes a name for a client's.
pub(super) fn is_client(name: &str) -> bool {
    name.starts_with('c')
}

fn truncated(body: &Value) -> Value {
    let kept =
        entries(body).iter().filter(|(key, _)| matches!(word(key), Some("type" | "msg_id" | "in_reply_to")));
    Value::Map(kept.cloned().collect())
}
