//! Transactions on lists and on registers.

use super::keys::Keys;
use super::{Generator, Invocation, Step};
use crate::harness::Options;
use playground_engine::internal::Stream;
use playground_workload::rules::transaction::check_steps;
use playground_workload::{Object, Workload};
use serde_json::{Value, json};

pub(super) struct Transactions {
    has_lists: bool,
    length_max: u32,
    keys: Keys,
}

impl Transactions {
    pub(super) fn new(options: &Options) -> Self {
        Self {
            has_lists: options.setup.workload == Workload::TxnListAppend,
            length_max: options.txn_length_max,
            keys: Keys::new(options),
        }
    }

    fn next_step(&mut self, plan: &mut Stream) -> Value {
        if plan.below(2) == 0 {
            return json!(["r", self.keys.read(plan), null]);
        }
        let (key, value) = self.keys.write(plan);
        json!([if self.has_lists { "append" } else { "w" }, key, value])
    }
}

impl Generator for Transactions {
    fn invoke(&mut self, _client: usize, plan: &mut Stream) -> Invocation {
        let input = Value::from_iter((0..=plan.below(self.length_max)).map(|_| self.next_step(plan)));
        Invocation { function: "txn", step: Step::Request(json!({ "type": "txn", "txn": input })), input }
    }

    fn on_reply(&mut self, _client: usize, request: &Value, reply: &Object) -> Result<Step, String> {
        let asked = request["txn"].as_array().expect("a transaction is an array");
        let (answered, json) =
            reply.get::<Vec<Value>>("txn").zip(reply.json("txn")).ok_or("an array as “txn”")?;
        check_steps(asked, &answered, self.has_lists)?;
        Ok(Step::Ok(json.into()))
    }

    fn reply_field(&self, _kind: &str) -> Option<&'static str> {
        Some("txn")
    }
}
