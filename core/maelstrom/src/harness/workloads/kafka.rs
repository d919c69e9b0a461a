//! The clients of `kafka`: each sends to any key, and polls the keys that are assigned to it.
//!
//! Apart from crashes and assignments, half of the operations are sends and half are polls. After the recovery, every client crashes and
//! polls all keys from offset 0.

use super::keys::Keys;
use super::{Final, Generator, Invocation, Step};
use crate::harness::Options;
use playground_engine::internal::Stream;
use playground_recording::Json;
use playground_recording::text::excerpt;
use playground_workload::Object;
use serde::de::IgnoredAny;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// One in this many operations is an `assign`, as in Maelstrom 0.2.3, which Gossip Glomers uses.
const OPERATIONS_PER_ASSIGN: u32 = 8;
/// One in this many assignments includes every key with a message that nobody has polled.
const ASSIGNS_PER_CATCH_UP: u32 = 3;
/// The mean time between two crashes of one client.
const CRASH_INTERVAL_SECONDS: f64 = 30.0;
/// Keeps crashes from displacing the other operations at a low rate.
const CRASH_CHANCE_MAX: f64 = 0.1;
/// The wait after a final poll that had nothing new.
const FINAL_POLL_INTERVAL_US: u64 = 200_000;

/// An offset for each of some keys.
type Offsets = BTreeMap<String, i64>;

pub(super) struct Kafka {
    keys: Keys,
    /// The probability that an operation is a client's crash.
    crash_chance: f64,
    clients: Vec<Client>,
    /// The highest offsets that were acknowledged or polled. The final polls read up to them.
    highest: Offsets,
    /// The highest acknowledged offsets, until a poll reaches them.
    unseen: Offsets,
    /// For each key, the highest offset that any client has asked to commit.
    committed: Offsets,
    /// The first `(key, offset)` that a node reported as committed, although no client had asked to commit such a high offset.
    uncommitted_listing: Option<(String, i64)>,
}

#[derive(Clone, Default)]
struct Client {
    /// For each key that is assigned to the client, the offset at which the next poll begins.
    positions: Offsets,
    /// While the client commits after a poll: the poll's result, and the highest offset that it returned for each key.
    uncommitted: (Json, Offsets),
    final_step: FinalStep,
}

/// What a client does next in the final polls.
#[derive(Clone, Copy, Default, PartialEq)]
enum FinalStep {
    /// The client simulates a crash and continues as a new process, so that it is allowed to poll old messages again.
    #[default]
    Crash,
    Assign,
    Poll,
    Wait,
}

impl Kafka {
    pub(super) fn new(options: &Options) -> Self {
        let crashes_per_second = options.concurrency as f64 / CRASH_INTERVAL_SECONDS;
        Self {
            keys: Keys::new(options),
            crash_chance: (crashes_per_second / options.rate).min(CRASH_CHANCE_MAX),
            clients: vec![Client::default(); options.client_count()],
            highest: Offsets::new(),
            unseen: Offsets::new(),
            committed: Offsets::new(),
            uncommitted_listing: None,
        }
    }

    fn assign(&self, plan: &mut Stream) -> Invocation {
        let key = self.keys.read(plan).to_string();
        let mut keys = vec![&key];
        if plan.below(ASSIGNS_PER_CATCH_UP) == 0 {
            keys.extend(self.unseen.keys().filter(|unseen| **unseen != key));
        }
        let step = Step::Request(json!({ "type": "list_committed_offsets", "keys": keys }));
        Invocation { function: "assign", input: json!(keys), step }
    }

    fn send(&mut self, plan: &mut Stream) -> Invocation {
        let (key, message) = self.keys.write(plan);
        let key = key.to_string();
        let step = Step::Request(json!({ "type": "send", "key": key, "msg": message }));
        Invocation { function: "send", input: json!([["send", key, message]]), step }
    }

    fn on_send_ok(&mut self, request: &Value, reply: &Object) -> Result<Step, String> {
        let offset: i64 = reply.get("offset").ok_or("a whole number as “offset”")?;
        let key = request["key"].as_str().expect("a send has a key");
        raise(&mut self.highest, key, offset);
        raise(&mut self.unseen, key, offset);
        Ok(Step::Ok(json!([["send", key, [offset, request["msg"]]]]).to_string().into()))
    }

    /// Completes a poll. A client moves on only now, so it polls the messages again if their commit fails.
    fn on_commit_offsets_ok(&mut self, client: usize) -> Step {
        let client = &mut self.clients[client];
        let (value, offsets) = std::mem::take(&mut client.uncommitted);
        if client.final_step == FinalStep::Wait && !client.has_passed(&offsets) {
            client.final_step = FinalStep::Poll;
        }
        for (key, offset) in offsets {
            raise(&mut client.positions, &key, offset.saturating_add(1));
            raise(&mut self.highest, &key, offset);
            if self.unseen.get(&key).is_some_and(|unseen| *unseen <= offset) {
                self.unseen.remove(&key);
            }
        }
        Step::Ok(value)
    }
}

impl Generator for Kafka {
    fn invoke(&mut self, client: usize, plan: &mut Stream) -> Invocation {
        if plan.unit() < self.crash_chance {
            crash()
        } else if plan.below(OPERATIONS_PER_ASSIGN) == 0 {
            self.assign(plan)
        } else if plan.below(2) == 0 {
            self.send(plan)
        } else {
            self.clients[client].poll()
        }
    }

