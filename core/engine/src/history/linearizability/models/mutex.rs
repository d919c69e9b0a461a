//! The lock model.

use crate::history::Value;
use crate::history::linearizability::model::{Answer, Asked, Model};

/// A lock. It may issue fencing tokens: increasing integers that let other services distinguish the current holder from former
/// ones (Kleppmann, *How to do distributed locking*, 2016).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mutex {
    /// Whether only the holder may release the lock.
    pub has_owner: bool,
    /// Whether the lock starts held. The initial holder is anonymous, so any process may release it.
    pub is_held: bool,
}

/// The state of a lock.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Lock {
    holder: Holder,
    /// The last token known to have been issued.
    token: Option<i64>,
    /// Whether `token` belongs to the current holder.
    is_token_current: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Holder {
    Nobody,
    /// An anonymous holder.
    Somebody,
    Process(Value),
}

/// A lock operation with its result.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum MutexCall {
    /// Acquires the lock, which must be free.
    Acquire {
        /// The acquiring process, or nil if the lock has no owner.
        by: Value,
        /// The fencing token that was issued, if known.
        token: Option<i64>,
    },
    /// Releases the lock, which must be held.
    Release {
        /// The releasing process, or nil if the lock has no owner.
        by: Value,
        /// The holder's fencing token, if the operation gave one.
        token: Option<i64>,
    },
}

impl Model for Mutex {
    type State = Lock;
    type Call = MutexCall;

    fn initial(&self) -> Lock {
        Lock {
            holder: if self.is_held { Holder::Somebody } else { Holder::Nobody },
            token: None,
            is_token_current: false,
        }
    }

    fn step(&self, lock: &Lock, call: &MutexCall) -> Option<Lock> {
        match call {
            MutexCall::Acquire { by, token } => {
                let grows = token.is_none_or(|token| lock.token.is_none_or(|last| token > last));
                let holder = if *by == Value::Nil { Holder::Somebody } else { Holder::Process(by.clone()) };
                (lock.holder == Holder::Nobody && grows).then(|| Lock {
                    holder,
                    token: token.or(lock.token),
                    is_token_current: token.is_some(),
                })
            }
            MutexCall::Release { by, token } => {
                let is_holder = match &lock.holder {
                    Holder::Nobody => false,
                    Holder::Somebody => true,
                    Holder::Process(holder) => holder == by,
                };
                // If the holder's token is unknown, it can be any above the last known one.
                let is_current = token.is_none_or(|given| match lock.token {
                    Some(last) if lock.is_token_current => given == last,
                    last => last.is_none_or(|last| given > last),
                });
                (is_holder && is_current).then_some(Lock {
                    holder: Holder::Nobody,
                    token: token.or(lock.token),
                    is_token_current: false,
                })
            }
        }
    }

    fn is_pure(&self, _: &MutexCall) -> bool {
        false
    }

    fn call(&self, asked: Asked<'_>) -> Result<Option<MutexCall>, String> {
        let by = if self.has_owner { asked.process.clone() } else { Value::Nil };
        match asked.f {
            "acquire" | "lock" => {
                let token = match asked.answer {
                    // Some clients echo the argument, which is not a token.
                    Answer::Ok(value) if value != asked.input => token_of(value, "answered to", asked.f)?,
                    _ => None,
                };
                Ok(Some(MutexCall::Acquire { by, token }))
            }
            "release" | "unlock" => {
                let token = token_of(asked.input, "with", asked.f)?;
                Ok(Some(MutexCall::Release { by, token }))
            }
            _ => Err(asked.unknown("acquire or release")),
        }
    }

    fn show(&self, lock: &Lock) -> String {
        let holder = match &lock.holder {
            Holder::Nobody => "free".into(),
            Holder::Somebody => "held".into(),
            Holder::Process(name) => format!("held by {name}"),
        };
        lock.token.map_or_else(|| holder.clone(), |token| format!("{holder}, last token {token}"))
    }
}

fn token_of(value: &Value, place: &str, f: &str) -> Result<Option<i64>, String> {
    match value {
        Value::Nil => Ok(None),
        Value::Int(token) => Ok(Some(*token)),
        other => {
            Err(format!("wanted nothing or a fencing token, a whole number, {place} {f}, found {other}"))
        }
    }
}
