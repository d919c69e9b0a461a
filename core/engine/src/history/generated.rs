//! Deterministic generators of histories that resemble published ones: etcd registers under Jepsen (five processes, about 70 to 90
//! operations, timeouts with unknown outcome), and key-value histories of a course lab (appends and reads by fifty clients).

use crate::history::linearizability::ModelKind;
use crate::history::{History, MISMATCH, Value};
use std::collections::BTreeMap;

/// A linear congruential generator, which gives the same numbers on every target.
struct Lcg(u64);

impl Lcg {
    fn below(&mut self, count: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % count
    }
}

/// An operation between its invocation and its return.
struct Open {
    at: usize,
    f: &'static str,
    input: Value,
    /// The operation's result; `None` until the operation has taken effect.
    answer: Option<Value>,
}

/// Generates a history of a compare-and-swap register. One in `unknown_every` writes and swaps times out. With `stale`, reads
/// sometimes return the previous value.
pub fn register(operations: usize, processes: usize, unknown_every: u64, stale: bool, seed: u64) -> History {
    let mut random = Lcg(seed);
    let mut history = History::default();
    let mut open: Vec<Option<Open>> = (0..processes).map(|_| None).collect();
    let mut names: Vec<i64> = (0..processes as i64).collect();
    let (mut held, mut earlier) = (Value::Nil, Value::Nil);
    while history.operations().len() < operations {
        let process = random.below(processes as u64) as usize;
        let Some(mut now) = open[process].take() else {
            let (a, b) = (random.below(5) as i64, random.below(5) as i64);
            let (f, input) = match random.below(3) {
                0 => ("read", Value::Nil),
                1 => ("write", Value::Int(a)),
                _ => ("cas", Value::list([Value::Int(a), Value::Int(b)])),
            };
            let name = Value::Int(names[process]);
            let at = history.invoke(name, f, input.clone(), 0);
            open[process] = Some(Open { at, f, input, answer: None });
            continue;
        };
        if now.answer.is_none() {
            let old = held.clone();
            now.answer = Some(match (now.f, now.input.pair()) {
                ("read", _) if stale && random.below(6) == 0 => earlier.clone(),
                ("read", _) => held.clone(),
                ("cas", Some((old, new))) if *old == held => {
                    held = new.clone();
                    now.input.clone()
                }
                ("cas", _) => Value::Nil,
                _ => {
                    held = now.input.clone();
                    now.input.clone()
                }
            });
            if held != old {
                earlier = old;
            }
            open[process] = Some(now);
        } else if now.f != "read" && random.below(unknown_every) == 0 {
            history.info(now.at, Value::Nil);
            names[process] += processes as i64;
        } else {
            match now.answer {
                Some(Value::Nil) if now.f == "cas" => history.fail(now.at, Value::Nil),
                answer => history.ok(now.at, answer.unwrap_or_default()),
            }
        }
    }
    history
}

/// Generates a history of a correct key-value store: appends, reads and a few puts.
pub fn store(operations: usize, processes: usize, keys: u64, seed: u64) -> History {
    let mut random = Lcg(seed);
    let mut history = History::default();
    let mut open: Vec<Option<Open>> = (0..processes).map(|_| None).collect();
    let mut held: BTreeMap<Value, String> = BTreeMap::new();
    let keyed = |key: &Value, value: Value| Value::list([key.clone(), value]);
    loop {
        let process = random.below(processes as u64) as usize;
        let Some(mut now) = open[process].take() else {
            if history.operations().len() >= operations {
                if open.iter().all(Option::is_none) {
                    return history;
                }
                continue;
            }
            let key = Value::Int(random.below(keys) as i64);
            let text = Value::text(&format!("x {process} {} y", history.operations().len()));
            let (f, input) = match random.below(20) {
                0 => ("put", keyed(&key, text)),
                1..10 => ("append", keyed(&key, text)),
                _ => ("get", keyed(&key, Value::Nil)),
            };
            let at = history.invoke(Value::Int(process as i64), f, input.clone(), 0);
            open[process] = Some(Open { at, f, input, answer: None });
            continue;
        };
        match (now.answer.take(), now.input.pair()) {
            (Some(answer), _) => history.ok(now.at, answer),
            (None, Some((key, value))) => {
                let text = held.entry(key.clone()).or_default();
                match (now.f, value) {
                    ("put", Value::Text(new)) => *text = new.to_string(),
                    (_, Value::Text(more)) => text.push_str(more),
                    _ => {}
                }
                let is_get = now.f == "get";
                now.answer = Some(if is_get { keyed(key, Value::text(text)) } else { now.input.clone() });
                open[process] = Some(now);
            }
            (None, None) => {}
        }
    }
}

/// Generates a history of a correct queue, or of a correct set with occasional reads.
pub fn collection(model: ModelKind, operations: usize, processes: usize, seed: u64) -> History {
    let mut random = Lcg(seed);
    let mut history = History::default();
    let mut open: Vec<Option<Open>> = (0..processes).map(|_| None).collect();
    let mut held: Vec<Value> = vec![];
    while history.operations().len() < operations {
        let process = random.below(processes as u64) as usize;
        let Some(mut now) = open[process].take() else {
            let value = Value::Int(history.operations().len() as i64);
            let (f, input) = match (model, random.below(20)) {
                (ModelKind::Queue, 0..10) => ("enqueue", value),
                (ModelKind::Queue, _) => ("dequeue", Value::Nil),
                (_, 0..18) => ("add", value),
                _ => ("read", Value::Nil),
            };
            let at = history.invoke(Value::Int(process as i64), f, input.clone(), 0);
            open[process] = Some(Open { at, f, input, answer: None });
            continue;
        };
        if let Some(answer) = now.answer {
            history.ok(now.at, answer);
            continue;
        }
        now.answer = Some(match now.f {
            "read" => Value::list(held.iter().cloned()),
            "dequeue" if held.is_empty() => Value::Nil,
            "dequeue" => held.remove(0),
            _ => {
                held.push(now.input.clone());
                now.input.clone()
            }
        });
        open[process] = Some(now);
    }
    history
}