    fn on_reply(&mut self, client: usize, request: &Value, reply: &Object) -> Result<Step, String> {
        match request["type"].as_str() {
            Some("send") => self.on_send_ok(request, reply),
            Some("poll") => {
                let step = self.clients[client].on_poll_ok(reply);
                for (key, offset) in &self.clients[client].uncommitted.1 {
                    raise(&mut self.committed, key, *offset);
                }
                step
            }
            Some("commit_offsets") => Ok(self.on_commit_offsets_ok(client)),
            _ => {
                // Some nodes list 0 for a key without a commit, or the next offset to read.
                let is_beyond = |(key, offset): &(String, i64)| {
                    offset.saturating_sub(1) > *self.committed.get(key).unwrap_or(&0)
                };
                let beyond = reply.get::<Offsets>("offsets").into_iter().flatten().find(is_beyond);
                self.uncommitted_listing = self.uncommitted_listing.take().or(beyond);
                self.clients[client].on_list_committed_offsets_ok(request, reply)
            }
        }
    }

    fn warning(&self) -> Option<String> {
        let (key, offset) = self.uncommitted_listing.as_ref()?;
        Some(format!(
            "A node listed {offset} as the committed offset of key {}, but no client had committed that. As in Maelstrom, \
             committed offsets do not affect the verdict.",
            excerpt(key)
        ))
    }

    fn reply_field(&self, kind: &str) -> Option<&'static str> {
        match kind {
            "send" => Some("offset"),
            "poll" => Some("msgs"),
            "list_committed_offsets" => Some("offsets"),
            _ => None,
        }
    }

    fn is_read_only(&self, function: &str) -> bool {
        function == "assign"
    }

    fn on_new_process(&mut self, client: usize) {
        let client = &mut self.clients[client];
        client.positions.clear();
        if client.final_step != FinalStep::Crash {
            client.final_step = FinalStep::Assign;
        }
    }

    fn has_final_reads(&self) -> bool {
        true
    }

    fn invoke_final(&mut self, client: usize) -> Final {
        let client = &mut self.clients[client];
        let (action, next) = match client.final_step {
            _ if self.highest.is_empty() => return Final::Done,
            FinalStep::Crash => (Final::Invoke(crash()), FinalStep::Assign),
            FinalStep::Assign => (Final::Invoke(client.rewind(&self.highest)), FinalStep::Wait),
            FinalStep::Wait | FinalStep::Poll if client.has_passed(&self.highest) => return Final::Done,
            FinalStep::Wait => (Final::Wait(FINAL_POLL_INTERVAL_US), FinalStep::Poll),
            FinalStep::Poll => (Final::Invoke(client.poll()), FinalStep::Wait),
        };
        client.final_step = next;
        action
    }
}

impl Client {
    fn poll(&self) -> Invocation {
        let step = Step::Request(json!({ "type": "poll", "offsets": self.positions }));
        Invocation { function: "poll", input: json!([["poll"]]), step }
    }

    /// Assigns all keys of `logs` to the client at offset 0, and returns an `assign` operation that succeeds without contacting a node.
    fn rewind(&mut self, logs: &Offsets) -> Invocation {
        self.positions = logs.keys().map(|key| (key.clone(), 0)).collect();
        let input: Value = logs.keys().map(String::as_str).collect();
        Invocation { function: "assign", step: Step::Ok(input.to_string().into()), input }
    }

    fn has_passed(&self, offsets: &Offsets) -> bool {
        offsets.iter().all(|(key, offset)| self.positions.get(key).is_some_and(|position| position > offset))
    }

    fn on_poll_ok(&mut self, reply: &Object) -> Result<Step, String> {
        // Maelstrom takes `null` for an empty list.
        let batches = reply.get::<BTreeMap<String, Option<Vec<(i64, IgnoredAny)>>>>("msgs");
        let (batches, text) = batches
            .zip(reply.json("msgs"))
            .ok_or("an object as “msgs” that has a list of [offset, message] pairs for each key")?;
        let value = format!(r#"[["poll",{text}]]"#).into();
        let offsets: Offsets = batches
            .into_iter()
            .filter_map(|(key, batch)| Some((key, batch?.iter().map(|(offset, _)| *offset).max()?)))
            .collect();
        if offsets.is_empty() {
            return Ok(Step::Ok(value));
        }
        let request = json!({ "type": "commit_offsets", "offsets": offsets });
        self.uncommitted = (value, offsets);
        Ok(Step::Request(request))
    }

    /// Completes an `assign`. Like Maelstrom's client, it ignores the committed offsets, and begins each new key at 0.
    fn on_list_committed_offsets_ok(&mut self, request: &Value, reply: &Object) -> Result<Step, String> {
        reply.get::<Offsets>("offsets").ok_or("an object of whole numbers as “offsets”")?;
        let keys = request["keys"].as_array().into_iter().flatten().filter_map(Value::as_str);
        self.positions =
            keys.map(|key| (key.to_owned(), self.positions.get(key).copied().unwrap_or(0))).collect();
        Ok(Step::Ok(request["keys"].to_string().into()))
    }
}

fn crash() -> Invocation {
    Invocation { function: "crash", input: Value::Null, step: Step::Crash }
}

/// Sets a key's offset, unless it has a higher one.
fn raise(offsets: &mut Offsets, key: &str, offset: i64) {
    let known = offsets.entry(key.to_owned()).or_insert(offset);
    *known = offset.max(*known);
}
