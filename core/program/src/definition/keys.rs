//! Reads the keys of a program's default export, with errors that name their lines.

use super::{Entries, NODES_MAX, PARAM_MAX};
use crate::error::{ProgramError, one_line};
use crate::reader::Reader;
use crate::spec;
use crate::workload::{Argument, WORKLOADS, Workload};
use playground_engine::protocol::ROLES_MAX;
use playground_engine::script::did_you_mean;
use playground_transactions::Model;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

/// Maximum number of fields in a client request that a program declares.
const ARGUMENTS_MAX: usize = 4;

/// A reader for the object that a program exports by default, which tracks the keys that have not been read yet.
pub(super) struct Keys<'a> {
    pub(super) unread: Map<String, Value>,
    pub(super) known: Vec<&'static str>,
    pub(super) source: &'a str,
}

impl Keys<'_> {
    pub(super) fn take<T: DeserializeOwned + Default>(
        &mut self,
        key: &'static str,
        wanted: &str,
    ) -> Result<T, ProgramError> {
        self.known.push(key);
        let value = self.unread.remove(key).map_or_else(|| Ok(T::default()), serde_json::from_value);
        value.map_err(|_| self.error(key, &format!("“{key}” needs {wanted}")))
    }

    /// Removes `key`, and parses its value (`null` if absent) with `read`. The JSON is leaked, so that the result can borrow it for `'static`.
    pub(super) fn read<T>(
        &mut self,
        key: &'static str,
        read: impl FnOnce(&Reader<'static>) -> Result<T, String>,
    ) -> Result<T, ProgramError> {
        self.known.push(key);
        let json = Box::leak(Box::new(self.unread.remove(key).unwrap_or_default()));
        read(&Reader::new(json, key)).map_err(|why| self.error(key, &why))
    }

    pub(super) fn read_each<T>(
        &mut self,
        key: &'static str,
        read: impl Fn(&'static str, &Reader<'static>) -> Result<T, String>,
    ) -> Result<Vec<T>, ProgramError> {
        self.read(key, |all| all.entries().iter().map(|(name, own)| read(name, own)).collect())
    }

    pub(super) fn take_nodes(&mut self) -> Result<Entries<u64>, ProgramError> {
        let nodes: Option<Entries<u64>> = self.take("nodes", "a whole number, or one for each prefix")?;
        let nodes = nodes.unwrap_or(vec![("n".into(), 3)]);
        self.require("nodes", (1..=ROLES_MAX).contains(&nodes.len()), &format!("1 to {ROLES_MAX} prefixes"))?;
        for (prefix, count) in &nodes {
            let is_lower_case = prefix.bytes().all(|letter| letter.is_ascii_lowercase());
            self.require("nodes", is_lower_case, "prefixes of lower-case letters")?;
            self.require("nodes", (1..=NODES_MAX).contains(count), &format!("1 to {NODES_MAX} nodes"))?;
        }
        Ok(nodes)
    }

    pub(super) fn take_workload(&mut self) -> Result<Option<Workload>, ProgramError> {
        let workloads = format!("one of {}", WORKLOADS.join(", "));
        let name: Option<String> = self.take("workload", &workloads)?;
        let mut built_in = name.as_deref().and_then(Workload::named);
        self.require("workload", built_in.is_some() == name.is_some(), &workloads)?;
        let models = format!("one of {}", Model::ALL.map(Model::name).join(", "));
        let isolation: Option<String> = self.take("isolation", &models)?;
        if let Some(name) = isolation {
            let Some(Workload::TxnListAppend(model) | Workload::TxnRwRegister(model)) = &mut built_in else {
                return Err(self.error("isolation", "“isolation” needs a workload of transactions"));
            };
            let unknown = || self.error("isolation", &format!("“isolation” needs {models}"));
            *model = Model::named(&name).ok_or_else(unknown)?;
        }
        let requests: Entries<Entries<Argument>> =
            self.take("requests", "the greatest value of each field, or a list of words")?;
        self.require("requests", built_in.is_none() || requests.is_empty(), "a program without a workload")?;
        for (_, arguments) in &requests {
            let is_valid = |(name, argument): &(String, Argument)| {
                !["type", "src", "msg_id"].contains(&&**name)
                    && argument.max().is_some_and(|max| max <= PARAM_MAX)
            };
            let wanted = format!(
                "up to {ARGUMENTS_MAX} fields of its own, each with a number up to {PARAM_MAX} or some words"
            );
            self.require(
                "requests",
                arguments.len() <= ARGUMENTS_MAX && arguments.iter().all(is_valid),
                &wanted,
            )?;
        }
        Ok(built_in.or_else(|| (!requests.is_empty()).then(|| Workload::own(requests.leak()))))
    }

    pub(super) fn refuse_unread(&self) -> Result<(), ProgramError> {
        let Some(key) = self.unread.keys().next() else { return Ok(()) };
        let hint = did_you_mean(key, self.known.iter().copied());
        let help = if hint.is_empty() { format!(": wanted one of {}", self.known.join(", ")) } else { hint };
        Err(self.error(key, &format!("a program has no key “{key}”{help}")))
    }

    pub(super) fn require(&self, key: &str, is_met: bool, wanted: &str) -> Result<(), ProgramError> {
        if is_met { Ok(()) } else { Err(self.error(key, &format!("“{key}” needs {wanted}"))) }
    }

    pub(super) fn error(&self, key: &str, text: &str) -> ProgramError {
        ProgramError { line: line_of_key(self.source, key), text: one_line(text) }
    }
}

/// Returns the 1-based number of the line that declares `key`, as `key:` or `key(`. A declaration at the start of a line is preferred.
pub(crate) fn line_of_key(source: &str, key: &str) -> Option<u32> {
    let source = spec::split(source).0;
    let declares =
        |text: &str| text.trim_start().strip_prefix(key).is_some_and(|rest| rest.starts_with([':', '(']));
    let within_line = || source.lines().position(|line| line.split(['{', ',']).any(declares));
    source.lines().position(declares).or_else(within_line).map(|index| index as u32 + 1)
}