/// Generates timed-out writes of the values 1 to `writes`, each by its own process, and then a read of 0, which nobody wrote.
pub fn timed_out_writes(writes: i64) -> History {
    let mut history = History::default();
    for value in 1..=writes {
        let at = history.invoke(Value::Int(value), "write", Value::Int(value), 0);
        history.info(at, Value::Nil);
    }
    let at = history.invoke(Value::Int(0), "read", Value::Nil, 0);
    history.ok(at, Value::Int(0));
    history
}

/// A test of a correct register in which operations time out. A third of these take effect before their client gives
/// up, a third some time after that, and a third never.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Timeouts {
    /// The number of operations.
    pub operations: usize,
    /// The number of concurrent clients.
    pub processes: usize,
    /// One in this many operations times out.
    pub timeout_every: u64,
    /// Whether clients also compare-and-swap.
    pub has_cas: bool,
    /// Whether a failed compare-and-swap reports the mismatch, which makes its failure an observation.
    pub reports_mismatch: bool,
    /// The number of distinct values; `None` if each is written only once.
    pub values: Option<u64>,
    /// Whether a last read returns nil, the initial value. That makes the history not linearizable.
    pub ends_stale: bool,
    /// The seed of the random choices.
    pub seed: u64,
}

impl Default for Timeouts {
    /// Returns 10,000 reads and writes of unique values by ten clients, with 5 % timeouts.
    fn default() -> Self {
        Self {
            operations: 10_000,
            processes: 10,
            timeout_every: 20,
            has_cas: false,
            reports_mismatch: false,
            values: None,
            ends_stale: false,
            seed: 1,
        }
    }
}

impl Timeouts {
    /// Returns the eight combinations of `has_cas`, unique or five values, and `ends_stale`.
    pub fn variants(self) -> impl Iterator<Item = Self> {
        (0..8).map(move |bits| Self {
            has_cas: bits & 4 != 0,
            values: (bits & 2 != 0).then_some(5),
            ends_stale: bits & 1 != 0,
            ..self
        })
    }

    /// Returns the history of this test.
    pub fn history(&self) -> History {
        let (mut random, mut history, mut held) = (Lcg(self.seed), History::default(), Value::Nil);
        let mut open: Vec<Option<(Open, bool)>> = (0..self.processes).map(|_| None).collect();
        let mut names: Vec<i64> = (0..self.processes as i64).collect();
        let mut delayed: Vec<Open> = vec![];
        while history.operations().len() < self.operations || open.iter().any(Option::is_some) {
            if !delayed.is_empty() && random.below(200) == 0 {
                apply(&delayed.swap_remove(random.below(delayed.len() as u64) as usize), &mut held);
            }
            let process = random.below(self.processes as u64) as usize;
            match open[process].take() {
                None if history.operations().len() < self.operations => {
                    let (f, input) = self.request(&held, history.operations().len(), &mut random);
                    let at = history.invoke(Value::Int(names[process]), f, input.clone(), 0);
                    open[process] =
                        Some((Open { at, f, input, answer: None }, random.below(self.timeout_every) == 0));
                }
                None => {}
                Some((now, true)) => {
                    history.info(now.at, Value::Nil);
                    names[process] += self.processes as i64;
                    match random.below(3) {
                        0 => drop(apply(&now, &mut held)),
                        1 => delayed.push(now),
                        _ => {}
                    }
                }
                Some((now @ Open { answer: None, .. }, _)) => {
                    open[process] = Some((Open { answer: Some(apply(&now, &mut held)), ..now }, false));
                }
                Some((Open { at, f: "cas", answer: Some(Value::Nil), .. }, _)) => {
                    history.fail(at, if self.reports_mismatch { Value::text(MISMATCH) } else { Value::Nil });
                }
                Some((Open { at, answer: Some(answer), .. }, _)) => history.ok(at, answer),
            }
        }
        if self.ends_stale {
            let at = history.invoke(Value::Int(names[0]), "read", Value::Nil, 0);
            history.ok(at, Value::Nil);
        }
        history
    }

    /// Returns the function and input of the operation at index `at`.
    fn request(&self, held: &Value, at: usize, random: &mut Lcg) -> (&'static str, Value) {
        let new = Value::Int(self.values.map_or(at as u64, |values| random.below(values)) as i64);
        match random.below(2 + u64::from(self.has_cas)) {
            0 => ("read", Value::Nil),
            1 => ("write", new),
            _ => {
                let old = self.values.map_or(held.clone(), |values| Value::Int(random.below(values) as i64));
                ("cas", Value::list([old, new]))
            }
        }
    }
}

/// Applies an operation to a register. Returns its answer, which is nil for a compare-and-swap that fails.
fn apply(operation: &Open, held: &mut Value) -> Value {
    match (operation.f, operation.input.pair()) {
        ("read", _) => return held.clone(),
        ("cas", Some((old, _))) if old != held => return Value::Nil,
        ("cas", Some((_, new))) => *held = new.clone(),
        _ => *held = operation.input.clone(),
    }
    operation.input.clone()
}
