//! The workloads that programs also have: echo, ids, sets, counters and `lin-kv`. Each operation is one request.
//!
//! Maelstrom needs two clients of `lin-kv` for each node and key; any number works here. Maelstrom makes one final read for each client;
//! here every node gets a final read, which is repeated if it fails.

use super::{Final, Generator, Invocation, Step};
use crate::harness::Options;
use playground_engine::internal::Stream;
use playground_workload::{Form, Object, Workload};
use serde_json::{Value, json};

/// After how many operations a key of `lin-kv` is replaced, on average. Short histories are fast to check.
const OPERATIONS_PER_KEY: i64 = 64;

pub(super) struct Basic {
    workload: Workload,
    /// The number of elements that were added to the set so far or, for `lin-kv`, the number of operations.
    count: i64,
    /// How many keys of `lin-kv` are in use at a time.
    key_count: u32,
    final_reads: Vec<FinalRead>,
}

/// How far a client's final read is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FinalRead {
    NotYet,
    Tried,
    Succeeded,
}

impl Basic {
    pub(super) fn new(options: &Options) -> Self {
        Self {
            workload: options.setup.workload,
            count: 0,
            key_count: (options.concurrency / (2 * options.node_names.len())).max(1) as u32,
            final_reads: vec![FinalRead::NotYet; options.client_count()],
        }
    }

    fn next_number(&mut self) -> i64 {
        self.count += 1;
        self.count - 1
    }

    fn invocation(&self, function: &'static str, arguments: &[i64]) -> Invocation {
        let request = self.workload.request(function, arguments);
        Invocation { function, input: self.input(&request), step: Step::Request(request) }
    }

    /// Returns a request's value in the history.
    fn input(&self, request: &Value) -> Value {
        match self.workload {
            Workload::Echo => request["echo"].clone(),
            Workload::Broadcast => request["message"].clone(),
            Workload::GSet => request["element"].clone(),
            Workload::GCounter | Workload::PnCounter => request["delta"].clone(),
            Workload::LinKv if request["type"] == "cas" => {
                json!([request["key"], [request["from"], request["to"]]])
            }
            Workload::LinKv => json!([request["key"], request["value"]]),
            _ => Value::Null,
        }
    }
}

impl Generator for Basic {
    fn invoke(&mut self, _client: usize, plan: &mut Stream) -> Invocation {
        let mut below = |count| i64::from(plan.below(count));
        let (function, arguments) = match self.workload {
            Workload::Echo => ("echo", vec![below(128)]),
            Workload::UniqueIds => ("generate", vec![]),
            Workload::Broadcast if below(2) == 0 => ("broadcast", vec![self.next_number()]),
            Workload::GSet if below(2) == 0 => ("add", vec![self.next_number()]),
            Workload::GCounter if below(3) == 0 => ("add", vec![below(5)]),
            Workload::PnCounter if below(2) == 0 => ("add", vec![below(10) - 5]),
            Workload::LinKv => {
                let key = self.next_number() / OPERATIONS_PER_KEY + below(self.key_count);
                match below(6) {
                    0 => ("write", vec![key, below(5)]),
                    1 | 2 => ("cas", vec![key, below(5), below(5)]),
                    _ => ("read", vec![key]),
                }
            }
            _ => ("read", vec![]),
        };
        self.invocation(function, &arguments)
    }

    fn on_reply(&mut self, client: usize, request: &Value, reply: &Object) -> Result<Step, String> {
        let Some(field) = self.workload.reply_field(request["type"].as_str().unwrap_or_default()) else {
            return Ok(Step::Ok(self.input(request).to_string().into()));
        };
        let result = match (field.form, reply.json(field.name)) {
            (Form::Any, Some(json)) => json,
            // Go prints an empty slice as `null`, and Maelstrom accepts that.
            (Form::Array, Some("null")) => "[]",
            (Form::Array, Some(json)) if json.starts_with('[') => json,
            (Form::Integer, Some(json)) if json.parse::<i64>().is_ok() => json,
            _ => return Err(field.description()),
        };
        if self.final_reads[client] == FinalRead::Tried {
            self.final_reads[client] = FinalRead::Succeeded;
        }
        Ok(Step::Ok(match self.workload {
            Workload::Echo => reply.text().into(),
            Workload::LinKv => format!("[{},{result}]", request["key"]).into(),
            _ => result.into(),
        }))
    }

    fn reply_field(&self, kind: &str) -> Option<&'static str> {
        self.workload.reply_field(kind).map(|field| field.name)
    }

    fn has_final_reads(&self) -> bool {
        matches!(
            self.workload,
            Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter
        )
    }

    fn invoke_final(&mut self, client: usize) -> Final {
        if self.final_reads[client] == FinalRead::Succeeded {
            return Final::Done;
        }
        self.final_reads[client] = FinalRead::Tried;
        Final::Invoke(self.invocation("read", &[]))
    }
}
